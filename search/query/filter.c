/* SPDX-License-Identifier: Apache-2.0 */
#include "filter.h"

#include "../index/listings.h"
#include "store/chain/links.h"
#include "store/chain/wordings.h"
#include "store/damaged.h"
#include "store/handle.h"
#include "store/presented/markup.h"
#include "store/presented/read.h"
#include "store/teams/trust.h"
#include "system/array.h"

#include <strings.h>

/* Some 50 ms. A chain costs about as much as CHAIN_WORK rows. */
#define WORK_BUDGET 40000
#define CHAIN_WORK 8

/* The most that a chain gives of each list. */
#define LONG_PAGE 4096

/* The newest record so far. */
struct dating {
    uint64_t lsn;
    uint32_t date;
};

static void need(struct search_filter *filter, bool is_needed, uint32_t facet)
{
    if (is_needed) {
        filter->facets[filter->facet_count++] = facet;
    }
}

static uint32_t facet_of_standings(unsigned standings)
{
    if ((standings & SEARCH_STANDING_BIT(ASSAY_STANDING_SINGLE)) != 0) {
        return SEARCH_FACET_CHECKED;
    }
    return (standings & SEARCH_STANDING_BIT(ASSAY_STANDING_AGREED)) != 0
               ? SEARCH_FACET_SEVERAL
               : SEARCH_FACET_DIFFERING;
}

static bool has_facets(struct search_filter *filter, uint64_t claim)
{
    struct assay_buffer listings = {0};
    const size_t count = search_listings_get(filter->index, claim, &listings);
    const struct search_listing *list = system_array_items(&listings);
    bool has_all = true;

    for (size_t i = 0; i < filter->facet_count && has_all; i++) {
        has_all = false;
        for (size_t n = 0; n < count; n++) {
            has_all |= list[n].facet == filter->facets[i];
        }
    }
    assay_buffer_clear(&listings);
    return has_all;
}

static bool shows(const struct search_filter *filter,
                  const struct store_row *row)
{
    return filter->asker->shows == NULL ||
           filter->asker->shows(filter->asker->context, row);
}

static bool is_in_force(const struct store_item *item)
{
    return item->validity.state == ASSAY_STANDS && !item->is_retracted;
}

static bool has_topic(const struct assay_claim *claim, struct assay_bytes topic)
{
    for (size_t i = 0; i < claim->topics.count && topic.len > 0; i++) {
        if (search_words_equal(claim->topics.items[i], topic)) {
            return true;
        }
    }
    return topic.len == 0;
}

static bool has_lang(struct assay_bytes tag, struct assay_bytes wanted)
{
    return wanted.len == 0 ||
           ((tag.len == wanted.len ||
             (tag.len > wanted.len && tag.data[wanted.len] == '-')) &&
            strncasecmp((const char *)tag.data, (const char *)wanted.data,
                        wanted.len) == 0);
}

static bool admits_claim(const struct search_query *query,
                         const struct assay_claim *claim)
{
    return has_topic(claim, query->topic) &&
           has_lang(claim->lang, query->lang) &&
           (query->speaker.len == 0 ||
            search_words_equal(claim->speaker, query->speaker));
}

static bool lists_claim(const struct search_filter *filter,
                        const struct store_check *check)
{
    const struct store_item *item = check->item;
    /* An earlier wording must not stand for a check that is withdrawn. */
    const bool is_in_check =
        filter->query->with_withdrawn ||
        !store_item_is_withdrawn(check->statements->shown->item);

    return (is_in_check && search_filter_reads(filter, item)) ||
           (filter->query->with_erased && item->is_retracted &&
            !item->is_blacked_out && item->publication.was_public &&
            !check->statements->is_replaced && !check->is_dropped_later);
}

static bool admits_date(const struct search_query *query, uint64_t date_s)
{
    return date_s >= query->since_s &&
           (query->until_s == 0 || date_s < query->until_s);
}

/* A team that is asked for counts, whether it is trusted or not. */
static bool is_asked_for(const struct search_filter *filter,
                         const struct store_verdict *verdict)
{
    return verdict->is_published &&
           (verdict->is_accepted || filter->query->team != NULL) &&
           search_filter_has_team(filter, &verdict->item);
}

static bool was_taken_back(const struct search_filter *filter,
                           const struct store_verdict *verdict)
{
    return verdict->is_taken_back && is_asked_for(filter, verdict) &&
           shows(filter, verdict->item.row);
}

