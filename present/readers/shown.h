/* SPDX-License-Identifier: Apache-2.0 */
/*
 * shown.h - which pictures, stills and players a claim's page has
 * (docs/reference/formats.md). The public gets these files only below the
 * page, so they go when it goes.
 */
#ifndef ASSAY_PRESENT_READERS_SHOWN_H
#define ASSAY_PRESENT_READERS_SHOWN_H

#include "formats/media/kinds.h"
#include "visit.h"

/* Borrows from the chain. */
struct present_shown {
    const struct store_place *place;
    const struct fmt_media_kind *player; /* NULL without one. */
    bool has_picture;                    /* Of a video: its still. */
    bool is_checked; /* The claim was made in it: it gets the finding. */
    /* The ending of a picture that goes out as it was signed; else NULL, and
     * the room draws it anew. */
    const char *signed_ending;
};

/* Whether a file of that type can be shown so. */
bool present_shown_suits(enum assay_show show, struct assay_bytes media_type);

/* What readers get of a place of whole's claim, or of a source; item is that
 * record. False if nothing. */
bool present_shown_of(struct present_visit *visit,
                      const struct store_check *check,
                      const struct store_item *item,
                      const struct store_place *place,
                      struct present_shown *shown_out);

/* Finds the picture of a capture at a moment, which is 0 unless it is a video.
 */
bool present_shown_find_picture(struct present_visit *visit,
                                const struct store_check *check,
                                const struct assay_id *capture,
                                uint32_t moment_s,
                                struct present_shown *shown_out);

bool present_shown_find_player(struct present_visit *visit,
                               const struct store_check *check,
                               const struct assay_id *capture,
                               struct present_shown *shown_out);

/* Adds to an array the ids of the captures that a check's page shows. A check
 * without a page has none. The errors of present_visit_check. */
ASSAY_MUST_CHECK
enum assay_err present_shown_list(struct present_visit *visit,
                                  const struct assay_id *claim,
                                  struct assay_buffer *captures);

/* The moment of its picture. */
uint32_t present_shown_moment_s(const struct present_shown *shown);

#endif
