/* SPDX-License-Identifier: Apache-2.0 */
/*
 * effect.h - what a batch would change for readers and partners, found by the
 * real rules. The command line and the desk app show it before a signature.
 */
#ifndef ASSAY_PRESENT_EFFECT_EFFECT_H
#define ASSAY_PRESENT_EFFECT_EFFECT_H

#include "../readers/visit.h"
#include "formats/text/json_writer.h"
#include "store/write/trial.h"

/* Entries of each list. An import has more, and nobody reads them all. */
#define PRESENT_EFFECT_LIST_MAX 1000

/* Appends a check's headline in the words of the room's pages. */
typedef void (*present_headline_fn)(struct present_visit *visit,
                                    const struct store_check *check,
                                    const char *lang, struct assay_buffer *out);

struct present_effect_request {
    const struct present_room *room;
    present_headline_fn write_headline;
    const char *lang; /* Of the headlines; NULL: English. */
    /* The record that is published, withdrawn or erased; may be NULL. */
    const struct assay_id *subject;
    uint64_t at_s; /* The hour for which the batch is planned, or 0. */
    const struct blackout *blackout; /* If the batch is one. */
};

/* Makes an assay-effect/1 (docs/engineers/json.md), which the caller owns. It
 * has the words of the writing team's drafts. The views' errors; ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err present_effect_of(const struct store_trial *trial,
                                 const struct present_effect_request *request,
                                 json_t **effect_out);

/* Whether readers or partners would notice nothing. */
bool present_effect_is_empty(const json_t *effect);

#endif
