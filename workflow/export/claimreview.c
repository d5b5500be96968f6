/* SPDX-License-Identifier: Apache-2.0 */
#include "claimreview.h"

#include "../stored_check.h"
#include "formats/input/reasons.h"
#include "formats/tables/claimreview_rows.h"
#include "formats/text/json_dump.h"
#include "formats/text/json_writer.h"
#include "protocol/reading/ascii.h"
#include "selection.h"
#include "store/damaged.h"
#include "store/teams/profile.h"

#define BEST 5
#define WORST 1

/* ClaimReview's scale runs the other way than our numbers. Ratings that are not
 * on it go as a word alone. */
static const uint8_t scale[ASSAY_RATING_COUNT + 1] = {
    [ASSAY_RATING_TRUE] = BEST,
    [ASSAY_RATING_MOSTLY_TRUE] = 4,
    [ASSAY_RATING_MIXED] = 3,
    [ASSAY_RATING_MOSTLY_FALSE] = 2,
    [ASSAY_RATING_FALSE] = WORST};

struct markup {
    struct fmt_doc doc;
    struct export_review_address address;
    struct assay_profile profile;
    struct workflow_check held;
};

/* Readers of markup take null for an error, so what is absent is left out. */
static void put(struct fmt_doc *doc, json_t *object, const char *key,
                struct assay_bytes text)
{
    if (text.len > 0) {
        fmt_doc_put_text(doc, object, key, text);
    }
}

static void put_list(struct fmt_doc *doc, json_t *object, const char *key,
                     json_t *list)
{
    if (json_array_size(list) > 0) {
        fmt_doc_put(doc, object, key, list);
    } else {
        json_decref(list);
    }
}

static json_t *thing(struct fmt_doc *doc, const char *type)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_word(doc, object, "@type", type);
    return object;
}

static json_t *document(struct fmt_doc *doc, const char *type)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_word(doc, object, "@context", "https://schema.org");
    fmt_doc_put_word(doc, object, "@type", type);
    return object;
}

static void add_work(struct fmt_doc *doc, json_t *list, struct assay_bytes url)
{
    json_t *work = thing(doc, "CreativeWork");

    put(doc, work, "url", url);
    fmt_doc_add(doc, list, work);
}

static json_t *desk_of(struct markup *markup)
{
    json_t *desk = thing(&markup->doc, "Organization");

    put(&markup->doc, desk, "name", markup->profile.name);
    put(&markup->doc, desk, "url", markup->profile.url);
    return desk;
}

static json_t *claim_of(struct fmt_doc *doc, const struct fmt_check *check)
{
    json_t *claim = thing(doc, "Claim");
    json_t *appearances = fmt_doc_list(doc);
    json_t *topics = fmt_doc_list(doc);

    if (check->texts[FMT_CHECK_SPEAKER].len > 0) {
        json_t *speaker = thing(doc, "Person");

        put(doc, speaker, "name", check->texts[FMT_CHECK_SPEAKER]);
        fmt_doc_put(doc, claim, "author", speaker);
    }
    put(doc, claim, "datePublished", check->texts[FMT_CHECK_SAID]);
    put(doc, claim, "inLanguage", check->texts[FMT_CHECK_CLAIM_LANG]);
    for (size_t i = 0; i < check->appearances.count; i++) {
        add_work(doc, appearances, check->appearances.items[i]);
    }
    for (size_t i = 0; i < check->topics.count; i++) {
        fmt_doc_add_text(doc, topics, check->topics.items[i]);
    }
    put_list(doc, claim, "appearance", appearances);
    put_list(doc, claim, "keywords", topics);
    return claim;
}

struct assay_bytes export_plain_word(enum assay_rating rating,
                                     char word_out[ASSAY_NAME_MAX])
{
    (void)snprintf(word_out, ASSAY_NAME_MAX, "%s", assay_rating_name(rating));
    for (char *dash = strchr(word_out, '-'); dash != NULL;
         dash = strchr(dash, '-')) {
        *dash = ' ';
    }
    word_out[0] = (char)(word_out[0] - 'a' + 'A');
    return assay_bytes_of(word_out);
}

