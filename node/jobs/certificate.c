/* SPDX-License-Identifier: Apache-2.0 */
#include "certificate.h"

#include "../process/clock.h"
#include "formats/text/display.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"
#include "system/files.h"

#include <netdb.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <stdio.h>

#define EVERY_S 3600
#define AFTER_FAULT_S 60
#define STEP_MS 10000
#define DAY_S 86400

/* Web servers renew a certificate when a third of its life is left. */
#define WARNING_MAX_S (UINT64_C(14) * DAY_S)
#define WARNING_PART 5

struct validity {
    uint64_t from_s;
    uint64_t until_s;
};

/* -1 if no connection can be begun. */
static int dial(const struct node_endpoint *server)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *found = NULL;
    char port[8];
    int fd = -1;

    (void)snprintf(port, sizeof(port), "%u", (unsigned)server->port);
    if (getaddrinfo(server->host, port, &hints, &found) == 0) {
        fd = socket(found->ai_family,
                    SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
        (void)connect(fd, found->ai_addr, found->ai_addrlen);
        freeaddrinfo(found);
    }
    return fd;
}

static bool shake_hands(SSL *tls, int stop_fd)
{
    int result;

    while ((result = SSL_connect(tls)) != 1) {
        const int need = SSL_get_error(tls, result);
        struct pollfd waits[] = {
            {SSL_get_fd(tls), need == SSL_ERROR_WANT_READ ? POLLIN : POLLOUT,
             0},
            {stop_fd, POLLIN, 0}};

        if ((need != SSL_ERROR_WANT_READ && need != SSL_ERROR_WANT_WRITE) ||
            poll(waits, 2, STEP_MS) <= 0 || waits[1].revents != 0) {
            return false;
        }
    }
    return true;
}

static uint64_t seconds_of(const ASN1_TIME *time)
{
    ASN1_TIME *epoch = ASN1_TIME_set(NULL, 0);
    int days = 0;
    int seconds = 0;

    if (epoch != NULL) {
        (void)ASN1_TIME_diff(&days, &seconds, epoch, time);
    }
    ASN1_TIME_free(epoch);
    return days < 0 ? 0 : (uint64_t)days * DAY_S + (uint64_t)seconds;
}

static bool fetch(const struct node_job_run *run,
                  const struct node_endpoint *server,
                  struct validity *validity_out)
{
    struct node_certificates *certificates = run->state;
    SSL_CTX *context = SSL_CTX_new(TLS_client_method());
    SSL *tls = context != NULL ? SSL_new(context) : NULL;
    const int fd = dial(server);
    const X509 *certificate = NULL;

    if (tls != NULL && fd >= 0 && SSL_set_fd(tls, fd) == 1) {
        (void)SSL_set_tlsext_host_name(tls, certificates->host);
        if (shake_hands(tls, store_watch_stop_fd(run->watch))) {
            certificate = SSL_get0_peer_certificate(tls);
        }
    }
    const bool is_found = certificate != NULL;

    if (is_found) {
        validity_out->from_s = seconds_of(X509_get0_notBefore(certificate));
        validity_out->until_s = seconds_of(X509_get0_notAfter(certificate));
    }
    SSL_free(tls);
    SSL_CTX_free(context);
    system_files_close(fd);
    ERR_clear_error();
    return is_found;
}

/* False, with an unchanged detail, if all is well. */
static bool find_fault(const struct node_job_run *run,
                       const struct node_endpoint *server,
                       char detail_out[WORKFLOW_DETAIL_SIZE])
{
    const uint64_t now_s = node_clock_wall_s();
    struct validity validity = {0, 0};
    char at[NODE_ENDPOINT_TEXT_MAX];
    char time[FMT_TIME_MAX];

    if (!fetch(run, server, &validity)) {
        node_endpoint_format(server, at);
        (void)snprintf(detail_out, WORKFLOW_DETAIL_SIZE,
                       "%s sent no certificate. Is the web server running?",
                       at);
        return true;
    }
    const uint64_t part_s = (validity.until_s - validity.from_s) / WARNING_PART;
    const uint64_t warning_s = part_s < WARNING_MAX_S ? part_s : WARNING_MAX_S;

    if (now_s + warning_s < validity.until_s) {
        return false;
    }
    fmt_time_words(validity.until_s, time);
    (void)snprintf(detail_out, WORKFLOW_DETAIL_SIZE, "It %s at %s.",
                   now_s < validity.until_s ? "ends" : "ended", time);
    return true;
}

void node_certificates_prepare(void *state,
                               const struct node_job_shared *shared)
{
    const struct node_list *servers = &shared->config->certificates;
    const struct assay_bytes host =
        store_url_host(assay_bytes_of(shared->config->http.url));
    struct node_certificates *certificates = state;

    certificates->count = 0;
    while (certificates->count < servers->count &&
           certificates->count < NODE_CERTIFICATES_MAX) {
        certificates->servers[certificates->count] =
            servers->endpoints[certificates->count];
        certificates->count++;
    }
    (void)snprintf(certificates->host, sizeof(certificates->host), "%.*s",
                   (int)assay_ascii_until(host, 0, ":"),
                   host.len > 0 ? (const char *)host.data : "");
}

void node_certificates_run(struct node_job_run *run)
{
    struct node_certificates *certificates = run->state;
    const uint64_t now_s = node_clock_wall_s();
    const uint64_t pause_s = certificates->has_fault ? AFTER_FAULT_S : EVERY_S;
    char detail[WORKFLOW_DETAIL_SIZE];

    /* The difference is also large if the clock was set back. */
    if (now_s - certificates->looked_s < pause_s) {
        return;
    }
    certificates->looked_s = now_s;
    certificates->has_fault = false;
    for (size_t i = 0; !certificates->has_fault && i < certificates->count;
         i++) {
        certificates->has_fault =
            find_fault(run, &certificates->servers[i], detail);
    }
    node_job_report(run, WORKFLOW_CERTIFICATE,
                    certificates->has_fault ? detail : NULL);
}
