/* SPDX-License-Identifier: Apache-2.0 */
/*
 * web_server.h - the web server that adds TLS in front of the node.
 */
#ifndef ASSAY_CLI_SETUP_WEB_SERVER_H
#define ASSAY_CLI_SETUP_WEB_SERVER_H

#include "../command.h"
#include "former_names.h"

/* Where the node serves its room to the web server. */
#define CLI_SITE_BEHIND "127.0.0.1:8420"

struct cli_site {
    const char *domain; /* From domain.h. */
    const char
        *certificate; /* Paths; NULL: as before, or from Let's Encrypt. */
    const char *key;
    const struct cli_former_names *former;
};

/* Whether Caddy is installed, and no other web server has its ports. */
bool cli_caddy_is_free(void);

/* Adds the site to Caddy's others, and starts Caddy. If it refuses, its files
 * are as before. */
enum cli_exit cli_caddy_serve(const struct cli_site *site);

/* Prints the same site for nginx. */
void cli_nginx_print(const struct cli_site *site);

#endif
