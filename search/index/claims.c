/* SPDX-License-Identifier: Apache-2.0 */
#include "claims.h"

#include "listings.h"
#include "postings.h"
#include "protocol/kinds/body.h"
#include "protocol/kinds/source.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/endorsement.h"
#include "store/damaged.h"
#include "store/desk/gate.h"
#include "store/handle.h"
#include "store/refs.h"
#include "store/rows.h"
#include "store/view_rules.h"
#include "system/array.h"
#include "vectors.h"

#include <stdlib.h>

/* Beyond this many links and verdicts, a group could have any standing. */
#define GROUP_RECORDS_MAX 128

/* Words of speakers who are nobody in particular, as in "Facebook posts". */
static const char crowds[] =
    " anonymous bloggers multiple posts sources unknown user users various "
    "viral facebook instagram tiktok twitter whatsapp youtube fuentes fontes "
    "redes reseaux nutzer quellen ";

/* A record that can give the claim its date. */
struct dated {
    uint64_t lsn;
    uint32_t date;
    uint32_t team; /* Its facet. */
    enum assay_rating rating;
    bool is_last; /* A verdict that readers get, and that nothing replaces. */
};

struct rated {
    struct assay_id verdict;
    struct assay_id team;
    size_t claim_index;
    enum assay_rating rating;
};

/* The claim, and all claims that anybody's links join to it. */
struct group {
    struct assay_id claims[GROUP_RECORDS_MAX + 1];
    size_t claim_count;
    size_t record_count;
    struct rated verdicts[GROUP_RECORDS_MAX];
    size_t verdict_count;
    uint32_t standing; /* The last of the facets ALL to DIFFERING so far. */
};

struct work {
    struct search_index *index;
    struct store_view *view;
    struct assay_buffer postings;
    struct assay_buffer new_listings;
    /* Of one claim: */
    struct store_row row;
    struct assay_claim claim;
    uint32_t date;
    struct group group;
    struct search_wording wording;
    struct assay_buffer dated;
    struct assay_buffer listings;
    struct assay_buffer linked; /* LSNs. */
    uint32_t repeat_count;
    bool is_corrected;
    bool has_retraction; /* Of the claim or a verdict. */
    bool is_reworded;
    bool has_unfinished_verdict;
    uint32_t sure_team; /* The facet of a team whose verdict counts; or 0. */
};

static bool next_about(struct work *work, const struct assay_id *id,
                       uint64_t kind, uint64_t *cursor,
                       struct store_row *row_out)
{
    return search_index_found(
        work->index, store_refs_next(work->view, id, kind, cursor, row_out));
}

static bool read_verdict(const struct store_row *row,
                         struct assay_verdict *verdict_out)
{
    return row->record.body.data != NULL &&
           assay_verdict_read(row->record.body, verdict_out, NULL) == ASSAY_OK;
}

/* NULL if it is not known. */
static const struct assay_id *team_of(struct work *work,
                                      const struct store_row *row)
{
    const struct assay_authority *author = NULL;
    enum assay_err err = store_view_authority(
        work->view, assay_record_log(&row->record), &author);

    if (err == ASSAY_E_AUTH || !search_index_found(work->index, err) ||
        author == NULL) {
        return nullptr;
    }
    return &author->team;
}

static uint32_t team_facet(struct work *work, const struct store_row *row)
{
    const struct assay_id *team = team_of(work, row);

    return team == nullptr ? SEARCH_FACET_ALL
                           : search_facet_of(SEARCH_FACET_TEAM,
                                             (struct assay_bytes){
                                                 team->hash, ASSAY_ID_SIZE});
}

static struct store_date date_of(struct work *work, const struct store_row *row)
{
    struct store_date date = {.time_s = 0};

    (void)search_index_found(work->index,
                             store_date_find(work->view, &row->record, &date));
    return date;
}

static void list(struct work *work, uint32_t facet, uint32_t key, uint64_t tie)
{
    const struct search_listing listing = {facet, key, tie};

    SYSTEM_ARRAY_ADD(&work->listings, listing);
}

static void add_dated(struct work *work, const struct store_row *row,
                      uint32_t date, enum assay_rating rating, bool is_last)
{
    const struct dated dated = {row->lsn, date, team_facet(work, row), rating,
                                is_last};

    SYSTEM_ARRAY_ADD(&work->dated, dated);
}

/* A claim is as old as the first date that its author's checks state. Otherwise
 * the first page would have to pass all claims of an archive that came in
 * today. */
