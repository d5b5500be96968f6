/* SPDX-License-Identifier: Apache-2.0 */
/* assay edit: changes a check's claim, source and verdict in one step. */
#include "../query/resolve.h"
#include "../report.h"
#include "../write/choices.h"
#include "../write/edit_request.h"
#include "../write/hints.h"
#include "../write/sign_again.h"
#include "../write/verdict_options.h"
#include "formats/text/display.h"
#include "search/similar/changed_sense.h"
#include "store/acts/sources.h"
#include "store/chain/withheld.h"
#include "store/chain/wordings.h"
#include "store/desk/schedule.h"
#include "workflow/blackout/known.h"

#include <string.h>

static const struct cli_option options[] = {
    {"minor", NULL, "the edit is in the history, but is no correction", false,
     false},
    {"update", "TEXT", "the edit is an update: which facts are new", false,
     false},
    {"correction", "TEXT", "the edit is a correction: what was wrong", false,
     false},
    {"text", "TEXT", "the claim's wording", false, false},
    {"speaker", "NAME", "who said it", false, false},
    {"said", "DATE", "when it was said", false, false},
    {"topic", "WORD", "a topic in place of all old ones (repeatable)", false,
     true},
    {"rating", "RATING", "the rating, such as misleading", false, false},
    {"label", "TEXT", "your team's own word for the rating", false, false},
    {"headline", "TITLE", "the headline of the reasons", false, false},
    {"rationale", "TEXT", "the reasons (- reads standard input)", false, false},
    {"markdown", NULL, "the reasons are CommonMark from now on", false, false},
    {"lang", "TAG", "the language of the reasons", false, false},
    {"published", "DATE", "when the check first appeared", false, false},
    {"review-url", "URL", "the web address of the published article", false,
     false},
    {"cite", "SOURCE", "a further source for the verdict (repeatable)", false,
     true},
    {"drop", "SOURCE", "a source that it no longer cites (repeatable)", false,
     true},
    {"source", "SOURCE", "the source that the next four options change", false,
     false},
    {"stance", "supports|refutes|context", "how it bears on the claim", false,
     false},
    {"title", "TITLE", "its title", false, false},
    {"note", "TEXT", "what it says", false, false},
    {"url", "URL", "its web address", false, false},
    {"clear", "OPTION", "empty a field, such as speaker (repeatable)", false,
     true},
    {"from", "VERDICT", "the version that you began from (default: the newest)",
     false, false},
    {"take-over", NULL, "take over the change of the check that yours rests on",
     false, false},
    {"again", NULL,
     "apply an edit that missed a correction, or sign invalid work again",
     false, false},
    {"publish", NULL, "if no sign-off is needed: publish at once", false,
     false},
    {"at", "TIME", "if no sign-off is needed: publish at this time", false,
     false},
    CLI_HEADLINE_OPTION,
    CLI_SPEAKER_OPTIONS,
    CLI_EFFECT_OPTIONS,
    {0}};

/* The first options, which give the cause. */
#define CAUSE_COUNT 3

/* The first three are required, and --clear may name the others. */
#define REQUIRED_COUNT 3

static enum cli_exit clear_text(const struct cli_args *args,
                                const struct cli_field_option *list,
                                const char *name)
{
    for (list += REQUIRED_COUNT; list->option != NULL; list++) {
        if (strcmp(list->option, name) != 0) {
            continue;
        }
        if (cli_args_has(args, name)) {
            cli_report("use only one of --%s and --clear %s.", name, name);
            return CLI_USAGE;
        }
        *list->text = ASSAY_BYTES_NONE;
        return CLI_DONE;
    }
    cli_report("--clear takes speaker, said, label, headline, lang, published, "
               "review-url, title or note, not %s.",
               name);
    return CLI_USAGE;
}

static enum cli_exit read_fields(const struct cli_args *args,
                                 struct cli_edit_fields *fields)
{
    const char *stance = cli_args_value(args, "stance");
    struct cli_field_option list[CLI_EDIT_TEXT_COUNT + 1];

