/* SPDX-License-Identifier: Apache-2.0 */
/*
 * live_page.h - captures the page at a web address.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_LIVE_PAGE_H
#define ASSAY_WORKFLOW_CAPTURE_LIVE_PAGE_H

#include "save.h"

enum capture_reason capture_live_page(struct capture_job *job, const char *url);

#endif
