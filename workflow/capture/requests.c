/* SPDX-License-Identifier: Apache-2.0 */
#include "requests.h"

#include "store/url/split.h"

#define BROWSER ""

/* New frames and workers then wait until they are watched. Takes filter. */
static enum assay_err attach_children(struct capture_devtools *devtools,
                                      const char *session, json_t *filter)
{
    return capture_devtools_send(
        devtools, session, "Target.setAutoAttach",
        json_pack("{sb sb sb so*}", "autoAttach", true, "flatten", true,
                  "waitForDebuggerOnStart", true, "filter", filter));
}

/* Only the frame or worker that opens a WebSocket reports it. */
static enum assay_err watch_target(struct capture_devtools *devtools,
                                   const char *session)
{
    enum assay_err err = capture_devtools_send(
        devtools, session, "Network.enable",
        json_pack("{si si}", "maxTotalBufferSize", 0, "maxPostDataSize", 1));

    if (err == ASSAY_OK) {
        err = attach_children(devtools, session, NULL);
    }
    if (err == ASSAY_OK) {
        err = capture_devtools_send(devtools, session,
                                    "Runtime.runIfWaitingForDebugger", NULL);
    }
    return err;
}

static void allow(const struct capture_proxy *proxy, const char *url)
{
    struct assay_bytes text = assay_bytes_of(url);

    (void)store_url_skip(&text, "ws://");
    (void)store_url_skip(&text, "wss://");
    struct assay_bytes host = store_url_split(text).host;
    const char *end = store_url_skip(&host, "[") ? "]" : ":";
    capture_proxy_allow(proxy, store_url_cut(&host, end));
}

enum assay_err capture_requests_watch(struct capture_devtools *devtools)
{
    /* Unlike Network, Fetch also reports a request while a script blocks on it.
     */
    enum assay_err err =
        capture_devtools_send(devtools, BROWSER, "Fetch.enable", NULL);

    if (err == ASSAY_OK) {
        err = attach_children(devtools, BROWSER,
                              json_pack("[{ss}]", "type", "shared_worker"));
    }
    return err;
}

enum assay_err capture_requests_take(struct capture_devtools *devtools,
                                     const struct capture_proxy *proxy,
                                     const json_t *event)
{
    const char *method = capture_devtools_text(event, "method");
    const json_t *params = json_object_get(event, "params");

    if (strcmp(method, "Fetch.requestPaused") == 0) {
        allow(proxy, capture_devtools_text(params, "request.url"));
        return capture_devtools_send(
            devtools, BROWSER, "Fetch.continueRequest",
            json_pack("{ss}", "requestId",
                      capture_devtools_text(params, "requestId")));
    }
    if (strcmp(method, "Target.attachedToTarget") == 0) {
        return watch_target(devtools,
                            capture_devtools_text(params, "sessionId"));
    }
    if (strcmp(method, "Network.webSocketCreated") == 0) {
        allow(proxy, capture_devtools_text(params, "url"));
    }
    return ASSAY_OK;
}
