/* SPDX-License-Identifier: Apache-2.0 */
/*
 * last_signed.h - what a source has changed since its row was last signed.
 *
 * There are three versions of each field: the row's, the check's, and its base,
 * which is what the source last said. A field that differs from the check is
 * changed if it differs from its base, too. Otherwise it is old: somebody has
 * edited it here, and that stays.
 *
 * As a rule, the base is the last version that an import signed, or the first
 * one if there is none. If that version has a saved copy of its page, the copy
 * speaks for it, so a better reader of pages changes nothing. Marks
 * (store/desk/imports.h) note the exceptions:
 *
 * - An import has signed a version with a field that the source didn't have.
 *   That field keeps its base. A hash of a finding's cells outlives that base.
 * - Such a field has places whose removal is open or declined.
 * - The source has caught up with an edit. That version is the field's base.
 * - A change had to wait at a version. A later edit may be the last word.
 * - An erased base has left hashes (erasure_marks.h). If the row has other
 *   ones, nobody knows which side is the later.
 * - This version of Assay has begun to import. Earlier ones passed over some
 *   changes, and these are not signed without an answer.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_LAST_SIGNED_H
#define ASSAY_WORKFLOW_IMPORT_LAST_SIGNED_H

#include "fields.h"

struct import_change {
    unsigned changed;
    unsigned old;
    unsigned late;    /* Changed ones of which an edit may be the later word. */
    unsigned unknown; /* Their base may be a version whose words are erased. */
    bool has_erasure; /* And not only by a black-out. */
    unsigned written; /* The headline and reasons, if they were written here. */
    unsigned withheld; /* Changed ones that are not signed now. */
    unsigned barred;   /* Of those; these three are waits.c's. */
    uint32_t barred_code;
    unsigned contested;
    unsigned lost;        /* See losses.h. */
    bool has_kept_places; /* Their removal was asked about, so it still is. */
    bool is_strict; /* The check was last imported from the row's source. */

    /* Of the bases: */
    const struct import_entry *copy; /* The rating's saved row; or NULL. */
    struct assay_bytes title;
    bool had_speaker;
    struct fmt_check_texts topics;
    struct fmt_check_texts places;
    uint64_t lsns[IMPORT_FIELD_BITS];
    unsigned earlier;   /* Their base is not the current version. */
    unsigned caught_up; /* Of those. */
    unsigned gone_back; /* No longer as in a version that was taken back: */
    uint64_t taken_back_lsn;
};

/* Sets job->upgraded_lsn. */
void import_last_signed_begin(struct import_job *job);

/* Sets entry->change. entry->known is in job->held before and afterwards. */
void import_last_signed_find(struct import_job *job,
                             struct import_entry *entry);

/* Leaves the marks of a row. verdict is what was signed from it, or NULL. */
void import_last_signed_mark(struct import_job *job,
                             const struct import_entry *entry,
                             const struct assay_id *verdict,
                             const struct import_marker *marker);

/* Leaves the mark of the first import, unless it is there. */
void import_last_signed_mark_upgrade(struct import_job *job,
                                     const struct import_marker *marker);

#endif
