/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_picture.h - how much of a saved page's picture the public gets: the
 * first screen, and all of it once the page or the picture is released.
 */
#ifndef ASSAY_WEB_ROOM_PAGE_PICTURE_H
#define ASSAY_WEB_ROOM_PAGE_PICTURE_H

#include "present/readers/visit.h"

/* Whether the public gets this capture as the picture of a page where a claim
 * was made. False on any error. */
bool web_page_picture_is_public(struct present_visit *visit,
                                const struct assay_id *picture);

/* Chooses between a page's picture and its first screen. False if the public
 * gets neither. */
bool web_page_picture_choose(struct present_visit *visit,
                             const struct assay_id *picture,
                             struct assay_id *shown_out);

#endif
