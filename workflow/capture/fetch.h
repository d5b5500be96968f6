/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fetch.h - a page from a web server, with the redirects on the way to it.
 *
 * The server may be an enemy, and so may be whoever gave the address. So time,
 * size and redirects have limits, and each address that is connected to is
 * judged (public_address.h): a name can stand for another one at every look-up.
 * A proxy would connect for us, so $https_proxy is ignored; only a proxy that
 * was named for Assay is used (system/proxy.h). With one, the addresses that a
 * name has here are judged. No address is asked for with its sender
 * (store/url/senders.h).
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_FETCH_H
#define ASSAY_WORKFLOW_CAPTURE_FETCH_H

#include "formats/warc/http_exchange.h"

#include "job.h"
#include "protocol/limits.h"

/* As many as browsers follow. */
#define CAPTURE_FETCH_REDIRECTS_MAX 20

/* What the bodies of all answers may have: room for the heads is left in the
 * WARC file, which is a capture, too. */
#define CAPTURE_FETCH_SIZE_MAX                                                 \
    ((size_t)ASSAY_CAPTURE_MAX - (size_t)8 * 1024 * 1024)

/* Seconds for the whole page, where nothing else is asked for, and at most. */
#define CAPTURE_FETCH_TIMEOUT_S 60
#define CAPTURE_FETCH_TIMEOUT_MAX_S 3600

/* Every answer, that of the page last. */
struct capture_visit {
    struct fmt_exchange exchanges[CAPTURE_FETCH_REDIRECTS_MAX + 1];
    size_t count;
};

/*
 * Fetches a page, whatever its status. visit_out is zeros before; end it with
 * capture_visit_clear, also on failure.
 */
enum capture_reason capture_fetch_page(struct capture_job *job, const char *url,
                                       struct capture_visit *visit_out);

/* What a caller adds to the rules. */
struct capture_terms {
    const char *const *fields; /* Lines for each request, up to a NULL. */
    size_t size_max;           /* At most CAPTURE_FETCH_SIZE_MAX. */
    bool follows_refresh; /* Of a page that only forwards (hollow_page.h). */
    void *context;
    /* Called before each request, also after a redirect. Its time doesn't
     * count. False ends the fetch with CAPTURE_NOT_TAKEN. Optional. */
    bool (*may_ask)(void *context, const char *url);
};

enum capture_reason capture_fetch_on_terms(struct capture_job *job,
                                           const char *url,
                                           const struct capture_terms *terms,
                                           struct capture_visit *visit_out);

/* The answer that has the page. */
const struct fmt_exchange *
capture_visit_page(const struct capture_visit *visit);

void capture_visit_clear(struct capture_visit *visit);

/* How this program calls itself: "assay/0.1.0". */
const char *capture_fetch_agent(void);

/* The whole User-Agent field of its requests. */
const char *capture_fetch_user_agent(void);

/* Milliseconds on a clock that never jumps. */
uint64_t capture_fetch_now_ms(void);

#endif
