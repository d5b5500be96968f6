/* SPDX-License-Identifier: Apache-2.0 */
#include "team_texts.h"

#include "../report.h"
#include "record_builder.h"

#include <sys/stat.h>

static bool is_file(const char *value)
{
    struct stat status;

    return value != NULL && strcmp(value, "-") != 0 &&
           stat(value, &status) == 0 && S_ISREG(status.st_mode);
}

/* Only an empty value removes a text. Empty standard input is refused, since
 * it may come from a command that has failed. */
static enum cli_exit read_text(const struct cli_args *args, const char *name,
                               struct assay_bytes *text_out)
{
    const char *value = cli_args_value(args, name);

    if (value != NULL && value[0] == '\0') {
        *text_out = assay_bytes_of(value);
        return CLI_DONE;
    }
    if (is_file(value)) {
        cli_report("--%s takes the text itself, and %s is a file. To give its "
                   "text, write: --%s - < FILE",
                   name, value, name);
        return CLI_USAGE;
    }
    return cli_builder_option(args, name, FMT_TEXT_LONG, text_out);
}

bool cli_team_texts_are_given(const struct cli_args *args)
{
    for (enum assay_team_text i = 0; i < ASSAY_TEAM_TEXT_COUNT; i++) {
        if (cli_args_has(args, assay_team_text_name(i))) {
            return true;
        }
    }
    return false;
}

enum cli_exit cli_team_texts_read(const struct cli_args *args,
                                  struct assay_team_texts *texts_out)
{
    enum cli_exit code = CLI_DONE;

    for (enum assay_team_text i = 0;
         code == CLI_DONE && i < ASSAY_TEAM_TEXT_COUNT; i++) {
        code = read_text(args, assay_team_text_name(i), &texts_out->items[i]);
    }
    return code;
}
