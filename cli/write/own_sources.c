/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The sources that --cite-all cites include colleagues' drafts, but no hidden,
 * taken-down or retracted sources, and no discarded changes to a source.
 */
#include "own_sources.h"

#include "../report.h"
#include "confirm.h"
#include "protocol/rules/overtaken.h"
#include "store/desk/schedule.h"
#include "store/fact_check/wordings.h"
#include "store/public/cover.h"
#include "store/publish/edited.h"
#include "store/refs.h"

/* One more than a record can name, so that too many are refused. */
#define SOURCES_MAX (ASSAY_LIST_MAX + 1)

struct sources {
    struct assay_id ids[SOURCES_MAX];
    size_t count;
};

/* Whether a verdict that goes out at once would publish the source of an edit
 * that is or was scheduled. */
static bool is_reserved(const struct cli_statement *statement,
                        const struct store_item *source)
{
    const struct cli_publishing *publishing = &statement->context->publishing;
    struct store_schedule schedule;
    struct store_row verdict;

    return source->is_waiting && publishing->is_asked &&
           publishing->at_s == 0 &&
           store_edited_last_verdict(statement->view, &source->id, &verdict) &&
           assay_overtaken_base(&verdict.record) != NULL &&
           store_schedule_of_draft(statement->view, &statement->signer.team,
                                   &verdict.record, &schedule) == ASSAY_OK;
}

static bool is_citable(const struct cli_statement *statement,
                       const struct store_item *item)
{
    return item->validity.state == ASSAY_STANDS && !item->is_retracted &&
           item->body == STORE_BODY_HELD &&
           assay_id_equal(&item->validity.authority->team,
                          &statement->signer.team) &&
           !store_cover_is_any(
               store_cover_of(statement->view, NULL, &item->id)) &&
           !is_reserved(statement, item) &&
           !store_edited_drops_source(statement->view, &item->row->record);
}

static enum assay_err add_sources(const struct cli_statement *statement,
                                  const struct assay_id *claim,
                                  struct sources *sources)
{
    struct store_item item;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && sources->count < SOURCES_MAX) {
        err = store_refs_next(statement->view, claim, ASSAY_KIND_SOURCE,
                              &cursor, &row);
        if (err == ASSAY_OK) {
            err = store_item_fill(statement->view, &row, false, &item);
        }
        if (err == ASSAY_OK && assay_record_is_on(&row.record, claim) &&
            is_citable(statement, &item)) {
            sources->ids[sources->count++] = item.id;
        }
    }
    return assay_allow_not_found(err);
}

static enum cli_exit cite(struct cli_ids *cites, const struct sources *sources)
{
    enum cli_exit code = CLI_DONE;

    if (sources->count == 0) {
        cli_report(
            "--cite-all: your team has no source on this claim, or only hidden "
            "or withdrawn ones. To add one: assay source add CLAIM");
        return CLI_REFUSED;
    }
    for (size_t i = 0; code == CLI_DONE && i < sources->count; i++) {
        code = cli_ids_add(cites, &sources->ids[i]);
    }
    return code;
}

/* Unless verdicts wait, this publishes at once, so a person gets to stop that.
 * With --publish, the command asks by itself. */
static enum cli_exit warn(const struct cli_statement *statement)
{
    const struct cli_effect *effect = &statement->context->effect;

    if (effect->agreed != NULL) {
        return CLI_DONE;
    }
    cli_note("This verdict cites none of your team's sources on the claim. "
             "--cite-all would cite them.");
    return !statement->signer.does_team_hold && !effect->is_wanted &&
                   cli_confirm_asks(statement->args)
               ? cli_confirm_ask()
               : CLI_DONE;
}

enum cli_exit cli_own_sources_cite(struct cli_statement *statement,
                                   const struct assay_id *claim,
                                   struct cli_ids *cites)
{
    const bool cites_all = cli_args_has(statement->args, "cite-all");
    struct sources sources = {.count = 0};
    struct store_wordings wordings;

    if (!cites_all && cli_args_has(statement->args, "cite")) {
        return CLI_DONE;
    }
    enum assay_err err =
        store_wordings_find(statement->view, claim, STORE_FOR_DESK, &wordings);

    for (size_t i = 0; err == ASSAY_OK && i < wordings.all.count; i++) {
        err = add_sources(statement, &wordings.all.claims[i].id, &sources);
    }
    if (err != ASSAY_OK) {
        return cli_report_err("reading the claim's sources", err, NULL);
    }
    /* A session has just asked for the verdict's sources. */
    if (cites_all ||
        (statement->context->session != NULL && sources.count > 0)) {
        return cite(cites, &sources);
    }
    return sources.count > 0 ? warn(statement) : CLI_DONE;
}
