/* SPDX-License-Identifier: Apache-2.0 */
#include "filters.h"

#include "../html/layout.h"
#include "search/query/pattern.h"
#include "search/similar/keywords.h"
#include "search/words/url_terms.h"

static const char *const names[] = {"q",       "url",  "team",   "topic",
                                    "speaker", "lang", "rating", "standing",
                                    "since",   "until"};

#define NAME_COUNT (sizeof(names) / sizeof(names[0]))

static bool is_filter(const char *name)
{
    for (size_t i = 0; i < NAME_COUNT; i++) {
        if (strcmp(name, names[i]) == 0) {
            return true;
        }
    }
    return false;
}

static void refuse_repeats(struct web_call *call)
{
    const struct web_pairs query = call->request->query;

    for (size_t i = 0; i < query.count; i++) {
        const char *name = query.list[i].name;

        if (is_filter(name) &&
            web_pairs_get((struct web_pairs){query.list, i}, name) != NULL) {
            web_call_refuse(call, name, "can be given only once");
        }
    }
}

static void read_choices(struct web_call *call, struct search_query *query)
{
    const struct assay_bytes rating = web_call_text(call, "rating");
    const struct assay_bytes standing = web_call_text(call, "standing");

    query->rating = assay_rating_by_name(rating);
    if (rating.len > 0 && query->rating == 0) {
        web_call_refuse(
            call, "rating",
            "must be one of Assay's ratings, such as false or mostly-true");
    }
    query->standings = search_standings_by_name(standing);
    if (standing.len > 0 && query->standings == 0) {
        web_call_refuse(
            call, "standing",
            "must be checked, none, single, agreed, close or contested");
    }
}

/* --- Checks that a search finds no longer */

struct past {
    const struct search_query *query;
    struct search_pattern pattern;
    struct assay_bytes url;
    bool has_words;
    bool has_url;
    bool has_verdict;
    size_t verdict_count;
};

static void look_at_url(struct past *past, struct assay_bytes url)
{
    char wanted[SEARCH_ADDRESS_KEY_SIZE];
    char key[SEARCH_ADDRESS_KEY_SIZE];

    if (past->has_url || url.len == 0) {
        return;
    }
    search_address_key(past->url, wanted);
    search_address_key(url, key);
    past->has_url = strcmp(key, wanted) == 0;
    if (!past->has_url && search_address_thread_key(url, key)) {
        past->has_url = strcmp(key, wanted) == 0;
    }
}

static void look_at_record(struct past *past, const struct store_item *item)
{
    struct search_fields fields;

    if (item == NULL || item->row == NULL ||
        (past->has_words && past->has_url)) {
        return;
    }
    search_fields_of(&item->row->record, &fields);
    past->has_words =
        past->has_words ||
        search_pattern_match(&past->pattern, &fields) != SEARCH_MATCH_NONE;
    for (size_t i = 0; i < fields.count; i++) {
        if (SEARCH_FIELD_IS_ADDRESS(fields.list[i].field)) {
            look_at_url(past, fields.list[i].text);
        }
    }
}

/* A verdict whose words are gone may have had any rating. */
static void look_at_verdict(struct past *past, const struct store_statement *on,
                            const struct store_item *verdict)
{
    const enum assay_rating rating =
        verdict->rating != 0 ? verdict->rating : past->query->rating;

    past->has_verdict |=
        search_query_admits(past->query, on->claim, verdict, rating);
    past->verdict_count++;
    look_at_record(past, verdict);
}

