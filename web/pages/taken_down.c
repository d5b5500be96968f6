/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The page has the status 404, and says who took the check down and when.
 */
#include "taken_down.h"

#include "../room/takedowns.h"
#include "other_desks.h"
#include "parts.h"
#include "store/public/cover.h"

bool web_taken_down_page(struct web_page *page, const struct assay_id *claim)
{
    const struct web_head head = {.title = web_word("down.title", NULL),
                                  .is_unlisted = true};
    struct store_takedown takedown;

    if (!web_page_is_ok(page,
                        web_takedowns_find(page->visit, claim, &takedown))) {
        return false;
    }
    const struct assay_bytes desk =
        store_team_name(page->visit->view, &takedown.team);
    page->response->status = 404;
    web_page_begin(page, &head);
    WEB_HTML(&page->html, "<h1>{}</h1><p class='said'>{}", head.title,
             WEB_SAY(takedown.is_awaited ? "awaited.text" : "down.text",
                     web_desk_name(page, desk), web_day(takedown.time_s)));
    if (takedown.is_awaited) {
        web_other_desks_link(page, &takedown.team, claim);
    }
    WEB_HTML(&page->html,
             "</p><p class='acts'><a href='{~}'>{room.front}</a></p>");
    web_page_end(page);
    return true;
}

void web_taken_down_notice(struct web_page *page,
                           const struct assay_record *claim)
{
    struct store_cover cover;

    if (claim->body.data != NULL ||
        !store_cover_find(page->visit->visibility, claim, &cover) ||
        !cover.is_taken_down || cover.takedown.is_awaited) {
        return;
    }
    const struct assay_bytes desk =
        store_team_name(page->visit->view, &cover.takedown.team);
    /* The page's proof may lack the takedown of another wording. */
    WEB_HTML(&page->html, "<div class='notice'>{}</div>\n",
             assay_id_equal(&cover.takedown.on, &claim->id)
                 ? WEB_SAY("down.text", web_desk_name(page, desk),
                           web_day(cover.takedown.time_s))
                 : web_word("down.title", NULL));
}
