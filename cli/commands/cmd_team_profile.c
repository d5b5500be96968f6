/* SPDX-License-Identifier: Apache-2.0 */
#include <string.h>

#include "../report.h"
#include "../write/profile.h"
#include "../write/site.h"
#include "../write/team_act.h"
#include "../write/team_texts.h"

/* Reads one --word RATING=WORD. */
static bool take_word(const char *text, struct assay_profile *profile)
{
    const char *sign = strchr(text, '=');
    enum assay_rating rating = 0;

    if (sign != NULL) {
        rating = assay_rating_by_name(
            (struct assay_bytes){(const uint8_t *)text, (size_t)(sign - text)});
    }
    if (rating == 0) {
        cli_report("--word must be a rating and your word for it, as in --word "
                   "mostly-false=\"Pants on fire\", not: %s",
                   text);
        return false;
    }
    if (sign[1] == '\0') {
        profile->unset |= (uint32_t)ASSAY_UNSET_CONTACT << rating;
    } else {
        profile->words[rating] = assay_bytes_of(sign + 1);
    }
    return true;
}

static bool take_words(const struct cli_args *args,
                       struct assay_profile *profile)
{
    size_t count = cli_args_count(args, "word");

    for (size_t i = 0; i < count; i++) {
        if (!take_word(cli_args_value_at(args, "word", i), profile)) {
            return false;
        }
    }
    return true;
}

static bool is_change(const struct cli_args *args)
{
    static const char *const fields[] = {"name", "url",  "contact",  "lang",
                                         "word", "hold", "signoffs", "unset"};
    bool is_given = cli_site_is_given(args) || cli_team_texts_are_given(args);

    for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
        is_given |= cli_args_has(args, fields[i]);
    }
    if (!is_given) {
        cli_report(
            "nothing to change. Use --name, --url, --contact, --lang, "
            "--word, --hold, --signoffs, --about, --method, --corrections, "
            "--site-name, --colour or --logo.");
    }
    return is_given;
}

static void plan(void *request, struct store_act *act,
                 const struct store_nodes_seen *seen)
{
    store_act_change_profile(act, seen, request);
}

/* The site borrows from the builder, and not from the ledger. */
static enum cli_exit read_site(const struct cli_team_act *act,
                               struct cli_builder *builder,
                               struct assay_profile *details)
{
    struct assay_profile said = {};
    enum cli_exit code =
        cli_site_draft(act->context, act->args, &act->signer.team, builder);

    if (code == CLI_DONE) {
        code = cli_context_err(
            act->context, assay_profile_read(builder->store.body, &said, NULL));
    }
    details->has_site = true;
    details->site = said.site;
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct store_profile_change change = {};
    struct cli_team_act act = {
        .context = context, .args = args, .plan = plan, .request = &change};
    struct cli_builder site;
    enum cli_exit code = CLI_USAGE;

    if (is_change(args) && take_words(args, &change.details)) {
        code = cli_signer_choose(context, true, &act.signer);
    }
    if (code == CLI_DONE) {
        code = cli_profile_options(args, &change.details);
    }
    if (code == CLI_DONE) {
        code = cli_team_texts_read(args, &change.texts);
    }
    if (code == CLI_DONE && cli_site_is_given(args)) {
        code = read_site(&act, &site, &change.details);
    }
    if (code == CLI_DONE) {
        code = cli_team_act_run(&act);
    }
    cli_signer_clear(&act.signer);
    return code;
}

static const struct cli_option options[] = {
    {"name", "NAME", "the team's new name", false, false},
    {"url", "URL", "the team's web page", false, false},
    {"contact", "TEXT", "how to reach the team", false, false},
    {"lang", "LANG", "a language the team works in (repeatable)", false, true},
    {"word", "RATING=WORD", "your own word for a rating (repeatable)", false,
     true},
    {"hold", "yes|no",
     "yes: even verdicts wait to be published; no: nothing waits (default: "
     "claims, sources and saved pages wait)",
     false, false},
    {"signoffs", "K",
     "sign-offs that the verdicts of checkers and new members need", false,
     false},
    {"about", "TEXT", "who you are and who pays you (- reads standard input)",
     false, false},
    {"method", "TEXT", "how you choose and check claims", false, false},
    {"corrections", "TEXT", "your corrections policy", false, false},
    {"site-name", "NAME", "the name at the top of your reading room", false,
     false},
    {"colour", "RRGGBB", "the room's colour, such as 1f4e79", false, false},
    {"logo", "FILE", "the room's logo: a PNG file of at most 24 KiB", false,
     false},
    {"unset", "OPTION",
     "remove the url, contact, site-name, colour or logo (repeatable)", false,
     true},
    CLI_UNREACHED_OPTION,
    CLI_YES_OPTION,
    {0},
};

const struct cli_command cli_cmd_team_profile = {
    .name = "team",
    .sub = "profile",
    .team = CLI_TEAM_HEEDED,
    .summary = "Change your team's name, contact or other details.",
    .arguments = "",
    .options = options,
    .details = "Details that you leave out stay as they are, and an empty "
               "WORD is removed. The team's root "
               "key must sign. --signoffs gives the desk's checkers new terms, "
               "as \"assay team member\" does, and applies to members who are "
               "added later. Editors keep their terms, and the root key "
               "never needs a sign-off. --about, --method and --corrections "
               "are shown on the team's page. Each is CommonMark of at most "
               "16,384 bytes, and an empty one removes the text. To give a "
               "file, write: --method - < method.md",
    .example = "assay team profile --url https://harbor.example/ --signoffs 1",
    .run = run,
};
