/* SPDX-License-Identifier: Apache-2.0 */
#include "full_text.h"

#include "../words/forms.h"
#include "../words/pairs.h"
#include "../words/url_terms.h"
#include "store/contents.h"
#include "store/damaged.h"
#include "store/handle.h"
#include "system/array.h"
#include "system/files.h"
#include "system/listing.h"

#include <time.h>

/* Text in one transaction; a page counts as at least PAGE_COST bytes. */
#define STEP_BYTES ((size_t)2 * 1024 * 1024)
#define PAGE_COST 2048

/* LSNs in a range: merging its part takes about a second. The first is small,
 * so that no ledger of any size does without the others. */
#define RANGE_LSNS 200000
#define FIRST_RANGE_LSNS 200

/* Claims are short, so their part takes as long with so many ranges. */
#define CLAIM_RANGES 5

/* Pages of segments that are merged after a write, and for each row. */
#define TIDY_PAGES 64
#define TIDY_ROW_PAGES 4

#define FIRST_CLAIM SEARCH_TEXT_ID(SEARCH_RANK_CLAIM, 0)

struct head {
    struct search_statement *rows;
    uint64_t id;  /* 0: at the end. */
    bool is_read; /* If not, id is only an upper bound. */
};

struct page {
    uint64_t lsn;
    size_t begin;
    size_t len;
};

/* Turns an id into its row number, and back. */
static uint64_t flip(uint64_t number)
{
    return SEARCH_TEXT_END - number;
}

static uint64_t claims_part(uint64_t range)
{
    return range == 0 ? 0 : 2 * (range - (range - 1) % CLAIM_RANGES);
}

static uint64_t part_of(uint64_t id)
{
    const uint64_t range =
        (SEARCH_TEXT_LSN(id) + RANGE_LSNS - FIRST_RANGE_LSNS) / RANGE_LSNS;

    return id < FIRST_CLAIM ? 2 * range + 1 : claims_part(range);
}

static bool has_claims(uint64_t part)
{
    return part == claims_part(part / 2);
}

/* Whether a part exists, and is for some id from first to below end. */
static bool has_rows(uint64_t part, uint64_t first, uint64_t end)
{
    return part % 2 == 1 ? first < FIRST_CLAIM
                         : has_claims(part) && end > FIRST_CLAIM;
}

static void run_in(struct search_sql *sql, uint64_t part, const char *text)
{
    (void)search_sql_next(search_sql_begin_in(sql, part, text, NULL, 0));
}

static void delete_row(struct search_sql *sql, uint64_t id)
{
    (void)search_sql_next(search_sql_begin_in(
        sql, part_of(id), "DELETE FROM texts# WHERE rowid = ?",
        &(uint64_t){flip(id)}, 1));
}

uint64_t search_texts_count_parts(const struct search_index *index)
{
    return index->state.lsn == 0 ? 0 : part_of(index->state.lsn) + 1;
}

static void add_part(struct search_sql *sql, uint64_t part)
{
    run_in(sql, part,
           "CREATE VIRTUAL TABLE texts# USING fts5(head, rest, columnsize "
           "= 0, tokenize = \"ascii tokenchars '_'\")");
    run_in(sql, part,
           "CREATE VIRTUAL TABLE vocabulary# USING fts5vocab(texts#, "
           "instance)");
    run_in(sql, part,
           "INSERT INTO texts#(texts#, rank) VALUES('usermerge', 2)");
    /* With the usual megabyte, a long step writes and merges many segments. */
    run_in(sql, part,
           "INSERT INTO texts#(texts#, rank) VALUES('hashsize', 33554432)");
    /* FTS5 can skip only whole pages of a common word. Four of these fit into
     * one of SQLite's. */
    run_in(sql, part, "INSERT INTO texts#(texts#, rank) VALUES('pgsz', 980)");
}

void search_texts_add_parts(struct search_index *index, uint64_t count)
{
    for (uint64_t part = count; part < search_texts_count_parts(index);
         part++) {
        if (has_rows(part, 0, SEARCH_TEXT_END)) {
            add_part(&index->sql, part);
        }
    }
}

static void merge_part(struct search_sql *sql, uint64_t part)
{
    run_in(sql, part, "INSERT INTO texts#(texts#) VALUES('optimize')");
}

void search_texts_close_parts(struct search_index *index, uint64_t count)
{
    for (uint64_t next = count > 0 ? count / 2 : 1;
         next < search_texts_count_parts(index) / 2; next++) {
        merge_part(&index->sql, claims_part(next - 1));
        merge_part(&index->sql, 2 * next - 1);
    }
}

