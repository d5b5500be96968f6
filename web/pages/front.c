/* SPDX-License-Identifier: Apache-2.0 */
#include "front.h"

#include "../html/rater.h"
#include "../room/domain.h"
#include "lists.h"
#include "parts.h"

#include <stdlib.h>

#define RAIL_DESKS_MAX 12

struct desk {
    const struct assay_id *id;
    struct assay_bytes name;
};

static int by_name(const void *left, const void *right)
{
    const struct desk *a = left;
    const struct desk *b = right;
    int order = memcmp(a->name.data, b->name.data,
                       a->name.len < b->name.len ? a->name.len : b->name.len);
    if (order == 0) {
        order = (a->name.len > b->name.len) - (a->name.len < b->name.len);
    }
    return order != 0 ? order : memcmp(a->id, b->id, sizeof(*a->id));
}

static void write_desk(struct web_page *page, const struct desk *desk)
{
    struct web_domain domain = web_domain_of(page->visit->view, desk->id);
    WEB_HTML(&page->html, "<li><a href='{~}team/{}/'>{}</a>",
             web_id(ASSAY_ID_TEAM, desk->id),
             web_name(web_rater_label(page->visit, desk->id, desk->name)));
    if (domain.confirmed_s != 0) {
        WEB_HTML(&page->html, "<small>{}</small>",
                 WEB_SAY("team.confirmed", web_text(domain.host)));
    }
    WEB_HTML(&page->html, "</li>\n");
}

static void write_desks(struct web_page *page, size_t max)
{
    size_t team_count = 0;
    const struct assay_id *teams =
        present_visit_teams(page->visit, &team_count);
    struct desk *desks = calloc(team_count + 1, sizeof(*desks));
    size_t count = 0;
    if (desks == NULL) {
        page->err = ASSAY_E_NOMEM;
        return;
    }
    for (size_t i = 0; i < team_count; i++) {
        desks[count] = (struct desk){
            &teams[i], store_team_name(page->visit->view, &teams[i])};
        count += desks[count].name.len > 0 ? 1 : 0;
    }
    qsort(desks, count, sizeof(*desks), by_name);
    for (size_t i = 0; i < count && i < max; i++) {
        write_desk(page, &desks[i]);
    }
    if (count > max) {
        WEB_HTML(&page->html, "<li><a href='{~}teams/'>{}</a></li>",
                 WEB_SAY("more.show", web_count(count - max)));
    }
    free(desks);
}

void web_front_page(struct web_page *page)
{
    const struct web_head head = {.title = web_word("front.title", NULL),
                                  .description = web_word("front.about", NULL)};

    /* A check may be in several of the lists. */
    page->visit->keeps_checks = true;
    web_page_begin(page, &head);
    WEB_HTML(&page->html, "<div class='columns'><div>"
                          "<h1 class='section'>{front.title}</h1>\n");
    web_list_checks(page, NULL);
    WEB_HTML(&page->html, "</div>\n<aside>");
    web_list_brief(page, NULL, "differ");
    web_list_brief(page, NULL, "corrections");
    web_list_brief(page, NULL, "open");
    struct web_section section = web_section_begin(page, "front.desks", "rows");
    write_desks(page, RAIL_DESKS_MAX);
    web_section_end(page, &section);
    WEB_HTML(&page->html, "</aside></div>\n");
    web_page_end(page);
}

void web_desks_page(struct web_page *page)
{
    web_page_begin(page,
                   &(struct web_head){.title = web_word("front.desks", NULL)});
    WEB_HTML(&page->html,
             "<div class='narrow'><h1>{front.desks}</h1><ul class='rows'>");
    write_desks(page, SIZE_MAX);
    WEB_HTML(&page->html, "</ul></div>\n");
    web_page_end(page);
}
