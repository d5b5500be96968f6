/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Which teams both peers follow. Where their digests are the same, all of
 * them; otherwise each tells the other its list, and again when one of them
 * has changed. Either may be one of teams that are left out. The peer's is not
 * kept, but what it makes of ours: as both ascend, one pass does.
 */
#include "reconcile_internal.h"

#include <stdlib.h>

/* Room for the common teams begins with this many. */
#define ROOM_FIRST 64

static bool is_same(const uint8_t *left, const uint8_t *right)
{
    return memcmp(left, right, ASSAY_SYNC_HASH_SIZE) == 0;
}

static void begin_lists(struct assay_reconcile *reconcile)
{
    assay_sync_teams_clear(&reconcile->common);
    reconcile->common.key = reconcile->mine.key;
    reconcile->common_room = 0;
    reconcile->has_told = false;
    reconcile->has_heard = false;
    reconcile->follows_at = 0;
    reconcile->heard_count = 0;
    reconcile->passed = 0;
    reconcile->phase = PHASE_FOLLOWS;
}

/* Roots are taken anew, over these teams. */
static void agree_on(struct assay_reconcile *reconcile,
                     const struct assay_sync_teams *teams)
{
    memcpy(reconcile->agreed[0], reconcile->digest, ASSAY_SYNC_HASH_SIZE);
    memcpy(reconcile->agreed[1], reconcile->peer_root.follows,
           ASSAY_SYNC_HASH_SIZE);
    reconcile->teams = teams;
    reconcile->has_sent_root = false;
    reconcile->has_root = false;
    reconcile->phase = PHASE_ROOTS;
}

/* Both sides see both digests, now and before, and so decide alike. */
bool assay_reconcile_teams_agree(struct assay_reconcile *reconcile)
{
    const uint8_t *theirs = reconcile->peer_root.follows;

    if (is_same(reconcile->agreed[0], reconcile->digest) &&
        is_same(reconcile->agreed[1], theirs)) {
        return true;
    }
    /* PROTOCOL 4.2: "If a side's follows has changed and both are the same now,
     * each side MUST send its root of this round once more, computed over all
     * teams that it follows." */
    if (is_same(reconcile->digest, theirs)) {
        agree_on(reconcile, &reconcile->mine);
    } else {
        begin_lists(reconcile);
    }
    return false;
}

static enum assay_err add_common(struct assay_reconcile *reconcile,
                                 uint64_t short_id)
{
    struct assay_sync_teams *common = &reconcile->common;

    if (common->count == reconcile->common_room) {
        size_t room = common->count == 0 ? ROOM_FIRST : common->count * 2;
        uint64_t *ids = realloc(common->ids, room * sizeof(*ids));

        if (ids == NULL) {
            return ASSAY_E_NOMEM;
        }
        common->ids = ids;
        reconcile->common_room = room;
    }
    common->ids[common->count++] = short_id;
    return ASSAY_OK;
}

/* They take any team but those that they name: ours up to the next one that
 * they name stay as they are, followed or left out. */
static enum assay_err pass_ours(struct assay_reconcile *reconcile,
                                uint64_t last)
{
    const struct assay_sync_teams *mine = &reconcile->mine;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && reconcile->passed < mine->count &&
           mine->ids[reconcile->passed] <= last) {
        err = add_common(reconcile, mine->ids[reconcile->passed++]);
    }
    return err;
}

/* A team that they follow, or leave out. */
static enum assay_err hear_one(struct assay_reconcile *reconcile,
                               uint64_t short_id)
{
    const struct assay_sync_teams *mine = &reconcile->mine;
    enum assay_err err = ASSAY_OK;

    if (!reconcile->is_heard_all) {
        return assay_sync_teams_have(mine, short_id)
                   ? add_common(reconcile, short_id)
                   : ASSAY_OK;
    }
    if (short_id > 0) {
        err = pass_ours(reconcile, short_id - 1);
    }
    if (reconcile->passed < mine->count &&
        mine->ids[reconcile->passed] == short_id) {
        reconcile->passed++;
    }
    return err == ASSAY_OK && mine->is_all ? add_common(reconcile, short_id)
                                           : err;
}

