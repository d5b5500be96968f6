/* SPDX-License-Identifier: Apache-2.0 */
#include "../bucket.h"
#include "../context.h"
#include "../render/json.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "formats/input/size.h"
#include "store/captures/file.h"
#include "store/captures/remote.h"
#include "store/captures/remote_marks.h"
#include "store/chain/item.h"
#include "store/contents.h"
#include "store/desk/usage.h"
#include "system/array.h"
#include "workflow/bucket/backup.h"
#include "workflow/bucket/move.h"
#include "workflow/bucket/owner.h"

#include <inttypes.h>
#include <stdio.h>

struct status {
    bool has_bucket;
    bool is_read_only;
    const char *backup_gap;
    struct bucket_settings settings;
    struct store_usage disk;
    struct store_usage bucket;
    uint64_t cached_size;
    uint64_t doomed_count;
    bool has_quota;
    uint64_t quota;
    struct assay_buffer teams; /* Of struct store_usage, the largest first. */
};

static enum assay_err count_folder(struct store_ledger *ledger,
                                   const char *folder,
                                   struct store_usage *usage)
{
    struct assay_buffer hashes = {0};
    const enum assay_err err = store_marks_list(ledger, folder, &hashes);

    for (size_t at = 0; at < hashes.len; at += ASSAY_HASH_SIZE) {
        uint64_t size = 0;

        usage->file_count +=
            store_captures_size(ledger, hashes.data + at, &size) == ASSAY_OK;
        usage->size += size;
    }
    assay_buffer_clear(&hashes);
    return err;
}

static enum assay_err count_doomed(struct store_ledger *ledger, uint64_t *count)
{
    struct assay_buffer hashes = {0};
    const enum assay_err err = bucket_move_list_doomed(ledger, false, &hashes);

    *count = hashes.len / ASSAY_HASH_SIZE;
    assay_buffer_clear(&hashes);
    return err;
}

static int compare_teams(const void *left, const void *right)
{
    const struct store_usage *a = left;
    const struct store_usage *b = right;

    return a->size != b->size ? system_array_order(b->size, a->size)
                              : memcmp(&a->team, &b->team, sizeof(a->team));
}

static enum assay_err look(struct store_ledger *ledger, struct status *status)
{
    enum assay_err err = bucket_settings_load(ledger, &status->settings);

    status->has_bucket = err == ASSAY_OK;
    status->is_read_only = !bucket_owner_may_change(ledger);
    status->backup_gap = bucket_backup_gap(ledger);
    status->has_quota = store_usage_noted_quota(ledger, &status->quota);
    status->cached_size = store_remote_trim(ledger, UINT64_MAX);
    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND) {
        err = count_folder(ledger, STORE_PATH_CAPTURES, &status->disk);
    }
    if (err == ASSAY_OK) {
        err = count_folder(ledger, STORE_PATH_BUCKET_STORED, &status->bucket);
    }
    if (err == ASSAY_OK) {
        err = count_doomed(ledger, &status->doomed_count);
    }
    if (err == ASSAY_OK) {
        err = store_usage_count(ledger, NULL, &status->teams);
    }
    (void)system_array_unique(&status->teams, sizeof(struct store_usage),
                              compare_teams);
    return err;
}

static void print_usage(const char *label, const struct store_usage *usage)
{
    printf("%-15s%10s in %" PRIu64 " file%s\n", label,
           fmt_size_of(usage->size).text, usage->file_count,
           usage->file_count == 1 ? "" : "s");
}

static void print_bucket(const struct status *status)
{
    const char *warning = cli_bucket_plain_warning(&status->settings);

    print_usage("in the bucket", &status->bucket);
    printf("%-15s%10s of %s\n", "its cache",
           fmt_size_of(status->cached_size).text,
           fmt_size_of(status->settings.cache_size).text);
    printf("%-15s%s\n", "its address", status->settings.address.url);
    puts(warning != NULL ? warning : "The bucket's files are encrypted.");
    puts(status->backup_gap != NULL ? status->backup_gap
                                    : "Whole backups have them, too.");
    if (status->is_read_only) {
        puts(
            "This ledger was restored, and only reads the bucket.\n"
            "If it replaces the old ledger, run: assay files move --take-over");
    }
    if (status->doomed_count > 0) {
        printf("Erased files that are still in the bucket: %" PRIu64
               ". Run: assay files move\n",
               status->doomed_count);
    }
    if (status->settings.is_leaving) {
        puts("The move to the disk is not finished. Run: assay files move");
    }
}

