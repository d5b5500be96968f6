/* SPDX-License-Identifier: Apache-2.0 */
#include "team.h"

#include "../report.h"
#include "store/acts/planner.h"
#include "store/teams/grants.h"
#include "store/view_rules.h"

/* False unless one member has that name. */
static bool find_member(struct store_view *view, const struct assay_id *team,
                        const char *name, struct assay_key *key_out)
{
    struct store_team_grant grant;
    uint64_t after = 0;
    bool is_found = false;

    while (store_team_grants_next(view, team, &after, &grant) == ASSAY_OK) {
        if (!store_authority_may_sign(grant.authority) ||
            !assay_bytes_equal(grant.name, assay_bytes_of(name))) {
            continue;
        }
        if (is_found && !assay_key_equal(key_out, &grant.log.key)) {
            return false;
        }
        *key_out = grant.log.key;
        is_found = true;
    }
    return is_found;
}

bool cli_team_signoffs(const struct cli_args *args, bool *is_given_out,
                       uint32_t *signoffs_out)
{
    uint64_t count = *signoffs_out;
    const bool is_right =
        cli_args_number(args, "signoffs", 0, ASSAY_SIGNOFFS_MAX, &count);

    *is_given_out = cli_args_has(args, "signoffs");
    *signoffs_out = (uint32_t)count;
    return is_right;
}

enum cli_exit cli_team_draft(const struct assay_profile *profile,
                             enum assay_kind kind,
                             struct cli_builder *draft_out)
{
    struct assay_profile again;
    struct assay_fault fault = {0, NULL};
    enum cli_exit code;
    enum assay_err err;

    cli_builder_begin(draft_out, kind);
    assay_profile_write(profile, draft_out->salt, &draft_out->writer);
    code = cli_builder_end(draft_out);
    if (code != CLI_DONE) {
        return code;
    }
    err = assay_profile_read(draft_out->store.body, &again, &fault);
    return err == ASSAY_OK ? CLI_DONE
                           : cli_report_err("the team's profile", err, &fault);
}

enum cli_exit cli_team_put_note(struct cli_context *context,
                                struct store_batch *batch,
                                const struct cli_signer *signer,
                                struct store_draft *draft, const char *text,
                                struct assay_id *id_out)
{
    struct store_body body;

    assay_note_write(&(struct assay_note){assay_bytes_of(text)}, body.salt,
                     store_body_begin(&body));
    const enum assay_err err =
        assay_cbor_writer_finish(&body.writer, &draft->body);
    const enum cli_exit code =
        err == ASSAY_OK
            ? cli_signer_put(context, batch, signer, draft, id_out)
            : cli_report_err(assay_kind_name((uint64_t)draft->kind), err, NULL);

    draft->body = ASSAY_BYTES_NONE;
    return code;
}

enum cli_exit cli_team_read_key(struct cli_context *context,
                                struct store_view *view,
                                const struct assay_id *team, const char *text,
                                struct assay_key *key_out)
{
    struct assay_id_prefix prefix;
    struct store_key_info info = {};
    enum cli_exit code = CLI_DONE;

    if (assay_id_parse(assay_bytes_of(text), &prefix, NULL) == ASSAY_OK &&
        prefix.type == ASSAY_ID_KEY && prefix.bit_count == 8 * ASSAY_KEY_SIZE) {
        memcpy(key_out->bytes, prefix.bytes, ASSAY_KEY_SIZE);
    } else if (store_keyring_find(context->ledger, text, &info) == ASSAY_OK ||
               !find_member(view, team, text, key_out)) {
        code = cli_context_key(context, text, &info);
        *key_out = info.key;
    }
    return code;
}
