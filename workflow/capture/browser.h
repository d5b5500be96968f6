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
    struct assay_buffer screen;  /* Its top; empty if it fits a screen. */
    char title[ASSAY_TITLE_MAX + 2]; /* One that was cut off is too long. */
    char tool[ASSAY_NAME_MAX + 1];
};

/* Loads url in the Chromium at program. The job's time counts from began_ms.
 * Clear shot in any case. */
enum capture_reason capture_browser_shoot(struct capture_job *job,
                                          const char *program, const char *url,
                                          uint64_t began_ms,
                                          struct capture_shot *shot);

void capture_shot_clear(struct capture_shot *shot);

#endif
