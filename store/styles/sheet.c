/* SPDX-License-Identifier: Apache-2.0 */
#include "sheet.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/elements.h"
#include "system/array.h"

#include <ctype.h>

#define EFFECT_COUNT 14

/* Deeper blocks are passed over. */
#define BLOCKS_MAX 16

/* Of the rules for one name, only so many are tried, the weightiest first. That
 * bounds the time for an element. */
#define TRIED_MAX 256

/* A block with many selectors and declarations has a rule for each pair. So a
 * longer list of selectors is cut, and so are the selectors and rules of all
 * sheets. */
#define SELECTORS_LEN_MAX 4096
#define PARSED_LEN_MAX ((size_t)8 << 20)
#define RULES_LEN_MAX ((size_t)32 << 20)

#define MAY_HIDE                                                               \
    (STORE_EFFECT_GONE | STORE_EFFECT_INVISIBLE | STORE_EFFECT_SIZELESS |      \
     STORE_EFFECT_TRANSPARENT | STORE_EFFECT_COLOURLESS)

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
 * of a line's height, "<" for at most three quarters of the size around it, and
 * "" for anything but "none". */
static const struct {
    const char *property;
    const char *value;
    enum store_effect effect;
} meanings[] = {
    {"display", "none", STORE_EFFECT_GONE},
    {"visibility", "hidden", STORE_EFFECT_INVISIBLE},
    {"font-size", "0", STORE_EFFECT_SIZELESS},
    {"font-size", "<", STORE_EFFECT_SMALL},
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
    {"vertical-align", "top", STORE_EFFECT_AT_TOP},
    {"color", "transparent", STORE_EFFECT_COLOURLESS},
    {"background-clip", "text", STORE_EFFECT_FILLED},
    {"-webkit-background-clip", "text", STORE_EFFECT_FILLED},
    {"position", "relative", STORE_EFFECT_RELATIVE},
    {"top", "-", STORE_EFFECT_LIFTED},
};

/* In hundredths of its unit, where that of a percentage is the whole. */
static unsigned read_length(struct assay_bytes length)
{
    size_t pos = 0;
    unsigned hundredths = 0;

    for (; pos < 4 && isdigit(assay_ascii_at(length, pos)); pos++) {
        hundredths = 10 * hundredths + 100U * (length.data[pos] - '0');
    }
    if (assay_ascii_at(length, pos++) == '.') {
        for (unsigned step = 10; isdigit(assay_ascii_at(length, pos));
             step /= 10) {
            hundredths += step * (length.data[pos++] - '0');
        }
    }
    return assay_ascii_contains(length, "%") ? hundredths / 100 : hundredths;
}

/* Smaller lengths only align a symbol with its line. */
static bool is_far(struct assay_bytes length)
{
    const unsigned hundredths = read_length(length);

    if (assay_ascii_contains(length, "px") ||
        assay_ascii_contains(length, "pt")) {
        return hundredths >= (assay_ascii_contains(length, "pt") ? 300 : 400) &&
               hundredths <= 900;
    }
    return hundredths >= (assay_ascii_contains(length, "%") ? 25 : 30) &&
           hundredths <= 100;
}

static bool has_value(struct assay_bytes value, const char *wanted)
{
    if (wanted[0] == '+' || wanted[0] == '-') {
        const size_t sign_len = wanted[0] == '-';

        return assay_ascii_has(value, 0, "-") == (sign_len > 0) &&
               is_far(assay_ascii_slice(value, sign_len, value.len));
    }
    if (wanted[0] == '<') {
        return read_length(value) > 0 && read_length(value) <= 75;
    }
    if (strcmp(wanted, "0") == 0) {
        return assay_ascii_has(value, 0, "0") &&
               assay_ascii_until(value, 0, "123456789") == value.len;
    }
    return wanted[0] == '\0' ? !assay_ascii_contains(value, "none")
                             : assay_ascii_contains(value, wanted) &&
                                   !assay_ascii_contains(value, "var(");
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
            rule.weight =
                assay_ascii_contains(value, "important") ? IMPORTANT : 0;
            rule.effects.decided |= meanings[i].effect;
            rule.effects.present |=
                has_value(value, meanings[i].value) ? meanings[i].effect : 0;
        }
    }
    return rule;
}

static bool only_shows(struct store_effects effects)
{
    const unsigned harmless =
        STORE_EFFECT_ANIMATED | STORE_EFFECT_FILLED | STORE_EFFECT_SMALL;

    return (effects.present & ~harmless) == 0 &&
           (effects.decided & (STORE_EFFECT_STRUCK | STORE_EFFECT_RAISED)) == 0;
}

static void add_rule(struct store_sheet *sheet, struct rule rule,
                     struct store_selector selector)
{
    if (selector.name_count > 0) {
        rule.selector = selector;
        rule.name = selector.names[selector.name_count - 1];
        rule.weight |= (uint64_t)selector.specificity << 32 |
                       sheet->rules.len / sizeof(rule);
        SYSTEM_ARRAY_ADD(&sheet->rules, rule);
    }
}

static void add_rules(struct store_sheet *sheet, struct block block,
                      struct rule rule)
{
    const bool hides = (rule.effects.present & MAY_HIDE) != 0;
    const bool shows = only_shows(rule.effects);

