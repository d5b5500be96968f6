/* SPDX-License-Identifier: Apache-2.0 */
/* Two nodes of a desk, which also have a neighbour's records. */
#include "store/desk/decision.h"

#include "store/desk/imports.h"
#include "store/desk/reports.h"
#include "store/erasure/tidy.h"
#include "store/teams/choices.h"
#include "test_ledger.h"
#include "testing.h"

#define ASSERT_OK(call) assert_int_equal((call), ASSAY_OK)

#define YEAR_S (UINT64_C(365) * 24 * 60 * 60)

static struct test_ledger nodes[2];
static struct history *history;
static size_t root;
static size_t claim;
static size_t neighbour;
static size_t objection;   /* The neighbour's, to the desk's claim. */
static size_t other_claim; /* The neighbour's. */

static const struct assay_id *id_of(size_t index)
{
    return &history_item(history, index)->id;
}

static int make_nodes(void **state)
{
    (void)state;
    history = history_new(26);
    root = history_found(history);
    claim = history_claim(history, root);
    neighbour = history_found(history);
    objection = history_challenge(history, neighbour, claim);
    other_claim = history_claim(history, neighbour);
    for (size_t i = 0; i < 2; i++) {
        test_ledger_make(&nodes[i]);
        test_ledger_fill(&nodes[i], history, NULL, history_count(history));
    }
    return 0;
}

static int remove_nodes(void **state)
{
    (void)state;
    test_ledger_remove(&nodes[0]);
    test_ledger_remove(&nodes[1]);
    history_free(history);
    return 0;
}

static struct store_view *view_of(size_t node)
{
    struct store_view *view = NULL;

    ASSERT_OK(store_view_begin(nodes[node].ledger, STORE_NOW, &view));
    return view;
}

/* reason NULL shows it again. */
static void hide(size_t node, size_t record, const char *reason)
{
    struct store_batch *batch = test_ledger_begin(&nodes[node], TEST_NOW_S);

    ASSERT_OK(
        reason == NULL
            ? store_choice_remove(batch, STORE_CHOICE_HIDDEN, id_of(record))
            : store_choice_put(batch, STORE_CHOICE_HIDDEN, id_of(record),
                               assay_bytes_of(reason)));
    test_ledger_commit(batch);
}

static void erase(size_t node, size_t record)
{
    struct store_batch *batch = test_ledger_begin(&nodes[node], TEST_NOW_S);

    ASSERT_OK(store_batch_erase(batch, id_of(record), NULL,
                                assay_bytes_of("court order")));
    test_ledger_commit(batch);
}

static void merge_one(size_t node, struct store_decision decision)
{
    struct assay_buffer piece = {0};

    store_decision_add(&piece, &decision);
    ASSERT_OK(store_decisions_merge(nodes[node].ledger, id_of(root),
                                    assay_buffer_bytes(&piece), TEST_NOW_S));
    assay_buffer_clear(&piece);
}

/* Returns how many bytes went over. */
static size_t send_from(size_t node)
{
    struct store_decisions_cursor cursor = {0};
    struct assay_buffer piece = {0};
    size_t len = 0;

    while (!cursor.is_done) {
        struct store_view *view = view_of(node);

        ASSERT_OK(store_decisions_list(view, id_of(root), &cursor, &piece));
        store_view_end(view);
        ASSERT_OK(store_decisions_merge(nodes[1 - node].ledger, id_of(root),
                                        assay_buffer_bytes(&piece),
                                        TEST_NOW_S));
        len += piece.len;
    }
    assay_buffer_clear(&piece);
    return len;
}

static void update(size_t node, struct store_decisions_digest *digest)
{
    struct store_view *view = view_of(node);

    ASSERT_OK(store_decisions_digest(view, id_of(root), TEST_NOW_S, digest));
    store_view_end(view);
}

/* One round must be enough, and a second one must write nothing. */
static void exchange(void)
{
    struct store_decisions_digest digests[2] = {0};

    send_from(0);
    send_from(1);
    for (size_t node = 0; node < 2; node++) {
        const uint64_t commits = store_ledger_commits(nodes[1 - node].ledger);

        update(node, &digests[node]);
        send_from(node);
        assert_int_equal(store_ledger_commits(nodes[1 - node].ledger), commits);
    }
    assert_memory_equal(digests[0].hash, digests[1].hash, ASSAY_HASH_SIZE);
}

struct seen {
    bool is_hidden;
    bool is_hidden_for_desk;
    bool is_erased;
};

