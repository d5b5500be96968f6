/* SPDX-License-Identifier: Apache-2.0 */
#include "sheet.h"

#include "claimreview.h"
#include "formats/tables/csv.h"
#include "formats/tables/list_cells.h"
#include "store/chain/page_notices.h"
#include "store/presented/find_source.h"
#include "store/presented/read.h"
#include "store/public/export_view.h"
#include "store/teams/rooms.h"
#include "system/array.h"
#include "workbook.h"

#include <stdio.h>
#include <stdlib.h>

/* Two columns tell of a review or a change, and an import passes over them.
 * Released files have them after this field. */
#define NOTICE_AFTER FMT_FIELD_RECORD

/* clang-format off */
#define KEY_COLUMNS {"assay-id", 20}, {"assay-page", 30}
#define FINDING_COLUMNS                                                        \
    KEY_COLUMNS, {"assay-desk", 16}, {"assay-claim", 60},                      \
    {"assay-speaker", 20}, {"assay-rating", 16}, {"assay-word", 16}

/* These follow the fields of a check, and an import passes over them, too. */
static const struct export_column check_columns[] = {
    KEY_COLUMNS, {"assay-word", 16}, {}};
static const struct export_column citation_columns[] = {
    FINDING_COLUMNS, {"assay-source", 20}, {"assay-url", 40},
    {"assay-title", 40}, {"assay-stance", 14}, {"assay-note", 60},
    {"assay-traced-from", 20}, {"assay-page-notice", 16},
    {"assay-page-reason", 40}, {"assay-stale", 16}, {}};
static const struct export_column version_columns[] = {
    FINDING_COLUMNS, {"assay-verdict", 20}, {"assay-time", 22},
    {"assay-state", 14}, {"assay-change", 14}, {"assay-note", 40},
    {"assay-headline", 40}, {"assay-rationale", 60}, {}};
/* clang-format on */

/* One team's part of a sheet, and the check at hand. */
struct filling {
    struct export_sheet *sheet;
    struct store_view *view;
    const char *room_url;
    struct workflow_check held;
};

/* A source that a check rests on. */
struct citation {
    struct assay_id id;
    const struct store_source *source; /* NULL behind the chain's first page. */
    const struct store_source *from;   /* NULL unless a trace leads here. */
    struct assay_bytes trace_note;
};

static void write_cell(const struct fmt_check *check, size_t field,
                       struct assay_buffer *cell)
{
    if (fmt_columns[field].is_text) {
        assay_buffer_add(cell, check->texts[fmt_columns[field].text]);
    } else if (field == FMT_FIELD_APPEARANCES) {
        fmt_lists_write(&check->appearances, cell);
    } else if (field == FMT_FIELD_TOPICS) {
        fmt_lists_write(&check->topics, cell);
    } else if (field == FMT_FIELD_SOURCES) {
        fmt_lists_write_sources(check, cell);
    } else if (field == FMT_FIELD_RATING && check->rating != 0) {
        assay_buffer_add(cell,
                         assay_bytes_of(assay_rating_name(check->rating)));
    } else if (field == FMT_FIELD_RECORD) {
        assay_buffer_add(
            cell, assay_bytes_of(check->is_verdict ? "verdict" : "evidence"));
    }
}

static void put(struct export_sheet *sheet, struct assay_bytes text)
{
    if (sheet->is_workbook) {
        export_workbook_add(sheet->workbook, text);
        return;
    }
    sheet->column = (sheet->column + 1) % sheet->column_count;
    fmt_csv_put(sheet->out, text, sheet->column > 0 ? ',' : '\n');
}

static void put_word(struct export_sheet *sheet, const char *word)
{
    put(sheet, assay_bytes_of(word));
}

static void put_id(struct export_sheet *sheet, enum assay_id_type type,
                   const struct assay_id *id)
{
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(type, id->hash, text);
    put_word(sheet, text);
}

/* The cell stays empty for 0. */
static void put_time(struct export_sheet *sheet, uint64_t time_s)
{
    char time[FMT_TIME_MAX] = "";

    if (time_s != 0) {
        (void)fmt_time_rfc3339(time_s, time);
    }
    put_word(sheet, time);
}

static void put_rating_word(struct export_sheet *sheet, struct assay_bytes word,
                            enum assay_rating rating)
{
    char plain[ASSAY_NAME_MAX];

    put(sheet,
        word.len > 0 || rating == 0 ? word : export_plain_word(rating, plain));
}

