/* SPDX-License-Identifier: Apache-2.0 */
/*
 * decoders.h - the decoders of the Encoding Standard whose characters take
 * several bytes, for charset.c. Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_DECODERS_H
#define ASSAY_PROTOCOL_READING_DECODERS_H

#include "../bytes.h"

#define ASSAY_DECODE_ERROR UINT32_C(0x110000)
#define ASSAY_DECODE_NOTHING UINT32_C(0x110001)

/* Begin with the bytes, and zeros for the rest. */
struct assay_decoder {
    struct assay_bytes bytes;
    size_t pos;
    uint32_t accent; /* Big5: follows the code point; the caller clears it. */
    int shift;       /* ISO-2022-JP: what the last escape sequence chose. */
    bool has_just_shifted;
};

/* Each reads at least one byte, which must be there, and returns a code point
 * or one of the two constants above. */
typedef uint32_t (*assay_decode_fn)(struct assay_decoder *decoder);
uint32_t assay_decode_utf8(struct assay_decoder *decoder);
uint32_t assay_decode_utf16be(struct assay_decoder *decoder);
uint32_t assay_decode_utf16le(struct assay_decoder *decoder);
uint32_t assay_decode_gb18030(struct assay_decoder *decoder);
uint32_t assay_decode_big5(struct assay_decoder *decoder);
uint32_t assay_decode_euc_jp(struct assay_decoder *decoder);
uint32_t assay_decode_iso_2022_jp(struct assay_decoder *decoder);
uint32_t assay_decode_shift_jis(struct assay_decoder *decoder);
uint32_t assay_decode_euc_kr(struct assay_decoder *decoder);
uint32_t assay_decode_replacement(struct assay_decoder *decoder);

#endif
