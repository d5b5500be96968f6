/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A speaker that only repeats the name of the desk or of the review's author is
 * left out. So is filler, such as N/A, #REF!, a number as the rationale, or the
 * date 1899-12-30, and a source that is not an address. An address in a
 * sentence keeps its own brackets, and loses the sentence's full stop.
 *
 * If the markup has no date or no language, the verdict gets the page's, or
 * else the feed's. The claim doesn't get this language, since it may have been
 * said in another. A signed check is not changed only to add the language or
 * the feed's date.
 */
#include "cells.h"

#include "../capture/sender.h"
#include "formats/input/date.h"
#include "formats/input/typed_value.h"
#include "formats/tables/language.h"
#include "formats/tables/list_cells.h"
#include "formats/text/characters.h"
#include "formats/url/clean.h"
#include "identity.h"
#include "noise.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "protocol/utf8.h"
#include "store/url/archives.h"
#include "store/url/senders.h"
#include "store/url/split.h"

#include <stdlib.h>

#define ELLIPSIS "\u2026"
/* Bytes of a value that a message shows. */
#define SHOWN_MAX 60

/* Each look at a link costs a call of the system. */
#define SHORT_LINK_MAX 64

struct reader {
    struct import_job *job;
    struct fmt_table *table;
    struct import_entry *entry;
    bool is_wrapped;
    bool is_exact;
};

/* A cell as a record may have it; none if the cell says nothing. */
static struct assay_bytes untrimmed(const struct reader *reader,
                                    enum fmt_field field)
{
    const struct fmt_row *row = reader->entry->row;
    struct assay_bytes text =
        assay_bytes_of(field == FMT_FIELD_TITLE
                           ? fmt_table_cell_or_page(reader->table, row, field)
                           : fmt_table_cell(reader->table, row, field));

    if (assay_text_check(text, NULL) != ASSAY_OK) {
        text = import_noise_without_controls(reader->table, text);
    }
    if (reader->is_wrapped && text.len >= 2 && text.data[0] == '"' &&
        text.data[text.len - 1] == '"') {
        text = assay_ascii_slice(text, 1, text.len - 1);
    }
    const struct assay_bytes trimmed = fmt_chars_trimmed(text);
    const bool is_literal = reader->is_exact || field == FMT_FIELD_WORD;
    return (is_literal ? trimmed.len == 0
                       : import_noise_is_placeholder(trimmed))
               ? ASSAY_BYTES_NONE
               : text;
}

static struct assay_bytes text_of(const struct reader *reader,
                                  enum fmt_field field)
{
    const struct assay_bytes text = untrimmed(reader, field);

    return text.len > 0 ? fmt_chars_trimmed(text) : text;
}

static const char *complaint(const struct reader *reader, const char *subject,
                             struct assay_bytes value, const char *words)
{
    const struct assay_bytes shown =
        import_cells_shorten(reader->table, value, SHOWN_MAX);

    return fmt_table_say(reader->table, "%s \"%.*s\" %s", subject,
                         (int)shown.len, (const char *)shown.data, words);
}

static struct assay_bytes short_text_of(const struct reader *reader,
                                        enum fmt_field field, size_t len_max)
{
    const struct assay_bytes text = text_of(reader, field);

    if (text.len > len_max) {
        import_entry_note(reader->entry,
                          fmt_table_say(reader->table,
                                        "The %s is shortened to %zu bytes.",
                                        fmt_field_name(field), len_max));
    }
    return import_cells_shorten(reader->table, text, len_max);
}

static struct assay_bytes convert(const struct reader *reader,
                                  struct assay_bytes text,
                                  enum fmt_option_form form,
                                  struct fmt_remark *reason)
{
    char *value = NULL;
    enum assay_err err = fmt_typed_convert(fmt_table_keep(reader->table, text),
                                           form, &value, reason);