/* The wording that is shown stands for the check. A change of the claim counts
 * once readers have had a verdict on it. Only a withdrawal ends other desks'
 * checks, so a rewording counts for the claim's desk alone. */
static bool is_corrected(const struct search_filter *filter,
                         const struct store_check *check)
{
    const struct store_statement *own = check->statements;
    const bool is_author = search_filter_has_team(filter, check->item);
    const bool has_changed =
        check->item->is_retracted || (is_author && check->is_reworded);

    if (!check->is_shown) {
        return false;
    }
    /* A verdict that has lost its sign-off is no longer listed. */
    if (own->has_retracted && own->verdict_count == 0) {
        return is_author;
    }
    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        if (verdict->on->is_wording &&
            (was_taken_back(filter, verdict) ||
             (has_changed && is_asked_for(filter, verdict)))) {
            return true;
        }
    }
    return false;
}

static uint32_t key_of(struct store_view *view, const struct store_item *item)
{
    return search_listing_date(view, item->row, store_date_of(item));
}

static void offer(const struct search_filter *filter, struct dating *dating,
                  const struct store_item *item, enum assay_rating rating)
{
    const struct store_row *row = item->row;
    const uint32_t date = key_of(filter->view, item);

    if ((filter->query->rating == 0 || filter->query->rating == rating) &&
        search_filter_has_date(filter, date) &&
        (date > dating->date ||
         (date == dating->date && row->lsn > dating->lsn))) {
        *dating = (struct dating){row->lsn, date};
    }
}

/* Whether a verdict counts on the original of a blacked-out copy. */
static bool is_on_original(const struct store_check *check,
                           const struct store_verdict *verdict)
{
    const struct store_item *claim = verdict->on->item;

    return verdict->counts && claim->is_blacked_out &&
           assay_id_equal(store_item_origin(claim),
                          store_item_origin(check->item));
}

/* These two return whether there is any check, fitting or not. */
static bool offer_verdicts(const struct search_filter *filter,
                           const struct store_check *check,
                           struct dating *dating)
{
    bool has_any = false;

    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        if (verdict->on != check->statements &&
            !is_on_original(check, verdict)) {
            continue;
        }
        if ((is_asked_for(filter, verdict) &&
             search_filter_reads_verdict(filter, verdict)) ||
            (filter->query->is_corrected && was_taken_back(filter, verdict))) {
            offer(filter, dating, &verdict->item, verdict->verdict.rating);
            has_any = true;
        }
    }
    return has_any;
}

static bool offer_desk_checks(const struct search_filter *filter,
                              const struct store_check *check,
                              struct dating *dating)
{
    bool has_any = false;

    for (size_t i = 0; i < check->statements->source_count; i++) {
        const struct store_item *item = &check->statements->sources[i].item;
        const struct assay_desk_check *other =
            &check->statements->sources[i].source.check;

        if (other->desk.len > 0 &&
            (check->statements->sources[i].is_check ||
             filter->query->team != NULL) &&
            search_filter_reads(filter, item) &&
            search_filter_has_team(filter, item) &&
            assay_record_is_on(&item->row->record, &check->item->id)) {
            offer(filter, dating, item, other->rating);
            has_any = true;
        }
    }
    return has_any;
}

/* As in the index, a claim is as old as the first date that its author states.
 */
static uint32_t own_date(struct store_view *view,
                         const struct store_check *check)
{
    uint32_t first = key_of(view, check->item);

    for (size_t i = 0; i < check->statements->verdict_count; i++) {
        const struct store_row *row = check->statements->verdicts[i].item.row;
        const uint32_t date =
            key_of(view, &check->statements->verdicts[i].item);

        if (check->statements->verdicts[i].verdict.published.len > 0 &&
            row->log_lsn == check->item->row->log_lsn && date < first) {
            first = date;
        }
    }
    return first;
}

/* Whether only the desk's verdict dates a check. It is on the first page. */
static bool is_dated_by_desk(const struct search_query *query,
                             const struct store_check *check)
{
    return check->is_own && check->lead != NULL && query->team == NULL &&
           query->rating == 0 && !query->is_corrected;
}

