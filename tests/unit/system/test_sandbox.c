/* SPDX-License-Identifier: Apache-2.0 */
#include "system/sandbox.h"

#include "protocol/reading/ascii.h"
#include "system/launcher.h"
#include "system/temporary.h"
#include "testing.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

/* The scripts are Perl: the sandbox reads only the system's own programs. */
static void expect(const char *script, unsigned time_max_s, enum assay_err err,
                   const char *complaint)
{
    const char *const argv[] = {"/usr/bin/perl", "-", NULL};
    struct system_output result = {0};

    assert_int_equal(
        system_sandbox_run(argv, assay_bytes_of(script), time_max_s, &result),
        err);
    struct assay_bytes errors = assay_buffer_bytes(&result.errors);
    assert_true(complaint == NULL ||
                assay_ascii_find(errors, 0, complaint) < errors.len);
    assert_true(result.output.len <= SYSTEM_SANDBOX_OUTPUT_MAX);
    system_output_clear(&result);
}

static void a_program_gets_no_socket(void **state)
{
    (void)state;
    expect("use Socket", 100, ASSAY_OK, NULL);
    expect("use Socket; socket S, AF_INET, SOCK_STREAM, 0 or die $!", 100,
           ASSAY_E_MALFORMED, "not permitted");
}

static void a_program_signals_and_starts_no_other(void **state)
{
    (void)state;
    expect("kill 0, $$ or die $!", 100, ASSAY_OK, NULL);
    expect("kill 0, getppid or die $!", 100, ASSAY_E_MALFORMED,
           "not permitted");
    expect("fork // die $!", 100, ASSAY_E_MALFORMED, "not permitted");
}

static void a_program_cannot_reach_a_key(void **state)
{
    static const char *const tries[] = {
        "open F, '<', $key",
        "open F, '>>', $key",
        "open F, '>', $key . 2",
        "opendir F, $folder",
        "unlink $key",
        "truncate $key, 0",
        "chmod 0644, $key",
        "open F, '<', '/proc/' . getppid . '/environ'",
        "open F, '<', '/proc/self/root' . $key"};
    char text[2 * PATH_MAX];
    char *folder = NULL;

    (void)state;
    assert_int_equal(system_temporary_folder("keys", &folder), ASSAY_OK);
    (void)snprintf(text, sizeof(text), "%s/ann.key", folder);
    assert_int_equal(close(creat(text, 0600)), 0);
    for (size_t i = 0; i < sizeof(tries) / sizeof(tries[0]); i++) {
        (void)snprintf(text, sizeof(text),
                       "$folder = '%s'; $key = $folder . '/ann.key'; "
                       "%s or die $! == %d || $! == %d ? 'refused' : $!",
                       folder, tries[i], EPERM, EACCES);
        expect(text, 100, ASSAY_E_MALFORMED, "refused");
    }
    assert_int_equal(system_temporary_remove(folder), ASSAY_OK);
    free(folder);
}

static void a_program_inherits_no_file_and_no_variable(void **state)
{
    (void)state;
    assert_int_equal(dup2(STDERR_FILENO, 40), 40);
    expect("open F, '>&', 40 or die $!", 100, ASSAY_E_MALFORMED, "bad file");
    expect("$ENV{PATH} // die 'unset'", 100, ASSAY_E_MALFORMED, "unset");
}

static bool opens_nothing(void *path)
{
    return open(path, O_RDONLY) < 0 && write(STDOUT_FILENO, "ok", 2) == 2;
}

static void a_function_can_only_write_its_output(void **state)
{
    struct system_output result = {0};
    char path[] = "/bin/sh";

    (void)state;
    assert_int_equal(system_sandbox_call(opens_nothing, path, 100, &result),
                     ASSAY_OK);
    assert_int_equal(result.output.len, 2);
    system_output_clear(&result);
}

static void a_high_exit_code_is_not_taken_for_a_signal(void **state)
{
    (void)state;
    expect("exit 234", 100, ASSAY_E_MALFORMED, NULL);
    expect("exit 128 + 15", 100, ASSAY_E_MALFORMED, NULL);
}

static void an_interrupt_is_not_taken_for_a_limit(void **state)
{
    (void)state;
    expect("kill 15, $$", 100, ASSAY_E_STOPPED, NULL);
}

/* As the processes that parse pasted pages and draw pictures. */
static int enter_and_try(void *path)
{
    const bool could_open = close(open(path, O_RDONLY)) == 0;

    return could_open &&
                   system_sandbox_enter((struct system_sandbox_limits){
                       .output_max = SYSTEM_SANDBOX_OWN_OUTPUT_MAX}) ==
                       ASSAY_OK &&
                   open(path, O_RDONLY) < 0 &&
                   socket(AF_INET, SOCK_STREAM, 0) < 0 &&
                   socket(AF_UNIX, SOCK_STREAM, 0) < 0
               ? EXIT_SUCCESS
               : EXIT_FAILURE;
}

