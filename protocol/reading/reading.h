/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reading.h - the text that a reader sees in a capture (RECORDS 11).
 *
 * Signed quotes depend on every byte of this text. So nothing in this folder
 * may ever give another result: an improvement is a new rule, with a new
 * number, beside this one.
 */
#ifndef ASSAY_PROTOCOL_READING_READING_H
#define ASSAY_PROTOCOL_READING_READING_H

#include "../buffer.h"
#include "../limits.h"

#define ASSAY_READING_RULE 1

/* Whether captures of a media type have a text. */
bool assay_reading_has_text(struct assay_bytes media_type);

/*
 * Makes the text of captured bytes; the caller clears it. Any bytes have one.
 * Time grows in proportion to the bytes, and memory to at most 16 times as
 * much. ASSAY_E_NOT_FOUND for a media type without a text, ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err assay_reading_text(struct assay_bytes media_type,
                                  struct assay_bytes bytes,
                                  struct assay_buffer *text_out);

/* The root of the Merkle tree over the lines of a text. */
void assay_reading_root(struct assay_bytes text,
                        uint8_t root_out[ASSAY_HASH_SIZE]);

#endif
