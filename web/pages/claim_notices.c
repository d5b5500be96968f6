/* SPDX-License-Identifier: Apache-2.0 */
#include "claim_notices.h"

#include "basis.h"
#include "changes.h"
#include "formats/text/display.h"
#include "parts.h"
#include "store/fact_check/history.h"
#include "store/fact_check/wordings.h"
#include "store/refs.h"
#include "taken_down.h"

/* Whether a link is a desk's correction of this wording, or its correction to
 * this wording. A draft that was reworded is no news to readers. */
static bool rewords(const struct store_chain *chain,
                    const struct store_chain_link *link)
{
    const struct store_item *old =
        link->is_outward ? &link->other : &chain->item;
    return link->relation == ASSAY_REL_REPLACES &&
           link->is_outward != chain->is_replaced &&
           store_item_is_live(&link->item) && link->other.is_held &&
           !link->other.is_waiting && old->validity.authority != NULL &&
           assay_id_equal(&old->validity.authority->team,
                          &link->item.validity.authority->team);
}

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

/* A minor edit doesn't remove the note of the rewording before it. A chain has
 * only the links of its own wording. */
static void write_earlier_notes(struct web_page *page,
                                const struct store_chain *whole,
                                const struct store_item *wording)
{
    struct store_view *view = page->visit->view;
    struct assay_note note;
    struct store_item link;
    struct store_row row;
    uint64_t lsn = 0;

    while (web_page_is_ok(page, store_refs_next(view, &wording->id,
                                                ASSAY_KIND_LINK, &lsn, &row)) &&
           web_page_is_ok(page, store_item_fill(view, &row, false, &link))) {
        if (assay_record_is_on(&row.record, &wording->id) &&
            assay_record_about(&row.record, ASSAY_REL_REPLACES) != NULL &&
            store_item_is_live(&link) &&
            assay_id_equal(&link.validity.authority->team,
                           &wording->validity.authority->team) &&
            assay_note_read(ASSAY_KIND_LINK, row.record.body, &note, NULL) ==
                ASSAY_OK) {
            web_changes_write_note(page, whole, note.text);
        }
    }
}

static void end_rewording(struct web_page *page,
                          const struct store_chain *chain)
{
    for (size_t i = 0; i < chain->link_count; i++) {
        if (rewords(chain, &chain->links[i])) {
            web_changes_write_note(page, chain, chain->links[i].note);
        }
    }
    WEB_HTML(&page->html, "</div>\n");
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

static void write_later_wording(struct web_page *page,
                                const struct store_chain *chain)
{
    if (is_kept(chain) && store_item_is_withdrawn(&chain->current->item)) {
        if (!store_item_is_withdrawn(&chain->item)) {
            write_withdrawal(page, "claim.withdrawn-newer",
                             &chain->current->item);
        }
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
    end_rewording(page, chain);
}

static void write_earlier_wording(struct web_page *page,
                                  const struct store_chain *chain)
{
    const struct store_chain *reworded = store_wordings_unmended(chain, chain);

    WEB_HTML(&page->html,
             "<div class='notice'><b>{change.reworded}</b>, {}. "
             "<a href='#history'>{claim.first-wording}</a>",
             web_day(reworded->item.publication.time_s));
    if (reworded != chain) {
        write_earlier_notes(page, chain, &reworded->item);
    }
    end_rewording(page, chain);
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
}

void web_claim_notices_write_edits(struct web_page *page,
                                   const struct store_chain *chain)
{
    if (!has_later_wording(chain) && store_wordings_have_changed(chain)) {
        write_earlier_wording(page, chain);
    }
    write_blackout(page, chain);
}
