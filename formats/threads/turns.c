/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Texts in which people take turns: transcripts, captions and copied chats. A
 * turn has a name, a time and words, and becomes a post. In a transcript, one
 * speaker's cues or lines are joined, since a sentence may run across them.
 *
 * A line that rolls up in automatic captions is read once. If a line may begin
 * somebody else's turn, as a briefing's "Q" or "van der Berg:" does, the words
 * from there on have no speaker. In captions, a whole turn loses its speaker if
 * a dash follows a sentence, a bracket or a quotation within a line.
 */
#include "services.h"

#include "../text/characters.h"
#include "cues.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "time_labels.h"
#include "turn_survey.h"

#include <unictype.h>

struct reader {
    struct fmt_collector *collector;
    struct fmt_turn_survey *survey;
    struct fmt_post_facts facts; /* Of the present turn. */
    struct assay_bytes name;
};

static void end_turn(struct reader *reader)
{
    struct fmt_collector *collector = reader->collector;

    if (collector->own.text.len > 0) {
        reader->facts.id =
            fmt_collector_format(collector, "%zu", collector->count + 1);
        reader->facts.has_quote_marks = reader->survey->is_chat;
        fmt_collector_add(collector, &reader->facts);
    }
}

static void begin_turn(struct reader *reader, const struct fmt_turn_head *head)
{
    struct fmt_collector *collector = reader->collector;
    struct fmt_stamp date;

    end_turn(reader);
    reader->name = head->name;
    reader->facts = (struct fmt_post_facts){
        .author = fmt_collector_copy(collector, head->name)};
    if (fmt_turn_date_read(head->stamp, &date)) {
        reader->facts.time =
            fmt_chat_dates_time(collector, &reader->survey->dates, &date);
    } else if (!reader->survey->is_chat) {
        reader->facts.moment = fmt_collector_copy(collector, head->stamp);
    }
}

/* Words that may be somebody else's are nobody's. */
static void begin_unnamed_turn(struct reader *reader)
{
    begin_turn(reader, &(struct fmt_turn_head){.is_of_chat = false});
}

static void add_words(struct reader *reader, struct assay_bytes words)
{
    struct assay_lines *own = &reader->collector->own;
    const size_t end = reader->survey->is_chat
                           ? words.len
                           : fmt_turn_names_find(&reader->survey->names, words);

    assay_lines_add(own, assay_ascii_slice(words, 0, end));
    if (end < words.len) {
        begin_unnamed_turn(reader);
        assay_lines_add(own, assay_ascii_slice(words, end, words.len));
    }
    assay_lines_break(own);
}

static void add_head(struct reader *reader, const struct fmt_turn_head *head,
                     bool is_name_doubtful)
{
    struct assay_lines *own = &reader->collector->own;

    if (reader->survey->is_chat || own->text.len == 0 ||
        !assay_bytes_equal(head->name, reader->name)) {
        begin_turn(reader, head);
    } else if (head->stamp.len > 0) {
        own->gap = '\n'; /* An empty line before a time ends no paragraph. */
    }
    if (is_name_doubtful) {
        reader->facts.author = "";
    }
    if (head->words.len > 0) {
        add_words(reader, head->words);
    }
}

/* Where heads have times, "New York: taxes" may go on from the line above. */
static bool may_be_unread_head(const struct fmt_turn_survey *survey,
                               struct assay_bytes line, bool may_start)
{
    const struct assay_bytes name =
        assay_ascii_slice(line, 0, assay_ascii_until(line, 0, ":"));

    return !survey->is_chat && fmt_turn_line_may_be_head(line) &&
           (survey->form == FMT_TURN_NAME || may_start ||
            fmt_turn_name_is_capitals(name));
}

