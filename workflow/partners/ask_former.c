/* SPDX-License-Identifier: Apache-2.0 */
#include "ask_former.h"

#include "../capture/fetch.h"
#include "protocol/key.h"
#include "protocol/record/envelope.h"
#include "room_reader.h"
#include "store/memo.h"
#include "store/public/in_use.h"
#include "store/teams/awaited.h"
#include "store/teams/restored.h"
#include "store/transfer/proofs.h"
#include "store/url/split.h"
#include "system/array.h"

#include <poll.h>
#include <stdio.h>

#define DAY_S 86400
#define SLOW_MS 1000

struct memo {
    uint64_t heard_s; /* When all was last known. */
    uint64_t whole_s; /* When all claims were last asked about. */
    uint64_t copy;    /* A restored ledger lacks what was learnt since. */
    uint8_t in_use[ASSAY_HASH_SIZE]; /* The hash of their list. */
    struct partners_cursor cursor;
    bool has_unknown; /* The room could say nothing about one of the checks. */
};

struct round {
    struct partners_asking *asking;
    const struct store_former *former;
    struct partners_reader reader;
    struct store_former_settings settings;
    struct store_former_state state;
    bool has_state;
    struct store_use use;
    struct partners_paths paths;
    uint64_t copy;
    char memo_name[sizeof("former-") + ASSAY_ID_TEXT_MAX];
    struct memo memo;
    bool has_unknown;
    enum assay_err err;
};

/* proof may be NULL. */
static void take_in(struct round *round, const struct assay_proof *proof)
{
    if (proof != NULL && round->err == ASSAY_OK) {
        round->err = store_proofs_take(round->asking->ledger, proof,
                                       round->asking->now_s,
                                       &round->asking->change_count);
    }
}

/* Returns a proof that it has taken in, or NULL. */
static struct assay_proof *take(struct round *round, const char *list,
                                const char *id, const char *what,
                                struct assay_buffer *file)
{
    struct assay_proof *proof =
        partners_reader_proof(&round->reader, list, id, what, file);

    take_in(round, proof);
    return proof;
}

static struct assay_proof *ask_about_claim(struct round *round,
                                           const struct assay_id *claim,
                                           struct assay_buffer *file)
{
    static const char *const proofs[] = {"proof", "takedown", "revocation"};
    struct assay_proof *proof = NULL;
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_CLAIM, claim->hash, id);
    /* One claim that always fails must not use up the reader's patience. */
    for (size_t i = 0;
         proof == NULL && (i == 0 || round->reader.failures_in_row == 0) &&
         i < sizeof(proofs) / sizeof(proofs[0]);
         i++) {
        proof = take(round, "claims", id, proofs[i], file);
    }
    return proof;
}

/* Returns whether the room knows the record. */
static bool ask_about_record(struct round *round, const struct assay_id *record)
{
    struct assay_buffer file = {0};
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_RECORD, record->hash, id);
    struct assay_proof *proof = take(round, "records", id, "changes", &file);
    const bool is_known = proof != NULL;

    assay_proof_free(proof);
    assay_buffer_clear(&file);
    return is_known;
}

static bool is_noted(const struct round *round, const struct assay_id *id)
{
    struct store_awaited takedown = {.on = *id, .is_takedown = true};
    struct store_view *view = NULL;
    const bool is_found =
        store_view_begin(round->asking->ledger, STORE_NOW, &view) == ASSAY_OK &&
        (store_awaited_find(view, &takedown) == ASSAY_OK ||
         store_awaited_reaches(view, id, ASSAY_PROVED_REPLACED) == ASSAY_OK);

    store_view_end(view);
    return is_found;
}

/* A claim's proof may lack what has undone a change, or what peers need to see
 * that. So these are asked about first. */
static void ask_about_noted(struct round *round,
                            const struct store_in_use *records, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (is_noted(round, &records[i].id)) {
            (void)ask_about_record(round, &records[i].id);
        }
    }
}

