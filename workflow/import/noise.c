/* SPDX-License-Identifier: Apache-2.0 */
#include "noise.h"

#include "formats/text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"

static constexpr uint32_t ASCII_END = 0x80;
static constexpr uint32_t ARABIC = 0x600;
static constexpr uint32_t THAI = 0xe00;

/* Where a terminal's colour code at pos ends; pos if there is none. */
static size_t skip_colour(struct assay_bytes text, size_t pos)
{
    size_t end = pos + 2;

    if (text.data[pos] != '\033' || assay_ascii_at(text, pos + 1) != '[') {
        return pos;
    }
    while (fmt_chars_is_one_of(assay_ascii_at(text, end), "0123456789;:")) {
        end++;
    }
    /* grep clears the rest of the line, with K, after each colour. */
    return fmt_chars_is_one_of(assay_ascii_at(text, end), "mK") ? end + 1 : pos;
}

/* What is left of a character stays visible, so that damage.h finds it.
 * ISO 8859-1 leaves a control character beyond ASCII, though after an Arabic or
 * Indian letter that was only an invisible joiner. Converters write 0x1a for a
 * letter, and cut dashes and quotation marks down to their low byte. That of
 * a closing mark, 0x1d, doesn't count: FileMaker separates values with it. */
static const char *stand_in(uint32_t control, uint32_t last)
{
    const bool is_remnant =
        control >= ASCII_END
            ? last < ARABIC || last >= THAI
            : fmt_chars_is_one_of((int)control, "\x1a\x13\x14\x18\x19\x1c");

    return is_remnant ? "\ufffd" : " ";
}

struct assay_bytes import_noise_without_controls(struct fmt_table *table,
                                                 struct assay_bytes text)
{
    char *lines = fmt_table_alloc(table, text.len + 1, 1);
    struct assay_buffer copy = {};
    uint32_t last = ' ';

    if (lines == NULL || text.len == 0) {
        return assay_bytes_of("");
    }
    memcpy(lines, text.data, text.len);
    fmt_chars_unify_lines(lines);
    text = assay_bytes_of(lines);
    for (size_t pos = 0; pos < text.len;) {
        const size_t begin = pos;

        pos = skip_colour(text, pos);
        if (pos > begin) {
            continue;
        }
        const uint32_t c = assay_text_next(text, &pos);
        const struct assay_bytes bytes = assay_ascii_slice(text, begin, pos);

        assay_buffer_add(&copy, assay_text_check(bytes, NULL) == ASSAY_OK
                                    ? bytes
                                    : assay_bytes_of(stand_in(c, last)));
        last = c;
    }
    fmt_table_fail(table, assay_buffer_err(&copy));
    text = assay_bytes_of(fmt_table_keep(table, assay_buffer_bytes(&copy)));
    assay_buffer_clear(&copy);
    return text;
}

static bool is_one_of(struct assay_bytes text, const char *const *words)
{
    while (*words != NULL && !assay_ascii_is(text, *words)) {
        words++;
    }
    return *words != NULL;
}

/* What a spreadsheet shows for a formula that has failed, "#REF!", or for a
 * value that doesn't fit, "####". */
static bool is_error_value(struct assay_bytes text)
{
    const size_t len_max = 16;
    size_t pos = 0;

    while (assay_ascii_at(text, pos) == '#') {
        pos++;
    }
    return assay_ascii_has(text, 0, "err:5") || (pos >= 3 && pos == text.len) ||
           (text.len >= 3 && text.len <= len_max && text.data[0] == '#' &&
            assay_ascii_until(text, 0, " abcdefghijklmnopqrstuvwxyz") ==
                text.len &&
            (assay_ascii_until(text, 0, "!?/") < text.len ||
             assay_ascii_is(text, "#nv")));
}

bool import_noise_is_placeholder(struct assay_bytes text)
{
    static const char *const words[] = {
        "",           "-",         "--",      "\u2013", "\u2014",
        "?",          "n/a",       "nan",     "empty",  "none",
        "null",       "undefined", "[]",      "{}",     "[object object]",
        "tbd",        "todo",      "(blank)", "k.a.",   "loading...",
        "0000-00-00", NULL};

    return is_one_of(text, words) || is_error_value(text) ||
           assay_ascii_has(text, 0, "lorem ipsum dolor");
}

struct assay_bytes import_noise_unless_filler(struct assay_bytes text)
{
    static const char *const flags[] = {"true", "false", NULL};
    size_t pos = 0;

    while (fmt_chars_is_one_of(assay_ascii_at(text, pos), "0123456789.,/-")) {
        pos++;
    }
    return pos == text.len || is_one_of(text, flags) ? ASSAY_BYTES_NONE : text;
}

bool import_noise_is_zero_day(const char *day)
{
    static const char *const zeros[] = {
        "0001-01-01", "1899-12-30", "1899-12-31", "1900-01-01",
        "1904-01-01", "1970-01-01", NULL};

    return is_one_of(assay_bytes_of(day), zeros);
}
