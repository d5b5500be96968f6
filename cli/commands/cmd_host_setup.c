/* SPDX-License-Identifier: Apache-2.0 */
/* assay host setup: every step can be repeated, so none is noted as done. */
#include "../backup/fetch.h"
#include "../partners/invite.h"
#include "../report.h"
#include "../service_user.h"
#include "../setup/domain.h"
#include "../setup/machine.h"
#include "../setup/nightly.h"
#include "../setup/own_address.h"
#include "../setup/web_server.h"
#include "store/contents.h"
#include "system/files.h"
#include "system/lock.h"
#include "system/proxy.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* With "proxy = " it has to fit a line of the configuration. */
#define PROXY_MAX 180

#define WRITTEN "; Written by assay host setup, which replaces this file.\n"

struct setup {
    char domain[CLI_DOMAIN_MAX + 1];
    struct cli_site site;
    struct cli_former_names former;
    const char *proxy;
    struct cli_nightly nightly;
    uint64_t desk_count;
    const char *assay; /* This program. */
    bool has_caddy;
};

static bool is_proxy(const char *text)
{
    struct system_proxy proxy;

    return strlen(text) <= PROXY_MAX && strpbrk(text, " \t\r\n") == NULL &&
           system_proxy_parse(assay_bytes_of(text), &proxy);
}

static enum cli_exit take_options(const struct cli_args *args,
                                  struct setup *setup)
{
    setup->site =
        (struct cli_site){setup->domain, cli_args_value(args, "cert"),
                          cli_args_value(args, "key"), &setup->former};
    setup->proxy = cli_args_value(args, "proxy");
    setup->nightly =
        (struct cli_nightly){.repository = cli_args_value(args, "backup"),
                             .restore = cli_args_value(args, "restore"),
                             .day = cli_args_value(args, "day"),
                             .proxy = setup->proxy};
    if (cli_fetch_check_day(setup->nightly.restore, args) != CLI_DONE ||
        !cli_args_number(args, "desks", 0, CLI_INVITE_MAX,
                         &setup->desk_count)) {
        return CLI_USAGE;
    }
    if ((setup->site.certificate == NULL) != (setup->site.key == NULL)) {
        cli_report("--cert and --key go together. Give both.");
        return CLI_USAGE;
    }
    if (setup->proxy != NULL && !is_proxy(setup->proxy)) {
        cli_report("--proxy must have the form " SYSTEM_PROXY_FORM ".");
        return CLI_USAGE;
    }
    if (setup->nightly.repository != NULL &&
        cli_nightly_check(setup->nightly.repository) != CLI_DONE) {
        return CLI_USAGE;
    }
    const enum cli_exit code =
        cli_domain_read(cli_args_positional(args, 0), setup->domain);

    return code == CLI_DONE
               ? cli_former_names_choose(&setup->former, args, setup->domain)
               : code;
}

static enum cli_exit print_site(struct setup *setup, const char *server)
{
    if (strcmp(server, "nginx") != 0) {
        cli_report("--print knows only nginx.");
        return CLI_USAGE;
    }
    const enum cli_exit code =
        cli_former_names_find(&setup->former, setup->domain);

    if (code == CLI_DONE) {
        cli_nginx_print(&setup->site);
    }
    return code;
}

static enum cli_exit check_machine(struct cli_context *context)
{
    const char *named = context->ledger_option != NULL ? context->ledger_option
                                                       : getenv("ASSAY_LEDGER");

    if (geteuid() != 0) {
        cli_report("only root can set up a server. Use sudo. If an alias runs "
                   "assay as another user, remove it: unalias assay");
        return CLI_ENVIRONMENT;
    }
    if (named != NULL && named[0] != '\0' &&
        strcmp(named, STORE_SERVICE_LEDGER) != 0) {
        cli_report("the service's ledger is always " STORE_SERVICE_LEDGER
                   ". Leave out --ledger, and unset ASSAY_LEDGER.");
        return CLI_USAGE;
    }
    if (!cli_machine_has("/run/systemd/system") ||
        !cli_machine_has(STORE_SERVICE_SETTINGS "/assayd.conf")) {
        cli_report("this needs the Debian package assay, and a running "
                   "systemd. To work on this computer alone: assay desk");
        return CLI_ENVIRONMENT;
    }
    context->ledger_option = STORE_SERVICE_LEDGER;
    return CLI_DONE;
}

