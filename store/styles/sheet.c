/* SPDX-License-Identifier: Apache-2.0 */
#include "sheet.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/elements.h"
#include "selector.h"
#include "system/array.h"

#include <ctype.h>

#define EFFECT_COUNT 12

/* Deeper blocks are passed over. */
#define BLOCKS_MAX 16

/* Of the rules for one name, only so many are tried, the weightiest first. That
 * bounds the time for an element. */
#define TRIED_MAX 256

/* A block with many selectors and declarations has a rule for each pair. So a
 * longer list of selectors is cut, and so are the rules of all sheets. */
#define SELECTORS_LEN_MAX 4096
#define RULES_LEN_MAX ((size_t)32 << 20)

/* A rule's weight is these bits, its specificity and its number. */
#define IMPORTANT (UINT64_C(1) << 63)
#define OWN_STYLE (UINT64_C(1) << 62)

struct rule {
    uint64_t name; /* The last of its selector's. */
    uint64_t weight;
    struct store_selector selector;
    struct store_effects effects;
};

struct block {
    struct assay_bytes selectors;
    enum store_sheet_reach reach;
};

/* What the rules so far say of an element. */
struct cascade {
    struct store_effects effects;
    uint64_t weights[EFFECT_COUNT];
};

/* The value "0" stands for that number in any unit, "+" and "-" for a good part
 * of a line's height, and "" for anything but "none". */
static const struct {
    const char *property;
    const char *value;
    enum store_effect effect;
} meanings[] = {
    {"display", "none", STORE_EFFECT_GONE},
    {"visibility", "hidden", STORE_EFFECT_INVISIBLE},
    {"font-size", "0", STORE_EFFECT_SIZELESS},
    {"font", "0", STORE_EFFECT_SIZELESS},
    {"opacity", "0", STORE_EFFECT_TRANSPARENT},
    {"animation", "", STORE_EFFECT_ANIMATED},
    {"animation-name", "", STORE_EFFECT_ANIMATED},
    {"transition", "", STORE_EFFECT_ANIMATED},
    {"transition-property", "", STORE_EFFECT_ANIMATED},
    {"text-decoration", "line-through", STORE_EFFECT_STRUCK},
    {"text-decoration-line", "line-through", STORE_EFFECT_STRUCK},
    {"vertical-align", "super", STORE_EFFECT_RAISED},
    {"vertical-align", "+", STORE_EFFECT_RAISED},
    {"vertical-align", "sub", STORE_EFFECT_LOWERED},
    {"color", "transparent", STORE_EFFECT_COLOURLESS},
    {"background-clip", "text", STORE_EFFECT_FILLED},
    {"-webkit-background-clip", "text", STORE_EFFECT_FILLED},
    {"position", "relative", STORE_EFFECT_RELATIVE},
    {"top", "-", STORE_EFFECT_LIFTED},
};

static bool has_word(struct assay_bytes text, const char *word)
{
    return assay_ascii_find(text, 0, word) < text.len;
}

/* Smaller lengths only align a symbol with its line. */
static bool is_far(struct assay_bytes length)
{
    size_t pos = 0;
    unsigned tenths = 0;

    for (; pos < 4 && isdigit(assay_ascii_at(length, pos)); pos++) {
        tenths = 10 * (tenths + length.data[pos] - '0');
    }
    if (assay_ascii_at(length, pos) == '.' &&
        isdigit(assay_ascii_at(length, pos + 1))) {
        tenths += (unsigned)length.data[pos + 1] - '0';
    }
    if (has_word(length, "p")) {
        return tenths >= 40 && tenths <= 90;
    }
    return has_word(length, "%") ? tenths >= 250 : tenths >= 3 && tenths <= 10;
}

static bool has_value(struct assay_bytes value, const char *wanted)
{
    if (wanted[0] == '+' || wanted[0] == '-') {
        const size_t sign_len = wanted[0] == '-';

        return assay_ascii_has(value, 0, "-") == (sign_len > 0) &&
               is_far(assay_ascii_slice(value, sign_len, value.len));
    }
    if (strcmp(wanted, "0") == 0) {
        return assay_ascii_has(value, 0, "0") &&
               assay_ascii_until(value, 0, "123456789") == value.len;
    }
    return wanted[0] == '\0'
               ? !has_word(value, "none")
               : has_word(value, wanted) && !has_word(value, "var(");
}

/* A declaration as a rule without a selector. */
static struct rule read_declaration(struct assay_bytes text)
{
    const size_t colon = assay_ascii_until(text, 0, ":");
    const struct assay_bytes property =
        assay_ascii_trim(assay_ascii_slice(text, 0, colon));
    const struct assay_bytes value =
        assay_ascii_trim(assay_ascii_slice(text, colon + 1, text.len));
    struct rule rule = {};

