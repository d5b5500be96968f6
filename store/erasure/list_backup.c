/* SPDX-License-Identifier: Apache-2.0 */
/* The erasures in a backup, which is read without LMDB: it may be any file. */
#include "list.h"

#include "../integrity/page_reader.h"
#include "../rows.h"
#include "../write/batch_internal.h"
#include "notes.h"
#include "system/array.h"
#include "takedown_notes.h"

#include <stdlib.h>

/* An erased row. Its note names it by its LSN. */
struct gap {
    uint64_t lsn;
    struct assay_id id;
};

struct reading {
    struct store_erasures *list;
    struct gap *gaps;
    size_t count;
    bool is_by_id; /* Their order; at first it is that of their LSNs. */
    bool has_takedowns;
};

static int compare_gaps(const void *a, const void *b)
{
    const struct gap *first = a;
    const struct gap *second = b;

    return (first->lsn > second->lsn) - (first->lsn < second->lsn);
}

static int compare_ids(const void *a, const void *b)
{
    return memcmp(&((const struct gap *)a)->id, &((const struct gap *)b)->id,
                  sizeof(struct assay_id));
}

/* Marks come after the notes on erased rows, which need the other order. */
static bool marks_gap(struct reading *reading, struct assay_bytes mark)
{
    struct gap sought = {.lsn = 0};

    if (reading->count == 0 || mark.len < sizeof(sought.id)) {
        return false;
    }
    if (!reading->is_by_id) {
        qsort(reading->gaps, reading->count, sizeof(sought), compare_ids);
        reading->is_by_id = true;
    }
    memcpy(&sought.id, mark.data, sizeof(sought.id));
    return bsearch(&sought, reading->gaps, reading->count, sizeof(sought),
                   compare_ids) != NULL;
}

static bool is_takedown(struct assay_bytes envelope)
{
    struct assay_record record;

    return assay_record_parse(envelope, ASSAY_BYTES_NONE, &record, NULL) ==
               ASSAY_OK &&
           record.payload.kind == ASSAY_KIND_TAKEDOWN;
}

static enum assay_err visit_row(void *context,
                                const struct store_reader_entry *entry)
{
    struct reading *reading = context;
    struct store_raw_row row;
    struct gap gap;
    enum assay_err err = store_row_read(entry->value, &row);

    if (err == ASSAY_OK && !reading->has_takedowns) {
        reading->has_takedowns = is_takedown(row.envelope);
    }
    if (err != ASSAY_OK || (row.flags & STORE_ROW_ERASED) == 0) {
        return err;
    }
    if (entry->key.len != sizeof(gap.lsn) ||
        assay_record_id(row.envelope, &gap.id) != ASSAY_OK) {
        return ASSAY_E_CORRUPT;
    }
    memcpy(&gap.lsn, entry->key.data, sizeof(gap.lsn));
    return SYSTEM_ARRAY_PUSH(reading->gaps, reading->count, &gap);
}

static enum assay_err add_note(struct reading *reading, uint64_t lsn,
                               struct assay_bytes value)
{
    const struct gap sought = {.lsn = lsn};
    const struct gap *gap = NULL;
    struct store_erasure note;
    enum assay_err err = store_erase_note_read(value, &note);

    if (err == ASSAY_OK && reading->count > 0) {
        gap = bsearch(&sought, reading->gaps, reading->count, sizeof(sought),
                      compare_gaps);
    }
    return gap != NULL ? store_erasures_add_note(reading->list, &gap->id, &note)
                       : err;
}

static enum assay_err visit_local(void *context,
                                  const struct store_reader_entry *entry)
{
    const struct assay_bytes key = entry->key;
    struct reading *reading = context;
    struct store_erased erased;
    enum assay_err err;

    if (key.len == 1 + sizeof(uint64_t) && key.data[0] == STORE_LOCAL_ERASURE) {
        return add_note(reading, store_get_u64(key.data + 1), entry->value);
    }
    if (key.len == 0 || (key.data[0] == STORE_LOCAL_IMPORTED &&
                         !marks_gap(reading, entry->value))) {
        return ASSAY_OK;
    }
    if (key.data[0] != STORE_LOCAL_ERASED) {
        return store_erasures_add_local(reading->list, key, entry->value);
    }
    err = store_erased_parse(entry->value, &erased);
    return err == ASSAY_OK ? store_erasures_add(reading->list, &erased) : err;
}

static enum assay_err read_table(struct store_reader *reader, const char *name,
                                 struct store_reader_visitor visitor)
{
    bool is_whole = false;
    enum assay_err err =
        store_reader_table(reader, STORE_READER_NOW, name, &visitor, &is_whole);

    return err == ASSAY_OK && !is_whole ? ASSAY_E_CORRUPT : err;
}

enum assay_err store_erasures_of_backup(struct store_erasures *list, int folder,
                                        const char *name)
{
    struct reading reading = {.list = list};
    struct store_reader *reader = NULL;
    enum assay_err err = store_reader_open(folder, name, &reader);

    if (err == ASSAY_OK) {
        err = read_table(reader, "records",
                         (struct store_reader_visitor){&reading, visit_row});
    }
    if (err == ASSAY_OK && reading.count > 0) {
        qsort(reading.gaps, reading.count, sizeof(*reading.gaps), compare_gaps);
    }
    if (err == ASSAY_OK) {
        err = read_table(reader, "local",
                         (struct store_reader_visitor){&reading, visit_local});
    }
    store_reader_close(reader);
    free(reading.gaps);
    if (err == ASSAY_OK && reading.has_takedowns) {
        err = store_takedown_notes_add_backup(list, folder, name);
    }
    return err;
}
