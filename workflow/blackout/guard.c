/* SPDX-License-Identifier: Apache-2.0 */
#include "guard.h"

#include "known.h"
#include "notes.h"
#include "outgoing.h"
#include "parts.h"
#include "protocol/reading/ascii.h"
#include "search/words/image_words.h"
#include "senders.h"
#include "store/acts/choose.h"
#include "store/handle.h"
#include "store/view_rules.h"
#include "system/array.h"

struct guard {
    struct store_act *act;
    struct blackout_known known;
    const struct blackout_outgoing *outgoing;
    const struct assay_buffer *only; /* Phrases; NULL for all. */
    struct assay_buffer ranges;
    bool is_undecided;
    bool is_refused;
};

static void follow(struct guard *guard, enum store_chosen chosen)
{
    const struct assay_authority *by = nullptr;

    (void)store_act_ok(guard->act,
                       store_view_authority(guard->outgoing->view,
                                            &guard->outgoing->grant, &by));
    guard->is_undecided |= chosen == STORE_CHOSEN_NOTHING;
    guard->is_refused |= chosen == STORE_CHOSEN_KEEP || by == nullptr ||
                         by->role != ASSAY_ROLE_EDITOR;
}

/* Asks about the ranges that were found, and leaves none. */
static void ask(struct guard *guard, struct assay_bytes text)
{
    const struct fmt_range *all = system_array_items(&guard->ranges);

    for (size_t i = 0; i < guard->ranges.len / sizeof(*all); i++) {
        const struct assay_bytes words =
            assay_ascii_slice(text, all[i].begin, all[i].end);

        if (!blackout_outgoing_is_old(guard->outgoing, words)) {
            follow(guard, store_choose_words(&guard->act->choosing,
                                             STORE_KEEP_BARRED, words));
        }
    }
    guard->ranges.len = 0;
}

/* A whole page, or all names of a desk, would have some other form by chance.
 */
static void search(struct guard *guard, struct assay_bytes text,
                   bool wants_forms)
{
    (wants_forms ? fmt_phrases_find_alike : fmt_phrases_find)(
        &guard->known.phrases, text, &guard->ranges);
    ask(guard, text);
    if (guard->known.is_private) {
        fmt_phrases_find(&guard->known.all, text, &guard->ranges);
        ask(guard, text);
    }
}

static void search_text(void *context, struct assay_bytes *text,
                        enum fmt_option_form form)
{
    struct guard *guard = context;
    struct assay_buffer decoded = {};

    if (form == FMT_TEXT_URL) {
        blackout_decode_address(*text, &decoded);
    }
    search(guard, form == FMT_TEXT_URL ? assay_buffer_bytes(&decoded) : *text,
           true);
    assay_buffer_clear_for(&decoded, &guard->ranges);
}

static bool was_erased(const struct guard *guard,
                       const struct assay_capture *file)
{
    return blackout_phrases_have_file(&guard->known.phrases, file) ||
           (guard->known.is_private &&
            blackout_phrases_have_file(&guard->known.all, file));
}

/* The same picture in another format has another hash, but its original
 * doesn't. */
static bool is_erased_file(const struct guard *guard,
                           const struct store_row *row,
                           const struct assay_capture *file)
{
    struct assay_capture original;
    struct store_row of_original;

    return was_erased(guard, file) ||
           (file->derived != ASSAY_DERIVED_NONE &&
            blackout_outgoing_file(
                guard->outgoing,
                assay_record_about(&row->record, ASSAY_REL_EDITED_FROM),
                &of_original, &original) &&
            was_erased(guard, &original));
}

/* Reading a picture takes seconds, and other writers would wait for that. So
 * only words are searched that were read before. */
static void search_file(struct guard *guard, const struct assay_id *id)
{
    const struct blackout_outgoing *outgoing = guard->outgoing;
    struct assay_buffer text = {};
    struct store_page page = {};
    struct blackout_body body = {.kind = ASSAY_KIND_CAPTURE};
    struct store_row row;

    if (!blackout_outgoing_file(outgoing, id, &row, &body.capture)) {
        return;
    }
    blackout_body_each(&body, search_text, guard);
    if (is_erased_file(guard, &row, &body.capture)) {
        follow(guard, store_choose(&guard->act->choosing, STORE_KEEP_BARRED, id,
                                   STORE_CHOSEN_NOTHING));
    }
    if (blackout_outgoing_page(outgoing, &body.capture, &page)) {
        search(guard, page.shown, false);
        if (page.markup.changes.len > 0) {
            search(guard, page.page.text, false);
        }
        store_page_close(&page);
    } else if (search_image_kept_text(outgoing->ledger, body.capture.sha256,
                                      &text)) {
        search(guard, assay_buffer_bytes(&text), false);
    }
    assay_buffer_clear_for(&text, &guard->ranges);
}

static void keep_only(struct assay_buffer *phrases,
                      const struct assay_buffer *only)
{
    struct fmt_phrase *all = system_array_items(phrases);
    size_t count = 0;

    for (size_t i = 0; i < phrases->len / sizeof(*all); i++) {
        if (blackout_phrases_have(only, all[i])) {
            all[count++] = all[i];
        }
    }
    phrases->len = count * sizeof(*all);
}

static bool search_record(void *context, struct blackout_outgoing *outgoing)
{
    struct guard *guard = context;
    const struct assay_place *place = nullptr;

    guard->outgoing = outgoing;
    blackout_known_load(&guard->known, &outgoing->team, &outgoing->row);
    if (guard->only != nullptr) {
        keep_only(&guard->known.phrases, guard->only);
        keep_only(&guard->known.all, guard->only);
    }
    if (guard->known.phrases.len == 0 &&
        (!guard->known.is_private || guard->known.all.len == 0)) {
        return true;
    }
    if (outgoing->body.kind == ASSAY_KIND_CAPTURE) {
        search_file(guard, &outgoing->row.record.id);
        return true;
    }
    blackout_body_each(&outgoing->body, search_text, guard);
    for (size_t i = 0;
         (place = blackout_body_place(&outgoing->body, i)) != nullptr; i++) {
        if (place->has_capture) {
            search_file(guard, &place->capture);
        }
    }
    return true;
}

static void end(struct guard *guard)
{
    blackout_known_clear_for(&guard->known, &guard->ranges);
    (void)store_act_ok(guard->act, assay_buffer_err(&guard->ranges));
    assay_buffer_clear(&guard->ranges);
}

bool blackout_guard_stops(struct store_act *act,
                          const struct assay_record *schedule,
                          const struct assay_buffer *phrases)
{
    struct store_view *view = store_act_view(act);
    struct guard guard = {.act = act,
                          .known = {.view = view, .wants_material = true},
                          .only = phrases};

    blackout_outgoing_planned(view, &act->by, schedule, search_record, &guard);
    end(&guard);
    return guard.is_undecided;
}

void blackout_guard(struct store_act *act, uint64_t after_lsn)
{
    if (act->err != ASSAY_OK) {
        return;
    }
    struct store_view *view = store_act_view(act);
    struct guard guard = {.act = act,
                          .known = {.view = view, .wants_material = true}};

    (void)store_act_ok(act, blackout_outgoing_each(store_view_ledger(view),
                                                   view, after_lsn,
                                                   search_record, &guard));
    end(&guard);
    (void)store_act_need(act, !guard.is_refused, STORE_REFUSAL_BARRED_WORDS,
                         nullptr);
    (void)store_act_need_field(act, !guard.is_undecided,
                               STORE_REFUSAL_UNDECIDED,
                               store_keep_name(STORE_KEEP_BARRED));
    blackout_senders_guard(act, after_lsn);
}
