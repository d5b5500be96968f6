/* SPDX-License-Identifier: Apache-2.0 */
#include "../choices.h"
#include "../report.h"
#include "../write/publication.h"
#include "../write/statement.h"
#include "web/words.h"

#include "protocol/kinds/verdict.h"
#include "store/chain/chain.h"

static const struct cli_option options[] = {
    {"rating", "RATING", "the rating, such as misleading (see above)", true,
     false},
    {"rationale", "TEXT",
     "the reasons (- reads standard input; without it, an editor opens)", false,
     false},
    {"label", "TEXT", "your team's own word for the rating", false, false},
    {"publish", NULL, "if no sign-off is needed: publish at once", false,
     false},
    {"at", "TIME", "if no sign-off is needed: publish at this time", false,
     false},
    {"cite", "SOURCE", "a source for the verdict (repeatable)", false, true},
    {"supersedes", "VERDICT",
     "an earlier verdict of your team that this one replaces", false, true},
    {"correction", "TEXT", "with --supersedes: what your team got wrong", false,
     false},
    {"update", "TEXT", "with --supersedes: which facts are new", false, false},
    {"review-url", "URL", "the web address of the published article", false,
     false},
    {"lang", "TAG", "the language of the rationale", false, false},
    {NULL, NULL, NULL, false, false}};

static enum cli_exit read_options(const struct cli_args *args,
                                  struct assay_verdict *verdict)
{
    const char *rating = cli_args_value(args, "rating");
    char ratings[CLI_RATINGS_MAX];

    verdict->rating = assay_rating_by_name(assay_bytes_of(rating));
    if (verdict->rating == 0) {
        cli_report("--rating must be %s, not %s.", cli_choices_ratings(ratings),
                   rating);
        return CLI_USAGE;
    }
    enum cli_exit exit_code = cli_draft_option(args, "review-url", CLI_TEXT_URL,
                                               &verdict->review_url);
    if (exit_code == CLI_DONE) {
        exit_code =
            cli_draft_option(args, "lang", CLI_TEXT_LANG, &verdict->lang);
    }
    return exit_code;
}

/* A verdict takes back only verdicts of its own team on the same claim: others
 * would be passed over by everyone who reads them. */
