/* SPDX-License-Identifier: Apache-2.0 */
#include "signer.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "../report.h"
#include "../terminal/lines.h"
#include "act.h"
#include "input.h"
#include "protocol/check.h"
#include "refusals.h"
#include "store/acts/successors.h"
#include "store/log.h"
#include "store/teams/desk_peers.h"
#include "store/teams/follows.h"
#include "store/teams/own_teams_cache.h"
#include "store/teams/profile.h"
#include "store/teams/trust.h"
#include "store/view_rules.h"
#include "workflow/import/erasure_marks.h"

/* One grant that could sign. */
struct choice {
    struct store_key_info key;
    struct assay_authority authority;
};

struct search {
    struct store_key_info *keys;
    size_t key_count;
    const struct assay_id *team; /* NULL: any. */
    const char *key_name;        /* NULL: any. */
    bool needs_root;
    bool as_editor;
    struct store_teams own;
    bool has_unasked; /* A key is a member where nobody asked for it. */
    bool is_joining;  /* A key has sent a request with assay team join. */
    bool lacks_team;  /* A trusted team's records have not arrived. */
    bool has_trusted; /* Those of another one have. */
    struct choice best;
    size_t teams;    /* Different teams that could be meant. */
    size_t people;   /* Different keys that could be. */
    char names[256]; /* Of those, as far as there is room. */
};

static void consider(struct search *search, const struct store_key_info *key,
                     const struct assay_authority *authority)
{
    bool is_same_key = assay_key_equal(&search->best.key.key, &key->key);
    bool is_same_team =
        assay_id_equal(&search->best.authority.team, &authority->team);

    if (!is_same_key) {
        size_t len = strlen(search->names);

        (void)snprintf(search->names + len, sizeof(search->names) - len, "%s%s",
                       search->people++ > 0 ? ", " : "", key->name);
    }
    search->teams += search->teams > 0 && is_same_team ? 0U : 1U;
    search->best.key = *key;
    search->best.authority = *authority;
}

/* Strangers can make a key here a member of their team: it speaks for them only
 * where that team is named. */
static bool is_meant(struct store_view *view, const struct search *search,
                     const struct assay_id *team)
{
    return search->team != NULL || store_teams_have(&search->own, team) ||
           store_trust_has(view, team);
}

/* Looks at each team for which a key may sign. */
static enum assay_err search_key(struct store_view *view,
                                 const struct store_key_info *key,
                                 struct search *search)
{
    const struct store_log_query query = {search->team, &key->key};
    const struct assay_authority *signer = NULL;
    const struct assay_authority *grant = NULL;
    uint64_t after = 0;
    enum assay_err err;

    while ((err = store_view_next_signer(view, &query, &after, &grant)) ==
           ASSAY_OK) {
        if (signer != NULL && assay_id_equal(&signer->team, &grant->team)) {
            continue;
        }
        signer = store_successor_signer(
            view, &(struct store_log_query){&grant->team, &key->key},
            search->as_editor);
        if (signer == NULL || (search->needs_root && !signer->is_root)) {
            continue;
        }
        if (is_meant(view, search, &signer->team)) {
            consider(search, key, signer);
        } else {
            search->has_unasked = true;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? store_view_err(view) : err;
}

static enum assay_err search_keys(struct store_view *view,
                                  struct search *search)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < search->key_count && err == ASSAY_OK; i++) {
        const struct store_key_info *key = &search->keys[i];

        if (search->key_name == NULL ||
            strcmp(key->name, search->key_name) == 0) {
            err = search_key(view, key, search);
        }
    }
    return err;
}

/* Revoked grants count, too. */
static bool has_any_grant(struct store_view *view, const struct search *search)
{
    struct store_log log;

    for (size_t i = 0; i < search->key_count; i++) {
        const struct store_log_query query = {search->team,
                                              &search->keys[i].key};

        if (store_log_next_of(view, &query, &(uint64_t){0}, &log) == ASSAY_OK) {
            return true;
        }
    }
    return false;
}