static void read_lines(struct reader *reader, struct assay_bytes text)
{
    const struct fmt_turn_survey *survey = reader->survey;
    struct fmt_turn_head head;
    bool may_start = true;
    bool awaits_words = false;

    while (text.len > 0 && reader->collector->err == ASSAY_OK) {
        bool ends_paragraph = false;
        const struct assay_bytes line = fmt_turn_line(&text, &ends_paragraph);
        const bool is_head =
            fmt_turn_head_read(survey->form, line, &text, &head) &&
            (survey->form != FMT_TURN_NAME || may_start ||
             fmt_turn_names_recur(&survey->names, head.name));

        if (!is_head && !awaits_words &&
            may_be_unread_head(survey, line, may_start)) {
            begin_unnamed_turn(reader);
        }
        if (is_head) {
            add_head(reader, &head, false);
            awaits_words = head.words.len == 0;
        } else if (!awaits_words || assay_ascii_trim(line).len > 0) {
            add_words(reader, line);
            awaits_words = false;
        }
        if (ends_paragraph && !awaits_words) {
            assay_lines_end_paragraph(&reader->collector->own);
        }
        may_start = ends_paragraph || fmt_turn_line_is_closed(line);
    }
    end_turn(reader);
}

/* A line of fmt_cues_read. ">>" says that somebody else speaks. */
struct spoken {
    struct fmt_turn_head head; /* With the voice as its name. */
    bool is_new_speaker;
};

static struct spoken take_spoken(struct assay_bytes *lines)
{
    const struct assay_bytes line = assay_ascii_line(lines);
    const size_t voice = assay_ascii_until(line, 0, "\t") + 1;
    const size_t words = assay_ascii_until(line, voice, "\t") + 1;
    const bool has_mark = assay_ascii_has(line, words, ">> ");

    return (struct spoken){{.stamp = assay_ascii_slice(line, 0, voice - 1),
                            .name = assay_ascii_slice(line, voice, words - 1),
                            .words = assay_ascii_slice(
                                line, words + (has_mark ? 3 : 0), line.len)},
                           has_mark};
}

/* Meeting programs put a name before each cue; television, before each turn. */
enum labels { LABELS_NONE, LABELS_OF_TURNS, LABELS_OF_CUES };

static bool read_label(enum labels labels, const struct spoken *spoken,
                       struct fmt_turn_head *label)
{
    const struct assay_bytes words = spoken->head.words;

    if (labels == LABELS_OF_CUES) {
        return spoken->head.stamp.len > 0 && fmt_turn_label_read(words, label);
    }
    return labels == LABELS_OF_TURNS &&
           fmt_turn_head_read(FMT_TURN_NAME, words, NULL, label);
}

static enum labels find_labels(struct assay_bytes lines,
                               struct fmt_turn_names *names_out)
{
    struct fmt_turn_names names = {.count = 0};
    struct fmt_turn_head label;
    size_t cue_count = 0;
    size_t labelled_count = 0;
    bool has_marked = false;

    while (lines.len > 0) {
        const struct spoken spoken = take_spoken(&lines);

        cue_count += spoken.head.stamp.len > 0;
        labelled_count += read_label(LABELS_OF_CUES, &spoken, &label);
        if (read_label(LABELS_OF_TURNS, &spoken, &label)) {
            fmt_turn_names_add(&names, label.name);
            has_marked |= spoken.is_new_speaker;
        }
    }
    const bool are_all =
        labelled_count >= 2 && 10 * labelled_count >= 9 * cue_count;

    if (!are_all && !has_marked && names.recurring_count < 2) {
        return LABELS_NONE;
    }
    *names_out = names;
    return are_all ? LABELS_OF_CUES : LABELS_OF_TURNS;
}

static bool has_dash(struct assay_bytes words, size_t pos)
{
    return pos < words.len && uc_is_property_dash(assay_text_next(words, &pos));
}

static bool ends_with_quotation(const struct reader *reader)
{
    struct assay_bytes text = assay_buffer_bytes(&reader->collector->own.text);

    return uc_is_property_quotation_mark(fmt_chars_take_last(&text));
}

/* Subtitles also mark another speaker by "- words" or "[Bob] words". */
static bool may_be_other_speaker(const struct reader *reader,
                                 struct assay_bytes words)
{
    const bool has_label = assay_ascii_at(words, 0) == '[' &&
                           assay_ascii_until(words, 0, "]") + 1 < words.len;

