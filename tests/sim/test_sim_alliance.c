/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Members of alliances know each other only from their rosters. Those who can
 * reach each other form one network, and then hardly dial.
 * test_sim_alliance SEED replays one seed.
 */
#include "overlay.h"
#include "seeds.h"

#define DESKS 200
#define MINUTE (60 * SIM_S)

static struct sim_seeds seeds;

/* The same for every node, but for the alliances that it shares. */
static struct gossip_member members[DESKS];

static void wait(struct gossip_net *net, uint64_t time_us)
{
    struct sim *sim = gossip_net_sim(net);

    sim_run_until(sim, sim_now_us(sim) + time_us);
}

static int one_alliance(void **state)
{
    (void)state;
    for (uint32_t node = 0; node < DESKS; node++) {
        members[node] =
            (struct gossip_member){.alliances = 1, .has_address = true};
    }
    return 0;
}

/* All start at once, as after a common restart. */
static struct gossip_net *start(uint64_t seed, uint32_t count)
{
    const struct gossip_config config = {.seed = seed,
                                         .node_count = count,
                                         .record_max = 8,
                                         .has_exchange = true,
                                         .members = members};
    struct gossip_net *net = gossip_net_new(&config);

    sim_seed_begins(seed);
    for (uint32_t node = 0; node < count; node++) {
        gossip_net_start(net, node, node);
    }
    wait(net, MINUTE);
    return net;
}

static void check_whole(struct gossip_net *net, uint32_t from,
                        size_t degree_min, size_t degree_max)
{
    struct overlay overlay;

    overlay_take(net, &overlay);
    assert_int_equal(overlay_reach(&overlay, from), overlay.up_count);
    assert_in_range(overlay.degree_min, degree_min, degree_max);
    assert_in_range(overlay.degree_max, degree_min, degree_max);
    overlay_clear(&overlay);
}

static uint32_t reach_of(struct gossip_net *net, uint32_t node)
{
    struct overlay overlay;

    overlay_take(net, &overlay);
    const uint32_t reach = overlay_reach(&overlay, node);

    overlay_clear(&overlay);
    return reach;
}

static uint64_t dials_in(struct gossip_net *net, uint64_t minutes)
{
    gossip_net_reset_stats(net);
    wait(net, minutes * MINUTE);
    return gossip_net_stats(net)->dial_count;
}

static void two_hundred_members_settle_and_stay_whole(void **state)
{
    (void)state;
    for (uint64_t i = 0; i < seeds.count; i++) {
        struct gossip_net *net = start(seeds.first + i, DESKS);

        check_whole(net, 0, ASSAY_ACTIVE_TARGET, ASSAY_ACTIVE_MAX_DEFAULT);
        assert_true(dials_in(net, 60) < 60 * DESKS / 4);
        for (int minute = 0; minute < 30; minute++) {
            wait(net, MINUTE);
            check_whole(net, 0, 3, ASSAY_ACTIVE_MAX_DEFAULT);
        }
        gossip_net_free(net);
    }
}

static void a_small_alliance_is_all_connected_and_never_dials(void **state)
{
    const uint32_t count = ASSAY_ACTIVE_MAX_DEFAULT + 1;
    struct gossip_net *net = start(seeds.first, count);

    (void)state;
    check_whole(net, 0, count - 1, count - 1);
    assert_int_equal(dials_in(net, 120), 0);
    gossip_net_free(net);
}

static void any_half_is_one_network_and_dials_little(void **state)
{
    (void)state;
    for (uint64_t i = 0; i < seeds.count; i++) {
        struct gossip_net *net = start(seeds.first + i, DESKS);

        for (uint32_t node = 0; node < DESKS / 2; node++) {
            gossip_net_crash(net, node, node % 2 == 0);
        }
        wait(net, 4 * MINUTE);
        check_whole(net, DESKS - 1, 3, ASSAY_ACTIVE_MAX_DEFAULT);
        wait(net, 5 * MINUTE);
        assert_true(dials_in(net, 60) < 60 * DESKS / 2);
        gossip_net_free(net);
    }
}

/* Every dial to the others takes until it times out. */
static void ten_members_that_are_cut_off_find_each_other(void **state)
{
    (void)state;
    for (uint64_t i = 0; i < seeds.count; i++) {
        struct gossip_net *net = start(seeds.first + i, DESKS);

        for (uint32_t node = 0; node < 10; node++) {
            sim_set_part(gossip_net_sim(net), node, 1);
        }
        wait(net, 12 * MINUTE);
        assert_int_equal(reach_of(net, 0), 10);
        gossip_net_free(net);
    }
}