static void add_check(struct work *work, const struct store_row *row,
                      enum assay_rating rating, bool is_last)
{
    const struct store_date date = date_of(work, row);
    const uint32_t key = search_listing_date(work->view, row, date);

    add_dated(work, row, key, rating, is_last);
    if (key < date.time_s) {
        list(work, SEARCH_FACET_POSTDATED, key, row->lsn);
    }
    if (date.stated.len > 0 && row->log_lsn == work->row.log_lsn &&
        key < work->date) {
        work->date = key;
    }
}

/* A verdict and one that it supersedes never count at the same time, also not
 * in the past. */
static void count_verdict(struct work *work, size_t claim_index,
                          const struct store_row *row, enum assay_rating rating)
{
    struct group *group = &work->group;
    const struct assay_id *team = team_of(work, row);
    const struct rated next = {row->record.id,
                               team != nullptr ? *team : row->record.id,
                               claim_index, rating};
    uint32_t standing = SEARCH_FACET_CHECKED;

    if (++group->record_count > GROUP_RECORDS_MAX) {
        return;
    }
    for (size_t i = 0;
         i < group->verdict_count && standing != SEARCH_FACET_DIFFERING; i++) {
        const struct rated *other = &group->verdicts[i];

        if (other->claim_index != claim_index ||
            !assay_id_equal(&other->team, &next.team) ||
            !assay_names_earlier(&row->record, &other->verdict)) {
            standing = other->rating == rating ? SEARCH_FACET_SEVERAL
                                               : SEARCH_FACET_DIFFERING;
        }
    }
    group->verdicts[group->verdict_count++] = next;
    group->standing = standing > group->standing ? standing : group->standing;
}

static bool has_retraction(struct work *work, const struct store_row *row)
{
    struct store_row retraction;
    uint64_t cursor = 0;

    return next_about(work, &row->record.id, ASSAY_KIND_RETRACT, &cursor,
                      &retraction);
}

static bool stands(struct work *work, const struct store_row *row)
{
    struct assay_validity *validity = NULL;
    struct assay_validity_result result;

    return search_index_found(work->index,
                              store_view_validity(work->view, &validity)) &&
           search_index_found(
               work->index,
               assay_validity_of(validity, &row->record, &result)) &&
           result.state == ASSAY_STANDS;
}

/* Whether a verdict is public, has its sign-offs, and was not withdrawn. */
static bool is_out(struct work *work, const struct store_row *row)
{
    struct assay_validity *validity = NULL;
    struct assay_validity_result result;
    size_t signoffs = 0;
    bool is_public = false;

    return !assay_body_is_malformed(&row->record) &&
           search_index_found(work->index,
                              store_view_validity(work->view, &validity)) &&
           search_index_found(
               work->index,
               assay_validity_of(validity, &row->record, &result)) &&
           result.state == ASSAY_STANDS &&
           search_index_found(work->index,
                              store_gate_shows(work->view, STORE_AT_HOME,
                                               &row->record, &is_public)) &&
           is_public && !has_retraction(work, row) &&
           (result.authority->signoffs == 0 ||
            (search_index_found(
                 work->index,
                 assay_endorsement_count(store_view_logs(work->view), validity,
                                         &row->record.id, result.authority,
                                         &signoffs)) &&
             signoffs >= result.authority->signoffs));
}

/* A verdict that only rests on this one is no version of it. */
static bool has_later_version(struct work *work, const struct store_row *row)
{
    const struct assay_id *id = &row->record.id;
    struct store_row later;

    for (uint64_t at = 0;
         next_about(work, id, ASSAY_KIND_VERDICT, &at, &later);) {
        if (assay_names_earlier(&later.record, id) ||
            !assay_record_names(&later.record, ASSAY_REL_RESTS_ON, id)) {
            return true;
        }
    }
    return false;
}

static void take_verdict(struct work *work, const struct store_row *row)
{
    struct assay_verdict verdict = {.rating = 0};
    const bool is_read = read_verdict(row, &verdict);
    const bool is_finished =
        is_read && assay_record_is_on(&row->record, &work->row.record.id) &&
        is_out(work, row);
    const bool is_last = is_finished && !has_later_version(work, row);

    if (is_read) {
        count_verdict(work, 0, row, verdict.rating);
        search_wording_add_review(&work->wording, verdict.review_url,
                                  verdict.headline.len > 0 ? verdict.headline
                                                           : verdict.rationale);
    }
    /* It then counts for all who count its team and hide nothing. */
    if (is_last && work->sure_team == 0 &&
        assay_record_about(&row->record, ASSAY_REL_RESTS_ON) == NULL) {
        work->sure_team = team_facet(work, row);
    }
    add_check(work, row, verdict.rating, is_last);
    work->has_unfinished_verdict |= !is_finished;
    work->has_retraction |= has_retraction(work, row);
    work->is_corrected |= assay_has_earlier(&row->record) ||
                          work->has_retraction || verdict.change.cause != 0;
}

