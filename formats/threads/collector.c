/* SPDX-License-Identifier: Apache-2.0 */
#include "collector.h"

#include "../text/characters.h"
#include "../text/display.h"
#include "../url/clean.h"
#include "protocol/date.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/url/senders.h"
#include "system/array.h"

#include <stdarg.h>
#include <stdio.h>

/* A small file can repeat a long address in each of many posts. So the work
 * is limited in proportion to the input. */
#define SPENT_PER_BYTE 16
#define SPENT_FREE ((size_t)4 << 20)
#define SPENT_MAX ((size_t)3 * ASSAY_CAPTURE_MAX)
/* More than a chat of ten years has. */
#define POSTS_MAX 1000000

#define LOCAL_TIME_LEN (sizeof("2025-10-09T08:00:00") - 1)

void fmt_collector_init(struct fmt_collector *collector)
{
    *collector = (struct fmt_collector){.url = "",
                                        .own.marks_paragraphs = true,
                                        .indexes = json_object(),
                                        .mentioned = json_object(),
                                        .seen = json_object()};
    system_arena_init(&collector->thread.arena, 4096);
}

void fmt_collector_fail(struct fmt_collector *collector, enum assay_err err)
{
    if (collector->err == ASSAY_OK) {
        collector->err = err;
    }
}

bool fmt_collector_spend(struct fmt_collector *collector, size_t len)
{
    collector->spent += len;
    if (collector->spent > SPENT_MAX ||
        collector->spent >
            SPENT_FREE + (uint64_t)SPENT_PER_BYTE * collector->input_len) {
        fmt_collector_fail(collector, ASSAY_E_LIMIT);
    }
    return collector->err == ASSAY_OK;
}

const char *fmt_collector_copy(struct fmt_collector *collector,
                               struct assay_bytes text)
{
    size_t len = 0;

    if (!fmt_collector_spend(collector, text.len) || text.len == 0) {
        return "";
    }
    char *copy = system_arena_take(&collector->thread.arena, text.len + 1);

    if (copy == NULL) {
        fmt_collector_fail(collector, ASSAY_E_NOMEM);
        return "";
    }
    for (size_t i = 0; i < text.len; i++) {
        copy[len] = (char)text.data[i];
        len += text.data[i] != 0;
    }
    copy[len] = '\0';
    return copy;
}

const char *fmt_collector_take(struct fmt_collector *collector,
                               struct assay_buffer *text)
{
    fmt_collector_fail(collector, assay_buffer_err(text));
    const char *copy = fmt_collector_copy(collector, assay_buffer_bytes(text));

    assay_buffer_clear(text);
    return copy;
}

const char *fmt_collector_format(struct fmt_collector *collector,
                                 const char *format, ...)
{
    char text[ASSAY_URL_MAX + 1];
    va_list values;

    if (collector->err != ASSAY_OK) {
        return "";
    }
    va_start(values, format);
    const int len = vsnprintf(text, sizeof(text), format, values);
    va_end(values);
    if (len > ASSAY_URL_MAX) {
        (void)fmt_collector_spend(collector, (size_t)len);
    }
    return fmt_collector_copy(
        collector,
        assay_bytes_of(len >= 0 && len <= ASSAY_URL_MAX ? text : ""));
}

/* One line that a record can hold, and that can't turn its neighbours round. */
static struct assay_bytes clean_name(struct fmt_collector *collector,
                                     const char *name, size_t len_max)
{
    if (collector->err != ASSAY_OK) {
        return assay_bytes_of("");
    }
    const struct assay_bytes text = assay_bytes_of(name);
    struct assay_lines line = {0};

    if (text.len > len_max) {
        (void)fmt_collector_spend(collector, text.len);
    }
    for (size_t pos = 0; pos < text.len && line.text.len + 5 <= len_max;) {
        const size_t begin = pos;
        const uint32_t code = assay_text_next(text, &pos);
        const bool is_joiner = code == 0x200c || code == 0x200d;

        if (is_joiner || !assay_text_is_hidden(code)) {
            assay_lines_add(&line, assay_ascii_slice(text, begin, pos));
        }
    }
    return assay_bytes_of(fmt_collector_take(collector, &line.text));
}

static struct assay_bytes clean_url(struct fmt_collector *collector,
                                    const char *url)
{
    struct assay_buffer encoded = {0};
    char copy[ASSAY_URL_MAX + 1];

    if (url == NULL ||
        fmt_url_encode(store_sender_drop(assay_bytes_of(url), copy, NULL), true,
                       &encoded) != ASSAY_OK ||
        !assay_text_is_url(assay_buffer_bytes(&encoded))) {
        encoded.len = 0;
    }
    return assay_bytes_of(fmt_collector_take(collector, &encoded));
}

