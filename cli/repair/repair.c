/* SPDX-License-Identifier: Apache-2.0 */
#include "repair.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "../erasing.h"
#include "../interrupt.h"
#include "../report.h"
#include "formats/text/shell.h"
#include "local_node.h"
#include "search/index/index.h"
#include "store/integrity/losses.h"
#include "store/teams/lost.h"

/* A running node gets three seconds to store the texts that a sync has asked
 * for. */
#define STEP_MS 50
#define STEPS_MAX 60

/* A problem is held back until it is clear that no other node solves it. */
struct problem {
    struct problem *next;
    uint64_t lsn;
    char sentence[];
};

struct repair {
    struct cli_local_node node;
    const struct store_integrity_hooks *hooks;
    struct cli_progress progress;
    struct store_repaired repaired; /* losses: those that are not back. */
    struct problem *problems;
    struct problem **end;
    uint64_t recovered;
    bool has_lost_logs; /* Also of earlier repairs. */
};

static void hold_problem(void *context, uint64_t lsn, const char *sentence)
{
    struct repair *repair = context;
    const size_t size = strlen(sentence) + 1;
    struct problem *problem = calloc(1, sizeof(*problem) + size);

    if (problem == NULL) {
        repair->hooks->problem(repair->hooks->context, lsn, sentence);
        return;
    }
    problem->lsn = lsn;
    memcpy(problem->sentence, sentence, size);
    *repair->end = problem;
    repair->end = &problem->next;
}

/* Problems and losses are both in the order of their LSNs. */
static void tell_problems(struct repair *repair)
{
    struct store_repaired *repaired = &repair->repaired;
    size_t index = 0;

    while (repair->problems != NULL) {
        struct problem *problem = repair->problems;

        while (index < repaired->loss_count &&
               repaired->losses[index].lsn < problem->lsn) {
            index++;
        }
        if (repair->recovered == 0 || problem->lsn == 0 ||
            (index < repaired->loss_count &&
             repaired->losses[index].lsn == problem->lsn)) {
            repair->hooks->problem(repair->hooks->context, problem->lsn,
                                   problem->sentence);
        } else {
            repaired->report.problems--;
        }
        repair->problems = problem->next;
        free(problem);
    }
}

static bool show_progress(void *context, uint64_t done, uint64_t total)
{
    struct repair *repair = context;

    cli_progress_show(&repair->progress, done, total, "records");
    return !cli_interrupt_has_come();
}

static enum cli_exit report_repair(const char *folder, enum assay_err err,
                                   const struct assay_fault *fault)
{
    if (err == ASSAY_E_STOPPED) {
        cli_report("interrupted. Nothing was changed. Run the command again.");
        return CLI_INTERRUPTED;
    }
    if (err == ASSAY_E_BUSY) {
        cli_report("the ledger at %s is in use. Stop its node and all other "
                   "commands that use it, then run the command again.",
                   folder);
    } else if (err == ASSAY_E_CORRUPT) {
        cli_report("the database at %s cannot be repaired. Nothing was "
                   "changed. If you have a backup: assay --ledger NEW restore "
                   "FILE. Without one, create a new ledger and fetch the "
                   "records from another node: assay sync NODE@HOST:PORT",
                   folder);
    } else if (err == ASSAY_E_NOT_FOUND) {
        cli_report(
            "there is no ledger at %s. Create one with: assay --ledger %s init",
            folder, fmt_shell_word(folder).text);
    } else {
        (void)cli_report_err(folder, err, fault);
    }
    return CLI_ENVIRONMENT;
}

/* The ledger is not opened: LMDB would follow damaged pointers. */
static enum cli_exit copy(struct repair *repair)
{
    const struct store_integrity_hooks hooks = {repair, hold_problem,
                                                show_progress};
    const uint64_t latest_s = cli_args_has(repair->node.args, "reset-times")
                                  ? repair->node.context->now_s
                                  : UINT64_MAX;
    struct assay_fault fault = {0, NULL};
    enum assay_err err;

    cli_interrupt_catch();
    cli_progress_begin(&repair->progress);
    err = store_repair_times(repair->node.folder, latest_s, &hooks,
                             &repair->repaired, &fault);
    cli_progress_end(&repair->progress);
    cli_interrupt_release();
    return err == ASSAY_OK ? CLI_DONE
                           : report_repair(repair->node.folder, err, &fault);
}

/* The search index may have been made from damaged texts. */
static void discard_index(struct cli_context *context)
{
    if (cli_context_open(context, STORE_READ) == CLI_DONE &&
        search_index_exists(context->ledger) &&
        search_index_delete(context->ledger) != ASSAY_OK) {
        cli_note("Searches may be out of date. Run: assay search --reindex");
    }
}

