/* SPDX-License-Identifier: Apache-2.0 */
/*
 * original.h - a borrowed check follows its original (RECORDS 9.11). Not
 * installed. verify/rules/original.js has the same rule.
 *
 * A verdict that rests on another desk's often copies its words, and records
 * never change. So once that original has changed in more than a minor edit,
 * readers no longer get the copied words as current, but the original's version
 * of today. Whether the verdict counts is another question (basis.h).
 *
 * Whatever gives readers a verdict's words takes them from store_words_of.
 * Errors are the view's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_STORE_CHAIN_ORIGINAL_H
#define ASSAY_STORE_CHAIN_ORIGINAL_H

#include "evidence.h"

struct assay_proof;

/* The id of the first version for which a record stands in, or its own. */
static inline const struct assay_id *
store_item_origin(const struct store_item *item)
{
    return store_item_has_origin(item) ? &item->publication.origin : &item->id;
}

/* Texts borrow from the view. */
struct store_original {
    bool has_changed;
    /* The borrower's verdict, without the texts that are outdated. */
    struct assay_verdict words;
    bool is_headline_outdated;
    bool is_rationale_outdated;
    bool has_current; /* The view gives one version for readers. If so: */
    struct assay_id current;
    struct assay_id basis; /* The version that it has replaced. */
    /* Its last correction since, else its update; or STORE_EVENT_NONE. */
    enum store_event_kind notice;
    uint64_t notice_s;
    struct assay_bytes note;
};

/* What has become of the verdicts on which one rests, directly or not. */
ASSAY_MUST_CHECK
enum assay_err store_basis_follow(struct store_view *view,
                                  const struct store_item *verdict,
                                  struct store_original *original_out);

/* The same for a verdict of a proof, but without the current version. The item
 * needs only its id, verdict and basis. */
ASSAY_MUST_CHECK
enum assay_err store_basis_follow_proof(const struct assay_proof *proof,
                                        const struct store_item *verdict,
                                        struct store_original *original_out);

/* Whether any words are outdated. False for NULL. */
static inline bool
store_original_outdates(const struct store_original *original)
{
    return original != NULL &&
           (original->is_headline_outdated || original->is_rationale_outdated);
}

/* A verdict with only the words that readers get as current. */
static inline const struct assay_verdict *
store_words_of(const struct store_verdict *verdict)
{
    return verdict->original != NULL ? &verdict->original->words
                                     : &verdict->verdict;
}

/* Whether the desk of a claim has since named another speaker than this one. */
ASSAY_MUST_CHECK
enum assay_err store_original_speaker(struct store_view *view,
                                      const struct assay_id *claim,
                                      struct assay_bytes speaker,
                                      struct store_corrected *corrected_out);

#endif