static enum assay_err look_at_statement(struct past *past,
                                        const struct store_statement *on)
{
    struct search_keywords keywords = {.count = 0};
    struct search_fields fields;

    search_fields_of(&on->item->row->record, &fields);
    if (search_pattern_rejects(&past->pattern, &fields)) {
        return ASSAY_OK;
    }
    look_at_record(past, on->item);
    for (size_t i = 0; i < on->place_count; i++) {
        look_at_url(past, on->places[i].about.url);
    }
    for (size_t i = 0; i < on->source_count; i++) {
        look_at_record(past, &on->sources[i].item);
        look_at_url(past, on->sources[i].place.about.url);
    }
    for (size_t i = 0; i < on->verdict_count; i++) {
        look_at_verdict(past, on, &on->verdicts[i].item);
    }
    if (on->verdict_count == 0 &&
        (on->has_retracted || on->item->is_retracted)) {
        /* The claim stands in for verdicts that the room no longer lists. */
        look_at_verdict(past, on, on->item);
    }
    if (past->has_words) {
        return ASSAY_OK;
    }
    const enum assay_err err = search_keywords_count(
        past->query->words, &on->item->row->record, &keywords);

    past->has_words = keywords.count > 0 && keywords.found == keywords.count;
    return err;
}

static bool could_have_stood(const struct past *past)
{
    const unsigned of_one = SEARCH_STANDING_BIT(ASSAY_STANDING_NONE) |
                            SEARCH_STANDING_BIT(ASSAY_STANDING_SINGLE);
    const unsigned standings = past->query->standings;

    return standings == 0 || (standings & of_one) != 0 ||
           past->verdict_count > 1;
}

struct search_query web_filters_read(struct web_call *call,
                                     struct assay_id *team)
{
    const struct assay_bytes team_text = web_call_text(call, "team");
    struct search_query query = {
        .words = web_call_text(call, "q"),
        .url = web_call_text(call, "url"),
        .team = team_text.len > 0 ? team : NULL,
        .topic = web_call_text(call, "topic"),
        .speaker = web_call_text(call, "speaker"),
        .lang = web_call_text(call, "lang"),
        .since_s = web_call_time(call, "since"),
        .until_s = web_call_time(call, "until"),
    };

    refuse_repeats(call);
    if (query.team != NULL &&
        web_call_id(call, team_text, ASSAY_ID_TEAM, team) != ASSAY_OK) {
        web_call_refuse(call, "team",
                        "must be a team's whole id, or the short id of one "
                        "that the room shows");
    }
    read_choices(call, &query);
    return query;
}

void web_filters_write(const struct web_call *call, struct assay_buffer *out)
{
    struct web_html plain = {.out = out, .is_unescaped = true};
    struct web_pair given[NAME_COUNT];
    size_t count = 0;

    for (size_t i = 0; i < NAME_COUNT; i++) {
        const char *value = web_pairs_get(call->request->query, names[i]);

        if (value != NULL && value[0] != '\0') {
            given[count++] = (struct web_pair){names[i], value};
        }
    }
    web_html_query(&plain, (struct web_pairs){given, count});
}

enum assay_err web_filters_once_passed(const struct search_query *query,
                                       const struct store_check *whole,
                                       bool *has_passed_out)
{
    const bool is_address =
        query->url.len == 0 && search_address_is(query->words);
    struct past past = {.query = query,
                        .url = is_address ? query->words : query->url};

    /* Nobody can tell any more what an erased claim was about. */
    if (whole->item->body != STORE_BODY_HELD) {
        *has_passed_out = true;
        return ASSAY_OK;
    }
    enum assay_err err = search_pattern_read(
        &past.pattern, is_address ? ASSAY_BYTES_NONE : query->words, false);

    past.has_words = past.pattern.wanted_count == 0;
    past.has_url = past.url.len == 0;
    for (size_t i = 0; err == ASSAY_OK && i < whole->statement_count; i++) {
        err = look_at_statement(&past, &whole->statements[i]);
    }
    if (past.verdict_count == 0) {
        /* It may have had the rating of a claim that is no longer joined. */
        look_at_verdict(&past, whole->statements, whole->item);
    }
    if (err == ASSAY_OK) {
        err = assay_buffer_err(&past.pattern.scratch);
    }
    search_pattern_clear(&past.pattern);
    *has_passed_out = past.has_words && past.has_url && past.has_verdict &&
                      could_have_stood(&past);
    return err;
}
