/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The edit is refused if it has changed a field that the current version has
 * changed, too. Blacked-out words never return with it.
 */
#include "edit_again.h"

#include "../chain/stale_copy.h"
#include "../chain/version.h"
#include "../chain/wordings.h"
#include "../public/unsettled.h"
#include "edit_again_bars.h"
#include "edit_again_draft.h"
#include "protocol/reading/ascii.h"
#include "protocol/record/earlier.h"
#include "retract.h"
#include "sources.h"
#include "system/array.h"

#define APPLIED "It was applied again to the newer version."
#define BODIES_SIZE 4096

static struct assay_id claim_of(struct store_act *act,
                                const struct assay_id *verdict)
{
    struct store_target target;

    const struct assay_id *claim =
        store_act_find(act, verdict, ASSAY_KIND_VERDICT, &target)
            ? assay_record_about(&target.row.record, ASSAY_REL_ON)
            : NULL;

    if (claim != NULL) {
        return store_again_newest_copy(act, claim);
    }
    (void)store_act_need(act, false, STORE_REFUSAL_TEXT_MISSING, verdict);
    return *verdict;
}

static bool is_overtaken(struct store_act *act,
                         const struct store_target *verdict)
{
    enum store_version_state state = STORE_VERSION_NONE;

    return verdict->row.record.payload.kind == ASSAY_KIND_VERDICT &&
           store_act_ok(act,
                        store_version_state(store_act_view(act),
                                            &verdict->row.record, &state)) &&
           state == STORE_VERSION_OVERTAKEN;
}

/* Whether a record is one to apply again; else the act is refused. */
static bool waits(struct store_act *act, const struct store_target *edit,
                  struct store_stale_draft *stale_out)
{
    const struct assay_id *id = &edit->item.id;

    *stale_out = (struct store_stale_draft){.missed = STORE_MISSED_NOTHING};
    if (store_act_need(act, store_act_is_own(act, &edit->item),
                       STORE_REFUSAL_OTHER_DESK, id) &&
        edit->item.is_waiting) {
        store_again_test_draft(act, edit, stale_out);
    }
    return store_act_need(act, stale_out->missed != STORE_MISSED_REMOVAL,
                          STORE_REFUSAL_CLAIM_REMOVED, id) &&
           store_act_need(act,
                          stale_out->missed != STORE_MISSED_NOTHING ||
                              is_overtaken(act, edit),
                          STORE_REFUSAL_NOT_OVERTAKEN, id);
}

static bool has_source(const struct store_again *again,
                       const struct assay_id *from)
{
    const struct store_source_edit *edits = system_array_items(&again->sources);

    for (size_t i = 0; i < again->sources.len / sizeof(*edits); i++) {
        if (assay_id_equal(&edits[i].from, from)) {
            return true;
        }
    }
    return false;
}

/* A source that a colleague has withdrawn stays so. */
static void note_source(struct store_act *act, const struct store_item *source,
                        struct store_again *again)
{
    const struct assay_bytes body = source->row->record.body;
    struct store_source_edit edit;
    struct store_target newest;

    if (!source->is_overtaken || source->body != STORE_BODY_HELD ||
        !store_act_ok(act, store_version_before_source(store_act_view(act),
                                                       source, &edit.from)) ||
        has_source(again, &edit.from)) {
        return;
    }
    const struct assay_bytes copy = {
        system_arena_copy(&again->bodies, body.data, body.len), body.len};
    const struct assay_id id = store_act_newest_source(act, &edit.from);

    if (store_act_find(act, &id, 0, &newest) &&
        store_item_is_live(&newest.item) &&
        store_act_ok(act, copy.data != NULL
                              ? assay_source_read(copy, &edit.source, NULL)
                              : ASSAY_E_NOMEM)) {
        SYSTEM_ARRAY_ADD(&again->sources, edit);
    }
}

/* Notes the versions of sources that went out with a version of the verdict. */
static void note_sources(struct store_act *act,
                         const struct store_item *verdict,
                         struct store_again *again)
{
    struct store_target publish;
    struct store_target source;
    uint64_t cursor = 0;

    while (store_act_next_own(act, &verdict->id, ASSAY_KIND_PUBLISH, &cursor,
                              &publish)) {
        const struct assay_payload *payload = &publish.row.record.payload;

        for (size_t i = 0; i < payload->about_count; i++) {
            if (store_act_found(act,
                                store_item_find(store_act_view(act),
                                                &payload->about[i].id,
                                                &source.row, &source.item)) &&
                source.row.record.payload.kind == ASSAY_KIND_SOURCE) {
                note_source(act, &source.item, again);
            }
        }
    }
}

/* Several edits in a row may be overtaken. The weightiest gives the cause. */
static void note_version(struct store_again *again,
                         const struct store_item *version)
{
    const struct assay_change *change = &version->verdict.change;
    const enum store_edit_cause cause = store_edit_cause_of(change->cause);

    if (cause > again->edit.cause) {
        again->edit.cause = cause;
        again->note.len = 0;
        assay_buffer_add(&again->note, change->what);
    }
}

