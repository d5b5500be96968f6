/* SPDX-License-Identifier: Apache-2.0 */
#include "convert.h"

#include "arguments.h"
#include "protocol/hash.h"
#include "system/files.h"
#include "system/sandbox.h"

#include <inttypes.h>
#include <stdio.h>

/* Enough for 2 GiB of video on one slow core. */
#define TIME_MAX_S (6 * 3600)

/* ffmpeg reports nothing while it moves the index to the front of the copy. */
#define STALL_MAX_S (5 * 60)

#define CHUNK_SIZE ((size_t)64 << 10)

struct progress {
    const struct fmt_conversion *conversion;
    uint64_t done_s;
    uint64_t total_s;
    struct fmt_media_errors *errors;
    uint64_t sum; /* Of the frames, bytes and time in the last report. */
};

static uint64_t number_after(const char *key, const char *printed)
{
    const char *line = strstr(printed, key);

    return line == NULL ? 0 : strtoumax(line + strlen(key), NULL, 10);
}

static bool read_progress(void *context, const char *printed)
{
    struct progress *progress = context;
    const uint64_t at_us = number_after("out_time_us=", printed);
    const uint64_t at_s = at_us / 1000000;

    fmt_media_errors_add(progress->errors, assay_bytes_of(printed));
    if (at_s > progress->done_s && at_s <= progress->total_s) {
        progress->done_s = at_s;
    }
    /* The time alone may stand still once the shorter track has ended. */
    if (strstr(printed, "progress=") != NULL) {
        progress->sum = at_us + number_after("frame=", printed) +
                        number_after("total_size=", printed);
    }
    return progress->conversion->goes_on(progress->conversion->context,
                                         progress->done_s, progress->total_s);
}

/* With B-frames, a video whose last frames are far apart would state too short
 * a length. */
static enum assay_err encode(const struct fmt_conversion *conversion,
                             const struct fmt_media_facts *facts,
                             struct fmt_media_errors *errors)
{
    char filters[FMT_MEDIA_FILTERS_SIZE];
    char sound[32];
    /* clang-format off */
    const char *const argv[] = {
        "ffmpeg", "-nostdin", "-v", "error", "-progress", "pipe:1",
        "-filter_threads", "2", "-threads", "2",
        FMT_MEDIA_TAG_FILTER(facts), FMT_MEDIA_INPUT,
        "-map", "0:V:0?", "-map", sound,
        "-map_metadata", "-1", "-map_chapters", "-1",
        "-vf", filters, "-fps_mode", "vfr", "-enc_time_base:v", "1:90000",
        "-c:v", "libx264", "-preset", "veryfast", "-crf", "23", "-a53cc", "0",
        "-bf", "0", "-color_primaries", "bt709", "-color_trc", "bt709",
        "-colorspace", "bt709",
        "-af", "aformat=sample_rates=44100|48000:channel_layouts=mono|stereo",
        "-c:a", "aac", "-threads", "2", "-bitexact", "-movflags", "+faststart",
        "-f", facts->has_video ? "mp4" : "ipod",
        "-truncate", "0", "-y", SYSTEM_SANDBOX_OUTPUT, NULL};
    /* clang-format on */
    struct progress progress = {conversion, 0, facts->duration_s, errors, 0};
    const struct system_sandbox_job job = {.argv = argv,
                                           .input = conversion->input,
                                           .output = conversion->output,
                                           .output_max = conversion->size_max,
                                           .time_max_s = TIME_MAX_S,
                                           .progress = &progress.sum,
                                           .stall_max_s = STALL_MAX_S,
                                           .goes_on = read_progress,
                                           .context = &progress};

    (void)snprintf(sound, sizeof(sound), "0:a:%zu?", facts->sound_index);
    fmt_media_filters(facts, false, filters);
    return system_sandbox_run_job(&job, &errors->failure);
}

/* A last frame that stands for a while can make a whole copy a little shorter.
 */
static bool is_too_short(const struct fmt_media_facts *made,
                         const struct fmt_media_facts *original)
{
    const uint64_t slack_s = 2 + original->played_s / 20;

    return made->duration_s + slack_s < original->played_s;
}

static enum assay_err hash_file(int fd, struct assay_capture *copy)
{
    uint8_t room[CHUNK_SIZE];
    struct assay_bytes chunk = {room, 0};
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    copy->size = 0;
    do {
        const enum assay_err err = system_files_read_at(
            fd, copy->size, room, sizeof(room), &chunk.len);

        if (err != ASSAY_OK) {
            return err;
        }
        assay_hasher_add(&hasher, chunk);
        copy->size += chunk.len;
    } while (chunk.len > 0);
    assay_hasher_end(&hasher, copy->sha256);
    return ASSAY_OK;
}

enum assay_err fmt_media_convert(const struct fmt_conversion *conversion,
                                 struct assay_capture *copy,
                                 struct fmt_media_errors *errors)
{
    struct fmt_media_facts original;
    struct fmt_media_facts made;
    enum assay_err err =
        fmt_media_probe_with_errors(conversion->input, &original, errors);

    if (err == ASSAY_OK) {
        err = encode(conversion, &original, errors);
    }
    if (err == ASSAY_OK) {
        err = fmt_media_probe_with_errors(conversion->output, &made, errors);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    /* ffmpeg reports success even if it could decode only a part. */
    if (made.is_cut || is_too_short(&made, &original) ||
        made.has_video != original.has_video) {
        return ASSAY_E_MALFORMED;
    }
    copy->media_type =
        assay_bytes_of(made.has_video ? "video/mp4" : "audio/mp4");
    copy->derived = ASSAY_DERIVED_CONVERTED;
    return hash_file(conversion->output, copy);
}
