/* SPDX-License-Identifier: Apache-2.0 */
/* Who witnesses a verdict in an alliance, in virtual time: first by the rule
 * alone, then with a real ledger for each node that runs. */
#include "store/receipts/ranking.h"

#include "protocol/messages/desk.h"
#include "store/receipts/exchange.h"
#include "store/receipts/signing.h"
#include "store/receipts/standby.h"
#include "store/receipts/witnesses.h"
#include "store/teams/hosted.h"
#include "store/teams/partners.h"
#include "store/write/author.h"
#include "test_ledger.h"
#include "testing.h"

#define MEMBERS ASSAY_ROSTER_MAX
#define AUTHORS 50
#define RUNNING_MAX 12
#define INTERVAL_S 600
#define HOUR_S UINT64_C(3600)
#define DAY_S (24 * HOUR_S)
#define LAST_WAIT_S (3 * HOUR_S)

/* The first member keeps the alliance, and writes the verdicts. */
#define AUTHOR 0

struct node {
    struct test_ledger test;
    struct store_node_key key;
    struct store_receipt_signer signer;
};

struct fixture {
    struct history *history;
    struct assay_roster roster;
    size_t roots[MEMBERS];
    size_t desk_records[MEMBERS];
    size_t shared_count; /* Records of the history that every ledger has. */
    struct node nodes[RUNNING_MAX];
    size_t node_count;
    uint64_t now_s;
};

static const uint8_t salt[ASSAY_SALT_SIZE];

static struct assay_id id_of(const struct fixture *fixture, size_t index)
{
    return history_item(fixture->history, index)->id;
}

static struct assay_noise_keypair pair_of(size_t number)
{
    const uint8_t bytes[ASSAY_KEY_SIZE] = {0, (uint8_t)number, 1};
    struct assay_noise_keypair pair;

    assay_noise_keypair_make(bytes, &pair);
    return pair;
}

static size_t name_node(struct fixture *fixture, size_t member, size_t number)
{
    const struct assay_key key = pair_of(number).key;
    const struct assay_about on = {ASSAY_REL_ON,
                                   id_of(fixture, fixture->roots[member])};
    struct assay_cbor_writer writer;
    uint8_t body[128];

    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_desk_write(&key, ASSAY_BYTES_NONE, salt, &writer);
    return history_say(fixture->history, fixture->roots[member],
                       ASSAY_KIND_DESK, &on, 1,
                       (struct assay_bytes){body, writer.len});
}

static void add_members(struct fixture *fixture, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        fixture->roots[i] = history_found(fixture->history);
        fixture->desk_records[i] = name_node(fixture, i, i);
        fixture->roster.entries[i] = (struct assay_roster_entry){
            .team = id_of(fixture, fixture->roots[i]), .node = pair_of(i).key};
    }
    fixture->roster.count = count;
}

static int set_up(void **state)
{
    static struct fixture fixture;

    fixture = (struct fixture){.history = history_new(5), .now_s = TEST_NOW_S};
    *state = &fixture;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *fixture = *state;

    for (size_t i = 0; i < fixture->node_count; i++) {
        store_receipt_signer_clear(&fixture->nodes[i].signer);
        test_ledger_remove(&fixture->nodes[i].test);
    }
    history_free(fixture->history);
    return 0;
}

static unsigned tier_of(const struct fixture *fixture, size_t author,
                        size_t member)
{
    const struct assay_roster *roster = &fixture->roster;
    struct store_seats seats = {.count = roster->count};

    for (size_t i = 0; i < roster->count; i++) {
        seats.keys[i] = roster->entries[i].node;
    }
    return store_ranking_tier(&seats, &roster->entries[author],
                              &roster->entries[member].node);
}

/* --- The rule alone */

/* One member in each gap runs. Each signs at its own moment of the interval,
 * and a receipt takes ten rounds to reach the others. */
