/* SPDX-License-Identifier: Apache-2.0 */
#include "desk.h"

#include "protocol/kinds/plan.h"
#include "protocol/kinds/team.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/names.h"

static const uint8_t salt[ASSAY_SALT_SIZE];
static const struct assay_key node = {{7}};

static size_t say(struct desk *desk, size_t grant, enum assay_kind kind,
                  struct assay_about about, const char *text)
{
    uint8_t space[ASSAY_NAME_MAX];
    struct assay_cbor_writer writer;
    struct assay_bytes body;

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_note_write(&(struct assay_note){assay_bytes_of(text)}, salt, &writer);
    assert_int_equal(assay_cbor_writer_finish(&writer, &body), ASSAY_OK);
    return history_say(desk->history, grant, kind, &about, 1, body);
}

static struct assay_about about(const struct desk *desk,
                                enum assay_relation relation, size_t index)
{
    return (struct assay_about){relation, *desk_id(desk, index)};
}

static bool waits(struct desk *desk, size_t index)
{
    struct assay_validity *validity = desk_ask(desk);
    bool does_wait = false;

    assert_int_equal(assay_holding_waits(memview_view(desk->memview), validity,
                                         memview_at(desk->memview, index),
                                         &does_wait),
                     ASSAY_OK);
    return does_wait;
}

static bool has_node(struct desk *desk)
{
    struct assay_validity *validity = desk_ask(desk);
    bool has = false;

    assert_int_equal(assay_desk_has_node(memview_view(desk->memview), validity,
                                         desk_id(desk, desk->root), &node,
                                         &has),
                     ASSAY_OK);
    return has;
}

static void only_the_teams_editors_release(void **state)
{
    struct desk *desk = *state;
    size_t claim = say(desk, desk->checker, ASSAY_KIND_CLAIM,
                       about(desk, ASSAY_REL_HELD_FOR, desk->root), "A draft.");
    const struct assay_about releases = about(desk, ASSAY_REL_RELEASES, claim);

    say(desk, history_found(desk->history), ASSAY_KIND_PUBLISH, releases, NULL);
    say(desk, desk->checker, ASSAY_KIND_PUBLISH, releases, NULL);
    say(desk, desk->editor, ASSAY_KIND_CARRY, releases, NULL);
    say(desk, desk->editor, ASSAY_KIND_PUBLISH,
        about(desk, ASSAY_REL_ON, claim), NULL);
    assert_true(waits(desk, claim));
    say(desk, desk->editor, ASSAY_KIND_PUBLISH, releases, NULL);
    assert_false(waits(desk, claim));
    history_revoke(desk->history, desk->root, desk->editor, NULL, 0);
    assert_true(waits(desk, claim));
}

static void only_members_in_force_add_nodes(void **state)
{
    struct desk *desk = *state;
    const struct assay_about on = about(desk, ASSAY_REL_ON, desk->root);
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_NODE, node.bytes, text);
    say(desk, history_found(desk->history), ASSAY_KIND_DESK, on, text);
    assert_false(has_node(desk));
    size_t added = say(desk, desk->checker, ASSAY_KIND_DESK, on, text);
    assert_true(has_node(desk));
    history_revoke(desk->history, desk->root, desk->checker, &added, 1);
    assert_false(has_node(desk));
    added = say(desk, desk->root, ASSAY_KIND_DESK, on, text);
    history_rotate(desk->history, desk->root, &added, 1);
    assert_true(has_node(desk));
}

static void nobody_names_or_unnames_a_stranger(void **state)
{
    struct desk *desk = *state;
    size_t stranger = history_found(desk->history);
    struct assay_record byline;

    say(desk, desk->checker, ASSAY_KIND_BYLINE,
        about(desk, ASSAY_REL_ON, desk->editor), "Not mine");
    const struct assay_authority *root = desk_authority(desk, desk->root);
    const struct assay_record *editor = memview_at(desk->memview, desk->editor);
    assert_int_equal(
        assay_names_byline(memview_view(desk->memview), desk_ask(desk),
                           desk_authority(desk, desk->editor), &byline),
        ASSAY_E_NOT_FOUND);
    assert_true(assay_may_erase(root, editor, root));
    assert_false(assay_may_erase(desk_authority(desk, stranger), editor, root));
    assert_false(
        assay_may_erase(desk_authority(desk, desk->checker), editor, root));
}

static void a_plan_is_whole_and_of_one_log(void **state)
{
    struct desk *desk = *state;
    const struct history_item *item =
        history_item(desk->history,
                     history_endorse(desk->history, desk->editor, desk->root));
    struct assay_plan plan = {1000, {{item->envelope, item->body}}, 1};
    struct assay_record schedule = {.payload.auth =
                                        *desk_id(desk, desk->checker)};
    uint8_t space[ASSAY_RECORD_MAX];
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_plan_write(&plan, salt, &writer);
    assert_int_equal(assay_cbor_writer_finish(&writer, &schedule.body),
                     ASSAY_OK);
    assert_false(assay_plan_read(&schedule, &plan));
    schedule.payload.auth = *desk_id(desk, desk->editor);
    plan.at_s = 0;
    assert_true(assay_plan_read(&schedule, &plan));
    assert_int_equal(plan.at_s, 1000);
    while (schedule.body.len > 0) {
        schedule.body.len--;
        assert_false(assay_plan_read(&schedule, &plan));
    }
}

#define DESK_TEST(name)                                                        \
    cmocka_unit_test_setup_teardown(name, desk_open, desk_close)

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(only_the_teams_editors_release),
        DESK_TEST(only_members_in_force_add_nodes),
        DESK_TEST(nobody_names_or_unnames_a_stranger),
        DESK_TEST(a_plan_is_whole_and_of_one_log),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
