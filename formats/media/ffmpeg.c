/* SPDX-License-Identifier: Apache-2.0 */
#include "ffmpeg.h"

#include "arguments.h"
#include "cut.h"
#include "kinds.h"
#include "protocol/reading/ascii.h"
#include "system/sandbox.h"

#include <inttypes.h>
#include <jansson.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#define PROBE_MAX_S 15
#define STILL_MAX_S 20
#define CHILDREN_MAX 2

/* A player that has reached the end stands behind the last frame. */
#define BEHIND_END_S 1

/* After a signal that it has caught, ffmpeg exits with this and no error. */
#define EXIT_INTERRUPTED 255

/* That of ffmpeg 7, which refuses the colour space "reserved", and can filter
 * its input. */
#define AVFILTER_7_MAJOR 10

/* Longer than any recording. */
#define DURATION_MAX_S 100000000

#define PICK_SIZE (FMT_MEDIA_FILTERS_SIZE + 192)

struct still {
    int fd;
    uint64_t moment_s;
    struct fmt_media_facts facts;
    struct fmt_media_errors errors; /* Of the last attempt. */
};

/* Tags that tell nothing of who recorded, where or when. */
/* Not HEVC: whether that plays depends on the reader's hardware. */
static const char played_codecs[] =
    " h264 vp8 vp9 av1 aac mp3 opus vorbis flac pcm_u8 pcm_s16le pcm_s24le "
    "pcm_f32le ";

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t has_ended = PTHREAD_COND_INITIALIZER;
static unsigned child_count;

/* The program could not even open the file, which is no fault of the file. */
static bool is_shut_out(const struct system_output *result)
{
    const struct assay_bytes errors = assay_buffer_bytes(&result->errors);

    return assay_ascii_contains(errors, "stdin: permission denied") ||
           assay_ascii_contains(errors, "stdin: no such file");
}

static enum assay_err run(const char *const *argv, int fd, unsigned time_max_s,
                          struct system_output *result)
{
    (void)pthread_mutex_lock(&lock);
    while (child_count == CHILDREN_MAX) {
        (void)pthread_cond_wait(&has_ended, &lock);
    }
    child_count++;
    (void)pthread_mutex_unlock(&lock);
    const enum assay_err err =
        system_sandbox_run_file(argv, fd, time_max_s, result);

    (void)pthread_mutex_lock(&lock);
    child_count--;
    (void)pthread_cond_signal(&has_ended);
    (void)pthread_mutex_unlock(&lock);
    if (err != ASSAY_E_MALFORMED) {
        return err;
    }
    if (result->exit_code == EXIT_INTERRUPTED && result->errors.len == 0) {
        result->failure = SYSTEM_FAILURE_KILLED;
        return ASSAY_E_STOPPED;
    }
    return is_shut_out(result) ? ASSAY_E_UNSAFE : err;
}

static const char *text_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));

    return text == NULL ? "" : text;
}

static json_int_t number_of(const json_t *object, const char *key)
{
    return json_integer_value(json_object_get(object, key));
}

/* Browsers play the first track of a type. NULL if there is none. */
static const json_t *first_track(const json_t *said, const char *type)
{
    const json_t *tracks = json_object_get(said, "streams");

    for (size_t i = 0; i < json_array_size(tracks); i++) {
        const json_t *track = json_array_get(tracks, i);
        const bool is_cover = number_of(json_object_get(track, "disposition"),
                                        "attached_pic") != 0;

        if (strcmp(text_of(track, "codec_type"), type) == 0 && !is_cover) {
            return track;
        }
    }
    return NULL;
}

/* The first sound track that is marked as the default, or else the first. */
static const json_t *default_sound(const json_t *said, size_t *index_out)
{
    const json_t *tracks = json_object_get(said, "streams");
    size_t sound_count = 0;

    for (size_t i = 0; i < json_array_size(tracks); i++) {
        const json_t *track = json_array_get(tracks, i);

        if (strcmp(text_of(track, "codec_type"), "audio") != 0) {
            continue;
        }
        if (number_of(json_object_get(track, "disposition"), "default") != 0) {
            *index_out = sound_count;
            return track;
        }
        sound_count++;
    }
    *index_out = 0;
    return first_track(said, "audio");
}

