/* SPDX-License-Identifier: Apache-2.0 */
#include "plan.h"

#include "change.h"
#include "entries.h"
#include "identity.h"
#include "known.h"
#include "repeats.h"
#include "store/teams/profile.h"

/* Checks of one page or one wording among which an edited row is looked for. */
#define CANDIDATES_MAX 64

static void set_fate(struct cli_entry *entry, enum cli_fate fate,
                     const char *remark)
{
    entry->fate = fate;
    entry->remark = remark;
}

static void keep_out(struct cli_entry *entry)
{
    set_fate(entry, CLI_FATE_KEPT_OUT,
             "The check was withdrawn, erased or corrected here, so this "
             "version stays out. To import it anyway, add --force.");
}

static bool is_earlier_version(struct cli_job *job, struct store_view *view,
                               const struct cli_entry *entry)
{
    const struct cli_known *known =
        cli_known_first(job, &entry->keys[CLI_KEY_CHECK]);

    for (; known != NULL; known = known->next[CLI_KEY_CHECK]) {
        if (known->is_ours && !known->is_live &&
            cli_known_read(job, view, known)) {
            const struct cli_change change =
                cli_change_of(job, view, entry, false);

            if (!change.of_claim && !change.of_finding) {
                return true;
            }
        }
    }
    return false;
}

/* Decides on a row that is a check of our team. */
static void compare(struct cli_job *job, struct store_view *view,
                    struct cli_entry *entry, const struct cli_known *known)
{
    if (!cli_known_read(job, view, known)) {
        return;
    }
    const bool is_strict =
        job->is_forced || cli_known_is_from_file(job, view, known);
    const struct cli_change change = cli_change_of(job, view, entry, is_strict);

    if (!change.of_claim && !change.of_finding) {
        set_fate(entry, CLI_FATE_HERE,
                 !change.adds_detail
                     ? NULL
                     : "The check is here, but its claim has fewer details. To "
                       "add them, use --force.");
    } else if (known->is_verdict && !entry->check.is_verdict) {
        set_fate(entry, CLI_FATE_KEPT_OUT,
                 "The check differs from your desk's verdict here. To change "
                 "the verdict, add --own.");
    } else if (!is_strict && is_earlier_version(job, view, entry)) {
        keep_out(entry);
        return;
    } else if (cli_known_read(job, view, known)) {
        entry->fate = CLI_FATE_CHANGED;
        entry->known = known;
        entry->claim = job->held.claim_id;
        entry->keeps_claim = !change.of_claim && !change.adds_detail;
    }
    cli_change_merge(job, entry);
}

/* A refused row, too, keeps its check from being taken for another row's. */
static void match_exactly(struct cli_job *job, struct store_view *view,
                          struct cli_entry *entry)
{
    const struct assay_id *key = &entry->keys[CLI_KEY_CHECK];
    const struct cli_known *ours = NULL;
    bool is_signed = false;

    for (struct cli_known *known = cli_known_first(job, key); known != NULL;
         known = known->next[CLI_KEY_CHECK]) {
        known->is_matched = true;
        is_signed |= !known->is_ours;
        if (known->is_ours && known->is_live &&
            (ours == NULL || (known->is_verdict && !ours->is_verdict))) {
            ours = known;
        }
    }
    if (entry->fate != CLI_FATE_NEW) {
        return;
    }
    if (!job->is_forced && cli_known_is_erased(job, view, key)) {
        keep_out(entry);
    } else if (is_signed && !entry->check.is_verdict) {
        set_fate(entry, CLI_FATE_HERE, NULL);
    } else if (ours != NULL) {
        compare(job, view, entry, ours);
    }
}

/* One page may check several claims, and one claim may be checked twice. So a
 * row is an edit of the held check only if more speaks for that. */
