/* SPDX-License-Identifier: Apache-2.0 */
#include "stored_check.h"

#include "protocol/reading/ascii.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/article.h"
#include "protocol/rules/review.h"
#include "protocol/rules/same_words.h"
#include "signed_article.h"
#include "store/chain/original.h"
#include "store/chain/version.h"
#include "store/chain/wordings.h"
#include "store/desk/gate.h"
#include "store/desk/stage.h"
#include "store/fact_check/date.h"
#include "store/fact_check/verdicts.h"
#include "store/log.h"
#include "store/presented/read.h"
#include "store/public/cover.h"
#include "store/reads.h"
#include "store/refs.h"
#include "system/array.h"

#define NOTE_START "Found \""
#define DAY_LEN 10

/* The rationale follows the first empty line that is not in the desk's word. */
static struct assay_bytes rationale_of(const struct assay_source *source)
{
    const struct assay_bytes note = source->note;
    const struct assay_bytes word = source->check.word;
    const size_t word_end = strlen(NOTE_START) + word.len;
    const bool has_word = assay_bytes_equal(
        assay_ascii_slice(note, strlen(NOTE_START), word_end), word);
    const size_t gap = assay_ascii_find(note, has_word ? word_end : 0, "\n\n");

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
    fmt_check_from_body(&held->check, fmt_source_fields, &source);
    texts[FMT_CHECK_URL] = source.place.url;
    texts[FMT_CHECK_RATIONALE] = rationale_of(&source);
    return true;
}

static bool read_verdict(struct workflow_check *held)
{
    struct assay_verdict verdict;

    if (assay_verdict_read(held->row.record.body, &verdict, NULL) != ASSAY_OK) {
        return false;
    }
    fmt_check_from_body(&held->check, fmt_verdict_fields, &verdict);
    held->check.is_verdict = true;
    return true;
}

static void take_claim(struct store_view *view, struct workflow_check *held)
{
    struct assay_claim *claim = &held->claim;
    struct fmt_check *check = &held->check;

    fmt_check_from_body(check, fmt_claim_fields, claim);
    check->topics =
        (struct fmt_check_texts){claim->topics.items, claim->topics.count};
    check->appearances = (struct fmt_check_texts){held->appearances, 0};
    for (size_t i = 0; i < claim->place_count; i++) {
        const struct assay_bytes url =
            workflow_check_address(view, &claim->places[i]);

        if (url.data != NULL) {
            held->appearances[check->appearances.count++] = url;
        }
    }
}

/* A verdict on a blacked-out wording holds for its copy. */
static enum assay_err find_wording(struct store_view *view,
                                   const struct assay_id *id,
                                   struct store_row *row_out,
                                   struct store_stage *stage_out)
{
    struct assay_validity *validity = NULL;
    enum assay_err err = store_stage_find(view, id, row_out, stage_out);

    if (err != ASSAY_OK || row_out->record.body.data != NULL) {
        return err;
    }
    struct assay_record copy = row_out->record;

    err = store_view_validity(view, &validity);
    if (err == ASSAY_OK) {
        err = assay_publication_follow(store_view_logs(view), validity, &copy);
    }
    return err == ASSAY_OK
               ? store_stage_find(view, &copy.id, row_out, stage_out)
               : err;
}

/* Whether the claim's current wording has the same words as this older one. */
static bool lives_on(struct store_view *view, const struct store_row *row,
                     struct assay_bytes text)
{
    struct store_wordings wordings;
    struct assay_claim claim;
    struct store_row current;

    return store_wordings_find(view, &row->record.id, STORE_FOR_PUBLIC,
                               &wordings) == ASSAY_OK &&
           !assay_id_equal(&wordings.current, &row->record.id) &&
           store_view_by_id(view, &wordings.current, &current) == ASSAY_OK &&
           current.record.body.data != NULL &&
           assay_claim_read_into(current.record.body, &claim, NULL) ==
               ASSAY_OK &&
           assay_same_words(claim.text, text);
}

static enum assay_err read_claim(struct store_view *view,
                                 struct workflow_check *held)
{
    struct store_stage stage;
    struct store_row row;
    enum assay_err err = find_wording(view, &held->claim_id, &row, &stage);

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
    held->is_claim_withdrawn = stage.is_dropped && !stage.is_replaced &&
                               !lives_on(view, &row, held->claim.text);
    held->is_withdrawn = held->is_claim_withdrawn || held->item.is_retracted ||
                         held->item.validity.state != ASSAY_STANDS;
    err = store_gate_shows(view, STORE_AT_HOME, &row.record, &held->is_public);
    return err == ASSAY_OK && held->is_public
               ? store_gate_shows(view, STORE_AT_HOME, &held->row.record,
                                  &held->is_public)
               : err;
}

