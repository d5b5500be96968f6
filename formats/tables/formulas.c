/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A link to a passage with ",-" in its "#:~:text=" opens the right page once it
 * is guarded, but may not mark the passage. Files of refused rows have the same
 * guards.
 *
 * In an address, ",-" becomes ",%2d", and ",+" becomes "%2c+". An import
 * removes these escapes only if the file still has its column assay-record. A
 * text also gets the invisible guard after a quotation mark at the start of its
 * cell.
 */
#include "formulas.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

#define GUARD "\xe2\x81\xa0\xe2\x80\x8b"
#define GUARD_LEN (sizeof(GUARD) - 1)
#define SIGNS "=+-@"
#define BREAKS ",;|\t\r\n"

enum spelling { PLAIN, GUARDED, OWN_ESCAPE, SPELLING_COUNT };

/* An escaped minus is the same to every server. The other signs have a meaning
 * that an escape would take away, so their separator is escaped instead. */
static const char *const pairs[][SPELLING_COUNT] = {
    {",-", ",%2d", ",%2D"}, {";-", ";%2d", ";%2D"}, {"|-", "|%2d", "|%2D"},
    {",+", "%2c+", "%2C+"}, {";+", "%3b+", "%3B+"}, {"|+", "%7c+", "%7C+"},
    {",=", "%2c=", "%2C="}, {";=", "%3b=", "%3B="}, {"|=", "%7c=", "%7C="},
    {",@", "%2c@", "%2C@"}, {";@", "%3b@", "%3B@"}, {"|@", "%7c@", "%7C@"},
};

/* The spellings of the pair that stands at pos in this one; or NULL. */
static const char *const *pair_at(struct assay_bytes cell, size_t pos,
                                  enum spelling spelling)
{
    for (size_t i = 0; i < sizeof(pairs) / sizeof(pairs[0]); i++) {
        const char *pair = pairs[i][spelling];

        if (cell.data[pos] == (uint8_t)pair[0] &&
            assay_bytes_equal(assay_ascii_slice(cell, pos, pos + strlen(pair)),
                              assay_bytes_of(pair))) {
            return pairs[i];
        }
    }
    return NULL;
}

static bool is_in_address(struct assay_bytes cell, size_t pos, bool was_inside)
{
    const uint8_t byte = cell.data[pos];

    return was_inside
               ? byte > ' ' && byte != '"'
               : assay_ascii_lower(byte) == 'h' && store_url_begins(cell, pos);
}

/* Adds the cell with the pairs in its addresses in another spelling. */
static void respell(struct assay_bytes cell, enum spelling from,
                    enum spelling to, struct assay_buffer *out)
{
    bool is_inside = false;
    size_t done = 0;

    for (size_t pos = 0; pos < cell.len; pos++) {
        is_inside = is_in_address(cell, pos, is_inside);
        const char *const *pair = is_inside ? pair_at(cell, pos, from) : NULL;

        if (pair != NULL) {
            assay_buffer_add(out, assay_ascii_slice(cell, done, pos));
            assay_buffer_add(out, assay_bytes_of(pair[to]));
            done = pos + strlen(pair[from]);
        }
    }
    assay_buffer_add(out, assay_ascii_slice(cell, done, cell.len));
}

static bool begins_as_formula(struct assay_bytes cell)
{
    size_t pos = 0;

    while (assay_ascii_at(cell, pos) == '\'' ||
           assay_ascii_is_space(assay_ascii_at(cell, pos))) {
        pos++;
    }
    return fmt_chars_is_one_of(assay_ascii_at(cell, pos), SIGNS);
}

/* Spreadsheets may drop spaces and quotation marks. A guard that is part of the
 * text gets another, so that it is there again after the import. */
static bool has_formula_at(struct assay_bytes cell, size_t pos)
{
    for (;;) {
        if (fmt_chars_is_one_of(assay_ascii_at(cell, pos), " \"")) {
            pos++;
        } else if (assay_ascii_has(cell, pos, GUARD)) {
            pos += GUARD_LEN;
        } else {
            return fmt_chars_is_one_of(assay_ascii_at(cell, pos), SIGNS);
        }
    }
}

/* Where the next cell would begin, under any separator. */
static size_t next_piece(struct assay_bytes cell, size_t pos)
{
    const size_t end = assay_ascii_until(cell, pos, BREAKS);

    return end < cell.len ? end + 1 : cell.len;
}

static void guard_pieces(struct assay_bytes cell, struct assay_buffer *out)
{
    const bool has_apostrophe = begins_as_formula(cell);

    if (has_apostrophe) {
        assay_buffer_add_byte(out, '\'');
    }
    for (size_t pos = 0; pos < cell.len;) {
        const size_t end = next_piece(cell, pos);

        if ((pos > 0 || !has_apostrophe) && has_formula_at(cell, pos)) {
            assay_buffer_add(out, assay_bytes_of(GUARD));
        }
        assay_buffer_add(out, assay_ascii_slice(cell, pos, end));
        pos = end;
    }
}

void fmt_formulas_guard(struct assay_bytes cell, struct assay_buffer *out)
{
    struct assay_buffer escaped = {0};
    struct assay_buffer own = {0};

    respell(cell, GUARDED, OWN_ESCAPE, &own);
    respell(assay_buffer_bytes(&own), PLAIN, GUARDED, &escaped);
    guard_pieces(assay_buffer_bytes(&escaped), out);
    assay_buffer_clear_for(&own, out);
    assay_buffer_clear_for(&escaped, out);
}

struct assay_bytes fmt_formulas_unguard(struct assay_bytes cell,
                                        struct assay_buffer *scratch)
{
    if (cell.len > 0 && memchr(cell.data, GUARD[0], cell.len) != NULL) {
        scratch->len = 0;
        for (size_t pos = 0; pos < cell.len;) {
            const size_t end = next_piece(cell, pos);

            if (assay_ascii_has(cell, pos, GUARD) &&
                has_formula_at(cell, pos)) {
                pos += GUARD_LEN;
            }
            assay_buffer_add(scratch, assay_ascii_slice(cell, pos, end));
            pos = end;
        }
        cell = assay_buffer_bytes(scratch);
    }
    return assay_ascii_at(cell, 0) == '\'' && begins_as_formula(cell)
               ? assay_ascii_slice(cell, 1, cell.len)
               : cell;
}

struct assay_bytes fmt_formulas_restore_addresses(struct assay_bytes cell,
                                                  struct assay_buffer *scratch)
{
    scratch->len = 0;
    respell(cell, GUARDED, PLAIN, scratch);
    return assay_buffer_bytes(scratch);
}
