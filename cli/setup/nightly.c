/* SPDX-License-Identifier: Apache-2.0 */
#include "nightly.h"

#include "../report.h"
#include "machine.h"
#include "store/contents.h"
#include "store/service.h"
#include "system/temporary.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#define PASSWORD STORE_SERVICE_SETTINGS "/backup.password"
#define VARIABLES STORE_SERVICE_SETTINGS "/backup.env"
#define COPIES "/var/backups/assay"
#define LATEST COPIES "/latest"

/* Root runs restic, so these are not in the folder of the service's user. */
#define LOCAL_REPOSITORY "/var/backups/assay-restic"
#define FETCHED "/var/backups/assay-fetched"

/* restic, with the variables that the nightly unit gives it. */
static const char restic[] =
    "set -a; . " VARIABLES "; exec restic --no-cache \"$@\"";
#define RESTIC "sh", "-c", restic, "restic"

#define RESTORED_SETTINGS STORE_SERVICE_LEDGER "/" STORE_PATH_SETTINGS
#define NO_SETTINGS "the settings can't be restored"

#define PUT_ASIDE                                                              \
    "To make room for the backup: systemctl stop assayd && "                   \
    "mv " STORE_SERVICE_LEDGER " " STORE_SERVICE_LEDGER ".old"

#define PASSWORD_BYTES 20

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

static enum cli_exit make_password(void)
{
    uint8_t secret[PASSWORD_BYTES];
    char text[2 * PASSWORD_BYTES + 1];

    if (cli_machine_has(PASSWORD)) {
        return CLI_DONE;
    }
    randombytes_buf(secret, sizeof(secret));
    (void)sodium_bin2hex(text, sizeof(text), secret, sizeof(secret));
    return cli_machine_print(&(struct cli_machine_file){PASSWORD, 0600, NULL},
                             "%s\n", text);
}

