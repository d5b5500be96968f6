/* SPDX-License-Identifier: Apache-2.0 */
#include "../bucket.h"
#include "../report.h"
#include "formats/input/size.h"
#include "formats/text/shell.h"
#include "store/captures/remote.h"
#include "store/contents.h"
#include "workflow/bucket/backup.h"
#include "workflow/bucket/move.h"
#include "workflow/bucket/owner.h"

#include <inttypes.h>
#include <stdio.h>

#define DISK "disk"

static enum cli_exit choose(const struct cli_args *args, const char *url,
                            struct bucket_settings *wanted)
{
    const char *cache = cli_args_value(args, "cache");
    const char *backup = cli_args_value(args, "backup");

    if (backup != NULL) {
        wanted->is_in_backups = strcmp(backup, "yes") == 0;
        if (!wanted->is_in_backups && strcmp(backup, "no") != 0) {
            cli_report("--backup must be yes or no.");
            return CLI_USAGE;
        }
    }
    if (cache != NULL &&
        (!fmt_size_read(assay_bytes_of(cache), &wanted->cache_size) ||
         wanted->cache_size > ASSAY_NUMBER_MAX)) {
        cli_report("--cache must be a size, such as 500M or 20G.");
        return CLI_USAGE;
    }
    /* The shell may have the key of another bucket. */
    return url != NULL ? cli_bucket_address(&wanted->address, url) : CLI_DONE;
}

static void advise(const struct bucket_session *session,
                   const struct bucket_settings *before)
{
    const char *warning = cli_bucket_plain_warning(&session->settings);
    const char *gap = bucket_backup_gap(session->ledger);

    cli_note("The cache may take %s. A running node moves new files, too.",
             fmt_size_of(session->settings.cache_size).text);
    if (warning != NULL) {
        cli_note("%s", warning);
    } else if (!bucket_settings_is_encrypted(before)) {
        cli_note(
            "The files are encrypted, and are lost without the key in "
            "this ledger. Run your usual backup now. See: assay help backup");
    }
    if (gap != NULL) {
        cli_note("%s", gap);
    }
}

static enum cli_exit report(struct cli_bucket *bucket,
                            const struct bucket_settings *wanted,
                            enum assay_err err)
{
    const struct bucket_session *session = &bucket->session;
    const bool is_back = wanted == NULL;
    const enum cli_exit code = cli_bucket_report(bucket, err);

    if (is_back && err == ASSAY_E_REMOTE &&
        session->clients->status / 100 != 2) {
        cli_note(CLI_BUCKET_IF_GONE);
    }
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
    if (session->encrypted_count > 0) {
        printf("%" PRIu64 " file%s encrypted\n", session->encrypted_count,
               session->encrypted_count == 1 ? "" : "s");
    }
    for (size_t at = 0; at < session->damaged.len; at += ASSAY_HASH_SIZE) {
        printf("damaged: %s\n",
               cli_bucket_describe(bucket, session->damaged.data + at).text);
    }
    (void)fflush(stdout);
    if (session->damaged.len > 0) {
        cli_report(is_back ? "those objects don't match their hashes, so the "
                             "bucket stays in use. Replace or delete them, and "
                             "run the command again."
                           : "those files don't match their hashes, and stay "
                             "as they are. See: assay check --download");
        return CLI_NO;
    }
    if (is_back) {
        cli_note(
            "Backups made with the bucket may lack these files. Make a new "
            "one now.");
    } else {
        advise(session, wanted);
    }
    return session->lost_count > 0 ? CLI_NO : CLI_DONE;
}

static enum cli_exit report_abandoned(struct cli_bucket *bucket,
                                      enum assay_err err)
{
    const struct bucket_session *session = &bucket->session;

    if (err != ASSAY_OK && err != ASSAY_E_EXISTS) {
        return cli_bucket_report(bucket, err);
    }
    cli_watch_end(&bucket->watch);
    if (err == ASSAY_E_EXISTS) {
        cli_report("the bucket still works. To bring its files back: assay "
                   "files move " DISK);
        return CLI_REFUSED;
    }
    printf("%" PRIu64 " file%s kept on the disk\n", session->done_count,
           session->done_count == 1 ? "" : "s");
    (void)fflush(stdout);
    if (session->lost_count > 0) {
        cli_report("files that only the bucket had: %" PRIu64
                   ". They now count as missing. See: assay check",
                   session->lost_count);
    }
    cli_note(
        "This ledger no longer uses the bucket, so files that you erase are "
        "not deleted there. Make a new backup now. If the bucket works again, "
        "this brings its files back: assay files move %s --take-over",
        fmt_shell_word(session->settings.address.url).text);
    return session->lost_count > 0 ? CLI_NO : CLI_DONE;
}

