/* SPDX-License-Identifier: Apache-2.0 */
/*
 * check.h - a claim as "assay verify --json" gives it, from a proof or from a
 * file of records.
 */
#ifndef ASSAY_PRESENT_JSON_CHECK_H
#define ASSAY_PRESENT_JSON_CHECK_H

#include "formats/text/json_writer.h"
#include "store/presented/check.h"

/* An entry of "verdicts". The item's author is known. */
json_t *present_check_verdict(struct fmt_doc *doc,
                              const struct store_item *item);

/* Puts "verdicts" and "check". shown is the chain of the wording with which the
 * claim's check is shown, and may be the same as whole. */
void present_check_put(struct fmt_doc *doc, json_t *object,
                       const struct store_check *check,
                       const struct store_check *shown);

/* Adds the members that go with a claim's "speaker". */
void present_speaker_correction_put(struct fmt_doc *doc, json_t *object,
                                    const struct store_check *check);

#endif
