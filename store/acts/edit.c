/* SPDX-License-Identifier: Apache-2.0 */
#include "edit.h"

#include "../fact_check/wordings.h"
#include "../publish/edited.h"
#include "../publish/same_verdict.h"
#include "judge.h"
#include "merge.h"
#include "old_words.h"
#include "protocol/rules/holding.h"
#include "publish.h"
#include "sources.h"
#include "wordings.h"

#include <stdlib.h>
#include <time.h>

/* The rest of a check's joined claims is for other desks' links. */
#define WORDINGS_MAX (ASSAY_JOINED_ALL_MAX - ASSAY_JOINED_MAX)

#define DAY_S 86400
#define DAY_SIZE sizeof("YYYY-MM-DD")

bool store_editing_may_reword(const struct store_editing *editing)
{
    struct store_act *act = editing->act;
    struct store_target claim;

    return store_act_find(act, &editing->claims[STORE_NEWEST].id, 0, &claim) &&
           store_act_may_reword(act, &claim.item) &&
           store_act_need(act, editing->wording_count < WORDINGS_MAX,
                          STORE_REFUSAL_TOO_MANY_WORDINGS, NULL);
}

static bool merge_claim(struct store_editing *editing)
{
    struct store_edited_claim *from = &editing->claims[STORE_FROM];
    struct store_edited_claim *newest = &editing->claims[STORE_NEWEST];
    const struct assay_claim *wanted = editing->edit->wording;
    struct store_act *act = editing->act;

    if (wanted == NULL || !store_claims_differ(&from->fields, wanted) ||
        !store_act_need(act, from->is_there && newest->is_there,
                        STORE_REFUSAL_DROPPED, &from->id)) {
        return false;
    }
    return store_merge_claim(act, &from->fields, wanted, &newest->fields) &&
           store_editing_may_reword(editing);
}

/* The old rating's word must not stand beside a new rating. */
static bool merge_verdict(struct store_editing *editing)
{
    const struct assay_verdict *from = &editing->verdicts[STORE_FROM].fields;
    const struct assay_verdict *wanted = editing->edit->verdict;
    struct assay_verdict *newest = &editing->verdicts[STORE_NEWEST].fields;
    const enum assay_rating rating = newest->rating;

    if (wanted == NULL || !store_verdicts_differ(from, wanted) ||
        !store_act_need(editing->act,
                        editing->verdicts[STORE_NEWEST].is_there ||
                            (wanted->rating != 0 && wanted->rationale.len > 0),
                        STORE_REFUSAL_NO_VERDICT, &editing->edit->claim)) {
        return false;
    }
    const bool has_new_label = !assay_bytes_equal(wanted->label, from->label);

    if (!assay_bytes_equal(wanted->published, from->published)) {
        store_act_check_date(editing->act, wanted->published);
    }
    (void)store_act_need_field(editing->act,
                               !has_new_label || rating == from->rating ||
                                   rating == wanted->rating,
                               STORE_REFUSAL_CONFLICT, "rating");
    const bool has_changed =
        store_merge_verdict(editing->act, from, wanted, newest);

    if (newest->rating != rating && !has_new_label) {
        newest->label = ASSAY_BYTES_NONE;
    }
    return has_changed;
}

/* If not, the link to the new wording has the note. */
static bool verdict_has_note(const struct store_editing *editing,
                             const struct store_edit_decision *decision)
{
    return store_editing_had_readers(editing) &&
           (editing->verdicts[STORE_NEWEST].is_there ||
            decision->has_new_fields);
}

/* A waiting wording is signed again if it says otherwise whether it is minor,
 * or has to carry the note. */
static bool needs_wording(const struct store_editing *editing,
                          const struct store_edit_decision *decision)
{
    const struct store_edited_claim *claims = editing->claims;
    const bool is_waiting =
        claims[STORE_PUBLIC].is_there &&
        !assay_id_equal(&claims[STORE_PUBLIC].id, &claims[STORE_NEWEST].id);

    return decision->has_new_wording ||
           (is_waiting && claims[STORE_NEWEST].is_minor !=
                              (decision->cause == STORE_EDIT_MINOR)) ||
           (is_waiting && store_edit_is_explained(decision) &&
            !verdict_has_note(editing, decision));
}

