/* SPDX-License-Identifier: Apache-2.0 */
/*
 * places.h - where something was said: its title, link and picture.
 */
#ifndef ASSAY_WEB_PAGES_PLACES_H
#define ASSAY_WEB_PAGES_PLACES_H

#include "../html/layout.h"

/* Writes who was interviewed, else the title, else the address. */
void web_place_title(struct web_page *page, const struct store_place *place);

/* The title, as a link to the original if there is an address, and the page
 * or the moment. */
void web_place_link(struct web_page *page, const struct store_place *place);

/* The first place with a picture or player, for the top of the page. The
 * section below leaves it out. */
void web_places_write_picture(struct web_page *page,
                              const struct store_check *check);

/* The section "Where it was said". */
void web_places_write(struct web_page *page, const struct store_check *check);

#endif
