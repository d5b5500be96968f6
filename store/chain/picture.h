/* SPDX-License-Identifier: Apache-2.0 */
/*
 * picture.h - the picture that belongs to a captured page, and the first screen
 * that belongs to a tall picture. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_PICTURE_H
#define ASSAY_STORE_CHAIN_PICTURE_H

#include "chain.h"

/* In pixels: the window in which web archives take their screenshots. */
#define STORE_SCREEN_HEIGHT_MAX 1080

/*
 * Finds the first capture of an image that belongs to page, stands, was not
 * withdrawn, and is by the page's own team: nobody else can put a picture
 * beside a team's evidence. ASSAY_E_NOT_FOUND, and the view's errors.
 */
ASSAY_MUST_CHECK
enum assay_err store_picture_find(struct store_view *view,
                                  const struct store_item *page,
                                  struct assay_id *picture_out);

/* The same for the first screen of a page's picture. */
ASSAY_MUST_CHECK
enum assay_err store_picture_find_screen(struct store_view *view,
                                         const struct assay_id *picture,
                                         struct assay_id *screen_out);

/* Whether a file is a PNG of at most one screen's height. Reads only its
 * header, and decodes nothing. */
bool store_picture_fits_screen(struct assay_bytes file);

#endif
