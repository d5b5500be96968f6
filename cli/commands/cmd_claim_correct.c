/* SPDX-License-Identifier: Apache-2.0 */
#include "../query/resolve.h"
#include "../report.h"
#include "../write/choices.h"
#include "../write/place_details.h"
#include "../write/statement.h"
#include "../write/verdict_options.h"
#include "formats/text/display.h"
#include "formats/url/clean.h"
#include "store/url/senders.h"

static const struct cli_option options[] = {
    {"text", "TEXT", "the better wording (- reads standard input)", false,
     false},
    {"speaker", "NAME", "who said it", false, false},
    {"no-speaker", NULL, "name no speaker", false, false},
    {"said", "DATE", "when it was said", false, false},
    {"url", "URL", "the web address where it appears", false, false},
    CLI_CLAIM_QUOTE_OPTIONS,
    CLI_PLACE_DETAIL_OPTIONS,
    {"add-place", NULL, "keep the old places beside the new one", false, false},
    {"topic", "WORD", "a topic of the claim (repeatable)", false, true},
    {"lang", "TAG", "the language of the text", false, false},
    {"note", "TEXT", "tell readers what was wrong", false, false},
    {"publish", NULL, "if your team's edits wait: publish at once", false,
     false},
    CLI_SPEAKER_OPTIONS,
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

struct correction {
    struct assay_id old_id;
    char urls[ASSAY_LIST_MAX][ASSAY_URL_MAX + 1];
    struct assay_buffer old_body; /* The claim borrows from it. */
    struct assay_claim claim;
    struct assay_note note;
};

/* Fills the new claim with what the old one says. */
static enum cli_exit read_old(const struct cli_statement *statement,
                              struct correction *correction)
{
    struct store_item item;
    struct store_row row;
    enum assay_err err =
        store_item_find(statement->view, &correction->old_id, &row, &item);

    if (err == ASSAY_OK && item.body == STORE_BODY_HELD) {
        assay_buffer_add(&correction->old_body, row.record.body);
        err = correction->old_body.has_failed
                  ? ASSAY_E_NOMEM
                  : assay_claim_read(assay_buffer_bytes(&correction->old_body),
                                     &correction->claim, NULL);
    } else if (err == ASSAY_OK && !cli_args_has(statement->args, "text")) {
        cli_report("the text of that claim is not here. Give the new wording "
                   "with --text.");
        return CLI_REFUSED;
    }
    for (size_t i = 0; i < correction->claim.place_count; i++) {
        struct assay_place *place = &correction->claim.places[i];

        if (store_sender_is_in_url(place->url)) {
            cli_note("An address of the claim " STORE_SENDER_LEFT_OUT);
        }
        place->url = fmt_url_without_private(place->url, correction->urls[i]);
    }
    return err == ASSAY_OK ? CLI_DONE
                           : cli_report_err("reading the claim", err, NULL);
}

static enum cli_exit read_fields(const struct cli_args *args,
                                 struct correction *correction)
{
    struct assay_claim *claim = &correction->claim;
    const struct cli_field_option fields[] = {
        {"text", FMT_TEXT_LONG, &claim->text},
        {"speaker", FMT_TEXT_NAME, &claim->speaker},
        {"said", FMT_TEXT_DATE, &claim->said},
        {"lang", FMT_TEXT_LANG, &claim->lang},
        {"note", FMT_TEXT_LONG, &correction->note.text},
        {0}};

    if (cli_args_has(args, "no-speaker")) {
        claim->speaker = ASSAY_BYTES_NONE;
    }
    const enum cli_exit code = cli_field_options(args, fields);

    return code == CLI_DONE && cli_args_has(args, "topic")
               ? cli_builder_list(args, "topic", FMT_TEXT_NAME, &claim->topics)
               : code;
}

static enum cli_exit read_places(struct cli_statement *statement,
                                 struct assay_claim *claim)
{
    struct assay_place place;
    enum cli_exit code = cli_statement_place(statement, &place);

    if (code == CLI_DONE && (place.has_capture || place.url.data != NULL)) {
        if (!cli_args_has(statement->args, "add-place")) {
            claim->place_count = 0;
        }
        if (claim->place_count == 0 &&
            !cli_args_has(statement->args, "no-speaker")) {
            cli_post_attribute(&statement->post, claim);
        }
        if (claim->place_count == ASSAY_LIST_MAX) {
            cli_report("a claim has at most %d places.", ASSAY_LIST_MAX);
            return CLI_REFUSED;
        }
        if (statement->new_post != NULL) {
            statement->new_post = &claim->places[claim->place_count];
        }
        claim->places[claim->place_count++] = place;
    }
    return code;
}

static enum cli_exit read_request(struct cli_statement *statement)
{
    struct correction *correction = statement->request;
    enum cli_exit code = cli_resolve_certain(
        statement->context, statement->view, &statement->signer.team,
        cli_args_positional(statement->args, 0), &correction->old_id);

    if (code == CLI_DONE) {
        code = read_old(statement, correction);
    }
    if (code == CLI_DONE) {
        code = read_fields(statement->args, correction);
    }
    return code == CLI_DONE ? read_places(statement, &correction->claim) : code;
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes text)
{
    const struct correction *correction = statement->request;

    (void)text;
    act->publishes = cli_args_has(statement->args, "publish");
    store_act_reword(act, &correction->old_id, &correction->claim,
                     correction->note.text);
}

static void tell(struct cli_statement *statement,
                 const struct store_outcome *outcome, enum cli_exit code)
{
    char id[ASSAY_ID_TEXT_MAX];

    (void)statement;
    if (code != CLI_DONE) {
        return;
    }
    fmt_id_short(ASSAY_ID_CLAIM, outcome->id.hash, 0, id);
    if ((outcome->hints & STORE_HINT_NOTE_LEFT_OUT) != 0) {
        cli_note(
            "Readers never saw the old wording, so the note was left out.");
    }
    if ((outcome->hints & STORE_HINT_VERDICT_STRANDED) != 0) {
        cli_note(
            "The verdict is on the old wording, which stays in the desk. "
            "To sign the same verdict for the new one: assay verdict add %s",
            id);
    } else if ((outcome->hints & STORE_HINT_RATING_LOST) != 0) {
        cli_note(
            "The verdict was given for the old text, so readers see no rating "
            "beside the new one. To sign the same verdict for it: assay "
            "verdict add %s",
            id);
    }
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {.name = "correct",
                                                   .read = read_request,
                                                   .plan = plan,
                                                   .then = tell,
                                                   .keeps_hour = true,
                                                   .has_choices = true};
    struct correction correction = {0};

    if (cli_args_has(args, "speaker") && cli_args_has(args, "no-speaker")) {
        cli_report("use either --speaker or --no-speaker.");
        return CLI_USAGE;
    }
    enum cli_exit code = cli_statement_make(context, args, &form, &correction);

    assay_buffer_clear(&correction.old_body);
    return code;
}

const struct cli_command cli_cmd_claim_correct = {
    .name = "claim",
    .sub = "correct",
    .team = CLI_TEAM_HEEDED,
    .summary = "Give a claim a better wording, speaker or place.",
    .arguments = "CLAIM",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "Adds a claim that takes the old one's place, and prints its id. Both "
        "stay visible, and a rating is shown only beside the text that it was "
        "given for. After a new --text, sign the same verdict again with: "
        "assay verdict add NEW. To do both in one step, use assay edit. A "
        "draft's old words are never published. If "
        "the meaning changes, add a separate claim instead.\n\nWhat you leave "
        "out stays as it was. A new place replaces all old places, unless you "
        "say --add-place. --topic replaces all old topics. A new speaker "
        "also goes to the claim's parts that have the old one, with the same "
        "note.",
    .example = "assay claim correct claim1qqqqqqqq --speaker \"B. Person\" "
               "--note \"We named the wrong speaker.\"",
    .run = run};
