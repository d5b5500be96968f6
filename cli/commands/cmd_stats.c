/* SPDX-License-Identifier: Apache-2.0 */
#include <inttypes.h>
#include <stdio.h>

#include "../context.h"
#include "../render/json.h"
#include "protocol/kind.h"

static enum cli_exit print_json(const struct store_stats *stats)
{
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-stats/1");
    json_t *kinds = fmt_doc_object(&doc);

    for (uint64_t kind = 1; kind < 32; kind++) {
        if (assay_kind_is_known(kind)) {
            fmt_doc_put_number(&doc, kinds, assay_kind_name(kind),
                               stats->by_kind[kind]);
        }
    }
    fmt_doc_put_number(&doc, kinds, "unknown", stats->by_kind[0]);
    fmt_doc_put_number(&doc, document, "records", stats->records);
    fmt_doc_put_number(&doc, document, "last_lsn", stats->last_lsn);
    fmt_doc_put_number(&doc, document, "record_bytes", stats->record_bytes);
    fmt_doc_put_number(&doc, document, "disk_bytes", stats->disk_bytes);
    fmt_doc_put_number(&doc, document, "logs", stats->logs);
    fmt_doc_put_number(&doc, document, "teams", stats->teams);
    fmt_doc_put_number(&doc, document, "erased", stats->erased);
    fmt_doc_put_number(&doc, document, "missing", stats->missing);
    fmt_doc_put(&doc, document, "kinds", kinds);
    return cli_doc_print(&doc, document);
}

/* What the records of a kind are, in the plural. */
static const char *label_of(uint64_t kind)
{
    static const char *const labels[] = {
        [ASSAY_KIND_FOUND] = "teams founded",
        [ASSAY_KIND_PROFILE] = "team profiles",
        [ASSAY_KIND_MEMBER] = "members added",
        [ASSAY_KIND_REVOKE] = "memberships ended",
        [ASSAY_KIND_ROTATE] = "root keys replaced",
        [ASSAY_KIND_VOUCH] = "teams vouched for",
        [ASSAY_KIND_CAPTURE] = "captures",
        [ASSAY_KIND_CLAIM] = "claims",
        [ASSAY_KIND_SOURCE] = "sources",
        [ASSAY_KIND_VERDICT] = "verdicts",
        [ASSAY_KIND_ENDORSE] = "endorsements",
        [ASSAY_KIND_LINK] = "links between claims",
        [ASSAY_KIND_CHALLENGE] = "challenges",
        [ASSAY_KIND_CARRY] = "records carried",
        [ASSAY_KIND_RETRACT] = "records withdrawn",
    };
    const size_t count = sizeof(labels) / sizeof(labels[0]);

    return kind < count && labels[kind] != NULL ? labels[kind]
                                                : assay_kind_name(kind);
}

static void print_plain(const char *dir, const struct store_stats *stats)
{
    (void)printf("%s\n", dir);
    (void)printf("  %-24s %12" PRIu64 "\n", "records", stats->records);
    for (uint64_t kind = 1; kind < 32; kind++) {
        if (stats->by_kind[kind] > 0) {
            (void)printf("    %-22s %12" PRIu64 "\n", label_of(kind),
                         stats->by_kind[kind]);
        }
    }
    if (stats->by_kind[0] > 0) {
        (void)printf("    %-22s %12" PRIu64 "\n", "of other kinds",
                     stats->by_kind[0]);
    }
    (void)printf("  %-24s %12" PRIu64 "\n", "teams", stats->teams);
    (void)printf("  %-24s %12" PRIu64 "\n", "logs", stats->logs);
    (void)printf("  %-24s %12" PRIu64 "\n", "texts erased here", stats->erased);
    (void)printf("  %-24s %12" PRIu64 "\n", "missing records", stats->missing);
    (void)printf("  %-24s %12" PRIu64 "\n", "bytes of records",
                 stats->record_bytes);
    (void)printf("  %-24s %12" PRIu64 "\n", "bytes on disk", stats->disk_bytes);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct store_stats stats;
    enum cli_exit code = cli_context_open(context, STORE_READ);
    enum assay_err err;

    (void)args;
    if (code != CLI_DONE) {
        return code;
    }
    err = store_ledger_stats(context->ledger, &stats);
    if (err != ASSAY_OK) {
        return cli_context_err(context, err);
    }
    if (context->json) {
        return print_json(&stats);
    }
    print_plain(store_ledger_dir(context->ledger), &stats);
    return CLI_DONE;
}

const struct cli_command cli_cmd_stats = {
    .name = "stats",
    .summary = "Count the records in this ledger.",
    .arguments = "",
    .example = "assay stats",
    .run = run,
};