/* Looks for signs that the user waits to be admitted to a team. */
static void search_admission(struct store_view *view, struct search *search)
{
    struct assay_id cursor = {{0}};
    struct store_desk_peer peer;
    struct store_log log;
    uint64_t since_s = 0;

    while (store_desk_peers_next(view, &cursor, &peer) == ASSAY_OK) {
        const struct store_log_query query = {&peer.team, &peer.member};

        search->is_joining |=
            store_desk_peer_is_invited(&peer) && peer.place[0] != '\0' &&
            store_log_next_of(view, &query, &(uint64_t){0}, &log) != ASSAY_OK;
    }
    cursor = (struct assay_id){{0}};
    while (store_trust_next(view, &cursor, &since_s) == ASSAY_OK) {
        const bool is_held = store_log_find(view, &cursor, &log) == ASSAY_OK;

        search->lacks_team |= !is_held;
        search->has_trusted |= is_held;
    }
}

static bool tell_of_admission(const struct search *search)
{
    if (search->is_joining) {
        cli_report("you have asked to join a team, and can sign once you are "
                   "admitted. To go on, give the same link to: assay team join "
                   "LINK");
    } else if (search->lacks_team) {
        cli_report("the records of a team that you trust have not arrived, so "
                   "your key can't sign for it yet. Once you are admitted, "
                   "fetch them: assay sync NODE@HOST:PORT");
    } else if (search->has_trusted) {
        cli_report(
            "your key can't sign yet: this ledger has no record that "
            "admits it to a team. If a colleague is admitting you, fetch "
            "that record afterwards: assay sync. To start a team of your "
            "own: assay team found --name NAME");
    }
    return search->is_joining || search->lacks_team || search->has_trusted;
}

static enum cli_exit judge(const struct search *search, const char *team)
{
    if (search->people == 0 && search->has_unasked) {
        cli_report("your keys belong only to teams that you have neither "
                   "trusted nor signed for yet. Choose one with --team TEAM. "
                   "See: assay team list");
        return CLI_USAGE;
    }
    if (search->key_count == 0) {
        cli_report("there is no key here to sign with. To create one: assay "
                   "key new --name NAME. If you have a copy of yours: assay "
                   "key import FILE");
        return CLI_REFUSED;
    }
    if (search->people == 0 && tell_of_admission(search)) {
        return CLI_REFUSED;
    }
    if (search->people == 0 && search->key_name != NULL &&
        !search->needs_root && search->own.count > 0) {
        cli_report("the key %s can't sign for %s. To see who can: assay team "
                   "show TEAM",
                   search->key_name, team == NULL ? "a team" : team);
        return CLI_REFUSED;
    }
    if (search->people == 0) {
        cli_report(
            "no key here can %s%s%s. To create a team: assay team found --name "
            "NAME. If you belong to a team already, import your key: assay key "
            "import FILE. To replace a lost root key: assay team rotate. To "
            "see who can sign: assay team show TEAM",
            search->needs_root ? "sign with the root key" : "sign",
            team == NULL ? " for a team" : " for ", team == NULL ? "" : team);
        return CLI_REFUSED;
    }
    if (search->teams > 1) {
        cli_report("your keys can sign for several teams. Choose one with "
                   "--team TEAM. See: assay team list");
        return CLI_USAGE;
    }
    if (search->people > 1) {
        cli_report("several keys here can sign for this team: %s. Choose one "
                   "with --as KEY.",
                   search->names);
        return CLI_USAGE;
    }
    return CLI_DONE;
}

/* A key file that cannot be used may be the one that was meant. That is a
 * warning if another key can sign. */
static enum cli_exit name_unusable(struct cli_context *context,
                                   const struct search *search)
{
    static const struct assay_key none;

    for (size_t i = 0; i < search->key_count; i++) {
        const struct store_key_info *key = &search->keys[i];
        struct store_key_info info;
        enum assay_err err;

        if (!assay_key_equal(&key->key, &none)) {
            continue;
        }
        err = store_keyring_find(context->ledger, key->name, &info);
        if (err != ASSAY_OK && search->people == 0) {
            cli_report("the key file %s/keys/%s.key cannot be used: %s. %s",
                       store_ledger_dir(context->ledger), key->name,
                       assay_err_phrase(err),
                       err == ASSAY_E_UNSAFE
                           ? "It must be yours, with permissions 600."
                           : "Move it away, and bring a copy back with: assay "
                             "key import FILE");
            return CLI_ENVIRONMENT;
        }
        if (err != ASSAY_OK && search->people == 1 &&
            search->key_name == NULL && !search->needs_root &&
            context->effect.agreed == NULL) {
            cli_note("Warning: the key file %s.key cannot be used, so the key "
                     "%s signs. See: assay key list",
                     key->name, search->best.key.name);
        }
    }
    return CLI_DONE;
}

