/* SPDX-License-Identifier: Apache-2.0 */
/* A desk's decisions in the order of their sorts and ids, and their digest. */
#include "decision.h"

#include "../erased.h"
#include "../internal.h"
#include "../local.h"
#include "../teams/choices.h"
#include "../teams/hosted.h"
#include "../teams/omitted.h"
#include "../teams/trust.h"
#include "imports.h"
#include "protocol/check.h"
#include "protocol/hash.h"
#include "reports.h"
#include "system/array.h"

/* New records can show that an old decision concerns the desk. That is rare, so
 * they lead to a new digest only this often. */
#define RECORDS_PAUSE_S 60

/* A folder's time of change is coarse: more may happen in the same tick. */
#define FOLDER_TICK_S 2

struct listing {
    struct store_view *view;
    const struct assay_id *desk;
    struct store_decisions_cursor *cursor;
    struct assay_buffer *piece;
};

static bool becomes(const struct store_sort *sort, unsigned decision)
{
    return (sort->carriers & STORE_BY_DESK) != 0 &&
           (sort->decisions >> decision & 1U) != 0;
}

/* For a sort whose keys are an id, perhaps after a part. */
static enum assay_err next_of(struct store_view *view,
                              const struct store_sort *sort,
                              struct assay_id *id)
{
    const size_t at = sort->part == 0 ? 0 : 1;
    uint8_t from[1 + ASSAY_ID_SIZE + 1] = {sort->part};
    struct assay_bytes key;
    struct assay_bytes value;

    memcpy(from + at, id->hash, sort->key_len - at);
    const enum assay_err err = store_local_next(
        view, sort->tag, (struct assay_bytes){from, sort->key_len + 1}, &key,
        &value);

    if (err != ASSAY_OK) {
        return err;
    }
    if (key.len != sort->key_len || memcmp(key.data, from, key.len) <= 0) {
        return ASSAY_E_CORRUPT;
    }
    memcpy(id->hash, key.data + at, key.len - at);
    return memcmp(key.data, from, at) == 0 ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

/* Moves to the next id under which a decision of the same sort may be. */
static enum assay_err next_id(const struct listing *listing,
                              struct store_decision *decision)
{
    const struct store_decision after = *decision;
    const struct store_sort *sort = NULL;
    bool is_found = false;

    for (size_t i = 0; (sort = store_contents_sort_at(i)) != NULL; i++) {
        if (!becomes(sort, after.sort)) {
            continue;
        }
        struct store_decision next = after;
        const enum assay_err err =
            sort->tag == STORE_LOCAL_HEARD
                ? store_heard_next(listing->view, listing->desk, &next)
                : next_of(listing->view, sort, &next.id);

        if (assay_allow_not_found(err) != ASSAY_OK) {
            return err;
        }
        if (err == ASSAY_OK && (!is_found || memcmp(&next.id, &decision->id,
                                                    sizeof(next.id)) < 0)) {
            decision->id = next.id;
            is_found = true;
        }
    }
    return is_found ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

/* ASSAY_E_LIMIT if the piece is full. */
static enum assay_err add(const struct listing *listing,
                          const struct store_decision *decision)
{
    if (listing->piece->len + STORE_DECISION_HEAD_MAX + decision->value.len >
        STORE_DECISIONS_PIECE_MAX) {
        return listing->piece->len == 0 ? ASSAY_E_CORRUPT : ASSAY_E_LIMIT;
    }
    store_decision_add(listing->piece, decision);
    listing->cursor->after = decision->id;
    return assay_buffer_err(listing->piece);
}

static struct store_decision decision_at(const struct listing *listing)
{
    return (struct store_decision){
        .sort = (enum store_decision_sort)listing->cursor->sort,
        .id = listing->cursor->after};
}

static enum assay_err add_of_records(const struct listing *listing)
{
    struct store_decision decision = decision_at(listing);
    enum assay_err err;

