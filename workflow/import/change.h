/* SPDX-License-Identifier: Apache-2.0 */
/*
 * change.h - how a row differs from the check in job->held. An empty cell says
 * nothing, since formats differ in what they have, unless a page has emptied
 * it.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_CHANGE_H
#define ASSAY_WORKFLOW_IMPORT_CHANGE_H

#include "job.h"

/* What a correction may have changed. */
enum import_content {
    IMPORT_CONTENT_RATING = 1,
    IMPORT_CONTENT_SPEAKER = 2,
    IMPORT_CONTENT_SAID = 4,
    IMPORT_CONTENT_REASONS = 8
};

struct import_change {
    bool of_claim;    /* Its wording, speaker or date is another. */
    bool adds_detail; /* The row has more of the claim, and nothing else. */
    bool of_speaker;
    bool of_words; /* More of the claim differs than its topics and places. */
    unsigned contents; /* Those that differ, or that only the row has. */
    bool of_finding;
    bool of_layout; /* Of the reasons. Alone, it counts only with force. */
    bool replaces;  /* A text or the rating is another, and not only added. */
};

/* Whether a list has an item that held lacks. */
bool import_change_has_more(const struct fmt_check_texts *list,
                            const struct fmt_check_texts *held,
                            bool are_addresses);

/* is_strict: the check came from the same file, so small differences are edits
 * and not those between formats. */
struct import_change import_change_of(struct import_job *job,
                                      struct store_view *view,
                                      const struct import_entry *entry,
                                      bool is_strict);

/* Fills what the entry lacks from the held check. */
void import_change_merge(struct import_job *job, struct import_entry *entry);

#endif
