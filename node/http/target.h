/* SPDX-License-Identifier: Apache-2.0 */
/*
 * target.h - the address in a request, and the fields of a query or form.
 */
#ifndef ASSAY_NODE_HTTP_TARGET_H
#define ASSAY_NODE_HTTP_TARGET_H

#include "web/request.h"

/* More than any page or call of the API reads. */
#define NODE_FIELDS_MAX 32

struct node_fields {
    struct web_pair list[NODE_FIELDS_MAX];
    size_t count;
};

/*
 * Decodes a path in place. False unless the path has only one meaning to every
 * proxy and file system: no empty or dot segment, no encoded slash, no
 * backslash, nothing but printable ASCII.
 */
bool node_target_path(char *path);

/* Decodes "a=1&b=2" in place; the fields borrow from the text. False for too
 * many fields, a zero byte, or bytes that are not UTF-8. */
bool node_target_fields(char *text, struct node_fields *fields_out);

/* The same for the query of a page, to which other sites add fields in any
 * encoding. Those that can't be decoded are left out, but for a search's. */
bool node_target_page_fields(char *text, struct node_fields *fields_out);

#endif
