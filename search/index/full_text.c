/* SPDX-License-Identifier: Apache-2.0 */
#include "full_text.h"

#include "../words/forms.h"
#include "../words/url_terms.h"
#include "store/contents.h"
#include "store/internal.h"
#include "system/array.h"
#include "system/files.h"

#include <time.h>

/* Text in one transaction; a page counts as at least PAGE_COST bytes. */
#define STEP_BYTES ((size_t)2 * 1024 * 1024)
#define PAGE_COST 2048

/* A claim has a reader, for the other forms of its words. */
static void insert(struct search_sql *sql, uint64_t id,
                   const struct search_reader *reader,
                   const struct search_field_text *list, size_t count)
{
    struct assay_buffer head = {0};
    struct assay_buffer rest = {0};
    char key[SEARCH_ADDRESS_KEY_SIZE];
    struct search_statement *put = SEARCH_SQL(
        sql, "INSERT INTO texts(rowid, head, rest) VALUES(?, ?, ?)", id);

    for (size_t i = 0; i < count; i++) {
        if (SEARCH_FIELD_IS_ADDRESS(list[i].field)) {
            search_address_key(list[i].text, key);
            assay_buffer_add_byte(&rest, ' ');
            assay_buffer_add(&rest, assay_bytes_of(key));
        } else {
            search_words_fold(list[i].text, list[i].field == SEARCH_FIELD_CLAIM
                                                ? &head
                                                : &rest);
        }
    }
    for (size_t i = 0; reader != NULL && i < count; i++) {
        if (!SEARCH_FIELD_IS_ADDRESS(list[i].field)) {
            search_forms_index(reader, list[i].text, &rest);
        }
    }
    search_sql_bind(put, 2, assay_buffer_bytes(&head));
    search_sql_bind(put, 3, assay_buffer_bytes(&rest));
    assay_buffer_clear_for(&head, &rest);
    (void)search_sql_ok(sql, assay_buffer_err(&rest));
    (void)search_sql_next(put);
    assay_buffer_clear(&rest);
}

/* Pages arrive without a commit, but each changes the time of its folder. */
static uint64_t last_arrival_s(struct store_ledger *ledger)
{
    const struct dirent *entry = NULL;
    struct stat info;
    DIR *folder = NULL;
    time_t last_s = 0;

    if (system_files_list(ledger->dir_fd, STORE_PATH_CAPTURES, &folder) !=
        ASSAY_OK) {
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

static uint64_t next_unread(struct search_sql *sql, uint64_t after_lsn,
                            uint64_t arrival_s)
{
    return search_sql_value(SEARCH_SQL(
        sql, "SELECT lsn FROM unread WHERE lsn > ? AND tried <= ? ORDER BY lsn",
        after_lsn, arrival_s));
}

static void forget_unread(struct search_sql *sql, uint64_t lsn)
{
    SEARCH_SQL_RUN(sql, "DELETE FROM unread WHERE lsn = ?", lsn);
}

static bool queue_picture(struct search_sql *sql, const struct store_row *row)
{
    struct assay_capture capture;

    if (!search_fields_picture(&row->record, &capture)) {
        return false;
    }
    struct search_statement *put =
        SEARCH_SQL(sql, "REPLACE INTO pictures VALUES(?, ?, 0)", row->lsn);
    search_sql_bind(put, 2,
                    (struct assay_bytes){capture.sha256, ASSAY_HASH_SIZE});
    (void)search_sql_next(put);
    return true;
}

/* Returns the length of the text. */
static size_t add_page(struct search_index *index, struct store_view *view,
                       uint64_t lsn)
{
    const uint64_t now_s = (uint64_t)time(NULL);
    struct assay_buffer text = {0};
    struct store_row row;

    if (!search_index_found(index, store_view_by_lsn(view, lsn, &row)) ||
        !(queue_picture(&index->sql, &row) ||
          search_index_found(
              index, search_fields_page(index->ledger, &row.record, &text)))) {
        SEARCH_SQL_RUN(&index->sql, "REPLACE INTO unread VALUES(?, ?)", lsn,
                       now_s);
        assay_buffer_clear(&text);
        return 0;
    }
    const size_t len = text.len;
    search_texts_set_page(index, lsn, assay_buffer_bytes(&text));
    forget_unread(&index->sql, lsn);
    assay_buffer_clear(&text);
    return len;
}

/* FTS5 writes a segment whenever a row's number is below the last one. */
void search_texts_add(struct search_index *index, struct store_view *view,
                      struct assay_buffer *ids)
{
    const uint64_t *list = system_array_items(ids);
    const size_t count =
        system_array_unique(ids, sizeof(*list), system_array_compare_u64);
    struct search_fields fields;
    struct store_row row;

    for (size_t i = 0; i < count; i++) {
        if (!search_sql_ok(
                &index->sql,
                store_view_by_lsn(view, SEARCH_TEXT_LSN(list[i]), &row))) {
            return;
        }
        search_fields_of(&row.record, &fields);
        if (fields.count > 0) {
            const struct search_reader reader = {
                &index->stemmers, search_stems_language(fields.lang), false};

            insert(&index->sql, list[i],
                   fields.rank >= SEARCH_RANK_CLAIM ? &reader : NULL,
                   fields.list, fields.count);
        }
        if (fields.rank == SEARCH_RANK_CAPTURE) {
            SEARCH_SQL_RUN(&index->sql, "INSERT INTO unread VALUES(?, 0)",
                           row.lsn);
        }
    }
}

void search_texts_remove(struct search_index *index, uint64_t lsn)
{
    for (int rank = SEARCH_RANK_PAGE; rank <= SEARCH_RANK_MAX; rank++) {
        SEARCH_SQL_RUN(&index->sql, "DELETE FROM texts WHERE rowid = ?",
                       SEARCH_TEXT_ID(rank, lsn));
    }
    forget_unread(&index->sql, lsn);
    SEARCH_SQL_RUN(&index->sql, "DELETE FROM pictures WHERE lsn = ?", lsn);
}

void search_texts_set_page(struct search_index *index, uint64_t lsn,
                           struct assay_bytes text)
{
    const uint64_t id = SEARCH_TEXT_ID(SEARCH_RANK_PAGE, lsn);
    const struct search_field_text page = {SEARCH_FIELD_PAGE, text};

    SEARCH_SQL_RUN(&index->sql, "DELETE FROM texts WHERE rowid = ?", id);
    if (text.len > 0) {
        insert(&index->sql, id, NULL, &page, 1);
    }
}

bool search_texts_has_pages(struct search_index *index, uint64_t after_lsn)
{
    return next_unread(&index->sql, after_lsn, INT64_MAX) != 0 &&
           next_unread(&index->sql, after_lsn, last_arrival_s(index->ledger)) !=
               0;
}

void search_texts_add_pages(struct search_index *index, struct store_view *view,
                            uint64_t *after_lsn)
{
    const uint64_t arrival_s = last_arrival_s(index->ledger);

    for (size_t done = 0; done < STEP_BYTES;) {
        const uint64_t lsn = next_unread(&index->sql, *after_lsn, arrival_s);

        if (lsn == 0) {
            return;
        }
        done += PAGE_COST + add_page(index, view, lsn);
        *after_lsn = lsn;
    }
}
