/* SPDX-License-Identifier: Apache-2.0 */
#include "live_page.h"

#include "browser.h"
#include "chromium.h"
#include "live_thread.h"
#include "sender.h"

static unsigned status_of(const struct fmt_exchange *answer)
{
    return fmt_http_status(assay_buffer_bytes(&answer->head));
}

/* The record names the address that has sent the bytes. The refusal stays in
 * the WARC file. */
static enum capture_reason save_answers(struct capture_job *job,
                                        const struct capture_live_thread *live)
{
    const struct capture_web_page page = {.document = &live->answers[0],
                                          .tool = capture_fetch_agent(),
                                          .title = live->thread.title,
                                          .answers = live->visit.exchanges,
                                          .answer_count = live->visit.count,
                                          .posts = live->answers,
                                          .posts_count = live->answer_count};

    job->said.media_type = ASSAY_BYTES_NONE;
    job->note(job->context, CAPTURE_NOTE_THREAD,
              "The thread's page can't be had, so its posts are saved as the "
              "service's API gives them.",
              0);
    return capture_save_page(job, &page);
}

/* Error pages are no evidence of what a page says. */
static enum capture_reason refuse(struct capture_job *job,
                                  const struct capture_live_thread *live)
{
    const struct fmt_exchange *last = capture_visit_page(&live->visit);

    if (!live->is_thread && !fmt_http_is_whole(status_of(last))) {
        return capture_fail_number(job, CAPTURE_HTTP_STATUS,
                                   (const char *)last->url.data,
                                   status_of(last));
    }
    return capture_fail(job, CAPTURE_THREAD_REFUSED,
                        (const char *)live->visit.exchanges[0].url.data,
                        live->refusal != NULL ? live->refusal : "");
}

/* A page is saved even if the rest of its thread can't be had, or be read. */
static enum capture_reason save_with_posts(struct capture_job *job,
                                           struct capture_live_thread *live,
                                           struct capture_web_page page)
{
    const bool is_shown = page.document != capture_visit_page(&live->visit);
    const enum assay_err err =
        capture_live_thread_read(job, is_shown ? page.document : NULL, live);

    if (err == ASSAY_E_STOPPED) {
        return capture_fail_err(job, (const char *)page.document->url.data,
                                err);
    }
    if (live->outcome == CAPTURE_REFUSED) {
        return refuse(job, live);
    }
    if (live->refusal != NULL) {
        job->note(job->context, CAPTURE_NOTE_THREAD, live->refusal, 0);
    }
    if (live->lacks_page) {
        return save_answers(job, live);
    }
    page.answers = live->visit.exchanges;
    page.answer_count = live->visit.count;
    page.omits_answers =
        live->answer_count == 0 &&
        !fmt_http_is_whole(status_of(capture_visit_page(&live->visit)));
    page.posts = live->answers;
    page.posts_count = live->answer_count;
    return capture_save_page(job, &page);
}

static enum capture_reason save_fetched(struct capture_job *job,
                                        struct capture_live_thread *live)
{
    const struct capture_web_page page = {.document =
                                              capture_visit_page(&live->visit),
                                          .tool = capture_fetch_agent()};

    return save_with_posts(job, live, page);
}

static enum capture_reason save_shown(struct capture_job *job,
                                      struct capture_live_thread *live,
                                      const char *program, const char *url)
{
    const struct fmt_exchange *answer = capture_visit_page(&live->visit);
    const struct assay_bytes type =
        fmt_http_field(assay_buffer_bytes(&answer->head), "content-type");
    struct capture_shot shot = {.title = ""};

    /* Some servers give their pages only to browsers. */
    if (fmt_http_is_whole(status_of(answer)) && type.len > 0 &&
        !fmt_http_is_html(type)) {
        job->note(job->context, CAPTURE_NOTE_NOT_HTML, "", 0);
        return save_fetched(job, live);
    }
    /* The browser would follow a short link to its sender. */
    for (size_t i = 0; i < live->visit.count; i++) {
        const struct fmt_exchange *step = &live->visit.exchanges[i];

        url = step->sender.len > 0 ? (const char *)step->url.data : url;
    }
    enum capture_reason reason =
        capture_browser_shoot(job, program, url, live->began_ms, &shot);
    if (reason == CAPTURE_OK) {
        const struct capture_web_page page = {
            .document = &shot.page,
            .tool = shot.tool,
            .media_type = CAPTURE_SHOWN_TYPE,
            .title = assay_bytes_of(shot.title),
            .picture = assay_buffer_bytes(&shot.picture),
            .screen = assay_buffer_bytes(&shot.screen),
        };

        reason = save_with_posts(job, live, page);
    }
    capture_shot_clear(&shot);
    return reason;
}

/* People cite a page without a copy if it can't be saved. */
static void note_short_links(const struct capture_job *job,
                             const struct capture_visit *visit)
{
    struct fmt_exchange none = {.time_s = 0};

    if (visit->count > 0) {
        none.url = visit->exchanges[visit->count - 1].url;
    }

    (void)capture_sender_leave_out(
        job, &(struct capture_web_page){.document = &none,
                                        .answers = visit->exchanges,
                                        .answer_count = visit->count});
}

enum capture_reason capture_live_page(struct capture_job *job, const char *url)
{
    struct capture_live_thread live = {.wants_only_posts = true};
    char program[PATH_MAX] = "";
    enum capture_reason reason =
        job->uses_browser ? capture_chromium_find(job, program) : CAPTURE_OK;

    if (reason == CAPTURE_OK) {
        reason = capture_live_thread_visit(job, url, &live);
    }
    if (reason == CAPTURE_OK) {
        reason = job->uses_browser ? save_shown(job, &live, program, url)
                                   : save_fetched(job, &live);
    }
    if (reason != CAPTURE_OK && reason != CAPTURE_NOT_TAKEN) {
        note_short_links(job, &live.visit);
    }
    capture_live_thread_clear(&live);
    return reason;
}
