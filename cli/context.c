/* SPDX-License-Identifier: Apache-2.0 */
#include "context.h"

#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "formats/text/characters.h"
#include "formats/text/shell.h"
#include "hints.h"
#include "interrupt.h"
#include "present/effect/effect.h"
#include "private_details.h"
#include "protocol/id_prefix.h"
#include "report.h"
#include "store/chain/item.h"
#include "store/contents.h"
#include "store/desk/ended_schedule.h"
#include "store/desk/gate.h"
#include "store/lists.h"
#include "store/mirror/start.h"
#include "store/service.h"
#include "store/teams/counted.h"
#include "store/transfer/upgrade.h"
#include "store/where.h"
#include "web/html/finding.h"
#include "workflow/bucket/fetcher.h"
#include "workflow/publish/articles.h"

/* How many of several that could be meant are listed. */
#define CANDIDATES_MAX 10

/* What others may do with a file or folder. */
#define OTHERS_BITS 077U

char *cli_context_folder(const struct cli_context *context)
{
    char *folder = NULL;
    enum assay_err err = store_where(context->ledger_option, &folder);

    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("no ledger was given, and there is no home folder. Use "
                   "--ledger DIR or set ASSAY_LEDGER.");
        return NULL;
    }
    if (err != ASSAY_OK) {
        (void)cli_report_err("the ledger's folder", err, NULL);
        return NULL;
    }
    return folder;
}

/* The name of the user who owns a folder, if that is somebody else; or NULL. */
static const char *other_owner(const char *folder)
{
    struct stat info;
    const struct passwd *owner = lstat(folder, &info) == 0 &&
                                         S_ISDIR(info.st_mode) &&
                                         info.st_uid != geteuid()
                                     ? getpwuid(info.st_uid)
                                     : NULL;

    return owner == NULL ? NULL : owner->pw_name;
}

static void report_no_ledger(const char *folder)
{
    struct stat service;

    cli_report(
        "there is no ledger at %s. Create one with: assay --ledger %s init",
        folder, fmt_shell_word(folder).text);
    if (stat(STORE_SERVICE_LEDGER, &service) == 0 && geteuid() == 0) {
        cli_note("To make this machine a server for desks instead: assay host "
                 "setup DOMAIN");
    }
}

static enum cli_exit report_open(const char *folder, enum assay_err err,
                                 const struct assay_fault *fault)
{
    const char *owner = other_owner(folder);

    if (err == ASSAY_E_NOT_FOUND) {
        report_no_ledger(folder);
    } else if (owner != NULL &&
               (err == ASSAY_E_UNSAFE || err == ASSAY_E_ACCESS)) {
        cli_report(
            "the ledger at %s must be owned by the user who runs this, "
            "but its owner is %s. Run the command as that user: %s -u %s "
            "-- assay --ledger %s ...",
            folder, owner, geteuid() == 0 ? "runuser" : "sudo",
            fmt_shell_word(owner).text, fmt_shell_word(folder).text);
    } else if (err == ASSAY_E_CORRUPT) {
        cli_report("%s: %s", folder, fault->rule);
    } else {
        (void)cli_report_err(folder, err, fault);
    }
    return CLI_ENVIRONMENT;
}

/* A ledger on read-only media stays as it is. */
static enum assay_err open_upgraded(struct cli_context *context,
                                    const char *folder, enum store_mode mode,
                                    struct assay_fault *fault_out)
{
    struct store_ledger *writable = nullptr;
    const enum assay_err err =
        store_ledger_open(folder, mode, &context->ledger, fault_out);

    if (err != ASSAY_OK || mode == STORE_WRITE ||
        !store_upgrade_lacks_notices(context->ledger)) {
        return err;
    }
    store_ledger_close(context->ledger);
    context->ledger = nullptr;
    if (store_ledger_open(folder, STORE_WRITE, &writable, nullptr) ==
        ASSAY_OK) {
        (void)!store_upgrade_notices(writable, context->now_s);
    }
    store_ledger_close(writable);
    return store_ledger_open(folder, mode, &context->ledger, fault_out);
}

enum cli_exit cli_context_open(struct cli_context *context,
                               enum store_mode mode)
{
    struct assay_fault fault = {0, NULL};
    enum cli_exit code = CLI_DONE;
    enum assay_err err;
    char *folder;

