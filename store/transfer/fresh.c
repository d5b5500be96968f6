/* SPDX-License-Identifier: Apache-2.0 */
#include "fresh.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "../captures/capture_stage.h"
#include "../captures/captures.h"
#include "../contents.h"
#include "../new_database.h"
#include "manifest.h"

struct store_fresh {
    struct store_new_database database;
    struct store_ledger *ledger;
    enum assay_err err; /* Of moving the saved pages. */
};

/* Where captures/ is a volume of its own. */
static enum assay_err copy_page(const struct store_fresh *fresh,
                                const char *path)
{
    struct store_copy copy = {
        .from = -1, .top = fresh->database.folder, .path = path};
    struct store_progress progress = {NULL, 0};
    struct stat status;
    enum assay_err err =
        store_manifest_open(fresh->ledger->dir_fd, path, &copy.from, &status);

    if (err == ASSAY_OK) {
        err = store_manifest_copy(&copy, &progress);
    }
    system_files_close(copy.from);
    return err;
}

/* One by one, since the folder may have pages of a ledger that was there. path
 * is captures/AB/FILE. */
static bool move_page(void *context, const char *path, enum assay_err state)
{
    struct store_fresh *fresh = context;
    const int top = fresh->database.folder;
    char name[STORE_CAPTURE_FOLDER_LEN + 1] = "";
    int captures = -1;
    int subfolder = -1;
    enum assay_err err = state;

    if (err == ASSAY_OK) {
        memcpy(name, path + strlen(STORE_PATH_CAPTURES "/"),
               STORE_CAPTURE_FOLDER_LEN);
        err = system_files_folder(top, STORE_PATH_CAPTURES, true, &captures);
    }
    if (err == ASSAY_OK) {
        err = system_files_folder(captures, name, true, &subfolder);
    }
    if (err == ASSAY_OK &&
        renameat(fresh->ledger->dir_fd, path, top, path) != 0) {
        err = errno == EXDEV ? copy_page(fresh, path) : system_files_err(errno);
    }
    if (err == ASSAY_OK) {
        err = system_files_sync(subfolder);
    }
    system_files_close(subfolder);
    system_files_close(captures);
    fresh->err = err;
    return err == ASSAY_OK;
}

enum assay_err store_fresh_open(const char *dir, struct store_fresh **fresh_out,
                                struct assay_fault *fault_out)
{
    struct store_fresh *fresh = calloc(1, sizeof(*fresh));
    enum assay_err err =
        fresh == NULL
            ? ASSAY_E_NOMEM
            : store_new_database_begin(dir, &fresh->database, fault_out);

    if (err != ASSAY_OK) {
        free(fresh);
        return err;
    }
    err = store_ledger_init(fresh->database.path, fault_out);
    if (err == ASSAY_OK) {
        err = store_ledger_open(fresh->database.path, STORE_WRITE,
                                &fresh->ledger, fault_out);
    }
    if (err != ASSAY_OK) {
        store_fresh_close(fresh);
        return err;
    }
    *fresh_out = fresh;
    return ASSAY_OK;
}

struct store_ledger *store_fresh_ledger(const struct store_fresh *fresh)
{
    return fresh->ledger;
}

enum assay_err store_fresh_place(struct store_fresh *fresh)
{
    enum assay_err err = store_captures_verify(fresh->ledger, move_page, fresh);

    store_ledger_close(fresh->ledger);
    fresh->ledger = NULL;
    if (err == ASSAY_OK) {
        err = fresh->err;
    }
    return err == ASSAY_OK ? store_new_database_place(&fresh->database) : err;
}

void store_fresh_close(struct store_fresh *fresh)
{
    if (fresh != NULL) {
        store_ledger_close(fresh->ledger);
        store_new_database_end(&fresh->database);
        free(fresh);
    }
}
