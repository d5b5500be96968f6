/* SPDX-License-Identifier: Apache-2.0 */
/*
 * assay team rotate - puts the spare key in the place of the one before.
 *
 * The further key is made before the record that commits to it is written,
 * and files are renamed after it; whatever a crash leaves, no key is lost, and
 * the next rotation finds its key by the hash, not by the name.
 */
#include <stdlib.h>
#include <string.h>

#include "../report.h"
#include "../write/confirm.h"
#include "../write/desk_sync.h"
#include "../write/record_builder.h"
#include "../write/root_keys.h"
#include "../write/team_act.h"
#include "protocol/key.h"
#include "store/log.h"
#include "store/teams/profile.h"
#include "store/teams/restored.h"
#include "store/view_rules.h"

struct rotation {
    struct store_key_info *keys;
    size_t key_count;
    struct store_log root;      /* The root that ends. */
    struct store_key_info next; /* The key that it committed to. */
    size_t root_count;          /* Roots that could be meant. */
    size_t held_count;          /* Those whose spare key is here. */
    char base[CLI_KEY_NAME_SIZE];
    bool may_lack; /* The ledger has not caught up since a restore. */
    struct cli_ids lasts;
};

/* The key here that a root's grant committed to; NULL if it is not here. */
static const struct store_key_info *find_next(const struct rotation *rotation,
                                              const uint8_t *next_key_hash)
{
    for (size_t i = 0; i < rotation->key_count; i++) {
        uint8_t hash[ASSAY_HASH_SIZE];

        assay_hash(
            (struct assay_bytes){rotation->keys[i].key.bytes, ASSAY_KEY_SIZE},
            hash);
        if (memcmp(hash, next_key_hash, sizeof(hash)) == 0) {
            return &rotation->keys[i];
        }
    }
    return NULL;
}

static const struct store_key_info *find_key(const struct rotation *rotation,
                                             const struct assay_key *key)
{
    for (size_t i = 0; i < rotation->key_count; i++) {
        if (assay_key_equal(&rotation->keys[i].key, key)) {
            return &rotation->keys[i];
        }
    }
    return NULL;
}

/* Whether --as leaves this root in question: it may name the key that goes or
 * the one that comes. */
static bool is_named(const char *as, const struct store_key_info *old,
                     const struct store_key_info *next)
{
    return as == NULL || (old != NULL && strcmp(old->name, as) == 0) ||
           (next != NULL && strcmp(next->name, as) == 0);
}

