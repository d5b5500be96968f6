/* SPDX-License-Identifier: Apache-2.0 */
#include "judge.h"

#include "../refs.h"
#include "../words/array.h"
#include "snippet.h"

/* A reply is on a verdict, which is on a claim. */
#define STEPS_TO_CLAIM 2

#define NO_HIT ((struct store_position){0, 0})

/* The best match in a chain so far. */
struct best {
    struct store_judge *judge;
    struct store_position position;
    const struct assay_record *record;
    struct store_field_text address;
};

static void try_words(struct best *best, const struct store_item *item)
{
    struct store_pattern *pattern = &best->judge->pattern;
    struct store_fields fields;

    if (!store_sieve_reads(&best->judge->sieve, item)) {
        return;
    }
    store_fields_of(&item->row->record, &fields);
    const enum store_match match = store_pattern_match(pattern, &fields);
    const struct store_position position = {STORE_MATCH_KEY(match, fields.rank),
                                            item->row->lsn};
    if (match != STORE_MATCH_NONE &&
        store_position_compare(&position, &best->position) > 0 &&
        !store_pattern_rejects(pattern, &fields)) {
        best->position = position;
        best->record = &item->row->record;
    }
}

static void try_replies(struct best *best, const struct store_replies *replies)
{
    for (size_t i = 0; i < replies->count; i++) {
        try_words(best, &replies->list[i].item);
    }
}

/* A chain also has cited sources of other claims, and links from them. */
static bool reads_on(const struct best *best, const struct store_item *item,
                     const struct store_chain *chain)
{
    return store_sieve_reads(&best->judge->sieve, item) &&
           assay_record_is_on(&item->row->record, &chain->item.id);
}

static void find_words(struct best *best, const struct store_chain *chain)
{
    try_words(best, &chain->item);
    if (best->record != NULL) {
        return;
    }
    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_chain_verdict *verdict = &chain->verdicts[i];

        if (store_sieve_reads_verdict(&best->judge->sieve, verdict)) {
            try_words(best, &verdict->item);
            try_replies(best, &verdict->endorsements);
        }
        try_replies(best, &verdict->challenges);
    }
    for (size_t i = 0; i < chain->source_count; i++) {
        if (reads_on(best, &chain->sources[i].item, chain)) {
            try_words(best, &chain->sources[i].item);
            try_replies(best, &chain->sources[i].challenges);
        }
    }
    for (size_t i = 0; i < chain->link_count; i++) {
        if (reads_on(best, &chain->links[i].item, chain)) {
            try_words(best, &chain->links[i].item);
        }
    }
    try_replies(best, &chain->challenges);
}

static void try_address(struct best *best, const struct store_item *item,
                        enum store_field field, struct assay_bytes url)
{
    char key[STORE_ADDRESS_KEY_SIZE];

    if (url.len == 0 || STORE_ADDRESS_KEY(field) <= best->position.key) {
        return;
    }
    store_address_key(url, key);
    if (strcmp(key, best->judge->address) == 0) {
        best->position.key = STORE_ADDRESS_KEY(field);
        best->record = &item->row->record;
        best->address = (struct store_field_text){field, url};
    }
}

static void try_place(struct best *best, const struct store_item *item,
                      enum store_field field, const struct store_place *place)
{
    try_address(best, item, field, place->place.url);
    if (place->capture != NULL &&
        store_sieve_reads(&best->judge->sieve, place->capture)) {
        try_address(best, item, field, place->about.url);
    }
}

static void find_address(struct best *best, const struct store_chain *chain)
{
    if (store_address_is(chain->claim.text)) {
        try_address(best, &chain->item, STORE_FIELD_APPEARANCE,
                    chain->claim.text);
    }
    for (size_t i = 0; i < chain->place_count; i++) {
        try_place(best, &chain->item, STORE_FIELD_APPEARANCE,
                  &chain->places[i]);
    }
    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_chain_verdict *verdict = &chain->verdicts[i];

        /* The article of a superseded verdict leads to its correction. */
        if (store_sieve_reads(&best->judge->sieve, &verdict->item)) {
            try_address(best, &verdict->item, STORE_FIELD_REVIEW,
                        verdict->verdict.review_url);
        }
    }
    for (size_t i = 0; i < chain->source_count; i++) {
        const struct store_chain_source *source = &chain->sources[i];

        if (reads_on(best, &source->item, chain)) {
            try_place(best, &source->item,
                      source->source.check.desk.len > 0 ? STORE_FIELD_REVIEW
                                                        : STORE_FIELD_SOURCE,
                      &source->place);
        }
    }
    best->position.tie = chain->item.row->lsn;
}