    if (context->ledger != NULL) {
        return CLI_DONE;
    }
    folder = cli_context_folder(context);
    if (folder == NULL) {
        return CLI_ENVIRONMENT;
    }
    err = open_upgraded(context, folder, mode, &fault);
    if (err != ASSAY_OK) {
        code = report_open(folder, err, &fault);
    } else if (mode == STORE_WRITE &&
               store_mirror_role(context->ledger) != STORE_NO_MIRROR) {
        cli_report("%s is a mirror, which only copies another node. Run the "
                   "command on that node.",
                   folder);
        code = CLI_REFUSED;
    } else if (mode == STORE_WRITE) {
        code = cli_context_err(context,
                               store_upgrade(context->ledger, context->now_s));
    }
    if (code == CLI_DONE) {
        bucket_fetcher_attach(context->ledger, cli_interrupt_has_come);
    } else {
        store_ledger_close(context->ledger);
        context->ledger = NULL;
    }
    free(folder);
    return code;
}

enum cli_exit cli_context_open_or_make(struct cli_context *context)
{
    struct assay_fault fault = {0, NULL};
    char *folder = cli_context_folder(context);

    if (folder == NULL) {
        return CLI_ENVIRONMENT;
    }
    const enum assay_err err = store_ledger_init(folder, &fault);
    enum cli_exit code = CLI_DONE;

    if (err == ASSAY_OK) {
        cli_note("Created a ledger in %s.", folder);
    } else if (err != ASSAY_E_EXISTS) {
        code = cli_report_err(folder, err, &fault);
    }
    free(folder);
    return code == CLI_DONE ? cli_context_open(context, STORE_WRITE) : code;
}

enum cli_exit cli_context_err(const struct cli_context *context,
                              enum assay_err err)
{
    return err == ASSAY_OK
               ? CLI_DONE
               : cli_report_err(store_ledger_dir(context->ledger), err, NULL);
}

enum cli_exit cli_context_view(struct cli_context *context, uint64_t as_of_s,
                               struct store_view **view_out)
{
    enum cli_exit code = cli_context_open(context, STORE_READ);
    enum assay_err err;

    if (code != CLI_DONE) {
        return code;
    }
    err = store_gate_view_begin(context->ledger, as_of_s, view_out);
    return cli_context_err(context, err);
}

enum cli_exit cli_context_batch(const struct cli_context *context,
                                struct store_batch **batch_out)
{
    enum assay_err err =
        store_batch_begin(context->ledger, context->now_s, batch_out);

    if (err == ASSAY_OK && context->effect.is_dry_run) {
        store_trial_mark(*batch_out);
    }
    return cli_context_err(context, err);
}

static enum cli_exit find_effect(struct cli_context *context,
                                 struct store_batch *batch)
{
    struct cli_effect *effect = &context->effect;
    const struct present_room room = {.ledger = context->ledger};
    const struct present_effect_request request = {
        .room = &room,
        .write_headline = web_finding_plain,
        .lang = effect->lang,
        .blackout = effect->blackout,
        .subject = effect->has_subject ? &effect->subject : NULL,
        .at_s = context->publishing.at_s};
    struct store_trial trial;
    enum assay_err err = store_trial_begin(batch, &trial);

    if (err == ASSAY_OK) {
        err = present_effect_of(&trial, &request, &effect->found);
    }
    store_trial_end(&trial);
    if (err != ASSAY_OK) {
        return cli_context_err(context, err);
    }
    if (effect->agreed != NULL &&
        !json_equal(json_object_get(effect->agreed, "digest"),
                    json_object_get(effect->found, "digest"))) {
        cli_report("something has changed since you were asked, so nothing was "
                   "saved. Run the command again.");
        return CLI_REFUSED;
    }
    return effect->is_dry_run ? CLI_TRIED : CLI_DONE;
}

enum cli_exit cli_context_effect(struct cli_context *context,
                                 struct store_batch *batch)
{
    struct store_view *view = store_batch_view(batch);
    struct store_view *before = NULL;
    enum assay_err err = store_view_begin(context->ledger, STORE_NOW, &before);

    if (err != ASSAY_OK) {
        return cli_context_err(context, err);
    }
    const uint64_t after_lsn = store_view_last_lsn(before);

