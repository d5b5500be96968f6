/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_outline.h - the elements of a web page, how much text each has, and
 * which of them make up the article. For page_links.c.
 */
#ifndef ASSAY_FORMATS_TABLES_PAGE_OUTLINE_H
#define ASSAY_FORMATS_TABLES_PAGE_OUTLINE_H

#include "protocol/buffer.h"

struct fmt_outline_element {
    size_t parent;
    size_t block;     /* The nearest one, which may be the element itself. */
    unsigned groups;  /* Of enum assay_element_group. */
    size_t own_len;   /* Of a block: its text outside links and inner blocks. */
    size_t plain_len; /* All its text outside links, */
    size_t link_len;  /* and inside them. */
    bool is_link;     /* Or inside one. */
    bool is_of_article;

    /* For finding the article: */
    unsigned weight;
    uint64_t score;
    bool is_furniture;
    bool is_comments;
    bool is_in_furniture;
};

struct fmt_outline_link {
    size_t element;
    size_t begin; /* Its address in the outline's addresses, as written. */
    size_t end;
    bool is_embed; /* No link, but a frame or a placeholder for one. */
};

/* Elements and links are in the page's order; element 0 is the whole page. */
struct fmt_outline {
    struct fmt_outline_element *elements;
    size_t element_count;
    struct fmt_outline_link *links;
    size_t link_count;
    struct assay_buffer addresses;
};

/* Begin with zeros, and clear it in any case. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err fmt_outline_read(struct fmt_outline *outline,
                                struct assay_bytes page);
void fmt_outline_clear(struct fmt_outline *outline);

#endif
