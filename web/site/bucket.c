/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Objects without our mark are left alone. Only a full run notices that one of
 * ours was changed or deleted.
 */
#include "bucket.h"

#include "protocol/key.h"
#include "workflow/bucket/listing.h"

#include <errno.h>
#include <sodium.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/un.h>

#define STAMP_NAME ".assay-bucket"

/* Of what is read back: a sitemap may have 50 MB. */
#define FILE_SIZE_MAX ((size_t)64 << 20)

static struct web_bucket *bucket_of(struct web_target *target)
{
    return (struct web_bucket *)target;
}

static struct bucket_client *take_client(struct web_bucket *bucket)
{
    size_t at = 0;

    (void)pthread_mutex_lock(&bucket->lock);
    while (bucket->is_busy[at]) {
        at++;
    }
    bucket->is_busy[at] = true;
    (void)pthread_mutex_unlock(&bucket->lock);
    return &bucket->clients[at];
}

/* Returns err. */
static enum assay_err give_back(struct web_bucket *bucket,
                                const struct bucket_client *client,
                                enum assay_err err)
{
    (void)pthread_mutex_lock(&bucket->lock);
    bucket->is_busy[client - bucket->clients] = false;
    if (err == ASSAY_E_REMOTE) {
        memcpy(bucket->why, client->why, BUCKET_WHY_SIZE);
    }
    (void)pthread_mutex_unlock(&bucket->lock);
    return err;
}

/* An object's stamp is the beginning of its MD5, and never 0. */
static uint64_t stamp_of(const uint8_t md5[FMT_MD5_SIZE])
{
    uint64_t stamp;

    memcpy(&stamp, md5, sizeof(stamp));
    return stamp | 1;
}

/* Before the first change, so that nobody believes older notes afterwards. */
static enum assay_err renew_stamp(struct web_bucket *bucket,
                                  struct bucket_client *client)
{
    uint64_t stamp;
    struct bucket_content content = {
        .fd = -1,
        .bytes = {(const uint8_t *)&stamp, sizeof(stamp)},
        .media_type = "application/octet-stream"};
    enum assay_err err = ASSAY_OK;

    (void)pthread_mutex_lock(&bucket->lock);
    if (!bucket->has_new_stamp) {
        randombytes_buf(&stamp, sizeof(stamp));
        stamp |= 1;
        err = bucket_content_hash(&content);
        err = err == ASSAY_OK ? bucket_put(client, STAMP_NAME, &content) : err;
        bucket->stamp = err == ASSAY_OK ? stamp : bucket->stamp;
        bucket->has_new_stamp = err == ASSAY_OK;
    }
    (void)pthread_mutex_unlock(&bucket->lock);
    return err;
}

static uint64_t stamp(struct web_target *target)
{
    return bucket_of(target)->stamp;
}

/* Looking would cost a request for each object. */
static bool is_as_left(struct web_target *target, const struct web_paths *paths)
{
    (void)target;
    (void)paths;
    return true;
}

static enum assay_err list_object(void *paths,
                                  const struct bucket_object *object)
{
    struct web_path *path;
    const enum assay_err err =
        web_target_list(paths, assay_bytes_of(object->name), &path);

    if (path != NULL) {
        path->stamp = stamp_of(object->md5);
    }
    return err;
}

static enum assay_err read_list(struct web_target *target,
                                struct web_paths *paths, bool is_damaged)
{
    struct bucket_client *client = take_client(bucket_of(target));

    (void)is_damaged;
    for (size_t i = 0; i < web_paths_count(paths); i++) {
        web_paths_at(paths, i)->is_listed = false;
    }
    return give_back(bucket_of(target), client,
                     bucket_list(client, list_object, paths));
}

/* The store keeps the list. */
static enum assay_err write_list(struct web_target *target,
                                 const struct web_paths *paths)
{
    (void)target;
    (void)paths;
    return ASSAY_OK;
}

static enum assay_err load(struct web_target *target, const char *name,
                           struct assay_buffer *content)
{
    struct bucket_client *client = take_client(bucket_of(target));
    const enum assay_err err = bucket_load(
        client,
        (struct bucket_request){.name = name, .size_max = FILE_SIZE_MAX},
        content);

    return give_back(bucket_of(target), client, err);
}

static enum assay_err upload(struct web_bucket *bucket, struct web_path *path,
                             const struct bucket_content *content)
{
    struct bucket_client *client = take_client(bucket);
    char name[WEB_FILE_SIZE];
    enum assay_err err = renew_stamp(bucket, client);

    web_target_name_file(path, name);
    if (err == ASSAY_OK) {
        err = bucket_put(client, name, content);
    }
    /* After a failure, the object may be there or not. */
    path->stamp = err == ASSAY_OK ? stamp_of(content->md5) : 0;
    path->is_listed = path->is_written = true;
    return give_back(bucket, client, err);
}

