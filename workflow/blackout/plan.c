/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which parts are copied, which are erased, and which remain. */
#include "parts.h"

#include "../capture/difference.h"
#include "../capture/file_kind.h"
#include "notes.h"
#include "protocol/kinds/erased_article.h"
#include "protocol/reading/ascii.h"
#include "store/chain/erasure_request.h"
#include "store/chain/item.h"
#include "store/desk/schedule.h"
#include "store/desk/stage.h"
#include "store/lists.h"
#include "store/refs.h"
#include "store/rows.h"
#include "system/array.h"
#include "versions.h"

/* One part, while a pass looks at it. */
struct step {
    struct blackout *blackout;
    struct store_view *view;
    struct blackout_part *part;
    const struct store_row *row;
    const struct assay_record *record; /* The row's. */
};

typedef void (*pass_fn)(const struct step *step);

static void each_part(struct blackout *blackout, struct store_view *view,
                      size_t first, pass_fn pass)
{
    struct store_row row;

    for (size_t i = first; i < blackout->part_count; i++) {
        struct blackout_part *part = &blackout->parts[i];

        if (blackout_is_ok(blackout,
                           store_view_by_lsn(view, part->lsn, &row)) &&
            !row.is_erased) {
            pass(&(struct step){blackout, view, part, &row, &row.record});
        }
    }
}

static void leave(const struct step *step, const char *reason)
{
    const struct blackout_remainder remainder = {step->part->id, reason,
                                                 step->part->is_ours};

    SYSTEM_ARRAY_ADD(&step->blackout->remainders, remainder);
}

static struct blackout_part *named(const struct step *step,
                                   enum assay_relation relation)
{
    return blackout_part_of(step->blackout,
                            assay_record_about(step->record, relation));
}

/* The picture of a page's first screen belongs to that of the whole page. */
static struct blackout_part *page_of(const struct step *step)
{
    struct blackout_part *owner = named(step, ASSAY_REL_BELONGS_TO);
    struct blackout_part *page = NULL;
    struct store_row row;

    if (owner != NULL && owner->kind == ASSAY_KIND_CAPTURE &&
        blackout_is_ok(step->blackout,
                       store_view_by_lsn(step->view, owner->lsn, &row))) {
        page = blackout_part_of(
            step->blackout,
            assay_record_about(&row.record, ASSAY_REL_BELONGS_TO));
    }
    return page != NULL ? page : owner;
}

static bool is_picture(const struct assay_record *record)
{
    struct assay_capture file;

    return record->payload.kind == ASSAY_KIND_CAPTURE &&
           assay_capture_read(record->body, &file, NULL) == ASSAY_OK &&
           assay_ascii_has(file.media_type, 0, "image/");
}

static struct blackout_check *check_of(const struct step *step)
{
    return &step->blackout->checks[step->part->check_index];
}

static bool has_id(const struct assay_buffer *ids, const struct assay_id *id)
{
    return system_array_has_id(system_array_items(ids),
                               ids->len / ASSAY_ID_SIZE, id);
}

/* A local file is an original also before any copy is made of it. */
static bool is_unused_original(const struct step *step)
{
    struct assay_capture file;

    return step->part->is_draft && step->part->is_live &&
           has_id(&step->blackout->twins, &step->part->id) &&
           capture_file_is(step->record, &file) && capture_file_is_local(&file);
}

static void find_words(const struct step *step)
{
    struct blackout_part *part = step->part;

    if (step->record->body.data == NULL) {
        return;
    }
    if (part->kind == ASSAY_KIND_CAPTURE) {
        struct assay_buffer runs =
            capture_difference_runs(step->view, &part->id);

        part->lost_markup = blackout_keep(step->blackout, &runs);
        blackout_read_file(step->blackout, step->record, part);
        part->file_has_words |= has_id(&step->blackout->files, &part->id) ||
                                has_id(&step->blackout->twins, &part->id);
        part->is_original |= is_unused_original(step);
        part->is_picture = is_picture(step->record);
        part->is_attached =
            assay_record_about(step->record, ASSAY_REL_BELONGS_TO) != nullptr;
    }
    part->has_words = part->file_has_words ||
                      blackout_is_in_record(step->blackout, step->record);
}

