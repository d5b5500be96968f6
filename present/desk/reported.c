/* SPDX-License-Identifier: Apache-2.0 */
#include "reported.h"

#include "formats/url/nearness.h"
#include "protocol/kinds/erased_article.h"
#include "protocol/rules/same_words.h"
#include "store/damaged.h"
#include "store/desk/stage.h"
#include "store/lists.h"
#include "store/public/cover.h"
#include "store/teams/profile.h"
#include "store/url/archives.h"
#include "store/url/compare.h"
#include "store/view_rules.h"
#include "system/array.h"
#include "workflow/import/erasure_marks.h"
#include "workflow/stored_check.h"

/* An address with more reports and versions is a front page, not an article. */
#define FINDINGS_MAX 256

struct site {
    struct assay_id team;
    struct assay_bytes url;
};

/* Ties a record to a partner's article. They are sorted as bytes. */
struct mention {
    struct assay_id article;
    struct assay_id partner;
    uint64_t lsn; /* 0 for an erasure. */
};

/* A report or a verdict. The view lends the texts. */
struct finding {
    struct assay_id id;
    struct assay_id check; /* Its claim's current wording. */
    enum assay_rating rating;
    struct assay_bytes url, word, claim, speaker, rationale;
    bool is_verdict;
    bool is_current;
    bool is_taken_down;
    bool is_blacked_out;
};

struct search {
    struct store_view *view;
    const struct assay_id *desk;
    struct store_visibility room;
    struct assay_buffer sites;
    struct assay_buffer mentions;
    struct assay_buffer erasures;
    struct workflow_check held;
    struct finding findings[FINDINGS_MAX]; /* Of one article. */
    size_t count;
};

static int compare_mentions(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct mention));
}

static enum assay_err list_sites(struct search *search)
{
    size_t count = 0;
    const struct assay_id *teams =
        store_visibility_teams(&search->room, &count);

    for (size_t i = 0; i < count; i++) {
        struct assay_profile profile;

        if (!assay_id_equal(&teams[i], search->desk) &&
            store_team_profile(search->view, &teams[i], &profile) == ASSAY_OK &&
            profile.url.len > 0 && !store_url_is_archive(profile.url)) {
            const struct site site = {teams[i], profile.url};

            SYSTEM_ARRAY_ADD(&search->sites, site);
        }
    }
    return assay_buffer_err(&search->sites);
}

/* With a team, only for that team's website. */
static void add_mentions(struct search *search, const struct assay_id *team,
                         struct assay_bytes url, uint64_t lsn)
{
    const struct site *sites = system_array_items(&search->sites);

    for (size_t i = 0; i < search->sites.len / sizeof(*sites); i++) {
        if ((team == NULL || assay_id_equal(team, &sites[i].team)) &&
            fmt_url_nearness_to(url, sites[i].url) == FMT_URL_INSIDE) {
            const struct mention mention = {
                store_url_clean_key(url, STORE_URL_PAGE), sites[i].team, lsn};

            SYSTEM_ARRAY_ADD(&search->mentions, mention);
        }
    }
}

static void note_record(struct search *search, const struct store_row *row,
                        const struct assay_id *team)
{
    const struct assay_record *record = &row->record;
    struct mention erasure = {.partner = *team};
    struct assay_verdict verdict;
    struct assay_source source;
    struct store_stage stage;

    if (record->payload.kind == ASSAY_KIND_SOURCE) {
        if (assay_id_equal(team, search->desk) &&
            assay_source_read(record->body, &source, NULL) == ASSAY_OK &&
            source.check.desk.data != NULL) {
            add_mentions(search, NULL, source.place.url, row->lsn);
        }
    } else if (record->payload.kind == ASSAY_KIND_VERDICT) {
        if (assay_verdict_read(record->body, &verdict, NULL) == ASSAY_OK) {
            add_mentions(search, team, verdict.review_url, row->lsn);
        }
    } else if (assay_erased_article_read(record, &erasure.article) &&
               store_stage_of(search->view, row, &stage) == ASSAY_OK &&
               !stage.is_dropped) {
        SYSTEM_ARRAY_ADD(&search->erasures, erasure);
    }
}

static enum assay_err note_all(struct search *search, enum assay_kind kind)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = kind};
    const struct assay_authority *by = NULL;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = store_list_next(search->view, &query, &lsn, &row)) ==
           ASSAY_OK) {
        if (row.record.body.data != NULL &&
            store_view_authority(search->view, &row.record.payload.auth, &by) ==
                ASSAY_OK &&
            by != NULL) {
            note_record(search, &row, &by->team);
        }
    }
    return assay_allow_not_found(err);
}

