/* SPDX-License-Identifier: Apache-2.0 */
#include "stale_draft.h"

#include "../chain/chain.h"
#include "../chain/withheld.h"
#include "../chain/wordings.h"
#include "../refs.h"
#include "../rows.h"
#include "protocol/kinds/claim.h"
#include "protocol/record/earlier.h"

struct test {
    struct store_view *view;
    const struct assay_id *team;
    const struct assay_record *draft;
    struct store_stale_draft found;
    enum assay_err err;
};

/* A record with its state; don't copy it. */
struct held {
    struct store_row row;
    struct store_item item;
};

static bool is_ok(struct test *test, enum assay_err err)
{
    if (test->err == ASSAY_OK) {
        test->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK && test->err == ASSAY_OK;
}

static void note_if(struct test *test, bool holds, enum store_missed missed)
{
    if (holds && missed > test->found.missed) {
        test->found.missed = missed;
    }
}

static bool is_own(const struct test *test, const struct store_item *item)
{
    return item->validity.state == ASSAY_STANDS &&
           assay_id_equal(&item->validity.authority->team, test->team);
}

/* id may be NULL. */
static bool find_own(struct test *test, const struct assay_id *id,
                     struct held *held_out)
{
    return id != NULL &&
           is_ok(test, store_item_find(test->view, id, &held_out->row,
                                       &held_out->item)) &&
           is_own(test, &held_out->item);
}

/* Moves to the team's next record of a kind that names an id. */
static bool next_own(struct test *test, const struct assay_id *id,
                     enum assay_kind kind, uint64_t *lsn, struct held *held_out)
{
    while (is_ok(test,
                 store_refs_next(test->view, id, kind, lsn, &held_out->row)) &&
           is_ok(test, store_item_fill(test->view, &held_out->row, false,
                                       &held_out->item))) {
        if (is_own(test, &held_out->item)) {
            return true;
        }
    }
    return false;
}

static bool is_minor(const struct assay_record *record)
{
    return assay_record_about(record, ASSAY_REL_MINOR_EDIT_OF) != NULL;
}

/* Whether readers prefer a verdict to a minor edit beside it (RECORDS 12.13).
 */
static bool overtakes(const struct assay_record *verdict)
{
    return !is_minor(verdict) &&
           assay_record_about(verdict, ASSAY_REL_EDITED_FROM) == NULL;
}

/* Whether the draft replaces no published version that follows this one. */
static bool is_base(struct test *test, const struct held *version)
{
    const struct assay_id *id;
    struct store_row later;
    size_t at = 0;

    while ((id = assay_next_earlier(test->draft, &at)) != NULL) {
        if (is_ok(test, store_view_by_id(test->view, id, &later)) &&
            assay_names_earlier(&later.record, &version->item.id) &&
            store_is_published(test->view, id)) {
            return false;
        }
    }
    return true;
}

/* A verdict that follows a retraction names the retracted one, too, but not as
 * one that counts. Drafts of releases before 0.5.0 don't say what counted. */
static bool has_missed_retraction(struct test *test, const struct held *base)
{
    const struct assay_record *draft = test->draft;
    uint64_t retraction_lsn = 0;
    uint64_t draft_lsn = 0;

    if (assay_record_names(draft, ASSAY_REL_SAW, &base->item.id) ||
        assay_record_names(draft, ASSAY_REL_MINOR_EDIT_OF, &base->item.id)) {
        return true;
    }
    if (!is_ok(test, store_lsn_of(test->view, &draft->id, &draft_lsn))) {
        return base->item.retracted_s >= draft->payload.time_s;
    }
    return is_ok(test, store_lsn_of(test->view, &base->item.retracted_by,
                                    &retraction_lsn)) &&
           retraction_lsn > draft_lsn &&
           base->item.retracted_s >= draft->payload.time_s;
}

static bool is_missed(const struct test *test, const struct held *base,
                      const struct held *later)
{
    const struct assay_record *record = &later->row.record;

    return assay_names_earlier(record, &base->item.id) &&
           later->item.publication.was_public && !later->item.is_retracted &&
           !later->item.is_overtaken &&
           !assay_names_earlier(test->draft, &record->id) &&
           !assay_id_equal(&record->id, &test->draft->id);
}

static void test_base(struct test *test, const struct held *base)
{
    struct held later;
    uint64_t lsn = 0;

    if (!test->found.has_verdict || !base->item.is_retracted) {
        test->found.has_verdict = true;
        test->found.verdict = base->item.id;
    }
    note_if(test, base->item.is_blacked_out, STORE_MISSED_BLACKOUT);
    note_if(test, base->item.is_overtaken, STORE_MISSED_CHANGE);
    note_if(test,
            store_item_is_withdrawn(&base->item) &&
                has_missed_retraction(test, base),
            STORE_MISSED_RETRACTION);
    while (next_own(test, &base->item.id, ASSAY_KIND_VERDICT, &lsn, &later)) {
        if (is_missed(test, base, &later)) {
            test->found.lacks_minor_edit |= is_minor(&later.row.record);
            note_if(test,
                    !is_minor(&later.row.record) || !overtakes(test->draft),
                    STORE_MISSED_CHANGE);
        }
        /* The black-out of a later version may have left this one alone. */
        note_if(test,
                later.item.is_blacked_out &&
                    later.item.publication.was_public &&
                    assay_names_earlier(&later.row.record, &base->item.id) &&
                    !assay_names_earlier(test->draft, &later.item.id),
                STORE_MISSED_BLACKOUT);
    }
}

static void test_verdict(struct test *test)
{
    const struct assay_id *id;
    struct held held;
    size_t at = 0;

    while ((id = assay_next_earlier(test->draft, &at)) != NULL) {
        if (find_own(test, id, &held) && !held.item.is_waiting &&
            is_base(test, &held)) {
            test_base(test, &held);
        }
    }
    note_if(test,
            find_own(test, &test->draft->id, &held) && held.item.is_overtaken,
            STORE_MISSED_CHANGE);
}

/* A rating holds for all wordings that make the same statement. */
static bool says_the_same(const struct held *a, const struct held *b)
{
    struct assay_claim of_a;
    struct assay_claim of_b;

    return a->item.body == STORE_BODY_HELD && b->item.body == STORE_BODY_HELD &&
           assay_claim_read(a->row.record.body, &of_a, NULL) == ASSAY_OK &&
           assay_claim_read(b->row.record.body, &of_b, NULL) == ASSAY_OK &&
           assay_bytes_equal(of_a.text, of_b.text) &&
           assay_bytes_equal(of_a.speaker, of_b.speaker) &&
           assay_bytes_equal(of_a.said, of_b.said);
}

/* Whether only minor edits lead from an earlier wording to a later one. */
static bool is_only_mended(struct test *test, const struct held *earlier,
                           const struct held *later)
{
    struct store_row row = later->row;
    const struct assay_id *before;

    while ((before = assay_record_about(&row.record,
                                        ASSAY_REL_MINOR_EDIT_OF)) != NULL) {
        const struct assay_id id = *before;

        if (assay_id_equal(&id, &earlier->item.id)) {
            return true;
        }
        if (!is_ok(test, store_view_by_id(test->view, &id, &row))) {
            break;
        }
    }
    return false;
}

/* The published wording that a waiting one replaces. Of several, it is today's.
 */
static struct assay_id replaced_by(struct test *test, const struct held *draft,
                                   const struct assay_id *today)
{
    struct assay_id found = *today;
    struct held link;
    uint64_t lsn = 0;

    while (next_own(test, &draft->item.id, ASSAY_KIND_LINK, &lsn, &link)) {
        const struct assay_id *old =
            assay_record_about(&link.row.record, ASSAY_REL_REPLACES);

        if (assay_record_is_on(&link.row.record, &draft->item.id) &&
            store_is_published(test->view, old)) {
            found = *old;
            if (assay_id_equal(old, today)) {
                break;
            }
        }
    }
    return found;
}

static bool is_set_aside(struct test *test, const struct held *draft)
{
    struct store_wordings wordings;

    return is_ok(test, store_wordings_find(test->view, &draft->item.id,
                                           STORE_FOR_DESK, &wordings)) &&
           wordings.all.claims[0].is_set_aside;
}

static bool has_missed_rewording(struct test *test, const struct held *claim,
                                 const struct held *base,
                                 const struct held *today)
{
    const bool is_today = assay_id_equal(&base->item.id, &today->item.id);

    if (claim->item.is_waiting) {
        return !is_today || is_set_aside(test, claim);
    }
    return !is_today && !says_the_same(base, today) &&
           !(test->found.has_verdict && is_only_mended(test, base, today));
}

/* Another desk's claim is rated in the words that the verdict names. */
static void test_wording(struct test *test, const struct assay_id *id)
{
    struct held claim;
    struct held base;
    struct held today;
    struct assay_id today_id;

    if (!find_own(test, id, &claim) ||
        claim.row.record.payload.kind != ASSAY_KIND_CLAIM) {
        return;
    }
    note_if(test, claim.item.is_blacked_out, STORE_MISSED_BLACKOUT);
    if (!is_ok(test, store_wordings_public(test->view, id, &today_id)) ||
        !find_own(test, &today_id, &today)) {
        return;
    }
    test->found.has_wording = true;
    test->found.wording =
        claim.item.is_waiting ? replaced_by(test, &claim, &today_id) : *id;
    if (find_own(test, &test->found.wording, &base)) {
        note_if(test, base.item.is_blacked_out, STORE_MISSED_BLACKOUT);
        note_if(test, store_item_is_withdrawn(&today.item),
                STORE_MISSED_REMOVAL);
        note_if(test, has_missed_rewording(test, &claim, &base, &today),
                STORE_MISSED_CHANGE);
    }
}

/* The copy that a black-out makes of a draft also names the published copy. */
static void test_source(struct test *test, const struct assay_payload *payload)
{
    enum store_missed missed = STORE_MISSED_NOTHING;
    struct held old;

    for (size_t i = 0; i < payload->about_count; i++) {
        if (payload->about[i].relation != ASSAY_REL_EDIT_OF ||
            !find_own(test, &payload->about[i].id, &old) ||
            old.item.is_waiting) {
            continue;
        }
        if (!old.item.is_retracted) {
            return;
        }
        missed = old.item.is_blacked_out ? STORE_MISSED_BLACKOUT
                                         : STORE_MISSED_CHANGE;
    }
    note_if(test, true, missed);
}

static void test_cited(struct test *test)
{
    const struct assay_payload *payload = &test->draft->payload;
    struct held source;

    for (size_t i = 0; i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_CITES &&
            find_own(test, &payload->about[i].id, &source) &&
            source.item.is_waiting && !source.item.is_retracted) {
            test_source(test, &source.row.record.payload);
        }
    }
}