static const char *utc_time(struct fmt_collector *collector, uint64_t time_s)
{
    char text[FMT_TIME_MAX];

    if (time_s == 0 || !fmt_time_rfc3339(time_s, text)) {
        return "";
    }
    return fmt_collector_copy(collector, assay_bytes_of(text));
}

static const char *clean_time(struct fmt_collector *collector, const char *time)
{
    const struct assay_bytes text = assay_bytes_of(time != NULL ? time : "");
    char date[] = "0000-00-00T00:00:00Z";
    uint64_t time_s = 0;
    uint64_t hours = 0;
    uint64_t minutes = 0;

    if (fmt_chars_number(
            assay_ascii_slice(text, 0, assay_ascii_until(text, 0, ".")), 11,
            &time_s)) {
        return utc_time(collector, time_s);
    }
    if (text.len < LOCAL_TIME_LEN) {
        return "";
    }
    memcpy(date, text.data, LOCAL_TIME_LEN);
    if (!assay_text_is_date(assay_bytes_of(date))) {
        return "";
    }
    const size_t zone = assay_ascii_until(text, LOCAL_TIME_LEN, "Zz+-");

    if (zone == text.len) {
        return fmt_collector_copy(collector,
                                  assay_ascii_slice(text, 0, LOCAL_TIME_LEN));
    }
    (void)fmt_chars_number(assay_ascii_slice(text, zone + 1, zone + 3), 2,
                           &hours);
    if (text.len > zone + 4) {
        (void)fmt_chars_number(assay_ascii_slice(text, text.len - 2, text.len),
                               2, &minutes);
    }
    const uint64_t offset_s = hours * 3600 + minutes * 60;

    time_s = assay_date_seconds(assay_bytes_of(date));
    if (time_s <= offset_s) {
        return "";
    }
    return utc_time(collector, text.data[zone] == '-' ? time_s + offset_s
                                                      : time_s - offset_s);
}

/* ">50% agree" and ">:(" quote nobody. */
static bool is_quote(struct assay_bytes line)
{
    return assay_ascii_at(line, 0) == '>' &&
           !fmt_chars_is_one_of(assay_ascii_at(line, 1), "0123456789=$:");
}

static void move_quoted_lines(struct fmt_collector *collector)
{
    struct assay_buffer all = collector->own.text;
    const struct assay_bytes text = assay_buffer_bytes(&all);

    collector->own = (struct assay_lines){.marks_paragraphs = true};
    for (size_t pos = 0, end = 0; pos < text.len; pos = end + 1) {
        end = assay_ascii_until(text, pos, "\n\f");
        const struct assay_bytes line = assay_ascii_slice(text, pos, end);
        struct assay_lines *lines =
            is_quote(line) ? &collector->quoted : &collector->own;

        assay_lines_add(lines,
                        assay_ascii_slice(line, is_quote(line), line.len));
        assay_lines_break(lines);
        if (is_quote(line) || assay_ascii_at(text, end) == '\f') {
            assay_lines_end_paragraph(&collector->own);
        }
    }
    assay_buffer_clear_for(&all, &collector->own.text);
}

static struct assay_bytes take_lines(struct fmt_collector *collector,
                                     struct assay_lines *lines)
{
    const char *text = fmt_collector_take(collector, &lines->text);

    /* As a file, the text would lose a byte-order mark. */
    while (strncmp(text, "\xef\xbb\xbf", 3) == 0) {
        text += 3;
        text += strspn(text, " \n\f");
    }
    lines->gap = 0;
    return assay_bytes_of(text);
}

bool fmt_post_set_text(struct fmt_post *post, struct system_arena *arena)
{
    const struct assay_bytes layout = post->layout;

    post->text = layout;
    if (assay_ascii_until(layout, 0, "\f") == layout.len) {
        return true;
    }
    char *text = system_arena_copy(arena, layout.data, layout.len + 1);

    if (text != NULL) {
        fmt_chars_replace(text, "\f", '\n');
        post->text.data = (const uint8_t *)text;
    }
    return text != NULL;
}

void fmt_collector_put(struct fmt_collector *collector, json_t *table,
                       const char *key, size_t number)
{
    if (json_object_set_new_nocheck(table, key,
                                    json_integer((json_int_t)number)) != 0) {
        fmt_collector_fail(collector, ASSAY_E_NOMEM);
    }
}

