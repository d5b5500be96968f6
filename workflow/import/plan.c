/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What becomes of a row in the rarer cases:
 *
 * - It has a text that was corrected here and not rated again: the verdict is
 *   signed for that text.
 * - It only adds details to a claim from another file, or has the same words in
 *   another format: already here, with a note.
 * - It has a rating in another direction and a new rationale, but the old
 *   assay-headline: refused without --force.
 * - It is a version that was since replaced from another file or by hand: kept
 *   out.
 * - It is in the file twice: the later date counts, with a note if a speaker or
 *   place is lost. With one date and two ratings, both rows are refused.
 * - It has the address of another row, and another claim: a check of its own.
 * - Its check has an edit that waits for approval, or two current versions:
 *   refused until that is settled.
 *
 * --force takes each row as it is, so it also removes a speaker whose cell is
 * empty.
 */
#include "plan.h"

#include "addresses.h"
#include "articles.h"
#include "cells.h"
#include "compare.h"
#include "differences.h"
#include "duplicate_rows.h"
#include "entries.h"
#include "erased_rows.h"
#include "hand_edits.h"
#include "identity.h"
#include "known_checks.h"
#include "pairing.h"
#include "removed_checks.h"
#include "rewrites.h"
#include "signed_pages.h"
#include "store/teams/profile.h"
#include "unrated.h"
#include "withdrawals.h"

/* Checks of one page or one wording among which an edited row is looked for. */
#define CANDIDATES_MAX 64

/* Other desks' checks have no saved page, so they are matched like rows. */
static bool is_matched_by_page(const struct import_entry *entry)
{
    return entry->difference != NULL && entry->check.is_verdict;
}

/* The known check is in job->held. */
static void compare_held(struct import_job *job, struct store_view *view,
                         struct import_entry *entry,
                         const struct import_known *known)
{
    if (job->table.err == ASSAY_OK) {
        import_compare(job, view, entry, known,
                       job->is_forced ||
                           import_known_is_from_file(job, view, entry));
    }
}

static void compare(struct import_job *job, struct store_view *view,
                    struct import_entry *entry,
                    const struct import_known *known)
{
    if (import_known_read(job, view, known)) {
        compare_held(job, view, entry, known);
    }
}

/* A claim that was reworded here has left its verdict on the old wording. That
 * is no news in a row, but a row's news belongs on the new wording. */
static const struct import_known *
in_current_wording(struct import_job *job, struct store_view *view,
                   const struct import_entry *entry,
                   const struct import_known *known)
{
    if (known->reworded == NULL || entry->difference != NULL ||
        !known->is_verdict || !import_known_read(job, view, known)) {
        return known;
    }
    const struct import_change change = import_change_of(
        job, view, entry,
        job->is_forced || import_known_is_from_file(job, view, entry));

    return change.of_claim || change.of_finding ? known->reworded : known;
}

/* Gives the version that the row is compared with, and reads it. */
static const struct import_known *
keep_hand_edits(struct import_job *job, struct store_view *view,
                struct import_entry *entry, const struct import_known *known)
{
    known = in_current_wording(job, view, entry, known);
    if (import_known_read(job, view, known)) {
        import_hand_edits_keep(job, view, entry, known);
    }
    return known;
}

/* A refused row, too, keeps its check from being taken for another row's. */
static void match_exactly(struct import_job *job, struct store_view *view,
                          struct import_entry *entry)
{
    const struct assay_id *key = &entry->keys[IMPORT_KEY_CHECK];
    const struct import_known *ours = NULL;
    bool is_signed = false;

    for (struct import_known *known = import_known_first(job, key);
         known != NULL; known = known->next[IMPORT_KEY_CHECK]) {
        known->is_matched = true;
        is_signed |= !known->is_ours;
        if (known->is_ours && known->is_live &&
            (ours == NULL || (known->is_verdict && !ours->is_verdict))) {
            ours = known;
        }
    }
    if (entry->status != IMPORT_ROW_STATUS_NEW) {
        return;
    }
    if (import_article_is_blank(entry)) {
        /* Somebody has typed the article's check already. */
        if (import_known_first(job, &entry->keys[IMPORT_KEY_ADDRESS]) != NULL) {
            import_entry_decide(entry, IMPORT_ROW_STATUS_HERE, NULL);
        }
    } else if (!job->is_forced && import_known_is_erased(job, view, entry)) {
        import_compare_keep_out(entry);
        entry->is_old = import_erased_row_is_old(job, view, entry);
    } else if (is_signed && !entry->check.is_verdict) {
        import_entry_decide(entry, IMPORT_ROW_STATUS_HERE, NULL);
    } else if (ours != NULL &&
               !(is_matched_by_page(entry) && ours->is_verdict)) {
        compare_held(job, view, entry, keep_hand_edits(job, view, entry, ours));
    }
}

