/* SPDX-License-Identifier: Apache-2.0 */
#include "swap.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "../contents.h"
#include "../internal.h"
#include "../memo.h"
#include "system/files.h"

#define DATABASE "data.mdb"

/* More old databases than this are not kept. */
#define OLD_MAX 1000

/* As LMDB locks it, for as long as a process has the database open. */
static enum assay_err lock(struct store_swap *swap)
{
    struct flock range = {
        .l_type = F_WRLCK, .l_whence = SEEK_SET, .l_start = 0, .l_len = 1};

    swap->lock_fd = openat(swap->db_fd, "lock.mdb",
                           O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (swap->lock_fd < 0) {
        return system_files_err(errno);
    }
    if (fcntl(swap->lock_fd, F_SETLK, &range) != 0) {
        return errno == EACCES || errno == EAGAIN ? ASSAY_E_BUSY
                                                  : system_files_err(errno);
    }
    return ASSAY_OK;
}

/* What is left of a repair that was killed goes, too. */
static void remove_new(const struct store_swap *swap)
{
    (void)unlinkat(swap->dir_fd, STORE_PATH_REPAIRING "/" STORE_PATH_DATA, 0);
    (void)unlinkat(swap->dir_fd, STORE_PATH_REPAIRING "/" STORE_PATH_DATA_LOCK,
                   0);
    (void)unlinkat(swap->dir_fd, STORE_PATH_REPAIRING "/" STORE_PATH_DB,
                   AT_REMOVEDIR);
    (void)unlinkat(swap->dir_fd, STORE_PATH_REPAIRING, AT_REMOVEDIR);
}

enum assay_err store_swap_begin(const char *dir, struct store_swap *swap_out,
                                struct assay_fault *fault_out)
{
    enum assay_err err;

    *swap_out = (struct store_swap){
        .dir = dir, .dir_fd = -1, .db_fd = -1, .lock_fd = -1};
    if (snprintf(swap_out->new_dir, sizeof(swap_out->new_dir), "%s/%s", dir,
                 STORE_PATH_REPAIRING) >= (int)sizeof(swap_out->new_dir)) {
        return ASSAY_E_LIMIT;
    }
    err = store_folder_open(dir, &swap_out->dir_fd, fault_out);
    if (err == ASSAY_OK) {
        err = system_files_folder(swap_out->dir_fd, STORE_PATH_DB, false,
                                  &swap_out->db_fd);
    }
    if (err == ASSAY_OK &&
        faccessat(swap_out->db_fd, DATABASE, R_OK | W_OK, 0) != 0) {
        err = system_files_err(errno);
    }
    return err == ASSAY_OK ? lock(swap_out) : err;
}

enum assay_err store_swap_make(struct store_swap *swap,
                               struct store_ledger **ledger_out,
                               struct assay_fault *fault_out)
{
    enum assay_err err;

    remove_new(swap);
    swap->has_new = true;
    err = store_ledger_init(swap->new_dir, fault_out);
    return err == ASSAY_OK ? store_ledger_open(swap->new_dir, STORE_WRITE,
                                               ledger_out, fault_out)
                           : err;
}

static void name_old(int number, char name_out[STORE_REPAIR_NAME_MAX])
{
    (void)snprintf(name_out, STORE_REPAIR_NAME_MAX, STORE_PATH_DAMAGED "%d.mdb",
                   number);
}

bool store_swap_has_old(int dir_fd)
{
    char name[STORE_REPAIR_NAME_MAX];

    for (int i = 1; i <= OLD_MAX; i++) {
        name_old(i, name);
        if (faccessat(dir_fd, name, F_OK, 0) == 0) {
            return true;
        }
    }
    return false;
}

/* Gives the old database a second name, the first that is free. */
static enum assay_err keep_old(const struct store_swap *swap,
                               char name_out[STORE_REPAIR_NAME_MAX])
{
    for (int i = 1; i <= OLD_MAX; i++) {
        name_old(i, name_out);
        if (linkat(swap->db_fd, DATABASE, swap->dir_fd, name_out, 0) == 0) {
            return ASSAY_OK;
        }
        if (errno != EEXIST) {
            return system_files_err(errno);
        }
    }
    return ASSAY_E_LIMIT;
}

/* LMDB notes in lock.mdb which commit is the last. Whoever waits for the lock
 * believes the note, so it must be right before the lock is released. The first
 * to open a database writes it. store_ledger_open would release the lock. */
static enum assay_err renew_lock(const struct store_swap *swap)
{
    char path[STORE_SWAP_PATH_MAX];
    MDB_env *env = NULL;
    int code;

    if (snprintf(path, sizeof(path), "%s/" STORE_PATH_DB, swap->dir) >=
        (int)sizeof(path)) {
        return ASSAY_E_LIMIT;
    }
    code = mdb_env_create(&env);
    if (code == 0) {
        code = mdb_env_open(env, path, MDB_NOTLS, 0600);
        mdb_env_close(env);
    }
    return store_err_from_mdb(code);
}

enum assay_err store_swap_place(struct store_swap *swap,
                                char old_name_out[STORE_REPAIR_NAME_MAX])
{
    enum assay_err err = keep_old(swap, old_name_out);

    if (err != ASSAY_OK) {
        return err;
    }
    if (renameat(swap->dir_fd, STORE_PATH_REPAIRING "/" STORE_PATH_DATA,
                 swap->db_fd, DATABASE) != 0) {
        err = system_files_err(errno);
        (void)unlinkat(swap->dir_fd, old_name_out, 0);
        return err;
    }
    err = system_files_sync(swap->db_fd);
    if (err == ASSAY_OK) {
        err = renew_lock(swap);
    }
    if (err != ASSAY_OK) {
        (void)renameat(swap->dir_fd, old_name_out, swap->db_fd, DATABASE);
        return err;
    }
    store_memo_forget_database(swap->dir_fd);
    return ASSAY_OK;
}

void store_swap_end(struct store_swap *swap)
{
    if (swap->has_new) {
        remove_new(swap);
    }
    system_files_close(swap->lock_fd);
    system_files_close(swap->db_fd);
    system_files_close(swap->dir_fd);
}