static enum assay_err hear(struct assay_reconcile *reconcile,
                           struct assay_bytes ids)
{
    enum assay_err err = ASSAY_OK;

    for (size_t pos = 0; err == ASSAY_OK && pos < ids.len;
         pos += ASSAY_SYNC_SHORT_SIZE) {
        uint64_t short_id = 0;

        for (size_t i = 0; i < ASSAY_SYNC_SHORT_SIZE; i++) {
            short_id = short_id << 8 | ids.data[pos + i];
        }
        if (reconcile->heard_count > 0 && short_id <= reconcile->heard_id) {
            return ASSAY_E_MALFORMED;
        }
        /* PROTOCOL 4.3: "A list MUST NOT have more than 65,536 teams." */
        if (reconcile->heard_count == ASSAY_FOLLOWS_MAX) {
            return ASSAY_E_LIMIT;
        }
        reconcile->heard_count++;
        reconcile->heard_id = short_id;
        err = hear_one(reconcile, short_id);
    }
    return err;
}

static void end_if_complete(struct assay_reconcile *reconcile)
{
    if (reconcile->has_told && reconcile->has_heard) {
        agree_on(reconcile, &reconcile->common);
    }
}

enum assay_err
assay_reconcile_teams_feed(struct assay_reconcile *reconcile,
                           const struct assay_msg_follows *follows)
{
    enum assay_err err;

    if (reconcile->phase != PHASE_FOLLOWS || reconcile->has_heard) {
        return assay_reconcile_out_of_turn(reconcile);
    }
    /* PROTOCOL 4.3: "All messages of a list MUST have the same is-all." */
    if (reconcile->heard_count > 0 &&
        follows->is_all != reconcile->is_heard_all) {
        return ASSAY_E_MALFORMED;
    }
    reconcile->is_heard_all = follows->is_all;
    reconcile->common.is_all = follows->is_all && reconcile->mine.is_all;
    err = hear(reconcile, follows->ids);
    if (err == ASSAY_OK && follows->is_all && !follows->has_more) {
        err = pass_ours(reconcile, UINT64_MAX);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    reconcile->has_heard = !follows->has_more;
    end_if_complete(reconcile);
    return ASSAY_OK;
}

void assay_reconcile_teams_produce(struct assay_reconcile *reconcile,
                                   struct assay_cbor_writer *writer)
{
    uint8_t bytes[ASSAY_SYNC_FOLLOWS_MAX * ASSAY_SYNC_SHORT_SIZE];
    const struct assay_sync_teams *mine = &reconcile->mine;
    struct assay_msg_follows follows = {.is_all = mine->is_all};
    size_t count = mine->count - reconcile->follows_at;

    count = count < ASSAY_SYNC_FOLLOWS_MAX ? count : ASSAY_SYNC_FOLLOWS_MAX;
    for (size_t i = 0; i < count; i++) {
        uint64_t short_id = mine->ids[reconcile->follows_at + i];

        for (size_t byte = 0; byte < ASSAY_SYNC_SHORT_SIZE; byte++) {
            bytes[i * ASSAY_SYNC_SHORT_SIZE + byte] =
                (uint8_t)(short_id >> 8 * (ASSAY_SYNC_SHORT_SIZE - 1 - byte));
        }
    }
    reconcile->follows_at += count;
    follows.ids = (struct assay_bytes){bytes, count * ASSAY_SYNC_SHORT_SIZE};
    follows.has_more = reconcile->follows_at < mine->count;
    assay_msg_follows_write(&follows, writer);
    reconcile->has_told = !follows.has_more;
    end_if_complete(reconcile);
}

void assay_reconcile_teams_clear(struct assay_reconcile *reconcile)
{
    assay_sync_teams_clear(&reconcile->mine);
    assay_sync_teams_clear(&reconcile->next);
    assay_sync_teams_clear(&reconcile->common);
}

bool assay_reconcile_shares_none(const struct assay_reconcile *reconcile)
{
    const struct assay_sync_teams *teams = reconcile->teams;

    return teams != NULL && !teams->is_all && teams->count == 0;
}