static json_t *rating_of(struct markup *markup)
{
    const struct fmt_check *check = &markup->held.check;
    const char *name = assay_rating_name(check->rating);
    struct fmt_doc *doc = &markup->doc;
    const struct assay_bytes word = markup->held.item.word;
    json_t *rating = thing(doc, "Rating");
    char plain[ASSAY_NAME_MAX];
    const struct assay_bytes usual = export_plain_word(check->rating, plain);

    put(doc, rating, "alternateName", word.len > 0 ? word : usual);
    plain[0] = name[0];
    const bool is_plain = word.len == 0 || assay_ascii_is(word, plain);

    if (scale[check->rating] != 0) {
        fmt_doc_put_number(doc, rating, "ratingValue", scale[check->rating]);
        fmt_doc_put_number(doc, rating, "bestRating", BEST);
        fmt_doc_put_number(doc, rating, "worstRating", WORST);
    }
    if (!is_plain) {
        fmt_doc_put(doc, rating, "identifier",
                    json_sprintf(FMT_RATING_PREFIX "%s", name));
    }
    return rating;
}

static void put_url(struct markup *markup, json_t *object)
{
    const struct export_review_address *address = &markup->address;
    const struct assay_bytes url =
        address->url != NULL ? assay_bytes_of(address->url)
                             : markup->held.check.texts[FMT_CHECK_URL];
    char claim[ASSAY_ID_TEXT_MAX];

    put(&markup->doc, object, "url", url);
    if (url.len == 0 && address->room_url != NULL) {
        assay_id_format(ASSAY_ID_CLAIM, markup->held.claim_id.hash, claim);
        fmt_doc_put(&markup->doc, object, "url",
                    json_sprintf("%sclaim/%s/", address->room_url, claim));
    }
}

static void put_notice(struct fmt_doc *doc, json_t *review,
                       const struct workflow_check *held)
{
    if (held->notice == STORE_EVENT_NONE) {
        return;
    }
    fmt_doc_put_time(doc, review, "dateModified", held->notice_s);
    if (held->notice == STORE_EVENT_BLACKED_OUT) {
        return;
    }
    if (held->notice == STORE_EVENT_REVIEW) {
        fmt_doc_put_word(doc, review, "creativeWorkStatus", "Under review");
        return;
    }
    json_t *correction = thing(doc, "CorrectionComment");
    fmt_doc_put_time(doc, correction, "datePublished", held->notice_s);
    put(doc, correction, "text", held->notice_text);
    if (held->notice == STORE_EVENT_NEW_FACTS) {
        fmt_doc_put_word(doc, correction, "identifier", FMT_MARKUP_UPDATE);
    }
    fmt_doc_put(doc, review, "correction", correction);
}

/* A reviewBody is plain text. */
static void put_body(struct fmt_doc *doc, json_t *review,
                     const struct fmt_check *check)
{
    struct assay_buffer words = {0};

    fmt_reasons_words(
        &(struct assay_verdict){.rationale = check->texts[FMT_CHECK_RATIONALE],
                                .is_commonmark = fmt_check_is_markdown(check)},
        &words);
    put(doc, review, "reviewBody", assay_buffer_bytes(&words));
    doc->has_failed |= words.has_failed;
    assay_buffer_clear(&words);
}

static json_t *review_of(struct markup *markup)
{
    const struct fmt_check *check = &markup->held.check;
    struct fmt_doc *doc = &markup->doc;
    json_t *review = document(doc, "ClaimReview");
    json_t *citations = fmt_doc_list(doc);

    put_url(markup, review);
    put(doc, review, "datePublished", check->texts[FMT_CHECK_PUBLISHED]);
    put_notice(doc, review, &markup->held);
    fmt_doc_put(doc, review, "author", desk_of(markup));
    put(doc, review, "claimReviewed", check->texts[FMT_CHECK_CLAIM]);
    fmt_doc_put(doc, review, "itemReviewed", claim_of(doc, check));
    fmt_doc_put(doc, review, "reviewRating", rating_of(markup));
    put(doc, review, "name", check->texts[FMT_CHECK_HEADLINE]);
    put_body(doc, review, check);
    put(doc, review, "inLanguage", check->texts[FMT_CHECK_LANG]);
    for (size_t i = 0; i < check->source_count; i++) {
        if (check->sources[i].is_cited) {
            add_work(doc, citations, check->sources[i].url);
        }
    }
    put_list(doc, review, "citation", citations);
    return review;
}

static json_t *element_of(struct markup *markup)
{
    struct fmt_doc *doc = &markup->doc;
    json_t *element = thing(doc, "DataFeedItem");
    json_t *reviews = fmt_doc_list(doc);

    fmt_doc_put_time(doc, element, "dateCreated",
                     markup->held.item.publication.time_s);
    put_url(markup, element);
    fmt_doc_add(doc, reviews, review_of(markup));
    fmt_doc_put(doc, element, "item", reviews);
    return element;
}