static void split(struct gossip_net *net, uint32_t parts)
{
    for (uint32_t node = 0; node < gossip_net_size(net); node++) {
        sim_set_part(gossip_net_sim(net), node, node % parts);
    }
}

/* Each part has long found neighbours of its own. */
static void the_parts_of_a_split_meet_again(void **state)
{
    static const uint32_t counts[] = {4, 12, 24, DESKS};

    (void)state;
    for (uint64_t i = 0; i < seeds.count * 4; i++) {
        const uint32_t count = counts[i % 4];
        struct gossip_net *net = start(seeds.first + i, count);

        split(net, 2);
        wait(net, 180 * MINUTE);
        assert_int_equal(reach_of(net, 0), count / 2);
        const uint32_t record = gossip_net_publish(net, 0);

        split(net, 1);
        wait(net, 2 * MINUTE + 15 * SIM_S);
        check_whole(net, 0, 1, ASSAY_ACTIVE_MAX_DEFAULT);
        assert_true(gossip_net_arrival_us(net, record, 1) != SIM_NEVER);
        gossip_net_free(net);
    }
}

static void members_that_can_only_dial_out_get_everything(void **state)
{
    static const uint32_t server_counts[] = {DESKS * 2 / 3, 10};

    (void)state;
    for (uint64_t i = 0; i < seeds.count * 2; i++) {
        for (uint32_t node = 0; node < DESKS; node++) {
            members[node].has_address = node < server_counts[i % 2];
        }
        struct gossip_net *net = start(seeds.first + i, DESKS);

        wait(net, 10 * MINUTE);
        check_whole(net, 0, 1, ASSAY_ACTIVE_MAX);
        const uint32_t record = gossip_net_publish(net, DESKS - 1);

        wait(net, 2 * SIM_S);
        for (uint32_t node = 0; node < DESKS; node++) {
            assert_true(gossip_net_arrival_us(net, record, node) != SIM_NEVER);
        }
        assert_true(dials_in(net, 60) < 60 * DESKS);
        gossip_net_free(net);
    }
}

static void members_behind_a_firewall_do_no_harm(void **state)
{
    (void)state;
    for (uint64_t i = 0; i < seeds.count; i++) {
        for (uint32_t node = 0; node < DESKS; node++) {
            members[node].is_firewalled = node % 3 == 1;
        }
        struct gossip_net *net = start(seeds.first + i, DESKS);

        wait(net, 10 * MINUTE);
        check_whole(net, 0, 3, ASSAY_ACTIVE_MAX_DEFAULT);
        assert_true(dials_in(net, 60) < 60 * DESKS);
        gossip_net_free(net);
    }
}

static size_t neighbours_in(struct gossip_net *net, uint32_t node,
                            uint32_t alliance)
{
    uint32_t others[ASSAY_ACTIVE_MAX];
    size_t count = gossip_net_neighbours(net, node, others);
    size_t found = 0;

    while (count > 0) {
        found += members[others[--count]].alliances >> alliance & 1;
    }
    return found;
}

/* Twenty times five neighbours are more than a node can have. */
static void a_node_has_neighbours_in_each_of_its_alliances(void **state)
{
    static const uint32_t alliance_counts[] = {3, 20};

    (void)state;
    for (uint64_t i = 0; i < seeds.count * 2; i++) {
        const uint32_t count = alliance_counts[i % 2];

        members[0].alliances = (UINT32_C(1) << count) - 1;
        for (uint32_t node = 1; node < DESKS; node++) {
            members[node].alliances = UINT32_C(1) << node % count;
        }
        struct gossip_net *net = start(seeds.first + i, DESKS);

        wait(net, 10 * MINUTE);
        for (uint32_t alliance = 0; alliance < count; alliance++) {
            assert_true(neighbours_in(net, 0, alliance) >= (count < 8 ? 3 : 1));
        }
        assert_true(dials_in(net, 60) < 60 * DESKS);
        gossip_net_free(net);
    }
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
#define TEST(name) cmocka_unit_test_setup(name, one_alliance)
        TEST(two_hundred_members_settle_and_stay_whole),
        TEST(a_small_alliance_is_all_connected_and_never_dials),
        TEST(any_half_is_one_network_and_dials_little),
        TEST(ten_members_that_are_cut_off_find_each_other),
        TEST(the_parts_of_a_split_meet_again),
        TEST(members_that_can_only_dial_out_get_everything),
        TEST(members_behind_a_firewall_do_no_harm),
        TEST(a_node_has_neighbours_in_each_of_its_alliances),
#undef TEST
    };

    seeds = sim_seeds_of(argc, argv, SIM_ALLIANCE_SEEDS);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
