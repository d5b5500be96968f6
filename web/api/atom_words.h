/* SPDX-License-Identifier: Apache-2.0 */
/*
 * atom_words.h - what an entry of a feed says about a check.
 */
#ifndef ASSAY_WEB_API_ATOM_WORDS_H
#define ASSAY_WEB_API_ATOM_WORDS_H

#include "../html/html.h"
#include "present/readers/visit.h"
#include "store/presented/read.h"

/* The text of the title. */
void web_atom_title(struct web_html *xml, struct present_visit *visit,
                    const struct store_check *check);

/* The whole content element. It begins with the notice, if that has a kind. */
void web_atom_content(struct web_html *xml, struct present_visit *visit,
                      const struct store_check *check,
                      const struct store_event *notice);

#endif
