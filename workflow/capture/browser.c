/* SPDX-License-Identifier: Apache-2.0 */
#include "browser.h"

#include "cli/report.h"
#include "tab.h"

#include "protocol/text.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

/* A laptop's window. Chromium can't paint a higher picture in one piece. */
#define WIDTH 1280
#define HEIGHT 800
#define PICTURE_HEIGHT_MAX 16384

/* Many pages never stop asking for things. Such a page gets this share of the
 * time limit after its HTML was read. */
#define PATIENCE_SHARE 4

static void wait_for_rest(struct capture_tab *tab, uint64_t patience_ms)
{
    const struct capture_tab_page *page = &tab->page;

    while (tab->failure == CAPTURE_TAB_FINE && !page->is_unreachable) {
        if (!tab->is_leaving && page->parsed_ms != 0 &&
            ((page->is_loaded && page->is_idle) ||
             capture_fetch_now_ms() >= page->parsed_ms + patience_ms)) {
            return;
        }
        capture_tab_step(tab);
    }
}

static void load(struct capture_tab *tab, const char *url, uint64_t patience_ms)
{
    (void)capture_tab_call(tab, "Emulation.setDeviceMetricsOverride",
                           json_pack("{si si si sb}", "width", WIDTH, "height",
                                     HEIGHT, "deviceScaleFactor", 1, "mobile",
                                     false));
    tab->is_leaving = true;
    const char *error = capture_devtools_text(
        capture_tab_call(tab, "Page.navigate", json_pack("{ss}", "url", url)),
        "errorText");
    if (error[0] != '\0') {
        tab->page.status = tab->next_status;
        tab->page.is_unreachable = true;
        capture_tab_fail(tab, CAPTURE_TAB_ERROR, error);
    }
    wait_for_rest(tab, patience_ms);
    /* The copy and the picture must show the same. */
    (void)capture_tab_call(tab, "Emulation.setScriptExecutionDisabled",
                           json_pack("{sb}", "value", true));
    wait_for_rest(tab, patience_ms);
    if (tab->page.is_unreachable || !fmt_http_is_whole(tab->page.status)) {
        capture_tab_fail(tab, CAPTURE_TAB_ERROR,
                         "the page leads to an address that can't be loaded");
    }
    if (!tab->proxy.was_used) {
        capture_tab_fail(tab, CAPTURE_TAB_ERROR,
                         "a policy on this computer overrides its proxy");
    }
}

static void add(struct capture_tab *tab, struct assay_bytes bytes,
                struct assay_buffer *out)
{
    enum assay_err err = bytes.len == 0
                             ? ASSAY_E_TRUNCATED
                             : fmt_buffer_add(out, bytes, ASSAY_CAPTURE_MAX);

    if (err != ASSAY_OK) {
        capture_tab_fail(tab,
                         err == ASSAY_E_LIMIT ? CAPTURE_TAB_TOO_LARGE
                                              : CAPTURE_TAB_ERROR,
                         assay_err_phrase(err));
    }
}

static void take_page(struct capture_tab *tab, struct capture_shot *shot)
{
    const json_t *result =
        capture_tab_call(tab, "Page.getNavigationHistory", NULL);
    const json_t *entry = json_array_get(
        json_object_get(result, "entries"),
        (size_t)json_integer_value(json_object_get(result, "currentIndex")));

    (void)snprintf(shot->title, sizeof(shot->title), "%s",
                   capture_devtools_text(entry, "title"));
    (void)snprintf(shot->tool, sizeof(shot->tool), "%s with %s",
                   capture_fetch_agent(), tab->product);
    result = capture_tab_call(tab, "Page.captureSnapshot", NULL);
    add(tab, assay_bytes_of(capture_devtools_text(result, "data")),
        &shot->page.body);
    shot->page.time_s = (uint64_t)time(NULL);
    if (fmt_http_url(assay_bytes_of(tab->page.url), true, &shot->page.url) !=
            ASSAY_OK ||
        !assay_text_is_url(assay_buffer_bytes(&shot->page.url))) {
        capture_tab_fail(
            tab, CAPTURE_TAB_ERROR,
            "the page leads to an address that is too long or not on the web");
    }
}

