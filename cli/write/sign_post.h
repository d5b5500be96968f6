/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sign_post.h - signs the capture of a quoted post, in the batch of the record
 * that quotes it, and keeps private files in the desk.
 */
#ifndef ASSAY_CLI_WRITE_SIGN_POST_H
#define ASSAY_CLI_WRITE_SIGN_POST_H

#include "../quote/post.h"
#include "record_builder.h"

/* Whether the team has that post of the thread *id already. *id is then its. */
bool cli_post_find(struct store_view *view, const struct assay_id *team,
                   const struct cli_post *post, struct assay_id *id);

/* The same, but signs the post if it is new. */
enum cli_exit cli_post_put(struct cli_context *context,
                           struct store_batch *batch,
                           const struct cli_signer *signer,
                           const struct cli_post *post, struct assay_id *id);

/* As cli_signer_put, for a capture that waits in the desk whatever the team's
 * settings and the command's options are. */
enum cli_exit cli_original_put(struct cli_context *context,
                               struct store_batch *batch,
                               const struct cli_signer *signer,
                               struct store_draft *draft,
                               struct assay_id *id_out);

/* Says how many posts a file has, and what is missing or private. */
void cli_thread_tell(const struct fmt_thread *thread);

#endif
