/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The page is saved once it has loaded and the network has been quiet for half
 * a second. If it never goes quiet, the page is saved a quarter of the timeout
 * after its HTML was read, with a note. A PDF or other file is saved without
 * the browser. The WARC file is of a separate, plain request just before, and
 * is left out if that gets an error.
 *
 * Resources at private addresses are left out, with a note.
 */
#include "browser.h"

#include "tab.h"

#include "formats/url/clean.h"
#include "protocol/text.h"
#include "store/chain/picture.h"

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

    while (tab->failure == CAPTURE_OK && !page->is_unreachable) {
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
        capture_tab_fail(tab, CAPTURE_BROWSER_FAILED, error);
    }
    wait_for_rest(tab, patience_ms);
    /* The copy and the picture must show the same. */
    (void)capture_tab_call(tab, "Emulation.setScriptExecutionDisabled",
                           json_pack("{sb}", "value", true));
    wait_for_rest(tab, patience_ms);
    if (tab->page.is_unreachable || !fmt_http_is_whole(tab->page.status)) {
        capture_tab_fail(tab, CAPTURE_BROWSER_FAILED,
                         "the page leads to an address that can't be loaded");
    }
    if (!tab->proxy.was_used) {
        capture_tab_fail(tab, CAPTURE_BROWSER_FAILED,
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
                         err == ASSAY_E_LIMIT ? CAPTURE_BROWSER_TOO_LARGE
                                              : CAPTURE_BROWSER_FAILED,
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
    if (fmt_url_has_user(assay_bytes_of(tab->page.url))) {
        capture_tab_fail(tab, CAPTURE_PASSWORD_IN_URL, "");
    }
    if (fmt_exchange_set_url(&shot->page, assay_bytes_of(tab->page.url),
                             true) != ASSAY_OK ||
        !assay_text_is_url(assay_buffer_bytes(&shot->page.url))) {
        capture_tab_fail(
            tab, CAPTURE_BROWSER_FAILED,
            "the page leads to an address that is too long or not on the web");
    }
}

static void take_top(struct capture_tab *tab, double height,
                     struct assay_buffer *out)
{
    json_t *clip = json_pack("{si si si sf si}", "x", 0, "y", 0, "width", WIDTH,
                             "height", height, "scale", 1);
    const json_t *result = capture_tab_call(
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
    add(tab, (struct assay_bytes){png, len}, out);
    free(png);
}

/* Returns whether the picture shows the page down to its end. */
static bool take_picture(struct capture_tab *tab, struct capture_shot *shot)
{
    const json_t *result = capture_tab_call(tab, "Page.getLayoutMetrics", NULL);
    double height = json_number_value(
        capture_devtools_get(result, "cssContentSize.height"));
    bool is_whole = height <= PICTURE_HEIGHT_MAX;

    take_top(tab, is_whole ? height : PICTURE_HEIGHT_MAX, &shot->picture);
    if (!store_picture_fits_screen(assay_buffer_bytes(&shot->picture))) {
        take_top(tab, HEIGHT, &shot->screen);
    }
    return is_whole;
}

static enum capture_reason fail(const struct capture_tab *tab, const char *url)
{
    const struct capture_tab_page *page = &tab->page;
    const char *last =
        assay_text_is_url(assay_bytes_of(page->url)) ? page->url : url;
    const bool is_vague = tab->failure == CAPTURE_BROWSER_FAILED;
    struct capture_job *job = tab->job;

    if (tab->failure == CAPTURE_FAILED) {
        return capture_fail_err(job, url, ASSAY_E_STOPPED);
    }
    if (tab->failure == CAPTURE_TIMED_OUT) {
        return capture_fail_number(job, tab->failure, url, job->timeout_s);
    }
    if (tab->failure == CAPTURE_BROWSER_ENDED) {
        return capture_chromium_ended(job, &tab->chromium);
    }
    if (is_vague && page->status != 0 && !fmt_http_is_whole(page->status)) {
        return capture_fail_number(job, CAPTURE_HTTP_STATUS, last,
                                   page->status);
    }
    if (is_vague && page->is_unreachable && tab->proxy.refused_count > 0) {
        return capture_fail(job, CAPTURE_PRIVATE_ADDRESS, last,
                            tab->proxy.refused);
    }
    return capture_fail(job, tab->failure, url, tab->error);
}

static void tell_gaps(const struct capture_tab *tab, bool is_picture_whole)
{
    const struct capture_job *job = tab->job;

    if (tab->proxy.refused_count > 0) {
        job->note(job->context, CAPTURE_NOTE_PRIVATE_PARTS, tab->proxy.refused,
                  0);
    }
    if (!tab->page.is_loaded || !tab->page.is_idle) {
        job->note(job->context, CAPTURE_NOTE_STILL_LOADING, "", 0);
    }
    if (!is_picture_whole) {
        job->note(job->context, CAPTURE_NOTE_PICTURE_CUT, "",
                  PICTURE_HEIGHT_MAX);
    }
}

enum capture_reason capture_browser_shoot(struct capture_job *job,
                                          const char *program, const char *url,
                                          uint64_t began_ms,
                                          struct capture_shot *shot)
{
    const uint64_t timeout_ms = (uint64_t)job->timeout_s * 1000;
    struct capture_tab tab = {.job = job, .deadline_ms = began_ms + timeout_ms};

    capture_tab_open(&tab, program);
    load(&tab, url, timeout_ms / PATIENCE_SHARE);
    const unsigned page_count = tab.page_count;
    take_page(&tab, shot);
    const bool is_picture_whole = take_picture(&tab, shot);
    if (tab.page_count != page_count) {
        capture_tab_fail(&tab, CAPTURE_BROWSER_FAILED,
                         "the page reloaded while it was being saved");
    }
    const enum capture_reason reason =
        tab.failure == CAPTURE_OK ? CAPTURE_OK : fail(&tab, url);
    if (reason == CAPTURE_OK) {
        tell_gaps(&tab, is_picture_whole);
    }
    capture_tab_close(&tab);
    return reason;
}

void capture_shot_clear(struct capture_shot *shot)
{
    fmt_exchange_clear(&shot->page);
    assay_buffer_clear(&shot->picture);
    assay_buffer_clear(&shot->screen);
}
