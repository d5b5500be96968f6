/* SPDX-License-Identifier: Apache-2.0 */
#include "cell_kinds.h"

#include "../input/date.h"
#include "../text/characters.h"
#include "protocol/limits.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

#include <stdio.h>

#define DIGITS "0123456789"
#define DATE_LEN_MAX 48
#define SENTENCE_WORDS_MIN 3
#define LONG_WORDS_MIN 5
/* Chinese, Japanese and Thai have no spaces, but three bytes a letter. */
#define BYTES_OF_WORD 7

static bool is_date(struct assay_bytes cell)
{
    char text[DATE_LEN_MAX + 1];
    char date[FMT_DATE_MAX];
    struct fmt_remark unused;
    size_t pos = 0;
    size_t numbers = 0;

    if (cell.len > DATE_LEN_MAX) {
        return false;
    }
    (void)snprintf(text, sizeof(text), "%.*s", (int)cell.len,
                   (const char *)cell.data);
    fmt_chars_narrow(text);
    /* Here the order of day and month doesn't matter. */
    for (size_t len = 0; (len = strspn(text + pos, DIGITS)) > 0;) {
        numbers++;
        pos += len + fmt_chars_is_one_of(text[pos + len], "/-.");
    }
    return numbers == 3 || (fmt_date_read(text, date, &unused) &&
                            strlen(date) > strlen("2024-03"));
}

static size_t word_count(struct assay_bytes text)
{
    size_t count = 0;

    while (text.len > 0) {
        const struct assay_bytes word = store_url_cut(&text, " \n");

        if (word.len > 0 && !assay_ascii_contains(word, "://")) {
            count += word.data[0] >= 0xe0 ? 1 + word.len / BYTES_OF_WORD : 1;
        }
    }
    return count;
}

enum fmt_cell_kind fmt_cell_kind(const struct fmt_map *map, const char *cell)
{
    const struct assay_bytes text = fmt_chars_trimmed(assay_bytes_of(cell));

    if (text.len == 0) {
        return FMT_CELL_EMPTY;
    }
    if (text.len <= ASSAY_NAME_MAX && !fmt_cell_is_number(text) &&
        (fmt_dictionary_find(&map->usual_words, text) != 0 ||
         fmt_dictionary_find(&map->words, text) != 0)) {
        return FMT_CELL_RATING;
    }
    if (store_url_begins(text, 0)) {
        return FMT_CELL_ADDRESS;
    }
    if (is_date(text)) {
        return FMT_CELL_DATE;
    }
    return word_count(text) >= SENTENCE_WORDS_MIN ? FMT_CELL_SENTENCE
                                                  : FMT_CELL_OTHER;
}

bool fmt_cell_is_long(const char *cell)
{
    return word_count(assay_bytes_of(cell)) >= LONG_WORDS_MIN;
}

bool fmt_cell_is_number(struct assay_bytes text)
{
    size_t digits = 0;
    size_t points = 0;

    (void)store_url_skip(&text, "-");
    for (size_t i = 0; i < text.len && i < FMT_DIGITS_MAX; i++) {
        digits += fmt_chars_is_one_of(text.data[i], DIGITS);
        points += text.data[i] == '.';
    }
    return digits > 0 && points <= 1 && digits + points == text.len;
}
