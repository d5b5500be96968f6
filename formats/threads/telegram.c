/* SPDX-License-Identifier: Apache-2.0 */
/* Telegram: the JSON and HTML exports of a chat, and the JSON of an account. */
#include "services.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/markup.h"

/* The sender has spread the words, but not written them. */
static const char *as_forwarder(struct fmt_collector *collector,
                                const char *sender, const char *origin)
{
    return fmt_collector_format(collector, "%s (forwarded%s%s)", sender,
                                origin[0] != '\0' ? " from " : "", origin);
}

/* The key's value may be null, which a tree leaves out. Within a string, its
 * last quotation mark would be escaped. */
static bool is_forwarded(struct fmt_collector *collector,
                         const struct fmt_tree *message)
{
    static const char key[] = "\"forwarded_from\"";
    const struct assay_bytes source = message->content;

    if (!fmt_collector_spend(collector, source.len)) {
        return false;
    }
    for (size_t pos = assay_ascii_find(source, 0, key); pos < source.len;
         pos = assay_ascii_find(source, pos + 1, key)) {
        const size_t next = assay_ascii_skip_space(source, pos + strlen(key));

        if (assay_ascii_at(source, next) == ':') {
            return true;
        }
    }
    return false;
}

static void add_struck(struct assay_bytes text, struct assay_buffer *out)
{
    const struct assay_run run = {0, text.len, ASSAY_MARK_STRUCK};

    assay_markup_write_run(text, run, text.len, out);
}

/* The text is a string, or a list of strings and of pieces with a type. */
static void add_text(struct fmt_collector *collector,
                     const struct fmt_tree *text)
{
    struct assay_buffer own = {0};

    if (text == NULL || text->is_cut) {
        return;
    }
    fmt_tree_decode(text, &own);
    for (const struct fmt_tree *at = NULL;
         (at = fmt_tree_next(text, at)) != NULL;) {
        if (fmt_tree_says(at, "type", "italic")) {
            fmt_words_plain(&collector->italics,
                            fmt_value_json(collector, at, "text"));
        }
        if (fmt_tree_says(at, "type", "blockquote")) {
            fmt_words_plain(&collector->quoted,
                            fmt_value_json(collector, at, "text"));
            assay_buffer_add_byte(&own, '\n');
        } else if (fmt_tree_says(at, "type", "strikethrough")) {
            add_struck(assay_bytes_of(fmt_value_json(collector, at, "text")),
                       &own);
        } else {
            fmt_tree_decode(
                at->type == FMT_TREE_OBJECT ? fmt_tree_get(at, "text") : at,
                &own);
        }
    }
    fmt_words_plain(&collector->own, fmt_collector_take(collector, &own));
}

/* Each chat of an account numbers its own messages. */
static const char *id_in(struct fmt_collector *collector, size_t chat,
                         const char *id)
{
    return chat == 0 || id[0] == '\0'
               ? id
               : fmt_collector_format(collector, "%zu/%s", chat, id);
}

/* A picture or file, a poll, and links whose address is not in the text. */
static size_t count_left_out(const struct fmt_tree *message)
{
    const struct fmt_tree *text = fmt_tree_get(message, "text");
    size_t count = fmt_tree_get(message, "photo") != NULL ||
                   fmt_tree_get(message, "file") != NULL;

    count += fmt_tree_get(message, "poll") != NULL;
    for (const struct fmt_tree *at = NULL;
         text != NULL && (at = fmt_tree_next(text, at)) != NULL;) {
        count += fmt_tree_says(at, "type", "text_link");
    }
    return count;
}

/* "edited" says nothing, since Telegram also sets it at a reaction. */
static void read_message(struct fmt_collector *collector,
                         const struct fmt_tree *message, size_t chat)
{
    const bool has_zone = fmt_tree_get(message, "date_unixtime") != NULL;
    struct fmt_post_facts facts = {
        .id = id_in(collector, chat, fmt_value_json(collector, message, "id")),
        .parent =
            id_in(collector, chat,
                  fmt_value_json(collector, message, "reply_to_message_id")),
        .author = fmt_value_json(collector, message, "from"),
        .time = fmt_value_json(collector, message,
                               has_zone ? "date_unixtime" : "date"),
        .attachment_count = count_left_out(message),
        .is_forwarded = is_forwarded(collector, message),
        .is_cut = message->is_cut};

    if (facts.is_forwarded) {
        facts.author =
            as_forwarder(collector, facts.author,
                         fmt_value_json(collector, message, "forwarded_from"));
    }
    add_text(collector, fmt_tree_get(message, "text"));
    fmt_collector_add(collector, &facts);
}