/* The records have one claim, or none. Its proof leaves out what the room no
 * longer shows. */
static void ask_about_check(struct round *round,
                            const struct store_in_use *records, size_t count)
{
    const bool has_claim =
        !assay_id_equal(&records->claim, &(struct assay_id){{0}});
    struct assay_buffer file = {0};
    struct assay_proof *proof =
        has_claim ? ask_about_claim(round, &records->claim, &file) : NULL;
    const size_t change_count = round->asking->change_count;
    bool is_known = !has_claim || proof != NULL;

    for (size_t i = 0; i < count; i++) {
        const struct assay_id *id = &records[i].id;
        const struct assay_record *given =
            proof != NULL ? assay_proof_find(proof, id) : NULL;

        if (given == NULL || given->body.data == NULL) {
            is_known |= ask_about_record(round, id);
        }
    }
    round->has_unknown |= !is_known;
    /* Its bodies may show that less has changed than it seems without them. */
    if (round->asking->change_count > change_count) {
        take_in(round, proof);
    }
    assay_proof_free(proof);
    assay_buffer_clear(&file);
}

static bool has_id(const struct assay_buffer *sorted, const struct assay_id *id)
{
    return sorted->len > 0 &&
           bsearch(id, sorted->data, sorted->len / sizeof(*id), sizeof(*id),
                   assay_envelope_compare_ids) != NULL;
}

/* With NULL, it asks about all records. */
static void ask_about_changed(struct round *round,
                              const struct assay_buffer *changed)
{
    const struct store_in_use *records =
        system_array_items(&round->use.records);
    const size_t count = round->use.records.len / sizeof(*records);

    for (size_t at = 0, end = 0; at < count && round->err == ASSAY_OK;
         at = end) {
        const bool has_claim =
            !assay_id_equal(&records[at].claim, &(struct assay_id){{0}});
        bool is_due = changed == NULL || has_id(changed, &records[at].claim);

        do {
            is_due = is_due || has_id(changed, &records[end].id);
        } while (++end < count && has_claim &&
                 assay_id_equal(&records[end].claim, &records[at].claim));
        if (is_due) {
            ask_about_noted(round, &records[at], end - at);
            ask_about_check(round, &records[at], end - at);
        }
    }
}

static void ask(struct round *round)
{
    const uint64_t now_s = round->asking->now_s;
    struct memo memo = round->memo;
    struct assay_buffer changed = {0};

    assay_hash(assay_buffer_bytes(&round->use.records), memo.in_use);
    const bool knows_changes =
        partners_reader_changes(&round->reader, &memo.cursor, &changed) &&
        now_s - memo.whole_s < DAY_S && memo.copy == round->copy &&
        memcmp(memo.in_use, round->memo.in_use, sizeof(memo.in_use)) == 0;

    (void)system_array_unique(&changed, ASSAY_ID_SIZE,
                              assay_envelope_compare_ids);
    if (!round->reader.has_failed) {
        ask_about_changed(round, knows_changes ? &changed : NULL);
    }
    assay_buffer_clear(&changed);
    memo.copy = round->copy;
    memo.has_unknown =
        round->has_unknown || (knows_changes && memo.has_unknown);
    memo.whole_s = knows_changes ? memo.whole_s : now_s;
    round->memo = round->reader.has_failed
                      ? (struct memo){.heard_s = memo.heard_s}
                      : memo;
}

/* --- Choosing the room */

