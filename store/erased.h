/* SPDX-License-Identifier: Apache-2.0 */
/*
 * erased.h - the list of erasures. It names records by id, so an entry holds in
 * any ledger, also before the record arrives. Not installed.
 */
#ifndef ASSAY_STORE_ERASED_H
#define ASSAY_STORE_ERASED_H

#include "protocol/cbor.h"
#include "protocol/limits.h"
#include "view.h"

/* The longest entry: a reason, three hashes and the heads of all items. */
#define STORE_ERASED_MAX (ASSAY_TEXT_MAX + 128)

/* What the operator has decided about a body. */
enum store_order { STORE_ORDER_NONE, STORE_ORDER_ERASE, STORE_ORDER_LIFT };

struct store_erased {
    struct assay_id id;
    enum store_order order;
    uint64_t at_s; /* Of the order; without one, of the erasure. */
    struct assay_bytes reason;
    bool has_by;
    struct assay_id by; /* A retraction that erased the body. */
    bool has_page;
    uint8_t page[ASSAY_HASH_SIZE]; /* The bytes that a capture named. */
};

/* How often the list has changed, and how often it had when the database file
 * was last wiped. */
struct store_erased_counts {
    uint64_t changed;
    uint64_t wiped;
};

/* An entry as CBOR; the reason borrows from the reader's input. */
void store_erased_read(struct assay_cbor_reader *reader,
                       struct store_erased *entry_out);
void store_erased_write(struct assay_cbor_writer *writer,
                        const struct store_erased *entry);

/* Reads the value of an entry in the table. ASSAY_E_CORRUPT. */
ASSAY_MUST_CHECK
enum assay_err store_erased_parse(struct assay_bytes value,
                                  struct store_erased *entry_out);

/* The entry of a record; one with nothing but the id where there is none. The
 * reason is lent until the next write. */
ASSAY_MUST_CHECK
enum assay_err store_erased_get(struct store_view *view,
                                const struct assay_id *id,
                                struct store_erased *entry_out);

/* The entry with the next id after that of *entry (begin with zeros).
 * ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err store_erased_next(struct store_view *view,
                                 struct store_erased *entry);

/* Writes an entry in a batch's view, and counts the change if it is one. An
 * entry with neither an order nor a retraction is deleted. */
ASSAY_MUST_CHECK
enum assay_err store_erased_put(struct store_view *view,
                                const struct store_erased *entry);

/* Zeros where nothing was counted yet. */
ASSAY_MUST_CHECK
enum assay_err store_erased_counts_get(struct store_view *view,
                                       struct store_erased_counts *counts_out);
ASSAY_MUST_CHECK
enum assay_err
store_erased_counts_put(struct store_view *view,
                        const struct store_erased_counts *counts);

/* Counts a change, so that the ledger is tidied again. */
ASSAY_MUST_CHECK
enum assay_err store_erased_touch(struct store_view *view);

#endif