/* Puts a match into a hit; false if there is none. */
static bool take(const struct best *best, struct store_hit *hit)
{
    struct store_fields fields;

    if (best->record == NULL) {
        return false;
    }
    hit->record = best->record->id;
    hit->record_kind = best->record->payload.kind;
    if (best->address.field != STORE_FIELD_NONE) {
        hit->snippet = (struct store_snippet){.field = best->address.field,
                                              .text = best->address.text};
    } else {
        store_fields_of(best->record, &fields);
        store_snippet_make(&best->judge->pattern, &fields, &hit->snippet);
    }
    return true;
}

static struct store_position position_of(struct store_judge *judge,
                                         struct store_hit *hit)
{
    const uint64_t dating_lsn = store_sieve_pass(&judge->sieve, hit);
    struct best best = {.judge = judge};
    struct store_fields fields;

    if (dating_lsn == 0) {
        return NO_HIT;
    }
    store_fields_of(&hit->chain->item.row->record, &fields);
    bool fits = !store_pattern_rejects(&judge->pattern, &fields);
    if (fits && judge->pattern.wanted_count > 0) {
        find_words(&best, hit->chain);
        fits = take(&best, hit);
    }
    if (fits && judge->address[0] != '\0') {
        best = (struct best){.judge = judge};
        find_address(&best, hit->chain);
        fits = take(&best, hit);
    }
    if (!fits || judge->sort == STORE_SORT_BEST) {
        return fits ? best.position : NO_HIT;
    }
    if (judge->sort == STORE_SORT_NEWEST) {
        return (struct store_position){hit->published_s, dating_lsn};
    }
    return (struct store_position){
        judge->sort == STORE_SORT_SPREAD ? hit->spread : 0,
        hit->chain->item.row->lsn};
}

/* A claim with a better wording stands back, if that one is a hit too. */
static bool yields_to_joined(struct store_judge *judge,
                             const struct store_chain *chain,
                             struct store_position position)
{
    bool yields = false;

    for (size_t i = 0; i < chain->joined_count && !yields; i++) {
        struct store_hit other = {
            .chain =
                store_sieve_chain(&judge->sieve, chain->joined[i].item.row)};
        const struct store_position its = position_of(judge, &other);

        if (its.tie != 0 && other.chain != NULL) {
            yields = other.chain->is_replaced != chain->is_replaced
                         ? chain->is_replaced
                         : store_position_compare(&its, &position) > 0;
        }
        store_hit_clear(&other);
    }
    return yields;
}

static bool matches(struct store_pattern *pattern,
                    const struct store_fields *fields)
{
    return store_pattern_match(pattern, fields) != STORE_MATCH_NONE &&
           !store_pattern_rejects(pattern, fields);
}

static bool take_page(struct store_judge *judge,
                      const struct store_row *capture, struct store_hit *hit)
{
    struct store_catalog *catalog = judge->sieve.catalog;
    struct store_fields fields = {.rank = STORE_RANK_PAGE, .count = 1};
    struct assay_buffer text;
    bool fits = store_catalog_found(
        catalog, store_fields_page(catalog->ledger, &capture->record, &text));

    fields.list[0] =
        (struct store_field_text){STORE_FIELD_PAGE, assay_buffer_bytes(&text)};
    fits = fits && matches(&judge->pattern, &fields);
    if (fits) {
        store_snippet_make(&judge->pattern, &fields, &hit->snippet);
        assay_buffer_add(&hit->passage, hit->snippet.text);
        hit->snippet.text = assay_buffer_bytes(&hit->passage);
        (void)store_sql_ok(&catalog->sql, assay_buffer_err(&hit->passage));
    }
    assay_buffer_clear(&text);
    return fits;
}