/* A quote of a picture or a recording says what is in it. */
static void spread_to_files(const struct step *step)
{
    const struct assay_place *place = NULL;
    struct blackout_body body;

    if (!step->part->is_ours || !blackout_body_read(step->record, &body)) {
        return;
    }
    for (size_t i = 0; (place = blackout_body_place(&body, i)) != NULL; i++) {
        struct blackout_part *file =
            blackout_part_of(step->blackout, &place->capture);

        if (!place->has_capture || file == NULL) {
            continue;
        }
        file->is_quoted |= step->part->is_live;
        file->is_checked |= step->part->kind == ASSAY_KIND_CLAIM;
        if (blackout_is_in(step->blackout, place->exact) ||
            blackout_is_in(step->blackout, place->text_quote.exact)) {
            file->has_words = true;
            file->file_has_words = true;
        }
    }
}

/* A sign-off can't go without its verdict, nor a picture without its page. */
static void spread(const struct step *step)
{
    const struct blackout_part *part = step->part;
    struct blackout_part *original = named(step, ASSAY_REL_EDITED_FROM);
    struct blackout_part *whole = part->kind == ASSAY_KIND_ENDORSE
                                      ? named(step, ASSAY_REL_ON)
                                      : page_of(step);

    if (whole != NULL && part->is_picture) {
        whole->has_screenshot = true;
    }
    /* A thread has its posts' words, in whatever encoding. */
    if (whole == NULL && part->kind == ASSAY_KIND_CAPTURE) {
        whole = named(step, ASSAY_REL_POST_OF);
    }
    if (whole != NULL && whole->is_ours && part->is_ours) {
        whole->has_words |= part->has_words;
    }
    if (original != NULL && part->kind == ASSAY_KIND_CAPTURE && part->is_live) {
        original->is_original = original->is_draft;
    }
    spread_to_files(step);
}

/* Once the thread is erased, nothing would show what such a post strikes out.
 */
static bool loses_markup(const struct step *step)
{
    const struct blackout_part *thread = named(step, ASSAY_REL_POST_OF);

    return step->part->can_mislead && step->part->is_ours &&
           step->part->is_quoted && thread != NULL && thread->has_words &&
           thread->is_ours;
}

static void decide_file(const struct step *step)
{
    struct blackout_part *part = step->part;

    if (loses_markup(step)) {
        part->has_words = true;
        part->file_has_words = true;
    }
    const struct blackout_part *page = page_of(step);
    const struct blackout_part *whole = page != NULL ? page : part;
    const bool may_hide_words = page == NULL && !part->is_original &&
                                (part->is_unread || part->has_picture);

    if (!whole->has_words) {
        if (may_hide_words || (part->has_screenshot && !part->is_original)) {
            leave(step, "unread");
        }
        return;
    }
    part->file_has_words |= page != NULL;
    part->is_copied = part->is_quoted && part->is_live;
    if (!part->is_ours) {
        leave(step, "other-desk");
    } else if (part->is_original && !part->is_quoted) {
        leave(step, "original");
    } else {
        part->is_erased = true;
        /* If only its title or address has the words, the copy has the file. */
        if (may_hide_words && part->is_copied && !part->file_has_words) {
            leave(step, "unread");
        }
    }
}

/* A verdict's reasons may show a picture whose source it doesn't cite. */
static bool shows_copied(const struct step *step)
{
    const struct assay_bytes body = step->record->body;
    char name[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < step->blackout->part_count; i++) {
        const struct blackout_part *other = &step->blackout->parts[i];

        if (other->is_copied && (other->kind == ASSAY_KIND_CAPTURE ||
                                 other->kind == ASSAY_KIND_SOURCE)) {
            assay_id_format(assay_id_type_of_kind(other->kind), other->id.hash,
                            name);
            if (assay_ascii_contains(body, name)) {
                return true;
            }
        }
    }
    return false;
}

static bool names_copied(const struct step *step)
{
    const struct assay_payload *payload = &step->record->payload;

    for (size_t i = 0; i < payload->about_count; i++) {
        const struct blackout_part *other =
            blackout_part_of(step->blackout, &payload->about[i].id);

        if (other == NULL || !other->is_copied ||
            payload->about[i].relation == ASSAY_REL_EDITED_FROM) {
            continue;
        }
        /* Readers find a source on any published wording. */
        if (payload->kind != ASSAY_KIND_SOURCE ||
            other->kind != ASSAY_KIND_CLAIM || other->is_draft) {
            return true;
        }
    }
    return payload->kind == ASSAY_KIND_VERDICT && shows_copied(step);
}

/* The ledger erases notes with what they are on, and unfinished verdicts with
 * any source or verdict. Of the latter, only the newest is ever shown. */
