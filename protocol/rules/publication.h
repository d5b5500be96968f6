/* SPDX-License-Identifier: Apache-2.0 */
/*
 * publication.h - when a record became public (docs/engineers/records.md
 * sections 12.8 and 12.9).
 *
 * This is the one rule for the date of a check. It reads envelopes, so erasing
 * changes no date, and every node and proof gives the same. What was public
 * once keeps its date, whatever is retracted later. A blacked-out copy takes
 * the place of its original, and so has that one's date. So does a verdict that
 * only gives its article a new address, while both versions can be read
 * (section 12.11), and a minor edit (section 12.12). Errors are the view's and
 * ASSAY_E_NOMEM.
 */
#ifndef ASSAY_PROTOCOL_RULES_PUBLICATION_H
#define ASSAY_PROTOCOL_RULES_PUBLICATION_H

#include "validity.h"

/* More black-outs than one check gets. RECORDS 12.8: "64 originals at most" */
#define ASSAY_ORIGINALS_MAX 64

struct assay_publication {
    bool was_public; /* If not, the time is that of signing. */
    uint64_t time_s;
    struct assay_id by; /* The record that has this time. */
    bool has_release;
    struct assay_id release; /* The earliest publish record. */
    bool is_copy; /* A blacked-out copy of a record that was public. */
    struct assay_id origin; /* The version whose date it has. */
    /* Of a copy: the retraction of its own original. */
    struct assay_id blackout;
    uint64_t blackout_s;
    bool is_moved;              /* It is a move or a minor edit. If so: */
    struct assay_id moved_from; /* The version before it. */
    struct assay_id moved_by;   /* What by and time_s would otherwise be. */
    uint64_t moved_s;
    bool is_minor_edit; /* With is_moved: it mends more than the address. */
};

ASSAY_MUST_CHECK
enum assay_err
assay_publication_find(const struct assay_log_view *view,
                       struct assay_validity *validity,
                       const struct assay_record *record,
                       struct assay_publication *publication_out);

/* ASSAY_OK if a record has been public, and ASSAY_E_NOT_FOUND if not. It is
 * quicker, since it needs no date. */
ASSAY_MUST_CHECK
enum assay_err assay_publication_was_public(const struct assay_log_view *view,
                                            struct assay_validity *validity,
                                            const struct assay_record *record);

/* When the origin of a record was signed. A black-out or a new address must not
 * give a verdict the rating word of a later day. */
ASSAY_MUST_CHECK
enum assay_err assay_publication_first_signed(const struct assay_log_view *view,
                                              struct assay_validity *validity,
                                              const struct assay_record *record,
                                              uint64_t *time_s_out);

/* Replaces a verdict by its version before a move or a minor edit.
 * ASSAY_E_NOT_FOUND if it is neither. */
ASSAY_MUST_CHECK
enum assay_err assay_publication_before_move(const struct assay_log_view *view,
                                             struct assay_validity *validity,
                                             struct assay_record *verdict);

/* Replaces a record by its newest blacked-out copy, if it has a public one. */
ASSAY_MUST_CHECK
enum assay_err assay_publication_follow(const struct assay_log_view *view,
                                        struct assay_validity *validity,
                                        struct assay_record *record);

#endif
