/* SPDX-License-Identifier: Apache-2.0 */
#include "witnesses.h"

#include "parts.h"
#include "store/public/visibility.h"
#include "store/teams/rooms.h"
#include "store/view_cache.h"
#include "system/array.h"

#include <sodium.h>
#include <stdio.h>

#define DAY_S 86400
#define GROUP_LEN 8

#define HOST_CHARACTERS                                                        \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-:"

static void write_witness(struct web_page *page,
                          const struct assay_witness *witness)
{
    const unsigned minutes = (unsigned)(witness->time_s % DAY_S / 60);
    char clock[sizeof("00:00 UTC") + 8];

    (void)snprintf(clock, sizeof(clock), "%02u:%02u UTC", minutes / 60,
                   minutes % 60);
    struct web_value words =
        WEB_SAY("witness", web_desk_name(page, witness->name),
                web_day(witness->time_s), web_string(clock));

    words.variant = assay_witness_state_name(witness->state);
    WEB_HTML(&page->html, "<p class='small witness'>{}</p>\n", words);
}

void web_witnesses_write(struct web_page *page, const struct store_item *item)
{
    /* On a site, "Check it yourself" lists them. A file may be printed. */
    for (size_t i = 0; page->is_file && i < item->witness_count; i++) {
        write_witness(page, &item->witnesses[i]);
    }
    if (item->dating == ASSAY_DATING_OLDER) {
        WEB_HTML(&page->html, "<p class='small witness'>{dating.older}</p>\n");
    } else if (item->dating == ASSAY_DATING_LATE) {
        WEB_HTML(
            &page->html, "<p class='notice'>{}</p>\n",
            WEB_SAY("dating.late", web_day(item->row->record.payload.time_s)));
    }
}

void web_histories_write(struct web_page *page,
                         const struct store_verdict *verdict)
{
    struct web_html *html = &page->html;
    char group[2 * GROUP_LEN + 1];

    if (verdict->other_history == NULL) {
        return;
    }
    WEB_HTML(html,
             "<div class='notice'><b>{histories}</b><p>{histories.text} "
             "<a href='#{}'>{histories.other}</a></p>"
             "<p class='small'>{histories.signature} <bdi>",
             web_item_address(&verdict->other_history->item));
    for (size_t at = 0; at < ASSAY_SIGNATURE_SIZE; at += GROUP_LEN) {
        sodium_bin2hex(group, sizeof(group),
                       verdict->item.row->record.signature + at, GROUP_LEN);
        WEB_HTML(html, "{} ", web_string(group));
    }
    WEB_HTML(html, "</bdi></p></div>\n");
}

/* A partner chooses its address, and must not write the policy with it. */
static void add_origin(const char *room, struct assay_buffer *origins)
{
    const char *host = strstr(room, "://") + strlen("://");
    const char *end = host + strspn(host, HOST_CHARACTERS);

    if (*end == '/' && end > host) {
        assay_buffer_add_byte(origins, ' ');
        assay_buffer_add(origins, (struct assay_bytes){(const uint8_t *)room,
                                                       (size_t)(end - room)});
    }
}

static bool find_origins(struct web_page *page, struct assay_buffer *origins)
{
    struct assay_buffer rooms = {0};
    size_t count = 0;
    const struct assay_id *teams = present_visit_teams(page->visit, &count);
    const bool is_found = web_page_is_ok(
        page, store_rooms_find(page->visit->view, teams, count, &rooms));

    for (size_t at = 0; is_found && at < rooms.len;) {
        const char *room = (const char *)rooms.data + at;

        add_origin(room, origins);
        at += strlen(room) + 1;
    }
    if (origins->len > 0) {
        assay_buffer_add_byte(origins, 0);
    }
    assay_buffer_clear(&rooms);
    return is_found && present_visit_err(page->visit) == ASSAY_OK;
}

void web_witnesses_allow_rooms(struct web_page *page)
{
    struct assay_buffer *origins = &page->response->origins;
    struct store_view *view = page->visit->visibility->view;
    const uint64_t as_of_s = store_view_as_of(page->visit->view);
    struct assay_buffer key = {0};

    SYSTEM_ARRAY_ADD(&key, as_of_s);
    store_visibility_cache_key(page->visit->visibility, &key);
    if (!store_view_cache_get(view, STORE_QUESTION_ROOM_ORIGINS, &key,
                              origins) &&
        find_origins(page, origins)) {
        store_view_cache_put(view, STORE_QUESTION_ROOM_ORIGINS, &key, origins);
    }
    if (!web_page_is_ok(page, assay_buffer_err(origins))) {
        assay_buffer_clear(origins);
    }
    assay_buffer_clear(&key);
}
