/* SPDX-License-Identifier: Apache-2.0 */
#include "list_cells.h"

#include "../text/characters.h"
#include "../url/clean.h"
#include "lenient_json_text.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "protocol/utf8.h"
#include "store/url/split.h"

/* Also the Arabic, Chinese, Japanese and Ethiopic ones. */
#define SEPARATORS ",;|\u060c\u061b\u3001\uff0c\uff1b\uff5c\u1363\u1364"
#define QUOTES "'\""
#define NOT_CITED "not cited"
/* Begins each further line of a source's note. */
#define INDENT "  "

struct sources {
    struct fmt_table *table;
    struct fmt_check_source items[FMT_SOURCES_MAX];
    size_t count;
    bool is_whole;
};

static bool is_printed_list(struct assay_bytes cell)
{
    return assay_ascii_has(cell, 0, "['") || assay_ascii_has(cell, 0, "[\"") ||
           assay_ascii_is(cell, "[]");
}

static void *keep_items(struct fmt_table *table, const void *items, size_t size,
                        size_t *count)
{
    void *kept = fmt_table_alloc(table, *count, size);

    *count = kept == NULL ? 0 : *count;
    return kept == NULL ? NULL : memcpy(kept, items, *count * size);
}

/* The length of the sign at pos, if it is one of some; else 0. */
static size_t sign_len(struct assay_bytes text, size_t pos, const char *signs)
{
    char sign[sizeof("\U0010ffff")] = "";
    size_t end = pos;

    if (pos >= text.len || assay_utf8_is_inside(text, pos)) {
        return 0;
    }
    (void)assay_text_next(text, &end);
    memcpy(sign, text.data + pos, end - pos);
    return strstr(signs, sign) != NULL ? end - pos : 0;
}

static size_t until_sign(struct assay_bytes text, size_t pos, const char *signs)
{
    while (pos < text.len && sign_len(text, pos, signs) == 0) {
        pos++;
    }
    return pos < text.len ? pos : text.len;
}

/* The address of an archived page has another inside, but behind a slash. */
static bool ends_address(struct assay_bytes line, size_t pos)
{
    const size_t len = sign_len(line, pos, SEPARATORS);

    return sign_len(line, pos, " \t\"<>\u00a0\u3000“”«»。") > 0 ||
           (len > 0 && (store_url_begins(line, pos + len) ||
                        assay_ascii_at(line, pos + len) == ' '));
}

/* Whether prose stands beside an address; other addresses and a stance don't
 * count. */
static bool has_word_beside(struct assay_bytes line, size_t begin, size_t end)
{
    const size_t next = assay_ascii_skip_space(line, end);
    size_t before = assay_ascii_trim(assay_ascii_slice(line, 0, begin)).len;
    const bool has_before = before > 0;

    while (before > 0 && line.data[before - 1] != ' ') {
        before--;
    }
    return (has_before && !store_url_begins(line, before)) ||
           (next < line.len && line.data[next] != '[' &&
            !store_url_begins(line, next));
}

/* An address keeps the brackets that it opens itself. */
static size_t address_end(struct assay_bytes line, size_t begin)
{
    const bool is_quoted = begin > 0 && line.data[begin - 1] == '\'';
    size_t open_count = 0;
    size_t end = begin;

    for (; end < line.len && !ends_address(line, end); end++) {
        const bool closes = sign_len(line, end, ")]）") > 0;

        if ((is_quoted && line.data[end] == '\'') ||
            (closes && open_count == 0 && begin > 0)) {
            return end;
        }
        open_count += sign_len(line, end, "([（") > 0;
        open_count -= closes && open_count > 0;
    }
    /* Among addresses, each is whole: "/wiki/Washington,_D.C." */
    const bool is_in_text = (end == line.len || line.data[end] == ' ') &&
                            has_word_beside(line, begin, end);
    while (is_in_text && fmt_chars_is_one_of(line.data[end - 1], ".,;:!?")) {
        end--;
    }
    return end;
}

static void add_source(struct sources *sources, struct fmt_check_source source)
{
    char typed[ASSAY_URL_MAX + 1];
    char url[ASSAY_URL_MAX + 1];
    struct fmt_remark unused;

    if (source.url.len > ASSAY_URL_MAX || source.note.len > ASSAY_TEXT_MAX ||
        sources->count == FMT_SOURCES_MAX) {
        sources->is_whole = false;
        return;
    }
    memcpy(typed, source.url.data, source.url.len);
    typed[source.url.len] = '\0';
    if (!fmt_url_clean(typed, url, &unused)) {
        sources->is_whole = false;
        return;
    }
    for (size_t i = 0; i < sources->count; i++) {
        if (assay_bytes_equal(sources->items[i].url, assay_bytes_of(url)) &&
            assay_bytes_equal(sources->items[i].note, source.note)) {
            return;
        }
    }
    if (fmt_url_has_private(source.url)) {
        source.url_as_given =
            assay_bytes_of(fmt_table_keep(sources->table, source.url));
    }
    source.url =
        assay_bytes_of(fmt_table_keep(sources->table, assay_bytes_of(url)));
    sources->items[sources->count++] = source;
}

