/* SPDX-License-Identifier: Apache-2.0 */
#include "salvage.h"

#include <stdlib.h>
#include <string.h>

#include "../rows.h"
#include "system/array.h"

#define PROGRESS_EVERY 1000

/* Single wrong bits are rare. Where there is more damage than this, mending
 * would take minutes and help little. */
#define TRIES_MAX 100

static enum assay_err add(struct store_salvage *salvage,
                          const struct store_find *find)
{
    return SYSTEM_ARRAY_PUSH(salvage->finds, salvage->count, find);
}

static uint64_t first_bytes(const struct assay_id *id)
{
    return store_get_u64(id->hash);
}

/* Verifies the record of a row; its first bytes and state go into find. */
static void judge(const struct store_raw_row *row, struct store_find *find)
{
    struct assay_record record;
    enum assay_err err =
        assay_record_parse(row->envelope, row->body, &record, NULL);

    if (err == ASSAY_E_LIMIT) { /* A wrong length can make the body too long. */
        err =
            assay_record_parse(row->envelope, ASSAY_BYTES_NONE, &record, NULL);
    }
    find->state = STORE_FIND_LOST;
    if (err != ASSAY_OK) {
        return;
    }
    err = assay_record_check(&record);
    if (err == ASSAY_OK || err == ASSAY_E_BODY) {
        find->id = first_bytes(&record.id);
        find->received_s = row->received_s;
        find->state = err == ASSAY_OK ? STORE_FIND_WHOLE : STORE_FIND_NO_TEXT;
    }
}

static enum assay_err tell_progress(struct store_salvage *salvage)
{
    const struct store_integrity_hooks *hooks = salvage->checking->hooks;

    return ++salvage->done % PROGRESS_EVERY != 0 || hooks->progress == NULL ||
                   hooks->progress(hooks->context, salvage->done, 0)
               ? ASSAY_OK
               : ASSAY_E_STOPPED;
}

/* An entry of the index ids. */
static enum assay_err add_listed(void *context,
                                 const struct store_reader_entry *entry)
{
    struct store_salvage *salvage = context;
    struct store_find find = {.rank = salvage->rank, .is_listed = true};

    if (entry->value.len != sizeof(find.id) + STORE_LSN_SIZE) {
        return ASSAY_OK;
    }
    find.id = store_get_u64(entry->value.data);
    find.lsn =
        store_get_number(entry->value.data + sizeof(find.id), STORE_LSN_SIZE);
    return add(salvage, &find);
}

/* A row of the table records. False where the entry cannot be one. */
static bool take_row(const struct store_reader_entry *entry,
                     struct store_find *find, struct store_raw_row *row)
{
    if (entry->key.len != sizeof(find->lsn) ||
        store_row_read(entry->value, row) != ASSAY_OK) {
        return false;
    }
    memcpy(&find->lsn, entry->key.data, sizeof(find->lsn));
    find->id = store_get_u64(row->id);
    find->place = entry->place;
    return true;
}

static enum assay_err add_row(void *context,
                              const struct store_reader_entry *entry)
{
    struct store_salvage *salvage = context;
    struct store_find find = {.rank = salvage->rank};
    struct store_raw_row row;
    enum assay_err err = tell_progress(salvage);

    if (err != ASSAY_OK || !take_row(entry, &find, &row)) {
        return err;
    }
    judge(&row, &find);
    return add(salvage, &find);
}

/* Reads a table; where that is damaged, also as it was one commit earlier.
 * *is_whole_out: nothing of the table is missing. */
static enum assay_err
read_table(struct store_salvage *salvage, enum store_table table,
           enum assay_err (*visit)(void *context,
                                   const struct store_reader_entry *entry),
           bool *is_whole_out)
{
    const struct store_reader_visitor visitor = {salvage, visit};
    const char *name = store_integrity_table_name(table);
    bool is_before_whole = false;
    enum assay_err err;

    salvage->rank = STORE_READER_NOW;
    err = store_reader_table(salvage->reader, STORE_READER_NOW, name, &visitor,
                             is_whole_out);
    if (err == ASSAY_OK &&
        (!*is_whole_out || store_reader_is_doubtful(salvage->reader))) {
        salvage->rank = STORE_READER_BEFORE;
        err = store_reader_table(salvage->reader, STORE_READER_BEFORE, name,
                                 &visitor, &is_before_whole);
        *is_whole_out = *is_whole_out && is_before_whole;
    }
    return err;
}

