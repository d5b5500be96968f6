/* SPDX-License-Identifier: Apache-2.0 */
#include "outgoing.h"

#include "formats/quote/phrases.h"
#include "notes.h"
#include "protocol/kind_row.h"
#include "protocol/kinds/plan.h"
#include "protocol/reading/reading.h"
#include "protocol/record/earlier.h"
#include "store/chain/withheld.h"
#include "store/desk/gate.h"
#include "store/handle.h"
#include "store/log.h"
#include "store/public/cover.h"

struct visiting {
    struct blackout_outgoing outgoing;
    blackout_outgoing_fn visit;
    void *context;
    bool is_planned;
    bool has_stopped;
};

static bool is_for_readers(uint64_t kind)
{
    const struct assay_kind_row *row = assay_kind_row(kind);

    return row != NULL && (row->is_searched || row->replies_to != 0 ||
                           kind == ASSAY_KIND_PAGE_NOTICE);
}

static void offer(struct visiting *visiting, const struct store_row *row)
{
    struct blackout_outgoing *outgoing = &visiting->outgoing;
    bool is_public = false;

    outgoing->row = *row;
    if (!visiting->has_stopped && is_for_readers(row->record.payload.kind) &&
        (visiting->is_planned ||
         (store_gate_shows(outgoing->view, STORE_AT_HOME, &row->record,
                           &is_public) == ASSAY_OK &&
          is_public)) &&
        blackout_body_read(&row->record, &outgoing->body)) {
        visiting->has_stopped = !visiting->visit(visiting->context, outgoing);
    }
}

static void offer_with_released(struct visiting *visiting,
                                const struct store_row *row)
{
    struct store_view *view = visiting->outgoing.view;
    struct store_row released;

    offer(visiting, row);
    for (size_t i = 0; i < row->record.payload.about_count; i++) {
        const struct assay_about *about = &row->record.payload.about[i];

        if (about->relation == ASSAY_REL_RELEASES &&
            store_view_by_id(view, &about->id, &released) == ASSAY_OK) {
            offer(visiting, &released);
        }
    }
}

enum assay_err blackout_outgoing_each(struct store_ledger *ledger,
                                      struct store_view *view,
                                      uint64_t after_lsn,
                                      blackout_outgoing_fn visit, void *context)
{
    struct visiting visiting = {.outgoing = {.ledger = ledger, .view = view},
                                .visit = visit,
                                .context = context};
    struct store_row row = {.lsn = after_lsn};
    struct store_log log;
    enum assay_err err = ASSAY_OK;

    while (!visiting.has_stopped &&
           (err = store_view_next(view, row.lsn, &row)) == ASSAY_OK &&
           (err = store_log_find(view, assay_record_log(&row.record), &log)) ==
               ASSAY_OK) {
        visiting.outgoing.team = log.team;
        visiting.outgoing.grant = log.grant;
        offer_with_released(&visiting, &row);
    }
    return assay_allow_not_found(err);
}

void blackout_outgoing_planned(struct store_view *view,
                               const struct assay_authority *by,
                               const struct assay_record *schedule,
                               blackout_outgoing_fn visit, void *context)
{
    struct visiting visiting = {.outgoing = {.ledger = store_view_ledger(view),
                                             .view = view,
                                             .team = by->team,
                                             .grant = by->grant},
                                .visit = visit,
                                .context = context,
                                .is_planned = true};
    struct store_row row = {};
    struct assay_plan plan;

    for (size_t i = 0; assay_plan_read(schedule, &plan) && i < plan.count;
         i++) {
        if (assay_record_parse(plan.items[i].envelope, plan.items[i].body,
                               &row.record, NULL) == ASSAY_OK) {
            offer_with_released(&visiting, &row);
        }
    }
}

bool blackout_outgoing_file(const struct blackout_outgoing *outgoing,
                            const struct assay_id *id,
                            struct store_row *row_out,
                            struct assay_capture *capture_out)
{
    const struct assay_record *record = &row_out->record;

    return id != nullptr &&
           store_view_by_id(outgoing->view, id, row_out) == ASSAY_OK &&
           record->payload.kind == ASSAY_KIND_CAPTURE &&
           record->body.data != nullptr &&
           blackout_is_of_team(outgoing->view, record, &outgoing->team) &&
           assay_capture_read(record->body, capture_out, nullptr) == ASSAY_OK;
}

bool blackout_outgoing_page(const struct blackout_outgoing *outgoing,
                            const struct assay_capture *capture,
                            struct store_page *page_out)
{
    return assay_reading_has_text(capture->media_type) &&
           store_page_open(outgoing->ledger, capture, page_out) == ASSAY_OK;
}

struct looking {
    struct assay_buffer phrase;
    struct assay_buffer ranges;
};

static void look(void *context, struct assay_bytes *text,
                 enum fmt_option_form form)
{
    struct looking *looking = context;

    (void)form;
    fmt_phrases_find(&looking->phrase, *text, &looking->ranges);
}

/* False without memory, too. */
static bool has_words(const struct assay_record *record,
                      struct assay_bytes words)
{
    struct looking looking = {};
    struct blackout_body body;

    if (blackout_body_read(record, &body) &&
        fmt_phrases_add(&looking.phrase, words)) {
        blackout_body_each(&body, look, &looking);
    }
    const bool has_any = looking.ranges.len > 0;

    assay_buffer_clear(&looking.phrase);
    assay_buffer_clear(&looking.ranges);
    return has_any;
}

bool blackout_outgoing_is_old(const struct blackout_outgoing *outgoing,
                              struct assay_bytes words)
{
    const struct assay_payload *payload = &outgoing->row.record.payload;
    struct store_view *view = outgoing->view;
    struct store_row row;

    for (size_t i = 0; i < payload->about_count; i++) {
        const struct assay_about *about = &payload->about[i];

        if ((assay_names_earlier(&outgoing->row.record, &about->id) ||
             about->relation == ASSAY_REL_EDIT_OF ||
             about->relation == ASSAY_REL_MINOR_EDIT_OF) &&
            store_view_by_id(view, &about->id, &row) == ASSAY_OK &&
            has_words(&row.record, words) &&
            store_is_published(view, &about->id) &&
            !store_cover_is_any(
                store_cover_of(view, &outgoing->team, &about->id))) {
            return true;
        }
    }
    return false;
}
