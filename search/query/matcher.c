/* SPDX-License-Identifier: Apache-2.0 */
#include "matcher.h"

#include "../index/pictures.h"
#include "formats/input/reasons.h"
#include "snippet.h"
#include "store/chain/original.h"
#include "store/chain/wordings.h"
#include "store/damaged.h"
#include "store/presented/read.h"
#include "store/refs.h"
#include "system/array.h"

/* A reply is on a verdict, which is on a claim. */
#define STEPS_TO_CLAIM 2

/* Stemming so much text costs about as much as reading a row. */
#define STEMMED_BYTES 16

#define NO_HIT ((struct search_position){0, 0})

/* The best match in a chain so far. */
struct best {
    struct search_matcher *matcher;
    struct search_position position;
    const struct assay_record *record;
    struct search_field_text address;
    bool is_in_thread;
};

static void try_fields(struct best *best, const struct store_item *item,
                       const struct search_fields *fields)
{
    struct search_pattern *pattern = &best->matcher->pattern;

    if (!search_filter_reads(&best->matcher->filter, item)) {
        return;
    }
    const enum search_match_level match = search_pattern_match(pattern, fields);
    const struct search_position position = {
        SEARCH_MATCH_KEY(match, fields->rank), item->row->lsn};
    if (match != SEARCH_MATCH_NONE &&
        search_position_compare(&position, &best->position) > 0 &&
        !search_pattern_rejects(pattern, fields)) {
        best->position = position;
        best->record = &item->row->record;
    }
}

static void try_words(struct best *best, const struct store_item *item)
{
    struct search_fields fields;

    search_fields_of(&item->row->record, &fields);
    try_fields(best, item, &fields);
}

static void try_replies(struct best *best, const struct store_replies *replies)
{
    for (size_t i = 0; i < replies->count; i++) {
        try_words(best, &replies->list[i].item);
    }
}

/* A chain also has cited sources of other claims, and links from them. */
static bool reads_on(const struct best *best, const struct store_item *item,
                     const struct store_check *check)
{
    return search_filter_reads(&best->matcher->filter, item) &&
           assay_record_is_on(&item->row->record, &check->item->id);
}

static void find_in_evidence(struct best *best, const struct store_check *check)
{
    for (size_t i = 0; i < check->statements->verdict_count; i++) {
        const struct store_verdict *verdict = &check->statements->verdicts[i];

        if (search_filter_reads_verdict(&best->matcher->filter, verdict)) {
            /* A snippet would print what the original has corrected. */
            if (!store_original_outdates(verdict->original)) {
                try_words(best, &verdict->item);
            }
            try_replies(best, &verdict->endorsements);
        }
        try_replies(best, &verdict->challenges);
    }
    for (size_t i = 0; i < check->statements->source_count; i++) {
        if (reads_on(best, &check->statements->sources[i].item, check)) {
            try_words(best, &check->statements->sources[i].item);
            try_replies(best, &check->statements->sources[i].challenges);
        }
    }
    for (size_t i = 0; i < check->link_count; i++) {
        if (reads_on(best, &check->links[i].item, check)) {
            try_words(best, &check->links[i].item);
        }
    }
    try_replies(best, &check->statements->challenges);
}

static void try_address(struct best *best, const struct store_item *item,
                        enum search_field field, struct assay_bytes url)
{
    char key[SEARCH_ADDRESS_KEY_SIZE];

    if (url.len == 0 || SEARCH_ADDRESS_KEY(field) <= best->position.key) {
        return;
    }
    search_address_key(url, key);
    if (strcmp(key, best->matcher->address) == 0) {
        best->position.key = SEARCH_ADDRESS_KEY(field);
        best->record = &item->row->record;
        best->address = (struct search_field_text){field, url};
        best->is_in_thread = false;
    }
}

static bool is_asked_thread(const struct search_matcher *matcher,
                            struct assay_bytes url)
{
    char key[SEARCH_ADDRESS_KEY_SIZE];

    return url.len > 0 && search_address_thread_key(url, key) &&
           strcmp(key, matcher->address) == 0;
}

