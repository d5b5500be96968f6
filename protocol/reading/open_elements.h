/* SPDX-License-Identifier: Apache-2.0 */
/*
 * open_elements.h - the HTML elements that are open at a place of a page, as
 * far as it takes to know where a hidden one ends (RECORDS 11.4). Not
 * installed.
 */
#ifndef ASSAY_PROTOCOL_READING_OPEN_ELEMENTS_H
#define ASSAY_PROTOCOL_READING_OPEN_ELEMENTS_H

#include "elements.h"

/* Browsers nest no deeper, and a tag costs at most so many steps. */
#define ASSAY_OPEN_ELEMENTS_MAX 512

struct assay_open_element {
    size_t name_begin; /* In names. */
    size_t name_len;
    uint32_t name_hash;
    unsigned groups;
    bool is_hidden;      /* By itself or by an element around it. */
    bool is_foreign;     /* Likewise. */
    unsigned marks;      /* Likewise. */
    size_t child_count;  /* Start tags while it was the innermost. */
    size_t scope;        /* The index of the innermost scope, or 0. */
    size_t strike_count; /* Of a scope: its s and strike tags that have not
                            ended. */
};

/* Begin with zeros; clear names at the end. */
struct assay_open_elements {
    /* The first stands for the page. One more than the limit may be hidden. */
    struct assay_open_element list[ASSAY_OPEN_ELEMENTS_MAX + 2];
    size_t depth; /* The index of the innermost. */
    struct assay_buffer names;
};

/* A tag, with its name decoded. */
struct assay_tag {
    struct assay_bytes name;
    unsigned groups;
    unsigned marks; /* That a start tag gives. */
};

/* Closes the elements that a start tag ends, such as a paragraph. False for a
 * part of a table outside of any table, which is to be ignored. */
bool assay_open_elements_prepare(struct assay_open_elements *open,
                                 const struct assay_tag *tag);

/* Opens an element. False if hidden elements are nested too deep to tell where
 * they end. */
bool assay_open_elements_push(struct assay_open_elements *open,
                              const struct assay_tag *tag, bool is_hidden);

/* Counts a start tag as a child of the innermost element. Returns the height
 * or the sign that MathML gives to such a child, or 0. */
unsigned assay_open_elements_count_child(struct assay_open_elements *open);

/* Whether MathML draws the children of such an element apart from each other,
 * and from what follows it. */
bool assay_open_elements_has_seams(struct assay_bytes name);

/* The marks of the present place. */
unsigned assay_open_elements_marks(const struct assay_open_elements *open);

/* Takes an end tag. Returns whether the tag is hidden. */
bool assay_open_elements_close(struct assay_open_elements *open,
                               const struct assay_tag *tag);

#endif