static void take_date(struct workflow_check *held)
{
    struct assay_bytes *date = &held->check.texts[FMT_CHECK_PUBLISHED];

    if (date->len == 0 &&
        fmt_time_rfc3339(store_date_of(&held->item).time_s, held->public_on)) {
        *date = (struct assay_bytes){(const uint8_t *)held->public_on, DAY_LEN};
    }
}

static enum assay_err weigh_verdict(struct store_view *view,
                                    struct workflow_check *held)
{
    const struct assay_authority *author = held->item.validity.authority;
    enum store_version_state state = STORE_VERSION_NONE;
    struct store_approvals approvals;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err =
        store_stage_approvals(view, &held->item.id, author, &approvals);

    held->check.texts[FMT_CHECK_DESK] = held->item.team_name;
    take_date(held);
    held->is_public &= err == ASSAY_OK && approvals.lacking == 0;
    if (err == ASSAY_OK) {
        err = store_verdicts_newer(view, &held->item, &cursor, &row);
        held->has_newer = err == ASSAY_OK || held->item.is_overtaken;
        err = assay_allow_not_found(err);
    }
    if (err == ASSAY_OK) {
        err = store_version_state(view, &held->row.record, &state);
    }
    held->is_replaced =
        state == STORE_VERSION_SUPERSEDED || held->item.is_overtaken;
    held->is_withdrawn |= state == STORE_VERSION_OUTDATED;
    return err;
}

/* Whether a source is a copy of the article that an earlier version has saved.
 */
static bool is_older_copy(struct store_view *view, const struct store_row *row,
                          const struct assay_source *source,
                          const struct workflow_check *held)
{
    return held->check.is_verdict && assay_article_is_copy(source) &&
           row->lsn < workflow_article_of(view, &held->row.record).source_lsn;
}

static enum assay_err add_source(struct store_view *view, struct store_row *row,
                                 struct workflow_check *held)
{
    const bool is_cited =
        assay_record_names(&held->row.record, ASSAY_REL_CITES, &row->record.id);
    struct assay_source source;
    struct store_stage stage;
    enum assay_err err = store_gate_row(view, STORE_AT_HOME, row);

    if (err != ASSAY_OK || row->record.body.data == NULL ||
        assay_source_read(row->record.body, &source, NULL) != ASSAY_OK ||
        (!is_cited && (source.check.desk.data != NULL ||
                       is_older_copy(view, row, &source, held)))) {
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
        SYSTEM_ARRAY_ADD(&held->source_ids, row->record.id);
    }
    return err;
}

/* A verdict may cite the sources of another claim. */
static enum assay_err add_cited_elsewhere(struct store_view *view,
                                          const struct assay_joined *wordings,
                                          struct workflow_check *held)
{
    const struct assay_payload *payload = &held->row.record.payload;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        const bool is_source =
            payload->about[i].relation == ASSAY_REL_CITES &&
            store_view_by_id(view, &payload->about[i].id, &row) == ASSAY_OK &&
            row.record.payload.kind == ASSAY_KIND_SOURCE;
        const struct assay_id *on =
            is_source ? assay_record_about(&row.record, ASSAY_REL_ON) : NULL;

        if (on != NULL &&
            assay_joining_index(wordings, on) == wordings->count) {
            err = add_source(view, &row, held);
        }
    }
    return err;
}

