/* SPDX-License-Identifier: Apache-2.0 */
#include "post.h"

#include "../render/post_notes.h"
#include "../report.h"
#include "protocol/key.h"
#include "protocol/kinds/claim.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#define PLAIN_TEXT "text/plain; charset=utf-8"
#define DAY_LEN (sizeof("2025-10-09") - 1)

/* Copies what the post borrows. A record leaves out what is empty. */
static enum cli_exit own_texts(struct cli_post *post)
{
    struct assay_capture *capture = &post->capture;
    struct assay_post_origin *origin = &capture->origin;
    struct assay_bytes *texts[] = {
        &post->text,        &post->said,         &capture->url,
        &capture->title,    &capture->author,    &capture->published,
        &origin->served_by, &origin->first_seen, &origin->edited_at};

    system_arena_init(&post->arena, 512);
    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
        struct assay_bytes *text = texts[i];

        text->data = text->len > 0 ? system_arena_copy(&post->arena, text->data,
                                                       text->len)
                                   : NULL;
        if (text->len > 0 && text->data == NULL) {
            return cli_report_err("the post", ASSAY_E_NOMEM, NULL);
        }
    }
    return CLI_DONE;
}

static enum cli_exit finish(struct cli_post *post)
{
    post->is_found = true;
    post->capture.media_type = assay_bytes_of(PLAIN_TEXT);
    post->capture.size = post->text.len;
    assay_hash(post->text, post->capture.sha256);
    return own_texts(post);
}

static struct assay_bytes day_of(struct assay_bytes time)
{
    const struct assay_bytes day = assay_ascii_slice(time, 0, DAY_LEN);

    return assay_text_is_date(day) ? day : ASSAY_BYTES_NONE;
}

/* A record's time has a zone. */
static struct assay_bytes date_of(struct assay_bytes time)
{
    return assay_text_is_date(time) ? time : day_of(time);
}

static struct assay_post_origin origin_of(const struct cli_posts *posts,
                                          const struct assay_post_origin *from)
{
    struct assay_post_origin origin = {
        .is_edited = from->is_edited || from->edited_at.len > 0,
        .is_translated = from->is_translated,
        .is_forwarded = from->is_forwarded,
        .attachment_count = from->attachment_count};

    if (cli_posts_are_private(posts)) {
        return origin;
    }
    origin.first_seen = date_of(from->first_seen);
    origin.edited_at = date_of(from->edited_at);
    /* The address of a local file is only what somebody has typed. */
    if (!posts->file.is_local) {
        origin.served_by =
            assay_ascii_slice(from->served_by, 0, ASSAY_NAME_MAX);
    }
    return origin;
}

static void name_chat(const struct fmt_thread *thread, char *title, size_t size)
{
    if (thread->service == NULL || strcmp(thread->service, "Chat") == 0) {
        (void)snprintf(title, size, "A message in a chat");
    } else {
        (void)snprintf(title, size, "A message on %s", thread->service);
    }
}

enum cli_exit cli_post_describe(const struct cli_posts *posts,
                                const struct fmt_post *from,
                                struct cli_post *post)
{
    const struct fmt_thread *thread = &posts->thread;
    struct assay_capture *capture = &post->capture;
    char title[64];

    *post = (struct cli_post){.is_private = cli_posts_are_private(posts),
                              .is_for_signed_in = from->is_for_signed_in,
                              .text = from->text,
                              .said = date_of(from->time)};
    if (thread->is_chat) {
        /* The minute of a message may tell its sender. */
        post->said = day_of(from->time);
        name_chat(thread, title, sizeof(title));
        capture->title = assay_bytes_of(title);
    } else if (!post->is_private || !thread->is_transcript) {
        *capture = (struct assay_capture){.url = from->url,
                                          .title = thread->title,
                                          .author = from->author,
                                          .published = post->said};
    }
    capture->origin = origin_of(posts, &from->origin);
    return finish(post);
}

/* The file's title stays behind, since a page's title may name its reader. */
enum cli_exit cli_post_of_excerpt(const struct cli_posts *posts,
                                  struct assay_bytes words, const char *problem,
                                  struct cli_post *post)
{
    char title[ASSAY_NAME_MAX] = "";

    if (problem != NULL) {
        (void)snprintf(title, sizeof(title),
                       "Words typed from a file, unchecked because %s",
                       problem);
    } else if (posts->thread.is_chat) {
        name_chat(&posts->thread, title, sizeof(title));
    }
    *post = (struct cli_post){.is_private = true,
                              .text = words,
                              .capture.title = assay_bytes_of(title)};
    if (!posts->thread.is_chat) {
        post->capture.url = posts->url;
    }
    return finish(post);
}

enum cli_exit cli_post_of_private(const struct cli_posts *posts,
                                  struct cli_post *post)
{
    return cli_post_of_excerpt(
        posts,
        assay_bytes_of(posts->thread.is_chat
                           ? "A chat that the desk keeps private"
                           : "A text that the desk keeps private"),
        NULL, post);
}

enum cli_exit cli_post_of_capture(const struct assay_capture *capture,
                                  struct cli_post *post)
{
    *post = (struct cli_post){.capture = {.url = capture->url,
                                          .author = capture->author,
                                          .published = capture->published,
                                          .origin = capture->origin},
                              .said = capture->published};
    return own_texts(post);
}

void cli_post_tell(const struct cli_post *post, const struct assay_place *place)
{
    const struct assay_bytes link =
        place->url.len > 0 ? place->url : post->capture.url;
    char notes[CLI_POST_NOTES_SIZE];

    if (post->is_for_signed_in) {
        cli_note("The author shows this post only to people who are signed in, "
                 "so readers will see only the words that you quote.");
    }
    if (cli_post_notes(&post->capture, link, notes)) {
        cli_note("The post was %s. Readers are told so.", notes);
    }
}

void cli_post_attribute(const struct cli_post *post, struct assay_claim *claim)
{
    const struct assay_bytes author = post->capture.author;

    /* Who made a recording need not be who speaks in it. */
    if (post->capture.derived != ASSAY_DERIVED_NONE) {
        return;
    }
    if (claim->said.data == NULL) {
        claim->said = post->said;
    }
    /* Nor did whoever forwards a post write it. */
    if (post->capture.origin.is_forwarded) {
        return;
    }
    if (claim->speaker.data == NULL) {
        claim->speaker = author;
    } else if (author.len > 0 && !fmt_author_has_name(author, claim->speaker)) {
        cli_note("The quoted post is by %.*s, but the claim's speaker is %.*s. "
                 "If that is wrong, see: assay help claim correct",
                 (int)author.len, author.data, (int)claim->speaker.len,
                 claim->speaker.data);
    }
}

void cli_post_clear(struct cli_post *post)
{
    if (post->file != NULL) {
        (void)fclose(post->file);
    }
    system_arena_clear(&post->arena);
    *post = (struct cli_post){0};
}
