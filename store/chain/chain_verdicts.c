/* SPDX-License-Identifier: Apache-2.0 */
#include "../refs.h"
#include "../rows.h"
#include "chain_findings.h"
#include "original.h"
#include "protocol/record/earlier.h"
#include "summary.h"
#include "system/array.h"
#include "version.h"

#include <stdlib.h>

/* From so many verdicts on, the superseded ones are listed newest first. A page
 * needs the versions before a minor edit, for their note and objections. */
#define MANY_VERDICTS 40

/* Where a verdict stands in the list. */
enum place_in_list {
    PLACE_DESKS, /* Current, of the desk that asks, in a list that is cut. */
    PLACE_CURRENT,
    PLACE_PUBLISHED,
    PLACE_WAITING,
    PLACE_SUPERSEDED,
    PLACE_RETRACTED,
    PLACE_FALLEN
};

struct rank {
    enum place_in_list place;
    size_t index; /* Into the findings. */
    size_t order; /* The index by which it is sorted. */
    bool is_newest_first;
    bool is_brought_forward;
};

static enum place_in_list place_of(const struct assay_finding *finding,
                                   bool goes_first)
{
    if (finding->is_current) {
        return goes_first ? PLACE_DESKS : PLACE_CURRENT;
    }
    if (!finding->stands) {
        return PLACE_FALLEN;
    }
    if (finding->is_retracted) {
        return PLACE_RETRACTED;
    }
    if (finding->is_superseded) {
        return PLACE_SUPERSEDED;
    }
    return finding->is_published ? PLACE_PUBLISHED : PLACE_WAITING;
}

static int compare_ranks(const void *a, const void *b)
{
    const struct rank *first = a;
    const struct rank *second = b;

    if (first->is_brought_forward != second->is_brought_forward) {
        return first->is_brought_forward ? -1 : 1;
    }
    if (first->place != second->place) {
        return first->place < second->place ? -1 : 1;
    }
    const int order = first->order != second->order
                          ? system_array_order(first->order, second->order)
                          : system_array_order(first->index, second->index);

    return first->is_newest_first ? -order : order;
}

static enum assay_err fill_cites(struct store_chain_walk *walk,
                                 struct store_verdict *verdict)
{
    const struct assay_payload *payload = &verdict->item.row->record.payload;

    verdict->cites = system_arena_alloc_array(walk->arena, payload->about_count,
                                              sizeof(*verdict->cites));
    if (verdict->cites == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_CITES) {
            verdict->cites[verdict->cite_count++] = payload->about[i].id;
        }
    }
    return ASSAY_OK;
}

static enum assay_err
read_endorsement(struct store_chain_walk *walk,
                 const struct store_chain_endorsers *endorsers, size_t index,
                 struct store_item *item_out)
{
    enum assay_err err;

    if (endorsers->items[index] != NULL) {
        *item_out = *endorsers->items[index];
        return ASSAY_OK;
    }
    err = store_view_by_lsn(walk->view, endorsers->lsns[index], &walk->row);
    if (err == ASSAY_OK) {
        err = store_chain_keep(walk, &walk->row, item_out);
    }
    return err;
}

