/* SPDX-License-Identifier: Apache-2.0 */
#include "reading.h"

#include "../hash.h"
#include "ascii.h"
#include "document.h"
#include "mime.h"

enum { MERKLE_LEAF = 0, MERKLE_NODE = 1 };

/* The roots of full subtrees, the largest first: one for each bit that is set
 * in the number of lines. */
struct subtrees {
    uint8_t roots[64 * ASSAY_HASH_SIZE];
    size_t len;
};

static void push(struct subtrees *trees, uint8_t prefix,
                 struct assay_bytes bytes)
{
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher, (struct assay_bytes){&prefix, 1});
    assay_hasher_add(&hasher, bytes);
    assay_hasher_end(&hasher, trees->roots + trees->len);
    trees->len += ASSAY_HASH_SIZE;
}

static void join_last_two(struct subtrees *trees)
{
    trees->len -= 2 * ASSAY_HASH_SIZE;
    push(trees, MERKLE_NODE,
         (struct assay_bytes){trees->roots + trees->len, 2 * ASSAY_HASH_SIZE});
}

bool assay_reading_has_text(struct assay_bytes media_type)
{
    return assay_format_of(media_type) != ASSAY_FORMAT_NONE;
}

enum assay_err assay_reading_text(struct assay_bytes media_type,
                                  struct assay_bytes bytes,
                                  struct assay_buffer *text_out)
{
    enum assay_format format = assay_format_of(media_type);
    struct assay_lines lines = {0};

    if (format == ASSAY_FORMAT_NONE) {
        return ASSAY_E_NOT_FOUND;
    }
    if (format == ASSAY_FORMAT_MIME) {
        assay_mime_read(media_type, bytes, &lines);
    } else {
        assay_document_read(media_type, bytes, &lines);
    }
    if (lines.text.has_failed) {
        assay_buffer_clear(&lines.text);
        return ASSAY_E_NOMEM;
    }
    *text_out = lines.text;
    return ASSAY_OK;
}

void assay_reading_root(struct assay_bytes text,
                        uint8_t root_out[ASSAY_HASH_SIZE])
{
    struct subtrees trees = {.len = 0};
    size_t line_count = 0;

    do {
        push(&trees, MERKLE_LEAF, assay_ascii_line(&text));
        for (size_t count = ++line_count; count % 2 == 0; count /= 2) {
            join_last_two(&trees);
        }
    } while (text.len > 0);
    while (trees.len > ASSAY_HASH_SIZE) {
        join_last_two(&trees);
    }
    memcpy(root_out, trees.roots, ASSAY_HASH_SIZE);
}
