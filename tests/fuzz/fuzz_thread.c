/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_thread.c - any file as a thread. Whatever a post says must fit into a
 * record, and its text must read as itself, since it is saved and quoted.
 */
#include "formats/input/media_type.h"
#include "formats/threads/thread.h"
#include "formats/threads/transfer.h"
#include "protocol/check.h"
#include "protocol/limits.h"
#include "protocol/reading/reading.h"
#include "protocol/text.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

static void check_post(const struct fmt_post *post)
{
    struct assay_buffer again = {0};

    ASSAY_CHECK(assay_reading_text(assay_bytes_of("text/plain; charset=utf-8"),
                                   post->text, &again) == ASSAY_OK);
    ASSAY_CHECK(assay_bytes_equal(assay_buffer_bytes(&again), post->text));
    ASSAY_CHECK(post->author.len <= ASSAY_NAME_MAX);
    ASSAY_CHECK(assay_text_check(post->author, NULL) == ASSAY_OK);
    ASSAY_CHECK(post->url.len == 0 || assay_text_is_url(post->url));
    ASSAY_CHECK(post->time.len == 0 ||
                assay_text_is_date((struct assay_bytes){post->time.data,
                                                        strlen("2025-10-09")}));
    assay_buffer_clear(&again);
}

/* A thread comes out of the sandbox as it went in. */
static void check_transfer(const struct fmt_thread *thread)
{
    struct assay_buffer sent[2] = {{0}};
    struct fmt_thread copy;

    fmt_transfer_write(thread, &sent[0]);
    ASSAY_CHECK(fmt_transfer_read(assay_buffer_bytes(&sent[0]), &copy) ==
                ASSAY_OK);
    fmt_transfer_write(&copy, &sent[1]);
    ASSAY_CHECK(assay_bytes_equal(assay_buffer_bytes(&sent[0]),
                                  assay_buffer_bytes(&sent[1])));
    for (size_t i = 0; i < thread->post_count; i++) {
        ASSAY_CHECK(
            assay_bytes_equal(thread->posts[i].text, copy.posts[i].text));
    }
    fmt_thread_clear(&copy);
    assay_buffer_clear(&sent[0]);
    assay_buffer_clear(&sent[1]);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    const struct assay_bytes bytes = {data, data_len};
    const struct fmt_thread_file file = {
        .bytes = bytes,
        .media_type = assay_bytes_of(fmt_media_type("", bytes)),
        .url = assay_bytes_of(data_len % 2 == 0 ? "https://a.example/t/b/7"
                                                : NULL),
        .warc = bytes};
    struct fmt_thread thread;

    if (fmt_thread_read(&file, &thread) != ASSAY_OK) {
        ASSAY_CHECK(thread.problem != NULL);
    }
    for (size_t i = 0; thread.service != NULL && i < thread.post_count; i++) {
        check_post(&thread.posts[i]);
    }
    (void)fmt_thread_post_at(&thread, assay_bytes_of("https://a.example/#p1"));
    check_transfer(&thread);
    fmt_thread_clear(&thread);
    ASSAY_CHECK(data_len == 0 ||
                fmt_transfer_read(bytes, &thread) != ASSAY_E_NOMEM);
    fmt_thread_clear(&thread);
    return 0;
}
