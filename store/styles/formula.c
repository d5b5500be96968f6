/* SPDX-License-Identifier: Apache-2.0 */
#include "formula.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/markup.h"
#include "protocol/text.h"

/* A longer term is not read, and counts as a sum. */
#define TERM_LEN_MAX 256

static const struct {
    const char *name;
    enum store_shape shape;
} shapes[] = {
    {"math", STORE_SHAPE_ROW},
    {"mfrac", STORE_SHAPE_FRACTION},
    {"msqrt", STORE_SHAPE_ROOT},
    {"msup", STORE_SHAPE_POWER},
    {"msubsup", STORE_SHAPE_INDEXED_POWER},
    {"mroot", STORE_SHAPE_STACK},
    {"munder", STORE_SHAPE_STACK},
    {"munderover", STORE_SHAPE_STACK},
    {"mmultiscripts", STORE_SHAPE_STACK},
    {"menclose", STORE_SHAPE_STACK},
};

struct term {
    bool is_sum;
    bool has_begun;
    size_t open_count; /* Of its brackets. */
};

static struct term read_term(struct assay_bytes text, size_t begin, size_t end)
{
    struct term term = {.is_sum = end - begin > TERM_LEN_MAX};

    for (size_t pos = begin; pos < end && !term.is_sum;) {
        const uint32_t next = assay_text_next(text, &pos);

        term.open_count += next == '(';
        term.open_count -= next == ')' && term.open_count > 0;
        term.is_sum = term.has_begun && term.open_count == 0 &&
                      assay_text_is_in(next, U"+-\u2212\u00b1");
        term.has_begun |= next > ' ';
    }
    return term;
}

/* Whether more of a part would seem to stand outside of it. */
static bool seems_ended(const struct store_formula_part *part,
                        struct assay_bytes text)
{
    const struct term term = read_term(text, part->begin, text.len);

    return term.is_sum || (term.has_begun && term.open_count == 0);
}

/* Rule 3 raises digits and signs, and primes and degrees are high anyway. */
static bool keeps_height(struct assay_bytes characters)
{
    for (size_t pos = 0; pos < characters.len;) {
        const uint32_t next = assay_text_next(characters, &pos);

        if (!assay_markup_is_digit(next) &&
            !assay_text_is_in(next, U"+-\u2212.,'\u2032\u2033\u00b0\u2218*")) {
            return false;
        }
    }
    return true;
}

void store_formula_open(struct store_formula_part *part,
                        const struct assay_html_token *tag,
                        struct assay_bytes classes, size_t text_len)
{
    const bool is_inside = part[-1].shape != STORE_SHAPE_NONE;

    part[-1].child_count++;
    *part = (struct store_formula_part){.shape = is_inside ? STORE_SHAPE_ROW
                                                           : STORE_SHAPE_NONE,
                                        .begin = text_len};
    for (size_t i = 0; i < (is_inside ? sizeof(shapes) / sizeof(*shapes) : 1);
         i++) {
        if (assay_ascii_is(tag->data, shapes[i].name)) {
            part->shape = shapes[i].shape;
        }
    }
    /* That is how a binomial coefficient is written. */
    if (is_inside && assay_html_attribute(tag, "linethickness", nullptr)) {
        part->shape = STORE_SHAPE_STACK;
    }
    /* Without MathML, KaTeX only draws the parts above each other. */
    if (assay_ascii_is(classes, is_inside ? "vlist" : "katex-html")) {
        part->shape = is_inside ? STORE_SHAPE_STACK : STORE_SHAPE_ROW;
    }
}

bool store_formula_misleads(const struct store_formula_part *part,
                            struct assay_bytes text,
                            const struct assay_bytes *characters)
{
    bool is_nested = false;
    bool misleads = false;

    for (; part->shape != STORE_SHAPE_NONE && !misleads; part--) {
        const struct store_formula_part *outer = part - 1;
        const size_t number = outer->child_count;

        is_nested |= part->shape != STORE_SHAPE_ROW;
        if (outer->shape == STORE_SHAPE_FRACTION && number == 2) {
            misleads = seems_ended(part, text) ||
                       read_term(text, outer->begin, part->begin).is_sum;
        } else if ((outer->shape == STORE_SHAPE_POWER && number == 2) ||
                   (outer->shape == STORE_SHAPE_INDEXED_POWER && number == 3)) {
            misleads = is_nested || !keeps_height(*characters);
        }
        misleads |=
            part->shape == STORE_SHAPE_STACK ||
            (part->shape == STORE_SHAPE_ROOT && seems_ended(part, text));
    }
    return misleads;
}

bool store_formula_is_power(struct assay_bytes text,
                            const struct assay_bytes *raised)
{
    return text.len > 0 && assay_markup_is_digit(text.data[text.len - 1]) &&
           assay_text_is_in(raised->data[0], U"kntx") &&
           !assay_ascii_is_letter(assay_ascii_at(*raised, 1));
}
