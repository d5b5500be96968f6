/* SPDX-License-Identifier: Apache-2.0 */
#include "corrections.h"

#include "../desk/fallen_record.h"
#include "../ended_logs.h"
#include "../internal.h"
#include "../teams/former.h"
#include "../teams/grants.h"
#include "../teams/team_list.h"
#include "../view_rules.h"
#include "protocol/rules/holding.h"
#include "standing_log.h"
#include "system/array.h"

#define PREFIX_SIZE 8

/* How much the peer holds of a log. */
struct held_log {
    uint8_t prefix[PREFIX_SIZE];
    uint64_t seq;
    uint64_t count;
};

/* A look at one team. It keeps its first error. */
struct search {
    struct store_view *view;
    struct assay_validity *validity;
    const struct assay_buffer *holds;
    uint64_t after_lsn;
    struct assay_id team;
    struct assay_buffer *corrected; /* Unless NULL, all corrections are read. */
    enum assay_err err;
};

static bool is_ok(struct search *search, enum assay_err err)
{
    if (search->err == ASSAY_OK) {
        search->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK && search->err == ASSAY_OK;
}

static int compare_logs(const void *left, const void *right)
{
    return memcmp(left, right, PREFIX_SIZE);
}

/* Zeros if the peer has not listed the log. */
static struct held_log find_held(const struct assay_buffer *holds,
                                 const struct assay_id *grant)
{
    const struct held_log *found =
        holds->len == 0
            ? NULL
            : bsearch(grant->hash, holds->data, holds->len / sizeof(*found),
                      sizeof(*found), compare_logs);

    return found != NULL ? *found : (struct held_log){.seq = 0};
}

/* The largest seq and the largest LSN among a log's heads. */
static struct store_log_cursor end_of(const struct store_log *log)
{
    struct store_log_cursor end = {0, 0};

    for (size_t i = 0; i < log->head_count; i++) {
        end.seq = log->heads[i].seq > end.seq ? log->heads[i].seq : end.seq;
        end.lsn = log->heads[i].lsn > end.lsn ? log->heads[i].lsn : end.lsn;
    }
    return end;
}

/* --- What a correction is */

static bool stands_for_team(struct search *search,
                            const struct assay_record *record)
{
    struct assay_validity_result result;

    return is_ok(search,
                 assay_validity_of(search->validity, record, &result)) &&
           result.state == ASSAY_STANDS &&
           assay_id_equal(&result.authority->team, &search->team);
}

static bool waits(struct search *search, const struct assay_record *record)
{
    bool is_waiting = false;

    return is_ok(search,
                 assay_holding_waits(store_view_logs(search->view),
                                     search->validity, record, &is_waiting)) &&
           is_waiting;
}

static bool is_held(struct search *search, const struct assay_id *id)
{
    struct store_row row;
    struct store_log log;

    return is_ok(search, store_view_by_id(search->view, id, &row)) &&
           row.record.payload.seq <=
               find_held(search->holds, assay_record_log(&row.record)).seq &&
           is_ok(search, store_log_find(search->view,
                                        assay_record_log(&row.record), &log)) &&
           assay_id_equal(&log.team, &search->team) &&
           !waits(search, &row.record);
}

static bool is_removal(const struct assay_record *record)
{
    return record->payload.kind == ASSAY_KIND_RETRACT ||
           record->payload.kind == ASSAY_KIND_TAKEDOWN;
}

static bool is_correcting(const struct assay_record *record, uint64_t relation)
{
    if (is_removal(record)) {
        return relation == ASSAY_REL_ON || relation == ASSAY_REL_CANCELS;
    }
    return relation == ASSAY_REL_SUPERSEDES || relation == ASSAY_REL_REPLACES ||
           relation == ASSAY_REL_EDIT_OF || relation == ASSAY_REL_EDITED_FROM ||
           relation == ASSAY_REL_REVIEWS;
}

static bool corrects_held(struct search *search,
                          const struct assay_record *record)
{
    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (is_correcting(record, about->relation) &&
            is_held(search, &about->id)) {
            return is_removal(record) || !waits(search, record);
        }
    }
    return false;
}