static void add_addresses(struct sources *sources, struct assay_bytes line)
{
    struct fmt_check_source source = {.stance = ASSAY_STANCE_CONTEXT,
                                      .is_cited = true};

    for (size_t pos = 0; pos < line.len; pos++) {
        if (store_url_begins(line, pos)) {
            const size_t end = address_end(line, pos);

            source.url = assay_ascii_slice(line, pos, end);
            add_source(sources, source);
            pos = end;
        }
    }
    if (source.url.data == NULL && line.len > 0 &&
        !assay_ascii_is(line, "[]")) {
        source.url = line;
        add_source(sources, source);
    }
}

/* In any case of letters; 0 if the word is none. */
static enum assay_stance stance_of(struct assay_bytes word)
{
    for (enum assay_stance stance = ASSAY_STANCE_SUPPORTS;
         stance <= ASSAY_STANCE_CONTEXT; stance++) {
        if (assay_ascii_is(assay_ascii_trim(word), assay_stance_name(stance))) {
            return stance;
        }
    }
    return (enum assay_stance)0;
}

/* Reads "[STANCE]" or "[STANCE, not cited]" at begin, and returns where the
 * note begins. A bracket that says more is a part of the note. */
static size_t read_stance(struct assay_bytes line, size_t begin,
                          struct fmt_check_source *source)
{
    size_t end = assay_ascii_until(line, begin, ",]");
    const size_t second = assay_ascii_skip_space(line, end + 1);

    source->stance = stance_of(assay_ascii_slice(line, begin + 1, end));
    source->is_cited = assay_ascii_at(line, end) != ',' ||
                       !assay_ascii_has(line, second, NOT_CITED);
    if (!source->is_cited) {
        end = assay_ascii_skip_space(line, second + strlen(NOT_CITED));
    }
    if (end < line.len && line.data[end] != ']') {
        return begin;
    }
    return assay_ascii_at(line, end + 1) == ' ' ? end + 2 : end + 1;
}

/* Reads "ADDRESS [STANCE] NOTE", and takes the note's further lines off rest.
 */
static bool add_described(struct sources *sources, struct assay_bytes line,
                          struct assay_bytes *rest)
{
    const size_t gap = assay_ascii_until(line, 0, " ");
    struct fmt_check_source source = {.url = assay_ascii_slice(line, 0, gap)};
    const size_t start = read_stance(line, gap + 1, &source);
    struct assay_buffer note = {0};

    if (!assay_ascii_has(line, gap, " [") || source.stance == 0) {
        return false;
    }
    assay_buffer_add(&note, assay_ascii_slice(line, start, line.len));
    while (assay_ascii_has(*rest, 0, INDENT)) {
        line = assay_ascii_line(rest);
        assay_buffer_add_byte(&note, '\n');
        assay_buffer_add(&note,
                         assay_ascii_slice(line, strlen(INDENT), line.len));
    }
    if (note.len > 0) {
        source.note = assay_bytes_of(
            fmt_table_keep(sources->table, assay_buffer_bytes(&note)));
    }
    fmt_table_fail(sources->table, assay_buffer_err(&note));
    assay_buffer_clear(&note);
    add_source(sources, source);
    return true;
}

static void find_sources(struct fmt_table *table, struct assay_bytes cell,
                         struct sources *sources)
{
    sources->table = table;
    sources->count = 0;
    sources->is_whole = true;
    while (cell.len > 0) {
        const struct assay_bytes line = assay_ascii_line(&cell);

        if (!add_described(sources, line, &cell)) {
            add_addresses(sources, fmt_chars_trimmed(line));
        }
    }
}

static bool add_topic(struct assay_text_list *topics, struct assay_bytes topic)
{
    bool is_new = topic.len > 0;

    for (size_t i = 0; is_new && i < topics->count; i++) {
        is_new = !assay_bytes_equal(topics->items[i], topic);
    }
    if (!is_new || topic.len > ASSAY_NAME_MAX ||
        topics->count == ASSAY_LIST_MAX) {
        return !is_new;
    }
    topics->items[topics->count++] = topic;
    return true;
}

static bool add_separated(struct assay_text_list *topics,
                          struct assay_bytes cell, const char *stops)
{
    bool is_whole = true;

    for (size_t pos = 0; pos < cell.len;) {
        const size_t end = until_sign(cell, pos, stops);

        is_whole &= add_topic(
            topics, fmt_chars_trimmed(assay_ascii_slice(cell, pos, end)));
        pos = end + sign_len(cell, end, stops);
    }
    return is_whole;
}

/* Python has two escapes that JSON lacks, with two digits and with eight. */
static size_t add_escape(struct assay_bytes cell, size_t pos,
                         struct assay_buffer *text)
{
    const int letter = assay_ascii_at(cell, pos + 1);
    const size_t count = letter == 'U' ? 8 : 2;
    const int32_t character = fmt_chars_hex(cell, pos + 2, count);

