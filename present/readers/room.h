/* SPDX-License-Identifier: Apache-2.0 */
/*
 * room.h - the reading room: the part of a ledger that the public sees.
 */
#ifndef ASSAY_PRESENT_READERS_ROOM_H
#define ASSAY_PRESENT_READERS_ROOM_H

#include "store/ledger.h"

struct web_desk;
struct web_languages;
struct web_previews;

/* Borrowed and constant while requests are answered, on any thread. */
struct present_room {
    struct store_ledger *ledger;
    const char *title;     /* NULL: none was configured. */
    const char *url;       /* The public address, ending in a slash; or NULL. */
    bool is_static;        /* Written as files: no queries, no forms. */
    bool is_local;         /* Other sites may not read from it. */
    bool allows_private;   /* In the links that editors give. */
    struct web_desk *desk; /* Only in a node. */
    const struct assay_id *team; /* Whose room it is; NULL: the ledger's. */
    const char *root_url; /* With a team: the url of the ledger's room. */
    const struct web_languages *languages; /* NULL: the built-in ones. */
    struct web_previews *previews;         /* NULL: each is drawn anew. */
    /* If not NULL, nothing is drawn. A request that needs a drawing sets this
     * to a number above 0, the same for all drawings of one file. The server
     * then drops the answer, and asks again on a thread that may wait. */
    uint64_t *put_off;
    bool is_title_spare; /* The name of the team's site comes before it. */
};

#endif