    cli_edit_list_texts(fields, list);
    enum cli_exit code = cli_field_options(args, list);

    for (size_t i = 0; code == CLI_DONE && i < cli_args_count(args, "clear");
         i++) {
        code = clear_text(args, list, cli_args_value_at(args, "clear", i));
    }
    if (code == CLI_DONE && cli_args_has(args, "topic")) {
        code = cli_builder_list(args, "topic", FMT_TEXT_NAME,
                                &fields->claim.topics);
    }
    if (code == CLI_DONE && stance != NULL &&
        (fields->source.stance =
             assay_stance_by_name(assay_bytes_of(stance))) == 0) {
        cli_report("--stance must be supports, refutes or context, not %s.",
                   stance);
        return CLI_USAGE;
    }
    fields->verdict.is_commonmark |= cli_args_has(args, "markdown");
    return code == CLI_DONE ? cli_verdict_rating(args, &fields->verdict.rating)
                            : code;
}

static enum cli_exit read_cause(const struct cli_args *args,
                                struct store_edit *edit)
{
    struct assay_change change = {.cause = ASSAY_CAUSE_NONE};
    const enum cli_exit code = cli_verdict_change(args, &change);

    if (code == CLI_DONE && change.cause != ASSAY_CAUSE_NONE &&
        cli_args_has(args, "minor")) {
        cli_report("use only one of --minor, --update and --correction.");
        return CLI_USAGE;
    }
    if (code == CLI_DONE && cli_args_has(args, "drop") &&
        cli_args_has(args, "minor")) {
        cli_report("dropping a citation is not minor. Use --correction TEXT "
                   "or --update TEXT.");
        return CLI_USAGE;
    }
    edit->cause = cli_args_has(args, "minor")
                      ? STORE_EDIT_MINOR
                      : store_edit_cause_of(change.cause);
    edit->note = change.what;
    return code;
}

static void tell_of_newer(const struct cli_statement *statement,
                          const struct assay_id *source)
{
    char text[ASSAY_ID_TEXT_MAX];
    struct store_act act;

    store_act_begin_reading(&act, statement->view, &statement->signer.grant);
    const struct assay_id newest = store_act_newest_source(&act, source);

    if (!assay_id_equal(&newest, source) &&
        statement->context->effect.agreed == NULL) {
        fmt_id_short(ASSAY_ID_SOURCE, newest.hash, 0, text);
        cli_note("That source has a newer version. Only what you change in the "
                 "old one is laid over it. To begin from it, use --source %s",
                 text);
    }
}

static enum cli_exit read_source(const struct cli_statement *statement,
                                 struct cli_edit_request *request)
{
    const struct cli_args *args = statement->args;
    const char *text = cli_args_value(args, "source");
    struct store_row row;

    if (text == NULL) {
        if (cli_args_has(args, "stance") || cli_args_has(args, "title") ||
            cli_args_has(args, "note") || cli_args_has(args, "url")) {
            cli_report("--stance, --title, --note and --url change a source. "
                       "Name it with --source.");
            return CLI_USAGE;
        }
        return CLI_DONE;
    }
    const enum cli_exit code =
        cli_context_row(statement->view, text, ASSAY_KIND_SOURCE, &row);

