/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The check starts no node and asks no peer or bucket, so it is safe beside the
 * running server.
 */
#include "rehearsal.h"

#include "../interrupt.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "store/chain/item.h"
#include "store/contents.h"
#include "store/desk/files.h"
#include "store/handle.h"
#include "store/integrity/integrity.h"
#include "store/keys/node_key.h"
#include "store/teams/follows.h"
#include "store/teams/hosted.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#define LABEL "%-14s"

static void print_problem(void *context, uint64_t lsn, const char *sentence)
{
    (void)context;
    (void)lsn;
    (void)printf(LABEL "%s\n", "problem", sentence);
}

static void print_count(const char *label, uint64_t count)
{
    (void)printf(LABEL "%" PRIu64 "\n", label, count);
}

static enum assay_err print_owners(struct store_ledger *ledger)
{
    struct store_teams desks = {NULL, 0};
    struct store_view *view = NULL;
    struct store_key_info node;
    char id[ASSAY_ID_TEXT_MAX] = "no key";
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (store_node_key_find(ledger, &node) == ASSAY_OK) {
        assay_id_format(ASSAY_ID_NODE, node.key.bytes, id);
    }
    (void)printf(LABEL "%s\n", "node", id);
    if (err == ASSAY_OK) {
        err = store_own_teams(ledger, view, &desks);
    }
    for (size_t i = 0; err == ASSAY_OK && i < desks.count; i++) {
        (void)printf(LABEL, "desk");
        cli_term_line(stdout, store_team_name(view, &desks.ids[i]));
    }
    store_teams_clear(&desks);
    store_view_end(view);
    return err;
}

static enum assay_err
print_contents(struct store_ledger *ledger,
               const struct store_integrity_report *report)
{
    const bool has_bucket = faccessat(store_ledger_dir_fd(ledger),
                                      STORE_PATH_BUCKET_SETTINGS, F_OK, 0) == 0;
    struct store_files_missing missing = {0, 0};
    struct store_stats stats;
    enum assay_err err = store_ledger_stats(ledger, &stats);

    if (err == ASSAY_OK) {
        err = print_owners(ledger);
    }
    if (err == ASSAY_OK) {
        print_count("records", report->records);
        print_count("claims", stats.by_kind[ASSAY_KIND_CLAIM]);
        print_count("verdicts", stats.by_kind[ASSAY_KIND_VERDICT]);
        print_count("saved files", report->captures);
        err = store_files_count_missing(ledger, &missing);
    }
    if (missing.own > 0) {
        (void)printf(LABEL "%" PRIu64 " of its desks' files%s\n",
                     "not included", missing.own,
                     has_bucket ? "; the bucket was not asked" : "");
    }
    return err;
}

enum cli_exit cli_rehearsal_check(const char *folder, bool is_whole)
{
    struct store_integrity_report report = {0};
    struct assay_fault fault = {0, NULL};
    struct store_ledger *ledger = NULL;
    struct cli_watch watch;

    cli_watch_begin(&watch, "records checked");
    const struct store_integrity_hooks hooks = {.context = watch.store.context,
                                                .problem = print_problem,
                                                .progress =
                                                    watch.store.goes_on};
    enum assay_err err = store_ledger_open(folder, STORE_READ, &ledger, &fault);

    if (err == ASSAY_OK) {
        err = store_integrity_test(ledger, &hooks, &report);
    }
    cli_watch_end(&watch);
    if (err == ASSAY_OK && report.problems == 0) {
        err = print_contents(ledger, &report);
    }
    if (err == ASSAY_OK && !is_whole) {
        (void)printf(LABEL "keys, settings and readers' reports, which need "
                           "assay backup --all\n",
                     "not included");
    }
    store_ledger_close(ledger);
    (void)fflush(stdout);
    if (err != ASSAY_OK) {
        return cli_report_err("the restored ledger", err, &fault);
    }
    if (report.problems > 0) {
        cli_report("the ledger in this backup is damaged. Test the one that it "
                   "was made from: assay check");
        return CLI_NO;
    }
    if (report.records == 0) {
        cli_note("This backup has no desk and no checks. If the ledger has "
                 "some by now, make a new backup.");
    }
    return CLI_DONE;
}