static struct assay_change change_of(const struct store_editing *editing,
                                     const struct store_edit_decision *decision)
{
    if (!store_edit_is_explained(decision) ||
        !store_editing_had_readers(editing)) {
        return (struct assay_change){.cause = ASSAY_CAUSE_NONE};
    }
    return (struct assay_change){decision->cause == STORE_EDIT_UPDATE
                                     ? ASSAY_CAUSE_NEW_FACTS
                                     : ASSAY_CAUSE_ERROR,
                                 decision->note};
}

static bool needs_verdict(const struct store_editing *editing,
                          const struct store_edit_decision *decision,
                          const struct assay_id *claim)
{
    const struct store_edited_verdict *newest =
        &editing->verdicts[STORE_NEWEST];
    const struct store_edited_verdict *published =
        &editing->verdicts[STORE_PUBLIC];
    const struct assay_change change = change_of(editing, decision);

    if (decision->has_new_fields || !newest->is_there) {
        return decision->has_new_fields;
    }
    if (decision->has_new_sources ||
        !store_draft_names(&newest->named, ASSAY_REL_ON, claim) ||
        store_editing_cites_differ(editing, STORE_NEWEST)) {
        return true;
    }
    if (!store_editing_had_readers(editing)) {
        return editing->edit->resends;
    }
    if (assay_id_equal(&newest->id, &published->id)) {
        return change.cause != ASSAY_CAUSE_NONE &&
               !assay_bytes_equal(change.what, newest->fields.change.what);
    }
    return editing->edit->resends ||
           change.cause != newest->fields.change.cause ||
           !assay_bytes_equal(change.what, newest->fields.change.what) ||
           store_draft_names(&newest->named, ASSAY_REL_MINOR_EDIT_OF,
                             &published->id) !=
               (decision->cause == STORE_EDIT_MINOR);
}

/* A verdict that is only carried over states the day of its publication. */
static void keep_date(const struct store_editing *editing,
                      struct assay_verdict *verdict, char day[DAY_SIZE])
{
    const time_t dated = (time_t)editing->verdicts[STORE_PUBLIC].dated_s;
    struct tm parts;

    if (verdict->published.len == 0 &&
        (uint64_t)dated / DAY_S < editing->act->now_s / DAY_S &&
        gmtime_r(&dated, &parts) != NULL &&
        strftime(day, DAY_SIZE, "%Y-%m-%d", &parts) > 0) {
        verdict->published = assay_bytes_of(day);
    }
}

static void write_verdict(struct store_editing *editing,
                          const struct store_edit_decision *decision,
                          const struct assay_id *claim, struct store_body *body)
{
    const struct store_edited_verdict *published =
        &editing->verdicts[STORE_PUBLIC];
    struct assay_verdict verdict = editing->verdicts[STORE_NEWEST].fields;
    struct store_act *act = editing->act;
    char day[DAY_SIZE];

    store_act_name(act, &editing->draft, ASSAY_REL_ON, claim);
    verdict.change = change_of(editing, decision);
    if (!published->is_there && verdict.change.cause != ASSAY_CAUSE_NONE) {
        store_act_name(act, &editing->draft, ASSAY_REL_SUPERSEDES,
                       &editing->past);
    }
    if (published->is_there && decision->cause == STORE_EDIT_MINOR) {
        store_act_name(act, &editing->draft, ASSAY_REL_MINOR_EDIT_OF,
                       &published->id);
    } else if (verdict.label.data == NULL &&
               published->fields.rating == verdict.rating &&
               published->fields.label.len == 0) {
        verdict.label = store_edit_is_explained(decision)
                            ? assay_buffer_bytes(&published->word)
                            : ASSAY_BYTES_NONE;
    } else if (verdict.label.data == NULL) {
        verdict.label = store_act_label(act, verdict.rating);
    }
    if (published->is_there && decision->cause == STORE_EDIT_UNSTATED) {
        keep_date(editing, &verdict, day);
    }
    store_act_settle_headline(act, &editing->draft, &verdict);
    store_verdict_write(verdict, body);
}

