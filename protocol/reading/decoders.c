/* SPDX-License-Identifier: Apache-2.0 */
#include "decoders.h"

#include "ascii.h"

#define COUNT(table) ((int)(sizeof(table) / sizeof((table)[0])))

/* The code point at a pointer of an index; 0 if there is none. */
#define LOOK_UP(table, pointer)                                                \
    ((pointer) >= 0 && (pointer) < COUNT(table) ? (uint32_t)(table)[pointer]   \
                                                : 0U)

#define ESCAPE 0x1b
#define HALFWIDTH_KATAKANA 0xff61

enum shift { SHIFT_ASCII, SHIFT_ROMAN, SHIFT_KATAKANA, SHIFT_KANJI };

static const uint32_t big5[] = {
#include "tables/big5.inc"
};
static const uint16_t euc_kr[] = {
#include "tables/euc_kr.inc"
};
static const uint16_t gb18030[] = {
#include "tables/gb18030.inc"
};
static const int gb18030_ranges[][2] = {
#include "tables/gb18030_ranges.inc"
};
static const uint16_t jis0208[] = {
#include "tables/jis0208.inc"
};
static const uint16_t jis0212[] = {
#include "tables/jis0212.inc"
};

static bool is_in(int value, int first, int last)
{
    return value >= first && value <= last;
}

static int peek(const struct assay_decoder *decoder, size_t ahead)
{
    return assay_ascii_at(decoder->bytes, decoder->pos + ahead);
}

static int take(struct assay_decoder *decoder)
{
    return decoder->bytes.data[decoder->pos++];
}

static uint32_t ascii_or_error(int byte)
{
    return byte < 0x80 ? (uint32_t)byte : ASSAY_DECODE_ERROR;
}

/* One error for all bytes that are left. */
static uint32_t give_up(struct assay_decoder *decoder)
{
    decoder->pos = decoder->bytes.len;
    return ASSAY_DECODE_ERROR;
}

/* Takes the second byte of a pair. If the pair has no code point, an ASCII byte
 * is read again, so that a broken character can't swallow markup. */
static uint32_t end_pair(struct assay_decoder *decoder, uint32_t code_point)
{
    if (code_point != 0 || peek(decoder, 0) >= 0x80) {
        decoder->pos++;
    }
    return code_point != 0 ? code_point : ASSAY_DECODE_ERROR;
}

uint32_t assay_decode_utf8(struct assay_decoder *decoder)
{
    int lead = take(decoder);

    if (!is_in(lead, 0xc2, 0xf4)) {
        return ascii_or_error(lead);
    }
    int more = 1 + (lead >= 0xe0) + (lead >= 0xf0);
    int value = lead & (0x3f >> more);
    int first = lead == 0xe0 ? 0xa0 : (lead == 0xf0 ? 0x90 : 0x80);
    int last = lead == 0xed ? 0x9f : (lead == 0xf4 ? 0x8f : 0xbf);
    for (; more > 0; more--) {
        if (!is_in(peek(decoder, 0), first, last)) {
            return ASSAY_DECODE_ERROR;
        }
        value = value << 6 | (take(decoder) & 0x3f);
        first = 0x80;
        last = 0xbf;
    }
    return (uint32_t)value;
}

/* high is the position of a unit's high byte, 0 or 1. */
static uint32_t decode_utf16(struct assay_decoder *decoder, size_t high)
{
    if (peek(decoder, 1) < 0) {
        return give_up(decoder);
    }
    int unit = peek(decoder, high) * 256 + peek(decoder, 1 - high);
    decoder->pos += 2;
    if (!is_in(unit, 0xd800, 0xdbff)) {
        return is_in(unit, 0xdc00, 0xdfff) ? ASSAY_DECODE_ERROR
                                           : (uint32_t)unit;
    }
    if (peek(decoder, 1) < 0) {
        return give_up(decoder);
    }
    int trail = peek(decoder, high) * 256 + peek(decoder, 1 - high);
    if (!is_in(trail, 0xdc00, 0xdfff)) {
        return ASSAY_DECODE_ERROR;
    }
    decoder->pos += 2;
    return (uint32_t)(0x10000 + (unit - 0xd800) * 1024 + trail - 0xdc00);
}