/* One page may check several claims, and one claim may be checked twice. So a
 * row is an edit of the held check only if more speaks for that. */
static bool is_edit(struct import_job *job, const struct fmt_check *check,
                    enum import_key shared, bool is_from_file)
{
    const struct assay_bytes *texts = check->texts;
    const struct assay_bytes *held = job->held.check.texts;
    const bool is_same_day = assay_bytes_equal(texts[FMT_CHECK_PUBLISHED],
                                               held[FMT_CHECK_PUBLISHED]);
    const bool may_be_speaker =
        texts[FMT_CHECK_SPEAKER].len == 0 || held[FMT_CHECK_SPEAKER].len == 0 ||
        import_identity_same_text(job, texts[FMT_CHECK_SPEAKER],
                                  held[FMT_CHECK_SPEAKER]);

    if (shared == IMPORT_KEY_ADDRESS) {
        return texts[FMT_CHECK_URL].len > 0 &&
               (is_from_file ||
                (may_be_speaker && job->table.columns[FMT_FIELD_REFUSAL] == 0 &&
                 import_identity_likeness(job, texts[FMT_CHECK_CLAIM],
                                          held[FMT_CHECK_CLAIM]) >=
                     IMPORT_CLOSE));
    }
    if (!check->is_verdict || !job->held.check.is_verdict) {
        return false;
    }
    return texts[FMT_CHECK_URL].len == 0 || held[FMT_CHECK_URL].len == 0
               ? is_from_file || may_be_speaker
               : is_from_file && may_be_speaker && is_same_day;
}

/* The one check that the row can be an edit of; NULL if there are more. */
static struct import_known *find_edited(struct import_job *job,
                                        struct store_view *view,
                                        const struct import_entry *entry,
                                        enum import_key shared)
{
    struct import_known *known = import_known_first(job, &entry->keys[shared]);
    struct import_known *found = NULL;

    for (size_t i = 0; known != NULL && i < CANDIDATES_MAX;
         i++, known = known->next[shared]) {
        if (known->is_matched || !import_known_read(job, view, known) ||
            !is_edit(job, &entry->check, shared,
                     job->is_forced ||
                         import_known_is_from_file(job, view, entry))) {
            continue;
        }
        if (found != NULL) {
            return NULL;
        }
        found = known;
    }
    return found;
}

/* The current version of a check that once had the row's address and claim. */
static struct import_known *find_newest(struct import_job *job,
                                        struct store_view *view,
                                        const struct import_entry *entry)
{
    const struct import_known *old =
        import_known_first(job, &entry->keys[IMPORT_KEY_CHECK]);

    for (; old != NULL && entry->check.is_verdict;
         old = old->next[IMPORT_KEY_CHECK]) {
        struct import_known *newest =
            old->is_ours && old->is_verdict && !old->is_live
                ? import_known_newest(job, view, old)
                : NULL;

        if (newest != NULL) {
            return newest->is_matched ? NULL : newest;
        }
    }
    return NULL;
}

/* The same where the file has changed one of the two, and a person the other.
 */
static struct import_known *find_edited_twice(struct import_job *job,
                                              struct store_view *view,
                                              const struct import_entry *entry,
                                              enum import_key shared)
{
    const struct import_known *old =
        import_known_first_replaced(job, &entry->keys[shared]);
    struct import_known *found = NULL;

    for (size_t i = 0; old != NULL && i < CANDIDATES_MAX;
         i++, old = old->next[shared]) {
        if (!import_known_read(job, view, old) ||
            !import_known_is_from_file(job, view, entry) ||
            !is_edit(job, &entry->check, shared, true)) {
            continue;
        }
        struct import_known *newest = import_known_newest(job, view, old);

        if (newest == NULL || newest->is_matched || newest == found) {
            continue;
        }
        if (found != NULL) {
            return NULL;
        }
        found = newest;
    }
    return found;
}

static void match_edited(struct import_job *job, struct store_view *view,
                         struct import_entry *entry)
{
    struct import_known *known = NULL;