static struct dating dating_of(const struct search_filter *filter,
                               const struct store_check *check)
{
    struct dating dating = {0, 0};

    if (is_dated_by_desk(filter->query, check) &&
        check->lead->on == check->statements) {
        offer(filter, &dating, &check->lead->item, check->lead->item.rating);
    } else if (!offer_verdicts(filter, check, &dating) &&
               !offer_desk_checks(filter, check, &dating) &&
               filter->query->rating == 0 &&
               search_filter_has_team(filter, check->item)) {
        dating.date = own_date(filter->view, check);
        dating.lsn = search_filter_has_date(filter, dating.date)
                         ? check->item->row->lsn
                         : 0;
    }
    return dating;
}

static uint32_t spread_of(const struct store_check *check)
{
    const struct assay_id *others[SEARCH_SPREAD_LINKS_MAX];
    size_t count = 0;

    for (size_t i = 0; i < check->link_count && count < SEARCH_SPREAD_LINKS_MAX;
         i++) {
        const struct store_link *link = &check->links[i];
        bool counts = search_listing_spreads(link->relation) &&
                      is_in_force(&link->item) && !link->other.is_retracted;

        for (size_t n = 0; n < count && counts; n++) {
            counts = !assay_id_equal(others[n], &link->other.id);
        }
        if (counts) {
            others[count++] = &link->other.id;
        }
    }
    return (uint32_t)(check->claim->place_count + count);
}

/* A chain of the asker's own has only the links that it shows. */
static bool translates(const struct search_filter *filter,
                       const struct store_link *link)
{
    return link->is_outward && link->relation == ASSAY_REL_TRANSLATION_OF &&
           is_in_force(&link->item) &&
           search_filter_reads(filter, &link->item) &&
           search_filter_reads(filter, &link->other) &&
           is_in_force(&link->other) &&
           (filter->asker->readers.room != NULL ||
            search_filter_counts(filter, &link->item.validity.authority->team));
}

static enum assay_err follow_links(struct search_filter *filter,
                                   const struct store_check *check,
                                   struct store_check **original)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && *original == NULL && check != NULL &&
                       i < check->link_count;
         i++) {
        if (translates(filter, &check->links[i])) {
            err = search_filter_walk(filter, &check->links[i].other.id, 0,
                                     original);
        }
        if (*original != NULL &&
            (*original)->joint.standing == ASSAY_STANDING_NONE) {
            store_check_free(*original);
            *original = NULL;
        }
    }
    return err;
}

static bool may_translate(struct store_view *view, const struct assay_id *claim)
{
    struct store_row link;
    uint64_t lsn = 0;

    return store_links_next(view, claim, ASSAY_REL_TRANSLATION_OF, &lsn,
                            &link) != ASSAY_E_NOT_FOUND;
}

/* The link may be on another wording, whose joined chain has no links. */
static enum assay_err find_original(struct search_filter *filter,
                                    const struct store_check *check,
                                    struct store_check **original)
{
    enum assay_err err = follow_links(filter, check, original);

    for (size_t i = 1;
         err == ASSAY_OK && *original == NULL && i < check->statement_count;
         i++) {
        struct store_check *wording = NULL;

        if (check->statements[i].is_wording &&
            may_translate(filter->view, &check->statements[i].item->id)) {
            err = search_filter_walk(filter, &check->statements[i].item->id, 0,
                                     &wording);
        }
        err = err == ASSAY_OK ? follow_links(filter, wording, original) : err;
        store_check_free(wording);
    }
    return err;
}

void search_filter_begin(struct search_filter *filter,
                         struct search_index *index)
{
    const struct search_query *query = filter->query;

    filter->index = index;
    filter->facet_count = 0;
    filter->work = 0;
    filter->quotes.view = filter->view;
    need(filter, query->is_corrected || query->skips_unchanged,
         SEARCH_FACET_CORRECTED);
    need(filter, query->skips_settled, SEARCH_FACET_UNSETTLED);
    need(filter, query->speaker.len > 0,
         search_facet_of(SEARCH_FACET_SPEAKER, query->speaker));
    need(filter, query->topic.len > 0,
         search_facet_of(SEARCH_FACET_TOPIC, query->topic));
    if (query->team != NULL) {
        need(filter, true,
             search_facet_of(
                 SEARCH_FACET_TEAM,
                 (struct assay_bytes){query->team->hash, ASSAY_ID_SIZE}));
    }
    need(filter, query->rating != 0,
         SEARCH_FACET_RATING + (uint32_t)query->rating);
    need(filter,
         query->standings != 0 &&
             (query->standings & ~SEARCH_STANDINGS_CHECKED) == 0,
         facet_of_standings(query->standings));
    need(filter, query->lang.len > 0,
         search_facet_of(SEARCH_FACET_LANG, query->lang));
}

