/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tree.h - JSON or HTML as a flat list of nodes that borrow from the source.
 *
 * Each node is followed by its descendants, so a loop visits a thread of any
 * depth in reading order. Nothing is decoded until it is asked for. Unlike
 * jansson, this keeps all that precedes a cut, and a service's many unused
 * fields cost little. Every function accepts NULL for a node.
 */
#ifndef ASSAY_FORMATS_THREADS_TREE_H
#define ASSAY_FORMATS_THREADS_TREE_H

#include "protocol/buffer.h"

/* More than a real export of 64 MiB has. A node takes 48 bytes. */
#define FMT_TREE_MAX 3000000

enum fmt_tree_type {
    FMT_TREE_OTHER,
    FMT_TREE_STRING,
    FMT_TREE_OBJECT,
    FMT_TREE_LIST
};

struct fmt_tree {
    struct assay_bytes name;    /* A key, or a start tag without its "<". */
    struct assay_bytes content; /* Of a JSON object, its source. */
    uint32_t size;              /* Nodes, with this one. */
    uint32_t up;                /* Nodes back to its parent; 0 for the root. */
    enum fmt_tree_type type;
    bool is_cut; /* The source ends or breaks inside it. */
};

/* Both take valid UTF-8, and give a root around all of it, which the caller
 * frees in any case. ASSAY_E_LIMIT, ASSAY_E_NOMEM. JSON's null and false are
 * left out. */
ASSAY_MUST_CHECK
enum assay_err fmt_tree_of_json(struct assay_bytes json,
                                struct fmt_tree **root_out);
ASSAY_MUST_CHECK
enum assay_err fmt_tree_of_html(struct assay_bytes html,
                                struct fmt_tree **root_out);

static inline const struct fmt_tree *
fmt_tree_parent(const struct fmt_tree *node)
{
    return node != NULL && node->up > 0 ? node - node->up : NULL;
}

/* The child after another; after NULL, the first. */
static inline const struct fmt_tree *fmt_tree_next(const struct fmt_tree *node,
                                                   const struct fmt_tree *child)
{
    if (node == NULL) {
        return NULL;
    }
    child = child == NULL ? node + 1 : child + child->size;
    return child < node + node->size ? child : NULL;
}

/* JSON: the value at a path such as "author.name". "" is the node itself. */
const struct fmt_tree *fmt_tree_get(const struct fmt_tree *node,
                                    const char *path);
/* JSON: whether that value is a word, which is given in lower case. */
bool fmt_tree_says(const struct fmt_tree *node, const char *path,
                   const char *word);
/* JSON: adds the characters of a string or number. */
void fmt_tree_decode(const struct fmt_tree *node, struct assay_buffer *out);

/* HTML: an attribute's value as it is written; no bytes if it is missing. */
struct assay_bytes fmt_tree_attribute(const struct fmt_tree *node,
                                      const char *name);
/* HTML: a selector is "tag", ".class", or "attribute=a part of its value", in
 * lower case. */
bool fmt_tree_is(const struct fmt_tree *node, const char *selector);
/* HTML: the first such descendant. */
const struct fmt_tree *fmt_tree_find(const struct fmt_tree *node,
                                     const char *selector);
/* HTML: the first such descendant behind the end of another, or of NULL. */
const struct fmt_tree *fmt_tree_find_after(const struct fmt_tree *node,
                                           const struct fmt_tree *after,
                                           const char *selector);

#endif
