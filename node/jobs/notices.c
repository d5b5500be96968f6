/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The mail server counts as failed if it refuses the connection, the login or
 * the sender. One dead mailbox among several must raise no alarm. So refused
 * recipients count only if there are two different ones without an accepted
 * mail in between, or if the node's own desks have no other address. Tests,
 * guests' notices and a refusal just after an accepted mail never count.
 */
#include "notices.h"

#include "../process/clock.h"
#include "store/teams/hosted.h"
#include "store/teams/restored.h"
#include "system/array.h"
#include "system/http.h"
#include "system/library.h"

#include <stdio.h>

/* How often the inboxes are searched for new items. */
#define LOOK_S 10

/* A mail that failed is tried again sooner, unless its address has gone. */
#define MAIL_FORGOTTEN_S 7200

/* A desk's members get their mails within so long of each other. */
#define JUST_BEFORE_S 30

static bool goes_on(void *context, uint64_t done, uint64_t total)
{
    const struct node_sender *sender = context;

    (void)done;
    (void)total;
    return !sender->is_stopping;
}

static void *send_notice(void *context)
{
    struct node_sender *sender = context;
    const struct node_config_mail *mail = &sender->settings.mail;
    const struct notice_mail_server server = {mail->server, mail->from,
                                              mail->user, mail->password_file};
    const struct store_watch watch = {sender, goes_on, -1};
    const struct web_notice *notice = &sender->notice;

    if (notice_channel_is_webhook(&notice->channel)) {
        sender->result = notice_send_webhook(notice->channel.address,
                                             sender->settings.allows_private,
                                             &notice->text, &watch);
    } else {
        sender->result = notice_send_mail(&server, notice->channel.address,
                                          &notice->text, &watch);
    }
    sender->has_ended = true;
    return NULL;
}

static void log_failure(const struct node_job_run *run,
                        const struct assay_id *team, bool is_webhook,
                        const char *reason, const char *detail)
{
    struct node_log_line line;
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, team->hash, id);
    node_log_begin(&line, &run->log, NODE_LOG_WARN, "notice-failed");
    node_log_text(&line, "team", id);
    node_log_text(&line, "channel", is_webhook ? "webhook" : "mail");
    node_log_text(&line, "reason", reason);
    if (detail[0] != '\0') {
        node_log_text(&line, "detail", detail);
    }
    node_log_end(&line);
}

static bool is_guest(struct store_ledger *ledger, const struct assay_id *team)
{
    struct store_view *view = NULL;
    const bool is_one =
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_hosted_is_guest(view, team);

    store_view_end(view);
    return is_one;
}

/* Adds their ids. A restored ledger has none until it has caught up. */
static void list_open_desks(struct store_ledger *ledger,
                            struct assay_buffer *teams)
{
    struct store_view *view = NULL;
    struct store_hosting hosting;
    struct assay_id team = {{0}};

    if (store_restored_is_behind(ledger) ||
        store_view_begin(ledger, STORE_NOW, &view) != ASSAY_OK) {
        return;
    }
    while (store_hosted_next(view, &team) == ASSAY_OK) {
        if (store_hosting_find(view, &team, &hosting) == ASSAY_OK &&
            hosting.state == STORE_HOSTING_OPEN) {
            SYSTEM_ARRAY_ADD(teams, team);
        }
    }
    store_view_end(view);
}

/* Among the members of the operator's own desks. */
static bool is_only_address(struct store_ledger *ledger, const char *address)
{
    struct assay_buffer desks = {0};
    bool is_only = true;

    list_open_desks(ledger, &desks);
    const struct assay_id *teams = system_array_items(&desks);

    for (size_t i = 0; is_only && i < desks.len / sizeof(*teams); i++) {
        struct notice_channels channels;

        if (notice_channels_read(ledger, &teams[i], &channels) == ASSAY_OK &&
            !is_guest(ledger, &teams[i])) {
            for (size_t k = 0; k < channels.count; k++) {
                is_only &= notice_channel_is_webhook(&channels.list[k]) ||
                           strcmp(channels.list[k].address, address) == 0;
            }
        }
        notice_channels_close(&channels);
    }
    assay_buffer_clear(&desks);
    return is_only;
}

