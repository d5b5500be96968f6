/* SPDX-License-Identifier: Apache-2.0 */
#include "cited.h"

#include "../room/search.h"
#include "parts.h"
#include "search/cited/cited.h"
#include "sources.h"
#include "store/url/senders.h"
#include "verdict.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static constexpr size_t PAGE_COUNT = 40;
static constexpr size_t CLAIM_LEN_MAX = 500;
static constexpr size_t CURSOR_SIZE = 21;

struct listing {
    struct web_page *page;
    size_t count;
    char next[CURSOR_SIZE];
    bool has_more;
};

static void write_address(struct web_page *page,
                          const struct store_place *place)
{
    char copy[ASSAY_URL_MAX + 1];
    const struct assay_bytes url =
        store_sender_drop(store_place_url(place), copy, nullptr);

    WEB_HTML(&page->html, "<p class='said'>");
    if (store_place_title(place).len > 0) {
        WEB_HTML(&page->html, "<cite dir='auto'>{}</cite><br>",
                 web_text(store_place_title(place)));
    }
    WEB_HTML(&page->html,
             "<a href='{}' rel='nofollow noreferrer' dir='ltr'>{}</a></p>\n",
             web_url(url), web_text(url));
}

static enum assay_err write_resting(void *context,
                                    const struct search_resting *resting)
{
    struct listing *listing = context;
    struct web_page *page = listing->page;
    const struct store_item *item = &resting->verdict->item;

    if (listing->count == PAGE_COUNT) {
        listing->has_more = true;
        return ASSAY_E_NOT_FOUND;
    }
    if (listing->count++ == 0) {
        write_address(page, &resting->source->place);
        web_sources_write_notices(page, resting->source);
        WEB_HTML(&page->html, "<ul class='claims'>\n");
    }
    (void)snprintf(listing->next, CURSOR_SIZE, "%" PRIu64, resting->position);
    WEB_HTML(&page->html, "<li>");
    web_part_check(page, resting->check, CLAIM_LEN_MAX);
    WEB_HTML(&page->html, "<small>{}: {}", web_item_desk(page, item),
             web_rating_word(item));
    web_finding_notices(&page->html, resting->check);
    if (resting->is_traced) {
        WEB_HTML(&page->html, " · {cited.traced}");
    }
    if (resting->is_only_origin) {
        WEB_HTML(&page->html, " · <b>{cited.only}</b>");
    }
    WEB_HTML(&page->html, "</small>");
    web_verdict_write_stale(page, resting->verdict);
    WEB_HTML(&page->html, "</li>\n");
    return ASSAY_OK;
}

static void write_list(struct web_page *page, const struct search_cited *cited)
{
    const struct search_asker asker = web_visit_asker(page->visit);
    struct listing listing = {.page = page};
    bool is_behind = false;

    web_page_is_ok(page,
                   search_cited_each(page->visit->view, &asker, cited,
                                     write_resting, &listing, &is_behind));
    if (listing.count > 0) {
        WEB_HTML(&page->html, "</ul>\n");
    } else if (!is_behind) {
        WEB_HTML(&page->html, "<p>{cited.none}</p>");
    }
    if (is_behind) {
        page->response->exposure = WEB_PRIVATE;
        WEB_HTML(&page->html, "<p class='notice'>{search.behind}</p>");
    }
    if (listing.has_more) {
        WEB_HTML(&page->html,
                 "<p class='acts'><a rel='next' "
                 "href='{~}cited/{}/{}/'>{list.older}</a></p>\n",
                 web_string(search_cited_name(cited)),
                 web_string(listing.next));
    }
}

bool web_cited_page(struct web_page *page, struct assay_bytes name,
                    struct assay_bytes after)
{
    struct search_cited cited;
    char *end = nullptr;

    if (!search_cited_by_name(name, &cited)) {
        return false;
    }
    /* A slash follows each step of a path. */
    if (after.len > 0) {
        cited.after = strtoull((const char *)after.data, &end, 10);
        if (*end != '/') {
            return false;
        }
    }
    web_page_begin(page,
                   &(struct web_head){.title = web_word("cited.title", nullptr),
                                      .is_unlisted = true});
    WEB_HTML(&page->html, "<div class='narrow cited'><h1>{cited.title}</h1>\n");
    write_list(page, &cited);
    WEB_HTML(&page->html, "</div>");
    web_page_end(page);
    return true;
}

void web_cited_link(struct web_page *page, const struct store_place *place)
{
    const struct assay_bytes url = store_place_url(place);

    if (url.len > 0 && !page->is_file) {
        const struct search_cited cited = search_cited_page(url);

        WEB_HTML(
            &page->html,
            "<p class='small'><a href='{~}cited/{}/'>{cited.title}</a></p>",
            web_string(search_cited_name(&cited)));
    }
}