    for (size_t i = 0; i < sizeof(meanings) / sizeof(meanings[0]); i++) {
        if (assay_ascii_is(property, meanings[i].property)) {
            rule.weight = has_word(value, "important") ? IMPORTANT : 0;
            rule.effects.decided |= meanings[i].effect;
            rule.effects.present |=
                has_value(value, meanings[i].value) ? meanings[i].effect : 0;
        }
    }
    return rule;
}

static bool only_shows(struct store_effects effects)
{
    return (effects.present &
            ~(unsigned)(STORE_EFFECT_ANIMATED | STORE_EFFECT_FILLED)) == 0 &&
           (effects.decided & (STORE_EFFECT_STRUCK | STORE_EFFECT_RAISED)) == 0;
}

static void add_rules(struct store_sheet *sheet, struct block block,
                      struct rule rule)
{
    const uint64_t importance = rule.weight;

    while (rule.effects.decided != 0 && block.reach != STORE_SHEET_NEVER &&
           block.selectors.len > 0 && sheet->rules.len < RULES_LEN_MAX) {
        rule.selector = store_selector_next(&block.selectors);
        const bool is_sure =
            block.reach == STORE_SHEET_ALWAYS && !rule.selector.has_condition;

        if (rule.selector.name_count > 0 &&
            (is_sure || only_shows(rule.effects))) {
            rule.name = rule.selector.names[rule.selector.name_count - 1];
            rule.weight = importance |
                          (uint64_t)rule.selector.specificity << 32 |
                          sheet->rules.len / sizeof(rule);
            SYSTEM_ARRAY_ADD(&sheet->rules, rule);
        }
    }
}

static struct block open_block(struct block outer, struct assay_bytes prelude)
{
    enum store_sheet_reach reach = STORE_SHEET_PERHAPS;

    if (!assay_ascii_has(prelude, 0, "@")) {
        reach = outer.selectors.len > 0 ? reach : STORE_SHEET_ALWAYS;
        outer.selectors = prelude;
        while (outer.selectors.len > SELECTORS_LEN_MAX ||
               (outer.selectors.len > 0 && outer.selectors.len < prelude.len &&
                prelude.data[outer.selectors.len] != ',')) {
            outer.selectors.len--;
        }
    } else if (assay_ascii_has(prelude, 0, "@media")) {
        reach = store_sheet_reach_of(
            assay_ascii_slice(prelude, strlen("@media"), prelude.len));
    } else if (assay_ascii_has(prelude, 0, "@layer")) {
        reach = STORE_SHEET_ALWAYS;
    }
    outer.reach = reach > outer.reach ? reach : outer.reach;
    return outer;
}

/* Where a statement ends. Comments become spaces, and so do the marks that
 * older pages put around a sheet. */
static size_t end_statement(struct assay_buffer *css, size_t pos)
{
    const struct assay_bytes text = assay_buffer_bytes(css);

    for (; (pos = assay_ascii_until(text, pos, ";{}/\"'\\<-")) < text.len;
         pos++) {
        const char byte[] = {(char)text.data[pos], '\n', '\0'};
        size_t blank_end = pos;

        if (strchr(";{}", byte[0]) != nullptr) {
            return pos;
        }
        if (byte[0] == '"' || byte[0] == '\'') {
            do {
                pos = assay_ascii_until(text, pos + 1, byte);
            } while (pos < text.len && text.data[pos - 1] == '\\');
        } else if (assay_ascii_has(text, pos, "/*")) {
            blank_end = assay_ascii_find(text, pos + 2, "*/") + 2;
        } else if (assay_ascii_has(text, pos, "<!--") ||
                   assay_ascii_has(text, pos, "-->")) {
            blank_end = pos + 3 + (byte[0] == '<');
        }
        if (blank_end > pos) {
            memset(css->data + pos, ' ',
                   assay_ascii_slice(text, pos, blank_end).len);
        }
        pos += byte[0] == '\\';
    }
    return text.len;
}

static int compare_rules(const void *a, const void *b)
{
    const struct rule *first = a;
    const struct rule *second = b;

    return first->name != second->name
               ? system_array_order(first->name, second->name)
               : system_array_order(second->weight, first->weight);
}

static void weigh(struct cascade *cascade, const struct rule *rule)
{
    for (unsigned i = 0; i < EFFECT_COUNT; i++) {
        const unsigned effect = rule->effects.decided & 1U << i;

        if (effect != 0 && rule->weight >= cascade->weights[i]) {
            cascade->weights[i] = rule->weight;
            cascade->effects.decided |= effect;
            cascade->effects.present &= ~effect;
            cascade->effects.present |= rule->effects.present & effect;
        }
    }
}