    if (err != ASSAY_OK) {
        fmt_table_fail(reader->table, err == ASSAY_E_NOMEM ? err : ASSAY_OK);
        return ASSAY_BYTES_NONE;
    }
    text = assay_bytes_of(fmt_table_keep(reader->table, assay_bytes_of(value)));
    free(value);
    return text;
}

static struct assay_bytes url_of(const struct reader *reader,
                                 enum fmt_field field)
{
    const struct assay_bytes text = text_of(reader, field);
    struct fmt_check_texts found;
    struct fmt_remark reason;

    if (text.len == 0 ||
        (assay_text_is_url(text) && !fmt_url_has_private(text))) {
        return text;
    }
    if (assay_ascii_has(text, 0, "=hyperlink(") &&
        fmt_lists_addresses(reader->table, text, &found) && found.count == 1) {
        return found.items[0];
    }
    const struct assay_bytes url = convert(reader, text, FMT_TEXT_URL, &reason);
    if (url.len == 0) {
        import_entry_refuse(reader->entry, complaint(reader, "The address",
                                                     text, reason.words));
    }
    return url;
}

/* Templates leave backslashes, quotes and more in a date. NULL for no day. */
static const char *lenient_day(const struct reader *reader, const char *date)
{
    const struct fmt_date_rule rule = {reader->job->map.dates, false};
    const struct assay_bytes text = assay_bytes_of(date);
    const size_t day_len = strlen("2024-04-03");
    char clean[SHOWN_MAX + 1] = "";
    struct fmt_remark unused;

    for (size_t pos = 0, len = 0; text.len <= SHOWN_MAX && pos < text.len;
         pos++) {
        if (text.data[pos] > '~' || assay_ascii_is_letter(text.data[pos]) ||
            fmt_chars_is_one_of(text.data[pos], "0123456789 +,-./:")) {
            clean[len++] = (char)text.data[pos];
        }
    }
    if (assay_text_is_date(
            assay_ascii_slice(assay_bytes_of(clean), 0, day_len))) {
        clean[day_len] = '\0';
    }
    const char *day = clean[0] != '\0'
                          ? fmt_dates_read(reader->table, clean, rule, &unused)
                          : NULL;
    return day != NULL && !import_noise_is_zero_day(day) ? day : NULL;
}

/* The day of the row's page, or else of its entry in the feed; or NULL. */
static const char *day_of_page(const struct reader *reader)
{
    const struct fmt_row *row = reader->entry->row;
    const char *day = lenient_day(reader, row->page_date);

    return day != NULL
               ? day
               : lenient_day(reader, reader->job->inputs[row->file].feed_date);
}

static struct assay_bytes date_of(const struct reader *reader,
                                  enum fmt_field field,
                                  struct fmt_date_rule rule)
{
    const struct assay_bytes text = text_of(reader, field);
    struct fmt_remark reason;

    if (text.len == 0 || (reader->is_exact && assay_text_is_date(text))) {
        return text;
    }
    const char *day = fmt_dates_read(
        reader->table, fmt_table_keep(reader->table, text), rule, &reason);
    if (day == NULL && field == FMT_FIELD_PUBLISHED &&
        assay_bytes_equal(text,
                          assay_bytes_of(reader->entry->row->page_date))) {
        day = day_of_page(reader);
    }
    if (day == NULL) {
        import_entry_refuse(reader->entry,
                            complaint(reader, "The date", text, reason.words));
    } else if (import_noise_is_zero_day(day)) {
        import_entry_note(
            reader->entry,
            complaint(reader, "The date", text,
                      "is left out: programs write it for none."));
        return ASSAY_BYTES_NONE;
    }
    return assay_bytes_of(day);
}

static struct assay_bytes language_tag(const struct reader *reader,
                                       struct assay_bytes text)
{
    const size_t code_len_max = 3;
    struct fmt_remark unused;