bool search_filter_is_spent(const struct search_filter *filter)
{
    return filter->asker->has_budget && filter->work > WORK_BUDGET;
}

bool search_filter_row(struct search_filter *filter, uint64_t lsn,
                       struct store_row *row_out)
{
    filter->work++;
    return search_index_found(
        filter->index, store_readable_by_lsn(filter->view, lsn, row_out));
}

bool search_filter_reads(const struct search_filter *filter,
                         const struct store_item *item)
{
    return item->is_held && item->body == STORE_BODY_HELD &&
           (filter->query->with_withdrawn || is_in_force(item)) &&
           shows(filter, item->row);
}

bool search_filter_reads_verdict(const struct search_filter *filter,
                                 const struct store_verdict *verdict)
{
    return (filter->query->with_withdrawn || !verdict->is_superseded) &&
           search_filter_reads(filter, &verdict->item);
}

bool search_filter_counts(const struct search_filter *filter,
                          const struct assay_id *team)
{
    const struct search_asker *asker = filter->asker;

    return system_array_has_id(asker->own_teams, asker->own_team_count, team) ||
           (asker->readers.room == NULL && store_trust_has(filter->view, team));
}

bool search_filter_has_team(const struct search_filter *filter,
                            const struct store_item *item)
{
    const struct assay_authority *author = item->validity.authority;

    return filter->query->team == NULL ||
           (author != NULL &&
            assay_id_equal(&author->team, filter->query->team));
}

bool search_filter_has_standing(const struct search_filter *filter,
                                const struct store_check *check)
{
    const unsigned wanted = filter->query->standings;

    return wanted == 0 ||
           (wanted & SEARCH_STANDING_BIT(check->joint.standing)) != 0;
}

bool search_filter_has_date(const struct search_filter *filter, uint64_t date_s)
{
    return admits_date(filter->query, date_s);
}

/* Whether the query may find something behind the first page of a list. */
static bool needs_more(const struct search_query *query,
                       const struct store_check *check)
{
    const bool has_words = query->words.len + query->url.len > 0;

    return (check->statements->verdict_more.count > 0 &&
            (has_words || !is_dated_by_desk(query, check))) ||
           (check->statements->source_more.count > 0 &&
            (has_words || check->joint.standing == ASSAY_STANDING_NONE ||
             query->team != NULL || query->rating != 0)) ||
           (check->link_more.count > 0 &&
            (has_words || !query->spares_links)) ||
           (check->statements->challenges.more.count > 0 && has_words);
}

struct store_viewer search_viewer_of(struct store_view *view,
                                     const struct search_asker *asker)
{
    if (asker->readers.room != NULL) {
        return asker->readers;
    }
    return (struct store_viewer){.view = view,
                                 .desk = asker->desk,
                                 .teams = asker->own_teams,
                                 .team_count = asker->own_team_count,
                                 .ledger = store_view_ledger(view)};
}

static enum assay_err walk_with(struct search_filter *filter,
                                const struct assay_id *claim,
                                struct store_check_options options,
                                struct store_check **check_out)
{
    const struct store_viewer viewer =
        search_viewer_of(filter->view, filter->asker);
    struct store_check *check = NULL;
    struct store_fence fence = store_fence_begin(filter->view);

    options.listed = filter->query->team;
    options.is_for_list = true;
    enum assay_err err = store_check_read(&viewer, claim, &options, &check);

    err = store_fence_end(&fence, err);
    if (err != ASSAY_OK) {
        store_check_free(check);
        *check_out = NULL;
        return err == ASSAY_E_NOT_FOUND || err == ASSAY_E_AUTH ? ASSAY_OK : err;
    }
    filter->work += CHAIN_WORK * check->statement_count +
                    check->statements->verdict_count +
                    check->statements->source_count + check->link_count;
    *check_out = check;
    return ASSAY_OK;
}

enum assay_err search_filter_walk(struct search_filter *filter,
                                  const struct assay_id *claim,
                                  uint32_t page_max,
                                  struct store_check **check_out)
{
    return walk_with(filter, claim,
                     (struct store_check_options){.page_max = page_max},
                     check_out);
}

