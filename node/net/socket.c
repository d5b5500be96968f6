/* SPDX-License-Identifier: Apache-2.0 */
#include "socket.h"

#include "../config/endpoint.h"
#include "system/files.h"

#include <errno.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <stdio.h>

void node_authorities_clear(struct node_authorities *authorities)
{
    SSL_CTX_free(authorities->context);
    authorities->context = NULL;
}

static SSL_CTX *new_context(void)
{
    SSL_CTX *context = SSL_CTX_new(TLS_client_method());

    if (context == NULL || SSL_CTX_set_default_verify_paths(context) != 1 ||
        SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION) != 1) {
        SSL_CTX_free(context);
        return NULL;
    }
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, NULL);
    /* The channel inside notices by itself when it is cut short. */
    (void)SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION |
                                           SSL_OP_IGNORE_UNEXPECTED_EOF);
    (void)SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE);
    return context;
}

static bool begin(struct node_socket *socket,
                  struct node_authorities *authorities, const char *host)
{
    char
        name[NODE_HOST_MAX + 1]; /* OpenSSL wants one that it could write to. */

    (void)snprintf(name, sizeof(name), "%s", host);
    if (authorities->context == NULL) {
        authorities->context = new_context();
    }
    socket->tls =
        authorities->context == NULL ? NULL : SSL_new(authorities->context);
    if (socket->tls == NULL || SSL_set_fd(socket->tls, socket->fd) != 1) {
        return false;
    }
    SSL_set_hostflags(socket->tls, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    return X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(socket->tls), host) ==
               1 ||
           (SSL_set1_host(socket->tls, host) == 1 &&
            SSL_set_tlsext_host_name(socket->tls, name) == 1);
}

/* libuv's number for a call of OpenSSL that has failed. */
static int number_of(struct node_socket *socket, int result)
{
    const int code = SSL_get_error(socket->tls, result);

    if (code == SSL_ERROR_WANT_READ || code == SSL_ERROR_WANT_WRITE) {
        socket->awaits =
            code == SSL_ERROR_WANT_READ ? UV_READABLE : UV_WRITABLE;
        return UV_EAGAIN;
    }
    if (code == SSL_ERROR_SYSCALL && errno != 0) {
        return uv_translate_sys_error(errno);
    }
    return code == SSL_ERROR_SSL ? UV_EPROTO : UV_EOF;
}

static void explain(const struct node_socket *socket, int number,
                    struct node_failure *failure_out)
{
    const long verdict =
        socket->tls == NULL ? X509_V_OK : SSL_get_verify_result(socket->tls);
    const char *words = ERR_reason_error_string(ERR_peek_error());

    /* A server without a certificate for the name ends the handshake. */
    failure_out->reason =
        number == UV_EPROTO ? STORE_PEER_CERTIFICATE : STORE_PEER_UNREACHABLE;
    if (verdict != X509_V_OK) {
        (void)snprintf(failure_out->text, sizeof(failure_out->text),
                       "the server's certificate is not trusted: %s",
                       X509_verify_cert_error_string(verdict));
    } else {
        (void)snprintf(failure_out->text, sizeof(failure_out->text),
                       "the TLS handshake failed: %s",
                       words != NULL ? words : uv_strerror(number));
    }
}

int node_socket_secure(struct node_socket *socket,
                       struct node_authorities *authorities, const char *host,
                       struct node_failure *failure_out)
{
    int number = UV_ENOMEM;

    if (socket->tls != NULL || begin(socket, authorities, host)) {
        ERR_clear_error();
        errno = 0;
        const int result = SSL_connect(socket->tls);

        number = result == 1 ? 0 : number_of(socket, result);
    }
    if (number == 0 || number == UV_EAGAIN) {
        return number;
    }
    explain(socket, number, failure_out);
    return UV_EPROTO;
}

static ssize_t plain_result(struct node_socket *socket, ssize_t len, int awaits)
{
    socket->awaits = awaits;
    if (len >= 0) {
        return len > 0 ? len : UV_EOF;
    }
    return errno == EINTR ? UV_EAGAIN : uv_translate_sys_error(errno);
}

ssize_t node_socket_receive(struct node_socket *socket, uint8_t *out,
                            size_t cap)
{
    size_t len = 0;

    if (socket->tls == NULL) {
        return plain_result(socket, recv(socket->fd, out, cap, MSG_DONTWAIT),
                            UV_READABLE);
    }
    ERR_clear_error();
    errno = 0;
    return SSL_read_ex(socket->tls, out, cap, &len) == 1 ? (ssize_t)len
                                                         : number_of(socket, 0);
}

ssize_t node_socket_send(struct node_socket *socket, struct assay_bytes bytes)
{
    size_t len = 0;

    if (socket->tls == NULL) {
        return plain_result(socket,
                            send(socket->fd, bytes.data, bytes.len,
                                 MSG_DONTWAIT | MSG_NOSIGNAL),
                            UV_WRITABLE);
    }
    ERR_clear_error();
    errno = 0;
    return SSL_write_ex(socket->tls, bytes.data, bytes.len, &len) == 1
               ? (ssize_t)len
               : number_of(socket, 0);
}

void node_socket_close(struct node_socket *socket)
{
    SSL_free(socket->tls);
    system_files_close(socket->fd);
    *socket = (struct node_socket){.fd = -1};
}
