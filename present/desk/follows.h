/* SPDX-License-Identifier: Apache-2.0 */
/*
 * follows.h - the addresses that desks follow. A desk follows an address with a
 * note on its team, of the type "follow".
 */
#ifndef ASSAY_PRESENT_DESK_FOLLOWS_H
#define ASSAY_PRESENT_DESK_FOLLOWS_H

#include "formats/text/json_writer.h"
#include "store/view.h"

/* Of each desk, the newest are visited. */
#define PRESENT_FOLLOWS_MAX 4

struct present_follow {
    struct assay_id team;
    uint64_t lsn; /* Of the note. */
    uint64_t received_s;
    bool takes_archive;
    char url[ASSAY_URL_MAX + 1];
};

/* Finds a desk's, the oldest first, and returns how many there are. */
size_t
present_follows_find(struct store_view *view, const struct assay_id *team,
                     struct present_follow follows_out[PRESENT_FOLLOWS_MAX]);

/* Reads an object's "url". False for anything but a web address, which a
 * command would take for an option. */
bool present_follow_url(const json_t *object, char url_out[ASSAY_URL_MAX + 1]);

#endif
