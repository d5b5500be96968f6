/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The newest checks as Atom (RFC 4287). An entry is a check, so that a
 * correction or retraction replaces the old finding in a feed reader.
 *
 * The newest checks are followed by those on which a recent retraction, review,
 * correction, takedown or undone link bears, up to WEB_ATOM_ENTRIES_MAX of
 * each. A title begins with the finding, and ends with a dated note if the
 * check is under review or has changed. A part of a split claim has an entry of
 * its own only in a search by words or address, and after a retraction or
 * review.
 *
 * Many feed readers never show an updated entry. So the feed of corrections has
 * an entry for each change of the same checks.
 */
#include "routes.h"

#include "../html/finding.h"
#include "../html/look.h"
#include "../html/rater.h"
#include "../room/search.h"
#include "atom_changes.h"
#include "atom_words.h"
#include "filters.h"
#include "formats/text/display.h"
#include "present/json/chain.h"
#include "store/chain/original.h"
#include "store/chain/wordings.h"
#include "store/damaged.h"
#include "store/fact_check/date.h"
#include "store/presented/read.h"
#include "system/array.h"

#define CORRECTIONS_MAX 100

/* By receipt: an author can state any time. */
static uint64_t last_event_s(struct store_view *view,
                             const struct store_check *check)
{
    struct store_row row;
    uint64_t last_s = 0;

    for (size_t i = 0; i < check->history.count; i++) {
        const struct store_event *event = &check->history.list[i];

        if (event->kind != STORE_EVENT_MOVED &&
            event->kind != STORE_EVENT_MINOR_EDIT &&
            store_view_by_id(view, &event->record, &row) == ASSAY_OK) {
            last_s = web_atom_later(last_s, row.received_s);
        }
    }
    return last_s;
}

static uint64_t updated_s(struct store_view *view,
                          const struct web_atom_entry *entry)
{
    const struct store_check *check = entry->check;
    uint64_t last_s =
        web_atom_later(entry->changed_s, last_event_s(view, check));

    for (size_t i = 0; i < check->part_count; i++) {
        last_s = web_atom_later(last_s, last_event_s(view, check->parts[i]));
    }
    return last_s != 0 ? last_s : check->item->row->received_s;
}

static void write_time(struct web_html *xml, const char *element,
                       uint64_t time_s)
{
    char text[FMT_TIME_MAX];

    if (fmt_time_rfc3339(time_s, text)) {
        WEB_HTML(xml, "<{}>{}</{}>\n", web_string(element), web_string(text),
                 web_string(element));
    }
}

/* A black-out or a move makes a copy of the record, which keeps the origin. */
static void write_name(struct web_html *xml, struct present_visit *visit,
                       const struct web_atom_entry *entry)
{
    const struct store_check *check = entry->check;
    const struct store_event *change = &entry->correction;

    WEB_HTML(xml, "<title>");
    if (change->kind == STORE_EVENT_NONE) {
        web_atom_title(xml, visit, check);
        WEB_HTML(xml, "</title>\n<id>assay:{}</id>\n",
                 web_id(ASSAY_ID_CLAIM, &check->first->item->id));
        return;
    }
    const bool is_removal = change->kind == STORE_EVENT_RETRACTED ||
                            change->kind == STORE_EVENT_WITHDRAWN;

    web_event_words(xml, check, change);
    WEB_HTML(xml, " ({}) – ", web_rater_name(xml, visit, change->of));
    web_finding_title(xml, visit, check);
    WEB_HTML(xml, "</title>\n<id>assay:{}:{}</id>\n",
             web_string(is_removal ? "retraction" : "correction"),
             web_id(change->version != NULL ? ASSAY_ID_VERDICT : ASSAY_ID_CLAIM,
                    store_item_origin(change->of)));
}

static void write_entry(struct web_html *xml, struct present_visit *visit,
                        const struct web_atom_entry *entry)
{
    const struct store_check *check = entry->check;
    const bool is_check = entry->correction.kind == STORE_EVENT_NONE;
    const struct store_event notice =
        is_check ? check->notice : entry->correction;
    const uint64_t last_s = updated_s(visit->view, entry);
    const uint64_t first_s =
        is_check ? store_check_date(check, entry->published_s) : notice.time_s;

    WEB_HTML(xml, "<entry>\n");
    write_name(xml, visit, entry);
    WEB_HTML(xml, "<link type='text/html' href='{/}claim/{}/",
             web_id(ASSAY_ID_CLAIM, &check->statements->shown->item->id));
    web_rater_write_anchor(xml, visit, check);
    WEB_HTML(xml, "'/>\n");
    write_time(xml, "published", first_s < last_s ? first_s : last_s);
    write_time(xml, "updated", last_s);
    for (size_t i = 0; i < check->claim->topics.count; i++) {
        WEB_HTML(xml, "<category term='{}'/>\n",
                 web_text(check->claim->topics.items[i]));
    }
    web_atom_content(xml, visit, check, &notice);
    WEB_HTML(xml, "</entry>\n");
}

