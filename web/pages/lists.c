/* SPDX-License-Identifier: Apache-2.0 */
#include "lists.h"

#include "../html/rater.h"
#include "hits.h"
#include "parts.h"
#include "protocol/check.h"

#define FIRST_COUNT 12
#define PAGE_COUNT 40
#define STATIC_COUNT_MAX 160

static const struct list {
    const char *name;
    const char *heading_key;
    const char *empty_key;
    unsigned standings;
    bool is_corrected;
    bool is_split_once;
} lists[] = {
    {"list", "list.all", "empty", 0, false, false},
    {"checks", "list.checks", "empty", SEARCH_STANDINGS_CHECKED, false, true},
    {"differ", "list.differ", "none",
     SEARCH_STANDING_BIT(ASSAY_STANDING_CONTESTED), false, false},
    {"corrections", "list.corrections", "none", 0, true, false},
    {"open", "list.open", "none", SEARCH_STANDING_BIT(ASSAY_STANDING_NONE),
     false, true},
};

static const struct list *find_list(struct assay_bytes name)
{
    for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++) {
        if (assay_bytes_equal(name, assay_bytes_of(lists[i].name))) {
            return &lists[i];
        }
    }
    return NULL;
}

static struct search_query query_of(const struct list *list,
                                    const struct assay_id *team)
{
    ASSAY_CHECK(list != NULL);
    return (struct search_query){
        .team = team,
        .standings = list->standings,
        .is_corrected = list->is_corrected,
        .is_by_corrector = list->is_corrected,
        .with_erased = list->is_corrected,
        /* In static files, a page is written only if a link leads to it. */
        .with_withdrawn = list->standings == 0,
        .is_joined_once = list->standings != 0,
        .is_check_once = true,
        .is_split_once = list->is_split_once,
        .spares_links = true,
        .sort = SEARCH_SORT_NEWEST,
        .limit = PAGE_COUNT,
    };
}

/* A static page ends at the smallest id in a range. With pages of a fixed
 * length, each new claim would change all files of the list. */
static void cut_static(struct search_hits *hits)
{
    size_t last = STATIC_COUNT_MAX - 1;
    if (hits->count != STATIC_COUNT_MAX) {
        return;
    }
    for (size_t i = PAGE_COUNT; i < hits->count; i++) {
        if (memcmp(hits->list[i].check->item->id.hash,
                   hits->list[last].check->item->id.hash, ASSAY_ID_SIZE) < 0) {
            last = i;
        }
    }
    search_hits_cut(hits, last + 1);
}

static void write_next(struct web_page *page, const struct assay_id *team,
                       const char *name, const struct search_hits *hits)
{
    if (hits->next[0] == '\0') {
        return;
    }
    WEB_HTML(&page->html, "<p class='acts'><a rel='next' href='{~}");
    if (team != NULL) {
        WEB_HTML(&page->html, "team/{}/", web_id(ASSAY_ID_TEAM, team));
    }
    WEB_HTML(&page->html, "{}/{}/'>{list.older}</a></p>\n", web_string(name),
             web_string(hits->next));
}

static void write_list(struct web_page *page, const struct list *list,
                       const struct search_query *query,
                       enum web_hit_form first)
{
    struct search_hits *hits = web_hits_find(page, query);
    if (hits == NULL) {
        return;
    }
    cut_static(hits);
    if (hits->count == 0 && hits->next[0] == '\0' && !hits->is_behind &&
        present_visit_damaged(page->visit)->count == 0) {
        WEB_HTML(&page->html, "<p>{}</p>", web_word("list", list->empty_key));
    }
    web_hits_write(page, hits, first);
    write_next(page, query->team, list->name, hits);
    search_hits_free(hits);
}

bool web_list_page(struct web_page *page, const struct assay_id *team,
                   struct assay_bytes name, struct assay_bytes after)
{
    const struct list *list = find_list(name);
    if (list == NULL) {
        return false;
    }
    struct web_head head = {.title = web_word(list->heading_key, NULL),
                            .team = team};
    struct search_query query = query_of(list, team);
    query.after = after;
    if (page->room->is_static) {
        query.limit = STATIC_COUNT_MAX;
        /* Old addresses need files, even if no entry leads to their check. */
        query.is_check_once = false;
    }
    web_page_begin(page, &head);
    WEB_HTML(&page->html, "<div class='narrow'>");
    if (team != NULL) {
        WEB_HTML(
            &page->html, "<p class='kicker'><a href='{~}team/{}/'>{}</a></p>",
            web_id(ASSAY_ID_TEAM, team),
            web_desk_name(page, web_rater_label(
                                    page->visit, team,
                                    store_team_name(page->visit->view, team))));
    }
    WEB_HTML(&page->html, "<h1>{}</h1>\n", head.title);
    if (list->is_corrected) {
        WEB_HTML(&page->html, "<p><a type='application/atom+xml' href='{/}");
        if (team != NULL) {
            WEB_HTML(&page->html, "team/{}/", web_id(ASSAY_ID_TEAM, team));
        }
        WEB_HTML(&page->html,
                 "corrections/feed.atom'>{list.corrections.feed}</a></p>\n");
    }
    write_list(page, list, &query, WEB_HIT_FULL);
    WEB_HTML(&page->html, "</div>");
    web_page_end(page);
    return true;
}

void web_list_checks(struct web_page *page, const struct assay_id *team)
{
    const struct list *list = find_list(assay_bytes_of("checks"));
    struct search_query query = query_of(list, team);
    query.limit = FIRST_COUNT;
    write_list(page, list, &query, team == NULL ? WEB_HIT_LEAD : WEB_HIT_FULL);
}

void web_list_brief(struct web_page *page, const struct assay_id *team,
                    const char *name)
{
    const struct list *list = find_list(assay_bytes_of(name));
    struct search_query query = query_of(list, team);
    if (web_hits_section(page, list->heading_key, query)) {
        WEB_HTML(&page->html,
                 "<p><a href='{}/'>{list.more}<span class='unseen'>: "
                 "{}</span></a></p>\n",
                 web_string(name), web_word(list->heading_key, NULL));
    }
}