/* What restic needs to reach a storage service. */
static bool is_for_restic(const char *variable)
{
    static const char *const beginnings[] = {
        "AWS_",    "AZURE_", "B2_",          "GOOGLE_",      "OS_",
        "RCLONE_", "ST_",    "RESTIC_REST_", "HTTPS_PROXY=", "https_proxy="};
    const size_t name_len = strspn(
        variable,
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_");

    for (size_t i = 0; i < sizeof(beginnings) / sizeof(beginnings[0]); i++) {
        if (strncmp(variable, beginnings[i], strlen(beginnings[i])) == 0) {
            return variable[name_len] == '=' && can_quote(variable);
        }
    }
    return false;
}

static void add_variable(struct assay_buffer *text, struct assay_bytes name,
                         const char *value)
{
    assay_buffer_add(text, name);
    assay_buffer_add(text, assay_bytes_of("='"));
    assay_buffer_add(text, assay_bytes_of(value));
    assay_buffer_add(text, assay_bytes_of("'\n"));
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
    const enum cli_exit code =
        text.has_failed ? cli_report_err(VARIABLES, ASSAY_E_NOMEM, NULL)
                        : cli_machine_write(
                              &(struct cli_machine_file){VARIABLES, 0600, NULL},
                              assay_buffer_bytes(&text));
    assay_buffer_clear(&text);
    return code;
}

#define NO_REPOSITORY                                                          \
    "restic can neither open nor make the repository for backups. "            \
    "One that exists needs its own password in " PASSWORD

/* For a shell: whether the manifest on its input has this node's key. */
#define HAS_NODE_KEY                                                           \
    "grep -q \"^$(sha256sum <" STORE_SERVICE_LEDGER "/" STORE_PATH_NODE_KEY    \
    " | cut -c-64) .*/" STORE_PATH_NODE_KEY "\""

/* An empty ledger must not become the newest backup of a lost server. */
static enum cli_exit refuse_others(const char *repository)
{
    static const char is_others[] =
        "list=$(restic --no-cache --no-lock dump --host assay latest " LATEST
        "/manifest) && ! echo \"$list\" | " HAS_NODE_KEY;

    if (!cli_machine_ask(CLI_WORDS("sh", "-c", is_others))) {
        return CLI_DONE;
    }
    cli_report("%s has the backups of another node, and was not changed. Name "
               "another repository, or bring that node back with --restore.",
               repository);
    return CLI_ENVIRONMENT;
}

/* A repository is tried before it replaces the one that works. */
static enum cli_exit open_repository(const char *repository)
{
    if (repository == NULL) {
        return cli_machine_ask(CLI_WORDS(RESTIC, "--no-lock", "cat", "config"))
                   ? CLI_DONE
                   : cli_machine_run(CLI_WORDS(RESTIC, "init"), NO_REPOSITORY);
    }
    enum cli_exit code = CLI_DONE;
    if (setenv("RESTIC_REPOSITORY", repository, 1) != 0 ||
        setenv("RESTIC_PASSWORD_FILE", PASSWORD, 1) != 0) {
        code = cli_report_err("--backup", ASSAY_E_NOMEM, NULL);
    } else if (!cli_machine_ask(CLI_WORDS("restic", "--no-cache", "--no-lock",
                                          "cat", "config"))) {
        code = cli_machine_run(CLI_WORDS("restic", "--no-cache", "init"),
                               NO_REPOSITORY);
    } else {
        code = refuse_others(repository);
    }
    return code == CLI_DONE ? write_variables(repository) : code;
}

static void tell_where(void)
{
    if (cli_machine_ask(
            CLI_WORDS("grep", "-qF", "'" LOCAL_REPOSITORY "'", VARIABLES))) {
        cli_note("Nightly backups go to " LOCAL_REPOSITORY
                 ", on this machine. To send them elsewhere, add --backup "
                 "REPOSITORY.");
    } else {
        cli_note("Nightly backups go to the repository that " VARIABLES
                 " names.");
    }
    cli_note(
        "Their password is in " PASSWORD
        ". Keep a copy away from this server: no backup opens without it.");
}

enum cli_exit cli_nightly_enable(const char *repository)
{
    enum cli_exit code = cli_machine_folder("/var/backups", 0755, NULL);

    if (repository == NULL && !cli_machine_has(VARIABLES)) {
        repository = LOCAL_REPOSITORY;
    }
    if (code == CLI_DONE) {
        code = cli_machine_folder(COPIES, 0700, STORE_SERVICE_USER);
    }
    if (code == CLI_DONE) {
        code = make_password();
    }
    if (code == CLI_DONE) {
        code = open_repository(repository);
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

static bool has_below(const char *folder, const char *name)
{
    char path[PATH_MAX];

    return snprintf(path, sizeof(path), "%s/%s", folder, name) <
               (int)sizeof(path) &&
           cli_machine_has(path);
}

static void drop_fetched(void)
{
    if (cli_machine_has(FETCHED) &&
        system_temporary_remove(FETCHED) != ASSAY_OK) {
        cli_note(
            FETCHED
            " could not be removed. It has drafts and keys, so delete it.");
    }
}

/* restic asks for the password itself, unless a variable names it. */
static enum cli_exit fetch(const char *repository)
{
    drop_fetched();
    enum cli_exit code = cli_machine_folder("/var/backups", 0755, NULL);

    if (code == CLI_DONE) {
        code = cli_machine_folder(FETCHED, 0700, NULL);
    }
    if (code != CLI_DONE) {
        return code;
    }
    code = cli_machine_hand_over(
        CLI_WORDS("sh", "-c", "exec \"$@\" >&2", "sh", "restic", "--no-cache",
                  "--no-lock", "--quiet", "--repo", repository, "restore",
                  "latest", "--host", "assay", "--target", FETCHED));
    if (code != CLI_DONE) {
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
    static const char has_key[] = HAS_NODE_KEY " \"$1/manifest\"";

    if (cli_machine_ask(CLI_WORDS("sh", "-c", has_key, "sh", copy))) {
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
 * modes. That user reads them, in case one is swapped for a link. */
static enum cli_exit take_settings(void)
{
    static const char script[] =
        "cd " RESTORED_SETTINGS "; umask 027\n"
        "for name in assayd.conf conf.d/*.conf; do\n"
        "    [ -f \"$name\" ] || continue\n"
        "    text=$(runuser -u " STORE_SERVICE_USER " -- cat \"$name\")\n"
        "    mkdir -p " STORE_SERVICE_CONF_D "\n"
        "    printf '%s\\n' \"$text\" >\"" STORE_SERVICE_SETTINGS "/$name\"\n"
        "done\n"
        "chgrp -R " STORE_SERVICE_USER " " STORE_SERVICE_CONF_D "\n"
        "rm -r " RESTORED_SETTINGS;

    return cli_machine_has(RESTORED_SETTINGS)
               ? cli_machine_run(CLI_WORDS("sh", "-ec", script), NO_SETTINGS)
               : CLI_DONE;
}

/* Root's own files come first, since a ledger means that they are there. */
static enum cli_exit put_back(const char *assay, const char *copy,
                              const char *roots)
{
    enum cli_exit code = CLI_DONE;

    if (cli_machine_has(STORE_SERVICE_LEDGER "/" STORE_PATH_DATA)) {
        return keep_ledger(copy);
    }
    if (roots != NULL) {
        code = cli_machine_run(CLI_WORDS("cp", "-RT", "--preserve=mode", roots,
                                         STORE_SERVICE_SETTINGS),
                               NO_SETTINGS);
    }
    if (code == CLI_DONE) {
        code = cli_machine_run(
            CLI_WORDS(assay, "--ledger", STORE_SERVICE_LEDGER, "restore", copy),
            "the ledger can't be restored");
    }
    if (code == CLI_DONE) {
        cli_note("The ledger was restored. The node asks its peers and mirrors "
                 "what was taken back since; assay status lists those that it "
                 "could not ask. Hide and erase again what only the old server "
                 "knew. Set hours wait until an editor sets them anew. See: "
                 "assay list waiting");
    }
    return code;
}

enum cli_exit cli_nightly_restore(const char *assay, const char *from)
{
    enum cli_exit code;

    if (!cli_machine_has(from) && strchr(from, ':') == NULL) {
        cli_report("%s does not exist. --restore needs a restic repository, or "
                   "a folder from assay backup --all.",
                   from);
        return CLI_ENVIRONMENT;
    }
    if (cli_machine_has(from) && !has_below(from, "snapshots")) {
        code = put_back(assay, from, NULL);
    } else {
        code = fetch(from);
        code = code == CLI_DONE ? put_back(assay, FETCHED LATEST,
                                           FETCHED STORE_SERVICE_SETTINGS)
                                : code;
        drop_fetched();
    }
    return code == CLI_DONE ? take_settings() : code;
}