    if (rule.effects.decided == 0 || block.reach == STORE_SHEET_NEVER ||
        sheet->parsed_len > PARSED_LEN_MAX) {
        return;
    }
    sheet->parsed_len += block.selectors.len;
    while (block.selectors.len > 0 && sheet->rules.len < RULES_LEN_MAX) {
        const struct store_selector selector =
            store_selector_next(&block.selectors);
        const bool is_sure =
            block.reach == STORE_SHEET_ALWAYS &&
            (hides ? selector.is_plain : !selector.has_condition);

        if (is_sure || (selector.is_plain && shows)) {
            add_rule(sheet, rule, selector);
        }
        if (!selector.is_plain && shows) {
            add_rule(sheet, rule, store_selector_alone(&selector));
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

/* Where a string ends, or an address in brackets that lacks quotation marks. */
static size_t end_text(struct assay_bytes css, size_t pos)
{
    const int first = css.data[pos];
    const char stops[] = {first == '(' ? ')' : (char)first, '\n', '\\', '\0'};
    const int next = assay_ascii_at(css, assay_ascii_skip_space(css, pos + 1));

    if (first == '(' && (pos < 3 || !assay_ascii_has(css, pos - 3, "url") ||
                         next == '"' || next == '\'')) {
        return pos;
    }
    pos = assay_ascii_until(css, pos + 1, stops);
    while (assay_ascii_at(css, pos) == '\\') {
        pos = assay_ascii_until(css, pos + 2, stops);
    }
    return pos;
}

/* Where a statement ends. Comments become spaces, and so do the marks that
 * older pages put around a sheet. */
static size_t end_statement(struct assay_buffer *css, size_t pos)
{
    const struct assay_bytes text = assay_buffer_bytes(css);

    for (; (pos = assay_ascii_until(text, pos, ";{}/\"'(\\<-")) < text.len;
         pos++) {
        const uint8_t byte = text.data[pos];
        size_t blank_end = pos;

        if (strchr(";{}", byte) != nullptr) {
            return pos;
        }
        if (strchr("\"'(", byte) != nullptr) {
            blank_end = pos = end_text(text, pos);
        } else if (assay_ascii_has(text, pos, "/*")) {
            blank_end = assay_ascii_find(text, pos + 2, "*/") + 2;
        } else if (assay_ascii_has(text, pos, "<!--") ||
                   assay_ascii_has(text, pos, "-->")) {
            blank_end = pos + 3 + (byte == '<');
        }
        if (blank_end > pos) {
            memset(css->data + pos, ' ',
                   assay_ascii_slice(text, pos, blank_end).len);
        }
        pos += byte == '\\';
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

static void weigh_for_name(struct cascade *cascade, struct store_sheet *sheet,
                           uint64_t name)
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
        if (store_selector_means(&rules[i].selector, &sheet->path)) {
            weigh(cascade, &rules[i]);
        }
    }
}

/* What is transparent and animated is about to fade in. No block is raised. */
static unsigned combine(unsigned effects, const struct assay_html_token *tag)
{
    const unsigned lifted = STORE_EFFECT_RELATIVE | STORE_EFFECT_LIFTED;
    const unsigned heights =
        STORE_EFFECT_RAISED | STORE_EFFECT_LOWERED | STORE_EFFECT_AT_TOP;

    if ((effects & (STORE_EFFECT_TRANSPARENT | STORE_EFFECT_ANIMATED)) ==
        STORE_EFFECT_TRANSPARENT) {
        effects |= STORE_EFFECT_GONE;
    }
    if ((effects & STORE_EFFECT_FILLED) != 0) {
        effects &= ~(unsigned)STORE_EFFECT_COLOURLESS;
    }
    effects |= (effects & lifted) == lifted ? STORE_EFFECT_RAISED : 0;
    if ((effects & STORE_EFFECT_SMALL) == 0) {
        effects &= ~(unsigned)STORE_EFFECT_AT_TOP;
    }
    if ((effects & heights) != 0 &&
        (assay_element_find(tag->data)->groups &
         (ASSAY_EL_BLOCK | ASSAY_EL_TABLE_PART)) != 0) {
        effects &= ~heights;
    }
    return effects;
}

enum store_sheet_reach store_sheet_reach_of(struct assay_bytes media)
{
    const bool is_for_screens = assay_ascii_contains(media, "screen") ||
                                assay_ascii_contains(media, "all");

    if (assay_ascii_contains(media, "(") ||
        assay_ascii_contains(media, "not ")) {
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
                                       const struct assay_html_token *tag,
                                       size_t depth)
{
    struct cascade cascade = {};
    const struct store_names *names =
        store_path_enter(&sheet->path, depth + 1, tag, &sheet->scratch);

    if (!sheet->is_sorted) {
        (void)system_array_unique(&sheet->rules, sizeof(struct rule),
                                  compare_rules);
        sheet->is_sorted = true;
    }
    for (size_t i = 0; names != nullptr && i < names->count; i++) {
        weigh_for_name(&cascade, sheet, names->list[i]);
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
    sheet->rules.has_failed |= sheet->scratch.has_failed || names == nullptr;
    cascade.effects.present = combine(cascade.effects.present, tag);
    return cascade.effects;
}

void store_sheet_clear(struct store_sheet *sheet)
{
    assay_buffer_clear(&sheet->rules);
    assay_buffer_clear(&sheet->scratch);
    assay_buffer_clear(&sheet->path.elements);
}
