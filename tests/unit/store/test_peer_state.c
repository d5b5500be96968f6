/* SPDX-License-Identifier: Apache-2.0 */
#include "store/teams/peer_state.h"

#include "folder.h"
#include "testing.h"

#include <unistd.h>

/* All that the states need of a ledger is its folder. */
struct store_ledger {
    char dir[TEST_PATH_MAX];
};

const char *store_ledger_dir(const struct store_ledger *ledger)
{
    return ledger->dir;
}

static struct store_ledger ledger;
static int lock_fd;
static struct store_peer_state list[] = {
    {.node = {{1}}, .reason = STORE_PEER_CONNECTED, .heard_s = 1700000000},
    {.node = {{2}}, .reason = STORE_PEER_PROXY, .text = "status 407\x1b"}};

static int write_states(void **state)
{
    const struct store_peer_states states = {.list = list, .count = 2};
    (void)state;

    test_folder_make(ledger.dir);
    lock_fd = -1;
    return store_peer_states_write(&ledger, &states, &lock_fd) != ASSAY_OK;
}

static int remove_states(void **state)
{
    (void)state;
    test_folder_remove(ledger.dir);
    return 0;
}

static struct store_peer_state get(uint8_t number)
{
    const struct assay_key node = {{number}};
    struct store_peer_states states;

    assert_int_equal(store_peer_states_read(&ledger, &states), ASSAY_OK);
    const struct store_peer_state state = store_peer_states_get(&states, &node);

    store_peer_states_clear(&states);
    return state;
}

static void shows_what_a_running_node_wrote(void **state)
{
    const struct store_peer_state away = get(2);
    (void)state;

    assert_int_equal(get(1).reason, STORE_PEER_CONNECTED);
    assert_string_equal(store_peer_reason_word(away.reason), "proxy");
    assert_string_equal(away.text, "status 407?");
    assert_int_equal(get(3).reason, STORE_PEER_NEVER_TRIED);
}

static void no_connection_outlives_the_node(void **state)
{
    (void)state;
    assert_int_equal(close(lock_fd), 0);
    assert_int_equal(get(1).reason, STORE_PEER_NOT_RUNNING);
    assert_int_equal(get(1).heard_s, 1700000000);
}

static void a_cut_file_reads_as_empty(void **state)
{
    (void)state;
    for (off_t len = lseek(lock_fd, 0, SEEK_END) - 1; len >= 0; len--) {
        assert_int_equal(ftruncate(lock_fd, len), 0);
        assert_int_equal(get(1).reason, STORE_PEER_NEVER_TRIED);
    }
}

#define TEST(name)                                                             \
    cmocka_unit_test_setup_teardown(name, write_states, remove_states)

int main(void)
{
    const struct CMUnitTest tests[] = {TEST(shows_what_a_running_node_wrote),
                                       TEST(no_connection_outlives_the_node),
                                       TEST(a_cut_file_reads_as_empty)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
