/* SPDX-License-Identifier: Apache-2.0 */
#include "signing.h"

#include "../teams/ties.h"
#include "protocol/hash.h"
#include "protocol/rules/holding.h"
#include "ranking.h"
#include "standby.h"
#include "system/array.h"

/* Eight hashes lead from an id to the root. Tokens are dearer than hashes. */
#define IDS_MAX 256
#define STAMPED_IDS_MAX ASSAY_RECEIPT_IDS_MAX

/* One step holds up writers and old pages only briefly. */
#define STEP_IDS_MAX 4096
#define STEP_ROWS_MAX 50000

/* A new partner's older records take time to arrive, however often this node
 * signs. A receipt that calls them new marks them as backdated for good. */
#define BACKLOG_MIN_S 600
/* A record that could have been named so long ago is stale. Stand-ins skip it,
 * so a restart doesn't cost a look at the witnesses of the whole ledger. */
#define STALE_S ((uint64_t)7 * 86400)

/* A team that gets receipts. */
struct team {
    uint64_t since_s; /* Since when it gets them; 0: it has none. */
    bool has_turn;    /* Finding it takes a hash for each seat. */
    struct store_turn turn;
};

struct step {
    struct store_receipt_signer *signer;
    uint64_t now_s;
    struct store_view *view;
    struct store_series series;
    struct store_teams own;
    struct store_teams teams;
    struct team *states; /* For each of the teams. */
    struct store_ranking ranking;
    uint64_t last_s; /* When the last receipt was stored. */
    uint64_t lsn;
    bool is_at_end;
    struct assay_buffer due[ASSAY_RECEIPT_SORT_COUNT]; /* Of ids. */
};

static bool is_desk_node(const struct step *step)
{
    const struct store_teams *own = &step->own;
    struct assay_validity *validity = NULL;
    bool has = false;
    enum assay_err err = store_view_validity(step->view, &validity);

    for (size_t i = 0; err == ASSAY_OK && !has && i < own->count; i++) {
        err = assay_desk_has_node(store_view_logs(step->view), validity,
                                  &own->ids[i], &step->series.node, &has);
    }
    return has;
}

/* Nobody takes the word of a node that no desk has named, or of a desk's own.
 */
static void keep_others(struct step *step)
{
    const size_t count = is_desk_node(step) ? step->teams.count : 0;

    step->teams.count = 0;
    for (size_t i = 0; i < count; i++) {
        if (!store_teams_have(&step->own, &step->teams.ids[i])) {
            step->teams.ids[step->teams.count++] = step->teams.ids[i];
        }
    }
}

static enum assay_err choose_teams(struct step *step)
{
    struct store_ledger *ledger = step->signer->ledger;
    enum assay_err err = store_own_teams(ledger, step->view, &step->own);

    if (err == ASSAY_OK) {
        err = store_followed_teams(ledger, step->view, &(struct store_teams){0},
                                   0, &step->teams);
    }
    if (err == ASSAY_OK && !step->series.is_stamped) {
        keep_others(step);
    }
    if (err != ASSAY_OK || step->teams.count == 0) {
        return err;
    }
    step->states = calloc(step->teams.count, sizeof(*step->states));
    return step->states == NULL ? ASSAY_E_NOMEM : ASSAY_OK;
}

/* Stamps stay on this node, so they cost the allies nothing. */
static enum assay_err load_ranking(struct step *step)
{
    return step->series.is_stamped
               ? ASSAY_OK
               : store_ranking_load(step->view, &step->own, &step->series.node,
                                    &step->ranking);
}

