/* SPDX-License-Identifier: Apache-2.0 */
/*
 * evidence.h - pictures, stills and players on a claim's page, and their files
 * below it:
 *
 *   claim/ID/evidence/CAPTURE-MOMENT.jpg   drawn by the room
 *   claim/ID/evidence/CAPTURE.ENDING       the signed bytes
 */
#ifndef ASSAY_WEB_PAGES_EVIDENCE_H
#define ASSAY_WEB_PAGES_EVIDENCE_H

#include "../html/layout.h"
#include "present/readers/shown.h"

#define WEB_EVIDENCE_FOLDER "evidence"

/* The first place of the claim whose picture or player the page can have, or
 * NULL. */
const struct store_place *web_evidence_first(struct web_page *page,
                                             const struct store_check *check);

/* Writes what readers get of a place of the claim or of a source, if anything.
 * Returns whether the author or the room has chosen to show it. */
bool web_evidence_write(struct web_page *page, const struct store_check *check,
                        const struct store_item *item,
                        const struct store_place *place);

/* Writes the img of a picture or a still. False, and nothing is written, if
 * this page can't have it. */
bool web_evidence_write_picture(struct web_page *page,
                                const struct store_check *check,
                                const struct present_shown *shown,
                                struct web_value description);

/* Answers with the file of that name. False if the page has none. */
bool web_evidence_answer(struct web_page *page, const struct store_check *check,
                         const char *name);

#endif
