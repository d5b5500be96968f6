/* SPDX-License-Identifier: Apache-2.0 */
#include "turn_heads.h"

#include "../quote/fold.h"
#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <unictype.h>

#define NAME_LEN_MAX 96
#define NAME_WORDS_MAX 5
/* "van" and "de" are in names. */
#define SMALL_WORD_MAX 3
/* Room for "Wednesday, 27 September 2026 at 9:20 PM" in other scripts. */
#define STAMP_LEN_MAX 96
/* What may follow the time of day, such as " p. m." */
#define HALF_LEN_MAX 12
/* A date and a time have no fewer. */
#define DATED_DIGITS_MIN 7
/* Of a phone or an account. */
#define NUMBER_DIGITS_MIN 5
#define DISCORD_ID_LEN_MIN 17

static struct assay_bytes part(struct assay_bytes text, size_t begin,
                               size_t end)
{
    return fmt_chars_trimmed(assay_ascii_slice(text, begin, end));
}

static bool has_any(struct assay_bytes text, const char *bytes)
{
    return assay_ascii_until(text, 0, bytes) < text.len;
}

static uint32_t char_at(struct assay_bytes text, size_t pos)
{
    return pos < text.len ? assay_text_next(text, &pos) : 0;
}

static bool is_digit(uint32_t code)
{
    return uc_is_general_category(code, UC_DECIMAL_DIGIT_NUMBER);
}

static size_t count_chars(struct assay_bytes text, bool (*is_counted)(uint32_t))
{
    size_t count = 0;

    for (size_t pos = 0; pos < text.len;) {
        count += is_counted(assay_text_next(text, &pos));
    }
    return count;
}

static bool is_letter(uint32_t code)
{
    return uc_is_property_alphabetic(code);
}

static bool is_small(uint32_t code)
{
    return uc_is_lower(code);
}

static bool is_space(uint32_t code)
{
    return code == ' ';
}

/* The first time of day, such as "9:20" or "21:20:05"; empty without one. */
static struct fmt_range find_clock(struct assay_bytes text)
{
    struct fmt_range run = {0, 0};
    size_t digit_count = 0;
    bool has_colon = false;

    for (size_t pos = 0; pos < text.len;) {
        const uint32_t code = assay_text_next(text, &pos);

        if (is_digit(code)) {
            digit_count++;
            run.end = pos;
        } else if (code == ':' && digit_count > 0 &&
                   is_digit(char_at(text, pos))) {
            has_colon = true;
        } else if (has_colon && digit_count >= 3) {
            return run;
        } else {
            run = (struct fmt_range){pos, pos};
            digit_count = 0;
            has_colon = false;
        }
    }
    return has_colon && digit_count >= 3 ? run : (struct fmt_range){0, 0};
}

static bool is_dated(struct assay_bytes stamp)
{
    return count_chars(stamp, is_digit) >= DATED_DIGITS_MIN &&
           !fmt_turn_stamp_is_bare(stamp);
}

/* Whether a text ends with its time of day. */
static bool is_stamp(struct assay_bytes text)
{
    const size_t end = text.len <= STAMP_LEN_MAX ? find_clock(text).end : 0;

    return end > 0 && text.len - end <= HALF_LEN_MAX;
}

/* Transcribers add a speaker's office to a name in capitals. */
static bool is_name(struct assay_bytes name)
{
    return name.len > 0 && name.len <= NAME_LEN_MAX &&
           (count_chars(name, is_space) < NAME_WORDS_MAX ||
            fmt_turn_name_is_capitals(name)) &&
           !has_any(name, "\"?;:=<>{}\t") &&
           (name.data[0] == '+' || !is_digit(char_at(name, 0)) ||
            count_chars(name, is_letter) > 0);
}

/* Stricter, where nothing but a colon says that it is a name. */
static bool is_proper_name(struct assay_bytes name)
{
    size_t small_len = 0;
    bool begins_word = true;

    if (!is_name(name) || has_any(name, "!/") || !is_letter(char_at(name, 0)) ||
        is_small(char_at(name, 0))) {
        return false;
    }
    for (size_t pos = 0; pos < name.len && small_len <= SMALL_WORD_MAX;) {
        const uint32_t code = assay_text_next(name, &pos);
        const bool is_in_small =
            is_small(code) && (begins_word || small_len > 0);

        small_len = is_in_small ? small_len + 1 : 0;
        begins_word = code == ' ';
    }
    return small_len <= SMALL_WORD_MAX;
}