static bool is_edit(struct cli_job *job, const struct web_check *check,
                    enum cli_key shared, bool is_from_file)
{
    const struct assay_bytes *texts = check->texts;
    const struct assay_bytes *held = job->held.check.texts;
    const bool is_same_day = assay_bytes_equal(texts[WEB_CHECK_PUBLISHED],
                                               held[WEB_CHECK_PUBLISHED]);
    const bool may_be_speaker =
        texts[WEB_CHECK_SPEAKER].len == 0 || held[WEB_CHECK_SPEAKER].len == 0 ||
        cli_identity_same_text(job, texts[WEB_CHECK_SPEAKER],
                               held[WEB_CHECK_SPEAKER]);

    if (shared == CLI_KEY_ADDRESS) {
        return texts[WEB_CHECK_URL].len > 0 &&
               (is_from_file ||
                (may_be_speaker && job->table.columns[CLI_FIELD_REFUSAL] == 0 &&
                 cli_identity_is_close(job, texts[WEB_CHECK_CLAIM],
                                       held[WEB_CHECK_CLAIM])));
    }
    if (!check->is_verdict || !job->held.check.is_verdict) {
        return false;
    }
    return texts[WEB_CHECK_URL].len == 0 || held[WEB_CHECK_URL].len == 0
               ? is_from_file || may_be_speaker
               : is_from_file && may_be_speaker && is_same_day;
}

/* The one check that the row can be an edit of; NULL if there are more. */
static struct cli_known *find_edited(struct cli_job *job,
                                     struct store_view *view,
                                     const struct cli_entry *entry,
                                     enum cli_key shared)
{
    struct cli_known *known = cli_known_first(job, &entry->keys[shared]);
    struct cli_known *found = NULL;

    for (size_t i = 0; known != NULL && i < CANDIDATES_MAX;
         i++, known = known->next[shared]) {
        if (known->is_matched || !cli_known_read(job, view, known) ||
            !is_edit(job, &entry->check, shared,
                     job->is_forced ||
                         cli_known_is_from_file(job, view, known))) {
            continue;
        }
        if (found != NULL) {
            return NULL;
        }
        found = known;
    }
    return found;
}

static void match_edited(struct cli_job *job, struct store_view *view,
                         struct cli_entry *entry)
{
    const struct cli_known *earlier =
        cli_known_first(job, &entry->keys[CLI_KEY_CHECK]);
    struct cli_known *known = NULL;

    if (entry->check.texts[WEB_CHECK_URL].len > 0) {
        known = find_edited(job, view, entry, CLI_KEY_ADDRESS);
    }
    if (known == NULL) {
        known = find_edited(job, view, entry, CLI_KEY_WORDING);
    }
    if (known != NULL) {
        known->is_matched = true;
        compare(job, view, entry, known);
    } else if (earlier != NULL && earlier->is_ours && !job->is_forced) {
        keep_out(entry);
    }
}

static void finish(struct cli_job *job, struct store_view *view,
                   struct cli_entry *entry)
{
    if (entry->fate == CLI_FATE_NEW) {
        match_edited(job, view, entry);
    }
    if (cli_entry_is_written(entry)) {
        cli_entries_check(job, entry);
    }
    if (entry->fate == CLI_FATE_CHANGED &&
        cli_known_read(job, view, entry->known)) {
        job->corrects_public |=
            entry->known->is_verdict && !job->held.item.is_waiting;
    }
    job->counts[entry->fate]++;
    job->verdict_count +=
        cli_entry_is_written(entry) && entry->check.is_verdict;
}

void cli_plan_make(struct cli_job *job, struct store_view *view)
{
    const size_t count = job->table.row_count;
    struct assay_profile profile = {.signoffs = 0};

    cli_table_fail(&job->table, store_team_profile(view, &job->team, &profile));
    cli_progress_begin(&job->progress);
    cli_entries_make(job, &profile);
    cli_repeats_settle(job);
    cli_known_find(job, view);
    cli_progress_end(&job->progress);
    cli_progress_begin(&job->progress);
    for (size_t i = 0; i < count && cli_job_goes_on(job); i++) {
        match_exactly(job, view, &job->entries[i]);
        cli_progress_show(&job->progress, i, count, "checks compared");
    }
    for (size_t i = 0; i < count && cli_job_goes_on(job); i++) {
        finish(job, view, &job->entries[i]);
    }
    cli_progress_end(&job->progress);
}