static bool is_of_check(const struct store_editing *editing,
                        const struct assay_id *id)
{
    struct store_act *act = editing->act;
    struct store_wordings wordings;
    struct store_target source;

    if (!store_act_find(act, id, ASSAY_KIND_SOURCE, &source) ||
        !store_act_ok(act, store_wordings_find(store_act_view(act),
                                               &editing->edit->claim,
                                               STORE_FOR_DESK, &wordings))) {
        return false;
    }
    const struct assay_id *on =
        assay_record_about(&source.row.record, ASSAY_REL_ON);

    return store_act_need(act,
                          on != NULL && assay_joining_index(&wordings.all, on) <
                                            wordings.all.count,
                          STORE_REFUSAL_OTHER_CHECK, id);
}

/* Readers never get the draft, so only the writer can tell that the change is
 * minor. wording and verdict are the newest versions before the merge. */
static void name_drafter(struct store_editing *editing,
                         const struct assay_claim *wording,
                         const struct assay_verdict *verdict)
{
    const struct store_edited_verdict *newest =
        &editing->verdicts[STORE_NEWEST];
    const struct assay_id *draft =
        newest->is_colleagues_draft ? &newest->id : NULL;

    if (assay_id_equal(&newest->id, &editing->verdicts[STORE_PUBLIC].id)) {
        return;
    }
    for (size_t i = 0; i < newest->named.about_count; i++) {
        if (newest->named.about[i].relation == ASSAY_REL_EDIT_OF) {
            draft = &newest->named.about[i].id;
        }
    }
    if (draft != NULL &&
        store_edit_claim_obstacle(editing->edit,
                                  &editing->claims[STORE_NEWEST].fields,
                                  wording) == NULL &&
        store_edit_verdict_obstacle(editing->edit, &newest->fields, verdict) ==
            NULL) {
        store_act_name(editing->act, &editing->draft, ASSAY_REL_SUPERSEDES,
                       draft);
        store_act_name(editing->act, &editing->draft, ASSAY_REL_EDIT_OF, draft);
    }
}

/* A source that readers never had is no part of the published check. If the
 * verdict cites it, the edit gets that from the citations. */
static bool is_of_edit(const struct store_editing *editing,
                       const struct assay_id *version)
{
    const struct store_edited_verdict *verdicts = editing->verdicts;
    struct store_act *act = editing->act;
    struct store_target source;

    return (verdicts[STORE_NEWEST].is_there &&
            !assay_id_equal(&verdicts[STORE_NEWEST].id,
                            &verdicts[STORE_PUBLIC].id)) ||
           (store_act_find(act, version, 0, &source) &&
            store_edited_published(store_act_view(act), &source.row.record) !=
                nullptr);
}

static void decide(struct store_editing *editing,
                   struct store_edit_decision *decision)
{
    const struct store_edit *edit = editing->edit;
    const struct assay_claim wording = editing->claims[STORE_NEWEST].fields;
    const struct assay_verdict verdict = editing->verdicts[STORE_NEWEST].fields;

    store_editing_take_cause(editing, decision);
    decision->has_new_wording = merge_claim(editing);
    decision->has_new_fields = merge_verdict(editing);
    store_editing_imply_cause(editing, decision);
    store_editing_check_named(editing, &edit->claim, edit->from_verdict);
    store_editing_check_named_sources(editing);
    for (size_t i = 0; i < edit->source_count; i++) {
        if (is_of_check(editing, &edit->sources[i].from) &&
            store_act_draft_source(editing->act, &edit->sources[i])) {
            decision->last = editing->act->outcome.id;
            decision->has_new_sources |= is_of_edit(editing, &decision->last);
        }
    }
    store_editing_cite(editing, decision->cause == STORE_EDIT_MINOR);
    store_editing_settle_cause(editing, decision);
    if (decision->cause != STORE_EDIT_MINOR) {
        name_drafter(editing, &wording, &verdict);
    }
}

