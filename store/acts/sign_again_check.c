/* SPDX-License-Identifier: Apache-2.0 */
#include "sign_again_check.h"

#include "../chain/wordings.h"
#include "../lsn_set.h"
#include "edit.h"
#include "sign_again_guard.h"
#include "sign_again_records.h"
#include "system/arena.h"
#include "system/array.h"

#include <sodium.h>
#include <stdlib.h>

#define BODIES_SIZE 4096

struct signing {
    struct store_act *act;
    const struct store_fallen *piece;
    const struct assay_id *ids; /* The piece's records. */
    size_t count;
    struct system_arena bodies;
    struct assay_id claim; /* The standing wording, once there is one. */
    struct assay_claim wording;
    struct assay_verdict verdict;
    struct store_edit edit;
    struct assay_buffer source_edits;
    struct assay_buffer note;
    struct assay_id cites[ASSAY_LIST_MAX];
    struct assay_id basis;
    struct store_evidence evidence;
};

static bool has(const struct assay_id *id)
{
    return sodium_is_zero(id->hash, ASSAY_ID_SIZE) == 0;
}

static struct assay_bytes keep(struct signing *signing,
                               struct assay_bytes bytes)
{
    const struct assay_bytes copy = {
        system_arena_copy(&signing->bodies, bytes.data, bytes.len), bytes.len};

    (void)store_act_ok(signing->act, copy.data != NULL || bytes.len == 0
                                         ? ASSAY_OK
                                         : ASSAY_E_NOMEM);
    return copy.data != NULL ? copy : ASSAY_BYTES_NONE;
}

static struct assay_bytes body_of(struct signing *signing,
                                  const struct assay_id *id)
{
    struct assay_buffer copy = {0};
    const struct assay_bytes body =
        keep(signing, store_again_body(signing->act, id, &copy));

    assay_buffer_clear(&copy);
    return body;
}

static bool is_of_kind(const struct signing *signing, size_t index,
                       uint64_t kind, struct store_target *target_out)
{
    return store_act_find(signing->act, &signing->ids[index], 0, target_out) &&
           target_out->row.record.payload.kind == kind;
}

static bool is_taken_back(const struct signing *signing,
                          const struct assay_id *id)
{
    return store_fallen_is_taken_back(store_act_view(signing->act),
                                      &signing->act->by.team, id);
}

/* --- Sources */

/* Finds the standing source of which a fallen one is a later version. */
static bool find_edited(struct store_act *act, const struct assay_id *id,
                        struct assay_id *edited_out)
{
    struct store_target source;
    struct store_target earlier;

    for (struct assay_id at = *id; store_act_find(act, &at, 0, &source);) {
        const struct assay_id *named =
            assay_record_about(&source.row.record, ASSAY_REL_EDIT_OF);

        if (named == NULL) {
            return false;
        }
        at = store_again_renewed(act, named);
        if (store_act_find(act, &at, 0, &earlier) &&
            !store_fallen_is(&earlier.item)) {
            *edited_out = at;
            return true;
        }
    }
    return false;
}

static void sign_source(struct signing *signing, const struct assay_id *id)
{
    struct store_act *act = signing->act;
    const struct assay_bytes body = body_of(signing, id);
    struct store_source_edit edit;

    if (act->err != ASSAY_OK ||
        !store_act_ok(act, assay_source_read(body, &edit.source, NULL))) {
        return;
    }
    if (has(&signing->piece->home) && find_edited(act, id, &edit.from)) {
        SYSTEM_ARRAY_ADD(&signing->source_edits, edit);
        store_again_note(act, id, &edit.from);
        return;
    }
    store_act_source(act, &signing->claim, &edit.source);
    const struct assay_id renewed = act->outcome.id;

    store_again_note(act, id, &renewed);
}

static void sign_sources(struct signing *signing)
{
    struct store_target source;

    for (size_t i = 0; i < signing->count; i++) {
        if (is_of_kind(signing, i, ASSAY_KIND_SOURCE, &source)) {
            sign_source(signing, &signing->ids[i]);
        }
    }
    (void)store_act_ok(signing->act, assay_buffer_err(&signing->source_edits));
    signing->edit.sources = system_array_items(&signing->source_edits);
    signing->edit.source_count =
        signing->source_edits.len / sizeof(*signing->edit.sources);
}

/* --- The verdict */

static void cite(struct signing *signing, const struct assay_id *id)
{
    struct store_act *act = signing->act;
    const struct assay_id renewed = store_again_renewed(act, id);
    struct store_target source;

    if (store_act_find(act, &renewed, 0, &source) &&
        !store_fallen_is(&source.item)) {
        signing->cites[signing->evidence.cites.count++] = renewed;
    } else {
        act->outcome.hints |= STORE_HINT_SOURCE_DROPPED;
    }
}

