/* SPDX-License-Identifier: Apache-2.0 */
/*
 * links.h - the paths of the room to which an answer leads.
 */
#ifndef ASSAY_WEB_SITE_LINKS_H
#define ASSAY_WEB_SITE_LINKS_H

#include "../request.h"
#include "present/readers/room.h"

/* Set room. The caller clears paths. */
struct web_links {
    const struct present_room *room;
    struct assay_buffer paths; /* Each ends in a zero. Some may come twice. */
};

/* What a site has, though no page may link to it. */
void web_links_add_roots(struct web_links *links);

/* The pages of claims that are taken down or fell, but keep another desk's
 * verdict. No list leads to them. This thread must have no view open. The
 * view's errors. */
ASSAY_MUST_CHECK
enum assay_err web_links_add_wordless(struct web_links *links);

void web_links_add(struct web_links *links, const char *path,
                   const struct web_response *response);

#endif
