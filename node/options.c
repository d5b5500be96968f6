/* SPDX-License-Identifier: Apache-2.0 */
#include "options.h"

#include "config/environment.h"
#include "config/scdoc.h"
#include "page.h"

struct option {
    const char *name;
    const char *value; /* What to call its value; NULL: a flag. */
    const char *help;
    const char *section; /* Of the key that the option sets; NULL: none. */
    const char *key;
    enum node_task task; /* The task that it begins, or NODE_RUN. */
    bool is_hidden;      /* Only the build uses it. */
};

/* clang-format off */
static const struct option options[] = {
    {"config", "FILE", "read the configuration from FILE; see assayd.conf(5)",
     NULL, NULL, NODE_RUN, false},
    {"config-dir", "DIR", "then read each NAME.conf in DIR, sorted by name",
     NULL, NULL, NODE_RUN, false},
    {"ledger", "DIR", "the ledger's folder",
     "node", "ledger", NODE_RUN, false},
    {"listen", "HOST:PORT", "accept peers at this address (repeatable)",
     "network", "listen", NODE_RUN, false},
    {"peer", "NODE@HOST:PORT", "stay connected with this node (repeatable)",
     "network", "peers", NODE_RUN, false},
    {"allow", "NODE|open", "let this node connect, or any node (repeatable)",
     "network", "allow", NODE_RUN, false},
    {"accept", "POLICY", "whose records to keep: trusted, vouched:N or open",
     "policy", "accept", NODE_RUN, false},
    {"captures", "WHICH", "which saved pages to fetch: all, cited or none",
     "captures", "keep", NODE_RUN, false},
    {"control", "PATH", "the Unix socket for assay(1)",
     "node", "control", NODE_RUN, false},
    {"metrics", "HOST:PORT", "serve /metrics to Prometheus at this address",
     "metrics", "listen", NODE_RUN, false},
    {"http", "HOST:PORT", "serve the reading room at this address (repeatable)",
     "http", "listen", NODE_RUN, false},
    {"log", "LEVEL", "what to log: error, warn, info or debug",
     "node", "log", NODE_RUN, false},
    {"ready-file", "FILE",
     "when ready, write the node's id and addresses to FILE",
     NULL, NULL, NODE_RUN, false},
    {"no-file-confinement", NULL, "let the node open all files of its user",
     NULL, NULL, NODE_RUN, false},
    {"sync-once", "NODE@HOST:PORT",
     "exchange records with this node, then exit (repeatable)",
     NULL, NULL, NODE_SYNC_ONCE, false},
    {"json", NULL, "print the result of --sync-once as JSON",
     NULL, NULL, NODE_RUN, false},
    {"answers", NULL, "print that result for assay(1) to read",
     NULL, NULL, NODE_RUN, true},
    {"check-config", NULL, "check the configuration, then exit",
     NULL, NULL, NODE_CHECK_CONFIG, false},
    {"sample-config", NULL, "print the default configuration, then exit",
     NULL, NULL, NODE_SAMPLE_CONFIG, false},
    {"help", NULL, "show this help, then exit",
     NULL, NULL, NODE_HELP, false},
    {"version", NULL, "print the version, then exit",
     NULL, NULL, NODE_VERSION, false},
    {"scdoc", NULL, "print the manual page's source, then exit",
     NULL, NULL, NODE_PAGE, true},
    {"scdoc-conf", NULL, "print the source of assayd.conf(5), then exit",
     NULL, NULL, NODE_PAGE_CONF, true},
};
/* clang-format on */

#define OPTION_COUNT (sizeof(options) / sizeof(options[0]))

static const struct option *find_option(const char *name, size_t len)
{
    for (size_t i = 0; i < OPTION_COUNT; i++) {
        if (strlen(options[i].name) == len &&
            memcmp(options[i].name, name, len) == 0) {
            return &options[i];
        }
    }
    return NULL;
}

/* Prints what is wrong with a word of the command line. */
static bool refuse(const char *before, const char *word, const char *behind)
{
    (void)fprintf(stderr, "assayd: %s%s%s. See: assayd --help\n", before, word,
                  behind);
    return false;
}

static bool take(struct node_options *out, const struct option *option,
                 const char *value)
{
    if (option->section != NULL) {
        if (out->setting_count == NODE_OPTIONS_MAX) {
            return refuse("too many options: ", value, " is one too many");
        }
        out->settings[out->setting_count++] = (struct node_setting){
            node_config_find(option->section, option->key), value};
        return true;
    }
    if (option->task == NODE_SYNC_ONCE) {
        if (out->sync_peer_count == ASSAY_CONTROL_SYNCS_MAX) {
            return refuse("too many options: ", value, " is one too many");
        }
        out->sync_peers[out->sync_peer_count++] = value;
    }
    if (option->task != NODE_RUN) {
        out->task = option->task;
    } else if (strcmp(option->name, "answers") == 0) {
        out->is_for_assay = true;
    } else if (strcmp(option->name, "json") == 0) {
        out->is_json = true;
    } else if (strcmp(option->name, "no-file-confinement") == 0) {
        out->has_no_file_confinement = true;
    } else if (strcmp(option->name, "config") == 0) {
        out->config = value;
    } else if (strcmp(option->name, "config-dir") == 0) {
        out->config_dir = value;
    } else {
        out->ready_file = value;
    }
    return true;
}