/* The peer may have had the correction while that didn't count yet. */
static bool publishes_correction(struct search *search,
                                 const struct assay_record *record,
                                 uint64_t relation)
{
    struct store_row row;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (about->relation == relation &&
            is_ok(search, store_view_by_id(search->view, &about->id, &row)) &&
            corrects_held(search, &row.record)) {
            return true;
        }
    }
    return false;
}

static bool fits_a_row(struct search *search, const struct assay_record *record)
{
    switch (record->payload.kind) {
    case ASSAY_KIND_REVOKE:
    case ASSAY_KIND_ROTATE:
        return true;
    case ASSAY_KIND_PUBLISH:
        return publishes_correction(search, record, ASSAY_REL_RELEASES);
    case ASSAY_KIND_ENDORSE:
        return publishes_correction(search, record, ASSAY_REL_ON);
    default:
        return corrects_held(search, record);
    }
}

/* --- What a correction is about */

static void add_if_held(struct search *search, const struct assay_id *id)
{
    if (is_held(search, id)) {
        SYSTEM_ARRAY_ADD(search->corrected, *id);
    }
}

static void add_named(struct search *search, const struct assay_record *record)
{
    for (size_t i = 0; i < record->payload.about_count; i++) {
        if (is_correcting(record, record->payload.about[i].relation)) {
            add_if_held(search, &record->payload.about[i].id);
        }
    }
}

/* Only an ended log has fallen records. */
static void add_fallen(struct search *search)
{
    const struct store_log_query query = {.team = &search->team};
    struct store_log log;
    struct store_row row;
    uint64_t after = 0;

    while (
        is_ok(search, store_log_next_of(search->view, &query, &after, &log))) {
        const uint64_t held_seq = find_held(search->holds, &log.grant).seq;
        struct store_log standing = log;
        enum store_extent extent = STORE_LOG_WHOLE;
        struct store_log_cursor at = {0, 0};

        is_ok(search, store_standing_log(search->view, &standing, &extent));
        while (extent != STORE_LOG_WHOLE &&
               is_ok(search, store_log_next_row(search->view, log.log_lsn, &at,
                                                &row)) &&
               at.seq <= held_seq) {
            if (!stands_for_team(search, &row.record)) {
                add_if_held(search, &row.record.id);
            }
        }
    }
}

static void add_corrected(struct search *search,
                          const struct assay_record *record)
{
    const uint64_t kind = record->payload.kind;
    struct store_row row;

    if (kind == ASSAY_KIND_REVOKE || kind == ASSAY_KIND_ROTATE) {
        add_fallen(search);
    } else if (kind != ASSAY_KIND_PUBLISH && kind != ASSAY_KIND_ENDORSE) {
        add_named(search, record);
    } else {
        for (size_t i = 0; i < record->payload.about_count; i++) {
            if (is_ok(search,
                      store_view_by_id(search->view,
                                       &record->payload.about[i].id, &row))) {
                add_named(search, &row.record);
            }
        }
    }
}

/* --- Which records to read */

/* Looks at the records with a seq above one and up to another, and counts them.
 */
static bool has_correction_in(struct search *search,
                              const struct store_log *log, uint64_t above,
                              uint64_t up_to, uint64_t *count)
{
    struct store_log_cursor at = {above + 1, 0};
    struct store_row row;

    while (is_ok(search, store_log_step(search->view, log->log_lsn, &at)) &&
           at.seq <= up_to) {
        ++*count;
        if (at.lsn > search->after_lsn &&
            is_ok(search, store_view_by_lsn(search->view, at.lsn, &row)) &&
            fits_a_row(search, &row.record)) {
            /* The peer may await a correction that has fallen since. */
            if (search->corrected != NULL) {
                add_corrected(search, &row.record);
            } else if (stands_for_team(search, &row.record)) {
                return true;
            }
        }
    }
    return false;
}