static size_t count_signers(struct fixture *fixture, size_t author, size_t gap)
{
    const uint64_t spread_s = (uint64_t)10 * STORE_RECEIPTS_ROUND_S;
    unsigned tiers[MEMBERS];
    uint64_t arrivals_s[MEMBERS];
    size_t count = 0;

    for (size_t i = 0; i < MEMBERS; i += gap) {
        tiers[i] = i == author ? UINT8_MAX : tier_of(fixture, author, i);
    }
    for (unsigned tier = 0; tier < STORE_TIER_LAST; tier++) {
        for (size_t i = 0; i < MEMBERS; i += gap) {
            const uint64_t time_s = store_ranking_wait_s(tier, INTERVAL_S) +
                                    history_below(fixture->history, INTERVAL_S);
            size_t seen = 0;

            for (size_t j = 0; j < count; j++) {
                seen += arrivals_s[j] <= time_s;
            }
            if (tiers[i] == tier &&
                (tier == 0 || seen < STORE_WITNESSES_ENOUGH)) {
                arrivals_s[count++] = time_s + spread_s;
            }
        }
    }
    return count;
}

static void about_four_of_200_sign_however_many_are_off(void **state)
{
    static const size_t gaps[] = {1, 2, 5, 40};
    struct fixture *fixture = *state;

    add_members(fixture, MEMBERS);
    for (size_t i = 0; i < sizeof(gaps) / sizeof(*gaps); i++) {
        size_t total = 0;
        size_t most = 0;

        for (size_t author = 0; author < AUTHORS; author++) {
            const size_t count = count_signers(fixture, author, gaps[i]);

            assert_true(count >= STORE_WITNESSES_ENOUGH);
            total += count;
            most = count > most ? count : most;
        }
        print_message("%zu of 200 run: %.1f witnesses, %zu at most\n",
                      MEMBERS / gaps[i], (double)total / AUTHORS, most);
        assert_in_range(total, 1, (gaps[i] == 1 ? 4 : 5) * AUTHORS);
    }
}

static void the_last_tier_waits_well_under_a_day(void **state)
{
    (void)state;
    assert_int_equal(store_ranking_wait_s(0, INTERVAL_S), 0);
    assert_int_equal(store_ranking_wait_s(1, 1), 31);
    assert_int_equal(store_ranking_wait_s(1, INTERVAL_S), 20 * 60);
    assert_int_equal(store_ranking_wait_s(STORE_TIER_LAST, HOUR_S),
                     14 * HOUR_S);
}

/* --- Real ledgers */

static struct assay_id write_as_author(const struct fixture *fixture,
                                       struct store_batch *batch,
                                       struct store_draft *draft)
{
    const size_t root = fixture->roots[AUTHOR];
    struct assay_id id;

    draft->grant_id = id_of(fixture, root);
    assert_int_equal(store_author_write(batch, draft,
                                        history_secret(fixture->history, root),
                                        &id, NULL),
                     ASSAY_OK);
    return id;
}

static void write_roster(const struct fixture *fixture,
                         struct store_batch *batch)
{
    static uint8_t body[ASSAY_RECORD_MAX];
    const struct assay_roster *roster = &fixture->roster;
    struct store_draft draft = {
        .kind = ASSAY_KIND_ROSTER,
        .time_s = TEST_NOW_S,
        .about = {{ASSAY_REL_ON, roster->entries[AUTHOR].team}},
        .about_count = 1};
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_cbor_write_map(&writer, 3);
    assay_cbor_write_uint(&writer, 0);
    assay_cbor_write_bytes(&writer, (struct assay_bytes){salt, sizeof(salt)});
    assay_cbor_write_uint(&writer, 1);
    assay_cbor_write_text(&writer, assay_bytes_of("Alliance"));
    assay_cbor_write_uint(&writer, 2);
    assay_cbor_write_array(&writer, roster->count);
    for (size_t i = 0; i < roster->count; i++) {
        const struct assay_roster_entry *entry = &roster->entries[i];

        assay_cbor_write_array(&writer, 2);
        assay_cbor_write_bytes(
            &writer, (struct assay_bytes){entry->team.hash, ASSAY_ID_SIZE});
        assay_cbor_write_bytes(
            &writer, (struct assay_bytes){entry->node.bytes, ASSAY_KEY_SIZE});
    }
    assert_int_equal(assay_cbor_writer_finish(&writer, &draft.body), ASSAY_OK);
    (void)write_as_author(fixture, batch, &draft);
}

