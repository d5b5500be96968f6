/* SPDX-License-Identifier: Apache-2.0 */
/*
 * own_address.h - tests whether a server answers at its address.
 */
#ifndef ASSAY_CLI_SETUP_OWN_ADDRESS_H
#define ASSAY_CLI_SETUP_OWN_ADDRESS_H

#include "../command.h"

/* Asks the web server on this machine, and then the one that the name leads to.
 * One answer is enough, since a server may be out of reach on purpose. CLI_NO,
 * with what is wrong, if neither passes pages and WebSockets to a node. */
enum cli_exit cli_own_address_test(const char *domain, bool has_caddy);

#endif
