/* SPDX-License-Identifier: Apache-2.0 */
#include "libcurl.h"

#include "protocol/check.h"
#include "protocol/reading/ascii.h"

#include <pthread.h>
#include <stdlib.h>

/* The digits with which each line of a reply begins. */
#define CODE_LEN 3

/* A macro, since the type of the value depends on the option. */
#define SET(transfer, option, value)                                           \
    ((transfer)->has_failed |=                                                 \
     (transfer)->lib->curl_easy_setopt((transfer)->curl, option, value) !=     \
     CURLE_OK)

/* One mail on its way. */
struct transfer {
    const struct system_curl *lib;
    CURL *curl;
    const struct system_smtp_request *request;
    const struct system_libcurl_mail *mail;
    size_t sent_len;
    bool has_failed;
    long status;                          /* Of the server's refusal; or 0. */
    char refusal[2 * SYSTEM_REASON_SIZE]; /* Its lines, joined. */
    bool has_more_lines;
    char error[CURL_ERROR_SIZE];
};

static size_t on_read(char *out, size_t size, size_t count, void *context)
{
    struct transfer *transfer = context;
    const struct assay_bytes message = transfer->request->message;
    const size_t left = message.len - transfer->sent_len;
    const size_t len = left < size * count ? left : size * count;

    memcpy(out, message.data + transfer->sent_len, len);
    transfer->sent_len += len;
    return len;
}

static int on_progress(void *context, curl_off_t total, curl_off_t done,
                       curl_off_t upload_total, curl_off_t upload_done)
{
    const struct system_smtp_request *request = context;

    (void)total;
    (void)done;
    return !request->goes_on(request->context, (uint64_t)upload_done,
                             (uint64_t)upload_total);
}

/* Child processes must not inherit the connection. */
static curl_socket_t on_socket(void *context, curlsocktype purpose,
                               struct curl_sockaddr *address)
{
    (void)context;
    (void)purpose;
    return socket(address->family, address->socktype | SOCK_CLOEXEC,
                  address->protocol);
}

/* Notes the refusal that ends the attempt, since libcurl keeps only the answer
 * to QUIT. A server may refuse EHLO, and then accept HELO. */
static size_t on_reply(char *data, size_t size, size_t count, void *context)
{
    struct transfer *transfer = context;
    const struct assay_bytes line = assay_ascii_trim(
        (struct assay_bytes){(const uint8_t *)data, size * count});
    const size_t len = strlen(transfer->refusal);

    if (assay_ascii_has(line, 0, "250")) {
        transfer->status = 0;
        transfer->refusal[0] = '\0';
    } else if (line.len >= CODE_LEN && (data[0] == '4' || data[0] == '5') &&
               (len == 0 || transfer->has_more_lines)) {
        const struct assay_bytes words =
            assay_ascii_slice(line, CODE_LEN + 1, line.len);

        (void)snprintf(transfer->refusal + len, sizeof(transfer->refusal) - len,
                       "%.*s %.*s", len == 0 ? CODE_LEN : 0, data,
                       (int)words.len,
                       words.len > 0 ? (const char *)words.data : "");
        transfer->status = strtol(transfer->refusal, NULL, 10);
        transfer->has_more_lines = assay_ascii_at(line, CODE_LEN) == '-';
    }
    return size * count;
}

