/* SPDX-License-Identifier: Apache-2.0 */
#include "headers.h"

#include "protocol/reading/ascii.h"

#include <stdlib.h>

#define DIGITS "0123456789"

/* Takes what stands before a separator off rest. */
static struct assay_bytes take(struct assay_bytes *rest, const char *separator)
{
    const size_t end = assay_ascii_until(*rest, 0, separator);
    const struct assay_bytes part = assay_ascii_slice(*rest, 0, end);

    *rest = assay_ascii_slice(*rest, end + 1, rest->len);
    return assay_ascii_trim(part);
}

enum node_coding node_headers_coding(const char *accepted)
{
    struct assay_bytes rest = assay_bytes_of(accepted == NULL ? "" : accepted);
    enum node_coding best = NODE_IDENTITY;

    while (rest.len > 0) {
        struct assay_bytes weight = take(&rest, ",");
        const struct assay_bytes name = take(&weight, ";");

        if (weight.len > 0 &&
            assay_ascii_until(weight, 0, "123456789") == weight.len) {
            continue; /* q=0 */
        }
        if (assay_ascii_is(name, "zstd")) {
            return NODE_ZSTD;
        }
        if (assay_ascii_is(name, "gzip")) {
            best = NODE_GZIP;
        }
    }
    return best;
}

bool node_headers_have_tag(const char *tags, struct assay_bytes tag)
{
    struct assay_bytes rest = assay_bytes_of(tags == NULL ? "" : tags);

    while (rest.len > 0) {
        struct assay_bytes named = take(&rest, ",");

        /* A proxy that compresses an answer makes its tag weak. */
        if (assay_ascii_has(named, 0, "w/")) {
            named = assay_ascii_slice(named, 2, named.len);
        }
        if (assay_ascii_is(named, "*") || assay_bytes_equal(named, tag)) {
            return true;
        }
    }
    return false;
}

unsigned node_headers_range(const char *range, struct node_range *part)
{
    if (range == NULL || !assay_ascii_has(assay_bytes_of(range), 0, "bytes=")) {
        return 200;
    }
    const char *from = range + strlen("bytes=");
    const char *dash = from + strspn(from, DIGITS);

    if (*dash != '-' || dash[1 + strspn(dash + 1, DIGITS)] != '\0' ||
        strlen(from) == 1) {
        return 200;
    }
    uint64_t first = strtoull(from, NULL, 10);
    uint64_t last = dash[1] == '\0' ? UINT64_MAX : strtoull(dash + 1, NULL, 10);

    if (dash == from) {
        first = last < part->len ? part->len - last : 0;
        last = UINT64_MAX;
    }
    if (last < first) {
        return 200;
    }
    if (first >= part->len) {
        return 416;
    }
    *part = (struct node_range){
        first, (last < part->len ? last + 1 : part->len) - first};
    return 206;
}
