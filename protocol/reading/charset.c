/* SPDX-License-Identifier: Apache-2.0 */
#include "charset.h"

#include "ascii.h"
#include "decoders.h"

enum decoder {
    DECODER_SINGLE_BYTE,
    DECODER_UTF8,
    DECODER_UTF16BE,
    DECODER_UTF16LE,
    DECODER_GB18030,
    DECODER_BIG5,
    DECODER_EUC_JP,
    DECODER_ISO_2022_JP,
    DECODER_SHIFT_JIS,
    DECODER_EUC_KR,
    DECODER_REPLACEMENT
};

/* The large tables have no pointers, which the loader would have to patch at
 * each start of a program. */
struct assay_charset {
    char name[16];
    enum decoder decoder;
    uint16_t upper_half[128];
};

static const struct assay_charset charsets[] = {
#include "tables/charsets.inc"
};

static const struct {
    char label[23];
    uint8_t row;
} labels[] = {
#include "tables/labels.inc"
};

static const assay_decode_fn decoders[] = {
    [DECODER_UTF8] = assay_decode_utf8,
    [DECODER_UTF16BE] = assay_decode_utf16be,
    [DECODER_UTF16LE] = assay_decode_utf16le,
    [DECODER_GB18030] = assay_decode_gb18030,
    [DECODER_BIG5] = assay_decode_big5,
    [DECODER_EUC_JP] = assay_decode_euc_jp,
    [DECODER_ISO_2022_JP] = assay_decode_iso_2022_jp,
    [DECODER_SHIFT_JIS] = assay_decode_shift_jis,
    [DECODER_EUC_KR] = assay_decode_euc_kr,
    [DECODER_REPLACEMENT] = assay_decode_replacement,
};

/* Chooses the character set, and skips a byte-order mark. */
static const struct assay_charset *choose(const struct assay_charset *declared,
                                          struct assay_decoder *decoder)
{
    static const char marks[][2][9] = {{"\xef\xbb\xbf", "utf-8"},
                                       {"\xfe\xff", "utf-16be"},
                                       {"\xff\xfe", "utf-16le"}};

    for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++) {
        if (assay_ascii_has(decoder->bytes, 0, marks[i][0])) {
            decoder->pos = strlen(marks[i][0]);
            return assay_charset_find(assay_bytes_of(marks[i][1]));
        }
    }
    if (declared != NULL) {
        return declared;
    }
    return assay_charset_find(assay_bytes_of(
        assay_charset_is_utf8(decoder->bytes) ? "utf-8" : "windows-1252"));
}

static uint32_t next(const struct assay_charset *charset,
                     struct assay_decoder *decoder)
{
    if (charset->decoder != DECODER_SINGLE_BYTE) {
        uint32_t code_point = decoders[charset->decoder](decoder);

        return code_point == ASSAY_DECODE_ERROR ? 0xfffd : code_point;
    }
    uint8_t byte = decoder->bytes.data[decoder->pos++];
    return byte < 0x80 ? byte : charset->upper_half[byte - 0x80];
}

const struct assay_charset *assay_charset_find(struct assay_bytes label)
{
    label = assay_ascii_trim(label);
    for (size_t i = 0; label.len > 0 && i < sizeof(labels) / sizeof(labels[0]);
         i++) {
        if (assay_ascii_is(label, labels[i].label)) {
            return &charsets[labels[i].row];
        }
    }
    return NULL;
}

const char *assay_charset_name(const struct assay_charset *charset)
{
    return charset->name;
}

bool assay_charset_is_utf8(struct assay_bytes bytes)
{
    struct assay_decoder decoder = {.bytes = bytes};

    while (decoder.pos < bytes.len) {
        if (bytes.data[decoder.pos] < 0x80) {
            decoder.pos++;
        } else if (assay_decode_utf8(&decoder) == ASSAY_DECODE_ERROR) {
            return false;
        }
    }
    return true;
}

const struct assay_charset *
assay_charset_decode(const struct assay_charset *declared,
                     struct assay_bytes bytes, struct assay_buffer *out)
{
    struct assay_decoder decoder = {.bytes = bytes};
    const struct assay_charset *charset = choose(declared, &decoder);

    if (charset->decoder == DECODER_UTF8 && assay_charset_is_utf8(bytes)) {
        assay_buffer_add(out, assay_ascii_slice(bytes, decoder.pos, bytes.len));
        return charset;
    }
    while (decoder.pos < bytes.len) {
        uint32_t code_point = next(charset, &decoder);

        if (code_point != ASSAY_DECODE_NOTHING) {
            assay_buffer_add_char(out, code_point);
        }
        if (decoder.accent != 0) {
            assay_buffer_add_char(out, decoder.accent);
            decoder.accent = 0;
        }
    }
    return charset;
}
