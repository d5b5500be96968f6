/* SPDX-License-Identifier: Apache-2.0 */
#include "store/receipts/exchange.h"

#include "protocol/channel/noise.h"
#include "protocol/kinds/roster.h"
#include "protocol/messages/desk.h"
#include "store/transfer/prove.h"
#include "system/array.h"
#include "test_ledger.h"
#include "test_size.h"
#include "testing.h"

#include <stdio.h>
#include <sys/stat.h>

#define WITNESSES 2
#define RECEIPTS_A_DAY 144
#define FULL 256
#define WANT_MAX 64

struct fixture {
    struct history *history;
    struct test_ledger test;
    struct assay_noise_keypair nodes[WITNESSES];
    struct assay_id teams[WITNESSES];
    size_t author;
    uint8_t ids[FULL * ASSAY_ID_SIZE];
};

static void add_witness(struct fixture *fixture, size_t index)
{
    const uint8_t bytes[ASSAY_KEY_SIZE] = {0, (uint8_t)(1 + index)};
    const size_t root = history_found(fixture->history);
    const struct assay_about on = {ASSAY_REL_ON,
                                   history_item(fixture->history, root)->id};
    struct assay_cbor_writer writer;
    uint8_t body[128];

    fixture->teams[index] = on.id;
    assay_noise_keypair_make(bytes, &fixture->nodes[index]);
    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_desk_write(&fixture->nodes[index].key, ASSAY_BYTES_NONE, bytes,
                     &writer);
    (void)history_say(fixture->history, root, ASSAY_KIND_DESK, &on, 1,
                      (struct assay_bytes){body, writer.len});
}

static int set_up(void **state)
{
    static struct fixture fixture;

    fixture = (struct fixture){.history = history_new(9)};
    for (size_t i = 0; i < WITNESSES; i++) {
        add_witness(&fixture, i);
    }
    fixture.author = history_found(fixture.history);
    test_ledger_make(&fixture.test);
    *state = &fixture;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *fixture = *state;

    history_free(fixture->history);
    test_ledger_remove(&fixture->test);
    return 0;
}

/* Appends a receipt for so many made-up ids, of which one may be given. */
static void append(struct fixture *fixture, struct store_batch *batch,
                   size_t witness, size_t count, const struct assay_id *id)
{
    struct store_series series = {.node = fixture->nodes[witness].key};
    struct assay_receipt receipt = {
        .time_s = TEST_NOW_S, .ids = {fixture->ids, count * ASSAY_ID_SIZE}};

    for (size_t i = 0; i < receipt.ids.len; i++) {
        fixture->ids[i] = (uint8_t)history_draw(fixture->history);
    }
    if (id != NULL) {
        memcpy(fixture->ids, id->hash, ASSAY_ID_SIZE);
    }
    assert_int_equal(store_series_find(store_batch_view(batch), &series),
                     ASSAY_OK);
    receipt.number = series.last + 1;
    assay_receipt_sign(&receipt, fixture->nodes[witness].secret);
    assert_int_equal(store_series_append(batch, &series, &receipt, TEST_NOW_S),
                     ASSAY_OK);
}

static void append_days(struct fixture *fixture, size_t days)
{
    for (size_t hour = 0; hour < 24 * days; hour++) {
        struct store_batch *batch =
            test_ledger_begin(&fixture->test, TEST_NOW_S);

        for (size_t i = 0; i < RECEIPTS_A_DAY / 24; i++) {
            append(fixture, batch, 0, 6, NULL);
        }
        test_ledger_commit(batch);
    }
}

static size_t disk_size(const struct test_ledger *test)
{
    char path[2 * TEST_PATH_MAX];
    struct stat info;

    (void)snprintf(path, sizeof(path), "%s/db/data.mdb", test->dir);
    assert_int_equal(stat(path, &info), 0);
    return (size_t)info.st_blocks * 512;
}

static void a_busy_partner_costs_under_50_mb_a_year(void **state)
{
    struct fixture *fixture = *state;
    const size_t days = TEST_SIZE(10, 365);

    append_days(fixture, 1);
    const size_t before = disk_size(&fixture->test);

    append_days(fixture, days);
    const size_t year = (disk_size(&fixture->test) - before) * 365 / days;

    print_message("six ids every ten minutes: %zu bytes a year\n", year);
    assert_in_range(year, 1, 50000000);
}

static size_t proof_len(struct fixture *fixture, size_t claim, size_t count)
{
    const struct store_prove_options options = {.teams = fixture->teams,
                                                .team_count = count};
    struct store_proof proof = {0};
    struct store_view *view = NULL;

    assert_int_equal(store_view_begin(fixture->test.ledger, STORE_NOW, &view),
                     ASSAY_OK);
    assert_int_equal(
        store_prove_with(view, &history_item(fixture->history, claim)->id,
                         &options, &proof),
        ASSAY_OK);
    const size_t len = proof.len;

    store_proof_clear(&proof);
    store_view_end(view);
    return len;
}

/* Each verdict comes at another time, and in a full receipt. */
static void two_witnesses_add_at_most_5_kb(void **state)
{
    struct fixture *fixture = *state;
    struct history *history = fixture->history;
    const size_t claim = history_claim(history, fixture->author);
    size_t verdicts[3];

    for (size_t i = 0; i < 3; i++) {
        verdicts[i] = history_verdict(history, fixture->author, claim,
                                      ASSAY_RATING_FALSE, NULL, 0);
        for (size_t j = 0; j < TEST_SIZE(100, 3000); j++) {
            (void)history_claim(history, fixture->author);
        }
    }
    test_ledger_fill(&fixture->test, history, NULL, history_count(history));
    struct store_batch *batch = test_ledger_begin(&fixture->test, TEST_NOW_S);

    for (size_t i = 0; i < (size_t)3 * WITNESSES; i++) {
        append(fixture, batch, i / 3, FULL,
               &history_item(history, verdicts[i % 3])->id);
    }
    test_ledger_commit(batch);
    const size_t added =
        proof_len(fixture, claim, WITNESSES) - proof_len(fixture, claim, 0);

    print_message("two witnesses of three verdicts: %zu bytes\n", added);
    assert_in_range(added, 6 * 8 * ASSAY_HASH_SIZE, 5000);
}

