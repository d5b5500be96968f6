/* SPDX-License-Identifier: Apache-2.0 */
/*
 * answer.h - a desk's answer to an objection: the note with which the team that
 * is objected to carries the challenge. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_ANSWER_H
#define ASSAY_STORE_CHAIN_ANSWER_H

#include "item.h"

/* Finds the newest answer that stands and was not withdrawn. The text is lent
 * by the view. ASSAY_E_NOT_FOUND, and the view's errors. */
ASSAY_MUST_CHECK
enum assay_err store_answer_find(struct store_view *view,
                                 const struct assay_record *challenge,
                                 struct store_row *row_out,
                                 struct assay_bytes *text_out);

#endif