static struct store_check *check_of(struct search_filter *filter,
                                    const struct store_row *claim,
                                    bool spares_sources)
{
    if (claim->record.payload.kind != ASSAY_KIND_CLAIM ||
        (claim->record.body.data == NULL && !filter->query->with_erased) ||
        !shows(filter, claim) ||
        (filter->facet_count > 0 && !has_facets(filter, claim->lsn))) {
        return NULL;
    }
    struct store_check *check = NULL;
    enum assay_err err = walk_with(
        filter, &claim->record.id,
        (struct store_check_options){.spares_sources = spares_sources}, &check);

    if (check != NULL && needs_more(filter->query, check)) {
        store_check_free(check);
        err = search_filter_walk(filter, &claim->record.id, LONG_PAGE, &check);
    }
    (void)search_sql_ok(&filter->index->sql, err);
    return check;
}

struct store_check *search_filter_check(struct search_filter *filter,
                                        const struct store_row *claim)
{
    return check_of(filter, claim, false);
}

struct store_check *search_filter_brief_check(struct search_filter *filter,
                                              const struct store_row *claim)
{
    return check_of(filter, claim, filter->query->spares_sources);
}

uint64_t search_filter_pass(const struct search_filter *filter,
                            struct search_hit *hit)
{
    const struct search_query *query = filter->query;
    const struct store_check *check = hit->check;

    if (check == NULL || !lists_claim(filter, check) ||
        !admits_claim(query, check->claim) ||
        !search_filter_has_standing(filter, check) ||
        (query->is_rated_first && query->rating != 0 && check->lead != NULL &&
         check->lead->item.rating != query->rating) ||
        (query->is_corrected && !is_corrected(filter, check))) {
        return 0;
    }
    const struct dating dating = dating_of(filter, check);
    hit->record = check->item->id;
    hit->published_s = dating.date;
    hit->spread = spread_of(check);
    return dating.lsn;
}

/* A list of corrections gives the new rating of the desk that has corrected. */
static void turn_to_corrector(struct search_filter *filter,
                              struct search_hit *hit)
{
    const struct store_event *change = hit->check->last_change;
    const struct store_viewer viewer =
        search_viewer_of(filter->view, filter->asker);
    struct store_check *theirs = NULL;

    if (filter->query->is_by_corrector && change != NULL &&
        search_sql_ok(
            &filter->index->sql,
            store_check_read_for(&viewer, hit->check, change, &theirs)) &&
        theirs != NULL) {
        store_check_free(hit->check);
        hit->check = theirs;
    }
}

void search_filter_complete(struct search_filter *filter,
                            struct search_hit *hit)
{
    if (hit->check != NULL) {
        turn_to_corrector(filter, hit);
        store_check_find_markup(
            &filter->quotes, hit->check,
            hit->snippet.field == SEARCH_FIELD_QUOTE ? &hit->record : NULL);
        (void)search_sql_ok(&filter->index->sql,
                            find_original(filter, hit->check, &hit->original));
    }
}

enum assay_err search_hit_read(struct store_view *view,
                               const struct search_asker *asker,
                               const struct assay_id *claim,
                               struct search_hit *hit_out)
{
    const struct search_query query = {.limit = 0};
    struct search_filter filter = {
        .view = view, .asker = asker, .query = &query};

    *hit_out = (struct search_hit){.check = NULL};
    const enum assay_err err =
        search_filter_walk(&filter, claim, 0, &hit_out->check);

    if (err != ASSAY_OK) {
        return err;
    }
    return search_filter_pass(&filter, hit_out) != 0
               ? find_original(&filter, hit_out->check, &hit_out->original)
               : ASSAY_E_NOT_FOUND;
}

enum assay_err search_original_find(struct store_view *view,
                                    const struct search_asker *asker,
                                    const struct store_check *check,
                                    struct store_check **original_out)
{
    const struct search_query query = {.limit = 0};
    struct search_filter filter = {
        .view = view, .asker = asker, .query = &query};

    return find_original(&filter, check, original_out);
}

bool search_query_admits(const struct search_query *query,
                         const struct assay_claim *claim,
                         const struct store_item *finding,
                         enum assay_rating rating)
{
    return admits_claim(query, claim) &&
           (query->rating == 0 || query->rating == rating) &&
           admits_date(query, store_date_of(finding).time_s);
}
