/* SPDX-License-Identifier: Apache-2.0 */
/*
 * services.h - what the parameters of an address mean on the services that
 * Assay knows. docs/reference/formats.md has the source of each row.
 */
#ifndef ASSAY_STORE_URL_SERVICES_H
#define ASSAY_STORE_URL_SERVICES_H

#include "protocol/bytes.h"

/* An address without its scheme and parameters, in small letters. */
struct store_service_page {
    struct assay_bytes host;
    const char *path;
    bool has_own_query; /* It has one, and is not in an archive's path. */
};

bool store_service_names_sender(const struct store_service_page *page,
                                struct assay_bytes name);

/* Whether any page has a sender in a parameter of that name. */
bool store_service_may_name_sender(struct assay_bytes name);

/* Whether the page is a post, and the parameter names neither that, nor a
 * comment, nor a moment. */
bool store_service_is_beside_post(const struct store_service_page *page,
                                  struct assay_bytes name);

#endif
