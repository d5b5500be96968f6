/* SPDX-License-Identifier: Apache-2.0 */
#include "../desk_nodes.h"
#include "../report.h"
#include "../write/confirm.h"
#include "../write/desk_sync.h"
#include "../write/team.h"
#include "../write/team_act.h"
#include "store/view_rules.h"
#include "system/array.h"

struct revoking {
    struct cli_team_act act;
    struct store_revocation request;
    struct assay_id grant;
    struct cli_ids lasts;
    bool may_be_stolen;
};

static void plan(void *request, struct store_act *act,
                 const struct store_nodes_seen *seen)
{
    store_act_revoke(act, seen, request);
}

/* The argument is a key, or the member record of one of its grants. */
static enum cli_exit read_target(struct revoking *revoking,
                                 struct store_view *view)
{
    const char *text = cli_args_positional(revoking->act.args, 0);
    struct assay_id_prefix prefix;
    struct store_log log = {};

    if (assay_id_parse(assay_bytes_of(text), &prefix, nullptr) != ASSAY_OK ||
        prefix.type == ASSAY_ID_KEY) {
        return cli_team_read_key(revoking->act.context, view,
                                 &revoking->act.signer.team, text,
                                 &revoking->request.key);
    }
    const enum cli_exit code =
        cli_context_record(view, text, 0, &revoking->grant);

    (void)!store_log_find(view, &revoking->grant, &log);
    revoking->request.key = log.key;
    revoking->request.grant = &revoking->grant;
    revoking->act.name = "grant";
    return code;
}

/* A thief's node must neither be waited for, nor get the newest drafts. */
static enum cli_exit prepare_leaving(struct revoking *revoking)
{
    struct cli_context *context = revoking->act.context;
    enum cli_exit code = CLI_DONE;

    if (cli_confirm_asks(revoking->act.args)) {
        cli_note("If the member is only leaving, all of their work stays. If "
                 "somebody else may have their key, answer no.");
        code = cli_confirm_choose("Is all of the work genuine",
                                  &context->effect.keeps_all_work);
        revoking->may_be_stolen = !context->effect.keeps_all_work;
    }
    return code == CLI_DONE && !revoking->may_be_stolen
               ? cli_desk_sync(context, revoking->act.args,
                               &revoking->act.signer.team)
               : code;
}

/* On a terminal the command runs twice, and syncs and asks only the first time.
 */
static enum cli_exit read_request(struct revoking *revoking)
{
    struct cli_context *context = revoking->act.context;
    const struct cli_args *args = revoking->act.args;
    const bool voids = cli_args_has(args, "nothing-good");
    struct store_view *view = nullptr;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = read_target(revoking, view);
    }
    if (code == CLI_DONE) {
        code = cli_team_act_lasts(&revoking->act, view, &revoking->lasts);
    }
    store_view_end(view);
    revoking->request.last = cli_ids_of(&revoking->lasts);
    revoking->may_be_stolen = voids || revoking->lasts.count > 0;
    if (code == CLI_DONE && context->effect.agreed == nullptr &&
        !revoking->may_be_stolen && !cli_args_has(args, "dry-run")) {
        code = prepare_leaving(revoking);
    }
    if (voids || context->effect.keeps_all_work) {
        revoking->request.rest = voids ? STORE_REST_VOID : STORE_REST_GOOD;
    }
    return code;
}

static void list_heads(const struct revoking *revoking, struct store_view *view)
{
    const struct store_log_query query = {&revoking->act.signer.team,
                                          &revoking->request.key};
    const struct assay_authority *by = nullptr;
    char id[ASSAY_ID_TEXT_MAX];
    struct store_log log;
    uint64_t after = 0;

    while (store_view_next_signer(view, &query, &after, &by) == ASSAY_OK &&
           store_log_find(view, &by->grant, &log) == ASSAY_OK) {
        const bool ends = revoking->request.grant == nullptr
                              ? !log.is_root
                              : assay_id_equal(&log.grant, &revoking->grant);

        for (size_t i = 0; ends && i < log.head_count; i++) {
            assay_id_format(ASSAY_ID_RECORD, log.heads[i].id.hash, id);
            cli_note("  --last %s", id);
        }
    }
}

