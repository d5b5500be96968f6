/* SPDX-License-Identifier: Apache-2.0 */
/*
 * json_answer.h - the JSON that the commands print of a record, without what
 * tells of its receipt: LSNs, times of arrival, and the order in a chain's
 * lists.
 */
#ifndef ASSAY_TESTS_UNIT_STORE_JSON_ANSWER_H
#define ASSAY_TESTS_UNIT_STORE_JSON_ANSWER_H

#include "store/view.h"

/* The record as "assay show" has it and, for a claim, its chain. The caller
 * frees the text. */
char *json_answer(struct store_view *view, const struct assay_id *id);

#endif
