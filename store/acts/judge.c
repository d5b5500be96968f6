/* SPDX-License-Identifier: Apache-2.0 */
#include "judge.h"

#include "../chain/basis.h"
#include "../desk/stage.h"
#include "../fact_check/verdicts.h"
#include "../fact_check/wordings.h"
#include "../teams/profile.h"
#include "old_words.h"
#include "protocol/date.h"
#include "protocol/rules/article.h"
#include "protocol/text.h"
#include "publish.h"
#include "succession.h"

/* Somewhere on earth it is tomorrow already. */
#define AHEAD_MAX_S 86400

static void fill_in(struct assay_bytes *field, struct assay_bytes kept)
{
    if (field->data == NULL) {
        *field = kept;
    }
}

static void drop_if_empty(struct assay_bytes *field)
{
    if (field->len == 0) {
        *field = ASSAY_BYTES_NONE;
    }
}

/* Readers pass over what a verdict says about any other verdict. */
static void name_given(struct store_act *act,
                       const struct store_succession *succession,
                       struct store_ids given, struct store_draft *draft)
{
    struct store_target old;

    for (size_t i = 0; i < given.count; i++) {
        const struct assay_id *id = &given.items[i];

        if (store_act_find(act, id, ASSAY_KIND_VERDICT, &old)) {
            const struct assay_id *on =
                assay_record_about(&old.row.record, ASSAY_REL_ON);

            (void)store_act_need(
                act, on != NULL && store_chain_has(succession->chain, on),
                STORE_REFUSAL_OTHER_CLAIM, id);
            (void)store_act_need(act, store_act_is_own(act, &old.item),
                                 STORE_REFUSAL_OTHER_DESK, id);
            store_act_name(act, draft, ASSAY_REL_SUPERSEDES, id);
        }
    }
}

/* A reserved or stale edit stays if the new verdict goes out at once, or would
 * leave its wording behind. */
static bool is_left(struct store_act *act,
                    const struct store_succession *succession,
                    const struct store_verdict *open)
{
    const struct assay_record *record = &open->item.row->record;
    bool has_public = false;

    for (size_t i = 0; i < succession->count; i++) {
        has_public |= store_succession_is_public(succession->open[i]);
    }
    return has_public && !act->reads_for_import &&
           !succession->chain->item.is_waiting &&
           ((act->publishes && act->at_s == 0) ||
            !assay_record_is_on(record, &succession->chain->item.id)) &&
           store_act_leaves(act, record);
}

static void name_open(struct store_act *act,
                      const struct store_succession *succession,
                      struct store_draft *draft)
{
    act->outcome.replaced_count = 0;
    for (size_t i = 0; i < succession->count; i++) {
        const struct store_verdict *open = succession->open[i];

        if (is_left(act, succession, open)) {
            continue;
        }
        store_act_name(act, draft, ASSAY_REL_SUPERSEDES, &open->item.id);
        if (act->outcome.replaced_count++ == 0) {
            act->outcome.replaced = open->item.id;
        }
    }
}

void store_act_hint_at_rest(struct store_act *act,
                            const struct store_succession *succession,
                            const struct store_draft *draft)
{
    struct store_outcome *outcome = &act->outcome;
    const struct store_verdict *joined = succession->joined;

    if (succession->chain->is_replaced) {
        outcome->hints |= STORE_HINT_OTHER_WORDING;
        outcome->newer_wording = succession->chain->current->item.id;
    }
    if (joined != NULL &&
        !store_draft_names(draft, ASSAY_REL_SUPERSEDES, &joined->item.id)) {
        outcome->hints |= STORE_HINT_JOINED_STAYS;
        outcome->staying = joined->item.id;
    }
    for (size_t i = 0; i < succession->count; i++) {
        const struct store_verdict *open = succession->open[i];

        if (open->is_latest &&
            !store_draft_names(draft, ASSAY_REL_SUPERSEDES, &open->item.id)) {
            outcome->hints =
                (outcome->hints & ~(unsigned)STORE_HINT_JOINED_STAYS) |
                STORE_HINT_VERDICT_STAYS;
            outcome->staying = open->item.id;
        }
    }
}

