/* SPDX-License-Identifier: Apache-2.0 */
#include "file.h"

#include "formats/input/media_type.h"
#include "formats/media/ffmpeg.h"
#include "formats/media/kinds.h"
#include "protocol/reading/reading.h"
#include "store/captures/capture_stage.h"

#include <unistd.h>

struct storing {
    struct capture_job *job;
    const char *name;
    const struct fmt_media_kind *kind; /* By its bytes; NULL for other files. */
    bool is_mislabelled;
    uint64_t size_max;
    struct store_capture_stage stage;
};

static enum assay_err read_head(const struct capture_job *job, int fd,
                                uint8_t head[FMT_MEDIA_HEAD_SIZE],
                                size_t *len_out)
{
    const int stop_fds[2] = {
        store_watch_stop_fd(store_ledger_watcher(job->ledger)), -1};
    enum assay_err err = ASSAY_OK;
    size_t got = 1;

    for (*len_out = 0;
         err == ASSAY_OK && got > 0 && *len_out < FMT_MEDIA_HEAD_SIZE;
         *len_out += err == ASSAY_OK ? got : 0) {
        err = system_files_read_some(fd, stop_fds, head + *len_out,
                                     FMT_MEDIA_HEAD_SIZE - *len_out, &got);
    }
    return err;
}

/* Of a pipe, nothing is known. */
static uint64_t count_left(int fd)
{
    const off_t at = lseek(fd, 0, SEEK_CUR);
    struct stat info;

    return at >= 0 && fstat(fd, &info) == 0 && S_ISREG(info.st_mode) &&
                   info.st_size > at
               ? (uint64_t)(info.st_size - at)
               : 0;
}

static enum assay_err stage_file(struct storing *storing, int fd,
                                 struct assay_bytes said_type)
{
    uint8_t room[FMT_MEDIA_HEAD_SIZE];
    struct assay_bytes head = {room, 0};
    enum assay_err err = read_head(storing->job, fd, room, &head.len);

    storing->kind = fmt_media_sniff_named(head, storing->name);
    storing->is_mislabelled =
        fmt_media_is_mislabelled(head, said_type, storing->name);
    storing->size_max =
        storing->kind != NULL && !storing->is_mislabelled &&
                (said_type.data == NULL || assay_capture_is_media(said_type))
            ? ASSAY_MEDIA_MAX
            : ASSAY_CAPTURE_MAX;
    if (err == ASSAY_OK && head.len + count_left(fd) > storing->size_max) {
        err = ASSAY_E_LIMIT;
    }
    if (err == ASSAY_OK) {
        err = store_capture_stage_begin(storing->job->ledger, &storing->stage);
    }
    if (err == ASSAY_OK) {
        err = store_capture_stage_add(&storing->stage, head);
    }
    /* A terminal tells of its end only once. */
    return err == ASSAY_OK && head.len == sizeof(room)
               ? store_capture_stage_copy(&storing->stage, fd,
                                          storing->size_max)
               : err;
}

static enum capture_reason refuse_size(const struct storing *storing)
{
    if (storing->kind == NULL) {
        return capture_fail(storing->job, CAPTURE_FILE_TOO_LARGE, storing->name,
                            "");
    }
    return capture_fail(storing->job,
                        storing->size_max == ASSAY_MEDIA_MAX
                            ? CAPTURE_MEDIA_TOO_LARGE
                            : CAPTURE_MEDIA_MISLABELLED,
                        storing->name, storing->kind->type);
}

static enum capture_reason examine(const struct storing *storing)
{
    static const enum capture_note notes[] = {
        [FMT_MEDIA_NO_FFMPEG] = CAPTURE_NOTE_NO_FFMPEG,
        [FMT_MEDIA_CUT] = CAPTURE_NOTE_MEDIA_CUT,
        [FMT_MEDIA_DAMAGED] = CAPTURE_NOTE_MEDIA_DAMAGED};
    struct capture_job *job = storing->job;
    const enum fmt_media_state state =
        storing->kind == NULL ? FMT_MEDIA_WHOLE
                              : fmt_media_examine(storing->stage.aside.fd);

    if (state >= FMT_MEDIA_CUT && storing->stage.size > ASSAY_CAPTURE_MAX) {
        return capture_fail(job,
                            state == FMT_MEDIA_CUT ? CAPTURE_MEDIA_CUT
                                                   : CAPTURE_MEDIA_DAMAGED,
                            storing->name, "");
    }
    if (storing->is_mislabelled) {
        job->note(job->context, CAPTURE_NOTE_MISLABELLED, storing->name, 0);
    }
    if (state != FMT_MEDIA_WHOLE) {
        job->note(job->context, notes[state], storing->name, 0);
    }
    return CAPTURE_OK;
}

static enum assay_err keep(struct storing *storing,
                           struct assay_capture *capture)
{
    struct store_capture_info info;

    store_capture_stage_finish(&storing->stage, &info);
    const enum assay_err err = store_capture_stage_keep(&storing->stage, &info);

    capture->size = info.size;
    memcpy(capture->sha256, info.sha256, sizeof(capture->sha256));
    if (capture->media_type.data == NULL && storing->kind != NULL) {
        capture->media_type = assay_bytes_of(storing->kind->type);
    }
    return err == ASSAY_OK
               ? capture_guess_type(storing->job, storing->name, capture)
               : err;
}

enum capture_reason capture_store_file(struct capture_job *job,
                                       const char *name, int fd,
                                       struct assay_capture *capture)
{
    struct storing storing = {
        .job = job, .name = name, .stage = STORE_CAPTURE_STAGE_NONE};
    enum capture_reason reason = CAPTURE_OK;
    enum assay_err err = stage_file(&storing, fd, capture->media_type);

    if (err == ASSAY_E_LIMIT) {
        reason = refuse_size(&storing);
    } else if (err == ASSAY_OK && job->has_budget &&
               storing.stage.size > job->budget) {
        reason = capture_fail(job, CAPTURE_OVER_BUDGET, name, "");
    } else if (err == ASSAY_OK) {
        reason = examine(&storing);
    }
    if (err == ASSAY_OK && reason == CAPTURE_OK) {
        err = keep(&storing, capture);
    }
    store_capture_stage_drop(&storing.stage);
    return err == ASSAY_OK || reason != CAPTURE_OK
               ? reason
               : capture_fail_err(job, name, err);
}

enum assay_err capture_guess_type(const struct capture_job *job,
                                  const char *name,
                                  struct assay_capture *capture)
{
    struct assay_bytes bytes;

    if (capture->media_type.data != NULL &&
        !assay_reading_has_text(capture->media_type)) {
        return ASSAY_OK;
    }
    enum assay_err err =
        store_captures_read(job->ledger, capture->sha256, &bytes);
    if (err == ASSAY_OK) {
        if (capture->media_type.data == NULL) {
            capture->media_type = assay_bytes_of(fmt_media_type(name, bytes));
        }
        if (fmt_media_is_encoding_unclear(capture->media_type, bytes)) {
            job->note(job->context, CAPTURE_NOTE_UNCLEAR_ENCODING,
                      name[0] != '\0' ? name : (const char *)capture->url.data,
                      0);
        }
        store_captures_release(bytes);
    }
    return err;
}
