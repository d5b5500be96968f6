/* SPDX-License-Identifier: Apache-2.0 */
#include "basis.h"

#include "formats/input/reasons.h"
#include "parts.h"
#include "reasons.h"

#define WORDING_LEN_MAX 240

/* A rating must not stand beside a statement for which it was not given. */
static void write_finding(struct web_page *page,
                          const struct store_lender *lender)
{
    const struct assay_verdict *verdict = &lender->verdict.verdict;
    const struct assay_claim *claim = &lender->statement;
    struct web_html *html = &page->html;

    web_rating_badge(html, verdict->rating, lender->verdict.word);
    if (lender->difference.of_text) {
        WEB_HTML(html,
                 "<p><small>{verdict.wording}</small> "
                 "<bdi lang='{}'>{}</bdi></p>",
                 web_text(claim->lang),
                 web_excerpt(claim->text, WORDING_LEN_MAX));
    }
    if (lender->difference.of_speaker) {
        web_part_speaker(page, claim);
    }
    if (verdict->headline.len > 0) {
        WEB_HTML(html,
                 "<p><small>{desk.why}</small> <bdi lang='{}'>{}</bdi></p>",
                 web_text(verdict->lang), web_text(verdict->headline));
    }
    web_lender_write_notice(html, page->visit, lender);
}

void web_basis_write_in_list(struct web_page *page,
                             const struct store_check *check)
{
    const struct store_lender *lender = check->lender;

    if (lender != NULL) {
        WEB_HTML(&page->html, "<div class='basis'>{} ",
                 WEB_SAY("desk.now", web_item_desk(page, &lender->verdict)));
        write_finding(page, lender);
        WEB_HTML(&page->html, "</div>");
    }
}

void web_basis_write_in_header(struct web_page *page,
                               const struct store_check *check)
{
    const struct store_lender *lender = check->lender;
    struct web_html *html = &page->html;

    if (lender == NULL) {
        return;
    }
    if (store_check_has(check, &lender->claim.id)) {
        WEB_HTML(html, "<ul class='desks'><li><a href='#{}'>",
                 web_item_address(&lender->verdict));
    } else {
        WEB_HTML(html, "<ul class='desks'><li><a href='{~}claim/{}/'>",
                 web_item_address(&lender->claim));
    }
    WEB_HTML(html, "{}</a> ",
             WEB_SAY("desk.now", web_item_desk(page, &lender->verdict)));
    write_finding(page, lender);
    WEB_HTML(html, "</li></ul>\n");
}

void web_basis_write_in_article(struct web_page *page,
                                const struct store_check *check)
{
    const struct store_lender *lender = check->lender;

    if (lender != NULL && lender->change->is_rationale_outdated) {
        WEB_HTML(
            &page->html, "<p><b>{}</b></p>",
            WEB_SAY("desk.now-writes", web_item_desk(page, &lender->verdict)));
        web_reasons_write(
            page, NULL,
            &(struct store_verdict){.verdict = lender->verdict.verdict});
    }
}

void web_basis_describe(struct web_page *page, const struct store_check *check,
                        struct assay_buffer *text)
{
    struct web_html plain = {.out = text,
                             .language = page->html.language,
                             .is_unescaped = true,
                             .is_text_only = true};

    if (check->lender != NULL) {
        const struct store_item *now = &check->lender->verdict;

        WEB_HTML(&plain, "{} {}", WEB_SAY("desk.now", web_item_desk(page, now)),
                 web_rating_word(now));
        web_lender_write_statement(&plain, check->lender);
        WEB_HTML(&plain, " – ");
        fmt_reasons_summary(&now->verdict, text);
    }
}
