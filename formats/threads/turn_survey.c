/* SPDX-License-Identifier: Apache-2.0 */
/*
 * In a saved page or a web archive, bylines have times too. There, turns are a
 * chat only if they have a messenger's own form, or if several people speak and
 * one of them returns.
 */
#include "turn_survey.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <stdio.h>
#include <unictype.h>

/* Lines with words before the first head that has a time. A copy may begin
 * within a message, and a transcript with its title. */
#define LEADING_LINES_MAX 50

struct counts {
    size_t leading; /* Lines with words before the first head. */
    size_t spoken;  /* Heads that words follow. */
    size_t of_chat; /* Heads that only messengers write. */
    size_t of_recording;
    size_t bare;    /* Stamps without a day. */
    size_t planned; /* Bare stamps on a quarter of an hour, as in an agenda. */
    size_t starts;  /* Lines, up to the last head, where a head could stand. */
    size_t dated;
    size_t past_day; /* Bare stamps that no time of day has, such as 44:30. */
    size_t senders;
    struct assay_bytes first_stamp;
    struct assay_bytes last_stamp;
    bool has_quoted_pair; /* Two heads are in one quotation. */
    bool is_in_quotation; /* Since the last head. */
    bool has_table_head;  /* A leading line has a tab. */
    bool is_from_zero; /* The first stamp is in a recording's first minute. */
};

static size_t index_of(const struct fmt_turn_names *names,
                       struct assay_bytes name)
{
    size_t at = 0;

    while (at < names->count && !assay_bytes_equal(names->list[at], name)) {
        at++;
    }
    return at;
}

void fmt_turn_names_add(struct fmt_turn_names *names, struct assay_bytes name)
{
    const size_t at = index_of(names, name);

    names->head_count++;
    names->capitals_count += fmt_turn_name_is_capitals(name);
    if (at < FMT_TURN_NAMES_MAX) {
        names->count += at == names->count;
        names->list[at] = name;
        names->recurring_count += ++names->uses[at] == 2;
    }
}

bool fmt_turn_names_recur(const struct fmt_turn_names *names,
                          struct assay_bytes name)
{
    const size_t at = index_of(names, name);

    return at < names->count && names->uses[at] > 1;
}

static bool ends_with(struct assay_bytes text, struct assay_bytes end)
{
    return end.len <= text.len &&
           assay_bytes_equal(
               end, assay_ascii_slice(text, text.len - end.len, text.len));
}

size_t fmt_turn_names_find(const struct fmt_turn_names *names,
                           struct assay_bytes words)
{
    for (size_t colon = assay_ascii_until(words, 0, ":"); colon < words.len;
         colon = assay_ascii_until(words, colon + 1, ":")) {
        for (size_t i = 0; i < names->count; i++) {
            const struct assay_bytes name = names->list[i];

            if (name.len > 0 &&
                ends_with(assay_ascii_slice(words, 0, colon), name) &&
                fmt_turn_line_is_closed(
                    assay_ascii_slice(words, 0, colon - name.len))) {
                return colon - name.len;
            }
        }
    }
    return words.len;
}

struct assay_bytes fmt_turn_line(struct assay_bytes *rest,
                                 bool *ends_paragraph_out)
{
    const size_t end = assay_ascii_until(*rest, 0, "\r\n\f");
    const struct assay_bytes line = assay_ascii_slice(*rest, 0, end);
    const size_t gap = assay_ascii_has(*rest, end, "\r\n") ? 2 : 1;

    *ends_paragraph_out = assay_ascii_at(*rest, end) == '\f';
    *rest = assay_ascii_slice(*rest, end + gap, rest->len);
    return line;
}

bool fmt_turn_line_is_closed(struct assay_bytes line)
{
    line = fmt_chars_trimmed(line);
    const uint32_t last = line.len > 0 ? fmt_chars_take_last(&line) : '.';

    return uc_is_property_sentence_terminal(last) || last == 0x2026 ||
           last == ')' || last == ']' || uc_is_property_dash(last) ||
           uc_is_property_quotation_mark(last);
}