uint32_t assay_decode_utf16be(struct assay_decoder *decoder)
{
    return decode_utf16(decoder, 0);
}

uint32_t assay_decode_utf16le(struct assay_decoder *decoder)
{
    return decode_utf16(decoder, 1);
}

static uint32_t decode_four_bytes(struct assay_decoder *decoder, int lead)
{
    int third = peek(decoder, 1);
    int fourth = peek(decoder, 2);
    int range = COUNT(gb18030_ranges) - 1;

    if (third < 0 || (is_in(third, 0x81, 0xfe) && fourth < 0)) {
        return give_up(decoder);
    }
    if (!is_in(third, 0x81, 0xfe) || !is_in(fourth, '0', '9')) {
        return ASSAY_DECODE_ERROR;
    }
    int pointer = (lead - 0x81) * 12600 + (peek(decoder, 0) - '0') * 1260 +
                  (third - 0x81) * 10 + fourth - '0';
    decoder->pos += 3;
    if (is_in(pointer, 39420, 188999) || pointer > 1237575) {
        return ASSAY_DECODE_ERROR;
    }
    if (pointer == 7457) {
        return 0xe7c7;
    }
    while (gb18030_ranges[range][0] > pointer) {
        range--;
    }
    return (uint32_t)(gb18030_ranges[range][1] + pointer -
                      gb18030_ranges[range][0]);
}

uint32_t assay_decode_gb18030(struct assay_decoder *decoder)
{
    int lead = take(decoder);
    int trail = peek(decoder, 0);
    int pointer = -1;

    if (!is_in(lead, 0x81, 0xfe)) {
        return lead == 0x80 ? 0x20ac : ascii_or_error(lead);
    }
    if (is_in(trail, '0', '9')) {
        return decode_four_bytes(decoder, lead);
    }
    if (is_in(trail, 0x40, 0xfe) && trail != 0x7f) {
        pointer = (lead - 0x81) * 190 + trail - (trail < 0x7f ? 0x40 : 0x41);
    }
    return end_pair(decoder, LOOK_UP(gb18030, pointer));
}

uint32_t assay_decode_big5(struct assay_decoder *decoder)
{
    int lead = take(decoder);
    int trail = peek(decoder, 0);
    int pointer = -1;

    if (!is_in(lead, 0x81, 0xfe)) {
        return ascii_or_error(lead);
    }
    if (is_in(trail, 0x40, 0x7e) || is_in(trail, 0xa1, 0xfe)) {
        pointer = (lead - 0x81) * 157 + trail - (trail < 0x7f ? 0x40 : 0x62);
    }
    bool has_macron = pointer == 1133 || pointer == 1164;
    if (has_macron || pointer == 1135 || pointer == 1166) {
        decoder->accent = has_macron ? 0x304 : 0x30c;
        return end_pair(decoder, pointer < 1164 ? 0xca : 0xea);
    }
    return end_pair(decoder, LOOK_UP(big5, pointer));
}

uint32_t assay_decode_euc_jp(struct assay_decoder *decoder)
{
    int lead = take(decoder);
    int pointer = -1;

    if (lead != 0x8e && lead != 0x8f && !is_in(lead, 0xa1, 0xfe)) {
        return ascii_or_error(lead);
    }
    if (lead == 0x8e && is_in(peek(decoder, 0), 0xa1, 0xdf)) {
        return (uint32_t)(HALFWIDTH_KATAKANA + take(decoder) - 0xa1);
    }
    bool is_jis0212 = lead == 0x8f && is_in(peek(decoder, 0), 0xa1, 0xfe);
    if (is_jis0212) {
        lead = take(decoder);
    }
    if (lead >= 0xa1 && is_in(peek(decoder, 0), 0xa1, 0xfe)) {
        pointer = (lead - 0xa1) * 94 + peek(decoder, 0) - 0xa1;
    }
    return end_pair(decoder, is_jis0212 ? LOOK_UP(jis0212, pointer)
                                        : LOOK_UP(jis0208, pointer));
}

