/* SPDX-License-Identifier: Apache-2.0 */
#include "fold.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/markup.h"
#include "protocol/rules/sighting.h"
#include "protocol/text.h"

#include <stdlib.h>
#include <unicase.h>
#include <unictype.h>

/* A letter with more accents than fit in here is taken in pieces. */
#define LETTER_LEN_MAX 64

#define SOFT_HYPHEN 0xad
#define STROKE 0x336
#define LAM 0x644
#define PERSIAN_KAF 0x6a9
#define PERSIAN_YEH 0x6cc

static const struct {
    uint16_t first;
    uint16_t last;
    char plain[4];
} look_alikes[] = {
    {'"', '"', "'"},       {'`', '`', "'"},       {0xab, 0xab, "'"},
    {0xb4, 0xb4, "'"},     {0xbb, 0xbb, "'"},     {0x130, 0x131, "i"},
    {0x2b9, 0x2bc, "'"},   {0x5be, 0x5be, "-"},   {0x5f3, 0x5f4, "'"},
    {0x2010, 0x2015, "-"}, {0x2018, 0x201f, "'"}, {0x2026, 0x2026, "..."},
    {0x2032, 0x2033, "'"}, {0x2039, 0x203a, "'"}, {0x2212, 0x2212, "-"},
    {0x2e3a, 0x2e3b, "-"}, {0xff02, 0xff02, "'"},
};

static bool is_invisible(uint32_t code_point)
{
    /* The Arabic tatweel only stretches a word. */
    return code_point >= 0x80 &&
           (code_point == 0x640 ||
            uc_is_property_default_ignorable_code_point(code_point));
}

/* Ligatures, and Arabic, fullwidth and halfwidth forms. Other compatibility
 * forms are kept: 10² is not 102. */
static bool is_presentation_form(uint32_t code_point)
{
    return code_point == 0x132 || code_point == 0x133 ||
           (code_point >= 0xfb00 && code_point <= 0xffef);
}

static void add(struct fmt_folded *folded, struct assay_bytes bytes, size_t pos)
{
    uint32_t origin = (uint32_t)pos;

    assay_buffer_add(&folded->text, bytes);
    for (size_t i = 0; i < bytes.len; i++) {
        assay_buffer_add(
            &folded->origins,
            (struct assay_bytes){(const uint8_t *)&origin, sizeof(origin)});
    }
}

/* The plain form of a raised or lowered digit or sign; else 0. */
static uint8_t level_form(uint32_t code_point)
{
    static const uint_least32_t shifted[] = U"⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻₀₁₂₃₄₅₆₇₈₉₊₋";

    for (size_t i = 0;
         code_point >= 0xb2 && code_point <= 0x208b && shifted[i] != 0; i++) {
        if (shifted[i] == code_point) {
            return (uint8_t)"0123456789+-"[i % 12];
        }
    }
    return 0;
}

/* Whether a side has a digit behind its raised ones and one of some signs. */
static bool reaches_number(const uint32_t side[ASSAY_EDGE_CHARS],
                           const uint_least32_t *signs)
{
    bool has_sign = false;

    for (size_t i = 0; i < ASSAY_EDGE_CHARS; i++) {
        if (!has_sign && assay_text_is_in(side[i], signs)) {
            has_sign = true;
        } else if (side[i] != STROKE &&
                   (has_sign || level_form(side[i]) == 0)) {
            return uc_is_general_category(side[i], UC_DECIMAL_DIGIT_NUMBER);
        }
    }
    return true;
}

static bool is_beside_number(struct assay_bytes text, size_t pos)
{
    const struct assay_edge edge = assay_sighting_edge(text, pos);

    return reaches_number(edge.before, U" .,)") ||
           reaches_number(edge.after, U".,");
}

/* Copies a letter without its strokes. */
static struct assay_bytes unstruck(struct assay_bytes letter, uint8_t *space)
{
    size_t len = 0;

    for (size_t at = 0; at < letter.len; at++) {
        if (assay_ascii_has(letter, at, ASSAY_STROKE)) {
            at++;
        } else {
            space[len++] = letter.data[at];
        }
    }
    return (struct assay_bytes){space, len};
}

static void add_letter(struct fmt_folded *folded, uint32_t first,
                       struct fmt_range span)
{
    uint8_t room[4 * LETTER_LEN_MAX];
    uint8_t space[LETTER_LEN_MAX + 4];
    size_t len = sizeof(room);