/* A correction stands above the new rating of the desk that has made it. */
static void write_for_its_desk(struct web_html *xml,
                               struct present_visit *visit,
                               struct web_atom_entry entry)
{
    const struct store_viewer readers = present_visit_readers(visit);
    struct store_check *theirs = NULL;

    if (entry.correction.kind != STORE_EVENT_NONE) {
        xml->out->has_failed |=
            store_check_read_for(&readers, entry.check, &entry.correction,
                                 &theirs) != ASSAY_OK;
    }
    entry.check = theirs != NULL ? theirs : entry.check;
    write_entry(xml, visit, &entry);
    store_check_free(theirs);
}

static void write_head(struct web_html *xml, const struct web_call *call,
                       const struct web_atom_feed *feed)
{
    const struct assay_id *team = feed->query.team;
    const struct web_value filters =
        web_text(assay_buffer_bytes(&feed->filters));
    const struct present_room *room = call->visit->room;
    const struct web_value name =
        team == NULL
            ? web_look_name(room, call->visit)
            : web_text(web_rater_label(
                  call->visit, team, store_team_name(call->visit->view, team)));
    const struct assay_bytes path = assay_bytes_of(call->request->path + 1);
    const struct assay_bytes folder = {path.data,
                                       path.len - strlen("feed.atom")};

    WEB_HTML(xml,
             "<?xml version='1.0' encoding='utf-8'?>\n"
             "<feed xmlns='http://www.w3.org/2005/Atom'>\n"
             "<title>{}",
             name);
    if (feed->query.is_corrected) {
        WEB_HTML(xml, " – {list.corrections}");
    }
    WEB_HTML(xml,
             "</title>\n<author><name>{}</name></author>\n"
             "<id>{}{}{}</id>\n"
             "<link rel='self' href='{/}{}{}'/>\n"
             "<link type='text/html' href='{/}{}'/>\n",
             name, web_string(room->url == NULL ? "assay:" : room->url),
             web_text(path), filters, web_text(path), filters,
             web_text(folder));
}

/* --- The feed of corrections */

/* The newest first. */
static int compare_corrections(const void *left, const void *right)
{
    const struct store_event *a =
        &((const struct web_atom_entry *)left)->correction;
    const struct store_event *b =
        &((const struct web_atom_entry *)right)->correction;

    if (a->time_s != b->time_s) {
        return a->time_s > b->time_s ? -1 : 1;
    }
    const int order =
        system_array_compare_u64(&b->of->row->lsn, &a->of->row->lsn);

    return order != 0 ? order : (int)b->kind - (int)a->kind;
}

/* --- The answer */

static enum assay_err write_entries(struct web_call *call,
                                    const struct web_atom_feed *feed,
                                    const char *way_up,
                                    const struct web_atom_entry *entries,
                                    size_t count)
{
    const char *url = call->visit->room->url;
    struct web_html xml = {.out = &call->response->body,
                           .language = web_language_find(NULL),
                           .root = url == NULL ? way_up : url,
                           .is_text_only = true};
    uint64_t last_s = 0;

    write_head(&xml, call, feed);
    for (size_t i = 0; i < count; i++) {
        last_s =
            web_atom_later(last_s, updated_s(call->visit->view, &entries[i]));
    }
    write_time(&xml, "updated", last_s);
    if (present_visit_damaged(call->visit)->count > 0) {
        WEB_HTML(&xml, "<subtitle>{unsound.left-out}</subtitle>\n");
    }
    for (size_t i = 0; i < count; i++) {
        write_for_its_desk(&xml, call->visit, entries[i]);
    }
    return web_call_bytes(call, "application/atom+xml; charset=utf-8",
                          assay_bytes_of("</feed>\n"));
}

static enum assay_err write_corrections(struct web_call *call,
                                        const struct web_atom_feed *feed,
                                        const char *way_up)
{
    struct assay_buffer entries = {0};

    for (size_t at = 0; at < feed->count; at++) {
        struct web_atom_entry entry = feed->entries[at];

        for (size_t i = 0; i < entry.check->changes.count; i++) {
            entry.correction = entry.check->changes.list[i];
            SYSTEM_ARRAY_ADD(&entries, entry);
        }
    }
    const size_t count = system_array_unique(
        &entries, sizeof(struct web_atom_entry), compare_corrections);
    enum assay_err err = assay_buffer_err(&entries);

    if (err == ASSAY_OK) {
        err = write_entries(call, feed, way_up, system_array_items(&entries),
                            count < CORRECTIONS_MAX ? count : CORRECTIONS_MAX);
    }
    assay_buffer_clear(&entries);
    return err;
}