static void decide_note(const struct step *step)
{
    const struct blackout_check *check = check_of(step);
    const struct blackout_part *on = named(step, ASSAY_REL_ON);
    struct blackout_part *part = step->part;
    bool is_lost = part->has_words || (on != NULL && on->is_erased);
    bool is_wanted =
        part->is_live && (on == NULL || on->is_copied || !on->is_erased);

    if (part->kind == ASSAY_KIND_DRAFT) {
        is_lost |= check->last_erased != NULL;
        is_wanted &= part->lsn == check->draft_lsn;
    }
    part->is_copied = is_lost && is_wanted;
    part->is_erased = part->has_words;
}

/* Lists the desk's verdicts on other claims that cite a source. */
static void list_citing(const struct step *step)
{
    struct blackout *blackout = step->blackout;
    struct store_stage stage;
    struct store_row row;
    uint64_t lsn = 0;

    while (blackout_is_ok(blackout,
                          store_refs_next(step->view, &step->part->id,
                                          ASSAY_KIND_VERDICT, &lsn, &row))) {
        const struct blackout_remainder citing = {row.record.id, "cites", true};

        if (blackout_part_of(blackout, &citing.id) == NULL &&
            blackout_is_ok(blackout,
                           store_stage_of(step->view, &row, &stage)) &&
            !stage.is_dropped &&
            assay_id_equal(&stage.author->team, &blackout->by.team)) {
            SYSTEM_ARRAY_ADD(&blackout->remainders, citing);
        }
    }
}

static void decide_statement(const struct step *step)
{
    struct blackout_part *part = step->part;
    /* Hiding passes to later wordings, and would do so through its copy. */
    const bool is_hidden_wording =
        part->kind == ASSAY_KIND_CLAIM && part->is_covered;
    /* It tells when and why the claim was reworded. */
    const bool is_history =
        !part->is_draft &&
        assay_record_about(step->record, ASSAY_REL_REPLACES) != NULL;
    const bool must_go =
        (part->kind == ASSAY_KIND_VERDICT &&
         blackout_goes_with_earlier(step->blackout, step->view, part)) ||
        part->has_words;

    part->is_copied = part->is_live && part->kind != ASSAY_KIND_ENDORSE &&
                      !is_hidden_wording && (must_go || names_copied(step));
    part->is_erased = must_go || (part->is_copied && !is_history);
    if (part->is_erased && part->kind == ASSAY_KIND_SOURCE) {
        list_citing(step);
    }
    if (part->is_live &&
        blackout_is_in_article_address(step->blackout, step->record)) {
        leave(step, "address");
    }
}

static bool is_listed(const struct blackout *blackout,
                      const struct assay_id *id)
{
    const struct blackout_remainder *all =
        system_array_items(&blackout->remainders);

    for (size_t i = 0; i < blackout->remainders.len / sizeof(*all); i++) {
        if (assay_id_equal(&all[i].id, id)) {
            return true;
        }
    }
    return false;
}

/* NULL if the claim is sound and lacks the words. */
static const char *reason_for_linked(struct blackout *blackout,
                                     const struct store_row *claim,
                                     bool is_ours)
{
    if (blackout_is_in_record(blackout, &claim->record)) {
        return is_ours ? "other-check" : "other-desk";
    }
    return store_row_has_changed_body(claim) ? "damaged" : NULL;
}

/* A linked claim is a check of its own, but often has the same words. */
static void list_linked(const struct step *step)
{
    const struct assay_payload *link = &step->record->payload;
    struct blackout *blackout = step->blackout;
    struct store_stage stage;
    struct store_row row;

    for (size_t i = 0; link->kind == ASSAY_KIND_LINK && i < link->about_count;
         i++) {
        const struct assay_id *end = &link->about[i].id;

        if (blackout_part_of(blackout, end) != NULL ||
            is_listed(blackout, end) ||
            !blackout_is_ok(blackout,
                            store_stage_find(step->view, end, &row, &stage)) ||
            row.record.payload.kind != ASSAY_KIND_CLAIM ||
            stage.author == NULL) {
            continue;
        }
        const bool is_ours =
            assay_id_equal(&stage.author->team, &blackout->by.team);

        if (!is_ours && stage.waits) {
            continue;
        }
        const struct blackout_remainder claim = {
            *end, reason_for_linked(blackout, &row, is_ours), is_ours};

        if (claim.reason != NULL) {
            SYSTEM_ARRAY_ADD(&blackout->remainders, claim);
        }
    }
}

/* The desk remembers a picture or recording like the words, also the original
 * that it keeps. */
