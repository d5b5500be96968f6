/* SPDX-License-Identifier: Apache-2.0 */
/*
 * If two different ratings or speakers with one id are equally near, the review
 * is refused.
 */
#include "json_nodes.h"

#include "system/array.h"

/* An id's list has three entries for each object. */
enum { NODE_OBJECT, NODE_SCOPE, NODE_END, NODE_SIZE };

/* The nearest object is next to the place; one more may be as near. */
#define NEIGHBOURS 2

#define WHOLE_TEXT (SIZE_MAX - 1)
#define OUT_OF_REACH SIZE_MAX

struct scope {
    const uint8_t *begin;
    const uint8_t *end;
    size_t parent;
    bool is_graph;
};

static struct scope *scope_at(const struct fmt_nodes *nodes, size_t number)
{
    return (struct scope *)system_array_items(&nodes->scopes) + number - 1;
}

static uintptr_t number_at(const json_t *list, size_t index, size_t entry)
{
    return (uintptr_t)json_integer_value(
        json_array_get(list, index * NODE_SIZE + entry));
}

/* The size of the smallest scope that has both the node and the place. */
static size_t distance(const struct fmt_nodes *nodes, size_t number,
                       const uint8_t *place, bool is_local)
{
    while (number != 0) {
        const struct scope *scope = scope_at(nodes, number);

        if (scope->begin <= place && place < scope->end) {
            return (size_t)(scope->end - scope->begin);
        }
        if (scope->is_graph && is_local) {
            return OUT_OF_REACH;
        }
        number = scope->parent;
    }
    return WHOLE_TEXT;
}

static size_t count_before(const json_t *list, const uint8_t *place)
{
    size_t low = 0;

    for (size_t high = json_array_size(list) / NODE_SIZE; low < high;) {
        const size_t middle = low + (high - low) / 2;

        if (number_at(list, middle, NODE_END) <= (uintptr_t)place) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

size_t fmt_nodes_open(struct fmt_nodes *nodes, const uint8_t *begin,
                      size_t parent, bool is_graph)
{
    const struct scope scope = {begin, begin, parent, is_graph};

    SYSTEM_ARRAY_ADD(&nodes->scopes, scope);
    nodes->has_failed |= nodes->scopes.has_failed;
    return nodes->has_failed ? 0 : nodes->scopes.len / sizeof(scope);
}

void fmt_nodes_close(struct fmt_nodes *nodes, size_t scope, const uint8_t *end)
{
    scope_at(nodes, scope)->end = end;
}

void fmt_nodes_add(struct fmt_nodes *nodes, json_t *object, size_t scope,
                   const uint8_t *end)
{
    const char *id = json_string_value(json_object_get(object, "@id"));

    if (nodes->by_id == NULL) {
        nodes->by_id = json_object();
    }
    if (json_object_get(nodes->by_id, id) == NULL) {
        (void)json_object_set_new_nocheck(nodes->by_id, id, json_array());
    }
    json_t *list = json_object_get(nodes->by_id, id);
    json_t *last = json_array_get(list, json_array_size(list) - NODE_SIZE);
    /* Equal neighbours are one object, so a look-up compares no texts. */
    object = json_equal(object, last) ? last : object;
    nodes->has_failed |=
        json_array_append(list, object) != 0 ||
        json_array_append_new(list, json_integer((json_int_t)scope)) != 0 ||
        json_array_append_new(list, json_integer((json_int_t)(uintptr_t)end)) !=
            0;
}

const json_t *fmt_nodes_find(const struct fmt_nodes *nodes, const char *id,
                             const uint8_t *place, bool *is_unclear)
{
    const json_t *list =
        nodes->has_failed ? NULL : json_object_get(nodes->by_id, id);
    const bool is_local =
        strncmp(id, "_:", 2) == 0 || (!nodes->is_page && !strchr(id, ':'));
    const size_t count = json_array_size(list) / NODE_SIZE;
    const size_t before = count_before(list, place);
    const json_t *nearest = NULL;
    size_t least = OUT_OF_REACH;
    bool has_tie = false;

    for (size_t i = before > NEIGHBOURS ? before - NEIGHBOURS : 0;
         i < count && i < before + NEIGHBOURS; i++) {
        const json_t *object = json_array_get(list, i * NODE_SIZE);
        const size_t size =
            distance(nodes, number_at(list, i, NODE_SCOPE), place, is_local);

        if (size <= least && size != OUT_OF_REACH) {
            has_tie = size == least && (has_tie || object != nearest);
            nearest = object;
            least = size;
        }
    }
    *is_unclear |= has_tie;
    return nearest;
}

void fmt_nodes_clear(struct fmt_nodes *nodes)
{
    json_decref(nodes->by_id);
    assay_buffer_clear(&nodes->scopes);
    *nodes = (struct fmt_nodes){.is_page = nodes->is_page};
}
