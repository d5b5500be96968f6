/* SPDX-License-Identifier: Apache-2.0 */
#include "sieve.h"

#include "../catalog/listings.h"
#include "../words/array.h"

#include <strings.h>

/* Some 50 ms. A chain costs about as much as CHAIN_WORK rows. */
#define HURRIED_WORK 40000
#define CHAIN_WORK 8

/* The most that a chain gives of each list. */
#define LONG_PAGE 4096

/* The newest record so far. */
struct dating {
    uint64_t lsn;
    uint32_t date;
};

static void need(struct store_sieve *sieve, bool is_needed, uint32_t facet)
{
    if (is_needed) {
        sieve->facets[sieve->facet_count++] = facet;
    }
}

static uint32_t facet_of_standings(unsigned standings)
{
    if ((standings & STORE_STANDING_BIT(ASSAY_STANDING_SINGLE)) != 0) {
        return STORE_FACET_CHECKED;
    }
    return (standings & STORE_STANDING_BIT(ASSAY_STANDING_AGREED)) != 0
               ? STORE_FACET_SEVERAL
               : STORE_FACET_DIFFERING;
}

static bool has_facets(struct store_sieve *sieve, uint64_t claim)
{
    struct assay_buffer listings = {0};
    const size_t count = store_listings_get(sieve->catalog, claim, &listings);
    const struct store_listing *list = store_array_items(&listings);
    bool has_all = true;

    for (size_t i = 0; i < sieve->facet_count && has_all; i++) {
        has_all = false;
        for (size_t n = 0; n < count; n++) {
            has_all |= list[n].facet == sieve->facets[i];
        }
    }
    assay_buffer_clear(&listings);
    return has_all;
}

static bool shows(const struct store_sieve *sieve, const struct store_row *row)
{
    return sieve->asker->shows == NULL ||
           sieve->asker->shows(sieve->asker->context, row);
}

static struct store_chain *walk(struct store_sieve *sieve,
                                const struct assay_id *claim, uint32_t page_max)
{
    const struct store_asker *asker = sieve->asker;
    const struct store_chain_options options = {.page_max = page_max,
                                                .own_teams = asker->own_teams,
                                                .own_team_count =
                                                    asker->own_team_count};
    struct store_chain *chain = NULL;

    if (!store_catalog_found(
            sieve->catalog,
            asker->chain != NULL
                ? asker->chain(asker->context, claim, &options, &chain)
                : store_chain_walk(sieve->view, NULL, claim, &options,
                                   &chain))) {
        store_chain_free(chain);
        return NULL;
    }
    sieve->work += CHAIN_WORK * (1 + chain->joined_count) +
                   chain->verdict_count + chain->source_count +
                   chain->link_count;
    return chain;
}

static bool is_in_force(const struct store_item *item)
{
    return item->validity.state == ASSAY_STANDS && !item->is_retracted;
}