static void remember_file(const struct step *step)
{
    struct assay_capture file;

    if (step->part->is_ours && step->part->file_has_words &&
        step->part->is_unread && !step->part->is_attached &&
        assay_capture_read(step->record->body, &file, NULL) == ASSAY_OK) {
        const struct fmt_phrase phrase = blackout_phrase_of_file(&file);

        SYSTEM_ARRAY_ADD(&step->blackout->erased_files, phrase);
    }
}

static bool changes_plan(const struct step *step,
                         const struct store_schedule *schedule)
{
    const struct blackout *blackout = step->blackout;

    for (size_t i = 0; i < blackout->part_count; i++) {
        const struct blackout_part *part = &blackout->parts[i];

        if ((part->is_erased || part->is_copied) &&
            (store_schedule_releases(step->view, schedule, &part->id) ||
             store_schedule_builds_on(step->view, schedule, &part->id))) {
            return true;
        }
    }
    return false;
}

/* A plan can't go on without its parts, so it is cancelled. A checker who may
 * not do that can still black out her own drafts, but not their claim. */
static void decide_schedule(const struct step *step)
{
    struct store_schedule schedule = {.state = STORE_SCHEDULE_OVER};
    const bool may_cancel =
        step->blackout->by.role == ASSAY_ROLE_EDITOR || step->part->is_signers;

    blackout_is_ok(step->blackout,
                   store_schedule_of(step->view, step->row, &schedule));
    step->part->is_erased = step->part->has_words;
    step->part->is_cancelled =
        !step->part->has_words && schedule.state != STORE_SCHEDULE_OVER &&
        (names_copied(step) || (may_cancel && changes_plan(step, &schedule)));
}

static void decide(const struct step *step)
{
    const struct blackout_part *part = step->part;

    if (step->record->body.data == NULL) {
        leave(step, "missing");
    } else if (part->kind == ASSAY_KIND_CAPTURE) {
        decide_file(step);
    } else if (!part->is_ours || part->kind == ASSAY_KIND_RETRACT ||
               assay_kind_is_decision(part->kind)) {
        if (part->has_words && !part->is_ours) {
            leave(step, "other-desk");
        }
    } else if (part->kind == ASSAY_KIND_SCHEDULE) {
        decide_schedule(step);
    } else if (blackout_kind_is_note(part->kind)) {
        decide_note(step);
    } else {
        decide_statement(step);
    }
    if (part->is_erased) {
        check_of(step)->last_erased = part;
    } else if (store_row_has_changed_body(step->row)) {
        /* A repair may bring back words that the damage hides. */
        leave(step, "damaged");
    }
}

/* The black-out's last retraction in the check asks to erase such a reason. It
 * has no room for another's article. */
static void decide_reason(const struct step *step)
{
    struct blackout_part *part = step->part;
    struct assay_id article;

    if (part->is_ours && part->has_words &&
        (part->kind == ASSAY_KIND_RETRACT ||
         assay_kind_is_decision(part->kind))) {
        part->loses_reason = part->kind == ASSAY_KIND_RETRACT &&
                             check_of(step)->last_erased != NULL &&
                             (part->is_signers ||
                              step->blackout->by.role == ASSAY_ROLE_EDITOR) &&
                             !assay_erased_article_read(step->record, &article);
        if (!part->loses_reason) {
            leave(step, "final");
        }
    }
}

/* A text that only an operator has erased can't be searched, and other desks
 * still have it. */
static void list_erased_here(struct blackout *blackout, struct store_view *view)
{
    struct store_item item;
    struct store_row row;

    for (size_t i = 0; i < blackout->part_count; i++) {
        const struct blackout_part *part = &blackout->parts[i];
        const struct blackout_remainder missing = {part->id, "missing", true};

        if (part->is_ours && !part->is_draft &&
            blackout_is_ok(blackout,
                           store_view_by_lsn(view, part->lsn, &row)) &&
            row.is_erased &&
            blackout_is_ok(blackout,
                           store_item_fill(view, &row, false, &item)) &&
            !blackout_is_ok(blackout,
                            store_erasure_request_find(view, &item))) {
            SYSTEM_ARRAY_ADD(&blackout->remainders, missing);
        }
    }
}

/* A cover takes the place of one picture, which it differs from. */
static bool cover_fits(const struct blackout *blackout)
{
    const struct blackout_part *file =
        blackout_part_of(blackout, system_array_items(&blackout->files));

    return blackout->files.len == ASSAY_ID_SIZE && blackout->words_count == 0 &&
           file->is_picture && !file->is_attached &&
           assay_ascii_has(blackout->cover.media_type, 0, "image/") &&
           !blackout_phrases_have_file(&blackout->erased_files,
                                       &blackout->cover);
}

