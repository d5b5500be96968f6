/* SPDX-License-Identifier: Apache-2.0 */
#include "late_rule.h"

#include "../refs.h"
#include "protocol/rules/ancestry.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/retraction.h"

/* What a record's signers knew of the removal. Each includes those before. */
enum knowledge {
    UNAWARE,
    FOLLOWS,      /* The removal is earlier in the signer's log. */
    ACKNOWLEDGES, /* The signer names it, and has the right to publish. */
    ADMITS        /* And lets out this very record. */
};

struct judgement {
    struct store_visibility *visibility;
    const struct store_removal *removal;
    struct store_lsn_set records; /* The team's, in the check. */
    struct store_lsn_set unseen; /* Published, and neither seen nor admitted. */
    struct store_lsn_set aware;  /* Written after the removal. */
    struct store_lsn_set *late;
};

typedef void (*step_fn)(struct judgement *judgement,
                        const struct store_row *row);

static bool is_ok(const struct judgement *judgement, enum assay_err err)
{
    return store_visibility_is_ok(judgement->visibility, err);
}

static bool read_row(const struct judgement *judgement,
                     const struct assay_id *id, struct store_row *row_out)
{
    return id != NULL &&
           is_ok(judgement,
                 store_view_by_id(judgement->visibility->view, id, row_out));
}

static bool is_in(const struct judgement *judgement,
                  const struct store_lsn_set *set, const struct assay_id *id)
{
    struct store_row row;

    return set->count > 0 && read_row(judgement, id, &row) &&
           store_lsn_set_has(set, row.lsn);
}

static bool is_behind(const struct judgement *judgement,
                      const struct assay_record *record,
                      const struct assay_id *tip)
{
    bool is = false;

    is_ok(judgement,
          assay_ancestry_is_behind(store_view_logs(judgement->visibility->view),
                                   record, tip, &is));
    return is;
}

/* Whether a record is behind one that another names with a relation. */
static bool is_behind_named(const struct judgement *judgement,
                            const struct assay_record *record,
                            uint64_t relation, const struct assay_record *namer)
{
    for (size_t i = 0; i < namer->payload.about_count; i++) {
        const struct assay_about *about = &namer->payload.about[i];

        if (about->relation == relation &&
            is_behind(judgement, record, &about->id)) {
            return true;
        }
    }
    return false;
}

static bool find_retraction(const struct judgement *judgement,
                            const struct assay_record *record,
                            struct assay_record *retraction_out)
{
    struct assay_validity *validity = NULL;
    const struct assay_authority *author =
        store_visibility_judge(judgement->visibility, record, &validity)
            .authority;

    return author != NULL &&
           is_ok(judgement, assay_retraction_find(
                                store_view_logs(judgement->visibility->view),
                                validity, record, author, retraction_out));
}

/* Whether this very black-out has erased a record. The time only tells the
 * records of one write from the signer's earlier ones. */
static bool is_blacked_out(const struct judgement *judgement,
                           const struct assay_id *id)
{
    const struct assay_record *removal = &judgement->removal->row.record;
    struct store_row row;
    uint64_t lsn = 0;

    while (id != NULL &&
           is_ok(judgement, store_refs_next(judgement->visibility->view, id,
                                            ASSAY_KIND_RETRACT, &lsn, &row))) {
        if (assay_record_is_on(&row.record, id) &&
            assay_retraction_blacks_out(&row.record) &&
            row.record.payload.time_s == removal->payload.time_s &&
            is_behind(judgement, &row.record, &removal->id)) {
            return true;
        }
    }
    return false;
}

/* A draft that was discarded has come out by an approval that was not seen. */
static bool was_seen(const struct judgement *judgement,
                     const struct assay_record *record)
{
    const struct assay_record *removal = &judgement->removal->row.record;
    struct assay_record retraction;

    return (is_behind(judgement, record, &removal->id) ||
            is_behind_named(judgement, record, ASSAY_REL_SAW, removal)) &&
           !(find_retraction(judgement, record, &retraction) &&
             assay_holding_is_marked(&retraction));
}

/* What one signature says of the removal. It is that of the record with this
 * id, of a sign-off on it, or of a publish record. */
