/* SPDX-License-Identifier: Apache-2.0 */
#include "byline.h"

#include "../html/finding.h"
#include "protocol/reading/ascii.h"

static void write_approvals(struct web_page *page,
                            const struct store_verdict *verdict)
{
    size_t named_count = 0;
    if (verdict->signoffs_count == 0) {
        return;
    }
    WEB_HTML(&page->html, " · {}",
             WEB_SAY("verdict.approved", web_count(verdict->signoffs_count)));
    for (size_t i = 0; i < verdict->endorsements.count; i++) {
        const struct store_reply *approval = &verdict->endorsements.list[i];
        if (approval->counts && approval->item.member_name.len > 0) {
            WEB_HTML(&page->html, "{}{}",
                     web_string(named_count++ == 0 ? " (" : ", "),
                     web_name(approval->item.member_name));
        }
    }
    WEB_HTML(&page->html, "{}", web_string(named_count > 0 ? ")" : ""));
}

static void write_drafter(struct web_page *page, const struct store_item *draft)
{
    if (draft == NULL) {
        return;
    }
    WEB_HTML(&page->html, " · {}",
             draft->member_name.len > 0
                 ? WEB_SAY("verdict.drafted-name", web_name(draft->member_name))
                 : web_word("verdict.drafted",
                            assay_role_name(draft->validity.authority->role)));
}

void web_byline_write(struct web_page *page,
                      const struct store_verdict *verdict)
{
    struct web_html *html = &page->html;
    const struct store_item *item = &verdict->item;
    const struct store_verdict *credit = store_verdict_credit(verdict);
    const struct store_item *author = &credit->item;
    const char *rating = assay_rating_name(verdict->verdict.rating);
    if (item->word.len > 0 && !assay_ascii_is(item->word, rating)) {
        WEB_HTML(html, "{} · ",
                 WEB_SAY("verdict.means", web_word("rated", rating)));
    }
    WEB_HTML(html, "{} · {}", web_verdict_date(verdict),
             author->member_name.len > 0
                 ? WEB_SAY("verdict.by-name", web_name(author->member_name))
                 : web_word("verdict.by",
                            assay_role_name(author->validity.authority->role)));
    write_drafter(page, verdict->draft);
    write_approvals(page, credit);
    if (verdict->verdict.published.len > 0) {
        const struct store_item *dated =
            item->publication.is_minor_edit ? author : item;

        WEB_HTML(html, " · {}",
                 WEB_SAY("verdict.signed",
                         web_day(dated->row->record.payload.time_s)));
    }
}
