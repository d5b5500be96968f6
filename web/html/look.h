/* SPDX-License-Identifier: Apache-2.0 */
/*
 * look.h - a desk's name, colour and logo on the pages of its room
 * (docs/operators/site.md).
 */
#ifndef ASSAY_WEB_HTML_LOOK_H
#define ASSAY_WEB_HTML_LOOK_H

#include "html.h"
#include "present/readers/visit.h"

/* Below the room. The names of its files change with their content. */
#define WEB_LOOK_FOLDER "look/"

/* Hexadecimal digits in such a name. */
#define WEB_LOOK_VERSION_SIZE (16 + 1)

/* The name at the top of the pages. The visit may be NULL. */
struct web_value web_look_name(const struct present_room *room,
                               struct present_visit *visit);

void web_look_version(struct assay_bytes content,
                      char version_out[WEB_LOOK_VERSION_SIZE]);

/* These write nothing if the site has no colour, or no logo. */
void web_look_link_colour(struct web_html *html, const struct assay_site *site);
void web_look_logo(struct web_html *html, const struct assay_site *site);

/* The logo as the page's icon, else Assay's. */
void web_look_link_icon(struct web_html *html, const struct assay_site *site);

/* Adds the style sheet of a colour, which follows room.css. Text gets a darker
 * or lighter shade if it needs one to be legible. */
void web_look_style(uint32_t colour, struct assay_buffer *css);

#endif