bool fmt_turn_date_read(struct assay_bytes stamp, struct fmt_stamp *date_out)
{
    char line[128];

    (void)snprintf(line, sizeof(line), "[%.*s]", (int)stamp.len,
                   stamp.len > 0 ? (const char *)stamp.data : "");
    const bool has_date =
        fmt_stamp_read(assay_bytes_of(line), date_out) && date_out->has_year;

    date_out->rest = ASSAY_BYTES_NONE;
    return has_date;
}

static bool is_on_quarter(struct assay_bytes stamp)
{
    const size_t colon = assay_ascii_until(stamp, 0, ":");
    const struct assay_bytes minutes =
        assay_ascii_slice(stamp, colon + 1, stamp.len);

    return assay_ascii_is(minutes, "00") || assay_ascii_is(minutes, "15") ||
           assay_ascii_is(minutes, "30") || assay_ascii_is(minutes, "45");
}

static bool is_past_day(struct assay_bytes stamp)
{
    return assay_ascii_at(stamp, 2) == ':' && memcmp(stamp.data, "24", 2) > 0;
}

static bool begins_with(struct assay_bytes stamp, const char *const *starts)
{
    while (*starts != NULL && !assay_ascii_has(stamp, 0, *starts)) {
        starts++;
    }
    return *starts != NULL;
}

static void note_head(struct fmt_turn_survey *survey, struct counts *counts,
                      const struct fmt_turn_head *head)
{
    const bool is_bare = fmt_turn_stamp_is_bare(head->stamp);
    struct fmt_stamp date;

    if (survey->names.head_count == 0) {
        counts->first_stamp = head->stamp;
        counts->is_from_zero =
            begins_with(head->stamp, (const char *[]){"0:", "00:", NULL});
    }
    fmt_turn_names_add(&survey->names, head->name);
    counts->has_quoted_pair |= counts->is_in_quotation;
    counts->is_in_quotation = true;
    counts->of_chat += head->is_of_chat;
    counts->of_recording += head->is_of_recording;
    counts->senders += head->names_sender;
    counts->planned += is_bare && is_on_quarter(head->stamp) &&
                       !assay_bytes_equal(head->stamp, counts->last_stamp);
    counts->past_day += is_bare && is_past_day(head->stamp);
    counts->bare += is_bare;
    counts->last_stamp = head->stamp;
    if (fmt_turn_date_read(head->stamp, &date)) {
        fmt_chat_dates_note(&survey->dates, &date);
        counts->dated++;
    }
}

static struct counts count_heads(struct assay_bytes text,
                                 struct fmt_turn_survey *survey)
{
    const bool has_times = survey->form != FMT_TURN_NAME;
    struct counts counts = {.leading = 0};
    struct fmt_turn_head head;
    size_t starts = 0;
    bool may_start = true;
    bool awaits_words = false;

    while (text.len > 0 &&
           (!has_times || counts.leading <= LEADING_LINES_MAX)) {
        bool ends_paragraph = false;
        const struct assay_bytes line = fmt_turn_line(&text, &ends_paragraph);
        const bool is_head =
            (has_times || may_start) &&
            fmt_turn_head_read(survey->form, line, &text, &head);
        const struct assay_bytes words =
            is_head ? head.words : assay_ascii_trim(line);

        counts.is_in_quotation &=
            words.len == 0 || assay_ascii_at(line, 0) == '>';
        if (is_head) {
            note_head(survey, &counts, &head);
            counts.starts = ++starts;
        } else if (words.len > 0 && survey->names.head_count == 0) {
            counts.leading++;
            counts.has_table_head |=
                assay_ascii_until(line, 0, "\t") < line.len;
        } else {
            starts += may_start && words.len > 0;
        }
        counts.spoken += (is_head || awaits_words) && words.len > 0;
        awaits_words = (is_head || awaits_words) && words.len == 0;
        may_start = is_head || ends_paragraph || fmt_turn_line_is_closed(line);
    }
    return counts;
}

