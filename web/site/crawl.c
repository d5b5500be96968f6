/* SPDX-License-Identifier: Apache-2.0 */
#include "crawl.h"

#include "answer.h"
#include "links.h"
#include "store/captures/remote.h"
#include "store/inputs.h"
#include "store/workers.h"
#include "system/array.h"

/* After a write to the ledger, a crawl stops checking. Starting again is
 * costly, so it first checks SLICE_MIN paths and one in SLICE_COUNT of all. */
#define SLICE_COUNT 128
#define SLICE_MIN 64

struct crawl {
    struct web_crawl *job;
    pthread_mutex_t lock; /* For all below, and is_cut. */
    pthread_cond_t has_changed;
    struct web_paths *paths;
    struct assay_buffer queue; /* Numbers of the paths that are reached. */
    size_t taken_count;
    size_t busy_count;
    size_t checked_count;
    enum assay_err err;
};

/* What a thread has found out about a path. */
struct finding {
    struct store_inputs inputs;
    struct web_links links;
    bool is_file;
    enum assay_err err;
};

static void fail(struct crawl *crawl, enum assay_err err)
{
    crawl->err = crawl->err == ASSAY_OK ? err : crawl->err;
}

static void reach(struct crawl *crawl, struct web_numbers numbers)
{
    for (size_t i = 0; i < numbers.count; i++) {
        struct web_path *path = web_paths_at(crawl->paths, numbers.list[i]);

        if (!path->is_reached) {
            path->is_reached = true;
            SYSTEM_ARRAY_ADD(&crawl->queue, path->number);
        }
    }
    fail(crawl, assay_buffer_err(&crawl->queue));
}

static struct web_numbers number_links(struct crawl *crawl,
                                       struct web_links *links)
{
    const char *texts = (const char *)links->paths.data;
    struct assay_buffer numbers = {0};
    struct web_numbers kept = {NULL, 0};

    for (size_t at = 0; at < links->paths.len; at += strlen(texts + at) + 1) {
        const struct web_path *path = web_paths_add(crawl->paths, texts + at);

        if (path == NULL) {
            numbers.has_failed = true;
        } else if (!path->is_root) {
            SYSTEM_ARRAY_ADD(&numbers, path->number);
        }
    }
    assay_buffer_clear_for(&links->paths, &numbers);
    (void)system_array_unique(&numbers, sizeof(uint32_t), store_inputs_compare);
    if (!web_paths_keep(crawl->paths, &numbers, &kept)) {
        fail(crawl, ASSAY_E_NOMEM);
    }
    assay_buffer_clear(&numbers);
    return kept;
}

/* A plain web server would not keep a saved page from running. */
static bool is_file(const char *path, const struct web_response *response)
{
    return response->status == 200 && response->exposure != WEB_PRIVATE &&
           strcmp(strrchr(path, '/'), "/bytes") != 0;
}

static void answer(const struct crawl *crawl, struct web_path *path,
                   struct finding *finding)
{
    const struct web_request request = {
        .method = "GET", .path = path->text, .now_s = crawl->job->now_s};
    struct store_patience patience = {.wait_ms = STORE_PATIENCE_ENDLESS};
    struct web_response response = {0};

    (void)store_inputs_into(&finding->inputs);
    (void)store_patience_use(&patience);
    web_answer(crawl->job->room, &request, &response);
    (void)store_patience_use(NULL);
    response.is_partial |= patience.has_missed;
    /* What is missing may come with a package that the operator installs. */
    if (response.status != 200 || response.is_partial ||
        response.exposure == WEB_PRIVATE) {
        store_inputs_note(STORE_INPUT_ANY);
    }
    store_inputs_end(&finding->inputs);
    finding->is_file = is_file(path->text, &response);
    /* A bucket that is down must not hold up a correction. */
    if (response.status >= 500 && !patience.has_missed) {
        finding->err = ASSAY_E_IO;
    } else if (finding->is_file) {
        finding->err = crawl->job->take(crawl->job->context, path, &response);
        web_links_add(&finding->links, path->text, &response);
    }
    web_response_clear(&response);
}

/* Gives up the lock while the answer is made. */
static void renew(struct crawl *crawl, struct web_path *path)
{
    struct finding finding = {.links.room = crawl->job->room};

    crawl->busy_count++;
    (void)pthread_mutex_unlock(&crawl->lock);
    answer(crawl, path, &finding);
    (void)pthread_mutex_lock(&crawl->lock);
    crawl->busy_count--;
    fail(crawl, finding.err);
    path->links = number_links(crawl, &finding.links);
    path->is_file = finding.is_file;
    path->is_current = finding.err == ASSAY_OK;
    path->is_unchecked = false;
    if (!web_paths_keep(crawl->paths, &finding.inputs.list, &path->inputs)) {
        fail(crawl, ASSAY_E_NOMEM);
    }
    assay_buffer_clear(&finding.inputs.list);
}

/* NULL at the end. */
static struct web_path *take_next(struct crawl *crawl)
{
    while (crawl->err == ASSAY_OK) {
        const uint32_t *queue = system_array_items(&crawl->queue);

        if (crawl->taken_count < crawl->queue.len / sizeof(*queue)) {
            return web_paths_at(crawl->paths, queue[crawl->taken_count++]);
        }
        if (crawl->busy_count == 0) {
            break;
        }
        (void)pthread_cond_wait(&crawl->has_changed, &crawl->lock);
    }
    return NULL;
}

static bool may_check(struct crawl *crawl)
{
    struct web_crawl *job = crawl->job;

    job->is_cut =
        job->is_cut ||
        (crawl->checked_count++ >
             SLICE_MIN + web_paths_count(crawl->paths) / SLICE_COUNT &&
         store_ledger_commits(job->room->ledger) != job->commits);
    return !job->is_cut;
}

static void *work(void *context)
{
    struct crawl *crawl = context;
    struct web_path *path;

    (void)pthread_mutex_lock(&crawl->lock);
    while ((path = take_next(crawl)) != NULL) {
        if (!path->is_current || (path->is_unchecked && may_check(crawl))) {
            renew(crawl, path);
            (void)pthread_cond_broadcast(&crawl->has_changed);
        }
        reach(crawl, path->links);
    }
    (void)pthread_mutex_unlock(&crawl->lock);
    return NULL;
}

static void begin(struct crawl *crawl)
{
    struct web_links links = {.room = crawl->job->room};

    for (size_t i = 0; i < web_paths_count(crawl->paths); i++) {
        struct web_path *path = web_paths_at(crawl->paths, i);

        path->is_reached = path->is_root = false;
    }
    web_links_add_roots(&links);
    const struct web_numbers roots = number_links(crawl, &links);

    for (size_t i = 0; i < roots.count; i++) {
        web_paths_at(crawl->paths, roots.list[i])->is_root = true;
    }
    reach(crawl, roots);
}

enum assay_err web_crawl_run(struct web_crawl *job, struct web_paths *paths)
{
    struct crawl crawl = {.job = job,
                          .lock = PTHREAD_MUTEX_INITIALIZER,
                          .has_changed = PTHREAD_COND_INITIALIZER,
                          .paths = paths};
    pthread_t threads[STORE_WORKERS_MAX];
    size_t count = 0;

    begin(&crawl);
    const enum assay_err err = store_workers_start(
        threads, job->thread_count - 1, work, &crawl, &count);

    (void)err; /* Fewer threads only take longer. */
    (void)work(&crawl);
    store_workers_join(threads, count);
    assay_buffer_clear(&crawl.queue);
    return crawl.err;
}
