/* SPDX-License-Identifier: Apache-2.0 */
/*
 * edits.h - how a takedown passes from a verdict or source to its edits
 * (docs/engineers/records.md section 15.2).
 *
 * An edit repeats nearly all the words of its earlier version. These rules read
 * only envelopes, so that erasing a version frees no edit. Errors are the
 * view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_PROTOCOL_RULES_EDITS_H
#define ASSAY_PROTOCOL_RULES_EDITS_H

#include "validity.h"

/* Bounds the work on a stranger's records. RECORDS 15.2: "256 versions
 * at most" */
#define ASSAY_EDITS_MAX 256

struct assay_edits {
    struct {
        struct assay_id id;
        size_t from_index; /* Of its edit. */
    } versions[ASSAY_EDITS_MAX];
    size_t count;
};

static inline bool assay_edits_fit(uint64_t kind)
{
    return kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_SOURCE;
}

/* Whether a record is an edit or a blacked-out copy of another. */
bool assay_edits_follows(struct assay_validity *validity,
                         const struct assay_record *record,
                         const struct assay_record *earlier);

/* Lists a record, and then the held versions that it follows, nearest first. */
ASSAY_MUST_CHECK
enum assay_err assay_edits_find(const struct assay_log_view *view,
                                struct assay_validity *validity,
                                const struct assay_record *record,
                                struct assay_edits *edits_out);

/* The takedown with which one was signed along; else its own id. */
const struct assay_id *assay_edits_main_takedown(const struct assay_record *of);

/* ASSAY_OK if an editor who knew a takedown has shown a version again; else
 * ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err assay_edits_shown_despite(const struct assay_log_view *view,
                                         struct assay_validity *validity,
                                         const struct assay_id *version,
                                         const struct assay_record *takedown);

/* ASSAY_OK if a takedown passes from a listed version to the first; else
 * ASSAY_E_NOT_FOUND. Whether it is in force is not asked. */
ASSAY_MUST_CHECK
enum assay_err assay_edits_passes(const struct assay_log_view *view,
                                  struct assay_validity *validity,
                                  const struct assay_edits *edits,
                                  const struct assay_record *takedown);

#endif
