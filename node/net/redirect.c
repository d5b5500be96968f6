/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A redirect must lead to "peer" in a room, or to the room's own address with
 * its final slash, and never from https to http.
 *
 * Nodes follow up to five redirects to the same node. The new address may be
 * private only if the first may.
 */
#include "redirect.h"

#include "formats/tables/page_facts.h"
#include "formats/url/clean.h"
#include "formats/warc/http_exchange.h"
#include "store/url/split.h"
#include "websocket.h"

#include <stdio.h>

/* Of an address in a failure's text, so that the reason fits, too. */
#define SHOWN_MAX 140

/* Makes a whole address in ASCII, with a zero behind it. */
static enum assay_err resolve(const struct node_address *from,
                              struct assay_bytes location,
                              struct assay_buffer *url_out)
{
    char place[NODE_PLACE_TEXT_MAX];
    char asked[sizeof(place) + sizeof(NODE_WEBSOCKET_PATH)];
    struct assay_buffer whole = {0};

    node_address_format_place(from, place);
    (void)snprintf(asked, sizeof(asked), "%s" NODE_WEBSOCKET_PATH, place);
    fmt_page_resolve(asked, location, &whole);
    enum assay_err err = assay_buffer_err(&whole);

    if (err == ASSAY_OK) {
        err = fmt_url_encode(assay_buffer_bytes(&whole), false, url_out);
    }
    assay_buffer_clear(&whole);
    return err;
}

/* A web server may pass on the rest of the path, or send all requests to the
 * new room's front page. */
static bool find_room(struct assay_bytes url, const struct assay_key *node,
                      struct node_address *room_out)
{
    const struct assay_bytes path = store_url_split(url).path;
    size_t name_at = path.len;

    while (name_at > 0 && path.data[name_at - 1] != '/') {
        name_at--;
    }
    const size_t name_len = path.len - name_at;
    const struct assay_bytes name = {url.data + url.len - name_len, name_len};
    const struct assay_bytes room = {url.data, url.len - name_len};

    return store_url_begins(url, 0) &&
           (name.len == 0 ||
            assay_bytes_equal(name, assay_bytes_of(NODE_WEBSOCKET_PATH))) &&
           node_address_place(node, room, room_out, NULL) == ASSAY_OK;
}

/* Returns why not; NULL if the address has moved. */
static const char *move(struct node_address *address, struct assay_bytes url,
                        size_t count)
{
    struct node_address to;

    if (!find_room(url, &address->node, &to)) {
        return "that is not the address of a room";
    }
    if (address->way == NODE_BY_HTTPS && to.way != NODE_BY_HTTPS) {
        return "a redirect must not lead from https to http";
    }
    if (count == NODE_REDIRECTS_MAX) {
        return "there are too many redirects";
    }
    to.only_public = address->only_public;
    *address = to;
    return NULL;
}

static void describe(const char *url, const char *why,
                     struct node_failure *failure)
{
    (void)snprintf(failure->text, sizeof(failure->text),
                   "redirected to %.*s: %.160s", SHOWN_MAX, url, why);
}

struct assay_bytes node_redirect_location(struct assay_bytes head)
{
    switch (node_websocket_status(head)) {
    case 301:
    case 302:
    case 303:
    case 307:
    case 308:
        return fmt_http_field(head, "location");
    default:
        return (struct assay_bytes){NULL, 0};
    }
}

bool node_redirect_follow(struct node_address *address,
                          struct assay_bytes location, size_t count,
                          struct node_failure *failure_out)
{
    struct assay_buffer url = {0};
    const enum assay_err err = resolve(address, location, &url);
    const char *why = err == ASSAY_OK
                          ? move(address, assay_buffer_bytes(&url), count)
                          : assay_err_phrase(err);

    if (why != NULL) {
        failure_out->reason = STORE_PEER_NO_WEBSOCKET;
        describe(err == ASSAY_OK ? (const char *)url.data
                                 : "an address that can't be read",
                 why, failure_out);
    }
    assay_buffer_clear(&url);
    return why == NULL;
}

void node_redirect_explain(const struct node_address *address,
                           struct node_failure *failure)
{
    const struct node_failure there = *failure;
    char place[NODE_PLACE_TEXT_MAX];

    node_address_format_place(address, place);
    describe(place, there.text, failure);
}
