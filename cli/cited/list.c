/* SPDX-License-Identifier: Apache-2.0 */
#include "cited.h"

enum cli_exit cli_cited_list(struct cli_context *context,
                             const struct cli_args *args)
{
    (void)context;
    (void)args;
    return CLI_NO;
}