/* Many permalinks don't tell their thread, but its saved copy does. */
static bool is_post_of_asked(struct search_matcher *matcher,
                             const struct store_item *post)
{
    const struct assay_id *id =
        assay_record_about(&post->row->record, ASSAY_REL_POST_OF);
    char key[SEARCH_ADDRESS_KEY_SIZE];
    struct assay_capture thread;
    struct store_item item;
    struct store_row row;

    if (id == NULL ||
        store_item_find(matcher->filter.view, id, &row, &item) != ASSAY_OK ||
        row.record.payload.kind != ASSAY_KIND_CAPTURE ||
        !search_filter_reads(&matcher->filter, &item) ||
        assay_capture_read(row.record.body, &thread, NULL) != ASSAY_OK ||
        thread.url.len == 0) {
        return false;
    }
    search_address_key(thread.url, key);
    return strcmp(key, matcher->address) == 0;
}

static void try_place(struct best *best, const struct store_item *item,
                      enum search_field field, const struct store_place *place)
{
    bool is_in_thread = is_asked_thread(best->matcher, place->place.url);

    try_address(best, item, field, place->place.url);
    if (place->capture != NULL &&
        search_filter_reads(&best->matcher->filter, place->capture)) {
        try_address(best, item, field, place->about.url);
        is_in_thread = is_in_thread ||
                       is_asked_thread(best->matcher, place->about.url) ||
                       is_post_of_asked(best->matcher, place->capture);
    }
    /* The checks of a thread's posts come after those of the address itself. */
    if (is_in_thread && best->position.key == 0) {
        best->position.key = SEARCH_ADDRESS_KEY(SEARCH_FIELD_SOURCE);
        best->record = &item->row->record;
        best->address =
            (struct search_field_text){field, store_place_url(place)};
        best->is_in_thread = true;
    }
}

static void find_place(struct best *best, const struct store_check *check)
{
    if (search_address_is(check->claim->text)) {
        try_address(best, check->item, SEARCH_FIELD_APPEARANCE,
                    check->claim->text);
    }
    for (size_t i = 0; i < check->statements->place_count; i++) {
        try_place(best, check->item, SEARCH_FIELD_APPEARANCE,
                  &check->statements->places[i]);
    }
}

/* Notes the check if its wording of today lacks an earlier one's address. A
 * chain for a list doesn't have the places of all wordings. */
static bool note_replaced(struct search_matcher *matcher,
                          const struct store_check *check)
{
    const struct store_statement *shown = check->leads_to;
    struct best later = {.matcher = matcher};

    if (!check->statements->is_replaced || check->item->is_blacked_out ||
        shown == check->statements || shown->item->body != STORE_BODY_HELD) {
        return false;
    }
    struct store_check *today = NULL;

    if (search_sql_ok(&matcher->filter.index->sql,
                      search_filter_walk(&matcher->filter, &shown->item->id, 0,
                                         &today)) &&
        today != NULL) {
        find_place(&later, today);
    }
    const bool is_replaced = today != NULL && later.record == NULL;

    if (is_replaced) {
        search_replaced_add(matcher->replaced, &shown->item->id);
    }
    store_check_free(today);
    return is_replaced;
}

static void find_address(struct best *best, const struct store_check *check)
{
    find_place(best, check);
    if (best->record != NULL && note_replaced(best->matcher, check)) {
        *best = (struct best){.matcher = best->matcher};
    }
    for (size_t i = 0; i < check->statements->verdict_count; i++) {
        const struct store_verdict *verdict = &check->statements->verdicts[i];

        /* The article of a superseded verdict leads to its correction. */
        if (search_filter_reads(&best->matcher->filter, &verdict->item)) {
            try_address(best, &verdict->item, SEARCH_FIELD_REVIEW,
                        verdict->verdict.review_url);
        }
    }
    for (size_t i = 0; i < check->statements->source_count; i++) {
        const struct store_source *source = &check->statements->sources[i];

        if (reads_on(best, &source->item, check)) {
            try_place(best, &source->item,
                      source->source.check.desk.len > 0 ? SEARCH_FIELD_REVIEW
                                                        : SEARCH_FIELD_SOURCE,
                      &source->place);
        }
    }
    best->position.tie = check->item->row->lsn;
}

/* A snippet has the reasons without the marks of CommonMark. */
static void take_marks_out(const struct assay_record *record,
                           struct search_fields *fields,
                           struct assay_buffer *words)
{
    struct assay_verdict verdict;