/* The best copy of a record comes first. */
static int compare_copies(const struct store_find *a,
                          const struct store_find *b)
{
    int order = system_array_order(b->state, a->state);

    return order != 0 ? order : system_array_order(a->rank, b->rank);
}

static int compare_ids(const void *left, const void *right)
{
    const struct store_find *a = left;
    const struct store_find *b = right;
    int order = system_array_order(a->id, b->id);

    if (order == 0) {
        order = system_array_order(a->lsn, b->lsn);
    }
    return order != 0 ? order : compare_copies(a, b);
}

/* Of two with one number, the one whose number is sure comes first. */
static int compare_lsns(const void *left, const void *right)
{
    const struct store_find *a = left;
    const struct store_find *b = right;
    int order = system_array_order(a->lsn, b->lsn);

    if (order == 0) {
        order = system_array_order(a->state == STORE_FIND_LOST,
                                   b->state == STORE_FIND_LOST);
    }
    if (order == 0) {
        order = system_array_order(a->other_lsn != 0, b->other_lsn != 0);
    }
    if (order == 0 && a->state == STORE_FIND_LOST) {
        /* The row is damaged, so the index knows the id better. */
        order = system_array_order(b->is_listed, a->is_listed);
    }
    return order != 0 ? order : compare_copies(a, b);
}

static void sort(struct store_salvage *salvage,
                 int (*compare)(const void *left, const void *right))
{
    if (salvage->count > 0) {
        qsort(salvage->finds, salvage->count, sizeof(*salvage->finds), compare);
    }
}

/* Whether an entry only has what the index says. Page 0 has no rows. */
static bool is_without_row(const struct store_find *find)
{
    return find->place.page == 0;
}

/* Leaves one of all copies of a record that have the same number. */
static void join_copies(struct store_salvage *salvage)
{
    struct store_find *finds = salvage->finds;
    size_t kept = 0;

    sort(salvage, compare_ids);
    for (size_t i = 0; i < salvage->count; i++) {
        if (kept > 0 && finds[kept - 1].id == finds[i].id &&
            finds[kept - 1].lsn == finds[i].lsn) {
            finds[kept - 1].is_listed |= finds[i].is_listed;
            if (is_without_row(&finds[kept - 1])) {
                finds[kept - 1].place = finds[i].place;
            }
        } else {
            finds[kept++] = finds[i];
        }
    }
    salvage->count = kept;
}

/* The index gives a record one number, and its row has another: the smaller one
 * is tried first, since numbers are given one by one, from 1. */
static void join_numbers(struct store_find *listed,
                         const struct store_find *row)
{
    const uint64_t lsn = listed->lsn;

    *listed = *row;
    listed->is_listed = true;
    listed->other_lsn = lsn;
    if (row->lsn == 0 || (lsn != 0 && lsn < row->lsn)) {
        listed->lsn = lsn;
        listed->other_lsn = row->lsn;
    }
}

/* Joins what index and table say of one record, where they disagree on its
 * number. What is left over has its id set to 0. */
static void join_group(struct store_find *finds, size_t count)
{
    struct store_find *whole = NULL;

    for (size_t i = 0; i < count; i++) {
        if (finds[i].is_listed && !is_without_row(&finds[i])) {
            whole = &finds[i];
        }
    }
    for (size_t i = 0; i < count; i++) {
        for (size_t j = 0; j < count && whole == NULL; j++) {
            if (finds[i].is_listed && !finds[j].is_listed) {
                join_numbers(&finds[i], &finds[j]);
                whole = &finds[i];
            }
        }
    }
    for (size_t i = 0; i < count && whole != NULL; i++) {
        if (!finds[i].is_listed || is_without_row(&finds[i])) {
            finds[i].id = 0;
        }
    }
}

static void join_unlisted(struct store_salvage *salvage)
{
    struct store_find *finds = salvage->finds;
    size_t kept = 0;

    for (size_t first = 0, end = 0; first < salvage->count; first = end) {
        while (end < salvage->count && finds[end].id == finds[first].id) {
            end++;
        }
        if (end - first > 1) {
            join_group(&finds[first], end - first);
        }
        for (size_t i = first; i < end; i++) {
            if (finds[i].id != 0) {
                finds[kept++] = finds[i];
            }
        }
    }
    salvage->count = kept;
}

