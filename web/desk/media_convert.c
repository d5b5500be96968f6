/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A conversion can take an hour, so it has a thread of its own, and the client
 * repeats one call until that gives the result. There is no queue: a call that
 * finds no job starts one if there is room, and else says to wait. So a restart
 * needs no stored state, and a job that nobody asks about can simply end.
 *
 * The copy is stored as if the member had uploaded it. It thus counts against
 * the same quotas, and is deleted if nobody signs it.
 */
#include "media_convert.h"

#include "captures.h"
#include "formats/media/convert.h"
#include "formats/media/ffmpeg.h"
#include "quota.h"
#include "store/captures/file.h"
#include "system/library.h"

#include <stdio.h>
#include <stdlib.h>

/* Running jobs, and results that wait to be fetched. */
#define JOBS_MAX 16

/* A team has one, so that it can't keep the other teams waiting. */
#define RUNNING_MAX 2

/* Five minutes. A tab in the background asks only once a minute. */
#define IDLE_TICKS_MAX 3000

#define CHUNK_SIZE ((size_t)256 << 10)

struct job {
    struct web_desk *desk;
    struct assay_id team;
    struct assay_key key;
    uint8_t original[ASSAY_HASH_SIZE];
    pthread_t thread;
    atomic_uint_fast64_t asked_s;
    atomic_uint idle_ticks;
    atomic_uint percent;
    atomic_bool is_cancelled;
    atomic_bool has_ended; /* Until then, the rest belongs to the thread. */
    enum assay_err err;
    const char *phrase; /* Of err; static. */
    struct fmt_media_errors errors;
    struct assay_capture copy;
};

struct web_conversions {
    pthread_mutex_t lock;
    struct job *jobs[JOBS_MAX];
};

static bool goes_on(void *context, uint64_t done_s, uint64_t total_s)
{
    struct job *job = context;

    job->percent = total_s == 0 ? 0 : (unsigned)(100 * done_s / total_s);
    if (++job->idle_ticks > IDLE_TICKS_MAX) {
        job->is_cancelled = true;
    }
    return !job->is_cancelled;
}

static enum assay_err upload_rest(int fd, const struct store_upload *upload,
                                  uint64_t held)
{
    uint8_t *room = malloc(CHUNK_SIZE);
    struct assay_bytes chunk = {room, CHUNK_SIZE};
    enum assay_err err = room == NULL ? ASSAY_E_NOMEM : ASSAY_OK;

    while (err == ASSAY_OK && held < upload->size && chunk.len > 0) {
        err = system_files_read_at(fd, held, room, CHUNK_SIZE, &chunk.len);
        if (err == ASSAY_OK) {
            err = store_upload_add(upload, held, chunk, &held);
        }
    }
    free(room);
    return err;
}

static enum assay_err keep_copy(const struct job *job, int fd)
{
    struct store_upload upload = {.ledger = job->desk->ledger,
                                  .team = job->team,
                                  .key = job->key,
                                  .size = job->copy.size,
                                  .now_s = job->asked_s};
    uint64_t held = 0;
    int whole = -1;

    memcpy(upload.sha256, job->copy.sha256, sizeof(upload.sha256));
    enum assay_err err = store_upload_begin(
        &upload, web_quota_left(job->desk->quotas, &upload), &held);

    if (err != ASSAY_OK || store_upload_is_kept(&upload)) {
        return err == ASSAY_E_LIMIT ? ASSAY_E_FULL : err;
    }
    err = upload_rest(fd, &upload, held);
    if (err == ASSAY_OK) {
        web_quota_charge(job->desk->quotas, &upload, 1);
        err = store_upload_open(&upload, &whole);
    }
    /* The member may have sent other bytes under this hash. */
    if (err == ASSAY_OK) {
        err = store_captures_check_file(whole, upload.sha256);
    }
    if (err == ASSAY_OK) {
        err = store_upload_keep(&upload, whole);
    }
    if (err != ASSAY_OK) {
        store_upload_drop(&upload);
    }
    system_files_close(whole);
    return err;
}