enum assay_err store_stale_draft_of(struct store_view *view,
                                    const struct assay_id *team,
                                    const struct assay_record *draft,
                                    struct store_stale_draft *stale_out)
{
    struct test test = {.view = view, .team = team, .draft = draft};

    if (draft->payload.kind == ASSAY_KIND_VERDICT) {
        test_verdict(&test);
        test_wording(&test, assay_record_about(draft, ASSAY_REL_ON));
        test_cited(&test);
    } else if (draft->payload.kind == ASSAY_KIND_CLAIM) {
        test_wording(&test, &draft->id);
    } else if (draft->payload.kind == ASSAY_KIND_SOURCE) {
        test_source(&test, &draft->payload);
    }
    *stale_out = test.found;
    return test.err;
}

bool store_is_stale_draft(struct store_view *view, const struct assay_id *team,
                          const struct assay_record *draft, enum assay_err *err)
{
    struct store_stale_draft stale;

    if (*err == ASSAY_OK) {
        *err = store_stale_draft_of(view, team, draft, &stale);
    }
    return *err == ASSAY_OK && stale.missed != STORE_MISSED_NOTHING;
}

bool store_draft_is_open(struct store_view *view, const struct store_row *row,
                         const struct store_stage *stage)
{
    const struct assay_id *id = &row->record.id;
    bool is_open = stage->waits && (!stage->is_dropped || stage->is_replaced);
    struct store_row link;
    uint64_t lsn = 0;

    if (!is_open || !stage->is_replaced) {
        return is_open;
    }
    is_open = row->record.payload.kind == ASSAY_KIND_CLAIM;
    while (is_open && store_refs_next(view, id, ASSAY_KIND_LINK, &lsn, &link) ==
                          ASSAY_OK) {
        is_open = !assay_record_names(&link.record, ASSAY_REL_REPLACES, id);
    }
    return is_open;
}

enum assay_err store_stale_draft_among(struct store_view *view,
                                       const struct assay_id *team,
                                       const struct store_lsn_set *drafts,
                                       uint64_t fresh_lsn,
                                       struct store_row *row_out)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < drafts->count; i++) {
        if (drafts->list[i] > fresh_lsn) {
            continue;
        }
        err = store_view_by_lsn(view, drafts->list[i], row_out);
        if (store_is_stale_draft(view, team, &row_out->record, &err)) {
            return ASSAY_OK;
        }
    }
    return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
}

bool store_draft_repeats(const struct assay_record *next,
                         const struct assay_record *old)
{
    struct assay_verdict now;
    struct assay_verdict then;

    if (assay_record_about(next, ASSAY_REL_SAW) == NULL) {
        return true;
    }
    return next->body.data != NULL && old->body.data != NULL &&
           assay_verdict_read(next->body, &now, NULL) == ASSAY_OK &&
           assay_verdict_read(old->body, &then, NULL) == ASSAY_OK &&
           (assay_bytes_equal(now.rationale, then.rationale) ||
            (then.headline.len > 0 &&
             assay_bytes_equal(now.headline, then.headline)));
}
