/* SPDX-License-Identifier: Apache-2.0 */
#include "selector.h"

#include "protocol/reading/ascii.h"

#define SPACES " \t\r\n\f"
#define COMBINATORS SPACES ">+~"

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

/* Takes a part such as "p", ".old" or ":hover". False if that rules out the
 * whole selector. */
static bool add_part(struct store_selector *selector, struct assay_bytes part)
{
    const int first = part.data[0];
    const bool is_tag = assay_ascii_is_letter(first) || first == '*';
    const size_t end =
        first == '[' ? assay_ascii_until(part, 0, "]=~|^$* ") : part.len;

    if (strchr(COMBINATORS, first) != nullptr) {
        selector->name_count = 0;
    } else if (first != '*') {
        selector->specificity += is_tag ? 1 : first == '#' ? 1 << 16 : 1 << 8;
    }
    if ((is_tag || strchr(".#[", first) != nullptr) &&
        selector->name_count < STORE_SELECTOR_NAMES_MAX) {
        selector->names[selector->name_count++] =
            hash_of(is_tag ? 0 : first, assay_ascii_slice(part, !is_tag, end));
        selector->has_condition |= first == '[' || first == '*';
    } else {
        selector->has_condition = true;
    }
    return !is_generated(part);
}

struct store_selector store_selector_next(struct assay_bytes *list)
{
    const size_t len = find_stop(*list, 0, ",");
    const struct assay_bytes text =
        assay_ascii_trim(assay_ascii_slice(*list, 0, len));
    struct store_selector selector = {};
    bool ends_with_tag = false;

    *list = assay_ascii_slice(*list, len + 1, list->len);
    for (size_t pos = 0, end = 0; pos < text.len; pos = end) {
        const int first = text.data[pos];

        end = strchr(COMBINATORS, first) != nullptr
                  ? pos + 1
                  : find_stop(text, pos + 1, COMBINATORS ".#:[");
        end = first == '[' ? assay_ascii_until(text, pos, "]") + 1 : end;
        if (!add_part(&selector, assay_ascii_slice(text, pos, end))) {
            return (struct store_selector){};
        }
        ends_with_tag = first == ':'
                            ? ends_with_tag
                            : assay_ascii_is_letter(first) || first == '*';
    }
    /* "nav p" would else outweigh the class of every paragraph of the page. */
    if (selector.has_condition && ends_with_tag && selector.specificity > 2) {
        selector.specificity = 2;
    }
    return selector;
}

void store_names_read(const struct assay_html_token *tag,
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

bool store_selector_means(const struct store_selector *selector,
                          const struct store_names *names)
{
    bool has = true;

    for (size_t wanted = 0; has && wanted < selector->name_count; wanted++) {
        has = false;
        for (size_t i = 0; !has && i < names->count; i++) {
            has = names->list[i] == selector->names[wanted];
        }
    }
    return has;
}
