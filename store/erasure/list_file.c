/* SPDX-License-Identifier: Apache-2.0 */
/* Lists of erasures in files: a head, the hash of the entries, the entries. */
#include "list.h"

#include "../contents.h"
#include "protocol/key.h"
#include "system/aside.h"
#include "system/files.h"
#include "system/listing.h"

#include <fcntl.h>
#include <sodium.h>
#include <stdlib.h>
#include <unistd.h>

#define FORMAT "assay-erasures"
#define VERSION 1
#define HEAD_ITEMS 3
#define HEAD_SIZE (1 + sizeof(FORMAT) + 1 + 2 + ASSAY_HASH_SIZE)

/* A file is named after its content. So an old copy of the folder that is
 * unpacked over the new one replaces nothing. */
#define NAME_HASH_SIZE ((size_t)8)
#define ENDING ".list"
#define NAME_SIZE (2 * NAME_HASH_SIZE + sizeof(ENDING))

static struct assay_bytes bytes_of(const struct store_erasures *list)
{
    return list->len == 0 ? assay_bytes_of("")
                          : (struct assay_bytes){list->data, list->len};
}

/* ASSAY_E_MALFORMED where the file is of another format. */
static enum assay_err read_head(int fd, uint8_t hash_out[ASSAY_HASH_SIZE])
{
    struct assay_cbor_reader reader;
    uint8_t head[HEAD_SIZE];
    size_t len = 0;
    enum assay_err err = system_files_read(fd, head, sizeof(head), &len);

    if (err != ASSAY_OK) {
        return err;
    }
    assay_cbor_reader_init(&reader, (struct assay_bytes){head, len});
    if (assay_cbor_read_array(&reader, HEAD_ITEMS) != HEAD_ITEMS ||
        !assay_bytes_equal(assay_cbor_read_text(&reader, sizeof(FORMAT)),
                           assay_bytes_of(FORMAT))) {
        return ASSAY_E_MALFORMED;
    }
    const uint64_t version = assay_cbor_read_uint(&reader);
    if (version > VERSION) {
        return ASSAY_E_VERSION;
    }
    assay_cbor_read_fixed(&reader, hash_out, ASSAY_HASH_SIZE);
    return version == VERSION && reader.err == ASSAY_OK ? ASSAY_OK
                                                        : ASSAY_E_CORRUPT;
}

/* What a damaged list still says about erasing is kept; its undoings and notes
 * are not. ASSAY_E_CORRUPT unless that fails. */
static enum assay_err salvage(struct store_erasures *list,
                              const struct store_erasures *from)
{
    struct store_erased entry;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0;
         err == ASSAY_OK && store_erasures_next(from, &at, &entry);) {
        if (entry.order == STORE_ORDER_ERASE ||
            (entry.order == STORE_ORDER_NONE && entry.has_by)) {
            err = store_erasures_add(list, &entry);
        }
    }
    return err == ASSAY_OK ? ASSAY_E_CORRUPT : err;
}

static enum assay_err add_entries(struct store_erasures *list,
                                  const struct store_erasures *from,
                                  const uint8_t expected[ASSAY_HASH_SIZE])
{
    uint8_t hash[ASSAY_HASH_SIZE];
    struct store_erased entry;
    enum assay_err err = ASSAY_OK;

    assay_hash(bytes_of(from), hash);
    if (memcmp(hash, expected, sizeof(hash)) != 0) {
        return salvage(list, from);
    }
    for (size_t at = 0; at < from->len && err == ASSAY_OK;) {
        err = store_erasures_next(from, &at, &entry)
                  ? store_erasures_add(list, &entry)
                  : ASSAY_E_CORRUPT;
    }
    return err;
}

static enum assay_err add_file(struct store_erasures *list, int folder,
                               const char *name)
{
    struct store_erasures from = {NULL, 0, 0};
    uint8_t hash[ASSAY_HASH_SIZE];
    struct stat status;
    int fd = -1;
    enum assay_err err = system_files_open(folder, name, &fd, &status);

    if (err == ASSAY_OK) {
        err = read_head(fd, hash);
    }
    if (err == ASSAY_OK && (uint64_t)status.st_size > STORE_ERASURES_SIZE_MAX) {
        err = ASSAY_E_LIMIT;
    }
    if (err == ASSAY_OK) {
        from.cap = (size_t)status.st_size;
        from.data = malloc(from.cap);
        err = from.data == NULL
                  ? ASSAY_E_NOMEM
                  : system_files_read(fd, from.data, from.cap, &from.len);
    }
    if (err == ASSAY_OK) {
        err = add_entries(list, &from, hash);
    }
    store_erasures_clear(&from);
    system_files_close(fd);
    return err;
}

