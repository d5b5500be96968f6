/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Answers as claims:search of Google's Fact Check Tools API does.
 *
 * The index knows neither publishers' sites nor offsets. So the route reads
 * pages of the ordinary search and leaves hits out, until its own page is full
 * or it has read enough. A page token is "SKIP.CURSOR": where the search goes
 * on, and how many fitting claims to pass over there. Similar claims have no
 * cursors, so for them only the number grows.
 */
#include "routes.h"

#include "../room/search.h"
#include "formats/text/characters.h"
#include "formats/text/json_dump.h"
#include "google_claim.h"
#include "present/json/hits.h"
#include "store/url/split.h"

#include <inttypes.h>

#define PAGE_SIZE_DEFAULT 10
#define SEARCHES_MAX 4
#define SKIP_DIGITS_MAX 18
#define DAY_S 86400

struct listing {
    struct web_call *call;
    struct search_query query;
    struct assay_bytes site;
    uint64_t page_size;
    char cursor[SEARCH_CURSOR_SIZE];
    uint64_t skip; /* Claims still to pass over. */
    uint64_t
        behind; /* Claims since the cursor that were passed over or listed. */
    json_t *claims;
    struct search_replaced replaced;
    bool is_full; /* And another claim follows. */
    bool has_more;
};

static void refuse_token(struct web_call *call)
{
    web_call_refuse(
        call, "pageToken",
        "must be the nextPageToken of a page with the same parameters");
}

static void read_position(struct listing *listing)
{
    struct assay_bytes token = web_call_text(listing->call, "pageToken");

    if (token.len == 0) {
        listing->skip = web_call_number(listing->call, "offset");
    } else if (!fmt_chars_number(store_url_cut(&token, "."), SKIP_DIGITS_MAX,
                                 &listing->skip) ||
               token.len >= sizeof(listing->cursor)) {
        refuse_token(listing->call);
    } else if (token.len > 0) {
        memcpy(listing->cursor, token.data, token.len);
    }
}

static void read_filters(struct listing *listing)
{
    struct web_call *call = listing->call;
    const uint64_t now_s = call->request->now_s;
    const uint64_t days = web_call_number(call, "maxAgeDays");
    const struct assay_bytes site =
        web_call_text(call, "reviewPublisherSiteFilter");
    struct assay_bytes lang = web_call_text(call, "languageCode");

    listing->query.words = web_call_text(call, "query");
    if (lang.len > 0) {
        listing->query.lang = store_url_cut(&lang, "-");
    }
    listing->site = store_url_begins(site, 0) ? store_url_host(site) : site;
    (void)store_url_skip(&listing->site, "www.");
    if (days > 0 && days < now_s / DAY_S) {
        listing->query.since_s = now_s - days * DAY_S;
    }
    if (listing->query.words.len == 0 && listing->site.len == 0) {
        web_call_refuse(call, "query",
                        "is needed, unless reviewPublisherSiteFilter is given");
    }
}

static uint64_t read_page_size(struct web_call *call)
{
    const uint64_t size = web_call_number(call, "pageSize");

    if (size == 0) {
        return PAGE_SIZE_DEFAULT;
    }
    return size < WEB_CALL_LIMIT_MAX ? size : WEB_CALL_LIMIT_MAX;
}

static enum assay_err take_claim(struct listing *listing,
                                 const struct store_check *check,
                                 const struct store_statement *statement)
{
    json_t *claim = NULL;
    const enum assay_err err = web_google_claim(listing->call, check, statement,
                                                listing->site, &claim);

    if (claim == NULL) {
        return err;
    }
    if (listing->skip > 0) {
        listing->skip--;
        listing->behind++;
    } else if (json_array_size(listing->claims) < listing->page_size) {
        fmt_doc_add(&listing->call->doc, listing->claims, json_incref(claim));
        listing->behind++;
    } else {
        listing->is_full = true;
    }
    json_decref(claim);
    return ASSAY_OK;
}

/* The form has no place for a warning, so far-fetched hits stay out, and so
 * does a claim that the query denies. Related checks follow their hit. */
