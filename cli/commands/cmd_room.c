/* SPDX-License-Identifier: Apache-2.0 */
/* assay room show, omit, release: what the reading room shows. */
#include "../report.h"
#include "../write/room_choice.h"
#include "store/handle.h"
#include "workflow/capture/file_kind.h"

static enum cli_exit choose_team(struct cli_context *context,
                                 const struct cli_args *args, uint8_t shows,
                                 const char *what)
{
    struct assay_id team;
    enum cli_exit code = cli_choice_find(context, cli_args_positional(args, 0),
                                         ASSAY_KIND_FOUND, &team);

    if (code == CLI_DONE) {
        code = cli_choose(context, STORE_CHOICE_TEAM, &team,
                          &(struct assay_bytes){&shows, 1});
    }
    if (code == CLI_DONE) {
        cli_note("Of this team, the room shows %s.", what);
    }
    return code;
}

static enum cli_exit run_show(struct cli_context *context,
                              const struct cli_args *args)
{
    const char *only = cli_args_value(args, "only");
    uint8_t shows = cli_args_has(args, "ours") ? STORE_SHOWS_OURS : 0;

    if (only == NULL) {
        shows |= STORE_SHOWS_VERDICTS | STORE_SHOWS_OBJECTIONS;
    } else if (strcmp(only, "verdicts") == 0) {
        shows |= STORE_SHOWS_VERDICTS;
    } else if (strcmp(only, "objections") == 0) {
        shows |= STORE_SHOWS_OBJECTIONS;
    } else {
        cli_report("--only takes verdicts or objections, not \"%s\".", only);
        return CLI_USAGE;
    }
    return choose_team(context, args, shows,
                       only == NULL ? "verdicts and objections" : only);
}

static enum cli_exit run_omit(struct cli_context *context,
                              const struct cli_args *args)
{
    return choose_team(context, args, 0,
                       "only what other desks use or pass on");
}

/* A fetched thread's posts are in the WARC file that belongs to its page. */
static enum assay_err read_posts(struct store_view *view, struct assay_id id,
                                 struct fmt_thread *thread_out)
{
    struct store_row row;
    enum assay_err err = store_view_by_id(view, &id, &row);
    const struct assay_id *page =
        err == ASSAY_OK ? assay_record_about(&row.record, ASSAY_REL_BELONGS_TO)
                        : NULL;

    if (page != NULL) {
        id = *page;
        err = store_view_by_id(view, &id, &row);
    }
    return err == ASSAY_OK ? capture_file_open(store_view_ledger(view), view,
                                               &row, thread_out)
                           : assay_allow_not_found(err);
}

static enum cli_exit check_release(struct cli_context *context,
                                   const struct assay_id *capture)
{
    struct store_view *view = NULL;
    struct fmt_thread thread = {0};
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_context_err(context, read_posts(view, *capture, &thread));
    }
    if (code == CLI_DONE && thread.failure != SYSTEM_FAILURE_NONE) {
        cli_report("the file could not be examined for posts that are only for "
                   "people who are signed in. %s",
                   system_failure_message(thread.failure));
        code = CLI_REFUSED;
    }
    if (code == CLI_DONE && thread.has_signed_in_posts) {
        cli_report("this thread can't be released, because it has a post that "
                   "its author shows only to people who are signed in. Readers "
                   "still get the quoted passages and the links.");
        code = CLI_REFUSED;
    }
    fmt_thread_clear(&thread);
    store_view_end(view);
    return code;
}

static enum cli_exit run_release(struct cli_context *context,
                                 const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    const struct assay_bytes nothing = ASSAY_BYTES_NONE;
    bool undoes = cli_args_has(args, "undo");
    struct assay_id capture;
    enum cli_exit code =
        cli_choice_find(context, text, ASSAY_KIND_CAPTURE, &capture);

    if (code == CLI_DONE && !undoes) {
        code = check_release(context, &capture);
    }
    if (code != CLI_DONE) {
        return code;
    }
    code = cli_choose(context, STORE_CHOICE_RELEASED, &capture,
                      undoes ? NULL : &nothing);
    if (code == CLI_NO) {
        cli_report("%s is not released. See: assay room list", text);
    } else if (code == CLI_DONE) {
        cli_note("Readers of this room get %s.",
                 undoes ? "only the quoted passages"
                        : "the whole saved page or file, with any metadata");
    }
    return code;
}

static const struct cli_option show_options[] = {
    {"only", "verdicts|objections", "show only these", false, false},
    {"ours", NULL, "the team runs this node: take readers' reports for it",
     false, false},
    {0}};

static const struct cli_option release_options[] = {
    {"undo", NULL, "go back to quoted passages", false, false}, {0}};

const struct cli_command cli_cmd_room_show = {
    .name = "room",
    .sub = "show",
    .summary = "Show a team's verdicts and objections to readers.",
    .arguments = "TEAM",
    .positional_min = 1,
    .positional_max = 1,
    .options = show_options,
    .details = "The reading room shows your own teams and those that you "
               "trust, unless you choose otherwise. To show a single record of "
               "another team, use assay carry.",
    .example = "assay room show team1qxy... --only verdicts",
    .run = run_show,
};
const struct cli_command cli_cmd_room_omit = {
    .name = "room",
    .sub = "omit",
    .summary = "Stop showing a team's verdicts and objections.",
    .arguments = "TEAM",
    .positional_min = 1,
    .positional_max = 1,
    .details = "Claims and sources of the team stay where other desks use "
               "them, and its name where they repeat its checks. To take those "
               "out, too, use assay hide.",
    .example = "assay room omit team1qxy...",
    .run = run_omit,
};
const struct cli_command cli_cmd_room_release = {
    .name = "room",
    .sub = "release",
    .summary = "Give readers the whole of a saved page.",
    .arguments = "CAPTURE",
    .positional_min = 1,
    .positional_max = 1,
    .options = release_options,
    .details = "Otherwise readers see only the quoted passages and the link. "
               "Release a page only if you have the right to republish it.",
    .example = "assay room release capture1qqqqqqqq",
    .run = run_release,
};
