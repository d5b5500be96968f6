/* SPDX-License-Identifier: Apache-2.0 */
#include "search.h"

#include "../html/rater.h"
#include "hits.h"
#include "parts.h"
#include "protocol/text.h"

#define TYPING_COUNT 6

static struct assay_bytes asked(const struct web_page *page, const char *name)
{
    return assay_bytes_of(web_pairs_get(page->request->query, name));
}

static void write_teams(struct web_page *page, const struct assay_id *chosen)
{
    size_t count = 0;
    const struct assay_id *teams = present_visit_teams(page->visit, &count);
    WEB_HTML(&page->html, "<select name='team' aria-label='{team}'>"
                          "<option value=''>{search.all-desks}</option>");
    for (size_t i = 0; i < count; i++) {
        web_part_option(
            &page->html, web_id(ASSAY_ID_TEAM, &teams[i]),
            chosen != NULL && assay_id_equal(chosen, &teams[i]),
            web_desk_name(page,
                          web_rater_label(
                              page->visit, &teams[i],
                              store_team_name(page->visit->view, &teams[i]))));
    }
    WEB_HTML(&page->html, "</select>\n");
}

static void write_filters(struct web_page *page,
                          const struct search_query *query)
{
    static const char *const sorts[] = {"best", "newest", "spread", "speaker"};
    struct web_html *html = &page->html;
    WEB_HTML(html,
             "<form class='filters'>"
             "<input type='hidden' name='q' value='{}'>"
             "<input type='hidden' name='topic' value='{}'>\n",
             web_text(query->words), web_text(query->topic));
    write_teams(page, query->team);
    WEB_HTML(html, "<select name='rating' aria-label='{rating}'>"
                   "<option value=''>{search.all-ratings}</option>");
    for (enum assay_rating r = ASSAY_RATING_TRUE; r <= ASSAY_RATING_COUNT;
         r++) {
        const char *name = assay_rating_name(r);
        web_part_option(html, web_string(name), r == query->rating,
                        web_word("rating", name));
    }
    WEB_HTML(html, "</select>\n<select name='sort' aria-label='{sort}'>");
    for (size_t i = 0; i < sizeof(sorts) / sizeof(sorts[0]); i++) {
        web_part_option(
            html, web_string(sorts[i]),
            assay_bytes_equal(asked(page, "sort"), assay_bytes_of(sorts[i])),
            web_word("sort", sorts[i]));
    }
    WEB_HTML(html, "</select><button>{show}</button></form>\n");
}

static void write_next(struct web_page *page, const char *cursor)
{
    static const char *const kept[] = {"q", "topic", "team", "rating", "sort"};
    WEB_HTML(&page->html, "<p class='acts'><a rel='next' href='?after={}",
             web_string(cursor));
    for (size_t i = 0; i < sizeof(kept) / sizeof(kept[0]); i++) {
        if (asked(page, kept[i]).len > 0) {
            WEB_HTML(&page->html, "&amp;{}={}", web_string(kept[i]),
                     web_query(asked(page, kept[i])));
        }
    }
    WEB_HTML(&page->html, "'>{search.more}</a></p>\n");
}

/* Browsers cut what is pasted without a word. */
static bool fills_box(struct assay_bytes words)
{
    size_t units = 0;

    for (size_t pos = 0; pos < words.len;) {
        units += assay_text_next(words, &pos) > UINT16_MAX ? 2 : 1;
    }
    return units == WEB_SEARCH_BOX_MAX || units == WEB_SEARCH_BOX_MAX - 1;
}

static void write_results(struct web_page *page,
                          const struct search_query *query)
{
    struct search_hits *hits = web_hits_find(page, query);
    if (hits == NULL) {
        return;
    }
    WEB_HTML(&page->html, "<div id='found'>");
    if (fills_box(query->words)) {
        WEB_HTML(&page->html, "<p class='notice'>{search.cut}</p>");
    }
    if (search_hits_count_strong(hits) + hits->replaced.count == 0 &&
        hits->next[0] == '\0') {
        WEB_HTML(&page->html, "<p>{search.none}</p>");
    } else if (hits->is_similar) {
        WEB_HTML(&page->html, "<p class='notice'>{search.similar}</p>");
    }
    if (hits->meaning == SEARCH_MEANING_UNAVAILABLE) {
        WEB_HTML(&page->html, "<p class='small'>{search.words-only}</p>");
    }
    web_hits_write(page, hits, WEB_HIT_FULL);
    WEB_HTML(&page->html, "</div>\n");
    if (hits->next[0] != '\0') {
        write_next(page, hits->next);
    }
    search_hits_free(hits);
}

/* The heading never repeats the words: they may be a false post, or anything
 * that the maker of a link wants to see under the room's name. */
void web_search_page(struct web_page *page)
{
    struct assay_id team;
    struct search_query query = {
        .words = asked(page, "q"),
        .is_typing = asked(page, "typing").len > 0,
        .team = web_id_read(asked(page, "team"), ASSAY_ID_TEAM, &team) ? &team
                                                                       : NULL,
        .topic = asked(page, "topic"),
        .rating = assay_rating_by_name(asked(page, "rating")),
        .is_rated_first = true,
        .guesses = true,
        .is_joined_once = true,
        .spares_sources = true,
        .after = asked(page, "after"),
    };
    query.limit = query.is_typing ? TYPING_COUNT : 0;
    (void)search_sort_by_name(asked(page, "sort"), &query.sort);

    web_page_begin(page,
                   &(struct web_head){.title = web_word("search.title", NULL),
                                      .is_unlisted = true});
    WEB_HTML(&page->html, "<div class='narrow'><h1>{search.title}</h1>\n");
    if (query.topic.len > 0) {
        WEB_HTML(&page->html,
                 "<p class='said'>{field.topic} {} · "
                 "<a href='{/}feed.atom?topic={}'>{room.feed}</a></p>",
                 web_name(query.topic), web_query(query.topic));
    }
    if (page->room->is_static) {
        WEB_HTML(
            &page->html,
            "<div id='found'><noscript><p>{search.static}</p></noscript></div>"
            "<p class='acts'><a href='{~}list/'>{list.all}</a></p>");
    } else {
        write_filters(page, &query);
        write_results(page, &query);
        WEB_HTML(&page->html,
                 "<p class='acts'><a href='{~}thread/'>{paste.title}</a></p>");
    }
    WEB_HTML(&page->html, "</div>");
    web_page_end(page);
}
