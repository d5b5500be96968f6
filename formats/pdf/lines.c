/* SPDX-License-Identifier: Apache-2.0 */
#include "lines.h"

#include "direction.h"
#include "ligatures.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "system/array.h"

#include <unictype.h>

/* Gaps, in heights of a word. The first is about that at which poppler sets a
 * space. */
#define SPACE_MIN 0.09F
#define CELL_SEAM_MIN 0.5F
#define NUMBER_GAP_MAX 0.8F
#define CELL_GAP_MIN 3.0F

/* In heights of a word: how far a raised or lowered one is shifted, and how far
 * the edges of two fonts on one baseline may differ by chance. */
#define SHIFT_MIN 0.2F
#define EDGE_PLAY 0.05F

/* In heights of a word: how far the edges of a column's cells may differ. */
#define COLUMN_PLAY 0.01F

/* A gap that is so many times a line's narrowest is no mere space. */
#define UNEVEN_RATIO_MIN 1.5F

/* Longer lines are not searched for columns. */
#define ROW_WORDS_MAX 32

#define MINUS 0x2212

/* In widths of a letter. */
#define LETTER_HEIGHT_MAX 3.5F

/* In Chromium's PDFs, poppler ends a syllable where its last vowel sign is
 * drawn, which leaves a gap inside the word. Such a gap is below this part of
 * the line's spaces. */
#define CHROMIUM "<meta name=\"producer\" content=\"skia/"
#define INDIC_SPACE_MIN 0.92F
#define RTL_SPACE_MIN 0.75F

/* The part of a page's height in which running heads and feet are. */
#define MARGIN 0.14F

struct word {
    struct fmt_pdf_box box;
    size_t begin; /* In the page's characters, which are as they are seen. */
    size_t end;
    float gap;      /* To the word before it in its line. */
    bool is_spaced; /* From that word. */
};

struct page {
    struct assay_buffer chars; /* Of uint32_t. */
    struct assay_buffer words;
    struct assay_buffer seen;   /* The characters of one line. */
    struct assay_buffer gaps;   /* Of float. */
    struct assay_buffer sorted; /* The words of one line. */
    struct assay_bytes glyphs;  /* From this page on. */
    size_t above_count;         /* The words of the line before. */
    struct fmt_pdf_habits habits;
    float height;
    bool is_chromiums;
};

static float larger(float a, float b)
{
    return a > b ? a : b;
}

static float smaller(float a, float b)
{
    return a < b ? a : b;
}

static float height_of(struct fmt_pdf_box box)
{
    return box.bottom - box.top;
}

static const uint32_t *chars_of(const struct page *page)
{
    return system_array_items(&page->chars);
}

/* The value of the tag's next attribute, whatever the locale is. */
static float next_number(struct assay_bytes tag, size_t *pos)
{
    const size_t begin = assay_ascii_until(tag, *pos, "\"") + 1;
    const size_t end = assay_ascii_until(tag, begin, "\"");
    float value = 0;
    float unit = 0;

    for (size_t at = begin; at < end && at < begin + 12; at++) {
        if (tag.data[at] == '.') {
            unit = 1;
        } else if (tag.data[at] != '-') {
            value = value * 10 + (float)(tag.data[at] & 15);
            unit *= 10;
        }
    }
    *pos = end + 1;
    value /= larger(unit, 1);
    return assay_ascii_at(tag, begin) == '-' ? -value : value;
}

static uint32_t next_char(struct assay_bytes text, size_t *pos)
{
    static const char *const entities[] = {"&&amp;", "<&lt;", ">&gt;",
                                           "\"&quot;", "'&apos;"};

    for (size_t i = 0; text.data[*pos] == '&' && i < 5; i++) {
        if (assay_ascii_has(text, *pos, entities[i] + 1)) {
            *pos += strlen(entities[i] + 1);
            return (uint8_t)entities[i][0];
        }
    }
    return assay_text_next(text, pos);
}

