/* SPDX-License-Identifier: Apache-2.0 */
#include "node.h"

#include "confine.h"
#include "jobs/table.h"
#include "jobs/uploader.h"
#include "measure.h"
#include "process/clock.h"
#include "process/files.h"
#include "process/lock.h"
#include "process/notify.h"
#include "process/passphrase.h"
#include "protocol/check.h"
#include "ready.h"
#include "requests.h"
#include "store/contents.h"
#include "store/mirror/start.h"
#include "store/transfer/upgrade.h"
#include "store/where.h"
#include "sync_once.h"
#include "system/files.h"
#include "system/launcher.h"
#include "system/proxy.h"
#include "workflow/bucket/fetcher.h"

#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

static enum node_exit fail(const struct node *node, const char *what,
                           enum assay_err err)
{
    node_say(node->options, what, assay_err_phrase(err));
    return NODE_EXIT_ENVIRONMENT;
}

static enum node_exit say_fault(const struct node *node,
                                const struct node_config_fault *fault,
                                enum assay_err err)
{
    (void)fprintf(stderr, "%s: %s.\n", node->options->program,
                  fault->text[0] != '\0' ? fault->text : assay_err_phrase(err));
    return NODE_EXIT_ENVIRONMENT;
}

static enum node_exit open_ledger(struct node *node)
{
    struct assay_fault fault = {0, NULL};
    enum assay_err err = store_where(node->config.ledger, &node->dir);

    if (err != ASSAY_OK) {
        return fail(node, "no ledger was given (use --ledger DIR)", err);
    }
    node_pause_wait(node->dir);
    err = store_ledger_open(node->dir, STORE_WRITE, &node->ledger, &fault);
    if (err == ASSAY_E_NOT_FOUND) {
        node_say(node->options, node->dir,
                 "there is no ledger here. Create one with: assay --ledger DIR "
                 "init");
        return NODE_EXIT_ENVIRONMENT;
    }
    if (err != ASSAY_OK) {
        node_say(node->options, node->dir,
                 fault.rule != NULL ? fault.rule : assay_err_phrase(err));
        return NODE_EXIT_ENVIRONMENT;
    }
    bucket_fetcher_attach(node->ledger, NULL);
    workflow_conditions_attach(node->ledger);
    workflow_condition_set(node->ledger, WORKFLOW_FILES_NOT_CONFINED,
                           node->confinement->why_not_files,
                           node_clock_wall_s());
    err = node_lock(node->dir, &node->lock_fd);
    if (err == ASSAY_E_BUSY) {
        node_say(node->options, node->dir, "another assayd serves this ledger");
        return NODE_EXIT_ENVIRONMENT;
    }
    if (err == ASSAY_OK) {
        err = store_upgrade(node->ledger, node_clock_wall_s());
    }
    return err == ASSAY_OK ? NODE_EXIT_DONE : fail(node, node->dir, err);
}

static enum node_exit prepare_mirror(struct node *node)
{
    const size_t count = node->config.mirror_of.count;
    const char *why = NULL;
    enum assay_err err = ASSAY_OK;

    if (count > 1) {
        why = "[network] mirror-of can name only one node";
    } else if (count == 0 &&
               store_mirror_role(node->ledger) != STORE_NO_MIRROR) {
        why = "this ledger is a mirror's. Set [network] mirror-of, or use "
              "another ledger";
    } else if (count == 1 &&
               (err = store_mirror_start(node->ledger)) != ASSAY_OK) {
        why = err == ASSAY_E_EXISTS
                  ? "a mirror needs an empty ledger, and this one has records. "
                    "Create one with: assay --ledger DIR init"
                  : assay_err_phrase(err);
    }
    if (why != NULL) {
        node_say(node->options, node->dir, why);
    }
    return why == NULL ? NODE_EXIT_DONE : NODE_EXIT_ENVIRONMENT;
}

static void on_refused_key(void *context, const struct node_config_key *key)
{
    struct node *node = context;
    struct node_log_line line;

    node_log_begin(&line, &node->log, NODE_LOG_WARN, "reload-needs-restart");
    node_log_text(&line, "section", key->section);
    node_log_text(&line, "key", key->name);
    node_log_end(&line);
}