/* If the counts don't add up, the peer lacks a branch of a fork. */
static bool log_has_correction(struct search *search,
                               const struct store_log *log)
{
    const struct held_log held = find_held(search->holds, &log->grant);
    uint64_t count = held.count;

    if (end_of(log).lsn <= search->after_lsn) {
        return false;
    }
    return has_correction_in(search, log, held.seq, UINT64_MAX, &count) ||
           (count < log->record_count &&
            has_correction_in(search, log, 0, held.seq, &count));
}

static bool next_log(struct search *search, uint64_t *after,
                     struct store_log *log_out)
{
    const struct store_log_query query = {.team = &search->team};

    return is_ok(search,
                 store_log_next_of(search->view, &query, after, log_out));
}

static bool team_has_correction(struct search *search)
{
    struct store_log log;
    uint64_t after = 0;

    while (next_log(search, &after, &log)) {
        if (log_has_correction(search, &log)) {
            return true;
        }
    }
    return false;
}

/* --- The offer */

/* Two ids in CBOR. */
#define OFFERED_SIZE ((size_t)2 * (2 + ASSAY_ID_SIZE))

static void offer_head(struct search *search, const struct assay_id *head,
                       struct assay_cbor_writer *offer)
{
    if (offer->len >= STORE_OFFER_MAX * OFFERED_SIZE) {
        search->err = ASSAY_E_LIMIT;
        return;
    }
    assay_cbor_write_bytes(
        offer, (struct assay_bytes){search->team.hash, ASSAY_ID_SIZE});
    assay_cbor_write_bytes(offer,
                           (struct assay_bytes){head->hash, ASSAY_ID_SIZE});
}

static void offer_log(struct search *search, const struct store_log *log,
                      struct assay_cbor_writer *offer)
{
    const struct held_log held = find_held(search->holds, &log->grant);

    if (held.seq >= end_of(log).seq && held.count >= log->record_count) {
        return;
    }
    for (size_t i = 0; i < log->head_count; i++) {
        offer_head(search, &log->heads[i].id, offer);
    }
}

/* Only what stands is passed on, so the heads are those of the sync view. */
static void offer_team(struct search *search, struct assay_cbor_writer *offer)
{
    struct store_log log;
    uint64_t after = 0;

    while (next_log(search, &after, &log)) {
        enum store_extent extent = STORE_LOG_WHOLE;

        if (is_ok(search, store_standing_log(search->view, &log, &extent)) &&
            extent != STORE_LOG_GONE) {
            offer_log(search, &log, offer);
        }
    }
}

static enum assay_err find_teams(struct store_view *view,
                                 const struct assay_buffer *holds,
                                 struct store_teams *teams_out)
{
    struct store_team_list list = {.ids = NULL};
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && holds->len > 0 &&
           (err = store_log_next(view, &after, &log)) == ASSAY_OK) {
        if (find_held(holds, &log.grant).seq > 0) {
            err = store_team_list_add(&list, &log.team);
        }
    }
    return store_team_list_finish(&list, assay_allow_not_found(err), teams_out);
}

enum assay_err store_corrections_write_holds(struct store_view *view,
                                             store_is_shared_fn is_shared,
                                             void *context, uint64_t *cursor,
                                             struct assay_cbor_writer *holds)
{
    struct store_log log;
    size_t count = 0;
    enum assay_err err = ASSAY_OK;

    while (count < STORE_HOLDS_MAX &&
           (err = store_log_next(view, cursor, &log)) == ASSAY_OK) {
        struct store_former_state state = {.team = log.team};

        /* A followed team in the list tells that its log doesn't come. */
        if (log.head_count > 0 &&
            (!is_shared(context, &log.team) ||
             (store_former_state_get(view, &state) == ASSAY_OK &&
              state.is_shown))) {
            assay_cbor_write_bytes(
                holds, (struct assay_bytes){log.grant.hash, PREFIX_SIZE});
            assay_cbor_write_uint(holds, end_of(&log).seq);
            assay_cbor_write_uint(holds, log.record_count);
            count++;
        }
    }
    if (err != ASSAY_OK) {
        *cursor = 0;
    }
    return assay_allow_not_found(err);
}

void store_corrections_read_holds(struct assay_bytes data,
                                  struct assay_buffer *holds)
{
    struct assay_cbor_reader reader;
    struct held_log log;

