/* SPDX-License-Identifier: Apache-2.0 */
#include "encoding.h"

#include "characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <unistr.h>

#define ASCII_END 0x80

/* Bytes that are looked at for UTF-16, and the fewest that tell anything. */
#define SAMPLE_MAX 1024
#define SAMPLE_MIN 4

/* Accented letters in a row that Western words have: "ação". */
#define ACCENTS_MAX 2

/* Characters that show how a file was read. */
#define EXAMPLE_MAX 24

/* DOS programs end a file with Ctrl-Z. */
#define END_OF_FILE 0x1a

static const struct assay_charset *charset_of(const char *label)
{
    return assay_charset_find(assay_bytes_of(label));
}

/* These take bytes of windows-1252. */
static bool is_accented_capital(int byte)
{
    return (byte >= 0xc0 && byte <= 0xde && byte != 0xd7) ||
           fmt_chars_is_one_of(byte, "\x8a\x8c\x8e\x9f");
}

static bool is_accented(int byte)
{
    return is_accented_capital(byte) || (byte >= 0xdf && byte != 0xf7) ||
           fmt_chars_is_one_of(byte, "\x9a\x9c\x9e");
}

static bool is_letter(int byte)
{
    return assay_ascii_is_letter(byte) || is_accented(byte);
}

static bool is_plausible_at(struct assay_bytes bytes, size_t pos)
{
    const int byte = bytes.data[pos];
    /* The letter of an escape such as \n is not part of the word. */
    const bool begins = pos == 0 || (pos > 1 && bytes.data[pos - 2] == '\\');
    const int before = begins ? ' ' : bytes.data[pos - 1];
    const int after = assay_ascii_at(bytes, pos + 1);

    /* Bytes that are unassigned or hardly used, and the UTF-8 of Latin letters
     * and of punctuation. */
    if (fmt_chars_is_one_of(byte, "\x81\x83\x8d\x8f\x90\x9d\xff") ||
        (fmt_chars_is_one_of(byte, "\xc2\xc3\xe2") && after >= 0x80 &&
         after < 0xc0)) {
        return false;
    }
    if (is_accented_capital(byte)) {
        return before < 'a' || before > 'z';
    }
    /* Words hold apostrophes, dashes and spaces, but no other signs. */
    return is_accented(byte) || !is_letter(before) || !is_letter(after) ||
           fmt_chars_is_one_of(byte, "\x85\x91\x92\x96\x97\xa0\xad\xb4\xb7");
}

static size_t line_at(struct assay_bytes text, size_t pos)
{
    size_t line = 1;

    for (size_t i = 0; i < pos; i++) {
        line += text.data[i] == '\n' ? 1U : 0U;
    }
    return line;
}

static void remark_on_guess(struct assay_bytes text, struct fmt_remark *remark)
{
    size_t begin = 0;

    while (begin < text.len && text.data[begin] < ASCII_END) {
        begin++;
    }
    for (int i = 0; i < EXAMPLE_MAX / 2 && begin > 0 &&
                    assay_ascii_is_letter(text.data[begin - 1]);
         i++) {
        begin--;
    }
    size_t end = begin;
    for (int i = 0; i < EXAMPLE_MAX && end < text.len &&
                    !fmt_chars_is_one_of(text.data[end], " \"\r\n");
         i++) {
        (void)assay_text_next(text, &end);
    }
    (void)fmt_remark_set(
        remark, "is not UTF-8, so it is read as windows-1252, as in \"%.*s\".",
        (int)(end - begin), (const char *)text.data + begin);
}

/* Whether nothing was lost when bytes became text. */
static bool is_whole(struct assay_bytes bytes, struct assay_bytes text,
                     const struct assay_charset *used,
                     struct fmt_remark *remark)
{
    const uint8_t *zero = memchr(text.data, 0, text.len);

