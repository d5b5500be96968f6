/* SPDX-License-Identifier: Apache-2.0 */
/*
 * objections.h - objections with the desk's answers.
 */
#ifndef ASSAY_WEB_PAGES_OBJECTIONS_H
#define ASSAY_WEB_PAGES_OBJECTIONS_H

#include "../html/layout.h"

/* Whether a challenge is shown as an objection. */
bool web_objection_is_shown(const struct store_reply *reply);

void web_objections_write(struct web_page *page,
                          const struct store_chain *whole,
                          const struct store_replies *challenges);

#endif
