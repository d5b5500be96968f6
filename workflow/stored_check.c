/* SPDX-License-Identifier: Apache-2.0 */
#include "stored_check.h"

#include "protocol/reading/ascii.h"
#include "store/desk/gate.h"
#include "store/desk/stage.h"
#include "store/log.h"
#include "store/refs.h"

#define NOTE_START "Found \""
#define DAY_LEN 10

static struct assay_bytes rationale_of(struct assay_bytes note)
{
    const size_t gap = assay_ascii_find(note, 0, "\n\n");

    if (!assay_bytes_equal(assay_ascii_slice(note, 0, strlen(NOTE_START)),
                           assay_bytes_of(NOTE_START))) {
        return note;
    }
    return gap + 2 < note.len ? assay_ascii_slice(note, gap + 2, note.len)
                              : ASSAY_BYTES_NONE;
}

static bool read_report(struct workflow_check *held)
{
    struct assay_bytes *texts = held->check.texts;
    struct assay_source source;

    if (assay_source_read(held->row.record.body, &source, NULL) != ASSAY_OK ||
        source.check.desk.data == NULL) {
        return false;
    }
    texts[FMT_CHECK_DESK] = source.check.desk;
    texts[FMT_CHECK_URL] = source.place.url;
    texts[FMT_CHECK_PUBLISHED] = source.check.date;
    texts[FMT_CHECK_WORD] = source.check.word;
    texts[FMT_CHECK_RATIONALE] = rationale_of(source.note);
    held->check.rating = source.check.rating;
    return true;
}

static bool read_verdict(struct workflow_check *held)
{
    struct assay_bytes *texts = held->check.texts;
    struct assay_verdict verdict;

    if (assay_verdict_read(held->row.record.body, &verdict, NULL) != ASSAY_OK) {
        return false;
    }
    if (verdict.published.data == NULL &&
        fmt_time_rfc3339(held->row.record.payload.time_s, held->signed_on)) {
        verdict.published =
            (struct assay_bytes){(const uint8_t *)held->signed_on, DAY_LEN};
    }
    texts[FMT_CHECK_URL] = verdict.review_url;
    texts[FMT_CHECK_PUBLISHED] = verdict.published;
    texts[FMT_CHECK_WORD] = verdict.label;
    texts[FMT_CHECK_LANG] = verdict.lang;
    texts[FMT_CHECK_RATIONALE] = verdict.rationale;
    held->check.rating = verdict.rating;
    held->check.is_verdict = true;
    return true;
}

static void take_claim(struct store_view *view, struct workflow_check *held)
{
    struct assay_claim *claim = &held->claim;
    struct fmt_check *check = &held->check;

    check->texts[FMT_CHECK_CLAIM] = claim->text;
    check->texts[FMT_CHECK_SPEAKER] = claim->speaker;
    check->texts[FMT_CHECK_SAID] = claim->said;
    check->texts[FMT_CHECK_CLAIM_LANG] = claim->lang;
    check->topics =
        (struct fmt_check_texts){claim->topics.items, claim->topics.count};
    check->appearances.items = held->appearances;
    for (size_t i = 0; i < claim->place_count; i++) {
        const struct assay_bytes url =
            workflow_check_address(view, &claim->places[i]);

        if (url.data != NULL) {
            held->appearances[check->appearances.count++] = url;
        }
    }
}

static enum assay_err read_claim(struct store_view *view,
                                 struct workflow_check *held)
{
    struct store_stage stage;
    struct store_row row;
    enum assay_err err = store_stage_find(view, &held->claim_id, &row, &stage);

    if (err != ASSAY_OK) {
        return err;
    }
    if (row.record.payload.kind != ASSAY_KIND_CLAIM ||
        row.record.body.data == NULL ||
        assay_claim_read_into(row.record.body, &held->claim, NULL) !=
            ASSAY_OK) {
        return ASSAY_E_NOT_FOUND;
    }
    take_claim(view, held);
    held->is_withdrawn = stage.is_dropped || held->item.is_retracted ||
                         held->item.validity.state != ASSAY_STANDS;
    err = store_gate_shows(view, STORE_ANYBODY, &row.record, &held->is_public);
    return err == ASSAY_OK && held->is_public
               ? store_gate_shows(view, STORE_ANYBODY, &held->row.record,
                                  &held->is_public)
               : err;
}

