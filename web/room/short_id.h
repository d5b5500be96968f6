/* SPDX-License-Identifier: Apache-2.0 */
/*
 * short_id.h - finds what a short id in an address means. Only records that the
 * room shows count, so an answer tells nothing of drafts.
 */
#ifndef ASSAY_WEB_ROOM_SHORT_ID_H
#define ASSAY_WEB_ROOM_SHORT_ID_H

#include "present/readers/visit.h"

/* Whether a text is the beginning of an id, and not a whole one. */
bool web_short_id_read(struct assay_bytes text,
                       struct assay_id_prefix *prefix_out);

/* ASSAY_E_NOT_FOUND unless exactly one record fits; the view's errors. */
ASSAY_MUST_CHECK
enum assay_err web_short_id_find(struct present_visit *visit,
                                 const struct assay_id_prefix *prefix,
                                 struct assay_id *id_out);

#endif
