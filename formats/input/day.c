/* SPDX-License-Identifier: Apache-2.0 */
#include "day.h"

#include "date_words.h"

#include "protocol/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <unictype.h>

#define NUMBERS_MAX 3
#define YEAR_LEN 4

/* Today's years of the Persian and Islamic calendars are below these, those of
 * the Buddhist and Hebrew calendars above. */
#define YEAR_MIN 1500
#define YEAR_MAX 2400

/* What a date has, in the order in which it is written. */
struct parts {
    int numbers[NUMBERS_MAX]; /* Without the year. */
    size_t count;
    bool has_dot; /* After the first of the numbers. */
    bool has_year;
    bool is_year_first;
    int year;
    struct fmt_months named;
    bool may_be_weekday; /* The month so far: "mar" is Tuesday in Spanish. */
};

static bool refuse(struct fmt_remark *remark)
{
    return fmt_remark_set(remark,
                          "is not a date. Use a form such as 2025-10-09, 9 "
                          "October 2025 or 2025-10-09T08:00:00Z.");
}

static bool add_number(struct parts *parts, const char *digits, size_t len)
{
    if (len == YEAR_LEN && !parts->has_year) {
        parts->has_year = true;
        parts->is_year_first = parts->count == 0;
        parts->year = (int)strtol(digits, NULL, 10);
        return true;
    }
    if (len > 2 || parts->count == NUMBERS_MAX) {
        return false;
    }
    if (parts->count == 0) {
        parts->has_dot = digits[len] == '.';
    }
    parts->numbers[parts->count++] = (int)strtol(digits, NULL, 10);
    return true;
}

static bool add_word(struct parts *parts, struct assay_bytes word)
{
    if (fmt_date_word_is_filler(word)) {
        return true;
    }
    struct fmt_months months = fmt_date_word_months(word);
    if (months.first == 0) {
        return fmt_date_word_is_weekday(word);
    }
    /* "Mar-Apr 2024" has no weekday, since no day follows it. */
    if (parts->named.first != 0 &&
        !(parts->may_be_weekday && parts->count > 0)) {
        return false;
    }
    parts->named = months;
    parts->may_be_weekday = parts->count == 0 && fmt_date_word_is_weekday(word);
    return true;
}

static size_t word_len(struct assay_bytes text)
{
    size_t len = 0;

    for (size_t pos = 0;
         pos < text.len && uc_is_general_category_withtable(
                               assay_text_next(text, &pos),
                               UC_CATEGORY_MASK_L | UC_CATEGORY_MASK_M);) {
        len = pos;
    }
    return len;
}

static bool is_separator(uint32_t code_point)
{
    /* The middle dot, the Arabic comma, the bullet, and the Devanagari sign of
     * an abbreviation. */
    return code_point == 0xb7 || code_point == 0x60c || code_point == 0x2022 ||
           code_point == 0x970 ||
           (code_point < 0x80 &&
            strchr(" ,./-_|()[]", (int)code_point) != NULL);
}

static bool split(const char *text, struct parts *parts)
{
    bool is_known = true;

    while (is_known && *text != '\0') {
        const struct assay_bytes rest = assay_bytes_of(text);
        const struct assay_bytes word = {rest.data, word_len(rest)};
        size_t len = strspn(text, "0123456789");

        if (len > 0) {
            is_known = add_number(parts, text, len);
        } else if (word.len > 0) {
            is_known = add_word(parts, word);
            len = word.len;
        } else {
            is_known = is_separator(assay_text_next(rest, &len));
        }
        text += len;
    }
    return is_known;
}

/* Puts the month before the day. Where dates have dots, the day is first. */
static bool order_numbers(struct parts *parts, struct fmt_remark *remark)
{
    const int first = parts->numbers[0];
    const int second = parts->numbers[1];

    if (parts->count < 2 || parts->is_year_first || second > 12) {
        return true;
    }
    if (first <= 12 && first != second && first * second > 0 &&
        !parts->has_dot) {
        return fmt_remark_set(remark,
                              "can mean %d %s %d or %d %s %d. Write "
                              "%d-%02d-%02d or %d-%02d-%02d.",
                              first, fmt_date_month_name(second), parts->year,
                              second, fmt_date_month_name(first), parts->year,
                              parts->year, second, first, parts->year, first,
                              second);
    }
    parts->numbers[0] = second;
    parts->numbers[1] = first;
    return true;
}

static bool insert_named_month(struct parts *parts, struct fmt_remark *remark)
{
    if (parts->named.other != 0) {
        return fmt_remark_set(remark,
                              "has a month that is %s in one language and %s "
                              "in another. Use numbers, as in 2025-10-09.",
                              fmt_date_month_name(parts->named.first),
                              fmt_date_month_name(parts->named.other));
    }
    parts->numbers[1] = parts->numbers[0];
    parts->numbers[0] = parts->named.first;
    parts->count++;
    return true;
}

static bool exists(const struct parts *parts, struct fmt_remark *remark)
{
    const int month = parts->count > 0 ? parts->numbers[0] : 1;
    const int day = parts->count > 1 ? parts->numbers[1] : 1;
    char date[40];

    if (month < 1 || month > 12) {
        return fmt_remark_set(remark,
                              "is not a date: there is no month %d. Write the "
                              "year, month and day, as in 2025-10-09.",
                              month);
    }
    (void)snprintf(date, sizeof(date), "%d-%02d-%02d", parts->year, month, day);
    return assay_text_is_date(assay_bytes_of(date)) ||
           fmt_remark_set(remark,
                          "is not a date: %s %d has no day %d. Check the day "
                          "and the month.",
                          fmt_date_month_name(month), parts->year, day);
}

bool fmt_day_read(const char *text, struct fmt_day *day_out,
                  struct fmt_remark *remark)
{
    struct parts parts = {.count = 0};

    if (!split(text, &parts)) {
        return refuse(remark);
    }
    const bool is_named = parts.named.first != 0;
    const size_t count = parts.count + (is_named ? 1U : 0U);
    if (!parts.has_year && count >= 2) {
        return fmt_remark_set(remark, "has no year of four digits. Write the "
                                      "whole year, as in 2025-10-09.");
    }
    if (!parts.has_year || count > 2) {
        return refuse(remark);
    }
    if (parts.year < YEAR_MIN || parts.year > YEAR_MAX) {
        return fmt_remark_set(remark,
                              "has the year %d, which may be of another "
                              "calendar. Write the Gregorian date, as in "
                              "2025-10-09.",
                              parts.year);
    }
    bool is_clear = is_named ? insert_named_month(&parts, remark)
                             : order_numbers(&parts, remark);
    if (!is_clear || !exists(&parts, remark)) {
        return false;
    }
    *day_out = (struct fmt_day){parts.year, parts.numbers[0], parts.numbers[1]};
    return true;
}