void search_texts_tidy(struct search_index *index, uint64_t added_count)
{
    const uint64_t pages = TIDY_PAGES + TIDY_ROW_PAGES * added_count;
    const uint64_t parts[] = {part_of(index->state.lsn),
                              part_of(FIRST_CLAIM | index->state.lsn)};

    for (size_t i = 0; added_count > 0 && i < 2; i++) {
        (void)search_sql_next(search_sql_begin_in(
            &index->sql, parts[i],
            "INSERT INTO texts#(texts#, rank) VALUES('merge', ?)", &pages, 1));
    }
}

static void add_to_filter(struct search_sql *sql,
                          struct search_new_words *words, uint64_t part,
                          struct assay_bytes head, struct assay_bytes rest)
{
    search_word_filter_add(sql, words, part, SEARCH_ANYWHERE, head);
    search_word_filter_add(sql, words, part, SEARCH_ANYWHERE, rest);
    if (has_claims(part)) {
        search_word_filter_add(sql, words, part, SEARCH_BESIDE_CLAIM, rest);
    }
}

static void remake_filter(struct search_sql *sql, uint64_t part)
{
    struct search_new_words words = {0};
    struct search_statement *row = search_sql_begin_in(
        sql, part, "SELECT head, rest FROM texts#", NULL, 0);

    search_word_filter_empty(sql, part);
    while (search_sql_next(row)) {
        add_to_filter(sql, &words, part, search_sql_bytes(row, 0),
                      search_sql_bytes(row, 1));
    }
    search_word_filter_flush(sql, &words);
}

void search_texts_merge(struct search_index *index)
{
    struct search_sql *sql = &index->sql;

    for (uint64_t part = 0; part < search_texts_count_parts(index); part++) {
        if (search_sql_value(SEARCH_SQL(
                sql, "SELECT 1 FROM unmerged WHERE part = ?", part)) != 0) {
            /* A merge may keep a deleted word, to mark it as deleted. */
            run_in(sql, part, "INSERT INTO texts#(texts#) VALUES('rebuild')");
            merge_part(sql, part);
            remake_filter(sql, part);
        }
    }
    search_sql_script(sql, "DELETE FROM unmerged");
}

static void advance(struct head *head)
{
    head->id = search_sql_next(head->rows)
                   ? flip(search_sql_number(head->rows, 0))
                   : 0;
    head->is_read = true;
}

/* A page often fills before the older parts have to be searched. */
static uint64_t highest_id_in(uint64_t part)
{
    if (has_claims(part)) {
        return SEARCH_TEXT_END;
    }
    return SEARCH_TEXT_ID(SEARCH_RANK_CLAIM - 1,
                          part / 2 * RANGE_LSNS + FIRST_RANGE_LSNS - 1);
}

void search_texts_select(struct search_index *index,
                         struct assay_buffer *expression, uint64_t first,
                         uint64_t end, struct search_text_rows *rows)
{
    struct search_sql *sql = &index->sql;

    (void)search_sql_ok(sql, assay_buffer_err(expression));
    for (uint64_t part = 0; part < search_texts_count_parts(index); part++) {
        if ((rows->parts & SEARCH_PART_BIT(part)) == 0 ||
            !has_rows(part, first, end)) {
            continue;
        }
        const struct head head = {
            .id = highest_id_in(part),
            .rows = search_sql_begin_in(
                sql, part,
                "SELECT rowid FROM texts# WHERE texts# MATCH ?3 AND rowid <= "
                "?1 AND rowid > ?2 ORDER BY rowid",
                (const uint64_t[]){flip(first), flip(end)}, 2)};

        search_sql_bind(head.rows, 3, assay_buffer_bytes(expression));
        SYSTEM_ARRAY_ADD(&rows->heads, head);
    }
    (void)search_sql_ok(sql, assay_buffer_err(&rows->heads));
    assay_buffer_clear(expression);
}

bool search_texts_have(struct search_index *index,
                       struct assay_bytes expression, enum search_rank low,
                       uint64_t parts, uint64_t *part)
{
    const uint64_t first = SEARCH_TEXT_ID(low, 0);

    for (; *part < search_texts_count_parts(index); ++*part) {
        if ((parts & SEARCH_PART_BIT(*part)) == 0 ||
            !has_rows(*part, first, SEARCH_TEXT_END)) {
            continue;
        }
        struct search_statement *row =
            search_sql_begin_in(&index->sql, *part,
                                "SELECT rowid FROM texts# WHERE texts# MATCH "
                                "?2 AND rowid <= ?1 LIMIT 1",
                                &(uint64_t){flip(first)}, 1);

        search_sql_bind(row, 2, expression);
        if (search_sql_value(row) != 0) {
            return true;
        }
    }
    return false;
}

