/* SPDX-License-Identifier: Apache-2.0 */
#include "spellings.h"

#include "protocol/reading/ascii.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Letters of the longest unit. */
#define UNIT_MAX 4

#define ABBREVIATION_LEN 3
#define DAY_DIGITS_MAX 2

/* In UTF-8, accented letters begin with bytes from the first up to the second.
 */
#define FIRST_BYTE_OF_LETTERS 0xc3
#define FIRST_BYTE_OF_SIGNS 0xe2

static const char units[] =
    " nm mm cm m km ft yd mi ha mg mcg g kg t kt mt oz lb lbs ml cl l"
    " ms sec min mins h hr hrs yr yrs am pm mph kph kmh rpm"
    " w kw mw gw tw wh kwh mwh gwh twh v kv mah hp kcal hz khz mhz ghz db"
    " kb mb gb tb kbps mbps gbps ppm ppb psi k mn bn tn pct ";

/* In other languages, the abbreviations are common words: "mar", "ago", "out".
 */
static const struct {
    const char *language;
    const char *names[12];
} months[] = {{"en",
               {"january", "february", "march", "april", "may", "june", "july",
                "august", "september", "october", "november", "december"}},
              {"de",
               {"januar", "februar", "marz", "april", "mai", "juni", "juli",
                "august", "september", "oktober", "november", "dezember"}}};

static bool is_digit(int byte)
{
    return byte >= '0' && byte <= '9';
}

bool search_unit_begins(struct assay_bytes text, size_t pos)
{
    char entry[UNIT_MAX + sizeof("  ")] = " ";
    size_t len = 0;

    if (pos == 0 || !is_digit(text.data[pos - 1])) {
        return false;
    }
    while (len < UNIT_MAX &&
           assay_ascii_is_letter(assay_ascii_at(text, pos + len))) {
        entry[1 + len] = (char)assay_ascii_lower(text.data[pos + len]);
        len++;
    }
    entry[1 + len] = ' ';
    const int next = assay_ascii_at(text, pos + len);
    const bool goes_on =
        is_digit(next) || assay_ascii_is_letter(next) ||
        (next >= FIRST_BYTE_OF_LETTERS && next < FIRST_BYTE_OF_SIGNS);
    const bool has_digits = pos >= 2 && is_digit(text.data[pos - 2]);

    return !goes_on && len > (has_digits ? 0 : 1) &&
           strstr(units, entry) != NULL;
}

size_t search_ordinal_ending_len(struct assay_bytes word)
{
    static const char *const endings[] = {"st", "nd", "rd", "th"};
    size_t len = 0;

    while (len < DAY_DIGITS_MAX && is_digit(assay_ascii_at(word, len))) {
        len++;
    }
    for (size_t i = 0; len > 0 && i < COUNT(endings); i++) {
        if (assay_ascii_is(assay_ascii_slice(word, len, word.len),
                           endings[i])) {
            return word.len - len;
        }
    }
    return 0;
}

struct assay_bytes search_month_in_full(const char *language,
                                        struct assay_bytes word)
{
    if (word.len != ABBREVIATION_LEN && !assay_ascii_is(word, "sept")) {
        return word;
    }
    for (size_t i = 0; i < COUNT(months); i++) {
        for (size_t n = 0; n < COUNT(months[i].names); n++) {
            if (memcmp(word.data, months[i].names[n], ABBREVIATION_LEN) == 0 &&
                strcmp(language, months[i].language) == 0) {
                return assay_bytes_of(months[i].names[n]);
            }
        }
    }
    return word;
}
