/* SPDX-License-Identifier: Apache-2.0 */
/*
 * browser.h - a page as Chromium shows it after its scripts ran, and a picture
 * of it.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_BROWSER_H
#define ASSAY_WORKFLOW_CAPTURE_BROWSER_H

#include "fetch.h"

#include "protocol/limits.h"

/* Zeros are an empty one. */
struct capture_shot {
    struct fmt_exchange page;    /* Its address, time, and MHTML as the body. */
    struct assay_buffer picture; /* PNG. */
    char title[ASSAY_TITLE_MAX + 2]; /* One that was cut off is too long. */
    char tool[ASSAY_NAME_MAX + 1];
};

/* Loads url in the Chromium at program, under the rules and within what is left
 * of the time of fetch. Fails as capture_fetch_page. Clear shot in any case. */
enum cli_exit capture_browser_shoot(const char *program,
                                    const struct capture_fetch *fetch,
                                    const char *url, struct capture_shot *shot);

void capture_shot_clear(struct capture_shot *shot);

#endif
