/* SPDX-License-Identifier: Apache-2.0 */
/* Mastodon: a status, its context, or any list of statuses. */
#include "services.h"

#include "protocol/reading/ascii.h"
#include "store/url/compare.h"

/* Related servers have long ids with letters. */
#define LONG_ID_LEN_MIN 16

static bool is_id(const char *text)
{
    size_t len = 0;
    size_t digit_count = 0;

    for (; text[len] != '\0'; len++) {
        if (text[len] >= '0' && text[len] <= '9') {
            digit_count++;
        } else if (!assay_ascii_is_letter(text[len])) {
            return false;
        }
    }
    return len > 0 && (digit_count == len || len >= LONG_ID_LEN_MIN);
}

static const char *id_in_address(struct fmt_collector *collector)
{
    const char *url = collector->url;
    const char *account = strstr(url, "/@");

    if (strstr(url, "/statuses/") != NULL &&
        (account != NULL || strstr(url, "/users/") != NULL ||
         strstr(url, "/api/v1/") != NULL ||
         strstr(url, "/redirect/") != NULL)) {
        return fmt_value_after(collector, url, "/statuses/");
    }
    if (account != NULL) {
        return fmt_value_after(collector, account + 1, "/");
    }
    const char *notice = fmt_value_after(collector, url, "/notice/");

    return strlen(notice) >= LONG_ID_LEN_MIN ? notice : "";
}

static void ask_for_context(struct fmt_collector *collector, const char *id)
{
    fmt_collector_ask(collector, fmt_collector_format(
                                     collector, "%s/api/v1/statuses/%s/context",
                                     fmt_value_origin(collector, ""), id));
}

static bool locate(struct fmt_collector *collector)
{
    const char *origin = fmt_value_origin(collector, "");
    const char *id = id_in_address(collector);

    if (!is_id(id)) {
        return false;
    }
    fmt_collector_ask(
        collector,
        fmt_collector_format(collector, "%s/api/v1/statuses/%s", origin, id));
    ask_for_context(collector, id);
    return true;
}

/* A server names its own people without its host. It may tell of other
 * servers' posts, but can't place its own there. */
static void name_server(struct fmt_collector *collector,
                        struct fmt_post_facts *facts)
{
    if (collector->served_by.len == 0 || strchr(facts->author, '@') != NULL) {
        return;
    }
    const char *origin = fmt_value_origin(collector, "");
    struct assay_bytes archived = ASSAY_BYTES_NONE;
    const struct assay_bytes host =
        store_url_original(assay_bytes_of(origin), &archived).host;

    if (fmt_value_is_elsewhere(collector, facts->url)) {
        facts->url = fmt_collector_format(collector, "%s/@%s/%s", origin,
                                          facts->author, facts->id);
    }
    facts->author = fmt_collector_format(collector, "%s@%.*s", facts->author,
                                         (int)host.len, host.data);
}

static void read_status(struct fmt_collector *collector,
                        const struct fmt_tree *status)
{
    struct fmt_post_facts facts = {
        .id = fmt_value_json(collector, status, "id"),
        .parent = fmt_value_json(collector, status, "in_reply_to_id"),
        .author = fmt_value_json(collector, status, "account.acct"),
        .time = fmt_value_json(collector, status, "created_at"),
        .url = fmt_value_or(fmt_value_json(collector, status, "url"),
                            fmt_value_json(collector, status, "uri")),
        .reply_count = fmt_value_count(status, "replies_count"),
        .attachment_count = fmt_value_length(status, "media_attachments") +
                            (fmt_tree_get(status, "poll") != NULL),
        .edited_at = fmt_value_json(collector, status, "edited_at"),
        .is_edited = fmt_tree_get(status, "edited_at") != NULL,
        .is_cut = status->is_cut,
        .has_quote_marks = true};
    const struct fmt_tree quote = {
        .content = assay_bytes_of(
            fmt_value_json(collector, status, "quote.quoted_status.content"))};

    name_server(collector, &facts);
    collector->thread.is_chat |=
        fmt_tree_says(status, "visibility", "direct") ||
        fmt_tree_says(status, "visibility", "private");
    fmt_words_plain(&collector->own,
                    fmt_value_json(collector, status, "spoiler_text"));
    fmt_words_html(collector, fmt_value_json(collector, status, "content"));
    fmt_words_plain(&collector->quoted, fmt_value_text(collector, &quote));
    fmt_words_card(collector, fmt_tree_get(status, "card"), "url");
    fmt_collector_add(collector, &facts);
}

static size_t number_at(const json_t *table, const char *id)
{
    return (size_t)json_integer_value(json_object_get(table, id));
}

/* A context for strangers ends after 20 levels or 60 replies, and then loses
 * those that they may not see. So its size doesn't tell whether it was cut, and
 * each reply that lacks some of its own is asked for, once. */
static void ask_for_deeper(struct fmt_collector *collector,
                           const struct fmt_tree *replies)
{
    json_t *child_counts = json_object();
    const struct fmt_tree *at = NULL;

    while ((at = fmt_tree_next(replies, at)) != NULL) {
        const char *parent = fmt_value_json(collector, at, "in_reply_to_id");

        fmt_collector_put(collector, child_counts, parent,
                          number_at(child_counts, parent) + 1);
    }
    while ((at = fmt_tree_next(replies, at)) != NULL) {
        const char *id = fmt_value_json(collector, at, "id");

        if (is_id(id) && fmt_value_count(at, "replies_count") >
                             number_at(child_counts, id)) {
            ask_for_context(collector, id);
        }
    }
    json_decref(child_counts);
}

static void read_json(struct fmt_collector *collector,
                      const struct fmt_tree *value)
{
    for (const struct fmt_tree *at = value; at < value + value->size; at++) {
        if (fmt_tree_get(at, "account.acct") != NULL &&
            fmt_tree_get(at, "content") != NULL) {
            /* A boost has no words of its own. */
            const struct fmt_tree *boosted = fmt_tree_get(at, "reblog");

            read_status(collector, boosted != NULL ? boosted : at);
            at += at->size - 1;
        }
    }
    if (collector->count > 0) {
        ask_for_deeper(collector, fmt_tree_get(value, "descendants"));
    }
}

const struct fmt_service fmt_mastodon = {.name = "Mastodon",
                                         .withholds_replies = true,
                                         .order = FMT_POSTS_AS_TREE,
                                         .rates = {{300, 300}},
                                         .advice = FMT_THREAD_ADVICE_FOR_APPS,
                                         .locate = locate,
                                         .read_json = read_json};
