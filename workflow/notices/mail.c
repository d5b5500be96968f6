/* SPDX-License-Identifier: Apache-2.0 */
/* A notice as a message of RFC 5322. */
#include "send.h"

#include "protocol/utf8.h"
#include "system/files.h"
#include "system/launcher.h"
#include "system/smtp.h"

#include <sodium.h>
#include <stdio.h>
#include <time.h>

/* The bytes that fill a line of base64, and an encoded word of RFC 2047. */
#define LINE_LEN 57
#define WORD_LEN 39

#define PASSWORD_SIZE 1024

static void add(struct assay_buffer *out, const char *text)
{
    assay_buffer_add(out, assay_bytes_of(text));
}

static void add_base64(struct assay_buffer *out, const uint8_t *data,
                       size_t len)
{
    char text[LINE_LEN / 3 * 4 + 1];

    add(out, sodium_bin2base64(text, sizeof(text), data, len,
                               sodium_base64_VARIANT_ORIGINAL));
}

/* Always encoded, so that a name which looks like an encoded word stays text.
 */
static void add_subject(struct assay_buffer *out,
                        const struct notice_text *text)
{
    char subject[sizeof(text->desk) + sizeof(text->title) + 2];

    (void)snprintf(subject, sizeof(subject), "%s%s%s", text->desk,
                   text->desk[0] != '\0' ? ": " : "", text->title);
    add(out, "Subject:");
    for (const char *at = subject; *at != '\0';) {
        size_t len = strnlen(at, WORD_LEN);

        while (len > 1 && assay_utf8_is_inside(assay_bytes_of(at), len)) {
            len--; /* A word holds whole characters. */
        }
        add(out, " =?UTF-8?B?");
        add_base64(out, (const uint8_t *)at, len);
        add(out, "?=\r\n");
        at += len;
    }
}

static void add_head(struct assay_buffer *out,
                     const struct system_smtp_request *request)
{
    const time_t now = time(NULL);
    struct tm parts;
    uint8_t unique[16];
    char id[2 * sizeof(unique) + 1];
    char date[64] = "";
    char head[1280];

    if (gmtime_r(&now, &parts) != NULL) {
        (void)strftime(date, sizeof(date), "%a, %d %b %Y %H:%M:%S +0000",
                       &parts);
    }
    randombytes_buf(unique, sizeof(unique));
    sodium_bin2hex(id, sizeof(id), unique, sizeof(unique));
    (void)snprintf(head, sizeof(head),
                   "Date: %s\r\n"
                   "From: Assay <%s>\r\n"
                   "To: <%s>\r\n"
                   "Message-ID: <%s%s>\r\n"
                   "Auto-Submitted: auto-generated\r\n"
                   "MIME-Version: 1.0\r\n"
                   "Content-Type: text/plain; charset=utf-8\r\n"
                   "Content-Transfer-Encoding: base64\r\n",
                   date, request->from, request->to, id,
                   request->from + strcspn(request->from, "@"));
    add(out, head);
}

static void add_body(struct assay_buffer *out, struct assay_bytes body)
{
    struct assay_buffer lines = {0};

    for (size_t i = 0; i < body.len; i++) {
        if (body.data[i] == '\n') {
            assay_buffer_add_byte(&lines, '\r');
        }
        assay_buffer_add_byte(&lines, body.data[i]);
    }
    add(out, "\r\n");
    for (size_t at = 0; at < lines.len; at += LINE_LEN) {
        const size_t left = lines.len - at;

        add_base64(out, lines.data + at, left < LINE_LEN ? left : LINE_LEN);
        add(out, "\r\n");
    }
    assay_buffer_clear_for(&lines, out);
}

/* The file's first line, for sodium_free; NULL if it can't be read. */
static char *read_password(const char *path)
{
    const int fd = system_launcher_open(path);
    char *password = fd >= 0 ? sodium_malloc(PASSWORD_SIZE) : NULL;
    size_t len = 0;

    if (password != NULL &&
        system_files_read(fd, (uint8_t *)password, PASSWORD_SIZE - 1, &len) ==
            ASSAY_OK) {
        password[len] = '\0';
        password[strcspn(password, "\r\n")] = '\0';
    } else {
        sodium_free(password);
        password = NULL;
    }
    system_files_close(fd);
    return password;
}

static struct notice_result submit(struct system_smtp_request request,
                                   const struct notice_text *text)
{
    static const enum notice_failure failures[] = {
        [SYSTEM_SMTP_OK] = NOTICE_DELIVERED,
        [SYSTEM_SMTP_UNREACHABLE] = NOTICE_UNREACHABLE,
        [SYSTEM_SMTP_TIMED_OUT] = NOTICE_TIMED_OUT,
        [SYSTEM_SMTP_NO_TLS] = NOTICE_NO_TLS,
        [SYSTEM_SMTP_BAD_LOGIN] = NOTICE_BAD_LOGIN,
        [SYSTEM_SMTP_REFUSED] = NOTICE_REFUSED,
        [SYSTEM_SMTP_MAIL_REFUSED] = NOTICE_REFUSED};
    enum system_smtp_result sent = SYSTEM_SMTP_UNREACHABLE;
    struct assay_buffer message = {0};
    struct system_smtp_refusal refusal = {.status = 0};

    add_head(&message, &request);
    add_subject(&message, text);
    add_body(&message, assay_buffer_bytes(&text->body));
    request.message = assay_buffer_bytes(&message);
    if (!message.has_failed) {
        sent = system_smtp_send(&request, &refusal);
    }
    assay_buffer_clear(&message);
    return (struct notice_result){failures[sent], (uint64_t)refusal.status,
                                  sent == SYSTEM_SMTP_MAIL_REFUSED,
                                  refusal.reason};
}

struct notice_result notice_send_mail(const struct notice_mail_server *server,
                                      const char *to,
                                      const struct notice_text *text,
                                      const struct store_watch *watch)
{
    const bool has_login = server->user[0] != '\0';
    char *password = has_login ? read_password(server->password_file) : NULL;
    const struct system_smtp_request request = {
        .server = server->url,
        .user = has_login ? server->user : NULL,
        .password = password,
        .from = server->from,
        .to = to,
        .timeout_ms = NOTICE_TIMEOUT_S * 1000L,
        .context = watch->context,
        .goes_on = watch->goes_on};
    struct notice_result result = {.failure = NOTICE_BAD_SETTINGS};

    if (system_smtp_is_server(server->url) &&
        system_smtp_is_address(server->from) && system_smtp_is_address(to) &&
        (!has_login || password != NULL)) {
        result = submit(request, text);
    }
    sodium_free(password);
    return result;
}
