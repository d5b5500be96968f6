/* SPDX-License-Identifier: Apache-2.0 */
#include "node/peers/kept.h"

#include "testing.h"

static struct store_known_node nodes[200];
static struct node_known known;
static struct node_kept kept;

static int empty(void **state)
{
    (void)state;
    known.nodes = (struct store_known_nodes){nodes, 0};
    kept.count = 0;
    return 0;
}

/* Returns how many of these new nodes get a place. */
static size_t offer(size_t count, bool are_allies)
{
    size_t taken = 0;

    for (size_t i = 0; i < count; i++) {
        const struct assay_key key = {{(uint8_t)known.nodes.count}};

        nodes[known.nodes.count++] =
            (struct store_known_node){.key = key, .is_only_ally = are_allies};
        if (node_kept_wants(&kept, &known, &key)) {
            kept.list[kept.count++] =
                (struct node_kept_peer){.address.node = key, .is_learnt = true};
            taken++;
        }
        struct node_kept_peer *surplus = node_kept_surplus(&kept, &known);

        if (surplus != NULL) {
            node_kept_remove(&kept, surplus);
        }
    }
    return taken;
}

static void allies_leave_room_for_partners(void **state)
{
    (void)state;
    assert_int_equal(offer(100, true), 32);
    assert_int_equal(offer(8, false), 8);
}

static void many_partners_leave_room_for_three_allies(void **state)
{
    (void)state;
    assert_int_equal(offer(100, false), 40);
    assert_int_equal(offer(100, true), 3);
}

static void only_a_learnt_ally_gives_way(void **state)
{
    (void)state;
    assert_int_equal(offer(2, true), 2);
    assert_int_equal(offer(2, false), 2);
    kept.list[1].is_learnt = false;
    assert_ptr_equal(node_kept_last_ally(&kept, &known), &kept.list[0]);
    node_kept_remove(&kept, &kept.list[0]);
    assert_null(node_kept_last_ally(&kept, &known));
}

static void a_late_partner_takes_the_place_of_an_ally(void **state)
{
    (void)state;
    assert_int_equal(offer(100, true), 32);
    assert_int_equal(offer(100, false), 40);
    assert_int_equal(kept.count, 43);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(allies_leave_room_for_partners, empty),
        cmocka_unit_test_setup(many_partners_leave_room_for_three_allies,
                               empty),
        cmocka_unit_test_setup(only_a_learnt_ally_gives_way, empty),
        cmocka_unit_test_setup(a_late_partner_takes_the_place_of_an_ally,
                               empty),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
