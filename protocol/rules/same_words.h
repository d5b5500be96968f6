/* SPDX-License-Identifier: Apache-2.0 */
/*
 * same_words.h - whether a rating for one text of a claim holds for another
 * (docs/engineers/records.md, section 9.6). Not installed.
 */
#ifndef ASSAY_PROTOCOL_RULES_SAME_WORDS_H
#define ASSAY_PROTOCOL_RULES_SAME_WORDS_H

#include "../bytes.h"

/* False if either text is missing. */
bool assay_same_words(struct assay_bytes a, struct assay_bytes b);

#endif
