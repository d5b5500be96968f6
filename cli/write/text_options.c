/* SPDX-License-Identifier: Apache-2.0 */
#include "record_builder.h"

#include "../report.h"
#include "input.h"

static bool fits(const char *name, enum fmt_option_form form, const char *value)
{
    struct fmt_remark remark;

    if (!fmt_typed_fits(value, form, &remark)) {
        cli_report("--%s %s", name, remark.words);
        return false;
    }
    return true;
}

enum cli_exit cli_builder_list(const struct cli_args *args, const char *name,
                               enum fmt_option_form form,
                               struct assay_text_list *list)
{
    const size_t count = cli_args_count(args, name);

    if (count > ASSAY_LIST_MAX) {
        cli_report("--%s can be given at most %d times.", name, ASSAY_LIST_MAX);
        return CLI_USAGE;
    }
    for (size_t index = 0; index < count; index++) {
        const char *value = cli_args_value_at(args, name, index);

        if (!fits(name, form, value)) {
            return CLI_USAGE;
        }
        list->items[index] = assay_bytes_of(value);
    }
    list->count = count;
    return CLI_DONE;
}

enum cli_exit cli_builder_option(const struct cli_args *args, const char *name,
                                 enum fmt_option_form form,
                                 struct assay_bytes *text_out)
{
    const char *value = NULL;
    enum cli_exit exit_code = cli_input_value(args, name, &value);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    if (value != NULL && !fits(name, form, value)) {
        return CLI_USAGE;
    }
    *text_out = assay_bytes_of(value);
    return CLI_DONE;
}
