/* SPDX-License-Identifier: Apache-2.0 */
#include "place_details.h"

#include "../report.h"
#include "formats/fields/body_values.h"
#include "place_checks.h"
#include "store/desk/stage.h"

/* Leaves the number as it is if the option is not given. */
static bool read_number(const struct cli_args *args, const char *name,
                        enum fmt_body_type type, uint32_t *number)
{
    const char *text = cli_args_value(args, name);
    struct fmt_remark remark;

    if (text != NULL && !fmt_body_parse(type, text, number, &remark)) {
        cli_report("--%s %s, not %s.", name, remark.words, text);
        return false;
    }
    return true;
}

static enum cli_exit read_interview(const struct cli_args *args,
                                    struct assay_interview *interview)
{
    uint32_t how = ASSAY_INTERVIEW_IN_PERSON;

    if (!cli_args_has(args, "interview")) {
        return CLI_DONE;
    }
    if (!read_number(args, "interview-by", FMT_BODY_INTERVIEW, &how)) {
        return CLI_USAGE;
    }
    interview->how = (enum assay_interview_how)how;
    const enum cli_exit code =
        cli_builder_option(args, "interview", FMT_TEXT_NAME, &interview->who);

    return code != CLI_DONE
               ? code
               : cli_builder_option(args, "interview-on", FMT_TEXT_DATE,
                                    &interview->date);
}

static enum cli_exit read_details(const struct cli_args *args,
                                  struct assay_place *place)
{
    uint32_t show = ASSAY_SHOW_NOTHING;

    if (!read_number(args, "moment", FMT_BODY_MOMENT, &place->moment_s) ||
        !read_number(args, "show", FMT_BODY_SHOW, &show)) {
        return CLI_USAGE;
    }
    place->has_moment = cli_args_has(args, "moment");
    place->show = (enum assay_show)show;
    return read_interview(args, &place->interview);
}

static enum cli_exit check_file(struct cli_statement *statement,
                                const struct assay_place *place)
{
    struct cli_place_file file = {
        .ledger = statement->context->ledger,
        .is_dry_run = statement->context->effect.is_dry_run,
        .is_whole = cli_args_has(statement->args, "whole"),
        .prefix = "--"};
    const struct assay_authority *by = NULL;
    struct assay_capture capture;
    struct store_stage stage;
    struct store_row row;

    /* Only for showing a file does its author have to be known. */
    if (place->show != ASSAY_SHOW_NOTHING) {
        const enum cli_exit code =
            cli_builder_target(statement->view, &place->capture, &row, &by);

        if (code != CLI_DONE) {
            return code;
        }
    }
    const enum assay_err err =
        store_stage_find(statement->view, &place->capture, &row, &stage);

    if (err != ASSAY_OK) {
        return cli_report_err("reading the capture", err, NULL);
    }
    by = by != NULL ? by : stage.author;
    file.is_own =
        by != NULL && assay_id_equal(&by->team, &statement->signer.team);
    file.stays = cli_original_stays(statement, &row, &stage);
    file.is_copy = !capture_file_is(&row.record, &capture);
    file.is_withdrawn = stage.is_dropped;
    if (row.record.body.data != NULL &&
        assay_capture_read(row.record.body, &capture, NULL) == ASSAY_OK) {
        file.capture = capture;
    }
    return cli_place_check(&file, place, &statement->post);
}

static enum cli_exit check_needs(const struct cli_args *args)
{
    static const char *const needs[][3] = {
        {"page", "capture", "url"},
        {"moment", "capture", "url"},
        {"show", "capture", "capture"},
        {"whole", "capture", "url"},
        {"interview", "capture", "capture"},
        {"interview-by", "interview", "interview"},
        {"interview-on", "interview", "interview"},
    };

    for (size_t i = 0; i < sizeof(needs) / sizeof(needs[0]); i++) {
        if (cli_args_has(args, needs[i][0]) &&
            !cli_args_has(args, needs[i][1]) &&
            !cli_args_has(args, needs[i][2])) {
            cli_report("--%s needs --%s.", needs[i][0], needs[i][1]);
            return CLI_USAGE;
        }
    }
    return CLI_DONE;
}

enum cli_exit cli_statement_page(const struct cli_args *args,
                                 struct assay_place *place)
{
    return read_number(args, "page", FMT_BODY_NUMBER, &place->page) ? CLI_DONE
                                                                    : CLI_USAGE;
}

enum cli_exit cli_statement_try_details(const struct cli_statement *statement,
                                        const struct assay_capture *capture)
{
    const struct cli_place_file file = {
        .ledger = statement->context->ledger,
        .capture = *capture,
        .is_own = true,
        .is_whole = cli_args_has(statement->args, "whole"),
        .prefix = "--"};
    struct assay_place place = {.has_capture = true};
    enum cli_exit code = check_needs(statement->args);

    if (code == CLI_DONE) {
        code = cli_statement_page(statement->args, &place);
    }
    if (code == CLI_DONE) {
        code = read_details(statement->args, &place);
    }
    return code == CLI_DONE ? cli_place_try(&file, &place) : code;
}

enum cli_exit cli_statement_place(struct cli_statement *statement,
                                  struct assay_place *place_out)
{
    const struct cli_args *args = statement->args;
    enum cli_exit code = check_needs(args);

    if (code == CLI_DONE) {
        code = cli_statement_quote(statement, place_out);
    }
    if (code == CLI_DONE) {
        code = read_details(args, place_out);
    }
    if (code == CLI_DONE && place_out->has_capture) {
        code = check_file(statement, place_out);
    }
    if (code == CLI_DONE && statement->post.is_found &&
        !cli_post_find(statement->view, &statement->signer.team,
                       &statement->post, &place_out->capture)) {
        statement->new_post = place_out;
        statement->thread = place_out->capture;
        place_out->capture = (struct assay_id){{0}};
    }
    return code;
}
