/* SPDX-License-Identifier: Apache-2.0 */
#include <stdlib.h>
#include <string.h>

#include "../report.h"
#include "../terminal/lines.h"
#include "../write/statement.h"
#include "../write/team.h"
#include "store/acts/admit.h"
#include "store/acts/successors.h"
#include "store/log.h"
#include "store/teams/grants.h"
#include "store/view_rules.h"
#include "system/array.h"

/* A key has a grant for each role it was ever given; more is no team's life. */
#define ENDINGS_MAX 64

/* One grant that ends, and where. */
struct ending {
    struct store_log log;
    struct assay_grant grant;
    struct assay_id successor; /* Zeros if it has none. */
    bool is_earlier;           /* A change of terms has ended it already. */
    bool is_kept;              /* Such a grant needs no second revocation. */
};

struct endings {
    bool is_one_grant; /* It was named by its id. */
    struct ending *items;
    size_t count;
};

/* What is to end: a member record, or every grant of a key. */
struct target {
    bool is_record;
    struct assay_id record;
    struct assay_key key;
};

/* A key that is no longer held is known from the grants themselves. */
static enum cli_exit take_target(struct cli_context *context,
                                 struct store_view *view, const char *text,
                                 struct target *target)
{
    struct assay_id_prefix prefix;
    struct store_key_info info;
    enum cli_exit code = CLI_DONE;
    bool is_id =
        assay_id_parse(assay_bytes_of(text), &prefix, NULL) == ASSAY_OK;

    target->is_record = false;
    if (is_id && prefix.type != ASSAY_ID_KEY) {
        target->is_record = true;
        code = cli_context_record(view, text, 0, &target->record);
    } else if (is_id && prefix.bit_count == 8 * ASSAY_KEY_SIZE) {
        memcpy(target->key.bytes, prefix.bytes, ASSAY_KEY_SIZE);
    } else {
        code = cli_context_key(context, text, &info);
        target->key = info.key;
    }
    return code;
}

static bool is_meant(const struct target *target, const struct store_log *log)
{
    return target->is_record ? assay_id_equal(&log->grant, &target->record)
                             : assay_key_equal(&log->key, &target->key);
}

static struct ending *ending_of(const struct endings *endings,
                                const struct assay_id *grant)
{
    for (size_t i = 0; i < endings->count; i++) {
        if (assay_id_equal(&endings->items[i].log.grant, grant)) {
            return &endings->items[i];
        }
    }
    return NULL;
}

static enum assay_err add_ending(struct endings *endings,
                                 const struct store_log *log,
                                 const struct assay_authority *successor,
                                 bool is_earlier)
{
    struct ending ending = {
        .log = *log, .grant = {.target = log->grant}, .is_earlier = is_earlier};

    if (successor != NULL) {
        ending.successor = successor->grant;
    }
    if (endings->count == ENDINGS_MAX) {
        return ASSAY_E_LIMIT;
    }
    return SYSTEM_ARRAY_PUSH(endings->items, endings->count, &ending);
}

/* By its id, a grant that a change of terms has ended can be cut further. */
static bool can_end(struct store_view *view, const struct target *target,
                    const struct assay_authority *authority)
{
    return store_authority_may_sign(authority) ||
           (target->is_record && authority != NULL &&
            store_successor_of(view, authority) != NULL);
}

/* Collects the members' grants that are meant and stand; a root's is only
 * counted, as it ends otherwise. */
static enum assay_err collect(struct store_view *view,
                              const struct target *target,
                              const struct assay_id *team,
                              struct endings *endings, size_t *root_count)
{
    const struct store_log_query query = {.team = team};
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        const struct assay_authority *authority = NULL;

