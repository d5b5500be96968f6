/* SPDX-License-Identifier: Apache-2.0 */
#include "install.h"

#include "convert.h"
#include "protocol/hash.h"
#include "system/aside.h"
#include "system/files.h"
#include "system/http.h"
#include "system/lock.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define HUB "https://huggingface.co"
/* The commit that has the files with the hashes below. */
#define REVISION "73908c3438cf03b6a01bcb9611d62b23d0726f08"
#define STALL_S 300L
#define REDIRECTS_MAX 10

struct part {
    const char *name;
    off_t size;
    const char *sha256;
};

static const struct part parts[] = {
    {"tokenizer.json", 18616131,
     "19f1909063da3cfe3bd83a782381f040dccea475f4816de11116444a73e1b6a1"},
    {"model.safetensors", 512361560,
     "14b5eb39cb4ce5666da8ad1f3dc6be4346e9b2d601c073302fa0a31bf7943397"},
};

struct download {
    struct search_model *model;
    const struct part *part;
    int fd;
    off_t len;
};

static enum assay_err take_bytes(void *context, struct assay_bytes piece)
{
    struct download *download = context;

    download->len += (off_t)piece.len;
    return download->len > download->part->size
               ? ASSAY_E_MALFORMED
               : system_files_write(download->fd, piece);
}

static enum assay_err tell(void *context, uint64_t done, uint64_t total)
{
    const struct download *download = context;

    (void)done;
    (void)total;
    return store_watch_tell(download->model->watch, (uint64_t)download->len,
                            (uint64_t)download->part->size);
}

static void get_rest(struct system_http *http, struct download *download,
                     struct system_http_response *response_out)
{
    const char *hub = getenv("HF_ENDPOINT");
    char url[PATH_MAX];
    const struct system_http_request request = {
        .url = url,
        .resume_from = (uint64_t)download->len,
        .fails_on_status = true,
        .redirects_max = REDIRECTS_MAX,
        .proxy = SYSTEM_PROXY_ANY,
        .slow_s = STALL_S,
        .slow_bytes_a_second = 1,
        .hooks = {.context = download, .body = take_bytes, .progress = tell}};

    (void)snprintf(url, sizeof(url),
                   "%s/" SEARCH_STANDARD_MODEL "/resolve/" REVISION "/%s",
                   hub != NULL ? hub : HUB, download->part->name);
    system_http_send(http, &request, response_out);
}

static enum assay_err fetch(struct search_model *model, const struct part *part,
                            int fd)
{
    struct download download = {model, part, fd, lseek(fd, 0, SEEK_END)};
    struct system_http_response response = {.result = SYSTEM_HTTP_OK};
    struct system_http *http = NULL;
    const enum assay_err err = system_http_open(&http);

    if (err != ASSAY_OK) {
        return err;
    }
    if (download.len < part->size) {
        get_rest(http, &download, &response);
    }
    if (response.result == SYSTEM_HTTP_CANNOT_RESUME && ftruncate(fd, 0) == 0) {
        download.len = 0;
        get_rest(http, &download, &response);
    }
    system_http_close(http);
    if (response.result == SYSTEM_HTTP_OK || response.err != ASSAY_OK) {
        return response.err;
    }
    /* Other details can name a standard variable's proxy with its password. */
    return search_model_fail(model, ASSAY_E_BUSY,
                             response.status >= 400 ? response.detail
                                                    : response.phrase);
}

static enum assay_err hash_piece(void *hash, struct assay_bytes piece)
{
    assay_hasher_add(hash, piece);
    return ASSAY_OK;
}

static enum assay_err check(const struct part *part, int fd)
{
    uint8_t digest[ASSAY_HASH_SIZE];
    char hex[2 * sizeof(digest) + 1];
    struct assay_hasher hash;
    struct stat info;

    if (fstat(fd, &info) != 0 || !S_ISREG(info.st_mode) ||
        info.st_size > part->size) {
        return ASSAY_E_MALFORMED;
    }
    if (info.st_size < part->size) {
        return ASSAY_E_TRUNCATED;
    }
    assay_hasher_init(&hash);
    const enum assay_err err = system_files_stream(fd, hash_piece, &hash);

    assay_hasher_end(&hash, digest);
    (void)sodium_bin2hex(hex, sizeof(hex), digest, sizeof(digest));
    return err == ASSAY_OK && strcmp(hex, part->sha256) != 0 ? ASSAY_E_MALFORMED
                                                             : err;
}

/* What was there before may be the beginning of another model's file. */
static enum assay_err fetch_checked(struct search_model *model,
                                    const struct part *part, int fd)
{
    if (system_lock_try(fd, SYSTEM_LOCK_EXCLUSIVE) == ASSAY_E_BUSY) {
        return search_model_fail(model, ASSAY_E_BUSY, "another one is running");
    }
    const bool is_resumed = lseek(fd, 0, SEEK_END) > 0;
    enum assay_err err = fetch(model, part, fd);

    err = err == ASSAY_OK ? check(part, fd) : err;
    if (err == ASSAY_E_MALFORMED && is_resumed && ftruncate(fd, 0) == 0) {
        err = fetch(model, part, fd);
        err = err == ASSAY_OK ? check(part, fd) : err;
    }
    return err;
}

/* A folder of Hugging Face's cache has links. */
static enum assay_err open_part(struct search_model *model, int folder,
                                const struct part *part, int *fd_out)
{
    (void)search_model_fail(model, ASSAY_OK, part->name);
    *fd_out =
        folder >= 0
            ? openat(folder, part->name, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
            : openat(model->folder, part->name,
                     O_RDWR | O_APPEND | O_CREAT | O_NOFOLLOW | O_CLOEXEC,
                     0600);
    if (*fd_out < 0) {
        return system_files_err(errno);
    }
    const enum assay_err err = folder >= 0
                                   ? check(part, *fd_out)
                                   : fetch_checked(model, part, *fd_out);

    if (folder < 0 && (err == ASSAY_E_MALFORMED || err == ASSAY_E_TRUNCATED)) {
        (void)unlinkat(model->folder, part->name, 0);
    }
    return err == ASSAY_OK && search_model_is_stopped(model) ? ASSAY_E_STOPPED
                                                             : err;
}

enum assay_err search_model_install(struct search_model *model, int folder)
{
    struct system_aside aside = {.fd = -1};
    int fds[2] = {-1, -1};
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < 2 && err == ASSAY_OK; i++) {
        err = open_part(model, folder, &parts[i], &fds[i]);
    }
    if (err == ASSAY_OK) {
        system_aside_sweep(model->folder);
        err = system_aside_begin(model->folder, &aside);
    }
    if (err == ASSAY_OK) {
        err = search_model_convert(fds[0], fds[1], aside.fd);
    }
    if (err == ASSAY_OK) {
        err = search_model_is_stopped(model)
                  ? ASSAY_E_STOPPED
                  : system_aside_place(&aside, model->folder, SEARCH_TABLE_FILE,
                                       SYSTEM_ASIDE_REPLACE);
    }
    system_files_close(fds[0]);
    system_files_close(fds[1]);
    for (size_t i = 0; i < 2 && err == ASSAY_OK; i++) {
        (void)unlinkat(model->folder, parts[i].name, 0);
    }
    system_aside_drop(&aside);
    return err;
}