static enum blackout_refusal refusal_of(const struct blackout *blackout)
{
    const struct assay_id *files = system_array_items(&blackout->files);
    bool changes_any = false;
    bool needs_editor = false;
    bool signs_verdict = false;

    for (size_t i = 0; i < blackout->files.len / sizeof(*files); i++) {
        if (blackout_part_of(blackout, &files[i]) == NULL) {
            return BLACKOUT_FILE_IS_NO_PART;
        }
    }
    if (blackout->cover.media_type.len > 0 && !cover_fits(blackout)) {
        return BLACKOUT_COVER_DOES_NOT_FIT;
    }
    for (size_t i = 0; i < blackout->part_count; i++) {
        const struct blackout_part *part = &blackout->parts[i];

        changes_any |= part->is_erased || part->is_copied;
        needs_editor |= (part->is_erased || part->is_cancelled) &&
                        !(part->is_draft && part->is_signers);
        signs_verdict |= part->is_copied && !part->is_draft &&
                         part->kind == ASSAY_KIND_VERDICT;
    }
    if (needs_editor && blackout->by.role != ASSAY_ROLE_EDITOR) {
        return BLACKOUT_NEEDS_EDITOR;
    }
    if (signs_verdict && blackout->by.signoffs > 0) {
        return BLACKOUT_NEEDS_ROOT;
    }
    if (blackout_is_undecided(blackout)) {
        return BLACKOUT_UNDECIDED;
    }
    return changes_any ? BLACKOUT_ALLOWED : BLACKOUT_FINDS_NOTHING;
}

/* A check that shares a file may have further files with the words. */
static void gather_all(struct blackout *blackout, struct store_view *view)
{
    size_t first = 0;

    blackout_gather(blackout, view);
    while (blackout->err == ASSAY_OK && first < blackout->part_count) {
        blackout_sort_parts(blackout, first);
        each_part(blackout, view, first, find_words);
        each_part(blackout, view, first, spread);
        first = blackout->part_count;
        blackout_gather_sharing(blackout, view);
    }
    blackout_sort_parts(blackout, 0);
}

static void find_newest_drafts(struct blackout *blackout)
{
    for (size_t i = 0; blackout->err == ASSAY_OK && i < blackout->part_count;
         i++) {
        const struct blackout_part *part = &blackout->parts[i];
        struct blackout_check *check = &blackout->checks[part->check_index];

        if (part->kind == ASSAY_KIND_DRAFT && part->lsn > check->draft_lsn) {
            check->draft_lsn = part->lsn;
        }
    }
}

/* Returns whether there is more to black out than it has begun with. */
static bool plan_once(struct blackout *blackout, struct store_view *view)
{
    const size_t form_count =
        blackout->forms.len / sizeof(struct blackout_form);

    blackout_forget_parts(blackout);
    gather_all(blackout, view);
    const bool has_twins = blackout_find_twins(blackout, view);

    find_newest_drafts(blackout);
    each_part(blackout, view, 0, decide);
    each_part(blackout, view, 0, decide_reason);
    each_part(blackout, view, 0, list_linked);
    blackout_is_ok(blackout, assay_buffer_err(&blackout->remainders));
    return (blackout_take_forms(blackout, form_count) || has_twins) &&
           blackout->err == ASSAY_OK;
}

enum assay_err blackout_plan(struct blackout *blackout, struct store_view *view)
{
    blackout_is_ok(blackout, assay_buffer_err(&blackout->files));
    blackout_is_ok(blackout, assay_buffer_err(&blackout->phrases));
    blackout_forget_forms(blackout);
    blackout->twins.len = 0;
    blackout->erased_files.len = 0;
    while (plan_once(blackout, view)) {
    }
    each_part(blackout, view, 0, remember_file);
    blackout_list_same_material(blackout, view);
    list_erased_here(blackout, view);
    blackout_is_ok(blackout, assay_buffer_err(&blackout->phrases));
    blackout_is_ok(blackout, assay_buffer_err(&blackout->remainders));
    blackout->refusal = refusal_of(blackout);
    if (blackout->refusal == BLACKOUT_FINDS_NOTHING &&
        blackout_is_done_by_other(blackout, view)) {
        blackout->refusal = BLACKOUT_ALLOWED;
    }
    return blackout->err;
}