/* A team that is new here, or has another tier now, may have older records. */
static enum assay_err rewind_if_changed(struct step *step)
{
    struct store_receipt_signer *signer = step->signer;
    struct assay_hasher hasher;
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher,
                     (struct assay_bytes){step->teams.ids->hash,
                                          step->teams.count * ASSAY_ID_SIZE});
    store_ranking_hash(&step->ranking, &hasher);
    assay_hasher_end(&hasher, hash);
    if (memcmp(hash, signer->teams, sizeof(hash)) != 0 ||
        signer->standby.has_failed) {
        memcpy(signer->teams, hash, sizeof(hash));
        signer->lsn = 0;
        assay_buffer_clear(&signer->standby);
    }
    return ASSAY_OK;
}

static enum assay_err time_of_row(struct store_view *view, uint64_t row,
                                  uint64_t *time_s_out)
{
    struct assay_testimony testimony;
    const enum assay_err err = store_receipts_get(view, row, &testimony);

    if (err == ASSAY_OK) {
        *time_s_out = testimony.received_s;
    }
    return assay_allow_not_found(err);
}

/* A team's first receipt names its found record. */
static enum assay_err find_times(struct step *step)
{
    uint64_t row = 0;
    enum assay_err err =
        store_series_row(step->view, &step->series, step->series.last, &row);

    err = assay_allow_not_found(
        err == ASSAY_OK ? time_of_row(step->view, row, &step->last_s) : err);
    for (size_t i = 0; err == ASSAY_OK && i < step->teams.count; i++) {
        err = store_series_naming(step->view, &step->series,
                                  &step->teams.ids[i], &row);
        err = assay_allow_not_found(
            err == ASSAY_OK
                ? time_of_row(step->view, row, &step->states[i].since_s)
                : err);
    }
    return err;
}

/* NULL for a team that gets no receipts. */
static struct team *find_team(const struct step *step,
                              const struct assay_id *id)
{
    const struct assay_id *team = bsearch(
        id, step->teams.ids, step->teams.count, sizeof(*id), assay_id_compare);

    return team == NULL ? NULL : &step->states[team - step->teams.ids];
}

static enum assay_err take_tie(void *step, const struct store_tie *tie)
{
    struct team *team = find_team(step, &tie->team);

    if (team != NULL && team->since_s != 0 && team->since_s < tie->since_s) {
        team->since_s = tie->since_s;
    }
    return ASSAY_OK;
}

/* A partnership that begins, or begins again, brings older work. */
static enum assay_err heed_ties(struct step *step)
{
    return store_ties_walk_all(step->view, &step->own, take_tie, step);
}

/* A record's team, with its turn; NULL if it gets no receipts. */
static const struct team *team_of(const struct step *step,
                                  const struct assay_record *record)
{
    struct store_log log;

    if (store_log_find(step->view, assay_record_log(record), &log) !=
        ASSAY_OK) {
        return NULL;
    }
    struct team *team = find_team(step, &log.team);

    if (team != NULL && !team->has_turn) {
        team->turn = store_ranking_turn(&step->ranking, step->view, &log.team);
        team->has_turn = true;
    }
    return team;
}

static bool stands_in_for(const struct team *team)
{
    return team != NULL && team->turn.tier > 0;
}

static bool is_stale(const struct step *step, const struct store_row *row)
{
    return row->received_s + STALE_S < step->now_s;
}

static bool came_late(const struct store_row *row)
{
    return assay_time_is_far_before(row->record.payload.time_s,
                                    row->received_s);
}

/* A node with one partner can't tell whether it is cut off, or whether that
 * partner stays away to backdate its work. */
static bool was_out_of_step(const struct step *step,
                            const struct store_row *row)
{
    const struct store_outages *outages = &step->signer->outages;

    return came_late(row) &&
           (store_outages_was_stopped(outages, row) ||
            (step->teams.count > 1 && store_outages_was_cut_off(outages, row)));
}

/* Whether a record came with the work that its team had done before. A stand-in
 * has no first receipt for the team to go by. */
