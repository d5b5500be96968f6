/* SPDX-License-Identifier: Apache-2.0 */
/*
 * spellings.h - short ways of writing that mean the same as the long ones:
 * "14nm" for "14 nm", and "Nov 8th" for "November 8".
 */
#ifndef ASSAY_SEARCH_WORDS_SPELLINGS_H
#define ASSAY_SEARCH_WORDS_SPELLINGS_H

#include "protocol/bytes.h"

/* Whether a unit stands at pos, right behind a digit, and ends the word. Codes
 * such as "5G" and "3D" have none. */
bool search_unit_begins(struct assay_bytes text, size_t pos);

/* The length of the ending of a folded word such as "8th", if it can be a day
 * of a month; else 0. */
size_t search_ordinal_ending_len(struct assay_bytes word);

/* The month's name for a folded abbreviation in a language such as "en". Any
 * other word is returned as it is. */
struct assay_bytes search_month_in_full(const char *language,
                                        struct assay_bytes word);

#endif
