/* SPDX-License-Identifier: Apache-2.0 */
#include "exchange.h"

#include "../internal.h"
#include "../refs.h"
#include "../teams/known_nodes.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/retraction.h"
#include "system/array.h"

/* As many as one want has room for. */
#define WANTED_MAX 1400

/* How long a removed node is still heard. Its key may have been stolen. */
#define FORMER_S 86400

static int compare_series(const void *left, const void *right)
{
    const struct store_series *a = left;
    const struct store_series *b = right;
    const int order = memcmp(a->node.bytes, b->node.bytes, ASSAY_KEY_SIZE);

    return order != 0 ? order : a->is_stamped - b->is_stamped;
}

/* Keeps the series sorted. */
static void add_node(struct assay_buffer *wanted, const struct assay_key *node)
{
    const struct store_series series = {.node = *node};

    if (wanted->len >= WANTED_MAX * sizeof(series) ||
        system_array_has(wanted, &series, sizeof(series), compare_series)) {
        return;
    }
    SYSTEM_ARRAY_ADD(wanted, series);
    struct store_series *all = system_array_items(wanted);

    for (size_t i = wanted->len / sizeof(series);
         i > 1 && compare_series(&all[i - 2], &series) > 0; i--) {
        all[i - 1] = all[i - 2];
        all[i - 2] = series;
    }
}

static enum assay_err add_current(struct store_view *view,
                                  struct assay_validity *validity,
                                  const struct assay_id *team,
                                  struct assay_buffer *wanted)
{
    struct assay_desk_node node = {.cursor = 0};
    enum assay_err err = ASSAY_OK;