static bool is_older_work(const struct step *step, const struct store_row *row,
                          const struct team *team)
{
    const uint64_t given_s = step->signer->interval_s;
    const uint64_t backlog_s =
        given_s > BACKLOG_MIN_S ? given_s : BACKLOG_MIN_S;

    if (stands_in_for(team)) {
        return came_late(row) &&
               !assay_time_is_far_before(team->turn.since_s, row->received_s);
    }
    return team->since_s == 0 || row->received_s <= team->since_s + backlog_s;
}

static enum assay_receipt_sort sort_of(const struct step *step,
                                       const struct store_row *row,
                                       const struct team *team, bool was_stale)
{
    const struct assay_record *record = &row->record;

    if (is_older_work(step, row, team) || was_out_of_step(step, row)) {
        return ASSAY_RECEIPT_BACKLOG;
    }
    if (record->payload.kind == ASSAY_KIND_VERDICT &&
        assay_holding_is_marked(record) && !came_late(row)) {
        return ASSAY_RECEIPT_RELEASED;
    }
    /* RECORDS 14.1: "A node's own delay in signing MUST NOT make its receipt
     * warn." */
    return assay_time_is_far_before(record->payload.time_s, step->now_s) &&
                   (!came_late(row) || was_stale)
               ? ASSAY_RECEIPT_BACKLOG
               : ASSAY_RECEIPT_NEW;
}

static void take_turn(struct step *step, const struct store_row *row,
                      const struct team *team, bool was_stale)
{
    struct store_receipt_signer *signer = step->signer;

    if (!stands_in_for(team)) {
        SYSTEM_ARRAY_ADD(&step->due[sort_of(step, row, team, was_stale)],
                         row->record.id);
    } else if (assay_kind_is_witnessed(row->record.payload.kind)) {
        const struct store_standby_entry entry = {
            .lsn = row->lsn,
            .due_s = step->now_s +
                     store_ranking_wait_s(team->turn.tier, signer->interval_s)};

        SYSTEM_ARRAY_ADD(&signer->standby, entry);
    }
}

/* RECORDS 14.1: "A node MUST NOT name a verdict in a receipt while the verdict
 * waits as a draft." A desk could otherwise have both answers dated, and
 * publish the right one later. */
static enum assay_err offer(struct step *step, const struct store_row *row,
                            bool was_stale)
{
    const struct assay_record *record = &row->record;
    struct assay_validity *validity = NULL;
    uint64_t earlier = 0;
    bool waits = false;
    enum assay_err err =
        store_series_naming(step->view, &step->series, &record->id, &earlier);
    const struct team *team =
        err == ASSAY_E_NOT_FOUND ? team_of(step, record) : NULL;

    if (team == NULL || (stands_in_for(team) && was_stale)) {
        return assay_allow_not_found(err);
    }
    err = store_view_validity(step->view, &validity);
    if (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_VERDICT) {
        err = assay_holding_waits(store_view_logs(step->view), validity, record,
                                  &waits);
    }
    if (err == ASSAY_OK && !waits) {
        take_turn(step, row, team, was_stale);
    }
    return err;
}

/* The verdicts that waited when an earlier step met them, or that a stand-in
 * may have skipped as stale in this one. */
static enum assay_err offer_released(struct step *step,
                                     const struct store_row *cause)
{
    const struct assay_payload *publish = &cause->record.payload;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < publish->about_count; i++) {
        err = store_view_by_id(step->view, &publish->about[i].id, &row);
        if (err == ASSAY_OK && row.record.payload.kind == ASSAY_KIND_VERDICT &&
            (row.lsn <= step->signer->lsn ||
             stands_in_for(team_of(step, &row.record)))) {
            err = offer(step, &row, is_stale(step, cause));
        }
        err = assay_allow_not_found(err);
    }
    return err;
}

static size_t due_count(const struct step *step)
{
    size_t len = 0;

    for (size_t sort = 0; sort < ASSAY_RECEIPT_SORT_COUNT; sort++) {
        len += step->due[sort].len;
    }
    return len / ASSAY_ID_SIZE;
}

