/* SPDX-License-Identifier: Apache-2.0 */
#include "edit_again_bars.h"

#include "../chain/stale_copy.h"
#include "../publish/edited.h"
#include "protocol/reading/ascii.h"
#include "protocol/rules/trace.h"

/* What a black-out left of an address up to 0.6.0, in lower case. */
#define OLD_BARRED_PATH "/%e2%96%88"

/* Reads a version's body into the arena if it is a black-out's copy. */
static bool read_copy(struct store_act *act, struct store_again *again,
                      const struct assay_id *id, struct assay_bytes *body_out)
{
    struct store_target target;

    if (!store_act_find(act, id, 0, &target) ||
        !target.item.publication.is_copy ||
        target.item.body != STORE_BODY_HELD) {
        return false;
    }
    const struct assay_bytes body = target.row.record.body;

    *body_out = (struct assay_bytes){
        system_arena_copy(&again->bodies, body.data, body.len), body.len};
    return store_act_ok(act, body_out->data != NULL ? ASSAY_OK : ASSAY_E_NOMEM);
}

static bool has_words(struct store_act *act, struct store_again *again,
                      struct assay_bytes text)
{
    return !assay_bytes_equal(store_again_barred(act, again, text), text);
}

/* Bars a text of the draft. If the desk's note of the words hasn't come, they
 * would be back where the published copy has a bar. */
static void bar(struct store_act *act, struct store_again *again,
                struct assay_bytes *text, struct assay_bytes copy)
{
    *text = store_again_barred(act, again, *text);
    (void)store_act_need(act,
                         again->knows_words || text->len == 0 ||
                             !assay_ascii_contains(copy, STORE_BAR),
                         STORE_REFUSAL_BLACKED_OUT, &again->id);
}

static void bar_verdict(struct store_act *act, struct store_again *again)
{
    struct assay_verdict *draft = &again->verdict.fields;
    struct assay_verdict copy = {0};
    struct assay_bytes body;

    if (again->edit.from_verdict != NULL &&
        read_copy(act, again, &again->from, &body)) {
        (void)store_act_ok(act, assay_verdict_read(body, &copy, NULL));
    }
    bar(act, again, &draft->headline, copy.headline);
    bar(act, again, &draft->rationale, copy.rationale);
    bar(act, again, &draft->label, copy.label);
    (void)store_act_need(
        act,
        assay_bytes_equal(draft->review_url, copy.review_url) ||
            !has_words(act, again, draft->review_url),
        STORE_REFUSAL_BLACKED_OUT, &again->id);
}

/* A place can't get a bar here. If the black-out has reached it, the copy's
 * takes its place. Without the desk's note of the words, only the copy's
 * address tells that. copy may be NULL. */
static void bar_place(struct store_act *act, struct store_again *again,
                      struct assay_place *draft, const struct assay_place *copy)
{
    struct store_target file;
    const bool is_reached =
        has_words(act, again, draft->url) ||
        has_words(act, again, assay_trace_quote(draft)) ||
        (copy != NULL && !again->knows_words &&
         (assay_ascii_contains(copy->url, STORE_BARRED_PATH) ||
          assay_ascii_contains(copy->url, OLD_BARRED_PATH))) ||
        (draft->has_capture &&
         store_act_found(act,
                         store_item_find(store_act_view(act), &draft->capture,
                                         &file.row, &file.item)) &&
         file.item.is_blacked_out);

    if (is_reached && copy != NULL) {
        *draft = *copy;
    }
    (void)store_act_need(act, !is_reached || copy != NULL,
                         STORE_REFUSAL_BLACKED_OUT, &again->id);
}

/* A black-out drops the topics that have its words. */
static void bar_wording(struct store_act *act, struct store_again *again)
{
    struct assay_claim *draft = &again->wording.fields;
    struct assay_claim copy = {.place_count = 0};
    struct assay_bytes body;
    size_t count = 0;

    if (read_copy(act, again, &again->edit.claim, &body)) {
        (void)store_act_ok(act, assay_claim_read(body, &copy, NULL));
    }
    bar(act, again, &draft->text, copy.text);
    bar(act, again, &draft->speaker, copy.speaker);
    for (size_t i = 0; i < draft->topics.count; i++) {
        if (!has_words(act, again, draft->topics.items[i])) {
            draft->topics.items[count++] = draft->topics.items[i];
        }
    }
    draft->topics.count = count;
    for (size_t i = 0; i < draft->place_count; i++) {
        bar_place(act, again, &draft->places[i],
                  i < copy.place_count ? &copy.places[i] : NULL);
    }
}

static void bar_source(struct store_act *act, struct store_again *again,
                       struct store_source_edit *edit)
{
    struct assay_source copy = {.stance = 0};
    struct assay_bytes body;
    const bool has_copy =
        read_copy(act, again, &edit->from, &body) &&
        store_act_ok(act, assay_source_read(body, &copy, NULL));

    bar(act, again, &edit->source.title, copy.title);
    bar(act, again, &edit->source.note, copy.note);
    bar_place(act, again, &edit->source.place, has_copy ? &copy.place : NULL);
}

void store_again_check_new_source(struct store_act *act,
                                  struct store_again *again,
                                  const struct store_target *draft)
{
    struct assay_source source;

    if (store_edited_published(store_act_view(act), &draft->row.record) ==
            NULL &&
        assay_source_read(draft->row.record.body, &source, NULL) == ASSAY_OK) {
        (void)store_act_need(
            act,
            !has_words(act, again, source.title) &&
                !has_words(act, again, source.note) &&
                !has_words(act, again, assay_trace_quote(&source.place)),
            STORE_REFUSAL_BLACKED_OUT, &draft->item.id);
    }
}

void store_again_put_bars(struct store_act *act, struct store_again *again)
{
    struct store_source_edit *sources = (void *)again->sources.data;

    if (again->verdict.is_there) {
        bar_verdict(act, again);
    }
    if (again->wording.is_there) {
        bar_wording(act, again);
    }
    for (size_t i = 0; i < again->sources.len / sizeof(*sources); i++) {
        bar_source(act, again, &sources[i]);
    }
}

struct assay_bytes store_again_barred(struct store_act *act,
                                      struct store_again *again,
                                      struct assay_bytes text)
{
    struct assay_buffer out = {0};
    struct store_target claim;

    if (text.len == 0 || again->missed != STORE_MISSED_BLACKOUT ||
        !store_act_find(act, &again->edit.claim, 0, &claim)) {
        return text;
    }
    again->knows_words =
        again->bar(store_act_view(act), &act->by.team, &claim.row, text, &out);
    const struct assay_bytes barred = {
        system_arena_copy(&again->bodies, out.data, out.len), out.len};

    (void)store_act_ok(act, assay_buffer_err(&out));
    assay_buffer_clear(&out);
    return store_act_ok(act, barred.data != NULL ? ASSAY_OK : ASSAY_E_NOMEM)
               ? barred
               : text;
}
