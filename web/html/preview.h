/* SPDX-License-Identifier: Apache-2.0 */
/*
 * preview.h - the picture of a link preview. It has the finding and the site's
 * look, but nothing of the claim, so a room has only a few different ones.
 */
#ifndef ASSAY_WEB_HTML_PREVIEW_H
#define ASSAY_WEB_HTML_PREVIEW_H

#include "layout.h"

/* Below a claim's page or WEB_LOOK_FOLDER; a version and ".png" follow. */
#define WEB_PREVIEW_NAME "preview-"

/* Remembers the pictures that were drawn last, for any thread. NULL without
 * memory. */
struct web_previews *web_previews_new(void);
void web_previews_free(struct web_previews *previews);

/* Whether a file of this name is a picture that is not remembered yet. */
bool web_previews_want(struct web_previews *previews, const char *name);

/* Remembers such a file from an earlier run, unless it is cut or built in. */
void web_previews_offer(struct web_previews *previews, const char *name,
                        struct assay_bytes png);

/* The system_library_phrase of what a picture has lacked; or NULL. */
const char *web_previews_missing(struct web_previews *previews);

/* Whether a claim has a picture of its own. */
bool web_preview_is_of(const struct store_check *check);

/* Writes the elements that name the picture of a claim, or with NULL the
 * neutral one. Nothing is drawn. */
void web_preview_link(struct web_page *page, const struct store_check *check);

/* Answers with that picture, or with a built-in one if it can't be drawn. */
void web_preview_answer(struct web_page *page, const struct store_check *check);

#endif
