/* SPDX-License-Identifier: Apache-2.0 */
/*
 * signer.h - chooses and unlocks who signs, and writes what they say. Choosing
 * asks nobody anything: a passphrase is asked for when what is to be signed
 * has been looked at.
 */
#ifndef ASSAY_CLI_WRITE_SIGNER_H
#define ASSAY_CLI_WRITE_SIGNER_H

#include "../context.h"
#include "protocol/kinds/verdict.h"
#include "store/write/author.h"

struct cli_signer {
    struct store_key_info key;
    struct assay_id grant; /* Zero before a team is founded. */
    struct assay_id team;
    enum assay_role role;
    bool is_root;
    uint32_t signoffs;           /* That its verdicts need. */
    bool does_team_hold;         /* Even verdicts wait to be published. */
    bool holds_unfinished;       /* New claims, sources and saved pages do. */
    struct store_secret *secret; /* NULL until it is unlocked. */
};

/*
 * The key of --as and the team of --team, the only ones there are being the
 * default, and the grant in force of that key there (needs_root: it must be
 * the team's root). A team that is neither one's own nor trusted is never the
 * default. Clear it with cli_signer_clear. Opens the ledger for writing.
 */
enum cli_exit cli_signer_choose(struct cli_context *context, bool needs_root,
                                struct cli_signer *signer_out);

/* The same with a team by its exact name or id (NULL: the default) and a key
 * by name (NULL: the one that may speak for that team), as manifests want. */
enum cli_exit cli_signer_choose_for(struct cli_context *context,
                                    const char *team, const char *key,
                                    struct cli_signer *signer_out);

/* The same for a grant whose key need not be here; so only for a dry run. */
enum cli_exit cli_signer_of_grant(struct cli_context *context,
                                  const struct assay_id *grant,
                                  struct cli_signer *signer_out);

/* A key of the keyring by itself, with no grant: who founds a team or rotates.
 * name NULL: that of --as, else the only key there is. */
enum cli_exit cli_signer_key(struct cli_context *context, const char *name,
                             struct cli_signer *signer_out);

/* Notes which of its team's new records wait. */
ASSAY_MUST_CHECK enum assay_err
cli_signer_read_holding(struct store_view *view, struct cli_signer *signer);

/* For --publish: what it signs is public at once, as in a desk that holds
 * nothing. Refuses a member who may not publish. */
enum cli_exit cli_signer_publish_at_once(struct cli_signer *signer);

/* Unlocks the key of a signer that was chosen: passphrase from
 * $ASSAY_PASSPHRASE_FILE or the terminal. Nothing to do where it is. */
enum cli_exit cli_signer_unlock(struct cli_context *context,
                                struct cli_signer *signer);

void cli_signer_clear(struct cli_signer *signer);

/* A fresh salt for a body. */
void cli_signer_salt(uint8_t salt_out[ASSAY_SALT_SIZE]);

/* Writes one record, whose signer is unlocked, in a batch of its own (draft's
 * grant_id and time_s are filled in here) and prints its id alone on standard
 * output, flushed after the batch is durable. id_out may be NULL. */
enum cli_exit cli_signer_write(struct cli_context *context,
                               const struct cli_signer *signer,
                               struct store_draft *draft,
                               struct assay_id *id_out);

/* The same inside a batch that the caller commits; prints no id. Both are for
 * records that have no planner (act.h), and mark what has to wait. */
enum cli_exit cli_signer_put(struct cli_context *context,
                             struct store_batch *batch,
                             const struct cli_signer *signer,
                             struct store_draft *draft,
                             struct assay_id *id_out);

#endif
