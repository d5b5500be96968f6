/* SPDX-License-Identifier: Apache-2.0 */
#include "selector.h"

#include "protocol/reading/ascii.h"
#include "system/array.h"

#define SPACES " \t\r\n\f"
#define COMBINATORS SPACES ">+~"

/* After so many names of ancestors, the rules that need one are passed over.
 * That bounds the time for a page. */
constexpr size_t SEARCHED_MAX = (size_t)1 << 28;

/* FNV-1a. The sign is '.', '#', '[' or 0, for a tag. Only ids and classes have
 * a case. */
static uint64_t hash_of(int sign, struct assay_bytes name)
{
    uint64_t hash = (14695981039346656037U ^ (unsigned)sign) * 1099511628211U;

    for (size_t i = 0; i < name.len; i++) {
        const int byte = sign == '.' || sign == '#'
                             ? name.data[i]
                             : assay_ascii_lower(name.data[i]);

        hash = byte == '\\' ? hash : (hash ^ (unsigned)byte) * 1099511628211U;
    }
    return hash;
}

/* Passes over escaped characters, and over what is in brackets. */
static size_t find_stop(struct assay_bytes text, size_t pos, const char *stops)
{
    for (size_t depth = 0; pos < text.len; pos++) {
        const uint8_t byte = text.data[pos];

        if (depth == 0 && strchr(stops, byte) != nullptr) {
            return pos;
        }
        pos += byte == '\\';
        depth += byte == '(' || byte == '[';
        depth -= depth > 0 && (byte == ')' || byte == ']');
    }
    return text.len;
}

static bool is_generated(struct assay_bytes part)
{
    return assay_ascii_is(part, ":") || assay_ascii_is(part, ":before") ||
           assay_ascii_is(part, ":after");
}

/* What a sibling or an element without a name must be is not looked at. */
static void forget_names(struct store_selector *selector)
{
    *selector = (struct store_selector){.specificity = selector->specificity,
                                        .has_condition = true};
}

static void add_combinator(struct store_selector *selector, int sign)
{
    if (sign == '+' || sign == '~' || selector->name_count == 0) {
        forget_names(selector);
    } else if (selector->joins[selector->name_count - 1] != '>') {
        selector->joins[selector->name_count - 1] = sign == '>' ? '>' : ' ';
    }
}

/* Takes a part such as "p", ".old" or ":hover". An attribute alone is a
 * condition, since scripts remove [v-cloak] and its like. */
static void add_part(struct store_selector *selector, struct assay_bytes part)
{
    const int first = part.data[0];
    const bool is_tag = assay_ascii_is_letter(first) || first == '*';
    const bool is_name = is_tag || strchr(".#[", first) != nullptr;
    const bool begins_element = selector->name_count == 0 ||
                                selector->joins[selector->name_count - 1] != 0;
    const size_t end =
        first == '[' ? assay_ascii_until(part, 0, "]=~|^$* ") : part.len;

    if (first != '*') {
        selector->specificity += is_tag ? 1 : first == '#' ? 1 << 16 : 1 << 8;
    }
    if (is_name ? selector->name_count == STORE_SELECTOR_NAMES_MAX
                : begins_element) {
        forget_names(selector);
    }
    if (is_name) {
        selector->names[selector->name_count++] =
            hash_of(is_tag ? 0 : first, assay_ascii_slice(part, !is_tag, end));
    }
    selector->has_condition |=
        !is_name || first == '*' ||
        (first == '[' && (begins_element || end + 1 < part.len));
}

struct store_selector store_selector_next(struct assay_bytes *list)
{
    const size_t len = find_stop(*list, 0, ",");
    const struct assay_bytes text =
        assay_ascii_trim(assay_ascii_slice(*list, 0, len));
    struct store_selector selector = {};

