/* SPDX-License-Identifier: Apache-2.0 */
#include "moves.h"

#include "../log.h"
#include "../refs.h"
#include "../view_rules.h"
#include "protocol/kinds/roster.h"
#include "protocol/rules/decisions.h"
#include "protocol/rules/holding.h"

#include <string.h>

/* A move and its removals are signed within this time. */
#define PLAN_S 10

static bool is_of(struct store_view *view, const struct assay_id *team,
                  const struct assay_record *record)
{
    struct store_log log;

    return assay_record_is_on(record, team) &&
           store_log_find(view, assay_record_log(record), &log) == ASSAY_OK &&
           assay_id_equal(&log.team, team);
}

/* Be it now or before the key was revoked. */
static bool is_by_editor(struct store_view *view,
                         const struct assay_record *record)
{
    const struct assay_authority *by = NULL;

    return store_view_authority(view, assay_record_log(record), &by) ==
               ASSAY_OK &&
           by != NULL && by->role == ASSAY_ROLE_EDITOR;
}

static bool is_in_force(struct store_view *view, const struct assay_id *team,
                        const struct assay_record *record)
{
    const struct assay_authority *by = NULL;
    struct assay_validity *validity = NULL;

    return is_of(view, team, record) &&
           store_view_validity(view, &validity) == ASSAY_OK &&
           assay_decision_author(store_view_logs(view), validity, record,
                                 &by) == ASSAY_OK;
}

static bool is_superseded(struct store_view *view, const struct assay_id *team,
                          const struct assay_record *move)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(view, &move->id, ASSAY_KIND_MOVE, &lsn, &row) ==
           ASSAY_OK) {
        if (assay_record_names(&row.record, ASSAY_REL_SUPERSEDES, &move->id) &&
            is_in_force(view, team, &row.record)) {
            return true;
        }
    }
    return false;
}

enum assay_err store_moves_read(struct store_view *view,
                                const struct assay_id *team,
                                const struct assay_record *record,
                                struct store_signed_move *move_out)
{
    const struct assay_id *to = assay_record_about(record, ASSAY_REL_MOVES_TO);
    struct store_signed_move move = {.id = record->id};
    struct store_row desk;

    if (to == NULL || !is_of(view, team, record)) {
        return ASSAY_E_NOT_FOUND;
    }
    const enum assay_err err = store_view_by_id(view, to, &desk);

    if (err != ASSAY_OK) {
        return err;
    }
    if (!is_of(view, team, &desk.record) ||
        !assay_desk_node_of(&desk.record, &move.node)) {
        return ASSAY_E_NOT_FOUND;
    }
    move.address = assay_desk_address(&desk.record);
    if (!assay_address_is_right(move.address)) {
        return ASSAY_E_NOT_FOUND;
    }
    *move_out = move;
    return ASSAY_OK;
}

bool store_moves_is_latest(struct store_view *view, const struct assay_id *team,
                           const struct assay_record *record)
{
    return is_in_force(view, team, record) &&
           !is_superseded(view, team, record);
}

/* RECORDS 15.3: "Of a team's moves that are in force and not superseded by
 * another of its moves in force, the one with the largest id MUST be taken as
 * current." */
enum assay_err store_moves_current(struct store_view *view,
                                   const struct assay_id *team,
                                   struct store_signed_move *move_out)
{
    struct store_row best = {.lsn = 0};
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = store_refs_next(view, team, ASSAY_KIND_MOVE, &lsn, &row)) ==
           ASSAY_OK) {
        if (memcmp(&row.record.id, &best.record.id, ASSAY_ID_SIZE) > 0 &&
            store_moves_is_latest(view, team, &row.record)) {
            best = row;
        }
    }
    if (err != ASSAY_E_NOT_FOUND || best.lsn == 0) {
        return err;
    }
    return store_moves_read(view, team, &best.record, move_out);
}

/* The old server's removal follows the move in its editor's log. A server that
 * was removed for another reason must stay out. */
static bool was_left(struct store_view *view, const struct assay_id *team,
                     const struct assay_id *desk)
{
    struct store_row removal;
    struct store_row before;
    uint64_t lsn = 0;

    while (store_refs_next(view, desk, ASSAY_KIND_RETRACT, &lsn, &removal) ==
           ASSAY_OK) {
        before = removal;
        while (before.record.payload.kind == ASSAY_KIND_RETRACT &&
               before.record.payload.prev_count == 1) {
            const struct assay_id previous = before.record.payload.prev[0];

            if (store_view_by_id(view, &previous, &before) != ASSAY_OK) {
                return false;
            }
        }
        if (before.record.payload.kind == ASSAY_KIND_MOVE &&
            removal.record.payload.time_s <=
                before.record.payload.time_s + PLAN_S &&
            is_in_force(view, team, &before.record)) {
            return true;
        }
    }
    return false;
}

enum assay_err store_moves_next_left(struct store_view *view,
                                     const struct assay_id *team, uint64_t *lsn,
                                     struct store_signed_move *server_out)
{
    struct store_row desk;
    enum assay_err err;

    while ((err = store_refs_next(view, team, ASSAY_KIND_DESK, lsn, &desk)) ==
           ASSAY_OK) {
        server_out->id = desk.record.id;
        server_out->address = assay_desk_address(&desk.record);
        if (server_out->address.len > 0 &&
            assay_address_is_right(server_out->address) &&
            is_of(view, team, &desk.record) &&
            assay_desk_node_of(&desk.record, &server_out->node) &&
            was_left(view, team, &desk.record.id)) {
            break;
        }
    }
    return err;
}

bool store_moves_lead_on(struct store_view *view,
                         const struct store_hosting *hosting)
{
    const struct assay_id *team = &hosting->team;
    struct store_signed_move move;
    struct store_row row;
    uint64_t lsn = 0;
    bool was_signed = false;

    if (hosting->state != STORE_HOSTING_MOVED) {
        return false;
    }
    while (store_refs_next(view, team, ASSAY_KIND_MOVE, &lsn, &row) ==
           ASSAY_OK) {
        if (store_moves_read(view, team, &row.record, &move) != ASSAY_OK ||
            !assay_key_equal(&move.node, &hosting->node)) {
            continue;
        }
        if (is_in_force(view, team, &row.record)) {
            return true;
        }
        was_signed |= is_by_editor(view, &row.record);
    }
    return !was_signed;
}
