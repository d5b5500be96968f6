/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The exports of further messengers. They must above all stay private, so their
 * JSON is known by its shape: a list of messages with a sender and a text.
 */
#include "services.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/charset.h"
#include "protocol/text.h"

#define MILLISECONDS_LEN 13

/* The keys of Messenger and Instagram, DiscordChatExporter, Google Chat, Slack,
 * Element, Skype and Discord's own export, which names no sender. */
static const char *const senders[] = {
    "sender_name", "author.name", "creator.name", "user_profile.real_name",
    "user",        "sender",      "from",         "author.username",
    "senderName",  NULL};
static const char *const texts[] = {"content.body", "content",  "text",
                                    "body",         "Contents", NULL};
static const char *const times[] = {
    "timestamp_ms", "timestamp",           "ts",   "origin_server_ts",
    "Timestamp",    "originalarrivaltime", "date", NULL};

static const struct fmt_tree *find_any(const struct fmt_tree *node,
                                       const char *const *paths)
{
    for (; *paths != NULL; paths++) {
        const struct fmt_tree *value = fmt_tree_get(node, *paths);

        if (value != NULL && value->type < FMT_TREE_OBJECT) {
            return value;
        }
    }
    return NULL;
}

/* Messenger writes each byte of UTF-8 as a character. */
static const char *string_of(struct fmt_collector *collector,
                             const struct fmt_tree *value)
{
    const char *string = fmt_value_json(collector, value, "");
    const struct assay_bytes text = assay_bytes_of(string);
    struct assay_buffer bytes = {0};
    uint32_t all = 0;

    for (size_t pos = 0; pos < text.len;) {
        const uint32_t code = assay_text_next(text, &pos);

        all |= code;
        assay_buffer_add_byte(&bytes, (uint8_t)code);
    }
    if (all >= 0x80 && all <= 0xff &&
        assay_charset_is_utf8(assay_buffer_bytes(&bytes))) {
        return fmt_collector_take(collector, &bytes);
    }
    assay_buffer_clear(&bytes);
    return string;
}

static void read_message(struct fmt_collector *collector,
                         const struct fmt_tree *message)
{
    struct fmt_post_facts facts = {
        .id = fmt_collector_format(collector, "%zu", collector->count + 1),
        .author = string_of(collector, find_any(message, senders)),
        .time = fmt_value_json(collector, find_any(message, times), ""),
        .is_cut = message->is_cut};

    if (strspn(facts.time, "0123456789") == MILLISECONDS_LEN) {
        facts.time = fmt_collector_format(collector, "%.10s", facts.time);
    }
    fmt_words_plain(&collector->own,
                    string_of(collector, find_any(message, texts)));
    fmt_words_strike(&collector->own, "~~");
    fmt_collector_add(collector, &facts);
}

static bool is_message(const struct fmt_tree *node)
{
    const struct assay_bytes list = fmt_tree_parent(node)->name;

    if (find_any(node, texts) == NULL) {
        return false;
    }
    if (assay_ascii_is(list, "messages") ||
        assay_ascii_is(list, "messagelist")) {
        return find_any(node, senders) != NULL;
    }
    return (fmt_tree_get(node, "sender") != NULL &&
            fmt_tree_get(node, "title") == NULL &&
            find_any(node, times) != NULL) ||
           (fmt_tree_says(node, "type", "message") &&
            fmt_tree_get(node, "ts") != NULL) ||
           (fmt_tree_get(node, "Contents") != NULL &&
            fmt_tree_get(node, "Timestamp") != NULL);
}

static void read_json(struct fmt_collector *collector,
                      const struct fmt_tree *value)
{
    for (const struct fmt_tree *at = value; at < value + value->size; at++) {
        if (at->type == FMT_TREE_OBJECT && is_message(at)) {
            read_message(collector, at);
            at += at->size - 1;
        }
    }
}

/* A message without a name is from the sender of the one before. */
static void read_page(struct fmt_collector *collector,
                      const struct fmt_tree *root, const char *message,
                      const char *sender, const char *content)
{
    struct fmt_post_facts facts = {.author = ""};

    for (const struct fmt_tree *at = NULL;
         (at = fmt_tree_find_after(root, at, message)) != NULL;) {
        facts.id = fmt_collector_format(collector, "%zu", collector->count + 1);
        facts.author = fmt_value_or(
            fmt_value_text(collector, fmt_tree_find(at, sender)), facts.author);
        facts.is_cut = at->is_cut;
        fmt_words_element(collector, fmt_tree_find(at, content));
        fmt_collector_add(collector, &facts);
    }
}

static void read_messenger(struct fmt_collector *collector,
                           const struct fmt_tree *root)
{
    read_page(collector, root, "._a6-g", "._a6-h", "._a6-p");
}

static void read_discord(struct fmt_collector *collector,
                         const struct fmt_tree *root)
{
    read_page(collector, root, ".chatlog__message", ".chatlog__author",
              ".chatlog__content");
}

const struct fmt_service fmt_other_chat = {
    .name = "Chat", .is_chat = true, .read_json = read_json};
const struct fmt_service fmt_messenger = {.name = "Messenger",
                                          .is_chat = true,
                                          .html_mark = "_a6-g",
                                          .read_html = read_messenger};
const struct fmt_service fmt_discord = {.name = "Discord",
                                        .is_chat = true,
                                        .html_mark = "chatlog__message",
                                        .read_html = read_discord};
