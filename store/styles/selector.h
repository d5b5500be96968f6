/* SPDX-License-Identifier: Apache-2.0 */
/*
 * selector.h - which elements a selector of CSS means. Names are kept as
 * hashes. Not installed.
 */
#ifndef ASSAY_STORE_STYLES_SELECTOR_H
#define ASSAY_STORE_STYLES_SELECTOR_H

#include "protocol/reading/tokenizer.h"

#define STORE_NAMES_MAX 64
#define STORE_SELECTOR_NAMES_MAX 8

/* An element's tag, id, classes and the names of its attributes. */
struct store_names {
    uint64_t list[STORE_NAMES_MAX];
    size_t count;
};

/* An element and its ancestors. Begin with zeros. */
struct store_path {
    struct assay_buffer elements; /* Of struct store_names, from the root. */
    size_t searched_count;        /* Names of ancestors, in the whole page. */
};

struct store_selector {
    /* Those that the element must have, after those of its ancestors. There are
     * none if the selector means no words of the page. */
    uint64_t names[STORE_SELECTOR_NAMES_MAX];
    /* After an ancestor's last name: '>' for a parent, else a space. */
    char joins[STORE_SELECTOR_NAMES_MAX];
    size_t name_count;
    uint32_t specificity;
    bool has_condition; /* It asks for more than those names. */
    bool is_plain;      /* It asks only for a tag, classes and an id. */
    bool ends_with_tag;
};

/* Takes one selector off a list. */
struct store_selector store_selector_next(struct assay_bytes *list);

/* The same without its ancestors, whose classes a script may change. */
struct store_selector store_selector_alone(const struct store_selector *whole);

/* Makes a tag the path's last element, behind so many ancestors. Returns its
 * names, or NULL without memory. */
const struct store_names *store_path_enter(struct store_path *path,
                                           size_t ancestor_count,
                                           const struct assay_html_token *tag,
                                           struct assay_buffer *scratch);

/* Whether it means the last element of a path. */
bool store_selector_means(const struct store_selector *selector,
                          struct store_path *path);

#endif
