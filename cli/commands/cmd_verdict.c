/* SPDX-License-Identifier: Apache-2.0 */
#include "../query/resolve.h"
#include "../report.h"
#include "../write/own_sources.h"
#include "../write/same_verdict.h"
#include "../write/sign_publication.h"
#include "../write/statement.h"

#include "formats/text/display.h"
#include "protocol/date.h"
#include "protocol/kinds/ratings.h"
#include "protocol/kinds/verdict.h"
#include "store/chain/basis.h"
#include "store/fact_check/wordings.h"
#include "store/view_rules.h"
#include "web/item_id.h"

/* Somewhere on earth it is tomorrow already. */
#define AHEAD_MAX_S 86400

/* A team's verdicts on one claim that are looked at. */
#define VERDICTS_MAX 1000

struct said {
    struct assay_verdict verdict;
    struct assay_id claim;
    size_t replaced_count; /* Earlier verdicts that the signer did not name, */
    struct assay_id replaced; /* and the first of them. */
    /* Of those, the ones that no other has replaced, and one of them. */
    size_t latest_count;
    struct assay_id latest;
    bool
        needs_rating; /* One is on this very wording, or that is not current. */
    /* A correction keeps the word of its verdict, if the rating stays. */
    enum assay_rating kept_rating;
    char kept_word[ASSAY_NAME_MAX + 1];
    /* With --correction, it then keeps a stated date and address, too. */
    char kept_date[FMT_TIME_MAX];
    char kept_url[ASSAY_URL_MAX + 1];
};