    if (!context->effect.is_dry_run) {
        err =
            store_ended_schedule_find(before, view, &context->publishing.team);
        context->publishing.must_send |= err == ASSAY_OK;
        err = assay_allow_not_found(err);
    }
    store_view_end(before);
    if (err == ASSAY_OK) {
        err = publish_articles_guard(view, after_lsn);
    }
    if (err == ASSAY_E_AUTH) {
        cli_report("nothing was saved. " PUBLISH_ARTICLE_REFUSAL);
        return CLI_REFUSED;
    }
    if (err != ASSAY_OK) {
        return cli_context_err(context, err);
    }
    if (context->effect.is_wanted) {
        return find_effect(context, batch);
    }
    const enum cli_exit code = cli_context_err(
        context, cli_private_details_warn(context->ledger, view, after_lsn));

    return code == CLI_DONE && context->effect.names_drafts &&
                   context->publishing.released_count > 0
               ? find_effect(context, batch)
               : code;
}

enum cli_exit cli_context_batch_end(struct cli_context *context,
                                    struct store_batch *batch,
                                    enum cli_exit code)
{
    if (code == CLI_DONE) {
        code = cli_context_effect(context, batch);
    }
    if (code == CLI_DONE) {
        return cli_context_err(context, store_batch_commit(batch));
    }
    store_batch_abort(batch);
    return code;
}

static void list_candidates(struct store_view *view, const char *text,
                            const struct assay_id *ids, size_t count)
{
    cli_report(
        "\"%s\" matches %zu records. Type more characters of the one you mean:",
        text, count);
    for (size_t i = 0; i < count && i < CANDIDATES_MAX; i++) {
        char full[ASSAY_ID_TEXT_MAX];
        struct store_row row;
        uint64_t kind = 0;

        if (store_view_by_id(view, &ids[i], &row) == ASSAY_OK) {
            kind = row.record.payload.kind;
        }
        assay_id_format(assay_id_type_of_kind(kind), ids[i].hash, full);
        cli_note("  %s  (%s)", full, assay_kind_name(kind));
    }
    if (count > CANDIDATES_MAX) {
        cli_note("  and %zu more", count - CANDIDATES_MAX);
    }
}

static enum cli_exit check_kind(struct store_view *view, const char *text,
                                uint64_t kind, const struct assay_id *id)
{
    struct store_row row;
    enum assay_err err = store_view_by_id(view, id, &row);

    if (err != ASSAY_OK) {
        return cli_report_err(text, err, NULL);
    }
    if (kind != 0 && row.record.payload.kind != kind) {
        cli_report("%s is a %s, but a %s is needed here. See: assay %s", text,
                   assay_kind_name(row.record.payload.kind),
                   kind == ASSAY_KIND_FOUND ? "team" : assay_kind_name(kind),
                   cli_hint_list(kind));
        return CLI_USAGE;
    }
    return CLI_DONE;
}

/* The kind of record that has such ids; 0 where several have. */
static uint64_t kind_of(enum assay_id_type type)
{
    static const uint64_t kinds[] = {ASSAY_KIND_CLAIM, ASSAY_KIND_SOURCE,
                                     ASSAY_KIND_VERDICT, ASSAY_KIND_CAPTURE,
                                     ASSAY_KIND_FOUND};

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        if (assay_id_type_of_kind(kinds[i]) == type) {
            return kinds[i];
        }
    }
    return 0;
}

enum cli_exit cli_context_record(struct store_view *view, const char *text,
                                 uint64_t kind, struct assay_id *id_out)
{
    struct assay_id ids[CANDIDATES_MAX];
    struct assay_id_prefix prefix;
    size_t count = 0;
    enum assay_err err = assay_id_parse(assay_bytes_of(text), &prefix, NULL);

    if (err != ASSAY_OK) {
        return cli_hint_id(text, kind, err);
    }
    if (prefix.type == ASSAY_ID_KEY || prefix.type == ASSAY_ID_NODE) {
        cli_report("%s is the id of a %s, not of a record.", text,
                   assay_id_type_name(prefix.type));
        return CLI_USAGE;
    }
    err = store_view_by_prefix(view, &prefix, ids, CANDIDATES_MAX, &count);
    if (err != ASSAY_OK) {
        return cli_report_err(text, err, NULL);
    }
    if (count == 0) {
        cli_report("%s is not in this ledger. See: assay %s", text,
                   cli_hint_list(kind == 0 ? kind_of(prefix.type) : kind));
        return CLI_NO;
    }
    if (count > 1) {
        list_candidates(view, text, ids, count);
        return CLI_NO;
    }
    enum cli_exit code = check_kind(view, text, kind, &ids[0]);
    if (code == CLI_DONE) {
        *id_out = ids[0];
    }
    return code;
}

