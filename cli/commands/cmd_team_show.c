/* SPDX-License-Identifier: Apache-2.0 */
#include <stdlib.h>
#include <string.h>

#include "../render/json.h"
#include "../render/team_texts.h"
#include "../report.h"
#include "../terminal/term.h"
#include "../write/team.h"
#include "present/json/team.h"
#include "store/acts/successors.h"
#include "store/teams/grants.h"
#include "store/teams/site.h"
#include "store/teams/texts.h"
#include "store/view_rules.h"
#include "system/array.h"

/* What is shown of a team besides its members. */
struct portrait {
    struct assay_id team;
    struct assay_profile profile;
    struct store_site site;
    struct assay_team_texts texts;
    const struct assay_authority *root; /* The one in force. */
    size_t rotation_count;
    const char *counts_as; /* "own", "trusted" or "other". */
};

static const char *words_of(const struct assay_authority *authority)
{
    if (!authority->is_in_force) {
        return assay_validity_phrase(authority->state);
    }
    return authority->is_ended ? "ended" : "in force";
}

/* One labelled paragraph; nothing where the text is not known. */
static void put_field(struct cli_term *term, const char *label,
                      struct assay_bytes text)
{
    if (text.data != NULL) {
        cli_put(term, CLI_DIM, label);
        cli_put(term, CLI_PLAIN, " ");
        cli_put_text(term, CLI_PLAIN, text, CLI_LINE);
        cli_end(term);
    }
}

static void put_id(struct cli_term *term, const char *label,
                   enum assay_id_type type, const uint8_t *bytes)
{
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(type, bytes, text);
    put_field(term, label, assay_bytes_of(text));
}

static void put_lists(struct cli_term *term,
                      const struct assay_profile *profile)
{
    for (size_t i = 0; i < profile->langs.count; i++) {
        cli_put(term, CLI_DIM, i == 0 ? "languages " : " ");
        cli_put_text(term, CLI_PLAIN, profile->langs.items[i], CLI_LINE);
    }
    cli_end(term);
    for (int i = 1; i <= ASSAY_RATING_COUNT; i++) {
        if (profile->words[i].data != NULL) {
            cli_putf(term, CLI_DIM,
                     "word for %s: ", assay_rating_name((enum assay_rating)i));
            cli_put_text(term, CLI_PLAIN, profile->words[i], CLI_TEXT);
            cli_end(term);
        }
    }
}

static void put_site(struct cli_term *term, const struct assay_site *site)
{
    char text[32];

    put_field(term, "site", site->name);
    if (site->has_colour) {
        (void)snprintf(text, sizeof(text), "%06x", (unsigned)site->colour);
        put_field(term, "colour", assay_bytes_of(text));
    }
    if (site->logo.len > 0) {
        (void)snprintf(text, sizeof(text), "PNG, %zu bytes", site->logo.len);
        put_field(term, "logo", assay_bytes_of(text));
    }
}

static const char *counted_words(const char *counts_as)
{
    if (strcmp(counts_as, "own") == 0) {
        return "your own team; its verdicts count here";
    }
    return strcmp(counts_as, "trusted") == 0
               ? "trusted; its verdicts count here"
               : "its verdicts do not count here";
}

static void put_portrait(struct cli_term *term, const struct portrait *portrait)
{
    const struct assay_profile *profile = &portrait->profile;

    if (profile->name.data == NULL) {
        cli_put(term, CLI_DIM, "(its name is not known here)");
    } else {
        cli_put_text(term, CLI_BOLD, profile->name, CLI_LINE);
    }
    cli_end(term);
    put_id(term, "id", ASSAY_ID_TEAM, portrait->team.hash);
    put_field(term, "page", profile->url);
    put_field(term, "contact", profile->contact);
    put_lists(term, profile);
    put_site(term, &portrait->site.look);
    if (profile->has_hold) {
        cli_put(term, CLI_PLAIN,
                profile->holds
                    ? "checks stay in the desk until they are published"
                    : "checks are public as they are written");
        cli_end(term);
    }
    if (profile->has_signoffs) {
        cli_putf(term, CLI_PLAIN, "new members' verdicts need %u sign-off%s",
                 (unsigned)profile->signoffs,
                 profile->signoffs == 1 ? "" : "s");
        cli_end(term);
    }
    cli_put(term, CLI_PLAIN, counted_words(portrait->counts_as));
    cli_end(term);
    if (portrait->rotation_count > 0) {
        cli_putf(term, CLI_PLAIN, "its root key was replaced %zu time%s",
                 portrait->rotation_count,
                 portrait->rotation_count == 1 ? "" : "s");
        cli_end(term);
    }
    if (portrait->root->has_root_fork) {
        cli_put(term, CLI_BAD,
                "Two keys claim to be this team's new root key, so someone "
                "used a copied key. Ask the team which one is right.");
        cli_end(term);
    }
    cli_gap_line(term);
}