static enum cli_exit make_ledger(struct setup *setup)
{
    enum cli_exit code =
        cli_machine_folder(STORE_SERVICE_LEDGER, 0700, STORE_SERVICE_USER);

    if (code == CLI_DONE) {
        code = cli_machine_folder(STORE_SERVICE_CONF_D, 0755, NULL);
    }
    if (code == CLI_DONE && setup->nightly.restore != NULL) {
        return cli_nightly_restore(setup->assay, &setup->nightly);
    }
    if (code != CLI_DONE ||
        cli_machine_has(STORE_SERVICE_LEDGER "/" STORE_PATH_DATA)) {
        return code;
    }
    return cli_machine_run(
        CLI_WORDS(setup->assay, "--ledger", STORE_SERVICE_LEDGER, "init"),
        "the ledger can't be created");
}

static enum cli_exit keep_names(struct setup *setup)
{
    const enum cli_exit code =
        cli_former_names_find(&setup->former, setup->domain);

    return code == CLI_DONE
               ? cli_former_names_keep_pems(&setup->former, setup->domain)
               : code;
}

static enum cli_exit write_settings(struct setup *setup)
{
    static const struct cli_machine_file host = {CLI_HOST_CONF, 0644, NULL};
    /* It may have a password. */
    static const struct cli_machine_file proxy = {STORE_SERVICE_PROXY_CONF,
                                                  0640, STORE_SERVICE_USER};
    const enum cli_exit code = cli_machine_print(
        &host,
        WRITTEN "[http]\nlisten = " CLI_SITE_BEHIND "\nurl = https://%s/%s\n%s",
        setup->domain,
        cli_former_names_join(&setup->former, "\nformer-names = ").text,
        cli_caddy_is_free() ? "[alarms]\ncertificate = 127.0.0.1:443\n" : "");

    return code == CLI_DONE && setup->proxy != NULL
               ? cli_machine_print(&proxy, WRITTEN "[network]\nproxy = %s\n",
                                   setup->proxy)
               : code;
}

/* A restore, or root's umask, may have closed them. */
static enum cli_exit share_settings(struct setup *setup)
{
    (void)setup;
    return cli_machine_run(
        CLI_WORDS("sh", "-ec",
                  "chgrp -R " STORE_SERVICE_USER " " STORE_SERVICE_CONF_D
                  "; chmod -R g+rX,g-w " STORE_SERVICE_CONF_D),
        "the node can't be given its settings");
}

static enum cli_exit start_node(struct setup *setup)
{
    enum cli_exit code = cli_machine_unit("enable", "assayd.service",
                                          "the node can't be enabled");

    (void)setup;
    if (code == CLI_DONE) {
        code = cli_machine_unit("restart", "assayd.service",
                                "the node doesn't start");
    }
    if (code == CLI_DONE) {
        cli_note("The node runs. Its ledger is " STORE_SERVICE_LEDGER ".");
    }
    return code;
}

static enum cli_exit start_web_server(struct setup *setup)
{
    setup->has_caddy = cli_caddy_is_free();
    if (setup->has_caddy) {
        return cli_caddy_serve(&setup->site);
    }
    cli_note("Caddy is not installed, or another web server has port 80 or "
             "443. No web server was changed%s.",
             setup->site.certificate != NULL
                 ? ", and the certificate is not used"
                 : "");
    return CLI_DONE;
}

static enum cli_exit start_backups(struct setup *setup)
{
    return cli_nightly_enable(&setup->nightly);
}

static enum cli_exit take_steps(struct setup *setup)
{
    static enum cli_exit (*const steps[])(struct setup *) = {
        make_ledger, keep_names,       write_settings, share_settings,
        start_node,  start_web_server, start_backups};
    enum cli_exit code = CLI_DONE;

    for (size_t i = 0; code == CLI_DONE && i < sizeof(steps) / sizeof(steps[0]);
         i++) {
        code = steps[i](setup);
    }
    if (code != CLI_DONE) {
        cli_note("The server is not ready. Remove the cause, and run the same "
                 "command again.");
    }
    return code;
}

