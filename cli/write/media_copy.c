/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A refusal gives its cause, such as a lack of time, memory or room, and quotes
 * ffmpeg's reason. With --capture FILE, neither a refusal nor Ctrl-C during the
 * conversion publishes the file.
 */
#include "media_copy.h"

#include "../interrupt.h"
#include "../report.h"
#include "formats/image/container.h"
#include "formats/media/convert.h"
#include "formats/media/ffmpeg.h"
#include "formats/media/kinds.h"
#include "formats/media/position.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "store/captures/file.h"
#include "system/library.h"
#include "web/desk/transfers.h"
#include "web/room/drawing.h"
#include "workflow/capture/file_kind.h"

#include <ctype.h>

/* Why a file could not be examined or copied. */
struct trouble {
    enum assay_err err;
    struct fmt_media_errors errors;
    bool is_no_recording; /* Both ffprobe and its first bytes say so. */
};

struct explanation {
    char text[160 + sizeof(struct fmt_media_reason)];
};

static enum assay_err naming_ffmpeg(enum assay_err err)
{
    return err == ASSAY_E_NOT_FOUND ? system_library_fail(SYSTEM_LIBRARY_FFMPEG)
                                    : err;
}

/* Of a recording that can't be examined, only a position can be found. */
static struct fmt_media_facts
examine_recording(const struct cli_place_file *file, struct trouble *trouble)
{
    struct fmt_media_facts facts = {.is_plain = true};
    uint64_t size = 0;
    int fd = -1;

    trouble->err =
        store_captures_open(file->ledger, file->capture.sha256, &fd, &size);
    if (trouble->err != ASSAY_OK) {
        return facts;
    }
    trouble->err = naming_ffmpeg(
        fmt_media_probe_with_errors(fd, &facts, &trouble->errors));
    if (trouble->err != ASSAY_OK) {
        facts.has_position = fmt_media_has_position(fd);
        trouble->is_no_recording = trouble->err == ASSAY_E_MALFORMED &&
                                   fmt_media_sniff_file(fd) == NULL;
    }
    system_files_close(fd);
    return facts;
}

static struct fmt_media_facts examine(const struct cli_place_file *file,
                                      struct trouble *trouble)
{
    const struct assay_capture *capture = &file->capture;
    struct fmt_media_facts facts = {.is_plain = true};
    struct assay_bytes picture = ASSAY_BYTES_NONE;

