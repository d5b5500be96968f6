/* SPDX-License-Identifier: Apache-2.0 */
#include "site.h"

#include "../report.h"
#include "profile.h"
#include "store/teams/site.h"
#include "system/files.h"
#include "team.h"

#include <stdlib.h>

static bool take_unset(const struct cli_args *args, struct assay_site *site)
{
    for (size_t i = 0; i < cli_args_count(args, "unset"); i++) {
        const char *name = cli_args_value_at(args, "unset", i);

        if (strcmp(name, "site-name") == 0) {
            site->name = ASSAY_BYTES_NONE;
        } else if (strcmp(name, "colour") == 0) {
            site->has_colour = false;
        } else if (strcmp(name, "logo") == 0) {
            site->logo = ASSAY_BYTES_NONE;
        } else if (cli_profile_unset_bit(name) == 0) {
            cli_report("--unset must be url, contact, site-name, colour or "
                       "logo, not: %s",
                       name);
            return false;
        }
    }
    return true;
}

static bool take_colour(const char *text, struct assay_site *site)
{
    if (text == NULL) {
        return true;
    }
    const char *digits = text[0] == '#' ? text + 1 : text;

    if (strlen(digits) != 6 || strspn(digits, "0123456789abcdefABCDEF") != 6) {
        cli_report(
            "--colour must be six hexadecimal digits, such as 1f4e79, not: %s",
            text);
        return false;
    }
    site->has_colour = true;
    site->colour = (uint32_t)strtoul(digits, NULL, 16);
    return true;
}

static enum cli_exit take_logo(const char *path, struct assay_buffer *file,
                               struct assay_site *site)
{
    uint32_t width = 0;
    uint32_t height = 0;
    enum assay_err err = system_files_load_path(path, ASSAY_LOGO_MAX, file);

    if (err == ASSAY_OK) {
        site->logo = assay_buffer_bytes(file);
        err = assay_logo_measure(site->logo, &width, &height);
    }
    if (err == ASSAY_E_LIMIT || err == ASSAY_E_MALFORMED ||
        err == ASSAY_E_TRUNCATED) {
        cli_report("%s %s. A logo is a PNG file of at most 24 KiB and 1,024 "
                   "pixels a side. The desk app's Settings make one from any "
                   "picture.",
                   path,
                   err == ASSAY_E_LIMIT ? "is too large"
                                        : "is not a whole PNG file");
        return CLI_REFUSED;
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(path, err, NULL);
}

static enum cli_exit take_options(const struct cli_args *args,
                                  struct assay_buffer *logo,
                                  struct assay_site *site)
{
    enum cli_exit code = CLI_DONE;

    if (!take_unset(args, site) ||
        !take_colour(cli_args_value(args, "colour"), site)) {
        return CLI_USAGE;
    }
    if (cli_args_has(args, "site-name")) {
        code =
            cli_builder_option(args, "site-name", FMT_TEXT_NAME, &site->name);
    }
    if (code == CLI_DONE && cli_args_has(args, "logo")) {
        code = take_logo(cli_args_value(args, "logo"), logo, site);
    }
    return code;
}

bool cli_site_is_given(const struct cli_args *args)
{
    bool is_given = cli_args_has(args, "site-name") ||
                    cli_args_has(args, "colour") || cli_args_has(args, "logo");

    for (size_t i = 0; i < cli_args_count(args, "unset"); i++) {
        is_given |=
            cli_profile_unset_bit(cli_args_value_at(args, "unset", i)) == 0;
    }
    return is_given;
}

enum cli_exit cli_site_draft(struct cli_context *context,
                             const struct cli_args *args,
                             const struct assay_id *team,
                             struct cli_builder *draft_out)
{
    struct store_site now = {0};
    struct assay_buffer logo = {0};
    struct store_view *view = NULL;
    enum cli_exit code = cli_builder_view(context, &view);

    if (code == CLI_DONE) {
        const enum assay_err err = store_team_site(view, team, &now);

        code = err == ASSAY_OK
                   ? take_options(args, &logo, &now.look)
                   : cli_report_err("the team's profile", err, NULL);
    }
    if (code == CLI_DONE) {
        const struct assay_profile profile = {.has_site = true,
                                              .site = now.look};

        code = cli_team_draft(&profile, ASSAY_KIND_PROFILE, draft_out);
    }
    store_view_end(view);
    assay_buffer_clear(&logo);
    return code;
}
