/* SPDX-License-Identifier: Apache-2.0 */
#include "news.h"

#include "store/public/news.h"
#include "store/public/reader_view.h"
#include "system/array.h"

struct listing {
    struct fmt_doc *doc;
    struct store_view *view;
    struct assay_buffer news;
    size_t limit;
};

static json_t *entry_of(const struct listing *listing,
                        const struct store_news *news)
{
    struct fmt_doc *doc = listing->doc;
    json_t *entry = fmt_doc_object(doc);

    fmt_doc_put_word(doc, entry, "event", store_event_name(news->kind));
    fmt_doc_put_time(doc, entry, "received", news->arrived_s);
    fmt_doc_put_id(doc, entry, "team", ASSAY_ID_TEAM, news->team.hash);
    fmt_doc_put_text(doc, entry, "team_name",
                     store_team_name(listing->view, &news->team));
    fmt_doc_put_id(doc, entry, "claim", ASSAY_ID_CLAIM, news->claim.hash);
    fmt_doc_put_text(doc, entry, "text", news->text);
    fmt_doc_put_word(doc, entry, "rating",
                     news->rating != 0 ? assay_rating_name(news->rating)
                                       : NULL);
    fmt_doc_put_text(doc, entry, "word", news->word);
    fmt_doc_put_text(doc, entry, "note", news->note);
    return entry;
}

static void put_group(const struct listing *listing, bool wants_changes,
                      json_t *desk)
{
    const struct store_news *news = system_array_items(&listing->news);
    struct fmt_doc *doc = listing->doc;
    json_t *list = fmt_doc_list(doc);
    size_t count = 0;

    for (size_t i = 0; i < listing->news.len / sizeof(*news); i++) {
        const bool is_change = news[i].kind != STORE_EVENT_PUBLISHED;

        if (is_change == wants_changes && count++ < listing->limit) {
            fmt_doc_add(doc, list, entry_of(listing, &news[i]));
        }
    }
    fmt_doc_put(doc, desk, wants_changes ? "changes" : "checks", list);
    fmt_doc_put_number(doc, desk,
                       wants_changes ? "change_count" : "check_count", count);
}

enum assay_err cli_inbox_put_news(const struct cli_news_query *query,
                                  struct fmt_doc *doc, json_t *desk)
{
    struct store_visibility room = {
        .ledger = query->ledger, .view = query->view, .team = query->team};
    struct listing listing = {.doc = doc, .limit = query->limit};
    enum assay_err err = store_reader_view(&room, STORE_NOW, &listing.view);

    if (err == ASSAY_OK) {
        err =
            store_news_list(&room, listing.view, query->since_s, &listing.news);
    }
    if (err == ASSAY_OK) {
        put_group(&listing, true, desk);
        put_group(&listing, false, desk);
    }
    assay_buffer_clear(&listing.news);
    store_view_end(listing.view);
    store_visibility_clear(&room);
    return err;
}
