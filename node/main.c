/* SPDX-License-Identifier: Apache-2.0 */
/* assayd - a node of the ledger. */
#include "node.h"

#include "config/environment.h"
#include "process/memory.h"
#include "protocol/key.h"
#include "store/guard.h"
#include "workflow/capture/difference.h"
#include "workflow/capture/newer_copy.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <uv.h>

/* Prints "FILE:LINE: why". */
static enum node_exit say_refused(const struct node_options *options,
                                  enum assay_err err, const char *file,
                                  const struct node_config_fault *fault)
{
    if (err != ASSAY_E_MALFORMED) {
        node_say(options, file, assay_err_phrase(err));
        return NODE_EXIT_ENVIRONMENT;
    }
    if (fault->line > 0) {
        (void)fprintf(stderr, "%s: %s:%u: %s.\n", options->program, file,
                      fault->line, fault->text);
        return NODE_EXIT_REFUSED;
    }
    if (node_environment_is_known(file)) {
        node_say(options, file, fault->text);
        return NODE_EXIT_REFUSED;
    }
    (void)fprintf(stderr, "%s: %s.\n", options->program, fault->text);
    return NODE_EXIT_USAGE;
}

static enum node_exit start(const struct node_options *options)
{
    struct node_config_fault fault;
    struct node_config config;
    char file[NODE_PATH_MAX];
    enum assay_err err = node_options_config(options, &config, file, &fault);
    enum node_exit code = NODE_EXIT_DONE;

    node_environment_warn(stderr, options->program);
    if (err != ASSAY_OK) {
        return say_refused(options, err, file, &fault);
    }
    if (options->task == NODE_CHECK_CONFIG) {
        node_config_clear(&config);
        return NODE_EXIT_DONE;
    }
    if (assay_key_self_test() != ASSAY_OK) {
        node_say(options, "the signature library",
                 "it does not follow the ledger's rules, so signatures cannot "
                 "be checked");
        code = NODE_EXIT_ENVIRONMENT;
    } else {
        code = node_run(options, &config);
    }
    node_config_clear(&config);
    return code;
}

/* All cores check signatures, one more thread writes, and another reads. The
 * operator can set another number. */
static void size_pool(void)
{
    char count[16];

    (void)snprintf(count, sizeof(count), "%u", uv_available_parallelism() + 2);
    (void)setenv("UV_THREADPOOL_SIZE", count, 0);
}

int main(int argc, char **argv)
{
    struct node_options options;

    size_pool();
    node_memory_keep_freed();
    (void)signal(SIGPIPE, SIG_IGN);
    if (!node_options_parse(argc, argv, &options)) {
        return NODE_EXIT_USAGE;
    }
    store_guard_begin(options.program);
    capture_newer_copy_attach();
    capture_difference_attach();
    switch (options.task) {
    case NODE_HELP:
        node_options_print_help(stdout);
        return NODE_EXIT_DONE;
    case NODE_VERSION:
        (void)printf("assayd %s\n", ASSAY_VERSION);
        return NODE_EXIT_DONE;
    case NODE_SAMPLE_CONFIG:
        node_config_print_sample(stdout);
        return NODE_EXIT_DONE;
    case NODE_PAGE:
        node_options_print_scdoc(stdout);
        return NODE_EXIT_DONE;
    case NODE_PAGE_CONF:
        node_config_print_scdoc(stdout);
        return NODE_EXIT_DONE;
    case NODE_RUN:
    case NODE_SYNC_ONCE:
    case NODE_CHECK_CONFIG:
        return (int)start(&options);
    }
    return NODE_EXIT_USAGE;
}
