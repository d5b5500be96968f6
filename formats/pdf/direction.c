/* SPDX-License-Identifier: Apache-2.0 */
/*
 * In right-to-left text, "36 F-35" and "F-35 36" look the same. They are told
 * apart if the PDF draws them in reading order, as LibreOffice does. In
 * Chromium's PDFs, the number always comes out after the Latin word, and two
 * numbers such as "12 500" are read as one. A word with vowel signs can have a
 * space in it.
 *
 * A line that mixes directions and has no punctuation at either end can have
 * its parts in the wrong order. Its direction is guessed from its letters, and
 * then from those of the whole page.
 */
#include "direction.h"

#include <unictype.h>
#include <uninorm.h>

#define SOFT_HYPHEN 0xad
#define ALEF 0x627
#define LAM 0x644
#define HEH 0x647

/* A line, or a part of one. Outside it, every character is a space. */
struct run {
    uint32_t *chars;
    size_t count;
};

static uint32_t at(struct run run, size_t index)
{
    return index < run.count ? run.chars[index] : ' ';
}

static struct run part(struct run run, size_t begin, size_t end)
{
    return (struct run){run.chars + begin, end - begin};
}

static int class_of(uint32_t c)
{
    return c < 0x80 && uc_is_alpha(c) ? UC_BIDI_L : uc_bidi_class(c);
}

static bool is_rtl(uint32_t c)
{
    return c >= 0x590 &&
           (class_of(c) == UC_BIDI_R || class_of(c) == UC_BIDI_AL);
}

static bool is_ltr(uint32_t c)
{
    return class_of(c) == UC_BIDI_L;
}

static bool is_digit(uint32_t c)
{
    return class_of(c) == UC_BIDI_EN || class_of(c) == UC_BIDI_AN;
}

bool fmt_pdf_is_alef(uint32_t c)
{
    return c == ALEF || c == 0x622 || c == 0x623 || c == 0x625;
}

static bool is_in_word(uint32_t c)
{
    return uc_is_alpha(c) || fmt_pdf_is_rtl_mark(c);
}

static bool is_one_of(uint32_t c, const char *set)
{
    return c > 0 && c < 0x80 && strchr(set, (int)c) != NULL;
}

static void reverse(struct run run)
{
    for (size_t i = 0; i < run.count / 2; i++) {
        const uint32_t first = run.chars[i];

        run.chars[i] = run.chars[run.count - 1 - i];
        run.chars[run.count - 1 - i] = first;
    }
}

static int64_t lean_of(const uint32_t *chars, size_t count)
{
    int64_t lean = 0;

    for (size_t i = 0; i < count; i++) {
        lean += is_rtl(chars[i]) - is_ltr(chars[i]);
    }
    return lean;
}

/* The end of the Latin words that begin at an index, with their numbers and
 * the brackets that they have opened. */
static size_t latin_end(struct run line, size_t index)
{
    size_t end = index;
    size_t open_count = 0;

    for (; index < line.count && !is_rtl(line.chars[index]); index++) {
        const uint32_t c = line.chars[index];
        const bool closes =
            open_count > 0 && is_one_of(c, ")]") && end == index;
        const bool trails = end == index && (class_of(c) == UC_BIDI_NSM ||
                                             class_of(c) == UC_BIDI_ET);

        if (is_digit(c) && at(line, index - 1) == ' ' &&
            at(line, index - 2) == ' ') {
            break;
        }
        open_count += is_one_of(c, "([");
        open_count -= closes;
        if (is_ltr(c) || class_of(c) == UC_BIDI_EN || closes || trails) {
            end = index + 1;
        }
    }
    return end;
}

/* After Arabic letters, hyphens and signs such as % are no part of a number;
 * after Hebrew ones they are. */
static size_t number_end(struct run line, size_t index, bool is_arabic)
{
    for (;; index++) {
        const int class = class_of(at(line, index));
        const bool joins = (class == UC_BIDI_CS && at(line, index) != ' ') ||
                           (class == UC_BIDI_ES && !is_arabic);

        if (!is_digit(at(line, index)) &&
            !(class == UC_BIDI_ET && !is_arabic) &&
            !(joins && is_digit(at(line, index + 1)) &&
              is_digit(at(line, index - 1)))) {
            return index;
        }
    }
}

