/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The time and memory needed to find a quote grow in proportion to the text.
 */
#include "matches.h"

#include "cut.h"
#include "protocol/reading/ascii.h"
#include "protocol/utf8.h"

#include <stdlib.h>

#define WORD_LEN_MAX 24

enum { SPACE_BEFORE = 1, SPACE_AFTER = 2 };

/* Prefix, quote and suffix, folded and joined. */
struct needle {
    struct assay_buffer text;
    struct fmt_range exact;
    const struct fmt_folded *haystack;
};

static void add_folded(struct needle *needle, struct assay_bytes text)
{
    struct assay_buffer *out = &needle->text;
    struct fmt_folded folded = {
        .is_hyphenated = needle->haystack->is_hyphenated,
        .is_lenient = needle->haystack->is_lenient,
        .drops_heights = needle->haystack->drops_heights};

    fmt_fold(&folded, text);
    assay_buffer_add(out, assay_buffer_bytes(&folded.text));
    assay_buffer_clear_for(&folded.text, out);
    fmt_folded_clear(&folded);
}

/* False if there is no quote, or nothing on the other side of a space. */
static bool join(struct needle *needle, const struct assay_place *typed,
                 unsigned spaces)
{
    struct assay_buffer *text = &needle->text;

    text->len = 0;
    add_folded(needle, typed->prefix);
    assay_buffer_add(text,
                     assay_bytes_of((spaces & SPACE_BEFORE) != 0 ? " " : ""));
    needle->exact.begin = text->len;
    add_folded(needle, typed->exact);
    needle->exact.end = text->len;
    assay_buffer_add(text,
                     assay_bytes_of((spaces & SPACE_AFTER) != 0 ? " " : ""));
    add_folded(needle, typed->suffix);
    return needle->exact.end > needle->exact.begin &&
           assay_ascii_trim(assay_buffer_bytes(text)).len == text->len;
}

static void note(const struct fmt_folded *text, const struct needle *needle,
                 size_t pos, struct fmt_matches *matches)
{
    struct fmt_range whole = {pos, pos + needle->text.len};
    struct fmt_range exact = {pos + needle->exact.begin,
                              pos + needle->exact.end};

    if (!fmt_folded_is_boundary(text, exact.begin) ||
        !fmt_folded_is_boundary(text, exact.end)) {
        return;
    }
    const struct fmt_match match = {fmt_folded_origin(text, exact),
                                    fmt_folded_origin(text, whole)};
    const bool is_cut = fmt_quote_is_cut(text->original, match.exact);

    if (matches->count == 0 || (matches->are_cut && !is_cut)) {
        *matches = (struct fmt_matches){.are_cut = is_cut};
    }
    if (is_cut != matches->are_cut) {
        return;
    }
    if (matches->count < FMT_MATCHES_MAX) {
        matches->list[matches->count] = match;
    }
    matches->count++;
}

/* Knuth, Morris and Pratt: how much of the needle fits after one more byte. */
static size_t step(const uint8_t *needle, const size_t *borders, size_t fit,
                   uint8_t byte)
{
    while (fit > 0 && needle[fit] != byte) {
        fit = borders[fit - 1];
    }
    return needle[fit] == byte ? fit + 1 : 0;
}

static enum assay_err search(const struct fmt_folded *text,
                             const struct needle *needle,
                             struct fmt_matches *matches)
{
    struct assay_bytes bytes = assay_buffer_bytes(&needle->text);
    size_t *borders = calloc(bytes.len, sizeof(*borders));
    size_t fit = 0;

    if (borders == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 1; i < bytes.len; i++) {
        borders[i] = step(bytes.data, borders, borders[i - 1], bytes.data[i]);
    }
    for (size_t pos = 0; pos < text->text.len; pos++) {
        fit = step(bytes.data, borders, fit, text->text.data[pos]);
        if (fit > 0 && fit == bytes.len) {
            note(text, needle, pos + 1 - fit, matches);
            fit = borders[fit - 1];
        }
    }
    free(borders);
    return ASSAY_OK;
}

static bool is_inside_character(struct assay_bytes text, size_t pos)
{
    return pos > 0 && assay_utf8_is_inside(text, pos);
}

enum assay_err fmt_matches_find(const struct fmt_folded *text,
                                const struct assay_place *typed,
                                struct fmt_matches *matches_out)
{
    struct fmt_matches matches = {.count = 0};
    struct needle needle = {.haystack = text};
    enum assay_err err = assay_buffer_err(&text->text);

    for (unsigned spaces = 0;
         err == ASSAY_OK && spaces <= (SPACE_BEFORE | SPACE_AFTER); spaces++) {
        bool is_possible = join(&needle, typed, spaces);

        err = assay_buffer_err(&needle.text);
        if (err == ASSAY_OK && is_possible) {
            err = search(text, &needle, &matches);
        }
    }
    assay_buffer_clear(&needle.text);
    if (err == ASSAY_OK) {
        *matches_out = matches;
    }
    return err;
}

struct fmt_range fmt_range_widen(struct assay_bytes text, struct fmt_range span,
                                 size_t more)
{
    span.begin = span.begin > more ? span.begin - more : 0;
    span.end = text.len - span.end > more ? span.end + more : text.len;
    for (size_t i = 0; i < WORD_LEN_MAX; i++) {
        if (span.begin > 0 &&
            !assay_ascii_is_space(text.data[span.begin - 1])) {
            span.begin--;
        }
        if (span.end < text.len && !assay_ascii_is_space(text.data[span.end])) {
            span.end++;
        }
    }
    for (size_t i = 0; i < 3; i++) {
        span.begin -= is_inside_character(text, span.begin) ? 1 : 0;
        span.end += is_inside_character(text, span.end) ? 1 : 0;
    }
    return span;
}