bool fmt_turn_stamp_is_bare(struct assay_bytes stamp)
{
    const size_t end = find_clock(stamp).end;

    return end > 0 && find_clock(stamp).begin == 0 &&
           count_chars(stamp, is_letter) == 0 &&
           !has_any(assay_ascii_slice(stamp, end, stamp.len), " /");
}

bool fmt_turn_name_is_capitals(struct assay_bytes name)
{
    return uc_is_upper(char_at(name, 0)) && count_chars(name, is_small) <= 1 &&
           count_chars(name, is_letter) > 2 * count_chars(name, is_small) + 1;
}

bool fmt_turn_label_read(struct assay_bytes line,
                         struct fmt_turn_head *head_out)
{
    const struct assay_bytes start = assay_ascii_slice(line, 0, NAME_LEN_MAX);
    const size_t narrow = assay_ascii_until(start, 0, ":");
    const size_t wide = assay_ascii_find(start, 0, "：");
    const size_t colon = wide < narrow ? wide : narrow;
    const size_t end = wide < narrow ? wide + strlen("：") : narrow + 1;

    head_out->name = part(line, 0, colon);
    head_out->words = part(line, end, line.len);
    return colon < start.len && is_name(head_out->name) &&
           (wide < narrow || end == line.len ||
            uc_is_property_white_space(char_at(line, end)));
}

/* "(Bob [Green]: words)", "(BEGIN VIDEO CLIP)", or the end of that clip. */
static bool is_insertion(struct assay_bytes line)
{
    const int open = assay_ascii_at(line, 0);
    const size_t colon = assay_ascii_find(line, 0, ": ");
    int depth = 1;

    if (!fmt_chars_is_one_of(open, "([") || is_small(char_at(line, 1))) {
        return false;
    }
    for (size_t pos = 1; pos < colon && depth > 0; pos++) {
        depth += fmt_chars_is_one_of(line.data[pos], "([") -
                 fmt_chars_is_one_of(line.data[pos], ")]");
    }
    return assay_ascii_has(line, 1, "begin ") ||
           assay_ascii_has(line, 1, "end ") || (colon < line.len && depth > 0);
}

/* "M. Dupont. – words" */
static bool has_name_and_dash(struct assay_bytes line)
{
    const size_t end = assay_ascii_find(line, 0, ". – ");

    return end < line.len && is_proper_name(part(line, 0, end));
}

/* Briefings and depositions write "Q", "Q." or "Q:" before a question. */
static bool is_question(struct assay_bytes line)
{
    const size_t end = 1 + fmt_chars_is_one_of(assay_ascii_at(line, 1), ".:");
    const struct assay_bytes words = part(line, end, line.len);

    return assay_ascii_at(line, 0) == 'Q' &&
           (words.len == 0 || uc_is_property_white_space(char_at(line, end)));
}

/* The bytes of "van der ", "al-" or "d'" at the beginning of a name. */
static size_t particles_len(struct assay_bytes name)
{
    static const char *const particles[] = {
        "van ", "von ", "de ", "der ", "den ", "del ", "della ", "di ",
        "da ",  "dos ", "du ", "la ",  "le ",  "ter ", "ten ",   "zu ",
        "bin ", "ben ", "al ", "al-",  "el ",  "el-",  "d'",     "d\u2019"};
    size_t len = 0;

    for (size_t i = 0; i < sizeof(particles) / sizeof(particles[0]);) {
        const bool is_here = assay_ascii_has(name, len, particles[i]);

        len += is_here ? strlen(particles[i]) : 0;
        i = is_here ? 0 : i + 1;
    }
    return len;
}

/* The first colon before a space or the line's end; text.len without one. */
static size_t find_label_colon(struct assay_bytes text)
{
    size_t colon = assay_ascii_until(text, 0, ":");

    while (colon + 1 < text.len &&
           !uc_is_property_white_space(char_at(text, colon + 1))) {
        colon = assay_ascii_until(text, colon + 1, ":");
    }
    return colon;
}

/* One word with a capital, such as "Fact", is not enough. */
static bool is_surely_name(struct assay_bytes name)
{
    const size_t len = particles_len(name);
    const struct assay_bytes rest =
        part(name, assay_ascii_until(name, 0, " "), name.len);

    if (len > 0 && is_proper_name(part(name, len, name.len))) {
        return true;
    }
    return is_proper_name(name) &&
           (fmt_turn_name_is_capitals(name) || uc_is_upper(char_at(rest, 0)) ||
            uc_is_upper(char_at(rest, particles_len(rest))));
}