    if (record->payload.kind != ASSAY_KIND_VERDICT ||
        assay_verdict_read(record->body, &verdict, NULL) != ASSAY_OK) {
        return;
    }
    words->len = 0;
    fmt_reasons_words(&verdict, words);
    for (size_t i = 0; i < fields->count && words->len > 0; i++) {
        if (fields->list[i].text.data == verdict.rationale.data) {
            fields->list[i].text = assay_buffer_bytes(words);
        }
    }
}

/* Puts a match into a hit; false if there is none. */
static bool take(const struct best *best, struct search_hit *hit)
{
    struct search_fields fields;

    if (best->record == NULL) {
        return false;
    }
    hit->record = best->record->id;
    hit->is_in_thread = best->is_in_thread;
    if (best->address.field != SEARCH_FIELD_NONE) {
        hit->snippet = (struct search_snippet){.field = best->address.field,
                                               .text = best->address.text};
    } else {
        search_fields_of(best->record, &fields);
        take_marks_out(best->record, &fields, &hit->passage);
        search_snippet_make(&best->matcher->pattern, &fields, &hit->snippet);
        /* The words may be in the address of a link. */
        if (hit->snippet.mark_count == 0) {
            search_fields_of(best->record, &fields);
            search_snippet_make(&best->matcher->pattern, &fields,
                                &hit->snippet);
        }
    }
    return true;
}

/* Other forms count only in the claim itself, whose language is known. */
static bool take_loose(struct best *best, const struct search_fields *fields,
                       struct search_hit *hit)
{
    struct search_matcher *matcher = best->matcher;
    const struct store_item *claim = hit->check->item;
    enum search_looseness looseness = SEARCH_LOOSE_FORM;

    matcher->filter.work += claim->row->record.body.len / STEMMED_BYTES;
    if (matcher->filter.query->is_exact ||
        !search_filter_reads(&matcher->filter, claim) ||
        !search_loose_match(&matcher->loose, matcher->filter.index, fields,
                            &looseness, &hit->snippet)) {
        return false;
    }
    hit->record = claim->row->record.id;
    best->position = (struct search_position){
        (uint64_t)looseness + fields->rank, claim->row->lsn};
    return true;
}

/* The fields are the claim's. */
static bool take_words(struct best *best, const struct search_fields *fields,
                       struct search_hit *hit)
{
    try_fields(best, hit->check->item, fields);
    if (best->record != NULL) {
        hit->record = best->record->id;
        search_snippet_make(&best->matcher->pattern, fields, &hit->snippet);
        return true;
    }
    find_in_evidence(best, hit->check);
    return take(best, hit) || take_loose(best, fields, hit);
}

static struct search_position position_of(struct search_matcher *matcher,
                                          struct search_hit *hit)
{
    const uint64_t dating_lsn = search_filter_pass(&matcher->filter, hit);
    struct best best = {.matcher = matcher};
    struct search_fields fields;

    if (dating_lsn == 0) {
        return NO_HIT;
    }
    search_fields_of(&hit->check->item->row->record, &fields);
    bool fits = !search_pattern_rejects(&matcher->pattern, &fields);
    if (fits && matcher->pattern.wanted_count > 0) {
        fits = take_words(&best, &fields, hit);
    }
    if (fits && matcher->address[0] != '\0') {
        best = (struct best){.matcher = matcher};
        find_address(&best, hit->check);
        fits = take(&best, hit);
    }
    if (!fits || matcher->sort == SEARCH_SORT_BEST) {
        return fits ? best.position : NO_HIT;
    }
    if (matcher->sort == SEARCH_SORT_NEWEST) {
        return (struct search_position){hit->published_s, dating_lsn};
    }
    return (struct search_position){
        matcher->sort == SEARCH_SORT_SPREAD ? hit->spread : 0,
        hit->check->item->row->lsn};
}

/* Of joined claims, a team's list has that team's check. Then comes the desk's
 * own check, the claim for which a rating was given, the wording that is shown,
 * and the one that the desk has rated. */
static int rank_of(const struct search_filter *filter,
                   const struct store_check *check)
{
    const struct store_statement *own = check->statements;
    const bool is_rated = check->lead != NULL && check->lead->on->is_wording;
    const int checked = filter->query->team != NULL ? 16 : 4;

    return (own->is_checked ? checked : 0) + (check->is_own ? 8 : 0) +
           (own->shown == own ? 2 : 0) + (is_rated ? 1 : 0);
}