    assay_buffer_clear(holds);
    assay_cbor_reader_init(&reader, data);
    for (size_t i = 0; i < STORE_HOLDS_MAX && reader.err == ASSAY_OK; i++) {
        assay_cbor_read_fixed(&reader, log.prefix, PREFIX_SIZE);
        log.seq = assay_cbor_read_uint(&reader);
        log.count = assay_cbor_read_uint(&reader);
        if (reader.err == ASSAY_OK && log.seq <= ASSAY_NUMBER_MAX &&
            log.count <= ASSAY_NUMBER_MAX) {
            SYSTEM_ARRAY_ADD(holds, log);
        }
    }
    (void)system_array_unique(holds, sizeof(log), compare_logs);
}

enum assay_err store_corrections_write_offer(struct store_view *view,
                                             const struct assay_buffer *holds,
                                             uint64_t after_lsn,
                                             struct assay_cbor_writer *offer)
{
    struct search search = {
        .view = view, .holds = holds, .after_lsn = after_lsn};
    struct store_teams teams = {NULL, 0};

    if (is_ok(&search, store_view_validity(view, &search.validity))) {
        is_ok(&search, find_teams(view, holds, &teams));
    }
    for (size_t i = 0; search.err == ASSAY_OK && i < teams.count; i++) {
        search.team = teams.ids[i];
        if (team_has_correction(&search)) {
            offer_team(&search, offer);
        }
    }
    store_teams_clear(&teams);
    return search.err;
}

enum assay_err store_corrections_offer_fallen(struct store_view *view,
                                              const struct assay_key *peer,
                                              uint64_t after_lsn,
                                              struct assay_cbor_writer *offer)
{
    struct store_ended_logs *ended = view->ledger->ended_logs;
    struct search search = {.view = view};
    struct store_fallen_record head;
    struct store_log log;
    uint64_t after = 0;

    is_ok(&search, store_ended_logs_update(ended, view));
    while (!store_ended_logs_are_empty(ended) && search.err == ASSAY_OK &&
           is_ok(&search, store_log_next(view, &after, &log))) {
        const bool may_have_fallen =
            end_of(&log).lsn > after_lsn &&
            store_ended_logs_concern(ended, &log.grant, &log.team);

        search.team = log.team;
        for (size_t i = 0; may_have_fallen && i < log.head_count; i++) {
            if (store_fallen_read(view, &log.heads[i].id, &head) &&
                store_fallen_is(&head.item) &&
                store_team_has_node(view, &log.team, peer)) {
                offer_head(&search, &log.heads[i].id, offer);
            }
        }
    }
    return search.err;
}

enum assay_err
store_corrections_list_corrected(struct store_view *view,
                                 const struct assay_buffer *holds,
                                 struct assay_buffer *ids)
{
    struct search search = {.view = view, .holds = holds, .corrected = ids};
    struct store_teams teams = {NULL, 0};

    if (is_ok(&search, store_view_validity(view, &search.validity))) {
        is_ok(&search, find_teams(view, holds, &teams));
    }
    for (size_t i = 0; search.err == ASSAY_OK && i < teams.count; i++) {
        search.team = teams.ids[i];
        (void)team_has_correction(&search);
    }
    store_teams_clear(&teams);
    return search.err == ASSAY_OK ? assay_buffer_err(ids) : search.err;
}

bool store_corrections_peer_holds(struct store_view *view,
                                  const struct assay_buffer *holds,
                                  const struct assay_id *id)
{
    struct store_row row;

    return store_view_by_id(view, id, &row) == ASSAY_OK &&
           row.record.payload.seq <=
               find_held(holds, assay_record_log(&row.record)).seq;
}

bool store_corrections_read_offer(struct assay_cbor_reader *offer,
                                  struct assay_id *team_out,
                                  struct assay_id *head_out)
{
    assay_cbor_read_fixed(offer, team_out->hash, ASSAY_ID_SIZE);
    assay_cbor_read_fixed(offer, head_out->hash, ASSAY_ID_SIZE);
    return offer->err == ASSAY_OK;
}
