/* SPDX-License-Identifier: Apache-2.0 */
/* wcwidth is of the X/Open System Interfaces; POSIX names the macro so. */
/* NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming) */
#define _XOPEN_SOURCE 700

#include "cells.h"

#include "spelling.h"

#include "protocol/text.h"
#include "store/url/split.h"

#include <inttypes.h>
#include <stdio.h>
#include <unictype.h>
#include <unigbrk.h>
#include <wchar.h>
#include <wctype.h>

#define REPLACEMENT 0xfffd
#define ASCII_END 0x80
#define JOINER 0x200d
#define EMOJI_SELECTOR 0xfe0f

/* Columns of one cell: the longest emoji, where a terminal draws its parts one
 * by one. Less than the narrowest line. */
#define CLUSTER_WIDTH_MAX 12

/* What we write ourselves to say how things are: the marks, and the lines of
 * the tree (box drawing). */
static bool is_our_mark(uint32_t code_point)
{
    return code_point == 0x2713 || code_point == 0x2717 ||
           code_point == 0x25cb || code_point == 0xb7 ||
           (code_point >= 0x2500 && code_point <= 0x257f);
}

/* Puts what is inside between angle quotes. */
static void set_text(const struct cli_cells *cells, const char *inside,
                     struct cli_cell *cell)
{
    const char *open = cells->is_utf8 ? "\u2039" : "<";
    const char *close = cells->is_utf8 ? "\u203a" : ">";
    int len = snprintf(cell->bytes, sizeof(cell->bytes), "%s%s%s", open, inside,
                       close);

    cell->kind = CLI_CELL_CHAR;
    cell->len = len < 0 ? 0 : (size_t)len;
    cell->width = strlen(inside) + 2;
}

static void set_escape(const struct cli_cells *cells, uint32_t code_point,
                       size_t len, struct cli_cell *cell)
{
    char inside[CLI_CELL_MAX / 2];
    bool is_byte = code_point == REPLACEMENT && len == 1;
    uint32_t byte = cells->text.data[cells->pos - 1];

    if (is_byte) {
        (void)snprintf(inside, sizeof(inside), "0x%02" PRIX32, byte);
    } else {
        (void)snprintf(inside, sizeof(inside), "U+%04" PRIX32, code_point);
    }
    set_text(cells, inside, cell);
}

static void set_cut(struct cli_cells *cells, struct cli_cell *cell)
{
    char inside[CLI_CELL_MAX - 16];

    (void)snprintf(inside, sizeof(inside), "+%zu combining marks",
                   cells->cut_count);
    set_text(cells, inside, cell);
    cell->is_url = false;
    cells->cut_count = 0;
    cells->has_base = false;
}

static void set_raw(const struct cli_cells *cells, size_t start, int width,
                    struct cli_cell *cell)
{
    cell->len = cells->pos - start;
    memcpy(cell->bytes, cells->text.data + start, cell->len);
    cell->width = (size_t)width;
    cell->kind = CLI_CELL_CHAR;
    if (width == 0) {
        cell->kind = CLI_CELL_MARK;
    } else if (width > 1) {
        cell->kind = CLI_CELL_WIDE;
    }
}

/* Columns of a code point that may be shown as it is; -1 for others. */
static int width_of(const struct cli_cells *cells, size_t start,
                    uint32_t code_point)
{
    if (code_point < ASCII_END) {
        return code_point >= 0x20 && code_point != 0x7f ? 1 : -1;
    }
    bool can_mislead = assay_text_is_hidden(code_point) ||
                       (cells->form != CLI_TEXT && is_our_mark(code_point));
    if (!cells->is_utf8 ||
        (can_mislead && !cli_spelling_needs(cells->text, start))) {
        return -1;
    }
    return wcwidth((wchar_t)code_point);
}

static bool set_blank(struct cli_cells *cells, uint32_t code_point,
                      struct cli_cell *cell)
{
    if (code_point != ' ' && code_point != '\t' && code_point != '\n') {
        return false;
    }
    cell->kind = code_point == '\n' && cells->form != CLI_LINE ? CLI_CELL_BREAK
                                                               : CLI_CELL_SPACE;
    cell->bytes[0] = ' ';
    cell->len = 1;
    cell->width = 1;
    cell->is_url = false;
    cells->has_base = false;
    cells->is_in_url = false;
    return true;
}

/* Whether a character that is no blank is of a web address. Those go over the
 * end of a terminal's line, so what could look there like a line of ours ends
 * them: beyond ASCII only letters and digits go on. */
