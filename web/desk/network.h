/* SPDX-License-Identifier: Apache-2.0 */
/*
 * network.h - the calls about partners and alliances. Any member sees them;
 * editors choose them.
 */
#ifndef ASSAY_WEB_DESK_NETWORK_H
#define ASSAY_WEB_DESK_NETWORK_H

#include "call.h"

enum assay_err web_desk_network(struct web_desk_call *call);

/* These follow a link, by running assay. */
enum assay_err web_desk_link(struct web_desk_call *call);
enum assay_err web_desk_ask(struct web_desk_call *call);

/* Accepts a request to be partners. */
enum assay_err web_desk_accept(struct web_desk_call *call);

/* Ends a partnership, leaves an alliance or declines a request. */
enum assay_err web_desk_part(struct web_desk_call *call);

#endif
