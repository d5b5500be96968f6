/* SPDX-License-Identifier: Apache-2.0 */
#include "gate.h"

#include "../chain/borrowed_words.h"
#include "../chain/takedown.h"
#include "../chain/withheld.h"
#include "../internal.h"
#include "../lists.h"
#include "../refs.h"
#include "../teams/awaited.h"
#include "../view_memo.h"
#include "../view_rules.h"
#include "move.h"
#include "protocol/kinds/capture.h"
#include "protocol/rules/holding.h"
#include "schedule.h"

/* The published claims and sources that quote a saved file. */
struct uses {
    bool has_taken_back;
    bool has_shown;
};

/* Whether a proof shows that a record's words were removed. True on errors. */
static bool is_removed(struct store_view *view, const struct assay_id *id)
{
    return store_awaited_reaches(view, id, ASSAY_PROVED_REMOVED) !=
           ASSAY_E_NOT_FOUND;
}

/* The finders return ASSAY_E_NOT_FOUND unless words were taken back. */
static enum assay_err find_words_taken_back(struct store_view *view,
                                            const struct assay_record *record)
{
    return is_removed(view, &record->id) ? ASSAY_OK
                                         : store_takedown_of_own(view, record);
}

static void add_uses(struct store_view *view, const struct assay_id *capture,
                     struct uses *uses)
{
    static const enum assay_kind kinds[] = {ASSAY_KIND_CLAIM,
                                            ASSAY_KIND_SOURCE};
    struct store_row row;

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        uint64_t lsn = 0;

        while (!uses->has_shown && store_refs_next(view, capture, kinds[i],
                                                   &lsn, &row) == ASSAY_OK) {
            if (store_why_withheld(view, &row.record, STORE_IS_DRAFT) == 0) {
                uses->has_shown = find_words_taken_back(view, &row.record) ==
                                  ASSAY_E_NOT_FOUND;
                uses->has_taken_back |= !uses->has_shown;
            }
        }
    }
}

/* A takedown of a capture covers the team's others of the same bytes. */
static enum assay_err find_on_twins(struct store_view *view,
                                    const struct assay_record *capture)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    const struct assay_authority *author = NULL;
    struct assay_capture body;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_E_NOT_FOUND;

    if (capture->body.data == NULL ||
        assay_capture_read(capture->body, &body, NULL) != ASSAY_OK ||
        store_view_authority(view, assay_record_log(capture), &author) !=
            ASSAY_OK ||
        author == NULL) {
        return err;
    }
    memcpy(query.id.hash, body.sha256, ASSAY_HASH_SIZE);
    while (err == ASSAY_E_NOT_FOUND &&
           store_list_next(view, &query, &lsn, &row) == ASSAY_OK) {
        err = store_takedown_covers(view, &row.record, &author->team);
    }
    return err;
}

/* A page's picture and archive go with the page, and a thread with its posts.
 * The view keeps the errors of the loops. */
static enum assay_err find_file_taken_back(struct store_view *view,
                                           const struct assay_record *capture)
{
    const struct assay_id *owner =
        assay_record_about(capture, ASSAY_REL_BELONGS_TO);
    const struct assay_id *page = owner != NULL ? owner : &capture->id;
    struct uses uses = {false, false};
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = find_words_taken_back(view, capture);

    if (err == ASSAY_E_NOT_FOUND) {
        err = find_on_twins(view, capture);
    }
    if (err == ASSAY_E_NOT_FOUND && owner != NULL &&
        store_view_by_id(view, owner, &row) == ASSAY_OK) {
        err = find_words_taken_back(view, &row.record);
    }
    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    add_uses(view, page, &uses);
    while (!uses.has_shown && store_refs_next(view, page, ASSAY_KIND_CAPTURE,
                                              &lsn, &row) == ASSAY_OK) {
        add_uses(view, &row.record.id, &uses);
    }
    return uses.has_taken_back && !uses.has_shown ? ASSAY_OK
                                                  : ASSAY_E_NOT_FOUND;
}

/* RECORDS 15.2: "The body of a record that a takedown of its own team covers
 * MUST NOT leave the desk of that team." Decisions, and the records that say
 * where a desk's nodes are, always pass. */
static enum assay_err find_taken_back(struct store_view *view,
                                      const struct assay_record *record)
{
    const uint64_t kind = record->payload.kind;

    if (!store_awaited_fits(kind) && kind != ASSAY_KIND_RETRACT &&
        kind != ASSAY_KIND_PAGE_NOTICE) {
        return ASSAY_E_NOT_FOUND;
    }
    struct store_borrowing copy = {.view = store_view_lowest(view)};
    struct assay_id basis;

    if (store_borrows_removed_words(&copy, record, &basis) ||
        copy.err != ASSAY_OK) {
        return copy.err;
    }
    const enum assay_err err = store_takedown_may_exist(view);

    if (err != ASSAY_OK) {
        return err;
    }
    return kind == ASSAY_KIND_CAPTURE ? find_file_taken_back(view, record)
                                      : find_words_taken_back(view, record);
}