    if (zero != NULL) {
        return fmt_remark_set(remark,
                              "has a zero byte, at byte %zu. Save it as plain "
                              "text in UTF-8.",
                              (size_t)(zero - text.data));
    }
    if (used == charset_of("utf-8") && assay_charset_is_utf8(bytes)) {
        return true;
    }
    size_t lost = assay_ascii_find(text, 0, "\xef\xbf\xbd");
    return lost == text.len ||
           fmt_remark_set(remark,
                          "is not valid %s in line %zu. Check that line, and "
                          "save the text as UTF-8.",
                          assay_charset_name(used), line_at(text, lost));
}

static bool may_guess(struct assay_bytes bytes, struct assay_bytes text,
                      struct fmt_remark *remark)
{
    if (fmt_encoding_is_western(bytes)) {
        remark_on_guess(text, remark);
        return true;
    }
    return fmt_remark_set(
        remark,
        "is not UTF-8 in line %zu, and its encoding is unclear. Save it as "
        "UTF-8.",
        line_at(bytes, (size_t)(u8_check(bytes.data, bytes.len) - bytes.data)));
}

const struct assay_charset *fmt_encoding_utf16(struct assay_bytes bytes)
{
    const size_t len = bytes.len < SAMPLE_MAX ? bytes.len : SAMPLE_MAX;
    size_t zeros[2] = {0, 0};

    if (assay_ascii_has(bytes, 0, "\xff\xfe")) {
        return charset_of("utf-16le");
    }
    if (assay_ascii_has(bytes, 0, "\xfe\xff")) {
        return charset_of("utf-16be");
    }
    if (len < SAMPLE_MIN || bytes.len % 2 != 0) {
        return NULL;
    }
    for (size_t i = 0; i < len; i++) {
        zeros[i % 2] += bytes.data[i] == 0 ? 1U : 0U;
    }
    /* Spaces and markup are ASCII in every script, so one side has zeros in at
     * least an eighth of the characters, and the other has hardly any. */
    const size_t side = zeros[1] > zeros[0] ? 1 : 0;
    if (zeros[side] < 2 || zeros[side] * 16 < len ||
        zeros[1 - side] * 8 > zeros[side]) {
        return NULL;
    }
    return charset_of(side == 1 ? "utf-16le" : "utf-16be");
}

bool fmt_encoding_is_western(struct assay_bytes bytes)
{
    size_t accents = 0;

    for (size_t pos = 0; pos < bytes.len; pos++) {
        if (bytes.data[pos] < ASCII_END) {
            accents = 0;
            continue;
        }
        accents += is_accented(bytes.data[pos]) ? 1U : 0U;
        if (accents > ACCENTS_MAX || !is_plausible_at(bytes, pos)) {
            return false;
        }
    }
    return true;
}

enum assay_err fmt_encoding_decode(struct assay_bytes bytes,
                                   const struct assay_charset *declared,
                                   char **text_out, struct fmt_remark *remark)
{
    struct assay_buffer buffer = {0};
    const struct assay_charset *used = assay_charset_decode(
        declared != NULL ? declared : fmt_encoding_utf16(bytes), bytes,
        &buffer);
    const bool is_guess =
        declared == NULL && used == charset_of("windows-1252");

    remark->words[0] = '\0';
    if (buffer.len > 0 && buffer.data[buffer.len - 1] == END_OF_FILE) {
        buffer.len--;
    }
    const struct assay_bytes text = assay_buffer_bytes(&buffer);
    const bool is_text = is_whole(bytes, text, used, remark) &&
                         (!is_guess || may_guess(bytes, text, remark));
    assay_buffer_add_byte(&buffer, 0);
    enum assay_err err = assay_buffer_err(&buffer);
    if (err != ASSAY_OK || !is_text) {
        assay_buffer_clear(&buffer);
        return err != ASSAY_OK ? err : ASSAY_E_MALFORMED;
    }
    *text_out = (char *)buffer.data;
    return ASSAY_OK;
}
