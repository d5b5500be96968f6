/* SPDX-License-Identifier: Apache-2.0 */
#include "former_names.h"

#include "../node_settings.h"
#include "../report.h"
#include "formats/text/shell.h"
#include "machine.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define SEPARATORS " \t,"

static enum cli_exit take_option(const char *typed, const char *domain,
                                 char name_out[CLI_DOMAIN_MAX + 1])
{
    const enum cli_exit code =
        typed != NULL ? cli_domain_read(typed, name_out) : CLI_DONE;

    if (code == CLI_DONE && strcmp(name_out, domain) == 0) {
        cli_report("%s is the server's name. Give --former and --drop a name "
                   "that it had before.",
                   domain);
        return CLI_USAGE;
    }
    return code;
}

static enum cli_exit add(struct cli_former_names *names, const char *name)
{
    bool is_wanted = name[0] != '\0' && strcmp(name, names->dropped) != 0;

    for (size_t i = 0; i < names->count; i++) {
        is_wanted &= strcmp(name, names->list[i]) != 0;
    }
    if (is_wanted && names->count == CLI_FORMER_NAMES_MAX) {
        cli_report("a server can keep %d former names. Give one up, for "
                   "example with: --drop %s",
                   CLI_FORMER_NAMES_MAX, fmt_shell_word(names->list[0]).text);
        return CLI_REFUSED;
    }
    if (is_wanted) {
        memmove(names->list[names->count++], name, strlen(name) + 1);
    }
    return CLI_DONE;
}

static enum cli_exit add_configured(struct cli_former_names *names,
                                    const char *domain)
{
    struct assay_buffer list = {0};
    enum cli_exit code = cli_node_setting_read(
        (struct cli_node_setting){"http", "former-names", NULL}, &list);
    char *rest = (char *)list.data;
    const char *word = NULL;

    while (code == CLI_DONE &&
           (word = strtok_r(rest, SEPARATORS, &rest)) != NULL) {
        char name[CLI_DOMAIN_MAX + 1];

        code = cli_domain_read(word, name);
        if (code != CLI_DONE) {
            cli_note("Correct former-names in " STORE_SERVICE_SETTINGS ".");
        } else if (strcmp(name, domain) == 0) {
            names->is_return = true;
        } else {
            code = add(names, name);
        }
    }
    assay_buffer_clear(&list);
    return code;
}

/* A name from the operator's own settings may serve other sites, too. */
static enum cli_exit add_last(struct cli_former_names *names,
                              const char *domain)
{
    struct assay_buffer url = {0};
    enum cli_exit code = cli_node_setting_read(
        (struct cli_node_setting){"http", "url", CLI_HOST_CONF}, &url);

    if (code == CLI_DONE && url.data[0] != '\0' &&
        cli_domain_read((const char *)url.data, names->left) != CLI_DONE) {
        cli_note("That address from " CLI_HOST_CONF " is not kept.");
    }
    if (strcmp(names->left, domain) == 0) {
        names->left[0] = '\0';
    }
    assay_buffer_clear(&url);
    return code == CLI_DONE ? add(names, names->left) : code;
}

/* Does nothing if there is no such certificate. */
static enum cli_exit copy_pem(const char *from, const char *to)
{
    struct assay_buffer pem = {0};

    if (!cli_machine_has(from)) {
        return CLI_DONE;
    }
    enum cli_exit code = cli_machine_read(from, &pem);

    if (code == CLI_DONE) {
        code = cli_machine_write(&(struct cli_machine_file){to, 0640, "caddy"},
                                 assay_buffer_bytes(&pem));
        sodium_memzero(pem.data, pem.len);
    }
    assay_buffer_clear(&pem);
    return code;
}

enum cli_exit cli_former_names_choose(struct cli_former_names *names,
                                      const struct cli_args *args,
                                      const char *domain)
{
    const enum cli_exit code =
        take_option(cli_args_value(args, "former"), domain, names->added);

    return code == CLI_DONE ? take_option(cli_args_value(args, "drop"), domain,
                                          names->dropped)
                            : code;
}

enum cli_exit cli_former_names_find(struct cli_former_names *names,
                                    const char *domain)
{
    enum cli_exit code = add_configured(names, domain);

    if (code == CLI_DONE) {
        code = add_last(names, domain);
    }
    return code == CLI_DONE ? add(names, names->added) : code;
}

struct cli_former_text
cli_former_names_join(const struct cli_former_names *names, const char *prefix)
{
    struct cli_former_text all = {""};

    for (size_t i = 0; i < names->count; i++) {
        const size_t len = strlen(all.text);

        (void)snprintf(all.text + len, sizeof(all.text) - len, "%s%s", prefix,
                       names->list[i]);
    }
    return all;
}

enum cli_exit cli_former_names_keep_pems(const struct cli_former_names *names,
                                         const char *domain)
{
    const struct cli_former_text own = cli_former_names_pem(domain);
    enum cli_exit code = CLI_DONE;

    /* After a restore, Caddy's group may have another number, so each is
     * written anew. */
    for (size_t i = 0; code == CLI_DONE && i < names->count; i++) {
        const struct cli_former_text pem = cli_former_names_pem(names->list[i]);
        const bool is_new = strcmp(names->list[i], names->left) == 0 &&
                            !cli_machine_has(pem.text);

        code = copy_pem(is_new ? CLI_SITE_PEM : pem.text, pem.text);
    }
    if (code != CLI_DONE || !names->is_return || names->left[0] == '\0') {
        return code;
    }
    if (!cli_machine_has(own.text)) {
        (void)unlink(CLI_SITE_PEM); /* This name had Let's Encrypt. */
    }
    return copy_pem(own.text, CLI_SITE_PEM);
}

struct cli_former_text cli_former_names_pem(const char *name)
{
    struct cli_former_text path;

    (void)snprintf(path.text, sizeof(path.text),
                   STORE_SERVICE_SETTINGS "/tls-former-%s.pem", name);
    return path;
}

void cli_former_names_finish(const struct cli_former_names *names,
                             const char *domain, bool has_caddy)
{
    (void)unlink(cli_former_names_pem(domain).text);
    if (names->dropped[0] != '\0') {
        (void)unlink(cli_former_names_pem(names->dropped).text);
        cli_note("This server doesn't answer to %s.", names->dropped);
    }
    for (size_t i = 0; i < names->count; i++) {
        cli_note("The former name %s leads readers, members and partners here, "
                 "as long as %s. To give it up, add: --drop %s",
                 names->list[i],
                 has_caddy ? "its DNS entry points to this server"
                           : "your web server passes it on to the node",
                 fmt_shell_word(names->list[i]).text);
    }
    if (names->left[0] != '\0' && strcmp(names->left, names->dropped) != 0) {
        cli_note("Members need to save their key files at the old address, "
                 "https://%s/desk/. An editor of each desk then announces the "
                 "new address in the desk app.",
                 names->left);
    }
}