static enum assay_err take_hit(struct listing *listing,
                               const struct search_hit *hit)
{
    const struct store_check *check = hit->check;
    enum assay_err err = ASSAY_OK;

    if (hit->closeness > SEARCH_CLOSE || check->state == STORE_STATE_REPLACED ||
        (hit->differences & SEARCH_DIFFERS_NEGATION) != 0) {
        return ASSAY_OK;
    }
    for (size_t i = 0;
         err == ASSAY_OK && !listing->is_full && i < check->statement_count;
         i++) {
        err = take_claim(listing, check, &check->statements[i]);
    }
    return err;
}

static void move_cursor(struct listing *listing,
                        const char cursor[SEARCH_CURSOR_SIZE])
{
    if (!listing->is_full && cursor[0] != '\0') {
        memcpy(listing->cursor, cursor, SEARCH_CURSOR_SIZE);
        listing->behind = 0;
    }
}

static enum assay_err search_once(struct listing *listing)
{
    struct search_hits *hits = NULL;

    listing->query.after = assay_bytes_of(listing->cursor);
    enum assay_err err =
        web_visit_search(listing->call->visit, &listing->query, &hits);

    if (err != ASSAY_OK) {
        return err;
    }
    for (size_t i = 0; err == ASSAY_OK && i < hits->count && !listing->is_full;
         i++) {
        err = take_hit(listing, &hits->list[i]);
        if (!hits->is_similar) {
            move_cursor(listing, hits->list[i].cursor);
        }
    }
    move_cursor(listing, hits->next);
    if (hits->replaced.count > 0) {
        listing->replaced = hits->replaced;
    }
    listing->has_more = listing->is_full || hits->next[0] != '\0';
    listing->call->response->is_partial |= search_hits_are_partial(hits);
    search_hits_free(hits);
    return err;
}

static enum assay_err answer(struct listing *listing)
{
    struct fmt_doc *doc = &listing->call->doc;
    json_t *document = fmt_doc_object(doc);
    enum assay_err err = ASSAY_OK;

    listing->claims = fmt_doc_list(doc);
    listing->query.limit = listing->page_size < SEARCH_LIMIT_DEFAULT
                               ? SEARCH_LIMIT_DEFAULT
                               : SEARCH_LIMIT_MAX;
    for (int i = 0; err == ASSAY_OK && i < SEARCHES_MAX && listing->has_more &&
                    !listing->is_full;
         i++) {
        err = search_once(listing);
        listing->query.limit = SEARCH_LIMIT_MAX;
    }
    if (json_array_size(listing->claims) > 0) {
        fmt_doc_put(doc, document, "claims", json_incref(listing->claims));
    }
    json_decref(listing->claims);
    if (listing->replaced.count > 0) {
        present_json_put_replaced(doc, document, "replaced_in",
                                  &listing->replaced);
    }
    if (listing->has_more) {
        fmt_doc_put(doc, document, "nextPageToken",
                    json_sprintf("%" PRIu64 ".%s",
                                 listing->skip + listing->behind,
                                 listing->cursor));
    }
    return web_call_json(listing->call, document, err);
}

/* Google's clients look for the reason in a member of their own. */
static enum assay_err add_error_member(struct assay_buffer *body)
{
    json_t *problem = json_loadb((const char *)body->data, body->len, 0, NULL);
    json_t *error = json_pack("{si sO ss}", "code", 400, "message",
                              json_object_get(problem, "detail"), "status",
                              "INVALID_ARGUMENT");
    const bool is_set = json_object_set_new(problem, "error", error) == 0;

    if (is_set) {
        body->len = 0;
        fmt_json_dump(problem, FMT_JSON_COMPACT, body);
    }
    json_decref(problem);
    return is_set ? ASSAY_OK : ASSAY_E_NOMEM;
}

enum assay_err web_api_google_search(struct web_call *call)
{
    struct listing listing = {.call = call,
                              .query.is_joined_once = true,
                              .page_size = read_page_size(call),
                              .has_more = true};

    read_filters(&listing);
    read_position(&listing);
    const enum assay_err err = call->is_refused ? ASSAY_OK : answer(&listing);

    if (err == ASSAY_E_MALFORMED) {
        refuse_token(call);
    } else if (err == ASSAY_E_LIMIT) {
        web_call_refuse(call, "query", "is too long. Use fewer words");
    }
    return call->is_refused ? add_error_member(&call->response->body) : err;
}
