/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The method fails on a page where pdftohtml sees other letters than pdftotext,
 * as with text beyond the page's edge or some calligraphic fonts in Chromium's
 * PDFs. There, only impossible spellings are corrected, so lam and alef can be
 * reversed, also in a signed quote. Such quotes are still found.
 */
#include "ligatures.h"

#include "direction.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "system/array.h"

#include <unictype.h>
#include <uninorm.h>

/* Unicode's block for Arabic. */
#define BLOCK_BEGIN 0x600
#define BLOCK_SIZE 0x100

#define LAM 0x644
#define ISOLATED_LAM 0xfedd

#define LETTERS_MAX 4

/* Letters are counted from the block's beginning. */
struct glyph {
    uint8_t letters[LETTERS_MAX];
    size_t count;
    size_t rank; /* How often its first letter is drawn before it. */
};

/* Both programs keep the order of drawing. So if they count as many lams on a
 * page, the fifth of one is the fifth of the other. */
struct page {
    struct assay_buffer ligatures;          /* Of struct glyph. */
    size_t drawn[BLOCK_SIZE];               /* By pdftohtml's count. */
    struct assay_buffer places[BLOCK_SIZE]; /* Of size_t, in chars. */
    bool is_turned; /* The PDF lists a ligature's letters from the left. */
};

static bool is_letter(uint32_t c)
{
    return c >= BLOCK_BEGIN && c < BLOCK_BEGIN + BLOCK_SIZE &&
           uc_is_general_category(c, UC_OTHER_LETTER);
}

/* The letters that a character stands for; a joined form may have several. */
static size_t letters_of(uint32_t c,
                         uint8_t letters[UC_DECOMPOSITION_MAX_LENGTH])
{
    ucs4_t parts[UC_DECOMPOSITION_MAX_LENGTH] = {c};
    int tag = 0;
    const int part_count =
        c >= 0xfb50 && c <= 0xfefc ? uc_decomposition(c, &tag, parts) : 1;
    size_t count = 0;

    for (int i = 0; i < part_count; i++) {
        if (is_letter(parts[i])) {
            letters[count++] = (uint8_t)(parts[i] - BLOCK_BEGIN);
        }
    }
    return count;
}

static void add_glyph(struct page *page, struct assay_bytes text)
{
    struct glyph glyph = {.count = 0};

    for (size_t pos = 0; pos < text.len;) {
        uint8_t letters[UC_DECOMPOSITION_MAX_LENGTH];
        const size_t count = letters_of(assay_text_next(text, &pos), letters);

        for (size_t i = 0; i < count; i++, glyph.count++) {
            if (glyph.count == 0) {
                glyph.rank = page->drawn[letters[i]];
            }
            if (glyph.count < LETTERS_MAX) {
                glyph.letters[glyph.count] = letters[i];
            }
            page->drawn[letters[i]]++;
        }
    }
    if (glyph.count > 1 && glyph.count <= LETTERS_MAX) {
        SYSTEM_ARRAY_ADD(&page->ligatures, glyph);
    }
    /* An alef never joins the letter after it. */
    page->is_turned |= glyph.count == 2 &&
                       fmt_pdf_is_alef(BLOCK_BEGIN + glyph.letters[0]) &&
                       glyph.letters[1] == LAM - BLOCK_BEGIN;
}

static void take_glyphs(struct page *page, struct assay_bytes *glyphs)
{
    size_t pos = 0;

    while (pos < glyphs->len && !assay_ascii_has(*glyphs, pos, "</page>")) {
        const size_t begin = glyphs->data[pos] == '<'
                                 ? assay_ascii_until(*glyphs, pos, ">")
                                 : pos;

        pos = assay_ascii_until(*glyphs, begin + 1, " <");
        add_glyph(page, assay_ascii_slice(*glyphs, begin, pos));
    }
    *glyphs = assay_ascii_slice(*glyphs, assay_ascii_until(*glyphs, pos, ">"),
                                glyphs->len);
}

static void note_places(struct page *page, const uint32_t *chars, size_t count)
{
    for (size_t place = 0; place < count; place++) {
        uint8_t letters[UC_DECOMPOSITION_MAX_LENGTH];
        const size_t letter_count = letters_of(chars[place], letters);

        for (size_t i = 0; i < letter_count; i++) {
            SYSTEM_ARRAY_ADD(&page->places[letters[i]], place);
        }
    }
}

static size_t skip_marks(const uint32_t *chars, size_t count, size_t index)
{
    while (index < count && fmt_pdf_is_rtl_mark(chars[index])) {
        index++;
    }
    return index;
}

/* How many of chars are a glyph's letters and the vowel signs between them; 0
 * if they begin otherwise. */
static size_t match(const struct glyph *glyph, const uint32_t *chars,
                    size_t count)
{
    size_t end = 0;

    for (size_t i = 0; i < glyph->count; i++, end++) {
        end = skip_marks(chars, count, end);
        if (end == count || chars[end] - BLOCK_BEGIN != glyph->letters[i]) {
            return 0;
        }
    }
    return end;
}

static void reverse(uint32_t *chars, size_t count)
{
    for (size_t i = 0; i < count / 2; i++) {
        const uint32_t first = chars[i];

        chars[i] = chars[count - 1 - i];
        chars[count - 1 - i] = first;
    }
}

static void turn(const struct glyph *glyph, uint32_t *chars, size_t count,
                 bool has_marks_first)
{
    size_t len = match(glyph, chars, count);

    if (len > 0 && !has_marks_first) {
        len = skip_marks(chars, count, len);
    }
    for (size_t i = 0, end = 0; i < len; i = end) {
        end = has_marks_first ? i + 1 : skip_marks(chars, len, i + 1);
        chars[i] = chars[i] == LAM ? ISOLATED_LAM : chars[i];
        reverse(chars + i, end - i);
    }
    reverse(chars, len);
}

bool fmt_pdf_has_arabic(struct assay_bytes text)
{
    return assay_ascii_until(text, 0, "\xd8\xd9") < text.len;
}

bool fmt_pdf_turn_ligatures(struct assay_bytes *glyphs, uint32_t *chars,
                            size_t count, bool has_marks_first)
{
    struct page page = {.is_turned = false};

    take_glyphs(&page, glyphs);
    const struct glyph *list = system_array_items(&page.ligatures);
    const size_t list_count =
        page.is_turned ? 0 : page.ligatures.len / sizeof(*list);
    if (list_count > 0) {
        note_places(&page, chars, count);
    }
    for (size_t i = 0; i < list_count; i++) {
        const uint8_t first = list[i].letters[0];
        const size_t *places = system_array_items(&page.places[first]);

        if (page.places[first].len == page.drawn[first] * sizeof(*places)) {
            const size_t place = places[list[i].rank];

            turn(&list[i], chars + place, count - place, has_marks_first);
        }
    }
    bool has_failed = page.ligatures.has_failed;
    for (size_t i = 0; i < BLOCK_SIZE; i++) {
        has_failed |= page.places[i].has_failed;
        assay_buffer_clear(&page.places[i]);
    }
    assay_buffer_clear(&page.ligatures);
    return !has_failed;
}