static size_t count_digits(struct run line, size_t index)
{
    size_t count = 0;

    while (uc_decimal_value(at(line, index + count)) >= 0) {
        count++;
    }
    return count;
}

/* Where the last group of a number such as "1 250 000" begins, or else index.
 * No-break spaces keep the groups in this order. Plain spaces, which look the
 * same, make it "000 250 1". */
static size_t last_group(struct run line, size_t index)
{
    const size_t head = index + (class_of(at(line, index)) == UC_BIDI_ET);
    const size_t head_count = count_digits(line, head);
    size_t last = index;
    size_t end = head + head_count;

    if (head_count == 0 || head_count > 3 ||
        uc_decimal_value(at(line, head)) == 0 ||
        (head_count == 3 && at(line, head - 1) == ' ' &&
         is_digit(at(line, head - 2)))) {
        return index;
    }
    for (; at(line, end) == ' ' && count_digits(line, end + 1) == 3; end += 4) {
        last = end + 1;
    }
    const size_t rest_count =
        at(line, end) == ' ' ? count_digits(line, end + 1) : 0;
    return head_count == 3 && rest_count > 0 && rest_count < 3 ? index : last;
}

/* Some programs name a bracket by its meaning, and others by its shape. So the
 * spaces around it decide. Its left side is the one that is read later. */
static void face_bracket(struct run line, size_t index)
{
    static const uint32_t pairs[][2] = {{'(', ')'}, {'[', ']'}, {0xab, 0xbb}};
    const bool ends = at(line, index - 1) == ' ' ||
                      is_one_of(at(line, index - 1), ".,:;") ||
                      at(line, index - 1) == 0x60c;
    const bool begins = at(line, index + 1) == ' ';

    for (size_t i = 0; i < 3 && ends != begins; i++) {
        if (line.chars[index] == pairs[i][0] ||
            line.chars[index] == pairs[i][1]) {
            line.chars[index] = pairs[i][ends];
        }
    }
}

/* The end of what keeps its order within right-to-left text. */
static size_t piece_end(struct run line, size_t index, bool is_arabic,
                        const struct fmt_pdf_habits *habits)
{
    size_t end = number_end(line, last_group(line, index), is_arabic);

    if (is_ltr(at(line, end))) {
        return latin_end(line, end);
    }
    if (end > index) {
        return end;
    }
    face_bracket(line, index);
    end++;
    while (!habits->has_marks_first && fmt_pdf_is_rtl_mark(at(line, end))) {
        end++;
    }
    return end;
}

/* A ligature is one glyph, whose letters a PDF lists in reading order, so they
 * come out reversed. Of those that ligatures.c has missed, this mends what
 * can't be Arabic as it stands. */
static void mend_ligatures(struct run line, const struct fmt_pdf_habits *habits)
{
    for (size_t i = 0; i < line.count; i++) {
        const uint32_t before = at(line, i - 1);
        const uint32_t c = line.chars[i];
        const bool is_alone =
            !is_in_word(before) && !is_in_word(at(line, i + 2));

        if (before == ALEF && c == HEH && at(line, i + 1) == LAM &&
            at(line, i + 2) == LAM && !is_rtl(at(line, i + 3))) {
            reverse(part(line, i, i + 3));
        } else if (habits->swaps_lam_alef && fmt_pdf_is_alef(c) &&
                   at(line, i + 1) == LAM &&
                   (fmt_pdf_is_alef(before) || (before == LAM && c != ALEF) ||
                    (is_alone && c == ALEF))) {
            reverse(part(line, i, i + 2));
            i++;
        }
    }
}

static void read_rtl(struct run line, const struct fmt_pdf_habits *habits)
{
    bool is_arabic = false;

    for (size_t i = 0; i < line.count; i++) {
        is_arabic |= class_of(line.chars[i]) == UC_BIDI_AL;
    }
    for (size_t i = 0, end = 0; i < line.count; i = end) {
        end = piece_end(line, i, is_arabic, habits);
        reverse(part(line, i, end));
    }
    reverse(line);
    mend_ligatures(line, habits);
}

