/* SPDX-License-Identifier: Apache-2.0 */
/*
 * devtools.h - the messages of Chromium's DevTools protocol on a socket: JSON
 * objects, each with a zero byte behind it.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_DEVTOOLS_H
#define ASSAY_WORKFLOW_CAPTURE_DEVTOOLS_H

#include "formats/warc/limited_buffer.h"

#include <jansson.h>

/* Room for the largest capture in base 64. */
#define CAPTURE_DEVTOOLS_MESSAGE_MAX ((size_t)96 * 1024 * 1024)

/* Begin with fd and zeros; clear input at the end. */
struct capture_devtools {
    int fd;
    int last_id; /* Of the last command. */
    struct assay_buffer input;
    size_t taken_len;    /* Of input: messages that were handed out, */
    size_t searched_len; /* and how far no further end was found. */
};

/* Sends a command to a session, or with "" to the browser; takes params, which
 * may be NULL. ASSAY_E_IO, ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err capture_devtools_send(struct capture_devtools *devtools,
                                     const char *session, const char *method,
                                     json_t *params);

/* Reads what has arrived, without waiting. ASSAY_E_IO if Chromium has ended,
 * ASSAY_E_LIMIT, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err capture_devtools_receive(struct capture_devtools *devtools);

/* The next whole message, for the caller to release; NULL if there is none. */
json_t *capture_devtools_next(struct capture_devtools *devtools);

/* The value at a path such as "params.frame.url"; NULL if there is none. */
const json_t *capture_devtools_get(const json_t *object, const char *path);

/* The same as a text; "" if there is none. */
const char *capture_devtools_text(const json_t *object, const char *path);

#endif
