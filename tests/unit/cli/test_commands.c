/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/command.h"
#include "cli/commands/table.h"
#include "cli/help.h"
#include "cli/options.h"
#include "testing.h"

#include <stdio.h>
#include <string.h>

static bool is_option_of(const struct cli_option *table, const char *name,
                         size_t len)
{
    for (; table != NULL && table->name != NULL; table++) {
        if (strlen(table->name) == len &&
            strncmp(table->name, name, len) == 0) {
            return true;
        }
    }
    return false;
}

/* Help, parser, completions and the manual page take the table as it is. */
static void every_row_says_what_help_needs(void **state)
{
    const size_t count = cli_commands.count;
    const struct cli_listed *all = cli_commands.all;
    (void)state;

    assert_true(count > 0);
    for (size_t i = 0; i < count; i++) {
        assert_non_null(all[i].command->name);
        assert_non_null(all[i].command->summary);
        assert_non_null(all[i].command->arguments);
        assert_non_null(all[i].command->example);
        assert_non_null(all[i].command->run);
        assert_int_equal(strncmp(all[i].command->example, "assay ", 6), 0);
        assert_int_equal(
            all[i].command->summary[strlen(all[i].command->summary) - 1], '.');
        assert_true(all[i].command->positional_min <=
                    all[i].command->positional_max);
    }
}

/* Help and the completions rely on it. */
static void groups_and_names_stand_once(void **state)
{
    const struct cli_listed *rows = cli_commands.all;
    (void)state;

    for (size_t i = 1; i < cli_commands.count; i++) {
        const struct cli_command *command = rows[i].command;

        for (size_t j = 0; j < i; j++) {
            if (strcmp(rows[j].group, rows[i].group) == 0) {
                assert_string_equal(rows[i - 1].group, rows[i].group);
            }
            if (strcmp(rows[j].command->name, command->name) == 0) {
                assert_string_equal(rows[i - 1].command->name, command->name);
                assert_string_not_equal(rows[j].command->sub, command->sub);
            }
        }
    }
}

/* An option of a command must not hide one that all commands have. */
static void options_have_names_of_their_own(void **state)
{
    const size_t count = cli_commands.count;
    const struct cli_listed *all = cli_commands.all;
    (void)state;

    for (size_t i = 0; i < count; i++) {
        for (const struct cli_option *at = all[i].command->options;
             at != NULL && at->name != NULL; at++) {
            assert_non_null(at->help);
            assert_false(
                is_option_of(cli_options_global(), at->name, strlen(at->name)));
            assert_false(is_option_of(at + 1, at->name, strlen(at->name)));
        }
    }
}

/* The options in an example are the command's own. */
static void examples_use_options_that_there_are(void **state)
{
    const size_t count = cli_commands.count;
    const struct cli_listed *all = cli_commands.all;
    (void)state;

    for (size_t i = 0; i < count; i++) {
        const char *at = all[i].command->example;

        while ((at = strstr(at, " --")) != NULL) {
            at += 3;
            size_t len = strspn(at, "abcdefghijklmnopqrstuvwxyz-");
            if (!is_option_of(all[i].command->options, at, len) &&
                !is_option_of(cli_options_global(), at, len)) {
                fail_msg("no such option: %s", all[i].command->example);
            }
        }
    }
}

/* Lines that a printing function writes, each within 80 columns and without
 * a space behind it. */
static void check_width(const struct cli_command *command)
{
    FILE *out = tmpfile();
    char line[512];

    assert_non_null(out);
    cli_help_print_command(out, command);
    rewind(out);
    while (fgets(line, sizeof(line), out) != NULL) {
        size_t len = strlen(line);

        if (len > 81) {
            fail_msg("too long: %s", line);
        }
        if (len > 1 && line[len - 2] == ' ') {
            fail_msg("a space at its end: %s", line);
        }
    }
    (void)fclose(out);
}

static void help_fits_a_terminal(void **state)
{
    const size_t count = cli_commands.count;
    const struct cli_listed *all = cli_commands.all;
    (void)state;

    for (size_t i = 0; i < count; i++) {
        check_width(all[i].command);
    }
}

/* What stands there as it is typed is not wrapped: man(1) indents it by 11, and
 * a backslash is written as two. */
static void examples_fit_the_manual_page(void **state)
{
    FILE *out = tmpfile();
    char line[4096];
    bool is_example = false;
    (void)state;

    assert_non_null(out);
    cli_help_print_scdoc(out, &cli_commands);
    rewind(out);
    while (fgets(line, sizeof(line), out) != NULL) {
        is_example = strcmp(line, "```\n") == 0 ? !is_example : is_example;
        size_t len = strcspn(line, "\n");
        len -= len > 0 && line[len - 1] == '\\' ? 1 : 0;
        if (is_example && len > 80 - 11) {
            fail_msg("too long: %s", line);
        }
    }
    (void)fclose(out);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_row_says_what_help_needs),
        cmocka_unit_test(groups_and_names_stand_once),
        cmocka_unit_test(options_have_names_of_their_own),
        cmocka_unit_test(examples_use_options_that_there_are),
        cmocka_unit_test(help_fits_a_terminal),
        cmocka_unit_test(examples_fit_the_manual_page),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