static bool has_verdict_of_desk(const struct store_check *check,
                                const struct store_statement *claim)
{
    for (size_t i = 0; i < check->statement_count; i++) {
        if (check->statements[i].was_rated &&
            check->statements[i].newest == claim->newest) {
            return true;
        }
    }
    return false;
}

/* Whether a hit goes before a joined claim, as its own check can tell. */
static bool goes_before(const struct store_check *hit,
                        const struct store_statement *joined)
{
    if (hit->statements->shown != hit->statements) {
        return false;
    }
    if (hit->is_own && !joined->is_own) {
        return !has_verdict_of_desk(hit, joined);
    }
    return joined->shown != joined && (hit->is_own || joined->is_wording);
}

static bool rules_out(const struct search_matcher *matcher,
                      const struct store_check *check, bool is_hit,
                      const struct store_statement *joined)
{
    const struct search_query *query = matcher->filter.query;

    if (joined->is_wording &&
        (!search_filter_has_standing(&matcher->filter, check) ||
         (query->is_corrected && joined->is_replaced &&
          joined->shown != joined))) {
        return !check->has_too_many_joined;
    }
    return is_hit && query->is_joined_once && goes_before(check, joined);
}

/* Notes the joined claims that can't be hits, so that they need not be read. */
static void judge_joined(struct search_matcher *matcher,
                         const struct store_check *check, bool is_hit)
{
    for (size_t i = 1; check != NULL && i < check->statement_count; i++) {
        const uint64_t lsn = check->statements[i].item->row->lsn;

        if (rules_out(matcher, check, is_hit, &check->statements[i])) {
            *SEARCH_CLAIM_ENTRY(matcher->judged, lsn) =
                (struct search_judged){.lsn = lsn};
        }
    }
}

/* Another desk's link must not fold two of a desk's checks into one. */
static bool yields_to(struct search_matcher *matcher,
                      const struct store_check *check,
                      struct search_position position,
                      const struct store_statement *joined)
{
    if (joined == check->statements || goes_before(check, joined) ||
        (check->is_own && !joined->is_own)) {
        return false;
    }
    struct search_hit other = {
        .check = search_filter_check(&matcher->filter, joined->item->row)};
    const struct search_position its = position_of(matcher, &other);
    bool yields = its.tie != 0 && other.check != NULL;

    judge_joined(matcher, other.check, yields);
    if (yields) {
        const int lead = rank_of(&matcher->filter, other.check) -
                         rank_of(&matcher->filter, check);

        yields =
            lead != 0 ? lead > 0 : search_position_compare(&its, &position) > 0;
    }
    search_hit_clear(&other);
    return yields;
}

/* Each try costs a check, so the likely ones come first. */
static bool yields_to_joined(struct search_matcher *matcher,
                             const struct store_check *check,
                             struct search_position position)
{
    bool yields =
        yields_to(matcher, check, position, check->statements->shown) ||
        (check->lead != NULL &&
         yields_to(matcher, check, position, check->lead->on->shown));

    for (size_t i = 1; i < check->statement_count && !yields; i++) {
        yields = yields_to(matcher, check, position, &check->statements[i]);
    }
    return yields;
}

static bool matches(struct search_pattern *pattern,
                    const struct search_fields *fields)
{
    return search_pattern_match(pattern, fields) != SEARCH_MATCH_NONE &&
           !search_pattern_rejects(pattern, fields);
}

static bool take_page(struct search_matcher *matcher,
                      const struct store_row *capture, struct search_hit *hit)
{
    struct search_index *index = matcher->filter.index;
    struct search_fields fields = {.rank = SEARCH_RANK_PAGE, .count = 1};
    struct assay_buffer text = {0};
    struct assay_capture about;
    bool fits = true;

    if (search_fields_picture(&capture->record, &about)) {
        search_pictures_text(index, capture->lsn, about.sha256, &text);
    } else {
        fits = search_index_found(
            index, search_fields_page(index->ledger, &capture->record, &text));
    }
    fields.list[0] = (struct search_field_text){SEARCH_FIELD_PAGE,
                                                assay_buffer_bytes(&text)};
    fits = fits && matches(&matcher->pattern, &fields);
    if (fits) {
        search_snippet_make(&matcher->pattern, &fields, &hit->snippet);
        assay_buffer_add(&hit->passage, hit->snippet.text);
        hit->snippet.text = assay_buffer_bytes(&hit->passage);
        (void)search_sql_ok(&index->sql, assay_buffer_err(&hit->passage));
    }
    assay_buffer_clear(&text);
    return fits;
}