    *list = assay_ascii_slice(*list, len + 1, list->len);
    for (size_t pos = 0, end = 0; pos < text.len; pos = end) {
        const int first = text.data[pos];

        if (strchr(COMBINATORS, first) != nullptr) {
            add_combinator(&selector, first);
            end = pos + 1;
            continue;
        }
        end = first == '[' ? assay_ascii_until(text, pos, "]") + 1
                           : find_stop(text, pos + 1, COMBINATORS ".#:[");
        if (is_generated(assay_ascii_slice(text, pos, end))) {
            return (struct store_selector){};
        }
        add_part(&selector, assay_ascii_slice(text, pos, end));
        selector.ends_with_tag =
            first == ':' ? selector.ends_with_tag
                         : assay_ascii_is_letter(first) || first == '*';
    }
    selector.is_plain = !selector.has_condition &&
                        find_stop(text, 0, COMBINATORS) == text.len &&
                        !assay_ascii_contains(text, "[");
    return selector;
}

struct store_selector store_selector_alone(const struct store_selector *whole)
{
    struct store_selector alone = {.specificity = whole->specificity};

    for (size_t i = 0; i < whole->name_count; i++) {
        alone.names[alone.name_count] = whole->names[i];
        alone.name_count = whole->joins[i] == 0 ? alone.name_count + 1 : 0;
    }
    /* "nav p" would else outweigh the class of every paragraph of the page. */
    if (whole->ends_with_tag && alone.specificity > 2) {
        alone.specificity = 2;
    }
    return alone;
}

static void read_names(const struct assay_html_token *tag,
                       struct assay_buffer *scratch,
                       struct store_names *names_out)
{
    struct assay_html_attribute attribute;

    names_out->list[0] = hash_of(0, tag->data);
    names_out->list[1] = hash_of(0, assay_bytes_of("*"));
    names_out->count = 2;
    for (size_t pos = 0;
         names_out->count < STORE_NAMES_MAX / 4 &&
         assay_html_next_attribute(tag->attributes, &pos, &attribute);) {
        names_out->list[names_out->count++] = hash_of('[', attribute.name);
    }
    if (assay_html_attribute(tag, "id", scratch)) {
        names_out->list[names_out->count++] =
            hash_of('#', assay_buffer_bytes(scratch));
    }
    if (!assay_html_attribute(tag, "class", scratch)) {
        return;
    }
    const struct assay_bytes classes = assay_buffer_bytes(scratch);

    for (size_t pos = assay_ascii_skip_space(classes, 0);
         pos < classes.len && names_out->count < STORE_NAMES_MAX;) {
        const size_t end = assay_ascii_until(classes, pos, SPACES);

        names_out->list[names_out->count++] =
            hash_of('.', assay_ascii_slice(classes, pos, end));
        pos = assay_ascii_skip_space(classes, end);
    }
}

const struct store_names *store_path_enter(struct store_path *path,
                                           size_t ancestor_count,
                                           const struct assay_html_token *tag,
                                           struct assay_buffer *scratch)
{
    struct store_names names;
    const size_t held_count = path->elements.len / sizeof(names);
    const size_t index =
        ancestor_count < held_count ? ancestor_count : held_count;

    read_names(tag, scratch, &names);
    path->elements.len = index * sizeof(names);
    SYSTEM_ARRAY_ADD(&path->elements, names);
    const struct store_names *elements = system_array_items(&path->elements);

    return path->elements.has_failed ? nullptr : &elements[index];
}

static bool has_names(const struct store_names *element, const uint64_t *wanted,
                      size_t count)
{
    bool has = true;

    for (size_t n = 0; has && n < count; n++) {
        has = false;
        for (size_t i = 0; !has && i < element->count; i++) {
            has = element->list[i] == wanted[n];
        }
    }
    return has;
}

/* From the element outwards. Of the ancestors that fit, it takes the nearest.
 */
bool store_selector_means(const struct store_selector *selector,
                          struct store_path *path)
{
    const struct store_names *elements = system_array_items(&path->elements);
    size_t left = path->elements.len / sizeof(*elements);
    size_t end = selector->name_count;

    while (end > 0 && left > 0) {
        const char join = selector->joins[end - 1];
        const struct store_names *element = &elements[--left];
        size_t begin = end - 1;

        path->searched_count += join != 0 ? element->count : 0;
        if (join != 0 && path->searched_count > SEARCHED_MAX) {
            return false;
        }
        while (begin > 0 && selector->joins[begin - 1] == 0) {
            begin--;
        }
        if (has_names(element, &selector->names[begin], end - begin)) {
            end = begin;
        } else if (join != ' ') {
            return false;
        }
    }
    return end == 0;
}
