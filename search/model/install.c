/* SPDX-License-Identifier: Apache-2.0 */
#include "install.h"

#include "convert.h"
#include "protocol/hash.h"
#include "system/files.h"
#include "system/libcurl.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define HUB "https://huggingface.co"
#define STANDARD_SIZE 194798848
#define STALL_S 300L

struct part {
    const char *name;
    off_t size;
    const char *sha256;
};

static const struct part parts[] = {
    {"tokenizer.json", 9081518,
     "2c3387be76557bd40970cec13153b3bbf80407865484b209e655e5e4729076b8"},
    {"model.safetensors", 470641600,
     "eaa086f0ffee582aeb45b36e34cdd1fe2d6de2bef61f8a559a1bbc9bd955917b"},
};

struct download {
    struct search_model *model;
    const struct part *part;
    int fd;
    off_t len;
    enum assay_err err;
};

static size_t take_bytes(void *data, size_t size, size_t count, void *context)
{
    struct download *download = context;

    download->len += (off_t)(size * count);
    download->err =
        download->len > download->part->size
            ? ASSAY_E_MALFORMED
            : system_files_write(download->fd,
                                 (struct assay_bytes){data, size * count});
    return download->err == ASSAY_OK ? size * count : 0;
}

static int tell(void *context, curl_off_t a, curl_off_t b, curl_off_t c,
                curl_off_t d)
{
    struct download *download = context;

    (void)a, (void)b, (void)c, (void)d;
    if (download->err == ASSAY_OK) {
        download->err =
            store_watch_tell(download->model->watch, (uint64_t)download->len,
                             (uint64_t)download->part->size);
    }
    return download->err != ASSAY_OK;
}

static CURLcode get_rest(const struct system_curl *lib,
                         struct download *download)
{
    const char *hub = getenv("HF_ENDPOINT");
    CURL *curl = lib->curl_easy_init();
    char url[PATH_MAX];

    if (curl == NULL) {
        return CURLE_OUT_OF_MEMORY;
    }
    (void)snprintf(url, sizeof(url),
                   "%s/" SEARCH_STANDARD_MODEL "/resolve/main/%s",
                   hub != NULL ? hub : HUB, download->part->name);
    (void)lib->curl_easy_setopt(curl, CURLOPT_URL, url);
    (void)lib->curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https");
    (void)lib->curl_easy_setopt(curl, CURLOPT_FOLLOWLOCATION, 1L);
    (void)lib->curl_easy_setopt(curl, CURLOPT_MAXREDIRS, 10L);
    (void)lib->curl_easy_setopt(curl, CURLOPT_FAILONERROR, 1L);
    (void)lib->curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, 1L);
    (void)lib->curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, STALL_S);
    (void)lib->curl_easy_setopt(curl, CURLOPT_RESUME_FROM_LARGE,
                                (curl_off_t)download->len);
    (void)lib->curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, take_bytes);
    (void)lib->curl_easy_setopt(curl, CURLOPT_WRITEDATA, download);
    (void)lib->curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    (void)lib->curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, tell);
    (void)lib->curl_easy_setopt(curl, CURLOPT_XFERINFODATA, download);
    const CURLcode code = lib->curl_easy_perform(curl);

    lib->curl_easy_cleanup(curl);
    return code;
}

static enum assay_err fetch(struct search_model *model, const struct part *part,
                            int fd)
{
    struct download download = {model, part, fd, lseek(fd, 0, SEEK_END),
                                ASSAY_OK};
    struct system_curl lib;

    if (!system_curl_load(&lib)) {
        return ASSAY_E_LIBRARY;
    }
    CURLcode code =
        download.len < part->size ? get_rest(&lib, &download) : CURLE_OK;

    if (code == CURLE_RANGE_ERROR && ftruncate(fd, 0) == 0) {
        download.len = 0;
        code = get_rest(&lib, &download);
    }
    return download.err != ASSAY_OK || code == CURLE_OK
               ? download.err
               : search_model_fail(model, ASSAY_E_BUSY,
                                   lib.curl_easy_strerror(code));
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
    enum assay_err err = folder >= 0 ? ASSAY_OK : fetch(model, part, *fd_out);

    if (err == ASSAY_OK) {
        err = check(part, *fd_out);
    }
    if (folder < 0 && (err == ASSAY_E_MALFORMED || err == ASSAY_E_TRUNCATED)) {
        (void)unlinkat(model->folder, part->name, 0);
    }
    return err == ASSAY_OK && search_model_is_stopped(model) ? ASSAY_E_STOPPED
                                                             : err;
}

bool search_model_is_installed(const struct search_model *model)
{
    struct stat info;

    return fstatat(model->folder, SEARCH_STANDARD_FILE, &info, 0) == 0 &&
           info.st_size == STANDARD_SIZE;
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
        err = system_aside_place(&aside, model->folder, SEARCH_STANDARD_FILE,
                                 SYSTEM_ASIDE_REPLACE);
    }
    for (size_t i = 0; i < 2; i++) {
        system_files_close(fds[i]);
        if (err == ASSAY_OK) {
            (void)unlinkat(model->folder, parts[i].name, 0);
        }
    }
    system_aside_drop(&aside);
    return err;
}
