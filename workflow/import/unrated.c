/* SPDX-License-Identifier: Apache-2.0 */
#include "unrated.h"

#include "cells.h"
#include "known_checks.h"
#include "last_signed.h"
#include "reasons.h"

/* The check that it changes may have been signed with this very word. */
static bool lacks_rating(struct import_job *job, struct import_entry *entry)
{
    if (entry->status != IMPORT_ROW_STATUS_NEW || !entry->check.is_verdict ||
        entry->check.rating != 0 || entry->row->is_bare ||
        entry->check.texts[FMT_CHECK_WORD].len == 0) {
        return false;
    }
    if (entry->known == NULL || !import_known_read(job, entry->known)) {
        return true;
    }
    struct import_change *change = entry->change;

    if (import_reasons_rating(job, entry) != 0 ||
        (change->changed & (IMPORT_CLAIM | IMPORT_RATING | IMPORT_BODY)) == 0) {
        return false;
    }
    /* The sentence is both the rating and the beginning of the reasons. */
    change->changed |= IMPORT_RATING | IMPORT_BODY;
    change->old &= ~change->changed;
    change->written &= ~change->changed;
    entry->has_whole_reasons = true;
    return true;
}

static void rate(struct import_job *job, const struct assay_profile *profile,
                 struct import_entry *entry, enum assay_rating rating)
{
    import_reasons_begin_with(job, entry,
                              import_cells_text(job, entry, FMT_FIELD_WORD));
    entry->check.texts[FMT_CHECK_WORD] =
        import_job_keep(job, profile->words[rating]);
    entry->check.rating = rating;
    entry->is_rating_given = true;
}

void import_unrated_doubt(struct import_job *job,
                          const struct assay_profile *profile)
{
    if (!job->is_site) {
        return;
    }
    struct import_group group = import_group_for(job);

    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        if (lacks_rating(job, &job->entries[i])) {
            group.entries[group.count++] = &job->entries[i];
        }
    }
    (void)import_group_ask(job, IMPORT_DOUBT_UNRATED, &group);
    for (size_t i = 0; i < group.count; i++) {
        const enum assay_rating rating = import_answer_rating(
            import_answer_for(group.entries[i], IMPORT_DOUBT_UNRATED));

        if (rating != 0) {
            rate(job, profile, group.entries[i], rating);
        }
    }
}
