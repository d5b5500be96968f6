/* SPDX-License-Identifier: Apache-2.0 */
/* The newest checks as Atom (RFC 4287). An entry is a claim, so that a
 * correction replaces the old finding in a feed reader. */
#include "routes.h"

#include "../html/finding.h"
#include "../html/layout.h"
#include "../json/chain.h"
#include "../room/search.h"
#include "formats/text/display.h"

#define ENTRIES_MAX 50

/* The claim's page has the rest. */
#define VERDICTS_MAX 8
#define RATIONALE_LEN_MAX 1000

static uint64_t later(uint64_t a_s, uint64_t b_s)
{
    return a_s > b_s ? a_s : b_s;
}

/* By receipt: an author can state any time. */
static uint64_t changed_s(struct store_view *view,
                          const struct store_item *item)
{
    struct store_row retraction;

    if (item->is_retracted &&
        store_view_by_id(view, &item->retracted_by, &retraction) == ASSAY_OK) {
        return retraction.received_s;
    }
    return item->row->received_s;
}

static uint64_t updated_s(struct store_view *view,
                          const struct store_chain *whole)
{
    uint64_t last_s = changed_s(view, &whole->item);

    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *chain = store_chain_at(whole, i);

        for (size_t at = 0; at < chain->verdict_count; at++) {
            last_s = later(last_s, changed_s(view, &chain->verdicts[at].item));
        }
    }
    return last_s;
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

static void write_verdict(struct web_html *xml,
                          const struct store_chain_verdict *verdict)
{
    const struct store_item *item = &verdict->item;

    WEB_HTML(
        xml, "<p><strong>{}: {}</strong></p><p dir='auto'>{}</p>\n",
        web_name(item->team_name),
        item->word.len > 0
            ? web_name(item->word)
            : web_word("rating", assay_rating_name(verdict->verdict.rating)),
        web_excerpt(verdict->verdict.rationale, RATIONALE_LEN_MAX));
}

static void write_content(struct web_html *xml, const struct store_chain *whole)
{
    size_t count = 0;

    WEB_HTML(
        xml,
        "<content type='xhtml'><div xmlns='http://www.w3.org/1999/xhtml'>\n");
    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *chain = store_chain_at(whole, i);

        for (size_t at = 0; at < chain->verdict_count; at++) {
            if (web_verdict_counts(&chain->verdicts[at]) &&
                count++ < VERDICTS_MAX) {
                write_verdict(xml, &chain->verdicts[at]);
            }
        }
    }
    WEB_HTML(xml, "</div></content>\n");
}

static void write_entry(struct web_html *xml, struct store_view *view,
                        const struct search_hit *hit)
{
    const struct store_chain *chain = hit->chain;
    const struct web_value id = web_id(ASSAY_ID_CLAIM, &chain->item.id);
    const uint64_t last_s = updated_s(view, chain);

    WEB_HTML(xml, "<entry>\n<title>");
    web_finding_title(xml, chain);
    WEB_HTML(xml,
             "</title>\n<id>assay:{}</id>\n<link type='text/html' "
             "href='{/}claim/{}/'/>\n",
             id, id);
    write_time(xml, "published",
               hit->published_s < last_s ? hit->published_s : last_s);
    write_time(xml, "updated", last_s);
    for (size_t i = 0; i < chain->claim.topics.count; i++) {
        WEB_HTML(xml, "<category term='{}'/>\n",
                 web_text(chain->claim.topics.items[i]));
    }
    write_content(xml, chain);
    WEB_HTML(xml, "</entry>\n");
}

static void write_head(struct web_html *xml, const struct web_call *call,
                       const struct assay_id *team)
{
    const struct web_room *room = call->visit->room;
    const struct web_value name =
        team == NULL ? web_room_title(room)
                     : web_text(store_team_name(call->visit->view, team));
    const struct assay_bytes path = assay_bytes_of(call->request->path + 1);
    const struct assay_bytes folder = {path.data,
                                       path.len - strlen("feed.atom")};

    WEB_HTML(xml,
             "<?xml version='1.0' encoding='utf-8'?>\n"
             "<feed xmlns='http://www.w3.org/2005/Atom'>\n"
             "<title>{}</title>\n<author><name>{}</name></author>\n"
             "<id>{}{}</id>\n"
             "<link rel='self' href='{/}{}'/>\n"
             "<link type='text/html' href='{/}{}'/>\n",
             name, name, web_string(room->url == NULL ? "assay:" : room->url),
             web_text(path), web_text(path), web_text(folder));
}

static enum assay_err write_feed(struct web_call *call,
                                 const struct assay_id *team,
                                 const char *way_up)
{
    const struct search_query query = {.team = team,
                                       .standings = SEARCH_STANDINGS_CHECKED,
                                       .sort = SEARCH_SORT_NEWEST,
                                       .is_joined_once = true,
                                       .limit = ENTRIES_MAX};
    const char *url = call->visit->room->url;
    struct web_html xml = {.out = &call->response->body,
                           .language = web_language_find(NULL),
                           .root = url == NULL ? way_up : url,
                           .is_text_only = true};
    struct search_hits *hits = NULL;
    uint64_t last_s = 0;
    const enum assay_err err = web_visit_search(call->visit, &query, &hits);

    if (err != ASSAY_OK) {
        return err;
    }
    write_head(&xml, call, team);
    for (size_t i = 0; i < hits->count; i++) {
        last_s =
            later(last_s, updated_s(call->visit->view, hits->list[i].chain));
    }
    write_time(&xml, "updated", last_s);
    for (size_t i = 0; i < hits->count; i++) {
        write_entry(&xml, call->visit->view, &hits->list[i]);
    }
    call->response->is_partial = hits->is_behind;
    search_hits_free(hits);
    return web_call_bytes(call, "application/atom+xml; charset=utf-8",
                          assay_bytes_of("</feed>\n"));
}

enum assay_err web_api_feed(struct web_call *call)
{
    return write_feed(call, NULL, "./");
}

enum assay_err web_api_team_feed(struct web_call *call)
{
    struct store_row row;
    const enum assay_err err = web_call_row(call, ASSAY_KIND_FOUND, &row);

    return err == ASSAY_OK ? write_feed(call, &call->id, "../../") : err;
}