static void tie(struct fixture *fixture, struct store_batch *batch,
                size_t member, enum store_partner_sort sort)
{
    const struct store_partner entry = {
        .desk = fixture->roster.entries[member].team,
        .sort = sort,
        .team = fixture->roster.entries[AUTHOR].team};

    assert_int_equal(store_partner_put(batch, &entry), ASSAY_OK);
}

static void restart(struct node *node)
{
    store_receipt_signer_clear(&node->signer);
    node->signer = (struct store_receipt_signer){.ledger = node->test.ledger,
                                                 .key = &node->key,
                                                 .interval_s = INTERVAL_S};
}

/* Starts a member's node with the key of a number. */
static struct node *start(struct fixture *fixture, size_t member, size_t number)
{
    assert_true(fixture->node_count < RUNNING_MAX);
    struct node *node = &fixture->nodes[fixture->node_count++];

    if (fixture->shared_count == 0) {
        fixture->shared_count = history_count(fixture->history);
    }
    test_ledger_make(&node->test);
    test_ledger_fill(&node->test, fixture->history, NULL,
                     fixture->shared_count);
    struct store_batch *batch = test_ledger_begin(&node->test, TEST_NOW_S);

    write_roster(fixture, batch);
    assert_int_equal(
        store_hosted_add(batch, &fixture->roster.entries[member].team),
        ASSAY_OK);
    tie(fixture, batch, member, STORE_ALLIANCE);
    test_ledger_commit(batch);
    node->key.pair = pair_of(number);
    restart(node);
    return node;
}

/* The first member after another one that has this tier for the author. */
static size_t next_of_tier(const struct fixture *fixture, unsigned tier,
                           size_t after)
{
    do {
        after++;
        assert_true(after < fixture->roster.count);
    } while (tier_of(fixture, AUTHOR, after) != tier);
    return after;
}

static void start_of_tier(struct fixture *fixture, unsigned tier, size_t count)
{
    for (size_t member = AUTHOR; count > 0; count--) {
        member = next_of_tier(fixture, tier, member);
        (void)start(fixture, member, member);
    }
}

static void fetch(const struct fixture *fixture, const struct node *to,
                  const struct node *from)
{
    static uint8_t spaces[2][ASSAY_DESK_DATA_MAX];
    const struct store_series series = {.node = from->key.pair.key};
    struct assay_buffer wanted = {0};
    struct store_receipts_intake intake = {.wanted = &wanted,
                                           .now_s = fixture->now_s};
    struct assay_cbor_writer want;
    struct assay_cbor_writer answer;

    assay_buffer_add(&wanted, (struct assay_bytes){(const uint8_t *)&series,
                                                   sizeof(series)});
    assay_cbor_writer_init(&want, spaces[0], sizeof(spaces[0]));
    assay_cbor_writer_init(&answer, spaces[1], sizeof(spaces[1]));
    assert_int_equal(
        store_receipts_write_want(to->test.ledger, &wanted, 0, &want),
        ASSAY_OK);
    assert_int_equal(store_receipts_answer(
                         from->test.ledger,
                         (struct assay_bytes){want.data, want.len}, &answer),
                     ASSAY_OK);
    assert_int_equal(
        store_receipts_take(to->test.ledger,
                            (struct assay_bytes){answer.data, answer.len},
                            &intake),
        ASSAY_OK);
    assay_buffer_clear(&wanted);
}

