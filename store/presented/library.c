/* SPDX-License-Identifier: Apache-2.0 */
/* The summary of a check for programs that use the library. */
#include "../public/check.h"

#include "../damaged.h"
#include "../public/cover.h"
#include "../public/reader_view.h"
#include "read.h"

#include <stdlib.h>
#include <string.h>

enum { TEXT, SPEAKER, WORD, HEADLINE, REASONS, NOTICE, TEXT_COUNT };

/* A summary whose texts are still the view's. */
struct reading {
    struct store_public_check check;
    struct assay_bytes texts[TEXT_COUNT];
};

/* A room may keep the page of a covered claim for another desk's verdict. */
static enum store_withheld first_reason(struct store_visibility *room,
                                        const struct assay_record *claim,
                                        bool has_page)
{
    const unsigned reasons = store_visibility_withholds(
        room, claim, STORE_IS_DRAFT | STORE_IS_COVERED);

    if (reasons == 0) {
        return has_page ? STORE_WITHHELD_NOT : STORE_WITHHELD_OMITTED;
    }
    if ((reasons & STORE_IS_DRAFT) != 0) {
        return STORE_WITHHELD_DRAFT;
    }
    if ((reasons & STORE_IS_TAKEN_DOWN) != 0) {
        return STORE_WITHHELD_TAKEN_DOWN;
    }
    return (reasons & STORE_IS_HIDDEN) != 0 ? STORE_WITHHELD_HIDDEN
                                            : STORE_WITHHELD_LATE;
}

static void summarize(const struct store_check *check, struct reading *reading)
{
    const struct store_verdict *lead = check->lead;
    struct store_public_check *summary = &reading->check;

    summary->state = check->state;
    summary->claim = check->item->id;
    summary->notice = check->notice.kind;
    summary->notice_s = check->notice.time_s;
    reading->texts[TEXT] = check->claim->text;
    reading->texts[SPEAKER] = store_speaker_of(check->statements);
    reading->texts[NOTICE] = check->notice.text;
    if (lead != NULL) {
        summary->rating = lead->verdict.rating;
        summary->verdict = lead->item.id;
        summary->is_commonmark = lead->verdict.is_commonmark;
        summary->dated_s = store_date_of(&lead->item).time_s;
        reading->texts[WORD] = lead->item.word;
        reading->texts[HEADLINE] = store_words_of(lead)->headline;
        reading->texts[REASONS] = store_words_of(lead)->rationale;
    }
}

/* The texts follow the summary in one allocation. */
static enum assay_err copy_out(const struct reading *reading,
                               struct store_public_check **check_out)
{
    size_t size = sizeof(reading->check);

    for (size_t i = 0; i < TEXT_COUNT; i++) {
        size += reading->texts[i].len + 1;
    }
    struct store_public_check *check = calloc(1, size);

    if (check == NULL) {
        return ASSAY_E_NOMEM;
    }
    const char **texts[TEXT_COUNT] = {&check->text,    &check->speaker,
                                      &check->word,    &check->headline,
                                      &check->reasons, &check->notice_text};
    char *at = (char *)(check + 1);

    *check = reading->check;
    for (size_t i = 0; i < TEXT_COUNT; i++) {
        if (reading->texts[i].len > 0) {
            memcpy(at, reading->texts[i].data, reading->texts[i].len);
        }
        *texts[i] = at;
        at += reading->texts[i].len + 1;
    }
    *check_out = check;
    return ASSAY_OK;
}

/* A published verdict stands for the claim that it is on. */
static void move_to_claim(struct store_visibility *room, struct assay_id *id)
{
    struct store_row row;

    if (store_visibility_is_ok(room, store_view_by_id(room->view, id, &row)) &&
        row.record.payload.kind == ASSAY_KIND_VERDICT &&
        assay_record_about(&row.record, ASSAY_REL_ON) != NULL &&
        store_visibility_is_published(room, &row.record)) {
        *id = *assay_record_about(&row.record, ASSAY_REL_ON);
    }
}

static enum assay_err read_check(struct store_visibility *room,
                                 struct store_view *view, struct assay_id claim,
                                 struct store_public_check **check_out)
{
    struct reading reading = {.check.state = STORE_STATE_NONE};
    const struct store_viewer readers = {
        .view = view, .room = room, .desk = room->team};
    const struct store_check_options options = {.follows_wordings = true};
    struct store_check *check = NULL;
    struct store_row row;

    move_to_claim(room, &claim);
    enum assay_err err = assay_allow_not_found(
        store_check_read(&readers, &claim, &options, &check));

    if (err == ASSAY_OK && check == NULL &&
        store_damaged_costs_checks(store_damaged_met(view))) {
        err = ASSAY_E_CORRUPT;
    }
    if (err == ASSAY_OK) {
        err = store_view_by_id(room->view,
                               check != NULL ? &check->item->id : &claim, &row);
    }
    if (err == ASSAY_OK && row.record.payload.kind != ASSAY_KIND_CLAIM) {
        err = ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK) {
        reading.check.withheld = first_reason(room, &row.record, check != NULL);
        if (check != NULL && reading.check.withheld == STORE_WITHHELD_NOT) {
            summarize(check, &reading);
        }
        err = room->err == ASSAY_OK ? copy_out(&reading, check_out) : room->err;
    }
    store_check_free(check);
    return err;
}

enum assay_err store_public_check_read(struct store_ledger *ledger,
                                       const struct assay_id *desk,
                                       const struct assay_id *claim,
                                       struct store_public_check **check_out)
{
    struct store_visibility room = {.ledger = ledger, .team = desk};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &room.view);

    if (err == ASSAY_OK) {
        err = store_reader_view(&room, STORE_NOW, &view);
    }
    if (err == ASSAY_OK) {
        err = read_check(&room, view, *claim, check_out);
    }
    store_view_end(view);
    store_view_end(room.view);
    store_visibility_clear(&room);
    return err;
}

void store_public_check_free(struct store_public_check *check)
{
    free(check);
}

const char *store_public_check_status(const struct store_public_check *check)
{
    static const char *const names[] = {NULL,     "draft", "taken-down",
                                        "hidden", "late",  "omitted"};

    if (check->withheld != STORE_WITHHELD_NOT) {
        return names[check->withheld];
    }
    return check->state == STORE_STATE_RATED &&
                   check->notice != STORE_EVENT_NONE
               ? store_event_name(check->notice)
               : store_state_name(check->state);
}
