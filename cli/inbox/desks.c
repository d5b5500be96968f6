/* SPDX-License-Identifier: Apache-2.0 */
#include "desks.h"

#include "../report.h"
#include "store/teams/hosted.h"
#include "store/teams/trust.h"
#include "store/view_rules.h"
#include "system/array.h"

/* What the ledger's keys may sign for, and the desks that follow from it. */
struct roll {
    struct cli_inbox_member *grants;
    size_t grant_count;
    struct store_teams desks;
    struct store_key_info as; /* With --as. */
    struct assay_id team;     /* With --team. */
};

static enum assay_err add_grants(struct store_view *view,
                                 const struct store_key_info *key,
                                 struct roll *roll)
{
    const struct store_log_query query = {.key = &key->key};
    const struct assay_authority *authority = NULL;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_view_next_signer(view, &query, &after, &authority)) ==
               ASSAY_OK) {
        const struct cli_inbox_member grant = {*key, *authority};

        err = SYSTEM_ARRAY_PUSH(roll->grants, roll->grant_count, &grant);
    }
    return assay_allow_not_found(err);
}

/* A new member has signed nothing yet, but trusts the team or names it.
 * Strangers can admit a key, too. */
static enum assay_err add_desks(struct store_view *view,
                                const struct store_teams *own,
                                struct roll *roll)
{
    struct store_teams *desks = &roll->desks;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < own->count; i++) {
        err = SYSTEM_ARRAY_PUSH(desks->ids, desks->count, &own->ids[i]);
    }
    for (size_t i = 0; err == ASSAY_OK && i < roll->grant_count; i++) {
        const struct assay_id *team = &roll->grants[i].authority.team;

        if (!system_array_has_id(desks->ids, desks->count, team) &&
            (store_trust_has(view, team) ||
             assay_id_equal(team, &roll->team))) {
            err = SYSTEM_ARRAY_PUSH(desks->ids, desks->count, team);
        }
    }
    return err;
}

static enum assay_err fill_roll(struct store_ledger *ledger,
                                struct store_view *view, struct roll *roll)
{
    struct store_teams own = {NULL, 0};
    struct store_key_info *keys = NULL;
    size_t count = 0;
    enum assay_err err = store_keyring_list(ledger, &keys, &count);

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = add_grants(view, &keys[i], roll);
    }
    if (err == ASSAY_OK) {
        err = store_own_teams(ledger, view, &own);
    }
    if (err == ASSAY_OK) {
        err = add_desks(view, &own, roll);
    }
    store_teams_clear(&own);
    free(keys);
    return err;
}

static enum cli_exit read_roll(struct cli_context *context, struct roll *roll)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE && context->as_option != NULL) {
        code = cli_context_key(context, context->as_option, &roll->as);
    }
    if (code == CLI_DONE && context->team_option != NULL) {
        code = cli_context_team(view, context->team_option, &roll->team);
    }
    if (code == CLI_DONE) {
        const enum assay_err err = fill_roll(context->ledger, view, roll);

        code = err == ASSAY_OK ? CLI_DONE
                               : cli_context_keys_err(context, NULL, err);
    }
    store_view_end(view);
    return code;
}

static enum assay_err take_members(const struct cli_context *context,
                                   const struct roll *roll,
                                   struct cli_inbox *inbox)
{
    const struct assay_key *first = NULL;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < roll->grant_count; i++) {
        const struct cli_inbox_member *grant = &roll->grants[i];
        const struct assay_key *key = &grant->key.key;

        if (!assay_id_equal(&grant->authority.team, &inbox->desk.team)) {
            continue;
        }
        first = first != NULL ? first : key;
        inbox->needs_key |= !assay_key_equal(first, key);
        inbox->desk.counts_root |= grant->authority.is_root;
        if (context->as_option == NULL || assay_key_equal(key, &roll->as.key)) {
            err = SYSTEM_ARRAY_PUSH(inbox->members, inbox->member_count, grant);
        }
    }
    return err;
}

static enum assay_err read_items(struct cli_inbox *inbox)
{
    struct present_desk *desk = &inbox->desk;
    const enum assay_err err = present_desk_begin(desk);

    if (err != ASSAY_OK) {
        return err;
    }
    /* Only the app keeps the root key out of the daily work. */
    desk->counts_root |= !store_hosted_has(desk->view, &desk->team);
    inbox->all.desk = desk;
    return present_inbox_read(&inbox->all, nullptr);
}

/* Who is visited, and how many were. */
struct tour {
    cli_inbox_fn visit;
    void *context;
    bool has_only_fallen;
    size_t count;
};

