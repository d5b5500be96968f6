/* SPDX-License-Identifier: Apache-2.0 */
#include "request.h"

#include <strings.h>
#include <unistd.h>

void web_response_file(struct web_response *response, int fd, uint64_t size,
                       const char *media_type)
{
    web_response_clear(response);
    response->status = 200;
    response->media_type = media_type;
    response->file = (struct web_file){true, fd, size};
}

void web_response_clear(struct web_response *response)
{
    assay_buffer_clear(&response->origins);
    assay_buffer_clear(&response->body);
    if (response->file.is_open) {
        (void)close(response->file.fd);
    }
    response->file = (struct web_file){0};
}

const char *web_pairs_get(struct web_pairs pairs, const char *name)
{
    for (size_t index = 0; index < pairs.count; index++) {
        if (strcasecmp(pairs.list[index].name, name) == 0) {
            return pairs.list[index].value;
        }
    }
    return NULL;
}

/* Browsers ask each time. Two shared caches in a row forget within 40 s. */
const char *web_exposure_caching(enum web_exposure exposure)
{
    if (exposure == WEB_PRIVATE) {
        return "no-store";
    }
    return exposure == WEB_ASSET
               ? "public, max-age=20"
               : "public, max-age=0, s-maxage=20, must-revalidate";
}