/* Returns whether the picture shows the page down to its end. */
static bool take_picture(struct capture_tab *tab, struct capture_shot *shot)
{
    const json_t *result = capture_tab_call(tab, "Page.getLayoutMetrics", NULL);
    double height = json_number_value(
        capture_devtools_get(result, "cssContentSize.height"));
    bool is_whole = height <= PICTURE_HEIGHT_MAX;
    json_t *clip =
        json_pack("{si si si sf si}", "x", 0, "y", 0, "width", WIDTH, "height",
                  is_whole ? height : PICTURE_HEIGHT_MAX, "scale", 1);

    result = capture_tab_call(
        tab, "Page.captureScreenshot",
        json_pack("{so sb}", "clip", clip, "captureBeyondViewport", true));
    const char *text = capture_devtools_text(result, "data");
    size_t text_len = strlen(text);
    size_t len = 0;
    uint8_t *png = malloc(text_len + 1);
    if (png == NULL ||
        sodium_base642bin(png, text_len, text, text_len, NULL, &len, NULL,
                          sodium_base64_VARIANT_ORIGINAL) != 0) {
        len = 0;
    }
    add(tab, (struct assay_bytes){png, len}, &shot->picture);
    free(png);
    return is_whole;
}

static enum cli_exit report_error(const struct capture_tab *tab,
                                  const char *url)
{
    const struct capture_tab_page *page = &tab->page;
    const char *last =
        strncmp(page->url, "http", strlen("http")) == 0 ? page->url : url;

    if (page->status != 0 && !fmt_http_is_whole(page->status)) {
        return capture_fetch_report_status(last, page->status);
    }
    if (page->is_unreachable && tab->proxy.refused_count > 0) {
        return capture_fetch_report_private(last, tab->proxy.refused);
    }
    cli_report("Chromium could not save %s: %s. Try again without --browser.",
               url, tab->error);
    return CLI_ENVIRONMENT;
}

static enum cli_exit report(const struct capture_tab *tab,
                            const struct capture_fetch *fetch, const char *url)
{
    switch (tab->failure) {
    case CAPTURE_TAB_FINE:
        break;
    case CAPTURE_TAB_INTERRUPTED:
        return capture_fetch_report_interrupt(url);
    case CAPTURE_TAB_LATE:
        return capture_fetch_report_late(url, fetch);
    case CAPTURE_TAB_TOO_LARGE:
        cli_report("%s is too large: a page can load 56 MiB over one "
                   "connection and 256 MiB in all, and its copy can have 64 "
                   "MiB. Try again without --browser.",
                   url);
        return CLI_REFUSED;
    case CAPTURE_TAB_RESTLESS:
        return capture_fetch_report_redirects(url);
    case CAPTURE_TAB_ENDED:
        capture_chromium_report(&tab->chromium);
        return CLI_ENVIRONMENT;
    case CAPTURE_TAB_ERROR:
        return report_error(tab, url);
    }
    return CLI_DONE;
}

static void tell_gaps(const struct capture_tab *tab, bool is_picture_whole)
{
    if (tab->proxy.refused_count > 0) {
        cli_note("Parts of the page were left out because they are at private "
                 "addresses, such as %s. To load them, add --allow-private.",
                 tab->proxy.refused);
    }
    if (!tab->page.is_loaded || !tab->page.is_idle) {
        cli_note("The page was still loading. If something is missing, try "
                 "again with a longer --timeout.");
    }
    if (!is_picture_whole) {
        cli_note("The picture shows only the top %d pixels of the page.",
                 PICTURE_HEIGHT_MAX);
    }
}

enum cli_exit capture_browser_shoot(const char *program,
                                    const struct capture_fetch *fetch,
                                    const char *url, struct capture_shot *shot)
{
    uint64_t timeout_ms = (uint64_t)fetch->timeout_s * 1000;
    struct capture_tab tab = {.deadline_ms = fetch->began_ms + timeout_ms};
    enum cli_exit exit_code = CLI_ENVIRONMENT;

    if (capture_tab_open(&tab, program, fetch->allows_private)) {
        load(&tab, url, timeout_ms / PATIENCE_SHARE);
        unsigned page_count = tab.page_count;
        take_page(&tab, shot);
        bool is_picture_whole = take_picture(&tab, shot);
        if (tab.page_count != page_count) {
            capture_tab_fail(&tab, CAPTURE_TAB_ERROR,
                             "the page reloaded while it was being saved");
        }
        cli_watch_end(&tab.watch);
        exit_code = report(&tab, fetch, url);
        if (exit_code == CLI_DONE) {
            tell_gaps(&tab, is_picture_whole);
        }
    }
    capture_tab_close(&tab);
    return exit_code;
}

void capture_shot_clear(struct capture_shot *shot)
{
    fmt_exchange_clear(&shot->page);
    assay_buffer_clear(&shot->picture);
}