    if (entry->status != IMPORT_ROW_STATUS_NEW ||
        import_article_is_blank(entry) || is_matched_by_page(entry)) {
        return;
    }
    known = find_newest(job, view, entry);
    const bool is_sure = known != NULL;

    if (known == NULL && entry->check.texts[FMT_CHECK_URL].len > 0) {
        known = find_edited(job, view, entry, IMPORT_KEY_ADDRESS);
    }
    if (known == NULL) {
        known = find_edited(job, view, entry, IMPORT_KEY_WORDING);
    }
    for (enum import_key shared = IMPORT_KEY_ADDRESS;
         known == NULL && entry->check.is_verdict && shared < IMPORT_KEY_COUNT;
         shared++) {
        known = find_edited_twice(job, view, entry, shared);
    }
    if (known != NULL) {
        known->is_matched = true;
        entry->known = keep_hand_edits(job, view, entry, known);
        if (!is_sure && known->removal == IMPORT_COVERED) {
            import_removed_keep_out(job, entry);
        }
    }
}

static void decide(struct import_job *job, struct store_view *view,
                   struct import_entry *entry)
{
    const struct import_known *earlier =
        import_known_first(job, &entry->keys[IMPORT_KEY_CHECK]);
    const struct import_known *edited = entry->known;

    if (entry->status == IMPORT_ROW_STATUS_NEW && edited != NULL) {
        entry->known = NULL;
        (is_matched_by_page(entry) ? import_difference_find
                                   : compare)(job, view, entry, edited);
    } else if (entry->status == IMPORT_ROW_STATUS_NEW && earlier != NULL &&
               earlier->is_ours && !job->is_forced &&
               !import_pages_has_moved(job, entry, earlier)) {
        import_compare_keep_out(entry);
        entry->is_old = import_compare_is_replaced(job, view, entry);
    }
    if (import_entry_is_written(entry)) {
        import_removed_keep_out(job, entry);
    }
    if (import_entry_is_written(entry)) {
        import_entries_check(job, entry);
    }
}

static void finish(struct import_job *job, struct store_view *view,
                   struct import_entry *entry)
{
    const bool withdraws = import_entry_is(entry, IMPORT_DIFFERENCE_WITHDRAWN);

    if (import_entry_is_written(entry) && !withdraws &&
        !import_entry_is(entry, IMPORT_DIFFERENCE_MOVED)) {
        import_article_add_links(job, entry);
        import_cells_fill_from_page(job, entry);
    }
    import_questions_hold(entry);
    import_formatting_note(job, entry);
    import_withdrawals_check_role(job, view, entry);
    if (import_entry_is_written(entry) && entry->known != NULL && !withdraws &&
        import_known_read(job, view, entry->known)) {
        job->corrects_public |= entry->known->is_verdict &&
                                !job->held.item.is_waiting &&
                                !import_entry_is_minor(entry);
    }
    job->counts[entry->status]++;
    job->verdict_count +=
        import_entry_is_written(entry) && entry->check.is_verdict && !withdraws;
}

static void for_each(struct import_job *job, struct store_view *view,
                     void (*step)(struct import_job *job,
                                  struct store_view *view,
                                  struct import_entry *entry))
{
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        step(job, view, &job->entries[i]);
        job->done_count = i;
    }
}

static void make(struct import_job *job, struct store_view *view,
                 const struct import_formatting *formatting)
{
    struct assay_profile profile = {.signoffs = 0};

    fmt_table_fail(&job->table, store_team_profile(view, &job->team, &profile));
    if (job->table.row_count > 0 || job->absence_count > 0) {
        import_known_find(job, view);
    }
    import_pages_link(job);
    import_entries_make(job, &profile, formatting);
    import_addresses_doubt(job, view);
    import_duplicates_settle(job);
    import_pairing_find(job, view);
    import_unrated_doubt(job, view, &profile);
    for_each(job, view, match_exactly);
    for_each(job, view, match_edited);
    import_rewrites_doubt_wordings(job, view);
    for_each(job, view, decide);
    import_rewrites_doubt_pairs(job, view);
    import_rewrites_doubt_number(job);
    import_differences_doubt(job);
    import_withdrawals_propose(job, view);
    for_each(job, view, finish);
    import_questions_show_skipped(job);
}

void import_plan_make(struct import_job *job, struct store_view *view)
{
    struct import_formatting formatting = {
        .is_trial = import_formatting_needs_trial(job)};

    if (formatting.is_trial) {
        make(job, view, &formatting);
        import_formatting_end_trial(job, &formatting);
    }
    make(job, view, &formatting);
}