/* A server that fails for one team is not waited for again. */
static bool hears(struct round *round, const struct partners_path *path)
{
    struct assay_buffer *dead = &round->asking->dead;
    const struct assay_id *servers = system_array_items(dead);
    const struct store_url url = store_url_split(assay_bytes_of(path->room));
    struct assay_id server;

    assay_hash(url.host, server.hash);
    round->reader = (struct partners_reader){
        .job = {.now_s = round->asking->now_s,
                .allows_private =
                    round->settings.allows_private || path->allows_private,
                .watch = round->asking->watch},
        .has_failed =
            system_array_has_id(servers, dead->len / sizeof(server), &server)};
    memcpy(round->reader.room, path->room, sizeof(path->room));
    const uint64_t began_ms = capture_fetch_now_ms();
    const bool is_yes =
        !round->reader.has_failed &&
        partners_reader_hears(&round->reader, &round->state.team);

    if (round->reader.has_failed &&
        capture_fetch_now_ms() > began_ms + SLOW_MS) {
        SYSTEM_ARRAY_ADD(dead, server);
    }
    return is_yes;
}

/* Each room has a list of changes of its own. The first room to answer knew
 * the team before this ledger did, but a later one may be asking here. */
static void remember(struct round *round, const struct partners_path *path,
                     const char *room)
{
    struct store_former_state *state = &round->state;
    const bool is_other = strcmp(state->room, path->room) != 0;

    state->is_detour =
        path->is_second_hand &&
        (state->is_detour || state->has_counted || round->former->was_tied ||
         (is_other && state->room[0] != '\0'));
    if (is_other) {
        round->memo = (struct memo){.heard_s = round->memo.heard_s};
    }
    (void)snprintf(state->room, sizeof(state->room), "%s", room);
    state->is_second_hand = path->is_second_hand;
    state->allows_private = path->allows_private;
}

/* Another desk's room may still hear from a team whose checks it no longer
 * shows. It can't speak for those to a ledger that counts the team, unless its
 * node passes the proofs on (PROTOCOL 5.7). */
static bool knows_all(const struct round *round)
{
    return !round->reader.has_failed &&
           !(round->memo.has_unknown && round->state.is_second_hand &&
             round->former->is_chosen &&
             !partners_syncs_with(round->asking->found, round->state.room));
}

/* Returns whether all is known now. Another desk's room that no longer hears
 * from the team may still have learnt more than this ledger. */
static bool ask_best_room(struct round *round)
{
    const struct assay_buffer *rooms = &round->paths.rooms;
    const struct partners_path *list = system_array_items(rooms);
    const struct partners_path *spare = nullptr;

    for (size_t i = 0; list != nullptr && i < rooms->len / sizeof(*list); i++) {
        if (hears(round, &list[i])) {
            remember(round, &list[i], round->reader.room);
            round->paths.has_had_any = true;
            ask(round);
            return knows_all(round);
        }
        if (spare == nullptr && list[i].is_second_hand && !list[i].is_guess &&
            !round->reader.has_failed) {
            spare = &list[i];
        }
    }
    if (spare != nullptr) {
        (void)hears(round, spare);
        remember(round, spare, spare->room);
        ask(round);
    }
    return false;
}

/* --- A round */

static void load_memo(struct round *round)
{
    struct assay_buffer stored = {0};
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, round->state.team.hash, id);
    (void)snprintf(round->memo_name, sizeof(round->memo_name), "former-%s", id);
    if (store_memo_load(round->asking->ledger, round->memo_name, &stored) &&
        stored.len == sizeof(round->memo)) {
        memcpy(&round->memo, stored.data, stored.len);
        round->memo.cursor.takedowns[PARTNERS_CURSOR_SIZE - 1] = '\0';
    }
    assay_buffer_clear(&stored);
}

/* Returns whether a peer supplies the team's log, and then reads none of its
 * records, which may be many. */
