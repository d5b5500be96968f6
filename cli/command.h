/* SPDX-License-Identifier: Apache-2.0 */
/*
 * command.h - what a command is. commands/table.c has the one table, from which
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
    CLI_WAITING = 5,       /* Rows of an import, a request or a sending wait. */
    CLI_INTERRUPTED = 130, /* As the shell says it: interrupt.h. */
    CLI_UNREAD = 141,      /* The same: whoever read the output has gone. */
    CLI_TRIED = 256 /* Never an exit code: a dry run has reached its write. */
};

/* What a command makes of --team. Help and completion offer the option only
 * where it is heeded. */
enum cli_team_use {
    /* The command works on the whole ledger. It refuses the option, unless the
     * team is the ledger's only desk. */
    CLI_TEAM_REFUSED,
    CLI_TEAM_HEEDED,  /* It reads team_option of its context. */
    CLI_TEAM_NEEDLESS /* Its result is the same for every team. */
};

struct cli_context;

struct cli_command {
    const char *name; /* "claim" */
    const char *sub;  /* "add"; NULL where the name is all */
    enum cli_team_use team;
    bool stays_root;       /* Root runs it as root (service_user.h). */
    bool expects_damage;   /* A failed read doesn't fail it. */
    bool lists_texts;      /* It leaves out damaged checks, and then fails. */
    bool shows_own_plan;   /* It follows --dry-run and --yes by itself. */
    const char *summary;   /* One line, an imperative. */
    const char *arguments; /* "CLAIM RELATION CLAIM"; "" for none. */
    size_t positional_min;
    size_t positional_max;
    const struct cli_option *options; /* Up to a NULL name; or NULL. */
    const char *details; /* Paragraphs for help and man page; or NULL. */
    const char *example; /* One line that works. */
    enum cli_exit (*run)(struct cli_context *context,
                         const struct cli_args *args);
};

/* clang-format off */
#define CLI_YES_OPTION {"yes", NULL, "don't ask on a terminal", false, false}

/* A command with these options shows its effect (write/confirm.h). */
#define CLI_EFFECT_OPTIONS \
    {"dry-run", NULL, "only show what would change", false, false}, \
    CLI_YES_OPTION
/* clang-format on */

/* A command's place in the table. */
struct cli_listed {
    const struct cli_command *command;
    const char *group; /* The heading above it in the help. */
};

/* All commands; those of one group, and of one name, stand side by side. */
struct cli_commands {
    const struct cli_listed *all;
    size_t count;
    const struct cli_command *const *daily; /* Those of the short help. */
    size_t daily_count;
};

#endif