static enum cli_exit find(struct cli_context *context, const char *team,
                          const char *key, struct search *search)
{
    struct store_view *view = NULL;
    struct store_key_info named;
    struct assay_id team_id;
    enum cli_exit code = CLI_DONE;

    if (key != NULL) {
        code = cli_context_key(context, key, &named);
        search->key_name = named.name;
    }
    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE && team != NULL) {
        code = cli_context_team(view, team, &team_id);
        search->team = &team_id;
    }
    if (code == CLI_DONE) {
        enum assay_err err = store_keyring_list(context->ledger, &search->keys,
                                                &search->key_count);

        if (err == ASSAY_OK) {
            err = store_own_teams_of_keys(search->keys, search->key_count, view,
                                          &search->own);
        }
        err = err == ASSAY_OK ? search_keys(view, search) : err;
        code = err == ASSAY_OK ? CLI_DONE
                               : cli_context_keys_err(context, NULL, err);
        if (code == CLI_DONE) {
            code = name_unusable(context, search);
        }
        if (search->people == 0 && !search->needs_root &&
            !has_any_grant(view, search)) {
            search_admission(view, search);
        }
        code = code == CLI_DONE ? judge(search, team) : code;
    }
    store_view_end(view);
    store_teams_clear(&search->own);
    free(search->keys);
    search->keys = NULL;
    search->key_name = NULL;
    search->team = NULL;
    return code;
}

static enum cli_exit take(struct cli_context *context,
                          const struct choice *choice,
                          struct cli_signer *signer_out)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);
    enum assay_err err = ASSAY_OK;

    *signer_out = (struct cli_signer){
        .key = choice->key,
        .grant = choice->authority.grant,
        .team = choice->authority.team,
        .role = choice->authority.role,
        .is_root = choice->authority.is_root,
        .signoffs = choice->authority.signoffs,
    };
    if (code == CLI_DONE) {
        err = cli_signer_read_holding(view, signer_out);
    }
    store_view_end(view);
    return err == ASSAY_OK ? code : cli_report_err("the team", err, NULL);
}

static enum cli_exit choose(struct cli_context *context, const char *team,
                            const char *key, bool needs_root,
                            struct cli_signer *signer_out)
{
    struct search search = {.needs_root = needs_root,
                            .as_editor = context->signs_as_editor};
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = find(context, team, key, &search);
    }
    return code == CLI_DONE ? take(context, &search.best, signer_out) : code;
}

enum cli_exit cli_signer_choose(struct cli_context *context, bool needs_root,
                                struct cli_signer *signer_out)
{
    return choose(context, context->team_option, context->as_option, needs_root,
                  signer_out);
}

enum cli_exit cli_signer_choose_for(struct cli_context *context,
                                    const char *team, const char *key,
                                    struct cli_signer *signer_out)
{
    return choose(context, team != NULL ? team : context->team_option,
                  key != NULL ? key : context->as_option, false, signer_out);
}

enum cli_exit cli_signer_of_grant(struct cli_context *context,
                                  const struct assay_id *grant,
                                  struct cli_signer *signer_out)
{
    const struct assay_authority *authority = NULL;
    struct store_view *view = NULL;
    struct choice choice = {0};
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = cli_context_err(context,
                               store_view_authority(view, grant, &authority));
    }
    if (authority != NULL) {
        choice.authority = *authority;
        choice.key.key = authority->key;
    }
    store_view_end(view);
    return code == CLI_DONE ? take(context, &choice, signer_out) : code;
}

enum cli_exit cli_signer_key(struct cli_context *context, const char *name,
                             struct cli_signer *signer_out)
{
    struct store_key_info info;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = cli_context_one_key(context, name, &info);
    }
    if (code == CLI_DONE) {
        *signer_out = (struct cli_signer){.key = info};
    }
    return code;
}