static void add_chars(struct page *page, struct assay_bytes text)
{
    for (size_t pos = 0; pos < text.len;) {
        uint32_t next = next_char(text, &pos);

        if (uc_is_property_white_space(next)) {
            next = ' ';
        }
        if (!uc_is_cntrl(next) && !uc_is_property_bidi_control(next)) {
            SYSTEM_ARRAY_ADD(&page->chars, next);
        }
    }
}

/* Vowel signs that are drawn by themselves stay for the next word, whose
 * letter they belong to. */
static void add_word(struct page *page, struct assay_bytes tag,
                     struct assay_bytes text)
{
    const struct word *words = system_array_items(&page->words);
    const size_t count = page->words.len / sizeof(*words);
    const size_t first = page->chars.len / sizeof(uint32_t);
    struct word word = {.begin = count > 0 ? words[count - 1].end : 0};
    size_t pos = 0;

    word.box.left = next_number(tag, &pos);
    word.box.top = next_number(tag, &pos);
    word.box.right = next_number(tag, &pos);
    word.box.bottom = next_number(tag, &pos);
    add_chars(page, text);
    word.end = page->chars.len / sizeof(uint32_t);
    pos = first;
    while (pos < word.end && fmt_pdf_is_rtl_mark(chars_of(page)[pos])) {
        page->habits.has_marks_first = true;
        pos++;
    }
    if (pos < word.end) {
        SYSTEM_ARRAY_ADD(&page->words, word);
    }
}

/* The second case is a line that is printed sideways. */
static bool share_line(struct fmt_pdf_box a, struct fmt_pdf_box b)
{
    return smaller(a.bottom, b.bottom) - larger(a.top, b.top) >
               smaller(height_of(a), height_of(b)) / 2 ||
           (a.left == b.left && a.right == b.right &&
            height_of(a) != height_of(b) && a.right - a.left < 24);
}

static int compare_words(const void *a, const void *b)
{
    const struct word *first = a;
    const struct word *second = b;

    return first->box.left != second->box.left
               ? (first->box.left > second->box.left ? 1 : -1)
               : system_array_order(first->begin, second->begin);
}

static int compare_gaps(const void *a, const void *b)
{
    return (*(const float *)a > *(const float *)b) -
           (*(const float *)a < *(const float *)b);
}

/* A word's height, unless its font claims far more than Latin letters need, as
 * those for mathematics do. */
static float size_of(const struct page *page, const struct word *word)
{
    const float width =
        (word->box.right - word->box.left) / (float)(word->end - word->begin);

    return chars_of(page)[word->begin] < 0x80 && width > 0
               ? smaller(height_of(word->box), LETTER_HEIGHT_MAX * width)
               : height_of(word->box);
}

/* Sets the words' gaps, 0 for none, and returns the line's usual space. */
static float measure_gaps(struct page *page, struct word *words, size_t count)
{
    float right = words[0].box.right;

    page->gaps.len = 0;
    for (size_t i = 1; i < count; i++) {
        const struct fmt_pdf_box box = words[i].box;
        const float height = smaller(
            smaller(height_of(box), height_of(words[i - 1].box)),
            larger(size_of(page, &words[i]), size_of(page, &words[i - 1])));
        /* A word that is drawn further left is another word, too. */
        const bool goes_back = box.left <= words[i - 1].box.left &&
                               box.right - box.left > 0 &&
                               right - box.left > height / 2;
        const float gap = goes_back ? height : box.left - right;

        if (gap > SPACE_MIN * height) {
            words[i].gap = gap;
            SYSTEM_ARRAY_ADD(&page->gaps, gap);
        }
        right = goes_back ? box.right : larger(right, box.right);
    }
    float *gaps = system_array_items(&page->gaps);
    const size_t gap_count = page->gaps.len / sizeof(*gaps);
    if (gap_count == 0) {
        return 0;
    }
    qsort(gaps, gap_count, sizeof(*gaps), compare_gaps);
    return gaps[gap_count / 2];
}

