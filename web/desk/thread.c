/* SPDX-License-Identifier: Apache-2.0 */
#include "thread.h"

#include "captures.h"
#include "formats/threads/sandboxed.h"
#include "present/desk/thread_json.h"
#include "present/json/thread.h"
#include "similar.h"
#include "workflow/capture/file_kind.h"
#include "workflow/capture/saved_thread.h"

/* Some 3,000 posts, and a few seconds of work. */
#define SENTENCES_MAX 10000

/* The JSON of so many posts takes some 70 MB of memory. Each page parses the
 * whole file again, so a longer thread gets longer pages, not more of them. */
#define PAGE_POSTS_MIN 25000
#define PAGE_COUNT_MAX 4

/* A chat in a PDF or a mail is split into its messages, too. */
static enum assay_err open_capture(struct web_desk_call *call,
                                   struct fmt_thread *thread,
                                   struct assay_id *id_out)
{
    struct store_ledger *ledger = call->desk->ledger;
    struct assay_capture capture;
    struct store_row row;
    enum assay_err err = web_desk_capture(call, &row, &capture);

    if (err == ASSAY_OK && capture.tool.len == 0) {
        err = capture_file_open(ledger, call->view, &row, thread);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    *id_out = row.record.id;
    if (web_desk_is_encoding_unclear(call, &capture)) {
        thread->problem = FMT_THREAD_UNCLEAR_ENCODING;
        return ASSAY_E_MALFORMED;
    }
    if (thread->is_chat && thread->post_count > 0) {
        memcpy(thread->sha256, capture.sha256, sizeof(capture.sha256));
        return ASSAY_OK;
    }
    fmt_thread_clear(thread);
    return capture_thread_open(ledger, call->view, &row.record.id, thread);
}

/* Narrows a thread to the page that begins at a post. Returns where the next
 * one begins; 0 if there is none. */
static size_t take_page(struct fmt_thread *thread, uint64_t from)
{
    const size_t first = from < thread->post_count ? from : thread->post_count;
    const size_t left = thread->post_count - first;
    const size_t share = thread->post_count / PAGE_COUNT_MAX + 1;
    const size_t size = share > PAGE_POSTS_MIN ? share : PAGE_POSTS_MIN;

    thread->posts += first;
    thread->post_count = left < size ? left : size;
    return left > size ? first + size : 0;
}

static enum assay_err put_work(struct web_desk_call *call,
                               const struct search_marks *marks,
                               const struct assay_id *capture)
{
    const struct present_thread_name name = {.capture = capture,
                                             .sha256 = marks->thread->sha256,
                                             .has_budget = true};
    struct present_thread_work work;
    const enum assay_err err =
        present_thread_work_find(web_desk_of(call), name, &work);

    if (err == ASSAY_OK) {
        fmt_doc_put(&call->doc, call->out, "work",
                    present_thread_work_json(&call->doc, web_desk_of(call),
                                             &work, marks, ASSAY_BYTES_NONE));
    }
    present_thread_work_clear(&work);
    return err;
}

/* capture is NULL for a pasted text. */
static enum assay_err put_marks(struct web_desk_call *call,
                                struct fmt_thread *thread,
                                const struct assay_id *capture)
{
    struct search_marks marks = {.view = call->view,
                                 .asker = web_desk_asker(call),
                                 .thread = thread,
                                 .sentences_max = SENTENCES_MAX};
    const bool is_unmarked =
        json_is_true(json_object_get(call->in, "unmarked"));
    const json_t *from = json_object_get(call->in, "from");
    const size_t next =
        is_unmarked && from != NULL && thread->post_count > 0
            ? take_page(thread, (uint64_t)json_integer_value(from))
            : 0;
    enum assay_err err = is_unmarked ? ASSAY_OK : search_marks_find(&marks);

    if (err == ASSAY_OK) {
        json_decref(call->out);
        call->out = present_json_thread(&call->doc, &marks);
        if (next > 0) {
            fmt_doc_put_number(&call->doc, call->out, "next", next);
        }
        err = is_unmarked ? ASSAY_OK : put_work(call, &marks, capture);
    } else if (err == ASSAY_E_LIMIT) {
        err = web_desk_refuse(
            call, WEB_TOO_LONG,
            "The text has more than 10,000 sentences. Use a part of it.");
    }
    search_marks_clear(&marks);
    return err;
}

enum assay_err web_desk_thread(struct web_desk_call *call)
{
    const struct fmt_thread_file pasted = {
        .bytes = fmt_doc_text(call->in, "text"),
        .media_type = assay_bytes_of("text/plain; charset=utf-8")};
    const bool takes_problem =
        json_is_true(json_object_get(call->in, "or_problem"));
    struct fmt_thread thread = {0};
    struct assay_id id;
    enum assay_err err = pasted.bytes.len > 0
                             ? fmt_sandboxed_thread_read(&pasted, &thread)
                             : open_capture(call, &thread, &id);

    if (err == ASSAY_OK) {
        err = put_marks(call, &thread, pasted.bytes.len > 0 ? NULL : &id);
    } else if (thread.problem != NULL && takes_problem) {
        fmt_doc_put_word(&call->doc, call->out, "problem", thread.problem);
        fmt_doc_put_bool(&call->doc, call->out, "is_chat", thread.is_chat);
        err = ASSAY_OK;
    } else if (thread.problem != NULL) {
        err = web_desk_refuse(call, WEB_INVALID, thread.problem);
    }
    fmt_thread_clear(&thread);
    return err;
}