static void keep(struct fmt_collector *collector,
                 const struct fmt_collected *entry)
{
    const char *id = (const char *)entry->post.id.data;
    const json_t *index = json_object_get(collector->indexes, id);

    if (collector->count == POSTS_MAX) {
        fmt_collector_fail(collector, ASSAY_E_LIMIT);
    }
    if (collector->err != ASSAY_OK) {
        return;
    }
    collector->added_count++;
    if (index != NULL) {
        struct fmt_collected *earlier =
            &collector->posts[json_integer_value(index)];
        const struct assay_bytes parent = earlier->post.parent;

        /* An answer that begins with this post may not name its parent. */
        *earlier = *entry;
        if (entry->post.parent.len == 0) {
            earlier->post.parent = parent;
        }
        return;
    }
    if (id[0] != '\0') {
        fmt_collector_put(collector, collector->indexes, id, collector->count);
    }
    fmt_collector_fail(collector, SYSTEM_ARRAY_PUSH(collector->posts,
                                                    collector->count, entry));
}

static struct assay_post_origin origin_of(struct fmt_collector *collector,
                                          const struct fmt_post_facts *facts)
{
    const struct assay_bytes edited_at =
        assay_bytes_of(clean_time(collector, facts->edited_at));

    return (struct assay_post_origin){
        .served_by = collector->served_by,
        .first_seen = assay_bytes_of(clean_time(collector, facts->first_seen)),
        .edited_at = edited_at,
        .is_edited = facts->is_edited || edited_at.len > 0,
        .is_translated = facts->is_translated,
        .is_forwarded = facts->is_forwarded,
        .attachment_count =
            facts->attachment_count > collector->attachment_count
                ? facts->attachment_count
                : collector->attachment_count};
}

void fmt_collector_give_words(struct fmt_collector *collector,
                              struct fmt_post *post)
{
    post->layout = take_lines(collector, &collector->own);
    if (!fmt_post_set_text(post, &collector->thread.arena)) {
        fmt_collector_fail(collector, ASSAY_E_NOMEM);
    }
    post->quoted = take_lines(collector, &collector->quoted);
}

void fmt_collector_add(struct fmt_collector *collector,
                       const struct fmt_post_facts *facts)
{
    struct fmt_collected entry = {.reply_count = facts->reply_count};
    struct fmt_post *post = &entry.post;

    if (facts->is_deleted) {
        collector->own.text.len = 0;
        collector->quoted.text.len = 0;
    }
    if (facts->has_quote_marks) {
        move_quoted_lines(collector);
    }
    post->id = clean_name(collector, facts->id, ASSAY_NAME_MAX);
    post->parent = clean_name(collector, facts->parent, ASSAY_NAME_MAX);
    post->author = clean_name(collector, facts->author, ASSAY_NAME_MAX);
    post->time = assay_bytes_of(clean_time(collector, facts->time));
    post->url = clean_url(collector, facts->url);
    post->moment = clean_name(collector, facts->moment, ASSAY_NAME_MAX);
    post->is_deleted = facts->is_deleted;
    post->is_for_signed_in = facts->is_for_signed_in;
    collector->thread.has_signed_in_posts |= facts->is_for_signed_in;
    post->origin = origin_of(collector, facts);
    fmt_collector_give_words(collector, post);
    entry.italics = take_lines(collector, &collector->italics);
    collector->attachment_count = 0;
    if (!facts->is_cut || (post->text.len > 0 && post->author.len > 0)) {
        keep(collector, &entry);
    }
}

void fmt_collector_mention(struct fmt_collector *collector, const char *id,
                           size_t count)
{
    if (id[0] != '\0') {
        fmt_collector_put(collector, collector->mentioned, id, count);
    }
}

void fmt_collector_title(struct fmt_collector *collector, const char *title)
{
    if (collector->thread.title.len == 0) {
        collector->thread.title = clean_name(collector, title, ASSAY_TITLE_MAX);
    }
}

void fmt_collector_problem(struct fmt_collector *collector,
                           const char *sentence)
{
    const char *before = collector->thread.problem;

    if (before == NULL) {
        collector->thread.problem = sentence;
    } else if (strstr(before, sentence) == NULL) {
        collector->thread.problem =
            fmt_collector_format(collector, "%s %s", before, sentence);
    }
}

bool fmt_collector_note(struct fmt_collector *collector, const char *key)
{
    const bool is_new = json_object_get(collector->seen, key) == NULL;

    fmt_collector_put(collector, collector->seen, key, 1);
    return is_new;
}

void fmt_collector_ask(struct fmt_collector *collector, const char *url)
{
    if (assay_text_is_url(assay_bytes_of(url)) &&
        fmt_collector_note(collector, url)) {
        fmt_collector_fail(
            collector,
            SYSTEM_ARRAY_PUSH(collector->queue, collector->queue_count, &url));
    }
}

const char *fmt_collector_next(struct fmt_collector *collector)
{
    const char *page = collector->next_page;

    if (collector->err != ASSAY_OK) {
        return NULL;
    }
    if (collector->asked_count < collector->queue_count) {
        return collector->queue[collector->asked_count++];
    }
    collector->next_page = NULL;
    return page;
}
