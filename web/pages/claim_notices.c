/* SPDX-License-Identifier: Apache-2.0 */
#include "claim_notices.h"

#include "basis.h"
#include "changes.h"
#include "formats/text/display.h"
#include "other_desks.h"
#include "parts.h"
#include "store/chain/links.h"
#include "store/fact_check/history.h"
#include "store/fact_check/wordings.h"
#include "store/refs.h"
#include "system/array.h"
#include "taken_down.h"

/* What a desk has said about a rewording. */
struct note {
    struct assay_id id; /* Of its link. */
    uint64_t time_s;
    uint64_t seq;
    struct assay_bytes text;
};

static void write_withdrawal(struct web_page *page, const char *key,
                             const struct store_item *claim)
{
    WEB_HTML(
        &page->html, "<p class='notice'><b>{}</b> {}</p>\n",
        WEB_SAY(key, web_item_desk(page, claim), web_day(claim->retracted_s)),
        web_name(claim->retract_reason));
}

/* Another desk has reworded what this one has rated. */
static void write_correction(struct web_page *page,
                             const struct store_chain *chain)
{
    const struct assay_claim *claim = &chain->current->claim;
    struct web_html *html = &page->html;

    WEB_HTML(html, "<div class='notice'><b>{}</b>",
             WEB_SAY("claim.corrected-by", web_item_desk(page, &chain->item)));
    web_part_prose(page, claim->text);
    WEB_HTML(html, "<p class='small'>");
    if (claim->speaker.len > 0) {
        WEB_HTML(html, "{claim.said-by} {} ", web_name(claim->speaker));
    }
    if (claim->said.len > 0) {
        WEB_HTML(html, "{}", web_date(claim->said));
    }
    WEB_HTML(html, "</p>");
}

static int compare_notes(const void *left, const void *right)
{
    const struct note *a = left;
    const struct note *b = right;

    if (a->time_s != b->time_s) {
        return system_array_order(b->time_s, a->time_s);
    }
    return a->seq != b->seq ? system_array_order(b->seq, a->seq)
                            : assay_id_compare(&a->id, &b->id);
}

/* Adds the notes of the links by which a wording's own desk has put it in the
 * place of another, or with ASSAY_REL_REPLACES another in its place. */
static void add_notes(struct web_page *page, const struct store_item *wording,
                      uint64_t relation, struct assay_buffer *notes)
{
    struct store_view *view = page->visit->view;
    struct assay_note body;
    struct store_item link;
    struct store_row row;
    uint64_t lsn = 0;

    while (wording->validity.authority != NULL &&
           web_page_is_ok(page,
                          store_links_next(view, &wording->id,
                                           ASSAY_REL_REPLACES, &lsn, &row)) &&
           web_page_is_ok(page, store_item_fill(view, &row, false, &link))) {
        if (assay_record_names(&row.record, relation, &wording->id) &&
            store_item_is_live(&link) &&
            assay_id_equal(&link.validity.authority->team,
                           &wording->validity.authority->team) &&
            assay_note_read(ASSAY_KIND_LINK, row.record.body, &body, NULL) ==
                ASSAY_OK &&
            body.text.len > 0) {
            const struct note note = {link.id, row.record.payload.time_s,
                                      row.record.payload.seq, body.text};

            SYSTEM_ARRAY_ADD(notes, note);
        }
    }
}

/* Writes the notes, newest first and each once, and clears them. */
static void end_rewording(struct web_page *page,
                          const struct store_chain *chain,
                          struct assay_buffer *notes)
{
    const size_t count =
        system_array_unique(notes, sizeof(struct note), compare_notes);
    const struct note *list = system_array_items(notes);

    for (size_t i = 0; i < count && i < WEB_NOTICES_MAX; i++) {
        if ((i == 0 || !assay_bytes_equal(list[i].text, list[i - 1].text)) &&
            !web_changes_have_note(page, chain, list[i].text)) {
            web_part_prose(page, list[i].text);
        }
    }
    WEB_HTML(&page->html, "</div>\n");
    assay_buffer_clear_for(notes, page->html.out);
}

static bool is_kept(const struct store_chain *chain)
{
    return chain->shown == chain && chain->current != chain;
}

static bool has_later_wording(const struct store_chain *chain)
{
    return is_kept(chain) || (chain->is_replaced &&
                              (chain->current != chain || chain->is_outdated));
}

