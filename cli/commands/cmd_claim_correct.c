/* SPDX-License-Identifier: Apache-2.0 */
#include "../query/resolve.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../write/place_details.h"
#include "../write/sign_publication.h"
#include "formats/url/clean.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/same_words.h"
#include "store/fact_check/wordings.h"
#include "store/publish/reach.h"
#include "store/refs.h"
#include "web/item_id.h"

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
    {"publish", NULL, "if your team keeps drafts: publish at once", false,
     false},
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

struct correction {
    struct assay_id old_id;
    bool is_draft;   /* The old wording. */
    bool has_public; /* A wording that readers have. */
    struct assay_id public_id;
    struct assay_bytes rated_text; /* None without a verdict. */
    bool strands_verdict; /* A draft verdict stays behind on the old wording. */
    char urls[ASSAY_LIST_MAX][ASSAY_URL_MAX + 1];
    struct assay_buffer old_body; /* The claim borrows from it. */
    struct assay_claim claim;
    struct assay_note note;
};

static enum cli_exit check_old(const struct cli_statement *statement,
                               const struct store_chain *old)
{
    const struct assay_authority *by = old->item.validity.authority;
    char id[ASSAY_ID_TEXT_MAX];

    if (by == NULL || !assay_id_equal(&by->team, &statement->signer.team)) {
        web_item_id(&old->item, 0, id);
        cli_report(
            "only the team that entered a claim can correct it. Add your own "
            "wording with \"assay claim add\", then: assay link NEW replaces "
            "%s",
            id);
        return CLI_REFUSED;
    }
    if (old->is_replaced) {
        fmt_id_short(ASSAY_ID_CLAIM, old->replaced_by.hash, 0, id);
        cli_report(
            "that claim was already replaced by %s. Correct that one instead.",
            id);
        return CLI_REFUSED;
    }
    if (old->claim.text.data == NULL &&
        !cli_args_has(statement->args, "text")) {
        cli_report("the text of that claim is not here. Give the new wording "
                   "with --text.");
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

static enum assay_err read_stage(struct store_view *view,
                                 const struct store_chain *old,
                                 struct correction *correction)
{
    enum assay_err err =
        store_wordings_public(view, &old->item.id, &correction->public_id);

    correction->is_draft = old->item.is_waiting;
    correction->has_public = err == ASSAY_OK;
    correction->strands_verdict = correction->is_draft &&
                                  old->verdict_count > 0 &&
                                  !old->verdicts[0].item.is_retracted;
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Fills the new claim with what the old one says. */
static enum cli_exit read_old(const struct cli_statement *statement,
                              struct correction *correction)
{
    const struct store_chain_options asked = {.page_max = 1,
                                              .own_teams =
                                                  &statement->signer.team,
                                              .own_team_count = 1};
    struct store_chain *old = NULL;
    enum assay_err err = store_chain_walk(statement->view, NULL,
                                          &correction->old_id, &asked, &old);
    enum cli_exit code = err == ASSAY_OK ? check_old(statement, old) : CLI_NO;

    if (code == CLI_DONE && old->claim.text.data != NULL) {
        assay_buffer_add(&correction->old_body, old->item.row->record.body);
        err = correction->old_body.has_failed
                  ? ASSAY_E_NOMEM
                  : assay_claim_read(assay_buffer_bytes(&correction->old_body),
                                     &correction->claim, NULL);
    }
    for (size_t i = 0; i < correction->claim.place_count; i++) {
        struct assay_place *place = &correction->claim.places[i];

        place->url = fmt_url_without_user(place->url, correction->urls[i]);
    }
    if (code == CLI_DONE && err == ASSAY_OK) {
        if (old->joint.standing != ASSAY_STANDING_NONE) {
            correction->rated_text = correction->claim.text;
        }
        err = read_stage(statement->view, old, correction);
    }
    store_chain_free(old);
    return err == ASSAY_OK ? code
                           : cli_report_err("reading the claim", err, NULL);
}

static enum cli_exit read_fields(const struct cli_args *args,
                                 struct correction *correction)
{
    struct assay_claim *claim = &correction->claim;
    const struct {
        const char *option;
        enum fmt_option_form form;
        struct assay_bytes *text;
    } fields[] = {
        {"text", FMT_TEXT_LONG, &claim->text},
        {"speaker", FMT_TEXT_NAME, &claim->speaker},
        {"said", FMT_TEXT_DATE, &claim->said},
        {"lang", FMT_TEXT_LANG, &claim->lang},
        {"note", FMT_TEXT_LONG, &correction->note.text},
    };
    enum cli_exit code = CLI_DONE;

    if (cli_args_has(args, "no-speaker")) {
        claim->speaker = ASSAY_BYTES_NONE;
    }
    for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
        if (code == CLI_DONE && cli_args_has(args, fields[i].option)) {
            code = cli_builder_option(args, fields[i].option, fields[i].form,
                                      fields[i].text);
        }
    }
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
    for (size_t i = 0; code == CLI_DONE && i < claim->place_count; i++) {
        if (claim->places[i].has_capture) {
            code = cli_builder_about(&statement->builder, ASSAY_REL_CAPTURE,
                                     &claim->places[i].capture);
        }
    }
    return code;
}

/* Whether two bodies have the same fields behind the map's head and the salt.
 */
static bool says_same(struct assay_bytes a, struct assay_bytes b)
{
    const size_t at = 3 + ASSAY_SALT_SIZE;

    return a.len == b.len && memcmp(a.data + at, b.data + at, a.len - at) == 0;
}

/* If the link has to wait for an editor, the new wording waits with it. Alone,
 * it would be public as a claim of its own, even of a check that is down. */
static enum cli_exit wait_with_link(struct cli_statement *statement,
                                    const struct assay_id *public_id)
{
    struct cli_signer *signer = &statement->signer;
    const struct assay_authority by = {.role = signer->role,
                                       .signoffs = signer->signoffs};
    const struct assay_about replaces = {ASSAY_REL_REPLACES, *public_id};
    const struct store_new_record link = {ASSAY_KIND_LINK, &replaces, 1,
                                          signer->does_team_hold};
    enum store_reach reach = STORE_REACH_NONE;
    const enum assay_err err = store_reach_of(statement->view, &link, &reach);

    if (reach != STORE_REACH_NONE && !assay_holding_may_release(&by)) {
        signer->does_team_hold = true;
    }
    return cli_context_err(statement->context, err);
}

static enum cli_exit aim(struct cli_statement *statement)
{
    struct correction *correction = statement->said;
    struct cli_builder *builder = &statement->builder;
    enum cli_exit code = cli_resolve_certain(
        statement->context, statement->view, &statement->signer.team,
        cli_args_positional(statement->args, 0), &correction->old_id);

    if (code == CLI_DONE) {
        code = read_old(statement, correction);
    }
    if (code == CLI_DONE && correction->has_public) {
        code = wait_with_link(statement, &correction->public_id);
    }
    if (code == CLI_DONE) {
        code = read_fields(statement->args, correction);
    }
    if (code == CLI_DONE) {
        code = read_places(statement, &correction->claim);
    }
    if (code == CLI_DONE) {
        assay_claim_write(&correction->claim, builder->salt, &builder->writer);
        code = cli_builder_end(builder);
    }
    if (code == CLI_DONE &&
        says_same(builder->store.body,
                  assay_buffer_bytes(&correction->old_body))) {
        cli_report("the claim would stay the same, so nothing was saved. Give "
                   "what is new, such as --text, --speaker or --url.");
        return CLI_USAGE;
    }
    return code;
}

static enum cli_exit put_link(struct cli_statement *statement,
                              struct store_batch *batch,
                              const struct assay_id *claim,
                              const struct assay_id *old,
                              struct assay_bytes note)
{
    struct assay_id id;
    enum cli_exit code = cli_builder_link(&statement->builder, claim,
                                          ASSAY_REL_REPLACES, old, note);

    return code == CLI_DONE
               ? cli_signer_put(statement->context, batch, &statement->signer,
                                &statement->builder.store, &id)
               : code;
}

static bool is_own_part_link(const struct cli_statement *statement,
                             struct store_view *view, struct store_row *row)
{
    struct store_item link;

    return assay_record_about(&row->record, ASSAY_REL_PART_OF) != NULL &&
           store_item_fill(view, row, false, &link) == ASSAY_OK &&
           link.validity.state == ASSAY_STANDS && !link.is_retracted &&
           link.body == STORE_BODY_HELD &&
           assay_id_equal(&link.validity.authority->team,
                          &statement->signer.team);
}

/* The links to a draft's parts and whole never go out once it is reworded, so
 * the new wording gets its own. */
static enum cli_exit put_part_links(struct cli_statement *statement,
                                    struct store_batch *batch,
                                    const struct assay_id *claim)
{
    const struct correction *correction = statement->said;
    const uint64_t last_lsn = store_view_last_lsn(store_batch_view(batch));
    struct store_row row;
    struct assay_note note;
    struct assay_id id;
    uint64_t lsn = 0;
    enum cli_exit code = CLI_DONE;

    while (code == CLI_DONE) {
        struct store_view *view = store_batch_view(batch);
        const enum assay_err err = store_refs_next(view, &correction->old_id,
                                                   ASSAY_KIND_LINK, &lsn, &row);

        if (err != ASSAY_OK || lsn > last_lsn) {
            return cli_context_err(statement->context,
                                   assay_allow_not_found(err));
        }
        if (!is_own_part_link(statement, view, &row) ||
            assay_note_read(ASSAY_KIND_LINK, row.record.body, &note, NULL) !=
                ASSAY_OK) {
            continue;
        }
        const struct assay_id *part =
            assay_record_about(&row.record, ASSAY_REL_ON);
        const struct assay_id *whole =
            assay_record_about(&row.record, ASSAY_REL_PART_OF);
        const bool is_part = assay_id_equal(part, &correction->old_id);

        code = cli_builder_link(&statement->builder, is_part ? claim : part,
                                ASSAY_REL_PART_OF, is_part ? whole : claim,
                                note.text);
        if (code == CLI_DONE) {
            code = cli_signer_put(statement->context, batch, &statement->signer,
                                  &statement->builder.store, &id);
        }
    }
    return code;
}

/* The note is for readers of a published wording. On the link to a draft it
 * could go out, and tell what was taken out of that draft. */
static enum cli_exit put_all(struct cli_statement *statement,
                             struct store_batch *batch,
                             struct assay_id *claim_out)
{
    const struct correction *correction = statement->said;
    struct cli_context *context = statement->context;
    struct assay_id id;
    enum cli_exit code = cli_signer_put(context, batch, &statement->signer,
                                        &statement->builder.store, claim_out);
    const bool waits = context->publishing.held_count > 0;

    if (code == CLI_DONE && correction->is_draft) {
        code = put_link(statement, batch, claim_out, &correction->old_id,
                        ASSAY_BYTES_NONE);
    }
    if (code == CLI_DONE && correction->has_public) {
        code = put_link(statement, batch, claim_out, &correction->public_id,
                        correction->note.text);
    }
    if (code == CLI_DONE && correction->is_draft) {
        code = put_part_links(statement, batch, claim_out);
    }
    if (code != CLI_DONE || !waits ||
        !cli_args_has(statement->args, "publish")) {
        return code;
    }
    code =
        cli_publication_put(context, batch, &statement->signer, claim_out, &id);
    context->effect.subject = correction->old_id;
    return code;
}

static void tell(const struct correction *correction,
                 const struct assay_id *claim)
{
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(ASSAY_ID_CLAIM, claim->hash, 0, id);
    if (!correction->has_public && correction->note.text.len > 0) {
        cli_note(
            "Readers never saw the old wording, so the note was left out.");
    }
    if (correction->strands_verdict) {
        cli_note(
            "The verdict is on the old wording, which stays in the desk. "
            "To sign the same verdict for the new one: assay verdict add %s",
            id);
    } else if (correction->rated_text.len > 0 &&
               !assay_same_words(correction->rated_text,
                                 correction->claim.text)) {
        cli_note(
            "The verdict was given for the old text, so readers see no rating "
            "beside the new one. To sign the same verdict for it: assay "
            "verdict add %s",
            id);
    }
}

/* The body is written again, now with the post's id. */
static enum cli_exit put_post(struct cli_statement *statement,
                              struct store_batch *batch)
{
    const struct correction *correction = statement->said;
    struct cli_builder *builder = &statement->builder;
    const enum cli_exit code = cli_statement_put_post(statement, batch);

    assay_cbor_writer_init(&builder->writer, builder->buffer,
                           sizeof(builder->buffer));
    assay_claim_write(&correction->claim, builder->salt, &builder->writer);
    return code == CLI_DONE ? cli_builder_end(builder) : code;
}

static enum cli_exit save(struct cli_statement *statement)
{
    struct cli_context *context = statement->context;
    struct store_batch *batch = NULL;
    struct assay_id claim;
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code == CLI_DONE && statement->new_post != NULL) {
        code = put_post(statement, batch);
    }
    if (code == CLI_DONE) {
        code = put_all(statement, batch, &claim);
    }
    code = cli_context_batch_end(context, batch, code);
    if (code != CLI_DONE) {
        return code;
    }
    cli_print_id(ASSAY_ID_CLAIM, claim.hash);
    tell(statement->said, &claim);
    return CLI_DONE;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .kind = ASSAY_KIND_CLAIM, .aim = aim, .save = save};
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
        "assay verdict add NEW. A draft's old words are never published. If "
        "the meaning changes, add a separate claim instead.\n\nWhat you leave "
        "out stays as it was. A new place replaces all old places, unless you "
        "say --add-place. --topic replaces all old topics.",
    .example = "assay claim correct claim1qqqqqqqq --speaker \"B. Person\" "
               "--note \"We named the wrong speaker.\"",
    .run = run};