    if (!fmt_chars_is_one_of(letter, "xU") || character < 0) {
        return fmt_lenient_json_escape(cell, pos, text);
    }
    assay_buffer_add_char(text, (uint32_t)character);
    return pos + 2 + count;
}

/* Adds the string whose opening mark is at pos, and returns where it ends. */
static size_t add_quoted(struct assay_bytes cell, size_t pos,
                         struct assay_buffer *text)
{
    const uint8_t mark = cell.data[pos++];

    while (pos < cell.len && cell.data[pos] != mark) {
        if (cell.data[pos] == '\\') {
            pos = add_escape(cell, pos, text);
        } else {
            assay_buffer_add_byte(text, cell.data[pos++]);
        }
    }
    return pos + 1;
}

static bool add_printed(struct fmt_table *table, struct assay_text_list *topics,
                        struct assay_bytes cell)
{
    bool is_whole = true;

    for (size_t pos = assay_ascii_until(cell, 0, QUOTES); pos < cell.len;
         pos = assay_ascii_until(cell, pos, QUOTES)) {
        struct assay_buffer text = {0};

        pos = add_quoted(cell, pos, &text);
        const struct assay_bytes topic =
            fmt_chars_trimmed(assay_buffer_bytes(&text));

        /* An escape may stand for a control character. */
        is_whole &=
            assay_text_check(topic, NULL) == ASSAY_OK &&
            assay_ascii_until(topic, 0, "\n") == topic.len &&
            add_topic(topics, assay_bytes_of(fmt_table_keep(table, topic)));
        fmt_table_fail(table, assay_buffer_err(&text));
        assay_buffer_clear(&text);
    }
    return is_whole;
}

bool fmt_lists_topics(struct fmt_table *table, struct assay_bytes cell,
                      struct fmt_check_texts *topics_out)
{
    struct assay_text_list topics = {.count = 0};
    bool is_whole;

    if (assay_ascii_until(cell, 0, "\n") < cell.len) {
        is_whole = add_separated(&topics, cell, "\n");
    } else if (is_printed_list(cell)) {
        is_whole = add_printed(table, &topics, cell);
    } else {
        is_whole = add_separated(&topics, cell, SEPARATORS);
    }
    topics_out->count = topics.count;
    topics_out->items = keep_items(table, topics.items, sizeof(topics.items[0]),
                                   &topics_out->count);
    return is_whole;
}

bool fmt_lists_addresses(struct fmt_table *table, struct assay_bytes cell,
                         struct fmt_check_texts *addresses_out)
{
    struct assay_bytes urls[ASSAY_LIST_MAX];
    struct sources sources;
    size_t count = 0;

    find_sources(table, cell, &sources);
    for (; count < sources.count && count < ASSAY_LIST_MAX; count++) {
        urls[count] = sources.items[count].url;
    }
    addresses_out->items = keep_items(table, urls, sizeof(urls[0]), &count);
    addresses_out->count = count;
    return sources.is_whole && count == sources.count;
}

bool fmt_lists_sources(struct fmt_table *table, struct assay_bytes cell,
                       struct fmt_check *check)
{
    struct sources sources;

    find_sources(table, cell, &sources);
    check->sources = keep_items(table, sources.items, sizeof(sources.items[0]),
                                &sources.count);
    check->source_count = sources.count;
    return sources.is_whole;
}

void fmt_lists_write(const struct fmt_check_texts *texts,
                     struct assay_buffer *cell)
{
    for (size_t i = 0; i < texts->count; i++) {
        const struct assay_bytes text = texts->items[i];

        assay_buffer_add(cell, text);
        /* In a cell with a line end, commas separate nothing. */
        if (i + 1 < texts->count ||
            until_sign(text, 0, SEPARATORS "[") < text.len) {
            assay_buffer_add_byte(cell, '\n');
        }
    }
}

void fmt_lists_write_sources(const struct fmt_check *check,
                             struct assay_buffer *cell)
{
    for (size_t i = 0; i < check->source_count; i++) {
        const struct fmt_check_source *source = &check->sources[i];
        struct assay_bytes note = source->note;

        assay_buffer_add(cell, assay_bytes_of(i > 0 ? "\n" : ""));
        assay_buffer_add(cell, source->url);
        if (source->stance != ASSAY_STANCE_CONTEXT || !source->is_cited ||
            note.len > 0) {
            assay_buffer_add(cell, assay_bytes_of(" ["));
            assay_buffer_add(cell,
                             assay_bytes_of(assay_stance_name(source->stance)));
            assay_buffer_add(
                cell,
                assay_bytes_of(source->is_cited ? "]" : ", " NOT_CITED "]"));
        }
        for (const char *gap = " "; note.len > 0; gap = "\n" INDENT) {
            assay_buffer_add(cell, assay_bytes_of(gap));
            assay_buffer_add(cell, assay_ascii_line(&note));
        }
    }
}
