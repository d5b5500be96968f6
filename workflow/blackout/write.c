/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the records of a black-out: copies, then retractions, then notes. */
#include "parts.h"

#include "guard.h"
#include "notes.h"
#include "protocol/rules/article.h"
#include "store/chain/item.h"
#include "store/desk/schedule.h"
#include "store/fact_check/verdicts.h"
#include "store/fact_check/wordings.h"
#include "store/lists.h"
#include "store/public/file_cover.h"
#include "store/public/removal.h"
#include "store/view_rules.h"
#include "system/array.h"

#define REASON "Words were blacked out."
#define REPLACED "A later verdict has replaced it."

static void add_about(struct blackout *blackout, struct store_draft *record,
                      uint64_t relation, struct assay_id id)
{
    for (size_t i = 0; i < record->about_count; i++) {
        if (record->about[i].relation == relation &&
            assay_id_equal(&record->about[i].id, &id)) {
            return;
        }
    }
    if (record->about_count == ASSAY_LIST_MAX) {
        blackout_is_ok(blackout, ASSAY_E_LIMIT);
    } else {
        record->about[record->about_count++] =
            (struct assay_about){relation, id};
    }
}

static struct assay_id sign(struct blackout *blackout,
                            struct store_draft *record,
                            const struct blackout_body *body)
{
    uint8_t bytes[ASSAY_RECORD_MAX];
    struct assay_cbor_writer writer;
    struct assay_id id = {{0}};

    assay_cbor_writer_init(&writer, bytes, sizeof(bytes));
    blackout_body_write(body, &writer);
    if (blackout_is_ok(blackout,
                       assay_cbor_writer_finish(&writer, &record->body))) {
        blackout->err = blackout->sign(blackout->context, record, &id);
    }
    return id;
}

static struct store_draft reply(const struct blackout *blackout,
                                enum assay_kind kind, struct assay_id on,
                                bool is_draft)
{
    return (struct store_draft){
        .kind = kind,
        .about = {{ASSAY_REL_ON, on}, {ASSAY_REL_HELD_FOR, blackout->by.team}},
        .about_count = is_draft ? 2 : 1};
}

static void sign_text(struct blackout *blackout, struct store_draft *record,
                      struct assay_bytes text)
{
    (void)sign(blackout, record,
               &(struct blackout_body){.kind = (uint64_t)record->kind,
                                       .note.text = text});
}

/* A verdict whose text was missing in an earlier black-out still names the
 * claim and the sources that were erased then. Its copy names their copies. */
static const struct assay_id *in_place_of(const struct blackout *blackout,
                                          const struct assay_id *id)
{
    const struct blackout_part *old = blackout_part_of(blackout, id);

    if (old == NULL || !old->is_blacked_out || !old->is_ours) {
        return id;
    }
    for (size_t i = blackout->part_count; i > 0; i--) {
        const struct blackout_part *part = &blackout->parts[i - 1];

        if (part->is_live && part->is_ours && part->kind == old->kind &&
            assay_id_equal(&part->origin, &old->origin)) {
            return &part->id;
        }
    }
    return id;
}

/* The copy of an edited file keeps the way to the desk's original, unless it
 * has to stay hidden with the file that it replaces. */
static void copy_about(struct blackout *blackout,
                       const struct blackout_part *part,
                       const struct assay_record *old, struct store_draft *copy)
{
    const struct blackout_part *original = blackout_part_of(
        blackout, assay_record_about(old, ASSAY_REL_EDITED_FROM));
    const bool has_original =
        original != NULL && original->is_original && !part->is_covered;

    add_about(blackout, copy, ASSAY_REL_EDITED_FROM,
              has_original ? original->id : part->id);
    if (part->is_draft) {
        add_about(blackout, copy, ASSAY_REL_HELD_FOR, blackout->by.team);
    } else if (part->kind == ASSAY_KIND_VERDICT) {
        add_about(blackout, copy, ASSAY_REL_SUPERSEDES, part->id);
    }
    for (size_t i = 0; i < old->payload.about_count; i++) {
        const struct assay_about *about = &old->payload.about[i];
        const bool is_judged = part->kind == ASSAY_KIND_VERDICT &&
                               (about->relation == ASSAY_REL_ON ||
                                about->relation == ASSAY_REL_CITES);
        const struct assay_id *named =
            is_judged ? in_place_of(blackout, &about->id) : &about->id;

        if (about->relation != ASSAY_REL_HELD_FOR &&
            about->relation != ASSAY_REL_EDITED_FROM &&
            about->relation != ASSAY_REL_BELONGS_TO) {
            add_about(blackout, copy, about->relation,
                      blackout_new_id(blackout, named));
        }
    }
}