/* NULL if all are at their end. */
static struct head *highest_head(const struct search_text_rows *rows)
{
    struct head *heads = system_array_items(&rows->heads);
    struct head *highest = NULL;
    uint64_t id = 0;

    for (size_t i = 0; i < rows->heads.len / sizeof(*heads); i++) {
        if (heads[i].id > id) {
            highest = &heads[i];
            id = highest->id;
        }
    }
    return highest;
}

bool search_texts_next(struct search_text_rows *rows)
{
    struct head *head = highest_head(rows);

    while (head != NULL && !head->is_read) {
        advance(head);
        head = highest_head(rows);
    }
    rows->id = 0;
    if (head != NULL) {
        rows->id = head->id;
        head->is_read = false;
    }
    return head != NULL;
}

size_t search_texts_next_word(struct search_index *index,
                              struct assay_bytes from, uint8_t *out, size_t cap)
{
    size_t len = 0;

    for (uint64_t part = 0; part < search_texts_count_parts(index); part++) {
        if (!has_claims(part)) {
            continue;
        }
        struct search_statement *next = search_sql_begin_in(
            &index->sql, part,
            "SELECT term FROM vocabulary# WHERE term >= CAST(? AS TEXT)", NULL,
            0);

        search_sql_bind(next, 1, from);
        if (!search_sql_next(next)) {
            continue;
        }
        const struct assay_bytes term = search_sql_bytes(next, 0);
        const size_t term_len = term.len < cap ? term.len : cap;
        const int order =
            memcmp(term.data, out, term_len < len ? term_len : len);

        if (len == 0 || order < 0 || (order == 0 && term_len < len)) {
            memcpy(out, term.data, term_len);
            len = term_len;
        }
    }
    return len;
}