/* The address of a stream names a record, which fixes its bytes. */
static enum assay_err put(struct web_target *target, struct web_path *path,
                          const struct web_response *response)
{
    if (response == NULL ||
        (response->file.is_open && path->is_listed && path->stamp != 0)) {
        return ASSAY_OK;
    }
    struct bucket_content content = {
        .fd = response->file.is_open ? response->file.fd : -1,
        .bytes = assay_buffer_bytes(&response->body),
        .media_type = response->media_type,
        .caching = web_exposure_caching(response->exposure),
        .is_marked = true};
    const enum assay_err err = bucket_content_hash(&content);

    return err != ASSAY_OK ||
                   (path->is_listed && path->stamp == stamp_of(content.md5))
               ? err
               : upload(bucket_of(target), path, &content);
}

/* NOLINTNEXTLINE(readability-non-const-parameter): a folder cuts the name. */
static enum assay_err remove_object(struct web_target *target, char *name)
{
    struct bucket_client *client = take_client(bucket_of(target));
    struct bucket_request look = {.method = "HEAD", .name = name};
    enum assay_err err = bucket_request(client, &look);

    if (err == ASSAY_OK) {
        err = look.is_marked ? renew_stamp(bucket_of(target), client)
                             : ASSAY_E_EXISTS;
    }
    if (err == ASSAY_OK) {
        err = bucket_delete(client, name);
    }
    return give_back(bucket_of(target), client,
                     err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err);
}

/* --- Opening */

/* The name of an abstract socket is free again when its process ends. */
static enum assay_err claim(struct web_bucket *bucket)
{
    struct sockaddr_un name = {.sun_family = AF_UNIX};

    (void)snprintf(name.sun_path + 1, sizeof(name.sun_path) - 1, "assay-%s",
                   bucket->target.name);
    bucket->claim = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    return bind(bucket->claim, (struct sockaddr *)&name, sizeof(name)) != 0 &&
                   errno == EADDRINUSE
               ? ASSAY_E_BUSY
               : ASSAY_OK;
}

/* Stores make objects for empty folders. */
static enum assay_err refuse_object(void *context,
                                    const struct bucket_object *object)
{
    (void)context;
    return object->name[0] == '\0' || object->name[0] == '.' ? ASSAY_OK
                                                             : ASSAY_E_EXISTS;
}

static enum assay_err read_stamp(struct web_bucket *bucket,
                                 struct bucket_client *client)
{
    struct assay_buffer held = {0};
    enum assay_err err =
        bucket_load(client, (struct bucket_request){.name = STAMP_NAME}, &held);

    if (err == ASSAY_OK && held.len == sizeof(bucket->stamp)) {
        memcpy(&bucket->stamp, held.data, held.len);
    }
    assay_buffer_clear(&held);
    bucket->target.is_new = err == ASSAY_E_NOT_FOUND;
    if (bucket->target.is_new) {
        err = bucket_list(client, refuse_object, NULL);
    }
    return err;
}

enum assay_err web_bucket_open(struct web_bucket *bucket,
                               const struct bucket_address *address,
                               int stop_fd)
{
    static const struct web_target_type type = {stamp, is_as_left,   read_list,
                                                NULL,  write_list,   load,
                                                put,   remove_object};
    uint8_t hash[ASSAY_HASH_SIZE];
    char text[2 * ASSAY_HASH_SIZE + 1];

    *bucket =
        (struct web_bucket){.target = {.type = &type,
                                       .fd = -1,
                                       .thread_count = WEB_BUCKET_THREAD_COUNT},
                            .lock = PTHREAD_MUTEX_INITIALIZER};
    for (size_t i = 0; i < WEB_BUCKET_THREAD_COUNT; i++) {
        bucket->clients[i].address = address;
        bucket->clients[i].stop_fd = stop_fd;
    }
    assay_hash(assay_bytes_of(address->url), hash);
    (void)snprintf(bucket->target.name, WEB_TARGET_NAME_SIZE, "site-%.32s",
                   sodium_bin2hex(text, sizeof(text), hash, sizeof(hash)));
    struct bucket_client *client = take_client(bucket);
    enum assay_err err = claim(bucket);

    if (err == ASSAY_OK) {
        err = bucket_refuse_versions(client);
    }
    return give_back(bucket, client,
                     err == ASSAY_OK ? read_stamp(bucket, client) : err);
}

void web_bucket_close(struct web_bucket *bucket)
{
    for (size_t i = 0; i < WEB_BUCKET_THREAD_COUNT; i++) {
        bucket_client_close(&bucket->clients[i]);
    }
    system_files_close(bucket->claim);
}