static struct store_find *find_id(struct store_salvage *salvage, uint64_t id)
{
    size_t low = 0;
    size_t high = salvage->sorted;

    while (low < high) {
        size_t middle = low + (high - low) / 2;

        if (salvage->finds[middle].id < id) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < salvage->sorted && salvage->finds[low].id == id
               ? &salvage->finds[low]
               : NULL;
}

/* A row on any page, perhaps an old one: it may be a better copy of a record
 * that the ledger has. One that no index names may have been deleted, so that
 * it is taken only where neither table can be read. */
static enum assay_err add_copy(void *context,
                               const struct store_reader_entry *entry)
{
    struct store_salvage *salvage = context;
    struct store_find copy = {.rank = salvage->rank};
    struct store_raw_row row;
    struct store_find *held = NULL;
    struct assay_id id;
    enum assay_err err = tell_progress(salvage);

    if (err != ASSAY_OK || !take_row(entry, &copy, &row) ||
        assay_record_id(row.envelope, &id) != ASSAY_OK) {
        return err;
    }
    held = find_id(salvage, first_bytes(&id));
    if (held == NULL ? salvage->is_complete : held->state == STORE_FIND_WHOLE) {
        return ASSAY_OK;
    }
    /* A copy from before the text arrived would hide that the text is lost. */
    if (held != NULL && held->state == STORE_FIND_NO_TEXT &&
        row.body.len == 0) {
        return ASSAY_OK;
    }
    judge(&row, &copy);
    if (held == NULL) {
        return copy.state == STORE_FIND_LOST ? ASSAY_OK : add(salvage, &copy);
    }
    if (copy.state > held->state) {
        copy.lsn = held->lsn;
        copy.is_listed = held->is_listed;
        *held = copy;
    }
    return ASSAY_OK;
}

static bool is_whole(const struct store_salvage *salvage)
{
    for (size_t i = 0; i < salvage->count; i++) {
        if (salvage->finds[i].state != STORE_FIND_WHOLE) {
            return false;
        }
    }
    return salvage->is_complete;
}

static enum assay_err look_everywhere(struct store_salvage *salvage)
{
    const struct store_reader_visitor visitor = {salvage, add_copy};
    enum assay_err err;

    salvage->rank = STORE_READER_BEFORE + 1;
    salvage->sorted = salvage->count;
    err = store_reader_all(salvage->reader, sizeof(uint64_t), &visitor);
    if (err == ASSAY_OK) {
        join_copies(salvage);
        join_unlisted(salvage);
    }
    return err;
}

/* Copies the row of a find to where it can be mended. */
static enum assay_err copy_row(struct store_salvage *salvage,
                               const struct store_find *find,
                               struct assay_bytes *row_out)
{
    struct store_reader_entry entry;
    enum assay_err err =
        store_reader_get(salvage->reader, &find->place, &entry);