/* Takes over the new configuration, but for keys that need a restart. */
static void reload(struct node *node)
{
    struct node_config config;
    struct node_config_fault fault;
    char file[NODE_PATH_MAX];
    enum assay_err err =
        node_options_config(node->options, &config, file, &fault);
    struct node_log_line line;

    if (err != ASSAY_OK) {
        node_log_begin(&line, &node->log, NODE_LOG_ERROR, "reload-refused");
        node_log_number(&line, "line", fault.line);
        node_log_text(&line, "reason",
                      fault.text[0] != '\0' ? fault.text
                                            : assay_err_phrase(err));
        node_log_text(&line, "file", file);
        node_log_end(&line);
        return;
    }
    node_config_keep(&config, &node->config, on_refused_key, node);
    node_config_clear(&node->config);
    node->config = config;
    node_files_fit(&node->config, &node->log);
    node->log.level = (enum node_log_level)config.log_level;
    err = node_room_host(node);
    if (err != ASSAY_OK) {
        /* A team that was taken out must not go on writing. */
        node_room_close(node, NULL);
        node_log_event(&node->log, NODE_LOG_ERROR, "http-stopped", "reason",
                       assay_err_phrase(err));
    }
    node_peers_configure(node->peers);
    node_room_configure(node);
    node_runner_wake(node->jobs);
    node_log_event(&node->log, NODE_LOG_INFO, "reloaded", NULL, NULL);
}

static void on_signal(uv_signal_t *handle, int number)
{
    struct node *node = handle->data;

    if (number != SIGHUP) {
        node->pause->is_asked = false;
    }
    if (node->is_stopping || node->peers == NULL) {
        return;
    }
    if (number != SIGHUP) {
        node_log_event(&node->log, NODE_LOG_INFO, "stopping", "signal",
                       number == SIGINT ? "SIGINT" : "SIGTERM");
        node_stop(node);
        return;
    }
    node_notify("RELOADING=1");
    reload(node);
    node_notify("READY=1");
}

static enum node_exit watch_signals(struct node *node)
{
    static const int numbers[NODE_SIGNAL_COUNT] = {[NODE_SIGNAL_TERM] = SIGTERM,
                                                   [NODE_SIGNAL_INT] = SIGINT,
                                                   [NODE_SIGNAL_HUP] = SIGHUP};

    for (size_t i = 0; i < NODE_SIGNAL_COUNT; i++) {
        ASSAY_CHECK(uv_signal_init(&node->loop, &node->signals[i]) == 0);
        node->signals[i].data = node;
        if (uv_signal_start(&node->signals[i], on_signal, numbers[i]) != 0) {
            return fail(node, "signals", ASSAY_E_IO);
        }
    }
    return NODE_EXIT_DONE;
}

static void on_connection(void *context, uv_stream_t *server)
{
    struct node *node = context;

    node_peers_accept(node->peers, server);
}

/* Connections wait until the loop runs. */
static enum node_exit listen_all(struct node *node)
{
    int *fds = node->pause->sockets;
    struct node_config_fault fault = {0, ""};
    size_t count = node->pause->is_asked
                       ? node->pause->socket_count
                       : node_notify_sockets(fds, NODE_LISTENERS_MAX);
    enum assay_err err =
        count > 0
            ? node_listeners_inherit(&node->loop, fds, count, &node->listeners,
                                     &fault)
            : node_listeners_open(&node->loop, &node->log, &node->config.listen,
                                  &node->listeners, &fault);

    if (err == ASSAY_OK) {
        err =
            node_listeners_start(node->listeners, on_connection, node, &fault);
    }
    if (err != ASSAY_OK) {
        return say_fault(node, &fault, err);
    }
    for (size_t i = 0; i < node_listeners_count(node->listeners); i++) {
        char text[NODE_ENDPOINT_TEXT_MAX];

        node_endpoint_format(node_listeners_at(node->listeners, i), text);
        node_log_event(&node->log, NODE_LOG_INFO, "listening", "at", text);
    }
    return NODE_EXIT_DONE;
}

/* Whether the node has no key yet, though the ledger names desk nodes. */
static bool may_replace_desk_node(struct store_ledger *ledger)
{
    struct store_key_info key;
    struct store_stats stats;

    return store_node_key_find(ledger, &key) == ASSAY_E_NOT_FOUND &&
           store_ledger_stats(ledger, &stats) == ASSAY_OK &&
           stats.by_kind[ASSAY_KIND_DESK] > 0;
}

