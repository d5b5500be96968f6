/* SPDX-License-Identifier: Apache-2.0 */
#include "claim_notices.h"

#include "formats/text/display.h"
#include "other_desks.h"
#include "parts.h"
#include "taken_down.h"

static void write_withdrawal(struct web_page *page, const char *key,
                             const struct store_item *item)
{
    WEB_HTML(
        &page->html, "<p class='notice'><b>{}</b> {}</p>\n",
        WEB_SAY(key, web_item_desk(page, item), web_day(item->retracted_s)),
        web_name(item->retract_reason));
}

/* Another desk has reworded what this one has rated. */
static void write_correction(struct web_page *page,
                             const struct store_check *check)
{
    const struct assay_claim *claim = check->statements->newest->claim;
    struct web_html *html = &page->html;

    WEB_HTML(html, "<div class='notice'><b>{}</b>",
             WEB_SAY("claim.corrected-by", web_item_desk(page, check->item)));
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

static void end_rewording(struct web_page *page,
                          const struct store_rewording *rewording)
{
    for (size_t i = 0; i < rewording->note_count; i++) {
        web_part_prose(page, rewording->notes[i]);
    }
    WEB_HTML(&page->html, "</div>\n");
}

static void write_later_wording(struct web_page *page,
                                const struct store_check *check)
{
    const struct store_statement *own = check->statements;
    const struct store_rewording *rewording = &check->rewording;

    if (rewording->kind == STORE_REWORDING_WITHDRAWN) {
        write_withdrawal(page, "claim.withdrawn-newer", own->newest->item);
    } else if (rewording->kind == STORE_REWORDING_ELSEWHERE) {
        write_correction(page, check);
        end_rewording(page, rewording);
    } else if (rewording->kind == STORE_REWORDING_LATER) {
        WEB_HTML(&page->html,
                 "<div class='notice'><b>{claim.replaced}</b> "
                 "<a href='{~}claim/{}/'>{claim.new-wording}</a>",
                 web_id(ASSAY_ID_CLAIM, own->newest == own
                                            ? &own->replaced_by
                                            : &own->newest->item->id));
        end_rewording(page, rewording);
    }
}

void web_claim_notices_write_state(struct web_page *page,
                                   const struct store_check *check)
{
    struct web_html *html = &page->html;
    const struct store_item *item = check->item;
    if (check->as_of_s != STORE_NOW) {
        char time[FMT_TIME_MAX];
        fmt_time_words(check->as_of_s, time);
        WEB_HTML(html,
                 "<p class='notice'><b>{}</b> {claim.since} "
                 "<a href='./'>{claim.today}</a></p>\n",
                 WEB_SAY("claim.as-of", web_string(time)));
    }
    if (store_item_is_withdrawn(item)) {
        write_withdrawal(page, "claim.withdrawn", item);
    }
    if (check->retracted != nullptr) {
        write_withdrawal(page, "claim.retracted", check->retracted);
    }
    if (item->validity.state != ASSAY_STANDS) {
        WEB_HTML(html, "<p class='notice'><b>{claim.invalid}</b></p>\n");
    }
    write_later_wording(page, check);
    if (check->is_corrected_elsewhere) {
        WEB_HTML(html,
                 "<p class='notice'><b>{claim.corrected-elsewhere}</b></p>\n");
    }
    web_taken_down_notice(page, &item->row->record);
    web_other_desks_notices(page, check);
}

void web_claim_notices_write_edits(struct web_page *page,
                                   const struct store_check *check)
{
    const struct store_event *blackout = &check->blackout;

    if (check->rewording.kind == STORE_REWORDING_EARLIER) {
        WEB_HTML(&page->html,
                 "<div class='notice'><b>{change.reworded}</b>, {}. "
                 "<a href='#history'>{claim.first-wording}</a>",
                 web_day(check->rewording.time_s));
        end_rewording(page, &check->rewording);
    }
    if (blackout->kind != STORE_EVENT_NONE) {
        WEB_HTML(&page->html, "<div class='notice'>{}</div>\n",
                 WEB_SAY("claim.blacked-out", web_item_desk(page, blackout->of),
                         web_event_day(blackout)));
    }
}
