/* SPDX-License-Identifier: Apache-2.0 */
#include "crawl.h"

#include "../html/messages.h"
#include "../html/preview.h"
#include "answer.h"
#include "links.h"
#include "present/readers/visit.h"
#include "store/captures/remote.h"
#include "store/inputs.h"
#include "store/workers.h"
#include "system/array.h"

#include <stdio.h>

/* After a write to the ledger, a crawl stops checking. Starting again is
 * costly, so it first checks SLICE_MIN paths and one in SLICE_COUNT of all. */
#define SLICE_COUNT 128
#define SLICE_MIN 64

#define GROUP_MAX 32

struct crawl {
    struct web_crawl *job;
    pthread_mutex_t lock; /* For all below, and is_cut. */
    pthread_cond_t has_changed;
    struct web_paths *paths;
    struct assay_buffer queue; /* Numbers of the paths that are reached. */
    size_t taken_count;
    size_t busy_count;
    size_t checked_count;
    bool has_new_commits;
    enum assay_err err;
};

/* What a thread has found out about a path. */
struct finding {
    struct web_path *path;
    struct web_response response;
    struct assay_buffer inputs;
    struct web_links links;
    bool is_file;
    bool is_kept; /* Its file stays as it is. */
    enum assay_err err;
};

/* Paths that read the same records: the translations of a page, and the files
 * of a claim. One visit answers them in turn, so each has the inputs of those
 * before it, too. */
struct group {
    struct finding findings[GROUP_MAX];
    size_t count;
    struct present_visit visit;
    struct store_inputs inputs;
    bool has_missed;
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

/* Returns whether a saved file could not be fetched. */
static bool ask(const struct web_crawl *job, struct group *group,
                struct finding *finding)
{
    struct web_earlier_file earlier = job->earlier;
    const struct web_request request = {
        .method = "GET",
        .path = finding->path->text,
        .now_s = job->now_s,
        .visit = &group->visit,
        .earlier = earlier.folder >= 0 ? &earlier : NULL};
    struct store_patience patience = {.wait_ms = STORE_PATIENCE_ENDLESS};

    earlier.name = finding->path->text + 1;
    (void)store_inputs_into(&group->inputs);
    (void)store_patience_use(&patience);
    /* Without a visit, the request begins its own, and reports the failure. */
    if (group->visit.room == NULL &&
        present_visit_begin(&group->visit, job->room, STORE_NOW) == ASSAY_OK) {
        group->visit.keeps_checks = true;
    }
    web_answer(job->room, &request, &finding->response);
    (void)store_patience_use(NULL);
    store_inputs_end(&group->inputs);
    return patience.has_missed;
}

static void answer(const struct web_crawl *job, struct group *group,
                   struct finding *finding)
{
    const struct web_path *path = finding->path;
    struct web_response *response = &finding->response;
    const uint32_t any = STORE_INPUT_ANY;
    const bool has_missed = ask(job, group, finding);