/* What the fixture's ledger answers when another one wants the first series. */
static struct assay_bytes answer_to(struct fixture *fixture,
                                    struct test_ledger *asker,
                                    const struct assay_buffer *wanted,
                                    uint8_t space[ASSAY_DESK_DATA_MAX])
{
    struct assay_cbor_writer want;
    struct assay_cbor_writer answer;
    uint8_t small[64];

    assay_cbor_writer_init(&want, small, sizeof(small));
    assay_cbor_writer_init(&answer, space, ASSAY_DESK_DATA_MAX);
    assert_int_equal(store_receipts_write_want(asker->ledger, wanted, 0, &want),
                     ASSAY_OK);
    assert_int_equal(
        store_receipts_answer(fixture->test.ledger,
                              (struct assay_bytes){small, want.len}, &answer),
        ASSAY_OK);
    return (struct assay_bytes){space, answer.len};
}

static struct store_receipts_intake take(struct test_ledger *asker,
                                         const struct assay_buffer *wanted,
                                         struct assay_bytes answer)
{
    struct store_receipts_intake intake = {.wanted = wanted,
                                           .now_s = TEST_NOW_S};

    assert_int_equal(store_receipts_take(asker->ledger, answer, &intake),
                     ASSAY_OK);
    return intake;
}

static void a_series_is_taken_once_whole_and_only_if_wanted(void **state)
{
    static uint8_t space[ASSAY_DESK_DATA_MAX];
    struct fixture *fixture = *state;
    const struct store_series series = {.node = fixture->nodes[0].key};
    struct assay_buffer wanted = {0};
    struct test_ledger asker;
    size_t count = 0;

    append_days(fixture, 2);
    test_ledger_make(&asker);
    SYSTEM_ARRAY_ADD(&wanted, series);
    struct assay_bytes answer = answer_to(fixture, &asker, &wanted, space);

    assert_int_equal(
        take(&asker, &(struct assay_buffer){0}, answer).added_count, 0);
    space[answer.len - 1] ^= 1;
    for (bool is_first = true; answer.len > 0; is_first = false) {
        const struct store_receipts_intake intake =
            take(&asker, &wanted, answer);

        assert_int_equal(intake.has_forgery, is_first);
        assert_int_equal(take(&asker, &wanted, answer).added_count, 0);
        count += intake.added_count;
        answer = answer_to(fixture, &asker, &wanted, space);
    }
    assert_int_equal(count, 2 * RECEIPTS_A_DAY);
    test_ledger_check(&asker);
    test_ledger_remove(&asker);
    assay_buffer_clear(&wanted);
}

static size_t news_len(struct fixture *fixture,
                       const struct assay_buffer *wanted, uint64_t since_s,
                       uint8_t space[WANT_MAX])
{
    struct assay_cbor_writer want;

    assay_cbor_writer_init(&want, space, WANT_MAX);
    assert_int_equal(
        store_receipts_write_want(fixture->test.ledger, wanted, since_s, &want),
        ASSAY_OK);
    return want.len;
}

static size_t lacking_len(struct test_ledger *test,
                          const struct assay_buffer *wanted,
                          struct assay_bytes peers_want)
{
    struct assay_cbor_writer want;
    uint8_t space[WANT_MAX];

    assay_cbor_writer_init(&want, space, sizeof(space));
    assert_int_equal(
        store_receipts_write_lacking(test->ledger, wanted, peers_want, &want),
        ASSAY_OK);
    return want.len;
}

static void only_news_are_told_and_only_what_lacks_is_asked_back(void **state)
{
    struct fixture *fixture = *state;
    const struct store_series series = {.node = fixture->nodes[0].key};
    struct store_batch *batch = test_ledger_begin(&fixture->test, TEST_NOW_S);
    struct assay_buffer wanted = {0};
    struct test_ledger peer;
    uint8_t space[WANT_MAX];

    append(fixture, batch, 0, 1, NULL);
    test_ledger_commit(batch);
    test_ledger_make(&peer);
    SYSTEM_ARRAY_ADD(&wanted, series);
    assert_int_equal(news_len(fixture, &wanted, TEST_NOW_S + 1, space), 0);
    const struct assay_bytes news = {
        space, news_len(fixture, &wanted, TEST_NOW_S, space)};
    const struct assay_bytes cut = {space, news.len - 1};

    assert_int_equal(news.len, 36);
    assert_int_equal(lacking_len(&peer, &wanted, news), 36);
    assert_int_equal(lacking_len(&peer, &wanted, cut), 0);
    assert_int_equal(lacking_len(&peer, &(struct assay_buffer){0}, news), 0);
    assert_int_equal(lacking_len(&fixture->test, &wanted, news), 0);
    test_ledger_remove(&peer);
    assay_buffer_clear(&wanted);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_busy_partner_costs_under_50_mb_a_year),
        TEST(two_witnesses_add_at_most_5_kb),
        TEST(a_series_is_taken_once_whole_and_only_if_wanted),
        TEST(only_news_are_told_and_only_what_lacks_is_asked_back),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
