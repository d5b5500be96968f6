/* SPDX-License-Identifier: Apache-2.0 */
#include "live_page.h"

#include "browser.h"
#include "chromium.h"
#include "cli/render/paging.h"
#include "cli/report.h"

#include <strings.h>

#define MHTML_TYPE "multipart/related"

/* Error pages are no evidence of what a page says. */
static enum cli_exit keep_fetched(const struct capture_keeper *keeper,
                                  const struct capture_visit *visit)
{
    const struct capture_web_page page = {
        .document = capture_visit_page(visit),
        .tool = capture_fetch_agent(),
        .answers = visit->exchanges,
        .answer_count = visit->count,
    };
    unsigned status = fmt_http_status(assay_buffer_bytes(&page.document->head));

    if (!fmt_http_is_whole(status)) {
        return capture_fetch_report_status(
            (const char *)page.document->url.data, status);
    }
    return capture_keep_page(keeper, &page);
}

static enum cli_exit keep_shown(const struct capture_keeper *keeper,
                                const struct capture_visit *visit,
                                const char *program,
                                const struct capture_fetch *fetch,
                                const char *url)
{
    struct assay_bytes head =
        assay_buffer_bytes(&capture_visit_page(visit)->head);
    struct assay_bytes type = fmt_http_field(head, "content-type");
    /* Some servers give their pages only to browsers. */
    bool was_sent = fmt_http_is_whole(fmt_http_status(head));
    struct capture_shot shot = {.title = ""};

    if (was_sent && type.len > 0 && !fmt_http_is_html(type)) {
        cli_note("This is not an HTML page, so it is saved without Chromium.");
        return keep_fetched(keeper, visit);
    }
    enum cli_exit exit_code = capture_browser_shoot(program, fetch, url, &shot);
    if (exit_code == CLI_DONE) {
        const struct capture_web_page page = {
            .document = &shot.page,
            .tool = shot.tool,
            .media_type = MHTML_TYPE,
            .title = assay_bytes_of(shot.title),
            .answers = visit->exchanges,
            .answer_count = was_sent ? visit->count : 0,
            .picture = assay_buffer_bytes(&shot.picture),
        };

        exit_code = capture_keep_page(keeper, &page);
    }
    capture_shot_clear(&shot);
    return exit_code;
}

bool capture_page_is_address(const char *word)
{
    return strncasecmp(word, "http://", strlen("http://")) == 0 ||
           strncasecmp(word, "https://", strlen("https://")) == 0;
}

enum cli_exit capture_page_capture(const struct capture_keeper *keeper,
                                   const char *url)
{
    bool has_browser = cli_args_has(keeper->args, "browser");
    uint64_t timeout_s = CAPTURE_FETCH_TIMEOUT_S;
    struct capture_visit visit = {.count = 0};
    char program[PATH_MAX];

    if (!cli_paging_number(keeper->args, "timeout", 1,
                           CAPTURE_FETCH_TIMEOUT_MAX_S, &timeout_s)) {
        return CLI_USAGE;
    }
    if (has_browser && !capture_chromium_find(program)) {
        return CLI_ENVIRONMENT;
    }
    const struct capture_fetch fetch = {
        .allows_private = cli_args_has(keeper->args, "allow-private"),
        .timeout_s = (unsigned)timeout_s,
        .began_ms = capture_fetch_now_ms(),
    };
    enum cli_exit exit_code = capture_fetch_page(&fetch, url, &visit);
    if (exit_code == CLI_DONE) {
        exit_code = has_browser
                        ? keep_shown(keeper, &visit, program, &fetch, url)
                        : keep_fetched(keeper, &visit);
    }
    capture_visit_clear(&visit);
    return exit_code;
}
