/* SPDX-License-Identifier: Apache-2.0 */
#include "sandboxed.h"

#include "package.h"
#include "system/helper.h"
#include "system/library.h"
#include "transfer.h"

/* The largest workbook takes about a minute. */
#define TIME_MAX_S 900

/* A link is kept once, but printed again for the text that isn't struck out. */
#define OUTPUT_FACTOR 2

static void preload(struct assay_bytes input)
{
    (void)input;
    system_library_preload(SYSTEM_LIBRARY_ZIP);
    system_library_preload(SYSTEM_LIBRARY_EXPAT);
}

/* The child holds the cells as it keeps them and as it prints them, and a
 * buffer that grows takes up to half as much again. */
static const struct system_helper helper = {
    .name = "assay-workbook",
    .limits = {.output_max = OUTPUT_FACTOR * FMT_PACKAGE_KEPT_MAX,
               .memory_max = 2 * (1 + OUTPUT_FACTOR) * FMT_PACKAGE_KEPT_MAX},
    .preload = preload,
    .work = fmt_workbook_transfer_write};

__attribute__((constructor)) static void serve_if_child(int argc, char **argv)
{
    system_helper_serve(&helper, argc, argv);
}

static enum assay_err refuse(const char *cause, struct fmt_remark *remark)
{
    (void)fmt_remark_set(remark,
                         "could not be read, because %s. Save the sheet as "
                         "\"CSV UTF-8\", and import that.",
                         cause);
    return ASSAY_E_MALFORMED;
}

static enum assay_err run_child(struct assay_bytes bytes,
                                struct assay_buffer *output_out,
                                struct fmt_remark *remark)
{
    const struct system_sandbox_input input = {&bytes, 1, TIME_MAX_S, NULL};
    struct system_helper limited = helper;
    enum system_failure failure;

    limited.limits.output_max = OUTPUT_FACTOR * fmt_package_kept_max(bytes.len);
    const enum assay_err err =
        system_helper_run(&limited, &input, output_out, &failure);

    if (err == ASSAY_OK || err == ASSAY_E_LIBRARY || err == ASSAY_E_NOMEM ||
        err == ASSAY_E_STOPPED) {
        return err;
    }
    if (failure != SYSTEM_FAILURE_NONE) {
        return refuse(system_failure_phrase(failure), remark);
    }
    return refuse(err == ASSAY_E_LIMIT
                      ? "it needs too much memory"
                      : "the program that reads it has ended early",
                  remark);
}

enum assay_err fmt_sandboxed_workbook_read(struct assay_bytes bytes,
                                           fmt_workbook_sheet_fn take,
                                           void *context,
                                           struct fmt_remark *remark)
{
    struct assay_buffer output;

    if (system_sandbox_probe() != ASSAY_OK) {
        return fmt_workbook_read(bytes, take, context, remark);
    }
    enum assay_err err = run_child(bytes, &output, remark);

    if (err == ASSAY_OK) {
        err = fmt_workbook_transfer_read(assay_buffer_bytes(&output), take,
                                         context, remark);
    }
    assay_buffer_clear(&output);
    return err == ASSAY_E_TRUNCATED
               ? refuse("the program that reads it has given a wrong answer",
                        remark)
               : err;
}
