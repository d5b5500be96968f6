/* SPDX-License-Identifier: Apache-2.0 */
#include "edit.h"

#include "../fact_check/date.h"
#include "../fact_check/wordings.h"
#include "judge.h"
#include "protocol/record/earlier.h"

#include <string.h>

void store_edited_copy_claim(struct store_act *act, const struct assay_id *id,
                             struct store_edited_claim *copy)
{
    struct store_target claim;

    if (!store_act_find(act, id, ASSAY_KIND_CLAIM, &claim)) {
        return;
    }
    copy->id = claim.item.id;
    copy->is_colleagues_draft =
        claim.item.is_waiting && !store_act_is_own_work(act, &claim.item);
    copy->is_minor =
        assay_record_about(&claim.row.record, ASSAY_REL_MINOR_EDIT_OF) != NULL;
    copy->is_there =
        claim.item.body == STORE_BODY_HELD &&
        store_act_ok(
            act, assay_claim_read(store_act_copy_body(act, &claim, &copy->body),
                                  &copy->fields, NULL));
}

static void read_claims(struct store_editing *editing)
{
    struct store_edited_claim *claims = editing->claims;
    struct store_act *act = editing->act;
    struct store_wordings wordings;
    struct store_target newest;
    struct assay_id published;

    if (!store_act_find(act, &editing->edit->claim, ASSAY_KIND_CLAIM,
                        &newest)) {
        return;
    }
    /* The desk has rated these words, whatever their own desk made of them. */
    wordings.current = newest.item.id;
    published = newest.item.id;
    const bool is_own = store_act_is_own(act, &newest.item);

    (void)store_act_need(act, is_own || !newest.item.is_waiting,
                         STORE_REFUSAL_TEXT_MISSING, &newest.item.id);
    if (is_own &&
        store_act_ok(act, store_wordings_find(store_act_view(act),
                                              &editing->edit->claim,
                                              STORE_FOR_DESK, &wordings))) {
        editing->wording_count = wordings.all.count;
    }
    store_edited_copy_claim(act, &editing->edit->claim, &claims[STORE_FROM]);
    store_edited_copy_claim(act, &wordings.current, &claims[STORE_NEWEST]);
    if (!is_own || store_act_found(act, store_wordings_public(
                                            store_act_view(act),
                                            &wordings.current, &published))) {
        store_edited_copy_claim(act, &published, &claims[STORE_PUBLIC]);
    }
}

void store_edited_copy_verdict(struct store_act *act, const struct assay_id *id,
                               struct store_edited_verdict *copy)
{
    struct store_target verdict;
    const struct assay_payload *payload = &verdict.row.record.payload;

    if (!store_act_find(act, id, ASSAY_KIND_VERDICT, &verdict) ||
        !store_act_need(act, verdict.item.body == STORE_BODY_HELD,
                        STORE_REFUSAL_COVERED, id)) {
        return;
    }
    copy->is_there = store_act_ok(
        act, assay_verdict_read(store_act_copy_body(act, &verdict, &copy->body),
                                &copy->fields, NULL));
    copy->id = verdict.item.id;
    copy->is_colleagues_draft =
        verdict.item.is_waiting && !store_act_is_own_work(act, &verdict.item);
    assay_buffer_add(&copy->word, verdict.item.word);
    copy->dated_s = store_date_of(&verdict.item).time_s;
    copy->named.about_count = payload->about_count;
    memcpy(copy->named.about, payload->about,
           payload->about_count * sizeof(payload->about[0]));
}

static bool descends(const struct store_verdict *verdict,
                     const struct assay_id *older)
{
    return assay_names_earlier(&verdict->item.row->record, older);
}

/* Whether no other open verdict or draft replaces one. */
static bool is_head(const struct store_succession *succession,
                    const struct store_verdict *verdict)
{
    for (size_t i = 0; i < succession->count; i++) {
        if (descends(succession->open[i], &verdict->item.id)) {
            return false;
        }
    }
    return store_succession_is_latest(verdict);
}

