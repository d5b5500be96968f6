/* SPDX-License-Identifier: Apache-2.0 */
#include "bucket.h"

#include "formats/text/shell.h"
#include "report.h"
#include "store/handle.h"
#include "workflow/bucket/backup.h"
#include "workflow/bucket/fetcher.h"
#include "workflow/bucket/move.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define TOKEN_VARIABLE "AWS_SESSION_TOKEN"

/* A node that holds the lock for longer deletes the objects itself. */
#define LOCK_WAIT_MS 5000

void cli_bucket_begin(struct cli_bucket *bucket, struct store_ledger *ledger,
                      const char *what)
{
    cli_watch_begin(&bucket->watch, what);
    bucket_session_init(&bucket->session, ledger, &bucket->watch.store);
}

enum cli_exit cli_bucket_report(struct cli_bucket *bucket, enum assay_err err)
{
    const struct bucket_session *session = &bucket->session;

    cli_watch_end(&bucket->watch);
    if (err == ASSAY_E_STOPPED) {
        cli_report("interrupted. No file is lost. Run the command again.");
    } else if (err == ASSAY_E_REMOTE) {
        cli_report("%s: %s.", session->settings.address.url,
                   bucket_session_why(session, err));
        cli_note(session->clients->status == 403
                     ? "Check " BUCKET_KEY_VARIABLE ", " BUCKET_SECRET_VARIABLE
                       " and " BUCKET_REGION_VARIABLE ", and the key's rights."
                     : "No file is lost. Fix the problem, then run the command "
                       "again.");
    } else if (err == ASSAY_E_CORRUPT || err == ASSAY_E_BUSY) {
        cli_report("%s.", bucket_session_why(session, err));
    } else if (err != ASSAY_OK) {
        return cli_report_err(store_ledger_dir(session->ledger), err, NULL);
    }
    return cli_exit_of(err);
}

enum cli_exit cli_bucket_report_settings(struct store_ledger *ledger,
                                         enum assay_err err)
{
    struct cli_bucket bucket;

    cli_bucket_begin(&bucket, ledger, NULL);
    const enum cli_exit code = cli_bucket_report(&bucket, err);

    bucket_session_clear(&bucket.session);
    return code;
}

struct cli_bucket_file cli_bucket_describe(const struct cli_bucket *bucket,
                                           const uint8_t *sha256)
{
    const struct bucket_cipher *cipher = &bucket->session.settings.cipher;
    const struct bucket_name name = bucket_cipher_name(cipher, sha256);
    struct cli_bucket_file file;

    (void)snprintf(
        file.text, sizeof(file.text), "%s%s%s", bucket_name_of(sha256).text,
        cipher->is_on ? " encrypted as " : "", cipher->is_on ? name.text : "");
    return file;
}

enum cli_exit cli_bucket_address(struct bucket_address *address,
                                 const char *url)
{
    const char *token = getenv(TOKEN_VARIABLE);

    if (url != NULL && !bucket_address_set_url(address, url)) {
        cli_report("a bucket's address has the form " BUCKET_ADDRESS_FORM
                   ", with only letters, digits and -._ in the names. For "
                   "example: https://s3.eu-west-1.amazonaws.com/checks");
        return CLI_USAGE;
    }
    if (!bucket_address_take_variables(address)) {
        cli_report(
            "the bucket's key is missing, or has a blank in it. Set "
            "the variables " BUCKET_KEY_VARIABLE " and " BUCKET_SECRET_VARIABLE
            ", and " BUCKET_REGION_VARIABLE " if the store has regions.");
        return CLI_USAGE;
    }
    /* It may be left over from other work, beside a key that needs none. */
    if (token != NULL && token[0] != '\0') {
        cli_note("Assay doesn't send " TOKEN_VARIABLE
                 ", so the store will refuse a temporary key. Use a key that "
                 "doesn't expire.");
    }
    return CLI_DONE;
}

void cli_bucket_delete(struct store_ledger *ledger)
{
    struct bucket_session session;

    bucket_session_init(&session, ledger, NULL);
    session.wait_ms = LOCK_WAIT_MS;
    const enum assay_err err = bucket_move_delete(&session);

    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        cli_note("Erased files may still be in the bucket: %s. A running node "
                 "keeps trying. To see what is left: assay files status",
                 bucket_session_why(&session, err));
    }
    bucket_session_clear(&session);
}

bool cli_bucket_tell_missed(struct store_ledger *ledger)
{
    char why[BUCKET_WHY_SIZE];
    const bool has_missed =
        ledger != NULL && bucket_fetcher_take_failure(ledger, why);

    if (has_missed) {
        cli_note("Saved files could not be fetched from the bucket (%s). For a "
                 "complete result, run the command again later.",
                 why);
    }
    return has_missed;
}

void cli_bucket_tell_of_backup(struct store_ledger *ledger,
                               uint64_t unfetched_count)
{
    const char *gap = bucket_backup_gap(ledger);

    (void)cli_bucket_tell_missed(ledger);
    cli_note("The backup has the bucket's address and keys%s.",
             gap == NULL ? ", and its files" : "");
    if (unfetched_count > 0) {
        cli_report("this backup is incomplete: it lacks %" PRIu64
                   " file%s of the bucket. Run the command again when the "
                   "bucket works.",
                   unfetched_count, unfetched_count == 1 ? "" : "s");
    } else if (gap != NULL) {
        cli_note("%s", gap);
    }
}

const char *cli_bucket_plain_warning(const struct bucket_settings *settings)
{
    if (!settings->cipher.is_on) {
        return "The bucket's files are not encrypted. Run: assay files move "
               "--encrypt";
    }
    return settings->cipher.has_plain ? "Some files are not encrypted yet. "
                                        "Run: assay files move --encrypt"
                                      : NULL;
}

void cli_bucket_recover(struct cli_context *context)
{
    struct bucket_session session;

    if (cli_context_open(context, STORE_WRITE) != CLI_DONE) {
        return;
    }
    bucket_session_init(&session, context->ledger, NULL);
    const enum assay_err err = bucket_move_recover(&session);
    const char *folder = store_ledger_dir(context->ledger);

    if (err == ASSAY_OK) {
        cli_note("More saved files are in %s. This ledger uses that bucket "
                 "read-only. If it replaces the old one, run: assay --ledger "
                 "%s files move --take-over",
                 session.settings.address.url, fmt_shell_word(folder).text);
    } else if (err != ASSAY_E_NOT_FOUND) {
        cli_note("Saved files that only the bucket has count as missing for "
                 "now: %s. "
                 "To try again: assay --ledger %s files move",
                 bucket_session_why(&session, err),
                 fmt_shell_word(folder).text);
        cli_note("If the bucket is gone for good: assay --ledger %s files move "
                 "disk --abandon",
                 fmt_shell_word(folder).text);
    }
    bucket_session_clear(&session);
    store_ledger_close(context->ledger);
    context->ledger = NULL;
}