    if (assay_capture_is_media(capture->media_type)) {
        return examine_recording(file, trouble);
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
        err = naming_ffmpeg(err);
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

static void warn_of_owner(const struct cli_place_file *file)
{
    cli_note("Warning: the captured picture has its owner's name in its "
             "metadata, and partners %s A picture that you add in the desk app "
             "goes out without metadata.%s",
             file->is_public ? "can already get it." : "get it with the check.",
             file->is_public
                 ? " To take this one back: assay retract CAPTURE --erase"
                 : "");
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

/* The cause, what to do, and the words of ffmpeg. */
static struct explanation explain(const struct trouble *trouble)
{
    const enum assay_err err = trouble->err;
    const char *cause = NULL;
    struct explanation said;

    if (trouble->errors.failure != SYSTEM_FAILURE_NONE) {
        cause = system_failure_message(trouble->errors.failure);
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
    const struct fmt_media_reason reason = fmt_media_reason(&trouble->errors);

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

/* Whether a place may name a file without a position in place of its copy. */
static bool may_go_out(const struct cli_place_file *file,
                       const struct assay_place *place,
                       const struct fmt_media_facts *facts, enum assay_err err)
{
    return err != ASSAY_E_STOPPED && !facts->has_metadata &&
           (file->is_public || place->show == ASSAY_SHOW_PLAYER);
}

static enum cli_exit refuse(const struct cli_place_file *file, const char *what,
                            const struct trouble *trouble)
{
    if (!cli_interrupt_has_come()) {
        cli_report("%sshow: %s. %s", file->prefix, what, explain(trouble).text);
    }
    return trouble->err == ASSAY_E_STOPPED ? CLI_INTERRUPTED : CLI_REFUSED;
}

static enum cli_exit go_without_copy(const struct cli_place_file *file,
                                     const struct assay_place *place,
                                     const struct fmt_media_facts *facts,
                                     const struct trouble *trouble)
{
    if (facts->has_position) {
        return refuse(file,
                      "the file has the GPS position where it was made, and no "
                      "copy without it could be made",
                      trouble);
    }
    if (!may_go_out(file, place, facts, trouble->err)) {
        return refuse(
            file,
            facts->has_metadata
                ? "the file has metadata, and no copy without it could be made"
                : "no copy of the file could be made",
            trouble);
    }
    cli_note("Warning: no copy could be made, so readers get the file as it "
             "is, and it may not play in every browser. %s",
             explain(trouble).text);
    warn_of_whole_video(file, place);
    return CLI_DONE;
}

static enum cli_exit go_unexamined(const struct cli_place_file *file,
                                   const struct assay_place *place,
                                   const struct fmt_media_facts *facts,
                                   const struct trouble *trouble)
{
    const bool is_shown = place->show != ASSAY_SHOW_NOTHING;

    if (is_shown && facts->has_position) {
        return go_without_copy(file, place, facts, trouble);
    }
    if (is_shown && !trouble->is_no_recording) {
        return refuse(file, "the recording could not be examined for metadata",
                      trouble);
    }
    cli_note("Warning: the recording can't be read here, so it goes out "
             "unchanged, with its metadata. %s",
             explain(trouble).text);
    warn_of_whole_video(file, place);
    return CLI_DONE;
}

static void tell_of_copy(const struct cli_place_file *file,
                         const struct cli_post *copy)
{
    const char *what = copy->capture.derived == ASSAY_DERIVED_STILL
                           ? "a still"
                           : "a converted copy";

    if (file->is_released) {
        cli_note("Warning: the check shows %s, but your room has released the "
                 "original, so readers can download it with its metadata. To "
                 "stop that: assay room release --undo CAPTURE",
                 what);
    } else {
        cli_note("Readers get %s without metadata, as a capture of its own.",
                 what);
    }
}

static enum cli_exit copy_if_needed(const struct cli_place_file *file,
                                    const struct assay_place *place,
                                    const struct fmt_media_facts *facts,
                                    struct cli_post *copy)
{
    struct trouble trouble = {.err = ASSAY_OK};

    if (facts->is_plain || place->show == ASSAY_SHOW_NOTHING) {
        warn_of_whole_video(file, place);
        return CLI_DONE;
    }
    ASSAY_CHECK(copy != NULL);
    trouble.err = make_copy(file, place, copy, &trouble.errors);
    if (trouble.err != ASSAY_OK) {
        cli_post_clear(copy);
        return go_without_copy(file, place, facts, &trouble);
    }
    tell_of_copy(file, copy);
    return CLI_DONE;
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
    struct trouble trouble = {.err = ASSAY_OK};
    const struct fmt_media_facts facts = examine(file, &trouble);
    const enum cli_exit code =
        trouble.err == ASSAY_OK ? copy_if_needed(file, place, &facts, copy)
                                : go_unexamined(file, place, &facts, &trouble);

    if (code != CLI_DONE && file->is_unsigned) {
        return code;
    }
    if (facts.has_position &&
        (file->is_public || place->show == ASSAY_SHOW_NOTHING)) {
        warn_of_position(file);
    }
    const bool is_named = code == CLI_DONE && (copy == NULL || !copy->is_found);

    if ((file->is_public || is_named) &&
        capture_file_has_owner(file->ledger, &file->capture)) {
        warn_of_owner(file);
    }
    return code;
}

bool cli_media_has_position(struct store_ledger *ledger,
                            const struct assay_capture *capture)
{
    const struct cli_place_file file = {.ledger = ledger, .capture = *capture};
    struct trouble trouble = {.err = ASSAY_OK};

    return examine(&file, &trouble).has_position;
}
