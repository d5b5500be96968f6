/* SPDX-License-Identifier: Apache-2.0 */
#include "image_words.h"

#include "formats/image/ocr.h"
#include "protocol/key.h"

/* Count this up whenever reading changes. */
#define CACHE_QUESTION "picture words 1"

static bool is_damaged(enum assay_err err)
{
    return err == ASSAY_E_MALFORMED || err == ASSAY_E_TRUNCATED;
}

static struct store_cache_slot slot_of(struct store_ledger *ledger,
                                       const uint8_t sha256[ASSAY_HASH_SIZE])
{
    const uint32_t languages = fmt_ocr_languages();
    const struct assay_bytes question[] = {
        assay_bytes_of(CACHE_QUESTION),
        {(const uint8_t *)&languages, sizeof(languages)}};

    return store_cache_slot(ledger, sha256, question, 2);
}

/* Without a file, reads the saved one. A damaged picture is tried once; a limit
 * may be due to a busy moment. */
static enum assay_err words_of(struct store_ledger *ledger,
                               const uint8_t sha256[ASSAY_HASH_SIZE],
                               const struct assay_bytes *file,
                               struct assay_buffer *words_out)
{
    const struct store_cache_slot slot = slot_of(ledger, sha256);
    struct assay_bytes saved = ASSAY_BYTES_NONE;

    if (fmt_ocr_languages() == 0) {
        return ASSAY_E_NOT_FOUND;
    }
    if (store_cache_get(&slot, words_out)) {
        return ASSAY_OK;
    }
    if (file == NULL &&
        store_captures_read(ledger, sha256, &saved) != ASSAY_OK) {
        return ASSAY_E_NOT_FOUND;
    }
    const enum assay_err err =
        fmt_ocr_read(file == NULL ? saved : *file, words_out);
    if (file == NULL) {
        store_captures_release(saved);
    }
    if (err == ASSAY_OK || is_damaged(err)) {
        store_cache_put(&slot, assay_buffer_bytes(words_out));
    }
    return err;
}

enum assay_err search_image_words(struct store_ledger *ledger,
                                  struct assay_bytes file,
                                  struct assay_buffer *words_out)
{
    uint8_t sha256[ASSAY_HASH_SIZE];

    assay_hash(file, sha256);
    return words_of(ledger, sha256, &file, words_out);
}

enum assay_err search_image_text(struct store_ledger *ledger,
                                 const uint8_t sha256[ASSAY_HASH_SIZE],
                                 struct assay_buffer *text_out)
{
    struct assay_buffer words = {0};
    const enum assay_err err = words_of(ledger, sha256, NULL, &words);

    fmt_ocr_text(assay_buffer_bytes(&words), text_out);
    assay_buffer_clear(&words);
    return err == ASSAY_OK || is_damaged(err) ? assay_buffer_err(text_out)
                                              : err;
}

bool search_image_kept_text(struct store_ledger *ledger,
                            const uint8_t sha256[ASSAY_HASH_SIZE],
                            struct assay_buffer *text_out)
{
    const struct store_cache_slot slot = slot_of(ledger, sha256);
    struct assay_buffer words = {0};
    const bool is_kept = store_cache_get(&slot, &words);

    fmt_ocr_text(assay_buffer_bytes(&words), text_out);
    assay_buffer_clear(&words);
    return is_kept;
}
