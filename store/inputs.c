/* SPDX-License-Identifier: Apache-2.0 */
#include "inputs.h"

#include "protocol/kind.h"
#include "system/array.h"

/* A list's page or a sitemap has some thousand. */
#define INPUTS_MAX 65536

static _Thread_local struct store_inputs *current;

static uint32_t of_hash(uint32_t hash)
{
    return hash < STORE_INPUT_HASHES ? hash + STORE_INPUT_HASHES : hash;
}

struct store_inputs *store_inputs_into(struct store_inputs *inputs)
{
    struct store_inputs *before = current;

    current = inputs;
    return before;
}

void store_inputs_end(struct store_inputs *inputs)
{
    const uint32_t any = STORE_INPUT_ANY;

    current = NULL;
    if (inputs->list.len >= INPUTS_MAX * sizeof(any)) {
        inputs->list.len = 0;
        SYSTEM_ARRAY_ADD(&inputs->list, any);
    }
    (void)system_array_unique(&inputs->list, sizeof(any), store_inputs_compare);
}

void store_inputs_note(uint32_t input)
{
    if (current == NULL || current->list.len >= INPUTS_MAX * sizeof(input)) {
        return;
    }
    uint32_t *recent =
        &current->recent[input % (sizeof(current->recent) / sizeof(input))];

    if (*recent != input || input == STORE_INPUT_ANY) {
        *recent = input;
        SYSTEM_ARRAY_ADD(&current->list, input);
    }
}

uint32_t store_input_of_id(const struct assay_id *id)
{
    uint32_t hash = 0;

    memcpy(&hash, id->hash, sizeof(hash));
    return of_hash(hash);
}

uint32_t store_input_of_key(uint64_t space, struct assay_bytes key)
{
    const uint64_t odd = UINT64_C(0x9e3779b97f4a7c15);
    uint64_t hash = (space + 1) * odd;

    for (size_t i = 0; i < key.len; i++) {
        hash = (hash ^ hash >> 32 ^ key.data[i]) * odd;
    }
    return of_hash((uint32_t)(hash >> 32));
}

bool store_kind_is_about_authors(uint64_t kind)
{
    return assay_kind_is_authority(kind) || kind == ASSAY_KIND_DESK ||
           kind == ASSAY_KIND_BYLINE || kind == ASSAY_KIND_SEPARATION ||
           kind == ASSAY_KIND_MOVE || kind == ASSAY_KIND_SITE;
}

int store_inputs_compare(const void *left, const void *right)
{
    return system_array_order(*(const uint32_t *)left,
                              *(const uint32_t *)right);
}