/* Turns only the right-to-left phrases of a line. */
static void read_ltr(struct run line, const struct fmt_pdf_habits *habits)
{
    for (size_t i = 0; i < line.count; i++) {
        size_t end = i;

        for (size_t next = i; is_rtl(line.chars[i]) && next < line.count &&
                              !is_ltr(line.chars[next]);
             next++) {
            if (is_rtl(line.chars[next]) ||
                fmt_pdf_is_rtl_mark(line.chars[next])) {
                end = next + 1;
            }
        }
        if (end > i) {
            read_rtl(part(line, i, end), habits);
            i = end - 1;
        }
    }
}

/* Whether the first or the last letter of a line is a right-to-left one. */
static bool has_rtl_end(struct run line)
{
    uint32_t first = 0;
    uint32_t last = 0;

    for (size_t i = 0; i < line.count; i++) {
        if (is_rtl(line.chars[i]) || is_ltr(line.chars[i])) {
            last = line.chars[i];
            first = first == 0 ? last : first;
        }
    }
    return is_rtl(first) || is_rtl(last);
}

static bool has_stop_at_right(struct run line)
{
    size_t index = line.count - 1;

    while (uc_is_property_quotation_mark(at(line, index))) {
        index--;
    }
    return is_one_of(at(line, index), ".,:;!?") && at(line, index - 1) != ' ' &&
           at(line, index - 1) != '.';
}

/* A full stop shows where a line ends: at the left in an Arabic paragraph, even
 * after Latin words. Without one, the letters decide, and then the page. */
static bool reads_from_right(struct run line,
                             const struct fmt_pdf_habits *habits)
{
    if (habits->lean > 0 && is_one_of(at(line, 0), ".,:!")) {
        return true;
    }
    if (!fmt_pdf_has_rtl(line.chars, line.count)) {
        return false;
    }
    if (lean_of(line.chars, line.count) > 0) {
        return !is_ltr(at(line, 0)) || !has_stop_at_right(line);
    }
    return habits->lean > 0 && has_rtl_end(line) && !has_stop_at_right(line);
}

/* Ligatures and the joined forms of Arabic become the letters that people type.
 */
static void add_plain(struct assay_buffer *text, uint32_t c)
{
    ucs4_t parts[UC_DECOMPOSITION_MAX_LENGTH];
    int tag = 0;
    const int count = c >= 0xfb00 && c <= 0xfefc && (c < 0xfdfa || c >= 0xfe80)
                          ? uc_decomposition(c, &tag, parts)
                          : 0;

    for (int i = 0; i < count; i++) {
        assay_buffer_add_char(text, parts[i]);
    }
    if (count <= 0) {
        assay_buffer_add_char(text, c);
    }
}

void fmt_pdf_habits_learn(struct fmt_pdf_habits *habits, const uint32_t *word,
                          size_t count)
{
    habits->lean += lean_of(word, count);
    for (size_t i = 2; i < count; i++) {
        habits->swaps_lam_alef |= word[i - 2] == LAM &&
                                  fmt_pdf_is_alef(word[i - 1]) &&
                                  fmt_pdf_is_alef(word[i]);
    }
}

bool fmt_pdf_has_rtl(const uint32_t *chars, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (is_rtl(chars[i])) {
            return true;
        }
    }
    return false;
}

bool fmt_pdf_is_rtl_mark(uint32_t code_point)
{
    return code_point >= 0x591 && code_point <= 0x6ed &&
           uc_is_general_category(code_point, UC_NON_SPACING_MARK);
}

bool fmt_pdf_add_as_read(uint32_t *seen, size_t count,
                         const struct fmt_pdf_habits *habits,
                         struct assay_buffer *text)
{
    const struct run line = {seen, count};
    const size_t begin = text->len;
    const bool is_from_right = reads_from_right(line, habits);

    if (is_from_right) {
        read_rtl(line, habits);
    } else {
        read_ltr(line, habits);
    }
    for (size_t i = 0; i < count; i++) {
        if (seen[i] == ' ' || (seen[i] == SOFT_HYPHEN && i + 1 < count &&
                               at(line, i - 1) != ' ')) {
            continue;
        }
        if (text->len > begin && at(line, i - 1) == ' ') {
            assay_buffer_add_byte(text, ' ');
        }
        add_plain(text, seen[i]);
    }
    return is_from_right;
}