/* Notes a refused recipient. True if the server may be refusing everybody. */
static bool note_refusal(const struct node_job_run *run,
                         const struct notice_channel *channel)
{
    struct node_notices *notices = run->state;

    if (notices->refused[0] == '\0') {
        memcpy(notices->refused, channel->address, sizeof(notices->refused));
        notices->has_refused_others = false;
    }
    notices->has_refused_others |=
        strcmp(notices->refused, channel->address) != 0;
    return notices->has_refused_others ||
           is_only_address(run->ledger, channel->address);
}

/* Whether a refusal says nothing of the mail server: a test may go to a
 * mistyped address, a guest must not raise the server's alarm, or the server
 * has taken another mail since about the first attempt. */
static bool blames_address(const struct node_job_run *run,
                           const struct web_notice *notice)
{
    const struct node_notices *notices = run->state;

    return notice->channel.wants_test || is_guest(run->ledger, &notice->team) ||
           (notices->does_mail_work &&
            (notice->channel.attempt_count > 1 ||
             node_clock_wall_s() < notices->mailed_s + JUST_BEFORE_S));
}

static const char *reason_of(enum notice_failure failure)
{
    return failure == NOTICE_UNREACHABLE && !system_http_load()
               ? system_library_phrase(ASSAY_E_LIBRARY)
               : notice_failure_name(failure);
}

static void report_mail(const struct node_job_run *run,
                        const struct node_sender *sender)
{
    const enum notice_failure failure = sender->result.failure;
    struct node_notices *notices = run->state;

    if (notice_channel_is_webhook(&sender->notice.channel) ||
        (sender->result.may_be_mailbox &&
         blames_address(run, &sender->notice))) {
        return;
    }
    notices->does_mail_work = failure == NOTICE_DELIVERED;
    notices->mailed_s = node_clock_wall_s();
    if (notices->does_mail_work) {
        notices->refused[0] = '\0';
    }
    const bool is_one_mailbox = sender->result.may_be_mailbox &&
                                !note_refusal(run, &sender->notice.channel);

    if (notices->does_mail_work || is_one_mailbox) {
        node_job_report(run, WORKFLOW_MAIL, NULL);
        return;
    }
    const char *words = sender->result.reason.text;
    char detail[WORKFLOW_DETAIL_SIZE];

    (void)snprintf(detail, sizeof(detail), "%s%s%s", reason_of(failure),
                   words[0] != '\0' ? ": " : "", words);
    node_job_report(run, WORKFLOW_MAIL, detail);
}

/* Saves the result of a sender that has ended or was told to. */
static void collect(const struct node_job_run *run, struct node_sender *sender)
{
    struct web_notice *notice = &sender->notice;

    if (!sender->is_busy || !(sender->has_ended || sender->is_stopping)) {
        return;
    }
    (void)pthread_join(sender->thread, NULL);
    const char *reason = reason_of(sender->result.failure);

    if (reason == NULL || !sender->is_stopping) {
        const enum assay_err err = web_notice_end(
            run->ledger, notice, sender->result, node_clock_wall_s());

        report_mail(run, sender);
        reason = err != ASSAY_OK ? assay_err_phrase(err) : reason;
        if (reason != NULL) {
            log_failure(run, &notice->team,
                        notice_channel_is_webhook(&notice->channel), reason,
                        sender->result.reason.text);
        }
    }
    web_notice_clear(notice);
    sender->is_busy = false;
}

static void collect_all(const struct node_job_run *run)
{
    struct node_notices *notices = run->state;

    for (size_t i = 0; i < NODE_SENDERS_MAX; i++) {
        collect(run, &notices->mails[i]);
        collect(run, &notices->webhooks[i]);
    }
}

