/* SPDX-License-Identifier: Apache-2.0 */
/*
 * selector.h - which elements a selector of CSS means. Names are kept as
 * hashes. Not installed.
 */
#ifndef ASSAY_STORE_STYLES_SELECTOR_H
#define ASSAY_STORE_STYLES_SELECTOR_H

#include "protocol/reading/tokenizer.h"

#define STORE_NAMES_MAX 64
#define STORE_SELECTOR_NAMES_MAX 4

/* An element's tag, id, classes and the names of its attributes. */
struct store_names {
    uint64_t list[STORE_NAMES_MAX];
    size_t count;
};

struct store_selector {
    /* Those that the element itself must have. There are none if the selector
     * means no words of the page. */
    uint64_t names[STORE_SELECTOR_NAMES_MAX];
    size_t name_count;
    uint32_t specificity;
    bool has_condition; /* It asks for more than those names. */
};

/* Takes one selector off a list. */
struct store_selector store_selector_next(struct assay_bytes *list);

void store_names_read(const struct assay_html_token *tag,
                      struct assay_buffer *scratch,
                      struct store_names *names_out);

bool store_selector_means(const struct store_selector *selector,
                          const struct store_names *names);

#endif