enum cli_exit cli_context_row(struct store_view *view, const char *text,
                              uint64_t kind, struct store_row *row_out)
{
    struct assay_id id;
    enum cli_exit code = cli_context_record(view, text, kind, &id);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = store_view_by_id(view, &id, row_out);
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(text, err, NULL);
}

static bool is_team_id(const char *text)
{
    return strncmp(text, "team1", 5) == 0 || strncmp(text, "TEAM1", 5) == 0;
}

enum cli_exit cli_context_team(struct store_view *view, const char *text,
                               struct assay_id *team_out)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_FOUND};
    struct store_row row;
    struct assay_id found = {{0}};
    uint64_t cursor = 0;
    size_t count = 0;
    enum assay_err err;

    if (is_team_id(text)) {
        return cli_context_record(view, text, ASSAY_KIND_FOUND, team_out);
    }
    while ((err = store_list_next(view, &query, &cursor, &row)) == ASSAY_OK) {
        if (assay_bytes_equal(
                fmt_chars_trimmed(store_team_name(view, &row.record.id)),
                assay_bytes_of(text))) {
            found = row.record.id;
            count++;
        }
    }
    if (err != ASSAY_E_NOT_FOUND) {
        return cli_report_err("the list of teams", err, NULL);
    }
    if (count != 1) {
        cli_report(
            count == 0
                ? "there is no team called \"%s\" here. See: assay team list"
                : "there are several teams called \"%s\". Use the id instead. "
                  "See: assay team list",
            text);
        return CLI_NO;
    }
    *team_out = found;
    return CLI_DONE;
}

enum cli_exit cli_context_any_team(struct store_view *view, const char *text,
                                   struct assay_id *team_out)
{
    struct assay_id_prefix prefix;

    if (assay_id_parse(assay_bytes_of(text), &prefix, NULL) == ASSAY_OK &&
        prefix.type == ASSAY_ID_TEAM && prefix.bit_count == 256) {
        memcpy(team_out->hash, prefix.bytes, sizeof(team_out->hash));
        return CLI_DONE;
    }
    return cli_context_team(view, text, team_out);
}

enum cli_exit cli_context_key(struct cli_context *context, const char *text,
                              struct store_key_info *info_out)
{
    struct assay_id_prefix prefix;
    struct store_key_info *keys = NULL;
    size_t count = 0;
    size_t matches = 0;
    enum assay_err err;

    if (assay_id_parse(assay_bytes_of(text), &prefix, NULL) != ASSAY_OK ||
        prefix.type != ASSAY_ID_KEY) {
        err = store_keyring_find(context->ledger, text, info_out);
        if (err == ASSAY_E_NOT_FOUND || err == ASSAY_E_MALFORMED) {
            cli_report(
                "there is no key called \"%s\" here. If you have a copy of it: "
                "assay key import FILE. To see the keys: assay key list",
                text);
            return CLI_NO;
        }
        return err == ASSAY_OK ? CLI_DONE
                               : cli_context_keys_err(context, text, err);
    }
    err = store_keyring_list(context->ledger, &keys, &count);
    if (err != ASSAY_OK) {
        return cli_context_keys_err(context, NULL, err);
    }
    for (size_t i = 0; i < count; i++) {
        if (assay_id_matches(&prefix, keys[i].key.bytes)) {
            *info_out = keys[i];
            matches++;
        }
    }
    free(keys);
    if (matches != 1) {
        cli_report(matches == 0
                       ? "the key %s is not in this ledger's folder. See: "
                         "assay key list"
                       : "%s matches several keys. Type more characters.",
                   text);
        return CLI_NO;
    }
    return CLI_DONE;
}

/* Names the keys that could be meant, and how to choose one. */
static void say_several(const struct store_key_info *keys, size_t count)
{
    char names[CANDIDATES_MAX * (STORE_KEY_NAME_MAX + 2) + 1] = "";
    char more[32] = "";
    size_t len = 0;

    for (size_t i = 0; i < count && i < CANDIDATES_MAX; i++) {
        len += (size_t)snprintf(names + len, sizeof(names) - len, "%s%s",
                                i == 0 ? "" : ", ", keys[i].name);
    }
    if (count > CANDIDATES_MAX) {
        (void)snprintf(more, sizeof(more), " and %zu more",
                       count - CANDIDATES_MAX);
    }
    cli_report("there are several keys: %s%s. Choose one with --as KEY.", names,
               more);
}