static void *run_job(void *context)
{
    struct job *job = context;
    struct store_ledger *ledger = job->desk->ledger;
    struct fmt_conversion conversion = {.input = -1,
                                        .output = -1,
                                        .size_max = job->desk->media_max,
                                        .goes_on = goes_on,
                                        .context = job};
    uint64_t size = 0;
    enum assay_err err =
        store_captures_open(ledger, job->original, &conversion.input, &size);

    if (conversion.size_max < ASSAY_CAPTURE_MAX) {
        conversion.size_max = ASSAY_CAPTURE_MAX;
    }
    if (err == ASSAY_OK) {
        err = web_transfer_file(ledger, &conversion.output);
    }
    if (err == ASSAY_OK) {
        err = fmt_media_convert(&conversion, &job->copy, &job->errors);
        err = err == ASSAY_E_NOT_FOUND
                  ? system_library_fail(SYSTEM_LIBRARY_FFMPEG)
                  : err;
    }
    /* The original may have been erased meanwhile. */
    if (err == ASSAY_OK) {
        err = store_captures_size(ledger, job->original, &size);
    }
    job->err = err == ASSAY_OK ? keep_copy(job, conversion.output) : err;
    job->phrase = system_library_phrase(job->err);
    system_files_close(conversion.input);
    system_files_close(conversion.output);
    job->has_ended = true;
    return NULL;
}

static void clear_slot(struct job **slot)
{
    if (*slot != NULL) {
        (*slot)->is_cancelled = true;
        (void)pthread_join((*slot)->thread, NULL);
        free(*slot);
        *slot = NULL;
    }
}

static struct job **find_job(const struct web_desk_call *call,
                             const struct assay_capture *original)
{
    struct job **jobs = call->desk->conversions->jobs;

    for (size_t i = 0; i < JOBS_MAX; i++) {
        if (jobs[i] != NULL && !jobs[i]->is_cancelled &&
            call->request->now_s < jobs[i]->asked_s + STORE_UPLOAD_KEPT_S / 2 &&
            memcmp(jobs[i]->key.bytes, call->me.key.bytes, ASSAY_KEY_SIZE) ==
                0 &&
            memcmp(jobs[i]->original, original->sha256, ASSAY_HASH_SIZE) == 0) {
            return &jobs[i];
        }
    }
    return NULL;
}

/* An empty slot, or that of the oldest result. NULL if the team has to wait. */
static struct job **find_room(const struct web_desk_call *call)
{
    struct job **jobs = call->desk->conversions->jobs;
    struct job **slot = NULL;
    uint64_t oldest_s = UINT64_MAX;
    size_t running_count = 0;

    for (size_t i = 0; i < JOBS_MAX; i++) {
        const bool is_running = jobs[i] != NULL && !jobs[i]->has_ended;
        const uint64_t asked_s = jobs[i] == NULL ? 0 : jobs[i]->asked_s;

        if (is_running && assay_id_equal(&jobs[i]->team, &call->me.team)) {
            return NULL;
        }
        if (is_running) {
            running_count++;
        } else if (asked_s < oldest_s) {
            oldest_s = asked_s;
            slot = &jobs[i];
        }
    }
    return running_count < RUNNING_MAX ? slot : NULL;
}

static enum assay_err start_job(struct web_desk_call *call,
                                const struct assay_capture *original)
{
    struct job **slot = find_room(call);

    fmt_doc_put_word(&call->doc, call->out, "state",
                     slot == NULL ? "waiting" : "running");
    fmt_doc_put_number(&call->doc, call->out, "percent", 0);
    if (slot == NULL) {
        return ASSAY_OK;
    }
    const enum assay_err err = web_desk_spend(call, WEB_COST_CAPTURE, 1);

    if (err != ASSAY_OK) {
        return err;
    }
    struct job *job = calloc(1, sizeof(*job));

    if (job == NULL) {
        return ASSAY_E_NOMEM;
    }
    job->desk = call->desk;
    job->team = call->me.team;
    job->key = call->me.key;
    job->asked_s = call->request->now_s;
    memcpy(job->original, original->sha256, sizeof(job->original));
    if (pthread_create(&job->thread, NULL, run_job, job) != 0) {
        free(job);
        return ASSAY_E_NOMEM;
    }
    clear_slot(slot);
    *slot = job;
    return ASSAY_OK;
}

