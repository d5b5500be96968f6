/* SPDX-License-Identifier: Apache-2.0 */
#include "memo.h"

#include "internal.h"
#include "system/aside.h"
#include "system/files.h"
#include "system/listing.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#define FOLDER "memos"
#define LOSS "loss"
#define KEPT_S ((time_t)30 * 24 * 3600)

/* -1 if there is none. A node could not replace what root has left there. */
static int open_folder(int dir_fd, bool make)
{
    struct stat owner;
    int cache = -1;
    int folder = -1;

    if (fstat(dir_fd, &owner) == 0 && (!make || owner.st_uid == geteuid()) &&
        system_files_folder(dir_fd, STORE_PATH_CACHE, make, &cache) ==
            ASSAY_OK &&
        system_files_folder(cache, FOLDER, make, &folder) != ASSAY_OK) {
        folder = -1;
    }
    system_files_close(cache);
    return folder;
}

static void remove_old(int folder)
{
    struct system_listing list = system_listing_open(folder, ".");
    struct stat info;

    while (system_listing_next(&list)) {
        if (fstatat(folder, list.name, &info, AT_SYMLINK_NOFOLLOW) == 0 &&
            info.st_mtime + KEPT_S < time(NULL) &&
            strcmp(list.name, LOSS) != 0 &&
            strncmp(list.name, STORE_MEMO_SHORT_LINK,
                    strlen(STORE_MEMO_SHORT_LINK)) != 0) {
            (void)unlinkat(folder, list.name, 0);
        }
    }
    (void)system_listing_close(&list);
}

/* -1 if there is none. */
static int open_memo(struct store_ledger *ledger, const char *name,
                     struct stat *info_out)
{
    const int folder = open_folder(ledger->dir_fd, false);
    int fd = -1;

    if (folder >= 0 &&
        system_files_open(folder, name, &fd, info_out) != ASSAY_OK) {
        fd = -1;
    }
    system_files_close(folder);
    return fd;
}

bool store_memo_load(struct store_ledger *ledger, const char *name,
                     struct assay_buffer *content)
{
    struct stat info;
    const int fd = open_memo(ledger, name, &info);
    const bool is_read =
        fd >= 0 && system_files_load(fd, SIZE_MAX, -1, content) == ASSAY_OK;

    system_files_close(fd);
    return is_read;
}

bool store_memo_map(struct store_ledger *ledger, const char *name,
                    struct assay_bytes *content_out)
{
    struct stat info = {.st_size = 0};
    const int fd = open_memo(ledger, name, &info);
    const void *data = fd < 0 ? MAP_FAILED
                              : mmap(NULL, (size_t)info.st_size, PROT_READ,
                                     MAP_PRIVATE, fd, 0);

    system_files_close(fd);
    if (data != MAP_FAILED) {
        *content_out = (struct assay_bytes){data, (size_t)info.st_size};
    }
    return data != MAP_FAILED;
}

void store_memo_unmap(struct assay_bytes content)
{
    void *data = NULL;

    memcpy(&data, &content.data, sizeof(data));
    if (content.len > 0) {
        (void)munmap(data, content.len);
    }
}

int store_memo_create(struct store_ledger *ledger, const char *name)
{
    const int folder = open_folder(ledger->dir_fd, true);

    if (folder < 0) {
        return -1;
    }
    remove_old(folder);
    (void)unlinkat(folder, name, 0);
    const int fd =
        openat(folder, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

    system_files_close(folder);
    return fd;
}

void store_memo_save(struct store_ledger *ledger, const char *name,
                     struct assay_bytes content)
{
    const int fd = store_memo_create(ledger, name);

    if (fd >= 0 && system_files_write(fd, content) != ASSAY_OK) {
        store_memo_remove(ledger, name);
    }
    system_files_close(fd);
}

void store_memo_replace(struct store_ledger *ledger, const char *name,
                        struct assay_bytes content)
{
    const int folder = open_folder(ledger->dir_fd, true);

    if (folder >= 0 &&
        system_aside_replace(folder, name, content) != ASSAY_OK) {
        store_memo_save(ledger, name, content); /* It needs no room for both. */
    }
    system_files_close(folder);
}

void store_memo_remove(struct store_ledger *ledger, const char *name)
{
    const int folder = open_folder(ledger->dir_fd, false);

    if (folder >= 0) {
        (void)unlinkat(folder, name, 0);
    }
    system_files_close(folder);
}

void store_memo_forget_database(int dir_fd)
{
    (void)unlinkat(dir_fd, STORE_PATH_CACHE "/" FOLDER "/" STORE_MEMO_DAMAGE,
                   0);
    (void)unlinkat(dir_fd,
                   STORE_PATH_CACHE "/" FOLDER "/" STORE_MEMO_LAST_CHECK, 0);
}

enum assay_err store_memo_note_loss(int dir_fd)
{
    const int folder = open_folder(dir_fd, true);
    const enum assay_err err =
        folder < 0 ? ASSAY_OK
                   : system_aside_replace(folder, LOSS, assay_bytes_of(""));

    system_files_close(folder);
    return err;
}

bool store_memo_has_loss_since(struct store_ledger *ledger, time_t since_s)
{
    struct stat info = {.st_mtime = 0};
    const int fd = open_memo(ledger, LOSS, &info);

    system_files_close(fd);
    return fd >= 0 && info.st_mtime >= since_s;
}

int store_memo_folder(struct store_ledger *ledger)
{
    return open_folder(ledger->dir_fd, true);
}
