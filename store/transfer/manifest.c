/* SPDX-License-Identifier: Apache-2.0 */
#include "manifest.h"

#include "../contents.h"
#include "protocol/hash.h"
#include "protocol/key.h"
#include "system/aside.h"
#include "system/tree.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#define FORMAT "# assay-backup "
#define HEAD FORMAT "1 "
#define END "# end "

#define HEX_LEN ((size_t)2 * ASSAY_HASH_SIZE)
#define FIRST_AT (sizeof(HEAD) - 1 + STORE_MANIFEST_SIDE_SIZE)
#define HEAD_LEN (FIRST_AT + HEX_LEN + 1)
#define END_LEN (sizeof(END) - 1 + HEX_LEN + 1)

/* Seven million saved pages. */
#define SIZE_LIMIT ((size_t)1 << 30)

#define CHUNK_SIZE ((size_t)256 * 1024)

static void add_text(struct assay_buffer *out, const char *text)
{
    assay_buffer_add(out, assay_bytes_of(text));
}

static void add_hex(struct assay_buffer *out,
                    const uint8_t hash[ASSAY_HASH_SIZE])
{
    char hex[HEX_LEN + 1];

    add_text(out, sodium_bin2hex(hex, sizeof(hex), hash, ASSAY_HASH_SIZE));
}

static bool read_hex(const uint8_t *hex, uint8_t hash_out[ASSAY_HASH_SIZE])
{
    return sodium_hex2bin(hash_out, ASSAY_HASH_SIZE, (const char *)hex, HEX_LEN,
                          NULL, NULL, NULL) == 0;
}

static void compose(const struct store_manifest *manifest,
                    struct assay_buffer *out)
{
    uint8_t hash[ASSAY_HASH_SIZE];

    add_text(out, HEAD);
    add_text(out, store_manifest_side(manifest->side));
    add_text(out, " ");
    add_hex(out, manifest->first.hash);
    add_text(out, "\n");
    assay_buffer_add(out, assay_buffer_bytes(&manifest->lines));
    assay_hash(assay_buffer_bytes(out), hash);
    add_text(out, END);
    add_hex(out, hash);
    add_text(out, "\n");
}

/* Whether a path stays below its folder, and is of something that is kept. */
static bool is_kept(const char *path)
{
    const struct store_content *content = store_contents_of_path(path);

    for (const char *slash = strchr(path, '/'); slash != NULL;
         slash = strchr(slash + 1, '/')) {
        const size_t len = strcspn(slash + 1, "/");

        if (len <= 2 && strspn(slash + 1, ".") == len) {
            return false;
        }
    }
    return content != NULL && content->fate == STORE_KEPT;
}

/* All but the lines is checked by writing it again. */
enum assay_err store_manifest_parse(struct store_manifest *manifest,
                                    struct assay_bytes text)
{
    struct store_manifest_file file;
    struct assay_buffer again = {0};
    size_t at = 0;

    if (text.len < HEAD_LEN + END_LEN ||
        memcmp(text.data, FORMAT, sizeof(FORMAT) - 1) != 0) {
        return ASSAY_E_CORRUPT;
    }
    if (memcmp(text.data, HEAD, sizeof(HEAD) - 1) != 0) {
        return ASSAY_E_VERSION;
    }
    manifest->side = text.data[FIRST_AT - 2] == 'b' ? 1 : 0;
    (void)read_hex(text.data + FIRST_AT, manifest->first.hash);
    assay_buffer_add(&manifest->lines,
                     (struct assay_bytes){text.data + HEAD_LEN,
                                          text.len - HEAD_LEN - END_LEN});
    compose(manifest, &again);

    const bool is_same = assay_bytes_equal(assay_buffer_bytes(&again), text);
    assay_buffer_clear_for(&again, &manifest->lines);
    while (store_manifest_next(manifest, &at, &file)) {
    }
    if (manifest->lines.has_failed) {
        return ASSAY_E_NOMEM;
    }
    return is_same && at == manifest->lines.len ? ASSAY_OK : ASSAY_E_CORRUPT;
}

const char *store_manifest_side(unsigned side)
{
    return side == 0 ? "ledger-a" : "ledger-b";
}

void store_manifest_clear(struct store_manifest *manifest)
{
    assay_buffer_clear(&manifest->lines);
}

enum assay_err store_manifest_add(struct store_manifest *manifest,
                                  const char *path,
                                  const uint8_t sha256[ASSAY_HASH_SIZE])
{
    if (strpbrk(path, "\n\\") != NULL) {
        return ASSAY_E_LIMIT;
    }
    add_hex(&manifest->lines, sha256);
    add_text(&manifest->lines, "  ");
    add_text(&manifest->lines, path);
    add_text(&manifest->lines, "\n");
    return assay_buffer_err(&manifest->lines);
}

enum assay_err store_manifest_write(const struct store_manifest *manifest,
                                    int backup)
{
    struct assay_buffer text = {0};

    compose(manifest, &text);
    enum assay_err err = assay_buffer_err(&text);
    if (err == ASSAY_OK && text.len > SIZE_LIMIT) {
        err = ASSAY_E_LIMIT;
    }
    if (err == ASSAY_OK) {
        err = system_aside_replace(backup, STORE_MANIFEST,
                                   assay_buffer_bytes(&text));
    }
    assay_buffer_clear(&text);
    return err;
}

