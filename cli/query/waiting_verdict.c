/* SPDX-License-Identifier: Apache-2.0 */
#include "waiting_verdict.h"

#include "../render/brief_words.h"
#include "../render/record_text.h"
#include "../report.h"
#include "../write/statement.h"
#include "formats/text/display.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/verdict.h"
#include "resolve.h"
#include "store/chain/wordings.h"
#include "store/desk/stage.h"
#include "store/refs.h"

static bool awaits(struct store_view *view, const struct store_row *verdict,
                   const struct assay_authority *editor)
{
    struct store_approvals approvals;
    struct store_stage stage;

    return store_stage_of(view, verdict, &stage) == ASSAY_OK &&
           !stage.is_dropped &&
           assay_id_equal(&stage.author->team, &editor->team) &&
           !assay_validity_same_person(stage.author, editor) &&
           store_stage_approvals(view, &verdict->record.id, stage.author,
                                 &approvals) == ASSAY_OK &&
           approvals.lacking > 0 && !store_approvals_have(&approvals, editor);
}

static enum cli_exit gather(struct store_view *view,
                            const struct assay_id *claim,
                            const struct assay_authority *editor,
                            struct cli_ids *verdicts)
{
    struct store_wordings wordings;
    struct store_row row;
    const enum assay_err err =
        store_wordings_find(view, claim, STORE_FOR_DESK, &wordings);
    enum cli_exit code =
        err == ASSAY_OK ? CLI_DONE : cli_report_err("the claim", err, NULL);

    for (size_t i = 0; code == CLI_DONE && i < wordings.all.count; i++) {
        const struct assay_id *wording = &wordings.all.claims[i].id;
        uint64_t after = 0;

        while (code == CLI_DONE &&
               store_refs_next(view, wording, ASSAY_KIND_VERDICT, &after,
                               &row) == ASSAY_OK) {
            if (assay_record_is_on(&row.record, wording) &&
                awaits(view, &row, editor)) {
                code = cli_ids_add(verdicts, &row.record.id);
            }
        }
    }
    return code;
}

static void put_field(struct cli_term *term, const char *label,
                      struct assay_bytes text)
{
    if (text.len > 0) {
        cli_putf(term, CLI_DIM, "%s: ", label);
        cli_put_text(term, CLI_PLAIN, text, CLI_PROSE);
        cli_end(term);
    }
}

static void put_source(struct cli_term *term, const struct store_item *item)
{
    const struct assay_record *record = &item->row->record;
    struct assay_source source;

    cli_put_id(term, CLI_DIM, ASSAY_ID_SOURCE, record->id.hash, 0);
    if (record->body.data != NULL &&
        assay_source_read(record->body, &source, NULL) == ASSAY_OK) {
        const struct assay_bytes texts[] = {
            assay_bytes_of(assay_stance_name(source.stance)), source.title,
            source.place.url};

        for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
            if (texts[i].len > 0) {
                cli_dot(term);
                cli_put_text(term, CLI_PLAIN, texts[i], CLI_LINE);
            }
        }
    }
    cli_brief_tags(term, item);
    cli_end(term);
}

static void put_basis(struct cli_term *term, struct store_view *view,
                      const struct assay_about *about)
{
    struct store_item item;
    struct store_row row;

    if ((about->relation != ASSAY_REL_CITES &&
         about->relation != ASSAY_REL_RESTS_ON) ||
        store_view_by_id(view, &about->id, &row) != ASSAY_OK ||
        store_item_fill(view, &row, true, &item) != ASSAY_OK) {
        return;
    }
    if (about->relation == ASSAY_REL_CITES) {
        put_source(term, &item);
    } else {
        cli_put(term, CLI_DIM, "rests on:");
        cli_end(term);
        cli_record_lines(term, view, &item);
    }
}

/* What an editor has to read, without the ids and the log of "assay show". */
static void put_verdict(struct cli_term *term, struct store_view *view,
                        const struct store_item *item)
{
    const struct assay_record *record = &item->row->record;
    struct assay_verdict verdict;

    cli_record_subject(term, view, item);
    put_field(term, "by", item->member_name);
    if (record->body.data != NULL &&
        assay_verdict_read(record->body, &verdict, NULL) == ASSAY_OK) {
        put_field(term, "headline", verdict.headline);
        put_field(term, "what has changed", verdict.change.what);
        put_field(term, "reasons", verdict.rationale);
        put_field(term, "article", verdict.review_url);
        put_field(term, "dated", verdict.published);
    }
    for (size_t i = 0; i < record->payload.about_count; i++) {
        put_basis(term, view, &record->payload.about[i]);
    }
}

/* One verdict is shown with its reasons, and several as a list. */
static enum cli_exit show(struct store_view *view,
                          const struct cli_ids *verdicts)
{
    struct cli_term term;
    struct store_item item;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    cli_term_open(&term, stderr, NULL);
    for (size_t i = 0; err == ASSAY_OK && i < verdicts->count; i++) {
        err = store_view_by_id(view, &verdicts->items[i], &row);
        if (err == ASSAY_OK) {
            err = store_item_fill(view, &row, true, &item);
        }
        if (err == ASSAY_OK && verdicts->count == 1) {
            put_verdict(&term, view, &item);
        } else if (err == ASSAY_OK) {
            cli_record_lines(&term, view, &item);
        }
    }
    cli_term_close(&term);
    return err == ASSAY_OK ? CLI_DONE
                           : cli_report_err("the verdict", err, NULL);
}

static enum cli_exit report_none(const struct assay_id *claim)
{
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(ASSAY_ID_CLAIM, claim->hash, 0, id);
    cli_report("no verdict on %s waits for your approval. If the claim was "
               "split, give that id to approve all its parts. See: assay list "
               "waiting",
               id);
    return CLI_NO;
}

enum cli_exit cli_waiting_verdict_find(struct cli_context *context,
                                       struct store_view *view,
                                       const struct cli_signer *signer,
                                       const char *words,
                                       struct assay_id *id_out)
{
    const struct assay_authority *editor = NULL;
    struct cli_ids verdicts = {.count = 0};
    struct assay_id claim;
    enum cli_exit code =
        cli_resolve_certain(context, view, &signer->team, words, &claim);

    if (code == CLI_DONE) {
        code = cli_builder_signer(view, signer, &editor);
    }
    if (code == CLI_DONE) {
        code = gather(view, &claim, editor, &verdicts);
    }
    if (code == CLI_DONE) {
        code =
            verdicts.count == 0 ? report_none(&claim) : show(view, &verdicts);
    }
    if (code == CLI_DONE && verdicts.count > 1) {
        cli_report("%zu verdicts on that claim wait for your approval. Give "
                   "the id of one.",
                   verdicts.count);
        return CLI_USAGE;
    }
    if (code == CLI_DONE) {
        *id_out = verdicts.items[0];
    }
    return code;
}