/* The wording before a claim's minor edits and black-outs. */
static const struct assay_id *origin_of(const struct store_chain *whole,
                                        const struct store_chain *claim)
{
    return &store_wordings_unmended(whole, claim)->item.publication.origin;
}

static void write_later_wording(struct web_page *page,
                                const struct store_chain *chain)
{
    struct assay_buffer notes = {0};

    if (is_kept(chain) && store_item_is_withdrawn(&chain->current->item)) {
        if (!store_item_is_withdrawn(&chain->item)) {
            write_withdrawal(page, "claim.withdrawn-newer",
                             &chain->current->item);
        }
        return;
    }
    /* A typing fix or a black-out is no reason to warn readers. */
    if (is_kept(chain) && !chain->speaker.is_corrected &&
        assay_id_equal(origin_of(chain, chain->current),
                       origin_of(chain, chain))) {
        return;
    }
    if (is_kept(chain)) {
        write_correction(page, chain);
    } else {
        WEB_HTML(&page->html,
                 "<div class='notice'><b>{claim.replaced}</b> "
                 "<a href='{~}claim/{}/'>{claim.new-wording}</a>",
                 web_id(ASSAY_ID_CLAIM, chain->current == chain
                                            ? &chain->replaced_by
                                            : &chain->current->item.id));
    }
    add_notes(page, &chain->item, ASSAY_REL_REPLACES, &notes);
    end_rewording(page, chain, &notes);
}

static void write_earlier_wording(struct web_page *page,
                                  const struct store_chain *chain)
{
    const struct store_chain *reworded = store_wordings_unmended(chain, chain);
    struct assay_buffer notes = {0};

    WEB_HTML(&page->html,
             "<div class='notice'><b>{change.reworded}</b>, {}. "
             "<a href='#history'>{claim.first-wording}</a>",
             web_day(reworded->item.publication.time_s));
    /* No later rewording takes the note of an earlier one away. */
    for (size_t i = 0; i <= chain->joined_count; i++) {
        const struct store_chain *wording = store_chain_at(chain, i);

        if (store_wordings_have(chain, wording) && !wording->is_set_aside &&
            (wording->claim.text.len > 0 || wording->item.is_blacked_out ||
             wording == chain)) {
            add_notes(page, &wording->item, ASSAY_REL_ON, &notes);
        }
    }
    end_rewording(page, chain, &notes);
}

static void write_blackout(struct web_page *page,
                           const struct store_chain *chain)
{
    const struct store_event event = store_history_blackout(chain);

    if (event.kind != STORE_EVENT_NONE) {
        WEB_HTML(&page->html, "<div class='notice'>{}</div>\n",
                 WEB_SAY("claim.blacked-out", web_item_desk(page, event.of),
                         web_event_day(&event)));
    }
}

void web_claim_notices_write_state(struct web_page *page,
                                   const struct store_chain *chain)
{
    struct web_html *html = &page->html;
    const struct store_item *item = &chain->item;
    if (chain->as_of_s != STORE_NOW) {
        char time[FMT_TIME_MAX];
        fmt_time_words(chain->as_of_s, time);
        WEB_HTML(html,
                 "<p class='notice'><b>{}</b> {claim.since} "
                 "<a href='./'>{claim.today}</a></p>\n",
                 WEB_SAY("claim.as-of", web_string(time)));
    }
    if (store_item_is_withdrawn(item)) {
        write_withdrawal(page, "claim.withdrawn", item);
    }
    if (item->validity.state != ASSAY_STANDS) {
        WEB_HTML(html, "<p class='notice'><b>{claim.invalid}</b></p>\n");
    }
    if (has_later_wording(chain)) {
        write_later_wording(page, chain);
    }
    if (web_basis_is_corrected_elsewhere(page, chain)) {
        WEB_HTML(html,
                 "<p class='notice'><b>{claim.corrected-elsewhere}</b></p>\n");
    }
    web_taken_down_notice(page, &item->row->record);
    web_other_desks_notices(page, chain);
}

void web_claim_notices_write_edits(struct web_page *page,
                                   const struct store_chain *chain)
{
    if (!has_later_wording(chain) && store_wordings_have_changed(chain)) {
        write_earlier_wording(page, chain);
    }
    write_blackout(page, chain);
}