    if (text.len == 0 || assay_text_check(text, NULL) != ASSAY_OK) {
        return ASSAY_BYTES_NONE;
    }
    const size_t known = fmt_dictionary_find(&reader->job->map.languages, text);
    const struct assay_bytes tag =
        known != 0 ? fmt_vocabulary_tag(known)
                   : convert(reader, text, FMT_TEXT_LANG, &unused);
    if (tag.len > 0 && assay_ascii_until(tag, 0, "-") <= code_len_max) {
        return tag;
    }
    return ASSAY_BYTES_NONE;
}

static struct assay_bytes language_of(const struct reader *reader,
                                      enum fmt_field field)
{
    const struct assay_bytes text = text_of(reader, field);

    if (text.len == 0 || (reader->is_exact && assay_text_is_lang(text))) {
        return text;
    }
    const struct assay_bytes tag = language_tag(reader, text);
    if (tag.len > 0) {
        return tag;
    }
    import_entry_note(reader->entry,
                      complaint(reader, "The language", text,
                                "is left out. Use its code, such as pt-BR."));
    return ASSAY_BYTES_NONE;
}

static struct assay_bytes format_of(const struct reader *reader,
                                    enum fmt_field field)
{
    const struct assay_bytes text = text_of(reader, field);

    if (assay_ascii_is(text, FMT_FORMAT_MARKDOWN)) {
        return assay_bytes_of(FMT_FORMAT_MARKDOWN);
    }
    if (assay_ascii_is(text, FMT_FORMAT_PLAIN)) {
        return assay_bytes_of(FMT_FORMAT_PLAIN);
    }
    if (text.len > 0) {
        import_entry_refuse(reader->entry,
                            complaint(reader, "The assay-format", text,
                                      "is unknown. Use plain or markdown."));
    }
    return ASSAY_BYTES_NONE;
}

static struct assay_bytes value_of(const struct reader *reader,
                                   const struct import_cell_rules *rules,
                                   enum fmt_field field)
{
    if (rules->fields[field]->type == FMT_BODY_MARKDOWN) {
        return format_of(reader, field);
    }
    switch (rules->fields[field]->form) {
    case FMT_TEXT_NAME:
        return import_identity_without_senders(
            reader->job, short_text_of(reader, field, ASSAY_NAME_MAX));
    case FMT_TEXT_TITLE:
        return import_identity_without_senders(
            reader->job, short_text_of(reader, field, ASSAY_TITLE_MAX));
    case FMT_TEXT_URL:
        return url_of(reader, field);
    case FMT_TEXT_LANG:
        return language_of(reader, field);
    case FMT_TEXT_DATE:
        return date_of(reader, field,
                       field == FMT_FIELD_SAID ? rules->said
                                               : rules->published);
    case FMT_TEXT_LONG:
        return import_identity_without_senders(reader->job,
                                               text_of(reader, field));
    case FMT_TEXT_EXACT:
    case FMT_TEXT_TIME:
    case FMT_TEXT_CODE:
    case FMT_TEXT_CHOICE:
    case FMT_TEXT_PAIR:
    case FMT_TEXT_PATH:
        break;
    }
    return text_of(reader, field);
}

static void read_lists(const struct reader *reader, struct fmt_check *check)
{
    if (!fmt_lists_addresses(reader->table,
                             text_of(reader, FMT_FIELD_APPEARANCES),
                             &check->appearances)) {
        import_entry_note(
            reader->entry,
            "An appearance is left out: it is not a web address, or "
            "there are too many.");
    }
    if (!fmt_lists_sources(reader->table, text_of(reader, FMT_FIELD_SOURCES),
                           check)) {
        import_entry_note(reader->entry,
                          "A source is left out: it is not a web address, or "
                          "there are too many.");
    }
    if (!fmt_lists_topics(reader->table, untrimmed(reader, FMT_FIELD_TOPICS),
                          &check->topics)) {
        import_entry_note(
            reader->entry,
            "A topic is left out: it is too long or has a control character, "
            "or there are too many.");
    }
}