/* No hint may offer a thief's work. */
static void advise(const struct revoking *revoking)
{
    struct cli_context *context = revoking->act.context;
    const struct assay_id *nodes =
        system_array_items(&context->effect.unreached);
    const size_t count = context->effect.unreached.len / sizeof(*nodes);
    struct store_view *view = nullptr;
    char key[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_KEY, revoking->request.key.bytes, key);
    cli_report("give the last good record of each of the key's grants after "
               "--last, because everything after it becomes invalid. To see "
               "what the key signed: assay log %s",
               key);
    for (size_t i = 0; i < count; i++) {
        cli_note("Assay could not sync with %s.",
                 cli_desk_node_of(context, &nodes[i]).label);
    }
    if (!revoking->may_be_stolen &&
        cli_context_view(context, STORE_NOW, &view) == CLI_DONE) {
        cli_note(count == 0 && !context->effect.is_dry_run
                     ? "To keep all of it, add:"
                     : "To keep as much as this ledger has, add:");
        list_heads(revoking, view);
    }
    store_view_end(view);
    cli_note("To keep none of it, add: --nothing-good");
}

/* An id ends one grant, and the key may have others. */
static void tell_of_other_terms(const struct revoking *revoking)
{
    const struct store_log_query query = {&revoking->act.signer.team,
                                          &revoking->request.key};
    const struct assay_authority *other = nullptr;
    struct store_view *view = nullptr;
    char id[ASSAY_ID_TEXT_MAX];
    uint64_t after = 0;

    (void)cli_context_view(revoking->act.context, STORE_NOW, &view);
    while (view != nullptr &&
           store_view_next_signer(view, &query, &after, &other) == ASSAY_OK) {
        assay_id_format(ASSAY_ID_RECORD, other->grant.hash, id);
        cli_note("The key goes on signing as %s, under the grant %s",
                 assay_role_name(other->role), id);
    }
    store_view_end(view);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct revoking revoking = {.act = {.context = context,
                                        .args = args,
                                        .plan = plan,
                                        .request = &revoking.request}};
    struct cli_text note = {.option = "note"};
    enum cli_exit code = cli_signer_choose(context, true, &revoking.act.signer);

    if (code == CLI_DONE) {
        code = read_request(&revoking);
    }
    if (code == CLI_DONE) {
        code = cli_team_act_prepare(&revoking.act);
    }
    if (revoking.act.refusal == STORE_REFUSAL_NEEDS_LAST) {
        advise(&revoking);
    }
    if (code == CLI_DONE) {
        code = cli_statement_read(context, &revoking.act.signer, args, &note);
    }
    if (code == CLI_DONE) {
        revoking.request.note = assay_bytes_of(note.value);
        code = cli_team_act_sign(&revoking.act);
    }
    cli_signer_clear(&revoking.act.signer);
    code = cli_input_text_end(&note, code);
    if (code == CLI_DONE) {
        tell_of_other_terms(&revoking);
        code = cli_team_act_send(&revoking.act);
    }
    return code;
}

static const struct cli_option options[] = {
    {"last", "RECORD", "the last good record that the key signed (repeatable)",
     false, true},
    {"nothing-good", NULL,
     "invalidate everything that the key signed, except records up to a --last",
     false, false},
    {"note", "TEXT", "the reason, which everyone can read", false, false},
    CLI_NODES_OPTIONS,
    CLI_UNREACHED_OPTION,
    CLI_EFFECT_OPTIONS,
    {0},
};

const struct cli_command cli_cmd_team_revoke = {
    .name = "team",
    .sub = "revoke",
    .team = CLI_TEAM_HEEDED,
    .summary = "Remove a member or a stolen key from your team.",
    .arguments = "KEY",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "KEY is the member's key or name. It can no longer sign for the team. "
        "To end only one of its "
        "roles, give the id of that member record. This cannot be undone; "
        "--dry-run shows which checks would change.\n\n"
        "For a member who leaves, give no --last. The command first syncs with "
        "the desk's other nodes. A "
        "terminal then keeps all of the member's work, and a script is told "
        "the --last that does so.\n\n"
        "For a stolen key, give --last or --nothing-good; the command then "
        "waits for nobody. Records up to the last good "
        "one stay valid; all later ones become invalid, whatever date they "
        "carry. This includes work from before a change of the member's "
        "terms. Records that one command wrote stay valid together, and so do "
        "a scheduled publication and its check. The inbox lists the invalid "
        "work.\n\n"
        "A laptop that the member has added leaves the desk, and this ledger's "
        "node stays. If a node may be the desk's server, a terminal asks, and "
        "a "
        "script needs an option.\n\n"
        "The command sends the revocation to the desk's other nodes. If none "
        "takes it and no node runs here, it is stored all the same, and the "
        "exit code is 5.",
    .example = "assay team revoke ben --last verdict1qxyz9k2m",
    .run = run,
};