/* A page passes by its own team and date, or through a claim that quotes it. */
static bool passes_as_page(struct store_judge *judge,
                           const struct store_item *capture, uint64_t date_s)
{
    struct store_sieve *sieve = &judge->sieve;
    struct assay_buffer lsns = {0};
    struct store_row row;
    bool passes = false;

    if (sieve->query->standings == 0 &&
        sieve->facet_count == (sieve->query->team != NULL ? 1 : 0)) {
        return store_sieve_has_team(sieve, capture) &&
               store_sieve_has_date(sieve, date_s);
    }
    store_judge_quoting(judge, &capture->id, &lsns);
    const uint64_t *list = store_array_items(&lsns);
    for (size_t i = 0; i < lsns.len / sizeof(*list) && !passes &&
                       store_sieve_row(sieve, list[i], &row);
         i++) {
        struct store_hit hit = {.chain = store_sieve_chain(sieve, &row)};

        passes = store_sieve_pass(sieve, &hit) != 0;
        store_hit_clear(&hit);
    }
    assay_buffer_clear_for(&lsns, &judge->pattern.scratch);
    return passes;
}

int store_position_compare(const void *a, const void *b)
{
    const struct store_position *left = a;
    const struct store_position *right = b;

    return left->key != right->key ? store_array_order(left->key, right->key)
                                   : store_array_order(left->tie, right->tie);
}

struct store_position store_judge_claim(struct store_judge *judge,
                                        const struct store_row *claim,
                                        struct store_hit *hit)
{
    hit->chain = store_sieve_chain(&judge->sieve, claim);
    const struct store_position position = position_of(judge, hit);

    return position.tie != 0 && judge->sieve.query->is_joined_once &&
                   yields_to_joined(judge, hit->chain, position)
               ? NO_HIT
               : position;
}

struct store_position store_judge_capture(struct store_judge *judge,
                                          struct store_row *capture,
                                          bool by_text, struct store_hit *hit)
{
    struct store_sieve *sieve = &judge->sieve;
    struct best best = {.judge = judge};
    struct store_item item;

    hit->record = capture->record.id;
    hit->record_kind = ASSAY_KIND_CAPTURE;
    hit->published_s = capture->record.payload.time_s;
    if (!sieve->query->with_pages ||
        !store_sql_ok(&sieve->catalog->sql,
                      store_item_fill(sieve->view, capture, false, &item)) ||
        !store_sieve_reads(sieve, &item) ||
        assay_capture_read(capture->record.body, &hit->page, NULL) !=
            ASSAY_OK ||
        !passes_as_page(judge, &item, hit->published_s)) {
        return NO_HIT;
    }
    if (judge->address[0] != '\0') {
        try_address(&best, &item, STORE_FIELD_SOURCE, hit->page.url);
        return take(&best, hit) ? (struct store_position){0, capture->lsn}
                                : NO_HIT;
    }
    try_words(&best, &item);
    if (take(&best, hit) || !by_text || !take_page(judge, capture, hit)) {
        return best.position;
    }
    return (struct store_position){
        STORE_MATCH_KEY(STORE_MATCH_RECORD, STORE_RANK_PAGE), capture->lsn};
}

bool store_judge_subject(struct store_judge *judge, struct store_row *row)
{
    if (row->record.payload.kind == ASSAY_KIND_CAPTURE) {
        return true;
    }
    for (int i = 0; row->record.payload.kind != ASSAY_KIND_CLAIM; i++) {
        const struct assay_id *on =
            assay_record_about(&row->record, ASSAY_REL_ON);

        if (on == NULL || i == STEPS_TO_CLAIM) {
            return false;
        }
        const struct assay_id id = *on;
        if (!store_catalog_found(
                judge->sieve.catalog,
                store_view_by_id(judge->sieve.view, &id, row))) {
            return false;
        }
    }
    return true;
}

void store_judge_quoting(struct store_judge *judge,
                         const struct assay_id *capture,
                         struct assay_buffer *lsns)
{
    struct store_row row;

    for (uint64_t kind = ASSAY_KIND_CLAIM; kind <= ASSAY_KIND_SOURCE; kind++) {
        uint64_t cursor = 0;

        while (store_catalog_found(
            judge->sieve.catalog,
            store_refs_next(judge->sieve.view, capture, kind, &cursor, &row))) {
            if (store_judge_subject(judge, &row)) {
                STORE_ARRAY_ADD(lsns, row.lsn);
            }
        }
    }
}
