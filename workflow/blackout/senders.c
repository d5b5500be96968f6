/* SPDX-License-Identifier: Apache-2.0 */
#include "senders.h"

#include "../capture/sender.h"
#include "outgoing.h"
#include "store/handle.h"
#include "store/url/senders.h"

#include <stdio.h>

struct search {
    struct store_act *act;
    const struct blackout_outgoing *outgoing;
};

struct assay_bytes blackout_senders_find(struct store_ledger *ledger,
                                         struct assay_bytes text,
                                         enum fmt_option_form form,
                                         bool is_wary)
{
    const struct assay_bytes code = store_sender_find_code(text, is_wary);

    if (code.len > 0) {
        return code;
    }
    if (form != FMT_TEXT_URL) {
        return capture_find_short_link(ledger, text);
    }
    return store_sender_is_in_url(text) || capture_is_short_link(ledger, text)
               ? text
               : ASSAY_BYTES_NONE;
}

static void search_text(void *context, struct assay_bytes *text,
                        enum fmt_option_form form)
{
    const struct search *search = context;
    struct store_act *act = search->act;
    const struct assay_bytes words = blackout_senders_find(
        search->outgoing->ledger, *text, form, form == FMT_TEXT_EXACT);

    if (act->err == ASSAY_OK && words.len > 0 &&
        !blackout_outgoing_is_old(search->outgoing, words)) {
        (void)snprintf(act->outcome.words, sizeof(act->outcome.words), "%.*s",
                       (int)words.len, (const char *)words.data);
        (void)store_act_need(act, false, STORE_REFUSAL_SENDER,
                             &search->outgoing->row.record.id);
    }
}

/* A page that goes out whole was warned of when it was saved. */
static void search_copy(struct search *search, const struct assay_id *id)
{
    struct store_page page = {};
    struct assay_capture capture;
    struct store_row row;

    if (blackout_outgoing_file(search->outgoing, id, &row, &capture) &&
        assay_record_about(&row.record, ASSAY_REL_EDITED_FROM) != nullptr &&
        blackout_outgoing_page(search->outgoing, &capture, &page)) {
        search_text(search, &page.marked.text, FMT_TEXT_EXACT);
        store_page_close(&page);
    }
}

static bool search_record(void *context, struct blackout_outgoing *outgoing)
{
    struct search search = {context, outgoing};
    const struct assay_place *place = nullptr;

    blackout_body_each(&outgoing->body, search_text, &search);
    for (size_t i = 0;
         (place = blackout_body_place(&outgoing->body, i)) != nullptr; i++) {
        if (place->has_capture) {
            search_copy(&search, &place->capture);
        }
    }
    return search.act->err == ASSAY_OK;
}

void blackout_senders_guard(struct store_act *act, uint64_t after_lsn)
{
    struct store_view *view = store_act_view(act);

    (void)store_act_ok(act,
                       blackout_outgoing_each(store_view_ledger(view), view,
                                              after_lsn, search_record, act));
}
