/* SPDX-License-Identifier: Apache-2.0 */
#include "markup.h"

#include "../text.h"
#include "ascii.h"

static bool is_gap(int byte)
{
    return byte == ' ' || byte == '\n' || byte == '\f';
}

/* -1 for other characters. */
static int value_of_digit(uint32_t code_point)
{
    static const uint32_t zeros[] = {'0', 0x660, 0x6f0, 0x966, 0xff10};

    for (size_t i = 0; i < sizeof(zeros) / sizeof(zeros[0]); i++) {
        if (code_point >= zeros[i] && code_point <= zeros[i] + 9) {
            return (int)(code_point - zeros[i]);
        }
    }
    return -1;
}

bool assay_markup_is_digit(uint32_t code_point)
{
    return value_of_digit(code_point) >= 0;
}

/* NULL for a character that stays as it is. */
static const char *shifted(uint32_t code_point, unsigned marks)
{
    static const char *const raised[] = {"⁰", "¹", "²", "³", "⁴", "⁵",
                                         "⁶", "⁷", "⁸", "⁹", "⁺", "⁻"};
    static const char *const lowered[] = {"₀", "₁", "₂", "₃", "₄", "₅",
                                          "₆", "₇", "₈", "₉", "₊", "₋"};
    int index = value_of_digit(code_point);

    if (code_point == '+') {
        index = 10;
    } else if (assay_text_is_in(code_point, U"-\u2013\u2212")) {
        index = 11;
    }
    if (index < 0 || (marks & (ASSAY_MARK_RAISED | ASSAY_MARK_LOWERED)) == 0) {
        return NULL;
    }
    return (marks & ASSAY_MARK_RAISED) != 0 ? raised[index] : lowered[index];
}

/* Each of these scripts has its dandas and digits at the same place. */
static bool is_of_indic_word(uint32_t code_point)
{
    const uint32_t place = code_point & 0x7f;

    return code_point >= 0x900 && code_point <= 0xdff &&
           (place < 0x64 || place > 0x6f) &&
           !assay_text_is_in(code_point, U"\u0970\u09f2\u09f3\u09fd\u0a76\u0af0"
                                         U"\u0af1\u0bf9\u0c77\u0c84\u0df4");
}

static void write_signs(unsigned marks, struct assay_buffer *out)
{
    if ((marks & ASSAY_MARK_SEAM) != 0) {
        assay_buffer_add_byte(out, ' ');
    }
    if ((marks & ASSAY_MARK_BAR) != 0) {
        assay_buffer_add_byte(out, '/');
    }
    if ((marks & ASSAY_MARK_ROOT) != 0) {
        assay_buffer_add(out, assay_bytes_of("√"));
    }
}

/* A note's number in brackets joins nothing, so it needs no height. */
static bool is_in_brackets(bool was_in_brackets, uint32_t code_point)
{
    return code_point == '[' || (was_in_brackets && code_point != ']');
}

/* A stroke would break up an Indic word. */
void assay_markup_write_run(struct assay_bytes text, struct assay_run run,
                            size_t end, struct assay_buffer *out)
{
    bool is_note = false;

    write_signs(run.marks, out);
    for (size_t pos = run.begin; pos < end && run.marks != ASSAY_MARK_AID;) {
        const size_t begin = pos;
        const uint32_t code_point = assay_text_next(text, &pos);

        is_note = is_in_brackets(is_note, code_point);
        const unsigned height = is_note ? 0 : run.marks;
        const char *other = shifted(code_point, height);
        size_t next = pos;
        const bool is_inside_word =
            is_of_indic_word(code_point) && pos < run.end &&
            is_of_indic_word(assay_text_next(text, &next));

        assay_buffer_add(out, other != NULL
                                  ? assay_bytes_of(other)
                                  : assay_ascii_slice(text, begin, pos));
        if ((run.marks & ASSAY_MARK_STRUCK) != 0 && !is_gap(text.data[begin]) &&
            !is_inside_word) {
            assay_buffer_add(out, assay_bytes_of(ASSAY_STROKE));
        }
    }
}

static bool keeps_height(struct assay_bytes text, struct assay_run run)
{
    bool is_note = false;

    for (size_t pos = run.begin; pos < run.end;) {
        const uint32_t code_point = assay_text_next(text, &pos);

        is_note = is_in_brackets(is_note, code_point);
        if (!is_note && assay_markup_is_digit(code_point)) {
            return true;
        }
    }
    return false;
}