/* Returns whether the check itself has changed. */
static bool sign(struct store_editing *editing,
                 struct store_edit_decision *decision)
{
    const struct store_edited_claim *newest = &editing->claims[STORE_NEWEST];
    const bool has_verdict =
        editing->verdicts[STORE_NEWEST].is_there || decision->has_new_fields;
    const bool has_wording = needs_wording(editing, decision);
    struct store_act *act = editing->act;
    struct assay_id claim = newest->id;

    /* The parts wait for each other, and go out in one publication. */
    act->makes_drafts |=
        decision->has_new_sources || (has_wording && has_verdict);
    if (has_wording) {
        const struct store_rewording rewording = {
            newest->id, &newest->fields,
            verdict_has_note(editing, decision) ? ASSAY_BYTES_NONE
                                                : decision->note,
            decision->cause == STORE_EDIT_MINOR, editing->set_aside};

        claim = store_act_put_wording(act, &rewording);
        decision->last = claim;
    }
    if (needs_verdict(editing, decision, &claim)) {
        struct store_body body;

        write_verdict(editing, decision, &claim, &body);
        decision->last = store_act_put_body(act, &editing->draft, &body);
        store_editing_check_mark(act, &decision->last);
        return true;
    }
    return has_wording || decision->has_new_sources;
}

/* A team whose verdicts don't wait publishes its edits, unless a sign-off is
 * needed. A claim that waits for its verdict stays, and so does what the team
 * has scheduled. */
static bool publishes_anyway(const struct store_editing *editing)
{
    const struct store_act *act = editing->act;
    const struct assay_verdict *wanted = editing->edit->verdict;
    const bool had_verdict = editing->verdicts[STORE_NEWEST].is_there;
    const bool rates = !had_verdict && wanted != NULL && wanted->rating != 0;

    return !act->makes_drafts && !editing->is_reserved &&
           (editing->claims[STORE_PUBLIC].is_there ||
            (rates && store_act_finishes(act))) &&
           assay_holding_may_release(&act->by) &&
           (act->by.signoffs == 0 || !(had_verdict || rates));
}

/* A change of the claim alone is no reason to publish a reserved verdict. */
static void check_reserved(const struct store_editing *editing,
                           const struct store_edit_decision *decision)
{
    const struct store_edited_verdict *verdicts = editing->verdicts;
    struct store_act *act = editing->act;
    const bool takes_along =
        editing->is_reserved && editing->claims[STORE_PUBLIC].is_there &&
        verdicts[STORE_NEWEST].is_there && !verdicts[STORE_PUBLIC].is_there &&
        !decision->has_new_fields && !editing->edit->resends;

    /* Nothing would list a wording without a verdict once it is set aside. */
    (void)store_act_need(
        act, !decision->has_new_wording || !editing->leaves_bare,
        STORE_REFUSAL_OTHER_WORDING_WAITS, &editing->left_wording);
    (void)store_act_need(act, !takes_along || !act->publishes || act->at_s != 0,
                         STORE_REFUSAL_RESERVED_DRAFT,
                         &verdicts[STORE_NEWEST].id);
}

/* The same edit for another hour only moves the draft that has it. */
static bool only_moves(const struct store_editing *editing,
                       struct store_edit_decision *decision)
{
    const struct store_edited_verdict *newest =
        &editing->verdicts[STORE_NEWEST];

    decision->last =
        newest->is_there ? newest->id : editing->claims[STORE_NEWEST].id;
    return editing->is_reserved && editing->act->at_s != 0;
}

static void carry_out(struct store_editing *editing)
{
    struct store_act *act = editing->act;
    const bool makes_drafts = act->makes_drafts;
    const bool publishes = act->publishes;
    struct store_edit_decision decision = {.cause = STORE_EDIT_UNSTATED};
    struct store_target claim;

    if (store_act_find(act, &editing->claims[STORE_NEWEST].id, 0, &claim) &&
        store_act_is_own(act, &claim.item)) {
        (void)store_act_need(act, !store_item_is_withdrawn(&claim.item),
                             STORE_REFUSAL_DROPPED, &claim.item.id);
    }
    act->publishes |= publishes_anyway(editing);
    act->makes_drafts |= editing->is_reserved;
    decide(editing, &decision);
    check_reserved(editing, &decision);
    if (!sign(editing, &decision)) {
        /* The next version of a draft source goes out only on request. */
        act->publishes = publishes;
        (void)store_act_need(
            act,
            !assay_id_equal(&decision.last, &(struct assay_id){}) ||
                only_moves(editing, &decision),
            STORE_REFUSAL_UNCHANGED, NULL);
    }
    store_act_publish_new(act, &decision.last);
    act->outcome.id = decision.last;
    act->makes_drafts = makes_drafts;
    act->publishes = publishes;
}

