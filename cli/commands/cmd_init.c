/* SPDX-License-Identifier: Apache-2.0 */
#include <limits.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "../context.h"
#include "../optional_ledger.h"
#include "../report.h"
#include "../write/found.h"
#include "../write/profile.h"
#include "../write/team.h"
#include "formats/text/shell.h"
#include "store/contents.h"
#include "store/keys/keyfile.h"
#include "store/teams/follows.h"

static bool has_database(const char *folder)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof(path), "%s/" STORE_PATH_DATA, folder);
    return access(path, F_OK) == 0;
}

static enum cli_exit make_ledger(const struct cli_context *context)
{
    struct assay_fault fault = {0, NULL};
    char *folder = cli_context_folder(context);
    enum cli_exit code = CLI_DONE;
    enum assay_err err;

    if (folder == NULL) {
        return CLI_ENVIRONMENT;
    }
    err = store_ledger_init(folder, &fault);
    if (err == ASSAY_E_EXISTS && !has_database(folder)) {
        cli_report("%s has other files. A ledger needs an empty folder.",
                   folder);
        code = CLI_ENVIRONMENT;
    } else if (err == ASSAY_E_EXISTS) {
        cli_report("there is already a ledger at %s. Nothing was changed.",
                   folder);
        code = CLI_ENVIRONMENT;
    } else if (err == ASSAY_E_NOT_FOUND) {
        cli_report("%s: the folder cannot be created.", folder);
        code = CLI_ENVIRONMENT;
    } else if (err != ASSAY_OK) {
        code = cli_report_err(folder, err, &fault);
    } else {
        (void)printf("%s\n", folder);
    }
    free(folder);
    return code;
}

static enum cli_exit draft_team(const struct cli_args *args, const char *key,
                                struct cli_builder *builder)
{
    struct assay_profile profile = {0};

    if (!store_keyfile_is_name(key)) {
        cli_report(
            "--as \"%s\" can't be a key name. Use one short word, such as ann.",
            key);
        return CLI_REFUSED;
    }
    const enum cli_exit code = cli_profile_options(args, &profile);

    return code == CLI_DONE
               ? cli_team_draft(&profile, ASSAY_KIND_FOUND, builder)
               : code;
}

static enum cli_exit fill_ledger(struct cli_context *context,
                                 const struct cli_args *args, const char *key,
                                 struct assay_bytes passphrase,
                                 struct cli_builder *builder)
{
    struct cli_signer signer = {.secret = NULL};
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = cli_found_key(context, key, passphrase, &signer.key);
    }
    if (code != CLI_DONE) {
        cli_note("The ledger is ready, but has no key yet. Go on with: assay "
                 "key new --name %s",
                 fmt_shell_word(key).text);
        return code;
    }
    code = cli_context_err(
        context,
        store_keyring_unlock(context->ledger, key, passphrase, &signer.secret));
    if (code == CLI_DONE) {
        code = cli_found_team(context, args, &signer, builder);
    }
    cli_signer_clear(&signer);
    if (code != CLI_DONE) {
        cli_note("The ledger and the key are ready, but not the team. Go on "
                 "with: assay team found --name NAME");
        return code;
    }
    cli_note("Your desk is ready. To enter its first claim: assay claim add "
             "--text TEXT --url URL --save");
    return CLI_DONE;
}

/* A ledger that only reads has no desk, nor has one whose init was interrupted.
 */
static enum cli_exit check_no_desk(const struct cli_context *context,
                                   struct store_ledger *ledger, const char *key)
{
    struct store_teams own = {NULL, 0};
    struct store_view *view = NULL;
    struct store_key_info info;
    enum cli_exit code =
        cli_context_err(context, store_view_begin(ledger, STORE_NOW, &view));

    if (code == CLI_DONE) {
        code = cli_context_err(context, store_own_teams(ledger, view, &own));
    }
    if (code == CLI_DONE && own.count > 0) {
        cli_report("this ledger has a desk already. For a second one, see: "
                   "assay help team found");
        code = CLI_ENVIRONMENT;
    } else if (code == CLI_DONE &&
               store_keyring_find(ledger, key, &info) == ASSAY_OK) {
        cli_report("the ledger and the key are there already. Go on with: "
                   "assay team found --as %s --name NAME",
                   fmt_shell_word(key).text);
        code = CLI_ENVIRONMENT;
    }
    store_teams_clear(&own);
    store_view_end(view);
    return code;
}

/* Names and passphrase come first, so that a mistake leaves nothing behind. */
static enum cli_exit make_desk(struct cli_context *context,
                               const struct cli_args *args)
{
    const char *key = context->as_option != NULL ? context->as_option : "root";
    struct cli_builder builder;
    char *passphrase = NULL;
    size_t len = 0;
    enum cli_exit code = draft_team(args, key, &builder);
    struct store_ledger *ledger = cli_optional_ledger_open(context);
    const bool has_ledger = ledger != NULL;

    if (code == CLI_DONE && has_ledger) {
        code = check_no_desk(context, ledger, key);
    }
    store_ledger_close(ledger);
    if (code == CLI_DONE) {
        code = cli_found_passphrase(args, &passphrase, &len);
    }
    if (code == CLI_DONE && !has_ledger) {
        code = make_ledger(context);
    }
    if (code == CLI_DONE) {
        code = fill_ledger(
            context, args, key,
            (struct assay_bytes){(const uint8_t *)passphrase, len}, &builder);
    }
    sodium_free(passphrase);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    if (cli_args_has(args, "name")) {
        return make_desk(context, args);
    }
    const enum cli_exit code = make_ledger(context);

    if (code == CLI_DONE) {
        cli_note("The new ledger is ready. Next, create a key: assay key new "
                 "--name NAME");
    }
    return code;
}

static const struct cli_option options[] = {
    {"name", "NAME", "also create a key, and a team of this name", false,
     false},
    {"no-passphrase", NULL, "with --name: store the keys without a passphrase",
     false, false},
    {0},
};

const struct cli_command cli_cmd_init = {
    .name = "init",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Create a new ledger, and with --name your desk in it.",
    .arguments = "",
    .options = options,
    .details = "The ledger is a folder that only you can read. It is created "
               "at --ledger DIR, else $ASSAY_LEDGER, else "
               "$XDG_DATA_HOME/assay, else ~/.local/share/assay.\n\n--name "
               "does the work of assay key new and assay team found, too. The "
               "key is called root, or what --as says. That also works in a "
               "ledger that has no desk yet.",
    .example = "assay --ledger desk init",
    .run = run,
};