static void put_keys(const struct filling *filling)
{
    char claim[ASSAY_ID_TEXT_MAX];
    char page[ASSAY_URL_MAX + sizeof("/claim//") + ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_CLAIM, filling->held.claim_id.hash, claim);
    (void)snprintf(page, sizeof(page), "%sclaim/%s/", filling->room_url, claim);
    put_id(filling->sheet, ASSAY_ID_CLAIM, &filling->held.check_id);
    put_word(filling->sheet, page);
}

static void put_check_word(const struct filling *filling)
{
    const struct fmt_check *check = &filling->held.check;

    put_rating_word(filling->sheet,
                    check->is_verdict ? filling->held.item.word
                                      : check->texts[FMT_CHECK_WORD],
                    check->rating);
}

static enum assay_err add_check(const struct filling *filling)
{
    const struct workflow_check *held = &filling->held;
    struct export_sheet *sheet = filling->sheet;

    for (size_t field = 0; field < FMT_FIELD_COUNT; field++) {
        if (fmt_columns[field].width > 0) {
            sheet->cell.len = 0;
            write_cell(&held->check, field, &sheet->cell);
            put(sheet, assay_buffer_bytes(&sheet->cell));
        }
        if (field == NOTICE_AFTER) {
            put_word(sheet, store_event_name(held->notice));
            put_time(sheet, held->notice_s);
        }
    }
    put_keys(filling);
    put_check_word(filling);
    sheet->row_count++;
    return ASSAY_OK;
}

static enum assay_err read_check(const struct filling *filling,
                                 struct store_check **check_out)
{
    const struct store_viewer viewer = {
        .view = filling->view,
        .desk = store_item_team(&filling->held.item),
        .is_export = true};

    return store_check_read(&viewer, &filling->held.claim_id,
                            &(struct store_check_options){}, check_out);
}

/* Each source is listed once, which ends circles. */
static void list_citation(const struct store_check *check,
                          struct assay_buffer *list, struct citation citation)
{
    const struct citation *all = system_array_items(list);
    bool is_new = true;

    citation.source = store_check_find_source(check, &citation.id);
    if (citation.source != nullptr) {
        citation.id = citation.source->item.id;
        is_new = store_item_is_live(&citation.source->item) &&
                 !citation.source->item.is_waiting;
    }
    for (size_t i = 0; is_new && i < list->len / sizeof(*all); i++) {
        is_new = !assay_id_equal(&all[i].id, &citation.id);
    }
    if (is_new) {
        SYSTEM_ARRAY_ADD(list, citation);
    }
}

/* A source without an address gets no row, but its traces may lead to one. */
static void list_citations(const struct workflow_check *held,
                           const struct store_check *check,
                           struct assay_buffer *list)
{
    const struct assay_id *ids = system_array_items(&held->source_ids);
    const struct store_verdict *verdict =
        store_check_find(check, &held->item.id);

    for (size_t i = 0; i < held->check.source_count; i++) {
        if (held->check.sources[i].is_cited) {
            list_citation(check, list, (struct citation){.id = ids[i]});
        }
    }
    for (size_t i = 0; verdict != nullptr && i < verdict->cite_count; i++) {
        list_citation(check, list, (struct citation){.id = verdict->cites[i]});
    }
    for (size_t i = 0; i < list->len / sizeof(struct citation); i++) {
        const struct citation *all = system_array_items(list);
        const struct store_source *from = all[i].source;

        for (const struct store_trace *trace = from != nullptr ? from->traces
                                                               : nullptr;
             trace != nullptr; trace = trace->next) {
            list_citation(check, list,
                          (struct citation){.id = trace->basis->item.id,
                                            .from = from,
                                            .trace_note = trace->note});
        }
    }
}

/* A page may be both retracted and gone, so each notice gets a line. */
static void put_page_notices(struct export_sheet *sheet,
                             const struct store_source *source, bool as_reasons)
{
    sheet->cell.len = 0;
    for (const struct store_page_notice *notice =
             source != nullptr ? source->page_notices : nullptr;
         notice != nullptr; notice = notice->next) {
        assay_buffer_add(&sheet->cell,
                         assay_bytes_of(sheet->cell.len > 0 ? "\n" : ""));
        assay_buffer_add(&sheet->cell,
                         as_reasons ? notice->said.reason
                                    : assay_bytes_of(assay_page_event_name(
                                          notice->said.event)));
    }
    put(sheet, assay_buffer_bytes(&sheet->cell));
}