/* A page passes by its own team and date, or through a claim that quotes it. */
static bool passes_as_page(struct search_matcher *matcher,
                           const struct store_item *capture, uint64_t date_s)
{
    struct search_filter *filter = &matcher->filter;
    struct assay_buffer lsns = {0};
    struct store_row row;
    bool passes = false;

    if (filter->query->standings == 0 &&
        filter->facet_count == (filter->query->team != NULL ? 1 : 0)) {
        return search_filter_has_team(filter, capture) &&
               search_filter_has_date(filter, date_s);
    }
    search_matcher_quoting(matcher, &capture->id, &lsns);
    const uint64_t *list = system_array_items(&lsns);
    for (size_t i = 0; i < lsns.len / sizeof(*list) && !passes &&
                       search_filter_row(filter, list[i], &row);
         i++) {
        struct search_hit hit = {.check = search_filter_check(filter, &row)};

        passes = search_filter_pass(filter, &hit) != 0;
        search_hit_clear(&hit);
    }
    assay_buffer_clear_for(&lsns, &matcher->pattern.scratch);
    return passes;
}

int search_position_compare(const void *a, const void *b)
{
    const struct search_position *left = a;
    const struct search_position *right = b;

    return left->key != right->key ? system_array_order(left->key, right->key)
                                   : system_array_order(left->tie, right->tie);
}

static bool is_check_once(const struct search_query *query)
{
    return query->is_check_once || !query->with_withdrawn;
}

/* Only a search for its words or address finds a wording that was replaced. */
static bool is_old_wording(const struct search_matcher *matcher,
                           const struct store_check *check)
{
    const struct search_query *query = matcher->filter.query;

    return (query->is_joined_once || query->is_corrected ||
            is_check_once(query)) &&
           matcher->pattern.wanted_count == 0 && matcher->address[0] == '\0' &&
           (check->state == STORE_STATE_REPLACED || check->is_left_behind);
}

bool search_matcher_has_words(struct search_matcher *matcher,
                              const struct store_row *claim)
{
    struct search_fields fields;

    search_fields_of(&claim->record, &fields);
    return search_pattern_match(&matcher->pattern, &fields) !=
           SEARCH_MATCH_NONE;
}

static struct store_check *check_of(struct search_matcher *matcher,
                                    const struct store_row *claim)
{
    if (matcher->pattern.wanted_count > 0 && matcher->address[0] == '\0' &&
        search_matcher_has_words(matcher, claim)) {
        return search_filter_brief_check(&matcher->filter, claim);
    }
    return search_filter_check(&matcher->filter, claim);
}

/* Whether a later wording has the same words or another speaker. A hit of this
 * one would then pass for a second check, or name the wrong person. */
static bool is_restated(const struct store_check *check)
{
    const struct store_statement *shown = check->leads_to;

    return check->statements->is_replaced && shown != check->statements &&
           shown->claim->text.len > 0 &&
           (check->state != STORE_STATE_REPLACED ||
            !assay_bytes_equal(check->claim->speaker, shown->claim->speaker));
}

/* What is found only through such a wording is a hit of the one that is shown,
 * unless it was found by the speaker whom the desk has corrected. */
static bool lead_on(struct search_matcher *matcher, struct search_hit *hit)
{
    const struct store_check *check = hit->check;
    const struct store_row *shown = check->leads_to->item->row;

    if (matcher->address[0] == '\0' &&
        assay_id_equal(&hit->record, &check->item->id)) {
        if (hit->snippet.field != SEARCH_FIELD_CLAIM) {
            return false;
        }
        hit->record = shown->record.id;
        hit->snippet = (struct search_snippet){.field = SEARCH_FIELD_NONE};
    }
    struct search_hit later = {
        .check = search_filter_check(&matcher->filter, shown)};
    const bool passes = search_filter_pass(&matcher->filter, &later) != 0;

    store_check_free(hit->check);
    hit->check = later.check;
    return passes;
}