static void check_is_not_later(struct store_act *act,
                               const struct store_chain *chain,
                               const struct store_verdict *replaced)
{
    const struct assay_record *record = &replaced->item.row->record;

    (void)store_act_need(act,
                         chain->item.is_waiting ||
                             !store_wordings_rates_later(
                                 store_act_view(act), record, &chain->item.id),
                         STORE_REFUSAL_RATED_LATER,
                         assay_record_about(record, ASSAY_REL_ON));
}

/* A verdict replaces none on a later wording. Readers would keep that rating,
 * and be told that it has changed. */
static void check_wording(struct store_act *act,
                          const struct store_succession *succession,
                          const struct store_draft *draft, bool has_cause)
{
    const bool replaces = draft->about_count > 1;
    const struct store_verdict *past = succession->past;

    for (size_t i = 0; replaces && i < succession->count; i++) {
        if (store_succession_is_public(succession->open[i])) {
            check_is_not_later(act, succession->chain, succession->open[i]);
        }
    }
    if (past != NULL && has_cause) {
        check_is_not_later(act, succession->chain, past);
    }
}

/* From the replaced verdict that readers have, if it has the same rating. An
 * update is news, so it doesn't take the date. */
static void inherit(const struct store_succession *succession,
                    const struct store_draft *draft,
                    struct assay_verdict *verdict)
{
    const struct store_verdict *giver = NULL;

    for (size_t i = 0; i < succession->count; i++) {
        const struct store_verdict *old = succession->open[i];

        if (old->item.rating == verdict->rating &&
            store_succession_is_public(old) &&
            store_draft_names(draft, ASSAY_REL_SUPERSEDES, &old->item.id) &&
            (giver == NULL || old->item.row->lsn > giver->item.row->lsn)) {
            giver = old;
        }
    }
    if (giver == NULL) {
        return;
    }
    fill_in(&verdict->label, giver->item.word);
    fill_in(&verdict->lang, giver->verdict.lang);
    fill_in(&verdict->review_url, giver->verdict.review_url);
    if (verdict->change.cause != ASSAY_CAUSE_NEW_FACTS) {
        fill_in(&verdict->published, giver->verdict.published);
    }
}

static void succeed(struct store_act *act,
                    const struct store_judgement *judgement,
                    struct store_draft *draft, struct assay_verdict *verdict)
{
    const bool has_cause = verdict->change.cause != ASSAY_CAUSE_NONE;
    struct store_succession succession;

    store_act_check_date(act, verdict->published);
    if (store_succession_find(act, &judgement->claim, &succession)) {
        if (judgement->supersedes != NULL) {
            name_given(act, &succession, *judgement->supersedes, draft);
        } else {
            name_open(act, &succession, draft);
        }
        if (succession.past != NULL && has_cause) {
            store_act_name(act, draft, ASSAY_REL_SUPERSEDES,
                           &succession.past->item.id);
        }
        struct store_draft replacing = *draft;

        (void)store_act_ok(act, store_verdicts_name_ancestors(
                                    store_act_view(act), &replacing));
        check_wording(act, &succession, &replacing, has_cause);
        store_act_hint_at_rest(act, &succession, &replacing);
        inherit(&succession, &replacing, verdict);
    }
    store_succession_clear(&succession);
    const bool replaces = draft->about_count > 1;

    (void)store_act_need_field(act, replaces || !has_cause,
                               STORE_REFUSAL_NOTHING_TO_CORRECT, "cause");
    store_act_check_basis(act, judgement->evidence.basis);
}

/* Whether a verdict only gives its article a new address. */
static bool is_move(struct store_act *act, const struct assay_id *id)
{
    struct store_view *view = store_act_view(act);
    struct assay_validity *validity = NULL;
    struct assay_record earlier;
    struct store_row row;

    return act->err == ASSAY_OK &&
           store_act_ok(act, store_view_by_id(view, id, &row)) &&
           store_act_ok(act, store_view_validity(view, &validity)) &&
           store_act_found(act, assay_article_moved_from(store_view_logs(view),
                                                         validity, &row.record,
                                                         &earlier));
}

