/* SPDX-License-Identifier: Apache-2.0 */
#include "basis.h"

#include "../html/original.h"
#include "formats/input/reasons.h"
#include "parts.h"
#include "protocol/rules/same_words.h"
#include "reasons.h"
#include "store/chain/wordings.h"
#include "store/public/visibility.h"
#include "versions.h"

#define WORDING_LEN_MAX 240

/* A rating must not stand beside a statement for which it was not given. */
static void write_finding(struct web_page *page,
                          const struct store_chain *whole,
                          const struct web_original *original)
{
    const struct assay_verdict *verdict = &original->verdict.verdict;
    const struct assay_claim *claim = &original->statement;
    struct web_html *html = &page->html;

    web_rating_badge(html, verdict->rating, original->verdict.word);
    if (!assay_same_words(claim->text, whole->claim.text)) {
        WEB_HTML(html,
                 "<p><small>{verdict.wording}</small> "
                 "<bdi lang='{}'>{}</bdi></p>",
                 web_text(claim->lang),
                 web_excerpt(claim->text, WORDING_LEN_MAX));
    }
    if (web_version_compare(claim, &whole->claim).of_speaker) {
        web_version_write_speaker(page, claim);
    }
    if (verdict->headline.len > 0) {
        WEB_HTML(html,
                 "<p><small>{desk.why}</small> <bdi lang='{}'>{}</bdi></p>",
                 web_text(verdict->lang), web_text(verdict->headline));
    }
    web_original_notice(html, page->visit, original);
}

void web_basis_write_in_list(struct web_page *page,
                             const struct store_chain *whole)
{
    struct web_original original;

    if (web_original_find(page->visit, whole, &original)) {
        WEB_HTML(&page->html, "<div class='basis'>{} ",
                 WEB_SAY("desk.now", web_item_desk(page, &original.verdict)));
        write_finding(page, whole, &original);
        WEB_HTML(&page->html, "</div>");
    }
}

void web_basis_write_in_header(struct web_page *page,
                               const struct store_chain *whole)
{
    struct web_html *html = &page->html;
    struct web_original original;

    if (!web_original_find(page->visit, whole, &original)) {
        return;
    }
    if (store_chain_has(whole, &original.claim.id)) {
        WEB_HTML(html, "<ul class='desks'><li><a href='#{}'>",
                 web_item_address(&original.verdict));
    } else {
        WEB_HTML(html, "<ul class='desks'><li><a href='{~}claim/{}/'>",
                 web_item_address(&original.claim));
    }
    WEB_HTML(html, "{}</a> ",
             WEB_SAY("desk.now", web_item_desk(page, &original.verdict)));
    write_finding(page, whole, &original);
    WEB_HTML(html, "</li></ul>\n");
}

void web_basis_write_in_article(struct web_page *page,
                                const struct store_chain *whole)
{
    struct web_original original;

    if (web_original_find(page->visit, whole, &original) &&
        original.borrower->original->is_rationale_outdated) {
        WEB_HTML(
            &page->html, "<p><b>{}</b></p>",
            WEB_SAY("desk.now-writes", web_item_desk(page, &original.verdict)));
        web_reasons_write(
            page, NULL,
            &(struct store_chain_verdict){.verdict = original.verdict.verdict});
    }
}

void web_basis_describe(struct web_page *page, const struct store_chain *whole,
                        struct assay_buffer *text)
{
    struct web_html plain = {.out = text,
                             .language = page->html.language,
                             .is_unescaped = true,
                             .is_text_only = true};
    struct web_original original;

    if (web_original_find(page->visit, whole, &original)) {
        const struct store_item *now = &original.verdict;

        WEB_HTML(&plain, "{} ", WEB_SAY("desk.now", web_item_desk(page, now)));
        web_finding_words(
            &plain, &(struct web_finding){.state = STORE_STATE_RATED,
                                          .standing = ASSAY_STANDING_SINGLE,
                                          .rating = now->rating,
                                          .word = now->word});
        web_original_statement(&plain, whole, &original);
        WEB_HTML(&plain, " – ");
        fmt_reasons_summary(&now->verdict, text);
    }
}

bool web_basis_is_corrected_elsewhere(struct web_page *page,
                                      const struct store_chain *chain)
{
    const struct assay_authority *author = chain->item.validity.authority;
    struct store_view *view = page->visit->visibility->view;
    struct assay_id at;
    struct store_row row;

    if (author == NULL || chain->is_replaced || chain->as_of_s != STORE_NOW ||
        chain->item.row->record.body.data == NULL ||
        present_visit_shows_team(page->visit, &author->team) ||
        !web_page_is_ok(page,
                        store_wordings_public(view, &chain->item.id, &at))) {
        return false;
    }
    /* Minor edits correct nothing. */
    for (size_t step = 0;
         step < ASSAY_ORIGINALS_MAX && !assay_id_equal(&at, &chain->item.id) &&
         web_page_is_ok(page, store_view_by_id(view, &at, &row));
         step++) {
        const struct assay_id *mended =
            assay_record_about(&row.record, ASSAY_REL_MINOR_EDIT_OF);

        if (mended == NULL) {
            return true;
        }
        at = *mended;
    }
    return false;
}
