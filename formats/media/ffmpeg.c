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

/* Key frames are seldom further apart. */
#define LEAD_S 15

/* Longer than any recording. */
#define DURATION_MAX_S 100000000

/* Tags that tell nothing of who recorded, where or when. */
static const char technical_tags[] =
    " major_brand minor_version compatible_brands encoder language "
    "handler_name vendor_id duration ";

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

    return assay_ascii_find(errors, 0, "stdin: permission denied") <
               errors.len ||
           assay_ascii_find(errors, 0, "stdin: no such file") < errors.len;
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
    return err == ASSAY_E_MALFORMED && is_shut_out(result) ? ASSAY_E_UNSAFE
                                                           : err;
}

static const char *text_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));

    return text == NULL ? "" : text;
}

/* Browsers play the first track of a type. NULL if there is none. */
static const json_t *first_track(const json_t *said, const char *type)
{
    const json_t *tracks = json_object_get(said, "streams");

    for (size_t i = 0; i < json_array_size(tracks); i++) {
        const json_t *track = json_array_get(tracks, i);
        const json_t *is_cover = json_object_get(
            json_object_get(track, "disposition"), "attached_pic");

        if (strcmp(text_of(track, "codec_type"), type) == 0 &&
            json_integer_value(is_cover) == 0) {
            return track;
        }
    }
    return NULL;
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

static enum fmt_media_colours colours_of(const json_t *video)
{
    const char *transfer = text_of(video, "color_transfer");
    const bool is_hd =
        json_integer_value(json_object_get(video, "height")) >= 720;

    if (strcmp(transfer, "arib-std-b67") == 0) {
        return FMT_COLOURS_HLG;
    }
    if (strcmp(transfer, "smpte2084") == 0) {
        return FMT_COLOURS_PQ;
    }
    if (json_object_get(video, "color_space") == NULL) {
        return is_hd ? FMT_COLOURS_UNTAGGED_HD : FMT_COLOURS_ORDINARY;
    }
    return is_listed(text_of(video, "color_primaries"), " bt2020 smpte432 ")
               ? FMT_COLOURS_WIDE
               : FMT_COLOURS_ORDINARY;
}

static void read_tags(const json_t *owner, struct fmt_media_facts *facts)
{
    json_t *tags = json_object_get(owner, "tags");

    for (void *at = json_object_iter(tags); at != NULL;
         at = json_object_iter_next(tags, at)) {
        const char *key = json_object_iter_key(at);
        const struct assay_bytes name = assay_bytes_of(key);

        facts->has_metadata |= !is_listed(key, technical_tags);
        facts->has_position |=
            assay_ascii_find(name, 0, "location") < name.len ||
            assay_ascii_find(name, 0, "gps") < name.len;
    }
}

static void read_metadata(const json_t *said, struct fmt_media_facts *facts)
{
    const json_t *tracks = json_object_get(said, "streams");
    const json_t *format = json_object_get(said, "format");
    const json_t *video = first_track(said, "video");
    const json_t *sound = first_track(said, "audio");

    facts->has_metadata =
        json_array_size(json_object_get(said, "chapters")) > 0;
    read_tags(format, facts);
    for (size_t i = 0; i < json_array_size(tracks); i++) {
        const json_t *track = json_array_get(tracks, i);

        facts->has_metadata |= track != video && track != sound;
        read_tags(track, facts);
    }
    facts->is_plain = facts->plays && !facts->has_metadata &&
                      facts->colours < FMT_COLOURS_WIDE &&
                      strcmp(text_of(format, "format_name"), "ogg") != 0;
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

static uint64_t played_duration_of(const json_t *said)
{
    const json_t *video = first_track(said, "video");
    const json_t *sound = first_track(said, "audio");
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
    const json_t *sound = first_track(said, "audio");
    const bool has_track = video != NULL || sound != NULL;
    const bool is_guessed =
        assay_ascii_find(errors, 0, "estimating duration") < errors.len;

    if (has_track) {
        *facts_out = (struct fmt_media_facts){
            .duration_s = duration_of(json_object_get(said, "format")),
            .played_s = is_guessed ? 0 : played_duration_of(said),
            .has_video = video != NULL,
            /* ffprobe says so of an MP3 file whose header states more. */
            .is_cut = fmt_media_is_cut(fd) ||
                      assay_ascii_find(errors, 0, "growing file") < errors.len,
            .plays = kind != NULL && kind->is_playable && is_played(video) &&
                     is_played(sound),
            .colours = colours_of(video)};
        read_metadata(said, facts_out);
    }
    json_decref(said);
    return has_track ? ASSAY_OK : ASSAY_E_MALFORMED;
}

/* It decodes from lead_s seconds before the moment. */
static enum assay_err take_frame(int fd, const char *filters, uint64_t moment_s,
                                 uint64_t lead_s, struct assay_buffer *jpeg_out)
{
    const uint64_t from_s = moment_s > lead_s ? moment_s - lead_s : 0;
    char from[24];
    char lead[24];
    /* clang-format off */
    const char *const argv[] = {
        "ffmpeg", "-nostdin", "-v", "error", "-filter_threads", "1",
        from_s > 0 ? "-ss" : "-itsoffset", from,
        "-threads", "1", FMT_MEDIA_INPUT, "-ss", lead,
        "-map", "0:V:0", "-frames:v", "1", "-vf", filters, "-threads", "1",
        "-c:v", "mjpeg", "-q:v", "3", "-bitexact", "-f", "image2pipe", "pipe:1",
        NULL};
    /* clang-format on */
    struct system_output result = {0};

    (void)snprintf(from, sizeof(from), "%" PRIu64, from_s);
    (void)snprintf(lead, sizeof(lead), "%" PRIu64, moment_s - from_s);
    enum assay_err err = run(argv, fd, STILL_MAX_S, &result);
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
    static const char entries[] =
        "format=duration,format_name:format_tags:chapter=id:stream_tags"
        ":stream=codec_type,codec_name,duration,height,color_space,"
        "color_transfer,color_primaries:stream_disposition=attached_pic";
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
                               struct assay_buffer *jpeg_out)
{
    struct fmt_media_facts facts = {.colours = FMT_COLOURS_ORDINARY};
    char filters[FMT_MEDIA_FILTERS_SIZE];
    enum assay_err err = fmt_media_probe(fd, &facts);

    /* ffmpeg may find a frame without the help of ffprobe. */
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND &&
        err != ASSAY_E_MALFORMED) {
        return err;
    }
    fmt_media_filters(facts.colours, true, filters);
    err = take_frame(fd, filters, moment_s, 0, jpeg_out);
    /* Without an index, ffmpeg may seek past the key frame. And a player that
     * has reached the end stands behind the last frame. */
    for (uint64_t back_s = 0;
         err == ASSAY_E_MALFORMED && back_s <= 2 && back_s <= moment_s;
         back_s++) {
        err = take_frame(fd, filters, moment_s - back_s, LEAD_S, jpeg_out);
    }
    return err;
}