/* Two escape sequences in a row are an error. */
static uint32_t read_escape(struct assay_decoder *decoder, bool is_second)
{
    static const int escapes[][3] = {{'(', 'B', SHIFT_ASCII},
                                     {'(', 'J', SHIFT_ROMAN},
                                     {'(', 'I', SHIFT_KATAKANA},
                                     {'$', '@', SHIFT_KANJI},
                                     {'$', 'B', SHIFT_KANJI}};

    for (int i = 0; i < COUNT(escapes); i++) {
        if (peek(decoder, 0) == escapes[i][0] &&
            peek(decoder, 1) == escapes[i][1]) {
            decoder->pos += 2;
            decoder->shift = escapes[i][2];
            decoder->has_just_shifted = true;
            return is_second ? ASSAY_DECODE_ERROR : ASSAY_DECODE_NOTHING;
        }
    }
    return ASSAY_DECODE_ERROR;
}

static uint32_t decode_kanji(struct assay_decoder *decoder, int lead)
{
    int trail = peek(decoder, 0);

    if (!is_in(lead, 0x21, 0x7e) || trail < 0 || trail == ESCAPE) {
        return ASSAY_DECODE_ERROR;
    }
    decoder->pos++;
    int pointer =
        is_in(trail, 0x21, 0x7e) ? (lead - 0x21) * 94 + trail - 0x21 : -1;
    uint32_t code_point = LOOK_UP(jis0208, pointer);
    return code_point != 0 ? code_point : ASSAY_DECODE_ERROR;
}

uint32_t assay_decode_iso_2022_jp(struct assay_decoder *decoder)
{
    int byte = take(decoder);
    bool had_just_shifted = decoder->has_just_shifted;

    decoder->has_just_shifted = false;
    if (byte == ESCAPE) {
        return read_escape(decoder, had_just_shifted);
    }
    if (decoder->shift == SHIFT_KANJI) {
        return decode_kanji(decoder, byte);
    }
    if (decoder->shift == SHIFT_KATAKANA) {
        return is_in(byte, 0x21, 0x5f)
                   ? (uint32_t)(HALFWIDTH_KATAKANA + byte - 0x21)
                   : ASSAY_DECODE_ERROR;
    }
    if (decoder->shift == SHIFT_ROMAN && (byte == '\\' || byte == '~')) {
        return byte == '\\' ? 0xa5 : 0x203e;
    }
    return is_in(byte, 0x0e, 0x0f) ? ASSAY_DECODE_ERROR : ascii_or_error(byte);
}

uint32_t assay_decode_shift_jis(struct assay_decoder *decoder)
{
    int lead = take(decoder);
    int trail = peek(decoder, 0);
    int pointer = -1;

    if (is_in(lead, 0xa1, 0xdf)) {
        return (uint32_t)(HALFWIDTH_KATAKANA + lead - 0xa1);
    }
    if (!is_in(lead, 0x81, 0xfc) || lead == 0xa0) {
        return lead == 0x80 ? 0x80 : ascii_or_error(lead);
    }
    if (is_in(trail, 0x40, 0xfc) && trail != 0x7f) {
        pointer = (lead - (lead < 0xa0 ? 0x81 : 0xc1)) * 188 + trail -
                  (trail < 0x7f ? 0x40 : 0x41);
    }
    if (is_in(pointer, 8836, 10715)) {
        return end_pair(decoder, (uint32_t)(0xe000 + pointer - 8836));
    }
    return end_pair(decoder, LOOK_UP(jis0208, pointer));
}

uint32_t assay_decode_euc_kr(struct assay_decoder *decoder)
{
    int lead = take(decoder);
    int trail = peek(decoder, 0);

    if (!is_in(lead, 0x81, 0xfe)) {
        return ascii_or_error(lead);
    }
    int pointer =
        is_in(trail, 0x41, 0xfe) ? (lead - 0x81) * 190 + trail - 0x41 : -1;
    return end_pair(decoder, LOOK_UP(euc_kr, pointer));
}

uint32_t assay_decode_replacement(struct assay_decoder *decoder)
{
    return give_up(decoder);
}
