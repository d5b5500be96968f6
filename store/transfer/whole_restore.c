/* SPDX-License-Identifier: Apache-2.0 */
/* Makes a ledger from a whole backup. */
#include "whole.h"

#include "../new_database.h"
#include "manifest.h"
#include "restore.h"
#include "system/aside.h"
#include "system/lock.h"
#include "system/tree.h"
#include "system/user.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

/* What a file of settings is called after the backup's has replaced it. */
#define REPLACED ".before-restore"

struct restoring {
    const struct store_whole_restore *restore;
    struct store_whole_report *report;
    struct store_progress progress;
    struct store_manifest manifest;
    struct store_new_database database;
    int backup;
    int settings;
    bool has_database;
};

typedef enum assay_err (*step_fn)(struct restoring *restoring,
                                  const struct store_manifest_file *file);

static bool is_in(const struct store_manifest_file *file, const char *path)
{
    return store_contents_of_path(file->place) == store_contents_of_path(path);
}

static enum assay_err each_file(struct restoring *restoring, step_fn step)
{
    struct store_manifest_file file;

    for (size_t at = 0;
         store_manifest_next(&restoring->manifest, &at, &file);) {
        const enum assay_err err = step(restoring, &file);

        if (err != ASSAY_OK) {
            (void)snprintf(restoring->report->path, PATH_MAX, "%s",
                           err == ASSAY_E_KEY ? file.place : file.path);
            return err;
        }
    }
    return ASSAY_OK;
}

static bool is_damage(enum assay_err err)
{
    return err == ASSAY_E_NOT_FOUND || err == ASSAY_E_UNSAFE ||
           err == ASSAY_E_CORRUPT;
}

static bool may_skip(const struct restoring *restoring,
                     const struct store_manifest_file *file)
{
    return restoring->restore->skips_damaged_pages &&
           is_in(file, STORE_PATH_CAPTURES);
}