static struct seen see(size_t node, size_t record)
{
    struct store_view *view = view_of(node);
    struct store_choice choice;
    struct store_row row;

    ASSERT_OK(store_view_by_id(view, id_of(record), &row));
    const struct seen seen = {
        store_choice_get(view, STORE_CHOICE_HIDDEN, id_of(record), &choice) ==
            ASSAY_OK,
        store_choice_desk_hides(view, id_of(root), id_of(record)) == ASSAY_OK,
        row.is_erased};
    store_view_end(view);
    return seen;
}

static void hiding_and_showing_again_travel(void **state)
{
    (void)state;
    hide(0, claim, "names a minor");
    exchange();
    assert_true(see(1, claim).is_hidden);

    hide(1, claim, NULL);
    assert_false(see(1, claim).is_hidden_for_desk);
    exchange();
    assert_false(see(0, claim).is_hidden);
}

static void erasing_travels_with_the_import_mark(void **state)
{
    const struct assay_id key = {{7}};
    struct store_mark_value mark = {.record = *id_of(claim)};
    struct store_batch *batch = test_ledger_begin(&nodes[0], TEST_NOW_S);

    (void)state;
    ASSERT_OK(store_import_mark(batch, &key, &mark));
    test_ledger_commit(batch);
    assert_int_equal(send_from(0), 0);
    erase(0, claim);
    exchange();

    struct store_view *view = view_of(1);
    ASSERT_OK(store_import_find_mark(view, &key, &mark));
    store_view_end(view);
    assert_true(see(1, claim).is_erased);
}

static void another_teams_record_is_hidden_for_the_desk_alone(void **state)
{
    struct store_decision heard = {.sort = STORE_DECISION_HIDDEN,
                                   .id = *id_of(objection)};

    (void)state;
    erase(0, objection);
    exchange();
    assert_true(see(1, objection).is_hidden_for_desk);
    assert_false(see(1, objection).is_hidden);
    assert_false(see(1, objection).is_erased);

    struct store_view *view = view_of(1);
    ASSERT_OK(store_heard_get(view, id_of(root), &heard));
    assert_int_equal(heard.value.len, 0);
    store_view_end(view);

    hide(1, objection, NULL);
    assert_false(see(1, objection).is_hidden_for_desk);
}

static void what_is_not_the_desks_stays_at_home(void **state)
{
    (void)state;
    hide(0, other_claim, "the neighbour's affair");
    hide(0, root, "the host's affair");
    assert_int_equal(send_from(0), 0);
}

static void merging_cannot_touch_a_neighbour(void **state)
{
    struct store_decision decision = {
        .id = *id_of(other_claim), .at_s = TEST_NOW_S + 9, .is_on = true};

    (void)state;
    hide(0, other_claim, "the neighbour's affair");
    decision.sort = STORE_DECISION_ERASED;
    merge_one(0, decision);
    decision.sort = STORE_DECISION_HIDDEN;
    decision.is_on = false;
    merge_one(0, decision);
    assert_false(see(0, other_claim).is_erased);
    assert_true(see(0, other_claim).is_hidden);
}

static void a_decision_waits_for_its_record(void **state)
{
    const size_t late[] = {history_claim(history, root),
                           history_claim(history, neighbour)};

    (void)state;
    for (size_t i = 0; i < 2; i++) {
        merge_one(1, (struct store_decision){.sort = STORE_DECISION_ERASED,
                                             .id = *id_of(late[i]),
                                             .at_s = TEST_NOW_S,
                                             .is_on = true});
    }
    test_ledger_fill(&nodes[1], history, late, 2);
    ASSERT_OK(store_tidy(nodes[1].ledger, STORE_TIDY_DUE, TEST_NOW_S));
    assert_true(see(1, late[0]).is_erased);
    assert_false(see(1, late[1]).is_erased);
    assert_false(
        store_tidy_is_due(nodes[1].ledger, STORE_TIDY_DUE, TEST_NOW_S));
}

static void a_time_in_the_future_pins_nothing(void **state)
{
    struct store_decision decision = {.sort = STORE_DECISION_HIDDEN,
                                      .id = *id_of(claim),
                                      .at_s = UINT64_MAX,
                                      .is_on = true};

    (void)state;
    merge_one(0, decision);
    assert_false(see(0, claim).is_hidden);
    decision.at_s = TEST_NOW_S + 50 * YEAR_S;
    merge_one(0, decision);
    exchange();
    hide(1, claim, NULL);
    exchange();
    assert_false(see(0, claim).is_hidden);
}