static bool is_sending(const struct node_notices *notices)
{
    bool is = false;

    for (size_t i = 0; i < NODE_SENDERS_MAX; i++) {
        is |= notices->mails[i].is_busy || notices->webhooks[i].is_busy;
    }
    return is;
}

/* NULL if none is free, or if one works for this team. */
static struct node_sender *find_free(struct node_sender *senders,
                                     const struct assay_id *team)
{
    struct node_sender *found = NULL;

    for (size_t i = 0; i < NODE_SENDERS_MAX; i++) {
        if (!senders[i].is_busy) {
            found = &senders[i];
        } else if (assay_id_equal(&senders[i].notice.team, team)) {
            return NULL;
        }
    }
    return found;
}

static void start_next(const struct node_job_run *run,
                       const struct web_notice_query *query)
{
    struct node_notices *notices = run->state;
    struct node_sender *sender = find_free(
        query->is_webhook ? notices->webhooks : notices->mails, &query->team);

    if (sender == NULL) {
        return;
    }
    const enum assay_err err =
        web_notice_next(notices->desk, query, &sender->notice);

    if (err == ASSAY_OK) {
        sender->settings = notices->settings;
        sender->has_ended = false;
        sender->is_stopping = false;
        sender->is_busy =
            pthread_create(&sender->thread, NULL, send_notice, sender) == 0;
    } else if (err != ASSAY_E_NOT_FOUND && query->looks_for_news) {
        log_failure(run, &query->team, query->is_webhook, assay_err_phrase(err),
                    "");
    }
    if (!sender->is_busy) {
        web_notice_clear(&sender->notice);
    }
}

void node_notices_prepare(void *state, const struct node_job_shared *shared)
{
    struct node_notices *notices = state;

    notices->settings.mail = shared->config->mail;
    notices->settings.allows_private = shared->config->allows_private != 0;
}

void node_notices_run(struct node_job_run *run)
{
    static const struct assay_key no_node = {{0}};
    struct node_notices *notices = run->state;
    struct web_notice_query query = {.now_s = node_clock_wall_s()};
    struct assay_buffer desks = {0};

    collect_all(run);
    if (notices->mailed_s != 0 &&
        query.now_s > notices->mailed_s + MAIL_FORGOTTEN_S) {
        node_job_report(run, WORKFLOW_MAIL, NULL);
    }
    list_open_desks(run->ledger, &desks);
    const struct assay_id *teams = system_array_items(&desks);
    size_t count = desks.len / sizeof(*teams);

    if (count > 0 && notices->desk == NULL &&
        web_desk_new(run->ledger, &no_node, &notices->desk) != ASSAY_OK) {
        count = 0;
    }
    if (query.now_s < notices->looked_s ||
        query.now_s >= notices->looked_s + LOOK_S) {
        query.looks_for_news = true;
        notices->looked_s = query.now_s;
    }
    /* No desk is always the last to get a sender. */
    const size_t first = notices->run_count++;

    for (size_t i = 0; i < count; i++) {
        query.team = teams[(first + i) % count];
        query.is_webhook = false;
        start_next(run, &query);
        query.is_webhook = true;
        start_next(run, &query);
    }
    assay_buffer_clear(&desks);
    if (is_sending(notices)) {
        run->rest_ms = 0;
    } else if (!query.looks_for_news) {
        run->rest_ms = 1000 * (notices->looked_s + LOOK_S - query.now_s);
    }
}

void node_notices_finish(struct node_job_run *run)
{
    struct node_notices *notices = run->state;

    for (size_t i = 0; i < NODE_SENDERS_MAX; i++) {
        notices->mails[i].is_stopping = true;
        notices->webhooks[i].is_stopping = true;
    }
    collect_all(run);
    web_desk_free(notices->desk);
    notices->desk = NULL;
}