/* In each interval all nodes sign, and then get each other's receipts. */
static void run(struct fixture *fixture, uint64_t duration_s)
{
    const size_t count = fixture->node_count;

    for (uint64_t done_s = 0; done_s < duration_s; done_s += INTERVAL_S) {
        fixture->now_s += INTERVAL_S;
        for (size_t i = 0; i < count; i++) {
            bool has_more = false;

            assert_int_equal(store_receipts_sign(&fixture->nodes[i].signer,
                                                 fixture->now_s, &has_more),
                             ASSAY_OK);
            assert_false(has_more);
        }
        for (size_t i = 0; i < count * count; i++) {
            fetch(fixture, &fixture->nodes[i / count],
                  &fixture->nodes[i % count]);
        }
    }
}

/* Lets the first receipts be signed, and days pass. */
static void settle(struct fixture *fixture)
{
    run(fixture, INTERVAL_S);
    fixture->now_s += 3 * DAY_S;
}

/* The author's next record reaches all nodes now. */
static struct assay_id spread(struct fixture *fixture,
                              struct store_draft *draft)
{
    struct assay_id id = {{0}};

    for (size_t i = 0; i < fixture->node_count; i++) {
        struct store_batch *batch =
            test_ledger_begin(&fixture->nodes[i].test, fixture->now_s);

        id = write_as_author(fixture, batch, draft);
        test_ledger_commit(batch);
    }
    return id;
}

/* Spreads a claim and a verdict that are dated so long ago. */
static struct assay_id spread_check(struct fixture *fixture, uint64_t age_s,
                                    bool is_draft)
{
    struct history *history = fixture->history;
    const size_t root = fixture->roots[AUTHOR];
    const size_t claim = history_claim(history, root);
    const size_t verdict =
        history_verdict(history, root, claim, ASSAY_RATING_FALSE, NULL, 0);
    struct store_draft draft = {.kind = ASSAY_KIND_CLAIM,
                                .time_s = fixture->now_s - age_s,
                                .body = history_item(history, claim)->body};
    const struct assay_id claim_id = spread(fixture, &draft);

    draft.kind = ASSAY_KIND_VERDICT;
    draft.body = history_item(history, verdict)->body;
    draft.about[0] = (struct assay_about){ASSAY_REL_ON, claim_id};
    draft.about[1] =
        (struct assay_about){ASSAY_REL_HELD_FOR, id_of(fixture, root)};
    draft.about_count = is_draft ? 2 : 1;
    return spread(fixture, &draft);
}

static void spread_release(struct fixture *fixture, struct assay_id verdict)
{
    struct store_draft draft = {.kind = ASSAY_KIND_PUBLISH,
                                .time_s = fixture->now_s,
                                .about = {{ASSAY_REL_RELEASES, verdict}},
                                .about_count = 1};
    struct assay_cbor_writer writer;
    uint8_t body[64];

    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_cbor_write_map(&writer, 1);
    assay_cbor_write_uint(&writer, 0);
    assay_cbor_write_bytes(&writer, (struct assay_bytes){salt, sizeof(salt)});
    assert_int_equal(assay_cbor_writer_finish(&writer, &draft.body), ASSAY_OK);
    (void)spread(fixture, &draft);
}

static struct store_view *first_view(const struct fixture *fixture)
{
    struct store_view *view = NULL;

    assert_int_equal(
        store_view_begin(fixture->nodes[0].test.ledger, STORE_NOW, &view),
        ASSAY_OK);
    return view;
}

static size_t signers_of(const struct fixture *fixture, struct assay_id id)
{
    struct store_view *view = first_view(fixture);
    uint64_t slot = 0;
    uint64_t row = 0;
    size_t count = 0;

    while (store_receipts_next_naming(view, &id, &slot, &row) == ASSAY_OK) {
        count++;
    }
    store_view_end(view);
    return count;
}

static bool accepts_all(void *context, const struct assay_id *team)
{
    (void)context;
    (void)team;
    return true;
}

