/* SPDX-License-Identifier: Apache-2.0 */
/*
 * send.h - sends one notice, by mail or to a webhook. Both block for up to
 * NOTICE_TIMEOUT_S, or until the watch's goes_on says no.
 */
#ifndef ASSAY_WORKFLOW_NOTICES_SEND_H
#define ASSAY_WORKFLOW_NOTICES_SEND_H

#include "protocol/buffer.h"
#include "protocol/limits.h"
#include "store/watch.h"
#include "system/reason.h"

#define NOTICE_TIMEOUT_S 20

enum notice_failure {
    NOTICE_DELIVERED,
    NOTICE_UNREACHABLE,
    NOTICE_TIMED_OUT,
    NOTICE_REFUSED,
    NOTICE_PRIVATE_ADDRESS,
    NOTICE_REDIRECTED,
    NOTICE_NO_TLS,
    NOTICE_BAD_LOGIN,
    NOTICE_BAD_SETTINGS,
    NOTICE_FAILURE_COUNT
};

struct notice_result {
    enum notice_failure failure;
    uint64_t status;     /* Of SMTP or HTTP; or 0. */
    bool may_be_mailbox; /* The refusal came after the sender was accepted. */
    /* The server's words, or libcurl's. Only for the operator; not saved. */
    struct system_reason reason;
};

/* Only the desk's name is a stranger's text. It has no control characters. */
struct notice_text {
    char desk[ASSAY_NAME_MAX + 1]; /* May be empty. */
    char title[256];
    struct assay_buffer body; /* Each line ends in a line feed. */
};

/* As in [mail]. A text that is not set is empty. */
struct notice_mail_server {
    const char *url;
    const char *from;
    const char *user;
    const char *password_file;
};

struct notice_result notice_send_mail(const struct notice_mail_server *server,
                                      const char *to,
                                      const struct notice_text *text,
                                      const struct store_watch *watch);

/* Posts what Slack and Mattermost accept, under the rules of
 * ../capture/fetch.h. */
struct notice_result notice_send_webhook(const char *url, bool allows_private,
                                         const struct notice_text *text,
                                         const struct store_watch *watch);

#endif