static void note_private_parts(const struct reader *reader,
                               struct fmt_check *check)
{
    const struct assay_bytes url = text_of(reader, FMT_FIELD_URL);
    bool has_sender = store_sender_is_in_url(url);
    struct assay_bytes places = text_of(reader, FMT_FIELD_APPEARANCES);

    check->url_as_given = fmt_url_has_private(url) ? url : ASSAY_BYTES_NONE;
    while (places.len > 0) {
        has_sender |= store_sender_is_in_url(store_url_cut(&places, " \n"));
    }
    for (size_t i = 0; i < check->source_count; i++) {
        has_sender |= store_sender_is_in_url(check->sources[i].url_as_given);
    }
    if (has_sender) {
        import_entry_note(reader->entry, "An address " STORE_SENDER_LEFT_OUT);
    }
}

static void drop_short_links(const struct reader *reader,
                             struct fmt_check *check)
{
    size_t count = 0;

    for (size_t i = 0; i < check->appearances.count; i++) {
        if (!import_cells_drop_short_link(reader->job, reader->entry,
                                          check->appearances.items[i])) {
            check->appearances.items[count++] = check->appearances.items[i];
        }
    }
    check->appearances.count = count;
    count = 0;
    for (size_t i = 0; i < check->source_count; i++) {
        if (!import_cells_drop_short_link(reader->job, reader->entry,
                                          check->sources[i].url)) {
            check->sources[count++] = check->sources[i];
        }
    }
    check->source_count = count;
}

/* Of several files, only some may have the column. */
static bool is_speaker_given(const struct import_job *job,
                             const struct import_cell_rules *rules,
                             const struct fmt_row *row)
{
    if (row->names != NULL && job->table.columns[FMT_FIELD_SPEAKER] != 0) {
        return row->names[FMT_FIELD_SPEAKER][0] != '\0';
    }
    return rules->is_speaker_given;
}

struct import_cell_rules import_cell_rules_of(const struct import_job *job)
{
    const struct fmt_table *table = &job->table;
    const char *name = fmt_table_cell(table, &table->header, FMT_FIELD_CLAIM);
    struct import_cell_rules rules = {
        .published = {job->map.dates, true},
        .said = {job->map.dates, true},
        .is_wrapped =
            assay_ascii_is(assay_bytes_of(name), "claimreview_claimreviewed"),
        .is_speaker_given = table->columns[FMT_FIELD_SPEAKER] != 0};

    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        rules.fields[field] = fmt_body_field_in(field);
    }
    for (size_t i = 0; i < table->header.count; i++) {
        rules.is_speaker_given |=
            fmt_map_usual_field(&job->map, table->header.cells[i]) ==
            FMT_FIELD_SPEAKER;
    }
    if (job->map.dates == FMT_DATES_UNKNOWN) {
        const enum fmt_date_order published =
            fmt_dates_order(table, FMT_FIELD_PUBLISHED);
        const enum fmt_date_order said = fmt_dates_order(table, FMT_FIELD_SAID);

        rules.published = (struct fmt_date_rule){published, false};
        rules.said = (struct fmt_date_rule){said, false};
    }
    return rules;
}

