/* SPDX-License-Identifier: Apache-2.0 */
#include "crawl.h"

#include "../html/messages.h"
#include "../room/visit.h"
#include "answer.h"
#include "links.h"
#include "store/captures/remote.h"
#include "store/inputs.h"
#include "store/workers.h"
#include "system/array.h"

#include <stdio.h>

/* After a write to the ledger, a crawl stops checking. Starting again is
 * costly, so it first checks SLICE_MIN paths and one in SLICE_COUNT of all. */
#define SLICE_COUNT 128
#define SLICE_MIN 64

#define GROUP_MAX 64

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

/* Paths that read the same records: the translations of a page, and the files
 * of a claim. One visit answers them in turn, so each has the inputs of those
 * before it, too. */
struct group {
    struct web_path *paths[GROUP_MAX];
    size_t count;
    struct web_visit visit;
    struct store_inputs inputs;
    struct store_patience patience;
};

/* What a thread has found out about a path. */
struct finding {
    struct assay_buffer inputs;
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

static void answer(const struct crawl *crawl, struct group *group,
                   struct web_path *path, struct finding *finding)
{
    const struct web_request request = {.method = "GET",
                                        .path = path->text,
                                        .now_s = crawl->job->now_s,
                                        .visit = &group->visit};
    const uint32_t any = STORE_INPUT_ANY;
    struct web_response response = {0};

    (void)store_inputs_into(&group->inputs);
    (void)store_patience_use(&group->patience);
    /* Without a visit, the request begins its own, and reports the failure. */
    if (group->visit.room == NULL &&
        web_visit_begin(&group->visit, crawl->job->room, STORE_NOW) ==
            ASSAY_OK) {
        group->visit.keeps_chains = true;
    }
    web_answer(crawl->job->room, &request, &response);
    (void)store_patience_use(NULL);
    store_inputs_end(&group->inputs);
    response.is_partial |= group->patience.has_missed;
    /* What is missing may come with a package that the operator installs. */
    if (response.status != 200 || response.is_partial ||
        response.exposure == WEB_PRIVATE) {
        SYSTEM_ARRAY_ADD(&finding->inputs, any);
    } else {
        assay_buffer_add(&finding->inputs,
                         assay_buffer_bytes(&group->inputs.list));
        finding->inputs.has_failed |= group->inputs.list.has_failed;
    }
    finding->is_file = is_file(path->text, &response);
    /* A bucket that is down must not hold up a correction. */
    if (response.status >= 500 && !group->patience.has_missed) {
        finding->err = ASSAY_E_IO;
    } else if (finding->is_file) {
        finding->err = crawl->job->take(crawl->job->context, path, &response);
        web_links_add(&finding->links, path->text, &response);
    }
    web_response_clear(&response);
}

/* Gives up the lock while the answer is made. */
static void renew(struct crawl *crawl, struct group *group,
                  struct web_path *path)
{
    struct finding finding = {.links.room = crawl->job->room};

    crawl->busy_count++;
    (void)pthread_mutex_unlock(&crawl->lock);
    answer(crawl, group, path, &finding);
    (void)pthread_mutex_lock(&crawl->lock);
    crawl->busy_count--;
    fail(crawl, finding.err);
    path->links = number_links(crawl, &finding.links);
    path->is_file = finding.is_file;
    path->is_current = finding.err == ASSAY_OK;
    path->is_unchecked = false;
    if (!web_paths_keep(crawl->paths, &finding.inputs, &path->inputs)) {
        fail(crawl, ASSAY_E_NOMEM);
    }
    assay_buffer_clear(&finding.inputs);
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

static bool is_due(struct crawl *crawl, const struct web_path *path)
{
    return !path->is_current || (path->is_unchecked && may_check(crawl));
}

static void join(struct crawl *crawl, struct group *group,
                 struct web_path *path)
{
    if (path != NULL && path->is_reached && !path->is_taken &&
        group->count < GROUP_MAX && is_due(crawl, path)) {
        path->is_taken = true;
        group->paths[group->count++] = path;
    }
}

static void join_translations(struct crawl *crawl, struct group *group)
{
    char text[WEB_PATH_SIZE];
    struct web_language language;

    for (size_t i = 0;
         web_languages_at(crawl->job->room->languages, i, &language); i++) {
        if (snprintf(text, sizeof(text), "/%s%s", language.folder,
                     group->paths[0]->text + 1) < WEB_PATH_SIZE) {
            join(crawl, group, web_paths_find(crawl->paths, text));
        }
    }
}

static void join_claims_files(struct crawl *crawl, struct group *group,
                              const struct web_path *from)
{
    const char *claim = strstr(from->text, "/claim1");

    for (size_t i = 0; claim != NULL && i < from->links.count; i++) {
        struct web_path *path = web_paths_at(crawl->paths, from->links.list[i]);
        const char *other = strstr(path->text, "/claim1");

        if (other != NULL &&
            strncmp(other, claim, 1 + strcspn(claim + 1, "/")) == 0) {
            join(crawl, group, path);
        }
    }
}

static void renew_group(struct crawl *crawl, struct web_path *first)
{
    struct group group = {.paths = {first},
                          .count = 1,
                          .patience.wait_ms = STORE_PATIENCE_ENDLESS};

    join_translations(crawl, &group);
    for (size_t i = 0; i < group.count && crawl->err == ASSAY_OK; i++) {
        renew(crawl, &group, group.paths[i]);
        reach(crawl, group.paths[i]->links);
        join_claims_files(crawl, &group, group.paths[i]);
        (void)pthread_cond_broadcast(&crawl->has_changed);
    }
    web_visit_end(&group.visit);
    assay_buffer_clear(&group.inputs.list);
}

static void *work(void *context)
{
    struct crawl *crawl = context;
    struct web_path *path;

    (void)pthread_mutex_lock(&crawl->lock);
    while ((path = take_next(crawl)) != NULL) {
        if (path->is_taken) {
            continue;
        }
        path->is_taken = true;
        if (is_due(crawl, path)) {
            renew_group(crawl, path);
        } else {
            reach(crawl, path->links);
        }
    }
    (void)pthread_mutex_unlock(&crawl->lock);
    return NULL;
}

static void begin(struct crawl *crawl)
{
    struct web_links links = {.room = crawl->job->room};

    for (size_t i = 0; i < web_paths_count(crawl->paths); i++) {
        struct web_path *path = web_paths_at(crawl->paths, i);

        path->is_reached = path->is_taken = path->is_root = false;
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
