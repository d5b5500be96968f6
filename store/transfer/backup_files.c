/* SPDX-License-Identifier: Apache-2.0 */
#include "backup_files.h"

#include "../captures/capture_stage.h"
#include "../captures/remote_marks.h"
#include "../lists.h"
#include "../teams/follows.h"
#include "../teams/restored.h"
#include "../write/batch_end.h"
#include "../write/batch_internal.h"
#include "manifest.h"
#include "system/array.h"
#include "system/tree.h"

#include <stdio.h>

/* What is left of a damaged ledger is better than no backup. */
static enum assay_err list_contents(struct store_ledger *ledger,
                                    struct store_teams *desks,
                                    struct assay_buffer *hashes)
{
    const struct store_list_query captures = {.list = STORE_LIST_KIND,
                                              .kind = ASSAY_KIND_CAPTURE};
    struct store_view *view = nullptr;
    struct store_row row;
    struct assay_id hash;
    uint64_t lsn = 0;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK && store_own_teams(ledger, view, desks) != ASSAY_OK) {
        *desks = (struct store_teams){};
    }
    while (err == ASSAY_OK &&
           (err = store_list_next(view, &captures, &lsn, &row)) == ASSAY_OK) {
        if (store_erase_bytes_of(&row.record, hash.hash)) {
            SYSTEM_ARRAY_ADD(hashes, hash);
        }
    }
    store_view_end(view);
    (void)system_array_unique(hashes, sizeof(hash), store_captures_compare);
    return err == ASSAY_E_NOT_FOUND || err == ASSAY_E_CORRUPT
               ? assay_buffer_err(hashes)
               : err;
}

static enum assay_err add_file(struct store_ledger *ledger,
                               struct store_appended *to,
                               const struct assay_id *sha256,
                               struct store_whole_report *report)
{
    const struct store_mark_path path =
        store_mark_path(STORE_PATH_CAPTURES, sha256->hash);
    struct stat status;
    int from = -1;
    enum assay_err err =
        store_manifest_open(ledger->dir_fd, path.text, &from, &status);

    if (err == ASSAY_OK) {
        err = store_appended_put(
            to,
            &(struct store_appended_item){STORE_APPENDED_FILE, *sha256,
                                          (uint64_t)status.st_size},
            from);
    }
    system_files_close(from);
    report->pages += err == ASSAY_OK;
    report->has_bucket |=
        err == ASSAY_E_NOT_FOUND && store_captures_has(ledger, sha256->hash);
    if (err == ASSAY_E_CORRUPT || err == ASSAY_E_UNSAFE) {
        report->damaged_pages++;
        return ASSAY_OK;
    }
    return assay_allow_not_found(err);
}

enum assay_err store_backup_files_add(struct store_ledger *ledger, int fd,
                                      struct store_whole_report *report)
{
    struct store_appended to = {.fd = fd, .watch = ledger->watch};
    struct assay_buffer hashes = {};
    struct store_teams desks = {};
    enum assay_err err = list_contents(ledger, &desks, &hashes);
    const struct assay_id *files = system_array_items(&hashes);

    if (err == ASSAY_OK) {
        err = store_appended_begin(&to);
    }
    for (size_t i = 0; err == ASSAY_OK && i < desks.count; i++) {
        err = store_appended_put(
            &to,
            &(struct store_appended_item){STORE_APPENDED_DESK, desks.ids[i], 0},
            -1);
    }
    for (size_t i = 0; err == ASSAY_OK && i < hashes.len / sizeof(*files);
         i++) {
        err = add_file(ledger, &to, &files[i], report);
    }
    store_teams_clear(&desks);
    assay_buffer_clear(&hashes);
    return err == ASSAY_OK
               ? store_appended_put(&to, &(struct store_appended_item){}, -1)
               : err;
}

struct taking {
    struct store_appended *from;
    struct store_batch *batch;
    int folder;
    bool skips_damage;
    struct store_whole_report *report;
};

/* Whether a capture that is not erased has these bytes. */
static bool is_named(struct store_view *view, const struct assay_id *sha256)
{
    const struct store_list_query query = {.list = STORE_LIST_SHA256,
                                           .id = *sha256};
    uint8_t hash[ASSAY_HASH_SIZE];
    struct store_row row;
    uint64_t lsn = 0;

    while (store_list_next(view, &query, &lsn, &row) == ASSAY_OK) {
        if (store_erase_bytes_of(&row.record, hash)) {
            return true;
        }
    }
    return false;
}

static enum assay_err write_file(const struct taking *taking,
                                 const struct store_appended_item *item,
                                 const char *path)
{
    struct system_aside aside = {.fd = -1};
    const char *name = nullptr;
    int folder = -1;
    enum assay_err err =
        system_tree_parent(taking->folder, path, true, &folder, &name);

    if (err == ASSAY_OK) {
        system_aside_sweep(folder);
        err = system_aside_begin(folder, &aside);
    }
    if (err == ASSAY_OK) {
        err = store_appended_take(taking->from, item, aside.fd);
    }
    if (err == ASSAY_OK) {
        err = system_aside_place(&aside, folder, name, SYSTEM_ASIDE_REPLACE);
    }
    system_aside_drop(&aside);
    system_files_close(folder);
    return err;
}

static enum assay_err take_file(const struct taking *taking,
                                const struct store_appended_item *item)
{
    const struct store_mark_path path =
        store_mark_path(STORE_PATH_CAPTURES, item->id.hash);
    const bool is_wanted = is_named(store_batch_view(taking->batch), &item->id);
    const bool is_there =
        store_manifest_verify(taking->folder, path.text, item->id.hash,
                              &(struct store_progress){}) == ASSAY_OK;
    const enum assay_err err =
        is_wanted && !is_there ? write_file(taking, item, path.text)
                               : store_appended_take(taking->from, item, -1);

    taking->report->pages += is_wanted && err == ASSAY_OK;
    taking->report->damaged_pages += err == ASSAY_E_CORRUPT;
    return err == ASSAY_E_CORRUPT && taking->skips_damage ? ASSAY_OK : err;
}

static enum assay_err take_items(const struct taking *taking)
{
    struct store_appended_item item = {.sort = STORE_APPENDED_FILE};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_appended_next(taking->from, &item)) == ASSAY_OK &&
           item.sort != STORE_APPENDED_END) {
        err = item.sort == STORE_APPENDED_DESK
                  ? store_restored_note_own(taking->batch, &item.id)
                  : take_file(taking, &item);
    }
    if (err != ASSAY_E_CORRUPT) {
        return err;
    }
    (void)snprintf(taking->report->path, PATH_MAX, STORE_PATH_CAPTURES "/");
    return taking->skips_damage ? ASSAY_OK : err;
}

enum assay_err
store_backup_files_take(const struct store_new_database *database,
                        struct store_appended *from, bool skips_damage,
                        struct store_whole_report *report)
{
    struct taking taking = {from, nullptr, database->folder, skips_damage,
                            report};
    struct store_ledger *ledger = nullptr;
    enum assay_err err =
        store_ledger_open(database->path, STORE_WRITE, &ledger, nullptr);

    if (err == ASSAY_OK) {
        err = store_batch_begin(ledger, 0, &taking.batch);
    }
    if (err == ASSAY_OK) {
        err = from != nullptr
                  ? take_items(&taking)
                  : store_restored_note_own(taking.batch, &(struct assay_id){});
    }
    err = store_batch_end(taking.batch, err);
    store_ledger_close(ledger);
    return err;
}