    if (err == ASSAY_OK && entry.value.len > sizeof(salvage->mended)) {
        err = ASSAY_E_LIMIT;
    }
    if (err == ASSAY_OK) {
        memcpy(salvage->mended, entry.value.data, entry.value.len);
        *row_out = (struct assay_bytes){salvage->mended, entry.value.len};
    }
    return err;
}

/* Tries other lengths for a row: a wrong one cuts its body, or adds to it. */
static bool mend_length(struct store_salvage *salvage, struct store_find *find)
{
    for (uint32_t bit = 0; bit <= STORE_READER_BITS; bit++) {
        struct store_find tried = *find;
        struct store_reader_entry entry;
        struct store_raw_row row;

        tried.place.wrong_bit = bit;
        if (store_reader_get(salvage->reader, &tried.place, &entry) ==
                ASSAY_OK &&
            store_row_read(entry.value, &row) == ASSAY_OK) {
            judge(&row, &tried);
            if (tried.state == STORE_FIND_WHOLE) {
                *find = tried;
                return true;
            }
        }
    }
    return false;
}

static void mend_bit(struct store_salvage *salvage, struct store_find *find)
{
    struct assay_bytes bytes;
    struct store_raw_row row;
    size_t bit = 0;

    if (copy_row(salvage, find, &bytes) == ASSAY_OK &&
        store_mend_row(salvage->mended, bytes.len, &bit) &&
        store_row_read(bytes, &row) == ASSAY_OK) {
        judge(&row, find);
        find->mended_bit = (uint32_t)bit;
    }
}

/* Mends records of which no copy is whole. */
static void mend(struct store_salvage *salvage)
{
    size_t tries = 0;

    for (size_t i = 0; i < salvage->count && tries < TRIES_MAX; i++) {
        struct store_find *find = &salvage->finds[i];

        if (find->state != STORE_FIND_WHOLE && !is_without_row(find)) {
            tries++;
            if (!mend_length(salvage, find)) {
                mend_bit(salvage, find);
            }
        }
    }
}

/* Gives each record a number of its own, and puts them in that order. */
static void settle_numbers(struct store_salvage *salvage)
{
    struct store_find *finds = salvage->finds;
    size_t kept = 0;

    sort(salvage, compare_lsns);
    for (size_t i = 0; i < salvage->count; i++) {
        bool is_taken = kept > 0 && finds[kept - 1].lsn == finds[i].lsn;

        if (is_taken && finds[i].state == STORE_FIND_LOST) {
            continue; /* The index is wrong, not the record. */
        }
        finds[kept] = finds[i];
        if (is_taken && finds[i].other_lsn != 0) {
            finds[kept].lsn = finds[i].other_lsn;
        }
        kept++;
    }
    salvage->count = kept;
    sort(salvage, compare_lsns);
}

enum assay_err store_salvage_begin(struct store_inspection *checking,
                                   struct store_reader *reader,
                                   struct store_salvage *salvage_out)
{
    struct store_salvage salvage = {.checking = checking, .reader = reader};
    bool has_ids = false;
    bool has_rows = false;
    enum assay_err err = read_table(&salvage, STORE_IDS, add_listed, &has_ids);

    if (err == ASSAY_OK) {
        err = read_table(&salvage, STORE_RECORDS, add_row, &has_rows);
    }
    if (err == ASSAY_OK) {
        salvage.is_complete = has_ids || has_rows;
        join_copies(&salvage);
        join_unlisted(&salvage);
        mend(&salvage);
        err = is_whole(&salvage) ? ASSAY_OK : look_everywhere(&salvage);
    }
    if (err == ASSAY_OK) {
        mend(&salvage); /* What was found elsewhere. */
    }
    if (err != ASSAY_OK) {
        store_salvage_end(&salvage);
        return err;
    }
    settle_numbers(&salvage);
    *salvage_out = salvage;
    return ASSAY_OK;
}

void store_salvage_end(struct store_salvage *salvage)
{
    free(salvage->finds);
    salvage->finds = NULL;
}

/* The row of a record that was found, mended if it had a wrong bit. */
static enum assay_err read_row(struct store_salvage *salvage,
                               const struct store_find *find,
                               struct assay_bytes *row_out)
{
    struct store_reader_entry entry;
    enum assay_err err;

    if (find->mended_bit != 0) {
        err = copy_row(salvage, find, row_out);
        if (err == ASSAY_OK) {
            salvage->mended[find->mended_bit / 8] ^=
                (uint8_t)(1U << (find->mended_bit % 8));
        }
        return err;
    }
    err = store_reader_get(salvage->reader, &find->place, &entry);
    if (err == ASSAY_OK) {
        *row_out = entry.value;
    }
    return err;
}

enum assay_err store_salvage_read(struct store_salvage *salvage,
                                  const struct store_find *find,
                                  struct assay_record *record_out)
{
    struct assay_bytes bytes;
    struct store_raw_row row;
    enum assay_err err = read_row(salvage, find, &bytes);

    if (err == ASSAY_OK) {
        err = store_row_read(bytes, &row);
    }
    if (err == ASSAY_OK &&
        assay_record_parse(row.envelope,
                           find->state == STORE_FIND_WHOLE ? row.body
                                                           : ASSAY_BYTES_NONE,
                           record_out, NULL) != ASSAY_OK) {
        err = ASSAY_E_CORRUPT;
    }
    return err;
}