static void take_correction(struct blackout *blackout, struct store_view *view,
                            const struct blackout_part *from,
                            struct assay_verdict *copy)
{
    struct blackout_body earlier;
    struct store_row row;

    if (blackout_is_ok(blackout, store_view_by_id(view, &from->id, &row)) &&
        blackout_body_read(&row.record, &earlier)) {
        copy->change = earlier.verdict.change;
    }
}

/* False if the record gets no copy after all. */
static bool copy_body(struct blackout *blackout, struct store_view *view,
                      struct blackout_part *part, const struct store_item *old,
                      struct blackout_body *body)
{
    struct assay_buffer note = {0};

    if (!blackout_body_read(&old->row->record, body)) {
        return blackout_is_ok(blackout, ASSAY_E_MALFORMED);
    }
    if (part->note_from != NULL) {
        take_correction(blackout, view, part->note_from, &body->verdict);
    }
    if (part->file_has_words) {
        blackout_copy_file(blackout, view, part, &body->capture);
    }
    if (part->kind == ASSAY_KIND_NOTE && !part->is_signers) {
        if (!blackout_note_repeat(body->note.text, old->member_name, &note)) {
            return false;
        }
        body->note.text = blackout_keep(blackout, &note);
    }
    blackout_rewrite(blackout, body);
    return true;
}

static void copy(struct blackout *blackout, struct store_batch *batch,
                 struct blackout_part *part)
{
    struct store_view *view = store_batch_view(batch);
    struct store_draft record = {.kind = (enum assay_kind)part->kind};
    struct blackout_body body;
    struct store_item item;
    struct store_row row;

    if (!blackout_is_ok(blackout,
                        store_item_find(view, &part->id, &row, &item)) ||
        !copy_body(blackout, view, part, &item, &body)) {
        return;
    }
    copy_about(blackout, part, &row.record, &record);
    blackout_is_ok(blackout, store_verdicts_name_ancestors(view, &record));
    part->copy = sign(blackout, &record, &body);
    part->has_copy = true;
    if (part->kind == ASSAY_KIND_CLAIM && !part->is_draft) {
        record = reply(blackout, ASSAY_KIND_LINK, part->copy, false);
        add_about(blackout, &record, ASSAY_REL_REPLACES, part->id);
        add_about(blackout, &record, ASSAY_REL_EDITED_FROM, part->id);
        sign_text(blackout, &record, ASSAY_BYTES_NONE);
    }
}

/* A verdict must not count again because the one that replaced it is erased. */
static void retract_revived(struct blackout *blackout,
                            struct store_batch *batch,
                            const struct blackout_part *verdict)
{
    struct store_view *view = store_batch_view(batch);
    struct store_lsn_set revived = {0};
    struct store_row row;

    if (blackout_is_ok(blackout, store_lsn_set_init(
                                     &revived, store_view_last_lsn(view)))) {
        blackout_is_ok(blackout,
                       store_verdicts_revived(view, &verdict->id, &revived));
    }
    for (size_t i = 0; i < revived.count; i++) {
        if (blackout_is_ok(blackout,
                           store_view_by_lsn(store_batch_view(batch),
                                             revived.list[i], &row))) {
            struct store_draft record =
                reply(blackout, ASSAY_KIND_RETRACT, row.record.id, false);

            sign_text(blackout, &record, assay_bytes_of(REPLACED));
        }
    }
    store_lsn_set_clear(&revived);
}

/* A check that is only a draft has nothing to protect from late edits. */
static void mark_removal(struct blackout *blackout, struct store_view *view,
                         const struct blackout_check *check,
                         struct store_draft *retraction)
{
    struct assay_id published;

    if (blackout_is_ok(
            blackout, store_wordings_public(view, &check->claim, &published))) {
        blackout_is_ok(blackout, store_removal_mark(view, &blackout->by,
                                                    &published, retraction));
    }
}

/* A node that misses the black-out carries out the plan all the same. */
static void name_cancelled(struct blackout *blackout, struct store_view *view,
                           const struct blackout_part *schedule,
                           struct store_draft *retraction)
{
    struct store_cancelled cancelled = {.count = 0};
    struct store_row row;