static enum assay_err take_over(struct store_ledger *ledger,
                                const struct cli_args *args)
{
    return cli_args_has(args, "take-over")
               ? bucket_flag_set(ledger, STORE_PATH_BUCKET_IN_USE)
               : ASSAY_OK;
}

static enum assay_err move_up(struct bucket_session *session,
                              const struct cli_args *args,
                              const struct bucket_settings *wanted)
{
    struct store_ledger *ledger = session->ledger;
    enum assay_err err = bucket_move_begin(session, wanted);

    /* A ledger from before the move has only now found its bucket. */
    if (err == ASSAY_OK) {
        err = take_over(ledger, args);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (cli_args_has(args, "encrypt") || (session->settings.cipher.has_plain &&
                                          bucket_owner_may_change(ledger))) {
        err = bucket_move_encrypt(session);
    }
    if (err == ASSAY_OK) {
        err = bucket_move_up(session);
    }
    (void)store_remote_trim(ledger, wanted->cache_size);
    return err;
}

/* Without wanted, to the disk. */
static enum cli_exit move(struct store_ledger *ledger,
                          const struct cli_args *args,
                          const struct bucket_settings *wanted)
{
    const bool abandons = cli_args_has(args, "abandon");
    struct cli_bucket bucket;
    enum assay_err err;

    cli_bucket_begin(&bucket, ledger, "files moved");
    if (wanted != NULL) {
        err = move_up(&bucket.session, args, wanted);
    } else {
        err = abandons ? bucket_move_abandon(&bucket.session)
                       : bucket_move_back(&bucket.session);
    }
    const enum cli_exit code = abandons ? report_abandoned(&bucket, err)
                                        : report(&bucket, wanted, err);

    bucket_session_clear(&bucket.session);
    return code;
}

static bool do_options_fit(const struct cli_args *args, bool is_back)
{
    if (is_back &&
        (cli_args_has(args, "encrypt") || cli_args_has(args, "backup"))) {
        cli_report("--encrypt and --backup don't go with a move to the disk. "
                   "Leave them out, or give the bucket's address.");
        return false;
    }
    if (!is_back && cli_args_has(args, "abandon")) {
        cli_report(
            "--abandon goes only with a move to the disk. " CLI_BUCKET_IF_GONE);
        return false;
    }
    return true;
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
    const enum assay_err err = bucket_settings_load(context->ledger, &wanted);
    const bool is_first = err == ASSAY_E_NOT_FOUND;
    const bool is_back = to == NULL ? wanted.is_leaving : strcmp(to, DISK) == 0;

    if (!do_options_fit(args, is_back)) {
        return CLI_USAGE;
    }
    if (err != ASSAY_OK && !is_first) {
        return cli_bucket_report_settings(context->ledger, err);
    }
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
    if (code == CLI_DONE && !is_first) {
        code = cli_context_err(context, take_over(context->ledger, args));
    }
    return code == CLI_DONE
               ? move(context->ledger, args, is_back ? NULL : &wanted)
               : code;
}

static const struct cli_option options[] = {
    {"cache", "SIZE", "size of the bucket's cache on the disk (initially 2G)",
     false, false},
    {"backup", "yes|no",
     "include the bucket's files in whole backups (initially no)", false,
     false},
    {"encrypt", NULL, "encrypt the files that version 0.2.0 has moved", false,
     false},
    {"abandon", NULL, "with " DISK ": forget a bucket that is gone for good",
     false, false},
    {"take-over", NULL, "after a restore: let this ledger write to the bucket",
     false, false},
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
        "key, give the address again. Files are encrypted with another key, "
        "which is in the ledger and in every whole backup.\n\nA file leaves "
        "the disk only after it "
        "was "
        "read back from the bucket. The node can run meanwhile. Without an "
        "argument, the command goes on with the last move, deletes what was "
        "erased, and finds out which files the bucket has.",
    .example = "assay files move " DISK,
    .run = run,
};
