/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The two tools of bench_http.py.
 *
 *   bench_http records COUNT FILE   writes records; prints the typical claims
 *   bench_http constant BYTES       prints a port, and answers there with so
 *                                   many bytes until standard input ends
 */
#include "generate.h"
#include "machine.h"
#include "protocol/check.h"

#include <microhttpd.h>
#include <netinet/in.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

static void write_records(uint64_t count, const char *path)
{
    struct bench_ledger made;
    char id[ASSAY_ID_TEXT_MAX];

    ASSAY_CHECK(sodium_init() >= 0);
    ASSAY_CHECK(bench_generate_published(path, count, &made) == ASSAY_OK);
    bench_machine_print();
    for (uint64_t i = 0; i < made.typical_count; i++) {
        assay_id_format(ASSAY_ID_CLAIM, made.typical[i].hash, id);
        (void)puts(id);
    }
    free(made.typical);
}

/* NOLINTNEXTLINE(readability-function-size): the library's signature. */
static enum MHD_Result on_request(void *response, struct MHD_Connection *handle,
                                  const char *url, const char *method,
                                  const char *version, const char *upload,
                                  size_t *upload_len, void **state)
{
    (void)url;
    (void)method;
    (void)version;
    (void)upload;
    *upload_len = 0;
    if (*state == NULL) {
        *state = response; /* An answer now would close the connection. */
        return MHD_YES;
    }
    return MHD_queue_response(handle, MHD_HTTP_OK, response);
}

static void serve_constant(size_t len)
{
    struct sockaddr_in address = {.sin_family = AF_INET,
                                  .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    struct MHD_Response *response = MHD_create_response_from_buffer(
        len, calloc(len, 1), MHD_RESPMEM_MUST_FREE);
    struct MHD_Daemon *server = MHD_start_daemon(
        MHD_USE_EPOLL_INTERNAL_THREAD, 0, NULL, NULL, on_request, response,
        MHD_OPTION_SOCK_ADDR, &address, MHD_OPTION_END);

    ASSAY_CHECK(response != NULL && server != NULL);
    (void)printf("%d\n",
                 MHD_get_daemon_info(server, MHD_DAEMON_INFO_BIND_PORT)->port);
    (void)fflush(stdout);
    (void)getchar();
    MHD_stop_daemon(server);
    MHD_destroy_response(response);
}

int main(int argc, char **argv)
{
    if (argc == 4 && strcmp(argv[1], "records") == 0) {
        write_records(strtoull(argv[2], NULL, 10), argv[3]);
    } else if (argc == 3 && strcmp(argv[1], "constant") == 0) {
        serve_constant(strtoull(argv[2], NULL, 10));
    } else {
        (void)fputs("Run tests/bench/bench_http.py instead.\n", stderr);
        return 2;
    }
    return 0;
}