static void read_versions(struct store_act *act, const struct assay_id *id,
                          struct store_again *again)
{
    struct store_target target;
    struct store_target earlier;

    if (!store_act_find(act, id, ASSAY_KIND_VERDICT, &target) ||
        !store_act_need(act,
                        target.item.is_waiting ||
                            !store_act_is_covered_alone(act, &target.item),
                        STORE_REFUSAL_EDITS_REMOVED, id)) {
        return;
    }
    const struct assay_id *named;
    size_t at = 0;

    /* A draft may replace a verdict without a cause, and is not minor then. */
    again->edit.cause = assay_record_about(&target.row.record,
                                           ASSAY_REL_MINOR_EDIT_OF) != NULL ||
                                target.item.is_overtaken
                            ? STORE_EDIT_MINOR
                            : STORE_EDIT_UNSTATED;
    note_version(again, &target.item);
    note_sources(act, &target.item, again);
    while ((named = assay_next_earlier(&target.row.record, &at)) != NULL) {
        if (store_act_found(act,
                            store_item_find(store_act_view(act), named,
                                            &earlier.row, &earlier.item)) &&
            earlier.item.is_overtaken) {
            note_version(again, &earlier.item);
            note_sources(act, &earlier.item, again);
        }
    }
    (void)store_act_ok(act, store_unsettled_began_from(store_act_view(act),
                                                       &target.row.record,
                                                       &again->from));
}

static void read_evidence(struct store_act *act, struct store_again *again)
{
    const struct store_draft *named = &again->verdict.named;

    for (size_t i = 0; i < named->about_count; i++) {
        if (named->about[i].relation == ASSAY_REL_CITES) {
            const struct assay_id id =
                store_again_cited(act, again, &named->about[i].id);

            SYSTEM_ARRAY_ADD(&again->cites, id);
        } else if (named->about[i].relation == ASSAY_REL_RESTS_ON &&
                   again->evidence.basis == NULL) {
            again->evidence.basis = &named->about[i].id;
        }
    }
    again->evidence.cites = (struct store_ids){
        system_array_items(&again->cites), again->cites.len / ASSAY_ID_SIZE};
}

static bool has_bar(struct assay_bytes body)
{
    for (size_t pos = 0; pos < body.len; pos++) {
        if (assay_ascii_has(body, pos, STORE_BAR)) {
            return true;
        }
    }
    return false;
}

/* Where a black-out has missed the edit, the words would look like its change.
 */
static void check_bars(struct store_act *act, const struct assay_id *from,
                       const struct assay_buffer *edited)
{
    struct store_target before;

    if (edited->len > 0 && store_act_find(act, from, 0, &before)) {
        (void)store_act_need(act,
                             !has_bar(before.row.record.body) ||
                                 has_bar(assay_buffer_bytes(edited)),
                             STORE_REFUSAL_EDITS_REMOVED, from);
    }
}

/* The name of a field in which the edit may have changed the verdict; or NULL.
 */
static const char *field_in_doubt(const struct store_again *again,
                                  const struct assay_verdict *current)
{
    const struct assay_verdict *edited = &again->verdict.fields;

    if (again->edit.cause != STORE_EDIT_MINOR &&
        edited->rating != current->rating) {
        return "rating";
    }
    if (!assay_bytes_equal(edited->headline, current->headline)) {
        return "headline";
    }
    if (!assay_bytes_equal(edited->review_url, current->review_url)) {
        return "url";
    }
    return assay_bytes_equal(edited->rationale, current->rationale)
               ? NULL
               : "rationale";
}

/* A black-out erases superseded versions, and makes no copies of them. Then
 * nobody can tell whose change a difference is. So the edit has to agree with
 * the current verdict, and brings only its wording and its new sources. */
static void begin_from_current(struct store_act *act,
                               const struct assay_record *erased,
                               struct store_again *again)
{
    struct store_edited_verdict current = {.is_there = false};
    const struct store_draft *named = &again->verdict.named;

    if (!store_act_need(
            act,
            store_act_found(act, store_version_current(store_act_view(act),
                                                       erased, &again->from)),
            STORE_REFUSAL_COVERED, &erased->id)) {
        return;
    }
    store_edited_copy_verdict(act, &again->from, &current);
    const char *field = field_in_doubt(again, &current.fields);

    (void)store_act_need_field(act, field == NULL, STORE_REFUSAL_CONFLICT,
                               field);
    again->verdict.fields = current.fields;
    assay_buffer_clear(&again->verdict.body);
    again->verdict.body = current.body;
    for (size_t i = 0; i < named->about_count; i++) {
        if (named->about[i].relation == ASSAY_REL_CITES &&
            !assay_record_names(erased, ASSAY_REL_CITES, &named->about[i].id)) {
            store_act_name(act, &current.named, ASSAY_REL_CITES,
                           &named->about[i].id);
        }
    }
    again->verdict.named = current.named;
    assay_buffer_clear(&current.word);
}

