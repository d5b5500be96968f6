/* SPDX-License-Identifier: Apache-2.0 */
#include "open_elements.h"

#include "ascii.h"
#include "lines.h"

#define EVERY_BARRIER (ASSAY_EL_BLOCK | ASSAY_EL_SCOPE | ASSAY_EL_TABLE_PART)

/* FNV-1a. It only saves comparing names. */
static uint32_t hash_of(struct assay_bytes name)
{
    uint32_t hash = 2166136261U;

    for (size_t i = 0; i < name.len; i++) {
        hash = (hash ^ name.data[i]) * 16777619U;
    }
    return hash;
}

/* The index of the innermost element of the groups; 0 if there is none, or a
 * barrier comes first. */
static size_t find_group(const struct assay_open_elements *open,
                         unsigned groups, unsigned barriers)
{
    size_t index = open->depth;

    while (index > 0 && (open->list[index].groups & (groups | barriers)) == 0) {
        index--;
    }
    return (open->list[index].groups & groups) != 0 ? index : 0;
}

/* The same for a name. */
static size_t find_name(const struct assay_open_elements *open,
                        struct assay_bytes name, unsigned barriers)
{
    struct assay_bytes names = assay_buffer_bytes(&open->names);
    uint32_t hash = hash_of(name);

    for (size_t index = open->depth; index > 0; index--) {
        const struct assay_open_element *element = &open->list[index];
        size_t begin = element->name_begin;

        if (element->name_hash == hash &&
            assay_bytes_equal(
                name,
                assay_ascii_slice(names, begin, begin + element->name_len))) {
            return index;
        }
        if ((element->groups & barriers) != 0) {
            break;
        }
    }
    return 0;
}

/* Closes the element at index, if there is one, and those inside it. */
static void close_from(struct assay_open_elements *open, size_t index)
{
    if (index > 0 && index <= open->depth) {
        open->names.len = open->list[index].name_begin;
        open->depth = index - 1;
    }
}

static bool prepare_table_part(struct assay_open_elements *open,
                               unsigned groups)
{
    unsigned parents = ASSAY_EL_TABLE | ASSAY_EL_TEMPLATE;

    if ((groups & (ASSAY_EL_ROW | ASSAY_EL_CELL)) != 0) {
        parents |= ASSAY_EL_SECTION;
    }
    if ((groups & ASSAY_EL_CELL) != 0) {
        parents |= ASSAY_EL_ROW;
    }
    size_t parent = find_group(open, parents, 0);
    if (parent > 0) {
        close_from(open, parent + 1);
    }
    return parent > 0;
}

/* The elements that an end tag doesn't reach past. */
static unsigned barriers_of(unsigned groups)
{
    if ((groups & ASSAY_EL_TEMPLATE) != 0) {
        return 0;
    }
    if ((groups & (ASSAY_EL_TABLE | ASSAY_EL_TABLE_PART)) != 0) {
        return ASSAY_EL_TABLE | ASSAY_EL_TEMPLATE;
    }
    if ((groups & ASSAY_EL_ITEM) != 0) {
        return ASSAY_EL_SCOPE | ASSAY_EL_LIST;
    }
    return (groups & EVERY_BARRIER) != 0 ? ASSAY_EL_SCOPE : EVERY_BARRIER;
}

bool assay_open_elements_prepare(struct assay_open_elements *open,
                                 const struct assay_tag *tag)
{
    unsigned item = tag->groups & (ASSAY_EL_ITEM | ASSAY_EL_DEFINITION);

    if ((tag->groups & ASSAY_EL_TABLE_PART) != 0) {
        return prepare_table_part(open, tag->groups);
    }
    if (item != 0) {
        close_from(open,
                   find_group(open, item, ASSAY_EL_CONTAINER | ASSAY_EL_SCOPE));
    }
    if ((tag->groups & ASSAY_EL_BLOCK) != 0) {
        close_from(open, find_group(open, ASSAY_EL_PARAGRAPH, ASSAY_EL_SCOPE));
    }
    if (assay_ascii_is(tag->name, "a") || assay_ascii_is(tag->name, "button")) {
        (void)assay_open_elements_close(open, tag);
    }
    if ((tag->groups & open->list[open->depth].groups &
         (ASSAY_EL_HEADING | ASSAY_EL_RUBY)) != 0) {
        close_from(open, open->depth);
    }
    return true;
}