    if (code != CLI_DONE) {
        return code;
    }
    request->source.from = row.record.id;
    request->edit.sources = &request->source;
    tell_of_newer(statement, &request->source.from);
    request->edit.source_count = 1;
    assay_buffer_add(&request->source_body, row.record.body);
    if (assay_source_read(assay_buffer_bytes(&request->source_body),
                          &request->before.source, NULL) != ASSAY_OK) {
        cli_report("--source: the text of that source is not here.");
        return CLI_REFUSED;
    }
    if (request->before.source.place.has_capture && cli_args_has(args, "url")) {
        cli_report(
            "--url: that source has a saved copy of its page. Add the other "
            "page with assay source add, and name it with --cite.");
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

/* Whether the argument is a draft that an edit takes only if it is named. */
static bool names_draft(const struct cli_statement *statement,
                        struct assay_id *id_out)
{
    const char *text = cli_args_positional(statement->args, 0);
    enum assay_err err = ASSAY_OK;
    struct assay_id_prefix prefix;
    struct store_row row;

    if (assay_id_parse(assay_bytes_of(text), &prefix, NULL) != ASSAY_OK ||
        prefix.type != ASSAY_ID_VERDICT ||
        cli_context_row(statement->view, text, ASSAY_KIND_VERDICT, &row) !=
            CLI_DONE ||
        !store_is_draft(statement->view, &row.record.id)) {
        return false;
    }
    *id_out = row.record.id;
    return store_draft_needs_naming(statement->view, &statement->signer.team,
                                    &row.record, &err);
}

/* Without --from, the edit begins from the newest versions. */
static enum cli_exit read_versions(const struct cli_statement *statement,
                                   struct cli_edit_request *request)
{
    struct store_editing *versions = &request->versions;
    const char *from = cli_args_value(statement->args, "from");
    enum cli_exit code = CLI_DONE;
    struct store_act act;

    if (from != NULL) {
        request->edit.from_verdict = &request->from;
        code = cli_context_record(statement->view, from, ASSAY_KIND_VERDICT,
                                  &request->from);
    }
    if (code != CLI_DONE) {
        return code;
    }
    store_act_begin_reading(&act, statement->view, &statement->signer.grant);
    act.publishes = statement->context->publishing.is_asked;
    act.at_s = statement->context->publishing.at_s;
    if (from == NULL && names_draft(statement, &request->from)) {
        request->edit.from_verdict = &request->from;
    }
    store_edit_begin(&act, &request->edit, versions);
    request->from = versions->verdicts[STORE_FROM].id;
    request->edit.from_verdict =
        versions->verdicts[STORE_FROM].is_there ? &request->from : NULL;
    request->before.claim = versions->claims[STORE_FROM].fields;
    request->before.verdict = versions->verdicts[STORE_FROM].fields;
    return cli_act_check(statement->context, &act, "edit");
}

/* Any version of a source names its citation. */
static enum cli_exit drop_cite(const struct cli_statement *statement,
                               const char *text, struct cli_ids *cites)
{
    struct store_act act;
    struct assay_id id;
    const enum cli_exit code =
        cli_context_record(statement->view, text, ASSAY_KIND_SOURCE, &id);

    if (code != CLI_DONE) {
        return code;
    }
    store_act_begin_reading(&act, statement->view, &statement->signer.grant);
    id = store_act_newest_source(&act, &id);
    for (size_t i = 0; i < cites->count; i++) {
        const struct assay_id cited =
            store_act_newest_source(&act, &cites->items[i]);

        if (assay_id_equal(&cited, &id)) {
            cites->items[i] = cites->items[--cites->count];
            return CLI_DONE;
        }
    }
    cli_report("--drop: the verdict does not cite %s. If a trace leads there, "
               "drop the source at which it begins. See: assay chain CLAIM",
               text);
    return CLI_REFUSED;
}

static enum cli_exit read_drops(const struct cli_statement *statement,
                                struct cli_edit_request *request)
{
    const struct cli_args *args = statement->args;
    enum cli_exit code = CLI_DONE;

    for (size_t i = 0; code == CLI_DONE && i < cli_args_count(args, "drop");
         i++) {
        code = drop_cite(statement, cli_args_value_at(args, "drop", i),
                         &request->cites);
    }
    return code;
}

static enum cli_exit read_cites(const struct cli_statement *statement,
                                struct cli_edit_request *request)
{
    const struct store_draft *named =
        &request->versions.verdicts[STORE_FROM].named;

    for (size_t i = 0; i < named->about_count; i++) {
        if (named->about[i].relation == ASSAY_REL_CITES) {
            (void)cli_ids_add(&request->cites, &named->about[i].id);
        } else if (named->about[i].relation == ASSAY_REL_RESTS_ON) {
            request->evidence.basis = &named->about[i].id;
        }
    }
    enum cli_exit code = read_drops(statement, request);

    if (code == CLI_DONE) {
        code = cli_statement_ids(statement, "cite", ASSAY_KIND_SOURCE,
                                 &request->cites);
    }
    request->evidence.cites = cli_ids_of(&request->cites);
    request->edit.evidence = &request->evidence;
    return code;
}

/* What --from and --take-over lead to, and the member may not expect. */
static void warn_of_versions(const struct cli_edit_request *request)
{
    const struct store_edited_verdict *verdicts = request->versions.verdicts;
    const enum assay_rating from = verdicts[STORE_FROM].fields.rating;
    const enum assay_rating newest = verdicts[STORE_NEWEST].fields.rating;
    const struct assay_bytes note = verdicts[STORE_NEWEST].fields.change.what;

    if (store_editing_drops_note(&request->versions) && note.len > 0) {
        cli_note(
            "Warning: readers won't get the note of the waiting edit: %.*s",
            (int)note.len, (const char *)note.data);
    }
    if (request->original.has_current &&
        request->after.verdict.rating != from &&
        assay_bytes_equal(request->after.verdict.rationale,
                          request->before.verdict.rationale)) {
        cli_note("Warning: the rating changes, but your own reasons stay. To "
                 "change them, add --rationale TEXT.");
    }
    if (request->after.verdict.rating == from && newest != from) {
        cli_note(
            "Warning: the rating has changed to %s since that version, and "
            "stays so. To change it, leave out --from.",
            assay_rating_name(newest));
    }
}

/* The id of any verdict leads to its check, too. */
static enum cli_exit read_claim(const struct cli_statement *statement,
                                struct assay_id *claim_out)
{
    const char *text = cli_args_positional(statement->args, 0);
    struct assay_id_prefix prefix;

    if (assay_id_parse(assay_bytes_of(text), &prefix, NULL) == ASSAY_OK &&
        prefix.type == ASSAY_ID_VERDICT) {
        return cli_resolve_claim(statement->context, statement->view, text,
                                 claim_out);
    }
    return cli_resolve_certain(statement->context, statement->view,
                               &statement->signer.team, text, claim_out);
}

static enum cli_exit read_request(struct cli_statement *statement)
{
    struct cli_edit_request *request = statement->request;
    const bool takes_over = cli_args_has(statement->args, "take-over");
    enum cli_exit code = read_claim(statement, &request->edit.claim);
    struct assay_id newest;

    /* The original may have corrected the claim, too. */
    if (code == CLI_DONE && takes_over &&
        store_wordings_public(statement->view, &request->edit.claim, &newest) ==
            ASSAY_OK) {
        request->edit.claim = newest;
    }
    if (code == CLI_DONE) {
        code = read_cause(statement->args, &request->edit);
    }
    if (code == CLI_DONE) {
        code = read_versions(statement, request);
    }
    if (code == CLI_DONE) {
        code = read_source(statement, request);
    }
    if (code == CLI_DONE) {
        code = read_cites(statement, request);
    }
    request->after = request->before;
    if (code == CLI_DONE && takes_over) {
        code = request->before.source.check.desk.data != NULL
                   ? cli_edit_update_report(statement, request)
                   : cli_edit_take_over(statement->view, request);
    }
    if (code == CLI_DONE) {
        code = read_fields(statement->args, &request->after);
    }
    if (code == CLI_DONE && statement->context->effect.agreed == NULL) {
        warn_of_versions(request);
    }
    return code == CLI_DONE ? cli_edit_show_changes(statement, request) : code;
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes text)
{
    struct cli_edit_request *request = statement->request;

    (void)text;
    request->source.source = request->after.source;
    request->edit.wording = &request->after.claim;
    request->edit.verdict = &request->after.verdict;
    request->edit.changes_sense = search_sense_has_changed;
    if (request->moves_report) {
        cli_edit_move_report(act, request);
    } else {
        store_act_edit(act, &request->edit);
    }
}

static void warn(struct cli_statement *statement, struct store_act *act)
{
    const struct cli_edit_request *request = statement->request;
    const struct store_editing *versions = &request->versions;

    if (versions->claims[STORE_NEWEST].is_colleagues_draft ||
        versions->verdicts[STORE_NEWEST].is_colleagues_draft) {
        cli_note("Your edit is laid over a colleague's draft, and has its "
                 "changes, too.");
    }
    cli_hints_report(&act->outcome);
}

/* The options from "text" to "from" would say what to change. Only the headline
 * may have to follow the rating. */
static enum cli_exit check_again_options(const struct cli_args *args,
                                         bool takes_headline)
{
    for (const struct cli_option *option = &options[CAUSE_COUNT];
         strcmp(option->name, "again") != 0; option++) {
        const bool is_for_headline = strcmp(option->name, "headline") == 0 ||
                                     strcmp(option->name, "clear") == 0;

        if (cli_args_has(args, option->name) &&
            !(takes_headline && is_for_headline)) {
            cli_report(
                "--again applies the changes that the edit has. Leave out "
                "--%s, and make that change afterwards.",
                option->name);
            return CLI_USAGE;
        }
    }
    return CLI_DONE;
}

static enum cli_exit read_overtaken(const struct cli_statement *statement,
                                    struct cli_edit_request *request)
{
    struct store_again *again = &request->again;
    struct store_act act;

    store_act_begin_reading(&act, statement->view, &statement->signer.grant);
    store_again_read(&act, &request->from, again);
    if (request->edit.cause != STORE_EDIT_UNSTATED) {
        again->edit.cause = request->edit.cause;
        again->edit.note = request->edit.note;
    }
    request->edit = again->edit;
    store_edit_begin(&act, &request->edit, &request->versions);
    request->before.claim = request->versions.claims[STORE_FROM].fields;
    request->before.verdict = request->versions.verdicts[STORE_FROM].fields;
    request->after.claim =
        again->wording.is_there ? again->wording.fields : request->before.claim;
    request->after.verdict = again->verdict.is_there ? again->verdict.fields
                                                     : request->before.verdict;
    return cli_act_check(statement->context, &act, "again");
}

static enum cli_exit read_again(struct cli_statement *statement)
{
    const struct cli_args *args = statement->args;
    struct cli_edit_request *request = statement->request;
    enum cli_exit code = check_again_options(args, true);

    if (code == CLI_DONE) {
        code = read_cause(args, &request->edit);
    }
    if (code == CLI_DONE) {
        code = cli_context_record(statement->view, cli_args_positional(args, 0),
                                  0, &request->from);
    }
    if (code == CLI_DONE) {
        store_again_clear(&request->again);
        request->again =
            (struct store_again){.edit.changes_sense = search_sense_has_changed,
                                 .bar = blackout_bar_known};
        code = read_overtaken(statement, request);
    }
    if (code == CLI_DONE) {
        code = read_fields(args, &request->after);
    }
    return code == CLI_DONE ? cli_edit_show_changes(statement, request) : code;
}

static void plan_again(struct cli_statement *statement, struct store_act *act,
                       struct assay_bytes text)
{
    struct cli_edit_request *request = statement->request;

    (void)text;
    if (request->again.wording.is_there) {
        request->again.edit.wording = &request->after.claim;
    }
    if (request->again.verdict.is_there) {
        request->again.edit.verdict = &request->after.verdict;
    }
    store_again_apply(act, &request->again);
}

static void warn_again(struct cli_statement *statement, struct store_act *act)
{
    const struct cli_edit_request *request = statement->request;
    struct store_target target;

    warn(statement, act);
    if (store_act_find(act, &act->outcome.id, 0, &target) &&
        target.row.record.payload.kind == ASSAY_KIND_RETRACT) {
        cli_note("The check has these changes already, so the edit is only "
                 "discarded.");
    } else if (store_act_find(act, &request->again.id, 0, &target) &&
               !store_act_may_retract(act, &target.item)) {
        cli_note("You may not retract the overtaken edit. It stays in assay "
                 "list stale until an editor discards it.");
    }
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {.name = "edit",
                                                   .read = read_request,
                                                   .plan = plan,
                                                   .warn = warn,
                                                   .keeps_hour = true,
                                                   .has_choices = true};
    static const struct cli_statement_form again = {.name = "again",
                                                    .read = read_again,
                                                    .plan = plan_again,
                                                    .warn = warn_again,
                                                    .keeps_hour = true,
                                                    .has_choices = true};
    struct cli_edit_request request = {.cites.count = 0};

    context->publishing.is_asked = cli_args_has(args, "publish");
    enum cli_exit code = cli_act_options(context, args);

    if (code == CLI_DONE) {
        code = cli_context_open(context, STORE_WRITE);
    }
    if (code == CLI_DONE && cli_args_has(args, "again") &&
        cli_sign_again_is_meant(context, args)) {
        code = check_again_options(args, false);
        if (code == CLI_DONE) {
            code = read_cause(args, &request.edit);
        }
        return code == CLI_DONE ? cli_sign_again(context, args, &request.edit)
                                : code;
    }
    if (code == CLI_DONE) {
        code = cli_statement_make(context, args,
                                  cli_args_has(args, "again") ? &again : &form,
                                  &request);
    }
    store_editing_clear(&request.versions);
    store_again_clear(&request.again);
    assay_buffer_clear(&request.source_body);
    for (size_t i = 0; i < CLI_EDIT_TAKEN_COUNT; i++) {
        assay_buffer_clear(&request.taken[i]);
    }
    return code;
}

const struct cli_command cli_cmd_edit = {
    .name = "edit",
    .team = CLI_TEAM_HEEDED,
    .summary = "Change a check's claim, source or verdict.",
    .arguments = "CLAIM",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "What you leave out stays as it is. All that follows from the change "
        "goes out in one publication, so the check is never without its "
        "rating. Your team's sign-offs apply. The command prints the id of the "
        "new verdict, or of the new wording or source if there is no "
        "verdict.\n\nIf readers have the check, say whether the edit is "
        "--minor, an --update or a --correction. A changed rating, speaker, "
        "number or denial is never minor. A change of topics alone is minor "
        "without saying so.\n\nTo replace a citation, use --drop with --cite. "
        "That is never minor either, and the dropped source stays on the "
        "check's page.\n\nIf the rating changes direction, give a new "
        "--headline, --clear headline or --keep-headline. A new speaker also "
        "goes to the claim's parts that have the old one, with the same "
        "note.\n\nWith "
        "--from, only the fields that differ from that version "
        "are changed, and the command refuses if a colleague has changed one "
        "of them meanwhile.\n\nAn edit leaves alone a draft that was "
        "scheduled, unless you give that draft's id. "
        "While it is still scheduled, an edit without --publish and without a "
        "cause of its own changes that draft, which keeps its hour if you may "
        "publish it."
        "\n\nAn edit that missed a correction, a "
        "retraction or a black-out doesn't count, and assay list stale lists "
        "it. Give its id "
        "with --again to lay its changes over the current version. --again "
        "also takes the id from a row \"Invalid work\" of the inbox, and signs "
        "that work anew: a removal at once, and a check as a draft unless you "
        "add --publish.\n\nIf your "
        "verdict rests on a check that has changed, --take-over takes its "
        "sources, its note, and the rating and the texts that you had copied. "
        "If --source is your report of a check that a partner has corrected, "
        "it takes that partner's rating, claim and speaker.",
    .example = "assay edit claim1qqqqqqqq --text \"The ferry is free on "
               "Sundays.\" --minor",
    .run = run};