/* The list is in lower case, with spaces around each word. */
static bool is_listed(const char *word, const char *list)
{
    char spaced[32];

    (void)snprintf(spaced, sizeof(spaced), " %.29s ", word);
    for (char *at = spaced; *at != '\0'; at++) {
        *at = (char)assay_ascii_lower(*at);
    }
    return strstr(list, spaced) != NULL;
}

static bool is_played(const json_t *track)
{
    return track == NULL ||
           is_listed(text_of(track, "codec_name"), played_codecs);
}

/* The number stands for no colour space, so it counts as no tag. */
static bool has_reserved_tag(const json_t *video)
{
    return strcmp(text_of(video, "color_space"), "reserved") == 0;
}

static json_int_t avfilter_major(const json_t *said)
{
    const json_t *libraries = json_object_get(said, "library_versions");

    for (size_t i = 0; i < json_array_size(libraries); i++) {
        const json_t *library = json_array_get(libraries, i);

        if (strcmp(text_of(library, "name"), "libavfilter") == 0) {
            return number_of(library, "major");
        }
    }
    return 0;
}

/* In the filter, the number 6 stands for the colour standard BT.601. ffmpeg
 * assumes that standard for a video that names none. */
static const char *tag_filter_of(const json_t *said, const json_t *video)
{
    const char *codec = text_of(video, "codec_name");

    if (!has_reserved_tag(video) || avfilter_major(said) < AVFILTER_7_MAJOR) {
        return NULL;
    }
    if (strcmp(codec, "hevc") == 0) {
        return "hevc_metadata=matrix_coefficients=6";
    }
    return strcmp(codec, "h264") == 0 ? "h264_metadata=matrix_coefficients=6"
                                      : NULL;
}

static bool is_on_its_side(const json_t *video)
{
    const json_t *list = json_object_get(video, "side_data_list");

    for (size_t i = 0; i < json_array_size(list); i++) {
        if (llabs(number_of(json_array_get(list, i), "rotation") % 180) == 90) {
            return true;
        }
    }
    return false;
}

/* ffmpeg turns a frame first, and then makes its pixels square. */
static void read_size(const json_t *video, struct fmt_media_facts *facts)
{
    char *rest = NULL;
    const long wide = strtol(text_of(video, "sample_aspect_ratio"), &rest, 10);
    const long high = rest[0] == ':' ? strtol(rest + 1, NULL, 10) : 0;
    const double ratio = wide > 0 && high > 0 ? (double)wide / (double)high : 1;
    const double width = (double)number_of(video, "width");
    const double height = (double)number_of(video, "height");
    const bool is_turned = is_on_its_side(video);

    facts->width = is_turned ? height / ratio : width * ratio;
    facts->height = is_turned ? width : height;
}

static enum fmt_media_colours colours_of(const json_t *video)
{
    const char *transfer = text_of(video, "color_transfer");
    const bool is_hd = number_of(video, "height") >= 720;

    if (strcmp(transfer, "arib-std-b67") == 0) {
        return FMT_COLOURS_HLG;
    }
    if (strcmp(transfer, "smpte2084") == 0) {
        return FMT_COLOURS_PQ;
    }
    if (json_object_get(video, "color_space") == NULL ||
        has_reserved_tag(video)) {
        return is_hd ? FMT_COLOURS_UNTAGGED_HD : FMT_COLOURS_ORDINARY;
    }
    return is_listed(text_of(video, "color_primaries"), " bt2020 smpte432 ")
               ? FMT_COLOURS_WIDE
               : FMT_COLOURS_ORDINARY;
}

/* Of the format or of a track. */
static uint64_t duration_of(const json_t *owner)
{
    char *rest = NULL;
    const uint64_t whole_s = strtoumax(text_of(owner, "duration"), &rest, 10);

    return whole_s > DURATION_MAX_S
               ? 0
               : whole_s + (strpbrk(rest, "123456789") != NULL);
}

