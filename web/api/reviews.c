/* SPDX-License-Identifier: Apache-2.0 */
/* Verdicts as schema.org's ClaimReview. */
#include "routes.h"

#include "whole_feed.h"
#include "workflow/export/claimreview.h"

#include <inttypes.h>

#define MARKUP_TYPE "application/ld+json"

static enum assay_err send_markup(struct web_call *call, json_t *markup,
                                  enum assay_err err)
{
    err = web_call_json(call, markup, err);
    call->response->media_type = MARKUP_TYPE;
    return err;
}

enum assay_err web_api_review(struct web_call *call)
{
    const struct export_review_address address = {
        .room_url = call->visit->room->url, .is_for_readers = true};
    struct store_row row;
    json_t *review = NULL;
    enum assay_err err = web_call_row(call, ASSAY_KIND_VERDICT, &row);

    if (err == ASSAY_OK) {
        err =
            export_claimreview(call->visit->view, &call->id, &address, &review);
    }
    return send_markup(call, review, err);
}

static enum assay_err send_whole_feed(struct web_call *call)
{
    const enum assay_err err = web_whole_feed_write(
        call->visit, &call->id, call->request->earlier, &call->response->body);

    return err == ASSAY_OK
               ? web_call_bytes(call, MARKUP_TYPE, assay_bytes_of(""))
               : err;
}

enum assay_err web_api_datafeed(struct web_call *call)
{
    const struct present_room *room = call->visit->room;
    struct export_feed_page page = {
        .room_url = room->url,
        .is_for_readers = true,
        .limit = web_call_limit(call, WEB_CALL_LIMIT_MAX),
        .after = web_call_number(call, "after")};
    struct store_row row;
    json_t *feed = NULL;

    if (call->is_refused) {
        return ASSAY_OK;
    }
    enum assay_err err = web_call_row(call, ASSAY_KIND_FOUND, &row);

    if (err == ASSAY_OK && room->is_static) {
        return send_whole_feed(call);
    }
    if (err == ASSAY_OK) {
        err = export_datafeed(call->visit->view, &call->id, &page, &feed);
    }
    /* schema.org has no member for the next page. */
    if (page.next != 0) {
        const char *as_of = web_pairs_get(call->request->query, "as_of");

        (void)snprintf(
            call->response->link, sizeof(call->response->link),
            "<feed.json?limit=%zu&after=%" PRIu64 "%s%s>; rel=\"next\"",
            page.limit, page.next,
            as_of == NULL ? "" : "&as_of=", as_of == NULL ? "" : as_of);
    }
    return send_markup(call, feed, err);
}
