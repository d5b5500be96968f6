/* SPDX-License-Identifier: Apache-2.0 */
#include "ask_former.h"

#include "protocol/key.h"
#include "protocol/record/envelope.h"
#include "room_reader.h"
#include "store/memo.h"
#include "store/public/in_use.h"
#include "store/teams/awaited.h"
#include "store/teams/known_nodes.h"
#include "store/teams/restored.h"
#include "store/transfer/proofs.h"
#include "system/array.h"

#include <poll.h>
#include <stdio.h>

#define DAY_S 86400

struct memo {
    uint64_t heard_s; /* When all was last known. */
    uint64_t whole_s; /* When all claims were last asked about. */
    uint64_t copy;    /* A restored ledger lacks what was learnt since. */
    uint8_t in_use[ASSAY_HASH_SIZE]; /* The hash of their list. */
    struct partners_cursor cursor;
};

struct round {
    struct partners_asking *asking;
    struct partners_reader reader;
    struct store_former_settings settings;
    struct store_former_state state;
    bool has_state;
    bool is_current; /* The room has answered, and hears from the author. */
    struct assay_buffer in_use;
    uint64_t copy;
    struct store_use use;
    char room[STORE_FORMER_ROOM_SIZE]; /* That is asked. */
    char memo_name[sizeof("former-") + ASSAY_ID_TEXT_MAX];
    struct memo memo;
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

static void ask_about_record(struct round *round, const struct assay_id *record)
{
    struct assay_buffer file = {0};
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_RECORD, record->hash, id);
    assay_proof_free(take(round, "records", id, "changes", &file));
    assay_buffer_clear(&file);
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
            ask_about_record(round, &records[i].id);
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

    for (size_t i = 0; i < count; i++) {
        const struct assay_id *id = &records[i].id;
        const struct assay_record *given =
            proof != NULL ? assay_proof_find(proof, id) : NULL;

        if (given == NULL || given->body.data == NULL) {
            ask_about_record(round, id);
        }
    }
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
    const struct store_in_use *records = system_array_items(&round->in_use);
    const size_t count = round->in_use.len / sizeof(*records);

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

/* Another team's room may itself no longer hear from the author. */
static bool room_hears_author(struct round *round)
{
    struct assay_buffer file = {0};
    char id[ASSAY_ID_TEXT_MAX];

    if (round->state.room[0] != '\0') {
        return true;
    }
    assay_id_format(ASSAY_ID_RECORD, round->state.team.hash, id);
    struct assay_proof *proof =
        partners_reader_proof(&round->reader, "records", id, "changes", &file);
    const bool hears = proof != NULL;

    assay_proof_free(proof);
    assay_buffer_clear(&file);
    return hears;
}

static void ask(struct round *round)
{
    const uint64_t now_s = round->asking->now_s;
    struct memo memo = round->memo;
    struct assay_buffer changed = {0};

    assay_hash(assay_buffer_bytes(&round->in_use), memo.in_use);
    const bool knows_changes =
        partners_reader_changes(&round->reader, &memo.cursor, &changed) &&
        now_s - memo.whole_s < DAY_S && memo.copy == round->copy &&
        memcmp(memo.in_use, round->memo.in_use, sizeof(memo.in_use)) == 0;

    (void)system_array_unique(&changed, ASSAY_ID_SIZE,
                              assay_envelope_compare_ids);
    ask_about_changed(round, knows_changes ? &changed : NULL);
    assay_buffer_clear(&changed);
    round->is_current = room_hears_author(round) && !round->reader.has_failed;
    memo.copy = round->copy;
    memo.heard_s = round->is_current ? now_s : memo.heard_s;
    memo.whole_s = knows_changes ? memo.whole_s : now_s;
    if (round->reader.has_failed) {
        memo = (struct memo){.heard_s = round->memo.heard_s};
    }
    if (round->err == ASSAY_OK) {
        store_memo_save(
            round->asking->ledger, round->memo_name,
            (struct assay_bytes){(const uint8_t *)&memo, sizeof(memo)});
    }
}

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

/* The address of a team that had no tie is seldom held. Then the partner or
 * former partner that brought its records is asked, which passes on what it
 * knows. */
static void choose_room(struct round *round, struct store_view *view,
                        const struct store_former *former)
{
    const struct assay_buffer *all = round->asking->formers;
    const struct store_former *list = system_array_items(all);
    struct store_former_state state = {.team = round->use.via};
    struct store_former via = {
        .team = state.team,
        .allows_private = store_known_nodes_is_private(view, &state.team)};

    store_former_room(view, former, round->state.room);
    memcpy(round->room, round->state.room, sizeof(round->room));
    round->settings.allows_private |= former->allows_private;
    if (round->room[0] != '\0' || !former->is_indirect ||
        (store_former_state_get(view, &state) == ASSAY_OK &&
         state.is_unasked)) {
        return;
    }
    for (size_t i = 0; i < all->len / sizeof(*list); i++) {
        via = assay_id_equal(&list[i].team, &via.team) ? list[i] : via;
    }
    store_former_room(view, &via, round->room);
    round->settings.allows_private |= via.allows_private;
}

static enum assay_err begin(struct round *round,
                            const struct store_former *former)
{
    struct store_view *view = NULL;
    enum assay_err err =
        store_view_begin(round->asking->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_former_state_get(view, &round->state);
        round->has_state = err == ASSAY_OK;
        err = assay_allow_not_found(err);
    }
    if (err == ASSAY_OK) {
        round->copy = store_restored_shift(view).by;
        round->settings = store_former_settings(view);
        err = store_in_use_list(view, former, round->asking->formers,
                                &round->in_use, &round->use);
        choose_room(round, view, former);
    }
    store_view_end(view);
    load_memo(round);
    round->state.is_tied = former->is_tied;
    round->state.is_shown = round->in_use.len > 0;
    round->reader = (struct partners_reader){
        .job = {.now_s = round->asking->now_s,
                .allows_private = round->settings.allows_private,
                .watch = round->asking->watch},
        .room = round->room};
    return err;
}

static bool is_stopping(const struct store_watch *watch)
{
    struct pollfd stop = {.fd = store_watch_stop_fd(watch), .events = POLLIN};

    return poll(&stop, 1, 0) != 0;
}

enum assay_err partners_former_ask(struct partners_asking *asking,
                                   const struct store_former *former)
{
    struct round round = {.asking = asking, .state.team = former->team};
    struct store_former_state *state = &round.state;

    asking->change_count = 0;
    round.err = begin(&round, former);
    const bool asks = round.err == ASSAY_OK && state->is_shown &&
                      !state->is_unasked && !round.settings.is_off;

    if (asks) {
        ask(&round);
    }
    asking->has_asked = asks;
    asking->has_failed = asks && round.reader.has_failed;
    assay_buffer_clear(&round.in_use);
    if (round.err != ASSAY_OK || is_stopping(asking->watch)) {
        return round.err != ASSAY_OK ? round.err : ASSAY_E_STOPPED;
    }
    if (!state->is_shown && !round.has_state) {
        return ASSAY_OK;
    }
    if (!state->is_shown || round.is_current) {
        state->cut_off_s = 0;
    } else if (state->cut_off_s == 0) {
        state->cut_off_s = round.memo.heard_s > round.use.last_s
                               ? round.memo.heard_s
                               : round.use.last_s;
    }
    return store_former_state_put(asking->ledger, asking->now_s, state);
}