static bool is_message(const struct fmt_tree *node)
{
    return (fmt_tree_get(node, "date") != NULL ||
            fmt_tree_get(node, "date_unixtime") != NULL) &&
           (fmt_tree_says(node, "type", "message") ||
            fmt_tree_get(node, "from") != NULL) &&
           fmt_tree_get(node, "text") != NULL;
}

static void read_json(struct fmt_collector *collector,
                      const struct fmt_tree *value)
{
    size_t chat = 0;

    for (const struct fmt_tree *list = value; list < value + value->size;
         list++) {
        if (!assay_ascii_is(list->name, "messages")) {
            continue;
        }
        for (const struct fmt_tree *at = NULL;
             (at = fmt_tree_next(list, at)) != NULL;) {
            if (is_message(at)) {
                read_message(collector, at, chat);
            }
        }
        chat++;
    }
    if (collector->count > 0) {
        fmt_collector_title(collector,
                            fmt_value_json(collector, value, "name"));
    }
}

/* Without the date or the "via @bot" that may follow it. */
static const char *name_of(struct fmt_collector *collector,
                           const struct fmt_tree *name)
{
    if (name == NULL) {
        return "";
    }
    const size_t end = assay_ascii_until(name->content, 0, "<");

    return fmt_value_unescaped(
        collector, assay_ascii_trim(assay_ascii_slice(name->content, 0, end)));
}

/* From "31.12.2023 08:00:00 UTC+08:00", whose zone old exports lack. */
static const char *time_of(struct fmt_collector *collector,
                           const struct fmt_tree *message)
{
    const char *title = fmt_value_attribute(
        collector, fmt_tree_find(message, ".date"), "title");

    if (strlen(title) < strlen("31.12.2023 08:00:00")) {
        return NULL;
    }
    return fmt_collector_format(collector, "%.4s-%.2s-%.2sT%s", title + 6,
                                title + 3, title, title + 11);
}

/* A joined message is from the sender of the one before. */
struct senders {
    const char *sender;
    const char *origin;
};

static void read_element(struct fmt_collector *collector,
                         const struct fmt_tree *message, struct senders *last)
{
    const struct fmt_tree *forwarded =
        fmt_tree_find(message, "class=forwarded body");
    const struct fmt_tree *origin = fmt_tree_find(forwarded, ".from_name");
    const struct fmt_tree *reply =
        fmt_tree_find(fmt_tree_find(message, ".reply_to"), "a");

    if (!fmt_tree_is(message, ".joined")) {
        last->sender = name_of(collector, fmt_tree_find(message, ".from_name"));
    }
    if (origin != NULL || forwarded == NULL ||
        !fmt_tree_is(message, ".joined")) {
        last->origin = name_of(collector, origin);
    }
    const struct fmt_post_facts facts = {
        .id = fmt_value_after(collector,
                              fmt_value_attribute(collector, message, "id"),
                              "message"),
        .parent = fmt_value_after(collector,
                                  fmt_value_attribute(collector, reply, "href"),
                                  "go_to_message"),
        .author = forwarded != NULL
                      ? as_forwarder(collector, last->sender, last->origin)
                      : last->sender,
        .time = time_of(collector, message),
        .attachment_count = fmt_tree_find(message, ".media_wrap") != NULL,
        .is_forwarded = forwarded != NULL,
        .is_cut = message->is_cut};

    fmt_words_element(collector, fmt_tree_find(message, ".text"));
    fmt_collector_add(collector, &facts);
}

static void read_html(struct fmt_collector *collector,
                      const struct fmt_tree *root)
{
    struct senders last = {"", ""};

    for (const struct fmt_tree *at = NULL;
         (at = fmt_tree_find_after(root, at, "class=message default")) !=
         NULL;) {
        read_element(collector, at, &last);
    }
    if (collector->count == 0) {
        return;
    }
    fmt_collector_title(
        collector,
        fmt_value_text(collector, fmt_tree_find(root, ".page_header")));
    if (fmt_tree_find(root, ".pagination") != NULL) {
        fmt_collector_problem(
            collector, "This export has several pages. Only a ZIP of its "
                       "folder, or an export as JSON, has all messages.");
    }
}

const struct fmt_service fmt_telegram = {.name = "Telegram",
                                         .is_chat = true,
                                         .read_json = read_json,
                                         .html_mark = "from_name",
                                         .read_html = read_html};
