/* SPDX-License-Identifier: Apache-2.0 */
#include "rewrites.h"

#include "../capture/job.h"
#include "../signed_article.h"
#include "compare.h"
#include "identity.h"
#include "known_checks.h"
#include "last_signed.h"
#include "losses.h"
#include "own_checks.h"
#include "protocol/reading/ascii.h"
#include "signed_pages.h"
#include "telltale_words.h"
#include "undone.h"

/* A desk corrects a rating or a speaker now and then, and seldom several at
 * once. */
#define GRAVE_MAX 2
#define REWRITES_MAX 9

static bool is_rated_otherwise(const struct import_entry *entry)
{
    return entry->earlier != NULL &&
           entry->check.rating != entry->earlier->rating;
}

static bool waits_for_rating(const struct import_entry *entry)
{
    return entry->check.rating == 0 &&
           import_entry_is_asked(entry, IMPORT_DOUBT_UNRATED);
}

/* "unsafe" for "safe" */
static bool has_other_prefix(struct assay_bytes longer,
                             struct assay_bytes shorter)
{
    const size_t len = longer.len - shorter.len;
    size_t head = 0;

    while (head < shorter.len && head < longer.len &&
           longer.data[head] == shorter.data[head]) {
        head++;
    }
    return longer.len > shorter.len && head < shorter.len &&
           (head == 0 || shorter.data[head - 1] == ' ') &&
           fmt_dictionary_is_among(
               "un|in|im|il|ir|dis|des|non|ne|nie|не",
               assay_ascii_slice(longer, head, head + len)) &&
           longer.data[head + len - 1] != ' ' &&
           memcmp(longer.data + head + len, shorter.data + head,
                  shorter.len - head) == 0;
}

/* Whether the row and the check in job->held may well be two claims. */
static bool is_suspect(struct import_job *job, const struct import_words *words,
                       struct import_entry *entry)
{
    const struct assay_bytes claim = entry->check.texts[FMT_CHECK_CLAIM];
    const struct assay_bytes held = job->held.check.texts[FMT_CHECK_CLAIM];

    const enum import_likeness likeness =
        import_identity_likeness(job, claim, held);
    const struct import_known *other =
        import_known_live(job, &entry->keys[IMPORT_KEY_WORDING]);
    const bool is_of_another_check = other != NULL && other != entry->pair;

    import_compare_keep_earlier(job, entry);
    entry->is_unrelated = likeness == IMPORT_UNRELATED;
    if (entry->pairing != IMPORT_PAIR_SURE) {
        return likeness != IMPORT_TYPO || is_rated_otherwise(entry);
    }
    return entry->is_unrelated ||
           import_words_occur(words, IMPORT_WORDS_DENIAL, claim) !=
               import_words_occur(words, IMPORT_WORDS_DENIAL, held) ||
           has_other_prefix(claim, held) || has_other_prefix(held, claim) ||
           (is_of_another_check && likeness != IMPORT_TYPO);
}

static struct assay_bytes day_of(const struct fmt_check *check)
{
    return assay_ascii_slice(check->texts[FMT_CHECK_PUBLISHED], 0,
                             strlen("2000-01-01"));
}

/* For two checks of one wording. One of a later day is a new look at it. */
static bool disagree(struct import_job *job, const struct fmt_check *a,
                     const struct fmt_check *b)
{
    return a->rating != 0 && b->rating != 0 && a->rating != b->rating &&
           day_of(a).len > 0 && assay_bytes_equal(day_of(a), day_of(b)) &&
           import_identity_same_text(job, a->texts[FMT_CHECK_SPEAKER],
                                     b->texts[FMT_CHECK_SPEAKER]);
}

/* Whether a new article contradicts a signed check or another article. */
static bool contradicts(struct import_job *job,
                        const struct import_entry *entry)
{
    for (const struct import_link *link =
             import_known_links(job, &entry->keys[IMPORT_KEY_WORDING]);
         link != NULL; link = link->next) {
        const struct import_known *check = link->known;

        if (check->state == IMPORT_LIVE && check->is_verdict &&
            (check->entry == NULL || !import_entry_is_written(check->entry)) &&
            import_known_read(job, check) &&
            disagree(job, &entry->check, &job->held.check)) {
            return true;
        }
    }
    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct import_entry *other = &job->entries[i];

        if (assay_id_equal(&other->keys[IMPORT_KEY_WORDING],
                           &entry->keys[IMPORT_KEY_WORDING]) &&
            import_entry_is_written(other) && other->check.is_verdict &&
            disagree(job, &entry->check, &other->check)) {
            return true;
        }
    }
    return false;
}

