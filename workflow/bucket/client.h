/* SPDX-License-Identifier: Apache-2.0 */
/*
 * client.h - signed requests to an S3-compatible store, over one connection.
 *
 * A request is tried again while the store is busy or the connection breaks.
 * Then it fails with ASSAY_E_REMOTE, and "why" has a phrase for the operator.
 * It can also fail with ASSAY_E_STOPPED, and with ASSAY_E_NOT_FOUND if the
 * object is missing. One thread at a time uses a client.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_CLIENT_H
#define ASSAY_WORKFLOW_BUCKET_CLIENT_H

#include "address.h"
#include "cipher.h"
#include "formats/warc/digest.h"
#include "protocol/limits.h"
#include "system/files.h"
#include "system/http.h"

#define BUCKET_WHY_SIZE 400

/* Set the first three, and leave zeros in the others. */
struct bucket_client {
    const struct bucket_address *address;
    int stop_fd;                        /* As in store/watch.h. */
    const struct bucket_cipher *cipher; /* Only for saved_file.h. */

    long status; /* Of the last answer; 0 if there was none. */
    char why[BUCKET_WHY_SIZE];
    struct system_http *http;
};

/* What is put: a regular file, or with -1 the bytes. */
struct bucket_content {
    int fd;
    struct assay_bytes bytes;
    struct bucket_chunks *chunks; /* Encrypts the file; may be NULL. */
    const char *media_type;       /* May be NULL. */
    const char *caching;          /* Cache-Control, or NULL. */
    bool is_marked; /* Its metadata get the name under which it is put. */
    /* By bucket_content_hash: */
    uint64_t size;
    uint8_t sha256[ASSAY_HASH_SIZE];
    uint8_t md5[FMT_MD5_SIZE];
};

struct bucket_request {
    const char *method;
    const char *name;  /* Of an object in the folder; NULL for the bucket. */
    const char *query; /* Sorted and encoded, or NULL. */
    bool is_unsigned;
    const struct bucket_content *content;
    /* Gets the body of a good answer; its errors end the request. */
    system_piece_fn take;
    void *context;
    size_t size_max; /* For bucket_load; 0: a few megabytes. */
    bool is_marked;  /* Out: the object has the mark of this name. */
};

ASSAY_MUST_CHECK
enum assay_err bucket_request(struct bucket_client *client,
                              struct bucket_request *request);

/* The errors of files. */
ASSAY_MUST_CHECK
enum assay_err bucket_content_hash(struct bucket_content *content);

/* The content is hashed. */
ASSAY_MUST_CHECK
enum assay_err bucket_put(struct bucket_client *client, const char *name,
                          const struct bucket_content *content);

/* Succeeds if the object is missing. */
ASSAY_MUST_CHECK
enum assay_err bucket_delete(struct bucket_client *client, const char *name);

/* Makes a request and adds its answer to body. */
ASSAY_MUST_CHECK
enum assay_err bucket_load(struct bucket_client *client,
                           struct bucket_request request,
                           struct assay_buffer *body);

/* Sets why, and returns ASSAY_E_REMOTE. */
__attribute__((format(printf, 2, 3))) enum assay_err
bucket_fail(struct bucket_client *client, const char *format, ...);

void bucket_client_close(struct bucket_client *client);

#endif
