/* SPDX-License-Identifier: Apache-2.0 */
#include "google_claim.h"

#include "../html/rater.h"
#include "formats/text/display.h"
#include "present/json/chain.h"
#include "protocol/date.h"
#include "store/chain/original.h"
#include "store/fact_check/date.h"
#include "store/presented/read.h"
#include "store/url/split.h"
#include "workflow/export/claimreview.h"

#include <strings.h>

/* The claim's page has the rest. */
#define REVIEWS_MAX 20

struct review {
    struct assay_bytes publisher;
    struct assay_bytes site;
    struct assay_bytes url;
    struct assay_bytes title;
    struct assay_bytes rating;
    struct assay_bytes lang;
    uint64_t time_s;
};

struct reviews {
    struct web_call *call;
    struct assay_bytes site;
    json_t *list;
};

/* Google leaves out the members that have no value. */
static void put_text(struct fmt_doc *doc, json_t *object, const char *name,
                     struct assay_bytes text)
{
    if (text.len > 0) {
        fmt_doc_put_text(doc, object, name, text);
    }
}

static void put_time(struct fmt_doc *doc, json_t *object, const char *name,
                     uint64_t time_s)
{
    char text[FMT_TIME_MAX];

    if (time_s != 0 && fmt_time_rfc3339(time_s, text)) {
        fmt_doc_put_word(doc, object, name, text);
    }
}

static bool is_at_site(struct assay_bytes host, struct assay_bytes site)
{
    if (site.len == 0 || host.len < site.len) {
        return site.len == 0;
    }
    const size_t at = host.len - site.len;

    return (at == 0 || host.data[at - 1] == '.') &&
           strncasecmp((const char *)host.data + at, (const char *)site.data,
                       site.len) == 0;
}

static void add_review(struct reviews *reviews, const struct review *review)
{
    struct fmt_doc *doc = &reviews->call->doc;

    if (!is_at_site(review->site, reviews->site) ||
        json_array_size(reviews->list) == REVIEWS_MAX) {
        return;
    }
    json_t *object = fmt_doc_object(doc);
    json_t *publisher = fmt_doc_object(doc);

    put_text(doc, publisher, "name", review->publisher);
    put_text(doc, publisher, "site", review->site);
    fmt_doc_put(doc, object, "publisher", publisher);
    put_text(doc, object, "url", review->url);
    put_text(doc, object, "title", review->title);
    put_time(doc, object, "reviewDate", review->time_s);
    put_text(doc, object, "textualRating", review->rating);
    put_text(doc, object, "languageCode", review->lang);
    fmt_doc_add(doc, reviews->list, object);
}

static struct assay_bytes text_of(const json_t *object, const char *name)
{
    return assay_bytes_of(json_string_value(json_object_get(object, name)));
}

static struct assay_bytes site_of(struct assay_bytes url)
{
    return url.len > 0 ? store_url_site(url) : ASSAY_BYTES_NONE;
}

/* From the verdict's ClaimReview, so that the two never differ. */
static enum assay_err add_verdict(struct reviews *reviews,
                                  const struct store_verdict *verdict)
{
    struct present_visit *visit = reviews->call->visit;
    const struct export_review_address address = {.room_url = visit->room->url};
    json_t *markup = NULL;
    const enum assay_err err =
        export_claimreview(visit->view, &verdict->item.id, &address, &markup);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    const struct review review = {
        .publisher =
            web_rater_label(visit, &verdict->item.validity.authority->team,
                            verdict->item.team_name),
        .site = site_of(text_of(markup, "url")),
        .url = text_of(markup, "url"),
        .title = store_words_of(verdict)->headline,
        .rating =
            text_of(json_object_get(markup, "reviewRating"), "alternateName"),
        .lang = text_of(markup, "inLanguage"),
        .time_s = store_date_of(&verdict->item).time_s};

    add_review(reviews, &review);
    json_decref(markup);
    return ASSAY_OK;
}