/* A key that is replaced is lost for good. */
static enum assay_err check_file(struct restoring *restoring,
                                 const struct store_manifest_file *file)
{
    enum assay_err err =
        may_skip(restoring, file)
            ? ASSAY_OK
            : store_manifest_verify(restoring->backup, file->path, file->sha256,
                                    &restoring->progress);

    restoring->has_database |= is_in(file, STORE_PATH_DATA);
    if (err != ASSAY_OK ||
        !(is_in(file, STORE_PATH_KEYS) || is_in(file, STORE_PATH_NODE_KEY))) {
        return is_damage(err) ? ASSAY_E_CORRUPT : err;
    }
    err = store_manifest_verify(restoring->database.folder, file->place,
                                file->sha256, &restoring->progress);
    if (err == ASSAY_E_CORRUPT) {
        return ASSAY_E_KEY;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err copy_to(struct restoring *restoring,
                              const struct store_manifest_file *file, int top,
                              const char *path)
{
    struct store_copy copy = {
        .from = -1, .top = top, .path = path, .must_match = true};
    struct stat status;
    enum assay_err err =
        store_manifest_verify(top, path, file->sha256, &restoring->progress);

    if (err == ASSAY_OK) {
        return ASSAY_OK; /* From an earlier try. */
    }
    memcpy(copy.sha256, file->sha256, sizeof(copy.sha256));
    err =
        store_manifest_open(restoring->backup, file->path, &copy.from, &status);
    if (err == ASSAY_OK) {
        err = store_manifest_copy(&copy, &restoring->progress);
    }
    system_files_close(copy.from);
    return is_damage(err) ? ASSAY_E_CORRUPT : err;
}

/* Root writes the service's settings, and the service has to read them. */
static void let_user_read(int top, const char *path)
{
    char part[PATH_MAX];
    struct stat status;

    for (size_t len = 1; len <= strlen(path); len++) {
        (void)snprintf(part, sizeof(part), "%.*s", (int)len, path);
        if ((path[len] == '/' || path[len] == '\0') &&
            fstatat(top, part, &status, AT_SYMLINK_NOFOLLOW) == 0 &&
            (status.st_mode & 077) == 0 &&
            fchownat(top, part, (uid_t)-1, getegid(), AT_SYMLINK_NOFOLLOW) ==
                0) {
            (void)!fchmodat(top, part, S_ISDIR(status.st_mode) ? 0750 : 0640,
                            0);
        }
    }
}

/* A file that it replaces stays beside it, and lends it its mode and group. */
static enum assay_err put_setting(struct restoring *restoring,
                                  const struct store_manifest_file *file)
{
    const char *path = file->place + strlen(STORE_PATH_SETTINGS);
    const int top = restoring->settings;
    char kept[PATH_MAX];
    struct store_copy copy = {.from = -1, .top = top, .path = kept};
    struct stat old;
    enum assay_err err = ASSAY_OK;

    if (*path++ != '/' || snprintf(kept, sizeof(kept), "%s" REPLACED, path) >=
                              (int)sizeof(kept)) {
        return ASSAY_E_CORRUPT;
    }
    const bool replaces =
        store_manifest_verify(top, path, file->sha256, &restoring->progress) ==
            ASSAY_E_CORRUPT &&
        store_manifest_open(top, path, &copy.from, &old) == ASSAY_OK;
    if (replaces) {
        err = store_manifest_copy(&copy, &restoring->progress);
    }
    if (err == ASSAY_OK) {
        err = copy_to(restoring, file, top, path);
    }
    system_user_begin_writing(top);
    if (err == ASSAY_OK && !replaces && system_user_acts_for_root()) {
        let_user_read(top, path);
    } else if (err == ASSAY_OK && replaces &&
               fchownat(top, path, (uid_t)-1, old.st_gid,
                        AT_SYMLINK_NOFOLLOW) == 0) {
        (void)!fchmodat(top, path, old.st_mode & 0664, 0);
    }
    system_user_end_writing();
    system_files_close(copy.from);
    return err;
}

static enum assay_err put_file(struct restoring *restoring,
                               const struct store_manifest_file *file)
{
    struct store_whole_report *report = restoring->report;
    const int top = restoring->database.folder;
    enum assay_err err;

    if (is_in(file, STORE_PATH_DATA)) {
        return copy_to(restoring, file, top,
                       STORE_NEW_DATABASE "/" STORE_PATH_DATA);
    }
    /* The next backup looks for it in the ledger, wherever the settings go. */
    if (strcmp(file->place, STORE_WHOLE_PASSWORD) == 0) {
        err = copy_to(restoring, file, top, file->place);
        if (err != ASSAY_OK || restoring->settings < 0) {
            return err;
        }
    }
    report->has_node_key |= is_in(file, STORE_PATH_NODE_KEY);
    report->has_bucket |= is_in(file, STORE_PATH_BUCKET_SETTINGS);
    report->settings += is_in(file, STORE_PATH_SETTINGS);
    err = restoring->settings >= 0 && is_in(file, STORE_PATH_SETTINGS)
              ? put_setting(restoring, file)
              : copy_to(restoring, file, top, file->place);
    if (err == ASSAY_E_CORRUPT && may_skip(restoring, file)) {
        report->damaged_pages++;
        return ASSAY_OK;
    }
    report->pages += is_in(file, STORE_PATH_CAPTURES);
    return err;
}

/* Of a try that was killed. */
static enum assay_err remove_partial(void *context,
                                     const struct system_tree_entry *entry)
{
    (void)context;
    return !S_ISDIR(entry->status.st_mode) && system_aside_is_named(entry->name)
               ? system_tree_remove(entry->folder, entry->name)
               : ASSAY_OK;
}

static enum assay_err fill(struct restoring *restoring)
{
    const struct store_whole_restore *restore = restoring->restore;
    enum assay_err err = each_file(restoring, check_file);

    if (err == ASSAY_OK && !restoring->has_database) {
        err = ASSAY_E_CORRUPT;
    }
    if (err == ASSAY_OK && restore->settings != NULL) {
        err = system_tree_open(restore->settings, true, &restoring->settings);
        if (err != ASSAY_OK) {
            (void)snprintf(restoring->report->path, PATH_MAX, "%s",
                           restore->settings);
        }
    }
    if (err == ASSAY_OK) {
        err = system_tree_walk(restoring->database.folder, ".", remove_partial,
                               NULL);
    }
    if (err == ASSAY_OK) {
        restoring->progress.done = 0;
        err = each_file(restoring, put_file);
    }
    return err == ASSAY_OK
               ? store_restore_finish(&restoring->database, restore->erasures)
               : err;
}

/* The lock keeps the next backup from removing files meanwhile. */
static enum assay_err open_backup(const char *path, int *folder_out,
                                  struct store_manifest *manifest)
{
    const enum assay_err err = system_tree_open(path, false, folder_out);

    if (err != ASSAY_OK) {
        return err == ASSAY_E_EXISTS ? ASSAY_E_NOT_FOUND : err;
    }
    if (system_lock_try(*folder_out, SYSTEM_LOCK_SHARED) == ASSAY_E_BUSY &&
        faccessat(*folder_out, STORE_MANIFEST, F_OK, 0) == 0) {
        return ASSAY_E_BUSY;
    }
    return store_manifest_read(manifest, *folder_out);
}

enum assay_err store_whole_restore(const struct store_whole_restore *restore,
                                   struct store_whole_report *report,
                                   struct assay_fault *fault_out)
{
    struct restoring restoring = {.restore = restore,
                                  .report = report,
                                  .progress = {restore->watch, 0},
                                  .backup = -1,
                                  .settings = -1};
    struct stat both[2];

    *report = (struct store_whole_report){.pages = 0};
    enum assay_err err =
        open_backup(restore->backup, &restoring.backup, &restoring.manifest);
    if (err == ASSAY_OK && fstat(restoring.backup, &both[0]) == 0 &&
        stat(restore->dir, &both[1]) == 0 && both[0].st_ino == both[1].st_ino &&
        both[0].st_dev == both[1].st_dev) {
        err = ASSAY_E_EXISTS; /* It would wait for its own lock. */
    }
    if (err == ASSAY_OK) {
        err = store_new_database_begin(restore->dir, &restoring.database,
                                       fault_out);
    }
    if (err == ASSAY_OK) {
        err = fill(&restoring);
        store_restore_end(&restoring.database);
    }
    system_files_close(restoring.settings);
    system_files_close(restoring.backup);
    store_manifest_clear(&restoring.manifest);
    return err;
}

enum assay_err store_whole_erasures(const char *backup,
                                    struct store_erasures *list)
{
    struct store_manifest manifest = {.side = 0};
    char path[STORE_MANIFEST_SIDE_SIZE + sizeof(STORE_PATH_DATA)];
    int folder = -1;
    enum assay_err err = open_backup(backup, &folder, &manifest);

    if (err == ASSAY_OK) {
        (void)snprintf(path, sizeof(path), "%s/" STORE_PATH_DATA,
                       store_manifest_side(manifest.side));
        err = store_erasures_of_backup(list, folder, path);
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_E_CORRUPT : err;
    }
    system_files_close(folder);
    store_manifest_clear(&manifest);
    return err;
}
