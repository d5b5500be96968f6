/* SPDX-License-Identifier: Apache-2.0 */
#include "wordings.h"

#include "../chain/withheld.h"
#include "../fact_check/whole.h"
#include "../public/cover.h"
#include "../publish/edited.h"
#include "../publish/reach.h"
#include "edit.h"
#include "merge.h"
#include "old_words.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/same_words.h"
#include "publish.h"

#include <stdlib.h>

static struct assay_id put_claim(struct store_act *act,
                                 struct store_draft *draft,
                                 const struct assay_claim *claim)
{
    struct store_body body;

    for (size_t i = 0; i < claim->place_count; i++) {
        if (claim->places[i].has_capture) {
            store_act_name(act, draft, ASSAY_REL_CAPTURE,
                           &claim->places[i].capture);
        }
    }
    assay_claim_write(claim, body.salt, store_body_begin(&body));
    return store_act_put_body(act, draft, &body);
}

static void put_link(struct store_act *act, const struct assay_id *from,
                     uint64_t relation, const struct assay_id *to,
                     struct assay_bytes note)
{
    struct store_draft link = store_draft_on(ASSAY_KIND_LINK, from);

    store_act_name(act, &link, relation, to);
    (void)store_act_put_note(act, &link, note);
}

static bool is_foreign(struct store_act *act, const struct assay_id *id)
{
    struct store_target target;

    return store_act_found(act, store_item_find(store_act_view(act), id,
                                                &target.row, &target.item)) &&
           !store_act_is_own(act, &target.item);
}

/* A draft's links to its parts, to its whole, and to another desk's claim that
 * it replaces never go out once it is reworded. The next wording gets its own.
 */
static void copy_links(struct store_act *act, const struct assay_id *old,
                       const struct assay_id *next)
{
    struct store_target link;
    struct assay_note note;
    struct assay_id other;
    uint64_t cursor = 0;

    while (store_act_next_own(act, old, ASSAY_KIND_LINK, &cursor, &link)) {
        const uint64_t relation =
            assay_joining_relation(&link.row.record, old, &other);
        const bool is_outward = assay_record_is_on(&link.row.record, old);
        const bool is_needed = relation == ASSAY_REL_PART_OF ||
                               (relation == ASSAY_REL_REPLACES && is_outward &&
                                is_foreign(act, &other));

        if (is_needed && store_act_ok(act, assay_note_read(ASSAY_KIND_LINK,
                                                           link.row.record.body,
                                                           &note, NULL))) {
            put_link(act, is_outward ? next : &other, relation,
                     is_outward ? &other : next, note.text);
        }
    }
}

/* If the link has to wait for an editor, the new wording waits with it. Alone,
 * it would be public as a claim of its own, even of a check that is down. */
static bool link_would_wait(struct store_act *act,
                            const struct assay_id *published)
{
    const struct assay_about replaces = {ASSAY_REL_REPLACES, *published};
    const struct store_new_record link = {ASSAY_KIND_LINK, &replaces, 1,
                                          act->makes_drafts};
    enum store_reach reach = STORE_REACH_NONE;

    return !assay_holding_may_release(&act->by) &&
           store_act_ok(act,
                        store_reach_of(store_act_view(act), &link, &reach)) &&
           reach != STORE_REACH_NONE;
}

static void hint_at_verdict(struct store_act *act,
                            const struct store_chain *old,
                            struct assay_bytes text)
{
    if (old->item.is_waiting && old->verdict_count > 0 &&
        !old->verdicts[0].item.is_retracted) {
        act->outcome.hints |= STORE_HINT_VERDICT_STRANDED;
    } else if (old->joint.standing != ASSAY_STANDING_NONE &&
               old->claim.text.len > 0 &&
               !assay_same_words(old->claim.text, text)) {
        act->outcome.hints |= STORE_HINT_RATING_LOST;
    }
}

/* The words of a reserved or stale edit would go out with their next version.
 */
static void check_not_of_edit(struct store_act *act,
                              const struct assay_id *claim)
{
    struct store_view *view = store_act_view(act);
    struct store_wordings wordings;
    struct assay_id published;
    struct store_row current;
    struct store_row verdict;

    if (store_act_found(act, store_wordings_public(view, claim, &published)) &&
        store_act_ok(
            act, store_wordings_find(view, claim, STORE_FOR_DESK, &wordings)) &&
        store_act_ok(act,
                     store_view_by_id(view, &wordings.current, &current)) &&
        store_act_leaves(act, &current.record)) {
        (void)store_act_need(
            act,
            assay_id_equal(claim, &wordings.current) &&
                !store_edited_last_verdict(view, claim, &verdict),
            STORE_REFUSAL_RESERVED_DRAFT, &published);
    }
}

