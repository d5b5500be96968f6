/* SPDX-License-Identifier: Apache-2.0 */
/*
 * damaged.h - keeps a damaged record from stopping more than its own check.
 * Not installed.
 *
 * A record is damaged in one of two ways. If its body no longer has the hash
 * that was signed, the body reads as missing wherever bodies are checked: in a
 * view that asks for it, and on a thread that does (reads.h). If its envelope
 * has changed, the read fails with ASSAY_E_CORRUPT. Either way, the view and
 * the thread note the record, so that whoever answers can say so.
 *
 * A list reads each of its entries behind a fence:
 *
 *     struct store_fence fence = store_fence_begin(view);
 *
 *     err = store_fence_end(&fence, read_entry(view, &entry));
 *
 * An entry that has met a damaged record is then not found, and the list goes
 * on. Half a check must not be shown, since the missing half may be its
 * correction. Every other error stays one.
 */
#ifndef ASSAY_STORE_DAMAGED_H
#define ASSAY_STORE_DAMAGED_H

#include "lists.h"

/* More are of no use in a message, and assay check names them all. */
#define STORE_DAMAGED_MAX 16

struct store_damaged_record {
    uint64_t lsn;
    bool is_readable; /* Its envelope is sound, and gives the rest. */
    uint64_t kind;
    struct assay_id id;
    struct assay_id on; /* The record that it is on, or else itself. */
};

/* The first records that were met, each once. */
struct store_damaged {
    struct store_damaged_record list[STORE_DAMAGED_MAX];
    size_t count;
};

struct store_fence {
    struct store_view *view;
    uint64_t met_count;
    bool had_failed;
    uint64_t unreadable_lsn; /* At its end: the record that failed, or 0. */
};

/* Lets a masked view check the bodies that it gives. If a fence takes back a
 * failed read, it calls recover with the mask's context, which must forget what
 * it has concluded from that read. recover may be NULL. */
void store_damaged_check_bodies(struct store_view *view,
                                void (*recover)(void *context));

/* What a view and all its masks have met. Valid until the view ends. */
const struct store_damaged *store_damaged_met(struct store_view *view);

void store_damaged_merge(struct store_damaged *into,
                         const struct store_damaged *from);

/* Whether one of them would damage an entry; see store_fence_end. */
bool store_damaged_costs_checks(const struct store_damaged *damaged);

/* Fences may be nested; the outer one doesn't notice what an inner one has
 * kept out. In a batch they do nothing. */
struct store_fence store_fence_begin(struct store_view *view);

/* Takes the result of reading the entry. Returns ASSAY_E_NOT_FOUND if the entry
 * is damaged, also if err is ASSAY_OK, so free it then. A changed text about a
 * desk, such as its profile, or of a takedown is only missing, and damages no
 * entry. */
ASSAY_MUST_CHECK
enum assay_err store_fence_end(struct store_fence *fence, enum assay_err err);

/* As store_view_by_lsn, store_view_by_id, store_view_next and store_list_next,
 * but as if records with a changed envelope were not there. */
ASSAY_MUST_CHECK
enum assay_err store_readable_by_lsn(struct store_view *view, uint64_t lsn,
                                     struct store_row *row_out);
ASSAY_MUST_CHECK
enum assay_err store_readable_by_id(struct store_view *view,
                                    const struct assay_id *id,
                                    struct store_row *row_out);
ASSAY_MUST_CHECK
enum assay_err store_readable_next(struct store_view *view, uint64_t after_lsn,
                                   struct store_row *row_out);
ASSAY_MUST_CHECK
enum assay_err store_readable_list_next(struct store_view *view,
                                        const struct store_list_query *query,
                                        uint64_t *cursor_lsn,
                                        struct store_row *row_out);

/* The rest is for the store's own files. */

/* Takes the body out of a row, and returns true, if it has changed. */
bool store_damaged_drop_body(struct store_view *view, struct store_row *row);

void store_damaged_note_unreadable(struct store_view *view, uint64_t lsn);

#endif