/* Of several, the last that has come of the member's version. Otherwise the
 * edit would replace a colleague's text that nobody has compared with it. */
static const struct store_verdict *
find_newest(const struct store_editing *editing,
            const struct store_succession *succession)
{
    const struct assay_id *from = editing->edit->from_verdict;
    const struct store_verdict *any = NULL;
    const struct store_verdict *later = NULL;
    size_t count = 0;

    for (size_t i = 0; i < succession->count; i++) {
        const struct store_verdict *head = succession->open[i];

        if (!is_head(succession, head)) {
            continue;
        }
        any = head;
        count++;
        if (from != NULL &&
            (assay_id_equal(&head->item.id, from) || descends(head, from)) &&
            (later == NULL || head->item.row->lsn > later->item.row->lsn)) {
            later = head;
        }
    }
    (void)store_act_need(editing->act, count <= 1 || later != NULL,
                         STORE_REFUSAL_SEVERAL_VERDICTS, &editing->edit->claim);
    return later != NULL ? later : any;
}

static const struct store_verdict *
find_public(const struct store_succession *succession,
            const struct store_verdict *newest)
{
    const struct store_verdict *found = NULL;

    for (size_t i = 0; found != newest && i < succession->count; i++) {
        if (store_succession_is_public(succession->open[i])) {
            found = succession->open[i];
        }
    }
    return found;
}

/* The next version follows the one that readers had last, which is retracted.
 */
static void read_retracted(struct store_editing *editing,
                           const struct store_verdict *past)
{
    const struct assay_id *from = editing->edit->from_verdict;
    const bool is_later = past != NULL && !past->item.is_overtaken &&
                          past->item.body == STORE_BODY_HELD &&
                          descends(past, from);
    const struct assay_id *last = is_later ? &past->item.id : from;
    struct store_act *act = editing->act;

    (void)store_act_need(act, editing->edit->cause > STORE_EDIT_MINOR,
                         STORE_REFUSAL_EDITS_REMOVED, from);
    for (size_t i = 0; i < STORE_VERSIONS; i++) {
        store_edited_copy_verdict(act, i == STORE_FROM ? from : last,
                                  &editing->verdicts[i]);
    }
    store_act_name(act, &editing->draft, ASSAY_REL_SUPERSEDES, last);
}

static void read_verdicts(struct store_editing *editing,
                          const struct store_succession *succession)
{
    struct store_edited_verdict *verdicts = editing->verdicts;
    const struct assay_id *from = editing->edit->from_verdict;
    const struct store_verdict *newest = find_newest(editing, succession);
    struct store_act *act = editing->act;

    if (succession->past != NULL) {
        editing->has_past = true;
        editing->past = succession->past->item.id;
    }
    if (from != NULL && newest == NULL && editing->edit->restores) {
        read_retracted(editing,
                       act->reads_for_import ? NULL : succession->past);
        return;
    }
    if (from != NULL) {
        (void)store_act_need(act,
                             store_succession_verdict(succession, from) != NULL,
                             STORE_REFUSAL_OTHER_CLAIM, from);
        (void)store_act_need(act, newest != NULL, STORE_REFUSAL_DROPPED, from);
    }
    if (newest == NULL) {
        return;
    }
    const struct store_verdict *published = find_public(succession, newest);

    editing->is_covered =
        published != NULL && store_act_is_covered_alone(act, &published->item);
    store_edited_copy_verdict(act, &newest->item.id, &verdicts[STORE_NEWEST]);
    store_edited_copy_verdict(act, from != NULL ? from : &newest->item.id,
                              &verdicts[STORE_FROM]);
    if (published != NULL && published->item.body == STORE_BODY_HELD) {
        store_edited_copy_verdict(act, &published->item.id,
                                  &verdicts[STORE_PUBLIC]);
    }
    for (size_t i = 0; i < succession->count; i++) {
        editing->head_count += is_head(succession, succession->open[i]);
        editing->public_count +=
            store_succession_is_public(succession->open[i]);
        store_act_name(act, &editing->draft, ASSAY_REL_SUPERSEDES,
                       &succession->open[i]->item.id);
    }
}