static void weigh_for_name(struct cascade *cascade,
                           const struct store_sheet *sheet,
                           const struct store_names *names, uint64_t name)
{
    const struct rule *rules = system_array_items(&sheet->rules);
    const size_t count = sheet->rules.len / sizeof(*rules);
    size_t first = 0;

    for (size_t end = count; first < end;) {
        const size_t middle = first + (end - first) / 2;

        if (rules[middle].name < name) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    for (size_t i = first;
         i < count && i < first + TRIED_MAX && rules[i].name == name; i++) {
        if (store_selector_means(&rules[i].selector, names)) {
            weigh(cascade, &rules[i]);
        }
    }
}

/* What is transparent and animated is about to fade in. No block is raised. */
static unsigned combine(unsigned effects, const struct assay_html_token *tag)
{
    const unsigned lifted = STORE_EFFECT_RELATIVE | STORE_EFFECT_LIFTED;
    const unsigned heights = STORE_EFFECT_RAISED | STORE_EFFECT_LOWERED;

    if ((effects & (STORE_EFFECT_TRANSPARENT | STORE_EFFECT_ANIMATED)) ==
        STORE_EFFECT_TRANSPARENT) {
        effects |= STORE_EFFECT_GONE;
    }
    if ((effects & STORE_EFFECT_FILLED) != 0) {
        effects &= ~(unsigned)STORE_EFFECT_COLOURLESS;
    }
    effects |= (effects & lifted) == lifted ? STORE_EFFECT_RAISED : 0;
    if ((effects & heights) != 0 &&
        (assay_element_find(tag->data)->groups &
         (ASSAY_EL_BLOCK | ASSAY_EL_TABLE_PART)) != 0) {
        effects &= ~heights;
    }
    return effects;
}

enum store_sheet_reach store_sheet_reach_of(struct assay_bytes media)
{
    const bool is_for_screens =
        has_word(media, "screen") || has_word(media, "all");

    if (has_word(media, "(") || has_word(media, "not ")) {
        return STORE_SHEET_PERHAPS;
    }
    return is_for_screens || assay_ascii_trim(media).len == 0
               ? STORE_SHEET_ALWAYS
               : STORE_SHEET_NEVER;
}

void store_sheet_add(struct store_sheet *sheet, struct assay_bytes css,
                     enum store_sheet_reach reach)
{
    struct block blocks[BLOCKS_MAX + 1] = {{.reach = reach}};
    size_t depth = 0;

    sheet->is_sorted = false;
    sheet->scratch.len = 0;
    assay_buffer_add(&sheet->scratch, css);
    css = assay_buffer_bytes(&sheet->scratch);
    for (size_t pos = 0, end = 0; pos < css.len; pos = end + 1) {
        end = end_statement(&sheet->scratch, pos);
        const struct assay_bytes text =
            assay_ascii_trim(assay_ascii_slice(css, pos, end));
        const int stop = assay_ascii_at(css, end);

        if (stop == '{' && depth < BLOCKS_MAX) {
            blocks[depth + 1] = open_block(blocks[depth], text);
        } else if (depth <= BLOCKS_MAX) {
            add_rules(sheet, blocks[depth], read_declaration(text));
        }
        depth += stop == '{';
        depth -= stop == '}' && depth > 0;
    }
    sheet->rules.has_failed |= sheet->scratch.has_failed;
}

struct store_effects store_sheet_apply(struct store_sheet *sheet,
                                       const struct assay_html_token *tag)
{
    struct cascade cascade = {};
    struct store_names names;

    if (!sheet->is_sorted) {
        (void)system_array_unique(&sheet->rules, sizeof(struct rule),
                                  compare_rules);
        sheet->is_sorted = true;
    }
    store_names_read(tag, &sheet->scratch, &names);
    for (size_t i = 0; i < names.count; i++) {
        weigh_for_name(&cascade, sheet, &names, names.list[i]);
    }
    if (assay_html_attribute(tag, "style", &sheet->scratch)) {
        const struct assay_bytes style = assay_buffer_bytes(&sheet->scratch);

        for (size_t pos = 0, end = 0; pos < style.len; pos = end + 1) {
            end = end_statement(&sheet->scratch, pos);
            struct rule rule =
                read_declaration(assay_ascii_slice(style, pos, end));

            rule.weight |= OWN_STYLE;
            weigh(&cascade, &rule);
        }
    }
    sheet->rules.has_failed |= sheet->scratch.has_failed;
    cascade.effects.present = combine(cascade.effects.present, tag);
    return cascade.effects;
}

void store_sheet_clear(struct store_sheet *sheet)
{
    assay_buffer_clear(&sheet->rules);
    assay_buffer_clear(&sheet->scratch);
}