/* The newer verdict may be on a better wording of the claim. */
static enum assay_err weigh_newer(struct store_view *view,
                                  struct store_row *newer,
                                  struct workflow_check *held)
{
    struct store_approvals approvals;
    struct store_item item;
    enum assay_err err = store_item_fill(view, newer, false, &item);

    if (err != ASSAY_OK || item.validity.state != ASSAY_STANDS ||
        item.is_retracted ||
        !assay_id_equal(&item.validity.authority->team,
                        &held->item.validity.authority->team)) {
        return err;
    }
    err = store_stage_approvals(view, &item.id, item.validity.authority,
                                &approvals);
    held->has_newer = true;
    held->is_replaced = err == ASSAY_OK && approvals.lacking == 0;
    return err;
}

static enum assay_err weigh_verdict(struct store_view *view,
                                    struct workflow_check *held)
{
    const struct assay_id *id = &held->item.id;
    struct store_approvals approvals;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = store_stage_approvals(
        view, id, held->item.validity.authority, &approvals);

    held->check.texts[FMT_CHECK_DESK] = held->item.team_name;
    held->is_public &= err == ASSAY_OK && approvals.lacking == 0;
    while (err == ASSAY_OK && !held->is_replaced) {
        err = store_refs_next(view, id, ASSAY_KIND_VERDICT, &cursor, &row);
        if (err == ASSAY_OK &&
            assay_record_names(&row.record, ASSAY_REL_SUPERSEDES, id)) {
            err = weigh_newer(view, &row, held);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err add_source(struct store_view *view, struct store_row *row,
                                 struct workflow_check *held)
{
    const bool is_cited =
        assay_record_names(&held->row.record, ASSAY_REL_CITES, &row->record.id);
    struct assay_source source;
    struct store_stage stage;
    enum assay_err err = store_gate_row(view, STORE_ANYBODY, row);

    if (err != ASSAY_OK || row->record.body.data == NULL ||
        assay_source_read(row->record.body, &source, NULL) != ASSAY_OK ||
        (source.check.desk.data != NULL && !is_cited)) {
        return err;
    }
    const struct fmt_check_source found = {
        .url = workflow_check_address(view, &source.place),
        .note = source.note,
        .stance = source.stance,
        .is_cited = is_cited || !held->check.is_verdict};
    err = store_stage_of(view, row, &stage);
    if (err == ASSAY_OK && !stage.is_dropped && found.url.data != NULL &&
        (is_cited || assay_id_equal(&stage.author->team,
                                    &held->item.validity.authority->team))) {
        assay_buffer_add(
            &held->sources,
            (struct assay_bytes){(const uint8_t *)&found, sizeof(found)});
    }
    return err;
}

/* A verdict on a corrected claim cites sources of the earlier wording. */
static enum assay_err add_cited_elsewhere(struct store_view *view,
                                          struct workflow_check *held)
{
    const struct assay_payload *payload = &held->row.record.payload;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_CITES &&
            store_view_by_id(view, &payload->about[i].id, &row) == ASSAY_OK &&
            row.record.payload.kind == ASSAY_KIND_SOURCE &&
            !assay_record_is_on(&row.record, &held->claim_id)) {
            err = add_source(view, &row, held);
        }
    }
    return err;
}

static enum assay_err next_in_log(struct store_view *view, uint64_t log_lsn,
                                  struct store_log_cursor cursor,
                                  struct workflow_check *held)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;

    while (err == ASSAY_E_NOT_FOUND) {
        err = store_log_next_row(view, log_lsn, &cursor, &held->row);
        if (err != ASSAY_OK) {
            return err;
        }
        err = workflow_check_read(view, held);
    }
    return err;
}

enum assay_err workflow_check_read(struct store_view *view,
                                   struct workflow_check *held)
{
    const struct assay_record *record = &held->row.record;
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    const uint64_t kind = record->payload.kind;

