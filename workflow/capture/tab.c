/* SPDX-License-Identifier: Apache-2.0 */
#include "tab.h"

#include "requests.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>

#define STEP_MS 100

#define COPY(array, object, path)                                              \
    (void)snprintf(array, sizeof(array), "%s",                                 \
                   capture_devtools_text(object, path))

static bool has(const json_t *object, const char *path, const char *text)
{
    return strcmp(capture_devtools_text(object, path), text) == 0;
}

static void check(struct capture_tab *tab, enum assay_err err)
{
    if (err == ASSAY_E_LIMIT) {
        capture_tab_fail(tab, CAPTURE_BROWSER_TOO_LARGE, "");
    } else if (err != ASSAY_OK) {
        capture_tab_fail(tab,
                         err == ASSAY_E_IO ? CAPTURE_BROWSER_ENDED
                                           : CAPTURE_BROWSER_FAILED,
                         assay_err_phrase(err));
    }
}

static void on_request(struct capture_tab *tab, const json_t *params)
{
    if (has(params, "frameId", tab->frame) && has(params, "type", "Document")) {
        tab->is_leaving = true;
    }
}

static void on_response(struct capture_tab *tab, const json_t *params)
{
    if (has(params, "frameId", tab->frame) && has(params, "type", "Document")) {
        tab->next_status = (unsigned)json_integer_value(
            capture_devtools_get(params, "response.status"));
    }
}

/* The proxy can't see what a packed or encrypted answer comes to. */
static void on_data(struct capture_tab *tab, const json_t *params)
{
    tab->size += (uint64_t)json_integer_value(
        capture_devtools_get(params, "dataLength"));
    if (tab->size > CAPTURE_PROXY_SIZE_MAX) {
        capture_tab_fail(tab, CAPTURE_BROWSER_TOO_LARGE, "");
    }
}

/* The request for a document has the id of its loader. */
static void on_failure(struct capture_tab *tab, const json_t *params)
{
    if (has(params, "requestId", tab->page.loader) &&
        !has(params, "errorText", "net::ERR_ABORTED")) {
        capture_tab_fail(tab, CAPTURE_BROWSER_FAILED,
                         capture_devtools_text(params, "errorText"));
    }
}

static void on_navigated(struct capture_tab *tab, const json_t *params)
{
    struct capture_tab_page *page = &tab->page;

    if (!has(params, "frame.id", tab->frame)) {
        return;
    }
    *page = (struct capture_tab_page){
        .status = tab->next_status,
        .is_unreachable = !has(params, "frame.unreachableUrl", "")};
    (void)snprintf(page->url, sizeof(page->url), "%s%s",
                   capture_devtools_text(params, page->is_unreachable
                                                     ? "frame.unreachableUrl"
                                                     : "frame.url"),
                   capture_devtools_text(params, "frame.urlFragment"));
    COPY(page->loader, params, "frame.loaderId");
    tab->next_status = 0;
    tab->is_leaving = false;
    if (tab->page_count++ > CAPTURE_FETCH_REDIRECTS_MAX) {
        capture_tab_fail(tab, CAPTURE_TOO_MANY_REDIRECTS, "");
    }
}

/* Also after a download or an empty answer, which leave the page as it is. */
static void on_stopped(struct capture_tab *tab, const json_t *params)
{
    struct capture_tab_page *page = &tab->page;

    if (has(params, "frameId", tab->frame) && tab->page_count > 0) {
        tab->is_leaving = false;
        page->is_loaded = true;
        page->parsed_ms =
            page->parsed_ms != 0 ? page->parsed_ms : capture_fetch_now_ms();
    }
}

static void on_lifecycle(struct capture_tab *tab, const json_t *params)
{
    if (!has(params, "loaderId", tab->page.loader)) {
        return;
    }
    if (has(params, "name", "DOMContentLoaded")) {
        tab->page.parsed_ms = capture_fetch_now_ms();
    }
    tab->page.is_idle |= has(params, "name", "networkIdle");
}

/* A dialog would stop the page until somebody answers. */
static void on_dialog(struct capture_tab *tab, const json_t *params)
{
    (void)params;
    check(tab, capture_devtools_send(&tab->devtools, tab->session,
                                     "Page.handleJavaScriptDialog",
                                     json_pack("{sb}", "accept", false)));
}

static void on_crash(struct capture_tab *tab, const json_t *params)
{
    (void)params;
    capture_tab_fail(tab, CAPTURE_BROWSER_FAILED,
                     "the tab crashed or was closed");
}

static void take_message(struct capture_tab *tab, json_t *message)
{
    static const struct {
        const char *method;
        void (*take)(struct capture_tab *tab, const json_t *params);
    } events[] = {
        {"Inspector.detached", on_crash},
        {"Inspector.targetCrashed", on_crash},
        {"Network.dataReceived", on_data},
        {"Network.loadingFailed", on_failure},
        {"Network.requestWillBeSent", on_request},
        {"Network.responseReceived", on_response},
        {"Page.frameNavigated", on_navigated},
        {"Page.frameStoppedLoading", on_stopped},
        {"Page.javascriptDialogOpening", on_dialog},
        {"Page.lifecycleEvent", on_lifecycle},
    };

    if (json_object_get(message, "id") != NULL) {
        json_decref(tab->answer);
        tab->answer = message;
        return;
    }
    check(tab, capture_requests_take(&tab->devtools, &tab->proxy, message));
    for (size_t i = 0; i < sizeof(events) / sizeof(events[0]); i++) {
        if (has(message, "method", events[i].method) &&
            has(message, "sessionId", tab->session)) {
            events[i].take(tab, json_object_get(message, "params"));
        }
    }
    json_decref(message);
}

