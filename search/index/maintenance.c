/* SPDX-License-Identifier: Apache-2.0 */
#include "maintenance.h"

#include "../model/rest.h"
#include "../words/url_terms.h"
#include "full_text.h"
#include "listings.h"
#include "pictures.h"
#include "postings.h"
#include "scrub.h"
#include "store/contents.h"
#include "store/damaged.h"
#include "store/handle.h"
#include "system/array.h"
#include "system/files.h"
#include "system/lock.h"

#include <fcntl.h>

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

static void read_position(struct search_index *index, void *lsn)
{
    search_index_load(index);
    *(uint64_t *)lsn = index->state.lsn;
}

/* Reading them takes about a second. */
static constexpr uint64_t ADDRESS_RECORDS_MAX = 100000;

struct asking {
    uint64_t lsn;
    struct assay_buffer *inputs;
};

/* The pages that new records cite. With many, all lists are made again. */
static enum assay_err add_addresses(struct store_view *view,
                                    const struct asking *asking)
{
    struct store_row row = {.lsn = asking->lsn > 0 ? asking->lsn - 1 : 0};
    uint32_t input = STORE_INPUT_INDEX;
    char key[SEARCH_ADDRESS_KEY_SIZE];
    struct search_fields fields;
    enum assay_err err;

    if (store_view_last_lsn(view) > row.lsn + ADDRESS_RECORDS_MAX) {
        SYSTEM_ARRAY_ADD(asking->inputs, input);
        return ASSAY_OK;
    }
    while ((err = store_view_next(view, row.lsn, &row)) == ASSAY_OK) {
        search_fields_of(&row.record, &fields);
        for (size_t i = 0; i < fields.count; i++) {
            if (SEARCH_FIELD_IS_ADDRESS(fields.list[i].field)) {
                search_address_key(fields.list[i].text, key);
                input = search_address_input(key);
                SYSTEM_ARRAY_ADD(asking->inputs, input);
                if (search_address_doi_key(fields.list[i].text, key)) {
                    input = search_address_input(key);
                    SYSTEM_ARRAY_ADD(asking->inputs, input);
                }
            }
        }
    }
    return assay_allow_not_found(err);
}

static void add_changes(struct search_index *index, void *context)
{
    const struct asking *asking = context;
    struct store_view *view = nullptr;

    update(index, &(struct search_update){.mode = SEARCH_UPDATE_ALL});
    search_listings_changes(index, asking->lsn, asking->inputs);
    if (search_sql_ok(&index->sql,
                      store_view_begin(index->ledger, STORE_NOW, &view))) {
        struct store_fence fence = store_fence_begin(view);

        (void)search_index_found(
            index, store_fence_end(&fence, add_addresses(view, asking)));
    }
    store_view_end(view);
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

static void wipe(struct search_index *index, void *context)
{
    struct search_sql *sql = &index->sql;

    update(index, context);
    search_sql_script(sql, "BEGIN IMMEDIATE");
    search_index_load(index);
    search_texts_merge(index);
    search_postings_prune(index);
    search_index_save(index);
    search_sql_end(sql);
    search_scrub(index);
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

enum assay_err search_index_position(struct store_ledger *ledger,
                                     uint64_t *lsn_out)
{
    return search_index_use(ledger, SEARCH_FALLBACK_NONE, read_position,
                            lsn_out);
}

enum assay_err search_index_add_changes(struct store_ledger *ledger,
                                        uint64_t last_lsn,
                                        struct store_changes *changes)
{
    const uint32_t *inputs = system_array_items(&changes->inputs);
    struct asking asking = {last_lsn + 1, &changes->inputs};

    /* A late body changes lists, but not the last LSN. */
    for (size_t i = 0; i < changes->inputs.len / sizeof(*inputs); i++) {
        asking.lsn = inputs[i] == STORE_INPUT_BODILESS ? last_lsn : asking.lsn;
    }
    return search_index_use(ledger, SEARCH_FALLBACK_ANY, add_changes, &asking);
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

    if (!store_ledger_is_writable(ledger) || !search_index_exists(ledger)) {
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
    /* A command and the node beside it both come here. The one that has erased
     * waits. */
    const int lock = system_lock_open(store_ledger_dir_fd(ledger),
                                      STORE_PATH_SEARCH "/wipe.lock");
    const enum assay_err locked =
        store_ledger_has_erased(ledger)
            ? system_lock_wait_interruptibly(lock, SYSTEM_LOCK_EXCLUSIVE)
            : system_lock_try(lock, SYSTEM_LOCK_EXCLUSIVE);
    if (locked != ASSAY_E_BUSY) {
        err = wipe_if_due(ledger, &removals);
    }
    system_files_close(lock);
    return err;
}
