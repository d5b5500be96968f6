/* SPDX-License-Identifier: Apache-2.0 */
/*
 * test_runner.c - no test waits for a timer: pauses are zero, or so long that
 * only their length is read.
 */
#include "node/jobs/runner.h"

#include "protocol/check.h"
#include "store/workers.h"
#include "testing.h"

#include <poll.h>
#include <stdatomic.h>

#define HOUR_MS UINT64_C(3600000)

struct counts {
    uint64_t prepared;
    uint64_t runs;
    pthread_t thread;
};

static struct {
    uv_loop_t loop;
    struct node_log log;
    struct node_job_shared shared;
    struct node_runner *runner;
    uv_sem_t entered;
    uv_sem_t released;
    struct counts published;
    struct counts finished;
    unsigned finish_count;
    bool lacks_threads;
    _Atomic uint64_t now_ms;
} world;

/* NOLINTBEGIN(bugprone-reserved-*,cert-dcl*,readability-identifier-*): the
 * linker's names. */
uint64_t __wrap_node_clock_ms(void);
__typeof__(node_news_look) __wrap_node_news_look;
__typeof__(store_workers_start) __wrap_store_workers_start;
__typeof__(store_workers_start) __real_store_workers_start;

uint64_t __wrap_node_clock_ms(void)
{
    return world.now_ms;
}

/* Only ever of peers. */
unsigned __wrap_node_news_look(struct store_ledger *ledger,
                               struct node_news_seen *seen)
{
    (void)ledger;
    (void)seen;
    return NODE_NEWS_PEERS;
}

enum assay_err __wrap_store_workers_start(pthread_t *threads, size_t count,
                                          void *(*run)(void *context),
                                          void *context, size_t *count_out)
{
    if (world.lacks_threads) {
        return ASSAY_E_BUSY;
    }
    return __real_store_workers_start(threads, count, run, context, count_out);
}
/* NOLINTEND(bugprone-reserved-*,cert-dcl*,readability-identifier-*) */

static void prepare(void *state, const struct node_job_shared *shared)
{
    struct counts *counts = state;

    (void)shared;
    assert_int_equal(counts->prepared++, counts->runs);
}

static void count(struct node_job_run *run)
{
    struct counts *counts = run->state;

    counts->runs++;
    counts->thread = pthread_self();
    world.now_ms += HOUR_MS;
}

static void hurry_twice(struct node_job_run *run)
{
    const struct counts *counts = run->state;

    count(run);
    if (counts->runs <= 2) {
        run->pause_ms = 0;
    }
}

static void wait_for_stop_and_release(struct node_job_run *run)
{
    struct pollfd stop = {.fd = run->watch->stop_fd, .events = POLLIN};

    uv_sem_post(&world.entered);
    ASSAY_CHECK(poll(&stop, 1, -1) == 1);
    uv_sem_wait(&world.released);
    count(run);
}

static void release(void)
{
    uv_sem_post(&world.released);
}

static void publish(const void *state, struct node_job_shared *shared)
{
    (void)shared;
    world.published = *(const struct counts *)state;
    uv_stop(&world.loop);
}

static void finish(struct node_job_run *run)
{
    world.finished = *(const struct counts *)run->state;
    world.finish_count++;
}

static bool never(const struct node_job_shared *shared)
{
    (void)shared;
    return false;
}

/* Each test runs once for each kind of thread, which its state names. */
static struct node_job job_of(void **state)
{
    return (struct node_job){.name = "test",
                             .thread = *(enum node_job_thread *)*state,
                             .state_size = sizeof(struct counts),
                             .prepare = prepare,
                             .run = count,
                             .publish = publish,
                             .finish = finish};
}

static void open_world(void)
{
    memset(&world, 0, sizeof(world));
    world.shared.log = &world.log;
    assert_int_equal(uv_loop_init(&world.loop), 0);
    assert_int_equal(uv_sem_init(&world.entered, 0), 0);
    assert_int_equal(uv_sem_init(&world.released, 0), 0);
}

static void start(const struct node_job *jobs, size_t job_count)
{
    open_world();
    assert_int_equal(node_runner_open(&world.loop, jobs, job_count,
                                      &world.shared, &world.runner),
                     ASSAY_OK);
}

static void await_runs(uint64_t run_count)
{
    while (world.published.runs < run_count) {
        (void)uv_run(&world.loop, UV_RUN_DEFAULT);
    }
}

static void await_entry(void)
{
    (void)uv_run(&world.loop, UV_RUN_NOWAIT);
    uv_sem_wait(&world.entered);
}

static void end(void)
{
    node_runner_stop(world.runner);
    while (uv_run(&world.loop, UV_RUN_DEFAULT) != 0) {
    }
    assert_int_equal(uv_loop_close(&world.loop), 0);
    assert_int_equal(world.finish_count, 0);
    node_runner_close(world.runner);
    uv_sem_destroy(&world.entered);
    uv_sem_destroy(&world.released);
}

static void read_timer(uv_handle_t *handle, void *pause_ms)
{
    if (handle->type == UV_TIMER) {
        *(uint64_t *)pause_ms = uv_timer_get_due_in((uv_timer_t *)handle);
    }
}

static uint64_t pause_hours(void)
{
    uint64_t pause_ms = 0;

    uv_walk(&world.loop, read_timer, &pause_ms);
    return (pause_ms + HOUR_MS / 2) / HOUR_MS;
}

