/* SPDX-License-Identifier: Apache-2.0 */
/*
 * date_words.h - the words of dates, in the languages that
 * docs/reference/formats.md lists. Words are in lower case and NFC. Names
 * may be cut to three letters.
 */
#ifndef ASSAY_FORMATS_INPUT_DATE_WORDS_H
#define ASSAY_FORMATS_INPUT_DATE_WORDS_H

#include "protocol/bytes.h"

/* Months from 1 to 12; 0 for none. */
struct fmt_months {
    int first;
    int other; /* What the word means in another language. */
};

struct fmt_months fmt_date_word_months(struct assay_bytes word);
bool fmt_date_word_is_weekday(struct assay_bytes word);

/* Whether a word only connects the parts of a date: "of", "at", "th". */
bool fmt_date_word_is_filler(struct assay_bytes word);

/* The English name of a month from 1 to 12. */
const char *fmt_date_month_name(int month);

/* A date of a record in English: "14 March 2025", "March 2025" or "2025", also
 * for a time; empty for anything else. */
#define FMT_DATE_WORDS_SIZE sizeof("30 September 2025")
void fmt_date_in_words(struct assay_bytes date, char out[FMT_DATE_WORDS_SIZE]);

#endif