/* The tab has a context of its own, and only that context has the proxy. */
static void attach(struct capture_tab *tab)
{
    char proxy[CAPTURE_TAB_WORD_SIZE];
    char context[CAPTURE_TAB_WORD_SIZE];

    (void)snprintf(proxy, sizeof(proxy), "socks5://127.0.0.1:%u",
                   tab->proxy.port);
    const json_t *result = capture_tab_call(tab, "Browser.getVersion", NULL);
    COPY(tab->product, result, "product");
    if (result != NULL) {
        check(tab, capture_requests_watch(&tab->devtools));
    }
    result = capture_tab_call(tab, "Target.createBrowserContext",
                              json_pack("{ss ss}", "proxyServer", proxy,
                                        "proxyBypassList", "<-loopback>"));
    COPY(context, result, "browserContextId");
    (void)capture_tab_call(
        tab, "Browser.setDownloadBehavior",
        json_pack("{ss ss}", "behavior", "deny", "browserContextId", context));
    result = capture_tab_call(tab, "Target.createTarget",
                              json_pack("{ss ss}", "url", "about:blank",
                                        "browserContextId", context));
    COPY(tab->frame, result, "targetId");
    result = capture_tab_call(
        tab, "Target.attachToTarget",
        json_pack("{ss sb}", "targetId", tab->frame, "flatten", true));
    COPY(tab->session, result, "sessionId");
    (void)capture_tab_call(tab, "Inspector.enable", NULL);
    (void)capture_tab_call(tab, "Page.enable", NULL);
    (void)capture_tab_call(tab, "Page.setLifecycleEventsEnabled",
                           json_pack("{sb}", "enabled", true));
}

void capture_tab_open(struct capture_tab *tab, const char *program)
{
    if (!capture_proxy_open(tab->job->allows_private, &tab->proxy)) {
        capture_tab_fail(tab, CAPTURE_BROWSER_FAILED, strerror(errno));
    } else if (!capture_chromium_open(program, &tab->chromium)) {
        capture_tab_fail(tab,
                         tab->chromium.folder == NULL
                             ? CAPTURE_NO_TEMPORARY_FOLDER
                             : CAPTURE_BROWSER_FAILED,
                         strerror(errno));
    }
    tab->devtools.fd = tab->chromium.fd;
    attach(tab);
}

void capture_tab_close(struct capture_tab *tab)
{
    capture_chromium_close(tab->job, &tab->chromium);
    capture_proxy_close(&tab->proxy);
    assay_buffer_clear(&tab->devtools.input);
    json_decref(tab->answer);
    tab->answer = NULL;
}

const json_t *capture_tab_call(struct capture_tab *tab, const char *method,
                               json_t *params)
{
    if (tab->failure != CAPTURE_OK) {
        json_decref(params);
        return NULL;
    }
    check(tab,
          capture_devtools_send(&tab->devtools, tab->session, method, params));
    int id = tab->devtools.last_id;
    while (tab->failure == CAPTURE_OK &&
           json_integer_value(json_object_get(tab->answer, "id")) != id) {
        capture_tab_step(tab);
    }
    if (json_object_get(tab->answer, "error") != NULL) {
        capture_tab_fail(tab, CAPTURE_BROWSER_FAILED,
                         capture_devtools_text(tab->answer, "error.message"));
    }
    return tab->failure == CAPTURE_OK ? json_object_get(tab->answer, "result")
                                      : NULL;
}

void capture_tab_step(struct capture_tab *tab)
{
    struct pollfd ends[] = {{tab->devtools.fd, POLLIN, 0},
                            {tab->proxy.news_fd, POLLIN, 0}};
    json_t *message = capture_devtools_next(&tab->devtools);

    if (message != NULL) {
        take_message(tab, message);
        return;
    }
    (void)poll(ends, 2, STEP_MS);
    if (store_watch_tell(tab->job->watch, tab->size, 0) != ASSAY_OK) {
        capture_tab_fail(tab, CAPTURE_FAILED, "");
    }
    check(tab, capture_devtools_receive(&tab->devtools));
    /* The proxy tells us before it answers Chromium, so it is read last. */
    if (!capture_proxy_update(&tab->proxy)) {
        capture_tab_fail(tab, CAPTURE_BROWSER_FAILED, "its proxy has ended");
    }
    if (tab->proxy.is_over_limit) {
        capture_tab_fail(tab, CAPTURE_BROWSER_TOO_LARGE, "");
    }
    if (capture_fetch_now_ms() >= tab->deadline_ms) {
        capture_tab_fail(tab, CAPTURE_TIMED_OUT, "");
    }
}

void capture_tab_fail(struct capture_tab *tab, enum capture_reason failure,
                      const char *error)
{
    if (tab->failure == CAPTURE_OK) {
        tab->failure = failure;
        (void)snprintf(tab->error, sizeof(tab->error), "%s", error);
    }
}
