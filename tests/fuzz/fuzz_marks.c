/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_marks.c - any file, marked for a reader of the sample room. Only the
 * public claim gives marks, a rating stands only on a text with its number, and
 * the stretches of a post are its whole text, cut between characters.
 */
#include "formats/input/media_type.h"
#include "protocol/check.h"
#include "sample_room.h"
#include "search/marks/marks.h"
#include "web/room/pasted.h"
#include "web/room/search.h"

#include <unistr.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

static bool has_other_digit(struct assay_bytes text)
{
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] >= '0' && text.data[i] <= '9' && text.data[i] != '5') {
            return true;
        }
    }
    return false;
}

static void check_mark(const struct search_marks *marks,
                       const struct search_claim_mark *mark)
{
    const struct fmt_range range = mark->range;
    const struct search_hit *hit = NULL;

    ASSAY_CHECK(mark->post < marks->thread->post_count);
    const struct assay_bytes text = marks->thread->posts[mark->post].text;

    ASSAY_CHECK(range.begin < range.end && range.end <= text.len);
    ASSAY_CHECK(search_marks_hit(marks, mark, &hit) == ASSAY_OK);
    ASSAY_CHECK(!search_degree_shows_rating(mark->degree) ||
                !has_other_digit((struct assay_bytes){
                    text.data + range.begin, range.end - range.begin}));
}

static void check_stretches(const struct search_marks *marks)
{
    struct search_stretch stretch = {.post = 0};

    for (size_t post = 0; post < marks->thread->post_count; post++) {
        size_t len = 0;

        while (search_marks_next(marks, post, &stretch)) {
            ASSAY_CHECK(stretch.range.begin == len);
            ASSAY_CHECK(u8_check(stretch.text.data, stretch.text.len) == NULL);
            len += stretch.text.len;
        }
        ASSAY_CHECK(len == marks->thread->posts[post].text.len);
    }
}

static void mark_thread(const struct fmt_thread *thread)
{
    const struct sample_room *sample = sample_room_get();
    struct present_visit visit;

    ASSAY_CHECK(present_visit_begin(&visit, &sample->room, STORE_NOW) ==
                ASSAY_OK);
    struct search_marks marks = {.view = visit.view,
                                 .asker = web_visit_asker(&visit),
                                 .thread = thread,
                                 .sentences_max = WEB_PASTED_SENTENCES_MAX};
    const enum assay_err err = search_marks_find(&marks);

    ASSAY_CHECK(err == ASSAY_OK || err == ASSAY_E_LIMIT);
    for (size_t i = 0; i < marks.count; i++) {
        ASSAY_CHECK(assay_id_equal(&marks.list[i].claim, &sample->claim));
        check_mark(&marks, &marks.list[i]);
    }
    check_stretches(&marks);
    search_marks_clear(&marks);
    present_visit_end(&visit);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    const struct assay_bytes bytes = {data, data_len};
    const struct fmt_thread_file file = {
        .bytes = bytes,
        .media_type = assay_bytes_of(fmt_media_type("", bytes)),
        .url = assay_bytes_of(data_len % 2 == 0 ? SAMPLE_PAGE_URL : NULL)};
    struct fmt_thread thread;

    if (fmt_thread_read(&file, &thread) == ASSAY_OK) {
        mark_thread(&thread);
    }
    fmt_thread_clear(&thread);
    return 0;
}