static void read_checks(struct work *work)
{
    const struct assay_id *id = &work->row.record.id;
    struct assay_source source;
    struct store_row row;

    for (uint64_t at = 0;
         next_about(work, id, ASSAY_KIND_VERDICT, &at, &row);) {
        take_verdict(work, &row);
    }
    for (uint64_t at = 0; next_about(work, id, ASSAY_KIND_SOURCE, &at, &row);) {
        if (row.record.body.data != NULL &&
            assay_source_read(row.record.body, &source, NULL) == ASSAY_OK &&
            source.check.desk.len > 0) {
            add_check(work, &row, source.check.rating, false);
            search_wording_add_review(&work->wording, source.place.url,
                                      source.note);
        }
    }
}

/* A blacked-out copy stands for its originals, which keep other desks'
 * verdicts.
 */
static void read_originals(struct work *work)
{
    struct store_row claim = work->row;
    struct store_row row;

    for (size_t step = 0; step < ASSAY_ORIGINALS_MAX; step++) {
        const struct assay_id *from =
            assay_record_about(&claim.record, ASSAY_REL_EDITED_FROM);

        if (from == nullptr ||
            !search_index_found(work->index,
                                store_view_by_id(work->view, from, &row)) ||
            !has_retraction(work, &row)) {
            return;
        }
        claim = row;
        for (uint64_t at = 0; next_about(work, &claim.record.id,
                                         ASSAY_KIND_VERDICT, &at, &row);) {
            struct assay_verdict verdict;

            if (read_verdict(&row, &verdict)) {
                add_dated(
                    work, &row,
                    search_listing_date(work->view, &row, date_of(work, &row)),
                    verdict.rating, false);
            }
        }
    }
}

/* The claim that a link joins to this one; NULL for other links. */
static const struct assay_id *joined_by(const struct assay_record *link,
                                        const struct assay_id *claim)
{
    const struct assay_id *other = assay_record_about(link, ASSAY_REL_SAME_AS);

    other =
        other != NULL ? other : assay_record_about(link, ASSAY_REL_REPLACES);
    return other != NULL && assay_id_equal(other, claim)
               ? assay_record_about(link, ASSAY_REL_ON)
               : other;
}

static void join(struct group *group, const struct assay_id *claim)
{
    if (++group->record_count > GROUP_RECORDS_MAX || claim == NULL) {
        return;
    }
    if (!system_array_has_id(group->claims, group->claim_count, claim)) {
        group->claims[group->claim_count++] = *claim;
    }
}

static void read_links(struct work *work)
{
    const struct assay_id *id = &work->row.record.id;
    struct store_row row;

    for (uint64_t at = 0; next_about(work, id, ASSAY_KIND_LINK, &at, &row);) {
        const struct assay_id *other = joined_by(&row.record, id);
        uint64_t lsn = 0;

        join(&work->group, other);
        work->is_reworded |=
            assay_record_about(&row.record, ASSAY_REL_REPLACES) != NULL;
        work->is_corrected |= work->is_reworded;
        if (other != NULL &&
            search_index_found(work->index,
                               store_lsn_of(work->view, other, &lsn))) {
            SYSTEM_ARRAY_ADD(&work->linked, lsn);
        }
        for (size_t i = 0; i < row.record.payload.about_count; i++) {
            work->repeat_count +=
                search_listing_spreads(row.record.payload.about[i].relation);
        }
    }
}

/* The last of the facets from ALL to DIFFERING that the claim has. */
static uint32_t read_group(struct work *work)
{
    struct group *group = &work->group;
    struct assay_verdict verdict;
    struct store_row row;

    for (size_t i = 1; i < group->claim_count; i++) {
        const struct assay_id *id = &group->claims[i];

        for (uint64_t at = 0;
             group->record_count <= GROUP_RECORDS_MAX &&
             next_about(work, id, ASSAY_KIND_LINK, &at, &row);) {
            join(group, joined_by(&row.record, id));
        }
        for (uint64_t at = 0;
             group->record_count <= GROUP_RECORDS_MAX &&
             next_about(work, id, ASSAY_KIND_VERDICT, &at, &row);) {
            if (read_verdict(&row, &verdict)) {
                count_verdict(work, i, &row, verdict.rating);
            }
        }
    }
    return group->record_count > GROUP_RECORDS_MAX ? SEARCH_FACET_DIFFERING
                                                   : group->standing;
}