static enum cli_exit only_key(struct cli_context *context,
                              struct store_key_info *info_out)
{
    struct store_key_info *keys = NULL;
    size_t count = 0;
    enum cli_exit code = CLI_DONE;
    enum assay_err err = store_keyring_list(context->ledger, &keys, &count);

    if (err != ASSAY_OK) {
        return cli_context_keys_err(context, NULL, err);
    }
    if (count == 1) {
        *info_out = keys[0];
    } else if (count == 0) {
        cli_report("there is no key here. To create one: assay key new --name "
                   "NAME. If you have a copy of yours: assay key import FILE");
        code = CLI_ENVIRONMENT;
    } else {
        say_several(keys, count);
        code = CLI_USAGE;
    }
    free(keys);
    return code;
}

enum cli_exit cli_context_one_key(struct cli_context *context, const char *text,
                                  struct store_key_info *info_out)
{
    text = text == NULL ? context->as_option : text;
    return text == NULL ? only_key(context, info_out)
                        : cli_context_key(context, text, info_out);
}

enum cli_exit cli_context_keys_err(const struct cli_context *context,
                                   const char *name, enum assay_err err)
{
    const char *dir = store_ledger_dir(context->ledger);
    char path[4096];
    struct stat info;

    if (err != ASSAY_E_UNSAFE ||
        snprintf(path, sizeof(path), "%s/" STORE_PATH_KEYS, dir) >=
            (int)sizeof(path) ||
        lstat(path, &info) != 0) {
        return cli_report_err(name == NULL ? "the keys" : name, err, NULL);
    }
    if (!S_ISDIR(info.st_mode) || info.st_uid != geteuid()) {
        cli_report("%s must be a folder that you own, with permissions 700.",
                   path);
    } else if ((info.st_mode & OTHERS_BITS) != 0) {
        cli_report("other users can read the folder with the keys (its "
                   "permissions are %03o). Run: chmod 700 %s",
                   (unsigned)info.st_mode & 0777U, fmt_shell_word(path).text);
    } else if (name != NULL) {
        cli_report("the key file must be yours, and no other user may read it. "
                   "Run: chmod 600 %s/%s.key",
                   fmt_shell_word(path).text, fmt_shell_word(name).text);
    } else {
        return cli_report_err(path, err, NULL);
    }
    return CLI_ENVIRONMENT;
}

enum cli_exit cli_context_own_teams(struct cli_context *context,
                                    struct store_view *view,
                                    struct assay_id **teams_out,
                                    size_t *count_out)
{
    struct store_teams teams = {NULL, 0};
    enum assay_err err = store_own_teams(context->ledger, view, &teams);

    if (err != ASSAY_OK) {
        return cli_context_keys_err(context, NULL, err);
    }
    *teams_out = teams.ids;
    *count_out = teams.count;
    return CLI_DONE;
}

const struct assay_id *cli_context_desk(const struct cli_context *context)
{
    return context->has_desk ? &context->desk : NULL;
}

enum cli_exit cli_context_counted_for(struct cli_context *context,
                                      struct store_view *view,
                                      const struct store_teams *own,
                                      struct store_teams *counted_out)
{
    struct assay_id team = {{0}};
    enum cli_exit code = CLI_DONE;

    if (context->team_option != NULL) {
        code = cli_context_any_team(view, context->team_option, &team);
    }
    if (code == CLI_DONE) {
        code = cli_context_err(
            context, store_teams_have(own, &team)
                         ? store_counted_by_desk(view, &team, counted_out)
                         : store_counted_at_home(view, own, counted_out));
    }
    context->desk = team;
    context->has_desk =
        code == CLI_DONE &&
        (store_teams_have(own, &team) ||
         store_counted_home(view, own, &context->desk) == ASSAY_OK);
    return code;
}

enum cli_exit cli_context_counted(struct cli_context *context,
                                  struct store_view *view,
                                  struct assay_id **teams_out,
                                  size_t *count_out)
{
    struct store_teams own = {NULL, 0};
    struct store_teams counted = {NULL, 0};
    enum cli_exit code =
        cli_context_own_teams(context, view, &own.ids, &own.count);

    if (code == CLI_DONE) {
        code = cli_context_counted_for(context, view, &own, &counted);
    }
    store_teams_clear(&own);
    *teams_out = counted.ids;
    *count_out = counted.count;
    return code;
}
