/* SPDX-License-Identifier: Apache-2.0 */
/*
 * html.h - the text of an HTML or XHTML page (RECORDS 11.4). Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_HTML_H
#define ASSAY_PROTOCOL_READING_HTML_H

#include "lines.h"

/* Adds the text of a page in valid UTF-8. */
void assay_html_read(struct assay_bytes page, bool is_xml,
                     struct assay_lines *lines);

#endif
