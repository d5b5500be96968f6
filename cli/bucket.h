/* SPDX-License-Identifier: Apache-2.0 */
/*
 * bucket.h - what several commands do and say about a bucket.
 */
#ifndef ASSAY_CLI_BUCKET_H
#define ASSAY_CLI_BUCKET_H

#include "context.h"
#include "interrupt.h"
#include "workflow/bucket/session.h"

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

/* Takes a bucket's address, unless it is NULL, and the key from the
 * environment. */
enum cli_exit cli_bucket_address(struct bucket_address *address,
                                 const char *url);

/* Deletes what was erased from the bucket, too. */
void cli_bucket_delete(struct store_ledger *ledger);

/* Says why the command has missed files; false if it has missed none. */
bool cli_bucket_tell_missed(struct store_ledger *ledger);

/* After a restore: learns which files the bucket has. */
void cli_bucket_recover(struct cli_context *context);

#endif
