/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A refusal gives its cause, such as a lack of time, memory or room, and quotes
 * ffmpeg's reason.
 */
#include "media_copy.h"

#include "../interrupt.h"
#include "../report.h"
#include "formats/media/convert.h"
#include "formats/media/ffmpeg.h"
#include "present/readers/shown.h"
#include "store/captures/file.h"
#include "system/library.h"
#include "web/desk/transfers.h"
#include "web/room/drawing.h"

#include <ctype.h>

struct explanation {
    char text[160 + sizeof(struct fmt_media_reason)];
};

static bool show_progress(void *context, uint64_t done_s, uint64_t total_s)
{
    cli_progress_show(context, done_s, total_s, "seconds converted");
    return !cli_interrupt_has_come();
}

static enum assay_err convert(const struct cli_place_file *file,
                              struct cli_post *copy,
                              struct fmt_media_errors *errors)
{
    struct cli_progress progress;
    struct fmt_conversion conversion = {.input = -1,
                                        .output = -1,
                                        .size_max = ASSAY_MEDIA_MAX,
                                        .goes_on = show_progress,
                                        .context = &progress};
    uint64_t size = 0;
    enum assay_err err = web_transfer_file(file->ledger, &conversion.output);

    if (err != ASSAY_OK) {
        return err;
    }
    copy->file = fdopen(conversion.output, "r");
    if (copy->file == NULL) {
        system_files_close(conversion.output);
        return ASSAY_E_NOMEM;
    }
    err = store_captures_open(file->ledger, file->capture.sha256,
                              &conversion.input, &size);
    if (err == ASSAY_OK) {
        cli_progress_begin(&progress);
        err = fmt_media_convert(&conversion, &copy->capture, errors);
        cli_progress_end(&progress);
        err = err == ASSAY_E_NOT_FOUND
                  ? system_library_fail(SYSTEM_LIBRARY_FFMPEG)
                  : err;
    }
    system_files_close(conversion.input);
    return err;
}

/* False without memory. */
static bool keep_bytes(struct cli_post *copy, struct assay_bytes *bytes)
{
    if (bytes->data == NULL) {
        return true;
    }
    bytes->data = system_arena_copy(&copy->arena, bytes->data, bytes->len);
    return bytes->data != NULL;
}

static enum assay_err draw(const struct cli_place_file *file, uint32_t moment_s,
                           struct cli_post *copy,
                           struct fmt_media_errors *errors)
{
    const struct web_drawing drawing = {
        .file = &file->capture, .moment_s = moment_s, .errors = errors};
    struct assay_buffer jpeg = {.len = 0};
    enum assay_err err = web_drawing_make(file->ledger, &drawing, &jpeg);

    if (err == ASSAY_OK) {
        copy->text = assay_buffer_bytes(&jpeg);
        copy->capture.media_type = assay_bytes_of("image/jpeg");
        copy->capture.size = jpeg.len;
        assay_hash(copy->text, copy->capture.sha256);
        err = keep_bytes(copy, &copy->text) ? ASSAY_OK : ASSAY_E_NOMEM;
    }
    if (assay_capture_is_media(file->capture.media_type)) {
        copy->capture.derived = ASSAY_DERIVED_STILL;
    }
    assay_buffer_clear(&jpeg);
    return err;
}

static enum assay_err make_copy(const struct cli_place_file *file,
                                const struct assay_place *place,
                                struct cli_post *copy,
                                struct fmt_media_errors *errors)
{
    struct assay_capture *about = &copy->capture;

    system_arena_init(&copy->arena, 512);
    copy->is_found = true;
    copy->is_private = true;
    *about = cli_post_about(&file->capture);
    about->derived = ASSAY_DERIVED_CONVERTED;
    if (!keep_bytes(copy, &about->url) || !keep_bytes(copy, &about->title) ||
        !keep_bytes(copy, &about->author) ||
        !keep_bytes(copy, &about->published) ||
        !keep_bytes(copy, &about->media_type)) {
        return ASSAY_E_NOMEM;
    }
    if (place->show != ASSAY_SHOW_PLAYER) {
        return draw(file, place->moment_s, copy, errors);
    }
    return file->is_dry_run ? ASSAY_OK : convert(file, copy, errors);
}