    return (has_label ||
            (has_dash(words, 0) && !ends_with_quotation(reader))) &&
           fmt_turn_line_is_closed(
               assay_buffer_bytes(&reader->collector->own.text));
}

/* Within a line, or behind a quotation, a dash may begin another speaker's
 * words, or deny those before it. So such a turn is not cut, but loses its
 * name. */
static bool has_doubtful_dash(const struct reader *reader,
                              struct assay_bytes words)
{
    for (size_t pos = 1; pos < words.len; pos++) {
        if (words.data[pos - 1] == ' ' && has_dash(words, pos) &&
            fmt_turn_line_is_closed(assay_ascii_slice(words, 0, pos))) {
            return true;
        }
    }
    return has_dash(words, 0) && ends_with_quotation(reader);
}

static void read_spoken(struct reader *reader, struct assay_bytes lines)
{
    const enum labels labels = find_labels(lines, &reader->survey->names);
    struct assay_bytes moment = ASSAY_BYTES_NONE;
    struct fmt_turn_head label;
    bool has_voices = false;

    while (lines.len > 0 && reader->collector->err == ASSAY_OK) {
        struct spoken spoken = take_spoken(&lines);
        struct fmt_turn_head *head = &spoken.head;
        const bool begins_cue = head->stamp.len > 0;

        has_voices |= head->name.len > 0;
        if (head->name.len == 0 && read_label(labels, &spoken, &label)) {
            head->name = label.name;
            head->words = label.words;
        }
        /* Where each cue has its name, one without is nobody's. */
        const bool is_unnamed =
            spoken.is_new_speaker ||
            may_be_other_speaker(reader, head->words) ||
            (begins_cue && (has_voices || labels == LABELS_OF_CUES));

        if (head->name.len == 0 && !is_unnamed) {
            head->name = reader->name;
        }
        moment = begins_cue ? head->stamp : moment;
        head->stamp = moment;
        if (spoken.is_new_speaker) {
            begin_turn(reader, head);
        }
        add_head(reader, head, has_doubtful_dash(reader, head->words));
    }
    end_turn(reader);
}

static void read_captions(struct reader *reader, struct assay_bytes text)
{
    struct assay_buffer lines = {0};

    fmt_cues_read(text, &lines);
    fmt_collector_fail(reader->collector, assay_buffer_err(&lines));
    read_spoken(reader, assay_buffer_bytes(&lines));
    assay_buffer_clear(&lines);
}

static void read_transcript(struct fmt_collector *collector,
                            struct assay_bytes text)
{
    struct fmt_turn_survey survey = {.is_chat = false};
    struct reader reader = {.collector = collector, .survey = &survey};
    struct assay_buffer unlabelled = {0};

    /* It must not hide the chat that comes later in the file. */
    if (collector->is_in_zip) {
        return;
    }
    if (fmt_cues_are_in(text)) {
        read_captions(&reader, text);
    } else if (fmt_time_labels_remove(text, &unlabelled)) {
        survey.form = FMT_TURN_TIME;
        collector->thread.has_time_labels = true;
        fmt_collector_fail(collector, assay_buffer_err(&unlabelled));
        read_lines(&reader, assay_buffer_bytes(&unlabelled));
    } else if (fmt_turn_survey_make(text, &survey) && !survey.is_chat) {
        read_lines(&reader, text);
    }
    assay_buffer_clear(&unlabelled);
    collector->thread.is_transcript = collector->count > 0;
}

static void read_chat(struct fmt_collector *collector, struct assay_bytes text)
{
    struct fmt_turn_survey survey;
    struct reader reader = {.collector = collector, .survey = &survey};

    if (collector->file_origin == FMT_FILE_FETCHED || fmt_cues_are_in(text) ||
        !fmt_turn_survey_make(text, &survey) || !survey.is_chat) {
        return;
    }
    if (collector->file_origin == FMT_FILE_LOCAL || !survey.may_be_bylines) {
        read_lines(&reader, text);
    }
}

const struct fmt_service fmt_copied_chat = {
    .name = "Chat", .is_chat = true, .read_text = read_chat};
const struct fmt_service fmt_transcript = {.name = "Transcript",
                                           .read_text = read_transcript};