static void put_seat(struct cli_term *term, struct store_view *view,
                     const struct store_team_grant *seat, bool is_last)
{
    const struct assay_authority *authority = seat->authority;
    bool holds = store_authority_may_sign(authority);

    cli_node_begin(term, is_last);
    if (authority->is_root) {
        cli_put(term, CLI_BOLD, "root");
    } else if (seat->name.data == NULL) {
        cli_put(term, CLI_DIM, "(name unknown here)");
    } else {
        cli_put_text(term, CLI_BOLD, seat->name, CLI_LINE);
    }
    cli_dot(term);
    cli_put(term, CLI_PLAIN, assay_role_name(authority->role));
    cli_dot(term);
    cli_put(term, holds ? CLI_GOOD : CLI_BAD, words_of(authority));
    if (holds && !store_successor_is_current(view, authority)) {
        cli_put(term, CLI_PLAIN, ", but replaced by newer terms");
    }
    if (authority->signoffs > 0) {
        cli_dot(term);
        cli_putf(term, CLI_PLAIN, "verdicts need %u sign-off%s",
                 (unsigned)authority->signoffs,
                 authority->signoffs == 1 ? "" : "s");
    }
    if (seat->log.head_count > 1) {
        cli_dot(term);
        cli_put(term, CLI_BAD, "log forked");
    }
    cli_end(term);
    put_id(term, "key", ASSAY_ID_KEY, authority->key.bytes);
    put_id(term, "grant", ASSAY_ID_RECORD, authority->grant.hash);
    cli_node_end(term);
}

/* Shows one grant while the next is looked for, to know which is the last. */
static enum assay_err show_seats(struct store_view *view,
                                 const struct assay_id *team,
                                 struct cli_term *term)
{
    struct store_team_grant seats[2];
    uint64_t after = 0;
    enum assay_err err = store_team_grants_next(view, team, &after, &seats[0]);

    for (size_t i = 0; err == ASSAY_OK; i++) {
        err = store_team_grants_next(view, team, &after, &seats[(i + 1) % 2]);
        put_seat(term, view, &seats[i % 2], err != ASSAY_OK);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum cli_exit find_standing(struct cli_context *context,
                                   struct store_view *view,
                                   struct portrait *portrait)
{
    struct store_teams own = {NULL, 0};
    struct store_teams counted = {NULL, 0};
    enum cli_exit code =
        cli_context_own_teams(context, view, &own.ids, &own.count);

    if (code == CLI_DONE) {
        code = cli_context_counted(context, view, &counted.ids, &counted.count);
    }
    portrait->counts_as =
        present_team_counts_as(view, &own, &counted, &portrait->team);
    store_teams_clear(&counted);
    store_teams_clear(&own);
    return code;
}

static enum cli_exit paint(struct cli_context *context, struct store_view *view,
                           const char *text, struct portrait *portrait)
{
    enum cli_exit code = cli_context_team(view, text, &portrait->team);
    enum assay_err err;

    if (code != CLI_DONE) {
        return code;
    }
    err = store_team_profile(view, &portrait->team, &portrait->profile);
    if (err == ASSAY_OK) {
        err = store_team_site(view, &portrait->team, &portrait->site);
    }
    if (err == ASSAY_OK) {
        err = store_team_texts(view, &portrait->team, &portrait->texts);
    }
    if (err == ASSAY_OK) {
        err = store_team_grants_root(view, &portrait->team, &portrait->root,
                                     &portrait->rotation_count);
    }
    return err == ASSAY_OK ? find_standing(context, view, portrait)
                           : cli_report_err(text, err, NULL);
}

static enum cli_exit print_json(struct store_view *view,
                                const struct portrait *portrait)
{
    struct fmt_doc doc = {false};
    json_t *document = NULL;
    enum assay_err err = present_team_json(&doc, view, &portrait->team,
                                           portrait->counts_as, &document);

    return err == ASSAY_OK ? cli_doc_print(&doc, document)
                           : cli_report_err("the team", err, NULL);
}

static enum cli_exit print_text(struct store_view *view,
                                const struct portrait *portrait)
{
    struct cli_term term;
    enum assay_err err;

    cli_term_open(&term, stdout, NULL);
    put_portrait(&term, portrait);
    err = show_seats(view, &portrait->team, &term);
    cli_team_texts_show(&term, &portrait->texts);
    cli_term_close(&term);
    return err == ASSAY_OK ? CLI_DONE : cli_report_err("the team", err, NULL);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct portrait portrait = {.root = NULL};
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = paint(context, view, cli_args_positional(args, 0), &portrait);
    }
    if (code == CLI_DONE) {
        code = context->json ? print_json(view, &portrait)
                             : print_text(view, &portrait);
    }
    store_view_end(view);
    return code;
}

const struct cli_command cli_cmd_team_show = {
    .name = "team",
    .lists_texts = true,
    .sub = "show",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Show a team's details and members.",
    .arguments = "TEAM",
    .positional_min = 1,
    .positional_max = 1,
    .details = "Former members are listed, too.",
    .example = "assay team show \"Harbor Desk\"",
    .run = run,
};
