/* SPDX-License-Identifier: Apache-2.0 */
#include "verdict_options.h"

#include "../report.h"
#include "protocol/kinds/ratings.h"

enum cli_exit cli_verdict_rating(const struct cli_args *args,
                                 enum assay_rating *rating)
{
    const char *name = cli_args_value(args, "rating");

    if (name != NULL) {
        *rating = assay_rating_by_name(assay_bytes_of(name));
    }
    if (name != NULL && *rating == 0) {
        cli_report("--rating must be %s, not %s.", ASSAY_RATING_NAMES, name);
        return CLI_USAGE;
    }
    return CLI_DONE;
}

enum cli_exit cli_verdict_options(const struct cli_args *args,
                                  struct assay_verdict *verdict)
{
    const struct cli_field_option fields[] = {
        {"review-url", FMT_TEXT_URL, &verdict->review_url},
        {"headline", FMT_TEXT_TITLE, &verdict->headline},
        {"lang", FMT_TEXT_LANG, &verdict->lang},
        {"published", FMT_TEXT_DATE, &verdict->published},
        {"label", FMT_TEXT_NAME, &verdict->label},
        {0}};

    verdict->is_commonmark |= cli_args_has(args, "markdown");
    return cli_field_options(args, fields);
}

enum cli_exit cli_verdict_change(const struct cli_args *args,
                                 struct assay_change *change)
{
    const bool is_error = cli_args_has(args, "correction");
    const bool is_update = cli_args_has(args, "update");

    if (is_error && is_update) {
        cli_report("use either --correction, for your own error, or --update, "
                   "for new facts.");
        return CLI_USAGE;
    }
    if (!is_error && !is_update) {
        return CLI_DONE;
    }
    change->cause = is_error ? ASSAY_CAUSE_ERROR : ASSAY_CAUSE_NEW_FACTS;
    return cli_builder_option(args, is_error ? "correction" : "update",
                              FMT_TEXT_LONG, &change->what);
}

enum cli_exit cli_field_options(const struct cli_args *args,
                                const struct cli_field_option *fields)
{
    enum cli_exit code = CLI_DONE;

    for (; code == CLI_DONE && fields->option != NULL; fields++) {
        if (cli_args_has(args, fields->option)) {
            code = cli_builder_option(args, fields->option, fields->form,
                                      fields->text);
        }
    }
    return code;
}
