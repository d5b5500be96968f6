/* SPDX-License-Identifier: Apache-2.0 */
#include "media_copy.h"

#include "../interrupt.h"
#include "../report.h"
#include "formats/image/container.h"
#include "formats/media/convert.h"
#include "formats/media/ffmpeg.h"
#include "formats/media/position.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "store/captures/file.h"
#include "system/library.h"
#include "web/desk/transfers.h"
#include "web/room/drawing.h"

static void note_library(enum assay_err err)
{
    if (err == ASSAY_E_LIBRARY) {
        cli_note("Warning: %s.", system_library_phrase(err));
    }
}

/* Released versions accept a recording that can't be examined. So it is left as
 * it is, unless its bytes show a position. */
static struct fmt_media_facts
examine_recording(const struct cli_place_file *file)
{
    struct fmt_media_facts facts = {.is_plain = true};
    uint64_t size = 0;
    int fd = -1;
    const bool is_here = store_captures_open(file->ledger, file->capture.sha256,
                                             &fd, &size) == ASSAY_OK;
    const enum assay_err err =
        is_here ? fmt_media_probe(fd, &facts) : ASSAY_E_NOT_FOUND;

    note_library(err);
    if (err != ASSAY_OK) {
        facts.has_position = is_here && fmt_media_has_position(fd);
        facts.is_plain = !facts.has_position;
        if (facts.is_plain) {
            cli_note("Warning: the recording can't be read here, so it goes "
                     "out unchanged, with its metadata. A copy without that "
                     "needs the file and the package %s.",
                     err == ASSAY_E_LIBRARY ? system_library_package()
                                            : FMT_MEDIA_PACKAGE);
        }
    }
    system_files_close(fd);
    return facts;
}

static struct fmt_media_facts examine(const struct cli_place_file *file)
{
    const struct assay_capture *capture = &file->capture;
    struct fmt_media_facts facts = {.is_plain = true};
    struct assay_bytes picture = ASSAY_BYTES_NONE;

    if (assay_capture_is_media(capture->media_type)) {
        return examine_recording(file);
    }
    if (assay_ascii_has(capture->media_type, 0, "image/") &&
        store_captures_read(file->ledger, capture->sha256, &picture) ==
            ASSAY_OK) {
        facts.has_position = fmt_container_has_position(picture);
        facts.is_plain = !facts.has_position;
        store_captures_release(picture);
    }
    return facts;
}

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

/* The copy has the title and origin that the original was saved with. */
static enum assay_err make_copy(const struct cli_place_file *file,
                                const struct assay_place *place,
                                struct cli_post *copy,
                                struct fmt_media_errors *errors)
{
    struct assay_capture *about = &copy->capture;

    system_arena_init(&copy->arena, 512);
    copy->is_found = true;
    copy->is_private = true;
    *about = file->capture;
    about->tool = ASSAY_BYTES_NONE;
    about->derived = ASSAY_DERIVED_CONVERTED;
    if (!keep_bytes(copy, &about->url) || !keep_bytes(copy, &about->title) ||
        !keep_bytes(copy, &about->author) ||
        !keep_bytes(copy, &about->published) ||
        !keep_bytes(copy, &about->media_type)) {
        return ASSAY_E_NOMEM;
    }
    if (place->show == ASSAY_SHOW_PICTURE) {
        return draw(file, place->moment_s, copy, errors);
    }
    return file->is_dry_run ? ASSAY_OK : convert(file, copy, errors);
}

static void warn_of_position(const struct cli_place_file *file)
{
    if (file->is_public) {
        cli_note("Warning: the captured file has the GPS position where it was "
                 "made, and partners can already get it. A file that you add "
                 "in the desk app stays in the desk. To take this one back, "
                 "with its copies: assay retract CAPTURE --erase");
    } else {
        cli_note("Warning: the captured file has the GPS position where it was "
                 "made, and partners get it with the check. With %sshow, they "
                 "get a copy without it.",
                 file->prefix);
    }
}

/* For a place that names the file itself. */
static void warn_of_whole_video(const struct cli_place_file *file,
                                const struct assay_place *place)
{
    if (place->show == ASSAY_SHOW_PICTURE && !file->is_public &&
        assay_capture_is_media(file->capture.media_type)) {
        cli_note(
            "Warning: readers see a still, but partners get the whole video "
            "with the check. To send only a still, add the video in the desk "
            "app, or capture a picture of that moment and name that instead.");
    }
}

static const char *advice_for(enum assay_err err)
{
    if (err == ASSAY_E_LIBRARY) {
        return "Converting needs the package that is named above.";
    }
    if (err == ASSAY_E_NOT_FOUND) {
        return "Install the packages that Assay recommends, such as "
               "" FMT_MEDIA_PACKAGE ".";
    }
    if (err == ASSAY_E_UNSAFE) {
        return "Converting needs Linux with Landlock, and ffmpeg in /usr/bin.";
    }
    return err == ASSAY_E_LIMIT
               ? "The copy is too large. Capture a shorter recording."
               : "Check that it plays to its end and that the disk has room, "
                 "or capture another copy of it.";
}

/* Released versions name the file itself. That stays so unless it would give
 * away a position, or metadata that is still private. */
static enum cli_exit report_failure(const struct cli_place_file *file,
                                    const struct assay_place *place,
                                    const struct fmt_media_facts *facts,
                                    enum assay_err err, const char *reason)
{
    note_library(err);
    if (!facts->has_position && (file->is_public || !facts->has_metadata)) {
        cli_note(
            "Warning: no copy could be made, so readers get the file as it "
            "is, and it may not play in every browser. %s%s",
            advice_for(err), reason);
        warn_of_whole_video(file, place);
        return CLI_DONE;
    }
    cli_report("%sshow: the file has %s, and no copy without it could be made. "
               "%s%s",
               file->prefix,
               facts->has_position ? "the GPS position where it was made"
                                   : "metadata",
               advice_for(err), reason);
    return CLI_REFUSED;
}

enum cli_exit cli_media_copy(const struct cli_place_file *file,
                             const struct assay_place *place,
                             struct cli_post *copy)
{
    /* A new copy would conceal that its original was withdrawn. */
    if (!file->is_own || file->is_withdrawn ||
        (copy != NULL && copy->is_found)) {
        return CLI_DONE;
    }
    const struct fmt_media_facts facts = examine(file);
    const bool is_shown = place->show != ASSAY_SHOW_NOTHING;

    if (facts.has_position && (file->is_public || !is_shown)) {
        warn_of_position(file);
    }
    if (facts.is_plain || !is_shown) {
        warn_of_whole_video(file, place);
        return CLI_DONE;
    }
    ASSAY_CHECK(copy != NULL);
    struct fmt_media_errors errors = {.first = {""}};
    const enum assay_err err = make_copy(file, place, copy, &errors);

    if (err != ASSAY_OK) {
        const struct fmt_media_reason reason = fmt_media_reason(&errors);

        cli_post_clear(copy);
        return err == ASSAY_E_STOPPED
                   ? CLI_INTERRUPTED
                   : report_failure(file, place, &facts, err, reason.text);
    }
    cli_note("Readers get %s without metadata, as a capture of its own.",
             copy->capture.derived == ASSAY_DERIVED_STILL ? "a still"
                                                          : "a converted copy");
    return CLI_DONE;
}