void import_cells_read(struct import_job *job,
                       const struct import_cell_rules *rules,
                       struct import_entry *entry)
{
    const struct reader reader = {job, &job->table, entry, rules->is_wrapped,
                                  import_cells_are_exact(job, entry)};
    struct assay_bytes *texts = entry->check.texts;

    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        if (fmt_columns[field].is_text) {
            texts[fmt_columns[field].text] = value_of(&reader, rules, field);
        }
    }
    /* Templates put the desk in where they know no speaker. */
    if (!reader.is_exact &&
        assay_bytes_equal(texts[FMT_CHECK_SPEAKER], texts[FMT_CHECK_DESK])) {
        texts[FMT_CHECK_SPEAKER] = ASSAY_BYTES_NONE;
    }
    if (store_url_is_archive(texts[FMT_CHECK_DESK])) {
        texts[FMT_CHECK_DESK] = ASSAY_BYTES_NONE;
    }
    entry->has_no_speaker = job->is_forced &&
                            is_speaker_given(job, rules, entry->row) &&
                            texts[FMT_CHECK_SPEAKER].len == 0;
    if (texts[FMT_CHECK_CLAIM_LANG].len == 0 && !reader.is_exact &&
        !entry->row->is_bare &&
        fmt_language_fits(texts[FMT_CHECK_CLAIM], texts[FMT_CHECK_LANG])) {
        texts[FMT_CHECK_CLAIM_LANG] = texts[FMT_CHECK_LANG];
    }
    entry->title =
        import_identity_without_senders(job, text_of(&reader, FMT_FIELD_TITLE));
    entry->body = texts[FMT_CHECK_RATIONALE];
    entry->headline = texts[FMT_CHECK_HEADLINE];
    texts[FMT_CHECK_RATIONALE] = ASSAY_BYTES_NONE;
    texts[FMT_CHECK_HEADLINE] = ASSAY_BYTES_NONE;
    if (!reader.is_exact) {
        entry->title = import_noise_unless_filler(entry->title);
        entry->body = import_noise_unless_filler(entry->body);
    }
    read_lists(&reader, &entry->check);
    note_private_parts(&reader, &entry->check);
    drop_short_links(&reader, &entry->check);
}

void import_cells_fill_from_page(struct import_job *job,
                                 struct import_entry *entry)
{
    const struct reader reader = {
        .job = job, .table = &job->table, .entry = entry};
    const struct fmt_row *row = entry->row;
    struct assay_bytes *texts = entry->check.texts;

    if (row->page_date == NULL || !entry->check.is_verdict ||
        import_cells_are_exact(job, entry)) {
        return;
    }
    const char *day = day_of_page(&reader);
    if (texts[FMT_CHECK_PUBLISHED].len == 0 && day != NULL &&
        fmt_date_seconds(day) <= job->now_s) {
        texts[FMT_CHECK_PUBLISHED] = assay_bytes_of(day);
    }
    if (texts[FMT_CHECK_LANG].len == 0) {
        texts[FMT_CHECK_LANG] =
            language_tag(&reader, assay_bytes_of(row->page_language));
    }
    if (texts[FMT_CHECK_LANG].len == 0) {
        texts[FMT_CHECK_LANG] = language_tag(
            &reader, assay_bytes_of(job->inputs[row->file].feed_language));
    }
}

struct assay_bytes import_cells_text(struct import_job *job,
                                     struct import_entry *entry,
                                     enum fmt_field field)
{
    const struct reader reader = {
        .job = job, .table = &job->table, .entry = entry};

    return text_of(&reader, field);
}

bool import_cells_drop_short_link(const struct import_job *job,
                                  struct import_entry *entry,
                                  struct assay_bytes url)
{
    const bool is_known = job->room.ledger != NULL &&
                          url.len <= SHORT_LINK_MAX &&
                          capture_is_short_link(job->room.ledger, url);

    if (is_known) {
        import_entry_note(
            entry, "A short link is left out: it " CAPTURE_SENDER_IN_LINK ".");
    }
    return is_known;
}

bool import_cells_are_exact(const struct import_job *job,
                            const struct import_entry *entry)
{
    return fmt_table_cell(&job->table, entry->row, FMT_FIELD_RECORD)[0] != '\0';
}

struct assay_bytes import_cells_shorten(struct fmt_table *table,
                                        struct assay_bytes text, size_t len_max)
{
    if (text.len <= len_max) {
        return text;
    }
    const size_t len = assay_utf8_prefix(text, len_max - strlen(ELLIPSIS)).len;
    char *copy = fmt_table_alloc(table, len_max + 1, 1);

    if (copy == NULL) {
        return assay_bytes_of(ELLIPSIS);
    }
    (void)snprintf(copy, len_max + 1, "%.*s" ELLIPSIS, (int)len,
                   (const char *)text.data);
    return assay_bytes_of(copy);
}
