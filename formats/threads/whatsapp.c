/* SPDX-License-Identifier: Apache-2.0 */
/* WhatsApp: exports, and messages that were copied. */
#include "services.h"

#include "../text/characters.h"
#include "chat_dates.h"
#include "protocol/reading/ascii.h"

#define MARK "\xe2\x80\x8e" /* iOS puts it before words that are the app's. */
#define NAME_LEN_MAX 160
/* A part of an export may begin within a message. */
#define LEADING_LINES_MAX 50

static const char *const deleted[] = {"this message was deleted",
                                      "you deleted this message",
                                      "diese nachricht wurde gelöscht",
                                      "du hast diese nachricht gelöscht",
                                      "se eliminó este mensaje",
                                      "eliminaste este mensaje",
                                      "ce message a été supprimé",
                                      "vous avez supprimé ce message",
                                      "mensagem apagada",
                                      "esta mensagem foi apagada",
                                      "questo messaggio è stato eliminato",
                                      "dit bericht is verwijderd",
                                      "pesan ini dihapus",
                                      NULL};
static const char *const edited[] = {"<this message was edited",
                                     "<diese nachricht wurde bearbeitet",
                                     "<se editó este mensaje",
                                     "<ce message a été modifié",
                                     "<mensagem editada",
                                     "<questo messaggio è stato modificato",
                                     NULL};

struct survey {
    struct fmt_stamp first;
    size_t stamp_count;
    size_t named_count;
    size_t leading_count;
    struct fmt_chat_dates dates;
};

/* As in: Ann changed the subject to "Ferry: news". */
static bool has_open_quote(struct assay_bytes text)
{
    static const char *const marks[] = {"\"", "“", "”", "„", "«", "»"};
    size_t count = 0;

    for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++) {
        for (size_t pos = assay_ascii_find(text, 0, marks[i]); pos < text.len;
             pos = assay_ascii_find(text, pos + 1, marks[i])) {
            count++;
        }
    }
    return count % 2 == 1;
}

/* Takes the sender off a line. Notices of the app have none. */
static struct assay_bytes take_name(struct assay_bytes *rest)
{
    const struct assay_bytes head = assay_ascii_slice(*rest, 0, NAME_LEN_MAX);
    size_t words = 0;
    size_t end = fmt_stamp_find(head, ": ", &words);

    if (end == head.len) {
        end = assay_ascii_until(head, 0, ":");
    }
    struct assay_bytes name =
        fmt_chars_trimmed(assay_ascii_slice(head, 0, end));

    if (end == head.len || (has_open_quote(name) && !has_open_quote(*rest))) {
        return ASSAY_BYTES_NONE;
    }
    *rest = fmt_chars_trimmed(assay_ascii_slice(*rest, end + 1, rest->len));
    return name;
}

/* Messages that were pasted into a message have stamps of another form. */
static bool begins_message(const struct survey *survey, struct assay_bytes line,
                           struct fmt_stamp *stamp)
{
    return fmt_stamp_read(line, stamp) &&
           (survey->stamp_count == 0 ||
            (stamp->has_brackets == survey->first.has_brackets &&
             stamp->has_year == survey->first.has_year));
}

static void survey_lines(struct assay_bytes rest, struct survey *survey)
{
    struct fmt_stamp stamp;

    while (rest.len > 0 && survey->leading_count <= LEADING_LINES_MAX) {
        if (!begins_message(survey, assay_ascii_line(&rest), &stamp)) {
            survey->leading_count += survey->stamp_count == 0;
            continue;
        }
        if (survey->stamp_count++ == 0) {
            survey->first = stamp;
        }
        survey->named_count += take_name(&stamp.rest).len > 0;
        fmt_chat_dates_note(&survey->dates, &stamp);
    }
}

/* Whether a text is one of the phrases, but for its last signs. */
static bool is_phrase(struct assay_bytes text, const char *const *phrases)
{
    while (text.len > 0 && fmt_chars_is_one_of(text.data[text.len - 1], ".>")) {
        text.len--;
    }
    while (*phrases != NULL && !assay_ascii_is(text, *phrases)) {
        phrases++;
    }
    return *phrases != NULL;
}