/* A check has one entry, even where each joined claim has its own. */
static bool gives_way(struct search_matcher *matcher,
                      const struct store_check *check,
                      struct search_position position)
{
    if (matcher->filter.query->is_joined_once) {
        return yields_to_joined(matcher, check, position);
    }
    if (check->leads_to == check->statements ||
        !(is_check_once(matcher->filter.query) || is_restated(check))) {
        return false;
    }
    bool does = yields_to(matcher, check, position, check->leads_to);

    for (size_t i = 1; !does && i < check->statement_count; i++) {
        does = check->statements[i].is_wording &&
               yields_to(matcher, check, position, &check->statements[i]);
    }
    return does;
}

struct search_position search_matcher_claim(struct search_matcher *matcher,
                                            const struct store_row *claim,
                                            struct search_hit *hit)
{
    hit->check = check_of(matcher, claim);
    const struct search_position position = position_of(matcher, hit);

    judge_joined(matcher, hit->check, position.tie != 0);
    if (position.tie == 0 || is_old_wording(matcher, hit->check)) {
        return NO_HIT;
    }
    if (gives_way(matcher, hit->check, position)) {
        return NO_HIT;
    }
    return !is_restated(hit->check) || lead_on(matcher, hit) ? position
                                                             : NO_HIT;
}

struct search_position search_matcher_capture(struct search_matcher *matcher,
                                              struct store_row *capture,
                                              bool by_text,
                                              struct search_hit *hit)
{
    struct search_filter *filter = &matcher->filter;
    struct best best = {.matcher = matcher};
    struct store_item item;

    hit->record = capture->record.id;
    hit->published_s = capture->record.payload.time_s;
    if (!filter->query->with_pages ||
        !search_sql_ok(&filter->index->sql,
                       store_item_fill(filter->view, capture, false, &item)) ||
        !search_filter_reads(filter, &item) ||
        assay_capture_read(capture->record.body, &hit->page, NULL) !=
            ASSAY_OK ||
        !passes_as_page(matcher, &item, hit->published_s)) {
        return NO_HIT;
    }
    if (matcher->address[0] != '\0') {
        try_address(&best, &item, SEARCH_FIELD_SOURCE, hit->page.url);
        return take(&best, hit) ? (struct search_position){0, capture->lsn}
                                : NO_HIT;
    }
    try_words(&best, &item);
    if (take(&best, hit) || !by_text || !take_page(matcher, capture, hit)) {
        return best.position;
    }
    return (struct search_position){
        SEARCH_MATCH_KEY(SEARCH_MATCH_RECORD, SEARCH_RANK_PAGE), capture->lsn};
}

static bool move_to_subject(struct search_matcher *matcher,
                            struct store_row *row)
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
        if (!search_index_found(
                matcher->filter.index,
                store_view_by_id(matcher->filter.view, &id, row))) {
            return false;
        }
    }
    return true;
}

bool search_matcher_subject(struct search_matcher *matcher,
                            struct store_row *row)
{
    struct store_fence fence = store_fence_begin(matcher->filter.view);
    const bool has_subject = move_to_subject(matcher, row);

    return store_fence_end(&fence, ASSAY_OK) == ASSAY_OK && has_subject;
}

static void add_quoting(struct search_matcher *matcher,
                        const struct assay_id *capture,
                        struct assay_buffer *lsns)
{
    struct store_row row;

    for (uint64_t kind = ASSAY_KIND_CLAIM; kind <= ASSAY_KIND_SOURCE; kind++) {
        uint64_t cursor = 0;

        while (search_index_found(matcher->filter.index,
                                  store_refs_next(matcher->filter.view, capture,
                                                  kind, &cursor, &row))) {
            if (search_matcher_subject(matcher, &row)) {
                SYSTEM_ARRAY_ADD(lsns, row.lsn);
            }
        }
    }
}

void search_matcher_quoting(struct search_matcher *matcher,
                            const struct assay_id *capture,
                            struct assay_buffer *lsns)
{
    struct store_row post;
    uint64_t lsn = 0;

    add_quoting(matcher, capture, lsns);
    while (
        matcher->address[0] != '\0' &&
        search_index_found(matcher->filter.index,
                           store_refs_next(matcher->filter.view, capture,
                                           ASSAY_KIND_CAPTURE, &lsn, &post))) {
        if (assay_record_names(&post.record, ASSAY_REL_POST_OF, capture)) {
            add_quoting(matcher, &post.record.id, lsns);
        }
    }
}
