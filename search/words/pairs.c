/* SPDX-License-Identifier: Apache-2.0 */
#include "pairs.h"

#include "protocol/reading/ascii.h"

/* No word has this sign, and those of forms.h are shorter. */
#define PAIR_SIGN "___"

void search_pairs_add(struct assay_bytes folded, struct assay_buffer *out)
{
    struct assay_bytes last = ASSAY_BYTES_NONE;

    for (size_t pos = 1; pos < folded.len; pos += last.len + 1) {
        const struct assay_bytes word =
            assay_ascii_slice(folded, pos, assay_ascii_until(folded, pos, " "));

        if (last.len > 0) {
            assay_buffer_add(out, assay_bytes_of(" " PAIR_SIGN));
            assay_buffer_add(out, last);
            assay_buffer_add_byte(out, '_');
            assay_buffer_add(out, word);
        }
        last = word;
    }
}

bool search_pairs_is_pair(struct assay_bytes token)
{
    return token.len > strlen(PAIR_SIGN) &&
           memcmp(token.data, PAIR_SIGN, strlen(PAIR_SIGN)) == 0;
}