/* The first sort of which ids are due, or else the last. */
static enum assay_receipt_sort first_sort(const struct step *step)
{
    size_t sort = 0;

    while (sort + 1 < ASSAY_RECEIPT_SORT_COUNT && step->due[sort].len == 0) {
        sort++;
    }
    return (enum assay_receipt_sort)sort;
}

static enum assay_err gather_records(struct step *step)
{
    struct store_row row = {.lsn = step->signer->lsn};
    enum assay_err err = ASSAY_OK;

    step->lsn = row.lsn;
    for (size_t i = 0;
         err == ASSAY_OK && i < STEP_ROWS_MAX && due_count(step) < STEP_IDS_MAX;
         i++) {
        err = store_view_next(step->view, step->lsn, &row);
        if (err != ASSAY_OK) {
            break;
        }
        const uint64_t kind = row.record.payload.kind;

        step->lsn = row.lsn;
        if (assay_kind_is_witnessed(kind) || kind == ASSAY_KIND_FOUND) {
            err = offer(step, &row, is_stale(step, &row));
        } else if (kind == ASSAY_KIND_PUBLISH) {
            err = offer_released(step, &row);
        }
    }
    step->is_at_end = err == ASSAY_E_NOT_FOUND;
    return assay_allow_not_found(err);
}

static void stand_in(void *context, const struct store_row *row)
{
    struct step *step = context;
    const struct team *team = team_of(step, &row->record);

    if (team != NULL) {
        SYSTEM_ARRAY_ADD(&step->due[sort_of(step, row, team, false)],
                         row->record.id);
    }
}

static enum assay_err gather_standby(struct step *step)
{
    struct store_standby_look look = {.view = step->view,
                                      .series = &step->series,
                                      .teams = &step->teams,
                                      .now_s = step->now_s,
                                      .name = stand_in,
                                      .context = step};
    const enum assay_err err =
        store_standby_look(&step->signer->standby, &look);

    step->is_at_end &= !look.has_more;
    return err;
}

/* No proof needs a head, and in a large alliance each edit would cost every
 * member several receipts. */
static bool gets_heads(const struct team *team)
{
    return team != NULL && !team->turn.is_ranked;
}

/* Verdicts and captures are named by the rules above, also as heads. */
static enum assay_err offer_heads(struct step *step,
                                  const struct store_log *log)
{
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < log->head_count; i++) {
        const uint64_t lsn = log->heads[i].lsn;

        if (lsn <= step->signer->lsn || lsn > step->lsn) {
            continue;
        }
        err = store_view_by_lsn(step->view, lsn, &row);
        if (err == ASSAY_OK && row.received_s > step->last_s &&
            !assay_kind_is_witnessed(row.record.payload.kind) &&
            row.record.payload.kind != ASSAY_KIND_FOUND &&
            gets_heads(team_of(step, &row.record))) {
            /* The sort says nothing about a head, so it joins any receipt. */
            SYSTEM_ARRAY_ADD(&step->due[first_sort(step)], row.record.id);
        }
    }
    return err;
}