static void set_options(struct transfer *transfer, struct curl_slist *to)
{
    const struct system_smtp_request *request = transfer->request;
    const char *authorities = getenv("SSL_CERT_FILE");

    SET(transfer, CURLOPT_URL, transfer->mail->url);
    SET(transfer, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    SET(transfer, CURLOPT_PROXY, "");
    if (transfer->mail->needs_tls) {
        SET(transfer, CURLOPT_USE_SSL, (long)CURLUSESSL_ALL);
    }
    if (authorities != NULL && authorities[0] != '\0') {
        SET(transfer, CURLOPT_CAINFO, authorities);
    }
    if (request->user != NULL) {
        SET(transfer, CURLOPT_USERNAME, request->user);
        SET(transfer, CURLOPT_PASSWORD, request->password);
        SET(transfer, CURLOPT_LOGIN_OPTIONS, transfer->mail->logins);
    }
    SET(transfer, CURLOPT_MAIL_FROM, request->from);
    SET(transfer, CURLOPT_MAIL_RCPT, to);
    SET(transfer, CURLOPT_ERRORBUFFER, transfer->error);
    SET(transfer, CURLOPT_HEADERFUNCTION, on_reply);
    SET(transfer, CURLOPT_HEADERDATA, transfer);
    SET(transfer, CURLOPT_UPLOAD, 1L);
    SET(transfer, CURLOPT_READFUNCTION, on_read);
    SET(transfer, CURLOPT_READDATA, transfer);
    SET(transfer, CURLOPT_OPENSOCKETFUNCTION, on_socket);
    SET(transfer, CURLOPT_XFERINFOFUNCTION, on_progress);
    SET(transfer, CURLOPT_XFERINFODATA, request);
    SET(transfer, CURLOPT_NOPROGRESS, 0L);
    SET(transfer, CURLOPT_NOSIGNAL, 1L);
    SET(transfer, CURLOPT_QUICK_EXIT, 1L);
    SET(transfer, CURLOPT_TIMEOUT_MS, request->timeout_ms);
    /* With these two, the wait for the answer to QUIT has a limit, too. */
    SET(transfer, CURLOPT_FORBID_REUSE, 1L);
    SET(transfer, CURLOPT_SERVER_RESPONSE_TIMEOUT, request->timeout_ms / 1000);
}

/* Only libcurl's message tells which command was refused. */
static enum system_smtp_result refusal_of(const struct transfer *transfer)
{
    return transfer->sent_len > 0 || strstr(transfer->error, "RCPT") != NULL
               ? SYSTEM_SMTP_MAIL_REFUSED
               : SYSTEM_SMTP_REFUSED;
}

static enum system_smtp_result result_of(const struct transfer *transfer,
                                         CURLcode code)
{
    switch ((int)code) {
    case CURLE_OK:
        return SYSTEM_SMTP_OK;
    case CURLE_OPERATION_TIMEDOUT:
        return SYSTEM_SMTP_TIMED_OUT;
    case CURLE_USE_SSL_FAILED:
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_SSL_CACERT_BADFILE:
    case CURLE_PEER_FAILED_VERIFICATION:
        return SYSTEM_SMTP_NO_TLS;
    case CURLE_LOGIN_DENIED:
        return SYSTEM_SMTP_BAD_LOGIN;
    default:
        return transfer->status != 0 ? refusal_of(transfer)
                                     : SYSTEM_SMTP_UNREACHABLE;
    }
}

const struct system_curl *system_curl_load(void)
{
    static const char *const names[] = {SYSTEM_CURL_MAP(SYSTEM_LIBRARY_NAME)
                                            NULL};
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    static struct system_curl lib;
    static bool is_loaded;

    ASSAY_CHECK(pthread_mutex_lock(&lock) == 0);
    if (!is_loaded) {
        is_loaded = system_library_load(SYSTEM_LIBRARY_CURL, names, &lib) &&
                    lib.curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
    }
    const struct system_curl *loaded = is_loaded ? &lib : NULL;

    ASSAY_CHECK(pthread_mutex_unlock(&lock) == 0);
    return loaded;
}

enum system_smtp_result
system_libcurl_send_mail(const struct system_smtp_request *request,
                         const struct system_libcurl_mail *mail,
                         struct system_smtp_refusal *refusal_out)
{
    const struct system_curl *lib = system_curl_load();
    CURLcode code = CURLE_FAILED_INIT;

    *refusal_out = (struct system_smtp_refusal){.status = 0};
    if (lib == NULL) {
        return SYSTEM_SMTP_UNREACHABLE;
    }
    struct transfer transfer = {.lib = lib,
                                .curl = lib->curl_easy_init(),
                                .request = request,
                                .mail = mail};
    struct curl_slist *to = lib->curl_slist_append(NULL, request->to);

    if (transfer.curl != NULL && to != NULL) {
        set_options(&transfer, to);
        code =
            transfer.has_failed ? code : lib->curl_easy_perform(transfer.curl);
    }
    lib->curl_easy_cleanup(transfer.curl);
    lib->curl_slist_free_all(to);
    if (code != CURLE_OK) {
        refusal_out->status = transfer.status;
        refusal_out->reason = system_reason_of(assay_bytes_of(
            transfer.status != 0 ? transfer.refusal : transfer.error));
    }
    return result_of(&transfer, code);
}