/* Browsers carry these two across other elements, until their end tag. */
static bool is_strike(const struct assay_tag *tag)
{
    return assay_ascii_is(tag->name, "s") ||
           assay_ascii_is(tag->name, "strike");
}

unsigned assay_open_elements_marks(const struct assay_open_elements *open)
{
    const struct assay_open_element *innermost = &open->list[open->depth];
    const bool is_struck = open->list[innermost->scope].strike_count > 0;

    if ((innermost->marks & ASSAY_MARK_AID) != 0) {
        return ASSAY_MARK_AID;
    }
    return innermost->marks | (is_struck ? ASSAY_MARK_STRUCK : 0);
}

bool assay_open_elements_has_seams(struct assay_bytes name)
{
    static const char *const names[] = {"mfrac", "mmultiscripts", "mroot",
                                        "msqrt", "mtr",           "munderover"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (assay_ascii_is(name, names[i])) {
            return true;
        }
    }
    return false;
}

unsigned assay_open_elements_count_child(struct assay_open_elements *open)
{
    struct assay_open_element *parent = &open->list[open->depth];
    const struct assay_bytes name =
        assay_ascii_slice(assay_buffer_bytes(&open->names), parent->name_begin,
                          parent->name_begin + parent->name_len);
    const size_t number = ++parent->child_count;
    const bool has_both = assay_ascii_is(name, "msubsup");

    if (number == 2 && (has_both || assay_ascii_is(name, "msub"))) {
        return ASSAY_MARK_LOWERED;
    }
    if ((number == 3 && has_both) ||
        (number == 2 && assay_ascii_is(name, "msup"))) {
        return ASSAY_MARK_RAISED;
    }
    if (number == 2 && assay_ascii_is(name, "mfrac")) {
        return ASSAY_MARK_BAR;
    }
    if (number == 1 && assay_ascii_is(name, "msqrt")) {
        return ASSAY_MARK_ROOT;
    }
    return assay_open_elements_has_seams(name) ? ASSAY_MARK_SEAM : 0;
}

/* Of raised and lowered, the inner one counts. */
static unsigned marks_inside(const struct assay_open_elements *open,
                             const struct assay_tag *tag)
{
    const unsigned heights = ASSAY_MARK_RAISED | ASSAY_MARK_LOWERED;
    const unsigned outer = (tag->groups & ASSAY_EL_SCOPE) != 0
                               ? assay_open_elements_marks(open)
                               : open->list[open->depth].marks;

    return tag->marks |
           ((tag->marks & heights) != 0 ? outer & ~heights : outer);
}

bool assay_open_elements_push(struct assay_open_elements *open,
                              const struct assay_tag *tag, bool is_hidden)
{
    const struct assay_open_element *parent = &open->list[open->depth];

    if (open->depth >= ASSAY_OPEN_ELEMENTS_MAX &&
        (parent->is_hidden || !is_hidden)) {
        return !parent->is_hidden;
    }
    const unsigned marks = marks_inside(open, tag);
    const size_t index = ++open->depth;

    open->list[parent->scope].strike_count += is_strike(tag);
    open->list[index] = (struct assay_open_element){
        .marks = marks,
        .scope = (tag->groups & ASSAY_EL_SCOPE) != 0 ? index : parent->scope,
        .name_begin = open->names.len,
        .name_len = tag->name.len,
        .name_hash = hash_of(tag->name),
        .groups = tag->groups,
        .is_hidden = is_hidden,
        .is_foreign =
            parent->is_foreign || (tag->groups & ASSAY_EL_FOREIGN) != 0,
    };
    assay_buffer_add(&open->names, tag->name);
    return true;
}

bool assay_open_elements_close(struct assay_open_elements *open,
                               const struct assay_tag *tag)
{
    unsigned barriers = barriers_of(tag->groups);
    size_t index = (tag->groups & ASSAY_EL_HEADING) != 0
                       ? find_group(open, ASSAY_EL_HEADING, barriers)
                       : find_name(open, tag->name, barriers);
    bool is_hidden = open->list[index > 0 ? index : open->depth].is_hidden;
    struct assay_open_element *scope =
        &open->list[open->list[open->depth].scope];

    if (is_strike(tag) && scope->strike_count > 0) {
        scope->strike_count--;
    }
    close_from(open, index);
    return is_hidden;
}
