/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The first of these decides whether the day comes first:
 *
 * 1. --dates day-first or --dates month-first.
 * 2. The column's name, such as Date (DD/MM/YYYY), unless most unambiguous
 *    dates contradict it.
 * 3. The dates that can be read in only one way, such as 25/4/2024. They are
 *    ignored if they are too few to trust, or look like a typing error, as a
 *    single 4/13 does among the April dates 3/4 and 5/4.
 * 4. Dots, as in 3.4.2024. They mean that the day is first, unless another date
 *    in the column clearly has its month first.
 */
#include "date_column.h"

#include "../input/date.h"
#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

#include <stdio.h>
#include <stdlib.h>

#define DIGITS "0123456789"
#define TEXT_MAX 160
#define DAY_LEN 10
#define MONTHS 12
/* As POSIX reads a year of two digits. */
#define FIRST_SHORT_YEAR 69
/* Strays are at most one date in so many. */
#define STRAY_SHARE 10

/* A date such as 3/4/2024. */
struct numbers {
    long values[3];
    bool has_short_year;
    bool has_dots;
};

/* The dates of a column, without those such as 3/3/2024. */
struct votes {
    size_t counts[FMT_DATES_MONTH + 1]; /* By the order that they show. */
    /* A bit for each month: of the clear dates, and of the unclear ones if
     * they are read in an order. */
    unsigned clear_months;
    unsigned unclear_months[FMT_DATES_MONTH + 1];
    size_t dotted;
    bool has_file[FMT_DATES_MONTH + 1]; /* With only that order. */
};

static enum fmt_date_order opposite(enum fmt_date_order order)
{
    return order == FMT_DATES_DAY ? FMT_DATES_MONTH : FMT_DATES_DAY;
}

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

/* The order that a date itself shows. */
static enum fmt_date_order order_of(const struct numbers *numbers)
{
    const bool is_day = numbers->values[0] > MONTHS;

    if (is_day == (numbers->values[1] > MONTHS)) {
        return FMT_DATES_UNKNOWN;
    }
    return is_day ? FMT_DATES_DAY : FMT_DATES_MONTH;
}

/* Rewrites such a date with the year first. False: remark has the reason. */
static bool put_in_order(char text[TEXT_MAX], struct fmt_date_rule rule,
                         struct fmt_remark *remark)
{
    struct numbers numbers;

    if (!read_numbers(text, &numbers)) {
        return true;
    }
    long *values = numbers.values;
    const enum fmt_date_order own = order_of(&numbers);
    const bool is_open =
        values[0] <= MONTHS && values[1] <= MONTHS && values[0] != values[1];
    /* Dots speak for the day, so other dates can't prove the opposite. */
    const bool is_known =
        rule.order != FMT_DATES_UNKNOWN &&
        (rule.is_given || rule.order == FMT_DATES_DAY || !numbers.has_dots);

    if ((numbers.has_short_year && !rule.is_given) || (is_open && !is_known)) {
        return fmt_remark_set(remark,
                              "can be read in several ways. Add --dates "
                              "day-first or --dates month-first.");
    }
    if (own != FMT_DATES_UNKNOWN && rule.order != FMT_DATES_UNKNOWN &&
        own != rule.order) {
        return fmt_remark_set(
            remark,
            "has its %s first, unlike the other dates in its column. Write it "
            "with the year first, as in 2025-10-09.",
            own == FMT_DATES_DAY ? "day" : "month");
    }
    if (numbers.has_short_year) {
        values[2] += values[2] < FIRST_SHORT_YEAR ? 2000 : 1900;
    }
    const size_t day =
        own == FMT_DATES_MONTH || rule.order == FMT_DATES_MONTH ? 1 : 0;
    (void)snprintf(text, TEXT_MAX, "%04ld/%ld/%ld", values[2], values[1 - day],
                   values[day]);
    return true;
}

/* What a name such as "Date (DD/MM/YYYY)" says. */
static enum fmt_date_order order_named(const char *name)
{
    static const char days[] = "d|dd|tt|jj|gg|дд|ηη|day|Tag|jour|día";
    static const char months[] = "m|mm|мм|μμ|month|Monat|mois|mes";
    static const char years[] = "yy|yyyy|jjjj|aaaa|rrrr|гггг|year";
    struct assay_bytes before = assay_bytes_of("");
    bool has_year = false;