static bool is_shuffled(struct import_job *job,
                        const struct import_entry *entry)
{
    if (entry->status != IMPORT_ROW_STATUS_NEW || entry->is_wording_asked ||
        !entry->check.is_verdict) {
        return false;
    }
    if (job->is_site) {
        return entry->known == NULL && contradicts(job, entry);
    }
    const struct import_known *same_claim =
        import_known_live(job, &entry->keys[IMPORT_KEY_WORDING]);
    if (same_claim == NULL || same_claim->entry != NULL) {
        return false;
    }
    return entry->check.texts[FMT_CHECK_URL].len > 0
               ? import_known_live(job, &entry->keys[IMPORT_KEY_ADDRESS]) !=
                     NULL
               : import_known_read(job, same_claim) &&
                     job->held.check.rating != entry->check.rating;
}

/* Removals have a question of their own, and must not hold up new articles for
 * as long as it is open. */
static bool doubts_all(const struct import_job *job)
{
    return job->is_upset &&
           import_job_count(job, IMPORT_DIFFERENCE_REMOVED) <=
               import_job_count(job, IMPORT_DIFFERENCE_CORRECTED);
}

static void part_if_added(struct import_entry *entry, enum import_doubt doubt)
{
    if (import_answer_for(entry, doubt) == IMPORT_ANSWER_ADD &&
        entry->known != NULL) {
        entry->pair->entry = NULL;
        entry->pair = NULL;
        entry->known = NULL;
        entry->earlier = NULL;
    }
    entry->is_wording_asked = true;
}

static void doubt_wordings(struct import_job *job)
{
    struct import_group group = import_group_for(job);
    struct import_words words;

    fmt_table_fail(&job->table,
                   import_words_init(&words) ? ASSAY_OK : ASSAY_E_NOMEM);
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];

        if (entry->status != IMPORT_ROW_STATUS_NEW || entry->known == NULL ||
            (entry->change->changed & IMPORT_CLAIM) == 0 ||
            !import_known_read(job, entry->known)) {
            continue;
        }
        if (is_suspect(job, &words, entry)) {
            group.entries[group.count++] = entry;
        }
    }
    import_words_clear(&words);
    if (job->is_forced) {
        return;
    }
    (void)import_group_ask(job, IMPORT_DOUBT_WORDING, &group);
    for (size_t i = 0; i < group.count; i++) {
        part_if_added(group.entries[i], IMPORT_DOUBT_WORDING);
    }
}

/* A website that redirects to another domain may have been sold. */
static bool is_on_unnamed_site(struct import_job *job,
                               const struct assay_profile *profile,
                               const struct import_entry *entry)
{
    const struct assay_bytes page =
        assay_bytes_of(job->table.files[entry->row->file].name);
    const struct import_known *check =
        entry->pair != NULL ? entry->pair : job->checks;

    if (store_url_is_same_site(page, job->site_url) ||
        import_own_names(job, profile, page)) {
        return false;
    }
    if (entry->pair != NULL) {
        return check->page != NULL &&
               !store_url_is_same_site(check->page->url, page);
    }
    while (check != NULL &&
           !(check->has_copy && check->state == IMPORT_LIVE &&
             check->page != NULL &&
             store_url_is_same_site(check->page->url, job->site_url))) {
        check = check->next;
    }
    return check != NULL;
}

static void doubt_moves(struct import_job *job,
                        const struct assay_profile *profile)
{
    struct import_group group = import_group_for(job);

    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];

        if (entry->status == IMPORT_ROW_STATUS_NEW &&
            ((entry->known != NULL && entry->pairing == IMPORT_PAIR_BY_MOVE) ||
             (job->is_site && entry->check.is_verdict &&
              is_on_unnamed_site(job, profile, entry)))) {
            group.entries[group.count++] = entry;
        }
    }
    (void)import_group_ask(job, IMPORT_DOUBT_MOVED, &group);
    for (size_t i = 0; i < group.count; i++) {
        part_if_added(group.entries[i], IMPORT_DOUBT_MOVED);
    }
}