static enum node_exit open_key(struct node *node)
{
    const bool may_replace = may_replace_desk_node(node->ledger);
    struct assay_bytes passphrase = ASSAY_BYTES_NONE;
    struct node_secret_text *text = NULL;
    enum assay_err err = node_passphrase_read(&text, &passphrase);

    if (err != ASSAY_OK) {
        return fail(node, "ASSAY_PASSPHRASE_FILE", err);
    }
    err = store_node_key_open(node->ledger, passphrase, node_clock_wall_s(),
                              &node->key);
    node_passphrase_free(text);
    if (err != ASSAY_OK) {
        return fail(node, "node.key", err);
    }
    assay_id_format(ASSAY_ID_NODE, node->key->pair.key.bytes, node->id);
    if (may_replace) {
        node_log_event(
            &node->log, NODE_LOG_WARN, "new-node-key", "advice",
            "If this was a desk node, its old key still gets drafts. An editor "
            "runs: assay desk remove OLD; assay desk add NEW");
    }
    return NODE_EXIT_DONE;
}

static void on_news(void *context)
{
    struct node *node = context;

    (void)node_clock_watch_look(&node->clock);
    if (node->control != NULL) {
        node_control_news(node->control);
    }
}

static void on_failed(void *context, enum assay_err err)
{
    struct node *node = context;

    if (node->options->task == NODE_SYNC_ONCE) {
        node->exit = fail(node, node->dir, err);
    } else {
        node->exit = NODE_EXIT_ENVIRONMENT;
        node_log_event(&node->log, NODE_LOG_ERROR, "stopping", "reason",
                       assay_err_phrase(err));
    }
    node_stop(node);
}

static void on_restart(void *context)
{
    struct node *node = context;
    const enum assay_err err =
        node->listeners == NULL
            ? ASSAY_E_STOPPED
            : node_pause_begin(node->pause, node->listeners, node->peers);

    if (err == ASSAY_OK) {
        node_stop(node);
    } else if (!node->is_stopping) {
        on_failed(node, err);
    }
}

static void on_once_idle(void *context)
{
    node_stop(context);
}

/* The first port of that kind of address, or else of the other, since one
 * socket may serve both. */
static uint16_t port_of(const struct node *node, bool is_v6)
{
    size_t count = node_listeners_count(node->listeners);

    for (size_t i = 0; i < count; i++) {
        const struct node_endpoint *at = node_listeners_at(node->listeners, i);

        if ((strchr(at->host, ':') != NULL) == is_v6) {
            return at->port;
        }
    }
    return count > 0 ? node_listeners_at(node->listeners, 0)->port : 0;
}

static enum node_exit open_peers(struct node *node)
{
    bool is_once = node->options->task == NODE_SYNC_ONCE;
    struct node_peers_config config = {
        .given = {.loop = &node->loop,
                  .log = &node->log,
                  .clock = &node->clock,
                  .config = &node->config,
                  .ledger = node->ledger,
                  .key = node->key,
                  .is_alone = is_once,
                  .port_v4 = port_of(node, false),
                  .port_v6 = port_of(node, true)},
        .context = node,
        .news = on_news,
        .synced = is_once ? node_sync_once_synced : node_requests_synced,
        .idle = is_once ? on_once_idle : NULL,
        .restart = on_restart,
        .failed = on_failed};
    enum assay_err err = node_peers_new(&config, &node->peers);

    if (err != ASSAY_OK) {
        return fail(node, node->dir, err);
    }
    node_pause_end(node->pause, &node->config, node->peers);
    return NODE_EXIT_DONE;
}

static enum node_exit open_control(struct node *node)
{
    struct node_control_hooks hooks = {.context = node,
                                       .asked = node_requests_asked,
                                       .left = node_requests_left};
    struct node_config_fault fault = {0, ""};
    int len = node->config.control[0] != '\0'
                  ? snprintf(node->control_path, sizeof(node->control_path),
                             "%s", node->config.control)
                  : snprintf(node->control_path, sizeof(node->control_path),
                             "%s/" STORE_PATH_CONTROL, node->dir);
    enum assay_err err = ASSAY_E_LIMIT;