bool fmt_turn_line_may_be_head(struct assay_bytes line)
{
    const struct assay_bytes start = part(line, 0, 2 * NAME_LEN_MAX);
    const size_t colon = find_label_colon(start);
    const struct assay_bytes name =
        part(start, 0, assay_ascii_until(start, 0, ",(:"));

    if (is_insertion(start) || has_name_and_dash(start) || is_question(start)) {
        return true;
    }
    return colon < start.len && is_surely_name(name) &&
           assay_ascii_until(start, name.len, ".?!") > colon;
}

/* The stamp in the brackets at pos. Returns where they end; 0 without them. */
static size_t read_brackets(struct assay_bytes line, size_t pos,
                            struct fmt_turn_head *head)
{
    const int open = assay_ascii_at(line, pos);
    const struct assay_bytes near =
        assay_ascii_slice(line, 0, pos + STAMP_LEN_MAX);
    const size_t end = assay_ascii_until(near, pos, open == '[' ? "]" : ")");

    head->stamp = part(line, pos + 1, end);
    if ((open != '[' && open != '(') || end == near.len) {
        return 0;
    }
    /* Some languages write "21.20". */
    const bool has_time =
        find_clock(head->stamp).end > 0 ||
        (open == '[' && is_dated(head->stamp) && has_any(head->stamp, " "));

    head->is_of_chat = open == '[' && !fmt_turn_stamp_is_bare(head->stamp);
    return has_time ? end + 1 : 0;
}

static bool read_name_brackets(struct assay_bytes line,
                               struct fmt_turn_head *head)
{
    const struct assay_bytes start =
        assay_ascii_slice(line, 0, 2 * NAME_LEN_MAX);

    for (size_t pos = assay_ascii_until(start, 1, "[("); pos < start.len;
         pos = assay_ascii_until(start, pos + 1, "[(")) {
        const size_t end = read_brackets(line, pos, head);

        head->name = part(line, 0, pos);
        const int last = assay_ascii_at(head->name, head->name.len - 1);
        const bool has_colon = assay_ascii_at(line, end) == ':';

        if (end == 0 || (end < line.len && !has_colon && last != ']')) {
            continue;
        }
        if (last == ',' || last == ']') {
            head->name = part(head->name, last == ']', head->name.len - 1);
        }
        head->words = part(line, end + has_colon, line.len);
        head->is_of_recording = line.data[pos] == '(' && has_colon &&
                                fmt_turn_stamp_is_bare(head->stamp);
        /* Telegram's form is sure, whatever its users call themselves. */
        return is_name(head->name) || (last == ',' && is_dated(head->stamp));
    }
    return false;
}

/* Reads "<ann> words" or "Ann: words". */
static bool read_sender(struct assay_bytes text, struct fmt_turn_head *head)
{
    const size_t end = assay_ascii_until(text, 0, ">");

    if (assay_ascii_at(text, 0) != '<') {
        return fmt_turn_label_read(text, head);
    }
    head->name = part(text, 1, end);
    head->words = part(text, end + 1, text.len);
    head->is_of_chat = true;
    head->names_sender = true;
    return end < text.len && is_name(head->name);
}

/* The wide colon of GBK or Big5, in a file that doesn't name its encoding. */
static bool read_garbled(struct assay_bytes text, struct fmt_turn_head *head)
{
    const struct assay_bytes start = assay_ascii_slice(text, 0, NAME_LEN_MAX);
    const size_t big5 = assay_ascii_find(start, 1, "¡g");

    head->name = ASSAY_BYTES_NONE;
    head->words = text;
    /* In Spanish, "¡G" begins a word. */
    return assay_ascii_contains(start, "£º") ||
           (big5 < start.len && start.data[big5 - 1] > '(');
}

static bool read_brackets_name(struct assay_bytes line,
                               struct fmt_turn_head *head)
{
    const size_t end = read_brackets(line, 0, head);
    const struct assay_bytes text = part(line, end, line.len);

    if (end > 0 && read_sender(text, head)) {
        head->is_of_chat |= line.data[0] == '[' && head->stamp.data[0] != '0';
        return true;
    }
    if (end > 0 && read_garbled(text, head)) {
        return true;
    }
    head->name = text;
    head->words = ASSAY_BYTES_NONE;
    return end > 0 && is_name(text) && text.data[text.len - 1] != '.';
}