static void print_plain(struct store_view *view, const struct status *status)
{
    const struct store_usage *teams = system_array_items(&status->teams);

    print_usage("on the disk", &status->disk);
    if (status->has_bucket) {
        print_bucket(status);
    }
    if (status->teams.len > 0 && status->has_quota) {
        printf("\nBy team, each with a quota of %s:\n",
               fmt_size_of(status->quota).text);
    } else if (status->teams.len > 0) {
        puts("\nBy team:");
    }
    for (size_t i = 0; i < status->teams.len / sizeof(*teams); i++) {
        const struct assay_bytes name = store_team_name(view, &teams[i].team);

        printf("%10s %7" PRIu64 " file%s  ", fmt_size_of(teams[i].size).text,
               teams[i].file_count, teams[i].file_count == 1 ? " " : "s");
        cli_term_line(stdout,
                      name.len > 0 ? name : assay_bytes_of("(no name)"));
    }
}

static json_t *usage_json(struct fmt_doc *doc, const struct store_usage *usage)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_number(doc, object, "file_count", usage->file_count);
    fmt_doc_put_number(doc, object, "size", usage->size);
    return object;
}

static json_t *bucket_json(struct fmt_doc *doc, const struct status *status)
{
    json_t *object = usage_json(doc, &status->bucket);

    fmt_doc_put_word(doc, object, "url", status->settings.address.url);
    fmt_doc_put_number(doc, object, "cached_size", status->cached_size);
    fmt_doc_put_number(doc, object, "cache_size", status->settings.cache_size);
    fmt_doc_put_number(doc, object, "erased_count", status->doomed_count);
    fmt_doc_put_bool(doc, object, "is_leaving", status->settings.is_leaving);
    fmt_doc_put_bool(doc, object, "is_encrypted",
                     bucket_settings_is_encrypted(&status->settings));
    fmt_doc_put_bool(doc, object, "is_backed_up", status->backup_gap == NULL);
    fmt_doc_put_bool(doc, object, "is_read_only", status->is_read_only);
    return object;
}

static enum cli_exit print_json(struct store_view *view,
                                const struct status *status)
{
    const struct store_usage *teams = system_array_items(&status->teams);
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-files/1");
    json_t *list = fmt_doc_list(&doc);

    fmt_doc_put(&doc, document, "disk", usage_json(&doc, &status->disk));
    fmt_doc_put(&doc, document, "bucket",
                status->has_bucket ? bucket_json(&doc, status) : json_null());
    fmt_doc_put(&doc, document, "team_quota",
                status->has_quota ? json_integer((json_int_t)status->quota)
                                  : json_null());
    for (size_t i = 0; i < status->teams.len / sizeof(*teams); i++) {
        json_t *team = usage_json(&doc, &teams[i]);

        fmt_doc_put_id(&doc, team, "team", ASSAY_ID_TEAM, teams[i].team.hash);
        fmt_doc_put_text(&doc, team, "name",
                         store_team_name(view, &teams[i].team));
        fmt_doc_add(&doc, list, team);
    }
    fmt_doc_put(&doc, document, "teams", list);
    return cli_doc_print(&doc, document);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct status status = {.has_bucket = false};
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_open(context, STORE_READ);

    (void)args;
    if (code == CLI_DONE) {
        code = cli_context_err(context, look(context->ledger, &status));
    }
    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE && context->json) {
        code = print_json(view, &status);
    } else if (code == CLI_DONE) {
        print_plain(view, &status);
    }
    store_view_end(view);
    assay_buffer_clear(&status.teams);
    return code;
}

const struct cli_command cli_cmd_files_status = {
    .name = "files",
    .sub = "status",
    .summary = "Show where the saved files are, and how much each team has.",
    .arguments = "",
    .details = "The command doesn't contact the bucket; assay check does. It "
               "shows the quota that was set when the node last ran: "
               "quota-per-team in assayd.conf(5).",
    .example = "assay files status",
    .run = run,
};
