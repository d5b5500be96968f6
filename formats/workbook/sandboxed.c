/* SPDX-License-Identifier: Apache-2.0 */
#include "sandboxed.h"

#include "package.h"
#include "system/helper.h"
#include "system/library.h"
#include "transfer.h"

/* The largest workbook takes about a minute. */
#define TIME_MAX_S 900

static void preload(struct assay_bytes input)
{
    (void)input;
    system_library_preload(SYSTEM_LIBRARY_ZIP);
    system_library_preload(SYSTEM_LIBRARY_EXPAT);
}

/* The child holds the cells twice, as it keeps them and as it prints them, and
 * a buffer that grows takes up to half as much again. */
static const struct system_helper helper = {
    .name = "assay-workbook",
    .limits = {.output_max = FMT_PACKAGE_KEPT_MAX,
               .memory_max = 4 * FMT_PACKAGE_KEPT_MAX},
    .preload = preload,
    .work = fmt_workbook_transfer_write};

__attribute__((constructor)) static void serve_if_child(int argc, char **argv)
{
    system_helper_serve(&helper, argc, argv);
}

static enum assay_err refuse_for_child(struct fmt_remark *remark)
{
    (void)fmt_remark_set(remark,
                         "could not be read, because the program that reads it "
                         "has ended early. Save the sheet as \"CSV UTF-8\", "
                         "and import that.");
    return ASSAY_E_MALFORMED;
}

enum assay_err fmt_sandboxed_workbook_read(struct assay_bytes bytes,
                                           fmt_workbook_sheet_fn take,
                                           void *context,
                                           struct fmt_remark *remark)
{
    const struct system_sandbox_input input = {&bytes, 1, TIME_MAX_S, NULL};
    struct assay_buffer output;

    if (system_sandbox_probe() != ASSAY_OK) {
        return fmt_workbook_read(bytes, take, context, remark);
    }
    enum assay_err err = system_helper_run(&helper, &input, &output);

    if (err == ASSAY_OK) {
        err = fmt_workbook_transfer_read(assay_buffer_bytes(&output), take,
                                         context, remark);
    } else if (err == ASSAY_E_MALFORMED || err == ASSAY_E_LIMIT) {
        err = ASSAY_E_TRUNCATED;
    }
    assay_buffer_clear(&output);
    return err == ASSAY_E_TRUNCATED ? refuse_for_child(remark) : err;
}
