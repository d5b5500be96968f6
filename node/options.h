/* SPDX-License-Identifier: Apache-2.0 */
/*
 * options.h - the command line of assayd. One table serves the parser, the help
 * and assayd(8). Most options set a key of the configuration.
 */
#ifndef ASSAY_NODE_OPTIONS_H
#define ASSAY_NODE_OPTIONS_H

#include "config/config.h"
#include "protocol/messages/control.h"

#define NODE_OPTIONS_MAX 256

/* Exit codes, as assay(1) has them. */
enum node_exit {
    NODE_EXIT_DONE = 0,
    NODE_EXIT_NO = 1,         /* A sync that did not come to its end. */
    NODE_EXIT_USAGE = 2,      /* The command line is wrong. */
    NODE_EXIT_REFUSED = 3,    /* The configuration is refused. */
    NODE_EXIT_ENVIRONMENT = 4 /* No ledger, port taken, no such peer. */
};

/* What to do instead of running a node. */
enum node_task {
    NODE_RUN,
    NODE_SYNC_ONCE,
    NODE_CHECK_CONFIG,
    NODE_SAMPLE_CONFIG,
    NODE_HELP,
    NODE_VERSION,
    NODE_PAGE,     /* assayd(8) for scdoc(5). */
    NODE_PAGE_CONF /* assayd.conf(5) for scdoc(5). */
};

/* A key of the configuration that an option sets. */
struct node_setting {
    const struct node_config_key *key;
    const char *value; /* Borrows from argv. */
};

struct node_options {
    const char *program; /* Its name, for messages. */
    enum node_task task;
    const char *config;     /* NULL: the defaults. */
    const char *config_dir; /* NULL: none. */
    const char *ready_file; /* NULL: none. */
    /* Of NODE_SYNC_ONCE: */
    const char *sync_peers[ASSAY_CONTROL_SYNCS_MAX];
    size_t sync_peer_count;
    bool is_json;
    bool is_for_assay; /* It prints the answers of the control socket. */
    bool has_no_file_confinement;
    struct node_setting settings[NODE_OPTIONS_MAX];
    size_t setting_count;
};

/* Reads argv. False: it is wrong, as standard error says; exit with
 * NODE_EXIT_USAGE. */
bool node_options_parse(int argc, char **argv,
                        struct node_options *options_out);

/* The configuration: the defaults, then the file, the folder, the environment
 * and the options. fault_out says what is wrong, in the file or variable
 * file_out; its line is 0 for a variable or an option. */
ASSAY_MUST_CHECK
enum assay_err node_options_config(const struct node_options *options,
                                   struct node_config *config_out,
                                   char file_out[NODE_PATH_MAX],
                                   struct node_config_fault *fault_out);

/* Prints "assayd: what: why." on standard error. */
void node_say(const struct node_options *from, const char *what,
              const char *why);

void node_options_print_help(FILE *out);

/* The manual page assayd(8), as scdoc(5) reads it. */
void node_options_print_scdoc(FILE *out);

#endif