/* Readers had these reasons for other words, so nothing may stand against them.
 */
static void check_kept(struct store_act *act,
                       const struct store_succession *succession)
{
    enum store_same_verdict answer = STORE_SAME_ALLOWED;
    const struct store_verdict *latest = NULL;
    bool needs_rating = succession->chain->is_replaced;
    size_t count = 0;

    for (size_t i = 0; i < succession->count; i++) {
        if (store_succession_is_latest(succession->open[i])) {
            latest = succession->open[i];
            needs_rating |= assay_record_is_on(&latest->item.row->record,
                                               &succession->chain->item.id);
            count++;
        }
    }
    if (store_act_need(act, !needs_rating && latest != NULL,
                       STORE_REFUSAL_NO_VERDICT, NULL) &&
        latest != NULL &&
        store_act_need(act, count == 1, STORE_REFUSAL_SEVERAL_VERDICTS, NULL) &&
        store_act_ok(
            act, store_same_verdict_check(store_act_view(act), &act->by.team,
                                          &latest->item.id, &answer))) {
        (void)store_act_need(act, answer != STORE_SAME_REMOVED,
                             STORE_REFUSAL_COVERED, &latest->item.id);
        (void)store_act_need(act, answer != STORE_SAME_UNDER_REVIEW,
                             STORE_REFUSAL_UNDER_REVIEW, &latest->item.id);
        act->outcome.replaced = succession->open[0]->item.id;
        act->outcome.replaced_count = succession->count;
    }
}

/* With keeps_verdict, the member has changed nothing, and signs for the claim's
 * newest wording even if readers have not been told of that. */
static void run(struct store_act *act, const struct store_edit *edit,
                bool keeps_verdict, const struct assay_id *planned)
{
    struct store_editing *editing = calloc(1, sizeof(*editing));

    if (editing == NULL) {
        (void)store_act_ok(act, ASSAY_E_NOMEM);
        return;
    }
    editing->act = act;
    editing->edit = edit;
    editing->draft.kind = ASSAY_KIND_VERDICT;
    store_editing_read(editing);
    if (planned != NULL) {
        store_act_name(act, &editing->draft, ASSAY_REL_SUPERSEDES, planned);
    }
    if (keeps_verdict) {
        const struct store_edit_decision decision = {.cause =
                                                         STORE_EDIT_UNSTATED};
        struct store_body body;

        store_editing_cite(editing, false);
        write_verdict(editing, &decision, &edit->claim, &body);
        store_act_put_verdict(act, &editing->draft, &body);
    } else if (act->err == ASSAY_OK) {
        carry_out(editing);
    }
    store_editing_clear(editing);
    free(editing);
}

void store_act_keep_verdict(struct store_act *act, const struct assay_id *claim)
{
    struct store_succession succession;

    if (store_succession_find(act, claim, &succession)) {
        check_kept(act, &succession);
    }
    store_succession_clear(&succession);
    run(act, &(struct store_edit){.claim = *claim}, true, NULL);
}

void store_act_edit_source(struct store_act *act,
                           const struct store_source_edit *edit)
{
    if (store_act_need(act, store_act_draft_source(act, edit),
                       STORE_REFUSAL_UNCHANGED, NULL)) {
        store_act_publish_new(act, &act->outcome.id);
    }
}

void store_act_edit(struct store_act *act, const struct store_edit *edit)
{
    store_act_correct_parts(act, edit, false);
    run(act, edit, false, NULL);
}

void store_act_edit_replacing(struct store_act *act,
                              const struct store_edit *edit,
                              const struct assay_id *planned)
{
    run(act, edit, false, planned);
}
