/* SPDX-License-Identifier: Apache-2.0 */
#include "fetcher.h"

#include "../capture/fetch.h"
#include "saved_file.h"
#include "settings.h"
#include "store/captures/remote.h"
#include "store/captures/remote_marks.h"
#include "store/workers.h"
#include "system/library.h"

#include <stdlib.h>
#include <sys/eventfd.h>
#include <time.h>

#define THREAD_COUNT 8
#define JOBS_MAX 64

/* After a failure, so that readers don't each wait for a store that is down. A
 * bad object rests longer, the longer its download took. */
#define REST_MS 3000
#define REST_FACTOR 10

#define LOOK_MS 100

enum state { FREE, QUEUED, RUNNING, FAILED };

struct job {
    enum state state;
    uint64_t number;
    uint64_t rest_ms; /* Of one that has failed: until when. */
    uint8_t sha256[ASSAY_HASH_SIZE];
};

struct fetcher {
    struct store_remote remote;
    struct store_ledger *ledger;
    bool (*is_stopped)(void);
    pthread_mutex_t lock; /* For all below. */
    pthread_cond_t has_changed;
    int stop_fd;
    bool has_stopped;
    pthread_t threads[THREAD_COUNT];
    size_t thread_count;
    struct job jobs[JOBS_MAX];
    uint64_t last_number;
    uint64_t rest_ms;
    uint64_t cache_room; /* What may be added before the cache is trimmed. */
    char why[BUCKET_WHY_SIZE];
};

/* --- The threads */

static struct job *next_job(struct fetcher *fetcher)
{
    struct job *first = NULL;

    for (struct job *job = fetcher->jobs; job < fetcher->jobs + JOBS_MAX;
         job++) {
        if (job->state == QUEUED &&
            (first == NULL || job->number < first->number)) {
            first = job;
        }
    }
    return first;
}

/* Trimming looks at every copy, so it frees a tenth of the cache at once. */
static void make_room(struct fetcher *fetcher, uint64_t cache_size,
                      const uint8_t *sha256)
{
    uint64_t size = 0;

    if (store_marks_size(fetcher->ledger, sha256, &size) != ASSAY_OK) {
        return;
    }
    (void)pthread_mutex_lock(&fetcher->lock);
    const bool fits = size <= fetcher->cache_room;

    fetcher->cache_room = fits ? fetcher->cache_room - size : cache_size / 10;
    (void)pthread_mutex_unlock(&fetcher->lock);
    if (!fits) {
        const uint64_t kept = cache_size - cache_size / 10;

        (void)store_remote_trim(fetcher->ledger, kept > size ? kept - size : 0);
    }
}

static enum assay_err download(struct fetcher *fetcher,
                               struct bucket_client *client,
                               const uint8_t *sha256)
{
    struct bucket_settings settings;
    enum assay_err err = bucket_settings_load(fetcher->ledger, &settings);

    client->why[0] = '\0';
    if (err == ASSAY_OK) {
        client->address = &settings.address;
        client->cipher = &settings.cipher;
        make_room(fetcher, settings.cache_size, sha256);
        err = bucket_file_download(client, fetcher->ledger, sha256, true);
        client->address = NULL;
        client->cipher = NULL;
    }
    if (err != ASSAY_OK && client->why[0] == '\0') {
        (void)bucket_fail(client, "the ledger's folder \"bucket\": %s",
                          system_library_phrase(err));
    }
    return err;
}

/* Gives up the lock meanwhile. */
static void run_job(struct fetcher *fetcher, struct bucket_client *client,
                    struct job *job)
{
    const uint64_t began_ms = capture_fetch_now_ms();

    if (began_ms < fetcher->rest_ms) {
        job->state = FAILED;
        return;
    }
    job->state = RUNNING;
    (void)pthread_mutex_unlock(&fetcher->lock);
    const enum assay_err err = download(fetcher, client, job->sha256);
    const uint64_t now_ms = capture_fetch_now_ms();

