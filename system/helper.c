/* SPDX-License-Identifier: Apache-2.0 */
#include "helper.h"

#include "files.h"
#include "library.h"

#include <stdlib.h>
#include <unistd.h>

/* The answer follows the output of work. */
struct answer {
    uint32_t err;
    uint32_t missing; /* The library, after ASSAY_E_LIBRARY. */
};

static int serve(const struct system_helper *helper)
{
    struct assay_buffer input = {0};
    struct assay_buffer output = {0};

    if (system_files_load(STDIN_FILENO, SYSTEM_SANDBOX_MEMORY_MAX, -1,
                          &input) != ASSAY_OK) {
        return SYSTEM_EXIT_CANNOT_RUN;
    }
    helper->preload(assay_buffer_bytes(&input));
    if (system_sandbox_enter(helper->limits) != ASSAY_OK) {
        return SYSTEM_EXIT_CANNOT_RUN;
    }
    const enum assay_err err =
        helper->work(assay_buffer_bytes(&input), &output);
    const struct answer answer = {err, system_library_missing()};

    assay_buffer_add(&output, (struct assay_bytes){(const uint8_t *)&answer,
                                                   sizeof(answer)});
    return !output.has_failed &&
                   system_files_write(STDOUT_FILENO,
                                      assay_buffer_bytes(&output)) == ASSAY_OK
               ? EXIT_SUCCESS
               : EXIT_FAILURE;
}

static enum assay_err take_answer(struct assay_buffer *output)
{
    struct answer answer;

    if (output->len < sizeof(answer)) {
        output->len = 0;
        return ASSAY_E_MALFORMED;
    }
    output->len -= sizeof(answer);
    memcpy(&answer, output->data + output->len, sizeof(answer));
    if (answer.err == ASSAY_E_LIBRARY &&
        answer.missing < SYSTEM_LIBRARY_COUNT) {
        return system_library_fail((enum system_library)answer.missing);
    }
    switch (answer.err) {
    case ASSAY_OK:
    case ASSAY_E_LIMIT:
    case ASSAY_E_NOT_FOUND:
    case ASSAY_E_TRUNCATED:
        return (enum assay_err)answer.err;
    case ASSAY_E_NOMEM:
        return ASSAY_E_LIMIT; /* The sandbox's own. */
    default:
        return ASSAY_E_MALFORMED;
    }
}

void system_helper_serve(const struct system_helper *helper, int argc,
                         char **argv)
{
    if (argc == 1 && strcmp(argv[0], helper->name) == 0) {
        _exit(serve(helper));
    }
}

enum assay_err system_helper_run(const struct system_helper *helper,
                                 const struct system_sandbox_input *input,
                                 struct assay_buffer *output_out,
                                 enum system_failure *failure_out)
{
    struct system_output result = {0};
    enum assay_err err = system_sandbox_restart(
        helper->name, input, helper->limits.output_max, &result);

    *output_out = (struct assay_buffer){0};
    *failure_out = result.failure;
    if (err == ASSAY_OK) {
        *output_out = result.output;
        result.output = (struct assay_buffer){0};
        err = take_answer(output_out);
    }
    system_output_clear(&result);
    return err;
}