/* RECORDS 12.1: "The body of a record that waits MUST NOT leave the desk of its
 * team." */
static enum assay_err decide(struct store_view *view,
                             const struct store_audience *audience,
                             const struct assay_record *record, bool *shows_out)
{
    const struct assay_log_view *logs = store_view_logs(view);
    const struct assay_authority *author = NULL;
    struct assay_validity *validity = NULL;
    bool stays = true;
    enum assay_err err;

    if (audience->is_inside) {
        *shows_out = true;
        return ASSAY_OK;
    }
    err = store_view_validity(view, &validity);
    if (err == ASSAY_OK) {
        err = assay_holding_waits(logs, validity, record, &stays);
    }
    if (err == ASSAY_OK && !stays && !audience->is_at_home) {
        err = find_taken_back(view, record);
        stays = err != ASSAY_E_NOT_FOUND;
        err = assay_allow_not_found(err);
    }
    if (err == ASSAY_OK && stays && audience->has_node) {
        err = assay_validity_authority(validity, assay_record_log(record),
                                       &author);
    }
    if (err != ASSAY_OK && err != ASSAY_E_AUTH) {
        return err;
    }
    if (author != NULL && !store_schedule_is_restored(view, record) &&
        !store_move_is_suspended(view, &author->team, &audience->node)) {
        return assay_desk_has_node(logs, validity, &author->team,
                                   &audience->node, shows_out);
    }
    *shows_out = !stays;
    return ASSAY_OK;
}

enum assay_err store_gate_shows(struct store_view *view,
                                const struct store_audience *audience,
                                const struct assay_record *record,
                                bool *shows_out)
{
    bool shows = false;
    enum assay_err err = decide(view, audience, record, &shows);

    if (err == ASSAY_OK) {
        err = store_view_err(view);
    }
    if (err == ASSAY_OK) {
        *shows_out = shows;
    }
    return err;
}

enum assay_err store_gate_row(struct store_view *view,
                              const struct store_audience *audience,
                              struct store_row *row)
{
    bool shows = false;
    enum assay_err err = ASSAY_OK;

    if (row->record.body.data != NULL) {
        err = store_gate_shows(view, audience, &row->record, &shows);
    }
    if (!shows) {
        row->record.body = ASSAY_BYTES_NONE;
    }
    return err;
}

/* RECORDS 12.1: "Captured bytes MUST be sent only to those who may get the body
 * of a capture record for these bytes." */
bool store_gate_shows_page(struct store_ledger *ledger,
                           const struct store_audience *audience,
                           const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_view *view = NULL;
    struct store_row row;
    uint64_t cursor = 0;
    bool shows = false;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    memcpy(query.id.hash, sha256, ASSAY_HASH_SIZE);
    while (err == ASSAY_OK && !shows) {
        err = store_list_next(view, &query, &cursor, &row);
        if (err == ASSAY_OK) {
            err = store_gate_shows(view, audience, &row.record, &shows);
        }
    }
    store_view_end(view);
    return shows;
}

bool store_gate_shows_to_desk(struct store_view *view,
                              const struct assay_id *desk,
                              const struct assay_record *record)
{
    const struct assay_authority *author = NULL;
    bool shows = false;

    if (store_view_authority(view, assay_record_log(record), &author) ==
            ASSAY_OK &&
        author != NULL && assay_id_equal(&author->team, desk)) {
        return store_view_err(view) == ASSAY_OK;
    }
    return store_gate_shows(view, STORE_AT_HOME, record, &shows) == ASSAY_OK &&
           shows && !is_removed(view, &record->id);
}

static bool is_not_removed(void *base, const struct store_row *row)
{
    return !is_removed(base, &row->record.id);
}

enum assay_err store_gate_view_begin(struct store_ledger *ledger,
                                     uint64_t as_of_s,
                                     struct store_view **view_out)
{
    struct store_view *base = NULL;
    enum assay_err err = store_view_begin(ledger, as_of_s, &base);

    if (err != ASSAY_OK) {
        return err;
    }
    if (store_awaited_exist(base) == ASSAY_E_NOT_FOUND) {
        *view_out = base;
        return ASSAY_OK;
    }
    err = store_view_mask(
        base, as_of_s, (struct store_filter){is_not_removed, base}, view_out);
    if (err == ASSAY_OK) {
        (*view_out)->stands_for_base = true;
    } else {
        store_view_end(base);
    }
    return err;
}