    room[0] = level_form(first);
    if (room[0] != 0 && !folded->keeps_heights &&
        (folded->drops_heights ||
         !is_beside_number(folded->original, span.begin))) {
        add(folded, (struct assay_bytes){room, 1}, span.begin);
        return;
    }
    for (size_t i = 0; i < sizeof(look_alikes) / sizeof(look_alikes[0]) &&
                       first >= look_alikes[i].first;
         i++) {
        if (first <= look_alikes[i].last) {
            add(folded, assay_bytes_of(look_alikes[i].plain), span.begin);
            return;
        }
    }
    if (span.end == span.begin + 1) {
        room[0] = (uint8_t)assay_ascii_lower((int)first);
        add(folded, (struct assay_bytes){room, 1}, span.begin);
        return;
    }
    const struct assay_bytes letter = unstruck(
        assay_ascii_slice(folded->original, span.begin, span.end), space);
    uint8_t *plain = u8_casefold(
        letter.data, letter.len, NULL,
        is_presentation_form(first) ? UNINORM_NFKD : UNINORM_NFD, room, &len);
    if (plain == NULL) {
        folded->text.has_failed = true;
        return;
    }
    add(folded, (struct assay_bytes){plain, len}, span.begin);
    if (plain != room) {
        free(plain);
    }
}

static bool is_indic_letter(uint32_t code_point)
{
    return code_point >= 0x900 && code_point <= 0xdff &&
           uc_is_general_category_withtable(code_point, UC_CATEGORY_MASK_L);
}

static bool is_spaced(const struct fmt_folded *folded, uint32_t last,
                      uint32_t next)
{
    /* Chinese and Thai lines are wrapped where there is no space. */
    return !fmt_is_unspaced(last) && !fmt_is_unspaced(next) &&
           !(folded->is_lenient && is_indic_letter(last) &&
             is_indic_letter(next));
}

/* Not the hamza and madda, which make other letters. */
static bool is_vowel_sign(uint32_t code_point)
{
    return code_point >= 0x591 && code_point <= 0x670 &&
           (code_point < 0x653 || code_point == 0x670) &&
           uc_is_general_category(code_point, UC_NON_SPACING_MARK);
}

/* Puts the lam at the text's end before the alefs that precede it, and their
 * hamzas. Each of these has two bytes. The origins stay in their order. */
static void move_lam(struct assay_buffer *text)
{
    uint8_t *lam = text->data + text->len - 2;

    for (int i = 0; i < 4 && lam >= text->data + 2; i++, lam -= 2) {
        if (memcmp(lam - 2, "\u0627", 2) != 0 &&
            !(lam[-2] == 0xd9 && lam[-1] >= 0x93 && lam[-1] <= 0x95)) {
            return;
        }
        memcpy(lam, lam - 2, 2);
        lam[-2] = 0xd9;
        lam[-1] = 0x84;
    }
}

/* Folds the letter at the text's end, from begin on, further. */
static void fold_leniently(struct fmt_folded *folded, size_t begin, size_t pos)
{
    uint8_t copy[4 * LETTER_LEN_MAX];
    const struct assay_bytes letter = {copy, folded->text.len - begin};

    if (folded->text.has_failed || folded->origins.has_failed ||
        letter.len > sizeof(copy)) {
        return;
    }
    memcpy(copy, folded->text.data + begin, letter.len);
    folded->text.len = begin;
    folded->origins.len = begin * sizeof(uint32_t);
    for (size_t at = 0, end = 0; at < letter.len; at = end) {
        const uint32_t next = assay_text_next(letter, &end);

        if (next == PERSIAN_YEH || next == PERSIAN_KAF) {
            add(folded,
                assay_bytes_of(next == PERSIAN_YEH ? "\u064a" : "\u0643"), pos);
        } else if (!is_vowel_sign(next)) {
            add(folded, assay_ascii_slice(letter, at, end), pos);
        }
        if (next == LAM) {
            move_lam(&folded->text);
        }
    }
}

static size_t origin_of(const struct fmt_folded *folded, size_t pos)
{
    uint32_t origin;

    memcpy(&origin, folded->origins.data + pos * sizeof(origin),
           sizeof(origin));
    return origin;
}

static bool is_hyphen(uint32_t code_point)
{
    return code_point == '-' || code_point == SOFT_HYPHEN ||
           (code_point >= 0x2010 && code_point <= 0x2015);
}

/*
 * Skips a hyphen at pos, behind the character last, and the spaces after it.
 * Nothing tells "gran-ted" from "well-known" at a line end, so all hyphens
 * between letters are left out. Others are added: "10-20" is not "1020".
 */
static size_t fold_hyphen(struct fmt_folded *folded, uint32_t last, size_t pos)
{
    struct assay_bytes text = folded->original;
    size_t end = pos;

    if (pos == text.len || !uc_is_alnum(last) ||
        !is_hyphen(assay_text_next(text, &end))) {
        return pos;
    }
    end = assay_ascii_skip_space(text, end);
    size_t next = end;
    if (end == text.len || !uc_is_property_alphabetic(last) ||
        !uc_is_property_alphabetic(assay_text_next(text, &next))) {
        add(folded, assay_bytes_of("-"), pos);
    }
    return end;
}

