/* SPDX-License-Identifier: Apache-2.0 */
#include "place_checks.h"

#include "../interrupt.h"
#include "../report.h"
#include "formats/input/moment.h"
#include "formats/media/ffmpeg.h"
#include "media_copy.h"
#include "present/readers/shown.h"
#include "store/captures/file.h"
#include "system/library.h"
#include "web/room/drawing.h"

/* A file that is not here may still be drawn by other rooms. */
static enum cli_exit try_drawing(const struct cli_place_file *file,
                                 uint32_t moment_s)
{
    struct fmt_media_errors errors = {.first = {""}};
    const struct web_drawing drawing = {
        .file = &file->capture, .moment_s = moment_s, .errors = &errors};
    struct assay_buffer jpeg = {.len = 0};
    const enum assay_err err = web_drawing_make(file->ledger, &drawing, &jpeg);

    assay_buffer_clear(&jpeg);
    if (err == ASSAY_E_LIBRARY) {
        cli_report("Your room can't show this picture yet: %s.%s",
                   system_library_phrase(err), fmt_picture_reason());
    }
    if (cli_interrupt_has_come()) {
        return CLI_INTERRUPTED;
    }
    if (errors.failure != SYSTEM_FAILURE_NONE) {
        cli_report("%sshow: no picture could be made of that file. %s",
                   file->prefix, system_failure_message(errors.failure));
        return err == ASSAY_E_STOPPED ? CLI_INTERRUPTED : CLI_REFUSED;
    }
    if (err != ASSAY_E_MALFORMED && err != ASSAY_E_TRUNCATED &&
        err != ASSAY_E_LIMIT) {
        return CLI_DONE;
    }
    const struct fmt_media_reason reason = fmt_media_reason(&errors);

    cli_report("%sshow: no picture can be made of that file. It may be cut "
               "short, damaged or above %d megapixels. Capture a whole or "
               "smaller copy, or leave out %sshow.%s%s",
               file->prefix, FMT_PICTURE_PIXELS_MAX / 1000000, file->prefix,
               fmt_picture_reason(), reason.text);
    return CLI_REFUSED;
}

static enum cli_exit check_show(const struct cli_place_file *file,
                                const struct assay_place *place)
{
    const struct assay_bytes type = file->capture.media_type;
    const bool is_player = place->show == ASSAY_SHOW_PLAYER;

    if (!file->is_own) {
        cli_report("%sshow: that capture is another team's. Capture the file "
                   "yourself, or leave out %sshow.",
                   file->prefix, file->prefix);
        return CLI_REFUSED;
    }
    if (is_player && type.data != NULL && fmt_media_kind(type) != NULL) {
        if (file->is_whole && !present_shown_suits(place->show, type)) {
            cli_report("%sshow player: browsers don't play that format. Leave "
                       "out %swhole, so that it is converted.",
                       file->prefix, file->prefix);
            return CLI_REFUSED;
        }
        return CLI_DONE;
    }
    if (type.data == NULL || !present_shown_suits(place->show, type)) {
        cli_report("%sshow %s needs a capture of %s.", file->prefix,
                   assay_show_name(place->show),
                   is_player ? "a video or a recording that browsers play"
                             : "a picture or a video");
        return CLI_REFUSED;
    }
    return try_drawing(file, place->moment_s);
}

/* Without the file or ffprobe, the moment is taken as given. */
static enum cli_exit check_moment(const struct cli_place_file *file,
                                  uint32_t moment_s)
{
    const struct assay_capture *capture = &file->capture;
    struct fmt_media_facts facts = {.duration_s = 0};
    char end[FMT_MOMENT_SIZE];
    uint64_t size = 0;
    int fd = -1;

    if (capture->media_type.data == NULL ||
        fmt_media_kind(capture->media_type) == NULL ||
        store_captures_open(file->ledger, capture->sha256, &fd, &size) !=
            ASSAY_OK) {
        return CLI_DONE;
    }
    const bool is_known = fmt_media_probe(fd, &facts) == ASSAY_OK;

    system_files_close(fd);
    if (!is_known || facts.duration_s == 0 || moment_s < facts.duration_s) {
        return CLI_DONE;
    }
    fmt_moment_write((uint32_t)facts.duration_s, end);
    cli_report("%smoment: the recording ends at %s. Name an earlier moment.",
               file->prefix, end);
    return CLI_REFUSED;
}

enum cli_exit cli_place_try(const struct cli_place_file *file,
                            const struct assay_place *place)
{
    if (place->has_moment && check_moment(file, place->moment_s) != CLI_DONE) {
        return CLI_REFUSED;
    }
    return place->show != ASSAY_SHOW_NOTHING ? check_show(file, place)
                                             : CLI_DONE;
}

enum cli_exit cli_place_check(const struct cli_place_file *file,
                              const struct assay_place *place,
                              struct cli_post *copy)
{
    const bool has_quote =
        place->exact.data != NULL || place->text_quote.exact.data != NULL;
    const enum cli_exit code = cli_place_try(file, place);

    if (code != CLI_DONE) {
        return code;
    }
    if (place->interview.who.data != NULL && !has_quote) {
        cli_report("Readers see who was asked, but not what was said. To show "
                   "the words, use %squote.",
                   file->prefix);
    }
    return cli_media_copy(file, place, copy);
}