/* A partner's drafts, and what this room hides, say nothing. */
static bool weigh_verdict(struct search *search, struct finding *finding)
{
    const struct workflow_check *held = &search->held;
    struct store_cover cover = {.is_taken_down = false};
    const bool is_covered =
        store_cover_find(&search->room, &held->row.record, &cover);

    finding->word = held->item.word;
    finding->is_taken_down = cover.is_taken_down;
    finding->is_current = workflow_check_is_current(held) && !is_covered;
    finding->is_blacked_out = held->item.publication.is_copy;
    return held->is_public && held->item.validity.state == ASSAY_STANDS &&
           is_covered == cover.is_taken_down;
}

static enum assay_err add_finding(struct search *search, uint64_t lsn)
{
    struct workflow_check *held = &search->held;
    const struct assay_bytes *texts = held->check.texts;
    struct store_wordings wordings;
    enum assay_err err = store_view_by_lsn(search->view, lsn, &held->row);

    if (err == ASSAY_OK) {
        err = workflow_check_read(search->view, held);
    }
    /* A rating holds only for the words that it was given for. */
    const struct assay_bytes rated = texts[FMT_CHECK_CLAIM];

    if (err == ASSAY_OK) {
        err = workflow_check_reword(search->view, held, &wordings);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    struct finding finding = {.id = held->item.id,
                              .check = wordings.current,
                              .rating = held->check.rating,
                              .url = texts[FMT_CHECK_URL],
                              .word = texts[FMT_CHECK_WORD],
                              .claim = rated,
                              .speaker = texts[FMT_CHECK_SPEAKER],
                              .rationale = texts[FMT_CHECK_RATIONALE],
                              .is_verdict = held->check.is_verdict};

    const bool counts = finding.is_verdict ? weigh_verdict(search, &finding)
                                           : !held->is_withdrawn;

    if (counts) {
        search->findings[search->count++] = finding;
    }
    return ASSAY_OK;
}

static bool is_empty_or_same(struct assay_bytes ours, struct assay_bytes theirs)
{
    return ours.len == 0 || assay_same_words(ours, theirs);
}

/* Two desks may put the same word on different steps of the scale. */
static bool agrees(const struct finding *report, const struct finding *verdict)
{
    return verdict->is_current &&
           (report->rating == verdict->rating ||
            assay_same_words(report->word, verdict->word)) &&
           assay_same_words(report->claim, verdict->claim) &&
           is_empty_or_same(report->speaker, verdict->speaker) &&
           (!verdict->is_blacked_out ||
            is_empty_or_same(report->rationale, verdict->rationale));
}

/* Whether any version of a verdict's check has the claim of a report. */
static bool is_about(const struct search *search, const struct finding *report,
                     const struct finding *verdict)
{
    for (size_t i = 0; i < search->count; i++) {
        const struct finding *version = &search->findings[i];

        if (version->is_verdict &&
            assay_id_equal(&version->check, &verdict->check) &&
            assay_same_words(report->claim, version->claim)) {
            return true;
        }
    }
    return false;
}

static bool is_paired(const struct search *search, const struct finding *one)
{
    for (size_t i = 0; i < search->count; i++) {
        const struct finding *other = &search->findings[i];

        if (other->is_verdict != one->is_verdict &&
            (one->is_verdict ? is_about(search, other, one)
                             : is_about(search, one, other))) {
            return true;
        }
    }
    return false;
}

/* Which of a check's versions says the most. */
static int rank(const struct finding *report, const struct finding *verdict)
{
    return 4 * agrees(report, verdict) + 2 * verdict->is_current +
           verdict->is_taken_down;
}

static const struct finding *find_by_claim(const struct search *search,
                                           const struct finding *report)
{
    const struct finding *best = NULL;

    for (size_t i = 0; i < search->count; i++) {
        const struct finding *verdict = &search->findings[i];

        if (verdict->is_verdict && is_about(search, report, verdict) &&
            (best == NULL || rank(report, verdict) > rank(report, best))) {
            best = verdict;
        }
    }
    return best;
}

/* For a claim that the partner has in no version: a check whose words a
 * black-out has changed, or else the only one that fits no other report. */
static const struct finding *find_left_over(const struct search *search,
                                            const struct finding *report)
{
    const struct finding *found = NULL;
    bool is_unclear = false;

    for (size_t i = 0; i < search->count; i++) {
        const struct finding *other = &search->findings[i];

        if (other == report || is_paired(search, other)) {
            continue;
        }
        if (other->is_blacked_out) {
            return other;
        }
        is_unclear |=
            !other->is_verdict ||
            (found != NULL && !assay_id_equal(&found->check, &other->check));
        if (found == NULL || rank(report, other) > rank(report, found)) {
            found = other;
        }
    }
    return is_unclear ? NULL : found;
}

static bool was_erased(const struct search *search,
                       const struct finding *report,
                       const struct assay_id *partner)
{
    const struct fmt_check check = {.texts[FMT_CHECK_URL] = report->url};
    struct mention erasure = {.partner = *partner};

    return import_mark_key(IMPORT_MARK_ARTICLE, partner, &check,
                           &erasure.article) == ASSAY_OK &&
           system_array_has(&search->erasures, &erasure, sizeof(erasure),
                            compare_mentions);
}

static enum present_reported_cause cause_of(const struct finding *verdict)
{
    if (verdict->is_taken_down) {
        return PRESENT_REPORTED_TAKEN_DOWN;
    }
    if (verdict->is_blacked_out) {
        return PRESENT_REPORTED_BLACKED_OUT;
    }
    return verdict->is_current ? PRESENT_REPORTED_CORRECTED
                               : PRESENT_REPORTED_WITHDRAWN;
}

/* Fills in all but the partner. */
static bool is_outdated(const struct search *search,
                        const struct finding *report,
                        struct present_reported *reported)
{
    const struct finding *verdict = find_by_claim(search, report);

