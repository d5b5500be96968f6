/* SPDX-License-Identifier: Apache-2.0 */
#include "reasons.h"

#include "../url/links.h"
#include "protocol/reading/ascii.h"

#include <cmark.h>
#include <stdlib.h>

/* Lists in lists in a quote. Browsers flatten what is nested far deeper. */
#define DEPTH_MAX 16

/* A long address can be defined once and used a thousand times. */
#define ADDRESSES_LEN_MAX 65536

#define MOMENT_MARK "#t="
#define MOMENT_DIGITS_MAX 6

struct reading {
    fmt_reasons_fn take;
    void *context;
    struct assay_buffer scratch;
    cmark_node *link; /* The outermost open link or image. */
    bool is_linked;   /* It has an address that readers may follow. */
};

static void give(struct reading *reading, enum fmt_reasons_part part,
                 bool is_end)
{
    reading->take(reading->context,
                  &(struct fmt_reasons_event){.part = part, .is_end = is_end});
}

static void give_text(struct reading *reading, struct assay_bytes text)
{
    if (text.len > 0) {
        reading->take(reading->context,
                      &(struct fmt_reasons_event){.text = text});
    }
}

static void give_within(struct reading *reading, enum fmt_reasons_part part,
                        struct assay_bytes text)
{
    give(reading, part, false);
    give_text(reading, text);
    give(reading, part, true);
}

/* False, and nothing is given, unless it is a web address. */
static bool begin_link(struct reading *reading, struct assay_bytes address)
{
    reading->scratch.len = 0;
    if (!fmt_link_encode(address, &reading->scratch)) {
        return false;
    }
    reading->take(reading->context,
                  &(struct fmt_reasons_event){
                      .part = FMT_REASONS_LINK,
                      .url = assay_buffer_bytes(&reading->scratch)});
    return true;
}

static void give_with_links(struct reading *reading, struct assay_bytes text)
{
    size_t given = 0;
    size_t at = 0;
    struct assay_bytes address;

    while (fmt_link_next(text, &at, &address)) {
        give_text(reading, assay_ascii_slice(text, given, at - address.len));
        const bool is_linked = begin_link(reading, address);

        give_text(reading, address);
        if (is_linked) {
            give(reading, FMT_REASONS_LINK, true);
        }
        given = at;
    }
    give_text(reading, assay_ascii_slice(text, given, text.len));
}

/* Reads "capture1..." or "capture1...#t=83". */
static bool read_picture(const char *url, struct fmt_reasons_event *event)
{
    const struct assay_bytes id = {(const uint8_t *)url, strcspn(url, "#")};
    const char *rest = url + id.len;
    struct assay_id_prefix prefix;

    if (strncmp(url, "capture1", strlen("capture1")) != 0 ||
        assay_id_parse(id, &prefix, NULL) != ASSAY_OK ||
        prefix.bit_count != 8 * sizeof(prefix.bytes)) {
        return false;
    }
    memcpy(event->capture.hash, prefix.bytes, sizeof(prefix.bytes));
    if (strncmp(rest, MOMENT_MARK, strlen(MOMENT_MARK)) != 0) {
        return *rest == '\0';
    }
    const char *digits = rest + strlen(MOMENT_MARK);
    const size_t count = strspn(digits, "0123456789");

    event->moment_s = (uint32_t)strtoul(digits, NULL, 10);
    return count > 0 && count <= MOMENT_DIGITS_MAX && digits[count] == '\0';
}

static bool is_break(cmark_node *node)
{
    return cmark_node_get_type(node) == CMARK_NODE_SOFTBREAK ||
           cmark_node_get_type(node) == CMARK_NODE_LINEBREAK;
}

/* Leaves the walk at the picture's end. */
static void give_picture(struct reading *reading, cmark_iter *walk,
                         struct fmt_reasons_event *event)
{
    cmark_node *picture = cmark_iter_get_node(walk);

