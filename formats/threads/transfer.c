/* SPDX-License-Identifier: Apache-2.0 */
#include "transfer.h"

#include "../text/serializer.h"
#include "protocol/text.h"
#include "services.h"

/* A post has at least so many bytes: one for each member. */
#define POST_LEN_MIN 16

/* The text follows from the layout. */
static struct fmt_post pass_post(struct fmt_serializer *serializer,
                                 struct fmt_post post)
{
    struct assay_post_origin *origin = &post.origin;
    struct assay_bytes *const texts[] = {
        &post.id,           &post.parent,
        &post.author,       &post.time,
        &post.moment,       &post.url,
        &post.layout,       &post.quoted,
        &origin->served_by, &origin->first_seen,
        &origin->edited_at};
    bool *const flags[] = {&post.is_deleted, &post.is_for_signed_in,
                           &origin->is_edited, &origin->is_translated,
                           &origin->is_forwarded};

    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
        *texts[i] = fmt_serializer_text(serializer, *texts[i]);
    }
    for (size_t i = 0; i < sizeof(flags) / sizeof(flags[0]); i++) {
        *flags[i] = fmt_serializer_flag(serializer, *flags[i]);
    }
    origin->attachment_count =
        fmt_serializer_number(serializer, origin->attachment_count);
    return post;
}

static void pass_head(struct fmt_serializer *serializer,
                      struct fmt_thread *thread)
{
    bool *const flags[] = {
        &thread->is_chat, &thread->is_transcript, &thread->has_time_labels,
        &thread->has_signed_in_posts, &thread->is_missing_more};

    for (size_t i = 0; i < sizeof(flags) / sizeof(flags[0]); i++) {
        *flags[i] = fmt_serializer_flag(serializer, *flags[i]);
    }
    thread->service = fmt_thread_service_named(
        fmt_serializer_string(serializer, thread->service));
    thread->problem = fmt_serializer_string(serializer, thread->problem);
    thread->title = fmt_serializer_text(serializer, thread->title);
    thread->url = fmt_serializer_text(serializer, thread->url);
    thread->missing_count =
        fmt_serializer_number(serializer, thread->missing_count);
    thread->post_count = fmt_serializer_number(serializer, thread->post_count);
}

void fmt_transfer_write(const struct fmt_thread *thread,
                        struct assay_buffer *out)
{
    struct fmt_serializer serializer = {.out = out};
    struct fmt_thread head = *thread;

    pass_head(&serializer, &head);
    for (size_t i = 0; i < thread->post_count; i++) {
        (void)pass_post(&serializer, thread->posts[i]);
    }
}

enum assay_err fmt_transfer_read(struct assay_bytes bytes,
                                 struct fmt_thread *thread_out)
{
    struct system_arena *arena = &thread_out->arena;

    *thread_out = (struct fmt_thread){0};
    system_arena_init(arena, 4096);
    struct fmt_serializer serializer = {
        .rest = {system_arena_copy(arena, bytes.data, bytes.len), bytes.len}};

    if (serializer.rest.data == NULL) {
        return ASSAY_E_NOMEM;
    }
    pass_head(&serializer, thread_out);
    const size_t count = thread_out->post_count;

    thread_out->post_count = 0;
    if (count > serializer.rest.len / POST_LEN_MIN) {
        return ASSAY_E_MALFORMED;
    }
    thread_out->posts =
        system_arena_alloc_array(arena, count, sizeof(struct fmt_post));
    if (thread_out->posts == NULL) {
        return ASSAY_E_NOMEM;
    }
    while (thread_out->post_count < count && !serializer.has_failed) {
        struct fmt_post post = pass_post(&serializer, (struct fmt_post){0});

        serializer.has_failed |=
            post.url.len > 0 && !assay_text_is_url(post.url);
        if (!fmt_post_set_text(&post, arena)) {
            return ASSAY_E_NOMEM;
        }
        thread_out->posts[thread_out->post_count++] = post;
    }
    return serializer.has_failed || serializer.rest.len > 0 ? ASSAY_E_MALFORMED
                                                            : ASSAY_OK;
}
