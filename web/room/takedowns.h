/* SPDX-License-Identifier: Apache-2.0 */
/*
 * takedowns.h - what a room has stopped showing, or shows again. It tells
 * nothing of records that it could never have shown.
 */
#ifndef ASSAY_WEB_ROOM_TAKEDOWNS_H
#define ASSAY_WEB_ROOM_TAKEDOWNS_H

#include "present/readers/visit.h"
#include "store/chain/takedown.h"
#include "store/public/visibility.h"

/* Lives within a visit. */
struct web_takedowns {
    struct present_visit *visit;
    struct store_visibility unhidden; /* The room as if nothing were hidden. */
    struct assay_buffer ids;          /* Of the records in question, sorted. */
};

/* End it also after a failure. */
ASSAY_MUST_CHECK
enum assay_err web_takedowns_begin(struct web_takedowns *takedowns,
                                   struct present_visit *visit);

/* Whether the room would show a record if nothing were hidden. */
bool web_takedowns_would_show(struct web_takedowns *takedowns,
                              const struct store_row *row);

/* For one of the ids: "hidden", "erased", "restored", or NULL if it is not the
 * public's business. */
const char *web_takedowns_word(struct web_takedowns *takedowns,
                               const struct store_row *row);

/* Returns the first failure since the beginning. */
ASSAY_MUST_CHECK
enum assay_err web_takedowns_end(struct web_takedowns *takedowns);

/* Finds the takedown without which the room would show a claim.
 * ASSAY_E_NOT_FOUND for any other id, such as a draft's. */
ASSAY_MUST_CHECK
enum assay_err web_takedowns_find(struct present_visit *visit,
                                  const struct assay_id *claim,
                                  struct store_takedown *takedown_out);

/* A number that changes whenever a decision is made, is undone or falls. */
ASSAY_MUST_CHECK
enum assay_err web_takedowns_version(struct present_visit *visit,
                                     uint64_t *version_out);

#endif
