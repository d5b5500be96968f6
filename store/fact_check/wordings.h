/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wordings.h - the wordings of one check: the claims that a team has linked
 * with "replaces". Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_WORDINGS_H
#define ASSAY_STORE_FACT_CHECK_WORDINGS_H

#include "../chain/chain.h"

enum store_reader { STORE_FOR_PUBLIC, STORE_FOR_DESK };

struct store_wordings {
    struct assay_joined all; /* The first is the one that was asked for. */
    struct assay_id current;
};

/* Finds the wordings of a claim; drafts count only for the desk. The view's
 * errors, ASSAY_E_NOMEM, and ASSAY_E_NOT_FOUND if the claim is not held. */
ASSAY_MUST_CHECK
enum assay_err store_wordings_find(struct store_view *view,
                                   const struct assay_id *claim,
                                   enum store_reader reader,
                                   struct store_wordings *wordings_out);

/* Finds the newest wording that is published; ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_wordings_public(struct store_view *view,
                                     const struct assay_id *claim,
                                     struct assay_id *public_out);

/* Whether, for readers, a verdict is on a wording that has replaced a claim,
 * directly or through others. */
bool store_wordings_rates_later(struct store_view *view,
                                const struct assay_record *verdict,
                                const struct assay_id *claim);

/* The wording that came before a claim's minor edits; it may be the claim. */
const struct store_chain *
store_wordings_unmended(const struct store_chain *whole,
                        const struct store_chain *claim);

/* Whether readers had another wording. A black-out or a minor edit is no
 * change. */
bool store_wordings_have_changed(const struct store_chain *whole);

/* Whether the desk has moved its verdict on to a claim that is not joined: the
 * other desk has cut the link since. */
bool store_wordings_is_left_behind(const struct store_chain *whole);

/* Whether a wording was dropped along with an earlier one that is no longer
 * replaced, and so stands for the check in lists. */
bool store_wordings_is_dropped_later(const struct store_chain *whole);

/* The wording that was published first. Its id names the check for good. */
const struct store_chain *store_wordings_first(const struct store_chain *whole,
                                               const struct store_chain *claim);

/* Whether a joined claim is whole's own, in any wording. */
bool store_wordings_have(const struct store_chain *whole,
                         const struct store_chain *claim);

#endif
