/* SPDX-License-Identifier: Apache-2.0 */
#include "post.h"

#include "../render/post_notes.h"
#include "../report.h"
#include "protocol/key.h"
#include "protocol/kinds/claim.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"
#include "protocol/text.h"

#define PLAIN_TEXT "text/plain; charset=utf-8"
#define DAY_LEN (sizeof("2025-10-09") - 1)

/* Copies what the post borrows. A record leaves out what is empty. */
static enum cli_exit own_texts(struct cli_post *post)
{
    struct assay_capture *capture = &post->capture;
    struct assay_post_origin *origin = &capture->origin;
    struct assay_bytes *texts[] = {&post->text,        &post->said,
                                   &capture->url,      &capture->title,
                                   &capture->author,   &capture->published,
                                   &origin->served_by, &origin->first_seen,
                                   &origin->edited_at, &post->speaker};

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
    if (posts->file.tool.len > 0) {
        origin.served_by =
            assay_ascii_slice(from->served_by, 0, ASSAY_NAME_MAX);
    }
    return origin;
}

struct assay_capture cli_post_about(const struct assay_capture *original)
{
    struct assay_capture about = {.media_type = original->media_type,
                                  .size = original->size};

    memcpy(about.sha256, original->sha256, sizeof(about.sha256));
    if (!capture_file_is_archived(original)) {
        about = *original;
        about.tool = ASSAY_BYTES_NONE;
    }
    return about;
}

/* What the copy of a private file's words says. It may borrow title. */
static struct assay_capture about_private(const struct cli_posts *posts,
                                          char title[ASSAY_NAME_MAX])
{
    const char *service = posts->thread.service;

    if (!posts->thread.is_chat) {
        return cli_post_about(&posts->file);
    }
    if (service == NULL || strcmp(service, "Chat") == 0) {
        (void)snprintf(title, ASSAY_NAME_MAX, "A message in a chat");
    } else {
        (void)snprintf(title, ASSAY_NAME_MAX, "A message on %s", service);
    }
    return (struct assay_capture){.title = assay_bytes_of(title)};
}

enum cli_exit cli_post_describe(const struct cli_posts *posts,
                                const struct fmt_post *from,
                                struct cli_post *post)
{
    const struct fmt_thread *thread = &posts->thread;
    char title[ASSAY_NAME_MAX];

    *post = (struct cli_post){.is_private = cli_posts_are_private(posts),
                              .is_for_signed_in = from->is_for_signed_in,
                              .text = from->text};
    if (!post->is_private || thread->is_transcript) {
        post->speaker = from->author;
    }
    if (post->is_private) {
        /* The minute of a message may tell its sender. */
        post->said = day_of(from->time);
        post->capture = about_private(posts, title);
    } else {
        post->said = date_of(from->time);
        post->capture = (struct assay_capture){.url = from->url,
                                               .title = thread->title,
                                               .author = from->author,
                                               .published = post->said};
    }
    post->capture.origin = origin_of(posts, &from->origin);
    return finish(post);
}

enum cli_exit cli_post_of_excerpt(const struct cli_posts *posts,
                                  struct assay_bytes words,
                                  struct cli_post *post)
{
    char title[ASSAY_NAME_MAX];

    *post = (struct cli_post){.is_private = true,
                              .text = words,
                              .capture = about_private(posts, title)};
    return finish(post);
}

enum cli_exit cli_post_of_private(const struct cli_posts *posts,
                                  struct cli_post *post)
{
    const char *note = assay_reading_has_text(posts->file.media_type)
                           ? "A text that the desk keeps private"
                           : "A file that the desk keeps private";

    if (posts->thread.is_chat) {
        note = "A chat that the desk keeps private";
    }
    return cli_post_of_excerpt(posts, assay_bytes_of(note), post);
}

enum cli_exit cli_post_of_capture(const struct assay_capture *capture,
                                  struct cli_post *post)
{
    *post = (struct cli_post){.capture = {.url = capture->url,
                                          .author = capture->author,
                                          .published = capture->published,
                                          .origin = capture->origin},
                              .speaker = capture->author,
                              .said = capture->published};
    return own_texts(post);
}

enum cli_exit cli_post_set_speaker(struct cli_post *post,
                                   struct assay_bytes speaker)
{
    if (!post->is_found) {
        return cli_post_of_capture(&(struct assay_capture){.author = speaker},
                                   post);
    }
    if (speaker.len == 0) {
        return CLI_DONE;
    }
    post->speaker.data =
        system_arena_copy(&post->arena, speaker.data, speaker.len);
    post->speaker.len = speaker.len;
    return post->speaker.data != NULL
               ? CLI_DONE
               : cli_report_err("the post", ASSAY_E_NOMEM, NULL);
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
    const struct assay_bytes author = post->speaker;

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
