/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tokens.h - splits a text into the table's tokens, as the model's makers do.
 * The text is normalised by NFKC, each sign of ASCII becomes a word, and each
 * word is split so that its tokens have the highest sum of scores.
 */
#ifndef ASSAY_SEARCH_MODEL_TOKENS_H
#define ASSAY_SEARCH_MODEL_TOKENS_H

#include "protocol/buffer.h"
#include "table.h"

/* It stands for a run of letters that no token has. */
#define SEARCH_TOKEN_UNKNOWN 1

/* U+2581, which stands before each word. */
#define SEARCH_WORD_MARK "\xe2\x96\x81"

struct search_token {
    uint32_t number;
    uint32_t begin; /* In the normalised text. */
    uint32_t end;
};

/* Begin with zeros. If memory ran out, list has failed. */
struct search_tokens {
    struct assay_buffer text;
    struct assay_buffer list; /* Of struct search_token. */
    struct assay_buffer scratch;
};

/* Replaces the tokens with those of less than 64 MiB of UTF-8. */
void search_tokens_of(struct search_tokens *tokens,
                      const struct search_table *table,
                      struct assay_bytes text);
void search_tokens_clear(struct search_tokens *tokens);

bool search_tokens_begins_word(struct assay_bytes text, size_t pos);

#endif
