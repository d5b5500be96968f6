/* SPDX-License-Identifier: Apache-2.0 */
#include "plan.h"

#include "articles.h"
#include "cells.h"
#include "change.h"
#include "duplicate_rows.h"
#include "entries.h"
#include "identity.h"
#include "known_checks.h"
#include "reasons.h"
#include "removed_checks.h"
#include "rewrites.h"
#include "store/teams/profile.h"

/* Checks of one page or one wording among which an edited row is looked for. */
#define CANDIDATES_MAX 64

static void set_status(struct import_entry *entry,
                       enum import_row_status status, const char *remark)
{
    entry->status = status;
    entry->remark = remark;
}

static void keep_out(struct import_entry *entry)
{
    set_status(entry, IMPORT_ROW_STATUS_KEPT_OUT,
               "The check was withdrawn, erased or corrected here, so this "
               "version stays out. To import it anyway, with any words that "
               "were blacked out, add --force.");
}

static bool is_earlier_version(struct import_job *job, struct store_view *view,
                               const struct import_entry *entry)
{
    const struct import_known *known =
        import_known_first(job, &entry->keys[IMPORT_KEY_CHECK]);

    for (; known != NULL; known = known->next[IMPORT_KEY_CHECK]) {
        if (known->is_ours && !known->is_live &&
            import_known_read(job, view, known)) {
            const struct import_change change =
                import_change_of(job, view, entry, false);

            if (!change.of_claim && !change.of_finding) {
                return true;
            }
        }
    }
    return false;
}

static const char *what_force_adds(const struct import_change *change)
{
    if (change->adds_detail) {
        return "The check is here, but its claim has fewer details. To add "
               "them, use --force.";
    }
    if (change->of_layout) {
        return "The check is here with the same words, but not with this "
               "headline or format. To change that, use --force.";
    }
    return NULL;
}

/* Whether the row has the corrected text, and the verdict only the old one. */
static bool rates_new_text(const struct import_job *job,
                           struct store_view *view,
                           const struct import_entry *entry)
{
    const struct workflow_check *held = &job->held;
    const struct assay_id *on =
        assay_record_about(&held->row.record, ASSAY_REL_ON);
    struct assay_claim rated;
    struct store_row row;

    return held->check.is_verdict && entry->check.is_verdict &&
           assay_bytes_equal(entry->check.texts[FMT_CHECK_CLAIM],
                             held->claim.text) &&
           store_view_by_id(view, on, &row) == ASSAY_OK &&
           assay_claim_read(row.record.body, &rated, NULL) == ASSAY_OK &&
           !assay_bytes_equal(rated.text, held->claim.text);
}

/* Decides on a row that is a check of our team. */
static void compare(struct import_job *job, struct store_view *view,
                    struct import_entry *entry,
                    const struct import_known *known)
{
    if (!import_known_read(job, view, known)) {
        return;
    }
    const bool is_strict =
        job->is_forced || import_known_is_from_file(job, view, entry);
    const struct import_change change =
        import_change_of(job, view, entry, is_strict);
    const bool is_stale = import_reasons_have_stale_headline(job, entry);
    const bool is_unrated =
        known->is_reworded && rates_new_text(job, view, entry);
    const bool is_same = !change.of_claim && !change.of_finding;

    if (is_same && !is_unrated) {
        set_status(entry, IMPORT_ROW_STATUS_HERE, what_force_adds(&change));
    } else if (is_same && job->held.item.review.is_open) {
        set_status(entry, IMPORT_ROW_STATUS_KEPT_OUT,
                   "The verdict is under review. To keep it for the new text, "
                   "end the review first.");
    } else if (known->is_verdict && !entry->check.is_verdict) {
        set_status(entry, IMPORT_ROW_STATUS_KEPT_OUT,
                   "The check differs from your desk's verdict here. To change "
                   "the verdict, add --own.");
    } else if (!is_strict && is_earlier_version(job, view, entry)) {
        keep_out(entry);
        return;
    } else if (is_stale && !job->is_forced) {
        import_entry_refuse(
            entry, "The rating and the rationale are new, but assay-headline "
                   "is the old one. Change or empty that cell. If the headline "
                   "still holds, use --force.");
        return;
    } else if (import_known_read(job, view, known)) {
        entry->status = IMPORT_ROW_STATUS_CHANGED;
        entry->known = known;
        entry->claim = job->held.claim_id;
        entry->keeps_claim = !change.of_claim && !change.adds_detail;
        entry->has_other_speaker = change.of_speaker;
        entry->rewrites = change.replaces && !job->held.item.is_waiting;
        import_rewrites_keep_earlier(job, entry);
    }
    import_change_merge(job, entry);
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
            set_status(entry, IMPORT_ROW_STATUS_HERE, NULL);
        }
    } else if (!job->is_forced && import_known_is_erased(job, view, entry)) {
        keep_out(entry);
    } else if (is_signed && !entry->check.is_verdict) {
        set_status(entry, IMPORT_ROW_STATUS_HERE, NULL);
    } else if (ours != NULL) {
        compare(job, view, entry, ours);
    }
}

/* One page may check several claims, and one claim may be checked twice. So a
 * row is an edit of the held check only if more speaks for that. */
static bool is_edit(struct import_job *job, const struct fmt_check *check,
                    enum import_key shared, bool is_from_file)
{
    const struct assay_bytes *texts = check->texts;
    const struct assay_bytes *held = job->held.check.texts;
    /* An article without a date was signed with that of its feed. */
    const bool is_same_day =
        (job->inputs[0].saved != NULL && texts[FMT_CHECK_PUBLISHED].len == 0) ||
        assay_bytes_equal(texts[FMT_CHECK_PUBLISHED],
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

static void match_edited(struct import_job *job, struct store_view *view,
                         struct import_entry *entry)
{
    struct import_known *known = NULL;

    if (entry->status != IMPORT_ROW_STATUS_NEW ||
        import_article_is_blank(entry)) {
        return;
    }
    if (entry->check.texts[FMT_CHECK_URL].len > 0) {
        known = find_edited(job, view, entry, IMPORT_KEY_ADDRESS);
    }
    if (known == NULL) {
        known = find_edited(job, view, entry, IMPORT_KEY_WORDING);
    }
    if (known != NULL) {
        known->is_matched = true;
        entry->known = known;
        if (known->removal == IMPORT_COVERED) {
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
        compare(job, view, entry, edited);
    } else if (entry->status == IMPORT_ROW_STATUS_NEW && earlier != NULL &&
               earlier->is_ours && !job->is_forced) {
        keep_out(entry);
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
    if (import_entry_is_written(entry)) {
        import_article_add_links(job, entry);
        import_cells_fill_from_page(job, entry);
    }
    import_questions_hold(entry);
    import_formatting_note(job, entry);
    if (entry->status == IMPORT_ROW_STATUS_CHANGED &&
        import_known_read(job, view, entry->known)) {
        job->corrects_public |=
            entry->known->is_verdict && !job->held.item.is_waiting;
    }
    job->counts[entry->status]++;
    job->verdict_count +=
        import_entry_is_written(entry) && entry->check.is_verdict;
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
    import_entries_make(job, &profile, formatting);
    import_duplicates_settle(job);
    import_known_find(job, view);
    for_each(job, view, match_exactly);
    for_each(job, view, match_edited);
    import_rewrites_doubt_wordings(job, view);
    for_each(job, view, decide);
    import_rewrites_doubt_pairs(job, view);
    import_rewrites_doubt_number(job);
    for_each(job, view, finish);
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