    while ((err = next_id(listing, &decision)) == ASSAY_OK) {
        err = store_decision_get(listing->view, listing->desk, &decision);
        if (err == ASSAY_OK) {
            err = add(listing, &decision);
        }
        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err add_partners(const struct listing *listing)
{
    struct store_partner partner = {.desk = *listing->desk,
                                    .sort = listing->cursor->sort ==
                                                    STORE_DECISION_PARTNER
                                                ? STORE_PARTNER
                                                : STORE_ALLIANCE,
                                    .team = listing->cursor->after};
    struct assay_buffer memory = {0};
    enum assay_err err = store_partner_next_any(listing->view, &partner);

    while (err == ASSAY_OK) {
        const struct store_decision decision =
            store_decision_of_partner(&partner, &memory);

        err = add(listing, &decision);
        if (err == ASSAY_OK) {
            err = store_partner_next_any(listing->view, &partner);
        }
    }
    assay_buffer_clear_for(&memory, listing->piece);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(listing->piece) : err;
}

static enum assay_err add_reports(const struct listing *listing)
{
    struct store_ledger *ledger = listing->view->ledger;
    struct store_decision decision = decision_at(listing);
    const uint64_t after = store_get_u64(decision.id.hash);
    struct assay_buffer numbers = {0};
    struct assay_buffer memory = {0};
    enum assay_err err =
        store_reports_numbers(ledger, listing->desk, true, &numbers);
    const uint64_t *all = system_array_items(&numbers);

    for (size_t i = 0; err == ASSAY_OK && i < numbers.len / sizeof(*all); i++) {
        struct store_report report = {.number = all[i]};

        err = all[i] <= after
                  ? ASSAY_E_NOT_FOUND
                  : store_reports_get(ledger, listing->desk, &report, &memory);
        if (err == ASSAY_OK) {
            store_put_u64(decision.id.hash, report.number);
            decision.at_s = report.turn;
            decision.is_on = report.is_open;
            decision.value = report.bytes;
            err = add(listing, &decision);
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    assay_buffer_clear(&numbers);
    assay_buffer_clear(&memory);
    return err;
}

static enum assay_err add_sort(const struct listing *listing)
{
    struct store_erased_counts counts;

    switch (listing->cursor->sort) {
    case STORE_DECISION_MARK:
        /* An archive leaves a mark for each row. */
        return store_erased_counts_get(listing->view, &counts) == ASSAY_OK &&
                       counts.changed == 0 &&
                       store_heard_changes(listing->view) == 0
                   ? ASSAY_OK
                   : add_of_records(listing);
    case STORE_DECISION_HIDDEN:
    case STORE_DECISION_RELEASED:
    case STORE_DECISION_ERASED:
        return add_of_records(listing);
    case STORE_DECISION_PARTNER:
    case STORE_DECISION_ALLIANCE:
        return add_partners(listing);
    case STORE_DECISION_REPORT:
        return add_reports(listing);
    default:
        return ASSAY_OK;
    }
}

enum assay_err store_decisions_list(struct store_view *view,
                                    const struct assay_id *desk,
                                    struct store_decisions_cursor *cursor,
                                    struct assay_buffer *piece)
{
    const struct listing listing = {view, desk, cursor, piece};

    piece->len = 0;
    while (cursor->sort < STORE_DECISION_END) {
        const enum assay_err err = add_sort(&listing);

        if (err != ASSAY_OK) {
            return err == ASSAY_E_LIMIT ? ASSAY_OK : err;
        }
        *cursor = (struct store_decisions_cursor){
            .sort = (uint8_t)(cursor->sort + 1)};
    }
    cursor->is_done = true;
    return ASSAY_OK;
}

/* Whom a host trusts was not a guest's choice. */
static enum assay_err add_trusted(const struct listing *listing)
{
    struct store_view *view = listing->view;
    const struct assay_id *desk = listing->desk;
    struct assay_buffer memory = {0};
    struct assay_id team = listing->cursor->after;
    uint64_t since_s = 0;
    enum assay_err err = ASSAY_OK;

    if (store_hosted_is_guest(view, desk)) {
        return ASSAY_OK;
    }
    while (err == ASSAY_OK &&
           (err = store_trust_next(view, &team, &since_s)) == ASSAY_OK) {
        struct store_partner partner = {
            .desk = *desk, .sort = STORE_PARTNER, .team = team};
        const bool is_known =
            store_partner_find_any(view, &partner) == ASSAY_OK;

        if (assay_id_equal(&team, desk) || (is_known && !partner.is_ended)) {
            continue;
        }
        partner.time_s = is_known ? partner.time_s + 1 : since_s;
        partner.is_ended = false;
        const struct store_decision decision =
            store_decision_of_partner(&partner, &memory);

        err = add(listing, &decision);
    }
    assay_buffer_clear_for(&memory, listing->piece);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(listing->piece) : err;
}

/* A hiding of the whole team, or a later limit, is in the desk's own list and
 * stays. Omitting a guest is its host's decision. */
static enum assay_err add_limit(const struct listing *listing,
                                const struct store_choice *choice)
{
    const uint8_t value[STORE_LIMIT_SIZE] = {0,
                                             store_omitted_of_choice(choice)};
    struct store_decision known = {.sort = STORE_DECISION_HIDDEN,
                                   .id = choice->id};
    struct store_decision limit = known;
    const enum assay_err err = assay_allow_not_found(
        store_decision_get(listing->view, listing->desk, &known));
    const bool stays = known.is_on && (!store_decision_is_limit(&known) ||
                                       known.at_s >= choice->since_s);
    const bool is_hosts = assay_id_equal(&choice->id, listing->desk) &&
                          store_hosted_is_guest(listing->view, listing->desk);

    limit.at_s =
        known.at_s < choice->since_s ? choice->since_s : known.at_s + 1;
    limit.is_on = value[1] != STORE_LIMIT_NONE;
    limit.value = (struct assay_bytes){value, sizeof(value)};
    if (err != ASSAY_OK || stays || is_hosts || !(limit.is_on || known.is_on)) {
        return err;
    }
    return add(listing, &limit);
}

static enum assay_err add_omitted(const struct listing *listing)
{
    struct store_choice choice = {.id = listing->cursor->after};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_choice_next(listing->view, STORE_CHOICE_TEAM,
                                    &choice)) == ASSAY_OK) {
        err = add_limit(listing, &choice);
    }
    return assay_allow_not_found(err);
}

/* Those of erased checks are decisions. The others are off, which says that the
 * next ledger only needs them for its own imports. */
static enum assay_err add_marks(const struct listing *listing)
{
    struct store_mark_value mark;
    struct store_decision decision = {
        .sort = STORE_DECISION_MARK,
        .id = listing->cursor->after,
        .value = {(const uint8_t *)&mark, sizeof(mark)}};
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_import_next_mark(listing->view, &decision.id, &mark)) ==
               ASSAY_OK) {
        bool is_own = false;

        err = assay_allow_not_found(store_decision_find(
            listing->view, listing->desk, &mark.record, &row, &is_own));
        err = err == ASSAY_OK && is_own ? add(listing, &decision) : err;
    }
    return assay_allow_not_found(err);
}

/* The cursor's sort is the last tag that is done. */
enum assay_err store_decisions_list_trusted(
    struct store_view *view, const struct assay_id *desk,
    struct store_decisions_cursor *cursor, struct assay_buffer *piece)
{
    const struct listing listing = {view, desk, cursor, piece};
    enum store_local_tag tag = (enum store_local_tag)cursor->sort;

