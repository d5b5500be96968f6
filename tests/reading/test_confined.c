/* SPDX-License-Identifier: Apache-2.0 */
#include "system/sandbox.h"

#include "protocol/reading/ascii.h"
#include "testing.h"

static void expect(const char *script, unsigned time_max_s, enum assay_err err,
                   const char *complaint)
{
    const char *const argv[] = {"/usr/bin/python3", "-", NULL};
    struct system_sandbox_result result = {0};

    assert_int_equal(
        system_sandbox_run(argv, assay_bytes_of(script), time_max_s, &result),
        err);
    struct assay_bytes errors = assay_buffer_bytes(&result.errors);
    assert_true(complaint == NULL ||
                assay_ascii_find(errors, 0, complaint) < errors.len);
    assert_true(result.output.len <= SYSTEM_SANDBOX_OUTPUT_MAX);
    assay_buffer_clear(&result.output);
    assay_buffer_clear(&result.errors);
}

static void a_program_gets_no_socket(void **state)
{
    (void)state;
    expect("import socket", 100, ASSAY_OK, NULL);
    expect("import socket; socket.socket()", 100, ASSAY_E_MALFORMED,
           "permissionerror");
}

static void time_memory_and_output_are_limited(void **state)
{
    (void)state;
    expect("import signal; signal.pause()", 1, ASSAY_E_LIMIT, NULL);
    expect("bytes(2 << 30)", 100, ASSAY_E_MALFORMED, "memoryerror");
    expect("for _ in range(99): print('x' * 2**20)", 100, ASSAY_E_MALFORMED,
           "too large");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_program_gets_no_socket),
        cmocka_unit_test(time_memory_and_output_are_limited),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
