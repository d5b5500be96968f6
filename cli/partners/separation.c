/* SPDX-License-Identifier: Apache-2.0 */
#include "separation.h"

#include "../report.h"
#include "../write/team.h"
#include "store/log.h"
#include "store/teams/separations.h"
#include "store/view_rules.h"

#include <stdlib.h>

static bool is_editor(struct store_view *view, const struct assay_id *desk,
                      const struct assay_key *key, struct assay_id *grant_out)
{
    const struct store_log_query query = {desk, key};
    const struct assay_authority *by = NULL;
    uint64_t after = 0;

    while (store_view_next_signer(view, &query, &after, &by) == ASSAY_OK) {
        if (by->role == ASSAY_ROLE_EDITOR) {
            *grant_out = by->grant;
            return true;
        }
    }
    return false;
}

/* A key without a passphrase comes first. */
static bool find_editor(struct cli_context *context,
                        const struct assay_id *desk,
                        struct store_key_info *key_out,
                        struct assay_id *grant_out)
{
    struct store_key_info *keys = NULL;
    struct store_view *view = NULL;
    size_t count = 0;
    bool is_found = false;

    if (store_keyring_list(context->ledger, &keys, &count) == ASSAY_OK &&
        store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK) {
        for (size_t i = 0; i < count && (!is_found || key_out->is_encrypted);
             i++) {
            if ((context->as_option == NULL ||
                 strcmp(context->as_option, keys[i].name) == 0) &&
                (!is_found || !keys[i].is_encrypted) &&
                is_editor(view, desk, &keys[i].key, grant_out)) {
                *key_out = keys[i];
                is_found = true;
            }
        }
    }
    store_view_end(view);
    free(keys);
    return is_found;
}

/* CLI_NO, in silence, if no editor's key is here. */
static enum cli_exit unlock_editor(struct cli_context *context,
                                   const struct assay_id *desk,
                                   struct cli_signer *signer)
{
    struct store_key_info key = {};
    struct assay_id grant;
    const enum cli_exit code =
        find_editor(context, desk, &key, &grant)
            ? cli_signer_of_grant(context, &grant, signer)
            : CLI_NO;

    signer->key = key;
    return code == CLI_DONE ? cli_signer_unlock(context, signer) : code;
}

static enum cli_exit put_retractions(struct cli_context *context,
                                     struct store_batch *batch,
                                     const struct cli_signer *signer,
                                     const struct store_partner *tie)
{
    struct store_separation separation = {.lsn = 0};
    struct store_partner ended = {.desk = tie->desk,
                                  .sort = tie->sort,
                                  .team = tie->team,
                                  .is_ended = true};
    struct assay_id id;
    enum cli_exit code = CLI_DONE;
    enum assay_err err = store_partner_put(batch, &ended);

    while (code == CLI_DONE && err == ASSAY_OK &&
           (err = store_separation_next(store_batch_view(batch), tie,
                                        &separation)) == ASSAY_OK) {
        struct store_draft draft = {.kind = ASSAY_KIND_RETRACT,
                                    .about = {{ASSAY_REL_ON, separation.id}},
                                    .about_count = 1};

        code = cli_team_put_note(context, batch, signer, &draft,
                                 "Working together again.", &id);
    }
    return code == CLI_DONE
               ? cli_context_err(context, assay_allow_not_found(err))
               : code;
}

enum cli_exit cli_separation_sign(struct cli_context *context,
                                  const struct store_partner *tie)
{
    struct store_draft draft = {
        .kind = ASSAY_KIND_SEPARATION,
        .about = {{ASSAY_REL_ON, tie->team}, {ASSAY_REL_BELONGS_TO, tie->team}},
        .about_count = tie->sort == STORE_ALLIANCE ? 2 : 1};
    struct cli_signer signer = {.secret = NULL};
    struct store_batch *batch = NULL;
    struct assay_id id;
    enum cli_exit code = unlock_editor(context, &tie->desk, &signer);

    if (code == CLI_NO) {
        cli_note("No editor's key is here, so this is not signed. Restoring "
                 "an older backup may undo it.");
    }
    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    if (code == CLI_DONE) {
        code = cli_team_put_note(context, batch, &signer, &draft, NULL, &id);
    }
    cli_signer_clear(&signer);
    return cli_context_batch_end(context, batch, code);
}

enum cli_exit cli_separation_retract(struct cli_context *context,
                                     const struct store_partner *tie,
                                     bool may_sign)
{
    struct cli_signer signer = {.secret = NULL};
    struct store_batch *batch = NULL;
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);
    const bool is_ended = code == CLI_DONE && store_separation_ends(view, tie);

    store_view_end(view);
    if (!is_ended) {
        return code;
    }
    if (!may_sign || unlock_editor(context, &tie->desk, &signer) != CLI_DONE) {
        cli_report("an editor has signed the end of this %s, and no editor's "
                   "key is at hand to undo that. An editor can undo it under "
                   "Partners in the desk app.",
                   tie->sort == STORE_ALLIANCE ? "membership" : "partnership");
        return CLI_REFUSED;
    }
    code = cli_context_batch(context, &batch);
    if (code == CLI_DONE) {
        code = put_retractions(context, batch, &signer, tie);
    }
    cli_signer_clear(&signer);
    return cli_context_batch_end(context, batch, code);
}