    group->has_missed |= has_missed;
    response->is_partial |= group->has_missed;
    /* What is missing may come with a package that the operator installs. */
    if (response->status != 200 || response->is_partial ||
        response->exposure == WEB_PRIVATE) {
        SYSTEM_ARRAY_ADD(&finding->inputs, any);
    } else {
        assay_buffer_add(&finding->inputs,
                         assay_buffer_bytes(&group->inputs.list));
        finding->inputs.has_failed |= group->inputs.list.has_failed;
    }
    finding->is_file = is_file(path->text, response);
    finding->is_kept =
        has_missed && path->is_listed && web_path_is_saved_file(path->text);
    /* A bucket that is down must not hold up a correction. */
    if (response->status >= 500 && !has_missed) {
        finding->err = ASSAY_E_IO;
    } else if (finding->is_file) {
        finding->links.room = job->room;
        web_links_add(&finding->links, path->text, response);
    }
}

/* The visit ends first: writing may take long, and an erasure waits for
 * readers. */
static void write_group(struct web_crawl *job, struct group *group)
{
    enum assay_err err = ASSAY_OK;

    present_visit_end(&group->visit);
    assay_buffer_clear(&group->inputs.list);
    for (size_t i = 0; i < group->count; i++) {
        struct finding *finding = &group->findings[i];

        err = err == ASSAY_OK ? finding->err : err;
        if (err == ASSAY_OK && finding->is_file) {
            err = job->take(job->context, finding->path, &finding->response);
        }
        finding->err = err;
        web_response_clear(&finding->response);
    }
}

static void note(struct crawl *crawl, struct finding *finding)
{
    struct web_path *path = finding->path;

    fail(crawl, finding->err);
    path->is_file = finding->is_file || finding->is_kept;
    path->is_current = finding->err == ASSAY_OK;
    path->is_unchecked = false;
    if (!web_paths_keep(crawl->paths, &finding->inputs, &path->inputs)) {
        fail(crawl, ASSAY_E_NOMEM);
    }
    assay_buffer_clear(&finding->inputs);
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
         crawl->has_new_commits);
    return !job->is_cut;
}

static bool is_due(struct crawl *crawl, const struct web_path *path)
{
    return !path->is_current || (path->is_unchecked && may_check(crawl));
}

/* Drawing takes long, so each new picture is left to the next free thread. */
static bool must_be_drawn(const struct crawl *crawl,
                          const struct web_path *path)
{
    return web_previews_want(crawl->job->room->previews,
                             strrchr(path->text, '/') + 1);
}

static void join(struct crawl *crawl, struct group *group,
                 struct web_path *path)
{
    if (path != NULL && path->is_reached && !path->is_taken &&
        group->count < GROUP_MAX && !must_be_drawn(crawl, path) &&
        is_due(crawl, path)) {
        path->is_taken = true;
        group->findings[group->count++] = (struct finding){.path = path};
    }
}

static void join_translations(struct crawl *crawl, struct group *group)
{
    char text[WEB_PATH_SIZE];
    struct web_language language;

    for (size_t i = 0;
         web_languages_at(crawl->job->room->languages, i, &language); i++) {
        if (snprintf(text, sizeof(text), "/%s%s", language.folder,
                     group->findings[0].path->text + 1) < WEB_PATH_SIZE) {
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

/* Gives up the lock while answers are made and written. */
static void renew_group(struct crawl *crawl, struct web_path *first)
{
    struct group group = {.findings[0].path = first, .count = 1};

    crawl->busy_count++;
    join_translations(crawl, &group);
    for (size_t i = 0; i < group.count; i++) {
        struct finding *finding = &group.findings[i];

        (void)pthread_mutex_unlock(&crawl->lock);
        answer(crawl->job, &group, finding);
        (void)pthread_mutex_lock(&crawl->lock);
        finding->path->links = number_links(crawl, &finding->links);
        reach(crawl, finding->path->links);
        join_claims_files(crawl, &group, finding->path);
        (void)pthread_cond_broadcast(&crawl->has_changed);
    }
    if (group.visit.room != NULL) {
        store_damaged_merge(&crawl->job->damaged,
                            present_visit_damaged(&group.visit));
    }
    (void)pthread_mutex_unlock(&crawl->lock);
    write_group(crawl->job, &group);
    /* Not under our lock: other threads take that while they hold the ledger's.
     */
    const uint64_t commits = store_ledger_commits(crawl->job->room->ledger);

    (void)pthread_mutex_lock(&crawl->lock);
    crawl->has_new_commits |= commits != crawl->job->commits;
    for (size_t i = 0; i < group.count; i++) {
        note(crawl, &group.findings[i]);
    }
    crawl->busy_count--;
    (void)pthread_cond_broadcast(&crawl->has_changed);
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
    /* These come and go, so they are no roots: links to them must be noted. */
    fail(crawl, web_links_add_wordless(&links));
    reach(crawl, number_links(crawl, &links));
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
