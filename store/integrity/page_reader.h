/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_reader.h - reads a damaged database without trusting it. Not installed.
 *
 * LMDB maps the file and follows its pointers, so damage can end the process.
 * This reader copies one page at a time, stays within it, and goes on behind
 * what makes no sense. It reads what LMDB 0.9 writes on 64-bit machines.
 */
#ifndef ASSAY_STORE_INTEGRITY_PAGE_READER_H
#define ASSAY_STORE_INTEGRITY_PAGE_READER_H

#include <stdbool.h>

#include "protocol/bytes.h"
#include "protocol/err.h"

struct store_reader; /* Opaque. */

/* Each commit leaves the state before it readable. */
enum store_reader_age { STORE_READER_NOW, STORE_READER_BEFORE };

/* Bits beside an entry that say where its value ends: 32 of its length, and one
 * of whether the value is on its page. */
#define STORE_READER_BITS 33U

/* Where an entry is in the file. */
struct store_place {
    uint64_t page;
    uint32_t at;
    uint32_t wrong_bit; /* 1 to STORE_READER_BITS; 0 where none is. */
};

/* An entry of a table, or of a page that may be in none. The bytes are valid
 * until the reader is used again. */
struct store_reader_entry {
    struct store_place place;
    struct assay_bytes key;
    struct assay_bytes value;
};

struct store_reader_visitor {
    void *context;
    /* Anything but ASSAY_OK ends the walk, which returns it. */
    enum assay_err (*visit)(void *context,
                            const struct store_reader_entry *entry);
};

/* Opens a database file in a folder. ASSAY_E_CORRUPT where neither of its two
 * headers makes sense; system_files_open's codes; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_reader_open(int folder, const char *name,
                                 struct store_reader **reader_out);

/* Accepts NULL. */
void store_reader_close(struct store_reader *reader);

/* Whether damage hides which of the two states is the newer one. */
bool store_reader_is_doubtful(const struct store_reader *reader);

/* Visits each readable entry of a table, in no order. Where a key can have
 * several values, each is visited by itself, perhaps without the key.
 * *is_whole_out: the table was found, and has as many entries as it says. */
ASSAY_MUST_CHECK
enum assay_err store_reader_table(struct store_reader *reader,
                                  enum store_reader_age age, const char *table,
                                  const struct store_reader_visitor *visitor,
                                  bool *is_whole_out);

/* Visits whatever looks like an entry with a key of that length, on any page,
 * in use or not: also old copies, and entries that were deleted. A value whose
 * length makes no sense is visited with each length that is one bit off. */
ASSAY_MUST_CHECK
enum assay_err store_reader_all(struct store_reader *reader, size_t key_len,
                                const struct store_reader_visitor *visitor);

/* Reads the entry at a place again. ASSAY_E_CORRUPT where it is gone. */
ASSAY_MUST_CHECK
enum assay_err store_reader_get(struct store_reader *reader,
                                const struct store_place *place,
                                struct store_reader_entry *entry_out);

#endif