    piece->len = 0;
    while (store_contents_next_tag(STORE_BY_LEAVING_DESK, &tag)) {
        ASSAY_CHECK(tag == STORE_LOCAL_TRUST || tag == STORE_LOCAL_SHOWN);
        const enum assay_err err = tag == STORE_LOCAL_TRUST
                                       ? add_trusted(&listing)
                                       : add_omitted(&listing);

        if (err != ASSAY_OK) {
            return err == ASSAY_E_LIMIT ? ASSAY_OK : err;
        }
        *cursor = (struct store_decisions_cursor){.sort = (uint8_t)tag};
    }
    const enum assay_err err = add_marks(&listing);

    cursor->is_done = err == ASSAY_OK;
    return err == ASSAY_E_LIMIT ? ASSAY_OK : err;
}

static void stamp_partners(struct store_view *view, const struct assay_id *desk,
                           enum store_partner_sort sort,
                           struct assay_hasher *hasher)
{
    struct store_partner partner = {.desk = *desk, .sort = sort};

    while (store_partner_next_any(view, &partner) == ASSAY_OK) {
        const uint64_t numbers[] = {store_get_u64(partner.team.hash),
                                    store_get_u64(partner.node.bytes),
                                    partner.time_s, partner.is_ended};

        assay_hasher_add(hasher, (struct assay_bytes){(const uint8_t *)numbers,
                                                      sizeof(numbers)});
        assay_hasher_add(hasher, partner.name);
        assay_hasher_add(hasher, partner.address);
    }
}

/* A hash of all that changes when something is decided. */
static enum assay_err make_stamp(struct store_view *view,
                                 const struct assay_id *desk, uint64_t now_s,
                                 uint8_t stamp_out[ASSAY_HASH_SIZE])
{
    const struct timespec reports = store_reports_changed(view->ledger, desk);
    const uint64_t reports_s = (uint64_t)reports.tv_sec;
    struct store_erased_counts counts = {0, 0};
    struct assay_hasher hasher;
    const enum assay_err err = store_erased_counts_get(view, &counts);
    const uint64_t numbers[] = {store_heard_changes(view), counts.changed,
                                reports_s, (uint64_t)reports.tv_nsec,
                                now_s >= reports_s + FOLDER_TICK_S};

    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher, (struct assay_bytes){(const uint8_t *)numbers,
                                                   sizeof(numbers)});
    stamp_partners(view, desk, STORE_PARTNER, &hasher);
    stamp_partners(view, desk, STORE_ALLIANCE, &hasher);
    assay_hasher_end(&hasher, stamp_out);
    return err;
}

enum assay_err store_decisions_digest(struct store_view *view,
                                      const struct assay_id *desk,
                                      uint64_t now_s,
                                      struct store_decisions_digest *digest)
{
    struct store_decisions_digest fresh = {
        .last_lsn = store_view_last_lsn(view), .at_s = now_s};
    struct store_decisions_cursor cursor = {.is_done = false};
    struct assay_buffer piece = {0};
    struct assay_hasher hasher;
    enum assay_err err = make_stamp(view, desk, now_s, fresh.stamp);

    if (err != ASSAY_OK ||
        (memcmp(fresh.stamp, digest->stamp, sizeof(fresh.stamp)) == 0 &&
         (fresh.last_lsn == digest->last_lsn ||
          now_s - digest->at_s < RECORDS_PAUSE_S))) {
        return err;
    }
    assay_hasher_init(&hasher);
    while (err == ASSAY_OK && !cursor.is_done) {
        err = store_decisions_list(view, desk, &cursor, &piece);
        assay_hasher_add(&hasher, assay_buffer_bytes(&piece));
    }
    assay_hasher_end(&hasher, fresh.hash);
    assay_buffer_clear(&piece);
    if (err == ASSAY_OK) {
        *digest = fresh;
    }
    return err;
}