    (void)pthread_mutex_lock(&fetcher->lock);
    job->state = err == ASSAY_OK ? FREE : FAILED;
    if (err == ASSAY_E_REMOTE) {
        fetcher->rest_ms = now_ms + REST_MS;
    } else {
        job->rest_ms = now_ms + REST_MS + REST_FACTOR * (now_ms - began_ms);
    }
    if (err != ASSAY_OK && err != ASSAY_E_STOPPED) {
        memcpy(fetcher->why, client->why, BUCKET_WHY_SIZE);
    }
}

static void *work(void *context)
{
    struct fetcher *fetcher = context;

    (void)pthread_mutex_lock(&fetcher->lock);
    struct bucket_client client = {.stop_fd = fetcher->stop_fd};

    while (!fetcher->has_stopped) {
        struct job *job = next_job(fetcher);

        if (job == NULL) {
            (void)pthread_cond_wait(&fetcher->has_changed, &fetcher->lock);
        } else {
            run_job(fetcher, &client, job);
            (void)pthread_cond_broadcast(&fetcher->has_changed);
        }
    }
    (void)pthread_mutex_unlock(&fetcher->lock);
    bucket_client_close(&client);
    return NULL;
}

/* --- Readers, with the lock */

static bool has_threads(struct fetcher *fetcher)
{
    if (fetcher->stop_fd < 0) {
        fetcher->stop_fd = eventfd(0, EFD_CLOEXEC);
    }
    if (fetcher->stop_fd >= 0 && fetcher->thread_count == 0) {
        const enum assay_err err =
            store_workers_start(fetcher->threads, THREAD_COUNT, work, fetcher,
                                &fetcher->thread_count);

        (void)err; /* Fewer threads only take longer. */
    }
    return fetcher->thread_count > 0;
}

/* The job for a file, or a new one; NULL if all are under way. */
static struct job *find_job(struct fetcher *fetcher, const uint8_t *sha256)
{
    const uint64_t now_ms = capture_fetch_now_ms();
    struct job *spare = NULL;

    for (struct job *job = fetcher->jobs; job < fetcher->jobs + JOBS_MAX;
         job++) {
        const bool is_over = job->state == FREE || job->state == FAILED;

        if ((!is_over || (job->state == FAILED && now_ms < job->rest_ms)) &&
            memcmp(job->sha256, sha256, ASSAY_HASH_SIZE) == 0) {
            return job;
        }
        if (is_over && (spare == NULL || job->number < spare->number)) {
            spare = job;
        }
    }
    if (spare != NULL) {
        *spare =
            (struct job){.state = QUEUED, .number = ++fetcher->last_number};
        memcpy(spare->sha256, sha256, ASSAY_HASH_SIZE);
        (void)pthread_cond_broadcast(&fetcher->has_changed);
    }
    return spare;
}

static enum assay_err wait_a_little(struct fetcher *fetcher, uint64_t *wait_ms)
{
    const uint64_t began_ms = capture_fetch_now_ms();
    const uint64_t until_ms = began_ms + LOOK_MS;
    const struct timespec until = {(time_t)(until_ms / 1000),
                                   (long)(until_ms % 1000) * 1000000};

    if (fetcher->is_stopped != NULL && fetcher->is_stopped()) {
        return ASSAY_E_STOPPED;
    }
    if (*wait_ms == 0 || fetcher->has_stopped) {
        return fetcher->has_stopped ? ASSAY_E_REMOTE : ASSAY_E_BUSY;
    }
    (void)pthread_cond_timedwait(&fetcher->has_changed, &fetcher->lock, &until);
    const uint64_t took_ms = capture_fetch_now_ms() - began_ms;

    *wait_ms -= took_ms < *wait_ms ? took_ms : *wait_ms;
    return ASSAY_OK;
}