static bool has_topic(const struct assay_claim *claim, struct assay_bytes topic)
{
    for (size_t i = 0; i < claim->topics.count && topic.len > 0; i++) {
        if (store_words_equal(claim->topics.items[i], topic)) {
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

/* A team that is asked for counts, whether it is trusted or not. */
static bool is_asked_for(const struct store_sieve *sieve,
                         const struct store_chain_verdict *verdict)
{
    return verdict->is_published &&
           (verdict->is_accepted || sieve->query->team != NULL) &&
           store_sieve_has_team(sieve, &verdict->item);
}

static bool was_taken_back(const struct store_sieve *sieve,
                           const struct store_chain_verdict *verdict)
{
    return is_asked_for(sieve, verdict) && !verdict->item.is_waiting &&
           verdict->item.validity.state == ASSAY_STANDS &&
           (verdict->is_superseded || verdict->item.is_retracted) &&
           shows(sieve, verdict->item.row);
}

static bool is_corrected(const struct store_sieve *sieve,
                         const struct store_chain *chain)
{
    for (size_t i = 0; i < chain->verdict_count; i++) {
        if (was_taken_back(sieve, &chain->verdicts[i])) {
            return true;
        }
    }
    return false;
}

static void offer(const struct store_sieve *sieve, struct dating *dating,
                  const struct store_row *row, struct assay_bytes stated,
                  enum assay_rating rating)
{
    const uint32_t date = store_listing_date(row, stated);

    if ((sieve->query->rating == 0 || sieve->query->rating == rating) &&
        store_sieve_has_date(sieve, date) &&
        (date > dating->date ||
         (date == dating->date && row->lsn > dating->lsn))) {
        *dating = (struct dating){row->lsn, date};
    }
}

/* These two return whether there is any check, fitting or not. */
static bool offer_verdicts(const struct store_sieve *sieve,
                           const struct store_chain *chain,
                           struct dating *dating)
{
    bool has_any = false;

    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_chain_verdict *verdict = &chain->verdicts[i];

        if ((is_asked_for(sieve, verdict) &&
             store_sieve_reads_verdict(sieve, verdict)) ||
            (sieve->query->is_corrected && was_taken_back(sieve, verdict))) {
            offer(sieve, dating, verdict->item.row, verdict->verdict.published,
                  verdict->verdict.rating);
            has_any = true;
        }
    }
    return has_any;
}

static bool offer_desk_checks(const struct store_sieve *sieve,
                              const struct store_chain *chain,
                              struct dating *dating)
{
    bool has_any = false;

    for (size_t i = 0; i < chain->source_count; i++) {
        const struct store_item *item = &chain->sources[i].item;
        const struct assay_desk_check *check = &chain->sources[i].source.check;

        if (check->desk.len > 0 &&
            (chain->sources[i].is_check || sieve->query->team != NULL) &&
            store_sieve_reads(sieve, item) &&
            store_sieve_has_team(sieve, item) &&
            assay_record_is_on(&item->row->record, &chain->item.id)) {
            offer(sieve, dating, item->row, check->date, check->rating);
            has_any = true;
        }
    }
    return has_any;
}

/* As in the index, a claim is as old as its author's first verdict on it. */
static uint32_t own_date(const struct store_chain *chain)
{
    uint32_t first = store_listing_date(chain->item.row, ASSAY_BYTES_NONE);

    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_row *row = chain->verdicts[i].item.row;
        const uint32_t date =
            store_listing_date(row, chain->verdicts[i].verdict.published);

        if (row->log_lsn == chain->item.row->log_lsn && date < first) {
            first = date;
        }
    }
    return first;
}

static struct dating dating_of(const struct store_sieve *sieve,
                               const struct store_chain *chain)
{
    struct dating dating = {0, 0};

    if (!offer_verdicts(sieve, chain, &dating) &&
        !offer_desk_checks(sieve, chain, &dating) &&
        sieve->query->rating == 0 &&
        store_sieve_has_team(sieve, &chain->item)) {
        dating.date = own_date(chain);
        dating.lsn =
            store_sieve_has_date(sieve, dating.date) ? chain->item.row->lsn : 0;
    }
    return dating;
}

static uint32_t spread_of(const struct store_chain *chain)
{
    const struct assay_id *others[STORE_SPREAD_LINKS_MAX];
    size_t count = 0;

    for (size_t i = 0; i < chain->link_count && count < STORE_SPREAD_LINKS_MAX;
         i++) {
        const struct store_chain_link *link = &chain->links[i];
        bool counts = store_listing_spreads(link->relation) &&
                      is_in_force(&link->item) && !link->other.is_retracted;

        for (size_t n = 0; n < count && counts; n++) {
            counts = !assay_id_equal(others[n], &link->other.id);
        }
        if (counts) {
            others[count++] = &link->other.id;
        }
    }
    return (uint32_t)(chain->claim.place_count + count);
}

void store_sieve_begin(struct store_sieve *sieve, struct store_catalog *catalog)
{
    const struct store_query *query = sieve->query;

    sieve->catalog = catalog;
    sieve->facet_count = 0;
    sieve->work = 0;
    need(sieve, query->is_corrected, STORE_FACET_CORRECTED);
    need(sieve, query->speaker.len > 0,
         store_facet_of(STORE_FACET_SPEAKER, query->speaker));
    need(sieve, query->topic.len > 0,
         store_facet_of(STORE_FACET_TOPIC, query->topic));
    if (query->team != NULL) {
        need(sieve, true,
             store_facet_of(
                 STORE_FACET_TEAM,
                 (struct assay_bytes){query->team->hash, ASSAY_ID_SIZE}));
    }
    need(sieve, query->rating != 0,
         STORE_FACET_RATING + (uint32_t)query->rating);
    need(sieve,
         query->standings != 0 &&
             (query->standings & ~STORE_STANDINGS_CHECKED) == 0,
         facet_of_standings(query->standings));
    need(sieve, query->lang.len > 0,
         store_facet_of(STORE_FACET_LANG, query->lang));
}

bool store_sieve_is_spent(const struct store_sieve *sieve)
{
    return sieve->asker->is_hurried && sieve->work > HURRIED_WORK;
}

bool store_sieve_row(struct store_sieve *sieve, uint64_t lsn,
                     struct store_row *row_out)
{
    sieve->work++;
    return store_catalog_found(sieve->catalog,
                               store_view_by_lsn(sieve->view, lsn, row_out));
}

bool store_sieve_reads(const struct store_sieve *sieve,
                       const struct store_item *item)
{
    return item->is_held && item->body == STORE_BODY_HELD &&
           (sieve->query->with_withdrawn || is_in_force(item)) &&
           shows(sieve, item->row);
}

bool store_sieve_reads_verdict(const struct store_sieve *sieve,
                               const struct store_chain_verdict *verdict)
{
    return (sieve->query->with_withdrawn || !verdict->is_superseded) &&
           store_sieve_reads(sieve, &verdict->item);
}

bool store_sieve_has_team(const struct store_sieve *sieve,
                          const struct store_item *item)
{
    const struct assay_authority *author = item->validity.authority;

    return sieve->query->team == NULL ||
           (author != NULL &&
            assay_id_equal(&author->team, sieve->query->team));
}

bool store_sieve_has_date(const struct store_sieve *sieve, uint64_t date_s)
{
    return date_s >= sieve->query->since_s &&
           (sieve->query->until_s == 0 || date_s < sieve->query->until_s);
}

struct store_chain *store_sieve_chain(struct store_sieve *sieve,
                                      const struct store_row *claim)
{
    if (claim->record.payload.kind != ASSAY_KIND_CLAIM ||
        claim->record.body.data == NULL || !shows(sieve, claim) ||
        (sieve->facet_count > 0 && !has_facets(sieve, claim->lsn))) {
        return NULL;
    }
    struct store_chain *chain = walk(sieve, &claim->record.id, 0);
    if (chain != NULL && chain->verdict_more.count + chain->source_more.count +
                                 chain->link_more.count +
                                 chain->challenges.more.count >
                             0) {
        store_chain_free(chain);
        chain = walk(sieve, &claim->record.id, LONG_PAGE);
    }
    return chain;
}

uint64_t store_sieve_pass(const struct store_sieve *sieve,
                          struct store_hit *hit)
{
    const struct store_query *query = sieve->query;
    const struct store_chain *chain = hit->chain;

    if (chain == NULL || !store_sieve_reads(sieve, &chain->item) ||
        !has_topic(&chain->claim, query->topic) ||
        !has_lang(chain->claim.lang, query->lang) ||
        (query->speaker.len > 0 &&
         !store_words_equal(chain->claim.speaker, query->speaker)) ||
        (query->standings != 0 &&
         (query->standings & STORE_STANDING_BIT(chain->joint.standing)) == 0) ||
        (query->is_corrected && !is_corrected(sieve, chain))) {
        return 0;
    }
    const struct dating dating = dating_of(sieve, chain);
    hit->record = chain->item.id;
    hit->record_kind = ASSAY_KIND_CLAIM;
    hit->published_s = dating.date;
    hit->spread = spread_of(chain);
    return dating.lsn;
}