static bool is_spaced(const struct page *page, const struct word *word,
                      float usual)
{
    const uint32_t before = chars_of(page)[word[-1].end - 1];

    if (page->is_chromiums &&
        uc_is_general_category(before, UC_NON_SPACING_MARK) &&
        usual < height_of(word->box)) {
        return word->gap > usual * (fmt_pdf_is_rtl_mark(before)
                                        ? RTL_SPACE_MIN
                                        : INDIC_SPACE_MIN);
    }
    return word->gap > 0;
}

static bool is_digit(uint32_t c)
{
    return uc_decimal_value(c) >= 0;
}

static bool has_alnum(const struct page *page, const struct word *word)
{
    for (size_t i = word->begin; i < word->end; i++) {
        if (uc_is_alpha(chars_of(page)[i]) || is_digit(chars_of(page)[i])) {
            return true;
        }
    }
    return false;
}

/* A smaller font on the same baseline has a higher bottom, too, but its top is
 * not higher. Between digits, where a miss makes another number, less will do.
 */
static bool is_raised(const struct word *word, const struct word *base,
                      bool is_at_digit)
{
    const float height = height_of(base->box);

    return height_of(word->box) < height && word->box.bottom > base->box.top &&
           base->box.bottom - word->box.bottom > SHIFT_MIN * height &&
           base->box.top - word->box.top >
               (is_at_digit ? -SHIFT_MIN : EDGE_PLAY) * height;
}

static bool is_lowered(const struct word *word, const struct word *base)
{
    const float height = height_of(base->box);

    return height_of(word->box) < height &&
           word->box.top - base->box.top > SHIFT_MIN * height &&
           base->box.bottom - word->box.bottom < EDGE_PLAY * height;
}

/* Writes a word that begins as a number in superscripts or subscripts. */
static void shift(struct page *page, const struct word *word, bool is_up)
{
    static const uint32_t raised[] = {0x2070, 0xb9,   0xb2,   0xb3,   0x2074,
                                      0x2075, 0x2076, 0x2077, 0x2078, 0x2079};
    uint32_t *chars = system_array_items(&page->chars);

    for (size_t i = word->begin; i < word->end; i++) {
        const int value = uc_decimal_value(chars[i]);

        if (value >= 0) {
            chars[i] = is_up ? raised[value] : 0x2080 + (uint32_t)value;
        } else if (is_up && (chars[i] == '-' || chars[i] == MINUS)) {
            chars[i] = 0x207b;
        } else if (i == word->begin) {
            return;
        }
    }
}

/* Keeps 45 with a footnote mark, or a power of ten, from becoming another
 * number. An exponent may be several words, which have the same base. A sign is
 * no base, because TeX lowers its asterisks. */
static void mark_shifts(struct page *page, const struct word *words,
                        size_t count)
{
    const struct word *base = words;

    for (const struct word *word = words + 1; word < words + count; word++) {
        const bool touches = word->gap == 0;
        const bool is_at_digit = is_digit(chars_of(page)[base->end - 1]) &&
                                 is_digit(chars_of(page)[word->begin]);

        if (touches && has_alnum(page, base) &&
            is_raised(word, base, is_at_digit)) {
            shift(page, word, true);
            continue;
        }
        if (touches && has_alnum(page, word) &&
            is_raised(base, word, is_at_digit)) {
            shift(page, base, true);
        } else if (touches && is_at_digit && is_lowered(word, base)) {
            shift(page, word, false);
        }
        base = word;
    }
}

/* Whether a word is in another cell than its left neighbour, or was drawn
 * before it: LibreOffice draws the pieces of a line as they are read. */
static bool is_apart(const struct word *word)
{
    return word->gap > NUMBER_GAP_MAX * height_of(word->box) ||
           word->begin < word[-1].begin;
}