static void add_reported(struct reviews *reviews,
                         const struct store_source *reported)
{
    const struct assay_source *source = &reported->source;
    const struct store_date date = store_date_of(&reported->item);
    struct review review = {.publisher = source->check.desk,
                            .site = site_of(source->place.url),
                            .url = source->place.url,
                            .rating = source->check.word,
                            .time_s = date.stated.len > 0 ? date.time_s : 0};

    if (review.rating.len == 0 && source->check.rating != 0) {
        review.rating = assay_bytes_of(assay_rating_name(source->check.rating));
    }
    add_review(reviews, &review);
}

static const struct assay_id *origin_of(const struct store_item *verdict)
{
    return verdict->basis.is_repeat ? &verdict->basis.origin
                                    : &verdict->validity.authority->team;
}

/* A check that several desks repeat is listed once: as the room's own, or else
 * as that of the desk that has made it. */
static bool is_echo(const struct store_check *check,
                    const struct store_verdict *verdict)
{
    const struct store_item *item = &verdict->item;

    for (size_t i = 0;
         verdict != check->lead && check->applied.repeat_count > 0 &&
         i < check->current.count;
         i++) {
        const struct store_verdict *other = check->current.list[i];

        if (!assay_id_equal(&other->item.validity.authority->team,
                            &item->validity.authority->team) &&
            other->item.rating == item->rating &&
            assay_id_equal(origin_of(&other->item), origin_of(item)) &&
            (other == check->lead || !store_verdict_is_repeat(other))) {
            return true;
        }
    }
    return false;
}

/* The claim whose words and speaker go with a verdict; NULL to leave it out. */
static const struct store_statement *
statement_of(const struct reviews *reviews, const struct store_check *check,
             const struct store_verdict *verdict)
{
    const struct store_statement *on = verdict->on;

    if (!verdict->counts || verdict->is_unsettled) {
        return NULL;
    }
    if (verdict->is_beside && verdict->other_speaker == NULL) {
        return reviews->site.len == 0 && is_echo(check, verdict)
                   ? NULL
                   : check->statements;
    }
    /* Each of the desk's own checks is a hit by itself. */
    const bool is_listed = check->is_own && !on->is_own && on->was_rated;
    const bool is_misattributed =
        !assay_bytes_equal(on->claim->speaker, on->newest->claim->speaker);

    return (verdict->is_beside || verdict->is_related) && !is_listed &&
                   !is_misattributed && store_item_is_live(on->item)
               ? on
               : NULL;
}

/* Of the verdicts and reported checks on a claim, those that go with a
 * statement. */
static enum assay_err add_all(struct reviews *reviews,
                              const struct store_check *check,
                              const struct store_statement *on,
                              const struct store_statement *statement)
{
    const bool has_reported =
        on->shares_ratings &&
        (on->is_own ? check->statements : on) == statement;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < on->verdict_count; i++) {
        if (statement_of(reviews, check, &on->verdicts[i]) == statement) {
            err = add_verdict(reviews, &on->verdicts[i]);
        }
    }
    for (size_t i = 0; has_reported && i < on->source_count; i++) {
        if (on->sources[i].is_check) {
            add_reported(reviews, &on->sources[i]);
        }
    }
    return err;
}

enum assay_err web_google_claim(struct web_call *call,
                                const struct store_check *check,
                                const struct store_statement *statement,
                                struct assay_bytes site, json_t **claim_out)
{
    struct fmt_doc *doc = &call->doc;
    struct reviews reviews = {call, site, fmt_doc_list(doc)};
    enum assay_err err = ASSAY_OK;

    *claim_out = NULL;
    for (size_t i = 0; err == ASSAY_OK && i < check->statement_count; i++) {
        const struct store_statement *on = &check->statements[i];

        if (statement == check->statements || on == statement) {
            err = add_all(&reviews, check, on, statement);
        }
    }
    if (err != ASSAY_OK || json_array_size(reviews.list) == 0) {
        json_decref(reviews.list);
        return err;
    }
    json_t *claim = fmt_doc_object(doc);

    put_text(doc, claim, "text", statement->claim->text);
    put_text(doc, claim, "claimant", store_speaker_of(statement));
    if (statement->claim->said.len > 0) {
        put_time(doc, claim, "claimDate",
                 assay_date_seconds(statement->claim->said));
    }
    fmt_doc_put(doc, claim, "claimReview", reviews.list);
    *claim_out = claim;
    return ASSAY_OK;
}
