/* SPDX-License-Identifier: Apache-2.0 */
/* A real server, whose costly pages read until they are stopped or let go. */
#include "node/http/server.h"

#include "store/reads.h"
#include "test_ledger.h"
#include "testing.h"

#include <arpa/inet.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define CROWD 64
#define PATIENCE_MS 120000

/* More than an ordinary page may make. */
#define MANY_READS 100000

static struct test_ledger test;
static struct node_config config;
static struct present_room room;
static struct node_server *server;
static atomic_bool is_held;
static atomic_int costly_count; /* Jobs that have got past their many reads. */
static atomic_int stopped_count;

static bool read_much(size_t count)
{
    while (count > 0 && store_reads_count(NULL) == ASSAY_OK) {
        count--;
    }
    return count == 0;
}

static void hold(void)
{
    bool goes_on = true;

    costly_count++;
    while (is_held && goes_on) {
        (void)poll(NULL, 0, 1);
        goes_on = read_much(1);
    }
    stopped_count += !goes_on;
}

static void answer(void *context, const struct present_room *asked,
                   const struct web_request *request,
                   struct web_response *response)
{
    (void)context;
    (void)asked;
    if (strcmp(request->path, "/endless") == 0) {
        (void)read_much(SIZE_MAX);
    } else if (strcmp(request->path, "/costly") == 0 && read_much(MANY_READS)) {
        hold();
    }
    response->status = 200;
    response->media_type = "text/plain";
    assay_buffer_add(&response->body, assay_bytes_of("Here.\n"));
}

static int open_server(void **state)
{
    struct node_config_fault fault;
    const struct node_site site = {.config = &config.http,
                                   .room = &room,
                                   .log = {.fd = -1},
                                   .answer = answer};

    (void)state;
    is_held = true;
    costly_count = 0;
    stopped_count = 0;
    test_ledger_make(&test);
    room.ledger = test.ledger;
    assert_int_equal(node_config_init(&config), ASSAY_OK);
    assert_int_equal(node_config_set(&config,
                                     node_config_find("http", "listen"),
                                     assay_bytes_of("127.0.0.1:0"), &fault),
                     ASSAY_OK);
    config.http.request_s = PATIENCE_MS / 1000;
    assert_int_equal(node_server_open(&site, &(struct node_sockets){.count = 0},
                                      &server, &fault),
                     ASSAY_OK);
    return 0;
}

static int close_server(void **state)
{
    (void)state;
    node_server_close(server, NULL);
    node_config_clear(&config);
    test_ledger_remove(&test);
    return 0;
}

static int ask(const char *method, const char *path, int number)
{
    const struct sockaddr_in address = {
        .sin_family = AF_INET,
        .sin_port =
            htons(node_listeners_at(node_server_listeners(server), 0)->port),
        .sin_addr = {htonl(INADDR_LOOPBACK)}};
    const int fd = socket(AF_INET, SOCK_STREAM, 0);

    assert_int_equal(
        connect(fd, (const struct sockaddr *)&address, sizeof(address)), 0);
    assert_true(dprintf(fd, "%s %s?n=%d HTTP/1.1\r\nHost: localhost\r\n\r\n",
                        method, path, number) > 0);
    return fd;
}

static long status_of(int fd)
{
    char head[sizeof("HTTP/1.1 200")] = "";

    assert_int_equal(poll(&(struct pollfd){fd, POLLIN, 0}, 1, PATIENCE_MS), 1);
    assert_int_equal(recv(fd, head, sizeof(head) - 1, MSG_WAITALL),
                     sizeof(head) - 1);
    (void)close(fd);
    return strtol(head + strlen("HTTP/1.1 "), NULL, 10);
}

static void wait_for(const atomic_int *count, int least)
{
    for (int ms = 0; *count < least; ms++) {
        assert_true(ms < PATIENCE_MS);
        (void)poll(NULL, 0, 1);
    }
}

static void costly_pages_hold_up_nobody_else(void **state)
{
    int crowd[CROWD];

    (void)state;
    for (int i = 0; i < CROWD; i++) {
        crowd[i] = ask("GET", "/costly", i);
    }
    wait_for(&costly_count, 2);
    assert_int_equal(status_of(ask("GET", "/health", 0)), 200);
    assert_int_equal(status_of(ask("GET", "/desk/", 0)), 200);
    assert_int_equal(status_of(ask("POST", "/desk/api/write", 0)), 200);
    assert_int_equal(status_of(ask("GET", "/claim/", 0)), 200);
    is_held = false;
    for (int i = 0; i < CROWD; i++) {
        assert_int_equal(status_of(crowd[i]), 200);
    }
}

static void equal_requests_share_a_job_while_one_waits(void **state)
{
    int crowd[CROWD];

    (void)state;
    for (int i = 0; i < CROWD; i++) {
        crowd[i] = ask("GET", "/costly", 0);
    }
    const int other = ask("GET", "/costly", 1);

    wait_for(&costly_count, 2);
    for (int i = 0; i < CROWD - 1; i++) {
        (void)close(crowd[i]);
    }
    /* Its end shows that the server has seen the others leave. */
    (void)close(other);
    wait_for(&stopped_count, 1);
    is_held = false;
    assert_int_equal(status_of(crowd[CROWD - 1]), 200);
    assert_int_equal(costly_count, 2);
    assert_int_equal(stopped_count, 1);
}

static void a_client_that_only_stops_sending_is_answered(void **state)
{
    const int fd = ask("GET", "/claim/", 0);

    (void)state;
    assert_int_equal(shutdown(fd, SHUT_WR), 0);
    assert_int_equal(status_of(fd), 200);
}

static void endless_work_is_refused(void **state)
{
    const int fds[] = {ask("GET", "/endless", 0), ask("GET", "/endless", 0)};

    (void)state;
    assert_int_equal(status_of(fds[0]), 503);
    assert_int_equal(status_of(fds[1]), 503);
}

static void closing_ends_the_jobs(void **state)
{
    const int fd = ask("GET", "/costly", 0);

    (void)state;
    wait_for(&costly_count, 1);
    node_server_close(server, NULL);
    server = NULL;
    assert_int_equal(stopped_count, 1);
    assert_int_equal(status_of(fd), 503);
}

#define PROMISE(name)                                                          \
    cmocka_unit_test_setup_teardown(name, open_server, close_server)

int main(void)
{
    const struct CMUnitTest tests[] = {
        PROMISE(costly_pages_hold_up_nobody_else),
        PROMISE(equal_requests_share_a_job_while_one_waits),
        PROMISE(a_client_that_only_stops_sending_is_answered),
        PROMISE(endless_work_is_refused),
        PROMISE(closing_ends_the_jobs),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
