/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reasons.h - the headline, rationale and format of a row, and how they differ
 * from those of the check in job->held.
 *
 * A title becomes the headline. Verdicts that earlier versions imported have it
 * as their first paragraph, and their exports have the headline there, too.
 * None of that may look like a correction. So reasons are compared by their
 * words, from the headline on, and their layout is a separate question: a row
 * has its title as a first paragraph until it is signed.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_REASONS_H
#define ASSAY_WORKFLOW_IMPORT_REASONS_H

#include "job.h"

/* Fills them in, once it is known whether the row is a verdict. */
void import_reasons_make(struct import_job *job, struct import_entry *entry);

/* Puts a paragraph before the rationale, unless that begins with it. */
void import_reasons_begin_with(struct import_job *job,
                               struct import_entry *entry,
                               struct assay_bytes paragraph);

/* Whether the held reasons lead with this title, as headline or paragraph. */
bool import_reasons_have_title(const struct import_job *job,
                               struct assay_bytes title);

/* Whether its rationale has more than such a title. */
bool import_reasons_exceed(const struct import_job *job,
                           struct assay_bytes title);

/* Gives the entry the held reasons, under its own title in place of the old. */
void import_reasons_retitle(struct import_job *job, struct import_entry *entry,
                            struct assay_bytes old_title);

/* Gives the entry the held headline, or all of the held reasons. */
void import_reasons_keep_headline(struct import_job *job,
                                  struct import_entry *entry);
void import_reasons_keep(struct import_job *job, struct import_entry *entry);

/* Whether the held reasons have the row's text, perhaps below a title. */
bool import_reasons_have_body(struct import_job *job,
                              const struct import_entry *entry);

/* Of IMPORT_REASONS (fields.h), those that a check has. */
unsigned import_reasons_parts(const struct fmt_check *check);

/* Whether the entry would be signed with another headline or rationale. */
bool import_reasons_differ(const struct import_job *job,
                           const struct import_entry *entry);

/* Headline and rationale as one text, which lives as long as both the check and
 * the job. */
struct assay_bytes import_reasons_words(struct import_job *job,
                                        const struct fmt_check *check);

/* The rating that the row's reasons are for. A guess doesn't overrule what
 * somebody said about the same word before. */
enum assay_rating import_reasons_rating(struct import_job *job,
                                        const struct import_entry *entry);

/* Whether a check has more than the sentence that stands in for reasons. */
bool import_reasons_exist(const struct fmt_check *check);

/* Whether the row has other words. is_strict is as in fields.h. */
bool import_reasons_are_new(struct import_job *job,
                            const struct import_entry *entry, bool is_strict);

/* Whether the row states another format, or another headline. */
bool import_reasons_have_new_layout(struct import_job *job,
                                    const struct import_entry *entry);

/* Notes a headline of the row that was written for a rating of another side.
 * entry->known is in job->held before and afterwards. */
void import_reasons_find_stale_headline(struct import_job *job,
                                        struct import_entry *entry);

/* Takes it out of the row, if there is one. */
void import_reasons_drop_stale_headline(struct import_job *job,
                                        struct import_entry *entry);

/* Takes from the held check what the row doesn't state. */
void import_reasons_merge(struct import_job *job, struct import_entry *entry);

/* The check as its verdict is signed. Borrows from the entry. */
struct fmt_check import_reasons_to_sign(const struct import_entry *entry);

#endif
