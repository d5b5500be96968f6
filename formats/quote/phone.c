/* SPDX-License-Identifier: Apache-2.0 */
#include "phone.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/url/split.h"

#include <regex.h>
#include <unictype.h>

#define DIGITS_MIN 7
#define DIGITS_MAX 31
#define GAP_MAX 3

#define YEAR "(19|20)[0-9]{2}"
#define HOUR "([^0-9]+[0-9]{1,2})?"

/* Two forms of a date, two years, and two forms of an amount. */
static const char other_numbers[] =
    "^([0-9]{1,2}[./-] ?[0-9]{1,2}[./-] ?" YEAR HOUR "|" YEAR
    "[./-][0-9]{1,2}[./-][0-9]{1,2}" HOUR "|" YEAR "[^0-9]+" YEAR
    "|[1-9]([ .][0-9]{3}){2}"
    "|[1-9][0-9 .]*000[ .]?000)$";

/* A character between digits as ASCII; 0 if it ends a number. */
static char gap_of(uint32_t character)
{
    if (uc_is_general_category(character, UC_DASH_PUNCTUATION)) {
        return '-';
    }
    if (uc_is_general_category(character, UC_SPACE_SEPARATOR) ||
        uc_is_general_category(character, UC_FORMAT)) {
        return ' ';
    }
    if (character < 0x80 && fmt_chars_is_one_of((int)character, "()./")) {
        return (char)character;
    }
    return '\0';
}

static bool is_other_number(const char *number)
{
    regex_t pattern;

    if (regcomp(&pattern, other_numbers, REG_EXTENDED | REG_NOSUB) != 0) {
        return false;
    }
    const bool is_other = regexec(&pattern, number, 0, NULL, 0) == 0;

    regfree(&pattern);
    return is_other;
}

/* Sets the end of a number that begins with a digit. */
static bool read_number(struct assay_bytes text, struct fmt_range *number)
{
    char plain[DIGITS_MAX * (GAP_MAX + 1) + 1];
    size_t pos = number->begin;
    size_t digits = 0;
    size_t gap = 0;
    size_t len = 0;

    while (pos < text.len && digits < DIGITS_MAX) {
        const uint32_t character = assay_text_next(text, &pos);

        if (uc_decimal_value(character) >= 0) {
            len += gap;
            plain[len++] = (char)('0' + uc_decimal_value(character));
            number->end = pos;
            digits++;
            gap = 0;
        } else if (gap < GAP_MAX && gap_of(character) != '\0') {
            plain[len + gap++] = gap_of(character);
        } else {
            break;
        }
    }
    plain[len] = '\0';
    return digits >= DIGITS_MIN && !is_other_number(plain);
}

bool fmt_phone_next(struct assay_bytes text, struct fmt_range *number)
{
    while (number->end < text.len) {
        number->begin = number->end;
        if (store_url_begins(text, number->begin)) {
            number->end = assay_ascii_until(text, number->begin, " \n\t)");
        } else if (uc_decimal_value(assay_text_next(text, &number->end)) >= 0 &&
                   read_number(text, number) &&
                   !assay_ascii_is_letter(assay_ascii_at(text, number->end))) {
            return true;
        }
    }
    return false;
}
