/* SPDX-License-Identifier: Apache-2.0 */
#include "pictures.h"

#include "../words/image_words.h"
#include "formats/image/ocr.h"
#include "full_text.h"

#include <time.h>

struct picture {
    uint64_t lsn;
    uint8_t sha256[ASSAY_HASH_SIZE];
    uint32_t languages;
};

static int64_t now_ms(void)
{
    struct timespec now = {0};

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static bool find_next(struct search_sql *sql, struct picture *picture)
{
    struct search_statement *row =
        SEARCH_SQL(sql,
                   "SELECT lsn, sha256 FROM pictures WHERE languages <> ?"
                   " ORDER BY lsn DESC LIMIT 1",
                   picture->languages);

    picture->lsn = 0;
    while (search_sql_next(row)) {
        const struct assay_bytes sha256 = search_sql_bytes(row, 1);

        if (sha256.len == ASSAY_HASH_SIZE) {
            picture->lsn = search_sql_number(row, 0);
            memcpy(picture->sha256, sha256.data, sha256.len);
        } else {
            search_sql_damaged(sql);
        }
    }
    return picture->lsn != 0;
}

/* A picture that was erased while it was read has left the table. One whose
 * file is gone waits for it again. */
static void put(struct search_index *index, const struct picture *picture,
                const struct assay_buffer *text)
{
    struct search_sql *sql = &index->sql;
    const uint64_t lsn = picture->lsn;

    if (search_sql_value(SEARCH_SQL(sql, "SELECT 1 FROM pictures WHERE lsn = ?",
                                    lsn)) == 0) {
        return;
    }
    if (text == NULL) {
        SEARCH_SQL_RUN(sql, "DELETE FROM pictures WHERE lsn = ?", lsn);
        SEARCH_SQL_RUN(sql, "REPLACE INTO unread VALUES(?, ?)", lsn,
                       (uint64_t)time(NULL) - 1);
        return;
    }
    SEARCH_SQL_RUN(sql, "UPDATE pictures SET languages = ? WHERE lsn = ?",
                   picture->languages, lsn);
    search_texts_set_page(index, lsn, assay_buffer_bytes(text));
}

/* False if pictures can't be read now. If another writer is at work, the text
 * comes from the cache next time. */
static bool read_one(struct search_index *index, const struct picture *picture)
{
    struct assay_buffer text = {0};
    const enum assay_err err =
        search_image_text(index->ledger, picture->sha256, &text);
    const bool is_done = err == ASSAY_OK || err == ASSAY_E_NOT_FOUND;

    if (is_done && search_sql_try_write(&index->sql)) {
        put(index, picture, err == ASSAY_OK ? &text : NULL);
        search_sql_end(&index->sql);
    }
    assay_buffer_clear(&text);
    return is_done;
}

bool search_pictures_read(struct search_index *index, int time_ms)
{
    const int64_t end_ms = now_ms() + time_ms;
    struct picture picture = {.languages = fmt_ocr_languages()};

    while (picture.languages != 0 && find_next(&index->sql, &picture)) {
        if (now_ms() > end_ms) {
            return true;
        }
        if (!read_one(index, &picture)) {
            break;
        }
    }
    return false;
}