static const char *why_stale(const struct store_verdict *verdict)
{
    if (verdict != nullptr && verdict->stale_source != nullptr) {
        return store_doubt_name(verdict->stale_source->doubt);
    }
    return verdict != nullptr && verdict->item.basis.is_stale ? "basis" : "";
}

static void add_citation(const struct filling *filling,
                         const struct citation *citation, const char *stale)
{
    const struct fmt_check *check = &filling->held.check;
    struct export_sheet *sheet = filling->sheet;
    struct assay_source source;
    struct store_row row;

    if (store_view_by_id(filling->view, &citation->id, &row) != ASSAY_OK ||
        row.record.body.data == nullptr ||
        assay_source_read(row.record.body, &source, nullptr) != ASSAY_OK) {
        return;
    }
    const struct assay_bytes url =
        workflow_check_address(filling->view, &source.place);

    if (url.len == 0) {
        return;
    }
    put_keys(filling);
    put(sheet, check->texts[FMT_CHECK_DESK]);
    put(sheet, check->texts[FMT_CHECK_CLAIM]);
    put(sheet, check->texts[FMT_CHECK_SPEAKER]);
    put_word(sheet, assay_rating_name(check->rating));
    put_check_word(filling);
    put_id(sheet, ASSAY_ID_SOURCE, &citation->id);
    put(sheet, url);
    put(sheet, source.title);
    /* A traced source's stance and note may be about another claim. */
    if (citation->from != nullptr) {
        put_word(sheet, "");
        put(sheet, citation->trace_note);
        put_id(sheet, ASSAY_ID_SOURCE, &citation->from->item.id);
    } else {
        put_word(sheet, assay_stance_name(source.stance));
        put(sheet, source.note);
        put_word(sheet, "");
    }
    put_page_notices(sheet, citation->source, false);
    put_page_notices(sheet, citation->source, true);
    put_word(sheet, stale);
    sheet->row_count++;
}

static enum assay_err add_citations(const struct filling *filling)
{
    struct assay_buffer list = {};
    struct store_check *check = nullptr;
    enum assay_err err = read_check(filling, &check);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    list_citations(&filling->held, check, &list);
    const struct citation *all = system_array_items(&list);
    const char *stale =
        why_stale(store_check_find(check, &filling->held.item.id));

    for (size_t i = 0; i < list.len / sizeof(*all); i++) {
        add_citation(filling, &all[i], stale);
    }
    err = assay_buffer_err(&list);
    assay_buffer_clear(&list);
    store_check_free(check);
    return err;
}

static void add_version(const struct filling *filling,
                        const struct store_verdict *verdict)
{
    const struct store_item *item = &verdict->item;
    const struct assay_publication *dated = &item->publication;
    const struct store_statement *on = verdict->on->readable;
    struct export_sheet *sheet = filling->sheet;
    struct store_event event = verdict->event;

    if (dated->is_moved) {
        event = (struct store_event){.kind = dated->is_minor_edit
                                                 ? STORE_EVENT_MINOR_EDIT
                                                 : STORE_EVENT_MOVED,
                                     .time_s = dated->moved_s};
    }
    put_keys(filling);
    put(sheet, item->team_name);
    put(sheet, on->claim->text);
    put(sheet, on->claim->speaker);
    put_word(sheet, assay_rating_name(item->rating));
    put_rating_word(sheet, item->word, item->rating);
    put_id(sheet, ASSAY_ID_VERDICT, &item->id);
    put_time(sheet, event.time_s);
    put_word(sheet, item->is_retracted    ? "retracted"
                    : verdict->is_current ? "current"
                                          : "replaced");
    put_word(sheet, store_event_name(event.kind));
    put(sheet, event.text);
    put(sheet, verdict->verdict.headline);
    put(sheet, verdict->verdict.rationale);
    sheet->row_count++;
}

/* Whether readers had a verdict as a version of the team's check, and may still
 * get its words. */
static bool is_version(const struct store_verdict *verdict,
                       const struct assay_id *team)
{
    return verdict->entry->is_public && verdict->entry->is_of_check &&
           store_version_is_by(verdict->entry, team) &&
           !verdict->item.is_blacked_out && verdict->item.rating != 0 &&
           verdict->verdict.rationale.len > 0;
}