/* Lists endorsements by their index: those that count first. */
static enum assay_err order_endorsers(struct store_chain_walk *walk,
                                      const struct store_chain_endorsers *from,
                                      size_t **order_out)
{
    size_t *order =
        system_arena_alloc_array(walk->scratch, from->count, sizeof(*order));
    size_t count = 0;

    if (order == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (int pass = 0; pass < 2; pass++) {
        for (size_t i = 0; i < from->count; i++) {
            if (from->signoffs[i].counts == (pass == 0)) {
                order[count++] = i;
            }
        }
    }
    *order_out = order;
    return ASSAY_OK;
}

/* Where the page begins in that order. */
static size_t find_endorser(const struct store_chain_endorsers *endorsers,
                            const size_t *order, uint64_t after)
{
    for (size_t i = 0; after != 0 && i < endorsers->count; i++) {
        if (endorsers->lsns[order[i]] == after) {
            return i + 1;
        }
    }
    return 0;
}

/* A page of the endorsements, in that order. */
static enum assay_err
fill_endorsements(struct store_chain_walk *walk,
                  const struct store_chain_endorsers *endorsers,
                  struct store_verdict *verdict)
{
    uint64_t after = store_chain_after(walk, &verdict->item.id,
                                       ASSAY_KIND_ENDORSE, assay_record_is_on);
    struct store_replies *page = &verdict->endorsements;
    size_t *order = NULL;
    enum assay_err err = order_endorsers(walk, endorsers, &order);

    if (err != ASSAY_OK) {
        return err;
    }
    size_t at = find_endorser(endorsers, order, after);
    page->more.count = endorsers->count - at;
    page->list = system_arena_alloc_array(
        walk->arena,
        page->more.count < walk->page_max ? page->more.count : walk->page_max,
        sizeof(*page->list));
    if (page->list == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (; err == ASSAY_OK && page->more.count > 0; at++, page->more.count--) {
        struct store_reply *reply = &page->list[page->count];

        if (page->count == walk->page_max ||
            (endorsers->items[order[at]] == NULL &&
             !store_chain_has_room(walk))) {
            return ASSAY_OK;
        }
        err = read_endorsement(walk, endorsers, order[at], &reply->item);
        if (err == ASSAY_OK) {
            err = store_chain_reply(walk, reply);
        }
        reply->counts = endorsers->signoffs[order[at]].counts;
        page->count++;
        page->more.next_lsn = endorsers->lsns[order[at]];
    }
    page->more.next_lsn = 0;
    return err;
}

/* Reads a verdict again that was seen but not kept. */
static enum assay_err read_again(struct store_chain_walk *walk,
                                 struct store_chain_seen *seen,
                                 struct store_verdict *verdict)
{
    enum assay_err err;

    if (seen->item != NULL) {
        verdict->item = *seen->item;
        return ASSAY_OK;
    }
    err = store_view_by_lsn(walk->view, seen->lsn, &walk->row);
    if (err == ASSAY_OK) {
        err = store_chain_keep(walk, &walk->row, &verdict->item);
    }
    if (err == ASSAY_OK) {
        err = store_chain_signoffs(walk, &verdict->item, true, seen);
    }
    return err;
}

/* RECORDS 12.9: "Pages and programs MUST credit a verdict to the signer of its
 * origin, and to those whose sign-offs of the origin count." The origin may be
 * on another wording, or beyond the page, so it is read by itself. */
static enum assay_err fill_origin(struct store_chain_walk *walk,
                                  struct store_verdict *verdict)
{
    struct store_chain_seen seen = {.lsn = 0};
    struct store_verdict *origin =
        system_arena_alloc_array(walk->arena, 1, sizeof(*origin));

    if (origin == NULL) {
        return ASSAY_E_NOMEM;
    }
    enum assay_err err =
        store_lsn_of(walk->view, &verdict->item.publication.origin, &seen.lsn);

    if (err == ASSAY_OK) {
        err = read_again(walk, &seen, origin);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    origin->signoffs_needed = seen.signoffs_needed;
    origin->signoffs_count = seen.signoffs_count;
    verdict->origin = origin;
    return fill_endorsements(walk, &seen.endorsers, origin);
}

/* RECORDS 12.9: "A verdict was drafted by the signer of the first record that
 * its origin names with edit-of, if the origin also names it with supersedes,
 * and it is a standing verdict of the same team by another person." */
static enum assay_err fill_draft(struct store_chain_walk *walk,
                                 struct store_verdict *verdict)
{
    const struct store_item *origin = &store_verdict_credit(verdict)->item;
    const struct assay_id *id =
        assay_record_about(&origin->row->record, ASSAY_REL_EDIT_OF);

    if (id == NULL || origin->is_waiting ||
        origin->validity.authority == NULL ||
        !assay_names_earlier(&origin->row->record, id)) {
        return ASSAY_OK;
    }
    struct store_item *draft =
        system_arena_alloc_array(walk->arena, 1, sizeof(*draft));
    enum assay_err err = draft != NULL
                             ? store_view_by_id(walk->view, id, &walk->row)
                             : ASSAY_E_NOMEM;

    if (err == ASSAY_OK) {
        err = store_chain_keep(walk, &walk->row, draft);
    }
    if (err == ASSAY_OK && draft->validity.state == ASSAY_STANDS &&
        draft->row->record.payload.kind == ASSAY_KIND_VERDICT &&
        assay_id_equal(&draft->validity.authority->team,
                       &origin->validity.authority->team) &&
        !assay_validity_same_person(draft->validity.authority,
                                    origin->validity.authority)) {
        verdict->draft = draft;
    }
    return assay_allow_not_found(err);
}

static enum assay_err fill_original(struct store_chain_walk *walk,
                                    struct store_verdict *verdict)
{
    struct store_original *original =
        system_arena_alloc_array(walk->arena, 1, sizeof(*original));
    const enum assay_err err =
        original != NULL
            ? store_basis_follow(walk->view, &verdict->item, original)
            : ASSAY_E_NOMEM;

    verdict->original =
        err == ASSAY_OK && original->has_changed ? original : NULL;
    return err;
}

static enum assay_err fill_parts(struct store_chain_walk *walk,
                                 const struct store_chain_seen *seen,
                                 struct store_verdict *verdict)
{
    enum assay_err err = fill_cites(walk, verdict);

    if (err == ASSAY_OK) {
        err = fill_endorsements(walk, &seen->endorsers, verdict);
    }
    if (err == ASSAY_OK) {
        err = store_chain_challenges(walk, &verdict->item.id,
                                     &verdict->challenges);
    }
    if (err == ASSAY_OK && store_item_has_origin(&verdict->item)) {
        err = fill_origin(walk, verdict);
    }
    if (err == ASSAY_OK && verdict->item.basis.state != ASSAY_BASIS_NONE) {
        err = fill_original(walk, verdict);
    }
    return err == ASSAY_OK ? fill_draft(walk, verdict) : err;
}

static enum assay_err fill_verdict(struct store_chain_walk *walk,
                                   const struct store_chain_findings *findings,
                                   size_t index, struct store_verdict *verdict)
{
    const struct assay_finding *finding = &findings->list[index];
    struct store_chain_seen *seen = &findings->seen[index];
    enum assay_err err = read_again(walk, seen, verdict);

    if (err != ASSAY_OK) {
        return err;
    }
    verdict->verdict = verdict->item.verdict;
    verdict->is_accepted = finding->is_accepted;
    verdict->is_published = finding->is_published && !verdict->item.is_waiting;
    verdict->is_latest = finding->is_current;
    verdict->is_superseded = finding->is_superseded;
    verdict->signoffs_needed = seen->signoffs_needed;
    verdict->signoffs_count = seen->signoffs_count;
    if (finding->is_superseded) {
        verdict->superseded_by = findings->list[finding->superseder_index].id;
    }
    if (!walk->options->is_for_list) {
        err = store_version_state(walk->view, &verdict->item.row->record,
                                  &verdict->item.version);
    }
    return err == ASSAY_OK ? fill_parts(walk, seen, verdict) : err;
}

/* Where the page begins in the list. */
static size_t find_first(struct store_chain_walk *walk,
                         const struct store_chain_findings *findings,
                         const struct rank *ranks, size_t count)
{
    uint64_t after = store_chain_after(walk, &walk->claim, ASSAY_KIND_VERDICT,
                                       assay_record_is_on);

    for (size_t i = 0; after != 0 && i < count; i++) {
        if (findings->seen[ranks[i].index].lsn == after) {
            return i + 1;
        }
    }
    return 0;
}

/* A notice is about the desk's own verdicts, if it has any. */
static const struct {
    bool is_desks;
    enum place_in_list place;
} past_by_weight[] = {{true, PLACE_RETRACTED},
                      {true, PLACE_SUPERSEDED},
                      {false, PLACE_RETRACTED},
                      {false, PLACE_SUPERSEDED}};

/* Moves past verdicts to the front of those that the first page has no room
 * for, and returns how many these are. */
static size_t bring_past_forward(const struct store_chain_findings *findings,
                                 struct rank *ranks, size_t count)
{
    const size_t sort_count = sizeof(past_by_weight) / sizeof(*past_by_weight);
    size_t moved_count = 0;

    for (size_t sort = 0; sort < sort_count; sort++) {
        for (size_t i = 0; i < count && moved_count < STORE_CHAIN_PAST_MAX;
             i++) {
            if (ranks[i].place == past_by_weight[sort].place &&
                findings->seen[ranks[i].index].is_desks ==
                    past_by_weight[sort].is_desks) {
                ranks[i].is_brought_forward = true;
                moved_count++;
            }
        }
    }
    qsort(ranks, count, sizeof(*ranks), compare_ranks);
    return moved_count;
}

static enum assay_err fill_page(struct store_chain_walk *walk,
                                const struct store_chain_findings *findings,
                                struct rank *ranks, size_t count)
{
    struct store_chain *chain = walk->chain;
    size_t past_count = 0;

    if (walk->keeps_past && count > walk->page_max &&
        store_chain_has_room(walk)) {
        past_count = bring_past_forward(findings, ranks + walk->page_max,
                                        count - walk->page_max);
    }
    const size_t first = find_first(walk, findings, ranks, count);
    const size_t room_max = walk->page_max + (first == 0 ? past_count : 0);
    const size_t left = count - first;
    const size_t room = left < room_max ? left : room_max;

    chain->verdicts =
        system_arena_alloc_array(walk->arena, room, sizeof(*chain->verdicts));
    if (chain->verdicts == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < room; i++) {
        enum assay_err err = fill_verdict(
            walk, findings, ranks[first + i].index, &chain->verdicts[i]);

        if (err != ASSAY_OK) {
            return err;
        }
        chain->verdict_count = i + 1;
    }
    chain->verdict_more.count = left - room;
    if (left > room) {
        chain->verdict_more.next_lsn =
            findings->seen[ranks[first + room - 1].index].lsn;
    }
    return ASSAY_OK;
}

/* A minor edit must not put a desk's verdict behind those of other desks. */
static size_t before_minor_edits(const struct store_chain_findings *findings,
                                 size_t index)
{
    const struct store_item *item = findings->seen[index].item;

    for (size_t i = index;
         i-- > 0 && item != NULL && item->publication.is_minor_edit;) {
        if (assay_id_equal(&findings->list[i].id,
                           &item->publication.moved_from)) {
            item = findings->seen[i].item;
            index = i;
        }
    }
    return index;
}

static enum assay_err rank_and_fill(struct store_chain_walk *walk,
                                    const struct store_chain_findings *findings)
{
    struct rank *ranks = calloc(findings->count + 1, sizeof(*ranks));
    const bool is_cut = findings->count > walk->page_max;
    size_t count = 0;
    enum assay_err err;

    if (ranks == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < findings->count; i++) {
        if (findings->seen[i].is_listed) {
            const enum place_in_list place = place_of(
                &findings->list[i], is_cut && findings->seen[i].is_desks);

            ranks[count++] = (struct rank){
                .place = place,
                .index = i,
                .order = place == PLACE_CURRENT
                             ? before_minor_edits(findings, i)
                             : i,
                .is_newest_first = place == PLACE_SUPERSEDED &&
                                   findings->count >= MANY_VERDICTS};
        }
    }
    qsort(ranks, count, sizeof(*ranks), compare_ranks);
    err = fill_page(walk, findings, ranks, count);
    free(ranks);
    return err;
}

static enum assay_err hear(struct store_chain_walk *walk,
                           struct store_chain_seen *seen)
{
    const struct assay_asker asker = store_chain_asker(walk);
    struct store_item item;
    enum assay_err err = ASSAY_OK;

    if (seen->item == NULL) {
        err = store_item_find(walk->view, &seen->voice.id, &walk->row, &item);
    }
    return err == ASSAY_OK
               ? store_summary_hear(&asker, walk->chain,
                                    seen->item != NULL ? seen->item : &item,
                                    &seen->voice)
               : err;
}

static enum assay_err add_voices(struct store_chain_walk *walk,
                                 const struct store_chain_findings *findings)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < findings->count; i++) {
        const struct assay_finding *finding = &findings->list[i];
        struct store_chain_seen *seen = &findings->seen[i];

        if (finding->is_current ||
            (seen->may_speak && assay_joint_has_voice(finding))) {
            if (seen->is_desks || finding->about_count > 0) {
                err = hear(walk, seen);
            }
            SYSTEM_ARRAY_ADD(&walk->voices, seen->voice);
        }
    }
    return err == ASSAY_OK ? assay_buffer_err(&walk->voices) : err;
}

enum assay_err store_chain_verdicts(struct store_chain_walk *walk)
{
    struct store_chain_findings findings = {NULL, NULL, 0};
    enum assay_err err = store_chain_find(walk, &findings);

    if (err == ASSAY_OK) {
        err = assay_standing_of(findings.list, findings.count,
                                &walk->chain->standing);
    }
    if (err == ASSAY_OK) {
        err = add_voices(walk, &findings);
    }
    if (err == ASSAY_OK) {
        err = rank_and_fill(walk, &findings);
    }
    free(findings.list);
    free(findings.seen);
    return err;
}
