/* SPDX-License-Identifier: Apache-2.0 */
#include "visibility.h"

#include "../optional_ledger.h"
#include "../peer_list.h"
#include "../report.h"
#include "../terminal/term.h"
#include "formats/text/display.h"
#include "store/contents.h"
#include "store/delivery/cut_off.h"
#include "store/desk/stage.h"
#include "store/teams/follows.h"
#include "system/files.h"

#include <fcntl.h>

static enum store_contact find_contact(const struct cli_context *context)
{
    const struct assay_id *chosen = cli_context_desk(context);
    struct store_delivery_question question = {
        .ledger = cli_optional_ledger_open(context)};
    enum store_contact contact = STORE_CONTACT_NEEDLESS;
    struct store_teams own = {NULL, 0};

    if (question.ledger != NULL &&
        store_view_begin(question.ledger, STORE_NOW, &question.view) ==
            ASSAY_OK &&
        store_own_teams(question.ledger, question.view, &own) == ASSAY_OK) {
        for (size_t i = 0; contact == STORE_CONTACT_NEEDLESS && i < own.count;
             i++) {
            question.desk = chosen != NULL ? chosen : &own.ids[i];
            contact = store_contact_since(&question, UINT64_MAX);
        }
    }
    store_teams_clear(&own);
    store_view_end(question.view);
    store_ledger_close(question.ledger);
    return contact;
}

/* A connection can be dead for a minute before the node notices. */
static bool is_confirmed(struct cli_context *context)
{
    const struct cli_args none = {.option_count = 0};
    struct cli_client *client = NULL;
    bool is_taken = true;

    if (cli_client_open(context, &none, true, &client) == CLI_DONE) {
        (void)cli_peers_await(client, &is_taken);
    }
    cli_client_close(client);
    return is_taken;
}

/* Scripts don't wait for a confirmation. */
static void tell_if_cut_off(struct cli_context *context)
{
    const enum store_contact contact = find_contact(context);

    if (contact == STORE_CONTACT_NOT_RUNNING) {
        cli_note("This has reached no other node yet, since your node is not "
                 "running. It goes out when you start assayd, or sync with "
                 "another node. See: assay help sync");
    } else if (contact == STORE_CONTACT_NONE) {
        cli_note("This has reached no other node yet. It goes out when one "
                 "connects. See: assay peers");
    } else if (contact == STORE_CONTACT_MADE && cli_is_terminal(stderr) &&
               !is_confirmed(context)) {
        cli_note("No other node has confirmed this yet. See: assay peers");
    }
}

enum cli_exit cli_visibility_check_public(struct store_view *view,
                                          const char *text,
                                          const struct assay_id *id)
{
    struct store_stage stage;
    struct store_row row;

    if (store_stage_find(view, id, &row, &stage) == ASSAY_OK && stage.waits &&
        row.record.payload.kind != ASSAY_KIND_MEMBER) {
        cli_report("%s is not published, so no file was written. See: assay "
                   "list waiting",
                   text);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

void cli_visibility_warn(struct cli_context *context)
{
    int folder = -1;

    if (context->publishing.is_warned || context->effect.is_dry_run ||
        system_files_folder(AT_FDCWD, store_ledger_dir(context->ledger), false,
                            &folder) != ASSAY_OK) {
        return;
    }
    context->publishing.is_warned = true;
    int fd = openat(folder, STORE_PATH_TOLD_PUBLIC,
                    O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
    if (fd >= 0) {
        cli_note(
            "This record will be public and stay so: anybody who gets this "
            "ledger's records can read it and keep a copy. For drafts that "
            "only your desk can read, see: assay help publish");
    }
    system_files_close(fd);
    system_files_close(folder);
}

void cli_visibility_tell(struct cli_context *context)
{
    const struct cli_publishing *publishing = &context->publishing;
    const size_t count = publishing->released_count;
    char when[FMT_TIME_MAX];

    if (publishing->at_s != 0) {
        fmt_time_words(publishing->at_s, when);
        cli_note("%zu record%s will be published at %s, by any node of your "
                 "desk that runs then. Until then only your desk can read %s. "
                 "See: assay list waiting",
                 count, count == 1 ? "" : "s", when,
                 count == 1 ? "it" : "them");
    } else if (count > 0) {
        cli_note("Published %zu record%s.", count, count == 1 ? "" : "s");
    } else if (publishing->held_count > 0) {
        cli_note("Not published: only your desk can read this. See: assay list "
                 "waiting");
    } else if (publishing->has_public && cli_is_terminal(stderr)) {
        cli_note(
            "Public: anybody who gets this ledger's records can read this.");
    }
    if (publishing->at_s == 0 &&
        (count > 0 || publishing->has_public || publishing->has_removal)) {
        tell_if_cut_off(context);
    }
}