static enum assay_dating dating_of(const struct fixture *fixture,
                                   struct assay_id id)
{
    struct store_witness_search search = {.view = first_view(fixture),
                                          .accepts = accepts_all};
    struct store_witnesses found = {.count = 0};
    struct store_row row;

    assert_int_equal(store_view_by_id(search.view, &id, &row), ASSAY_OK);
    assert_int_equal(store_witnesses_find(&search, &row.record, &found),
                     ASSAY_OK);
    assert_true(found.count > 0);
    const enum assay_dating dating =
        assay_dating_of(&row.record, found.list, found.count);

    store_witness_search_clear(&search);
    store_view_end(search.view);
    return dating;
}

/* The keys and values that receipts take in the first node's ledger. */
static size_t receipts_size(const struct fixture *fixture)
{
    static const enum store_local_tag tags[] = {
        STORE_LOCAL_SERIES, STORE_LOCAL_WITNESSED, STORE_LOCAL_RECEIPTS};
    struct store_view *view = first_view(fixture);
    struct assay_bytes key;
    struct assay_bytes value;
    uint8_t from[64];
    size_t size = 0;

    for (size_t i = 0; i < sizeof(tags) / sizeof(*tags); i++) {
        struct assay_bytes next = {from, 0};

        while (store_local_next(view, tags[i], next, &key, &value) ==
               ASSAY_OK) {
            size += 1 + key.len + value.len;
            memcpy(from, key.data, key.len);
            from[key.len] = 0;
            next.len = key.len + 1;
        }
    }
    store_view_end(view);
    return size;
}

static void a_lone_verdict_costs_four_receipts(void **state)
{
    struct fixture *fixture = *state;

    add_members(fixture, MEMBERS);
    start_of_tier(fixture, 0, 4);
    start_of_tier(fixture, 1, 2);
    start_of_tier(fixture, 6, 1);
    settle(fixture);
    const size_t before = receipts_size(fixture);
    const struct assay_id verdict = spread_check(fixture, 0, true);

    spread_release(fixture, verdict);
    run(fixture, INTERVAL_S);
    assert_int_equal(signers_of(fixture, verdict), 4);
    restart(&fixture->nodes[4]);
    run(fixture, LAST_WAIT_S);
    const size_t size = receipts_size(fixture) - before;

    print_message("a verdict in receipts of its own: %zu bytes\n", size);
    assert_in_range(size, 1, 1000);
    assert_int_equal(signers_of(fixture, verdict), 4);
    assert_int_equal(signers_of(fixture, fixture->roster.entries[AUTHOR].team),
                     4);
    assert_int_equal(fixture->nodes[4].signer.standby.len, 0);
}

static void five_of_200_give_three_witnesses(void **state)
{
    struct fixture *fixture = *state;

    add_members(fixture, MEMBERS);
    for (unsigned tier = 2; tier < STORE_TIER_LAST; tier++) {
        start_of_tier(fixture, tier, 1);
    }
    settle(fixture);
    const struct assay_id verdict = spread_check(fixture, 0, false);

    run(fixture, store_ranking_wait_s(2, INTERVAL_S));
    assert_int_equal(signers_of(fixture, verdict), 0);
    run(fixture, INTERVAL_S);
    assert_int_equal(signers_of(fixture, verdict), 1);
    run(fixture, LAST_WAIT_S);
    assert_int_equal(signers_of(fixture, verdict), 3);
    assert_int_equal(dating_of(fixture, verdict), ASSAY_DATING_PLAIN);
}

static void in_a_small_alliance_all_sign_at_once(void **state)
{
    struct fixture *fixture = *state;

    add_members(fixture, 6);
    for (size_t member = 1; member < 6; member++) {
        (void)start(fixture, member, member);
    }
    const struct assay_id verdict = spread_check(fixture, 0, false);

    run(fixture, INTERVAL_S);
    assert_int_equal(signers_of(fixture, verdict), 5);
}

