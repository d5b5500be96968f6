/* SPDX-License-Identifier: Apache-2.0 */
#include "tree.h"

#include "../tables/lenient_json_text.h"
#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "system/array.h"

/* Twice the members of Reddit's posts. It bounds the cost of a look-up. */
#define MEMBERS_MAX 256

struct parser {
    struct assay_bytes json;
    size_t pos;
    struct fmt_tree *nodes;
    size_t count;
    size_t open;
    struct assay_bytes key;
};

static enum assay_err add(struct parser *parser, enum fmt_tree_type type,
                          struct assay_bytes content)
{
    const struct fmt_tree node = {.name = parser->key,
                                  .content = content,
                                  .size = 1,
                                  .up =
                                      (uint32_t)(parser->count - parser->open),
                                  .type = type};

    parser->key = ASSAY_BYTES_NONE;
    if (parser->count == FMT_TREE_MAX) {
        return ASSAY_E_LIMIT;
    }
    return SYSTEM_ARRAY_PUSH(parser->nodes, parser->count, &node);
}

static void close_node(struct parser *parser, bool is_cut)
{
    struct fmt_tree *node = &parser->nodes[parser->open];

    if (node->type == FMT_TREE_OBJECT) {
        node->content.len =
            (size_t)(parser->json.data + parser->pos - node->content.data);
    }
    node->size = (uint32_t)(parser->count - parser->open);
    node->is_cut = is_cut;
    parser->open -= node->up;
    parser->key = ASSAY_BYTES_NONE;
}

static enum assay_err read_string(struct parser *parser)
{
    const struct assay_bytes json = parser->json;
    size_t end = parser->pos;

    while (end < json.len && json.data[end] != '"') {
        end += json.data[end] == '\\' ? 2 : 1;
    }
    if (end >= json.len) {
        return ASSAY_E_TRUNCATED;
    }
    const struct assay_bytes text = assay_ascii_slice(json, parser->pos, end);

    parser->pos = assay_ascii_skip_space(json, end + 1);
    if (assay_ascii_at(json, parser->pos) != ':') {
        return add(parser, FMT_TREE_STRING, text);
    }
    parser->key = text;
    return ASSAY_OK;
}

static enum assay_err read_word(struct parser *parser)
{
    const size_t end =
        assay_ascii_until(parser->json, parser->pos, ",]} \t\r\n");
    const struct assay_bytes word =
        assay_ascii_slice(parser->json, parser->pos - 1, end);

    parser->pos = end;
    if (assay_ascii_is(word, "null") || assay_ascii_is(word, "false")) {
        parser->key = ASSAY_BYTES_NONE;
        return ASSAY_OK;
    }
    if (end == parser->json.len ||
        !fmt_chars_is_one_of(word.data[0], "t-0123456789")) {
        return ASSAY_E_TRUNCATED;
    }
    return add(parser, FMT_TREE_OTHER, word);
}

static enum assay_err read_token(struct parser *parser)
{
    const uint8_t byte = parser->json.data[parser->pos++];
    enum assay_err err = ASSAY_OK;

    if (byte == '"') {
        err = read_string(parser);
    } else if (byte == '{' || byte == '[') {
        err = add(parser, byte == '{' ? FMT_TREE_OBJECT : FMT_TREE_LIST,
                  (struct assay_bytes){parser->json.data + parser->pos - 1, 0});
        parser->open = parser->count - 1;
    } else if (byte == '}' || byte == ']') {
        close_node(parser, false);
    } else if (byte != ',' && byte != ':' && byte > ' ') {
        err = read_word(parser);
    }
    return err;
}

enum assay_err fmt_tree_of_json(struct assay_bytes json,
                                struct fmt_tree **root_out)
{
    struct parser parser = {.json = json};
    enum assay_err err = add(&parser, FMT_TREE_LIST, ASSAY_BYTES_NONE);

    while (err == ASSAY_OK && parser.pos < json.len) {
        err = read_token(&parser);
    }
    *root_out = parser.nodes;
    if (parser.nodes == NULL || (err != ASSAY_OK && err != ASSAY_E_TRUNCATED)) {
        return err;
    }
    const bool is_cut = parser.open > 0;

    while (parser.open > 0) {
        close_node(&parser, true);
    }
    close_node(&parser, is_cut);
    return ASSAY_OK;
}

static const struct fmt_tree *member(const struct fmt_tree *node,
                                     struct assay_bytes key)
{
    const struct fmt_tree *child = NULL;

    for (size_t i = 0; node->type == FMT_TREE_OBJECT && i < MEMBERS_MAX; i++) {
        child = fmt_tree_next(node, child);
        if (child == NULL || assay_bytes_equal(child->name, key)) {
            return child;
        }
    }
    return NULL;
}

const struct fmt_tree *fmt_tree_get(const struct fmt_tree *node,
                                    const char *path)
{
    while (node != NULL && *path != '\0') {
        const size_t len = strcspn(path, ".");

        node = member(node, (struct assay_bytes){(const uint8_t *)path, len});
        path += len + (path[len] == '.');
    }
    return node;
}

bool fmt_tree_says(const struct fmt_tree *node, const char *path,
                   const char *word)
{
    node = fmt_tree_get(node, path);
    return node != NULL && assay_ascii_is(node->content, word);
}

void fmt_tree_decode(const struct fmt_tree *node, struct assay_buffer *out)
{
    if (node == NULL || node->type == FMT_TREE_OBJECT) {
        return;
    }
    for (size_t pos = 0; pos < node->content.len;) {
        const size_t end = assay_ascii_until(node->content, pos, "\\");
        uint32_t character = 0;
        const size_t len = fmt_json_escape_read(node->content, end, &character);

        assay_buffer_add(out, assay_ascii_slice(node->content, pos, end));
        if (len > 0) {
            assay_buffer_add_char(out, character);
        }
        pos = end + (len > 0 ? len : 1);
    }
}
