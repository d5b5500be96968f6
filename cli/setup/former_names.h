/* SPDX-License-Identifier: Apache-2.0 */
/*
 * former_names.h - the host names that a server had before, which go on
 * working.
 *
 * The list is in the node's settings, in the same file as the present name, so
 * one write renames the server and a backup has both. A former name keeps the
 * certificate that it was given, in a file of its own.
 */
#ifndef ASSAY_CLI_SETUP_FORMER_NAMES_H
#define ASSAY_CLI_SETUP_FORMER_NAMES_H

#include "domain.h"
#include "store/service.h"

#define CLI_HOST_CONF STORE_SERVICE_CONF_D "/50-host.conf"

/* A given certificate with its key; the backup has it, too. */
#define CLI_SITE_PEM STORE_SERVICE_SETTINGS "/tls.pem"

/* So many of the longest names fit cli_machine_print. */
#define CLI_FORMER_NAMES_MAX 16

/* Begin with zeros. The names are as domain.h gives them, or empty. */
struct cli_former_names {
    char added[CLI_DOMAIN_MAX + 1];
    char dropped[CLI_DOMAIN_MAX + 1];
    char left[CLI_DOMAIN_MAX + 1]; /* The name that this run replaces. */
    bool is_return;                /* The new name was a former one. */
    char list[CLI_FORMER_NAMES_MAX][CLI_DOMAIN_MAX + 1];
    size_t count;
};

struct cli_former_text {
    char text[CLI_FORMER_NAMES_MAX * (CLI_DOMAIN_MAX + 20)];
};

/* Takes --former and --drop. */
enum cli_exit cli_former_names_choose(struct cli_former_names *names,
                                      const struct cli_args *args,
                                      const char *domain);

/* Makes the list from the options and the settings. It changes nothing. */
enum cli_exit cli_former_names_find(struct cli_former_names *names,
                                    const char *domain);

/* Each name behind a prefix of less than 20 bytes. */
struct cli_former_text
cli_former_names_join(const struct cli_former_names *names, const char *prefix);

/* Before the settings are written: lets each certificate stay with its name. */
enum cli_exit cli_former_names_keep_pems(const struct cli_former_names *names,
                                         const char *domain);

/* The path of a former name's certificate, which need not exist. */
struct cli_former_text cli_former_names_pem(const char *name);

/* Once the web server has the names: deletes the certificates that are no
 * longer needed, and says what happens at the former names. */
void cli_former_names_finish(const struct cli_former_names *names,
                             const char *domain, bool has_caddy);

#endif
