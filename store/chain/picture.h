/* SPDX-License-Identifier: Apache-2.0 */
/*
 * picture.h - the picture that belongs to a captured page. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_PICTURE_H
#define ASSAY_STORE_CHAIN_PICTURE_H

#include "chain.h"

/*
 * Finds the first capture of an image that belongs to page, stands, was not
 * withdrawn, and is by the page's own team: nobody else can put a picture
 * beside a team's evidence. ASSAY_E_NOT_FOUND, and the view's errors.
 */
ASSAY_MUST_CHECK
enum assay_err store_picture_find(struct store_view *view,
                                  const struct store_item *page,
                                  struct assay_id *picture_out);

#endif