static enum assay_err gather_heads(struct step *step)
{
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_log_next(step->view, &after, &log)) == ASSAY_OK) {
        if (store_teams_have(&step->teams, &log.team)) {
            err = offer_heads(step, &log);
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err gather(struct step *step)
{
    static enum assay_err (*const parts[])(struct step *step) = {
        choose_teams, load_ranking,   rewind_if_changed, find_times,
        heed_ties,    gather_records, gather_standby,    gather_heads};
    enum assay_err err =
        store_view_begin(step->signer->ledger, STORE_NOW, &step->view);

    if (err == ASSAY_OK) {
        err = store_series_find(step->view, &step->series);
    }
    for (size_t i = 0; err == ASSAY_OK && i < sizeof(parts) / sizeof(*parts) &&
                       (i == 0 || step->teams.count > 0);
         i++) {
        err = parts[i](step);
    }
    for (size_t i = 0; err == ASSAY_OK && i < ASSAY_RECEIPT_SORT_COUNT; i++) {
        err = assay_buffer_err(&step->due[i]);
    }
    store_view_end(step->view);
    return err;
}

/* Takes ids from the end of the first list that has any. They stay valid. */
static struct assay_receipt next_receipt(struct step *step, uint64_t now_s)
{
    const size_t len_max =
        (size_t)(step->series.is_stamped ? STAMPED_IDS_MAX : IDS_MAX) *
        ASSAY_ID_SIZE;
    struct assay_receipt receipt = {.is_stamped = step->series.is_stamped,
                                    .sort = first_sort(step),
                                    .number = step->series.last + 1,
                                    .time_s = now_s};
    struct assay_buffer *due = &step->due[receipt.sort];
    const size_t len = due->len < len_max ? due->len : len_max;

    due->len -= len;
    receipt.ids = (struct assay_bytes){due->data + due->len, len};
    assay_receipt_sign(&receipt, step->signer->key->pair.secret);
    return receipt;
}

static enum assay_err store_due(struct step *step, uint64_t now_s)
{
    const struct store_receipt_signer *signer = step->signer;
    struct assay_receipt receipt = next_receipt(step, now_s);
    uint8_t space[ASSAY_RECEIPT_MESSAGE_MAX];
    struct store_batch *batch = NULL;
    enum assay_err err = ASSAY_OK;

    if (receipt.is_stamped) {
        err = signer->stamp(signer->context,
                            assay_receipt_message(&receipt, space),
                            &receipt.stamp);
    }
    if (err == ASSAY_OK) {
        err = store_batch_begin(signer->ledger, now_s, &batch);
    }
    while (err == ASSAY_OK) {
        err = store_series_append(batch, &step->series, &receipt, now_s);
        if (err == ASSAY_OK && (receipt.is_stamped || due_count(step) == 0)) {
            return store_batch_commit(batch);
        }
        if (err == ASSAY_OK) {
            receipt = next_receipt(step, now_s);
        }
    }
    store_batch_abort(batch);
    return err;
}

void store_receipts_note_start(struct store_receipt_signer *signer,
                               uint64_t now_s)
{
    store_outages_note_start(&signer->outages, signer->ledger,
                             signer->stamp != NULL, now_s);
}

void store_receipts_note_peers(struct store_receipt_signer *signer,
                               bool has_peer, uint64_t now_s)
{
    store_outages_note_peers(&signer->outages, signer->ledger, has_peer, now_s);
}

enum assay_err store_receipts_sign(struct store_receipt_signer *signer,
                                   uint64_t now_s, bool *has_more_out)
{
    struct step step = {.signer = signer,
                        .now_s = now_s,
                        .series = {.node = signer->key->pair.key,
                                   .is_stamped = signer->stamp != NULL},
                        .lsn = signer->lsn,
                        .is_at_end = true};
    enum assay_err err = gather(&step);

    if (err == ASSAY_OK && due_count(&step) > 0) {
        err = store_due(&step, now_s);
    }
    if (err == ASSAY_OK && due_count(&step) == 0) {
        signer->lsn = step.lsn;
    }
    *has_more_out =
        err == ASSAY_OK && (!step.is_at_end || due_count(&step) > 0);
    for (size_t sort = 0; sort < ASSAY_RECEIPT_SORT_COUNT; sort++) {
        assay_buffer_clear(&step.due[sort]);
    }
    store_teams_clear(&step.teams);
    store_teams_clear(&step.own);
    store_ranking_clear(&step.ranking);
    free(step.states);
    return err;
}

void store_receipt_signer_clear(struct store_receipt_signer *signer)
{
    assay_buffer_clear(&signer->standby);
    signer->lsn = 0;
}
