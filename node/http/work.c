/* SPDX-License-Identifier: Apache-2.0 */
#include "work.h"

#include "exchange.h"
#include "store/integrity/damage.h"
#include "web/problem.h"

#include <inttypes.h>
#include <stdio.h>

/* Replaces a response that was made without all that it needed. */
static void refuse_if_incomplete(struct node_exchange *exchange,
                                 struct web_response *response)
{
    const struct store_reads *reads = &exchange->reads;

    if (store_reads_are_over_budget(reads)) {
        web_problem(response, 503,
                    "This request needs more work than the server does for one "
                    "reader. Ask for less, or tell the server's operator.");
    } else if (reads->err == ASSAY_E_STOPPED) {
        web_problem(response, 503, node_refusal_busy().detail);
    } else if (reads->err != ASSAY_OK && !reads->has_committed) {
        web_problem_of(response, reads->err);
    } else if (exchange->patience.has_missed && response->status >= 400) {
        web_problem(response, 503,
                    "A saved file can't be read just now. Try again later.");
    }
    if (reads->err != ASSAY_OK) {
        exchange->put_off = 0;
    }
}

/* The daily check would tell the operator only hours later. */
static void note_damage(struct store_ledger *ledger,
                        const struct store_damaged *met)
{
    struct store_damage damage;

    if (store_damage_read(ledger, &damage)) {
        return;
    }
    if (met->count == 0) {
        store_damage_note(ledger, "A request has met a damaged record.");
        return;
    }
    (void)snprintf(damage.text, sizeof(damage.text),
                   "A request has found record %" PRIu64 " damaged.",
                   met->list[0].lsn);
    store_damage_note(ledger, damage.text);
}

static void answer(struct node_exchange *exchange, struct store_inputs *inputs,
                   struct web_response *response)
{
    const struct node_site *site = &exchange->all->site;
    const struct node_request *request = &exchange->request;
    struct present_room room = *site->room;
    char url[NODE_ENDPOINT_TEXT_MAX + sizeof("http:///")];

    room.is_local = !site->is_public;
    if (room.url == NULL) {
        (void)snprintf(url, sizeof(url), "http://%.*s/", (int)request->host.len,
                       (const char *)request->host.data);
        room.url = url;
    }
    exchange->put_off = 0;
    if (exchange->has_key && !exchange->may_draw) {
        room.put_off = &exchange->put_off;
    }
    store_ledger_yield(room.ledger);
    (void)store_inputs_into(exchange->has_key ? inputs : NULL);
    (void)store_patience_use(&exchange->patience);
    store_reads_use(&exchange->reads);
    site->answer(site->context, &room, &request->web, response);
    store_reads_use(NULL);
    (void)store_patience_use(NULL);
    store_inputs_end(inputs);
}

void node_work(void *context)
{
    struct node_exchange *exchange = context;
    struct web_response response = {0};
    struct store_inputs inputs = {0};

    answer(exchange, &inputs, &response);
    const bool has_met_damage = exchange->reads.damaged.count > 0;

    response.is_partial |= exchange->patience.has_missed || has_met_damage;
    refuse_if_incomplete(exchange, &response);
    if (has_met_damage || exchange->reads.err == ASSAY_E_CORRUPT) {
        note_damage(exchange->all->site.room->ledger, &exchange->reads.damaged);
    }
    if (exchange->put_off != 0) {
        assay_buffer_clear(&inputs.list);
        web_response_clear(&response);
        return;
    }
    if (!exchange->has_key && response.status == 200) {
        response.exposure = WEB_PRIVATE;
    }
    exchange->reply =
        node_reply_new(&response, exchange->all->compressors, exchange->coding);
    node_reply_take_inputs(exchange->reply, &inputs.list);
}
