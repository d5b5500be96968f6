/* SPDX-License-Identifier: Apache-2.0 */
#include "profile.h"

#include "../report.h"
#include "record_builder.h"
#include "team.h"

static enum cli_exit take_hold(const struct cli_args *args,
                               struct assay_profile *profile)
{
    const char *text = cli_args_value(args, "hold");

    profile->has_hold = text != NULL;
    profile->holds = text != NULL && strcmp(text, "yes") == 0;
    if (text != NULL && !profile->holds && strcmp(text, "no") != 0) {
        cli_report("--hold must be yes or no, not: %s", text);
        return CLI_USAGE;
    }
    return CLI_DONE;
}

uint32_t cli_profile_unset_bit(const char *option)
{
    if (strcmp(option, "url") == 0) {
        return ASSAY_UNSET_URL;
    }
    return strcmp(option, "contact") == 0 ? ASSAY_UNSET_CONTACT : 0;
}

enum cli_exit cli_profile_options(const struct cli_args *args,
                                  struct assay_profile *profile)
{
    enum cli_exit code =
        cli_builder_option(args, "name", FMT_TEXT_NAME, &profile->name);

    for (size_t i = 0; i < cli_args_count(args, "unset"); i++) {
        profile->unset |=
            cli_profile_unset_bit(cli_args_value_at(args, "unset", i));
    }
    if (code == CLI_DONE) {
        code = cli_builder_option(args, "url", FMT_TEXT_URL, &profile->url);
    }
    if (code == CLI_DONE) {
        code = cli_builder_option(args, "contact", FMT_TEXT_NAME,
                                  &profile->contact);
    }
    if (code == CLI_DONE) {
        code = cli_builder_list(args, "lang", FMT_TEXT_LANG, &profile->langs);
    }
    if (code == CLI_DONE) {
        code = take_hold(args, profile);
    }
    if (code == CLI_DONE &&
        !cli_team_signoffs(args, &profile->has_signoffs, &profile->signoffs)) {
        code = CLI_USAGE;
    }
    return code;
}
