/* SPDX-License-Identifier: Apache-2.0 */
#include "date_column.h"

#include "../input/date.h"
#include "../text/characters.h"

#include <stdio.h>
#include <stdlib.h>

#define DIGITS "0123456789"
#define TEXT_MAX 160
#define DAY_LEN 10
#define MONTHS 12
/* As POSIX reads a year of two digits. */
#define FIRST_SHORT_YEAR 69

/* A date such as 3/4/2024. */
struct numbers {
    long values[3];
    bool has_short_year;
    bool has_dots;
};

static void narrow(const char *cell, char text[TEXT_MAX])
{
    (void)snprintf(text, TEXT_MAX, "%s", cell + (cell[0] == '\''));
    fmt_chars_narrow(text);
}

static bool read_numbers(const char *text, struct numbers *numbers)
{
    for (size_t i = 0; i < 2; i++) {
        const size_t len = strspn(text, DIGITS);

        if (len == 0 || len > 2 || strspn(text + len, "/-.") != 1) {
            return false;
        }
        numbers->values[i] = strtol(text, NULL, 10);
        numbers->has_dots = text[len] == '.';
        text += len + 1;
    }
    numbers->values[2] = strtol(text, NULL, 10);
    numbers->has_short_year = strspn(text, DIGITS) == 2;
    return numbers->has_short_year || strspn(text, DIGITS) == 4;
}

/* Rewrites such a date with the year first; false if its order is not known. */
static bool put_in_order(char text[TEXT_MAX], struct fmt_date_rule rule)
{
    struct numbers numbers;

    if (!read_numbers(text, &numbers)) {
        return true;
    }
    long *values = numbers.values;
    if (numbers.has_short_year ? !rule.is_given
                               : rule.order == FMT_DATES_UNKNOWN) {
        return !numbers.has_short_year &&
               (numbers.has_dots || values[0] == values[1] ||
                values[0] > MONTHS || values[1] > MONTHS);
    }
    if (numbers.has_short_year) {
        values[2] += values[2] < FIRST_SHORT_YEAR ? 2000 : 1900;
    }
    const size_t day = rule.order == FMT_DATES_DAY ? 0 : 1;
    (void)snprintf(text, TEXT_MAX, "%04ld/%ld/%ld", values[2], values[1 - day],
                   values[day]);
    return true;
}

/* Reads what stands before a time of day. */
static bool read_before_time(const char *text, char date[FMT_DATE_MAX])
{
    struct fmt_remark unused;
    char before[TEXT_MAX];
    size_t len = strcspn(text, ":");

    if (text[len] == '\0') {
        return false;
    }
    while (len > 0 && strchr(DIGITS, text[len - 1]) != NULL) {
        len--;
    }
    len -= len > 0 && text[len - 1] == 'T';
    (void)snprintf(before, sizeof(before), "%.*s", (int)len, text);
    return fmt_date_read(before, date, &unused) && strlen(date) == DAY_LEN;
}

enum fmt_date_order fmt_dates_order(const struct fmt_table *table,
                                    enum fmt_field field)
{
    bool has_day_first = false;
    bool has_month_first = false;
    struct numbers numbers;
    char text[TEXT_MAX];

    for (size_t i = 0; i < table->row_count; i++) {
        narrow(fmt_table_cell(table, &table->rows[i], field), text);
        if (read_numbers(text, &numbers) && !numbers.has_short_year) {
            has_day_first |= numbers.values[0] > MONTHS && !numbers.has_dots;
            has_month_first |= numbers.values[1] > MONTHS && !numbers.has_dots;
        }
    }
    if (has_day_first == has_month_first) {
        return FMT_DATES_UNKNOWN;
    }
    return has_day_first ? FMT_DATES_DAY : FMT_DATES_MONTH;
}

const char *fmt_dates_read(struct fmt_table *table, const char *cell,
                           struct fmt_date_rule rule, struct fmt_remark *remark)
{
    char date[FMT_DATE_MAX];
    char text[TEXT_MAX];

    narrow(cell, text);
    if (!rule.is_given && text[strspn(text, DIGITS)] == '.') {
        rule.order = FMT_DATES_UNKNOWN; /* With dots, the day is first. */
    }
    if (!put_in_order(text, rule)) {
        (void)fmt_remark_set(remark, "can be read in several ways. Add --dates "
                                     "day-first or --dates month-first.");
        return NULL;
    }
    if (!read_before_time(text, date) && !fmt_date_read(text, date, remark)) {
        return NULL;
    }
    date[DAY_LEN] = '\0';
    return fmt_table_keep(table, assay_bytes_of(date));
}