    if (blackout_is_ok(blackout,
                       store_view_by_lsn(view, schedule->lsn, &row))) {
        blackout_is_ok(blackout,
                       store_schedule_cancelled(view, &row, &cancelled));
    }
    for (size_t i = 0; i < cancelled.count; i++) {
        add_about(blackout, retraction, ASSAY_REL_CANCELS, cancelled.ids[i]);
    }
}

static void cancel(struct blackout *blackout, struct store_batch *batch,
                   const struct blackout_part *schedule)
{
    struct store_draft record =
        reply(blackout, ASSAY_KIND_RETRACT, schedule->id, true);

    name_cancelled(blackout, store_batch_view(batch), schedule, &record);
    sign_text(blackout, &record, assay_bytes_of(REASON));
}

/* A capture that can't be read here may be any file. */
static bool knows_twins(const struct blackout *blackout)
{
    const struct blackout_remainder *all =
        system_array_items(&blackout->remainders);

    for (size_t i = 0; i < blackout->remainders.len / sizeof(*all); i++) {
        const struct blackout_part *part =
            blackout_part_of(blackout, &all[i].id);

        if (all[i].is_ours && part != nullptr &&
            part->kind == ASSAY_KIND_CAPTURE &&
            (strcmp(all[i].reason, "missing") == 0 ||
             strcmp(all[i].reason, "damaged") == 0)) {
            return false;
        }
    }
    return true;
}

static void erase(struct blackout *blackout, struct store_batch *batch,
                  const struct blackout_part *part, bool is_last)
{
    struct store_draft record =
        reply(blackout, ASSAY_KIND_RETRACT, part->id, part->is_draft);

    if (part->kind == ASSAY_KIND_VERDICT && !part->is_copied &&
        !part->is_draft) {
        retract_revived(blackout, batch, part);
    }
    add_about(blackout, &record, ASSAY_REL_ERASES, part->id);
    add_about(blackout, &record, ASSAY_REL_EDITED_FROM, part->id);
    if (part->file_has_words && !part->is_attached && knows_twins(blackout)) {
        add_about(blackout, &record, ASSAY_REL_ERASES_TWINS, part->id);
    }
    if (part->has_moved) {
        add_about(blackout, &record, ASSAY_REL_MINOR_EDIT_OF, part->moved_from);
    }
    if (part->kind == ASSAY_KIND_SCHEDULE) {
        name_cancelled(blackout, store_batch_view(batch), part, &record);
    }
    for (size_t i = 0; is_last && i < blackout->part_count; i++) {
        const struct blackout_part *earlier = &blackout->parts[i];

        if (earlier->loses_reason &&
            earlier->check_index == part->check_index) {
            add_about(blackout, &record, ASSAY_REL_ERASES_REASON, earlier->id);
        }
    }
    if (is_last) {
        mark_removal(blackout, store_batch_view(batch),
                     &blackout->checks[part->check_index], &record);
    }
    sign_text(blackout, &record, assay_bytes_of(REASON));
}

/* Once the words are erased, nobody can tell a move from a correction. */
static void find_moves(struct blackout *blackout, struct store_view *view)
{
    for (size_t i = 0; i < blackout->part_count; i++) {
        struct blackout_part *part = &blackout->parts[i];
        struct assay_validity *validity = NULL;
        struct assay_record earlier;
        struct store_row row;

        if (part->kind != ASSAY_KIND_VERDICT || !part->is_erased ||
            !blackout_is_ok(blackout, store_view_validity(view, &validity)) ||
            !blackout_is_ok(blackout,
                            store_view_by_id(view, &part->id, &row))) {
            continue;
        }
        part->has_moved = blackout_is_ok(
            blackout, assay_article_moved_from(store_view_logs(view), validity,
                                               &row.record, &earlier));
        if (part->has_moved) {
            part->moved_from = earlier.id;
        }
    }
}

/* A ledger that gets a capture only after its erasure can't tell which others
 * had the same bytes. So each gets a takedown of its own. */
static void keep_taken_down(struct blackout *blackout,
                            struct store_batch *batch,
                            const struct blackout_part *file)
{
    struct assay_buffer twins = {0};
    struct assay_id takedown;

    if (blackout_is_ok(
            blackout, store_file_list_taken_along(store_batch_view(batch),
                                                  &blackout->by.team, &file->id,
                                                  &takedown, &twins))) {
        const struct assay_id *ids = system_array_items(&twins);

        for (size_t i = 0;
             blackout->err == ASSAY_OK && i < twins.len / sizeof(*ids); i++) {
            struct store_draft record =
                reply(blackout, ASSAY_KIND_TAKEDOWN, ids[i], false);

            add_about(blackout, &record, ASSAY_REL_BELONGS_TO, takedown);
            sign_text(blackout, &record, ASSAY_BYTES_NONE);
        }
    }
    assay_buffer_clear(&twins);
}