static enum assay_err wait_for(struct fetcher *fetcher, const uint8_t *sha256,
                               uint64_t *wait_ms)
{
    const struct job *job = NULL;
    enum assay_err err = ASSAY_OK;

    if (fetcher->has_stopped || capture_fetch_now_ms() < fetcher->rest_ms ||
        !has_threads(fetcher)) {
        return ASSAY_E_REMOTE;
    }
    while ((job = find_job(fetcher, sha256)) == NULL) {
        err = wait_a_little(fetcher, wait_ms);
        if (err != ASSAY_OK) {
            return err;
        }
    }
    const uint64_t number = job->number;

    while (err == ASSAY_OK && job->number == number && job->state != FREE) {
        err = job->state == FAILED ? ASSAY_E_REMOTE
                                   : wait_a_little(fetcher, wait_ms);
    }
    return err;
}

static enum assay_err fetch(struct store_remote *remote,
                            const uint8_t sha256[ASSAY_HASH_SIZE],
                            uint64_t *wait_ms)
{
    struct fetcher *fetcher = (struct fetcher *)remote;

    (void)pthread_mutex_lock(&fetcher->lock);
    const enum assay_err err = wait_for(fetcher, sha256, wait_ms);

    (void)pthread_mutex_unlock(&fetcher->lock);
    return err;
}

/* --- Its life */

static void free_fetcher(struct store_kept *kept)
{
    struct fetcher *fetcher = (struct fetcher *)kept;

    bucket_fetcher_stop(fetcher->ledger);
    store_workers_join(fetcher->threads, fetcher->thread_count);
    system_files_close(fetcher->stop_fd);
    (void)pthread_cond_destroy(&fetcher->has_changed);
    free(fetcher);
}

static struct fetcher *fetcher_of(struct store_ledger *ledger)
{
    return (struct fetcher *)store_ledger_attached(ledger,
                                                   STORE_ATTACHED_REMOTE);
}

void bucket_fetcher_attach(struct store_ledger *ledger,
                           bool (*is_stopped)(void))
{
    struct fetcher *fetcher = malloc(sizeof(*fetcher));
    pthread_condattr_t clock;

    if (fetcher == NULL) {
        return;
    }
    *fetcher = (struct fetcher){.remote = {{free_fetcher}, fetch},
                                .ledger = ledger,
                                .is_stopped = is_stopped,
                                .lock = PTHREAD_MUTEX_INITIALIZER,
                                .stop_fd = -1};
    (void)pthread_condattr_init(&clock);
    (void)pthread_condattr_setclock(&clock, CLOCK_MONOTONIC);
    (void)pthread_cond_init(&fetcher->has_changed, &clock);
    (void)pthread_condattr_destroy(&clock);
    store_ledger_attach(ledger, STORE_ATTACHED_REMOTE, &fetcher->remote.kept);
}

void bucket_fetcher_stop(struct store_ledger *ledger)
{
    struct fetcher *fetcher = fetcher_of(ledger);

    if (fetcher != NULL) {
        (void)pthread_mutex_lock(&fetcher->lock);
        fetcher->has_stopped = true;
        if (fetcher->stop_fd >= 0) {
            (void)eventfd_write(fetcher->stop_fd, 1);
        }
        (void)pthread_cond_broadcast(&fetcher->has_changed);
        (void)pthread_mutex_unlock(&fetcher->lock);
    }
}

bool bucket_fetcher_take_failure(struct store_ledger *ledger,
                                 char why_out[BUCKET_WHY_SIZE])
{
    struct fetcher *fetcher = fetcher_of(ledger);

    if (fetcher == NULL) {
        return false;
    }
    (void)pthread_mutex_lock(&fetcher->lock);
    memcpy(why_out, fetcher->why, BUCKET_WHY_SIZE);
    fetcher->why[0] = '\0';
    (void)pthread_mutex_unlock(&fetcher->lock);
    return why_out[0] != '\0';
}
