/* SPDX-License-Identifier: Apache-2.0 */
#include "post_notes.h"

#include "formats/input/date_words.h"
#include "formats/text/display.h"
#include "formats/threads/origin.h"

#include <stdio.h>

static void add(char out[CLI_POST_NOTES_SIZE], const char *words,
                struct assay_bytes more)
{
    const size_t len = strlen(out);

    (void)snprintf(out + len, CLI_POST_NOTES_SIZE - len, "%s%s%.*s",
                   len > 0 ? ", " : "", words, (int)more.len,
                   more.len > 0 ? (const char *)more.data : "");
}

static void add_date(char out[CLI_POST_NOTES_SIZE], const char *words,
                     struct assay_bytes date)
{
    char text[FMT_DATE_WORDS_SIZE];

    fmt_date_in_words(date, text);
    add(out, words, assay_bytes_of(text));
}

static void add_attachments(char out[CLI_POST_NOTES_SIZE], uint64_t count)
{
    char number[FMT_NUMBER_MAX];
    char words[FMT_NUMBER_MAX +
               sizeof(" attachments (pictures, files, polls or links)")];

    fmt_number(count, number);
    (void)snprintf(words, sizeof(words),
                   "%s attachments (pictures, files, polls or links)", number);
    add(out, "saved without its ",
        assay_bytes_of(count == 1 ? "attachment (a picture, file, poll or link)"
                                  : words));
}

bool cli_post_notes(const struct assay_capture *post, struct assay_bytes link,
                    char out[CLI_POST_NOTES_SIZE])
{
    const struct assay_post_origin origin = fmt_origin_notable(post, link);

    out[0] = '\0';
    if (origin.served_by.len > 0) {
        add(out, "served by ", origin.served_by);
    }
    if (origin.first_seen.len > 0) {
        add_date(out, "first seen by the service on ", origin.first_seen);
    }
    if (origin.edited_at.len > 0) {
        add_date(out, "edited on ", origin.edited_at);
    } else if (origin.is_edited) {
        add(out, "edited", ASSAY_BYTES_NONE);
    }
    if (origin.is_translated) {
        add(out, "translated by the service", ASSAY_BYTES_NONE);
    }
    if (origin.is_forwarded) {
        add(out, "forwarded", ASSAY_BYTES_NONE);
    }
    if (origin.attachment_count > 0) {
        add_attachments(out, origin.attachment_count);
    }
    return out[0] != '\0';
}

bool cli_post_notes_line(struct cli_term *term, const char *subject,
                         const struct assay_capture *post,
                         struct assay_bytes link)
{
    char notes[CLI_POST_NOTES_SIZE];

    if (!cli_post_notes(post, link, notes)) {
        return false;
    }
    cli_put(term, CLI_WARN, "! ");
    cli_putf(term, CLI_PLAIN, "%s was ", subject);
    cli_put_text(term, CLI_PLAIN, assay_bytes_of(notes), CLI_LINE);
    cli_end(term);
    return true;
}

void cli_post_notes_tag(struct cli_term *term, const struct store_place *place)
{
    char notes[CLI_POST_NOTES_SIZE];

    if (cli_post_notes(&place->about, store_place_url(place), notes)) {
        cli_dot(term);
        cli_put_text(term, CLI_WARN, assay_bytes_of(notes), CLI_LINE);
    }
}