static uint64_t played_duration_of(const json_t *said, const json_t *sound)
{
    const json_t *video = first_track(said, "video");
    const size_t played_count =
        (size_t)(video != NULL) + (size_t)(sound != NULL);
    const uint64_t video_s = duration_of(video);
    const uint64_t sound_s = duration_of(sound);

    if (json_array_size(json_object_get(said, "streams")) == played_count) {
        return duration_of(json_object_get(said, "format"));
    }
    return video_s > sound_s ? video_s : sound_s;
}

static enum assay_err read_facts(int fd, const struct system_output *result,
                                 struct fmt_media_facts *facts_out)
{
    const struct assay_bytes errors = assay_buffer_bytes(&result->errors);
    const struct fmt_media_kind *kind = fmt_media_sniff_file(fd);
    json_t *said = json_loadb((const char *)result->output.data,
                              result->output.len, 0, NULL);
    const json_t *video = first_track(said, "video");
    size_t sound_index = 0;
    const json_t *sound = default_sound(said, &sound_index);
    const bool has_track = video != NULL || sound != NULL;
    const bool is_guessed = assay_ascii_contains(errors, "estimating duration");

    if (has_track) {
        *facts_out = (struct fmt_media_facts){
            .duration_s = duration_of(json_object_get(said, "format")),
            .played_s = is_guessed ? 0 : played_duration_of(said, sound),
            .has_video = video != NULL,
            /* ffprobe says so of an MP3 file whose header states more. */
            .is_cut = fmt_media_is_cut(fd) ||
                      assay_ascii_contains(errors, "growing file"),
            .plays = kind != NULL && kind->is_playable && is_played(video) &&
                     is_played(first_track(said, "audio")),
            .colours = colours_of(video),
            .tag_filter = tag_filter_of(said, video),
            .sound_index = sound_index};
        read_size(video, facts_out);
    }
    json_decref(said);
    return has_track ? ASSAY_OK : ASSAY_E_MALFORMED;
}

/*
 * A screen recording has frames only where the screen changes, and ffmpeg's own
 * seeking gives the next frame. These filters keep the one that is on the
 * screen, and none if decoding began too late. A player shows the first frame
 * early, and the last one to the end, as far as that is known.
 */
static void pick_frame(const struct still *still, uint64_t from_s,
                       char filters_out[PICK_SIZE])
{
    const uint64_t at_s = still->moment_s - from_s;
    const uint64_t last_stands_s =
        still->facts.played_s > 0 && !still->facts.is_cut ? still->moment_s + 1
                                                          : BEHIND_END_S + 1;
    char look[FMT_MEDIA_FILTERS_SIZE];

    fmt_media_filters(&still->facts, true, look);
    (void)snprintf(filters_out, PICK_SIZE,
                   "tpad=stop_mode=clone:stop_duration=%" PRIu64
                   ",fps=1:round=up%s,trim=start_pts=%" PRIu64
                   ":end_pts=%" PRIu64 ",%s",
                   last_stands_s, from_s == 0 ? ":start_time=0" : "", at_s,
                   at_s + 1, look);
}

/* It decodes from the key frame before from_s. */
static enum assay_err take_frame(struct still *still, uint64_t from_s,
                                 struct assay_buffer *jpeg_out)
{
    char filters[PICK_SIZE];
    char from[24];
    /* clang-format off */
    const char *const argv[] = {
        "ffmpeg", "-nostdin", "-v", "error", "-filter_threads", "1",
        "-noaccurate_seek", from_s > 0 ? "-ss" : "-itsoffset", from,
        "-threads", "1", FMT_MEDIA_TAG_FILTER(&still->facts), FMT_MEDIA_INPUT,
        "-map", "0:V:0", "-frames:v", "1", "-vf", filters, "-noautoscale",
        "-fps_mode", "passthrough", "-threads", "1",
        "-c:v", "mjpeg", "-q:v", "3", "-bitexact", "-f", "image2pipe", "pipe:1",
        NULL};
    /* clang-format on */
    struct system_output result = {0};