/* Where the team has set two of its wordings apart, readers have two checks,
 * and the newest wording may not be of the one that the member has named. */
static void check_undivided(struct store_act *act, const struct assay_id *named,
                            const struct store_chain *newest)
{
    struct store_wordings wordings;

    if (assay_id_equal(named, &newest->item.id) ||
        !store_act_ok(act, store_wordings_find(store_act_view(act), named,
                                               STORE_FOR_DESK, &wordings))) {
        return;
    }
    for (size_t i = 0; i < wordings.all.count; i++) {
        (void)store_act_need(
            act, store_chain_has(newest, &wordings.all.claims[i].id),
            STORE_REFUSAL_REWORDED, &newest->item.id);
    }
}

static void clear_claim(struct store_edited_claim *claim)
{
    assay_buffer_clear(&claim->body);
    claim->is_there = false;
}

/* A wording that the edit brings takes the place of the one that it leaves. */
static void begin_from_public(struct store_editing *editing)
{
    struct store_edited_claim *claims = editing->claims;
    const struct assay_id *published = &claims[STORE_PUBLIC].id;

    editing->left_wording = claims[STORE_NEWEST].id;
    editing->set_aside = &editing->left_wording;
    if (assay_id_equal(&claims[STORE_FROM].id, &editing->left_wording)) {
        clear_claim(&claims[STORE_FROM]);
        store_edited_copy_claim(editing->act, published, &claims[STORE_FROM]);
    }
    clear_claim(&claims[STORE_NEWEST]);
    store_edited_copy_claim(editing->act, published, &claims[STORE_NEWEST]);
}

static void read_versions(struct store_editing *editing,
                          const struct assay_id *named)
{
    struct store_succession succession;

    read_claims(editing);
    if (store_succession_find(editing->act, &editing->claims[STORE_NEWEST].id,
                              &succession)) {
        check_undivided(editing->act, named, succession.chain);
        store_editing_leave_drafts(editing, &succession);
        if (store_editing_leaves_wording(editing, &succession, named)) {
            begin_from_public(editing);
        }
        read_verdicts(editing, &succession);
        store_act_hint_at_rest(editing->act, &succession, &editing->draft);
        store_editing_leave_minor_edits(editing, &succession);
    }
    store_succession_clear(&succession);
}

void store_editing_read(struct store_editing *editing)
{
    read_versions(editing, &editing->edit->claim);
}

void store_edit_begin(struct store_act *act, struct store_edit *edit,
                      struct store_editing *editing)
{
    const struct assay_id named = edit->claim;
    struct store_wordings wordings;
    struct store_target target;

    if (store_act_find(act, &edit->claim, ASSAY_KIND_CLAIM, &target) &&
        store_act_is_own(act, &target.item) &&
        store_act_ok(act, store_wordings_find(store_act_view(act), &edit->claim,
                                              STORE_FOR_DESK, &wordings))) {
        edit->claim = wordings.current;
        for (size_t i = 0; edit->from_verdict != NULL && i < wordings.all.count;
             i++) {
            if (store_act_find(act, edit->from_verdict, ASSAY_KIND_VERDICT,
                               &target) &&
                assay_record_is_on(&target.row.record,
                                   &wordings.all.claims[i].id)) {
                edit->claim = wordings.all.claims[i].id;
            }
        }
    }
    editing->act = act;
    editing->edit = edit;
    read_versions(editing, edit->from_verdict != NULL ? &edit->claim : &named);
    edit->claim = editing->claims[STORE_FROM].id;
    if (edit->from_verdict == NULL) {
        store_editing_check_named(editing, &named, NULL);
    }
}

void store_editing_clear(struct store_editing *editing)
{
    for (size_t i = 0; i < STORE_VERSIONS; i++) {
        assay_buffer_clear(&editing->claims[i].body);
        assay_buffer_clear(&editing->verdicts[i].body);
        assay_buffer_clear(&editing->verdicts[i].word);
    }
}