    held->check = (struct fmt_check){.is_verdict = false};
    held->is_replaced = false;
    held->has_newer = false;
    if (on == NULL || record->body.data == NULL ||
        !((kind == ASSAY_KIND_VERDICT && read_verdict(held)) ||
          (kind == ASSAY_KIND_SOURCE && read_report(held)))) {
        return ASSAY_E_NOT_FOUND;
    }
    enum assay_err err = store_item_fill(view, &held->row, false, &held->item);
    if (err != ASSAY_OK) {
        return err;
    }
    if (held->item.body != STORE_BODY_HELD ||
        held->item.validity.authority == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    held->claim_id = *on;
    err = read_claim(view, held);
    return err == ASSAY_OK && held->check.is_verdict ? weigh_verdict(view, held)
                                                     : err;
}

enum assay_err workflow_check_read_sources(struct store_view *view,
                                           struct workflow_check *held)
{
    struct store_row row;
    uint64_t cursor = 0;

    held->sources.len = 0;
    enum assay_err err = add_cited_elsewhere(view, held);
    while (err == ASSAY_OK) {
        err = store_refs_next(view, &held->claim_id, ASSAY_KIND_SOURCE, &cursor,
                              &row);
        if (err == ASSAY_OK &&
            assay_record_is_on(&row.record, &held->claim_id)) {
            err = add_source(view, &row, held);
        }
    }
    held->check.sources = (void *)held->sources.data;
    held->check.source_count = held->sources.len / sizeof(*held->check.sources);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(&held->sources) : err;
}

enum assay_err workflow_check_next(struct store_view *view,
                                   const struct assay_id *team,
                                   uint64_t *cursor_lsn,
                                   struct workflow_check *held)
{
    const struct store_log_query query = {.team = team};
    struct store_log_cursor cursor = {0, 0};
    struct store_log log;
    uint64_t after_log = 0;
    enum assay_err err = ASSAY_OK;

    if (*cursor_lsn != 0) {
        err = store_view_by_lsn(view, *cursor_lsn, &held->row);
        cursor = (struct store_log_cursor){held->row.record.payload.seq,
                                           *cursor_lsn};
        after_log = held->row.log_lsn - 1;
    }
    while (err == ASSAY_OK) {
        err = store_log_next_of(view, &query, &after_log, &log);
        if (err != ASSAY_OK) {
            break;
        }
        err = next_in_log(view, log.log_lsn, cursor, held);
        if (err != ASSAY_E_NOT_FOUND) {
            *cursor_lsn = held->row.lsn;
            break;
        }
        cursor = (struct store_log_cursor){0, 0};
        err = ASSAY_OK;
    }
    return err;
}

bool workflow_check_is_current(const struct workflow_check *held)
{
    return held->is_public && !held->is_withdrawn && !held->is_replaced;
}

void workflow_check_clear(struct workflow_check *held)
{
    assay_buffer_clear(&held->sources);
}

struct assay_bytes workflow_check_address(struct store_view *view,
                                          const struct assay_place *place)
{
    struct assay_capture capture;
    struct store_row row;

    if (place->url.data == NULL && place->has_capture &&
        store_view_by_id(view, &place->capture, &row) == ASSAY_OK &&
        row.record.payload.kind == ASSAY_KIND_CAPTURE &&
        store_gate_row(view, STORE_ANYBODY, &row) == ASSAY_OK &&
        row.record.body.data != NULL &&
        assay_capture_read(row.record.body, &capture, NULL) == ASSAY_OK) {
        return capture.url;
    }
    return place->url;
}

void workflow_check_write_note(const struct fmt_check *check,
                               struct assay_buffer *note)
{
    const struct assay_bytes *texts = check->texts;

    assay_buffer_add(note, assay_bytes_of(NOTE_START));
    assay_buffer_add(note, texts[FMT_CHECK_WORD]);
    assay_buffer_add(note, assay_bytes_of("\" by "));
    assay_buffer_add(note, texts[FMT_CHECK_DESK]);
    if (texts[FMT_CHECK_PUBLISHED].len > 0) {
        assay_buffer_add(note, assay_bytes_of(" on "));
        assay_buffer_add(note, texts[FMT_CHECK_PUBLISHED]);
    }
    assay_buffer_add_byte(note, '.');
    if (texts[FMT_CHECK_RATIONALE].len > 0) {
        assay_buffer_add(note, assay_bytes_of("\n\n"));
        assay_buffer_add(note, texts[FMT_CHECK_RATIONALE]);
    }
}