/* Takes what the ledger has again off the list of losses. */
static enum cli_exit strike_off(struct repair *repair)
{
    struct cli_context *context = repair->node.context;
    struct store_repaired *repaired = &repair->repaired;
    struct store_lost_log log = {.record_count = 0};
    struct store_view *view = NULL;
    size_t kept = 0;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code != CLI_DONE) {
        return code;
    }
    for (size_t i = 0; i < repaired->loss_count; i++) {
        if (!store_loss_is_back(view, &repaired->losses[i])) {
            repaired->losses[kept++] = repaired->losses[i];
        }
    }
    repair->recovered += repaired->loss_count - kept;
    repaired->loss_count = kept;
    repair->has_lost_logs = store_lost_next(view, &log) != ASSAY_E_NOT_FOUND;
    store_view_end(view);
    store_ledger_close(context->ledger);
    context->ledger = NULL;
    return CLI_DONE;
}

/* A running node says that it is in step before the texts have come. */
static enum cli_exit await_texts(struct repair *repair, bool may_come)
{
    const uint64_t before = repair->recovered;
    enum cli_exit code = strike_off(repair);

    for (int i = 0;
         may_come && code == CLI_DONE && i < STEPS_MAX &&
         repair->repaired.loss_count > 0 && repair->recovered == before;
         i++) {
        (void)poll(NULL, 0, STEP_MS);
        code = strike_off(repair);
    }
    return code;
}

/* Syncs until nothing more comes back. A node asks for a limited number of
 * texts after each sync, so they may arrive only during the next one. */
static enum cli_exit fetch(struct repair *repair, const char *address)
{
    const size_t lost = repair->repaired.loss_count;
    enum cli_exit code = CLI_DONE;
    int in_vain = 0;

    if (lost > 0) {
        cli_note(
            "Fetching %zu lost record%s from %s.", lost, lost == 1 ? "" : "s",
            address != NULL ? strchr(address, '@') + 1 : "the node's peers");
    }
    do {
        const uint64_t before = repair->recovered;

        code = cli_local_node_sync(&repair->node, address);
        if (await_texts(repair, repair->node.is_running && code == CLI_DONE) !=
            CLI_DONE) {
            return CLI_ENVIRONMENT;
        }
        in_vain = repair->recovered == before ? in_vain + 1 : 0;
    } while (repair->repaired.loss_count > 0 &&
             in_vain < (code == CLI_DONE ? 2 : 1));
    return code;
}

/* Finds the usual mistakes before a long repair; the node checks the rest. */
static bool is_address(const char *text)
{
    const char *at = strchr(text, '@');
    struct assay_id_prefix id;

    return at != NULL && strchr(at, ':') != NULL &&
           assay_id_parse(
               (struct assay_bytes){(const uint8_t *)text, (size_t)(at - text)},
               &id, NULL) == ASSAY_OK &&
           id.type == ASSAY_ID_NODE && id.bit_count == 8 * sizeof(id.bytes);
}

enum cli_exit cli_repair(struct cli_context *context,
                         const struct cli_args *args, const char *folder,
                         const struct store_integrity_hooks *hooks,
                         struct cli_repaired *repaired_out)
{
    const char *from = cli_args_value(args, "from");
    struct repair repair = {.node = {.context = context,
                                     .args = args,
                                     .folder = folder,
                                     .lock_fd = -1},
                            .hooks = hooks,
                            .end = &repair.problems};
    enum cli_exit code;

    *repaired_out = (struct cli_repaired){.is_in_place = false};
    if (from != NULL && !is_address(from)) {
        cli_report(
            "--from needs the form NODE@HOST:PORT, with a complete node "
            "id. To see the id, run on that node's machine: assay status");
        return CLI_USAGE;
    }
    code = cli_local_node_pause(&repair.node);
    if (code == CLI_DONE) {
        code = copy(&repair);
    }
    repaired_out->is_in_place = code == CLI_DONE;
    if (code == CLI_DONE) {
        discard_index(context);
        cli_erasing_enforce(context);
    }
    if (cli_local_node_resume(&repair.node) != CLI_DONE && code == CLI_DONE) {
        code = CLI_ENVIRONMENT;
    }
    if (code == CLI_DONE &&
        (from != NULL || (repair.node.had_peers && repair.problems != NULL))) {
        code = fetch(&repair, from);
    }
    tell_problems(&repair);
    if (repair.has_lost_logs && repair.repaired.report.problems == 0) {
        cli_note("Some logs still have fewer records than before an earlier "
                 "repair. To ask another node: assay sync NODE@HOST:PORT");
    }
    free(repair.repaired.losses);
    repaired_out->report = repair.repaired.report;
    repaired_out->recovered = repair.recovered;
    memcpy(repaired_out->old_name, repair.repaired.old_name,
           STORE_REPAIR_NAME_MAX);
    return code;
}