static bool is_plain(int byte)
{
    return (byte >= '0' && byte <= '9') ||
           ((byte | 0x20) >= 'a' && (byte | 0x20) <= 'z');
}

/* Folds the English letters and digits from pos on, which need no tables. It
 * leaves the last one, since an accent or a hyphen may follow. */
static size_t fold_plain(struct fmt_folded *folded, size_t pos)
{
    const struct assay_bytes text = folded->original;

    for (; is_plain(assay_ascii_at(text, pos)) &&
           is_plain(assay_ascii_at(text, pos + 1)) &&
           !assay_ascii_has(text, pos + 2, ASSAY_STROKE);
         pos++) {
        const uint32_t origin = (uint32_t)pos;

        assay_buffer_add_byte(&folded->text,
                              (uint8_t)assay_ascii_lower(text.data[pos]));
        assay_buffer_add(
            &folded->origins,
            (struct assay_bytes){(const uint8_t *)&origin, sizeof(origin)});
    }
    return pos;
}

static bool is_struck(struct assay_bytes text, size_t pos)
{
    return assay_markup_has_stroke(
        assay_ascii_slice(text, pos, fmt_letter_end(text, pos)));
}

void fmt_fold(struct fmt_folded *folded, struct assay_bytes original)
{
    uint32_t last = 0;
    size_t space = 0; /* Where one is since the last letter. */

    folded->original = original;
    folded->text.len = 0;
    folded->origins.len = 0;
    for (size_t pos = 0; pos < original.len;) {
        size_t begin = pos;
        uint32_t first = assay_text_next(original, &pos);

        if (uc_is_property_white_space(first)) {
            space = begin;
        } else if (folded->skips_struck && is_struck(original, begin)) {
            pos = fmt_letter_end(original, begin);
        } else if (!is_invisible(first) && first != STROKE) {
            if (space > 0 && last != 0 && is_spaced(folded, last, first)) {
                add(folded, assay_bytes_of(" "), space);
            }
            begin = fold_plain(folded, begin);
            first = first < 0x80 ? original.data[begin] : first;
            const size_t folded_len = folded->text.len;
            pos = fmt_letter_end(original, begin);
            add_letter(folded, first, (struct fmt_range){begin, pos});
            if (folded->is_lenient && first >= 0x590) {
                fold_leniently(folded, folded_len, begin);
            }
            if (folded->is_hyphenated) {
                pos = fold_hyphen(folded, first, pos);
            }
            last = first;
            space = 0;
        }
    }
    if (folded->text.has_failed || folded->origins.has_failed) {
        folded->text.has_failed = true;
        folded->text.len = 0;
    }
}

void fmt_folded_clear(struct fmt_folded *folded)
{
    assay_buffer_clear(&folded->text);
    assay_buffer_clear(&folded->origins);
}

bool fmt_folded_is_boundary(const struct fmt_folded *folded, size_t pos)
{
    return pos == 0 || pos == folded->text.len ||
           origin_of(folded, pos - 1) != origin_of(folded, pos);
}

struct fmt_range fmt_folded_origin(const struct fmt_folded *folded,
                                   struct fmt_range span)
{
    return (struct fmt_range){
        origin_of(folded, span.begin),
        fmt_letter_end(folded->original, origin_of(folded, span.end - 1))};
}

bool fmt_has_heights(struct assay_bytes text)
{
    for (size_t pos = 0; pos < text.len;) {
        if (level_form(assay_text_next(text, &pos)) != 0) {
            return true;
        }
    }
    return false;
}

size_t fmt_letter_end(struct assay_bytes text, size_t pos)
{
    size_t end = pos;

    (void)assay_text_next(text, &end);
    while (assay_ascii_at(text, end) >= 0x80 && end - pos < LETTER_LEN_MAX) {
        size_t next = end;
        uint32_t code_point = assay_text_next(text, &next);

        if (!uc_is_general_category_withtable(code_point, UC_CATEGORY_MASK_M) ||
            is_invisible(code_point)) {
            break;
        }
        end = next;
    }
    return end;
}

bool fmt_is_unspaced(uint32_t code_point)
{
    /* Thai to Burmese, Khmer, Chinese and Japanese with their punctuation. */
    static const uint32_t ranges[][2] = {{0xe00, 0x109f},  {0x1780, 0x17ff},
                                         {0x3001, 0x9fff}, {0xff01, 0xff0f},
                                         {0xff1a, 0xff1f}, {0x20000, 0x3ffff}};

    for (size_t i = 0; i < sizeof(ranges) / sizeof(ranges[0]); i++) {
        if (code_point <= ranges[i][1]) {
            return code_point >= ranges[i][0];
        }
    }
    return false;
}
