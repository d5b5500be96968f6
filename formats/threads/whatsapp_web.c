/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chat.md, which WhatsApp Web exports beside chat.txt. Each day has a heading,
 * and a message begins as in "[9:20 PM] **Ann:** Hello".
 */
#include "services.h"

#include "../input/date_words.h"
#include "../text/characters.h"
#include "chat_stamp.h"
#include "protocol/reading/ascii.h"

#include <stdio.h>

#define TITLE "# whatsapp chat export:"
#define NAME_END ":**"
#define HEAD_LEN_MAX 256 /* Of a time and a name. */
#define HEADING_LEN_MAX 64

struct reading {
    unsigned date[3]; /* Day, month and year, of the last heading; or zeros. */
    struct fmt_post_facts facts; /* Without an author between messages. */
};

/* Takes "March 27, 2026" or "27 March 2026", also in other languages. */
static bool read_date(struct assay_bytes line, unsigned date_out[3])
{
    char heading[HEADING_LEN_MAX + 1] = "";

    memset(date_out, 0, 3 * sizeof(*date_out));
    memcpy(heading, line.data, assay_ascii_slice(line, 0, HEADING_LEN_MAX).len);
    fmt_chars_lower(heading);
    for (struct assay_bytes rest = assay_bytes_of(heading); rest.len > 0;) {
        const size_t end = assay_ascii_until(rest, 0, " ,.");
        const struct assay_bytes word = assay_ascii_slice(rest, 0, end);
        uint64_t number = 0;

        if (fmt_chars_number(word, 4, &number)) {
            date_out[word.len == 4 ? 2 : 0] = (unsigned)number;
        } else if (date_out[1] == 0 && !fmt_date_word_is_weekday(word)) {
            date_out[1] = (unsigned)fmt_date_word_months(word).first;
        }
        rest = assay_ascii_slice(rest, end + 1, rest.len);
    }
    return date_out[0] > 0 && date_out[1] > 0 && date_out[2] > 0;
}

/* Takes the time off a line. With any date before it, it is a phone's stamp. */
static bool take_clock(struct assay_bytes *line, struct fmt_stamp *stamp_out)
{
    const struct assay_bytes head = assay_ascii_slice(*line, 0, HEAD_LEN_MAX);
    const size_t end = assay_ascii_find(head, 0, "] ");
    char dated[2 * HEAD_LEN_MAX];

    if (assay_ascii_at(head, 0) != '[' || end == head.len) {
        return false;
    }
    (void)snprintf(dated, sizeof(dated), "[1/1/2026, %.*s", (int)end,
                   (const char *)head.data + 1);
    if (!fmt_stamp_read(assay_bytes_of(dated), stamp_out)) {
        return false;
    }
    *line = assay_ascii_slice(*line, end + 2, line->len);
    return true;
}

/* Notices of the app have no sender. */
static struct assay_bytes take_name(struct assay_bytes *line)
{
    const struct assay_bytes head = assay_ascii_slice(*line, 0, HEAD_LEN_MAX);
    const size_t end = assay_ascii_find(head, 0, NAME_END);

    if (!assay_ascii_has(head, 0, "**") || end == head.len) {
        return ASSAY_BYTES_NONE;
    }
    *line = assay_ascii_trim(
        assay_ascii_slice(*line, end + strlen(NAME_END), line->len));
    return assay_ascii_slice(head, 2, end);
}

/* A transcript's turns look alike, so a part without the title needs a day's
 * heading and a time of day, with AM or PM. */
static bool is_export(struct assay_bytes text)
{
    struct fmt_stamp stamp;
    unsigned date[3];
    bool has_day = false;

    while (text.len > 0) {
        struct assay_bytes line = assay_ascii_line(&text);
        const size_t end = assay_ascii_until(line, 0, "]");
        const bool has_half = end > 0 && assay_ascii_has(line, end - 1, "m]");

        if (assay_ascii_has(line, 0, TITLE) ||
            (has_day && has_half && take_clock(&line, &stamp) &&
             take_name(&line).len > 0)) {
            return true;
        }
        has_day |= assay_ascii_has(line, 0, "## ") && read_date(line, date);
    }
    return false;
}

/* Takes off the labels that the app puts before a message's words. */
static void take_labels(struct assay_bytes *line, struct fmt_post_facts *facts)
{
    static const char *const media[] = {
        "[image]",         "[video]",    "[audio]",   "[voice message]",
        "[video message]", "[document]", "[sticker]", "[gif]"};

    if (assay_ascii_has(*line, 0, "[forwarded]") ||
        assay_ascii_has(*line, 0, "[forwarded many times]")) {
        facts->is_forwarded = true;
        *line = assay_ascii_trim(assay_ascii_slice(
            *line, assay_ascii_until(*line, 0, "]") + 1, line->len));
    }
    for (size_t i = 0; i < sizeof(media) / sizeof(media[0]); i++) {
        facts->attachment_count += assay_ascii_has(*line, 0, media[i]);
    }
    facts->is_deleted |= assay_ascii_is(*line, "_this message was deleted_") ||
                         assay_ascii_is(*line, "_you deleted this message_");
}

static void end_message(struct fmt_collector *collector,
                        struct fmt_post_facts *facts)
{
    if (facts->author != NULL) {
        facts->id =
            fmt_collector_format(collector, "%zu", collector->count + 1);
        facts->has_quote_marks = true;
        fmt_words_strike(&collector->own, "~");
        fmt_collector_add(collector, facts);
    }
    *facts = (struct fmt_post_facts){0};
}

static void read_line(struct fmt_collector *collector, struct reading *reading,
                      struct assay_bytes line)
{
    struct fmt_post_facts *facts = &reading->facts;
    char time[FMT_STAMP_TIME_SIZE];
    struct fmt_stamp stamp;

    if (take_clock(&line, &stamp)) {
        const struct assay_bytes name = take_name(&line);

        end_message(collector, facts);
        memcpy(stamp.date, reading->date, sizeof(stamp.date));
        if (name.len > 0) {
            facts->author = fmt_collector_copy(collector, name);
        }
        if (fmt_stamp_time(&stamp, FMT_STAMP_DAY_FIRST, time)) {
            facts->time = fmt_collector_copy(collector, assay_bytes_of(time));
        }
    }
    if (facts->author != NULL) {
        take_labels(&line, facts);
        assay_lines_break(&collector->own);
        assay_lines_add(&collector->own, line);
    }
}

static void read_text(struct fmt_collector *collector, struct assay_bytes text)
{
    struct reading reading = {0};

    if (!is_export(text)) {
        return;
    }
    /* Even an export without messages names the chat's members. */
    collector->thread.is_chat = true;
    while (text.len > 0) {
        const struct assay_bytes line = assay_ascii_line(&text);
        const bool has_year = assay_ascii_contains(line, " 20");

        if (assay_ascii_has(line, 0, "## ") && has_year) {
            end_message(collector, &reading.facts);
            (void)read_date(line, reading.date);
        } else if (!assay_ascii_is(line, "---")) {
            read_line(collector, &reading, line);
        }
    }
    end_message(collector, &reading.facts);
}

const struct fmt_service fmt_whatsapp_web = {
    .name = "WhatsApp", .is_chat = true, .read_text = read_text};