static void widen(struct fmt_pdf_line *line, const struct word *word)
{
    line->box = fmt_pdf_box_around(line->box, word->box);
    line->height = larger(line->height, height_of(word->box));
    line->is_row |= word->gap > CELL_GAP_MIN * line->height;
    if (word->gap > line->gap_width) {
        line->gap_width = word->gap;
        line->gap_right = word->box.left;
    }
}

static bool goes_left(const struct word *words, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        if (words[i].box.right <= words[i - 1].box.left) {
            return true;
        }
    }
    return false;
}

/* Puts the cells of a table's row in the order in which they are seen. Pieces
 * that overlap, as in a formula, or that are all close stay as they are. */
static bool sort_cells(struct page *page, struct word *words, size_t count)
{
    bool has_cell_gap = false;

    page->sorted.len = 0;
    assay_buffer_add(
        &page->sorted,
        (struct assay_bytes){(const uint8_t *)words, count * sizeof(*words)});
    if (page->sorted.has_failed) {
        return false;
    }
    struct word *sorted = system_array_items(&page->sorted);

    qsort(sorted, count, sizeof(*sorted), compare_words);
    for (size_t i = 1; i < count; i++) {
        const float gap = sorted[i].box.left - sorted[i - 1].box.right;
        const float height = height_of(sorted[i].box);

        if (sorted[i].begin != sorted[i - 1].end && gap < -SHIFT_MIN * height) {
            return false;
        }
        has_cell_gap |= sorted[i].begin != sorted[i - 1].end &&
                        gap > CELL_SEAM_MIN * height;
    }
    if (has_cell_gap) {
        memcpy(words, sorted, count * sizeof(*words));
    }
    return has_cell_gap;
}

static bool has_digit(const struct page *page, const struct word *word)
{
    for (size_t i = word->begin; i < word->end; i++) {
        if (is_digit(chars_of(page)[i])) {
            return true;
        }
    }
    return false;
}

/* Whether two words share their left edge, their right edge or their middle. */
static bool share_column(struct fmt_pdf_box a, struct fmt_pdf_box b)
{
    const float left = a.left - b.left;
    const float right = a.right - b.right;
    const float least = smaller(smaller(left * left, right * right),
                                (left + right) * (left + right));
    const float play = COLUMN_PLAY * height_of(a);

    return least < play * play;
}

/* The line before has the words from above up to words. Prose is aligned at the
 * ends of its lines, too, so these don't count. */
static bool is_aligned(const struct page *page, const struct word *above,
                       const struct word *words, size_t count)
{
    if (count > ROW_WORDS_MAX || words - above > ROW_WORDS_MAX) {
        return false;
    }
    for (const struct word *upper = above + 1; upper + 1 < words; upper++) {
        for (size_t i = 1; i + 1 < count; i++) {
            if (share_column(upper->box, words[i].box) &&
                has_digit(page, upper) && has_digit(page, &words[i])) {
                return true;
            }
        }
    }
    return false;
}

/* Typists and TeX leave more room behind punctuation. */
static bool is_uneven(const struct page *page, const struct word *words,
                      size_t count)
{
    float narrowest = 0;
    float widest = 0;

    for (size_t i = 1; i < count; i++) {
        const float gap = words[i].gap;

        if (gap > 0 && (narrowest == 0 || gap < narrowest)) {
            narrowest = gap;
        }
        if (!assay_text_is_in(chars_of(page)[words[i - 1].end - 1],
                              U".,:;?!")) {
            widest = larger(widest, gap);
        }
    }
    return widest > UNEVEN_RATIO_MIN * narrowest;
}