/* The cause, what to do, and the words of ffmpeg. */
static struct explanation explain(enum assay_err err,
                                  const struct fmt_media_errors *errors)
{
    const char *cause = NULL;
    struct explanation said;

    if (errors->failure != SYSTEM_FAILURE_NONE) {
        cause = system_failure_message(errors->failure);
    } else if (err == ASSAY_E_NOT_FOUND) {
        cause = "The file is not on this node.";
    } else if (err == ASSAY_E_UNSAFE) {
        cause = "Converting needs Linux with Landlock, and ffmpeg in /usr/bin.";
    } else if (err == ASSAY_E_LIMIT) {
        cause = "The copy is too large. Capture a shorter recording.";
    } else if (err == ASSAY_E_MALFORMED || err == ASSAY_E_TRUNCATED) {
        cause =
            "Check that it plays to its end, or capture another copy of it.";
    }
    const struct fmt_media_reason reason = fmt_media_reason(errors);

    if (cause != NULL) {
        (void)snprintf(said.text, sizeof(said.text), "%s%s", cause,
                       reason.text);
    } else {
        (void)snprintf(said.text, sizeof(said.text), "%s.",
                       system_library_phrase(err));
        said.text[0] = (char)toupper((unsigned char)said.text[0]);
    }
    return said;
}

/* Without the file or ffprobe, its media type decides. */
static bool plays(const struct cli_place_file *file)
{
    struct fmt_media_facts facts = {.plays = true};
    uint64_t size = 0;
    int fd = -1;

    if (store_captures_open(file->ledger, file->capture.sha256, &fd, &size) ==
            ASSAY_OK &&
        fmt_media_probe(fd, &facts) != ASSAY_OK) {
        facts.plays = true;
    }
    system_files_close(fd);
    return facts.plays &&
           present_shown_suits(ASSAY_SHOW_PLAYER, file->capture.media_type);
}

static bool gets_copy(const struct cli_place_file *file,
                      const struct assay_place *place)
{
    const bool has_quote =
        place->exact.data != NULL || place->text_quote.exact.data != NULL;

    /* A new copy would conceal that its original was withdrawn. */
    if (file->is_whole || file->is_copy || file->is_withdrawn) {
        return false;
    }
    /* A room draws pictures anew, but gives readers a player's own bytes. */
    if (place->show == ASSAY_SHOW_PLAYER) {
        return capture_file_is_local(&file->capture) || !plays(file);
    }
    return file->stays &&
           (place->show == ASSAY_SHOW_PICTURE ||
            (capture_file_is_picture(&file->capture) && !has_quote));
}

enum cli_exit cli_media_copy(const struct cli_place_file *file,
                             const struct assay_place *place,
                             struct cli_post *copy)
{
    struct fmt_media_errors errors = {.first = {""}};
    struct cli_post made = {0};

    if (!gets_copy(file, place)) {
        return CLI_DONE;
    }
    const enum assay_err err = make_copy(file, place, &made, &errors);

    if (err == ASSAY_OK) {
        cli_post_clear(copy);
        *copy = made;
        cli_note("%s get %s without metadata, as a capture of its own.",
                 place->show == ASSAY_SHOW_NOTHING ? "Partners" : "Readers",
                 made.capture.derived == ASSAY_DERIVED_STILL
                     ? "a still"
                     : "a converted copy");
        return CLI_DONE;
    }
    cli_post_clear(&made);
    if (err == ASSAY_E_STOPPED && cli_interrupt_has_come()) {
        return CLI_INTERRUPTED;
    }
    if (place->show == ASSAY_SHOW_NOTHING) {
        cli_note("No copy of the picture could be made, so nothing of it goes "
                 "out.");
        return CLI_DONE;
    }
    cli_report("%sshow: no copy of the file could be made. %s", file->prefix,
               explain(err, &errors).text);
    return err == ASSAY_E_STOPPED ? CLI_INTERRUPTED : CLI_REFUSED;
}
