/* SPDX-License-Identifier: Apache-2.0 */
#include "taken_down.h"

#include "parts.h"
#include "store/public/cover.h"

/* The page must not give away that a draft or a stranger's claim exists. */
static bool would_show(struct web_page *page, const struct assay_record *claim)
{
    const struct store_visibility *room = page->visit->visibility;
    struct store_visibility uncovered = {.ledger = room->ledger,
                                         .view = room->view,
                                         .team = room->team,
                                         .ignores_covers = true};
    const bool shows = store_visibility_shows(&uncovered, claim);

    web_page_is_ok(page, uncovered.err);
    store_visibility_clear(&uncovered);
    return shows;
}

bool web_taken_down_page(struct web_page *page, const struct assay_id *claim)
{
    struct store_visibility *visibility = page->visit->visibility;
    const struct web_head head = {.title = web_word("down.title", NULL),
                                  .is_unlisted = true};
    struct store_cover cover;
    struct store_row row;

    if (!web_page_is_ok(page,
                        store_view_by_id(visibility->view, claim, &row)) ||
        row.record.payload.kind != ASSAY_KIND_CLAIM ||
        !store_cover_find(visibility, &row.record, &cover) ||
        !cover.is_taken_down || !would_show(page, &row.record)) {
        return false;
    }
    const struct assay_bytes desk =
        store_team_name(page->visit->view, &cover.takedown.team);
    page->response->status = 404;
    web_page_begin(page, &head);
    WEB_HTML(&page->html,
             "<h1>{}</h1><p class='said'>{}</p>"
             "<p class='acts'><a href='{~}'>{room.front}</a></p>",
             head.title,
             WEB_SAY("down.text", web_desk_name(page, desk),
                     web_day(cover.takedown.time_s)));
    web_page_end(page);
    return true;
}

void web_taken_down_notice(struct web_page *page,
                           const struct assay_record *claim)
{
    struct store_cover cover;

    if (claim->body.data != NULL ||
        !store_cover_find(page->visit->visibility, claim, &cover) ||
        !cover.is_taken_down) {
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