/* The last part of argv[0]; assay sync sets its own name. */
static const char *name_of(int argc, char **argv)
{
    const char *slash = argc > 0 ? strrchr(argv[0], '/') : NULL;

    if (slash != NULL) {
        return slash + 1;
    }
    return argc > 0 ? argv[0] : "assayd";
}

bool node_options_parse(int argc, char **argv, struct node_options *options_out)
{
    memset(options_out, 0, sizeof(*options_out));
    options_out->program = name_of(argc, argv);
    for (int i = 1; i < argc; i++) {
        const char *name = argv[i] + 2;
        const char *equals = NULL;
        const char *value = NULL;

        if (strncmp(argv[i], "--", 2) != 0) {
            return refuse("unexpected argument ", argv[i], "");
        }
        equals = strchr(name, '=');
        size_t len = equals == NULL ? strlen(name) : (size_t)(equals - name);
        const struct option *option = find_option(name, len);

        if (option == NULL) {
            return refuse("unknown option ", argv[i], "");
        }
        if (option->value == NULL && equals != NULL) {
            return refuse("", argv[i], ": this option takes no value");
        }
        if (option->value != NULL && equals == NULL && i + 1 == argc) {
            return refuse("", argv[i], " needs a value");
        }
        if (option->value != NULL) {
            value = equals != NULL ? equals + 1 : argv[++i];
        }
        if (!take(options_out, option, value)) {
            return false;
        }
    }
    return true;
}

/* The first setting of a list replaces that of the file; further ones add. */
static bool is_first(const struct node_options *from, size_t index)
{
    for (size_t i = 0; i < index; i++) {
        if (from->settings[i].key == from->settings[index].key) {
            return false;
        }
    }
    return true;
}

enum assay_err node_options_config(const struct node_options *from,
                                   struct node_config *config_out,
                                   char file_out[NODE_PATH_MAX],
                                   struct node_config_fault *fault_out)
{
    struct node_config config;
    enum assay_err err;

    *fault_out = (struct node_config_fault){0, ""};
    (void)snprintf(file_out, NODE_PATH_MAX, "%s",
                   from->config != NULL ? from->config : "options");
    err = node_config_init(&config);
    if (err == ASSAY_OK && from->config != NULL) {
        err = node_config_add_file(&config, from->config, fault_out);
    }
    if (err == ASSAY_OK && from->config_dir != NULL) {
        err = node_config_add_folder(&config, from->config_dir, file_out,
                                     fault_out);
    }
    if (err == ASSAY_OK) {
        err = node_environment_add(&config, file_out, fault_out);
    }
    for (size_t i = 0; err == ASSAY_OK && i < from->setting_count; i++) {
        if (is_first(from, i)) {
            node_config_forget(&config, from->settings[i].key);
        }
        err =
            node_config_set(&config, from->settings[i].key,
                            assay_bytes_of(from->settings[i].value), fault_out);
    }
    if (err != ASSAY_OK) {
        node_config_clear(&config);
        return err;
    }
    *config_out = config;
    return ASSAY_OK;
}

void node_options_print_help(FILE *out)
{
    (void)fputs("Usage: assayd [options]\n\nRuns a node: checks records, keeps "
                "them, and exchanges them with other nodes.\n\n",
                out);
    for (size_t i = 0; i < OPTION_COUNT; i++) {
        char name[64];

        if (options[i].is_hidden) {
            continue;
        }
        (void)snprintf(name, sizeof(name), "--%s%s%s", options[i].name,
                       options[i].value == NULL ? "" : " ",
                       options[i].value == NULL ? "" : options[i].value);
        if (strlen(name) > 20) {
            (void)fprintf(out, "  %s\n%24s%s\n", name, "", options[i].help);
        } else {
            (void)fprintf(out, "  %-20s  %s\n", name, options[i].help);
        }
    }
    (void)fputs("\nExample:\n  assayd --ledger /var/lib/assay --listen "
                "[::]:7117 --allow open\n\nExit codes: 0 done; 1 the sync was "
                "not completed; 2 wrong usage; 3 error in the\nconfiguration; "
                "4 no ledger, no permission, a port in use, or a peer "
                "that\n--sync-once cannot reach.\n",
                out);
}

void node_options_print_scdoc(FILE *out)
{
    node_page_begin(out);
    for (size_t i = 0; i < OPTION_COUNT; i++) {
        if (options[i].is_hidden) {
            continue;
        }
        (void)fputs("*\\-\\-", out);
        node_scdoc_put(out, options[i].name);
        (void)fputc('*', out);
        if (options[i].value != NULL) {
            (void)fputs(" _", out);
            node_scdoc_put(out, options[i].value);
            (void)fputc('_', out);
        }
        (void)fputs("\n\t", out);
        node_scdoc_put(out, options[i].help);
        (void)fputs("\n\n", out);
    }
    node_page_end(out);
}

void node_say(const struct node_options *from, const char *what,
              const char *why)
{
    (void)fprintf(stderr, "%s: %s: %s.\n", from->program, what, why);
}
