/* SPDX-License-Identifier: Apache-2.0 */
/*
 * requests.h - tells the proxy which hosts a page, its frames and its workers
 * ask for. DevTools reports those requests, but not Chromium's own, which
 * differ in every version. Errors are those of capture_devtools_send.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_REQUESTS_H
#define ASSAY_WORKFLOW_CAPTURE_REQUESTS_H

#include "devtools.h"
#include "proxy.h"

/* Asks for the events. Call it before attaching to the tab. */
ASSAY_MUST_CHECK
enum assay_err capture_requests_watch(struct capture_devtools *devtools);

/* Call it with every event. */
ASSAY_MUST_CHECK
enum assay_err capture_requests_take(struct capture_devtools *devtools,
                                     const struct capture_proxy *proxy,
                                     const json_t *event);

#endif
