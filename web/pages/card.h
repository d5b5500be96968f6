/* SPDX-License-Identifier: Apache-2.0 */
/*
 * card.h - the card that other sites frame.
 */
#ifndef ASSAY_WEB_PAGES_CARD_H
#define ASSAY_WEB_PAGES_CARD_H

#include "../html/layout.h"

/* Without a check, the card says that it is gone. */
void web_card_page(struct web_page *page, const struct store_check *check);

#endif