static void list_at_all_dates(struct work *work, uint32_t facet)
{
    const struct dated *dated = system_array_items(&work->dated);

    for (size_t i = 0; i < work->dated.len / sizeof(*dated); i++) {
        list(work, facet, dated[i].date, dated[i].lsn);
    }
}

static void list_under(struct work *work, enum search_facet facet,
                       struct assay_bytes value)
{
    if (value.len > 0) {
        list_at_all_dates(work, search_facet_of(facet, value));
    }
}

/* A draft has no speaker here: the public could tell from the order. */
static uint32_t speaker_key(struct work *work)
{
    const struct assay_bytes speaker = work->claim.speaker;
    struct search_word word = {.end = 0};
    bool is_public = false;

    while (search_word_next(speaker, &word)) {
        if (search_word_is_in(&word, crowds)) {
            return 0;
        }
    }
    (void)search_index_found(work->index,
                             store_gate_shows(work->view, STORE_AT_HOME,
                                              &work->row.record, &is_public));
    return is_public && speaker.len > 0 &&
                   !search_words_equal(speaker, assay_bytes_of("social media"))
               ? search_facet_of(SEARCH_FACET_SPEAKER, speaker)
               : 0;
}

static bool is_shared(const struct work *work)
{
    const struct dated *dated = system_array_items(&work->dated);

    for (size_t i = 1; i < work->dated.len / sizeof(*dated); i++) {
        if (dated[i].team != dated[0].team) {
            return true;
        }
    }
    return work->group.claim_count > 1;
}

static bool has_last_verdict(const struct work *work, uint32_t team)
{
    const struct dated *dated = system_array_items(&work->dated);

    for (size_t i = 0; i < work->dated.len / sizeof(*dated); i++) {
        if (dated[i].is_last && dated[i].team == team) {
            return true;
        }
    }
    return false;
}

/* Whether the check is just published, for each team that has a part in it. */
static bool is_settled(struct work *work)
{
    const struct dated *dated = system_array_items(&work->dated);
    struct store_row schedule;
    uint64_t cursor = 0;
    bool is_done = !work->has_unfinished_verdict && !work->has_retraction &&
                   !work->is_reworded &&
                   work->group.record_count <= GROUP_RECORDS_MAX;

    for (size_t i = 0; is_done && i < work->dated.len / sizeof(*dated); i++) {
        is_done = has_last_verdict(work, dated[i].team);
    }
    return is_done && stands(work, &work->row) &&
           !next_about(work, &work->row.record.id, ASSAY_KIND_SCHEDULE, &cursor,
                       &schedule);
}

static void list_claim(struct work *work)
{
    const struct assay_claim *claim = &work->claim;
    const struct dated *dated = system_array_items(&work->dated);

    for (size_t i = 0; i < work->dated.len / sizeof(*dated); i++) {
        list(work, dated[i].team, dated[i].date, dated[i].lsn);
        if (dated[i].rating != 0) {
            list(work, SEARCH_FACET_RATING + (uint32_t)dated[i].rating,
                 dated[i].date, dated[i].lsn);
        }
    }
    for (uint32_t facet = read_group(work); facet >= SEARCH_FACET_ALL;
         facet--) {
        list_at_all_dates(work, facet);
    }
    /* Those who don't count that team look for open claims in its list. */
    list_at_all_dates(work, work->sure_team != 0 && !work->is_reworded
                                ? work->sure_team
                                : SEARCH_FACET_OPEN);
    if (work->is_corrected) {
        list_at_all_dates(work, SEARCH_FACET_CORRECTED);
    }
    list_under(work, SEARCH_FACET_LANG, claim->lang);
    list_under(work, SEARCH_FACET_SPEAKER, claim->speaker);
    for (size_t i = 0; i < claim->topics.count; i++) {
        list_under(work, SEARCH_FACET_TOPIC, claim->topics.items[i]);
    }
    for (uint32_t i = 0;
         i <= work->repeat_count && i <= SEARCH_SPREAD_LINKS_MAX; i++) {
        list(work, SEARCH_FACET_BY_SPREAD, (uint32_t)claim->place_count + i,
             work->row.lsn);
    }
    list(work, SEARCH_FACET_BY_SPEAKER, speaker_key(work), work->row.lsn);
}

