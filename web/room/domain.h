/* SPDX-License-Identifier: Apache-2.0 */
/*
 * domain.h - whether a team's own web site confirms its name. A key proves
 * only a key: anybody can call a team "Harbor Desk". `assay room confirm`
 * fetches the site's file.
 */
#ifndef ASSAY_WEB_ROOM_DOMAIN_H
#define ASSAY_WEB_ROOM_DOMAIN_H

#include "store/view.h"

#define WEB_DOMAIN_FILE "/.well-known/assay.txt"

/* The view lends the texts. */
struct web_domain {
    struct assay_bytes origin; /* "https://desk.example"; none without a url. */
    struct assay_bytes host;   /* "desk.example" */
    uint64_t confirmed_s;      /* 0 unless this origin has named the team. */
};

/* The site of any address, unconfirmed. The texts borrow from it. */
struct web_domain web_domain_split(struct assay_bytes url);

/* The site in the team's profile. */
struct web_domain web_domain_of(struct store_view *view,
                                const struct assay_id *team);

#endif
