/* SPDX-License-Identifier: Apache-2.0 */
#include "word_vectors.h"

#include "../words/url_terms.h"
#include "formats/quote/fold.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "system/array.h"

#include <unicase.h>
#include <unictype.h>

#define DIMENSIONS SEARCH_TABLE_DIMENSIONS

/* In bytes: a long post, or a claim with the titles of its reviews. */
#define TEXT_LEN_MAX 2048

/* So many sums are kept apart, which lets the compiler add them at once. */
#define LANES 16

/* The table knows Hebrew and Arabic words only without their vowels. */
static bool is_left_out(uint32_t code)
{
    return code == U'\u00ad' || code == U'\u0640' ||
           (code >= U'\u0590' && code <= U'\u06ff' &&
            uc_is_general_category_withtable(code, UC_CATEGORY_MASK_M));
}

/* In lower case, and with a space for each sign. */
static void add_letters(struct assay_buffer *letters, struct assay_bytes run)
{
    for (size_t pos = 0; pos < run.len && letters->len < TEXT_LEN_MAX;) {
        const uint32_t code = assay_text_next(run, &pos);
        const bool is_letter = uc_is_general_category_withtable(
            code, UC_CATEGORY_MASK_L | UC_CATEGORY_MASK_M | UC_CATEGORY_MASK_N);

        if (!is_left_out(code)) {
            assay_buffer_add_char(letters, is_letter ? uc_tolower(code) : ' ');
        }
    }
    assay_buffer_add_byte(letters, ' ');
}

static bool is_unspaced(struct assay_bytes text, struct search_token token)
{
    size_t pos = token.begin;

    pos += search_tokens_begins_word(text, pos) ? strlen(SEARCH_WORD_MARK) : 0;
    return pos < token.end && fmt_is_unspaced(assay_text_next(text, &pos));
}

/* Returns the length that the numbers had. */
static float scale_to_one(float values[DIMENSIONS])
{
    const float square = search_word_cosine(values, values);
    const float inverse = search_vector_inverse_root(square);

    for (size_t i = 0; i < DIMENSIONS; i++) {
        values[i] *= inverse;
    }
    return square * inverse;
}

/* Sums the tokens of the next word. The mark before a word is no part of it. */
static void take_tokens(struct search_word_reader *reader,
                        struct search_word_vector *word)
{
    const struct assay_bytes text = assay_buffer_bytes(&reader->tokens.text);
    const struct search_token *list = system_array_items(&reader->tokens.list);
    const size_t count = reader->tokens.list.len / sizeof(*list);
    size_t begin = list[reader->next].begin;
    struct search_token token;

    begin +=
        search_tokens_begins_word(text, begin) ? strlen(SEARCH_WORD_MARK) : 0;
    memset(word->direction, 0, sizeof(word->direction));
    do {
        token = list[reader->next++];
        if (token.end > begin && token.number != SEARCH_TOKEN_UNKNOWN) {
            search_table_add(reader->table, token.number, word->direction);
        }
    } while (
        reader->next < count && !search_tokens_begins_word(text, token.end) &&
        !is_unspaced(text, token) && !is_unspaced(text, list[reader->next]));
    word->text = assay_ascii_slice(text, begin, token.end);
}

void search_word_reader_begin(struct search_word_reader *reader,
                              struct assay_bytes text)
{
    reader->letters.len = 0;
    reader->next = 0;
    for (size_t pos = 0, end = 0;
         pos < text.len && reader->letters.len < TEXT_LEN_MAX; pos = end + 1) {
        end = assay_ascii_until(text, pos, " \t\r\n");
        const struct assay_bytes run = assay_ascii_slice(text, pos, end);

        if (run.len > 0 && !search_address_is(run)) {
            add_letters(&reader->letters, run);
        }
    }
    search_tokens_of(&reader->tokens, reader->table,
                     assay_buffer_bytes(&reader->letters));
}

bool search_word_reader_next(struct search_word_reader *reader,
                             struct search_word_vector *word_out)
{
    const struct search_table_head *head = reader->table->head;

    do {
        if (reader->next >=
            reader->tokens.list.len / sizeof(struct search_token)) {
            return false;
        }
        take_tokens(reader, word_out);
        word_out->length = scale_to_one(word_out->direction);
    } while (word_out->length <= 0);
    float standard[DIMENSIONS];

    for (size_t i = 0; i < DIMENSIONS; i++) {
        standard[i] = (word_out->direction[i] - head->means[i]) *
                      head->inverse_deviations[i];
    }
    (void)scale_to_one(standard);
    memcpy(word_out->direction, standard, sizeof(standard));
    return true;
}

void search_word_reader_sum(struct search_word_reader *reader,
                            struct assay_bytes text,
                            struct search_vector *vector_out)
{
    struct search_word_vector word;
    float sum[DIMENSIONS] = {};

    search_word_reader_begin(reader, text);
    while (search_word_reader_next(reader, &word)) {
        for (size_t i = 0; i < DIMENSIONS; i++) {
            sum[i] += word.length * word.direction[i];
        }
    }
    vector_out->count = DIMENSIONS;
    search_vector_round(sum, DIMENSIONS, vector_out->values);
}

enum assay_err search_word_reader_end(struct search_word_reader *reader)
{
    assay_buffer_clear_for(&reader->letters, &reader->tokens.list);
    const enum assay_err err = assay_buffer_err(&reader->tokens.list);

    search_tokens_clear(&reader->tokens);
    return err;
}

float search_word_cosine(const float a[DIMENSIONS], const float b[DIMENSIONS])
{
    float sums[LANES] = {};
    float sum = 0;

    for (size_t i = 0; i < DIMENSIONS; i += LANES) {
#pragma GCC unroll 16
        for (size_t lane = 0; lane < LANES; lane++) {
            sums[lane] += a[i + lane] * b[i + lane];
        }
    }
    for (size_t lane = 0; lane < LANES; lane++) {
        sum += sums[lane];
    }
    return sum;
}
