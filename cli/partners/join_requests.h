/* SPDX-License-Identifier: Apache-2.0 */
/*
 * join_requests.h - answers the requests to join a desk. Whatever fails was
 * said.
 */
#ifndef ASSAY_CLI_PARTNERS_JOIN_REQUESTS_H
#define ASSAY_CLI_PARTNERS_JOIN_REQUESTS_H

#include "../write/signer.h"

/* Hands over the list of the requests that wait (workflow/partners/joining.h).
 */
enum cli_exit cli_join_requests_list(struct cli_context *context,
                                     const struct assay_id *team,
                                     json_t **requests_out);

/* Shows each request with its fingerprint on the terminal, and admits or
 * declines it as the user answers. CLI_NO if one was not admitted. */
enum cli_exit cli_join_requests_ask(struct cli_context *context,
                                    struct cli_signer *root,
                                    const json_t *requests);

/* Admits the person whose fingerprint --confirm gives, in the role of --role or
 * else of the invitation. CLI_NO if no such request waits. */
enum cli_exit cli_join_requests_confirm(struct cli_context *context,
                                        const struct cli_args *args,
                                        struct cli_signer *root);

#endif