static enum assay_err add_elements(struct store_view *view,
                                   const struct assay_id *team,
                                   struct export_feed_page *page,
                                   struct markup *markup, json_t *elements)
{
    uint64_t cursor = page->after;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        page->next = cursor;
        err = export_selection_next(page->selection, view, team, &cursor,
                                    &markup->held);
        if (err != ASSAY_OK || !markup->held.check.is_verdict) {
            continue;
        }
        if (page->limit != 0 && json_array_size(elements) == page->limit) {
            return ASSAY_OK;
        }
        fmt_doc_add(&markup->doc, elements, element_of(markup));
    }
    page->next = 0;
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Hands the value over, or frees it after a failure. */
static enum assay_err finish(struct markup *markup, enum assay_err err,
                             json_t *value, json_t **value_out)
{
    workflow_check_clear(&markup->held);
    if (err != ASSAY_OK || markup->doc.has_failed) {
        json_decref(value);
        return err != ASSAY_OK ? err : ASSAY_E_NOMEM;
    }
    *value_out = value;
    return ASSAY_OK;
}

enum assay_err export_claimreview(struct store_view *view,
                                  const struct assay_id *verdict,
                                  const struct export_review_address *address,
                                  json_t **review_out)
{
    struct markup markup = {.address = *address,
                            .held.is_for_readers = address->is_for_readers};
    struct workflow_check *held = &markup.held;
    enum assay_err err = store_view_by_id(view, verdict, &held->row);

    if (err == ASSAY_OK) {
        err = held->row.record.payload.kind == ASSAY_KIND_VERDICT
                  ? workflow_check_current(view, held->row.lsn, held)
                  : ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK) {
        err = store_team_profile(view, &held->item.validity.authority->team,
                                 &markup.profile);
    }
    return finish(&markup, err, err == ASSAY_OK ? review_of(&markup) : NULL,
                  review_out);
}

void export_claimreview_json(json_t *markup, struct assay_buffer *text)
{
    fmt_json_dump(markup, FMT_JSON_INDENTED, text);
}

void export_claimreview_script(json_t *markup, struct assay_buffer *html)
{
    assay_buffer_add(html,
                     assay_bytes_of("<script type=\"application/ld+json\">\n"));
    export_claimreview_json(markup, html);
    assay_buffer_add(html, assay_bytes_of("</script>\n"));
}

enum assay_err export_datafeed(struct store_view *view,
                               const struct assay_id *team,
                               struct export_feed_page *page, json_t **feed_out)
{
    struct markup markup = {.address = {.url = NULL}};
    struct fmt_doc *doc = &markup.doc;
    enum assay_err err = store_team_profile(view, team, &markup.profile);

    if (err != ASSAY_OK) {
        return err == ASSAY_E_AUTH ? ASSAY_E_NOT_FOUND : err;
    }
    json_t *feed = document(doc, "DataFeed");
    json_t *elements = fmt_doc_list(doc);

    if (page != NULL) {
        markup.address.room_url = page->room_url;
        markup.held.is_for_readers = page->is_for_readers;
        err = add_elements(view, team, page, &markup, elements);
    }
    put(doc, feed, "name", markup.profile.name);
    if (page != NULL && store_damaged_met(view)->count > 0) {
        put(doc, feed, "description", assay_bytes_of(EXPORT_FEED_DAMAGED));
    }
    fmt_doc_put(doc, feed, "publisher", desk_of(&markup));
    fmt_doc_put(doc, feed, "dataFeedElement", elements);
    return finish(&markup, err, feed, feed_out);
}

enum assay_err
export_datafeed_elements(struct store_view *view,
                         const struct export_feed_records *records,
                         json_t **list_out)
{
    struct markup markup = {.address.room_url = records->room_url,
                            .held.is_for_readers = true};
    json_t *elements = fmt_doc_list(&markup.doc);
    enum assay_err err =
        store_team_profile(view, records->team, &markup.profile);

    for (size_t i = 0; err == ASSAY_OK && i < records->count; i++) {
        err = workflow_check_current(view, records->lsns[i], &markup.held);
        if (err == ASSAY_OK && markup.held.check.is_verdict) {
            fmt_doc_add(&markup.doc, elements, element_of(&markup));
        }
        err = assay_allow_not_found(err);
    }
    return finish(&markup, err, elements, list_out);
}
