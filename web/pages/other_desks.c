/* SPDX-License-Identifier: Apache-2.0 */
#include "other_desks.h"

#include "parts.h"
#include "store/log.h"
#include "store/public/cover.h"
#include "store/refs.h"
#include "store/teams/awaited.h"
#include "store/teams/former.h"
#include "system/array.h"

struct notice {
    struct assay_id team;
    struct assay_id claim; /* At the team's site. */
    uint64_t time_s;
    bool is_awaited; /* A change of that time is. Or else all since then are. */
};

/* A desk gets only its first notice. */
static void add(struct assay_buffer *notices, const struct assay_record *record,
                struct notice notice)
{
    const struct notice *list = system_array_items(notices);
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);

    for (size_t i = 0; i < notices->len / sizeof(*list); i++) {
        if (assay_id_equal(&list[i].team, &notice.team)) {
            return;
        }
    }
    notice.claim = on != nullptr ? *on : record->id;
    SYSTEM_ARRAY_ADD(notices, notice);
}

static void look_at(struct web_page *page, const struct assay_id *id,
                    struct assay_buffer *notices)
{
    struct store_visibility *room = page->visit->visibility;
    struct store_cover cover;
    struct store_row row;
    struct store_log log;

    if (!web_page_is_ok(page, store_view_by_id(room->view, id, &row)) ||
        !web_page_is_ok(
            page,
            store_log_find(room->view, assay_record_log(&row.record), &log))) {
        return;
    }
    if ((store_cover_find(room, &row.record, &cover) &&
         cover.takedown.is_awaited) ||
        web_page_is_ok(page, store_takedown_awaited(room->view, id, false,
                                                    &cover.takedown))) {
        add(notices, &row.record,
            (struct notice){.team = log.team,
                            .time_s = cover.takedown.time_s,
                            .is_awaited = true});
    }
}

static void look_at_verdict(struct web_page *page,
                            const struct store_verdict *verdict,
                            struct assay_buffer *notices)
{
    look_at(page, &verdict->item.id, notices);
    if (verdict->item.basis.state != ASSAY_BASIS_NONE) {
        look_at(page, &verdict->item.basis.newest, notices);
    }
    for (size_t i = 0; i < verdict->cite_count; i++) {
        look_at(page, &verdict->cites[i], notices);
    }
}

/* The chain lacks a verdict whose change is awaited, and one that is withheld
 * as a copy of removed words. */
static void look_at_withheld(struct web_page *page,
                             const struct assay_id *claim,
                             struct assay_buffer *notices)
{
    struct store_visibility *room = page->visit->visibility;
    struct store_cover cover;
    struct store_row row;
    struct assay_id team;
    uint64_t lsn = 0;

    while (
        web_page_is_ok(page, store_refs_next(room->view, claim,
                                             ASSAY_KIND_VERDICT, &lsn, &row))) {
        if (!store_cover_find(room, &row.record, &cover) ||
            !store_visibility_find_team(room, &row.record, &team)) {
            continue;
        }
        if (cover.is_borrowed && store_visibility_is_room_of(room, &team)) {
            look_at(page, &cover.hidden, notices);
        } else if (cover.takedown.is_awaited && !cover.is_hidden &&
                   present_visit_shows_team(page->visit, &team)) {
            look_at(page, &row.record.id, notices);
        }
    }
}

void web_other_desks_link(struct web_page *page, const struct assay_id *team,
                          const struct assay_id *claim)
{
    struct store_view *view = page->visit->visibility->view;
    struct store_former_state state = {.team = *team};

    (void)web_page_is_ok(page, store_former_state_get(view, &state));
    if (state.room[0] == '\0' || state.is_second_hand) {
        store_former_room(view, &(struct store_former){.team = *team},
                          state.room);
    }
    if (state.room[0] != '\0') {
        WEB_HTML(&page->html, " <a href='{}claim/{}/' rel='nofollow'>{}</a>",
                 web_string(state.room), web_id(ASSAY_ID_CLAIM, claim),
                 WEB_SAY("awaited.link",
                         web_desk_name(
                             page, store_team_name(page->visit->view, team))));
    }
}

static void write_notice(struct web_page *page, const struct notice *notice)
{
    const struct web_value desk =
        web_desk_name(page, store_team_name(page->visit->view, &notice->team));

    WEB_HTML(&page->html, "<p class='notice'>{}",
             notice->is_awaited
                 ? WEB_SAY("awaited.text", desk, web_day(notice->time_s))
                 : WEB_SAY("awaited.cut-off", desk, web_day(notice->time_s)));
    web_other_desks_link(page, &notice->team, &notice->claim);
    WEB_HTML(&page->html, "</p>\n");
}

static void look_at_check(struct web_page *page,
                          const struct store_check *check,
                          struct assay_buffer *notices)
{
    look_at(page, &check->item->id, notices);
    look_at_withheld(page, &check->item->id, notices);
    for (size_t i = 0; i < check->verdicts.count; i++) {
        if (!check->verdicts.list[i]->is_superseded) {
            look_at_verdict(page, check->verdicts.list[i], notices);
        }
    }
}

void web_other_desks_notices(struct web_page *page,
                             const struct store_check *check)
{
    struct assay_buffer notices = {0};

    if (web_page_is_ok(page,
                       store_awaited_exist(page->visit->visibility->view))) {
        look_at_check(page, check, &notices);
    }
    for (size_t i = 0; i < check->behind_count; i++) {
        const struct store_item *item = check->behind[i].item;

        add(&notices, &item->row->record,
            (struct notice){.team = *store_item_team(item),
                            .time_s = check->behind[i].since_s});
    }
    const struct notice *list = system_array_items(&notices);

    for (size_t i = 0; i < notices.len / sizeof(*list); i++) {
        write_notice(page, &list[i]);
    }
    assay_buffer_clear_for(&notices, page->html.out);
}