/* Links for as many desks as are still missing. */
static enum cli_exit invite(struct cli_context *context,
                            const struct setup *setup)
{
    struct store_view *view = NULL;
    struct assay_id *desks = NULL;
    size_t count = 0;
    enum cli_exit code = cli_service_user_enter(context);

    if (code == CLI_DONE) {
        code = cli_context_open(context, STORE_WRITE);
    }
    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = cli_context_own_teams(context, view, &desks, &count);
    }
    store_view_end(view);
    free(desks);
    if (code != CLI_DONE) {
        return code;
    }
    if (count >= setup->desk_count) {
        cli_note("This server has %zu desk%s. For a link that creates another: "
                 "assay host invite",
                 count, count == 1 ? "" : "s");
        return CLI_DONE;
    }
    return cli_invite_print(context, setup->desk_count - count);
}

static enum cli_exit set_up(struct cli_context *context, struct setup *setup)
{
    enum cli_exit code = take_steps(setup);

    if (code != CLI_DONE) {
        return code;
    }
    cli_former_names_finish(&setup->former, setup->domain, setup->has_caddy);
    /* The links outlast most troubles with a name or a certificate. */
    const enum cli_exit tested =
        cli_own_address_test(setup->domain, setup->has_caddy);
    code = invite(context, setup);
    return code == CLI_DONE ? tested : code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    char path[PATH_MAX];
    struct setup setup = {.desk_count = 1,
                          .assay = system_program_beside("assay", path)};
    enum cli_exit code = take_options(args, &setup);

    if (code == CLI_DONE && cli_args_has(args, "print")) {
        return print_site(&setup, cli_args_value(args, "print"));
    }
    if (code == CLI_DONE) {
        code = check_machine(context);
    }
    if (code != CLI_DONE) {
        return code;
    }
    const int lock =
        open(STORE_SERVICE_SETTINGS, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (system_lock_try(lock, SYSTEM_LOCK_EXCLUSIVE) == ASSAY_OK) {
        code = set_up(context, &setup);
    } else {
        cli_report(
            "another assay host setup is running. Wait until it has ended.");
        code = CLI_ENVIRONMENT;
    }
    system_files_close(lock);
    return code;
}

static const struct cli_option options[] = {
    {"desks", "N",
     "how many desks the server is to have (default: 1); prints a setup link "
     "for each new one",
     false, false},
    {"cert", "FILE",
     "a certificate with its chain, in place of one from Let's Encrypt", false,
     false},
    {"key", "FILE", "that certificate's private key", false, false},
    {"backup", "REPOSITORY",
     "where restic keeps the backups, such as sftp:USER@HOST:/srv/assay "
     "(default: on this machine)",
     false, false},
    {"restore", "REPOSITORY|DIR",
     "bring a server back from its backups, or from a folder of assay backup "
     "--all",
     false, false},
    CLI_FETCH_DAY_OPTION,
    {"proxy", "PROXY",
     "an HTTP proxy for outgoing connections, as " SYSTEM_PROXY_FORM, false,
     false},
    {"former", "NAME",
     "also answer to this earlier host name; the last setup's name is kept "
     "automatically",
     false, false},
    {"drop", "NAME", "stop answering to this former host name", false, false},
    {"print", "SERVER", "with nginx: only print the site for that web server",
     false, false},
    {0},
};

const struct cli_command cli_cmd_host_setup = {
    .name = "host",
    .sub = "setup",
    .stays_root = true,
    .summary = "Make this machine a server for desks.",
    .arguments = "DOMAIN",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "Run it as root, after installing the Debian package. It "
               "creates the service's ledger, starts the node and Caddy, "
               "enables a nightly backup, tests the address, and prints the "
               "links that create desks. DOMAIN is a host name that "
               "serves nothing else.\n\nYou can run it again at any time. "
               "Desks and Caddy's other sites stay, and so do the "
               "certificate, the proxy and the repository unless you give new "
               "ones. If another web server has the ports, it is left "
               "alone. The exit code is 1 if all is set up but the address "
               "doesn't work yet.",
    .example = "assay host setup checks.example.org --desks 3",
    .run = run,
};
