/* SPDX-License-Identifier: Apache-2.0 */
#include "confine.h"

#include "formats/image/picture.h"
#include "formats/threads/sandboxed.h"
#include "process/allowed_commands.h"
#include "store/contents.h"
#include "store/where.h"
#include "system/launcher.h"
#include "system/lookup_helper.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* A build that measures coverage writes its counts there. */
#ifndef ASSAY_COVERAGE_FOLDER
#define ASSAY_COVERAGE_FOLDER NULL
#endif

#define OFF_VARIABLE "ASSAY_NO_FILE_CONFINEMENT"

struct own {
    const struct node_options *options;
    struct node_own_folders folders;
    char password_file[NODE_PATH_MAX];
};

static bool may_run_assay(void *context, const char *const *argv)
{
    const struct own *own = context;

    return node_command_is_allowed(&own->folders, argv);
}

static bool is_same(const char *path, const char *other)
{
    return other != NULL && strcmp(path, other) == 0;
}

static bool is_in_folder(const char *path, const char *folder)
{
    const char *name = strrchr(path, '/');

    return folder != NULL && name == path + strlen(folder) &&
           strncmp(path, folder, strlen(folder)) == 0 && name[1] != '.';
}

/* A reload may name a new file, so the launcher reads the configuration itself.
 * It remembers the last name, for the time in which the configuration is being
 * changed, or is wrong. */
static bool is_password_file(const struct node_options *options,
                             const char *path, char last[NODE_PATH_MAX])
{
    struct node_config_fault fault;
    struct node_config config;
    char file[NODE_PATH_MAX];

    if (!is_same(path, last) &&
        node_options_config(options, &config, file, &fault) == ASSAY_OK) {
        if (is_same(path, config.mail.password_file)) {
            (void)snprintf(last, NODE_PATH_MAX, "%s", path);
        }
        node_config_clear(&config);
    }
    return is_same(path, last);
}

static bool may_read(void *context, const char *path)
{
    struct own *own = context;
    const struct node_options *options = own->options;

    return is_same(path, options->config) ||
           is_same(path, options->config_dir) ||
           is_in_folder(path, options->config_dir) ||
           is_password_file(options, path, own->password_file);
}

static enum assay_err start_launcher(const struct node_options *options,
                                     const struct node_config *config,
                                     const char *ledger)
{
    static const char *const helpers[] = {
        FMT_PICTURE_CHILD, FMT_SANDBOXED_CHILD, system_lookup_helper, NULL};
    struct own own = {options, {ledger, config->backup.folder}, ""};
    const struct system_launcher_rules rules = {.may_run_assay = may_run_assay,
                                                .may_read = may_read,
                                                .context = &own,
                                                .helpers = helpers,
                                                .writable =
                                                    options->ready_file};

    (void)snprintf(own.password_file, sizeof(own.password_file), "%s",
                   config->mail.password_file);
    return system_launcher_start(&rules);
}

/* The database's folder may be a link to another disk. A link to any other
 * folder could be an intruder's. */
static bool has_database(const char *ledger)
{
    char path[NODE_PATH_MAX + sizeof("/" STORE_PATH_DATA)];

    (void)snprintf(path, sizeof(path), "%s/" STORE_PATH_DATA, ledger);
    return access(path, F_OK) == 0;
}

static void enter(const struct node_config *config, const char *ledger,
                  struct system_confinement *confinement)
{
    char languages[NODE_PATH_MAX + sizeof("/" STORE_PATH_LANGUAGES)];
    char database[NODE_PATH_MAX + sizeof("/" STORE_PATH_DB)];
    const struct system_confinement_path paths[] = {
        {ledger, SYSTEM_ACCESS_ALL},
        {has_database(ledger) ? database : NULL, SYSTEM_ACCESS_ALL},
        {languages, SYSTEM_ACCESS_READ}, /* It may be a link. */
        {config->control, SYSTEM_ACCESS_SOCKETS},
        {config->authority_ca, SYSTEM_ACCESS_READ},
        {getenv("ASSAY_PASSPHRASE_FILE"), SYSTEM_ACCESS_READ},
        {ASSAY_COVERAGE_FOLDER, SYSTEM_ACCESS_ALL}};

    (void)snprintf(languages, sizeof(languages), "%s/" STORE_PATH_LANGUAGES,
                   ledger);
    (void)snprintf(database, sizeof(database), "%s/" STORE_PATH_DB, ledger);
    system_confinement_enter(paths, sizeof(paths) / sizeof(paths[0]),
                             confinement);
}

/* No key of the configuration does this, since the node may be able to write
 * that. The variable serves the commands that start a node. */
static const char *why_turned_off(const struct node_options *options)
{
    const char *value = getenv(OFF_VARIABLE);

    if (options->has_no_file_confinement) {
        return "it was started with --no-file-confinement";
    }
    if (is_same("1", value) || is_same("yes", value) ||
        is_same("true", value)) {
        return "it was started with " OFF_VARIABLE;
    }
    return NULL;
}

enum assay_err node_confine(const struct node_options *options,
                            const struct node_config *config,
                            struct system_confinement *confinement_out)
{
    const char *why_off = why_turned_off(options);
    char *ledger = NULL;

    *confinement_out = system_confinement_probe();
    if (why_off != NULL) {
        confinement_out->why_not_files = why_off;
    }
    if (confinement_out->why_not_files != NULL &&
        confinement_out->why_not_calls != NULL) {
        return ASSAY_OK;
    }
    enum assay_err err = store_where(config->ledger, &ledger);

    if (err != ASSAY_OK) {
        /* Without a ledger the node ends at once, and says why. */
        return assay_allow_not_found(err);
    }
    err = start_launcher(options, config, ledger);
    /* Its temporary files have no names. Children keep the old value. */
    if (err == ASSAY_OK &&
        (setenv("TMPDIR", ledger, 1) != 0 || unsetenv("SQLITE_TMPDIR") != 0)) {
        err = ASSAY_E_NOMEM;
    }
    if (err == ASSAY_OK) {
        enter(config, ledger, confinement_out);
    }
    free(ledger);
    return err;
}