        err = store_log_next_of(view, &query, &after, &log);
        if (err != ASSAY_OK || !is_meant(target, &log)) {
            continue;
        }
        err = store_view_authority(view, &log.grant, &authority);
        if (err != ASSAY_OK || !can_end(view, target, authority)) {
            continue;
        }
        if (log.is_root) {
            ++*root_count;
        } else {
            err = add_ending(endings, &log, store_successor_of(view, authority),
                             false);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Adds the grant whose place an ending's has taken. A record stands for one
 * grant, so an earlier one that is in force stays. */
static enum assay_err add_predecessor(struct store_view *view,
                                      const struct target *target,
                                      const struct store_log *later,
                                      struct endings *endings)
{
    const struct store_log_query query = {&later->team, &later->key};
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err;

    while ((err = store_log_next_of(view, &query, &after, &log)) == ASSAY_OK) {
        const struct assay_authority *old = NULL;

        err = store_view_authority(view, &log.grant, &old);
        if (err != ASSAY_OK) {
            return err;
        }
        if (old == NULL || ending_of(endings, &old->grant) != NULL ||
            (target->is_record &&
             (old->role != later->role || store_authority_may_sign(old)))) {
            continue;
        }
        const struct assay_authority *next = store_successor_of(view, old);

        if (next != NULL && assay_id_equal(&next->grant, &later->grant)) {
            return add_ending(endings, &log, next,
                              !store_authority_may_sign(old));
        }
    }
    return assay_allow_not_found(err);
}

static enum cli_exit find_endings(struct store_view *view,
                                  const struct target *target,
                                  const struct assay_id *team, const char *text,
                                  struct endings *endings)
{
    size_t root_count = 0;
    enum assay_err err = collect(view, target, team, endings, &root_count);

    for (size_t i = 0; err == ASSAY_OK && i < endings->count; i++) {
        const struct store_log later = endings->items[i].log;

        err = add_predecessor(view, target, &later, endings);
    }
    if (err != ASSAY_OK) {
        return cli_report_err(text, err, NULL);
    }
    if (endings->count == 0 && root_count > 0) {
        cli_report(
            "%s is the team's root key. To replace it: assay team rotate",
            text);
        return CLI_REFUSED;
    }
    if (endings->count == 0) {
        cli_report("%s is not a member of this team. See: assay team show TEAM",
                   text);
        return CLI_NO;
    }
    return CLI_DONE;
}

/* A last good record names the log that it is in. */
static enum cli_exit take_last(struct store_view *view, const char *text,
                               struct endings *endings)
{
    struct store_row row;
    struct ending *ending;
    enum cli_exit code = cli_context_row(view, text, 0, &row);

    if (code != CLI_DONE) {
        return code;
    }
    ending = ending_of(endings, assay_record_log(&row.record));
    if (ending == NULL) {
        cli_report("%s was not signed by this member.", text);
        return CLI_REFUSED;
    }
    if (ending->grant.last_count == ASSAY_LAST_MAX) {
        return cli_report_err("--last", ASSAY_E_LIMIT, NULL);
    }
    ending->grant.last[ending->grant.last_count++] = row.record.id;
    return CLI_DONE;
}

/* Names what a log ends with now, to choose from. */
static void advise(const struct store_log *log)
{
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_KEY, log->key.bytes, text);
    cli_report("say which record of the %s is the last good one, because "
               "everything after it becomes invalid. To see what the key "
               "signed: assay log %s\nTo keep all of it, add:",
               assay_role_name(log->role), text);
    for (size_t i = 0; i < log->head_count; i++) {
        assay_id_format(ASSAY_ID_RECORD, log->heads[i].id.hash, text);
        cli_note("  --last %s", text);
    }
    cli_note("To keep none of it, add: --nothing-good");
}

static bool leads_to(const struct endings *endings, const struct ending *from,
                     const struct ending *to)
{
    for (size_t i = 0; i < endings->count && from != NULL && from != to; i++) {
        from = ending_of(endings, &from->successor);
    }
    return from == to;
}

/* A grant that a change of terms has ended and its successor hold one run of
 * work, so a last good record in one answers for the other. False if the user
 * still has to choose. */
static bool settle(const struct endings *endings, struct ending *ending,
                   bool is_nothing_good)
{
    bool is_before_last = false;
    bool is_after_last = false;

    for (size_t i = 0; i < endings->count; i++) {
        const struct ending *other = &endings->items[i];

        if (other->grant.last_count > 0) {
            is_before_last |= leads_to(endings, ending, other);
            is_after_last |=
                other->is_earlier && leads_to(endings, other, ending);
        }
    }
    const bool is_named = !ending->is_earlier || !endings->is_one_grant;
    const bool falls = (is_nothing_good && is_named) || is_after_last;
    const bool is_empty = ending->log.head_count == 0;

    ending->is_kept =
        ending->is_earlier && (is_empty || is_before_last || !falls);
    return falls || is_empty || ending->is_earlier;
}

static enum cli_exit take_lasts(struct store_view *view,
                                const struct cli_args *args,
                                struct endings *endings)
{
    size_t count = cli_args_count(args, "last");
    enum cli_exit code = CLI_DONE;

