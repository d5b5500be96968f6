/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Writing and reading use the same list of members. A number is written with
 * seven bits in each byte. A text is written as its length plus one, then its
 * bytes, then a zero byte. A missing text is written as the number 0.
 */
#include "transfer.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/charset.h"
#include "protocol/text.h"
#include "services.h"

/* A post has at least so many bytes: one for each member. */
#define POST_LEN_MIN 16

struct transfer {
    struct assay_buffer *out; /* NULL: it reads. */
    struct assay_bytes rest;
    bool has_failed;
};

static void write_number(struct assay_buffer *out, uint64_t number)
{
    for (; number >= 0x80; number >>= 7) {
        assay_buffer_add_byte(out, (uint8_t)(number | 0x80U));
    }
    assay_buffer_add_byte(out, (uint8_t)number);
}

static uint64_t read_number(struct transfer *transfer)
{
    uint64_t number = 0;

    for (unsigned shift = 0; shift < 64 && transfer->rest.len > 0; shift += 7) {
        const uint8_t byte = *transfer->rest.data++;

        transfer->rest.len--;
        number |= (uint64_t)(byte & 0x7fU) << shift;
        if (byte < 0x80) {
            return number;
        }
    }
    transfer->has_failed = true;
    return 0;
}

static struct assay_bytes read_text(struct transfer *transfer)
{
    const uint64_t size = read_number(transfer);
    const struct assay_bytes text = {transfer->rest.data, size - 1};

    if (size == 0) {
        return ASSAY_BYTES_NONE;
    }
    if (size > transfer->rest.len || text.data[text.len] != '\0' ||
        !assay_charset_is_utf8(text)) {
        transfer->has_failed = true;
        return ASSAY_BYTES_NONE;
    }
    transfer->rest =
        assay_ascii_slice(transfer->rest, size, transfer->rest.len);
    return text;
}

/* These return what was read, or else what they were given. */
static uint64_t pass_number(struct transfer *transfer, uint64_t number)
{
    if (transfer->out == NULL) {
        return read_number(transfer);
    }
    write_number(transfer->out, number);
    return number;
}

static struct assay_bytes pass_text(struct transfer *transfer,
                                    struct assay_bytes text)
{
    if (transfer->out == NULL) {
        return read_text(transfer);
    }
    write_number(transfer->out, text.data == NULL ? 0 : text.len + 1);
    if (text.data != NULL) {
        assay_buffer_add(transfer->out, text);
        assay_buffer_add_byte(transfer->out, 0);
    }
    return text;
}

static const char *pass_string(struct transfer *transfer, const char *string)
{
    return (const char *)pass_text(transfer, assay_bytes_of(string)).data;
}

/* The text follows from the layout. */
static struct fmt_post pass_post(struct transfer *transfer,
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
    bool *const flags[] = {&post.is_deleted, &origin->is_edited,
                           &origin->is_translated, &origin->is_forwarded};

    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
        *texts[i] = pass_text(transfer, *texts[i]);
    }
    for (size_t i = 0; i < sizeof(flags) / sizeof(flags[0]); i++) {
        *flags[i] = pass_number(transfer, *flags[i]) != 0;
    }
    origin->attachment_count = pass_number(transfer, origin->attachment_count);
    return post;
}

static void pass_head(struct transfer *transfer, struct fmt_thread *thread)
{
    bool *const flags[] = {&thread->is_chat, &thread->is_transcript,
                           &thread->is_missing_more, &thread->is_cut};

    for (size_t i = 0; i < sizeof(flags) / sizeof(flags[0]); i++) {
        *flags[i] = pass_number(transfer, *flags[i]) != 0;
    }
    thread->service =
        fmt_thread_service_named(pass_string(transfer, thread->service));
    thread->problem = pass_string(transfer, thread->problem);
    thread->title = pass_text(transfer, thread->title);
    thread->url = pass_text(transfer, thread->url);
    thread->missing_count = pass_number(transfer, thread->missing_count);
    thread->post_count = pass_number(transfer, thread->post_count);
}

void fmt_transfer_write(const struct fmt_thread *thread,
                        struct assay_buffer *out)
{
    struct transfer transfer = {.out = out};
    struct fmt_thread head = *thread;

    pass_head(&transfer, &head);
    for (size_t i = 0; i < thread->post_count; i++) {
        (void)pass_post(&transfer, thread->posts[i]);
    }
}

enum assay_err fmt_transfer_read(struct assay_bytes bytes,
                                 struct fmt_thread *thread_out)
{
    struct system_arena *arena = &thread_out->arena;

    *thread_out = (struct fmt_thread){0};
    system_arena_init(arena, 4096);
    struct transfer transfer = {
        .rest = {system_arena_copy(arena, bytes.data, bytes.len), bytes.len}};

    if (transfer.rest.data == NULL) {
        return ASSAY_E_NOMEM;
    }
    pass_head(&transfer, thread_out);
    const size_t count = thread_out->post_count;

    thread_out->post_count = 0;
    if (count > transfer.rest.len / POST_LEN_MIN) {
        return ASSAY_E_MALFORMED;
    }
    thread_out->posts =
        system_arena_alloc_array(arena, count, sizeof(struct fmt_post));
    if (thread_out->posts == NULL) {
        return ASSAY_E_NOMEM;
    }
    while (thread_out->post_count < count && !transfer.has_failed) {
        struct fmt_post post = pass_post(&transfer, (struct fmt_post){0});

        transfer.has_failed |= post.url.len > 0 && !assay_text_is_url(post.url);
        if (!fmt_post_set_text(&post, arena)) {
            return ASSAY_E_NOMEM;
        }
        thread_out->posts[thread_out->post_count++] = post;
    }
    return transfer.has_failed || transfer.rest.len > 0 ? ASSAY_E_MALFORMED
                                                        : ASSAY_OK;
}
