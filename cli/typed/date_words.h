/* SPDX-License-Identifier: Apache-2.0 */
/*
 * date_words.h - the words of dates, in the languages that docs/input.md lists.
 * Words are in lower case and NFC. Names may be cut to three letters.
 */
#ifndef ASSAY_CLI_TYPED_DATE_WORDS_H
#define ASSAY_CLI_TYPED_DATE_WORDS_H

#include "protocol/bytes.h"

/* Months from 1 to 12; 0 for none. */
struct cli_months {
    int first;
    int other; /* What the word means in another language. */
};

struct cli_months cli_date_word_months(struct assay_bytes word);
bool cli_date_word_is_weekday(struct assay_bytes word);

/* Whether a word only connects the parts of a date: "of", "at", "th". */
bool cli_date_word_is_filler(struct assay_bytes word);

/* The English name of a month from 1 to 12. */
const char *cli_date_month_name(int month);

#endif
