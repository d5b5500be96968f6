/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lists.h - what a mirror and its first node both know of the lists in
 * PROTOCOL 7.3. Errors are the view's. Not installed.
 */
#ifndef ASSAY_STORE_MIRROR_LISTS_H
#define ASSAY_STORE_MIRROR_LISTS_H

#include "../local.h"
#include "protocol/cbor.h"

#define STORE_MIRROR_TEAMS_MAX 1024

/* It ends the wants for the state, the choices and the erasures. Without it,
 * 0.6.0 would take the asker for a mirror that knows no takedowns. */
#define STORE_MIRROR_VERSION 2

/* In the order of a round. */
enum store_mirror_list {
    STORE_MIRROR_STATE = 16,
    STORE_MIRROR_CHOICES,
    STORE_MIRROR_ERASURES,
    STORE_MIRROR_ROWS,
    STORE_MIRROR_BODIES,
    STORE_MIRROR_END
};

/* An entry of the table local. Zeros come before the first. */
struct store_mirror_entry {
    enum store_local_tag tag;
    uint8_t key[STORE_KEY_MAX];
    size_t key_len;
    struct assay_bytes value; /* Borrowed. */
};

/* Moves to the next entry of the choices or the erasures. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_mirror_entry_next(struct store_view *view,
                                       enum store_mirror_list list,
                                       struct store_mirror_entry *entry);

/* The tag and the key. */
void store_mirror_entry_write_place(struct assay_cbor_writer *writer,
                                    const struct store_mirror_entry *entry);
void store_mirror_entry_read_place(struct assay_cbor_reader *reader,
                                   struct store_mirror_entry *entry_out);

/* Reads the next entry of a list; false at the end, and after a failure. */
bool store_mirror_entry_read(struct assay_cbor_reader *reader,
                             enum store_mirror_list list,
                             struct store_mirror_entry *entry_out);

#endif
