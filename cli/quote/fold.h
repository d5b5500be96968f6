/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fold.h - text without the differences that readers can't see or type: kinds
 * of spaces, quotation marks and dashes, invisible characters, ligatures,
 * capitals, and how accents are composed.
 *
 * Folding only helps to find a quote. Nothing folded is signed, so it may
 * change between versions.
 */
#ifndef ASSAY_CLI_QUOTE_FOLD_H
#define ASSAY_CLI_QUOTE_FOLD_H

#include "protocol/buffer.h"

/* Begin with zeros. If memory ran out, text has failed and is empty. */
struct cli_folded {
    struct assay_bytes original; /* Borrowed. */
    struct assay_buffer text;
    struct assay_buffer origins; /* A uint32_t for each byte of text. */
    bool is_hyphenated;          /* Set it if line ends may split words. */
};

/* Bytes of a text, from begin up to end. */
struct cli_span {
    size_t begin;
    size_t end;
};

/* Folds less than 4 GiB of UTF-8, in place of what folded holds. */
void cli_fold(struct cli_folded *folded, struct assay_bytes original);
void cli_folded_clear(struct cli_folded *folded);

/* Whether a position in the folded text is between two letters, and not
 * between a letter and its accent. */
bool cli_folded_is_boundary(const struct cli_folded *folded, size_t pos);

/* Where a span of the folded text, which is not empty, is in the original. */
struct cli_span cli_folded_origin(const struct cli_folded *folded,
                                  struct cli_span span);

/* The end of the letter at pos, with its accents. */
size_t cli_letter_end(struct assay_bytes text, size_t pos);

/* Whether a character is of a script that has no spaces between words. */
bool cli_is_unspaced(uint32_t code_point);

#endif