static struct fmt_pdf_word describe(const struct page *page,
                                    const struct word *word)
{
    struct fmt_pdf_word described = {.box = word->box, .is_number = true};
    bool has_bars = true;

    for (size_t i = word->begin; i < word->end; i++) {
        const uint32_t c = chars_of(page)[i];

        described.is_number &= assay_text_is_in(c, U"012356789.,");
        described.letters |= UINT64_C(1) << c % 61;
        has_bars &= assay_text_is_in(c, U"4fit\u4e00") || uc_is_punct(c);
        described.has_dash |= uc_is_property_dash(c) || c == '_' ||
                              uc_is_general_category(c, UC_SYMBOL);
        described.is_joined |=
            (c >= 0x600 && c < 0x1000) || (c >= 0xfb50 && c < 0xff00);
    }
    described.is_joined |= has_bars;
    return described;
}

static bool is_sideways(const struct word *words, size_t count)
{
    const struct fmt_pdf_box box = words[0].box;

    return count > 1 ? box.left == words[1].box.left &&
                           box.right == words[1].box.right
                     : words[0].end - words[0].begin > 3 &&
                           height_of(box) > 1.5F * (box.right - box.left);
}

/* Words are told apart in a line's text by its spaces, if it has just those
 * between them. */
static void list_words(const struct page *page, const struct word *words,
                       size_t count, struct fmt_pdf_line *line,
                       struct fmt_pdf_lines *lines)
{
    const struct assay_bytes text = assay_ascii_slice(
        assay_buffer_bytes(&lines->text), line->begin, lines->text.len);
    struct fmt_range piece = {0, assay_ascii_until(text, 0, " ")};
    bool is_reordered = fmt_pdf_has_rtl(system_array_items(&page->seen),
                                        page->seen.len / sizeof(uint32_t));
    size_t space_count = 0;

    for (size_t i = 0; i < count; i++) {
        space_count += words[i].is_spaced;
    }
    for (size_t pos = 0; pos < text.len; pos++) {
        space_count -= text.data[pos] == ' ';
    }
    is_reordered |= space_count != 0;
    line->words.begin = lines->words->len / sizeof(struct fmt_pdf_word);
    for (size_t i = 0; i < count; i++) {
        struct fmt_pdf_word word = describe(page, &words[i]);

        if (words[i].is_spaced) {
            piece = (struct fmt_range){
                piece.end + 1, assay_ascii_until(text, piece.end + 1, " ")};
        }
        word.page = line->page;
        word.in_line = is_reordered ? (struct fmt_range){0, text.len} : piece;
        word.is_sideways = is_sideways(words, count);
        if (has_alnum(page, &words[i])) {
            SYSTEM_ARRAY_ADD(lines->words, word);
        }
    }
    line->words.end = lines->words->len / sizeof(struct fmt_pdf_word);
}

static void add_line(struct page *page, struct word *words, size_t count,
                     struct fmt_pdf_lines *lines)
{
    static const uint32_t space = ' ';
    struct fmt_pdf_line line = {.begin = lines->text.len,
                                .box = words[0].box,
                                .page = lines->page_count};

    /* Programs draw the pieces of a right-to-left line in any order. */
    if (fmt_pdf_has_rtl(chars_of(page) + words[0].begin,
                        words[count - 1].end - words[0].begin)) {
        qsort(words, count, sizeof(*words), compare_words);
    } else if (!lines->keeps_order && goes_left(words, count)) {
        line.is_row = sort_cells(page, words, count);
    }
    const float usual = measure_gaps(page, words, count);
    mark_shifts(page, words, count);
    line.is_aligned = is_aligned(page, words - page->above_count, words, count);
    line.is_uneven = is_uneven(page, words, count);
    page->above_count = count;
    page->seen.len = 0;
    for (size_t i = 0; i < count; i++) {
        words[i].is_spaced = i > 0 && is_spaced(page, &words[i], usual);
        if (words[i].is_spaced) {
            SYSTEM_ARRAY_ADD(&page->seen, space);
            if (is_apart(&words[i])) {
                SYSTEM_ARRAY_ADD(&page->seen, space);
            }
        }
        assay_buffer_add(&page->seen,
                         (struct assay_bytes){
                             page->chars.data + words[i].begin * sizeof(space),
                             (words[i].end - words[i].begin) * sizeof(space)});
        widen(&line, &words[i]);
    }
    line.is_rtl = fmt_pdf_add_as_read(system_array_items(&page->seen),
                                      page->seen.len / sizeof(space),
                                      &page->habits, &lines->text);
    line.len = lines->text.len - line.begin;
    line.is_near_edge = line.box.bottom < MARGIN * page->height ||
                        line.box.top > (1 - MARGIN) * page->height;
    if (lines->words != NULL) {
        list_words(page, words, count, &line, lines);
    }
    if (line.len > 0) {
        SYSTEM_ARRAY_ADD(&lines->list, line);
    }
}

