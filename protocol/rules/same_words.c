/* SPDX-License-Identifier: Apache-2.0 */
#include "same_words.h"

#include "../text.h"

/* Reads a text in the form in which it is compared. */
struct reader {
    struct assay_bytes text;
    size_t pos;
    uint32_t last; /* What was read before. */
};

static bool is_space(uint32_t c)
{
    return assay_text_is_in(
        c, U"\t\n \u00a0\u1680\u2000\u2001\u2002\u2003\u2004\u2005"
           U"\u2006\u2007\u2008\u2009\u200a\u202f\u205f\u3000");
}

static bool is_full_stop(uint32_t c)
{
    return assay_text_is_in(c, U".\u06d4\u0964\u3002");
}

/* Without white space at its ends, and without a final full stop. The last of
 * several is part of an ellipsis. */
static struct reader reader_of(struct assay_bytes text)
{
    struct reader reader = {.text = {text.data, 0}};
    size_t end_before = 0;
    uint32_t last = 0;
    bool ends_with_stop = false;

    for (size_t pos = 0; pos < text.len;) {
        const uint32_t c = assay_text_next(text, &pos);

        if (!is_space(c)) {
            ends_with_stop = is_full_stop(c) && !is_full_stop(last);
            end_before = reader.text.len;
            reader.text.len = pos;
            last = c;
        } else if (reader.text.len == 0) {
            reader.pos = pos;
        }
    }
    reader.text.len = ends_with_stop ? end_before : reader.text.len;
    return reader;
}

/* Behind a number, a single and a double mark may be feet and inches. Single
 * angle marks may compare two numbers, so they stay as they are. */
static uint32_t plain_form(uint32_t c, uint32_t last)
{
    if (assay_text_is_in(c, U"'\u2018\u2019\u201a\u201b\u300e\u300f")) {
        return assay_text_is_in(last, U"0123456789\u00bc\u00bd\u00be") ? '\''
                                                                       : '"';
    }
    if (assay_text_is_in(c,
                         U"\u00ab\u00bb\u201c\u201d\u201e\u201f\u300c\u300d")) {
        return '"';
    }
    return is_space(c) ? ' ' : c;
}

/* 0 at the end. */
static uint32_t next(struct reader *reader)
{
    while (reader->pos < reader->text.len) {
        const uint32_t c = plain_form(
            assay_text_next(reader->text, &reader->pos), reader->last);

        if (c != ' ' || reader->last != ' ') {
            reader->last = c;
            return c;
        }
    }
    return 0;
}

/* RECORDS 9.6: "Two texts have the same words if they are equal after these
 * steps" */
bool assay_same_words(struct assay_bytes a, struct assay_bytes b)
{
    if (assay_bytes_equal(a, b)) {
        return a.len > 0;
    }
    struct reader first = reader_of(a);
    struct reader second = reader_of(b);
    uint32_t c = 0;

    do {
        c = next(&first);
        if (c != next(&second)) {
            return false;
        }
    } while (c != 0);
    return a.len > 0 && b.len > 0;
}