void store_act_check_basis(struct store_act *act, const struct assay_id *basis)
{
    static const enum store_refusal refusals[] = {
        [STORE_BASIS_IS_OWN] = STORE_REFUSAL_BASIS_IS_OWN,
        [STORE_BASIS_HAS_CHANGED] = STORE_REFUSAL_BASIS_HAS_CHANGED,
        [STORE_BASIS_IS_TAKEN_DOWN] = STORE_REFUSAL_BASIS_IS_DOWN};
    enum store_basis_obstacle obstacle = STORE_BASIS_FITS;

    if (basis != NULL && store_act_has(act, basis, ASSAY_KIND_VERDICT) &&
        store_act_ok(act, store_basis_check(store_act_view(act), basis,
                                            &act->by.team, &obstacle))) {
        (void)store_act_need(act, obstacle == STORE_BASIS_FITS,
                             refusals[obstacle], basis);
    }
}

void store_act_check_date(struct store_act *act, struct assay_bytes published)
{
    const uint64_t public_s = act->at_s != 0 ? act->at_s : act->now_s;

    (void)store_act_need_field(act,
                               !assay_text_is_date(published) ||
                                   assay_date_seconds(published) <=
                                       public_s + AHEAD_MAX_S,
                               STORE_REFUSAL_FUTURE_DATE, "published");
}

struct assay_bytes store_act_label(struct store_act *act,
                                   enum assay_rating rating)
{
    struct assay_profile profile = {0};

    if (!assay_rating_is_known((uint64_t)rating) ||
        !store_act_ok(act, store_team_profile(store_act_view(act),
                                              &act->by.team, &profile))) {
        return ASSAY_BYTES_NONE;
    }
    return profile.words[rating];
}

void store_verdict_write(struct assay_verdict verdict, struct store_body *body)
{
    drop_if_empty(&verdict.label);
    drop_if_empty(&verdict.lang);
    drop_if_empty(&verdict.review_url);
    drop_if_empty(&verdict.published);
    drop_if_empty(&verdict.headline);
    assay_verdict_write(&verdict, body->salt, store_body_begin(body));
}

static bool replaces_draft(struct store_act *act,
                           const struct store_draft *verdict)
{
    struct store_stage stage;
    struct store_row row;

    for (size_t i = 0; i < verdict->about_count; i++) {
        if (verdict->about[i].relation == ASSAY_REL_SUPERSEDES &&
            store_act_found(act, store_stage_find(store_act_view(act),
                                                  &verdict->about[i].id, &row,
                                                  &stage)) &&
            stage.waits && !stage.is_dropped) {
            return true;
        }
    }
    return false;
}

void store_act_put_verdict(struct store_act *act, struct store_draft *draft,
                           struct store_body *body)
{
    const bool publishes = act->publishes;

    act->publishes |= store_act_finishes(act) && !replaces_draft(act, draft);
    act->outcome.id = store_act_put_body(act, draft, body);
    store_act_publish_new(act, &act->outcome.id);
    act->publishes = publishes;
}

void store_act_judge(struct store_act *act,
                     const struct store_judgement *judgement)
{
    const struct store_evidence *evidence = &judgement->evidence;
    struct store_draft draft =
        store_draft_on(ASSAY_KIND_VERDICT, &judgement->claim);
    struct assay_verdict verdict = judgement->verdict;
    struct store_body body;

    if (!judgement->is_history) {
        succeed(act, judgement, &draft, &verdict);
    } else if (judgement->supersedes != NULL) {
        store_act_name_all(act, &draft, ASSAY_REL_SUPERSEDES,
                           *judgement->supersedes);
    }
    const bool lacks_cause = !judgement->is_history && draft.about_count > 1 &&
                             verdict.change.cause == ASSAY_CAUSE_NONE;

    store_act_cite(act, &draft, evidence->cites);
    if (evidence->basis != NULL) {
        store_act_name(act, &draft, ASSAY_REL_RESTS_ON, evidence->basis);
    }
    if (verdict.label.data == NULL) {
        verdict.label = store_act_label(act, verdict.rating);
    }
    store_act_settle_headline(act, &draft, &verdict);
    store_verdict_write(verdict, &body);
    store_act_put_verdict(act, &draft, &body);
    if (lacks_cause && !is_move(act, &act->outcome.id)) {
        act->outcome.hints |= STORE_HINT_NO_CAUSE;
    }
}
