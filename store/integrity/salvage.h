/* SPDX-License-Identifier: Apache-2.0 */
/*
 * salvage.h - finds the records that a damaged database still has. Not
 * installed.
 *
 * The index ids says which records there are, and the table records where they
 * are. What one of the two has lost is taken from the other, and from old
 * copies of pages, which LMDB leaves in the file.
 */
#ifndef ASSAY_STORE_INTEGRITY_SALVAGE_H
#define ASSAY_STORE_INTEGRITY_SALVAGE_H

#include "internal.h"
#include "mend.h"
#include "page_reader.h"

enum store_find_state {
    STORE_FIND_LOST,    /* An index names it, but no copy verifies. */
    STORE_FIND_NO_TEXT, /* It verifies, but its body does not. */
    STORE_FIND_WHOLE
};

struct store_find {
    uint64_t id; /* The first bytes of the record's id. */
    uint64_t lsn;
    uint64_t other_lsn; /* Where index and table disagree; else 0. */
    uint64_t received_s;
    struct store_place place; /* Of its row. */
    uint32_t mended_bit;      /* The row's bit that was wrong; else 0. */
    uint8_t state;            /* enum store_find_state. */
    uint8_t rank;             /* 0: of the newest state; more: older. */
    bool is_listed;           /* The index ids has it. */
};

struct store_salvage {
    struct store_inspection *checking; /* Its hooks hear of the progress. */
    struct store_reader *reader;
    struct store_find *finds; /* In the order of their LSNs. */
    size_t count;
    size_t sorted; /* So many are in the order of their ids. */
    uint8_t rank;
    bool is_complete; /* What finds lacks was not in the ledger. */
    uint64_t done;
    uint8_t mended[STORE_MEND_MAX]; /* The last row that was mended. */
};

/* Finds every record. The reader is lent. ASSAY_E_STOPPED, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_salvage_begin(struct store_inspection *checking,
                                   struct store_reader *reader,
                                   struct store_salvage *salvage_out);
void store_salvage_end(struct store_salvage *salvage);

/* Reads a record that was found, without its body where that is damaged; the
 * bytes are valid until the next call. ASSAY_E_CORRUPT. */
ASSAY_MUST_CHECK
enum assay_err store_salvage_read(struct store_salvage *salvage,
                                  const struct store_find *find,
                                  struct assay_record *record_out);

#endif