/* A claim has a reader, for the other forms of its words. */
static void insert(struct search_sql *sql, struct search_new_words *words,
                   uint64_t id, const struct search_reader *reader,
                   const struct search_field_text *list, size_t count)
{
    struct assay_buffer head = {0};
    struct assay_buffer rest = {0};
    char key[SEARCH_ADDRESS_KEY_SIZE];
    struct search_statement *put = search_sql_begin_in(
        sql, part_of(id),
        "INSERT INTO texts#(rowid, head, rest) VALUES(?, ?, ?)",
        &(uint64_t){flip(id)}, 1);

    for (size_t i = 0; i < count; i++) {
        if (SEARCH_FIELD_IS_ADDRESS(list[i].field)) {
            search_address_key(list[i].text, key);
            assay_buffer_add_byte(&rest, ' ');
            assay_buffer_add(&rest, assay_bytes_of(key));
            if (search_address_thread_key(list[i].text, key)) {
                assay_buffer_add_byte(&rest, ' ');
                assay_buffer_add(&rest, assay_bytes_of(key));
            }
            if (SEARCH_TEXT_RANK(id) <= SEARCH_RANK_NOTE) {
                search_address_add_wider(list[i].text, &rest);
            }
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
    add_to_filter(sql, words, part_of(id), assay_buffer_bytes(&head),
                  assay_buffer_bytes(&rest));
    search_pairs_add(assay_buffer_bytes(&head), &rest);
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
    const int top = store_ledger_dir_fd(ledger);
    struct system_listing list = system_listing_open(top, STORE_PATH_CAPTURES);
    struct stat info;
    time_t last_s = 0;

    while (system_listing_next(&list)) {
        if (list.name[0] != '.' &&
            fstatat(list.folder, list.name, &info, 0) == 0 &&
            info.st_ctime > last_s) {
            last_s = info.st_ctime;
        }
    }
    (void)system_listing_close(&list);
    if (fstatat(top, STORE_PATH_BUCKET_CACHE, &info, 0) == 0 &&
        info.st_ctime > last_s) {
        last_s = info.st_ctime;
    }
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

/* Adds the page's text to texts, and its place there to pages. */
static void read_page(struct search_index *index, struct store_view *view,
                      uint64_t lsn, struct assay_buffer *texts,
                      struct assay_buffer *pages)
{
    const uint64_t now_s = (uint64_t)time(NULL);
    struct assay_buffer text = {0};
    struct store_row row;

    if (!search_index_found(index, store_readable_by_lsn(view, lsn, &row)) ||
        !(queue_picture(&index->sql, &row) ||
          search_index_found(
              index, search_fields_page(index->ledger, &row.record, &text)))) {
        SEARCH_SQL_RUN(&index->sql, "REPLACE INTO unread VALUES(?, ?)", lsn,
                       now_s);
    } else {
        const struct page page = {lsn, texts->len, text.len};

        SYSTEM_ARRAY_ADD(pages, page);
        assay_buffer_add(texts, assay_buffer_bytes(&text));
        forget_unread(&index->sql, lsn);
    }
    assay_buffer_clear(&text);
}

void search_texts_add(struct search_index *index, struct store_view *view,
                      struct assay_buffer *ids)
{
    const uint64_t *list = system_array_items(ids);
    const size_t count =
        system_array_unique(ids, sizeof(*list), system_array_compare_u64);
    struct search_new_words words = {0};
    struct search_fields fields;
    struct store_row row;

    for (size_t i = count; i-- > 0;) {
        if (!search_sql_ok(
                &index->sql,
                store_readable_by_lsn(view, SEARCH_TEXT_LSN(list[i]), &row))) {
            break;
        }
        search_fields_of(&row.record, &fields);
        if (fields.count > 0) {
            const struct search_reader reader = {
                &index->stemmers, search_stems_language(fields.lang), false};

            insert(&index->sql, &words, list[i],
                   fields.rank >= SEARCH_RANK_CLAIM ? &reader : NULL,
                   fields.list, fields.count);
        }
        if (fields.rank == SEARCH_RANK_CAPTURE) {
            SEARCH_SQL_RUN(&index->sql, "INSERT INTO unread VALUES(?, 0)",
                           row.lsn);
        }
    }
    search_word_filter_flush(&index->sql, &words);
}

void search_texts_remove(struct search_index *index, struct assay_buffer *lsns)
{
    struct search_sql *sql = &index->sql;
    const uint64_t *list = system_array_items(lsns);
    const size_t count =
        system_array_unique(lsns, sizeof(*list), system_array_compare_u64);

    for (int rank = SEARCH_RANK_MAX; rank >= SEARCH_RANK_PAGE; rank--) {
        for (size_t i = count; i-- > 0;) {
            delete_row(sql, SEARCH_TEXT_ID(rank, list[i]));
        }
    }
    for (size_t i = 0; i < count; i++) {
        SEARCH_SQL_RUN(sql, "REPLACE INTO unmerged VALUES(?), (?)",
                       part_of(list[i]), part_of(FIRST_CLAIM | list[i]));
        forget_unread(sql, list[i]);
        SEARCH_SQL_RUN(sql, "DELETE FROM pictures WHERE lsn = ?", list[i]);
    }
    (void)search_sql_ok(sql, assay_buffer_err(lsns));
    assay_buffer_clear(lsns);
}

static void set_page(struct search_sql *sql, struct search_new_words *words,
                     uint64_t lsn, struct assay_bytes text)
{
    const uint64_t id = SEARCH_TEXT_ID(SEARCH_RANK_PAGE, lsn);
    const struct search_field_text page = {SEARCH_FIELD_PAGE, text};

    delete_row(sql, id);
    if (text.len > 0) {
        insert(sql, words, id, NULL, &page, 1);
    }
}

void search_texts_set_page(struct search_index *index, uint64_t lsn,
                           struct assay_bytes text)
{
    struct search_new_words words = {0};

    set_page(&index->sql, &words, lsn, text);
    search_word_filter_flush(&index->sql, &words);
}

void search_texts_get_page(struct search_index *index, uint64_t lsn,
                           struct assay_buffer *text_out)
{
    const uint64_t id = SEARCH_TEXT_ID(SEARCH_RANK_PAGE, lsn);
    struct search_statement *row = search_sql_begin_in(
        &index->sql, part_of(id), "SELECT rest FROM texts# WHERE rowid = ?",
        &(uint64_t){flip(id)}, 1);

    while (search_sql_next(row)) {
        assay_buffer_add(text_out, search_sql_bytes(row, 0));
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
    struct assay_buffer texts = {0};
    struct assay_buffer pages = {0};

    for (size_t cost = 0; cost + texts.len < STEP_BYTES; cost += PAGE_COST) {
        const uint64_t lsn = next_unread(&index->sql, *after_lsn, arrival_s);

        if (lsn == 0) {
            break;
        }
        read_page(index, view, lsn, &texts, &pages);
        *after_lsn = lsn;
    }
    const struct page *list = system_array_items(&pages);
    struct search_new_words words = {0};

    for (size_t i = pages.len / sizeof(*list); !texts.has_failed && i-- > 0;) {
        set_page(&index->sql, &words, list[i].lsn,
                 (struct assay_bytes){assay_buffer_bytes(&texts).data +
                                          list[i].begin,
                                      list[i].len});
    }
    search_word_filter_flush(&index->sql, &words);
    assay_buffer_clear_for(&texts, &pages);
    (void)search_sql_ok(&index->sql, assay_buffer_err(&pages));
    assay_buffer_clear(&pages);
}