static enum cli_exit visit_desk(struct cli_context *context,
                                const struct roll *roll,
                                const struct assay_id *team, struct tour *tour)
{
    struct cli_inbox inbox = {
        .desk = {.ledger = context->ledger,
                 .team = *team,
                 .now_s = context->now_s},
        .all.has_only_fallen = tour->has_only_fallen,
        .taker = {.ledger = context->ledger_option,
                  .names_team =
                      roll->desks.count > 1 || context->team_option != NULL}};
    enum cli_exit code =
        cli_context_err(context, take_members(context, roll, &inbox));

    if (code == CLI_DONE &&
        (context->as_option == NULL || inbox.member_count > 0)) {
        tour->count++;
        code = cli_context_err(context, read_items(&inbox));
        code = code == CLI_DONE ? tour->visit(tour->context, &inbox) : code;
    }
    free(inbox.all.items);
    free(inbox.members);
    present_desk_end(&inbox.desk);
    return code;
}

static enum cli_exit report_no_desk(const struct cli_context *context)
{
    if (context->as_option != NULL) {
        cli_report("the key %s is not a member of %s. See: assay team list",
                   context->as_option,
                   context->team_option != NULL ? context->team_option
                                                : "a desk of this ledger");
        return CLI_NO;
    }
    if (context->team_option != NULL) {
        cli_report("%s is not a desk of this ledger. See: assay team list",
                   context->team_option);
        return CLI_NO;
    }
    return CLI_DONE;
}

static enum cli_exit visit_desks(struct cli_context *context, struct tour tour)
{
    struct roll roll = {.grants = NULL};
    enum cli_exit code = read_roll(context, &roll);

    for (size_t i = 0; code == CLI_DONE && i < roll.desks.count; i++) {
        const struct assay_id *team = &roll.desks.ids[i];

        if (context->team_option == NULL || assay_id_equal(team, &roll.team)) {
            code = visit_desk(context, &roll, team, &tour);
        }
    }
    store_teams_clear(&roll.desks);
    free(roll.grants);
    return code == CLI_DONE && tour.count == 0 ? report_no_desk(context) : code;
}

enum cli_exit cli_inbox_each(struct cli_context *context, cli_inbox_fn visit,
                             void *visit_context)
{
    return visit_desks(context, (struct tour){visit, visit_context, false, 0});
}

enum cli_exit cli_inbox_each_fallen(struct cli_context *context,
                                    cli_inbox_fn visit, void *visit_context)
{
    return visit_desks(context, (struct tour){visit, visit_context, true, 0});
}

const struct cli_inbox_member *
cli_inbox_member_of(const struct cli_inbox *inbox,
                    const struct present_inbox_item *item)
{
    const struct cli_inbox_member *found = NULL;

    for (size_t i = 0; i < inbox->member_count; i++) {
        const struct cli_inbox_member *member = &inbox->members[i];

        if (!present_inbox_is_for(inbox->desk.view, item, &member->authority)) {
            continue;
        }
        if (member->authority.role == ASSAY_ROLE_EDITOR) {
            return member;
        }
        found = found != NULL ? found : member;
    }
    return found;
}

bool cli_inbox_lists(const struct cli_inbox *inbox,
                     const struct present_inbox_item *item)
{
    return inbox->member_count == 0 || cli_inbox_member_of(inbox, item) != NULL;
}

static struct present_taker taker_of(const struct cli_inbox *inbox,
                                     const struct present_inbox_item *item)
{
    const struct cli_inbox_member *member = cli_inbox_member_of(inbox, item);
    struct present_taker taker = inbox->taker;

    if (member != nullptr) {
        taker.member = &member->authority;
        taker.key_name = inbox->needs_key ? member->key.name : nullptr;
    }
    return taker;
}

void cli_inbox_put_rows(const struct cli_inbox *inbox,
                        struct present_rows *rows, size_t limit, json_t *desk)
{
    json_t *list = fmt_doc_list(rows->doc);
    size_t of_kind[PRESENT_INBOX_KIND_COUNT] = {};
    size_t of_action[PRESENT_ACTION_COUNT] = {};
    size_t total = 0;

    for (size_t i = 0; i < inbox->all.count; i++) {
        const struct present_inbox_item *item = &inbox->all.items[i];
        const struct present_taker taker = taker_of(inbox, item);

        if (!cli_inbox_lists(inbox, item)) {
            continue;
        }
        total++;
        of_action[present_inbox_action(item)]++;
        if (of_kind[item->kind]++ < limit) {
            fmt_doc_add(rows->doc, list, present_row(rows, item, &taker));
        }
    }
    fmt_doc_put(rows->doc, desk, "actions",
                present_rows_actions(rows, of_action));
    fmt_doc_put(rows->doc, desk, "waiting", list);
    fmt_doc_put_number(rows->doc, desk, "waiting_count", total);
    fmt_doc_put_number(rows->doc, desk, "colleagues_count",
                       inbox->all.count - total);
}