static void end_page(struct page *page, struct fmt_pdf_lines *lines)
{
    struct word *words = system_array_items(&page->words);
    const size_t count = page->words.len / sizeof(*words);

    if (page->glyphs.len > 0 &&
        !fmt_pdf_turn_ligatures(&page->glyphs, system_array_items(&page->chars),
                                page->chars.len / sizeof(uint32_t),
                                page->habits.has_marks_first)) {
        lines->text.has_failed = true;
    }
    for (size_t i = 0; i < count; i++) {
        fmt_pdf_habits_learn(&page->habits, chars_of(page) + words[i].begin,
                             words[i].end - words[i].begin);
    }
    for (size_t first = 0, end = 1; first < count; end++) {
        if (end == count || !share_line(words[end - 1].box, words[end].box)) {
            add_line(page, words + first, end - first, lines);
            first = end;
        }
    }
    page->chars.len = 0;
    page->words.len = 0;
    page->above_count = 0;
    page->habits.lean = 0;
}

struct fmt_pdf_box fmt_pdf_box_around(struct fmt_pdf_box a,
                                      struct fmt_pdf_box b)
{
    return (struct fmt_pdf_box){smaller(a.left, b.left), smaller(a.top, b.top),
                                larger(a.right, b.right),
                                larger(a.bottom, b.bottom)};
}

enum assay_err fmt_pdf_lines_read(struct assay_bytes listing,
                                  struct assay_bytes glyphs,
                                  struct fmt_pdf_lines *lines)
{
    struct page page = {.glyphs = glyphs};
    size_t pos = assay_ascii_until(listing, 0, "<");

    while (pos < listing.len) {
        const size_t end = assay_ascii_until(listing, pos, ">");
        const size_t next = assay_ascii_until(listing, end, "<");
        const struct assay_bytes tag = assay_ascii_slice(listing, pos, end);
        size_t at = 0;

        if (assay_ascii_has(tag, 0, "<page ")) {
            (void)next_number(tag, &at);
            page.height = next_number(tag, &at);
            lines->page_count++;
        } else if (assay_ascii_has(tag, 0, "<word ") && lines->page_count > 0) {
            add_word(&page, tag, assay_ascii_slice(listing, end + 1, next));
        } else if (assay_ascii_has(tag, 0, CHROMIUM)) {
            page.is_chromiums = true;
        } else if (assay_ascii_is(tag, "</page")) {
            end_page(&page, lines);
        }
        pos = next;
    }
    assay_buffer_clear_for(&page.chars, &lines->text);
    assay_buffer_clear_for(&page.words, &lines->text);
    assay_buffer_clear_for(&page.seen, &lines->text);
    assay_buffer_clear_for(&page.sorted, &lines->text);
    assay_buffer_clear_for(&page.gaps, &lines->text);
    return lines->list.has_failed ? ASSAY_E_NOMEM
                                  : assay_buffer_err(&lines->text);
}

void fmt_pdf_lines_clear(struct fmt_pdf_lines *lines)
{
    assay_buffer_clear(&lines->text);
    assay_buffer_clear(&lines->list);
}