static int compare_versions(const void *left, const void *right)
{
    const struct store_verdict *const *a = left;
    const struct store_verdict *const *b = right;

    return system_array_order((uintptr_t)(*a)->entry, (uintptr_t)(*b)->entry);
}

/* A check with two current verdicts comes twice, and is written with the first.
 */
static enum assay_err add_versions(const struct filling *filling)
{
    const struct workflow_check *held = &filling->held;
    const struct assay_id *team = store_item_team(&held->item);
    const struct assay_id *first = nullptr;
    struct store_check *check = nullptr;

    if (!held->check.is_verdict || team == nullptr) {
        return ASSAY_OK;
    }
    const enum assay_err err = read_check(filling, &check);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    const struct store_verdict **list = check->verdicts.list;

    if (check->verdicts.count > 1) {
        qsort((void *)list, check->verdicts.count, sizeof(*list),
              compare_versions);
    }
    for (size_t i = check->verdicts.count; i-- > 0;) {
        if (is_version(list[i], team) && list[i]->is_current &&
            !list[i]->is_doubled) {
            first = &list[i]->item.id;
        }
    }
    const bool is_first =
        first == nullptr || assay_id_equal(first, &held->item.id);

    for (size_t i = 0; is_first && i < check->verdicts.count; i++) {
        if (is_version(list[i], team)) {
            add_version(filling, list[i]);
        }
    }
    store_check_free(check);
    return ASSAY_OK;
}

static const struct {
    const struct export_column *columns;
    enum assay_err (*add)(const struct filling *filling);
} forms[] = {[EXPORT_CHECKS] = {check_columns, add_check},
             [EXPORT_CITATIONS] = {citation_columns, add_citations},
             [EXPORT_VERSIONS] = {version_columns, add_versions}};

static size_t list_fields(struct export_column *header)
{
    size_t count = 0;

    for (size_t field = 0; field < FMT_FIELD_COUNT; field++) {
        const struct fmt_column *column = &fmt_columns[field];

        if (column->width > 0) {
            header[count++] =
                (struct export_column){column->name, column->width};
        }
        if (field == NOTICE_AFTER) {
            header[count++] = (struct export_column){"assay-notice", 16};
            header[count++] = (struct export_column){"assay-notice-at", 22};
        }
    }
    return count;
}

enum assay_err export_sheet_begin(struct export_sheet *sheet)
{
    struct export_column header[EXPORT_WORKBOOK_COLUMNS_MAX];
    size_t count = sheet->rows == EXPORT_CHECKS ? list_fields(header) : 0;

    for (const struct export_column *column = forms[sheet->rows].columns;
         column->name != nullptr; column++) {
        header[count++] = *column;
    }
    sheet->column_count = count;
    if (sheet->is_workbook) {
        return export_workbook_new(header, count, &sheet->workbook);
    }
    fmt_csv_begin(sheet->out);
    for (size_t i = 0; i < count; i++) {
        put_word(sheet, header[i].name);
    }
    return assay_buffer_err(sheet->out);
}

enum assay_err export_sheet_add(struct export_sheet *sheet,
                                struct store_view *view,
                                const struct assay_id *team,
                                const struct export_selection *selection)
{
    struct filling filling = {.sheet = sheet, .room_url = sheet->room_url};
    struct assay_buffer room = {};
    struct store_export_view masked;
    uint64_t cursor = 0;
    enum assay_err err = store_export_view_begin(&masked, view, team);

    filling.view = masked.view;
    if (err == ASSAY_OK && filling.room_url == nullptr) {
        err = store_room_find(view, team, &room);
        filling.room_url = room.len > 0 ? (const char *)room.data : "/";
    }
    while (err == ASSAY_OK) {
        err = export_selection_next(selection, masked.view, team, &cursor,
                                    &filling.held);
        if (err == ASSAY_OK) {
            err = forms[sheet->rows].add(&filling);
            sheet->lacks_room |= sheet->room_url == nullptr && room.len == 0;
        }
    }
    workflow_check_clear(&filling.held);
    assay_buffer_clear(&room);
    err = store_export_view_end(&masked, err);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(&sheet->cell) : err;
}

enum assay_err export_sheet_end(struct export_sheet *sheet)
{
    return sheet->is_workbook ? export_workbook_end(sheet->workbook, sheet->out)
                              : assay_buffer_err(sheet->out);
}

void export_sheet_clear(struct export_sheet *sheet)
{
    export_workbook_free(sheet->workbook);
    assay_buffer_clear(&sheet->cell);
}
