/* SPDX-License-Identifier: Apache-2.0 */
/*
 * bearing.h - the claims on whose chains some records bear: those that they are
 * about, and from there the wordings and joined claims, the wholes, and the
 * claims of borrowed verdicts, each in turn. It may find a claim that has
 * stayed the same, or that the room doesn't show. Not installed.
 *
 * A link bears on both its ends, and so on all that its removal has cut off. A
 * draft bears on nothing. A record of a team that the room doesn't show bears
 * only on borrowers.
 */
#ifndef ASSAY_STORE_PUBLIC_BEARING_H
#define ASSAY_STORE_PUBLIC_BEARING_H

#include "../lsn_set.h"
#include "visibility.h"

struct store_bearing {
    struct store_lsn_set claims;  /* Each once, the nearest first. */
    size_t spread_count;          /* Of them: those that were followed. */
    struct store_lsn_set lenders; /* Claims whose borrowers were added. */
    struct store_visibility room; /* As if nothing were hidden. */

    /* May be set after the beginning. It adds the sources and verdicts that may
     * rest on a page, and returns false if it may lack some. */
    bool (*find_citing)(struct store_view *view, struct assay_bytes url,
                        struct store_lsn_set *found);
    bool lacks_citing; /* It has done so, or a notice's address is erased. */
};

/* End it in any case. */
ASSAY_MUST_CHECK
enum assay_err store_bearing_begin(struct store_bearing *bearing,
                                   const struct store_visibility *room);

/* Adds the claims that a record is about. */
void store_bearing_name(struct store_bearing *bearing,
                        const struct assay_record *record);

/* Adds all that follows from the claims so far. Time is linear in the links and
 * verdicts of the new ones. */
void store_bearing_spread(struct store_bearing *bearing);

/* Returns the first failure: the view's or ASSAY_E_NOMEM. Damage is none. */
ASSAY_MUST_CHECK
enum assay_err store_bearing_end(struct store_bearing *bearing);

/* Finds the claim that a record is, or is about. */
bool store_bearing_find_claim(struct store_view *view, struct assay_id id,
                              struct store_row *row_out);

#endif
