/* SPDX-License-Identifier: Apache-2.0 */
#include "memo.h"

#include "internal.h"
#include "system/files.h"

#include <fcntl.h>
#include <time.h>
#include <unistd.h>

#define FOLDER "memos"
#define KEPT_S ((time_t)30 * 24 * 3600)

/* -1 if there is none. A node could not replace what root has left there. */
static int open_folder(struct store_ledger *ledger, bool make)
{
    struct stat owner;
    int cache = -1;
    int folder = -1;

    if (fstat(ledger->dir_fd, &owner) == 0 &&
        (!make || owner.st_uid == geteuid()) &&
        system_files_folder(ledger->dir_fd, STORE_PATH_CACHE, make, &cache) ==
            ASSAY_OK &&
        system_files_folder(cache, FOLDER, make, &folder) != ASSAY_OK) {
        folder = -1;
    }
    system_files_close(cache);
    return folder;
}

static void remove_old(int folder)
{
    const struct dirent *entry = NULL;
    struct stat info;
    DIR *list = NULL;

    if (system_files_list(folder, ".", &list) != ASSAY_OK) {
        return;
    }
    while ((entry = readdir(list)) != NULL) {
        if (fstatat(folder, entry->d_name, &info, AT_SYMLINK_NOFOLLOW) == 0 &&
            info.st_mtime + KEPT_S < time(NULL)) {
            (void)unlinkat(folder, entry->d_name, 0);
        }
    }
    (void)closedir(list);
}

bool store_memo_load(struct store_ledger *ledger, const char *name,
                     struct assay_buffer *content)
{
    const int folder = open_folder(ledger, false);
    struct stat info;
    int fd = -1;
    const bool is_read =
        folder >= 0 &&
        system_files_open(folder, name, &fd, &info) == ASSAY_OK &&
        system_files_load(fd, SIZE_MAX, -1, content) == ASSAY_OK;

    system_files_close(fd);
    system_files_close(folder);
    return is_read;
}

void store_memo_save(struct store_ledger *ledger, const char *name,
                     struct assay_bytes content)
{
    const int folder = open_folder(ledger, true);

    if (folder < 0) {
        return;
    }
    remove_old(folder);
    (void)unlinkat(folder, name, 0);
    const int fd =
        openat(folder, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

    if (fd >= 0 && system_files_write(fd, content) != ASSAY_OK) {
        (void)unlinkat(folder, name, 0);
    }
    system_files_close(fd);
    system_files_close(folder);
}

void store_memo_remove(struct store_ledger *ledger, const char *name)
{
    const int folder = open_folder(ledger, false);

    if (folder >= 0) {
        (void)unlinkat(folder, name, 0);
    }
    system_files_close(folder);
}
