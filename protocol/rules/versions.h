/* SPDX-License-Identifier: Apache-2.0 */
/*
 * versions.h - which versions of a check are the last, and what that means for
 * its wordings (docs/engineers/records.md section 12.13). Not installed.
 *
 * A check has one last version, unless colleagues have changed it on nodes that
 * were apart. Their versions are then concurrent, and both count. Errors are
 * the view's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_PROTOCOL_RULES_VERSIONS_H
#define ASSAY_PROTOCOL_RULES_VERSIONS_H

#include "joint.h"

/* ASSAY_OK if a verdict stands, is published, and is neither retracted nor
 * superseded from any claim; else ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err assay_versions_is_last(const struct assay_log_view *view,
                                      struct assay_validity *validity,
                                      const struct assay_record *verdict);

/* Whether a verdict is a last version, and concurrent with another. */
ASSAY_MUST_CHECK
enum assay_err assay_versions_is_concurrent(const struct assay_log_view *view,
                                            struct assay_validity *validity,
                                            const struct assay_record *verdict,
                                            bool *is_out);

/* ASSAY_OK if a wording came with an edit that has lost, and no last version is
 * on it; else ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err assay_versions_has_lost(const struct assay_log_view *view,
                                       struct assay_validity *validity,
                                       const struct assay_id *claim);

/* Whether two wordings can be read, and differ only in their places or topics.
 */
bool assay_versions_say_same(const struct assay_log_view *view,
                             const struct assay_id *a,
                             const struct assay_id *b);

/* What a claim's team has said on the wordings that replace it in turn. */
enum assay_later_word {
    ASSAY_LATER_NOTHING,
    ASSAY_LATER_RATED,
    ASSAY_LATER_RETRACTED /* And today's statement is not the claim's. */
};

ASSAY_MUST_CHECK
enum assay_err assay_versions_later_word(const struct assay_log_view *view,
                                         struct assay_validity *validity,
                                         const struct assay_joined *joined,
                                         size_t index,
                                         enum assay_later_word *word_out);

/* Takes the part from each voice that is outdated. Call it before they are
 * weighed. */
ASSAY_MUST_CHECK
enum assay_err assay_versions_drop_outdated(const struct assay_log_view *view,
                                            struct assay_validity *validity,
                                            const struct assay_joined *joined,
                                            struct assay_voice *voices,
                                            size_t count);

/* More colleagues than edit one check at a time. */
#define ASSAY_RIVALS_MAX 16

struct assay_rivals {
    bool is_rated; /* The team has published a verdict on the claim itself. */
    bool has_last; /* One of those is a last version. */
    struct assay_id claims[ASSAY_RIVALS_MAX];
    size_t count;
};

/* Finds the claims with a last version that supersedes one of the team's
 * verdicts on a wording, or is concurrent with a last version there. */
ASSAY_MUST_CHECK
enum assay_err assay_versions_rivals(const struct assay_log_view *view,
                                     struct assay_validity *validity,
                                     const struct assay_id *claim,
                                     struct assay_rivals *rivals_out);

#endif