static enum assay_err add_sources_on(struct store_view *view,
                                     const struct assay_id *claim,
                                     struct workflow_check *held)
{
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_refs_next(view, claim, ASSAY_KIND_SOURCE, &cursor, &row);
        if (err == ASSAY_OK && assay_record_is_on(&row.record, claim)) {
            err = add_source(view, &row, held);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Whether the desk gives a verdict's rating for a check today. */
static bool is_given(const struct store_check *check,
                     const struct workflow_check *held)
{
    if (check->statements->shown->state == STORE_STATE_WITHDRAWN ||
        (check->state == STORE_STATE_REPLACED && held->is_for_readers)) {
        return false;
    }
    const struct store_verdict *verdict =
        store_check_find(check, &held->item.id);

    return verdict != NULL && verdict->is_current && !verdict->is_doubled;
}

/* Takes the wording and the notice from the presented check. */
static enum assay_err follow_presented(struct store_view *view,
                                       struct workflow_check *held)
{
    const struct store_viewer viewer = {
        .view = view, .desk = store_item_team(&held->item), .is_export = true};
    struct store_check *check = NULL;
    const enum assay_err err = store_check_read(
        &viewer, &held->claim_id, &(struct store_check_options){}, &check);

    if (err != ASSAY_OK) {
        return err;
    }
    const struct store_event *notice = &check->notice;
    const bool is_listed = !held->check.is_verdict || is_given(check, held);

    held->notice = notice->kind == STORE_EVENT_RETRACTED ? STORE_EVENT_CHANGED
                                                         : notice->kind;
    held->notice_s = notice->time_s;
    held->notice_text = notice->text;
    held->check_id = check->first->item->id;
    held->claim_id = check->statements->shown->item->id;
    store_check_free(check);
    return is_listed ? read_claim(view, held) : ASSAY_E_NOT_FOUND;
}

static enum assay_err read_at(struct store_view *view, uint64_t lsn,
                              struct workflow_check *held)
{
    const enum assay_err err = store_reads_note_indexed(
        view, store_view_by_lsn(view, lsn, &held->row));

    return err == ASSAY_OK ? workflow_check_read(view, held) : err;
}

/* Goes through a team's logs until read finds a check. */
static enum assay_err
find_next(struct store_view *view, const struct assay_id *team,
          uint64_t *cursor_lsn,
          enum assay_err (*read)(struct store_view *view, uint64_t lsn,
                                 struct workflow_check *held),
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
    while (err == ASSAY_OK && (err = store_log_next_of(view, &query, &after_log,
                                                       &log)) == ASSAY_OK) {
        while ((err = store_log_step(view, log.log_lsn, &cursor)) == ASSAY_OK) {
            err = read(view, cursor.lsn, held);
            if (err != ASSAY_E_NOT_FOUND) {
                *cursor_lsn = cursor.lsn;
                return err;
            }
        }
        cursor = (struct store_log_cursor){0, 0};
        err = assay_allow_not_found(err);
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

enum assay_err workflow_check_reword(struct store_view *view,
                                     struct workflow_check *held,
                                     struct store_wordings *wordings_out)
{
    const struct assay_id signed_id = held->claim_id;
    enum assay_err err =
        store_wordings_find(view, &signed_id, STORE_FOR_PUBLIC, wordings_out);

    if (err != ASSAY_OK || assay_id_equal(&wordings_out->current, &signed_id)) {
        return err;
    }
    held->claim_id = wordings_out->current;
    return read_claim(view, held);
}

/* True after a failure, too, which the walk over the chain then reports. */
static bool may_have_retracted_verdict(struct store_view *view,
                                       const struct assay_id *claim)
{
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while ((err = store_refs_next(view, claim, ASSAY_KIND_VERDICT, &lsn,
                                  &row)) == ASSAY_OK) {
        uint64_t retraction = 0;

        if (store_refs_step(view, &row.record.id, ASSAY_KIND_RETRACT,
                            &retraction) != ASSAY_E_NOT_FOUND) {
            return true;
        }
    }
    return err != ASSAY_E_NOT_FOUND;
}

/* Leaves out what the desk from which the check was taken has corrected. */
static enum assay_err follow_original(struct store_view *view,
                                      struct workflow_check *held)
{
    struct assay_bytes *texts = held->check.texts;
    struct store_original original;
    struct store_corrected speaker;
    enum assay_err err = store_basis_follow(view, &held->item, &original);

    if (original.has_changed) {
        texts[FMT_CHECK_HEADLINE] = original.words.headline;
        texts[FMT_CHECK_RATIONALE] = original.words.rationale;
    }
    if (err == ASSAY_OK) {
        err = store_original_speaker(view, &held->claim_id, held->claim.speaker,
                                     &speaker);
    }
    if (err == ASSAY_OK && speaker.is_corrected) {
        texts[FMT_CHECK_SPEAKER] = ASSAY_BYTES_NONE;
    }
    return err;
}

/* A report that shares its claim with a verdict doesn't name the speaker whom
 * that verdict's desk has put in later. */
static void drop_later_speaker(struct store_view *view,
                               struct assay_bytes reported,
                               struct workflow_check *held)
{
    uint64_t lsn = 0;

    if (!held->check.is_verdict &&
        !assay_same_words(reported, held->claim.speaker) &&
        store_refs_step(view, &held->claim_id, ASSAY_KIND_VERDICT, &lsn) ==
            ASSAY_OK) {
        held->check.texts[FMT_CHECK_SPEAKER] = ASSAY_BYTES_NONE;
    }
}

enum assay_err workflow_check_complete(struct store_view *view,
                                       struct workflow_check *held)
{
    if (held->item.basis.is_stale) {
        return ASSAY_E_NOT_FOUND;
    }
    const struct assay_bytes checked_text = held->claim.text;
    const struct assay_bytes checked_speaker = held->claim.speaker;
    struct store_wordings wordings;
    enum assay_err err =
        store_wordings_find(view, &held->claim_id, STORE_FOR_PUBLIC, &wordings);

    held->notice = STORE_EVENT_NONE;
    held->notice_s = 0;
    held->notice_text = ASSAY_BYTES_NONE;
    held->check_id = held->claim_id;
    held->sources.len = 0;
    held->source_ids.len = 0;
    /* Most checks never changed, and are not worth the walk over a chain. */
    if (err == ASSAY_OK &&
        (wordings.all.count > 1 || held->item.review.is_open ||
         assay_has_earlier(&held->row.record) ||
         (held->check.is_verdict &&
          may_have_retracted_verdict(view, &held->claim_id)))) {
        err = follow_presented(view, held);
    }
    /* A rating goes out only with the words that it was given for. */
    if (err == ASSAY_OK && !assay_same_words(checked_text, held->claim.text)) {
        held->claim.text = checked_text;
        held->check.texts[FMT_CHECK_CLAIM] = checked_text;
    }
    if (err == ASSAY_OK) {
        drop_later_speaker(view, checked_speaker, held);
        err = follow_original(view, held);
    }
    if (err == ASSAY_OK) {
        err = add_cited_elsewhere(view, &wordings.all, held);
    }
    for (size_t i = 0; err == ASSAY_OK && i < wordings.all.count; i++) {
        err = add_sources_on(view, &wordings.all.claims[i].id, held);
    }
    held->check.sources = (void *)held->sources.data;
    held->check.source_count = held->sources.len / sizeof(*held->check.sources);
    held->sources.has_failed |= held->source_ids.has_failed;
    return err == ASSAY_OK ? assay_buffer_err(&held->sources) : err;
}

enum assay_err workflow_check_current(struct store_view *view, uint64_t lsn,
                                      struct workflow_check *held)
{
    struct store_fence fence = store_fence_begin(view);
    enum assay_err err = read_at(view, lsn, held);

    if (err == ASSAY_OK) {
        err = workflow_check_is_current(held)
                  ? workflow_check_complete(view, held)
                  : ASSAY_E_NOT_FOUND;
    }
    return store_fence_end(&fence, err);
}

enum assay_err workflow_check_next(struct store_view *view,
                                   const struct assay_id *team,
                                   uint64_t *cursor_lsn,
                                   struct workflow_check *held)
{
    return find_next(view, team, cursor_lsn, read_at, held);
}

enum assay_err workflow_check_next_current(struct store_view *view,
                                           const struct assay_id *team,
                                           uint64_t *cursor_lsn,
                                           struct workflow_check *held)
{
    return find_next(view, team, cursor_lsn, workflow_check_current, held);
}

bool workflow_check_is_current(const struct workflow_check *held)
{
    return held->is_public && !held->is_withdrawn && !held->is_replaced;
}

bool workflow_check_was_removed(struct store_view *view,
                                const struct workflow_check *held)
{
    uint64_t lsns[2] = {0, 0};

    return assay_record_about(&held->row.record, ASSAY_REL_EDITED_FROM) !=
               NULL ||
           store_refs_step(view, &held->claim_id, ASSAY_KIND_TAKEDOWN,
                           &lsns[0]) == ASSAY_OK ||
           store_refs_step(view, &held->row.record.id, ASSAY_KIND_TAKEDOWN,
                           &lsns[1]) == ASSAY_OK;
}

void workflow_check_clear(struct workflow_check *held)
{
    assay_buffer_clear(&held->sources);
    assay_buffer_clear(&held->source_ids);
}

struct assay_bytes workflow_check_address(struct store_view *view,
                                          const struct assay_place *place)
{
    struct assay_capture capture;
    struct store_row row;

    if (place->url.data == NULL && place->has_capture &&
        store_view_by_id(view, &place->capture, &row) == ASSAY_OK &&
        row.record.payload.kind == ASSAY_KIND_CAPTURE &&
        store_gate_row(view, STORE_AT_HOME, &row) == ASSAY_OK &&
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
