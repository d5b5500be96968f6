/* SPDX-License-Identifier: Apache-2.0 */
/*
 * inputs.h - notes what a thread reads of the ledger, so that its result can be
 * kept until one of these inputs changes (changes/changes.h). Not installed.
 *
 * An input is a hash. Two that collide only cost work. Whatever decides who may
 * speak, and what the operator has chosen, is an input of everything, and is
 * not noted.
 */
#ifndef ASSAY_STORE_INPUTS_H
#define ASSAY_STORE_INPUTS_H

#include "protocol/buffer.h"
#include "protocol/id.h"

enum store_input {
    STORE_INPUT_ANY,      /* The result may change with any write. */
    STORE_INPUT_CHECKS,   /* Any new record but a claim that nothing names. */
    STORE_INPUT_BODILESS, /* A body that may still come. */
    STORE_INPUT_INDEX,    /* The search index. */
    STORE_INPUT_FILES,    /* Plus the first byte of a saved file's hash. */
    STORE_INPUT_HASHES = STORE_INPUT_FILES + 256
};

/* Begins as zeros. The caller clears the list. */
struct store_inputs {
    struct assay_buffer list; /* Of uint32_t. */
    uint32_t recent[64];
};

/* From now on this thread notes into inputs, or with NULL nowhere. Returns
 * where it has noted so far. */
struct store_inputs *store_inputs_into(struct store_inputs *inputs);

/* Ends the noting, and leaves each input once in the list, in order. Too many
 * become STORE_INPUT_ANY. */
void store_inputs_end(struct store_inputs *inputs);

void store_inputs_note(uint32_t input);

/* Stands for a record: whether it is held, and what names it. */
uint32_t store_input_of_id(const struct assay_id *id);

/* Stands for any other key, in a space of the caller's choice. */
uint32_t store_input_of_key(uint64_t space, struct assay_bytes key);

/* Whether records of a kind say who speaks, or by which name. Views remember
 * what these say, so a change of one counts as a change of everything. */
bool store_kind_is_about_authors(uint64_t kind);

int store_inputs_compare(const void *left, const void *right);

#endif