/* As LINE exports a message. */
static bool read_tabs(struct assay_bytes text, struct fmt_turn_head *head)
{
    const size_t end = assay_ascii_until(text, 1, "\t");

    head->name = part(text, 1, end);
    head->words = part(text, end + 1, text.len);
    head->is_of_chat =
        has_any(head->words, " ") && !assay_ascii_has(head->stamp, 0, "00:00:");
    return is_name(head->name) && count_chars(head->words, is_letter) > 0 &&
           !has_any(head->words, "\t") && !is_dated(head->stamp);
}

static bool is_phone(struct assay_bytes field)
{
    return (assay_ascii_has(field, 0, "+") ||
            assay_ascii_has(field, 0, "\"+")) &&
           count_chars(field, is_digit) >= NUMBER_DIGITS_MIN &&
           !has_any(field, ".,");
}

/* Viber puts a phone number behind the name. Other tables have only words. */
static bool read_columns(struct assay_bytes text, struct fmt_turn_head *head)
{
    const char separator[] = {(char)assay_ascii_at(text, 0), '\0'};
    size_t end = assay_ascii_until(text, 1, separator);
    const size_t next_end = assay_ascii_until(text, end + 1, separator);

    head->name = part(text, 1, end);
    head->is_of_chat = is_phone(part(text, end + 1, next_end));
    if (head->is_of_chat) {
        end = next_end;
    }
    head->words = part(text, end + 1, text.len);
    const bool is_one_column = !has_any(head->words, separator) ||
                               assay_ascii_at(head->words, 0) == '"';

    return is_name(head->name) &&
           (head->is_of_chat || (is_dated(head->stamp) && is_one_column &&
                                 has_any(head->words, " ") &&
                                 count_chars(head->words, is_small) >
                                     2 * count_chars(head->words, is_digit)));
}

/* Takes the first of a row's fields, which are all in quotation marks. */
static struct assay_bytes take_field(struct assay_bytes *row)
{
    const size_t end = assay_ascii_find(*row, 1, "\",\"");
    const struct assay_bytes field = part(*row, 1, end);

    *row = assay_ascii_slice(*row, end + 2, row->len);
    return field;
}

/* A Discord export as CSV has a number, the name, the time and the words. */
static bool read_quoted_row(struct assay_bytes row, struct fmt_turn_head *head)
{
    const struct assay_bytes number = take_field(&row);

    head->name = take_field(&row);
    head->stamp = take_field(&row);
    head->words = take_field(&row);
    head->is_of_chat = number.len >= DISCORD_ID_LEN_MIN;
    return number.len > 0 && count_chars(number, is_digit) == number.len &&
           is_name(head->name) && is_dated(head->stamp) &&
           find_clock(head->stamp).end > 0 &&
           count_chars(head->words, is_letter) > 0;
}

/* Zoom writes "From Ann to Everyone:" above a message. */
static bool read_from_to(struct assay_bytes text, struct fmt_turn_head *head)
{
    const size_t to = assay_ascii_find(text, 0, " to ");
    const size_t colon = assay_ascii_until(text, to, ":");

    head->name = part(text, strlen("from"), to);
    head->words = part(text, colon + 1, text.len);
    head->is_of_chat = assay_ascii_has(text, 0, "from ") && colon < text.len &&
                       is_name(head->name) &&
                       head->stamp.len == strlen("21:20:01");
    head->names_sender = head->is_of_chat;
    return head->is_of_chat;
}

/* QQ writes "Ann(1234567)" above a message. */
static bool read_account(struct assay_bytes text, struct fmt_turn_head *head)
{
    const size_t open = assay_ascii_until(text, 0, "(");
    const struct assay_bytes number = part(text, open + 1, text.len - 1);

    head->name = part(text, 0, open);
    head->words = ASSAY_BYTES_NONE;
    return is_dated(head->stamp) && is_name(head->name) &&
           number.len >= NUMBER_DIGITS_MIN &&
           assay_ascii_at(text, open - 1) != ' ' &&
           count_chars(number, is_digit) == number.len;
}

static bool read_time_name(struct assay_bytes line, struct fmt_turn_head *head)
{
    size_t end = find_clock(assay_ascii_slice(line, 0, STAMP_LEN_MAX)).end;
    const size_t half = assay_ascii_skip_space(line, end);

    if (assay_ascii_at(line, 0) == '"') {
        return read_quoted_row(line, head);
    }
    if (end == 0 || !is_digit(char_at(line, 0))) {
        return false;
    }
    if ((assay_ascii_has(line, half, "am") ||
         assay_ascii_has(line, half, "pm")) &&
        !assay_ascii_is_letter(assay_ascii_at(line, half + 2))) {
        end = half + 2;
    }
    const struct assay_bytes text = assay_ascii_slice(line, end, line.len);
    const int next = assay_ascii_at(text, 0);

    head->stamp = part(line, 0, end);
    if ((next == '\t' && read_tabs(text, head)) ||
        (fmt_chars_is_one_of(next, ",;") && read_columns(text, head)) ||
        read_account(text, head) ||
        read_from_to(part(text, 0, text.len), head)) {
        return true;
    }
    const bool has_dash = assay_ascii_has(text, 0, " - ");
    const struct assay_bytes message = part(text, has_dash ? 3 : 1, text.len);

    return fmt_chars_is_one_of(next, " \t,") &&
           (read_sender(message, head) || read_garbled(message, head));
}