/* Returns whether the new wording only changes topics or adds places. */
static bool check_rewording(struct store_act *act, const struct assay_id *claim,
                            const struct assay_claim *wording)
{
    const struct store_check_options options = {
        .page_max = 1, .own_teams = &act->by.team, .own_team_count = 1};
    struct store_chain *old = NULL;
    bool is_detail = false;

    if (store_act_has(act, claim, ASSAY_KIND_CLAIM) &&
        store_act_ok(act, store_chain_walk(store_act_view(act), NULL, claim,
                                           &options, &old))) {
        (void)store_act_need(act, store_act_is_own(act, &old->item),
                             STORE_REFUSAL_OTHER_DESK, claim);
        check_not_of_edit(act, claim);
        (void)store_act_need(act, !old->is_replaced, STORE_REFUSAL_REWORDED,
                             &old->replaced_by);
        (void)store_act_may_reword(act, &old->item);
        (void)store_act_need(act, store_claims_differ(&old->claim, wording),
                             STORE_REFUSAL_UNCHANGED, claim);
        hint_at_verdict(act, old, wording->text);
        is_detail = !old->item.is_waiting &&
                    store_edit_adds_only_details(wording, &old->claim);
    }
    store_chain_free(old);
    return is_detail;
}

/* A retraction is final. A text that is erased can be given anew, and so can a
 * discarded draft of which readers have no wording. */
bool store_act_may_reword(struct store_act *act, const struct store_item *claim)
{
    struct assay_id published;
    const bool is_private =
        claim->is_waiting &&
        !store_act_found(act, store_wordings_public(store_act_view(act),
                                                    &claim->id, &published));

    return store_act_need(act, store_act_is_own(act, claim),
                          STORE_REFUSAL_OTHER_DESK, &claim->id) &&
           store_act_need(act,
                          !claim->is_retracted ||
                              claim->body != STORE_BODY_HELD || is_private,
                          STORE_REFUSAL_DROPPED, &claim->id);
}

/* The note is for readers of a published wording. On the link to a draft it
 * could go out, and tell what was taken out of that draft. */
struct assay_id store_act_put_wording(struct store_act *act,
                                      const struct store_rewording *rewording)
{
    const bool makes_drafts = act->makes_drafts;
    const bool holds_unfinished = act->holds_unfinished;
    struct store_draft draft = {.kind = ASSAY_KIND_CLAIM};
    struct assay_id published;
    const bool has_public = store_act_found(
        act, store_wordings_public(store_act_view(act), &rewording->old,
                                   &published));
    const bool is_draft =
        !has_public || !assay_id_equal(&published, &rewording->old);

    act->makes_drafts |= is_draft || link_would_wait(act, &published);
    act->holds_unfinished = false;
    if (has_public && rewording->is_minor) {
        store_act_name(act, &draft, ASSAY_REL_MINOR_EDIT_OF, &published);
    }
    const struct assay_id id = put_claim(act, &draft, rewording->claim);

    act->makes_drafts = makes_drafts;
    act->holds_unfinished = holds_unfinished;
    if (is_draft) {
        put_link(act, &id, ASSAY_REL_REPLACES, &rewording->old,
                 ASSAY_BYTES_NONE);
        copy_links(act, &rewording->old, &id);
    }
    if (rewording->set_aside != NULL) {
        put_link(act, &id, ASSAY_REL_REPLACES, rewording->set_aside,
                 ASSAY_BYTES_NONE);
    }
    if (has_public) {
        put_link(act, &id, ASSAY_REL_REPLACES, &published, rewording->note);
    } else if (rewording->note.len > 0) {
        act->outcome.hints |= STORE_HINT_NOTE_LEFT_OUT;
    }
    return id;
}

static void enter(struct store_act *act, const struct assay_claim *claim)
{
    struct store_draft draft = {.kind = ASSAY_KIND_CLAIM};

    act->outcome.id = put_claim(act, &draft, claim);
}

