/* SPDX-License-Identifier: Apache-2.0 */
#include "new_database.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "contents.h"
#include "memo.h"
#include "system/files.h"
#include "system/listing.h"
#include "system/lock.h"
#include "system/tree.h"

/* LMDB's two headers. A database without more holds nothing: a full disk, or a
 * kill, ended what made it. */
#define EMPTY_SIZE_MAX 8192

/* A ledger may have a file system of its own. */
static bool is_ours(const char *name)
{
    return strcmp(name, SYSTEM_FILES_VOLUME) == 0 || store_contents_allow(name);
}

/* Whether the folder holds no database and nothing else, so that a slip of the
 * pen does not make a ledger in somebody's home. */
static enum assay_err check_free(int folder)
{
    struct stat status;

    if (fstatat(folder, STORE_PATH_DATA, &status, 0) == 0 &&
        status.st_size > EMPTY_SIZE_MAX) {
        return ASSAY_E_EXISTS;
    }
    struct system_listing list = system_listing_open(folder, ".");
    while (system_listing_next(&list)) {
        if (!is_ours(list.name)) {
            list.err = ASSAY_E_EXISTS;
        }
    }
    return system_listing_close(&list);
}

/* Waits while another process makes a ledger there. Where the file system has
 * no such locks, nobody waits. */
static enum assay_err begin_aside(const struct store_new_database *database)
{
    const int folder = database->folder;
    enum assay_err err;

    if (system_lock_wait_interruptibly(folder, SYSTEM_LOCK_EXCLUSIVE) ==
        ASSAY_E_STOPPED) {
        return ASSAY_E_STOPPED;
    }
    err = check_free(folder);
    if (err != ASSAY_OK) {
        return err;
    }
    /* A process that was killed may have left one. */
    (void)system_tree_discard(database->path);
    return mkdirat(folder, STORE_NEW_DATABASE, 0700) == 0 &&
                   mkdirat(folder, STORE_NEW_DATABASE "/" STORE_PATH_DB,
                           0700) == 0
               ? ASSAY_OK
               : store_err_from_errno(errno);
}

enum assay_err store_new_database_begin(const char *dir,
                                        struct store_new_database *database_out,
                                        struct assay_fault *fault_out)
{
    struct store_new_database database = {.dir = dir, .folder = -1};
    struct stat status;
    enum assay_err err;

    if (snprintf(database.path, sizeof(database.path), "%s/%s", dir,
                 STORE_NEW_DATABASE) >= (int)sizeof(database.path)) {
        return ASSAY_E_LIMIT;
    }
    database.is_new = stat(dir, &status) != 0;
    err = store_folder_make(dir);
    if (err == ASSAY_OK) {
        err = store_folder_open(dir, &database.folder, fault_out);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    err = begin_aside(&database);
    if (err != ASSAY_OK) {
        /* Without the lock, what lies aside is another process's. */
        if (err == ASSAY_E_STOPPED) {
            system_files_close(database.folder);
        } else {
            store_new_database_end(&database);
        }
        return err;
    }
    *database_out = database;
    return ASSAY_OK;
}

enum assay_err store_new_database_place(struct store_new_database *database)
{
    const int folder = database->folder;
    int fd = -1;
    enum assay_err err = system_files_folder(
        folder, STORE_NEW_DATABASE "/" STORE_PATH_DB, false, &fd);

    if (err == ASSAY_OK) {
        err = system_files_sync(fd);
    }
    system_files_close(fd);
    if (err != ASSAY_OK) {
        return err;
    }
    /* A folder replaces an empty one only. */
    (void)unlinkat(folder, STORE_PATH_DATA, 0);
    (void)unlinkat(folder, STORE_PATH_DATA_LOCK, 0);
    if (renameat(folder, STORE_NEW_DATABASE "/" STORE_PATH_DB, folder,
                 STORE_PATH_DB) != 0) {
        return store_err_from_errno(errno);
    }
    err = system_files_sync(folder);
    if (err != ASSAY_OK) { /* The ledger would block the next try. */
        (void)renameat(folder, STORE_PATH_DB, folder,
                       STORE_NEW_DATABASE "/" STORE_PATH_DB);
        return err;
    }
    store_memo_forget_database(folder);
    database->is_new = false;
    return ASSAY_OK;
}

void store_new_database_end(struct store_new_database *database)
{
    (void)system_tree_discard(database->path);
    if (database->is_new) {
        (void)rmdir(database->dir);
    }
    system_files_close(database->folder);
    database->folder = -1;
}
