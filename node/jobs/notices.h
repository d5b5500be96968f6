/* SPDX-License-Identifier: Apache-2.0 */
/*
 * notices.h - the job that sends the desks' notices (web/desk/notices.h).
 *
 * Each notice is sent by a thread of its own, which touches only its struct
 * node_sender. A desk has at most one mail and one webhook under way, and the
 * two have separate senders. So a server that hangs holds up neither the job
 * nor another desk's webhook.
 */
#ifndef ASSAY_NODE_JOBS_NOTICES_H
#define ASSAY_NODE_JOBS_NOTICES_H

#include "job.h"
#include "web/desk/notices.h"

#include <pthread.h>
#include <stdatomic.h>

/* Of each of the two sorts. */
#define NODE_SENDERS_MAX 8

struct node_notice_settings {
    struct node_config_mail mail;
    bool allows_private;
};

struct node_sender {
    bool is_busy;
    atomic_bool has_ended;
    atomic_bool is_stopping;
    pthread_t thread;
    struct node_notice_settings settings;
    struct web_notice notice;
    struct notice_result result;
};

struct node_notices {
    struct node_notice_settings settings;
    struct web_desk *desk;
    bool does_mail_work;
    uint64_t mailed_s;                 /* When a mail was last tried. */
    char refused[NOTICE_ADDRESS_SIZE]; /* The first since a mail was taken. */
    bool has_refused_others;
    uint64_t looked_s;
    size_t run_count;
    struct node_sender mails[NODE_SENDERS_MAX];
    struct node_sender webhooks[NODE_SENDERS_MAX];
};

void node_notices_prepare(void *state, const struct node_job_shared *shared);
void node_notices_run(struct node_job_run *run);

/* Cancels the notices that are under way. They are sent after the next start.
 */
void node_notices_finish(struct node_job_run *run);

#endif
