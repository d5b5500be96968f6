/* SPDX-License-Identifier: Apache-2.0 */
#include "appended.h"

#include "../numbers.h"
#include "../page_form.h"
#include "capture_stage.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MARK "assay-saved-files"
#define MARK_LEN (sizeof(MARK) - 1)
#define HEAD_SIZE (1 + ASSAY_ID_SIZE + sizeof(uint64_t))
#define CHUNK_SIZE 65536

struct copy {
    int from;
    int to; /* -1: nowhere. */
    uint64_t size;
    struct assay_hasher *hasher; /* May be NULL. */
};

/* ASSAY_E_CORRUPT if the source ends too early. */
static enum assay_err run_copy(struct store_appended *backup, struct copy copy)
{
    uint8_t *chunk = malloc(CHUNK_SIZE);
    enum assay_err err = chunk == nullptr ? ASSAY_E_NOMEM : ASSAY_OK;

    while (err == ASSAY_OK && copy.size > 0) {
        const size_t wanted = copy.size < CHUNK_SIZE ? copy.size : CHUNK_SIZE;
        struct assay_bytes piece = {chunk, 0};

        err = system_files_read(copy.from, chunk, wanted, &piece.len);
        if (err == ASSAY_OK && piece.len < wanted) {
            err = ASSAY_E_CORRUPT;
        }
        if (err == ASSAY_OK && copy.hasher != nullptr) {
            assay_hasher_add(copy.hasher, piece);
        }
        if (err == ASSAY_OK && copy.to >= 0) {
            err = system_files_write(copy.to, piece);
        }
        copy.size -= piece.len;
        backup->done += piece.len;
        if (err == ASSAY_OK) {
            err = store_watch_tell(backup->watch, backup->done, backup->total);
        }
    }
    free(chunk);
    return err;
}

static enum assay_err copy_file(struct store_appended *backup, struct copy copy,
                                const struct assay_id *sha256)
{
    struct assay_hasher hasher;
    struct assay_id found;

    assay_hasher_init(&hasher);
    copy.hasher = &hasher;
    const enum assay_err err = run_copy(backup, copy);

    assay_hasher_end(&hasher, found.hash);
    return err == ASSAY_OK && !assay_id_equal(&found, sha256) ? ASSAY_E_CORRUPT
                                                              : err;
}

enum assay_err store_appended_begin(struct store_appended *to)
{
    const off_t end = lseek(to->fd, 0, SEEK_END);

    if (end < 0) {
        return system_files_err(errno);
    }
    to->done = (uint64_t)end;
    return system_files_write(to->fd, assay_bytes_of(MARK));
}

enum assay_err store_appended_put(struct store_appended *to,
                                  const struct store_appended_item *item,
                                  int from)
{
    const off_t start = lseek(to->fd, 0, SEEK_CUR);
    uint8_t head[HEAD_SIZE] = {(uint8_t)item->sort};

    memcpy(head + 1, item->id.hash, ASSAY_ID_SIZE);
    store_put_u64(head + 1 + ASSAY_ID_SIZE, item->size);
    enum assay_err err =
        system_files_write(to->fd, (struct assay_bytes){head, sizeof(head)});

    if (err == ASSAY_OK && item->sort == STORE_APPENDED_FILE) {
        err = copy_file(
            to, (struct copy){.from = from, .to = to->fd, .size = item->size},
            &item->id);
    }
    if (err == ASSAY_E_CORRUPT &&
        (ftruncate(to->fd, start) != 0 || lseek(to->fd, start, SEEK_SET) < 0)) {
        return system_files_err(errno);
    }
    return err;
}

/* Where the database ends, if the mark stands there, or what is left of the
 * mark in a file that was cut; else 0. Any other tail is the database's own. */
static uint64_t find_mark(int fd)
{
    struct store_page_header header;
    uint8_t mark[MARK_LEN];
    size_t len = 0;

    if (store_page_header_read(fd, &header) != ASSAY_OK ||
        !store_page_header_is_known(&header)) {
        return 0;
    }
    const uint64_t end =
        ((uint64_t)header.last_page + 1) * header.free_pages.page_size;

    return system_files_read_at(fd, end, mark, sizeof(mark), &len) ==
                       ASSAY_OK &&
                   len > 0 && memcmp(mark, MARK, len) == 0
               ? end
               : 0;
}

enum assay_err store_appended_copy_database(struct store_appended *from, int to,
                                            bool *has_items_out)
{
    const uint64_t end = find_mark(from->fd);
    struct stat status;

    if (fstat(from->fd, &status) != 0) {
        return system_files_err(errno);
    }
    from->total = (uint64_t)status.st_size;
    const enum assay_err err =
        run_copy(from, (struct copy){.from = from->fd,
                                     .to = to,
                                     .size = end != 0 ? end : from->total});

    *has_items_out = end != 0;
    return err == ASSAY_OK && end != 0
               ? run_copy(from, (struct copy){.from = from->fd,
                                              .to = -1,
                                              .size = MARK_LEN})
               : err;
}

enum assay_err store_appended_next(struct store_appended *from,
                                   struct store_appended_item *item_out)
{
    uint8_t head[HEAD_SIZE];
    size_t len = 0;
    const enum assay_err err =
        system_files_read(from->fd, head, sizeof(head), &len);

    if (err != ASSAY_OK) {
        return err;
    }
    if (len < sizeof(head) || head[0] > STORE_APPENDED_FILE) {
        return ASSAY_E_CORRUPT;
    }
    item_out->sort = (enum store_appended_sort)head[0];
    memcpy(item_out->id.hash, head + 1, ASSAY_ID_SIZE);
    item_out->size = store_get_u64(head + 1 + ASSAY_ID_SIZE);
    return ASSAY_OK;
}

enum assay_err store_appended_take(struct store_appended *from,
                                   const struct store_appended_item *item,
                                   int to)
{
    return copy_file(
        from, (struct copy){.from = from->fd, .to = to, .size = item->size},
        &item->id);
}
