/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sign_publication.h - signs the records that publish a check, for now or for a
 * set hour. All of a publication is in one batch, so it is stored whole or not
 * at all. Whatever fails is reported.
 */
#ifndef ASSAY_CLI_WRITE_SIGN_PUBLICATION_H
#define ASSAY_CLI_WRITE_SIGN_PUBLICATION_H

#include "../args.h"
#include "signer.h"
#include "store/publish/release.h"

/* Reads --at into the context. */
enum cli_exit cli_publication_options(struct cli_context *context,
                                      const struct cli_args *args);

/* Signs the publish records of a plan that has no obstacle. */
enum cli_exit cli_publication_release(struct cli_context *context,
                                      struct store_batch *batch,
                                      const struct cli_signer *signer,
                                      struct store_release *plan,
                                      struct assay_id *publish_out);

/* Publishes a waiting record and what goes with it (store/publish/bundle.h).
 */
enum cli_exit cli_publication_put(struct cli_context *context,
                                  struct store_batch *batch,
                                  const struct cli_signer *signer,
                                  const struct assay_id *subject,
                                  struct assay_id *publish_out);

/* After a record was put: publishes the check if that was its last sign-off, or
 * a verdict that is to be published at once. */
enum cli_exit cli_publication_follow(struct cli_context *context,
                                     struct store_batch *batch,
                                     const struct cli_signer *signer,
                                     const struct assay_id *id);

/* Commits a batch, which it takes. With --at it stores a schedule instead,
 * which has the batch's records after after_lsn, and sets *id to the
 * schedule's. */
enum cli_exit cli_publication_commit(struct cli_context *context,
                                     struct store_batch *batch,
                                     const struct cli_signer *signer,
                                     uint64_t after_lsn, struct assay_id *id);

#endif