static void add_line(struct fmt_collector *collector, struct assay_bytes line,
                     struct fmt_post_facts *facts)
{
    size_t end = line.len;

    while (end > 0 && line.data[end - 1] != '<') {
        end--;
    }
    if (end > 0 &&
        is_phrase(assay_ascii_slice(line, end - 1, line.len), edited)) {
        facts->is_edited = true;
        line.len = end - 1;
    }
    assay_lines_break(&collector->own);
    for (size_t pos = 0; pos < line.len; pos = end + strlen(MARK)) {
        end = assay_ascii_find(line, pos, MARK);
        assay_lines_add(&collector->own, assay_ascii_slice(line, pos, end));
    }
}

/* iOS marks the whole line. Android writes "<Media omitted>", or a name such as
 * "IMG-20260314-WA0001.jpg" with a remark in brackets. */
static bool has_attachment(struct assay_bytes line, struct assay_bytes words)
{
    const int last = assay_ascii_at(words, words.len - 1);
    const size_t name_end = assay_ascii_until(words, 0, " ");

    return (assay_ascii_has(line, 0, MARK "[") &&
            assay_ascii_contains(words, MARK)) ||
           (assay_ascii_at(words, 0) == '<' && last == '>') ||
           (assay_ascii_find(words, 0, "-wa") < name_end && last == ')' &&
            assay_ascii_has(words, name_end, " ("));
}

static void end_message(struct fmt_collector *collector,
                        struct fmt_post_facts *facts)
{
    if (facts->author != NULL) {
        facts->id =
            fmt_collector_format(collector, "%zu", collector->count + 1);
        facts->is_deleted =
            is_phrase(assay_buffer_bytes(&collector->own.text), deleted);
        if (facts->is_deleted) {
            facts->attachment_count = 0;
        }
        facts->has_quote_marks = true;
        fmt_words_strike(&collector->own, "~");
        fmt_collector_add(collector, facts);
    }
    *facts = (struct fmt_post_facts){0};
}

/* A last line that has begun with a date, and has not got to its words. */
static bool is_cut_line(const struct survey *survey, struct assay_bytes line)
{
    const char separator[] = {survey->first.separator, '\0'};
    size_t len = 0;

    while (
        fmt_chars_is_one_of(assay_ascii_at(line, len), "[0123456789./-,: ")) {
        len++;
    }
    return len == line.len &&
           assay_ascii_until(line, 0, separator) + 1 < line.len &&
           assay_ascii_until(line, 0, separator) < 6;
}

static void read_text(struct fmt_collector *collector, struct assay_bytes text)
{
    struct survey survey = {0};
    struct fmt_post_facts facts = {0};
    struct fmt_stamp stamp;

    survey_lines(text, &survey);
    if (survey.named_count == 0 ||
        (survey.leading_count > 1 && survey.named_count < 2)) {
        return;
    }
    const bool has_last_break = text.data[text.len - 1] == '\n';

    if (survey.leading_count > 0) {
        facts.author = "";
        fmt_collector_problem(collector,
                              "The export is cut off at its beginning, so its "
                              "first lines have no sender.");
    }
    while (text.len > 0) {
        struct assay_bytes line = assay_ascii_line(&text);
        bool is_cut = is_cut_line(&survey, line);

        if (begins_message(&survey, line, &stamp)) {
            const struct assay_bytes name = take_name(&stamp.rest);

            end_message(collector, &facts);
            facts.attachment_count = has_attachment(line, stamp.rest);
            line = stamp.rest;
            is_cut = name.len == 0;
            if (name.len > 0) {
                facts.author = fmt_collector_copy(collector, name);
                facts.time =
                    fmt_chat_dates_time(collector, &survey.dates, &stamp);
            }
        }
        if (is_cut && text.len == 0 && !has_last_break) {
            fmt_collector_problem(collector,
                                  "The export seems to be cut off in its last "
                                  "line. Export it again.");
        } else if (facts.author != NULL) {
            add_line(collector, line, &facts);
        }
    }
    end_message(collector, &facts);
}

const struct fmt_service fmt_whatsapp = {
    .name = "WhatsApp", .is_chat = true, .read_text = read_text};
