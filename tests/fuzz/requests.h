/* SPDX-License-Identifier: Apache-2.0 */
/*
 * requests.h - reads a fuzzer's input as requests to the sample room.
 *
 * A line is an address. If a space and a body follow, it is a POST. No fuzzer
 * can guess ids or signatures, so these are filled in:
 *
 *   $claim    the id of the record with that name in sample_room.c
 *   #claim    its body, in base64
 *   @unsent   the editor's next record, as the desk's calls take it
 *   `bytes`   those bytes in base64
 */
#ifndef ASSAY_TESTS_FUZZ_REQUESTS_H
#define ASSAY_TESTS_FUZZ_REQUESTS_H

#include "sample_room.h"
#include "web/request.h"

struct requests {
    const struct sample_room *sample;
    const char *folder; /* Stands before each address. */
    const char *session;
    struct assay_bytes lines; /* Those that are left. */
    size_t count;
    struct web_response response; /* The last one. */
};

/* Makes the next request, and checks what holds for any response: the server
 * has not failed, and its JSON is JSON. False at the end, with the response
 * cleared. */
bool requests_next(struct requests *requests);

void requests_add_base64(struct assay_buffer *out, struct assay_bytes bytes);

#endif