/* The name of the folder's next list; NULL at the end. */
static const char *next_name(struct system_listing *folder)
{
    while (system_listing_next(folder)) {
        const char *ending = strrchr(folder->name, '.');

        if (ending != NULL && strcmp(ending, ENDING) == 0) {
            return folder->name;
        }
    }
    return NULL;
}

static enum assay_err add_folder(struct store_erasures *list,
                                 struct system_listing *folder)
{
    const char *name = NULL;
    bool has_damage = false;
    enum assay_err result = ASSAY_E_NOT_FOUND;

    while ((name = next_name(folder)) != NULL) {
        enum assay_err err = add_file(list, folder->folder, name);

        if (err == ASSAY_OK) {
            result = ASSAY_OK;
        } else if (err == ASSAY_E_MALFORMED || err == ASSAY_E_CORRUPT) {
            has_damage = true;
        } else if (err != ASSAY_E_NOT_FOUND) { /* Else it was just replaced. */
            return err;
        }
    }
    if (folder->err != ASSAY_OK) {
        return folder->err;
    }
    return has_damage ? ASSAY_E_CORRUPT : result;
}

enum assay_err store_erasures_of_path(struct store_erasures *list, int folder,
                                      const char *name)
{
    struct system_listing lists = system_listing_open(folder, name);
    enum assay_err err = lists.err;

    if (err == ASSAY_OK) {
        err = add_folder(list, &lists);
        (void)system_listing_close(&lists);
    } else if (err == ASSAY_E_UNSAFE) {
        err = add_file(list, folder, name);
    }
    return err == ASSAY_E_MALFORMED
               ? store_erasures_of_backup(list, folder, name)
               : err;
}

enum assay_err store_erasures_write(const struct store_erasures *list, int fd)
{
    struct assay_cbor_writer writer;
    uint8_t hash[ASSAY_HASH_SIZE];
    uint8_t head[HEAD_SIZE];
    enum assay_err err;

    assay_hash(bytes_of(list), hash);
    assay_cbor_writer_init(&writer, head, sizeof(head));
    assay_cbor_write_array(&writer, HEAD_ITEMS);
    assay_cbor_write_text(&writer, assay_bytes_of(FORMAT));
    assay_cbor_write_uint(&writer, VERSION);
    assay_cbor_write_bytes(&writer, (struct assay_bytes){hash, sizeof(hash)});
    err = system_files_write(fd, (struct assay_bytes){head, writer.len});
    return err == ASSAY_OK ? system_files_write(fd, bytes_of(list)) : err;
}

/* A list that cannot be read stays: it may hold what no other list has. */
static enum assay_err remove_others(int dir_fd, const char *kept)
{
    struct system_listing lists =
        system_listing_open(dir_fd, STORE_PATH_ERASURES);

    while (next_name(&lists) != NULL) {
        struct store_erasures old = {NULL, 0, 0};

        if (strcmp(lists.name, kept) != 0 &&
            add_file(&old, lists.folder, lists.name) == ASSAY_OK) {
            (void)unlinkat(lists.folder, lists.name, 0);
        }
        store_erasures_clear(&old);
    }
    system_aside_sweep(lists.folder);
    return system_listing_close(&lists);
}

enum assay_err store_erasures_save(const struct store_erasures *list,
                                   int dir_fd)
{
    struct system_aside file = {.fd = -1};
    uint8_t hash[ASSAY_HASH_SIZE];
    char name[NAME_SIZE];
    int folder = -1;
    enum assay_err err =
        system_files_folder(dir_fd, STORE_PATH_ERASURES, true, &folder);

    assay_hash(bytes_of(list), hash);
    (void)sodium_bin2hex(name, sizeof(name), hash, NAME_HASH_SIZE);
    memcpy(name + 2 * NAME_HASH_SIZE, ENDING, sizeof(ENDING));
    if (err == ASSAY_OK) {
        err = system_aside_begin(folder, &file);
    }
    if (err == ASSAY_OK) {
        err = store_erasures_write(list, file.fd);
    }
    if (err == ASSAY_OK) {
        err = system_aside_place(&file, folder, name, SYSTEM_ASIDE_REPLACE);
    }
    system_aside_drop(&file);
    system_files_close(folder);
    return err == ASSAY_OK ? remove_others(dir_fd, name) : err;
}
