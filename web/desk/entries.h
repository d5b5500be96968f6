/* SPDX-License-Identifier: Apache-2.0 */
/*
 * entries.h - records as JSON for members. Whatever fails here fails the call's
 * document.
 */
#ifndef ASSAY_WEB_DESK_ENTRIES_H
#define ASSAY_WEB_DESK_ENTRIES_H

#include "call.h"
#include "store/chain/wordings.h"
#include "store/presented/read.h"

/* A whole record, with the claim that it bears on. */
json_t *web_entry(struct web_desk_call *call, struct store_row *row);

/* A record as [envelope, body], in base64. */
json_t *web_entry_bytes(struct web_desk_call *call,
                        const struct assay_record *record);

/* An entry by id; JSON's null if the record is not held. */
json_t *web_entry_of(struct web_desk_call *call, const struct assay_id *id);

/* The desk's members, for store_check_read. They get no saved files. */
struct store_viewer web_entries_viewer(const struct web_desk_call *call);

/* Adds what a check is headed with: its state, and the verdicts that rate it.
 */
void web_entry_put_finding(struct web_desk_call *call, json_t *entry,
                           const struct store_check *check);

/* A claim with its standing, its current verdicts and the desk's notes. */
json_t *web_entry_of_check(struct web_desk_call *call,
                           const struct store_check *check);

/* The same by the id of a claim that is held, with its parts. */
json_t *web_entry_of_claim(struct web_desk_call *call,
                           const struct assay_id *claim);

/* Adds whether a claim's last published wording is hidden from the room. */
void web_entry_put_hidden(struct web_desk_call *call, json_t *entry,
                          const struct assay_id *claim);

/* Add to a list the desk's notes on a record, and its newest draft. */
void web_entries_add_notes(struct web_desk_call *call,
                           const struct assay_id *on, json_t *list);
void web_entries_add_draft(struct web_desk_call *call,
                           const struct assay_id *on, json_t *list);

/* Adds the desk's newest drafts on a record, oldest first. */
void web_entries_add_drafts(struct web_desk_call *call,
                            const struct assay_id *on, json_t *list);

/* The claim that stands for a claim in the desk's lists, in its current
 * wording: the one that the desk has split, or else the claim itself. */
struct assay_id web_entry_find_whole(struct web_desk_call *call,
                                     const struct assay_id *claim);

/* Puts the links by which the wordings replace each other. */
void web_entries_put_rewordings(struct web_desk_call *call,
                                const struct store_wordings *wordings);

/* Puts what waits: on one check, or with NULL on any. */
enum assay_err web_entries_put_waiting(struct web_desk_call *call,
                                       const struct store_wordings *wordings);

/* Gives each object in the list "parts" what waits on that part of a chain. */
void web_entries_put_waiting_parts(struct web_desk_call *call, json_t *object,
                                   const struct store_check *check);

/* As web_entries_put_waiting, for readers' open reports. */
enum assay_err web_entries_put_reports(struct web_desk_call *call,
                                       const struct store_wordings *wordings);

/* Gives each record in out its signed bytes, so that the browser need not
 * believe the JSON, and each challenge its answer. */
void web_entries_finish(struct web_desk_call *call);

/* Puts the desk's takedowns of a published check and of its parts. */
void web_entries_put_takedowns(struct web_desk_call *call,
                               const struct assay_id *claim);

#endif