    for (size_t count = 0; err == ASSAY_OK && count < STORE_TEAM_NODES_MAX;
         count++) {
        err = assay_desk_next(store_view_logs(view), validity, team, &node);
        if (err == ASSAY_OK) {
            add_node(wanted, &node.key);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static bool was_removed_before(struct store_view *view,
                               struct assay_validity *validity,
                               const struct assay_record *desk,
                               const struct assay_authority *by,
                               uint64_t time_s)
{
    struct assay_record retraction;
    struct store_row row;

    return assay_retraction_find(store_view_logs(view), validity, desk, by,
                                 &retraction) == ASSAY_OK &&
           store_view_by_id(view, &retraction.id, &row) == ASSAY_OK &&
           row.received_s < time_s;
}

/* A team's former nodes have vouched for its time with them. */
static enum assay_err add_former(struct store_view *view,
                                 struct assay_validity *validity,
                                 const struct assay_id *team, uint64_t since_s,
                                 struct assay_buffer *wanted)
{
    struct assay_validity_result by;
    struct assay_key node;
    struct store_row row;
    uint64_t lsn = 0;
    size_t count = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && count < STORE_TEAM_NODES_MAX) {
        err = store_refs_next(view, team, ASSAY_KIND_DESK, &lsn, &row);
        if (err == ASSAY_OK) {
            err = assay_validity_of(validity, &row.record, &by);
        }
        if (err == ASSAY_OK && by.state == ASSAY_STANDS &&
            assay_id_equal(&by.authority->team, team) &&
            assay_desk_node_of(&row.record, &node) &&
            !was_removed_before(view, validity, &row.record, by.authority,
                                since_s)) {
            add_node(wanted, &node);
            count++;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err add_teams(struct store_view *view, uint64_t since_s,
                                struct assay_buffer *wanted)
{
    struct store_teams teams = {NULL, 0};
    struct assay_validity *validity = NULL;
    enum assay_err err = store_followed_teams(
        view->ledger, view, &(struct store_teams){0}, 0, &teams);

    if (err == ASSAY_OK) {
        err = store_view_validity(view, &validity);
    }
    for (size_t i = 0; err == ASSAY_OK && i < teams.count; i++) {
        err = add_current(view, validity, &teams.ids[i], wanted);
    }
    for (size_t i = 0; err == ASSAY_OK && i < teams.count; i++) {
        err = add_former(view, validity, &teams.ids[i], since_s, wanted);
    }
    store_teams_clear(&teams);
    return err;
}

enum assay_err store_receipts_wanted(struct store_ledger *ledger,
                                     const struct assay_key *first_node,
                                     uint64_t now_s,
                                     struct assay_buffer *wanted)
{
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    assay_buffer_clear(wanted);
    if (first_node != NULL) {
        const struct store_series stamps = {.node = *first_node,
                                            .is_stamped = true};

        SYSTEM_ARRAY_ADD(wanted, stamps);
    }
    if (err == ASSAY_OK) {
        err =
            add_teams(view, first_node != NULL ? 0 : now_s - FORMER_S, wanted);
    }
    store_view_end(view);
    return err == ASSAY_OK ? assay_buffer_err(wanted) : err;
}

static void write_entry(const struct store_series *series,
                        struct assay_cbor_writer *want)
{
    assay_cbor_write_bytes(
        want, (struct assay_bytes){series->node.bytes, ASSAY_KEY_SIZE});
    assay_cbor_write_bool(want, series->is_stamped);
    assay_cbor_write_uint(want, series->last);
}

/* False at the end of a want, and where it is malformed. */
static bool read_entry(struct assay_cbor_reader *want,
                       struct store_series *series_out)
{
    if (assay_cbor_peek(want) == ASSAY_CBOR_NOTHING) {
        return false;
    }
    *series_out = (struct store_series){.slot = 0};
    assay_cbor_read_fixed(want, series_out->node.bytes, ASSAY_KEY_SIZE);
    series_out->is_stamped = assay_cbor_read_bool(want);
    series_out->last = assay_cbor_read_uint(want);
    return want->err == ASSAY_OK;
}

static bool has_grown(struct store_view *view,
                      const struct store_series *series, uint64_t since_s)
{
    struct assay_testimony newest;
    uint64_t row = 0;

    return store_series_row(view, series, series->last, &row) == ASSAY_OK &&
           store_receipts_get(view, row, &newest) == ASSAY_OK &&
           newest.received_s >= since_s;
}

enum assay_err store_receipts_write_want(struct store_ledger *ledger,
                                         const struct assay_buffer *wanted,
                                         uint64_t since_s,
                                         struct assay_cbor_writer *want)
{
    const struct store_series *all = system_array_items(wanted);
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    for (size_t i = 0; err == ASSAY_OK && i < wanted->len / sizeof(*all); i++) {
        struct store_series series = all[i];

        err = store_series_find(view, &series);
        if (since_s == 0 || has_grown(view, &series, since_s)) {
            write_entry(&series, want);
        }
    }
    store_view_end(view);
    return err;
}

enum assay_err store_receipts_write_lacking(struct store_ledger *ledger,
                                            const struct assay_buffer *wanted,
                                            struct assay_bytes peers_want,
                                            struct assay_cbor_writer *want)
{
    struct assay_cbor_reader reader;
    struct store_series theirs;
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    assay_cbor_reader_init(&reader, peers_want);
    while (err == ASSAY_OK && read_entry(&reader, &theirs)) {
        struct store_series ours = theirs;

        err = store_series_find(view, &ours);
        if (err == ASSAY_OK && ours.last < theirs.last &&
            system_array_has(wanted, &ours, sizeof(ours), compare_series)) {
            write_entry(&ours, want);
        }
    }
    store_view_end(view);
    return err;
}

bool store_receipts_wanted_equal(const struct assay_buffer *left,
                                 const struct assay_buffer *right)
{
    bool is_equal = left->len == right->len;

    for (size_t at = 0; is_equal && at < left->len;
         at += sizeof(struct store_series)) {
        is_equal = compare_series(left->data + at, right->data + at) == 0;
    }
    return is_equal;
}

/* ASSAY_E_LIMIT once the answer is full. */
static enum assay_err write_series(struct store_view *view,
                                   struct store_series *series, uint64_t after,
                                   struct assay_cbor_writer *answer)
{
    struct assay_testimony testimony;
    uint64_t row = 0;
    enum assay_err err = store_series_find(view, series);

    for (; err == ASSAY_OK && after < series->last; after++) {
        const struct assay_cbor_writer before = *answer;

        err = store_series_row(view, series, after + 1, &row);
        if (err == ASSAY_OK) {
            err = store_receipts_get(view, row, &testimony);
        }
        if (err == ASSAY_OK) {
            assay_cbor_write_uint(answer, testimony.received_s);
            assay_receipt_write(&testimony.receipt, answer);
        }
        if (answer->has_overflowed) {
            *answer = before;
            return ASSAY_E_LIMIT;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_receipts_answer(struct store_ledger *ledger,
                                     struct assay_bytes want,
                                     struct assay_cbor_writer *answer)
{
    struct assay_cbor_reader reader;
    struct store_series series;
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    assay_cbor_reader_init(&reader, want);
    while (err == ASSAY_OK && read_entry(&reader, &series)) {
        err = write_series(view, &series, series.last, answer);
    }
    store_view_end(view);
    return err == ASSAY_E_LIMIT ? ASSAY_OK : err;
}

/* PROTOCOL 7.4: "A side MUST accept a receipt that has a time-stamp token only
 * from the node that signed it." Nothing but that node's word covers the
 * authority's name. */
static bool is_wanted(const struct store_receipts_intake *intake,
                      const struct store_series *series)
{
    return system_array_has(intake->wanted, series, sizeof(*series),
                            compare_series) &&
           (!series->is_stamped ||
            (intake->first_node != NULL &&
             assay_key_equal(&series->node, intake->first_node)));
}

/* Checks the signatures before the write lock is taken. */
static void pick(struct assay_bytes answer,
                 struct store_receipts_intake *intake,
                 struct assay_buffer *picked)
{
    struct assay_cbor_reader reader;

    assay_cbor_reader_init(&reader, answer);
    while (!intake->has_forgery &&
           assay_cbor_peek(&reader) != ASSAY_CBOR_NOTHING) {
        struct assay_testimony got = {.received_s =
                                          assay_cbor_read_uint(&reader)};

        if (intake->first_node == NULL || got.received_s > ASSAY_NUMBER_MAX) {
            got.received_s = intake->now_s;
        }
        assay_receipt_read(&reader, &got.receipt);
        intake->has_forgery =
            reader.err != ASSAY_OK || got.receipt.places.len > 0 ||
            assay_receipt_check(&got.receipt, &got.node) != ASSAY_OK;
        if (!intake->has_forgery &&
            is_wanted(intake, &(struct store_series){
                                  .node = got.node,
                                  .is_stamped = got.receipt.is_stamped})) {
            SYSTEM_ARRAY_ADD(picked, got);
        }
    }
}

enum assay_err store_receipts_take(struct store_ledger *ledger,
                                   struct assay_bytes answer,
                                   struct store_receipts_intake *intake)
{
    struct assay_buffer picked = {0};
    struct store_batch *batch = NULL;

    pick(answer, intake, &picked);
    const struct assay_testimony *all = system_array_items(&picked);
    enum assay_err err = assay_buffer_err(&picked);

    if (err == ASSAY_OK && picked.len > 0) {
        err = store_batch_begin(ledger, intake->now_s, &batch);
    }
    for (size_t i = 0; err == ASSAY_OK && i < picked.len / sizeof(*all); i++) {
        struct store_series series = {.node = all[i].node,
                                      .is_stamped = all[i].receipt.is_stamped};

        err = store_series_append(batch, &series, &all[i].receipt,
                                  all[i].received_s);
        intake->added_count += err == ASSAY_OK;
        err = err == ASSAY_E_SEQ ? ASSAY_OK : err;
    }
    assay_buffer_clear(&picked);
    if (err == ASSAY_OK && intake->added_count > 0) {
        return store_batch_commit(batch);
    }
    store_batch_abort(batch);
    return err;
}