    for (struct assay_bytes rest = assay_bytes_of(name);
         rest.len > 0 && !has_year;) {
        const struct assay_bytes word = store_url_cut(&rest, " ./-_,:([])\n");

        /* In Turkish, the month is "AA". */
        if (fmt_dictionary_is_among(days, before) &&
            (fmt_dictionary_is_among(months, word) ||
             assay_ascii_is(word, "aa"))) {
            return FMT_DATES_DAY;
        }
        if (fmt_dictionary_is_among(months, before) &&
            fmt_dictionary_is_among(days, word)) {
            return FMT_DATES_MONTH;
        }
        if (assay_ascii_has(word, 0, "ddmm") ||
            assay_ascii_has(word, 0, "mmdd")) {
            return assay_ascii_has(word, 0, "d") ? FMT_DATES_DAY
                                                 : FMT_DATES_MONTH;
        }
        has_year = fmt_dictionary_is_among(years, word);
        before = word.len > 0 ? word : before;
    }
    return FMT_DATES_UNKNOWN;
}

static unsigned month_bit(long month)
{
    return month <= MONTHS ? 1U << month : 0;
}

static void add_vote(struct votes *votes, const struct numbers *numbers)
{
    const enum fmt_date_order order = order_of(numbers);
    const long *values = numbers->values;

    votes->counts[order]++;
    votes->dotted += numbers->has_dots;
    if (order == FMT_DATES_UNKNOWN) {
        votes->unclear_months[FMT_DATES_DAY] |= month_bit(values[1]);
        votes->unclear_months[FMT_DATES_MONTH] |= month_bit(values[0]);
    } else {
        votes->clear_months |= month_bit(values[0]) | month_bit(values[1]);
    }
}

static struct votes count_votes(const struct fmt_table *table,
                                enum fmt_field field)
{
    struct votes votes = {.dotted = 0};
    unsigned in_file = 0; /* A bit for each order. */
    struct numbers numbers;
    char text[TEXT_MAX];

    for (size_t i = 0; i < table->row_count; i++) {
        narrow(fmt_table_cell(table, &table->rows[i], field), text);
        if (read_numbers(text, &numbers) && !numbers.has_short_year &&
            numbers.values[0] != numbers.values[1]) {
            add_vote(&votes, &numbers);
            in_file |= 1U << order_of(&numbers);
        }
        if (i + 1 == table->row_count ||
            table->rows[i + 1].file != table->rows[i].file) {
            in_file &= ~(1U << FMT_DATES_UNKNOWN);
            votes.has_file[FMT_DATES_DAY] |= in_file == 1U << FMT_DATES_DAY;
            votes.has_file[FMT_DATES_MONTH] |= in_file == 1U << FMT_DATES_MONTH;
            in_file = 0;
        }
    }
    return votes;
}

/* Three days in five are after the twelfth. So a few clear dates among many
 * unclear ones are strays, as are a few among many of the other order. */
static bool is_shown(const struct votes *votes, enum fmt_date_order order)
{
    const size_t clear = votes->counts[order];
    const size_t unclear = votes->counts[FMT_DATES_UNKNOWN];
    const size_t against = votes->counts[opposite(order)];
    /* Beside 3/4 and 5/4, the date 4/13 is a slip. */
    const bool is_slip =
        clear == 1 && unclear > 1 &&
        votes->unclear_months[opposite(order)] == votes->clear_months;

    return clear > 0 && !is_slip && clear * STRAY_SHARE >= unclear &&
           (against * STRAY_SHARE <= clear || (against == 1 && clear > 2));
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
    const struct votes votes = count_votes(table, field);
    const size_t *counts = votes.counts;
    const enum fmt_date_order named =
        order_named(fmt_table_cell(table, &table->header, field));

    if (votes.has_file[FMT_DATES_DAY] && votes.has_file[FMT_DATES_MONTH]) {
        return FMT_DATES_UNKNOWN;
    }
    if (named != FMT_DATES_UNKNOWN) {
        /* A program may have saved the sheet in its own order. */
        const size_t against = counts[opposite(named)];

        return against > counts[named] ? FMT_DATES_UNKNOWN : named;
    }
    if (is_shown(&votes, FMT_DATES_MONTH)) {
        return FMT_DATES_MONTH;
    }
    const bool has_dots = 2 * votes.dotted > counts[FMT_DATES_UNKNOWN] +
                                                 counts[FMT_DATES_DAY] +
                                                 counts[FMT_DATES_MONTH];
    return is_shown(&votes, FMT_DATES_DAY) ||
                   (has_dots && counts[FMT_DATES_MONTH] == 0)
               ? FMT_DATES_DAY
               : FMT_DATES_UNKNOWN;
}

const char *fmt_dates_read(struct fmt_table *table, const char *cell,
                           struct fmt_date_rule rule, struct fmt_remark *remark)
{
    char date[FMT_DATE_MAX];
    char text[TEXT_MAX];

    narrow(cell, text);
    if (!put_in_order(text, rule, remark)) {
        return NULL;
    }
    if (!read_before_time(text, date) && !fmt_date_read(text, date, remark)) {
        return NULL;
    }
    date[DAY_LEN] = '\0';
    return fmt_table_keep(table, assay_bytes_of(date));
}
