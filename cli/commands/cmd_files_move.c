/* SPDX-License-Identifier: Apache-2.0 */
#include "../bucket.h"
#include "../report.h"
#include "formats/input/size.h"
#include "store/captures/remote.h"
#include "store/contents.h"
#include "workflow/bucket/move.h"
#include "workflow/bucket/saved_file.h"

#include <inttypes.h>
#include <stdio.h>

#define DISK "disk"

static enum cli_exit choose(const struct cli_args *args, const char *url,
                            struct bucket_settings *wanted)
{
    const char *cache = cli_args_value(args, "cache");

    if (cache != NULL &&
        (!fmt_size_read(assay_bytes_of(cache), &wanted->cache_size) ||
         wanted->cache_size > ASSAY_NUMBER_MAX)) {
        cli_report("--cache must be a size, such as 500M or 20G.");
        return CLI_USAGE;
    }
    /* The shell may have the key of another bucket. */
    return url != NULL ? cli_bucket_address(&wanted->address, url) : CLI_DONE;
}

static enum cli_exit report(struct cli_bucket *bucket, bool is_back,
                            enum assay_err err)
{
    const struct bucket_session *session = &bucket->session;
    const enum cli_exit code = cli_bucket_report(bucket, err);

    if (session->lost_count > 0) {
        cli_report("files that the bucket has lost: %" PRIu64
                   ". They now count as missing. See: assay check",
                   session->lost_count);
    }
    if (code != CLI_DONE) {
        return code;
    }
    printf("%" PRIu64 " file%s moved to %s\n", session->done_count,
           session->done_count == 1 ? "" : "s",
           is_back ? "the disk" : session->settings.address.url);
    for (size_t at = 0; at < session->damaged.len; at += ASSAY_HASH_SIZE) {
        printf("damaged: %s\n",
               bucket_name_of(session->damaged.data + at).text);
    }
    (void)fflush(stdout);
    if (session->damaged.len > 0) {
        cli_report(is_back ? "those objects don't match their hashes, so the "
                             "bucket stays in use. Replace or delete them, and "
                             "run the command again."
                           : "those files don't match their hashes, and stay "
                             "on the disk. See: assay check");
        return CLI_NO;
    }
    if (is_back) {
        cli_note("Backups made with the bucket lack these files. Make a new "
                 "one now.");
    } else {
        cli_note("The cache may take %s. A running node moves new files, too. "
                 "Backups leave out what is in the bucket, so keep a copy of "
                 "it, or a second node.",
                 fmt_size_of(session->settings.cache_size).text);
    }
    return session->lost_count > 0 ? CLI_NO : CLI_DONE;
}

static enum cli_exit move(struct store_ledger *ledger,
                          const struct bucket_settings *wanted)
{
    struct cli_bucket bucket;

    cli_bucket_begin(&bucket, ledger, "files moved");
    enum assay_err err = wanted == NULL
                             ? bucket_move_back(&bucket.session)
                             : bucket_move_begin(&bucket.session, wanted);

    if (err == ASSAY_OK && wanted != NULL) {
        err = bucket_move_up(&bucket.session);
        (void)store_remote_trim(ledger, wanted->cache_size);
    }
    const enum cli_exit code = report(&bucket, wanted == NULL, err);

    bucket_session_clear(&bucket.session);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *to = args->positional_count > 0 ? args->positionals[0] : NULL;
    struct bucket_settings wanted = {.cache_size = BUCKET_CACHE_USUAL};
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code != CLI_DONE) {
        return code;
    }
    const bool is_first =
        bucket_settings_load(context->ledger, &wanted) == ASSAY_E_NOT_FOUND;
    const bool is_back = to == NULL ? wanted.is_leaving : strcmp(to, DISK) == 0;

    if (is_first && is_back) {
        cli_note("The saved files are on the disk already.");
        return CLI_DONE;
    }
    if (is_first && to == NULL) {
        cli_report("this ledger has no bucket. Name one: assay files "
                   "move " BUCKET_ADDRESS_FORM);
        return CLI_USAGE;
    }
    code = is_back ? CLI_DONE : choose(args, to, &wanted);
    if (code == CLI_DONE && !is_first && cli_args_has(args, "take-over")) {
        code =
            cli_context_err(context, bucket_flag_set(context->ledger,
                                                     STORE_PATH_BUCKET_IN_USE));
    }
    return code == CLI_DONE ? move(context->ledger, is_back ? NULL : &wanted)
                            : code;
}

static const struct cli_option options[] = {
    {"cache", "SIZE",
     "how much of the bucket to keep on the disk (at first: 2G)", false, false},
    {"take-over", NULL, "after a restore: upload and delete, too", false,
     false},
    {0},
};

const struct cli_command cli_cmd_files_move = {
    .name = "files",
    .sub = "move",
    .summary = "Move the saved files to an S3 bucket, or back.",
    .arguments = "[BUCKET|" DISK "]",
    .positional_max = 1,
    .options = options,
    .details =
        "BUCKET is an address of the form " BUCKET_ADDRESS_FORM
        ". The bucket must exist, be "
        "private and keep no versions. Its key comes from the "
        "variables " BUCKET_KEY_VARIABLE ", " BUCKET_SECRET_VARIABLE
        " and " BUCKET_REGION_VARIABLE
        ", and is stored in the ledger. To change the "
        "key, give the address again.\n\nA file leaves the disk only after it "
        "was "
        "read back from the bucket. The node can run meanwhile. Without an "
        "argument, the command goes on with the last move, deletes what was "
        "erased, and finds out which files the bucket has.",
    .example = "assay files move " DISK,
    .run = run,
};