static enum knowledge knowledge_in(const struct judgement *judgement,
                                   const struct assay_record *signed_record,
                                   const struct assay_id *id)
{
    const struct assay_record *removal = &judgement->removal->row.record;
    struct assay_validity *validity = NULL;
    const struct assay_validity_result by =
        store_visibility_judge(judgement->visibility, signed_record, &validity);

    if (by.state != ASSAY_STANDS ||
        !assay_id_equal(&by.authority->team, &judgement->removal->team) ||
        !assay_holding_may_release(by.authority)) {
        return UNAWARE;
    }
    if (!is_behind_named(judgement, removal, ASSAY_REL_DESPITE,
                         signed_record)) {
        return is_behind(judgement, removal, &signed_record->id) ? FOLLOWS
                                                                 : UNAWARE;
    }
    return signed_record->payload.kind == ASSAY_KIND_PUBLISH &&
                   assay_record_names(signed_record, ASSAY_REL_ADMITS, id)
               ? ADMITS
               : ACKNOWLEDGES;
}

/* A sign-off counts only where it is what makes a verdict public. */
static enum knowledge knowledge_of(const struct judgement *judgement,
                                   const struct assay_record *record)
{
    struct store_view *view = judgement->visibility->view;
    struct assay_validity *validity = NULL;
    const struct assay_authority *author =
        store_visibility_judge(judgement->visibility, record, &validity)
            .authority;
    const uint64_t kinds[] = {ASSAY_KIND_PUBLISH, ASSAY_KIND_ENDORSE};
    const size_t kind_count = author != NULL && author->signoffs > 0 &&
                                      record->payload.kind == ASSAY_KIND_VERDICT
                                  ? 2
                                  : 1;
    enum knowledge most = knowledge_in(judgement, record, &record->id);
    struct store_row row;

    for (size_t i = 0; i < kind_count; i++) {
        uint64_t lsn = 0;

        while (is_ok(judgement, store_refs_next(view, &record->id, kinds[i],
                                                &lsn, &row))) {
            const enum knowledge one =
                knowledge_in(judgement, &row.record, &record->id);

            most = one > most ? one : most;
        }
    }
    return most;
}

static void add(const struct judgement *judgement, struct store_lsn_set *set,
                uint64_t lsn)
{
    is_ok(judgement, store_lsn_set_add(set, lsn));
}

/* Whoever names a black-out's copy has seen the black-out. */
static void sort_record(struct judgement *judgement,
                        const struct store_row *row)
{
    const struct assay_record *record = &row->record;

    if (was_seen(judgement, record)) {
        if (is_blacked_out(judgement,
                           assay_record_about(record, ASSAY_REL_EDITED_FROM)) &&
            !is_blacked_out(judgement, &record->id) &&
            is_behind(judgement, record, &judgement->removal->row.record.id)) {
            add(judgement, &judgement->aware, row->lsn);
        }
        return;
    }
    if (store_visibility_withholds(judgement->visibility, record,
                                   STORE_IS_DRAFT | STORE_IS_FALLEN) != 0) {
        return;
    }
    const enum knowledge knowledge = knowledge_of(judgement, record);

    if (knowledge != ADMITS) {
        add(judgement, &judgement->unseen, row->lsn);
    }
    if (knowledge == FOLLOWS || knowledge == ACKNOWLEDGES) {
        add(judgement, &judgement->aware, row->lsn);
    }
}

/* Whether a record names one of a set with a relation. */
static bool names_any(const struct judgement *judgement,
                      const struct assay_record *record, uint64_t relation,
                      const struct store_lsn_set *set)
{
    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (about->relation == relation && is_in(judgement, set, &about->id)) {
            return true;
        }
    }
    return false;
}

/* Finds the new wording of a replaces link, if the removal had not seen it. */
static bool find_new_wording(const struct judgement *judgement,
                             const struct assay_record *link,
                             struct store_row *wording_out)
{
    return link->payload.kind == ASSAY_KIND_LINK &&
           assay_record_about(link, ASSAY_REL_REPLACES) != NULL &&
           read_row(judgement, assay_record_about(link, ASSAY_REL_ON),
                    wording_out) &&
           store_lsn_set_has(&judgement->unseen, wording_out->lsn);
}

/* A wording is signed before its link, so the link speaks for it. */
static void spread_awareness(struct judgement *judgement,
                             const struct store_row *row)
{
    const struct assay_record *record = &row->record;
    struct store_lsn_set *aware = &judgement->aware;
    struct store_row wording;

    if (store_lsn_set_has(aware, row->lsn) ||
        names_any(judgement, record, ASSAY_REL_ON, aware) ||
        names_any(judgement, record, ASSAY_REL_SUPERSEDES, aware) ||
        names_any(judgement, record, ASSAY_REL_REPLACES, aware)) {
        add(judgement, aware, row->lsn);
        if (find_new_wording(judgement, record, &wording)) {
            add(judgement, aware, wording.lsn);
        }
    }
}