static bool is_of_url(const struct cli_cells *cells, size_t start,
                      uint32_t code_point)
{
    if (!cells->is_in_url) {
        return store_url_begins(cells->text, start);
    }
    return code_point < ASCII_END || iswalnum((wint_t)code_point) != 0;
}

/* The cell of one code point. */
static bool next_single(struct cli_cells *cells, struct cli_cell *cell_out)
{
    while (cells->pos < cells->text.len) {
        size_t start = cells->pos;
        uint32_t code_point = assay_text_next(cells->text, &cells->pos);
        size_t len = cells->pos - start;
        bool is_byte = code_point == REPLACEMENT && len == 1;
        int width = is_byte ? -1 : width_of(cells, start, code_point);

        if (width == 0 && cells->has_base) {
            /* Spelling has a limit of its own for joiners and tags. */
            cells->mark_count += assay_text_is_hidden(code_point) ? 0U : 1U;
            if (cells->mark_count <= CLI_MARKS_MAX) {
                set_raw(cells, start, width, cell_out);
                cell_out->is_url = cells->is_in_url;
                return true;
            }
            cells->cut_count++;
            continue;
        }
        if (cells->cut_count > 0) {
            cells->pos = start;
            break;
        }
        if (set_blank(cells, code_point, cell_out)) {
            return true;
        }
        cells->mark_count = 0;
        cells->has_base = width > 0;
        cells->is_in_url = is_of_url(cells, start, code_point);
        if (width > 0) {
            set_raw(cells, start, width, cell_out);
        } else {
            set_escape(cells, code_point, len, cell_out);
        }
        cell_out->is_url = cells->is_in_url;
        return true;
    }
    if (cells->cut_count > 0) {
        set_cut(cells, cell_out);
        return true;
    }
    return false;
}

static uint32_t first_of(const struct cli_cell *cell)
{
    size_t pos = 0;

    return assay_text_next(
        (struct assay_bytes){(const uint8_t *)cell->bytes, cell->len}, &pos);
}

/* Whether readers see next as part of the cell, which ends in last: the
 * grapheme clusters of UAX #29, and the conjuncts that a virama makes. */
static bool continues(const struct cli_cell *cell, uint32_t last, uint32_t next)
{
    if (uc_is_property_regional_indicator(next)) {
        return uc_is_property_regional_indicator(last) && cell->width == 1;
    }
    return last == JOINER || uc_combining_class(last) == UC_CCC_VR ||
           !uc_is_grapheme_break(last, next);
}

/* Adds the next code point to the cell if it belongs there. */
static bool extend(struct cli_cells *cells, struct cli_cell *cell,
                   uint32_t *last)
{
    struct cli_cells ahead = *cells;
    struct cli_cell next;

    if (!next_single(&ahead, &next) || !ahead.has_base ||
        next.is_url != cell->is_url ||
        cell->len + next.len > sizeof(cell->bytes) ||
        cell->width + next.width > CLUSTER_WIDTH_MAX ||
        !continues(cell, *last, first_of(&next))) {
        return false;
    }
    if (first_of(&next) == EMOJI_SELECTOR && cell->width == 1 &&
        uc_is_property_emoji(*last)) {
        cell->width++;
    }
    memcpy(cell->bytes + cell->len, next.bytes, next.len);
    cell->len += next.len;
    cell->width += next.width;
    *last = first_of(&next);
    *cells = ahead;
    return true;
}

static bool may_extend(const struct cli_cells *cells)
{
    return cells->has_base && cells->pos < cells->text.len &&
           cells->text.data[cells->pos] >= ASCII_END;
}

bool cli_cells_next(struct cli_cells *cells, struct cli_cell *cell_out)
{
    if (!next_single(cells, cell_out)) {
        return false;
    }
    if (may_extend(cells)) {
        uint32_t last = first_of(cell_out);

        while (extend(cells, cell_out, &last) && may_extend(cells)) {
        }
    }
    return true;
}

void cli_charset_open(struct cli_charset *charset)
{
    charset->before = (locale_t)0;
    charset->mine = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0);
    if (charset->mine != (locale_t)0) {
        charset->before = uselocale(charset->mine);
    }
}

void cli_charset_close(struct cli_charset *charset)
{
    if (charset->mine != (locale_t)0) {
        (void)uselocale(charset->before);
        freelocale(charset->mine);
        charset->mine = (locale_t)0;
    }
}