static const struct cli_option options[] = {
    {"rating", "RATING", "the rating, such as misleading (see above)", false,
     false},
    {"rationale", "TEXT",
     "the reasons (- reads standard input; without it, an editor opens)", false,
     false},
    {"markdown", NULL, "the reasons are CommonMark, not plain text", false,
     false},
    {"headline", "TITLE", "a headline for the reasons", false, false},
    {"label", "TEXT", "your team's own word for the rating", false, false},
    {"publish", NULL, "if no sign-off is needed: publish at once", false,
     false},
    {"at", "TIME", "if no sign-off is needed: publish at this time", false,
     false},
    {"cite", "SOURCE", "a source for the verdict (repeatable)", false, true},
    {"cite-all", NULL, "cite all of your team's sources on the claim", false,
     false},
    {"rests-on", "VERDICT", "another team's verdict that yours relies on",
     false, false},
    {"supersedes", "VERDICT", "replace only this earlier verdict of your team",
     false, true},
    {"beside", NULL, "keep your team's earlier verdicts on the claim", false,
     false},
    {"correction", "TEXT", "what the earlier verdict got wrong", false, false},
    {"update", "TEXT", "which facts are new since the earlier verdict", false,
     false},
    {"published", "DATE", "when the check first appeared, if not today", false,
     false},
    {"review-url", "URL", "the web address of the published article", false,
     false},
    {"lang", "TAG", "the language of the rationale", false, false},
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

static enum cli_exit read_options(const struct cli_args *args,
                                  uint64_t public_s,
                                  struct assay_verdict *verdict)
{
    const char *rating = cli_args_value(args, "rating");

    verdict->rating = assay_rating_by_name(assay_bytes_of(rating));
    if (verdict->rating == 0) {
        cli_report("--rating must be %s, not %s.", ASSAY_RATING_NAMES, rating);
        return CLI_USAGE;
    }
    if (cli_args_has(args, "beside") && cli_args_has(args, "supersedes")) {
        cli_report("use either --beside or --supersedes.");
        return CLI_USAGE;
    }
    verdict->is_commonmark = cli_args_has(args, "markdown");
    enum cli_exit exit_code = cli_builder_option(
        args, "review-url", FMT_TEXT_URL, &verdict->review_url);
    if (exit_code == CLI_DONE) {
        exit_code = cli_builder_option(args, "headline", FMT_TEXT_TITLE,
                                       &verdict->headline);
    }
    if (exit_code == CLI_DONE) {
        exit_code =
            cli_builder_option(args, "lang", FMT_TEXT_LANG, &verdict->lang);
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_builder_option(args, "published", FMT_TEXT_DATE,
                                       &verdict->published);
    }
    if (exit_code == CLI_DONE && verdict->published.data != NULL &&
        assay_date_seconds(verdict->published) > public_s + AHEAD_MAX_S) {
        cli_report(
            "--published %s is in the future. To publish later, use --at.",
            cli_args_value(args, "published"));
        return CLI_USAGE;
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
    enum cli_exit exit_code = cli_builder_target(view, superseded, &row, &by);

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

static enum cli_exit read_about(struct cli_statement *statement,
                                struct assay_id *claim)
{
    struct store_view *view = statement->view;
    const struct cli_args *args = statement->args;
    const struct assay_id *team = &statement->signer.team;
    struct cli_builder *builder = &statement->builder;
    enum cli_exit exit_code = cli_resolve_certain(
        statement->context, view, team, cli_args_positional(args, 0), claim);

    if (exit_code == CLI_DONE) {
        exit_code =
            cli_builder_about_options(builder, view, args, "supersedes",
                                      ASSAY_KIND_VERDICT, ASSAY_REL_SUPERSEDES);
    }
    for (size_t index = 0;
         exit_code == CLI_DONE && index < builder->store.about_count; index++) {
        exit_code = check_superseded(view, claim, team,
                                     &builder->store.about[index].id);
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_builder_about(builder, ASSAY_REL_ON, claim);
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_builder_about_options(
            builder, view, args, "cite", ASSAY_KIND_SOURCE, ASSAY_REL_CITES);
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

/* Leaves other teams' verdicts out of a chain, so that a page has all of ours.
 */
static bool picks_ours(void *context, const struct store_row *row)
{
    const struct cli_statement *statement = context;
    const struct assay_authority *by = NULL;

    if (row->record.payload.kind != ASSAY_KIND_VERDICT) {
        return row->record.payload.kind != ASSAY_KIND_SOURCE;
    }
    return store_view_authority(statement->view, &row->record.payload.auth,
                                &by) == ASSAY_OK &&
           by != NULL && assay_id_equal(&by->team, &statement->signer.team);
}

static void keep_text(char *kept, size_t size, struct assay_bytes text)
{
    (void)snprintf(kept, size, "%.*s", (int)text.len,
                   text.len > 0 ? (const char *)text.data : "");
}

static void keep_details(struct said *said,
                         const struct store_chain_verdict *earlier)
{
    said->kept_rating = earlier->item.rating;
    keep_text(said->kept_word, sizeof(said->kept_word), earlier->item.word);
    keep_text(said->kept_date, sizeof(said->kept_date),
              earlier->verdict.published);
    keep_text(said->kept_url, sizeof(said->kept_url),
              earlier->verdict.review_url);
}

/* Replaces an earlier verdict of the team, or says that it stays. */
static enum cli_exit take_earlier(struct cli_statement *statement,
                                  const struct store_chain_verdict *earlier,
                                  bool is_same_claim)
{
    const struct store_item *item = &earlier->item;
    struct said *said = statement->said;
    char text[ASSAY_ID_TEXT_MAX];

    if (is_same_claim && earlier->is_current &&
        earlier->part != ASSAY_PART_NONE) {
        keep_details(said, earlier);
    }
    if (item->validity.state != ASSAY_STANDS || item->is_retracted ||
        earlier->is_superseded ||
        (earlier->is_current && earlier->part == ASSAY_PART_NONE &&
         !is_same_claim) ||
        supersedes(&statement->builder.store, &item->id)) {
        return CLI_DONE;
    }
    if (is_same_claim && !cli_args_has(statement->args, "supersedes")) {
        if (said->replaced_count++ == 0) {
            said->replaced = item->id;
        }
        if (!earlier->is_current || earlier->part != ASSAY_PART_NONE) {
            said->latest = item->id;
            said->latest_count++;
            said->needs_rating |= assay_record_names(
                &item->row->record, ASSAY_REL_ON, &said->claim);
        }
        return cli_builder_about(&statement->builder, ASSAY_REL_SUPERSEDES,
                                 &item->id);
    }
    if (earlier->is_current) {
        web_item_id(item, 0, text);
        cli_note("Your team has another current verdict on %s claim. To "
                 "withdraw it: assay retract %s",
                 is_same_claim ? "this" : "a joined", text);
    }
    return CLI_DONE;
}

/* Whether the team has put its own claim in the place of another team's. */
static bool takes_over(const struct store_chain *ours,
                       const struct store_chain *theirs,
                       const struct assay_id *team)
{
    for (size_t i = 0; i < ours->link_count; i++) {
        const struct store_chain_link *link = &ours->links[i];

        if (link->relation != ASSAY_REL_REPLACES || !link->is_outward ||
            !store_item_is_live(&link->item) ||
            !assay_id_equal(&link->item.validity.authority->team, team)) {
            continue;
        }
        for (size_t n = 0; n < ours->joined_count; n++) {
            if (assay_id_equal(&ours->joined[n].item.id, &link->other.id) &&
                ours->joined[n].current == theirs->current) {
                return true;
            }
        }
    }
    return false;
}

static enum cli_exit take_all_earlier(struct cli_statement *statement,
                                      const struct assay_id *claim)
{
    const struct store_chain_options asked = {
        .page_max = VERDICTS_MAX,
        .own_teams = &statement->signer.team,
        .own_team_count = 1,
        .filter = {picks_ours, statement}};
    struct store_chain *first = NULL;
    enum cli_exit code = CLI_DONE;
    char text[ASSAY_ID_TEXT_MAX];
    enum assay_err err =
        store_chain_walk(statement->view, NULL, claim, &asked, &first);

    if (err != ASSAY_OK) {
        return cli_report_err("reading the claim's verdicts", err, NULL);
    }
    if (first->is_replaced) {
        struct said *said = statement->said;

        said->needs_rating = true;
        fmt_id_short(ASSAY_ID_CLAIM, first->current->item.id.hash, 0, text);
        cli_note("This claim has a corrected wording. See: assay chain %s",
                 text);
    }
    for (size_t at = 0; at <= first->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(first, at);
        const bool is_same_claim =
            store_wordings_have(first, chain) ||
            takes_over(first, chain, &statement->signer.team);

        for (size_t i = 0; code == CLI_DONE && i < chain->verdict_count; i++) {
            code = take_earlier(statement, &chain->verdicts[i], is_same_claim);
        }
    }
    store_chain_free(first);
    return code;
}

/* Why a verdict can't be the basis of ours; NULL if it can. */
static enum assay_err find_obstacle(const struct cli_statement *statement,
                                    const struct assay_id *basis,
                                    const char **why_out)
{
    enum store_basis_obstacle obstacle = STORE_BASIS_FITS;
    static const char *const reasons[] = {
        [STORE_BASIS_IS_OWN] =
            "is your own team's. Name another team's verdict",
        [STORE_BASIS_HAS_CHANGED] =
            "was replaced or withdrawn. Name a current verdict",
        [STORE_BASIS_IS_TAKEN_DOWN] =
            "was taken down. Leave out --rests-on, and give your own reasons"};
    const enum assay_err err = store_basis_check(
        statement->view, basis, &statement->signer.team, &obstacle);

    *why_out = reasons[obstacle];
    return err;
}

static enum cli_exit read_basis(struct cli_statement *statement)
{
    const char *why = NULL;
    struct assay_id basis;
    enum cli_exit code = cli_context_record(
        statement->view, cli_args_value(statement->args, "rests-on"),
        ASSAY_KIND_VERDICT, &basis);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = find_obstacle(statement, &basis, &why);
    if (err != ASSAY_OK) {
        return cli_report_err("--rests-on", err, NULL);
    }
    if (why != NULL) {
        cli_report("--rests-on: that verdict %s.", why);
        return CLI_REFUSED;
    }
    return cli_builder_about(&statement->builder, ASSAY_REL_RESTS_ON, &basis);
}

/* Why the verdict replaces another, if it does. */
static enum cli_exit read_change(const struct cli_args *args, struct said *said)
{
    struct assay_change *change = &said->verdict.change;
    const bool is_error = cli_args_has(args, "correction");
    const bool is_update = cli_args_has(args, "update");
    const bool replaces =
        said->replaced_count > 0 || cli_args_has(args, "supersedes");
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
        cli_report("--%s needs an earlier verdict to replace, and this verdict "
                   "replaces none. Leave out --%s.",
                   option, cli_args_has(args, "beside") ? "beside" : option);
        return CLI_USAGE;
    }
    change->cause = is_error ? ASSAY_CAUSE_ERROR : ASSAY_CAUSE_NEW_FACTS;
    return cli_builder_option(args, option, FMT_TEXT_LONG, &change->what);
}

static enum cli_exit aim(struct cli_statement *statement)
{
    struct said *said = statement->said;
    struct assay_verdict *verdict = &said->verdict;
    enum cli_exit exit_code = read_about(statement, &said->claim);

    if (exit_code == CLI_DONE) {
        exit_code = cli_own_sources_cite(statement, &said->claim);
    }
    if (exit_code == CLI_DONE && cli_args_has(statement->args, "rests-on")) {
        exit_code = read_basis(statement);
    }
    if (exit_code == CLI_DONE && !cli_args_has(statement->args, "beside")) {
        exit_code = take_all_earlier(statement, &said->claim);
    }
    if (exit_code == CLI_DONE) {
        exit_code = read_change(statement->args, said);
    }
    return exit_code == CLI_DONE
               ? cli_builder_option(statement->args, "label", FMT_TEXT_NAME,
                                    &verdict->label)
               : exit_code;
}

static void fill_in(struct assay_bytes *field, const char *kept)
{
    if (field->len == 0 && kept[0] != '\0') {
        *field = assay_bytes_of(kept);
    }
}

static void write_body(struct cli_statement *statement, const char *text)
{
    struct said *said = statement->said;
    struct assay_verdict *verdict = &said->verdict;

    if (verdict->rating == said->kept_rating) {
        fill_in(&verdict->label, said->kept_word);
        if (verdict->change.cause == ASSAY_CAUSE_ERROR) {
            fill_in(&verdict->published, said->kept_date);
            fill_in(&verdict->review_url, said->kept_url);
        }
    }
    verdict->label =
        cli_signer_label(&statement->signer, verdict->rating, verdict->label);
    verdict->rationale = assay_bytes_of(text);
    assay_verdict_write(verdict, statement->builder.salt,
                        &statement->builder.writer);
}

static enum cli_exit ask_for_rating(void)
{
    cli_report("--rating RATING is required. See: assay help verdict add");
    return CLI_USAGE;
}

/* The same verdict takes no option that would make it another. */
static enum cli_exit check_same_options(const struct cli_args *args)
{
    for (const struct cli_option *at = options; at->name != NULL; at++) {
        if (at->value != NULL && strcmp(at->name, "at") != 0 &&
            cli_args_has(args, at->name)) {
            return ask_for_rating();
        }
    }
    return cli_args_has(args, "beside") || cli_args_has(args, "markdown") ||
                   cli_args_has(args, "cite-all")
               ? ask_for_rating()
               : CLI_DONE;
}

static enum cli_exit aim_same(struct cli_statement *statement)
{
    struct said *said = statement->said;
    enum cli_exit code = read_about(statement, &said->claim);

    if (code == CLI_DONE) {
        code = take_all_earlier(statement, &said->claim);
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (said->latest_count == 0 || said->needs_rating) {
        return ask_for_rating();
    }
    if (said->latest_count > 1) {
        cli_report(
            "your team has several verdicts or drafts on earlier wordings. "
            "Give the verdict that should apply now, with --rating.");
        return CLI_USAGE;
    }
    return cli_same_verdict_copy(statement, &said->latest);
}

static enum cli_exit save_same(struct cli_statement *statement)
{
    return cli_signer_write(statement->context, &statement->signer,
                            &statement->builder.store, NULL);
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
    static const struct cli_statement_form same_form = {
        .kind = ASSAY_KIND_VERDICT, .aim = aim_same, .save = save_same};
    const bool is_same = !cli_args_has(args, "rating");
    struct cli_publishing *publishing = &context->publishing;
    struct said said = {0};
    char text[ASSAY_ID_TEXT_MAX];

    publishing->is_asked = cli_args_has(args, "publish");
    enum cli_exit exit_code = cli_publication_options(context, args);
    if (exit_code == CLI_DONE && is_same) {
        exit_code = check_same_options(args);
    } else if (exit_code == CLI_DONE) {
        exit_code = read_options(
            args, publishing->at_s != 0 ? publishing->at_s : context->now_s,
            &said.verdict);
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_statement_make(context, args,
                                       is_same ? &same_form : &form, &said);
    }
    if (exit_code == CLI_DONE && said.replaced_count > 0) {
        fmt_id_short(ASSAY_ID_VERDICT, said.replaced.hash, 0, text);
        cli_note("This verdict replaces your team's %s%s.", text,
                 said.replaced_count > 1 ? " and its other earlier ones" : "");
    }
    return exit_code;
}

const struct cli_command cli_cmd_verdict_add = {
    .name = "verdict",
    .sub = "add",
    .team = CLI_TEAM_HEEDED,
    .summary = "Give your team's verdict on a claim.",
    .arguments = "CLAIM",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = CLI_RESOLVE_CERTAIN_HELP
    "\n\nRatings: " ASSAY_RATING_NAMES ".\n\nA new verdict replaces "
    "your team's earlier verdicts and drafts on the claim, unless "
    "you add --beside. Say what changed with --correction or "
    "--update.\n\nAfter assay claim correct, leave out --rating and "
    "the reasons to sign the same verdict for the new wording, with "
    "its sources, address and date. Otherwise --rating is "
    "required.\n\nIf you rely on another team's check, name it with "
    "--rests-on. The two then count as one check, and you are told "
    "if that team changes its verdict.",
    .example = "assay verdict add claim1qqqqqqqq --rating misleading "
               "--rationale \"The sample is too small.\" --cite "
               "source1qqqqqqqq",
    .run = run};
