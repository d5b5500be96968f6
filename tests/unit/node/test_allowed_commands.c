/* SPDX-License-Identifier: Apache-2.0 */
#include "node/process/allowed_commands.h"

#include "protocol/id.h"
#include "testing.h"

static char team[ASSAY_ID_TEXT_MAX];
static const struct node_own_folders folders = {"/ledger", "/backup"};

#define ALLOWS(...)                                                            \
    node_command_is_allowed(&folders,                                          \
                            (const char *[]){"assay", __VA_ARGS__, NULL})
#define ALLOWS_FOR_DESK(...)                                                   \
    ALLOWS("--ledger", "/ledger", "--team", team, __VA_ARGS__)

static void only_own_folders_may_be_named(void **state)
{
    (void)state;
    assert_true(ALLOWS("backup", "--ledger", "/ledger", "--all", "/backup",
                       "--restic"));
    assert_false(ALLOWS("backup", "--ledger", "/ledger", "--all", "/home"));
    assert_false(ALLOWS("backup", "--ledger", "/other", "--all", "/backup"));
    assert_false(ALLOWS("backup", "--ledger", "/ledger", "--all"));
    assert_false(
        ALLOWS("--ledger", "/other", "--team", team, "imports", "prepare"));
}

static void no_file_may_be_captured(void **state)
{
    (void)state;
    assert_true(ALLOWS_FOR_DESK("capture", "--unsigned", "--max-bytes=9", "-"));
    assert_true(ALLOWS_FOR_DESK("capture", "--unsigned", "--browser",
                                "https://a.example/"));
    assert_false(ALLOWS_FOR_DESK("capture", "--unsigned", "/home/letter"));
    assert_false(
        ALLOWS_FOR_DESK("capture", "--unsigned", "--warc=/home/letter"));
    assert_false(ALLOWS_FOR_DESK("capture", "--unsigned", "--allow-private",
                                 "https://a.example/"));
    assert_false(ALLOWS_FOR_DESK("similar", "--json", "/home/letter"));
}

static void other_commands_and_options_are_refused(void **state)
{
    (void)state;
    assert_true(
        ALLOWS_FOR_DESK("--json", "partner", "show", "--", "a.example"));
    assert_false(
        ALLOWS_FOR_DESK("--json", "partner", "show", "--ledger=/other"));
    assert_false(ALLOWS_FOR_DESK("key", "export"));
    assert_false(ALLOWS_FOR_DESK("imports"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_own_folders_may_be_named),
        cmocka_unit_test(no_file_may_be_captured),
        cmocka_unit_test(other_commands_and_options_are_refused),
    };
    const struct assay_id id = {{1}};

    assay_id_format(ASSAY_ID_TEAM, id.hash, team);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
