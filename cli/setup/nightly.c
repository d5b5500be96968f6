/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A restore never replaces a ledger.
 */
#include "nightly.h"

#include "../backup/fetch.h"
#include "../backup/upload.h"
#include "../interrupt.h"
#include "../report.h"
#include "../service_user.h"
#include "machine.h"
#include "protocol/reading/ascii.h"
#include "system/environment.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define PASSWORD CLI_RESTIC_PASSWORD
#define VARIABLES CLI_RESTIC_VARIABLES
#define COPIES "/var/backups/assay"
#define FETCHED "/var/backups/assay-fetched"

#define PROXY_VARIABLE "HTTPS_PROXY"

#define RESTORED_SETTINGS STORE_SERVICE_LEDGER "/" STORE_PATH_SETTINGS
#define NO_SETTINGS "the settings can't be restored"

#define PUT_ASIDE                                                              \
    "To restore the backup, first move this ledger away: systemctl stop "      \
    "assayd && mv " STORE_SERVICE_LEDGER " " STORE_SERVICE_LEDGER ".old"

/* For a person to read a warning. A question would stop a script. */
#define WARNING_S 15

extern char **environ;

/* Both a shell and systemd read such a text as it is, between single quotes. */
static bool can_quote(const char *text)
{
    return strpbrk(text, "'\n\r") == NULL;
}

enum cli_exit cli_nightly_check(const char *repository)
{
    if (can_quote(repository) &&
        (repository[0] == '/' || strchr(repository, ':') != NULL)) {
        return CLI_DONE;
    }
    cli_report(
        "--backup needs a whole path, or a place that restic knows, such as "
        "sftp:USER@HOST:/srv/assay or s3:https://HOST/BUCKET. It can't have a "
        "single quote.");
    return CLI_USAGE;
}