static size_t count_open(size_t node)
{
    struct assay_buffer numbers = {0};

    ASSERT_OK(store_reports_numbers(nodes[node].ledger, id_of(root), false,
                                    &numbers));
    const size_t count = numbers.len / sizeof(uint64_t);
    assay_buffer_clear(&numbers);
    return count;
}

static void reports_travel_in_pieces_and_stay_closed(void **state)
{
    static const uint8_t text[STORE_REPORT_SIZE_MAX];
    const struct assay_bytes bytes = {text, sizeof(text)};

    (void)state;
    for (uint64_t number = 1; number <= 3; number++) {
        ASSERT_OK(
            store_reports_add(nodes[0].ledger, id_of(root), number, bytes));
    }
    exchange();
    ASSERT_OK(store_reports_close(nodes[1].ledger, id_of(root), 2));
    exchange();
    assert_int_equal(count_open(0), 2);

    ASSERT_OK(store_reports_add(nodes[0].ledger, id_of(root), 2, bytes));
    exchange();
    assert_int_equal(count_open(1), 3);
}

static void a_partner_and_its_end_travel(void **state)
{
    struct store_partner partner = {.desk = *id_of(root),
                                    .sort = STORE_PARTNER,
                                    .team = *id_of(neighbour),
                                    .name = assay_bytes_of("Dune Desk")};
    struct store_decisions_digest before = {0};
    struct store_batch *batch = NULL;

    (void)state;
    update(0, &before);
    batch = test_ledger_begin(&nodes[0], TEST_NOW_S);
    ASSERT_OK(store_partner_put(batch, &partner));
    test_ledger_commit(batch);

    struct store_decisions_digest after = before;
    update(0, &after);
    assert_memory_not_equal(before.hash, after.hash, ASSAY_HASH_SIZE);
    exchange();
    batch = test_ledger_begin(&nodes[1], TEST_NOW_S);
    ASSERT_OK(store_partner_end(batch, &partner));
    test_ledger_commit(batch);
    exchange();

    struct store_view *view = view_of(0);
    assert_int_equal(store_partner_find(view, TEST_NOW_S, &partner),
                     ASSAY_E_NOT_FOUND);
    store_view_end(view);
}

static void any_order_of_deciding_converges(void **state)
{
    static const char *const reasons[] = {"a", "b", "longer"};
    const size_t records[] = {claim, objection, other_claim};

    (void)state;
    for (size_t step = 0; step < 60; step++) {
        const size_t node = history_below(history, 2);
        const size_t record = records[history_below(history, 3)];

        hide(node, record,
             see(node, record).is_hidden ? NULL
                                         : reasons[history_below(history, 3)]);
        if (step == 20 || step == 40) {
            erase(node, records[step / 40]);
        }
        if (history_once_in(history, 4)) {
            exchange();
            assert_int_equal(see(0, claim).is_hidden, see(1, claim).is_hidden);
        }
    }
}

static void a_cut_piece_changes_nothing(void **state)
{
    const struct store_decision decision = {
        .sort = STORE_DECISION_HIDDEN, .id = *id_of(claim), .is_on = true};
    struct assay_buffer piece = {0};

    (void)state;
    store_decision_add(&piece, &decision);
    const size_t first_len = piece.len;
    store_decision_add(&piece, &decision);
    while (--piece.len > first_len) {
        assert_int_equal(store_decisions_merge(nodes[0].ledger, id_of(root),
                                               assay_buffer_bytes(&piece),
                                               TEST_NOW_S),
                         ASSAY_E_MALFORMED);
    }
    assert_false(see(0, claim).is_hidden);
    assay_buffer_clear(&piece);
}

#define TEST(name)                                                             \
    cmocka_unit_test_setup_teardown(name, make_nodes, remove_nodes)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(hiding_and_showing_again_travel),
        TEST(erasing_travels_with_the_import_mark),
        TEST(another_teams_record_is_hidden_for_the_desk_alone),
        TEST(what_is_not_the_desks_stays_at_home),
        TEST(merging_cannot_touch_a_neighbour),
        TEST(a_decision_waits_for_its_record),
        TEST(a_time_in_the_future_pins_nothing),
        TEST(reports_travel_in_pieces_and_stay_closed),
        TEST(a_partner_and_its_end_travel),
        TEST(any_order_of_deciding_converges),
        TEST(a_cut_piece_changes_nothing),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
