/* SPDX-License-Identifier: Apache-2.0 */
/*
 * planner.h - what all planners share: noting a failure, finding the records
 * that a request names, and writing. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_PLANNER_H
#define ASSAY_STORE_ACTS_PLANNER_H

#include "../chain/chain.h"
#include "begin.h"
#include "protocol/buffer.h"

/* What erasing needs from code that the library lacks, so that imports know the
 * erased check (workflow/import/erasure_marks.h). */
struct store_eraser {
    const struct assay_id *(*article_of)(struct store_view *view,
                                         const struct assay_id *id,
                                         struct assay_id *key_out);
    enum assay_err (*leave_marks)(struct store_batch *batch,
                                  const struct assay_id *id);
};

/* A record with its state. It is valid until the next write; don't copy it. */
struct store_target {
    struct store_row row;
    struct store_item item;
};

/* Begins an act that only reads, and needs no end. */
void store_act_begin_reading(struct store_act *act, struct store_view *view,
                             const struct assay_id *grant);

/* Notes an error, and returns whether the act is still going. */
bool store_act_ok(struct store_act *act, enum assay_err err);

/* The same, but ASSAY_E_NOT_FOUND only gives false. */
bool store_act_found(struct store_act *act, enum assay_err err);

/* Refuses the act unless something holds, and returns whether it is still
 * going. culprit may be NULL. */
bool store_act_need(struct store_act *act, bool holds,
                    enum store_refusal refusal, const struct assay_id *culprit);

/* The same where a field is at fault. */
bool store_act_need_field(struct store_act *act, bool holds,
                          enum store_refusal refusal, const char *field);

/* Valid until the next write. */
struct store_view *store_act_view(struct store_act *act);

/* Finds a record whose author is known. kind is 0 for any. */
bool store_act_find(struct store_act *act, const struct assay_id *id,
                    uint64_t kind, struct store_target *target_out);

/* Whether a record of that kind is held; else the act fails. It is quicker. */
bool store_act_has(struct store_act *act, const struct assay_id *id,
                   uint64_t kind);

/* Moves to the team's next record of a kind that names an id and is live. Begin
 * with a cursor of 0. */
bool store_act_next_own(struct store_act *act, const struct assay_id *id,
                        uint64_t kind, uint64_t *cursor,
                        struct store_target *target_out);

bool store_act_is_own(const struct store_act *act,
                      const struct store_item *item);

bool store_act_is_own_work(const struct store_act *act,
                           const struct store_item *item);

bool store_act_may_retract(const struct store_act *act,
                           const struct store_item *item);

bool store_act_is_publishing(const struct store_act *act);

/* As store_is_stale_draft, for the member's team. */
bool store_act_is_stale(struct store_act *act,
                        const struct assay_record *draft);

/* As store_draft_needs_naming, for the member's team. */
bool store_act_leaves(struct store_act *act, const struct assay_record *draft);

/* As store_edited_is_covered_alone, for the team's own room. */
bool store_act_is_covered_alone(struct store_act *act,
                                const struct store_item *item);

/* Copies a record's body, so that it outlasts writes; clear it in any case. */
struct assay_bytes store_act_copy_body(struct store_act *act,
                                       const struct store_target *target,
                                       struct assay_buffer *copy);

/* Adds to a draft's about, unless that has the entry. */
void store_act_name(struct store_act *act, struct store_draft *draft,
                    uint64_t relation, const struct assay_id *id);

void store_act_name_all(struct store_act *act, struct store_draft *draft,
                        uint64_t relation, struct store_ids ids);

/* Names evidence, which has to be sources that are held. */
void store_act_cite(struct store_act *act, struct store_draft *draft,
                    struct store_ids sources);

/* Marks and writes a record that has its body, and returns its id; zeros after
 * a failure. This is for records that have no planner. */
struct assay_id store_act_put(struct store_act *act, struct store_draft *draft);

/* The same without marking. */
struct assay_id store_act_write(struct store_act *act,
                                struct store_draft *draft);

/* The memory in which a body is made. */
struct store_body {
    uint8_t salt[ASSAY_SALT_SIZE];
    struct assay_cbor_writer writer;
    uint8_t bytes[ASSAY_RECORD_MAX];
};

/* Gives it a fresh salt, and returns its writer. */
struct assay_cbor_writer *store_body_begin(struct store_body *body);

/* As store_act_put, with what was written as the body. */
struct assay_id store_act_put_body(struct store_act *act,
                                   struct store_draft *draft,
                                   struct store_body *body);

/* The same for a body of one text, which may be none. */
struct assay_id store_act_put_note(struct store_act *act,
                                   struct store_draft *draft,
                                   struct assay_bytes text);

/* The same, unless the member has said that already, with that text or with any
 * if there is none. Sets the outcome's id and is_repeat. */
void store_act_put_once(struct store_act *act, struct store_draft *draft,
                        struct assay_bytes text);

/* A draft that is on a record. */
struct store_draft store_draft_on(enum assay_kind kind,
                                  const struct assay_id *on);

#endif
