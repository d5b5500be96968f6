/* SPDX-License-Identifier: Apache-2.0 */
#include "cited.h"

#include "../report.h"
#include "formats/text/shell.h"
#include "store/acts/page_notice.h"
#include "store/damaged.h"

static void tell_move(const struct assay_page_notice *said, bool is_old)
{
    struct assay_buffer word = {};

    fmt_shell_quote(&word, is_old ? said->new_url : said->url);
    cli_note(
        "This page has moved %s another address, whose verdicts are not "
        "included here and need a notice of their own. See: assay cited %.*s",
        is_old ? "to" : "from", (int)word.len,
        word.len > 0 ? (const char *)word.data : "");
    assay_buffer_clear(&word);
}

void cli_cited_tell_moves(struct store_view *view, const struct assay_id *desk,
                          const struct search_cited *page)
{
    const struct store_list_query all = {.list = STORE_LIST_KIND,
                                         .kind = ASSAY_KIND_PAGE_NOTICE};
    const struct assay_id team = desk != nullptr ? *desk : (struct assay_id){};
    struct assay_page_notice said;
    struct store_page_news news;
    struct store_row row;
    uint64_t lsn = 0;

    while (store_readable_list_next(view, &all, &lsn, &row) == ASSAY_OK) {
        if (!assay_page_notice_of(&row.record, &said) ||
            said.event != ASSAY_PAGE_MOVED) {
            continue;
        }
        const bool is_old = search_cited_has(page, said.url);

        if (is_old != search_cited_has(page, said.new_url) &&
            store_page_news_read(view, &team, said.url, &news) == ASSAY_OK &&
            (assay_id_equal(&news.own[said.event], &row.record.id) ||
             assay_id_equal(&news.theirs[said.event], &row.record.id))) {
            tell_move(&said, is_old);
        }
    }
}