static void read_verdict(struct signing *signing)
{
    struct store_act *act = signing->act;
    const struct assay_id *id = &signing->piece->verdict;
    const struct assay_bytes body = body_of(signing, id);
    struct store_target verdict;

    if (!store_act_find(act, id, 0, &verdict) ||
        !store_act_ok(act, assay_verdict_read(body, &signing->verdict, NULL))) {
        return;
    }
    const struct assay_payload *payload = &verdict.row.record.payload;

    signing->evidence.cites.items = signing->cites;
    for (size_t i = 0; i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_CITES) {
            cite(signing, &payload->about[i].id);
        } else if (payload->about[i].relation == ASSAY_REL_RESTS_ON) {
            signing->basis = payload->about[i].id;
            signing->evidence.basis = &signing->basis;
        }
    }
    signing->verdict.change = (struct assay_change){.cause = ASSAY_CAUSE_NONE};
}

/* --- The edit */

/* A wording has its note in the link, if there was no verdict to have it. */
static struct assay_change change_of(struct store_act *act,
                                     const struct assay_record *record)
{
    struct assay_verdict verdict = {.rating = 0};
    struct assay_note note = {ASSAY_BYTES_NONE};
    struct store_fallen_record link;
    uint64_t cursor = 0;

    if (record->payload.kind == ASSAY_KIND_VERDICT) {
        (void)!assay_verdict_read(record->body, &verdict, NULL);
        return verdict.change;
    }
    while (note.text.len == 0 &&
           store_fallen_next_naming(store_act_view(act), &act->by.team,
                                    &record->id, ASSAY_KIND_LINK, &cursor,
                                    &link)) {
        if (assay_record_about(&link.row.record, ASSAY_REL_REPLACES) != NULL) {
            (void)!assay_note_read(ASSAY_KIND_LINK, link.row.record.body, &note,
                                   NULL);
        }
    }
    return (struct assay_change){
        note.text.len > 0 ? ASSAY_CAUSE_ERROR : ASSAY_CAUSE_NONE, note.text};
}

static void add_to_note(struct assay_buffer *note, struct assay_bytes more)
{
    for (size_t at = 0; at + more.len <= note->len; at++) {
        if (more.len == 0 ||
            memcmp(note->data + at, more.data, more.len) == 0) {
            return;
        }
    }
    if (note->len > 0) {
        assay_buffer_add(note, assay_bytes_of(" "));
    }
    assay_buffer_add(note, more);
}

/* An earlier draft's note was never meant for readers. */
static bool gives_note(const struct signing *signing, const struct assay_id *id)
{
    return assay_id_equal(id, &signing->piece->verdict) ||
           assay_id_equal(id, &signing->piece->wording) ||
           (store_fallen_was_public(store_act_view(signing->act), id) &&
            !is_taken_back(signing, id));
}

/* Of several edits in a row, the weightiest gives the cause, and readers get
 * the notes of all. */
static void read_cause(struct signing *signing)
{
    struct store_act *act = signing->act;
    struct store_lsn_set order = {0};
    struct store_target part;

    (void)store_act_ok(
        act,
        store_lsn_set_init(&order, store_view_last_lsn(store_act_view(act))));
    for (size_t i = 0;
         i < signing->count && store_act_find(act, &signing->ids[i], 0, &part);
         i++) {
        if (gives_note(signing, &signing->ids[i])) {
            (void)store_act_ok(act, store_lsn_set_add(&order, part.row.lsn));
        }
    }
    store_lsn_set_sort(&order);
    for (size_t i = 0;
         i < order.count &&
         store_act_ok(act, store_view_by_lsn(store_act_view(act), order.list[i],
                                             &part.row));
         i++) {
        const struct assay_change change = change_of(act, &part.row.record);
        const enum store_edit_cause cause =
            assay_record_about(&part.row.record, ASSAY_REL_MINOR_EDIT_OF) !=
                    NULL
                ? STORE_EDIT_MINOR
                : store_edit_cause_of(change.cause);

        if (cause > signing->edit.cause) {
            signing->edit.cause = cause;
        }
        add_to_note(&signing->note, change.what);
    }
    store_lsn_set_clear(&order);
    (void)store_act_ok(act, assay_buffer_err(&signing->note));
    signing->edit.note = assay_buffer_bytes(&signing->note);
}

/* The desk may have made the same change anew. */
static void edit(struct signing *signing)
{
    const struct store_fallen *piece = signing->piece;
    struct store_act *act = signing->act;
    const struct store_outcome before = act->outcome;
    struct store_wordings wordings;

    signing->edit.claim = piece->home;
    signing->edit.wording = has(&piece->wording) ? &signing->wording : NULL;
    if (has(&piece->from)) {
        signing->edit.from_verdict = &piece->from;
        signing->edit.verdict = &signing->verdict;
        signing->edit.evidence = &signing->evidence;
    }
    store_act_edit_replacing(act, &signing->edit, nullptr);
    if (act->err == ASSAY_E_REFUSED &&
        act->outcome.refusal == STORE_REFUSAL_UNCHANGED) {
        act->err = ASSAY_OK;
        act->outcome = before;
        act->outcome.id = has(&piece->from) ? piece->from : piece->home;
    }
    if (has(&piece->wording) &&
        store_act_ok(act, store_wordings_find(store_act_view(act), &piece->home,
                                              STORE_FOR_DESK, &wordings))) {
        signing->claim = wordings.current;
    }
}