    reading->scratch.len = 0;
    while (cmark_iter_next(walk) != CMARK_EVENT_DONE &&
           cmark_iter_get_node(walk) != picture) {
        cmark_node *node = cmark_iter_get_node(walk);

        assay_buffer_add(&reading->scratch,
                         assay_bytes_of(is_break(node)
                                            ? " "
                                            : cmark_node_get_literal(node)));
    }
    event->text = assay_buffer_bytes(&reading->scratch);
    reading->take(reading->context, event);
}

/* A picture from elsewhere is not loaded: it becomes a link. */
static void give_link(struct reading *reading, cmark_iter *walk, bool is_end)
{
    cmark_node *node = cmark_iter_get_node(walk);
    const char *url = cmark_node_get_url(node);
    struct fmt_reasons_event picture = {.part = FMT_REASONS_PICTURE};

    if (cmark_node_get_type(node) == CMARK_NODE_IMAGE &&
        read_picture(url, &picture)) {
        give_picture(reading, walk, &picture);
    } else if (reading->link == NULL) {
        reading->link = node;
        reading->is_linked = begin_link(reading, assay_bytes_of(url));
        if (reading->is_linked && cmark_node_first_child(node) == NULL) {
            give_text(reading, assay_buffer_bytes(&reading->scratch));
        }
    } else if (is_end && reading->link == node) {
        reading->link = NULL;
        if (reading->is_linked) {
            give(reading, FMT_REASONS_LINK, true);
        }
    }
}

static void give_list(struct reading *reading, cmark_node *list, bool is_end)
{
    const bool has_numbers =
        cmark_node_get_list_type(list) == CMARK_ORDERED_LIST;

    reading->take(
        reading->context,
        &(struct fmt_reasons_event){
            .part = has_numbers ? FMT_REASONS_NUMBERS : FMT_REASONS_BULLETS,
            .is_end = is_end,
            .start = (uint64_t)cmark_node_get_list_start(list)});
}

static void give_leaf(struct reading *reading, cmark_node *node)
{
    const cmark_node_type type = cmark_node_get_type(node);
    const struct assay_bytes text =
        assay_bytes_of(is_break(node) ? "\n" : cmark_node_get_literal(node));

    if (type == CMARK_NODE_TEXT && reading->link == NULL) {
        give_with_links(reading, text);
    } else if (type == CMARK_NODE_CODE) {
        give_within(reading, FMT_REASONS_CODE, text);
    } else if (type == CMARK_NODE_CODE_BLOCK) {
        give_within(reading, FMT_REASONS_PREFORMATTED, text);
    } else if (type == CMARK_NODE_HTML_BLOCK) {
        give_within(reading, FMT_REASONS_PARAGRAPH, assay_ascii_trim(text));
    } else if (type == CMARK_NODE_THEMATIC_BREAK) {
        give(reading, FMT_REASONS_RULE, false);
    } else {
        give_text(reading, text);
    }
}

static void give_node(struct reading *reading, cmark_iter *walk, bool is_end)
{
    static const enum fmt_reasons_part parts[CMARK_NODE_LAST_INLINE + 1] = {
        [CMARK_NODE_BLOCK_QUOTE] = FMT_REASONS_QUOTE,
        [CMARK_NODE_ITEM] = FMT_REASONS_ITEM,
        [CMARK_NODE_PARAGRAPH] = FMT_REASONS_PARAGRAPH,
        [CMARK_NODE_HEADING] = FMT_REASONS_HEADING,
        [CMARK_NODE_EMPH] = FMT_REASONS_EMPHASIS,
        [CMARK_NODE_STRONG] = FMT_REASONS_STRONG,
    };
    cmark_node *node = cmark_iter_get_node(walk);
    const cmark_node_type type = cmark_node_get_type(node);

    if (type == CMARK_NODE_LINK || type == CMARK_NODE_IMAGE) {
        give_link(reading, walk, is_end);
    } else if (type == CMARK_NODE_LIST) {
        give_list(reading, node, is_end);
    } else if (parts[type] != FMT_REASONS_TEXT) {
        give(reading, parts[type], is_end);
    } else {
        give_leaf(reading, node);
    }
}

