/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fetch.h - a page from a web server, with the redirects on the way to it.
 *
 * The server may be an enemy, and so may be whoever gave the address. So time,
 * size and redirects have limits, and each address that is connected to is
 * judged (reach.h): a name can stand for another one at every look-up. No proxy
 * is used, whatever the environment says, since it would connect for us.
 */
#ifndef ASSAY_CLI_WEB_FETCH_H
#define ASSAY_CLI_WEB_FETCH_H

#include "../archive/exchange.h"
#include "../command.h"

#include "protocol/limits.h"

/* As many as browsers follow. */
#define CLI_FETCH_REDIRECTS_MAX 20

/* What the bodies of all answers may have: room for the heads is left in the
 * WARC file, which is a capture, too. */
#define CLI_FETCH_SIZE_MAX ((size_t)ASSAY_CAPTURE_MAX - (size_t)8 * 1024 * 1024)

/* Seconds for the whole page, where nothing else is asked for, and at most. */
#define CLI_FETCH_TIMEOUT_S 60
#define CLI_FETCH_TIMEOUT_MAX_S 3600

struct cli_fetch {
    bool allows_private; /* Addresses that are not public, too. */
    unsigned timeout_s;
    uint64_t began_ms; /* By cli_fetch_now_ms. */
};

/* Every answer, that of the page last. */
struct cli_visit {
    struct cli_exchange exchanges[CLI_FETCH_REDIRECTS_MAX + 1];
    size_t count;
};

/*
 * Fetches a page, whatever its status. visit_out is zeros before; end it with
 * cli_visit_clear, also on failure, which was said: CLI_REFUSED for what breaks
 * a limit, CLI_ENVIRONMENT where the server cannot be reached, CLI_INTERRUPTED
 * (interrupt.h).
 */
enum cli_exit cli_fetch_page(const struct cli_fetch *fetch, const char *url,
                             struct cli_visit *visit_out);

/* The answer that has the page. */
const struct cli_exchange *cli_visit_page(const struct cli_visit *visit);

void cli_visit_clear(struct cli_visit *visit);

/* How this program calls itself: "assay/0.1.0". */
const char *cli_fetch_agent(void);

/* Milliseconds on a clock that never jumps. */
uint64_t cli_fetch_now_ms(void);

/* Each reports why a page was not saved, and returns the exit code. */
enum cli_exit cli_fetch_report_interrupt(const char *url);
enum cli_exit cli_fetch_report_late(const char *url,
                                    const struct cli_fetch *fetch);
enum cli_exit cli_fetch_report_private(const char *url, const char *address);
enum cli_exit cli_fetch_report_redirects(const char *url);
enum cli_exit cli_fetch_report_status(const char *url, unsigned status);

#endif
