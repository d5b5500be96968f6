/* SPDX-License-Identifier: Apache-2.0 */
/*
 * saved_file.h - one saved file on its way to or from the bucket, in the form
 * that the client's cipher says. Errors are those of client.h and of files.
 * Other bytes than the name says are ASSAY_E_BODY, with a why.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_SAVED_FILE_H
#define ASSAY_WORKFLOW_BUCKET_SAVED_FILE_H

#include "client.h"
#include "store/captures/capture_stage.h"

/* Reads an object, and compares it with its name and size. */
ASSAY_MUST_CHECK
enum assay_err bucket_file_verify(struct bucket_client *client,
                                  const uint8_t sha256[ASSAY_HASH_SIZE],
                                  uint64_t size);

/* Moves a file from "captures" to the bucket, once it has read it back from
 * there. ASSAY_E_CORRUPT if the file on the disk is damaged. A file that is
 * gone is skipped. */
ASSAY_MUST_CHECK
enum assay_err bucket_file_upload(struct bucket_client *client,
                                  struct store_ledger *ledger,
                                  const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Copies a file into the cache, or else into "captures". A file that was
 * dropped is skipped. */
ASSAY_MUST_CHECK
enum assay_err bucket_file_download(struct bucket_client *client,
                                    struct store_ledger *ledger,
                                    const uint8_t sha256[ASSAY_HASH_SIZE],
                                    bool is_for_cache);

/* ASSAY_E_NOT_FOUND if the bucket has the file in neither form. */
ASSAY_MUST_CHECK
enum assay_err bucket_file_find(struct bucket_client *client,
                                const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Deletes both forms. */
ASSAY_MUST_CHECK
enum assay_err bucket_file_delete(struct bucket_client *client,
                                  const uint8_t sha256[ASSAY_HASH_SIZE]);

/* With the session's lock: replaces a plain object with an encrypted one, once
 * it has read that back. ASSAY_E_CORRUPT if the object is damaged. One that is
 * gone is skipped. */
ASSAY_MUST_CHECK
enum assay_err bucket_file_encrypt(struct bucket_client *client,
                                   struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE]);

#endif