    for (size_t i = 0; code == CLI_DONE && i < count; i++) {
        code = take_last(view, cli_args_value_at(args, "last", i), endings);
    }
    if (code != CLI_DONE) {
        return code;
    }
    for (size_t i = 0; i < endings->count; i++) {
        struct ending *ending = &endings->items[i];

        if (ending->grant.last_count == 0 &&
            !settle(endings, ending, cli_args_has(args, "nothing-good"))) {
            advise(&ending->log);
            code = CLI_USAGE;
        }
    }
    return code;
}

/* A member's nodes leave with them, also those that the root has added in their
 * place. */
static enum cli_exit drop_carried_nodes(struct cli_context *context,
                                        struct store_batch *batch,
                                        const struct cli_signer *signer,
                                        const struct assay_key *member)
{
    struct assay_desk_node node = {.cursor = 0};
    enum cli_exit code = CLI_DONE;
    enum assay_err err = ASSAY_OK;

    while (code == CLI_DONE &&
           (err = store_team_next_node(store_batch_view(batch), &signer->team,
                                       &node)) == ASSAY_OK) {
        struct store_draft draft = {.kind = ASSAY_KIND_RETRACT,
                                    .about = {{ASSAY_REL_ON, node.record.id}},
                                    .about_count = 1};
        struct assay_key owner;
        struct assay_id id;

        if (store_admission_carried_for(store_batch_view(batch), &node,
                                        &owner) &&
            assay_key_equal(&owner, member) &&
            store_admission_is_left_behind(store_batch_view(batch), &node)) {
            code = cli_team_put_note(context, batch, signer, &draft,
                                     "The node has left the desk.", &id);
        }
    }
    return code == CLI_DONE
               ? cli_context_err(context, assay_allow_not_found(err))
               : code;
}

static void tell_of_kept(const struct store_log *log)
{
    char grant[ASSAY_ID_TEXT_MAX];

    if (log->head_count > 0) {
        assay_id_format(ASSAY_ID_RECORD, log->grant.hash, grant);
        cli_note("What the key signed under its earlier terms stays valid. If "
                 "some of that is not good, run this command with %s in place "
                 "of the key.",
                 grant);
    }
}

/* All endings in one batch: a stolen key loses every grant at once. */
static enum cli_exit write_all(struct cli_context *context,
                               const struct cli_signer *signer,
                               struct endings *endings, const char *note)
{
    struct store_batch *batch = NULL;
    struct assay_id ids[ENDINGS_MAX];
    enum cli_exit code = cli_context_batch(context, &batch);

    for (size_t i = 0; code == CLI_DONE && i < endings->count; i++) {
        struct store_draft draft = {.kind = ASSAY_KIND_REVOKE,
                                    .grant = &endings->items[i].grant};

        if (!endings->items[i].is_kept) {
            code = cli_team_put_ending(context, batch, signer, &draft, note,
                                       &ids[i]);
        }
    }
    if (code == CLI_DONE) {
        code = drop_carried_nodes(context, batch, signer,
                                  &endings->items[0].log.key);
    }
    code = cli_context_batch_end(context, batch, code);
    if (code != CLI_DONE) {
        return code;
    }
    for (size_t i = 0; i < endings->count; i++) {
        if (endings->items[i].is_kept) {
            tell_of_kept(&endings->items[i].log);
        } else {
            cli_print_id(assay_id_type_of_kind(ASSAY_KIND_REVOKE), ids[i].hash);
        }
    }
    return CLI_DONE;
}

static void tell_of_successor(struct store_view *view,
                              const struct assay_id *grant)
{
    const struct assay_authority *old = NULL;
    char id[ASSAY_ID_TEXT_MAX];

    if (store_view_authority(view, grant, &old) != ASSAY_OK || old == NULL) {
        return;
    }
    const struct assay_authority *latest =
        store_successor_latest(view, store_successor_of(view, old));

    if (latest != NULL) {
        assay_id_format(ASSAY_ID_RECORD, latest->grant.hash, id);
        cli_note("The key goes on signing as %s, under newer terms. To end "
                 "those too, give the key, or this record: %s",
                 assay_role_name(latest->role), id);
    }
}

static enum cli_exit find(struct cli_context *context,
                          const struct cli_args *args,
                          const struct assay_id *team, struct endings *endings)
{
    const char *text = cli_args_positional(args, 0);
    struct store_view *view = NULL;
    struct target target;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = take_target(context, view, text, &target);
    }
    if (code == CLI_DONE) {
        endings->is_one_grant = target.is_record;
        code = find_endings(view, &target, team, text, endings);
    }
    if (code == CLI_DONE) {
        code = take_lasts(view, args, endings);
    }
    if (code == CLI_DONE && target.is_record) {
        tell_of_successor(view, &endings->items[0].log.grant);
    }
    store_view_end(view);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct cli_signer signer = {.secret = NULL};
    struct endings endings = {.items = NULL};
    struct cli_text note = {.option = "note"};
    enum cli_exit code = cli_signer_choose(context, true, &signer);

    if (code == CLI_DONE) {
        code = find(context, args, &signer.team, &endings);
    }
    if (code == CLI_DONE) {
        code = cli_statement_read(context, &signer, args, &note);
    }
    if (code == CLI_DONE) {
        code = write_all(context, &signer, &endings, note.value);
    }
    free(endings.items);
    cli_signer_clear(&signer);
    return cli_input_text_end(&note, code);
}

static const struct cli_option options[] = {
    {"last", "RECORD", "the last good record that the key signed (repeatable)",
     false, true},
    {"nothing-good", NULL,
     "invalidate everything that the key signed, except records up to a --last",
     false, false},
    {"note", "TEXT", "the reason, which everyone can read", false, false},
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
        "The key can no longer sign for the team. To end only one of its "
        "roles, give the id of that member record. Records up to the last good "
        "one stay valid; all later ones become invalid, whatever date they "
        "carry. This includes work from before a change of the member's "
        "terms. Records that one command wrote stay valid together, and so do "
        "a scheduled publication and its check. This cannot be undone; "
        "--dry-run shows which checks would change.",
    .example = "assay team revoke ben --last verdict1qxyz9k2m",
    .run = run,
};
