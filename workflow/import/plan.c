/* SPDX-License-Identifier: Apache-2.0 */
#include "plan.h"

#include "addresses.h"
#include "articles.h"
#include "cells.h"
#include "compare.h"
#include "damage.h"
#include "duplicate_rows.h"
#include "entries.h"
#include "known_checks.h"
#include "last_signed.h"
#include "losses.h"
#include "pairing.h"
#include "removed_checks.h"
#include "rewrites.h"
#include "signed_pages.h"
#include "store/chain/names.h"
#include "store/public/cover.h"
#include "store/teams/profile.h"
#include "trail.h"
#include "unrated.h"
#include "waits.h"
#include "withdrawals.h"

/*
 * What becomes of a row in the rarer cases:
 *
 * - It has a text that was corrected here and not rated again: the verdict is
 *   signed for that text.
 * - It has the same words in another format: already here, with a note.
 * - It has a rating in another direction and a new rationale, but the old
 *   assay-headline: refused without --force.
 * - It is a version that was since replaced by hand: kept out.
 * - It is in the file twice: the later date counts, with a note if a speaker or
 *   place is lost. With one date and two ratings, both rows are refused.
 *
 * --force takes each field that a row has as it is.
 */

/* A withdrawn row brings nothing back, and has no change that could wait. */
static void begin(struct import_job *job, struct import_entry *entry)
{
    import_compare_begin(job, entry);
    if (entry->is_withdrawn && entry->pair != NULL &&
        (entry->pair->state == IMPORT_GONE ||
         entry->obstacle == IMPORT_RESEMBLES)) {
        import_entry_decide(entry, IMPORT_ROW_STATUS_HERE, NULL);
        entry->obstacle = IMPORT_NO_OBSTACLE;
    }
}

static void decide(struct import_job *job, struct import_entry *entry)
{
    if (entry->row->is_bare ||
        (import_fields_stated(entry) & IMPORT_RATING) != 0) {
        import_compare_decide(job, entry);
    }
    if (import_entry_is_written(entry)) {
        import_removed_check_row(job, entry);
    }
    if (import_entry_is_written(entry)) {
        import_entries_check(job, entry);
    }
}

static void finish(struct import_job *job, struct import_entry *entry)
{
    const bool withdraws = import_entry_is(entry, IMPORT_DIFFERENCE_WITHDRAWN);

    if (import_entry_is_written(entry) && !withdraws &&
        !import_entry_is(entry, IMPORT_DIFFERENCE_MOVED)) {
        import_article_add_links(job, entry);
        import_cells_fill_from_page(job, entry);
    }
    import_questions_hold(entry);
    import_formatting_note(job, entry);
    import_withdrawals_check_role(job, entry);
    import_waits_hold(job, entry);
    import_trail_tell_once(job, entry);
    if (import_entry_is_written(entry) && entry->known != NULL && !withdraws &&
        import_known_read(job, entry->known)) {
        job->corrects_public |= entry->known->is_verdict &&
                                !job->held.item.is_waiting &&
                                !import_entry_is_minor(entry);
    }
    job->counts[entry->status]++;
    job->verdict_count +=
        import_entry_is_written(entry) && entry->check.is_verdict && !withdraws;
}

static void for_each(struct import_job *job,
                     void (*step)(struct import_job *job,
                                  struct import_entry *entry))
{
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        step(job, &job->entries[i]);
        job->done_count = i;
    }
}

static void make(struct import_job *job, struct store_view *view,
                 const struct import_formatting *formatting)
{
    struct assay_profile profile = {.signoffs = 0};

    job->room = store_cover_visibility(view, &job->team);
    fmt_table_fail(&job->table, store_team_profile(view, &job->team, &profile));
    import_last_signed_begin(job);
    if (job->table.row_count > 0 || job->absence_count > 0) {
        import_known_find(job);
    }
    import_pages_link(job);
    import_entries_make(job, &profile, formatting);
    import_addresses_doubt(job);
    import_duplicates_settle(job);

    import_pairing_find(job);
    for_each(job, begin);
    import_damage_find(job);
    import_unrated_doubt(job, &profile);
    import_rewrites_doubt_pairs(job, &profile);
    import_waits_ask_conflicts(job);
    for_each(job, decide);

    import_waits_ask_obstacles(job);
    import_rewrites_doubt_changes(job);
    import_losses_ask(job);
    import_withdrawals_propose(job);
    for_each(job, finish);
    import_questions_show_skipped(job);
}

void import_plan_make(struct import_job *job, struct store_view *view)
{
    struct import_formatting formatting = {
        .is_trial = import_formatting_needs_trial(job)};

    store_names_begin_reading(view);
    if (formatting.is_trial) {
        make(job, view, &formatting);
        import_formatting_end_trial(job, &formatting);
    }
    make(job, view, &formatting);
    store_names_end_reading(view);
}