static void keep_all_taken_down(struct blackout *blackout,
                                struct store_batch *batch)
{
    for (size_t i = 0; i < blackout->part_count; i++) {
        const struct blackout_part *part = &blackout->parts[i];

        if (part->kind == ASSAY_KIND_CAPTURE && part->is_erased &&
            part->is_covered && blackout->by.role == ASSAY_ROLE_EDITOR) {
            keep_taken_down(blackout, batch, part);
        }
    }
}

static void copy_all(struct blackout *blackout, struct store_batch *batch,
                     bool are_notes)
{
    for (size_t i = 0; i < blackout->part_count; i++) {
        struct blackout_part *part = &blackout->parts[i];

        if (part->is_copied && blackout_kind_is_note(part->kind) == are_notes) {
            copy(blackout, batch, part);
        }
    }
}

/* RECORDS 15.5: "The retractions of a black-out are those with the removal's
 * time, up to the removal in its log." So all removals come last, behind the
 * retractions of what the checks share. */
static void erase_all(struct blackout *blackout, struct store_batch *batch,
                      bool are_last)
{
    for (size_t i = 0; i < blackout->part_count; i++) {
        const struct blackout_part *part = &blackout->parts[i];
        const bool is_last =
            part == blackout->checks[part->check_index].last_erased;

        if (part->is_erased && is_last == are_last) {
            erase(blackout, batch, part, is_last);
        } else if (part->is_cancelled && !are_last) {
            cancel(blackout, batch, part);
        }
    }
}

static void note_phrases(struct blackout *blackout, size_t check_index,
                         const struct assay_buffer *phrases)
{
    struct assay_buffer note = {0};
    struct store_draft record = reply(
        blackout, ASSAY_KIND_NOTE,
        blackout_new_id(blackout, &blackout->checks[check_index].claim), true);

    blackout_note_write_phrases(phrases, check_index > 0, &note);
    sign_text(blackout, &record, blackout_keep(blackout, &note));
}

/* No guard is asked at a schedule's hour. So this cancels those of other checks
 * that it would refuse, now that the phrases are noted. */
static void cancel_others(struct blackout *blackout, struct store_batch *batch,
                          const struct assay_buffer *phrases)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_SCHEDULE};
    struct store_act act = {.batch = batch, .by = blackout->by};
    struct store_schedule schedule;
    struct store_target target;
    uint64_t lsn = 0;

    while (store_act_found(&act, store_list_next(store_batch_view(batch),
                                                 &query, &lsn, &target.row))) {
        const struct assay_record *record = &target.row.record;
        struct store_view *view = store_batch_view(batch);

        if (!blackout_is_of_team(view, record, &act.by.team) ||
            !store_act_found(&act,
                             store_schedule_of(view, &target.row, &schedule)) ||
            schedule.state == STORE_SCHEDULE_OVER ||
            !blackout_guard_stops(&act, record, phrases) ||
            !store_act_find(&act, &schedule.id, 0, &target)) {
            continue;
        }
        if (!store_act_may_retract(&act, &target.item)) {
            blackout->refusal = BLACKOUT_NEEDS_EDITOR;
            break;
        }
        cancel(blackout, batch,
               &(struct blackout_part){.id = schedule.id, .lsn = lsn});
    }
    blackout_is_ok(blackout, act.err);
}

static void remember(struct blackout *blackout, struct store_batch *batch)
{
    struct assay_buffer phrases = {};

    blackout_list_remembered(blackout, &phrases);
    fmt_phrases_drop_repeats(&phrases);
    blackout_is_ok(blackout, assay_buffer_err(&phrases));
    for (size_t i = 0; i < blackout->check_count; i++) {
        note_phrases(blackout, i, &phrases);
    }
    cancel_others(blackout, batch, &phrases);
    assay_buffer_clear(&phrases);
}

enum assay_err blackout_write(struct blackout *blackout,
                              struct store_batch *batch)
{
    find_moves(blackout, store_batch_view(batch));
    keep_all_taken_down(blackout, batch);
    copy_all(blackout, batch, false);
    erase_all(blackout, batch, false);
    erase_all(blackout, batch, true);
    /* An erasure spares the notes that its author writes after it. */
    copy_all(blackout, batch, true);
    remember(blackout, batch);
    blackout->claim = blackout_new_id(blackout, &blackout->claim);
    return blackout->err;
}
