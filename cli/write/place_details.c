/* SPDX-License-Identifier: Apache-2.0 */
#include "place_details.h"

#include "../report.h"
#include "formats/input/moment.h"
#include "formats/media/ffmpeg.h"
#include "store/captures/file.h"
#include "web/room/drawing.h"
#include "web/room/shown.h"

#include <stdlib.h>

static enum cli_exit read_position(const struct cli_args *args,
                                   struct assay_place *place)
{
    const char *page = cli_args_value(args, "page");
    const char *moment = cli_args_value(args, "moment");

    if (page != NULL) {
        char *end = NULL;
        const unsigned long number = strtoul(page, &end, 10);

        if (*end != '\0' || number == 0 || number > ASSAY_POSITION_MAX) {
            cli_report("--page must be a number from 1, not %s.", page);
            return CLI_USAGE;
        }
        place->page = (uint32_t)number;
    }
    place->has_moment = moment != NULL;
    if (moment != NULL && !fmt_moment_read(moment, &place->moment_s)) {
        cli_report("--moment must look like 1:23 or 1:02:03, not %s.", moment);
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static enum cli_exit read_interview(const struct cli_args *args,
                                    struct assay_interview *interview)
{
    const char *by = cli_args_value(args, "interview-by");

    if (!cli_args_has(args, "interview")) {
        return CLI_DONE;
    }
    for (enum assay_interview_how how = ASSAY_INTERVIEW_WRITTEN;
         how != ASSAY_INTERVIEW_NONE; how--) {
        if (by == NULL || strcmp(by, assay_interview_how_name(how)) == 0) {
            interview->how = how;
        }
    }
    if (interview->how == ASSAY_INTERVIEW_NONE) {
        cli_report(
            "--interview-by must be in-person, phone or written, not %s.", by);
        return CLI_USAGE;
    }
    const enum cli_exit code =
        cli_builder_option(args, "interview", FMT_TEXT_NAME, &interview->who);

    return code != CLI_DONE
               ? code
               : cli_builder_option(args, "interview-on", FMT_TEXT_DATE,
                                    &interview->date);
}

/* A file that is not here may still be drawn by other rooms. */
static enum cli_exit try_drawing(const struct cli_statement *statement,
                                 const struct assay_capture *capture,
                                 uint32_t moment_s)
{
    struct assay_buffer jpeg = {.len = 0};
    const char *missing = NULL;
    const enum assay_err err = web_drawing_make(
        statement->context->ledger,
        &(struct web_drawing){.file = capture, .moment_s = moment_s}, &jpeg,
        &missing);

    assay_buffer_clear(&jpeg);
    if (err == ASSAY_E_LIBRARY) {
        cli_report("Your room can show this picture once the package %s is "
                   "installed.",
                   missing);
    }
    if (err != ASSAY_E_MALFORMED && err != ASSAY_E_TRUNCATED &&
        err != ASSAY_E_LIMIT) {
        return CLI_DONE;
    }
    cli_report("--show: no picture can be made of that file. It may be cut "
               "short, damaged or above %d megapixels. Capture a whole or "
               "smaller copy, or leave out --show.",
               FMT_PICTURE_PIXELS_MAX / 1000000);
    return CLI_REFUSED;
}

static enum cli_exit read_show(const struct cli_statement *statement,
                               struct assay_place *place)
{
    const char *word = cli_args_value(statement->args, "show");
    const struct assay_authority *by = NULL;
    struct assay_capture capture = {.size = 0};
    struct store_row row;

    place->show = strcmp(word, assay_show_name(ASSAY_SHOW_PLAYER)) == 0
                      ? ASSAY_SHOW_PLAYER
                      : ASSAY_SHOW_PICTURE;
    if (strcmp(word, assay_show_name(place->show)) != 0) {
        cli_report("--show must be picture or player, not %s.", word);
        return CLI_USAGE;
    }
    const enum cli_exit code =
        cli_builder_target(statement->view, &place->capture, &row, &by);
    if (code != CLI_DONE) {
        return code;
    }
    if (!assay_id_equal(&by->team, &statement->signer.team)) {
        cli_report("--show: that capture is another team's. Capture the file "
                   "yourself, or leave out --show.");
        return CLI_REFUSED;
    }
    if (row.record.body.data == NULL ||
        assay_capture_read(row.record.body, &capture, NULL) != ASSAY_OK ||
        !web_shown_suits(place->show, capture.media_type)) {
        cli_report("--show %s needs a capture of %s.", word,
                   place->show == ASSAY_SHOW_PLAYER
                       ? "a video or a recording that browsers play"
                       : "a picture or a video");
        return CLI_REFUSED;
    }
    return place->show == ASSAY_SHOW_PICTURE
               ? try_drawing(statement, &capture, place->moment_s)
               : CLI_DONE;
}

/* Without the file or ffprobe, the moment is taken as given. */
static enum cli_exit check_moment(const struct cli_statement *statement,
                                  const struct assay_place *place)
{
    struct fmt_media_facts facts = {.duration_s = 0};
    struct assay_capture capture;
    struct store_row row;
    char end[FMT_MOMENT_SIZE];
    uint64_t size = 0;
    int fd = -1;

    if (store_view_by_id(statement->view, &place->capture, &row) != ASSAY_OK ||
        row.record.body.data == NULL ||
        assay_capture_read(row.record.body, &capture, NULL) != ASSAY_OK ||
        fmt_media_kind(capture.media_type) == NULL ||
        store_captures_open(statement->context->ledger, capture.sha256, &fd,
                            &size) != ASSAY_OK) {
        return CLI_DONE;
    }
    const bool is_known = fmt_media_probe(fd, &facts) == ASSAY_OK;

    system_files_close(fd);
    if (!is_known || facts.duration_s == 0 ||
        place->moment_s < facts.duration_s) {
        return CLI_DONE;
    }
    fmt_moment_write((uint32_t)facts.duration_s, end);
    cli_report("--moment: the recording ends at %s. Name an earlier moment.",
               end);
    return CLI_REFUSED;
}

static enum cli_exit check_needs(const struct cli_args *args)
{
    static const char *const needs[][3] = {
        {"page", "capture", "url"},
        {"moment", "capture", "url"},
        {"show", "capture", "capture"},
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

enum cli_exit cli_statement_place(struct cli_statement *statement,
                                  struct assay_place *place_out)
{
    const struct cli_args *args = statement->args;
    enum cli_exit code = check_needs(args);

    if (code == CLI_DONE) {
        code = cli_builder_place(statement->context, statement->view, args,
                                 &statement->quoted, place_out);
    }
    if (code == CLI_DONE) {
        code = read_position(args, place_out);
    }
    if (code == CLI_DONE && place_out->has_moment && place_out->has_capture) {
        code = check_moment(statement, place_out);
    }
    if (code == CLI_DONE) {
        code = read_interview(args, &place_out->interview);
    }
    if (code == CLI_DONE && cli_args_has(args, "interview") &&
        !cli_args_has(args, "quote")) {
        cli_report("Readers see who was asked, but not what was said. To show "
                   "the words, use --quote.");
    }
    if (code == CLI_DONE && cli_args_has(args, "show")) {
        code = read_show(statement, place_out);
    }
    return code;
}
