/* SPDX-License-Identifier: Apache-2.0 */
#include "maintenance.h"

#include "../model/server.h"
#include "pictures.h"
#include "postings.h"
#include "store/contents.h"
#include "store/internal.h"
#include "system/files.h"

#include <fcntl.h>
#include <sys/file.h>

/* In a step. Other work waits for it, so this is seldom more than one picture.
 */
#define PICTURES_MS 100

static void update(struct search_index *index, void *context)
{
    struct search_update *follow = context;
    struct store_view *view = NULL;

    if (search_sql_ok(&index->sql,
                      store_view_begin(index->ledger, STORE_NOW, &view))) {
        search_index_catch_up(index, view, follow);
    }
    store_view_end(view);
    if (follow->with_pages && !follow->is_behind) {
        (void)search_pictures_read(index, PICTURES_MS);
    }
}

static void embed(struct search_index *index, void *context)
{
    struct search_embedding *embedding = context;
    struct store_view *view = NULL;

    embedding->made_count = 0;
    embedding->err = ASSAY_OK;
    if ((embedding->patience == SEARCH_PATIENT ||
         search_server_take_doubt(embedding->model) ||
         search_embedding_is_behind(index, embedding->model)) &&
        search_sql_ok(&index->sql,
                      store_view_begin(index->ledger, STORE_NOW, &view))) {
        search_embedding_step(index, view, embedding);
    }
    store_view_end(view);
}

static void count_vectors(struct search_index *index, void *context)
{
    struct search_vector_counts *counts = context;
    const uint64_t held = search_sql_value(
        search_sql_begin(&index->sql, "SELECT count(*) FROM vectors", NULL, 0));

    counts->all =
        held + search_sql_value(search_sql_begin(
                   &index->sql, "SELECT count(*) FROM unembedded", NULL, 0));
    counts->made = search_embedding_fits(index, counts->model) ? held : 0;
}

/* A vacuum copies the index, with its drafts. SQLite would put the copy into
 * /var/tmp, which may lie outside an encrypted volume. */
static void vacuum(struct search_index *index)
{
    struct assay_buffer script = {0};

    assay_buffer_add(&script,
                     assay_bytes_of("PRAGMA temp_store_directory = '"));
    for (const char *at = store_ledger_dir(index->ledger); *at != '\0'; at++) {
        if (*at == '\'') {
            assay_buffer_add_byte(&script, '\'');
        }
        assay_buffer_add_byte(&script, (uint8_t)*at);
    }
    assay_buffer_add(&script,
                     assay_bytes_of("/" STORE_PATH_SEARCH "'; VACUUM"));
    assay_buffer_add_byte(&script, 0);
    if (search_sql_ok(&index->sql, assay_buffer_err(&script))) {
        search_sql_script(&index->sql, (const char *)script.data);
    }
    assay_buffer_clear(&script);
}

/* Deleted words stay in the segments of FTS5 until they are merged, in unused
 * parts of pages until a vacuum, and in the log until it is truncated. */
static void wipe(struct search_index *index, void *context)
{
    struct search_sql *sql = &index->sql;

    update(index, context);
    search_sql_script(
        sql, "BEGIN IMMEDIATE; INSERT INTO texts(texts) VALUES('optimize')");
    search_index_load(index);
    search_postings_prune(index);
    search_index_save(index);
    search_sql_end(sql);
    vacuum(index);
    if (search_sql_value(search_sql_begin(
            sql, "PRAGMA wal_checkpoint(TRUNCATE)", NULL, 0)) != 0) {
        (void)search_sql_ok(sql, ASSAY_E_BUSY);
    }
    search_index_set_wiped(index);
}

static enum assay_err wipe_if_due(struct store_ledger *ledger,
                                  const struct search_removals *removals)
{
    struct search_update follow = {.mode = SEARCH_UPDATE_REMOVALS};

    if (search_index_is_wiped(ledger, removals) ||
        search_index_use(ledger, SEARCH_FALLBACK_NONE, wipe, &follow) ==
            ASSAY_OK) {
        return ASSAY_OK;
    }
    return search_index_delete(ledger);
}

enum assay_err search_index_update(struct store_ledger *ledger,
                                   struct search_update *follow)
{
    return search_index_use(ledger, SEARCH_FALLBACK_NONE, update, follow);
}

enum assay_err search_index_embed(struct store_ledger *ledger,
                                  struct search_embedding *embedding)
{
    return search_index_use(ledger, SEARCH_FALLBACK_NONE, embed, embedding);
}

enum assay_err search_index_count_vectors(struct store_ledger *ledger,
                                          struct search_vector_counts *counts)
{
    return search_index_use(ledger, SEARCH_FALLBACK_NONE, count_vectors,
                            counts);
}

enum assay_err search_index_wipe(struct store_ledger *ledger)
{
    struct search_removals removals;
    struct store_view *view = NULL;

    if (ledger->mode != STORE_WRITE || !search_index_exists(ledger)) {
        return ASSAY_OK;
    }
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);
    if (err == ASSAY_OK) {
        err = search_removals_of(view, &removals);
    }
    store_view_end(view);
    if (err != ASSAY_OK ||
        (removals.changes | removals.erased | removals.dropped) == 0 ||
        search_index_is_wiped(ledger, &removals)) {
        return err;
    }
    /* A command and the node beside it both come here; the second one waits. */
    const int lock = openat(ledger->dir_fd, STORE_PATH_SEARCH "/wipe.lock",
                            O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    (void)flock(lock, LOCK_EX);
    err = wipe_if_due(ledger, &removals);
    system_files_close(lock);
    return err;
}