/* An earlier wording shares its entry's id with the one that readers get, so it
 * has an entry only in the feed of a desk that has rated no other. */
static bool has_own_entry(const struct web_atom_feed *feed,
                          const struct search_hits *hits,
                          const struct store_check *check)
{
    for (size_t i = 0;
         check->statements->shown != check->statements && i < hits->count;
         i++) {
        if (feed->query.team == NULL ||
            assay_id_equal(&hits->list[i].check->item->id,
                           &check->statements->shown->item->id)) {
            return false;
        }
    }
    return true;
}

/* A feed has matches only: nobody has subscribed to similar claims. */
static enum assay_err write_hits(struct web_call *call,
                                 struct web_atom_feed *feed,
                                 const struct search_hits *hits,
                                 const char *way_up)
{
    static const enum assay_kind kinds[] = {
        ASSAY_KIND_RETRACT, ASSAY_KIND_CHALLENGE, ASSAY_KIND_VERDICT,
        ASSAY_KIND_TAKEDOWN, ASSAY_KIND_LINK};
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; !hits->is_similar && i < hits->count; i++) {
        if (has_own_entry(feed, hits, hits->list[i].check)) {
            feed->entries[feed->count++] = (struct web_atom_entry){
                .check = hits->list[i].check,
                .published_s = hits->list[i].published_s};
        }
    }
    const size_t hit_count = feed->count;

    for (size_t i = 0; err == ASSAY_OK && !hits->is_similar && i < hits->count;
         i++) {
        err = web_atom_add_shown(feed, hits->list[i].check);
    }
    call->response->is_partial = hits->is_behind;
    for (size_t i = 0; err == ASSAY_OK && i < sizeof(kinds) / sizeof(*kinds);
         i++) {
        err = web_atom_add_changed(feed, kinds[i]);
    }
    if (err == ASSAY_OK) {
        err =
            feed->query.is_corrected
                ? write_corrections(call, feed, way_up)
                : write_entries(call, feed, way_up, feed->entries, feed->count);
    }
    while (feed->count > hit_count) {
        store_check_free(feed->entries[--feed->count].check);
    }
    return err;
}

/* Feed readers add parameters of their own, so unknown ones are passed over. */
static enum assay_err write_feed(struct web_call *call,
                                 const struct assay_id *team)
{
    static const char *const ways_up[2][2] = {{"./", "../"},
                                              {"../../", "../../../"}};
    const bool is_corrected =
        strstr(call->request->path, "/corrections/") != NULL;
    struct assay_id named;
    struct web_atom_feed feed = {.visit = call->visit,
                                 .query = web_filters_read(call, &named)};
    struct search_query *query = &feed.query;
    struct search_hits *hits = NULL;

    if (call->is_refused) {
        return ASSAY_OK;
    }
    if (team != NULL) {
        query->team = team;
    }
    if (query->standings == 0 && !is_corrected) {
        query->standings = SEARCH_STANDINGS_CHECKED;
    }
    query->sort = SEARCH_SORT_NEWEST;
    query->is_corrected = query->with_erased = query->with_withdrawn =
        is_corrected;
    query->is_check_once = is_corrected;
    query->is_joined_once = query->is_rated_first = !is_corrected;
    query->is_split_once =
        !is_corrected && query->words.len + query->url.len == 0;
    query->spares_model = true;
    query->limit = WEB_ATOM_ENTRIES_MAX;
    web_filters_write(call, &feed.filters);
    enum assay_err err = assay_buffer_err(&feed.filters);

    if (err == ASSAY_OK) {
        err = web_visit_search(call->visit, query, &hits);
    }
    if (err == ASSAY_OK) {
        err =
            write_hits(call, &feed, hits, ways_up[team != NULL][is_corrected]);
    }
    if (err == ASSAY_E_LIMIT) {
        web_call_refuse(call, "The search", "is too long. Use fewer words");
        err = ASSAY_OK;
    }
    search_hits_free(hits);
    assay_buffer_clear(&feed.filters);
    return err;
}

enum assay_err web_api_feed(struct web_call *call)
{
    return write_feed(call, NULL);
}

enum assay_err web_api_team_feed(struct web_call *call)
{
    struct store_row row;
    const enum assay_err err = web_call_row(call, ASSAY_KIND_FOUND, &row);

    return err == ASSAY_OK ? write_feed(call, &call->id) : err;
}
