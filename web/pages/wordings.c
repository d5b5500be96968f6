/* SPDX-License-Identifier: Apache-2.0 */
#include "wordings.h"

#include "parts.h"

/* A wording shows the words, or the speaker and date, that differ. */
static void write_wording(struct web_page *page,
                          const struct store_statement *wording)
{
    const struct assay_claim *claim = wording->claim;
    struct web_html *html = &page->html;

    WEB_HTML(html, "<li><small>{link.to.replaces} · {} · {}</small>",
             web_item_desk(page, wording->item),
             web_day(wording->item->publication.time_s));
    if (claim->text.len == 0) {
        WEB_HTML(html, "<p><i>{text.gone}</i></p>");
    } else if (wording->difference.of_text) {
        WEB_HTML(html, "<p class='prose' dir='auto' lang='{}'>{}</p>",
                 web_text(claim->lang), web_text(claim->text));
    }
    if (wording->difference.of_speaker) {
        web_part_speaker(page, claim);
    }
    WEB_HTML(html, "</li>\n");
}

static void write_fold(struct web_page *page, const struct store_check *check)
{
    struct web_html *html = &page->html;
    size_t count = 0;

    for (size_t i = 1; i < check->statement_count; i++) {
        if (check->statements[i].listing != STORE_LISTING_EARLIER) {
            continue;
        }
        if (count++ == 0) {
            WEB_HTML(html,
                     "<details class='wordings'>"
                     "<summary>{versions.wordings}</summary><ul class='rows'>");
        }
        write_wording(page, &check->statements[i]);
    }
    if (count > 0) {
        WEB_HTML(html, "</ul></details>\n");
    } else if (check->rewording.keeps_statement) {
        /* The notice of the rewording leads here. */
        WEB_HTML(html, "<p class='small wordings'>{versions.same}</p>\n");
    }
}

void web_wordings_write(struct web_page *page, const struct store_check *check)
{
    write_fold(page, check);
    for (size_t i = 1; i < check->statement_count; i++) {
        const struct store_statement *joined = &check->statements[i];

        if (!joined->item->is_waiting &&
            (joined->is_replaced || joined->item->is_blacked_out)) {
            web_part_hidden_link(page, joined->item);
        }
    }
}