/* The run as it is rewritten; without marks if it stays. A reading aid takes
 * along a gap that would be left over. */
static struct assay_run settle(struct assay_bytes text, struct assay_run run)
{
    if (run.marks != ASSAY_MARK_AID) {
        if (!keeps_height(text, run)) {
            run.marks &= ASSAY_MARK_STRUCK | ASSAY_MARK_SIGNS;
        }
        return run;
    }
    const bool is_first = run.begin == 0;
    const bool has_gap_before = !is_first && is_gap(text.data[run.begin - 1]);
    const int after = assay_ascii_at(text, run.end);

    if ((is_first && is_gap(after)) || (has_gap_before && after == ' ')) {
        run.end++;
    } else if (has_gap_before && (run.end == text.len || is_gap(after))) {
        run.begin--;
    }
    return run;
}

void assay_markup_make(struct assay_lines *lines, struct assay_markup *markup)
{
    const struct assay_bytes text = assay_buffer_bytes(&lines->text);
    struct assay_buffer *out = &markup->text;
    struct assay_markup_change change;
    size_t done = 0;

    for (size_t at = 0; !lines->text.has_failed && at < lines->runs->len;
         at += sizeof(change.run)) {
        memcpy(&change.run, lines->runs->data + at, sizeof(change.run));
        change.run = settle(text, change.run);
        if (change.run.marks == 0) {
            continue;
        }
        assay_buffer_add(out, assay_ascii_slice(text, done, change.run.begin));
        change.marked_begin = out->len;
        assay_markup_write_run(text, change.run, change.run.end, out);
        change.marked_end = out->len;
        done = change.run.end;
        assay_buffer_add(
            &markup->changes,
            (struct assay_bytes){(const uint8_t *)&change, sizeof(change)});
    }
    if (done > 0) {
        assay_buffer_add(out, assay_ascii_slice(text, done, text.len));
    }
    lines->text.has_failed |= lines->runs->has_failed || out->has_failed ||
                              markup->changes.has_failed;
}

void assay_markup_clear(struct assay_markup *markup)
{
    assay_buffer_clear(&markup->text);
    assay_buffer_clear(&markup->changes);
}

void assay_markup_move(struct assay_lines *read, struct assay_lines *lines)
{
    struct assay_markup markup = {.text.len = 0};

    assay_markup_make(read, &markup);
    const struct assay_bytes text =
        assay_buffer_bytes(markup.changes.len > 0 ? &markup.text : &read->text);

    if (text.len > 0) {
        if (lines->gap != 0 && lines->text.len > 0) {
            assay_buffer_add_byte(&lines->text, lines->gap);
        }
        assay_buffer_add(&lines->text, text);
        lines->gap = read->gap;
    }
    assay_markup_clear(&markup);
    assay_buffer_clear(read->runs);
    assay_buffer_clear_for(&read->text, &lines->text);
}

/* The last change that begins before a position; false if there is none. */
static bool find_before(const struct assay_markup *markup, size_t pos,
                        struct assay_markup_change *change_out)
{
    struct assay_markup_change change;
    size_t low = 0;
    size_t high = markup->changes.len / sizeof(change);

    while (low < high) {
        const size_t middle = low + (high - low) / 2;

        memcpy(&change, markup->changes.data + middle * sizeof(change),
               sizeof(change));
        if (change.run.begin < pos) {
            *change_out = change;
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low > 0;
}

size_t assay_markup_position(const struct assay_markup *markup,
                             struct assay_bytes text, size_t pos)
{
    struct assay_markup_change change = {.marked_end = 0};
    struct assay_buffer part = {0};

    if (!find_before(markup, pos, &change) || pos >= change.run.end) {
        return change.marked_end + pos - change.run.end;
    }
    assay_markup_write_run(text, change.run, pos, &part);
    const size_t position =
        part.has_failed ? change.marked_end : change.marked_begin + part.len;

    assay_buffer_clear(&part);
    return position;
}

bool assay_markup_has_stroke(struct assay_bytes text)
{
    return assay_ascii_find(text, 0, ASSAY_STROKE) < text.len;
}