static void a_partner_signs_at_once(void **state)
{
    struct fixture *fixture = *state;

    add_members(fixture, 20);
    const size_t member = next_of_tier(fixture, 2, AUTHOR);
    struct store_batch *batch =
        test_ledger_begin(&start(fixture, member, member)->test, TEST_NOW_S);

    tie(fixture, batch, member, STORE_PARTNER);
    test_ledger_commit(batch);
    const struct assay_id verdict = spread_check(fixture, 0, false);

    run(fixture, INTERVAL_S);
    assert_int_equal(signers_of(fixture, verdict), 1);
}

static void a_moved_desk_keeps_its_seat_and_its_laptop_comes_last(void **state)
{
    struct fixture *fixture = *state;

    add_members(fixture, 20);
    const size_t member = next_of_tier(fixture, 0, AUTHOR);

    (void)name_node(fixture, member, MEMBERS);
    (void)name_node(fixture, member, MEMBERS + 1);
    (void)history_retract(fixture->history, fixture->roots[member],
                          fixture->desk_records[member], false);
    (void)start(fixture, member, MEMBERS);
    (void)start(fixture, member, MEMBERS + 1);
    const struct assay_id verdict = spread_check(fixture, 0, false);

    run(fixture, store_ranking_wait_s(STORE_TIER_LAST, INTERVAL_S));
    assert_int_equal(signers_of(fixture, verdict), 1);
    run(fixture, INTERVAL_S);
    assert_int_equal(signers_of(fixture, verdict), 2);
}

static struct fixture *with_one_stand_in(void **state)
{
    add_members(*state, 20);
    start_of_tier(*state, 1, 1);
    return *state;
}

static void a_stand_in_that_was_off_does_not_warn(void **state)
{
    struct fixture *fixture = with_one_stand_in(state);

    settle(fixture);
    const struct assay_id verdict = spread_check(fixture, 0, false);

    run(fixture, INTERVAL_S);
    fixture->now_s += 2 * DAY_S;
    restart(&fixture->nodes[0]);
    run(fixture, INTERVAL_S);
    assert_int_equal(signers_of(fixture, verdict), 0);
    run(fixture, HOUR_S);
    assert_int_equal(dating_of(fixture, verdict), ASSAY_DATING_OLDER);
}

static void a_stand_in_tells_older_work_from_backdating(void **state)
{
    struct fixture *fixture = with_one_stand_in(state);

    run(fixture, HOUR_S);
    const struct assay_id older = spread_check(fixture, 2 * DAY_S, false);

    settle(fixture);
    const struct assay_id backdated = spread_check(fixture, 2 * DAY_S, false);

    run(fixture, HOUR_S);
    assert_int_equal(dating_of(fixture, older), ASSAY_DATING_OLDER);
    assert_int_equal(dating_of(fixture, backdated), ASSAY_DATING_LATE);
}

static void a_stand_in_waits_for_a_drafts_release(void **state)
{
    struct fixture *fixture = with_one_stand_in(state);
    const struct assay_id verdict = spread_check(fixture, 0, true);

    run(fixture, HOUR_S);
    assert_int_equal(signers_of(fixture, verdict), 0);
    fixture->now_s += 30 * DAY_S;
    spread_release(fixture, verdict);
    restart(&fixture->nodes[0]);
    run(fixture, HOUR_S);
    assert_int_equal(dating_of(fixture, verdict), ASSAY_DATING_PLAIN);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(about_four_of_200_sign_however_many_are_off),
        TEST(the_last_tier_waits_well_under_a_day),
        TEST(a_lone_verdict_costs_four_receipts),
        TEST(five_of_200_give_three_witnesses),
        TEST(in_a_small_alliance_all_sign_at_once),
        TEST(a_partner_signs_at_once),
        TEST(a_moved_desk_keeps_its_seat_and_its_laptop_comes_last),
        TEST(a_stand_in_that_was_off_does_not_warn),
        TEST(a_stand_in_tells_older_work_from_backdating),
        TEST(a_stand_in_waits_for_a_drafts_release),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
