/* SPDX-License-Identifier: Apache-2.0 */
/* What the HTTP server reads of a request itself, behind libmicrohttpd. */
#include "node/http/headers.h"
#include "node/http/hosts.h"
#include "node/http/target.h"
#include "protocol/check.h"
#include "store/url/split.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void read_headers(const char *text)
{
    static const struct node_config_http config = {.url = "https://a.example/"};
    const struct assay_bytes whole = assay_bytes_of(text);
    struct node_range part = {0, whole.len};
    struct node_network network;

    (void)node_headers_coding(text);
    (void)node_headers_have_tag(text, assay_bytes_of("\"a\""));
    (void)store_url_host(assay_bytes_of(text));
    if (node_headers_range(text, &part) == 206) {
        ASSAY_CHECK(part.len > 0 && part.first + part.len <= whole.len);
    }
    if (node_hosts_have(&config, whole, "192.0.2.1")) {
        ASSAY_CHECK(strpbrk(text, "/@<\"' ") == NULL);
    }
    if (node_network_parse(whole, &network)) {
        ASSAY_CHECK(node_network_has(&network, network.bytes));
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *path = calloc(size + 1, 1);
    char *query = calloc(size + 1, 1);
    struct node_fields fields;

    ASSAY_CHECK(path != NULL && query != NULL);
    if (size > 0) {
        memcpy(path, data, size);
        memcpy(query, data, size);
    }
    read_headers(path);
    if (node_target_path(path)) {
        ASSAY_CHECK(strstr(path, "/../") == NULL &&
                    strstr(path, "//") == NULL &&
                    strpbrk(path, "\r\n\\") == NULL);
    }
    (void)node_target_fields(query, &fields);
    free(path);
    free(query);
    return 0;
}