static bool is_within_limits(cmark_node *document)
{
    cmark_iter *walk = cmark_iter_new(document);
    size_t addresses_len = 0;
    size_t depth = 0;

    while (depth <= DEPTH_MAX && addresses_len <= ADDRESSES_LEN_MAX &&
           cmark_iter_next(walk) != CMARK_EVENT_DONE) {
        cmark_node *node = cmark_iter_get_node(walk);

        if (cmark_iter_get_event_type(walk) == CMARK_EVENT_ENTER) {
            addresses_len +=
                fmt_link_encoded_len(assay_bytes_of(cmark_node_get_url(node)));
        }
        for (depth = 0; node != document; node = cmark_node_parent(node)) {
            depth++;
        }
    }
    cmark_iter_free(walk);
    return depth <= DEPTH_MAX && addresses_len <= ADDRESSES_LEN_MAX;
}

/* Parsers differ in where they allow a tab, so each becomes four spaces. */
static cmark_node *parse(struct assay_bytes text)
{
    cmark_parser *parser = cmark_parser_new(CMARK_OPT_DEFAULT);

    for (size_t at = 0; at < text.len;) {
        const size_t end = assay_ascii_until(text, at, "\t");

        cmark_parser_feed(parser, (const char *)text.data + at, end - at);
        cmark_parser_feed(parser, "    ", end < text.len ? 4 : 0);
        at = end + 1;
    }
    cmark_node *document = cmark_parser_finish(parser);

    cmark_parser_free(parser);
    return document;
}

static bool give_commonmark(struct reading *reading, struct assay_bytes text)
{
    cmark_node *document = parse(text);
    const bool fits = is_within_limits(document);
    cmark_iter *walk = cmark_iter_new(document);

    while (fits && cmark_iter_next(walk) != CMARK_EVENT_DONE) {
        give_node(reading, walk,
                  cmark_iter_get_event_type(walk) == CMARK_EVENT_EXIT);
    }
    cmark_iter_free(walk);
    cmark_node_free(document);
    return fits;
}

enum assay_err fmt_reasons_read(struct assay_bytes text, bool is_commonmark,
                                fmt_reasons_fn take, void *context)
{
    struct reading reading = {.take = take, .context = context};

    if (!is_commonmark || !give_commonmark(&reading, text)) {
        give(&reading, FMT_REASONS_PARAGRAPH, false);
        give_with_links(&reading, text);
        give(&reading, FMT_REASONS_PARAGRAPH, true);
    }
    const enum assay_err err = assay_buffer_err(&reading.scratch);

    assay_buffer_clear(&reading.scratch);
    return err;
}

static void add_words(void *context, const struct fmt_reasons_event *event)
{
    struct assay_buffer *words = context;

    if (event->part == FMT_REASONS_TEXT) {
        assay_buffer_add(words, event->text);
    } else if (event->part >= FMT_REASONS_PARAGRAPH && !event->is_end &&
               words->len > 0 && words->data[words->len - 1] != '\n') {
        assay_buffer_add_byte(words, '\n');
    }
}

void fmt_reasons_words(const struct assay_verdict *verdict,
                       struct assay_buffer *words)
{
    if (!verdict->is_commonmark ||
        fmt_reasons_read(verdict->rationale, true, add_words, words) !=
            ASSAY_OK) {
        assay_buffer_add(words, verdict->rationale);
    }
}

void fmt_reasons_summary(const struct assay_verdict *verdict,
                         struct assay_buffer *words)
{
    if (verdict->headline.len > 0) {
        assay_buffer_add(words, verdict->headline);
    } else {
        fmt_reasons_words(verdict, words);
    }
}