static void a_job_repeats_off_the_loop_without_overlap(void **state)
{
    const struct node_job job = job_of(state);

    start(&job, 1);
    await_runs(200);
    end();
    assert_false(pthread_equal(world.finished.thread, pthread_self()));
    assert_int_equal(world.finish_count, 1);
}

static void a_run_sets_only_the_next_pause(void **state)
{
    struct node_job job = job_of(state);

    job.interval_ms = 5 * HOUR_MS;
    job.run = hurry_twice;
    start(&job, 1);
    await_runs(3);
    assert_int_equal(pause_hours(), 5);
    end();
    assert_int_equal(world.finished.runs, 3);
}

static void a_job_rests_until_it_has_its_news(void **state)
{
    struct node_job job = job_of(state);

    job.waits_for = NODE_NEWS_LEDGER;
    start(&job, 1);
    for (uint64_t runs = 1; runs <= 3; runs++) {
        await_runs(runs);
        for (int i = 0; i < 10; i++) {
            (void)uv_run(&world.loop, UV_RUN_NOWAIT);
        }
        assert_int_equal(world.published.runs, runs);
        node_runner_wake(world.runner);
    }
    end();
    assert_int_equal(world.finished.prepared, 3);
}

static void a_long_run_lengthens_the_pause(void **state)
{
    struct node_job job = job_of(state);

    job.interval_ms = HOUR_MS;
    job.pause_factor = 20;
    start(&job, 1);
    await_runs(1);
    assert_int_equal(pause_hours(), 21);
    end();
}

static void the_first_run_may_be_early_or_late(void **state)
{
    struct node_job job = job_of(state);

    job.interval_ms = HOUR_MS;
    job.start = NODE_JOB_BEFORE_LOOP;
    start(&job, 1);
    assert_int_equal(world.published.runs, 1);
    end();
    job.start = NODE_JOB_AFTER_INTERVAL;
    start(&job, 1);
    assert_int_equal(pause_hours(), 1);
    end();
    assert_int_equal(world.finished.runs, 0);
}

static void a_disabled_job_only_finishes(void **state)
{
    struct node_job job = job_of(state);

    job.is_enabled = never;
    start(&job, 1);
    assert_false(uv_loop_alive(&world.loop));
    end();
    assert_int_equal(world.finished.prepared, 0);
    assert_int_equal(world.finish_count, 1);
}

static void a_stop_returns_at_once_but_the_loop_waits(void **state)
{
    struct node_job job = job_of(state);

    job.run = wait_for_stop_and_release;
    start(&job, 1);
    await_entry();
    node_runner_stop(world.runner);
    assert_int_not_equal(uv_run(&world.loop, UV_RUN_NOWAIT), 0);
    release();
    end();
    assert_int_equal(world.finished.runs, 1);
}

static void a_waiting_job_holds_up_no_other(void **state)
{
    struct node_job jobs[] = {job_of(state), job_of(state)};

    jobs[1].run = wait_for_stop_and_release;
    jobs[1].interrupt = release;
    start(jobs, 2);
    await_entry();
    await_runs(10);
    end();
    assert_int_equal(world.finish_count, 2);
    assert_int_equal(world.finished.runs, 1); /* The last row finishes last. */
}

static void a_stop_is_safe_at_any_moment(void **state)
{
    const struct node_job jobs[] = {job_of(state), job_of(state)};

    for (unsigned round = 0; round < 100; round++) {
        start(jobs, 2);
        for (unsigned turn = 0; turn < round; turn++) {
            (void)uv_run(&world.loop, UV_RUN_NOWAIT);
        }
        end();
        assert_int_equal(world.finish_count, 2);
    }
}

static void a_start_without_threads_can_be_undone(void **state)
{
    struct node_job jobs[] = {job_of(state), job_of(state)};

    jobs[1].thread = NODE_JOB_OWN_THREAD;
    open_world();
    world.lacks_threads = true;
    assert_int_equal(
        node_runner_open(&world.loop, jobs, 2, &world.shared, &world.runner),
        ASSAY_E_BUSY);
    end();
    assert_int_equal(world.finished.runs, 0);
}

static int on_the_pool(void **state)
{
    static enum node_job_thread thread = NODE_JOB_POOL;

    *state = &thread;
    return 0;
}

static int on_own_threads(void **state)
{
    static enum node_job_thread thread = NODE_JOB_OWN_THREAD;

    *state = &thread;
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_job_repeats_off_the_loop_without_overlap),
        cmocka_unit_test(a_run_sets_only_the_next_pause),
        cmocka_unit_test(a_job_rests_until_it_has_its_news),
        cmocka_unit_test(a_long_run_lengthens_the_pause),
        cmocka_unit_test(the_first_run_may_be_early_or_late),
        cmocka_unit_test(a_disabled_job_only_finishes),
        cmocka_unit_test(a_stop_returns_at_once_but_the_loop_waits),
        cmocka_unit_test(a_waiting_job_holds_up_no_other),
        cmocka_unit_test(a_stop_is_safe_at_any_moment),
        cmocka_unit_test(a_start_without_threads_can_be_undone)};

    return cmocka_run_group_tests(tests, on_the_pool, NULL) +
           cmocka_run_group_tests(tests, on_own_threads, NULL);
}
