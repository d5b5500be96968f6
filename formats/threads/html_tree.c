/* SPDX-License-Identifier: Apache-2.0 */
#include "tree.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/elements.h"
#include "store/url/split.h"
#include "system/array.h"

#include <strings.h>

/* Open elements that an end tag may close. It bounds the cost of a tag. */
#define UNCLOSED_MAX 64
#define TAG_ENDS " \t\r\n\f/>"

struct parser {
    struct assay_html_tokenizer tokenizer;
    struct fmt_tree *nodes;
    size_t count;
    size_t open;
};

/* No tag that matters has a longer name than this looks at. */
static struct assay_bytes tag_of(const struct fmt_tree *node)
{
    const struct assay_bytes head = assay_ascii_slice(node->name, 0, 64);

    return assay_ascii_slice(head, 0, assay_ascii_until(head, 0, TAG_ENDS));
}

static void close_node(struct parser *parser, size_t end, bool is_cut)
{
    struct fmt_tree *node = &parser->nodes[parser->open];

    node->content.len =
        (size_t)(parser->tokenizer.source.data + end - node->content.data);
    node->size = (uint32_t)(parser->count - parser->open);
    node->is_cut = is_cut;
    parser->open -= node->up;
}

static enum assay_err open_tag(struct parser *parser,
                               const struct assay_html_token *tag)
{
    struct assay_html_tokenizer *tokenizer = &parser->tokenizer;
    const struct assay_element *element = assay_element_find(tag->data);
    const uint8_t *inside = tokenizer->source.data + tokenizer->pos;
    const struct fmt_tree node = {
        .name = {tag->data.data, (size_t)(inside - tag->data.data)},
        .content = {inside, 0},
        .size = 1,
        .up = (uint32_t)(parser->count - parser->open)};

    if (parser->count == FMT_TREE_MAX) {
        return ASSAY_E_LIMIT;
    }
    /* Paragraphs are often left open, so they hold nothing here. */
    if ((element->groups & (ASSAY_EL_VOID | ASSAY_EL_PARAGRAPH)) == 0 &&
        !tag->is_self_closing) {
        parser->open = parser->count;
    }
    /* Discourse has its posts in noscript. */
    if (!assay_ascii_is(tag->data, "noscript") && !tag->is_self_closing) {
        tokenizer->state = element->content;
        tokenizer->end_tag = element->name;
    }
    return SYSTEM_ARRAY_PUSH(parser->nodes, parser->count, &node);
}

static void close_tag(struct parser *parser, struct assay_bytes name,
                      size_t pos)
{
    size_t index = parser->open;

    for (size_t i = 0; index > 0 && i < UNCLOSED_MAX; i++) {
        const struct assay_bytes tag = parser->nodes[index].name;

        if (tag.len > name.len &&
            strchr(TAG_ENDS, tag.data[name.len]) != NULL &&
            strncasecmp((const char *)tag.data, (const char *)name.data,
                        name.len) == 0) {
            while (parser->open >= index) {
                close_node(parser, pos, false);
            }
            return;
        }
        index -= parser->nodes[index].up;
    }
}

enum assay_err fmt_tree_of_html(struct assay_bytes html,
                                struct fmt_tree **root_out)
{
    const struct fmt_tree root = {.name = {html.data, 0}, .content = html};
    struct parser parser = {.tokenizer = {.source = html}};
    struct assay_html_token token;
    enum assay_err err = SYSTEM_ARRAY_PUSH(parser.nodes, parser.count, &root);
    bool is_cut = false;

    for (size_t pos = 0;
         err == ASSAY_OK && assay_html_next(&parser.tokenizer, &token);
         pos = parser.tokenizer.pos) {
        if (token.type == ASSAY_HTML_START_TAG) {
            err = open_tag(&parser, &token);
        } else if (token.type == ASSAY_HTML_END_TAG) {
            close_tag(&parser, token.data, pos);
        }
    }
    *root_out = parser.nodes;
    if (err != ASSAY_OK) {
        return err;
    }
    while (parser.open > 0) {
        is_cut |= fmt_tree_is(&parser.nodes[parser.open], "div") ||
                  fmt_tree_is(&parser.nodes[parser.open], "table");
        close_node(&parser, html.len, true);
    }
    close_node(&parser, html.len, is_cut);
    return ASSAY_OK;
}

static struct assay_bytes attribute_of(const struct fmt_tree *node,
                                       struct assay_bytes name)
{
    struct assay_html_attribute attribute;
    size_t pos = tag_of(node).len;

    while (assay_html_next_attribute(node->name, &pos, &attribute)) {
        if (attribute.name.len == name.len &&
            strncasecmp((const char *)attribute.name.data,
                        (const char *)name.data, name.len) == 0) {
            return attribute.value;
        }
    }
    return ASSAY_BYTES_NONE;
}

struct assay_bytes fmt_tree_attribute(const struct fmt_tree *node,
                                      const char *name)
{
    return node != NULL ? attribute_of(node, assay_bytes_of(name))
                        : ASSAY_BYTES_NONE;
}

static bool has_class(const struct fmt_tree *node, const char *name)
{
    struct assay_bytes classes = fmt_tree_attribute(node, "class");

    while (classes.len > 0) {
        if (assay_ascii_is(store_url_cut(&classes, " \t\r\n"), name)) {
            return true;
        }
    }
    return false;
}

bool fmt_tree_is(const struct fmt_tree *node, const char *selector)
{
    const size_t len = strcspn(selector, "=");

    if (node == NULL) {
        return false;
    }
    if (selector[0] == '.') {
        return has_class(node, selector + 1);
    }
    if (selector[len] == '\0') {
        return assay_ascii_is(tag_of(node), selector);
    }
    const struct assay_bytes value = attribute_of(
        node, (struct assay_bytes){(const uint8_t *)selector, len});

    return assay_ascii_find(value, 0, selector + len + 1) < value.len;
}

const struct fmt_tree *fmt_tree_find(const struct fmt_tree *node,
                                     const char *selector)
{
    return fmt_tree_find_after(node, NULL, selector);
}

const struct fmt_tree *fmt_tree_find_after(const struct fmt_tree *node,
                                           const struct fmt_tree *after,
                                           const char *selector)
{
    for (const struct fmt_tree *at = fmt_tree_next(node, after);
         at != NULL && at < node + node->size; at++) {
        if (fmt_tree_is(at, selector)) {
            return at;
        }
    }
    return NULL;
}