/* --- All of it */

static void note_all(struct signing *signing)
{
    const struct assay_id verdict = signing->act->outcome.id;
    struct store_target part;

    for (size_t i = 0; i < signing->count; i++) {
        if (is_of_kind(signing, i, ASSAY_KIND_CLAIM, &part)) {
            store_again_note(signing->act, &signing->ids[i], &signing->claim);
        } else if (is_of_kind(signing, i, ASSAY_KIND_VERDICT, &part) &&
                   !is_taken_back(signing, &signing->ids[i])) {
            store_again_note(signing->act, &signing->ids[i], &verdict);
        }
    }
}

static void find_claim(struct signing *signing)
{
    const struct store_fallen *piece = signing->piece;
    struct store_act *act = signing->act;

    signing->claim = piece->home;
    if (has(&piece->wording)) {
        const struct assay_bytes body = body_of(signing, &piece->wording);

        if (act->err == ASSAY_OK) {
            act->err = assay_claim_read(body, &signing->wording, NULL);
        }
    }
    if (!has(&piece->home)) {
        store_act_claim(act, &signing->wording);
        signing->claim = act->outcome.id;
    }
}

/* Publishing a standing claim would take a colleague's drafts along. */
static void publish_unrated(struct signing *signing)
{
    struct store_act *act = signing->act;
    const struct assay_id last = act->outcome.id;
    struct store_target source;

    if (!has(&signing->piece->home)) {
        store_act_publish(act, &signing->claim);
    }
    for (size_t i = 0; has(&signing->piece->home) && i < signing->count; i++) {
        const struct assay_id renewed =
            store_again_renewed(act, &signing->ids[i]);

        if (store_act_find(act, &renewed, 0, &source) &&
            source.item.is_waiting) {
            store_act_publish(act, &renewed);
        }
    }
    act->outcome.id = last;
}

/* Only the last step publishes, and takes the drafts along. The work is signed
 * as it was, and its author has decided about the headline. */
static void sign(struct signing *signing)
{
    static const struct store_act_choice keep = {.sort = STORE_KEEP_HEADLINE,
                                                 .chosen = STORE_CHOSEN_KEEP};
    const struct store_fallen *piece = signing->piece;
    struct store_act *act = signing->act;
    const bool publishes = act->publishes;
    const bool judges = has(&piece->verdict) && !has(&piece->from);

    act->choosing = (struct store_choosing){&keep, 1, nullptr};
    act->publishes = false;
    store_again_guard(act, piece);
    find_claim(signing);
    sign_sources(signing);
    if (has(&piece->verdict)) {
        read_verdict(signing);
    }
    const bool edits =
        has(&piece->home) && (has(&piece->from) || has(&piece->wording) ||
                              signing->edit.source_count > 0);

    if (edits) {
        act->publishes = publishes && !judges;
        edit(signing);
    }
    act->publishes = publishes;
    if (judges) {
        store_act_judge(
            act, &(struct store_judgement){.claim = signing->claim,
                                           .verdict = signing->verdict,
                                           .evidence = signing->evidence});
    } else if (!edits && publishes) {
        publish_unrated(signing);
    }
    if (act->err == ASSAY_E_REFUSED &&
        act->outcome.refusal == STORE_REFUSAL_BASIS_HAS_CHANGED) {
        act->outcome.refusal = STORE_REFUSAL_FALLEN_IS_STALE;
    }
    note_all(signing);
}

void store_again_sign_check(struct store_act *act,
                            const struct store_signing_again *request,
                            const struct store_fallen *piece)
{
    struct signing *signing = calloc(1, sizeof(*signing));

    if (signing == NULL) {
        (void)store_act_ok(act, ASSAY_E_NOMEM);
        return;
    }
    signing->act = act;
    signing->piece = piece;
    signing->ids = system_array_items(&piece->records);
    signing->count = piece->records.len / ASSAY_ID_SIZE;
    signing->edit =
        (struct store_edit){.cause = request->cause,
                            .note = request->note,
                            .changes_sense = request->changes_sense};
    system_arena_init(&signing->bodies, BODIES_SIZE);
    if (request->cause == STORE_EDIT_UNSTATED) {
        read_cause(signing);
    }
    sign(signing);
    assay_buffer_clear(&signing->source_edits);
    assay_buffer_clear(&signing->note);
    system_arena_clear(&signing->bodies);
    free(signing);
}
