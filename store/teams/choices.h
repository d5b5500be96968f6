/* SPDX-License-Identifier: Apache-2.0 */
/*
 * choices.h - what the owner of this ledger has chosen for its reading room.
 * Choices are not records; some reach a desk's own nodes (desk/decisions.h).
 * Errors are the view's. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_CHOICES_H
#define ASSAY_STORE_TEAMS_CHOICES_H

#include "../write/batch.h"
#include "heard.h"
#include "protocol/buffer.h"

/* The numbers are the tags in docs/engineers/store.md. */
enum store_choice_list {
    STORE_CHOICE_HIDDEN = 12,   /* A record; the value is the reason. */
    STORE_CHOICE_TEAM = 13,     /* One byte of enum store_shows. */
    STORE_CHOICE_RELEASED = 14, /* A capture; no value. */
    STORE_CHOICE_DOMAIN = 15    /* A team; the host that confirmed it. */
};

/* Begins the reason of a hiding that stands in for a takedown
 * (../erasure/takedown_notes.h). */
#define STORE_CHOICE_STAND_IN "Taken down after the backup by "

enum store_shows {
    STORE_SHOWS_VERDICTS = 1, /* With claims, sources and links. */
    STORE_SHOWS_OBJECTIONS = 2,
    STORE_SHOWS_OURS = 4 /* The team reads its readers' reports here. */
};

struct store_choice {
    struct assay_id id;
    uint64_t since_s;
    struct assay_bytes value; /* The view lends it. */
};

/* Adds or replaces a choice. */
ASSAY_MUST_CHECK
enum assay_err store_choice_put(struct store_batch *batch,
                                enum store_choice_list list,
                                const struct assay_id *id,
                                struct assay_bytes value);

/* ASSAY_E_NOT_FOUND, here and below. */
ASSAY_MUST_CHECK
enum assay_err store_choice_remove(struct store_batch *batch,
                                   enum store_choice_list list,
                                   const struct assay_id *id);

ASSAY_MUST_CHECK
enum assay_err store_choice_get(struct store_view *view,
                                enum store_choice_list list,
                                const struct assay_id *id,
                                struct store_choice *choice_out);

/* Steps to the choice with the next id. Begin with zeros. */
ASSAY_MUST_CHECK
enum assay_err store_choice_next(struct store_view *view,
                                 enum store_choice_list list,
                                 struct store_choice *choice);

/* Adds to an array the id of each record that any room of this ledger may hide.
 * Also ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_choice_list_hidden(struct store_view *view,
                                        struct assay_buffer *ids);

/* The same for those that are hidden here or were once, and for those that a
 * desk's other nodes hide or did once. */
ASSAY_MUST_CHECK
enum assay_err store_choice_list_ever_hidden(struct store_view *view,
                                             struct assay_buffer *ids);
ASSAY_MUST_CHECK
enum assay_err store_choice_list_heard(struct store_view *view,
                                       const struct assay_id *desk,
                                       struct assay_buffer *ids);

/* For the lists that travel: fills in, by its id, the last thing that was done
 * about it here, be that to choose it or to undo that. */
ASSAY_MUST_CHECK
enum assay_err store_choice_last(struct store_view *view,
                                 enum store_choice_list list,
                                 struct store_decision *decision);

/* Follows a decision that was made elsewhere, if it is the later one. */
ASSAY_MUST_CHECK
enum assay_err store_choice_take(struct store_batch *batch,
                                 enum store_choice_list list,
                                 const struct store_decision *theirs);

/* Whether a desk's other nodes hide a record in its room, and the operator has
 * not shown it again since: ASSAY_OK. With id NULL: whether they may hide any.
 */
ASSAY_MUST_CHECK
enum assay_err store_choice_desk_hides(struct store_view *view,
                                       const struct assay_id *desk,
                                       const struct assay_id *id);

#endif
