/* SPDX-License-Identifier: Apache-2.0 */
/*
 * command.h - what a command is. commands.c holds the one table, from which
 * parser, help, man page and completions come.
 */
#ifndef ASSAY_CLI_COMMAND_H
#define ASSAY_CLI_COMMAND_H

#include "args.h"

enum cli_exit {
    CLI_DONE = 0,
    CLI_NO = 1,            /* Found nothing, or the answer is no. */
    CLI_USAGE = 2,         /* The command line is wrong. */
    CLI_REFUSED = 3,       /* The input is refused. */
    CLI_ENVIRONMENT = 4,   /* No ledger, no space, no permission. */
    CLI_INTERRUPTED = 130, /* As the shell says it: interrupt.h. */
    CLI_UNREAD = 141       /* The same: whoever read the output has gone. */
};

struct cli_context;

struct cli_command {
    const char *name;      /* "claim" */
    const char *sub;       /* "add"; NULL where the name is all */
    const char *summary;   /* One line, an imperative. */
    const char *arguments; /* "CLAIM RELATION CLAIM"; "" for none. */
    size_t positional_min;
    size_t positional_max;
    const struct cli_option *options; /* Ends with a NULL name. */
    const char *details; /* Paragraphs for help and man page; or NULL. */
    const char *example; /* One line that works. */
    enum cli_exit (*run)(struct cli_context *context,
                         const struct cli_args *args);
};

/* The table; *count_out commands, those of one name side by side. */
const struct cli_command *const *cli_commands(size_t *count_out);

/* All commands, those of one name side by side. The entry of each is defined in
 * cmd_<name>.c, or in cmd_<name>_<sub>.c where those of one name are long. */
/* clang-format off */
#define CLI_COMMAND_MAP(X) \
    X(backup) \
    X(capture) \
    X(carry) \
    X(chain) \
    X(challenge) \
    X(check) \
    X(claim_add) \
    X(claim_correct) \
    X(completion) \
    X(desk_add) \
    X(desk_code) \
    X(desk_list) \
    X(desk_open) \
    X(desk_remove) \
    X(endorse) \
    X(erase) \
    X(erasures_export) \
    X(erasures_import) \
    X(erasures_list) \
    X(export) \
    X(follow) \
    X(help) \
    X(hide) \
    X(import) \
    X(imports_list) \
    X(imports_show) \
    X(init) \
    X(key_export) \
    X(key_import) \
    X(key_list) \
    X(key_new) \
    X(key_passphrase) \
    X(key_show) \
    X(link) \
    X(list) \
    X(load) \
    X(log) \
    X(matches) \
    X(name_remove) \
    X(name_set) \
    X(open) \
    X(peer_add) \
    X(peer_remove) \
    X(peers) \
    X(prove) \
    X(publish) \
    X(restore) \
    X(retract) \
    X(room_confirm) \
    X(room_list) \
    X(room_omit) \
    X(room_release) \
    X(room_reports) \
    X(room_show) \
    X(search) \
    X(show) \
    X(similar) \
    X(site) \
    X(source_add) \
    X(stats) \
    X(status) \
    X(sync) \
    X(team_found) \
    X(team_list) \
    X(team_member) \
    X(team_profile) \
    X(team_revoke) \
    X(team_rotate) \
    X(team_show) \
    X(team_vouch) \
    X(trust_add) \
    X(trust_list) \
    X(trust_remove) \
    X(verdict_add) \
    X(verdict_review) \
    X(verify)
/* clang-format on */

#define CLI_COMMAND_DECLARE(name)                                              \
    extern const struct cli_command cli_cmd_##name;
CLI_COMMAND_MAP(CLI_COMMAND_DECLARE)

#endif
