/* SPDX-License-Identifier: Apache-2.0 */
#include "page.h"

#include "../render/paging.h"
#include "../report.h"
#include "browser.h"
#include "chromium.h"

#include <strings.h>

#define MHTML_TYPE "multipart/related"

/* Error pages are no evidence of what a page says. */
static enum cli_exit keep_fetched(const struct cli_keeper *keeper,
                                  const struct cli_visit *visit)
{
    const struct cli_web_page page = {
        .document = cli_visit_page(visit),
        .tool = cli_fetch_agent(),
        .answers = visit->exchanges,
        .answer_count = visit->count,
    };
    unsigned status = cli_http_status(assay_buffer_bytes(&page.document->head));

    if (!cli_http_is_whole(status)) {
        return cli_fetch_report_status((const char *)page.document->url.data,
                                       status);
    }
    return cli_keep_page(keeper, &page);
}

static enum cli_exit keep_shown(const struct cli_keeper *keeper,
                                const struct cli_visit *visit,
                                const char *program,
                                const struct cli_fetch *fetch, const char *url)
{
    struct assay_bytes head = assay_buffer_bytes(&cli_visit_page(visit)->head);
    struct assay_bytes type = cli_http_field(head, "content-type");
    /* Some servers give their pages only to browsers. */
    bool was_sent = cli_http_is_whole(cli_http_status(head));
    struct cli_shot shot = {.title = ""};

    if (was_sent && type.len > 0 && !cli_http_is_html(type)) {
        cli_note("This is not an HTML page, so it is saved without Chromium.");
        return keep_fetched(keeper, visit);
    }
    enum cli_exit exit_code = cli_browser_shoot(program, fetch, url, &shot);
    if (exit_code == CLI_DONE) {
        const struct cli_web_page page = {
            .document = &shot.page,
            .tool = shot.tool,
            .media_type = MHTML_TYPE,
            .title = assay_bytes_of(shot.title),
            .answers = visit->exchanges,
            .answer_count = was_sent ? visit->count : 0,
            .picture = assay_buffer_bytes(&shot.picture),
        };

        exit_code = cli_keep_page(keeper, &page);
    }
    cli_shot_clear(&shot);
    return exit_code;
}

bool cli_page_is_address(const char *word)
{
    return strncasecmp(word, "http://", strlen("http://")) == 0 ||
           strncasecmp(word, "https://", strlen("https://")) == 0;
}

enum cli_exit cli_page_capture(const struct cli_keeper *keeper, const char *url)
{
    bool has_browser = cli_args_has(keeper->args, "browser");
    uint64_t timeout_s = CLI_FETCH_TIMEOUT_S;
    struct cli_visit visit = {.count = 0};
    char program[PATH_MAX];

    if (!cli_paging_number(keeper->args, "timeout", 1, CLI_FETCH_TIMEOUT_MAX_S,
                           &timeout_s)) {
        return CLI_USAGE;
    }
    if (has_browser && !cli_chromium_find(program)) {
        return CLI_ENVIRONMENT;
    }
    const struct cli_fetch fetch = {
        .allows_private = cli_args_has(keeper->args, "allow-private"),
        .timeout_s = (unsigned)timeout_s,
        .began_ms = cli_fetch_now_ms(),
    };
    enum cli_exit exit_code = cli_fetch_page(&fetch, url, &visit);
    if (exit_code == CLI_DONE) {
        exit_code = has_browser
                        ? keep_shown(keeper, &visit, program, &fetch, url)
                        : keep_fetched(keeper, &visit);
    }
    cli_visit_clear(&visit);
    return exit_code;
}