/* An article may have a few paragraphs that begin with "Photo:" or "Note:". */
static bool is_debate(const struct fmt_turn_names *names,
                      const struct counts *counts)
{
    const bool are_capitals = names->capitals_count == names->head_count;

    if (names->recurring_count >= 2) {
        return 3 * names->head_count >= counts->starts;
    }
    return names->recurring_count == 1 && names->head_count >= 3 &&
           (names->count > 1 || are_capitals) &&
           4 * names->head_count >= 3 * counts->starts;
}

static bool has_turns(const struct fmt_turn_survey *survey,
                      const struct counts *counts)
{
    const struct fmt_turn_names *names = &survey->names;
    const size_t count = names->head_count;

    if (counts->spoken == 0 || 2 * counts->spoken < count) {
        return false;
    }
    if (survey->form == FMT_TURN_TIME_NAME && counts->has_table_head) {
        return false;
    }
    if (survey->form == FMT_TURN_NAME) {
        return is_debate(names, counts);
    }
    if (survey->form == FMT_TURN_TIME) {
        return count >= 3 && counts->is_from_zero;
    }
    /* The lines of captions that were copied are above a time, too. */
    if (survey->form == FMT_TURN_NAME_ABOVE && counts->is_from_zero &&
        2 * names->count > count) {
        return false;
    }
    if (counts->planned == count && counts->of_chat == 0 &&
        !counts->is_from_zero && counts->of_recording == 0) {
        return false;
    }
    if (counts->of_chat >= 2 || names->recurring_count > 0 ||
        (survey->form == FMT_TURN_QUOTED && counts->has_quoted_pair)) {
        return true;
    }
    /* A short copy begins with its first message, or with a table's heading. */
    const bool is_timed_twice =
        count >= 2 &&
        (counts->dated == count || survey->form == FMT_TURN_NAME_ABOVE);
    const bool may_have_heading =
        survey->form == FMT_TURN_TIME_NAME && counts->dated == count;

    return counts->leading <= (size_t)may_have_heading &&
           counts->spoken == count && (counts->of_chat == 1 || is_timed_twice);
}

/* Whether the stamps are surely moments of a recording. */
static bool is_recording(const struct counts *counts, size_t count)
{
    static const char *const zero[] = {"0:00", "00:00", NULL};
    static const char *const early[] = {"0:", "00:", "01:", "02:", "03:", NULL};

    if (counts->bare < count || counts->senders > 0) {
        return false;
    }
    return counts->past_day > 0 || begins_with(counts->first_stamp, zero) ||
           (counts->of_recording == count &&
            begins_with(counts->first_stamp, early));
}

static bool may_be_bylines(const struct fmt_turn_names *names,
                           const struct counts *counts)
{
    const bool is_conversation = names->count > 1 && names->recurring_count > 0;
    const bool is_of_messenger =
        2 * counts->of_chat > names->head_count &&
        (names->head_count > 2 || counts->leading == 0);

    return !is_conversation && !is_of_messenger;
}

static bool is_chat(const struct fmt_turn_survey *survey,
                    const struct counts *counts)
{
    const size_t count = survey->names.head_count;
    const bool has_moments = counts->is_from_zero && counts->bare == count;
    const bool are_capitals = survey->names.capitals_count == count &&
                              survey->form != FMT_TURN_NAME_BRACKETS;

    if (survey->form >= FMT_TURN_TIME || is_recording(counts, count)) {
        return false;
    }
    return 2 * counts->of_chat > count ||
           !(has_moments || (are_capitals && count > 1));
}

bool fmt_turn_survey_make(struct assay_bytes text,
                          struct fmt_turn_survey *survey_out)
{
    for (enum fmt_turn_form form = 0; form < FMT_TURN_FORM_COUNT; form++) {
        *survey_out = (struct fmt_turn_survey){.form = form};
        const struct counts counts = count_heads(text, survey_out);

        if (has_turns(survey_out, &counts)) {
            survey_out->is_chat = is_chat(survey_out, &counts);
            survey_out->may_be_bylines =
                may_be_bylines(&survey_out->names, &counts);
            return true;
        }
    }
    return false;
}