    if (len > 0 && (size_t)len < sizeof(node->control_path)) {
        err = node_control_open(&node->loop, node->ledger, node->control_path,
                                &hooks, &node->control, &fault);
    }
    if (err == ASSAY_OK) {
        return NODE_EXIT_DONE;
    }
    return say_fault(node, &fault, err);
}

static enum node_exit open_metrics(struct node *node)
{
    struct node_config_fault fault = {0, ""};
    enum assay_err err = ASSAY_OK;

    if (node->config.metrics.count > 0) {
        struct node_http_config config = {.loop = &node->loop,
                                          .log = &node->log,
                                          .endpoints = &node->config.metrics,
                                          .answer = node_measure_answer,
                                          .context = node};

        err = node_http_open(&config, &node->metrics, &fault);
    }
    return err == ASSAY_OK ? NODE_EXIT_DONE : say_fault(node, &fault, err);
}

static enum node_exit host_teams(struct node *node)
{
    struct node_config_fault fault = {0,
                                      "the teams of [http] write can't be "
                                      "saved in the ledger. See: assay check"};
    enum assay_err err = node_room_host(node);

    return err == ASSAY_OK ? NODE_EXIT_DONE : say_fault(node, &fault, err);
}

static enum node_exit open_room(struct node *node)
{
    struct node_config_fault fault = {0, ""};
    enum assay_err err = node_room_open(node, &node->pause->http, &fault);

    node->job_shared.has_room = node->room.server != NULL;
    return err == ASSAY_OK ? NODE_EXIT_DONE : say_fault(node, &fault, err);
}

static enum node_exit say_ready(struct node *node)
{
    struct node_ready ready = {.node = node->id,
                               .control = node->control_path,
                               .listeners = node->listeners,
                               .metrics = node_http_listeners(node->metrics),
                               .http =
                                   node_server_listeners(node->room.server)};
    struct node_log_line line;

    if (node->options->ready_file != NULL) {
        enum assay_err err =
            node_ready_write(node->options->ready_file, &ready);

        if (err != ASSAY_OK) {
            return fail(node, node->options->ready_file, err);
        }
    }
    node_log_begin(&line, &node->log, NODE_LOG_INFO, "ready");
    node_log_text(&line, "node", node->id);
    node_log_text(&line, "ledger", node->dir);
    node_log_end(&line);
    node_notify("READY=1");
    return NODE_EXIT_DONE;
}

static enum node_exit open_jobs(struct node *node)
{
    node->job_shared = (struct node_job_shared){
        .clock = &node->clock,
        .ledger = node->ledger,
        .key = node->key,
        .config = &node->config,
        .log = &node->log,
        .is_sync_once = node->options->task == NODE_SYNC_ONCE};
    const enum assay_err err = node_runner_open(
        &node->loop, node_jobs, node_job_count, &node->job_shared, &node->jobs);

    return err == ASSAY_OK ? NODE_EXIT_DONE
                           : fail(node, "the background jobs", err);
}

typedef enum node_exit (*step_fn)(struct node *node);

static enum node_exit start(struct node *node)
{
    static const step_fn all[] = {
        open_ledger, prepare_mirror, open_key,   watch_signals, open_jobs,
        listen_all,  host_teams,     open_peers, open_control,  open_metrics,
        open_room,   say_ready,      NULL};
    static const step_fn once[] = {
        open_ledger, prepare_mirror,       open_key, watch_signals, open_jobs,
        open_peers,  node_sync_once_begin, NULL};
    const step_fn *step = node->options->task == NODE_SYNC_ONCE ? once : all;
    enum node_exit code = NODE_EXIT_DONE;

    for (; code == NODE_EXIT_DONE && *step != NULL; step++) {
        code = (*step)(node);
    }
    return code;
}

/* All records are written, and all connections closed. */
static void on_peers_stopped(void *context)
{
    struct node *node = context;

    node_peers_free(node->peers);
    node->peers = NULL;
    node_control_close(node->control);
    node->control = NULL;
    node_http_close(node->metrics);
    node->metrics = NULL;
    for (size_t i = 0; i < NODE_SIGNAL_COUNT; i++) {
        if (node->signals[i].loop != NULL) {
            uv_close((uv_handle_t *)&node->signals[i], NULL);
        }
    }
    node_runner_stop(node->jobs);
}