static enum assay_err explain(struct web_desk_call *call, enum assay_err err,
                              const char *phrase,
                              const struct fmt_media_errors *errors)
{
    const struct fmt_media_reason reason = fmt_media_reason(errors);
    char words[160 + sizeof(reason.text)];

    if (err == ASSAY_E_LIBRARY) {
        (void)snprintf(words, sizeof(words),
                       "The server can't convert video and sound: %s.", phrase);
        return web_desk_refuse(call, WEB_NO_PACKAGE, words);
    }
    if (err == ASSAY_E_UNSAFE) {
        return web_desk_refuse(
            call, WEB_NO_PACKAGE,
            "Converting needs Linux with Landlock, and ffmpeg in /usr/bin.");
    }
    if (err == ASSAY_E_MALFORMED) {
        (void)snprintf(words, sizeof(words), "The file can't be converted.%s",
                       reason.text[0] != '\0' ? reason.text
                                              : " It is damaged.");
        return web_desk_refuse(call, WEB_DAMAGED_MEDIA, words);
    }
    if ((err == ASSAY_E_LIMIT || err == ASSAY_E_IO) &&
        errors->failure != SYSTEM_FAILURE_NONE) {
        return web_desk_refuse(call, WEB_FAILED,
                               system_failure_message(errors->failure));
    }
    if (err == ASSAY_E_LIMIT) {
        return web_desk_refuse(
            call, WEB_OVER_NODE_LIMIT,
            "The copy is too large for this node. Shorten the recording.");
    }
    if (err == ASSAY_E_FULL) {
        return web_desk_refuse(
            call, WEB_NO_ROOM_FOR_FILE,
            "The node has no room for the copy. Tell its operator.");
    }
    if (err == ASSAY_E_BUSY || err == ASSAY_E_STOPPED) {
        return web_desk_refuse(call, WEB_BUSY,
                               "The conversion was interrupted. Try again.");
    }
    return err;
}

/* A result is given once, so the next call tries anew. */
static enum assay_err report_job(struct web_desk_call *call, struct job **slot)
{
    struct job *job = *slot;
    const bool has_ended = job->has_ended;

    job->asked_s = call->request->now_s;
    job->idle_ticks = 0;
    fmt_doc_put_word(&call->doc, call->out, "state",
                     has_ended ? "done" : "running");
    fmt_doc_put_number(&call->doc, call->out, "percent",
                       has_ended ? 100 : job->percent);
    if (!has_ended) {
        return ASSAY_OK;
    }
    const enum assay_err err = job->err;
    const char *phrase = job->phrase;
    const struct fmt_media_errors errors = job->errors;

    if (err == ASSAY_OK) {
        fmt_doc_put_text(&call->doc, call->out, "type", job->copy.media_type);
        fmt_doc_put_number(&call->doc, call->out, "size", job->copy.size);
        fmt_doc_put_hash(&call->doc, call->out, "sha256", job->copy.sha256);
    }
    clear_slot(slot);
    return explain(call, err, phrase, &errors);
}

struct web_conversions *web_conversions_new(void)
{
    struct web_conversions *conversions = calloc(1, sizeof(*conversions));

    if (conversions != NULL) {
        (void)pthread_mutex_init(&conversions->lock, NULL);
    }
    return conversions;
}

void web_conversions_free(struct web_conversions *conversions)
{
    if (conversions == NULL) {
        return;
    }
    for (size_t i = 0; i < JOBS_MAX; i++) {
        clear_slot(&conversions->jobs[i]);
    }
    (void)pthread_mutex_destroy(&conversions->lock);
    free(conversions);
}

enum assay_err web_desk_media_convert(struct web_desk_call *call)
{
    struct assay_capture original;
    struct store_row row;
    enum assay_err err = web_desk_capture(call, &row, &original);

    if (err != ASSAY_OK) {
        return err;
    }
    if (!web_desk_is_ours(call, &row.record) ||
        !assay_capture_is_media(original.media_type)) {
        return web_desk_refuse(
            call, WEB_INVALID,
            "Only your desk's own video and sound can be converted.");
    }
    (void)pthread_mutex_lock(&call->desk->conversions->lock);
    struct job **slot = find_job(call, &original);

    if (!json_is_true(json_object_get(call->in, "cancel"))) {
        err =
            slot == NULL ? start_job(call, &original) : report_job(call, slot);
    } else if (slot != NULL) {
        (*slot)->is_cancelled = true;
    }
    (void)pthread_mutex_unlock(&call->desk->conversions->lock);
    return err;
}
