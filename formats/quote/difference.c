/* SPDX-License-Identifier: Apache-2.0 */
#include "difference.h"

#include "fold.h"

#include "protocol/key.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <unictype.h>

/* Enough for the longest quote in Chinese. The table then takes 72 MB. */
#define WORDS_MAX 6000

/* Equal words are left out if they are further from a difference. */
#define CONTEXT_WORDS 10
#define LINE_LEN_MAX 1200

struct word {
    struct fmt_range span;
    uint8_t hash[ASSAY_HASH_SIZE];
    bool is_shared;
};

struct words {
    struct assay_bytes text;
    struct word list[WORDS_MAX];
    size_t count;
};

static uint32_t char_at(struct assay_bytes text, size_t pos)
{
    return pos < text.len ? assay_text_next(text, &pos) : 0;
}

static bool is_in_word(uint32_t code_point)
{
    return (uc_is_alnum(code_point) || code_point == 0xad ||
            uc_is_general_category(code_point, UC_OTHER_NUMBER)) &&
           !fmt_is_unspaced(code_point);
}

/* A word is a run of letters and digits, or any other character but a single
 * space. */
static void split(struct words *words, struct assay_bytes text, bool is_literal)
{
    struct fmt_folded folded = {.keeps_heights = true};

    words->text = text;
    for (size_t pos = 0; pos < text.len && words->count < WORDS_MAX;) {
        struct word *word = &words->list[words->count];
        size_t begin = pos;

        do {
            pos = fmt_letter_end(text, pos);
        } while (is_in_word(char_at(text, begin)) &&
                 is_in_word(char_at(text, pos)));
        struct assay_bytes key = {text.data + begin, pos - begin};
        if (!is_literal) {
            fmt_fold(&folded, key);
            key = assay_buffer_bytes(&folded.text);
        }
        if (key.len > 0 && (key.data[0] != ' ' || char_at(text, pos) == ' ')) {
            word->span = (struct fmt_range){begin, pos};
            assay_hash(key, word->hash);
            words->count++;
        }
    }
    fmt_folded_clear(&folded);
}

static bool is_same(const struct word *a, const struct word *b)
{
    return memcmp(a->hash, b->hash, sizeof(a->hash)) == 0;
}

/* Fills in the edit distance from each beginning of the quote to the best piece
 * of the passage that ends at each word. */
static void measure(const struct words *quote, const struct words *passage,
                    uint16_t *table)
{
    size_t width = passage->count + 1;

    for (size_t i = 1; i <= quote->count; i++) {
        uint16_t *row = table + i * width;
        const uint16_t *above = row - width;

        row[0] = (uint16_t)i;
        for (size_t j = 1; j < width; j++) {
            int kept = above[j - 1] +
                       !is_same(&quote->list[i - 1], &passage->list[j - 1]);
            int skipped = 1 + (above[j] < row[j - 1] ? above[j] : row[j - 1]);

            row[j] = (uint16_t)(kept < skipped ? kept : skipped);
        }
    }
}

/* Marks the shared words, and returns the words of the passage that fit best:
 * none if more than two thirds of the quote differ. */
static struct fmt_range align(struct words *quote, struct words *passage,
                              const uint16_t *table)
{
    size_t width = passage->count + 1;
    size_t i = quote->count;
    size_t end = 0;

    for (size_t j = 1; j < width; j++) {
        end = table[i * width + j] <= table[i * width + end] ? j : end;
    }
    if ((size_t)table[i * width + end] * 3 > i * 2) {
        return (struct fmt_range){0, 0};
    }
    size_t j = end;
    while (i > 0 && j > 0) {
        const uint16_t *above = table + (i - 1) * width;
        bool is_shared = is_same(&quote->list[i - 1], &passage->list[j - 1]);

        if (table[i * width + j] == above[j - 1] + !is_shared) {
            quote->list[--i].is_shared = is_shared;
            passage->list[--j].is_shared = is_shared;
        } else if (table[i * width + j] == above[j] + 1) {
            i--;
        } else {
            j--;
        }
    }
    return (struct fmt_range){j, end};
}

/* Whether a word within a distance of index is not shared. */
static bool differs(const struct words *words, struct fmt_range range,
                    size_t index, size_t distance)
{
    for (size_t i = index > distance ? index - distance : 0;
         i <= index + distance && i < range.end; i++) {
        if (i >= range.begin && !words->list[i].is_shared) {
            return true;
        }
    }
    return false;
}

static void write_word(const struct words *words, struct fmt_range range,
                       size_t index, struct assay_buffer *out)
{
    const struct word *word = &words->list[index];
    struct assay_bytes text = {words->text.data + word->span.begin,
                               word->span.end - word->span.begin};
    uint32_t first = char_at(text, 0);
    char code[16];

    if (index > range.begin && word[-1].span.end < word->span.begin) {
        assay_buffer_add_byte(out, ' ');
    }
    if (!word->is_shared && (index == range.begin || word[-1].is_shared)) {
        assay_buffer_add_byte(out, '[');
    }
    if (first < ' ' || uc_is_property_white_space(first)) {
        (void)snprintf(code, sizeof(code), "<U+%04X>", (unsigned)first);
        text = assay_bytes_of(word->is_shared ? " " : code);
    }
    assay_buffer_add(out, text);
    if (!word->is_shared && !differs(words, range, index + 1, 0)) {
        assay_buffer_add_byte(out, ']');
    }
}

static void write_line(const char *label, const struct words *words,
                       struct fmt_range range, struct assay_buffer *out)
{
    size_t len_max = out->len + LINE_LEN_MAX;
    bool was_shown = true;

    assay_buffer_add(out, assay_bytes_of(label));
    for (size_t i = range.begin; i < range.end; i++) {
        bool is_shown =
            out->len < len_max && (i < range.begin + 2 * CONTEXT_WORDS ||
                                   differs(words, range, i, CONTEXT_WORDS));

        if (is_shown) {
            write_word(words, range, i, out);
        } else if (was_shown) {
            assay_buffer_add(out, assay_bytes_of(" ..."));
        }
        was_shown = is_shown;
    }
}

struct assay_bytes fmt_difference_write(struct assay_bytes quote,
                                        struct assay_bytes passage,
                                        bool is_literal,
                                        struct assay_buffer *out)
{
    struct words *sides = calloc(2, sizeof(*sides));
    uint16_t *table = NULL;
    struct fmt_range best = {0, 0};
    struct assay_bytes shown = ASSAY_BYTES_NONE;

    if (sides != NULL) {
        split(&sides[0], quote, is_literal);
        split(&sides[1], passage, is_literal);
        table =
            calloc((sides[0].count + 1) * (sides[1].count + 1), sizeof(*table));
    }
    if (table != NULL) {
        measure(&sides[0], &sides[1], table);
        best = align(&sides[0], &sides[1], table);
    }
    if (best.end > best.begin) {
        shown = assay_ascii_slice(passage, sides[1].list[best.begin].span.begin,
                                  sides[1].list[best.end - 1].span.end);
        write_line("You gave:     ", &sides[0],
                   (struct fmt_range){0, sides[0].count}, out);
        write_line("\nThe page has: ", &sides[1], best, out);
        if (table[sides[0].count * (sides[1].count + 1) + best.end] == 0) {
            assay_buffer_add(out, assay_bytes_of("\nOnly a space differs."));
        }
    }
    free(table);
    free(sides);
    return shown;
}