void node_stop(struct node *node)
{
    if (node->is_stopping) {
        return;
    }
    node->is_stopping = true;
    if (!node->pause->is_asked) {
        node_notify("STOPPING=1");
    }
    if (node->ledger != NULL) {
        bucket_fetcher_stop(node->ledger);
    }
    node_room_close(node, node->pause->is_asked ? &node->pause->http : NULL);
    node_listeners_close(node->listeners);
    node->listeners = NULL;
    if (node->peers != NULL) {
        node_peers_stop(node->peers, on_peers_stopped);
    } else {
        on_peers_stopped(node);
    }
}

static void log_confinement(const struct node *node)
{
    const struct system_confinement *confinement = node->confinement;

    if (node->options->task == NODE_SYNC_ONCE) {
        return;
    }
    if (confinement->why_not_files != NULL) {
        node_log_event(&node->log, NODE_LOG_WARN, "files-not-confined",
                       "reason", confinement->why_not_files);
    }
    if (confinement->why_not_calls != NULL) {
        node_log_event(&node->log, NODE_LOG_WARN, "calls-not-confined",
                       "reason", confinement->why_not_calls);
    }
}

/* Runs one node until it ends or pauses. */
static enum node_exit run(const struct node_options *options,
                          struct node_config *config,
                          const struct system_confinement *confinement,
                          struct node_pause *pause)
{
    struct node *node = calloc(1, sizeof(*node));

    if (node == NULL || uv_loop_init(&node->loop) != 0) {
        free(node);
        node_say(options, "the loop", assay_err_phrase(ASSAY_E_NOMEM));
        return NODE_EXIT_ENVIRONMENT;
    }
    node->options = options;
    node->pause = pause;
    node->confinement = confinement;
    node->config = *config;
    node->lock_fd = -1;
    node->started_ms = node_clock_ms();
    node->clock = node_clock_watch_begin(&node->log);
    node->log =
        (struct node_log){.fd = STDERR_FILENO,
                          .level = (enum node_log_level)node->config.log_level,
                          .is_journal = node_log_is_journal(STDERR_FILENO),
                          .now_ms = node_clock_wall_ms};
    node_files_fit(&node->config, &node->log);
    log_confinement(node);
    enum node_exit code = start(node);

    if (code != NODE_EXIT_DONE) {
        node_stop(node);
    }
    ASSAY_CHECK(uv_run(&node->loop, UV_RUN_DEFAULT) == 0);
    ASSAY_CHECK(uv_loop_close(&node->loop) == 0);
    node_runner_close(node->jobs);
    if (code == NODE_EXIT_DONE && options->task == NODE_SYNC_ONCE) {
        node_uploader_delete_once(node->ledger, &node->log);
    }
    if (code == NODE_EXIT_DONE) {
        node_log_event(&node->log, NODE_LOG_INFO, "stopped", NULL, NULL);
        code = node->exit;
    }
    store_node_key_free(node->key);
    store_ledger_close(node->ledger);
    system_files_close(node->lock_fd);
    *config = node->config; /* It may have been reloaded. */
    free(node->dir);
    free(node);
    return code;
}

enum node_exit node_run(const struct node_options *options,
                        struct node_config *config)
{
    struct node_pause pause = {.is_asked = false};
    struct system_confinement confinement;
    enum node_exit code;

    /* The programs that fetch for the desk inherit it. No thread runs yet. */
    if (config->proxy[0] != '\0' &&
        setenv(SYSTEM_PROXY_VARIABLE, config->proxy, 1) != 0) {
        node_say(options, "proxy", assay_err_phrase(ASSAY_E_NOMEM));
        return NODE_EXIT_ENVIRONMENT;
    }
    if (node_confine(options, config, &confinement) != ASSAY_OK) {
        node_say(options, "the launcher", assay_err_phrase(ASSAY_E_NOMEM));
        return NODE_EXIT_ENVIRONMENT;
    }
    do {
        code = run(options, config, &confinement, &pause);
    } while (code == NODE_EXIT_DONE && pause.is_asked);
    system_launcher_stop();
    return code;
}