static enum cli_exit check_superseded(struct store_view *view,
                                      const struct assay_id *claim,
                                      const struct assay_id *team,
                                      const struct assay_id *superseded)
{
    struct store_row row;
    const struct assay_authority *by = NULL;
    enum cli_exit exit_code = cli_draft_target(view, superseded, &row, &by);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    const struct assay_id *on = assay_record_about(&row.record, ASSAY_REL_ON);
    if (on == NULL || !assay_id_equal(on, claim)) {
        cli_report("--supersedes: that verdict is about another claim.");
        return CLI_REFUSED;
    }
    if (!assay_id_equal(&by->team, team)) {
        cli_report("--supersedes: that verdict belongs to another team. To "
                   "object to it, use assay challenge.");
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

static enum cli_exit read_about(struct store_view *view,
                                const struct cli_args *args,
                                const struct assay_id *team,
                                struct cli_draft *draft, struct assay_id *claim)
{
    enum cli_exit exit_code = cli_context_record(
        view, cli_args_positional(args, 0), ASSAY_KIND_CLAIM, claim);

    if (exit_code == CLI_DONE) {
        exit_code =
            cli_draft_about_options(draft, view, args, "supersedes",
                                    ASSAY_KIND_VERDICT, ASSAY_REL_SUPERSEDES);
    }
    for (size_t index = 0;
         exit_code == CLI_DONE && index < draft->store.about_count; index++) {
        exit_code =
            check_superseded(view, claim, team, &draft->store.about[index].id);
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_draft_about(draft, ASSAY_REL_ON, claim);
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_draft_about_options(draft, view, args, "cite",
                                            ASSAY_KIND_SOURCE, ASSAY_REL_CITES);
    }
    return exit_code;
}

static bool supersedes(const struct store_draft *draft,
                       const struct assay_id *verdict)
{
    bool is_there = false;

    for (size_t i = 0; i < draft->about_count && !is_there; i++) {
        is_there = draft->about[i].relation == ASSAY_REL_SUPERSEDES &&
                   assay_id_equal(&draft->about[i].id, verdict);
    }
    return is_there;
}

/* Says which verdict of the team will count beside this one: that may be
 * meant, and more often an option was forgotten. */
static enum cli_exit tell_others(const struct cli_statement *statement,
                                 const struct assay_id *claim)
{
    const struct assay_id *team = &statement->signer.team;
    const struct store_chain_options chain_options = {.own_teams = team,
                                                      .own_team_count = 1};
    struct store_chain *chain = NULL;
    char text[ASSAY_ID_TEXT_MAX];
    enum assay_err err =
        store_chain_walk(statement->view, NULL, claim, &chain_options, &chain);

    if (err != ASSAY_OK) {
        return cli_report_err("reading the claim's verdicts", err, NULL);
    }
    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_item *item = &chain->verdicts[i].item;

        if (chain->verdicts[i].is_current &&
            assay_id_equal(&item->validity.authority->team, team) &&
            !supersedes(&statement->draft.store, &item->id)) {
            web_item_id(item, 0, text);
            cli_note("Your team has another current verdict on this claim: %s. "
                     "If the new one replaces it, use --supersedes; otherwise "
                     "withdraw it with assay retract.",
                     text);
        }
    }
    store_chain_free(chain);
    return CLI_DONE;
}

/* Why the verdict replaces another, if it does. */
static enum cli_exit read_change(const struct cli_args *args,
                                 struct assay_change *change)
{
    const bool is_error = cli_args_has(args, "correction");
    const bool is_update = cli_args_has(args, "update");
    const bool replaces = cli_args_has(args, "supersedes");
    const char *option = is_error ? "correction" : "update";

    if (!is_error && !is_update) {
        if (replaces) {
            cli_note("Readers are not told why the verdict changed. Next time, "
                     "add --correction TEXT for your own error, or --update "
                     "TEXT for new facts.");
        }
        return CLI_DONE;
    }
    if (is_error && is_update) {
        cli_report("use either --correction, for your own error, or --update, "
                   "for new facts.");
        return CLI_USAGE;
    }
    if (!replaces) {
        cli_report("--%s needs the verdict that you replace. Add --supersedes "
                   "VERDICT.",
                   option);
        return CLI_USAGE;
    }
    change->cause = is_error ? ASSAY_CAUSE_ERROR : ASSAY_CAUSE_NEW_FACTS;
    return cli_draft_option(args, option, CLI_TEXT_LONG, &change->what);
}

static enum cli_exit aim(struct cli_statement *statement)
{
    struct assay_verdict *verdict = statement->said;
    struct assay_id claim;
    enum cli_exit exit_code =
        read_about(statement->view, statement->args, &statement->signer.team,
                   &statement->draft, &claim);

    if (exit_code == CLI_DONE) {
        exit_code = read_change(statement->args, &verdict->change);
    }
    if (exit_code == CLI_DONE) {
        exit_code = tell_others(statement, &claim);
    }
    return exit_code == CLI_DONE
               ? cli_draft_option(statement->args, "label", CLI_TEXT_NAME,
                                  &verdict->label)
               : exit_code;
}

static void write_body(struct cli_statement *statement, const char *text)
{
    struct assay_verdict *verdict = statement->said;

    verdict->rationale = assay_bytes_of(text);
    assay_verdict_write(verdict, statement->draft.salt,
                        &statement->draft.writer);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .kind = ASSAY_KIND_VERDICT,
        .option = "rationale",
        .hint = "Give your reasons, so that a reader can follow them from the "
                "sources.",
        .aim = aim,
        .write = write_body};
    struct assay_verdict verdict;
    enum cli_exit exit_code;

    memset(&verdict, 0, sizeof(verdict));
    context->publishing.is_asked = cli_args_has(args, "publish");
    exit_code = read_options(args, &verdict);
    if (exit_code == CLI_DONE) {
        exit_code = cli_publication_options(context, args);
    }
    return exit_code == CLI_DONE
               ? cli_statement_make(context, args, &form, &verdict)
               : exit_code;
}

const struct cli_command cli_cmd_verdict_add = {
    .name = "verdict",
    .sub = "add",
    .summary = "Give your team's verdict on a claim.",
    .arguments = "CLAIM",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "Ratings: true, mostly-true, mixed, misleading, mostly-false, "
               "false, unproven, satire, outdated.\n\nTo correct or update a "
               "verdict, add a new one with --supersedes, and say what changed "
               "with --correction or --update.",
    .example = "assay verdict add claim1qqqqqqqq --rating misleading "
               "--rationale \"The figure is for pilots.\" --cite "
               "source1qqqqqqqq",
    .run = run};
