/* SPDX-License-Identifier: Apache-2.0 */
/*
 * live_thread.h - the one fetch of assay thread and assay capture: a page, and
 * the further answers that have a thread's posts. The readers name the
 * addresses, and each is fetched under the rules of fetch.h.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_LIVE_THREAD_H
#define ASSAY_WORKFLOW_CAPTURE_LIVE_THREAD_H

#include "fetch.h"
#include "formats/threads/thread.h"

/* Enough for 10,000 posts of Discourse, which gives 20 at a time. */
#define CAPTURE_THREAD_REQUESTS_MAX 600

/* The media type of a page that a browser has shown. */
#define CAPTURE_SHOWN_TYPE "multipart/related"

enum capture_outcome {
    CAPTURE_WHOLE,   /* Nothing stopped the fetch, or it is an ordinary page. */
    CAPTURE_PARTIAL, /* There are posts, but a request for more has failed. */
    CAPTURE_REFUSED  /* Nothing of it may be shown or signed. */
};

/* Begin with zeros. */
struct capture_live_thread {
    bool wants_only_posts; /* The caller may set it, as for a file. */
    uint64_t began_ms;
    struct capture_visit visit;

    enum capture_outcome outcome;
    const char *refusal; /* Why it is not whole, and what to do; or NULL. */
    bool is_thread;      /* An address on the way looks like a thread's. */
    /* The posts have come although the page was refused, or was another one.
     * The first of the answers then stands for the thread. */
    bool lacks_page;
    struct fmt_thread thread;
    struct fmt_exchange *answers; /* The further ones that had posts. */
    size_t answer_count;
    struct assay_buffer page; /* Unpacked. */
};

/* The first step fetches the page, whatever its status. */
enum capture_reason capture_live_thread_visit(struct capture_job *job,
                                              const char *url,
                                              struct capture_live_thread *live);

/* The second step reads the page, or the MHTML that a browser has shown, and
 * asks for the rest until the job's time is over. ASSAY_E_NOT_FOUND if the
 * outcome is a refusal; the errors of fmt_thread_read; ASSAY_E_STOPPED. */
ASSAY_MUST_CHECK
enum assay_err capture_live_thread_read(const struct capture_job *job,
                                        const struct fmt_exchange *shown,
                                        struct capture_live_thread *live);
void capture_live_thread_clear(struct capture_live_thread *live);

#endif