static bool begin(struct round *round, struct store_view *view)
{
    const struct store_former *former = round->former;
    struct store_former_state *state = &round->state;
    const enum assay_err err = store_former_state_get(view, state);
    struct partners_path kept;

    round->has_state = err == ASSAY_OK;
    round->err = assay_allow_not_found(err);
    round->copy = store_restored_shift(view).by;
    round->settings = store_former_settings(view);
    state->is_tied = former->is_tied;
    state->is_shown = false;
    if (partners_is_supplied(round->asking->found, former, state, &kept)) {
        state->was_read = kept.room[0] != '\0';
        state->has_counted |= state->was_read;
        if (state->was_read) {
            remember(round, &kept, kept.room);
        }
        return true;
    }
    if (state->room[0] == '\0' && former->was_tied) {
        store_former_room(view, former, state->room);
        state->allows_private = former->allows_private;
    }
    if (round->err == ASSAY_OK) {
        round->err = store_use_find(view, &former->team,
                                    former->is_chosen || former->was_tied ||
                                        state->has_counted,
                                    &round->use);
    }
    state->is_shown = round->use.records.len > 0;
    if (round->err == ASSAY_OK) {
        round->paths.has_had_any = round->memo.heard_s != 0;
        round->err = partners_paths_find(view, &round->paths);
    }
    return false;
}

/* Returns whether the team's corrections arrive. A laptop that can't reach its
 * server learns nothing new, and after a parting the server needs a moment. */
static bool look_after(struct round *round)
{
    struct partners_asking *asking = round->asking;

    if (asking->found->server.room[0] != '\0') {
        return round->paths.has_had_any &&
               (!round->has_state || hears(round, &asking->found->server) ||
                (round->reader.has_failed && round->state.cut_off_s == 0));
    }
    asking->is_off = round->state.is_unasked || round->settings.is_off;
    const bool is_current = !asking->is_off && ask_best_room(round);

    asking->has_asked = !asking->is_off && round->paths.has_had_any;
    return is_current || round->paths.is_believed;
}

/* A write makes pages out of date, so the ledger gets a note only of a team
 * that is asked, or that has come from a room. */
static enum assay_err note(struct round *round, bool is_current)
{
    struct partners_asking *asking = round->asking;
    struct store_former_state *state = &round->state;
    struct memo *memo = &round->memo;

    state->is_shown &= round->paths.has_had_any;
    asking->is_behind = state->is_shown && !is_current;
    if (!asking->is_behind) {
        state->cut_off_s = 0;
    } else if (state->cut_off_s == 0) {
        state->cut_off_s = memo->heard_s > round->use.last_s
                               ? memo->heard_s
                               : round->use.last_s;
    }
    memo->heard_s = is_current ? asking->now_s : memo->heard_s;
    if (is_current || state->is_shown) {
        store_memo_save(
            asking->ledger, round->memo_name,
            (struct assay_bytes){(const uint8_t *)memo, sizeof(*memo)});
    }
    return state->is_shown || state->was_read || round->has_state
               ? store_former_state_put(asking->ledger, asking->now_s, state)
               : ASSAY_OK;
}

static bool is_stopping(const struct store_watch *watch)
{
    struct pollfd stop = {.fd = store_watch_stop_fd(watch), .events = POLLIN};

    return poll(&stop, 1, 0) != 0;
}

enum assay_err partners_former_ask(struct partners_asking *asking,
                                   const struct store_former *former)
{
    struct round round = {
        .asking = asking, .former = former, .state.team = former->team};
    struct store_view *view = NULL;

    round.paths = (struct partners_paths){.found = asking->found,
                                          .former = former,
                                          .state = &round.state,
                                          .users = &round.use.users};
    asking->change_count = 0;
    asking->is_off = asking->has_asked = asking->is_behind = false;
    load_memo(&round);
    round.err = store_view_begin(asking->ledger, STORE_NOW, &view);
    bool is_current = round.err == ASSAY_OK && begin(&round, view);

    store_view_end(view);
    if (round.err == ASSAY_OK && round.state.is_shown) {
        is_current = look_after(&round);
    }
    if (round.err == ASSAY_OK) {
        round.err = is_stopping(asking->watch) ? ASSAY_E_STOPPED
                                               : note(&round, is_current);
    }
    store_use_clear(&round.use);
    assay_buffer_clear(&round.paths.rooms);
    return round.err;
}