static bool is_for_restic(const char *variable)
{
    const size_t name_len = strspn(
        variable,
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_");

    return system_environment_is_for_storage(variable) &&
           variable[name_len] == '=' && can_quote(variable);
}

static void add_variable(struct assay_buffer *text, struct assay_bytes name,
                         const char *value)
{
    assay_buffer_add(text, name);
    assay_buffer_add(text, assay_bytes_of("='"));
    assay_buffer_add(text, assay_bytes_of(value));
    assay_buffer_add(text, assay_bytes_of("'\n"));
}

/* Clears text. */
static enum cli_exit save_variables(struct assay_buffer *text)
{
    const enum cli_exit code =
        text->has_failed
            ? cli_report_err(VARIABLES, ASSAY_E_NOMEM, NULL)
            : cli_machine_write(
                  &(struct cli_machine_file){VARIABLES, 0600, NULL},
                  assay_buffer_bytes(text));

    assay_buffer_clear(text);
    return code;
}

static enum cli_exit write_variables(const char *repository)
{
    struct assay_buffer text = {0};

    add_variable(&text, assay_bytes_of("RESTIC_REPOSITORY"), repository);
    add_variable(&text, assay_bytes_of("RESTIC_PASSWORD_FILE"), PASSWORD);
    for (char **at = environ; *at != NULL; at++) {
        const size_t len = strcspn(*at, "=");

        if (is_for_restic(*at)) {
            add_variable(&text, (struct assay_bytes){(const uint8_t *)*at, len},
                         *at + len + 1);
        }
    }
    return save_variables(&text);
}

/* The file's other lines stay. */
static enum cli_exit write_proxy(const char *proxy)
{
    struct assay_buffer old = {0};
    struct assay_buffer text = {0};
    const enum cli_exit code = cli_machine_read(VARIABLES, &old);

    for (struct assay_bytes rest = assay_buffer_bytes(&old);
         code == CLI_DONE && rest.len > 0;) {
        const struct assay_bytes line = assay_ascii_line(&rest);

        if (!assay_ascii_has(line, 0, "https_proxy=")) {
            assay_buffer_add(&text, line);
            assay_buffer_add_byte(&text, '\n');
        }
    }
    assay_buffer_clear(&old);
    if (code != CLI_DONE) {
        return code;
    }
    add_variable(&text, assay_bytes_of(PROXY_VARIABLE), proxy);
    return save_variables(&text);
}

/* The given proxy, else the one that the node has. */
static void use_proxy(const struct cli_nightly *nightly)
{
    if (nightly->proxy != NULL) {
        (void)setenv(PROXY_VARIABLE, nightly->proxy, 1);
    } else {
        cli_service_user_take_proxy();
        cli_restic_share_proxy();
    }
}

/* A repository is tried before it replaces the one that works. */
static enum cli_exit open_repository(const struct cli_nightly *nightly,
                                     const char *repository)
{
    const struct cli_upload upload = {
        .ledger = STORE_SERVICE_LEDGER,
        .folder = repository == NULL ? COPIES "/latest" : NULL};
    struct cli_restic restic = {.snapshots = NULL};
    const bool has_password = cli_upload_use_password(&restic, PASSWORD);

    if (repository == NULL) {
        cli_restic_load_variables();
    } else {
        (void)setenv("RESTIC_REPOSITORY", repository, 1);
    }
    if (repository != NULL || nightly->proxy != NULL) {
        use_proxy(nightly);
    }
    const enum cli_exit code = cli_restic_end(
        &restic, has_password && cli_upload_open(&restic, &upload));

    cli_interrupt_release();
    if (code != CLI_DONE) {
        cli_note("A repository that exists needs its own password in " PASSWORD
                 ". To bring its node back, use --restore.");
        return code;
    }
    if (repository != NULL) {
        return write_variables(repository);
    }
    return nightly->proxy != NULL && can_quote(nightly->proxy)
               ? write_proxy(nightly->proxy)
               : CLI_DONE;
}

static void tell_where(void)
{
    if (cli_machine_ask(
            CLI_WORDS("grep", "-qF", "'" CLI_RESTIC_LOCAL "'", VARIABLES))) {
        cli_note("Nightly backups go to " CLI_RESTIC_LOCAL
                 ", on this machine. To send them elsewhere, add --backup "
                 "REPOSITORY.");
    } else {
        cli_note("Nightly backups go to the repository that " VARIABLES
                 " names.");
        if (cli_machine_has(CLI_RESTIC_LOCAL)) {
            cli_note("This node's earlier backups in " CLI_RESTIC_LOCAL
                     " are deleted when they are four weeks old.");
        }
    }
    cli_note(
        "Their password is in " PASSWORD
        ". Keep a copy away from this server: no backup opens without it.");
}

enum cli_exit cli_nightly_enable(const struct cli_nightly *nightly)
{
    const char *repository = nightly->repository;
    enum cli_exit code = cli_machine_folder("/var/backups", 0755, NULL);

    if (repository == NULL && !cli_machine_has(VARIABLES)) {
        repository = CLI_RESTIC_LOCAL;
    }
    if (code == CLI_DONE) {
        code = cli_machine_folder(COPIES, 0700, STORE_SERVICE_USER);
    }
    if (code == CLI_DONE) {
        code = open_repository(nightly, repository);
    }
    if (code == CLI_DONE) {
        code = cli_machine_run(
            CLI_WORDS("systemctl", "enable", "--now", "assay-backup.timer"),
            "the nightly backup can't be enabled");
    }
    if (code == CLI_DONE) {
        code = cli_machine_unit("start", "assay-backup.service",
                                "the backup has failed");
    }
    if (code == CLI_DONE) {
        tell_where();
    }
    return code;
}

static enum cli_exit fetch(const struct cli_nightly *nightly,
                           char copy_out[PATH_MAX])
{
    const struct cli_fetch wanted = {
        .repository = nightly->restore, .day = nightly->day, .target = FETCHED};

    cli_fetch_remove(FETCHED);
    enum cli_exit code = cli_machine_folder("/var/backups", 0755, NULL);

    if (code == CLI_DONE) {
        code = cli_machine_folder(FETCHED, 0700, NULL);
    }
    if (code != CLI_DONE) {
        return code;
    }
    use_proxy(nightly);
    code = cli_fetch_backup(&wanted, copy_out);
    if (code == CLI_NO) {
        return CLI_ENVIRONMENT; /* For setup, 1 means that all is set up. */
    }
    if (code == CLI_ENVIRONMENT) {
        cli_report("the backup could not be fetched, and nothing was restored. "
                   "Its password is the one from " PASSWORD
                   " on the old server. "
                   "Type it when asked, or name a file that has it in "
                   "RESTIC_PASSWORD_FILE.");
    }
    return code;
}

static enum cli_exit keep_ledger(const char *copy)
{
    const struct cli_upload upload = {.ledger = STORE_SERVICE_LEDGER,
                                      .folder = copy};

    if (cli_upload_has_node_key(&upload)) {
        cli_note("This node's ledger is here already, and stays as it "
                 "is. " PUT_ASIDE);
        return CLI_DONE;
    }
    cli_report("this server has another node's ledger, so nothing was "
               "restored. " PUT_ASIDE);
    return CLI_ENVIRONMENT;
}

/* A restore leaves the node's settings in the ledger's folder. They are the
 * service's user's, so root takes no other names from there, no links and no
 * modes. That user reads them, in case one is swapped for a link. The
 * password of a container's backups stays. */
static enum cli_exit take_settings(void)
{
    static const char script[] =
        "cd " RESTORED_SETTINGS "; umask 027\n"
        "mkdir -p " STORE_SERVICE_CONF_D "\n"
        "for name in assayd.conf conf.d/*.conf; do\n"
        "    [ -f \"$name\" ] || continue\n"
        "    text=$(runuser -u " STORE_SERVICE_USER " -- cat \"$name\")\n"
        "    printf '%s\\n' \"$text\" >\"" STORE_SERVICE_SETTINGS "/$name\"\n"
        "done\n"
        "chgrp -R " STORE_SERVICE_USER " " STORE_SERVICE_CONF_D "\n"
        "cd /; find " RESTORED_SETTINGS " ! -path " STORE_SERVICE_LEDGER
        "/" STORE_WHOLE_PASSWORD " \\( ! -type d -o -empty \\) -delete";

    return cli_machine_has(RESTORED_SETTINGS)
               ? cli_machine_run(CLI_WORDS("sh", "-ec", script), NO_SETTINGS)
               : CLI_DONE;
}

/* Passes on what assay restore says, but for where the settings are. */
static enum cli_exit restore_ledger(const char *assay, const char *copy)
{
    struct system_output result = {0};
    const bool is_done = cli_machine_try(
        CLI_WORDS(assay, "--ledger", STORE_SERVICE_LEDGER, "restore", copy),
        &result);
    const struct assay_bytes outdated = assay_bytes_of(CLI_FETCH_SETTINGS_NOTE);

    if (!is_done) {
        cli_report("the ledger can't be restored:");
    }
    for (struct assay_bytes rest = assay_buffer_bytes(&result.errors);
         rest.len > 0;) {
        const struct assay_bytes line = assay_ascii_line(&rest);

        if (line.len < outdated.len ||
            memcmp(line.data, outdated.data, outdated.len) != 0) {
            cli_note("%.*s", (int)line.len, (const char *)line.data);
        }
    }
    system_output_clear(&result);
    return is_done ? CLI_DONE : CLI_ENVIRONMENT;
}

/* Root's own files come first, since a ledger means that they are there. */
static enum cli_exit put_back(const char *assay, const char *copy,
                              const char *roots)
{
    enum cli_exit code = CLI_DONE;

    if (cli_machine_has(STORE_SERVICE_LEDGER "/" STORE_PATH_DATA)) {
        return keep_ledger(copy);
    }
    if (roots != NULL && cli_machine_has(roots)) {
        code = cli_machine_run(CLI_WORDS("cp", "-RT", "--preserve=mode", roots,
                                         STORE_SERVICE_SETTINGS),
                               NO_SETTINGS);
    }
    return code == CLI_DONE ? restore_ledger(assay, copy) : code;
}

static void warn_of_trial(void)
{
    cli_note("This machine takes the old server's place: it connects to "
             "partners with that server's key, and writes to its backups. That "
             "harms a server that still runs. To only test a backup: assay "
             "restore --rehearse PATH");
    if (isatty(STDERR_FILENO) == 1) {
        cli_note("The restore begins in %d seconds. To stop: Ctrl-C",
                 WARNING_S);
        (void)sleep(WARNING_S);
    }
}

enum cli_exit cli_nightly_restore(const char *assay,
                                  const struct cli_nightly *nightly)
{
    const char *from = nightly->restore;
    char copy[PATH_MAX];
    enum cli_exit code;

    if (!cli_machine_has(from) && !cli_fetch_is_repository(from)) {
        cli_report("%s does not exist. --restore needs a restic repository, or "
                   "a folder from assay backup --all.",
                   from);
        return CLI_ENVIRONMENT;
    }
    if (!cli_machine_has(STORE_SERVICE_LEDGER "/" STORE_PATH_DATA)) {
        warn_of_trial();
    }
    if (!cli_fetch_is_repository(from)) {
        code = put_back(assay, from, NULL);
    } else {
        code = fetch(nightly, copy);
        code = code == CLI_DONE
                   ? put_back(assay, copy, FETCHED STORE_SERVICE_SETTINGS)
                   : code;
        cli_fetch_remove(FETCHED);
        cli_interrupt_release();
        cli_interrupt_finish();
    }
    return code == CLI_DONE ? take_settings() : code;
}