    reported->report = report->id;
    if (verdict == NULL) {
        verdict = find_left_over(search, report);
        if ((verdict == NULL || !verdict->is_blacked_out) &&
            was_erased(search, report, &reported->partner)) {
            reported->cause = PRESENT_REPORTED_ERASED;
            return true;
        }
    }
    if (verdict == NULL || agrees(report, verdict)) {
        return false;
    }
    reported->cause = cause_of(verdict);
    reported->verdict = verdict->id;
    return true;
}

static enum assay_err read_article(struct search *search,
                                   const struct mention *mentions, size_t count)
{
    enum assay_err err = ASSAY_OK;

    search->count = 0;
    for (size_t i = 0; err == ASSAY_OK && count <= FINDINGS_MAX && i < count;
         i++) {
        struct store_fence fence = store_fence_begin(search->view);

        err = assay_allow_not_found(
            store_fence_end(&fence, add_finding(search, mentions[i].lsn)));
    }
    return err;
}

static enum assay_err visit_all(struct search *search,
                                present_reported_fn visit, void *context)
{
    const size_t count = system_array_unique(
        &search->mentions, sizeof(struct mention), compare_mentions);
    const struct mention *all = system_array_items(&search->mentions);
    enum assay_err err = ASSAY_OK;

    (void)system_array_unique(&search->erasures, sizeof(*all),
                              compare_mentions);
    for (size_t at = 0, end = 0; err == ASSAY_OK && at < count; at = end) {
        while (end < count && memcmp(&all[at], &all[end],
                                     offsetof(struct mention, lsn)) == 0) {
            end++;
        }
        err = read_article(search, &all[at], end - at);
        for (size_t i = 0; err == ASSAY_OK && i < search->count; i++) {
            struct present_reported reported = {.partner = all[at].partner};

            if (!search->findings[i].is_verdict &&
                is_outdated(search, &search->findings[i], &reported)) {
                err = visit(context, &reported);
            }
        }
    }
    return err;
}

static enum assay_err gather(struct search *search)
{
    enum assay_err err = list_sites(search);

    if (err == ASSAY_OK && search->sites.len > 0) {
        err = note_all(search, ASSAY_KIND_SOURCE);
    }
    if (err == ASSAY_OK && search->mentions.len > 0) {
        err = note_all(search, ASSAY_KIND_VERDICT);
    }
    if (err == ASSAY_OK && search->mentions.len > 0) {
        err = note_all(search, ASSAY_KIND_RETRACT);
    }
    if (err == ASSAY_OK) {
        err = assay_buffer_err(&search->mentions);
    }
    return err == ASSAY_OK ? assay_buffer_err(&search->erasures) : err;
}

enum assay_err present_reported_each(struct store_view *view,
                                     const struct assay_id *desk,
                                     present_reported_fn visit, void *context)
{
    struct search *search = calloc(1, sizeof(*search));

    if (search == NULL) {
        return ASSAY_E_NOMEM;
    }
    search->view = view;
    search->desk = desk;
    search->room = store_cover_visibility(view, desk);
    enum assay_err err = gather(search);

    if (err == ASSAY_OK) {
        err = visit_all(search, visit, context);
    }
    err = err == ASSAY_OK ? search->room.err : err;
    store_visibility_clear(&search->room);
    workflow_check_clear(&search->held);
    assay_buffer_clear(&search->sites);
    assay_buffer_clear(&search->mentions);
    assay_buffer_clear(&search->erasures);
    free(search);
    return err;
}
