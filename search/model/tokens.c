/* SPDX-License-Identifier: Apache-2.0 */
#include "tokens.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "protocol/utf8.h"
#include "system/array.h"

#include <unictype.h>
#include <uninorm.h>

/* The best way to a position of a word, by its last token. */
struct step {
    double score;
    uint32_t token; /* 0 if there is no way yet. */
    uint32_t begin;
};

static bool is_space(uint32_t code)
{
    return uc_is_property_white_space(code) ||
           assay_text_is_in(
               code, U"\u200b\u200c\u200d\u200e\u200f\u2581\ufeff\ufffd");
}

static void add_words(struct assay_buffer *words, struct assay_bytes text)
{
    bool is_in_word = false;

    for (size_t pos = 0; pos < text.len;) {
        const uint32_t code = assay_text_next(text, &pos);
        const bool is_sign = code > ' ' && code < 0x7f && !uc_is_alnum(code);

        if (is_space(code)) {
            is_in_word = false;
        } else if (code >= ' ' && code != 0x7f) {
            assay_buffer_add(
                words,
                assay_bytes_of(is_in_word && !is_sign ? "" : SEARCH_WORD_MARK));
            assay_buffer_add_char(words, code);
            is_in_word = !is_sign;
        }
    }
}

static void normalise(struct assay_buffer *words, struct assay_bytes text)
{
    size_t len = 0;

    while (len < text.len && text.data[len] < 0x80) {
        len++;
    }
    if (len == text.len) {
        add_words(words, text);
        return;
    }
    uint8_t *normal =
        u8_normalize(UNINORM_NFKC, text.data, text.len, nullptr, &len);

    words->has_failed |= normal == nullptr;
    add_words(words, (struct assay_bytes){normal, normal != nullptr ? len : 0});
    free(normal);
}

static void offer(struct step *end, struct step step)
{
    if (end->token == 0 || step.score > end->score) {
        *end = step;
    }
}

/* Offers each token that begins at a position. */
static void step_from(const struct search_table *table, struct assay_bytes word,
                      uint32_t begin, struct step *steps)
{
    const struct assay_bytes rest = assay_ascii_slice(
        word, begin,
        begin +
            (size_t)(begin == 0 ? table->head->first_len_max
                                : table->head->inner_len_max) +
            sizeof(uint32_t));
    uint64_t hash = SEARCH_TABLE_HASH_SEED;
    bool is_first_letter = true;

    for (size_t len = 1; len <= rest.len; len++) {
        hash = search_table_hash(hash, rest.data[len - 1]);
        if (assay_utf8_is_inside(word, begin + len)) {
            continue;
        }
        const struct search_table_slot *slot =
            &table->slots[search_table_find(table, hash)];

        if (slot->token != 0) {
            offer(&steps[begin + len],
                  (struct step){steps[begin].score + (double)slot->score,
                                slot->token, begin});
        } else if (is_first_letter) {
            offer(&steps[begin + len],
                  (struct step){steps[begin].score +
                                    (double)table->head->unknown_score,
                                SEARCH_TOKEN_UNKNOWN, begin});
        }
        is_first_letter = false;
    }
}

/* Follows the best way back from the word's end, and then turns it around. */
static void add_best(struct search_tokens *tokens, const struct step *steps,
                     uint32_t offset, uint32_t len)
{
    const size_t first = tokens->list.len / sizeof(struct search_token);

    for (uint32_t end = len, begin = 0; end > 0; end = begin) {
        begin = steps[end].begin;
        while (steps[end].token == SEARCH_TOKEN_UNKNOWN &&
               steps[begin].token == SEARCH_TOKEN_UNKNOWN) {
            begin = steps[begin].begin;
        }
        const struct search_token token = {steps[end].token, offset + begin,
                                           offset + end};

        SYSTEM_ARRAY_ADD(&tokens->list, token);
    }
    struct search_token *list = system_array_items(&tokens->list);

    for (size_t a = first, b = tokens->list.len / sizeof(*list); a + 1 < b;
         a++, b--) {
        const struct search_token moved = list[a];

        list[a] = list[b - 1];
        list[b - 1] = moved;
    }
}

static void add_word(struct search_tokens *tokens,
                     const struct search_table *table, size_t begin, size_t end)
{
    const struct assay_bytes word =
        assay_ascii_slice(assay_buffer_bytes(&tokens->text), begin, end);
    const struct step none = {};

    tokens->scratch.len = 0;
    for (size_t i = 0; i <= word.len; i++) {
        SYSTEM_ARRAY_ADD(&tokens->scratch, none);
    }
    if (tokens->scratch.has_failed) {
        return;
    }
    for (uint32_t pos = 0; pos < word.len; pos++) {
        if (!assay_utf8_is_inside(word, pos)) {
            step_from(table, word, pos, system_array_items(&tokens->scratch));
        }
    }
    add_best(tokens, system_array_items(&tokens->scratch), (uint32_t)begin,
             (uint32_t)word.len);
}

void search_tokens_of(struct search_tokens *tokens,
                      const struct search_table *table, struct assay_bytes text)
{
    tokens->text.len = 0;
    tokens->list.len = 0;
    normalise(&tokens->text, text);
    text = assay_buffer_bytes(&tokens->text);
    for (size_t begin = 0, end = 0; begin < text.len; begin = end) {
        end = assay_ascii_find(text, begin + 1, SEARCH_WORD_MARK);
        add_word(tokens, table, begin, end);
    }
    tokens->list.has_failed |=
        tokens->text.has_failed || tokens->scratch.has_failed;
}

void search_tokens_clear(struct search_tokens *tokens)
{
    assay_buffer_clear(&tokens->text);
    assay_buffer_clear(&tokens->list);
    assay_buffer_clear(&tokens->scratch);
}

bool search_tokens_begins_word(struct assay_bytes text, size_t pos)
{
    return assay_ascii_has(text, pos, SEARCH_WORD_MARK);
}