static enum assay_err consider(struct rotation *rotation,
                               struct store_view *view, const char *as,
                               const struct store_log *log)
{
    struct assay_grant grant;
    struct store_row row;
    const struct store_key_info *old = find_key(rotation, &log->key);
    const struct store_key_info *next;
    enum assay_err err = store_view_by_id(view, &log->grant, &row);

    if (err == ASSAY_OK) {
        err = assay_grant_read(row.record.payload.kind,
                               row.record.payload.grant, &grant, NULL);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    next = find_next(rotation, grant.next_key_hash);
    if ((old == NULL && next == NULL) || !is_named(as, old, next)) {
        return ASSAY_OK;
    }
    rotation->root_count++;
    if (next != NULL) {
        rotation->held_count++;
        rotation->root = *log;
        rotation->next = *next;
    }
    return ASSAY_OK;
}

/* Looks at every root in force (of one team where team is not NULL). */
static enum assay_err search(struct rotation *rotation, struct store_view *view,
                             const char *as, const struct assay_id *team)
{
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        const struct assay_authority *authority = NULL;

        err = store_log_next(view, &after, &log);
        if (err != ASSAY_OK || !log.is_root ||
            (team != NULL && !assay_id_equal(team, &log.team))) {
            continue;
        }
        err = store_view_authority(view, &log.grant, &authority);
        if (err == ASSAY_OK && store_authority_may_sign(authority)) {
            err = consider(rotation, view, as, &log);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum cli_exit judge(const struct rotation *rotation)
{
    if (rotation->held_count == 1) {
        return CLI_DONE;
    }
    if (rotation->held_count > 1) {
        cli_report("your keys may replace the root keys of several teams. "
                   "Choose one with --team TEAM.");
        return CLI_USAGE;
    }
    if (rotation->root_count > 0) {
        cli_report("the spare key of the team is not here. It was created with "
                   "the root key, as NAME.next-TEAM. To bring it back: assay "
                   "key import FILE");
        return CLI_REFUSED;
    }
    cli_report(
        "no key here is a team's root key or spare key. See: assay team list");
    return CLI_REFUSED;
}

static enum cli_exit find(struct cli_context *context, struct store_view *view,
                          struct rotation *rotation)
{
    struct store_key_info named;
    struct assay_id team;
    const char *as = NULL;
    enum cli_exit code = CLI_DONE;
    enum assay_err err;

    if (context->as_option != NULL) {
        code = cli_context_key(context, context->as_option, &named);
        as = named.name;
    }
    if (code == CLI_DONE && context->team_option != NULL) {
        code = cli_context_team(view, context->team_option, &team);
    }
    if (code != CLI_DONE) {
        return code;
    }
    err = store_keyring_list(context->ledger, &rotation->keys,
                             &rotation->key_count);
    if (err == ASSAY_OK) {
        err = search(rotation, view, as,
                     context->team_option == NULL ? NULL : &team);
    }
    if (err != ASSAY_OK) {
        return cli_report_err("the team's root", err, NULL);
    }
    code = judge(rotation);
    if (code == CLI_DONE) {
        cli_root_keys_base(rotation->next.name, rotation->base);
    }
    return code;
}

static void plan(void *request, struct store_act *act,
                 const struct store_nodes_seen *seen)
{
    store_act_rotate(act, seen, request);
}

static enum cli_exit prepare(struct cli_team_act *act,
                             struct rotation *rotation)
{
    struct cli_context *context = act->context;
    struct store_view *view = NULL;
    enum cli_exit code = cli_builder_view(context, &view);

    free(rotation->keys);
    *rotation = (struct rotation){.keys = NULL};
    if (code == CLI_DONE) {
        code = find(context, view, rotation);
    }
    if (code == CLI_DONE) {
        rotation->may_lack = store_restored_may_lack(view);
        act->signer = (struct cli_signer){.key = rotation->next,
                                          .grant = rotation->root.grant,
                                          .team = rotation->root.team};
        code = cli_context_err(context,
                               cli_signer_read_holding(view, &act->signer));
    }
    if (code == CLI_DONE) {
        code = cli_team_act_lasts(act, view, &rotation->lasts);
    }
    store_view_end(view);
    return code;
}

/* Ends a message that has said why the user must choose. */
static void advise(const struct store_log *root)
{
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_KEY, root->key.bytes, text);
    cli_note("To see what the old key has signed: assay log %s", text);
    cli_note("To keep only what this ledger had before the command, add:");
    for (size_t i = 0; i < root->head_count; i++) {
        assay_id_format(ASSAY_ID_RECORD, root->heads[i].id.hash, text);
        cli_note("  --last %s", text);
    }
}

/* Without --last all is good, but nothing that the user can't have seen. */
static enum cli_exit sync_first(struct cli_team_act *act,
                                struct rotation *rotation)
{
    const struct store_log before = rotation->root;
    bool is_planned = true;
    enum cli_exit code = CLI_DONE;

    if (cli_confirm_asks(act->args) &&
        cli_desk_has_other_nodes(act->context, &before.team)) {
        code = cli_confirm_choose(
            "Are you sure that nobody else has the old key", &is_planned);
    }
    if (code == CLI_DONE && !is_planned) {
        cli_report("say which record of the old key is the last good one, "
                   "because everything after it becomes invalid.");
        advise(&before);
        return CLI_USAGE;
    }
    if (code == CLI_DONE) {
        code = cli_desk_sync(act->context, act->args, &before.team);
    }
    if (code == CLI_DONE) {
        code = prepare(act, rotation);
    }
    if (code == CLI_DONE &&
        rotation->root.record_count != before.record_count) {
        cli_report("another node had later records of the old key, so nothing "
                   "was saved. Look at them. If they are all genuine, run the "
                   "command again.");
        advise(&before);
        return CLI_USAGE;
    }
    return code;
}

/* On a terminal the command runs twice, and syncs and asks only the first time.
 */
static enum cli_exit read_request(struct cli_team_act *act,
                                  struct rotation *rotation)
{
    const enum cli_exit code = prepare(act, rotation);

    if (code != CLI_DONE || act->context->effect.agreed != NULL ||
        rotation->lasts.count > 0) {
        return code;
    }
    if (rotation->may_lack) {
        cli_report("this ledger has not caught up since its restore, and later "
                   "work of the old key would become invalid. Let its node "
                   "reach the others; assay status names them. If none has "
                   "such work, or none can be reached: assay resume");
        advise(&rotation->root);
        return CLI_REFUSED;
    }
    return cli_args_has(act->args, "dry-run") ? CLI_DONE
                                              : sync_first(act, rotation);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct rotation rotation = {.keys = NULL};
    struct store_rotation request = {};
    struct cli_team_act act = {.context = context,
                               .args = args,
                               .plan = plan,
                               .request = &request,
                               .name = "rotate"};
    struct store_key_info after = {0};
    struct cli_text note = {.option = "note"};
    enum cli_exit code = read_request(&act, &rotation);

    request.spare = rotation.next.key;
    request.last = cli_ids_of(&rotation.lasts);
    if (code == CLI_DONE) {
        code = cli_team_act_prepare(&act);
    }
    if (code == CLI_DONE) {
        code = cli_statement_read(context, &act.signer, args, &note);
    }
    if (code == CLI_DONE && !context->effect.is_dry_run) {
        code = cli_root_keys_make(context, args, rotation.base, &after);
    }
    if (code == CLI_DONE) {
        assay_hash((struct assay_bytes){after.key.bytes, ASSAY_KEY_SIZE},
                   request.next_key_hash);
        request.note = assay_bytes_of(note.value);
        code = cli_team_act_sign(&act);
    }
    /* The record is durable by now: names are a convenience from here on. */
    if (code == CLI_DONE) {
        cli_root_keys_advance(context, rotation.base, &rotation.root.team,
                              rotation.next.name);
        cli_root_keys_keep(context, rotation.base, &rotation.root.team,
                           after.name);
    }
    cli_signer_clear(&act.signer);
    free(rotation.keys);
    code = cli_input_text_end(&note, code);
    return code == CLI_DONE ? cli_team_act_send(&act) : code;
}

static const struct cli_option options[] = {
    {"last", "RECORD",
     "the last good record that the old root key signed (default: all are "
     "good)",
     false, true},
    {"note", "TEXT", "the reason, which everyone can read", false, false},
    CLI_NODES_OPTIONS,
    CLI_UNREACHED_OPTION,
    CLI_ROOT_KEYS_OPTION,
    CLI_EFFECT_OPTIONS,
    {0},
};

const struct cli_command cli_cmd_team_rotate = {
    .name = "team",
    .sub = "rotate",
    .team = CLI_TEAM_HEEDED,
    .summary = "Replace your team's root key with the spare key.",
    .arguments = "",
    .options = options,
    .details =
        "For a lost or stolen root key. The spare key, NAME.next-TEAM, signs; "
        "bring it here first with \"assay key import\". It takes the name of "
        "the old key, which is kept as NAME.old-1 (unless it also signs for "
        "another team), and a new spare key is created.\n\nAfter a theft, give "
        "--last: "
        "records that the old key signed later become invalid, and the command "
        "waits for nobody. "
        "Without --last, it first syncs with the desk's other nodes, and stops "
        "if that brings records of the old key. "
        "A restored ledger has to catch up first, unless you run \"assay "
        "resume\".\n\n"
        "If the root key has added other nodes than this ledger's, one of them "
        "may be a lost laptop. A terminal asks which stay, and a script needs "
        "--keep-nodes, --keep-node or --remove-nodes. The command sends the "
        "rotation as \"assay team revoke\" sends a revocation.",
    .example = "assay team rotate --note \"The key has a new holder.\"",
    .run = run,
};