    (void)snprintf(from, sizeof(from), "%" PRIu64, from_s);
    pick_frame(still, from_s, filters);
    enum assay_err err = run(argv, still->fd, STILL_MAX_S, &result);

    still->errors = (struct fmt_media_errors){.failure = result.failure};
    fmt_media_errors_add(&still->errors, assay_buffer_bytes(&result.errors));
    if (err == ASSAY_OK && result.output.len == 0) {
        err = ASSAY_E_MALFORMED;
    }
    if (err == ASSAY_OK) {
        *jpeg_out = result.output;
        result.output = (struct assay_buffer){0}; /* Handed over. */
    }
    system_output_clear(&result);
    return err;
}

enum assay_err fmt_media_probe(int fd, struct fmt_media_facts *facts_out)
{
    struct fmt_media_errors unused = {.first = {""}};

    return fmt_media_probe_with_errors(fd, facts_out, &unused);
}

enum assay_err fmt_media_probe_with_errors(int fd,
                                           struct fmt_media_facts *facts_out,
                                           struct fmt_media_errors *errors)
{
    static const char entries[] =
        "format=duration,format_name:format_tags:chapter=id:stream_tags"
        ":stream=codec_type,codec_name,duration,width,height,"
        "sample_aspect_ratio,color_space,color_transfer,color_primaries"
        ":stream_disposition=attached_pic,default:stream_side_data=rotation"
        ":library_version=name,major";
    static const char *const argv[] = {
        "ffprobe",       "-v",       "warning",
        "-of",           "json",     "-show_entries",
        entries,         "-threads", "1",
        FMT_MEDIA_INPUT, NULL};
    struct system_output result = {0};
    enum assay_err err = run(argv, fd, PROBE_MAX_S, &result);

    if (err == ASSAY_OK) {
        err = read_facts(fd, &result, facts_out);
    }
    if (err != ASSAY_OK) {
        errors->failure = result.failure;
        fmt_media_errors_add(errors, assay_buffer_bytes(&result.errors));
    }
    system_output_clear(&result);
    return err;
}

enum fmt_media_state fmt_media_examine(int fd)
{
    struct fmt_media_facts facts = {.is_cut = fmt_media_is_cut(fd)};
    const enum assay_err err =
        facts.is_cut ? ASSAY_OK : fmt_media_probe(fd, &facts);

    if (err == ASSAY_E_NOT_FOUND) {
        return FMT_MEDIA_NO_FFMPEG;
    }
    if (err == ASSAY_E_MALFORMED) {
        return FMT_MEDIA_DAMAGED;
    }
    return facts.is_cut ? FMT_MEDIA_CUT : FMT_MEDIA_WHOLE;
}

enum assay_err fmt_media_still(int fd, uint64_t moment_s,
                               struct assay_buffer *jpeg_out,
                               struct fmt_media_errors *errors_out)
{
    /* Without an index, ffmpeg may seek past the key frame. Those are seldom
     * more than 15 seconds apart, unless the picture stands still. */
    static const uint64_t leads_s[] = {0, 15, 300};
    struct still still = {.fd = fd, .moment_s = moment_s};
    enum assay_err err =
        fmt_media_probe_with_errors(fd, &still.facts, &still.errors);
    const uint64_t end_s = still.facts.played_s;
    uint64_t from_s = UINT64_MAX;

    *errors_out = still.errors;
    /* ffmpeg may find a frame without the help of ffprobe. */
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND &&
        err != ASSAY_E_MALFORMED) {
        return err;
    }
    err = ASSAY_E_MALFORMED;
    if (end_s > 0 && moment_s > end_s + BEHIND_END_S) {
        return err;
    }
    for (size_t i = 0; err == ASSAY_E_MALFORMED && from_s > 0 &&
                       i < sizeof(leads_s) / sizeof(leads_s[0]);
         i++) {
        from_s = moment_s > leads_s[i] ? moment_s - leads_s[i] : 0;
        err = take_frame(&still, from_s, jpeg_out);
    }
    *errors_out = still.errors;
    return err;
}