static void a_parser_opens_no_file_and_no_socket(void **state)
{
    char *path = NULL;
    int fd = -1;

    (void)state;
    assert_int_equal(system_temporary_named_file("ledger", &fd, &path),
                     ASSAY_OK);
    const struct system_process parser = {.in_child = enter_and_try,
                                          .context = path};

    assert_int_equal(system_process_wait(system_process_start(&parser)),
                     EXIT_SUCCESS);
    assert_int_equal(unlink(path), 0);
    (void)close(fd);
    free(path);
}

static int enter_and_count_cores(void *context)
{
    cpu_set_t cores;

    (void)context;
    return system_sandbox_enter((struct system_sandbox_limits){0}) ==
                       ASSAY_OK &&
                   sched_getaffinity(0, sizeof(cores), &cores) != 0 &&
                   sysconf(_SC_NPROCESSORS_ONLN) <= 2
               ? EXIT_SUCCESS
               : EXIT_FAILURE;
}

static void a_parser_cannot_count_the_cores(void **state)
{
    const struct system_process parser = {.in_child = enter_and_count_cores};

    (void)state;
    assert_int_equal(system_process_wait(system_process_start(&parser)),
                     EXIT_SUCCESS);
}

static void time_memory_and_output_are_limited(void **state)
{
    (void)state;
    expect("sleep", 1, ASSAY_E_LIMIT, NULL);
    expect("$size = 2 << 30; $text = 'x' x $size", 100, ASSAY_E_LIMIT,
           "out of memory");
    expect("$SIG{XFSZ} = 'IGNORE'; print 'x' x 2**20 or die $! for 1 .. 99",
           100, ASSAY_E_MALFORMED, "too large");
}

/* The job makes progress in its first twenty steps. */
static bool count_step(void *context, const char *printed)
{
    uint64_t *steps = context;

    (void)printed;
    *steps += *steps < 20;
    return true;
}

static void a_job_ends_once_it_makes_no_progress(void **state)
{
    FILE *input = tmpfile();
    FILE *output = tmpfile();
    uint64_t steps = 0;
    const struct system_sandbox_job job = {
        .argv = (const char *[]){"/bin/sleep", "infinity", NULL},
        .input = fileno(input),
        .output = fileno(output),
        .output_max = 1,
        .time_max_s = UINT_MAX,
        .progress = &steps,
        .stall_max_s = 1,
        .goes_on = count_step,
        .context = &steps};
    enum system_failure failure;

    (void)state;
    assert_int_equal(system_sandbox_run_job(&job, &failure), ASSAY_E_LIMIT);
    assert_int_equal(failure, SYSTEM_FAILURE_TOO_SLOW);
    assert_int_equal(steps, 20);
    (void)fclose(input);
    (void)fclose(output);
}

static bool launches(enum system_child kind, int place, int flags)
{
    struct system_process process = {.kind = kind,
                                     .argv = (const char *[]){"true", NULL},
                                     .fds = {-1, -1, -1, -1},
                                     .fd_count = 4};

    process.fds[place] = open("/dev/null", flags | O_CLOEXEC);
    const pid_t pid = system_process_start(&process);

    (void)system_process_wait(pid);
    (void)close(process.fds[place]);
    return pid > 0;
}

/* It comes last, since the launcher starts all later children. */
static void a_launcher_adds_no_rights_to_a_descriptor(void **state)
{
    (void)state;
    assert_int_equal(system_launcher_start(&(struct system_launcher_rules){0}),
                     ASSAY_OK);
    assert_true(launches(SYSTEM_CHILD_SANDBOXED_ON_FILE, 0, O_RDONLY));
    assert_false(launches(SYSTEM_CHILD_SANDBOXED_ON_FILE, 0, O_PATH));
    assert_true(launches(SYSTEM_CHILD_SANDBOXED_JOB, 3, O_RDWR));
    assert_false(launches(SYSTEM_CHILD_SANDBOXED_JOB, 3, O_RDONLY));
    system_launcher_stop();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_program_gets_no_socket),
        cmocka_unit_test(a_program_signals_and_starts_no_other),
        cmocka_unit_test(a_program_cannot_reach_a_key),
        cmocka_unit_test(a_program_inherits_no_file_and_no_variable),
        cmocka_unit_test(a_function_can_only_write_its_output),
        cmocka_unit_test(a_high_exit_code_is_not_taken_for_a_signal),
        cmocka_unit_test(an_interrupt_is_not_taken_for_a_limit),
        cmocka_unit_test(a_parser_opens_no_file_and_no_socket),
        cmocka_unit_test(a_parser_cannot_count_the_cores),
        cmocka_unit_test(time_memory_and_output_are_limited),
        cmocka_unit_test(a_job_ends_once_it_makes_no_progress),
        cmocka_unit_test(a_launcher_adds_no_rights_to_a_descriptor),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