/* Where the name ends: at a dash or a wide gap, or else before the digits. */
static size_t find_gap(struct assay_bytes line, size_t *end_out)
{
    static const char *const gaps[] = {" — ", " - ", "\t", "  "};
    const size_t clock = find_clock(line).begin;
    size_t pos = 0;

    for (size_t i = 0; i < sizeof(gaps) / sizeof(gaps[0]); i++) {
        pos = assay_ascii_find(line, 0, gaps[i]);
        if (pos < clock) {
            *end_out = pos + strlen(gaps[i]);
            return pos;
        }
    }
    pos = assay_ascii_until(line, 0, " ");
    while (pos < clock && !is_digit(char_at(line, pos + 1))) {
        pos = assay_ascii_until(line, pos + 1, " ");
    }
    *end_out = pos;
    return pos < clock ? pos : 0;
}

static bool read_name_time(struct assay_bytes line, struct fmt_turn_head *head)
{
    size_t end = 0;

    if (line.len > NAME_LEN_MAX + STAMP_LEN_MAX) {
        return false;
    }
    const size_t gap = find_gap(line, &end);

    head->name = part(line, 0, gap - (assay_ascii_at(line, gap - 1) == ','));
    head->stamp = part(line, end, line.len);
    head->is_of_chat = assay_ascii_has(line, gap, " — ");
    return is_name(head->name) && is_stamp(head->stamp);
}

static bool read_name_above(struct assay_bytes line, struct assay_bytes *rest,
                            struct fmt_turn_head *head)
{
    struct assay_bytes after = *rest;

    if (!is_name(line)) {
        return false;
    }
    head->name = line;
    head->stamp = fmt_chars_trimmed(assay_ascii_line(&after));
    if (!is_stamp(head->stamp) ||
        count_chars(head->stamp, is_letter) > 2 * HALF_LEN_MAX) {
        return false;
    }
    *rest = after;
    return true;
}

/* A chat that a mail quotes. */
static bool read_quoted(struct assay_bytes line, struct fmt_turn_head *head)
{
    size_t pos = 0;

    while (fmt_chars_is_one_of(assay_ascii_at(line, pos), "> ")) {
        pos++;
    }
    line = part(line, pos, line.len);
    return pos > 0 &&
           (read_name_brackets(line, head) || read_brackets_name(line, head) ||
            read_time_name(line, head)) &&
           is_dated(head->stamp);
}

bool fmt_turn_head_read(enum fmt_turn_form form, struct assay_bytes line,
                        struct assay_bytes *rest,
                        struct fmt_turn_head *head_out)
{
    *head_out = (struct fmt_turn_head){.is_of_chat = false};
    line = fmt_chars_trimmed(line);
    switch (form) {
    case FMT_TURN_NAME_BRACKETS:
        return read_name_brackets(line, head_out);
    case FMT_TURN_BRACKETS_NAME:
        return read_brackets_name(line, head_out);
    case FMT_TURN_TIME_NAME:
        return read_time_name(line, head_out);
    case FMT_TURN_NAME_TIME:
        return read_name_time(line, head_out);
    case FMT_TURN_NAME_ABOVE:
        return read_name_above(line, rest, head_out);
    case FMT_TURN_MARKED_NAME:
        head_out->is_of_chat = true;
        return assay_ascii_has(line, 0, "> ") &&
               fmt_turn_label_read(part(line, 2, line.len), head_out) &&
               head_out->words.len == 0;
    case FMT_TURN_QUOTED:
        return read_quoted(line, head_out);
    case FMT_TURN_TIME:
        head_out->stamp = line;
        return is_stamp(line) && fmt_turn_stamp_is_bare(line);
    case FMT_TURN_NAME:
        return fmt_turn_label_read(line, head_out) &&
               is_proper_name(head_out->name);
    case FMT_TURN_FORM_COUNT:
        break;
    }
    return false;
}
