/* SPDX-License-Identifier: Apache-2.0 */
/*
 * image_words.h - the words in a picture, as formats/image/ocr.h has them.
 * Those of a saved picture are kept in the ledger's cache.
 */
#ifndef ASSAY_SEARCH_WORDS_IMAGE_WORDS_H
#define ASSAY_SEARCH_WORDS_IMAGE_WORDS_H

#include "store/captures/cache.h"

/* Of a file, saved or not. words_out is empty before, and the caller clears it.
 * The errors of fmt_ocr_read. */
ASSAY_MUST_CHECK
enum assay_err search_image_words(struct store_ledger *ledger,
                                  struct assay_bytes file,
                                  struct assay_buffer *words_out);

/* Adds the text of a saved picture; none if it is damaged.
 * ASSAY_E_NOT_FOUND if it is not here; the other errors of fmt_ocr_read. */
ASSAY_MUST_CHECK
enum assay_err search_image_text(struct store_ledger *ledger,
                                 const uint8_t sha256[ASSAY_HASH_SIZE],
                                 struct assay_buffer *text_out);

/* The same if the cache has it; reads no picture. */
bool search_image_kept_text(struct store_ledger *ledger,
                            const uint8_t sha256[ASSAY_HASH_SIZE],
                            struct assay_buffer *text_out);

#endif
