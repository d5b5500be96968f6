/* SPDX-License-Identifier: Apache-2.0 */
/*
 * bucket.h - what several commands do and say about a bucket.
 */
#ifndef ASSAY_CLI_BUCKET_H
#define ASSAY_CLI_BUCKET_H

#include "context.h"
#include "interrupt.h"
#include "workflow/bucket/session.h"

#define CLI_BUCKET_IF_GONE                                                     \
    "If the bucket is gone for good: assay files move disk --abandon"

/* Work on the ledger's bucket, with progress, until Ctrl-C. */
struct cli_bucket {
    struct cli_watch watch;
    struct bucket_session session;
};

/* what is as in struct cli_watch. Clear the session at the end. */
void cli_bucket_begin(struct cli_bucket *bucket, struct store_ledger *ledger,
                      const char *what);

/* Ends the progress, and reports a failure. */
enum cli_exit cli_bucket_report(struct cli_bucket *bucket, enum assay_err err);

/* Reports a failure of bucket_settings_load. */
enum cli_exit cli_bucket_report_settings(struct store_ledger *ledger,
                                         enum assay_err err);

struct cli_bucket_file {
    char text[3 * BUCKET_NAME_LEN];
};

/* A file's hash, and its object's name if that is another. */
struct cli_bucket_file cli_bucket_describe(const struct cli_bucket *bucket,
                                           const uint8_t *sha256);

/* Takes a bucket's address, unless it is NULL, and the key from the
 * environment. */
enum cli_exit cli_bucket_address(struct bucket_address *address,
                                 const char *url);

/* Deletes what was erased from the bucket, too. */
void cli_bucket_delete(struct store_ledger *ledger);

/* Says why the command has missed files; false if it has missed none. */
bool cli_bucket_tell_missed(struct store_ledger *ledger);

/* After a whole backup: says whether it has the bucket's files. */
void cli_bucket_tell_of_backup(struct store_ledger *ledger,
                               uint64_t unfetched_count);

/* The sentence for a bucket with plain objects; else NULL. */
const char *cli_bucket_plain_warning(const struct bucket_settings *settings);

/* After a restore: learns which files the bucket has. */
void cli_bucket_recover(struct cli_context *context);

#endif