void store_act_claim(struct store_act *act, const struct assay_claim *claim)
{
    enter(act, claim);
    store_act_publish_entered(act);
}

void store_act_reword_alone(struct store_act *act, const struct assay_id *claim,
                            const struct assay_claim *wording,
                            struct assay_bytes note)
{
    const bool is_minor = check_rewording(act, claim, wording) && note.len == 0;
    const bool publishes = act->publishes;

    act->publishes |= store_act_finishes(act) &&
                      store_is_published(store_act_view(act), claim);
    act->outcome.id = store_act_put_wording(
        act, &(struct store_rewording){*claim, wording, note, is_minor, NULL});
    store_act_publish_new(act, &act->outcome.id);
    act->outcome.subject = *claim;
    act->publishes = publishes;
}

void store_act_reword(struct store_act *act, const struct assay_id *claim,
                      const struct assay_claim *wording,
                      struct assay_bytes note)
{
    const struct store_edit edit = {
        .claim = *claim, .wording = wording, .note = note};

    store_act_correct_parts(act, &edit, true);
    store_act_reword_alone(act, claim, wording, note);
}

void store_act_carry_on(struct store_act *act, const struct assay_id *theirs,
                        const struct assay_claim *claim)
{
    const bool makes_drafts = act->makes_drafts;
    struct store_target old;

    if (store_act_find(act, theirs, ASSAY_KIND_CLAIM, &old) &&
        store_act_need(act, !store_act_is_own(act, &old.item),
                       STORE_REFUSAL_OWN_DESK, theirs)) {
        act->makes_drafts = true;
        enter(act, claim);
        act->makes_drafts = makes_drafts;
        put_link(act, &act->outcome.id, ASSAY_REL_REPLACES, theirs,
                 ASSAY_BYTES_NONE);
    }
}

/* Whether the team has a part with that text, in its newest wording. */
static bool find_part(struct store_act *act, const struct assay_id *whole,
                      struct assay_bytes text, struct assay_id *part_out)
{
    const struct store_part_query query = {.team = act->by.team};
    struct store_part_list parts;
    struct store_wordings wordings;
    struct store_target part;
    struct assay_claim claim;
    bool is_found = false;

    (void)store_act_ok(act, store_whole_list_parts(store_act_view(act), &query,
                                                   whole, &parts));
    for (size_t i = 0; !is_found && i < parts.count; i++) {
        is_found =
            !parts.items[i].is_foreign &&
            store_act_ok(act, store_wordings_find(store_act_view(act),
                                                  &parts.items[i].id,
                                                  STORE_FOR_DESK, &wordings)) &&
            store_act_find(act, &wordings.current, 0, &part) &&
            store_item_is_live(&part.item) &&
            assay_claim_read(part.row.record.body, &claim, NULL) == ASSAY_OK &&
            assay_same_words(claim.text, text);
    }
    if (is_found) {
        *part_out = wordings.current;
    }
    free(parts.items);
    return is_found;
}

void store_act_split(struct store_act *act, const struct assay_id *whole,
                     struct assay_bytes text)
{
    const bool makes_drafts = act->makes_drafts;
    struct store_stage stage;
    struct assay_claim part;
    struct store_row row;

    if (!store_act_has(act, whole, ASSAY_KIND_CLAIM) ||
        !store_act_ok(
            act, store_stage_find(store_act_view(act), whole, &row, &stage)) ||
        !store_act_need(act, !stage.is_dropped, STORE_REFUSAL_DROPPED, whole) ||
        !store_act_need(act,
                        row.record.body.data != NULL &&
                            (!stage.waits || assay_id_equal(&stage.author->team,
                                                            &act->by.team)),
                        STORE_REFUSAL_TEXT_MISSING, whole) ||
        !store_act_ok(act, assay_claim_read(row.record.body, &part, NULL))) {
        return;
    }
    act->outcome.is_repeat = find_part(act, whole, text, &act->outcome.id);
    if (act->outcome.is_repeat) {
        return;
    }
    part.text = text;
    part.place_count = 0;
    act->makes_drafts |=
        stage.waits ||
        store_cover_of(store_act_view(act), &act->by.team, whole).is_taken_down;
    enter(act, &part);
    act->makes_drafts = makes_drafts;
    put_link(act, &act->outcome.id, ASSAY_REL_PART_OF, whole, ASSAY_BYTES_NONE);
}