static bool derives_from_blacked_out(const struct judgement *judgement,
                                     const struct assay_record *record)
{
    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if ((about->relation == ASSAY_REL_ON ||
             about->relation == ASSAY_REL_CAPTURE ||
             (about->relation == ASSAY_REL_EDIT_OF &&
              record->payload.kind == ASSAY_KIND_SOURCE) ||
             about->relation == ASSAY_REL_SUPERSEDES ||
             about->relation == ASSAY_REL_REPLACES) &&
            is_blacked_out(judgement, &about->id)) {
            return true;
        }
    }
    return false;
}

static bool is_in_reach(const struct judgement *judgement,
                        const struct assay_record *record)
{
    struct assay_record retraction;
    struct store_row on;

    switch (judgement->removal->reach) {
    case STORE_REMOVES_WORDS:
        return derives_from_blacked_out(judgement, record);
    case STORE_REMOVES_RATING:
        return record->payload.kind == ASSAY_KIND_VERDICT ||
               (read_row(judgement, assay_record_about(record, ASSAY_REL_ON),
                         &on) &&
                on.record.payload.kind != ASSAY_KIND_CLAIM &&
                find_retraction(judgement, &on.record, &retraction));
    case STORE_REMOVES_CHECK:
        break;
    }
    return true;
}

/* A blacked-out copy is only as late as its original. If the removal retracted
 * that, the copy is stale (../chain/stale_copy.h). */
static bool is_late_itself(const struct judgement *judgement,
                           const struct store_row *row)
{
    return !store_lsn_set_has(&judgement->aware, row->lsn) &&
           !is_in(judgement, &judgement->records,
                  assay_record_about(&row->record, ASSAY_REL_EDITED_FROM)) &&
           is_in_reach(judgement, &row->record);
}

/* A wording, a copy or a source's version repeats the text before it. A verdict
 * has a text of its own, so it is enough to sign it on purpose. */
static bool inherits(const struct judgement *judgement,
                     const struct assay_record *record)
{
    const struct store_lsn_set *late = judgement->late;

    return names_any(judgement, record, ASSAY_REL_REPLACES, late) ||
           names_any(judgement, record, ASSAY_REL_EDITED_FROM, late) ||
           (record->payload.kind == ASSAY_KIND_SOURCE &&
            names_any(judgement, record, ASSAY_REL_EDIT_OF, late)) ||
           (names_any(judgement, record, ASSAY_REL_SUPERSEDES, late) &&
            knowledge_of(judgement, record) < ACKNOWLEDGES);
}

static void spread_lateness(struct judgement *judgement,
                            const struct store_row *row)
{
    const bool is_heir = inherits(judgement, &row->record);
    struct store_row wording;

    if (is_heir || is_late_itself(judgement, row)) {
        add(judgement, judgement->late, row->lsn);
        if (find_new_wording(judgement, &row->record, &wording) &&
            (is_heir || !store_lsn_set_has(&judgement->aware, wording.lsn))) {
            add(judgement, judgement->late, wording.lsn);
        }
    }
}

static void visit(struct judgement *judgement, const struct store_lsn_set *set,
                  step_fn step)
{
    struct store_row row;

    for (size_t i = 0; judgement->visibility->err == ASSAY_OK && i < set->count;
         i++) {
        if (is_ok(judgement, store_view_by_lsn(judgement->visibility->view,
                                               set->list[i], &row))) {
            step(judgement, &row);
        }
    }
}

/* Records may have arrived in any order, so a step is repeated until its set
 * stops growing. */
static void spread(struct judgement *judgement, const struct store_lsn_set *set,
                   step_fn step)
{
    size_t count = 0;

    do {
        count = set->count;
        visit(judgement, &judgement->unseen, step);
    } while (set->count > count);
}

void store_late_rule_apply(struct store_visibility *visibility,
                           const struct store_lineage *wordings,
                           const struct store_removal *removal,
                           struct store_lsn_set *late_out)
{
    const uint64_t last_lsn = store_view_last_lsn(visibility->view);
    struct judgement judgement = {
        .visibility = visibility, .removal = removal, .late = late_out};

    is_ok(&judgement, store_lsn_set_init(late_out, last_lsn));
    is_ok(&judgement, store_lsn_set_init(&judgement.unseen, last_lsn));
    is_ok(&judgement, store_lsn_set_init(&judgement.aware, last_lsn));
    is_ok(&judgement, store_removal_gather(visibility->view, wordings,
                                           &removal->team, &judgement.records));
    visit(&judgement, &judgement.records, sort_record);
    spread(&judgement, &judgement.aware, spread_awareness);
    spread(&judgement, late_out, spread_lateness);
    store_lsn_set_clear(&judgement.records);
    store_lsn_set_clear(&judgement.unseen);
    store_lsn_set_clear(&judgement.aware);
}