/* A dry run needs the ids of records, which no signature is part of. */
static enum cli_exit pretend(struct cli_signer *signer)
{
    signer->secret = sodium_malloc(sizeof(*signer->secret));
    if (signer->secret == NULL) {
        return cli_report_err("memory", ASSAY_E_NOMEM, NULL);
    }
    uint8_t *bytes = signer->secret->bytes;
    randombytes_buf(bytes, ASSAY_SECRET_SIZE);
    memcpy(bytes + ASSAY_SECRET_SIZE - ASSAY_KEY_SIZE, signer->key.key.bytes,
           ASSAY_KEY_SIZE);
    return CLI_DONE;
}

enum assay_err cli_signer_read_holding(struct store_view *view,
                                       struct cli_signer *signer)
{
    struct store_holding holding = {};
    const enum assay_err err = store_team_holds(view, &signer->team, &holding);

    signer->does_team_hold = holding.all;
    signer->holds_unfinished = holding.unfinished;
    return err;
}

enum cli_exit cli_signer_publish_at_once(struct cli_signer *signer)
{
    if (signer->role != ASSAY_ROLE_EDITOR && signer->signoffs > 0) {
        return cli_refusal_report(
            &(struct store_outcome){.refusal = STORE_REFUSAL_MAY_NOT_PUBLISH},
            NULL);
    }
    signer->does_team_hold = false;
    signer->holds_unfinished = false;
    return CLI_DONE;
}

enum cli_exit cli_signer_unlock(struct cli_context *context,
                                struct cli_signer *signer)
{
    char prompt[STORE_KEY_NAME_MAX + 32];
    char *passphrase = NULL;
    size_t len = 0;
    enum assay_err err;

    if (signer->secret != NULL) {
        return CLI_DONE;
    }
    if (context->effect.is_dry_run) {
        return pretend(signer);
    }
    if (signer->key.is_encrypted) {
        (void)snprintf(prompt, sizeof(prompt), "Passphrase for the key %s",
                       signer->key.name);
        enum cli_exit code = cli_input_passphrase(prompt, CLI_PASSPHRASE_HELD,
                                                  &passphrase, &len);
        if (code != CLI_DONE) {
            return code;
        }
    }
    err = store_keyring_unlock(
        context->ledger, signer->key.name,
        (struct assay_bytes){(const uint8_t *)passphrase, len},
        &signer->secret);
    sodium_free(passphrase);
    return err == ASSAY_OK ? CLI_DONE
                           : cli_report_err(signer->key.name, err, NULL);
}

void cli_signer_clear(struct cli_signer *signer)
{
    store_secret_free(signer->secret);
    signer->secret = NULL;
}

void cli_signer_salt(uint8_t salt_out[ASSAY_SALT_SIZE])
{
    randombytes_buf(salt_out, ASSAY_SALT_SIZE);
}

enum cli_exit cli_signer_put(struct cli_context *context,
                             struct store_batch *batch,
                             const struct cli_signer *signer,
                             struct store_draft *draft, struct assay_id *id_out)
{
    /* A root's first record has no grant to look up. */
    struct store_act act = {
        .batch = batch,
        .by = {.grant = signer->grant, .role = ASSAY_ROLE_EDITOR},
        .now_s = context->now_s};

    ASSAY_CHECK(signer->secret != NULL);
    act.secret = signer->secret->bytes;
    if (!assay_kind_is_root((uint64_t)draft->kind)) {
        cli_act_begin(context, batch, signer, &act);
    }
    (void)store_act_ok(
        &act, import_marks_leave_for(batch, draft->about, draft->about_count));
    *id_out = store_act_put(&act, draft);
    return cli_act_check(context, &act, NULL);
}

enum cli_exit cli_signer_write(struct cli_context *context,
                               const struct cli_signer *signer,
                               struct store_draft *draft,
                               struct assay_id *id_out)
{
    struct store_batch *batch = NULL;
    struct assay_id id = {{0}};
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code == CLI_DONE) {
        code = cli_signer_put(context, batch, signer, draft, &id);
    }
    code = cli_context_batch_end(context, batch, code);
    if (code != CLI_DONE) {
        return code;
    }
    cli_print_id(assay_id_type_of_kind((uint64_t)draft->kind), id.hash);
    if (id_out != NULL) {
        *id_out = id;
    }
    /* The record is there, whoever reads of it: main() says what became of the
     * output. */
    (void)fflush(stdout);
    return CLI_DONE;
}