enum assay_err store_manifest_read(struct store_manifest *manifest, int backup)
{
    struct assay_buffer text = {0};
    struct stat status;
    int fd = -1;
    enum assay_err err =
        system_files_open(backup, STORE_MANIFEST, &fd, &status);

    if (err == ASSAY_OK) {
        err = system_files_load(fd, SIZE_LIMIT, -1, &text);
    }
    if (err == ASSAY_OK) {
        err = store_manifest_parse(manifest, assay_buffer_bytes(&text));
    }
    system_files_close(fd);
    assay_buffer_clear(&text);
    return err;
}

bool store_manifest_next(const struct store_manifest *manifest, size_t *at,
                         struct store_manifest_file *file_out)
{
    const struct assay_bytes all = assay_buffer_bytes(&manifest->lines);
    const uint8_t *line = all.data + *at;
    const uint8_t *end = memchr(line, '\n', all.len - *at);
    const size_t path_at = HEX_LEN + 2;
    const size_t side_len = STORE_MANIFEST_SIDE_SIZE - 1;
    char *path = file_out->path;

    if (end == NULL || (size_t)(end - line) <= path_at ||
        (size_t)(end - line) - path_at >= sizeof(file_out->path) ||
        !read_hex(line, file_out->sha256)) {
        return false;
    }
    const size_t len = (size_t)(end - line) - path_at;
    memcpy(path, line + path_at, len);
    path[len] = '\0';
    file_out->place =
        strncmp(path, store_manifest_side(manifest->side), side_len) == 0 &&
                path[side_len] == '/'
            ? path + side_len + 1
            : path;
    if (!is_kept(file_out->place)) {
        return false;
    }
    *at += path_at + len + 1;
    return true;
}

enum assay_err store_manifest_hash(int from, int to,
                                   struct store_progress *progress,
                                   uint8_t sha256_out[ASSAY_HASH_SIZE])
{
    uint8_t *chunk = malloc(CHUNK_SIZE);
    struct assay_bytes part = {chunk, CHUNK_SIZE};
    struct assay_hasher hasher;
    enum assay_err err = chunk == NULL ? ASSAY_E_NOMEM : ASSAY_OK;

    assay_hasher_init(&hasher);
    while (err == ASSAY_OK && part.len == CHUNK_SIZE) {
        err = system_files_read(from, chunk, CHUNK_SIZE, &part.len);
        if (err == ASSAY_OK) {
            assay_hasher_add(&hasher, part);
            progress->done += part.len;
            err = store_watch_tell(progress->watch, progress->done, 0);
        }
        if (err == ASSAY_OK && to >= 0) {
            err = system_files_write(to, part);
        }
    }
    assay_hasher_end(&hasher, sha256_out);
    free(chunk);
    return err;
}

enum assay_err store_manifest_copy(struct store_copy *copy,
                                   struct store_progress *progress)
{
    struct system_aside aside = {.fd = -1};
    uint8_t hash[ASSAY_HASH_SIZE];
    const char *name = NULL;
    int folder = -1;
    enum assay_err err =
        system_tree_parent(copy->top, copy->path, true, &folder, &name);

    if (err == ASSAY_OK) {
        err = system_aside_begin(folder, &aside);
    }
    if (err == ASSAY_OK) {
        err = store_manifest_hash(copy->from, aside.fd, progress, hash);
    }
    if (err == ASSAY_OK && copy->must_match &&
        memcmp(hash, copy->sha256, sizeof(hash)) != 0) {
        err = ASSAY_E_CORRUPT;
    }
    if (err == ASSAY_OK) {
        memcpy(copy->sha256, hash, sizeof(hash));
        err = system_aside_place(&aside, folder, name, SYSTEM_ASIDE_REPLACE);
    }
    system_aside_drop(&aside);
    system_files_close(folder);
    return err;
}

enum assay_err store_manifest_open(int top, const char *path, int *fd_out,
                                   struct stat *status_out)
{
    const char *name = NULL;
    int folder = -1;
    enum assay_err err = system_tree_parent(top, path, false, &folder, &name);

    if (err == ASSAY_OK) {
        err = system_files_open(folder, name, fd_out, status_out);
    }
    system_files_close(folder);
    return err;
}

enum assay_err store_manifest_verify(int top, const char *path,
                                     const uint8_t sha256[ASSAY_HASH_SIZE],
                                     struct store_progress *progress)
{
    uint8_t hash[ASSAY_HASH_SIZE];
    struct stat status;
    int fd = -1;
    enum assay_err err = store_manifest_open(top, path, &fd, &status);

    if (err == ASSAY_OK) {
        err = store_manifest_hash(fd, -1, progress, hash);
    }
    system_files_close(fd);
    return err == ASSAY_OK && memcmp(hash, sha256, sizeof(hash)) != 0
               ? ASSAY_E_CORRUPT
               : err;
}
