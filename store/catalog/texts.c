/* SPDX-License-Identifier: Apache-2.0 */
#include "texts.h"

#include "../files.h"
#include "../internal.h"
#include "../words/address.h"
#include "../words/array.h"

#include <time.h>

/* Text in one transaction; a page counts as at least PAGE_COST bytes. */
#define STEP_BYTES ((size_t)2 * 1024 * 1024)
#define PAGE_COST 2048

static void insert(struct store_sql *sql, uint64_t id,
                   const struct store_field_text *list, size_t count)
{
    struct assay_buffer head = {0};
    struct assay_buffer rest = {0};
    char key[STORE_ADDRESS_KEY_SIZE];
    struct store_statement *put = STORE_SQL(
        sql, "INSERT INTO texts(rowid, head, rest) VALUES(?, ?, ?)", id);

    for (size_t i = 0; i < count; i++) {
        if (STORE_FIELD_IS_ADDRESS(list[i].field)) {
            store_address_key(list[i].text, key);
            assay_buffer_add_byte(&rest, ' ');
            assay_buffer_add(&rest, assay_bytes_of(key));
        } else {
            store_words_fold(list[i].text, list[i].field == STORE_FIELD_CLAIM
                                               ? &head
                                               : &rest);
        }
    }
    store_sql_bind(put, 2, assay_buffer_bytes(&head));
    store_sql_bind(put, 3, assay_buffer_bytes(&rest));
    assay_buffer_clear_for(&head, &rest);
    (void)store_sql_ok(sql, assay_buffer_err(&rest));
    (void)store_sql_next(put);
    assay_buffer_clear(&rest);
}

/* Pages arrive without a commit, but each changes the time of its folder. */
static uint64_t last_arrival_s(struct store_ledger *ledger)
{
    const struct dirent *entry = NULL;
    struct stat info;
    DIR *folder = NULL;
    time_t last_s = 0;

    if (store_files_list(ledger->dir_fd, "captures", &folder) != ASSAY_OK) {
        return 0;
    }
    while ((entry = readdir(folder)) != NULL) {
        if (entry->d_name[0] != '.' &&
            fstatat(dirfd(folder), entry->d_name, &info, 0) == 0 &&
            info.st_ctime > last_s) {
            last_s = info.st_ctime;
        }
    }
    (void)closedir(folder);
    return (uint64_t)last_s;
}

static uint64_t next_unread(struct store_sql *sql, uint64_t after_lsn,
                            uint64_t arrival_s)
{
    return store_sql_value(STORE_SQL(
        sql, "SELECT lsn FROM unread WHERE lsn > ? AND tried <= ? ORDER BY lsn",
        after_lsn, arrival_s));
}

static void forget_unread(struct store_sql *sql, uint64_t lsn)
{
    STORE_SQL_RUN(sql, "DELETE FROM unread WHERE lsn = ?", lsn);
}

/* Returns the length of the text. */
static size_t add_page(struct store_catalog *catalog, struct store_view *view,
                       uint64_t lsn)
{
    const uint64_t now_s = (uint64_t)time(NULL);
    struct assay_buffer text = {0};
    struct store_row row;

    if (!store_catalog_found(catalog, store_view_by_lsn(view, lsn, &row)) ||
        !store_catalog_found(
            catalog, store_fields_page(catalog->ledger, &row.record, &text))) {
        STORE_SQL_RUN(&catalog->sql, "REPLACE INTO unread VALUES(?, ?)", lsn,
                      now_s);
        assay_buffer_clear(&text);
        return 0;
    }
    const struct store_field_text page = {STORE_FIELD_PAGE,
                                          assay_buffer_bytes(&text)};
    if (text.len > 0) {
        insert(&catalog->sql, STORE_TEXT_ID(STORE_RANK_PAGE, lsn), &page, 1);
    }
    forget_unread(&catalog->sql, lsn);
    assay_buffer_clear(&text);
    return page.text.len;
}

/* FTS5 writes a segment whenever a row's number is below the last one. */
void store_texts_add(struct store_catalog *catalog, struct store_view *view,
                     struct assay_buffer *ids)
{
    const uint64_t *list = store_array_items(ids);
    const size_t count =
        store_array_unique(ids, sizeof(*list), store_array_compare_u64);
    struct store_fields fields;
    struct store_row row;

    for (size_t i = 0; i < count; i++) {
        if (!store_sql_ok(
                &catalog->sql,
                store_view_by_lsn(view, STORE_TEXT_LSN(list[i]), &row))) {
            return;
        }
        store_fields_of(&row.record, &fields);
        if (fields.count > 0) {
            insert(&catalog->sql, list[i], fields.list, fields.count);
        }
        if (fields.rank == STORE_RANK_CAPTURE) {
            STORE_SQL_RUN(&catalog->sql, "INSERT INTO unread VALUES(?, 0)",
                          row.lsn);
        }
    }
}

void store_texts_remove(struct store_catalog *catalog, uint64_t lsn)
{
    for (int rank = STORE_RANK_PAGE; rank <= STORE_RANK_MAX; rank++) {
        STORE_SQL_RUN(&catalog->sql, "DELETE FROM texts WHERE rowid = ?",
                      STORE_TEXT_ID(rank, lsn));
    }
    forget_unread(&catalog->sql, lsn);
}

bool store_texts_has_pages(struct store_catalog *catalog, uint64_t after_lsn)
{
    return next_unread(&catalog->sql, after_lsn, INT64_MAX) != 0 &&
           next_unread(&catalog->sql, after_lsn,
                       last_arrival_s(catalog->ledger)) != 0;
}

void store_texts_add_pages(struct store_catalog *catalog,
                           struct store_view *view, uint64_t *after_lsn)
{
    const uint64_t arrival_s = last_arrival_s(catalog->ledger);

    for (size_t done = 0; done < STEP_BYTES;) {
        const uint64_t lsn = next_unread(&catalog->sql, *after_lsn, arrival_s);

        if (lsn == 0) {
            return;
        }
        done += PAGE_COST + add_page(catalog, view, lsn);
        *after_lsn = lsn;
    }
}
