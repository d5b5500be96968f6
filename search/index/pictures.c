/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A running node reads pictures in the background, the newest first. assay
 * search reads for three seconds, and says if some are left. Screenshots of
 * saved pages are not indexed. Pictures are read again when the installed
 * languages change. The text is never in a record, and erasing the picture
 * removes it from the cache and the index. After any erasure, a search reads
 * the pictures among its hits again.
 */
#include "pictures.h"

#include "../words/image_words.h"
#include "formats/image/ocr.h"
#include "full_text.h"

#include <time.h>

/* Above all sets of languages. */
#define FAILED (UINT64_C(1) << 32)
#define DAY_S 86400

struct picture {
    uint64_t lsn;
    uint8_t sha256[ASSAY_HASH_SIZE];
    uint32_t languages;
    uint64_t failed_today; /* Stands in place of the languages. */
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
                   "SELECT lsn, sha256 FROM pictures WHERE languages NOT IN"
                   " (?, ?) ORDER BY lsn DESC LIMIT 1",
                   picture->languages, picture->failed_today);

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
 * file is gone waits for it again. One that fails is tried again tomorrow. */
static void put(struct search_index *index, const struct picture *picture,
                enum assay_err err, const struct assay_buffer *text)
{
    struct search_sql *sql = &index->sql;
    const uint64_t lsn = picture->lsn;

    if (search_sql_value(SEARCH_SQL(sql, "SELECT 1 FROM pictures WHERE lsn = ?",
                                    lsn)) == 0) {
        return;
    }
    if (err == ASSAY_E_NOT_FOUND) {
        SEARCH_SQL_RUN(sql, "DELETE FROM pictures WHERE lsn = ?", lsn);
        SEARCH_SQL_RUN(sql, "REPLACE INTO unread VALUES(?, ?)", lsn,
                       (uint64_t)time(NULL) - 1);
        return;
    }
    SEARCH_SQL_RUN(sql, "UPDATE pictures SET languages = ? WHERE lsn = ?",
                   err == ASSAY_OK ? picture->languages : picture->failed_today,
                   lsn);
    if (err == ASSAY_OK) {
        search_texts_set_page(index, lsn, assay_buffer_bytes(text));
    }
}

/* If another writer is at work, the text comes from the cache next time. False
 * after an interruption, which is no fault of the picture's. */
static bool read_one(struct search_index *index, const struct picture *picture)
{
    struct assay_buffer text = {0};
    const enum assay_err err =
        search_image_text(index->ledger, picture->sha256, &text);

    if (err != ASSAY_E_STOPPED && search_sql_try_write(&index->sql)) {
        put(index, picture, err, &text);
        search_sql_end(&index->sql);
    }
    assay_buffer_clear(&text);
    return err != ASSAY_E_STOPPED;
}

bool search_pictures_read(struct search_index *index, int time_ms)
{
    const int64_t end_ms = now_ms() + time_ms;
    struct picture picture = {.languages = fmt_ocr_languages(),
                              .failed_today =
                                  FAILED + (uint64_t)time(NULL) / DAY_S};

    while (picture.languages != 0 && find_next(&index->sql, &picture)) {
        if (now_ms() > end_ms || !read_one(index, &picture)) {
            return true;
        }
    }
    return false;
}

void search_pictures_text(struct search_index *index, uint64_t lsn,
                          const uint8_t sha256[ASSAY_HASH_SIZE],
                          struct assay_buffer *text_out)
{
    if (!search_image_kept_text(index->ledger, sha256, text_out)) {
        search_texts_get_page(index, lsn, text_out);
    }
}
