/* SPDX-License-Identifier: Apache-2.0 */
/*
 * check.h - the summary of a check, as the readers of a desk's room get it.
 * docs/engineers/library.md has an example.
 */
#ifndef ASSAY_STORE_PUBLIC_CHECK_H
#define ASSAY_STORE_PUBLIC_CHECK_H

#include "../chain/check_state.h"
#include "../chain/event_kind.h"
#include "../ledger.h"
#include "protocol/kinds/check_fields.h"

#ifdef __cplusplus
extern "C" {
#endif

/* Why readers don't get a check. The first that fits holds. */
enum store_withheld {
    STORE_WITHHELD_NOT, /* They get it. */
    STORE_WITHHELD_DRAFT,
    STORE_WITHHELD_TAKEN_DOWN,
    STORE_WITHHELD_HIDDEN, /* By an operator. */
    STORE_WITHHELD_LATE,   /* It waits for a decision after a removal. */
    STORE_WITHHELD_OMITTED /* This room does not show the claim's team. */
};

/* A text is never NULL, but "" where there is none. If the check is withheld,
 * all texts are "", the state is STORE_STATE_NONE, and the rest is zero. */
struct store_public_check {
    enum store_withheld withheld;
    enum store_state state; /* Such as rated or withdrawn. */

    /* The current wording. */
    struct assay_id claim;
    const char *text;
    const char *speaker;

    /* The desk's own verdict, while it counts; else the rating is 0. */
    enum assay_rating rating;
    struct assay_id verdict;
    const char *word; /* The desk's own for the rating, if it has one. */
    const char *headline;
    const char *reasons;
    bool is_commonmark;
    uint64_t dated_s;

    /* What to show beside the finding: an open review, or else the last
     * correction, update or other change. A minor edit is none. */
    enum store_event_kind notice;
    const char *notice_text; /* The desk's explanation. */
    uint64_t notice_s;
};

/* Reads a check by the id of any of its published wordings or verdicts.
 * ASSAY_E_NOT_FOUND if the ledger has no such claim, and the errors of reading
 * the ledger. The result borrows nothing, and does not follow later
 * changes. */
ASSAY_MUST_CHECK
enum assay_err store_public_check_read(struct store_ledger *ledger,
                                       const struct assay_id *desk,
                                       const struct assay_id *claim,
                                       struct store_public_check **check_out);

/* Accepts NULL. */
void store_public_check_free(struct store_public_check *check);

/* One word for a list: why the check is withheld, or else its state, but for a
 * rated check its notice if it has one. Static. */
const char *store_public_check_status(const struct store_public_check *check);

#ifdef __cplusplus
}
#endif

#endif