/* A blacked-out copy has its date from the records on an earlier wording. */
static void add_later_wordings(const struct work *work,
                               struct assay_buffer *again)
{
    const uint64_t *linked = system_array_items(&work->linked);

    for (size_t i = 0; i < work->linked.len / sizeof(*linked); i++) {
        if (linked[i] > work->row.lsn) {
            SYSTEM_ARRAY_ADD(again, linked[i]);
        }
    }
}

/* A claim without its body is still listed by standing, which it passes on to
 * the claims that are joined to it, and among the corrections. */
static void refresh(struct work *work, struct assay_buffer *again)
{
    const struct assay_record *record = &work->row.record;
    const bool has_text =
        record->body.data != NULL &&
        assay_claim_read_into(record->body, &work->claim, NULL) == ASSAY_OK;

    if (!has_text) {
        memset(&work->claim, 0, sizeof(work->claim));
    }
    work->dated.len = work->listings.len = work->linked.len = 0;
    work->repeat_count = 0;
    work->sure_team = 0;
    work->is_reworded = work->has_unfinished_verdict = false;
    work->has_retraction = has_retraction(work, &work->row);
    work->is_corrected = work->has_retraction;
    work->group = (struct group){
        .claims = {record->id}, .claim_count = 1, .standing = SEARCH_FACET_ALL};
    work->date =
        search_listing_date(work->view, &work->row, date_of(work, &work->row));
    search_wording_begin(&work->wording, &work->claim);
    read_checks(work);
    read_originals(work);
    read_links(work);
    add_dated(work, &work->row, work->date, 0, false);
    if (has_text || work->linked.len > 0 || work->is_corrected) {
        list_claim(work);
    }
    if (is_shared(work)) {
        list_at_all_dates(work, SEARCH_FACET_SHARED);
    }
    if (!is_settled(work)) {
        list_at_all_dates(work, SEARCH_FACET_UNSETTLED);
    }
    if (search_listings_set(work->index, work->row.lsn, &work->listings,
                            store_view_last_lsn(work->view),
                            &work->new_listings)) {
        assay_buffer_add(again, assay_buffer_bytes(&work->linked));
    } else if (work->has_retraction) {
        add_later_wordings(work, again);
    }
    if (!has_text) {
        work->wording.text.len = 0;
    }
    search_vectors_note(work->index, work->row.lsn, has_text);
    search_postings_set(work->index, work->row.lsn, &work->wording,
                        &work->postings);
}

/* A claim that this round has yet to reach needs no other round. */
static void drop_from(struct assay_buffer *again, size_t start,
                      const uint64_t *ahead, size_t ahead_count)
{
    uint64_t *lsns = system_array_items(again);
    size_t kept = start / sizeof(*lsns);

    for (size_t i = kept; i < again->len / sizeof(*lsns); i++) {
        if (bsearch(&lsns[i], ahead, ahead_count, sizeof(*ahead),
                    system_array_compare_u64) == NULL) {
            lsns[kept++] = lsns[i];
        }
    }
    again->len = kept * sizeof(*lsns);
}

void search_claims_refresh(struct search_index *index, struct store_view *view,
                           struct assay_buffer *lsns)
{
    struct work work = {.index = index, .view = view};

    while (search_sql_ok(&index->sql, assay_buffer_err(lsns)) &&
           lsns->len > 0) {
        const uint64_t *items = system_array_items(lsns);
        const size_t count =
            system_array_unique(lsns, sizeof(*items), system_array_compare_u64);
        struct assay_buffer again = {0};

        for (size_t i = 0; i < count; i++) {
            struct store_fence fence = store_fence_begin(view);

            if (search_index_found(
                    index, store_view_by_lsn(view, items[i], &work.row)) &&
                work.row.record.payload.kind == ASSAY_KIND_CLAIM) {
                const size_t start = again.len;

                refresh(&work, &again);
                drop_from(&again, start, &items[i + 1], count - i - 1);
            }
            (void)search_index_found(index, store_fence_end(&fence, ASSAY_OK));
        }
        search_listings_flush(index, &work.new_listings);
        assay_buffer_clear(lsns);
        *lsns = again;
    }
    assay_buffer_clear_for(&work.dated, &work.postings);
    assay_buffer_clear_for(&work.linked, &work.postings);
    search_postings_flush(index, &work.postings);
    assay_buffer_clear(&work.listings);
    assay_buffer_clear(&work.wording.text);
    assay_buffer_clear(lsns);
}