static void read_edit(struct store_act *act, struct store_again *again)
{
    struct store_target from;

    read_versions(act, &again->id, again);
    again->edit.claim = claim_of(act, &again->from);
    if (store_act_find(act, &again->from, 0, &from) &&
        from.item.body != STORE_BODY_HELD) {
        begin_from_current(act, &from.row.record, again);
    }
    again->edit.from_verdict = &again->from;
    again->edit.restores = true;
}

static void read_verdict(struct store_act *act, bool is_edit,
                         struct store_again *again)
{
    const struct assay_id wording = claim_of(act, &again->id);

    store_edited_copy_verdict(act, &again->id, &again->verdict);
    store_edited_copy_claim(act, &wording, &again->wording);
    again->edit.claim = wording;
    if (is_edit) {
        read_edit(act, again);
    }
    again->edit.verdict = &again->verdict.fields;
    again->edit.evidence = &again->evidence;
    again->edit.note = assay_buffer_bytes(&again->note);
}

void store_again_read(struct store_act *act, const struct assay_id *id,
                      struct store_again *again)
{
    struct store_stale_draft stale;
    struct store_target edit;

    system_arena_init(&again->bodies, BODIES_SIZE);
    again->id = store_again_newest_copy(act, id);
    if (!store_act_find(act, &again->id, 0, &edit) ||
        !waits(act, &edit, &stale)) {
        return;
    }
    again->missed = stale.missed;
    if (edit.row.record.payload.kind == ASSAY_KIND_VERDICT) {
        read_verdict(act, stale.has_verdict || !edit.item.is_waiting, again);
    }
    if (edit.item.is_waiting) {
        store_again_read_draft(act, &edit, &stale, again);
    } else {
        check_bars(act, &again->from, &again->verdict.body);
        check_bars(act, &again->edit.claim, &again->wording.body);
    }
    read_evidence(act, again);
    again->edit.wording =
        again->wording.is_there ? &again->wording.fields : NULL;
    again->edit.sources = system_array_items(&again->sources);
    again->edit.source_count =
        again->sources.len / sizeof(*again->edit.sources);
    (void)store_act_ok(act, assay_buffer_err(&again->note));
    (void)store_act_ok(act, assay_buffer_err(&again->cites));
    (void)store_act_ok(act, assay_buffer_err(&again->sources));
}

/* The earlier edits of its row go with it, and the drafts that it was made
 * from.
 */
static void discard(struct store_act *act, const struct store_target *edit)
{
    struct assay_id drafts[ASSAY_LIST_MAX];
    struct store_withdrawal withdrawal = {.id = edit->item.id,
                                          .reason = assay_bytes_of(APPLIED),
                                          .reach = STORE_ALONE,
                                          .along = {drafts, 0}};
    const struct assay_id *id;
    struct store_target earlier;
    size_t at = 0;

    while (edit->item.is_waiting && !edit->item.is_overtaken &&
           (id = assay_next_earlier(&edit->row.record, &at)) != NULL) {
        if (store_act_found(act,
                            store_item_find(store_act_view(act), id,
                                            &earlier.row, &earlier.item)) &&
            earlier.item.is_waiting && !earlier.item.is_retracted &&
            store_act_may_retract(act, &earlier.item)) {
            drafts[withdrawal.along.count++] = *id;
        }
    }
    store_act_retract(
        (struct store_retracting){.act = act, .request = withdrawal});
}

/* The old edit goes first: the new one is not laid over it, and a schedule has
 * no room for a retraction. */
void store_again_apply(struct store_act *act, struct store_again *again)
{
    struct store_stale_draft stale;
    struct store_target edit;

    if (!store_act_find(act, &again->id, 0, &edit) ||
        !waits(act, &edit, &stale)) {
        return;
    }
    const bool may_discard = store_act_may_retract(act, &edit.item);
    const bool makes_drafts = act->makes_drafts;
    struct assay_id planned;
    const bool is_reserved = store_again_find_reserved(act, &edit, &planned);

    again->edit.note = store_again_barred(act, again, again->edit.note);
    if (may_discard) {
        discard(act, &edit);
    }
    const struct store_outcome discarded = act->outcome;

    act->outcome.has_subject = false;
    act->makes_drafts |= is_reserved;
    store_act_edit_replacing(act, &again->edit,
                             is_reserved && again->verdict.is_there ? &planned
                                                                    : NULL);
    act->makes_drafts = makes_drafts;
    if (act->err == ASSAY_E_REFUSED &&
        act->outcome.refusal == STORE_REFUSAL_UNCHANGED) {
        act->err = ASSAY_OK;
        act->outcome = discarded;
        (void)store_act_need(act, may_discard, STORE_REFUSAL_NOT_THE_AUTHOR,
                             &again->id);
    }
    act->outcome.hints &= ~(unsigned)STORE_HINT_DRAFT_LEFT;
}

void store_again_clear(struct store_again *again)
{
    assay_buffer_clear(&again->verdict.body);
    assay_buffer_clear(&again->verdict.word);
    assay_buffer_clear(&again->wording.body);
    assay_buffer_clear(&again->note);
    assay_buffer_clear(&again->cites);
    assay_buffer_clear(&again->sources);
    system_arena_clear(&again->bodies);
}