static void doubt_shuffled(struct import_job *job)
{
    struct import_group group = import_group_for(job);

    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        if (is_shuffled(job, &job->entries[i])) {
            group.entries[group.count++] = &job->entries[i];
        }
    }
    /* A rumour that comes back is checked again, but hardly two at once. */
    if (job->is_forced || (group.count < 2 && !job->is_site)) {
        return;
    }
    (void)import_group_ask(job, IMPORT_DOUBT_SHUFFLED, &group);
}

static void doubt_number(struct import_job *job)
{
    struct import_group group = import_group_for(job);
    const bool is_upset = doubts_all(job);
    size_t grave_count = 0;

    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];

        if (import_entry_is_written(entry) && !entry->is_wording_asked &&
            !waits_for_rating(entry) && (entry->rewrites || is_upset)) {
            group.entries[group.count++] = entry;
            grave_count +=
                is_rated_otherwise(entry) || entry->has_other_speaker;
        }
    }
    if (job->is_forced || (!is_upset && grave_count <= GRAVE_MAX &&
                           group.count <= REWRITES_MAX)) {
        return;
    }
    (void)import_group_ask(job, IMPORT_DOUBT_CHANGES, &group);
}

/* Without markup, a notice that the page is not found looks like a new title.
 */
static uint64_t find_retitled(struct import_job *job,
                              const struct import_entry *entry)
{
    const bool is_doubtful =
        !job->is_forced && entry->row->is_bare &&
        import_entry_is(entry, IMPORT_DIFFERENCE_CORRECTED) &&
        (entry->change->changed & IMPORT_TITLE) != 0;

    return is_doubtful ? entry->known->lsn : 0;
}

static uint64_t find_withdrawn(struct import_job *job,
                               const struct import_entry *entry)
{
    (void)job;
    return import_entry_is(entry, IMPORT_DIFFERENCE_RESTORED)
               ? entry->known->lsn
               : 0;
}

/* A cache may serve a page or a file as it was before a correction. */
static uint64_t find_newer(struct import_job *job,
                           const struct import_entry *entry)
{
    const struct import_input *input = &job->inputs[entry->row->file];
    struct store_view *view = job->room.view;

    if (entry->known == NULL || !import_known_read(job, entry->known)) {
        return 0;
    }
    if (input->saved == NULL) {
        return input->is_old_copy ? entry->known->lsn : 0;
    }
    const struct assay_record *verdict = &job->held.row.record;
    const struct workflow_article article = workflow_article_of(view, verdict);
    const struct import_entry *copy =
        import_signed_row(job, entry->pair, verdict, entry->row->is_bare);
    struct workflow_age age =
        workflow_age_of_warc(view, &input->saved->parts[CAPTURE_WARC]);

    age.stated_s = entry->row->modified_s;
    return workflow_age_is_older(
               age,
               workflow_age_of_copy(view, &article,
                                    copy != NULL ? copy->row->modified_s : 0))
               ? entry->known->lsn
               : 0;
}

/* Asks about each row for which find gives the LSN of a verdict. */
static void ask_about(struct import_job *job, enum import_doubt doubt,
                      uint64_t (*find)(struct import_job *job,
                                       const struct import_entry *entry))
{
    const size_t count = job->table.row_count;
    struct import_group group = import_group_for(job);

    for (size_t i = 0; i < count && import_job_goes_on(job); i++) {
        struct import_entry *entry = &job->entries[i];
        const uint64_t lsn =
            import_entry_is_written(entry) ? find(job, entry) : 0;

        if (lsn != 0) {
            import_group_add(job, &group, entry,
                             import_signed_code(job, lsn) ^
                                 import_losses_row_code(entry));
        }
    }
    (void)import_group_ask(job, doubt, &group);
}

void import_rewrites_doubt_pairs(struct import_job *job,
                                 const struct assay_profile *profile)
{
    doubt_wordings(job);
    doubt_moves(job, profile);
}

void import_rewrites_doubt_changes(struct import_job *job)
{
    doubt_shuffled(job);
    doubt_number(job);
    ask_about(job, IMPORT_DOUBT_UNDONE, import_undone_find);
    ask_about(job, IMPORT_DOUBT_RETITLED, find_retitled);
    ask_about(job, IMPORT_DOUBT_OLDER, find_newer);
    ask_about(job, IMPORT_DOUBT_RESTORED, find_withdrawn);
}
