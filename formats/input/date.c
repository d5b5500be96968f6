/* SPDX-License-Identifier: Apache-2.0 */
#include "date.h"

#include "day.h"
#include "protocol/date.h"
#include "time_of_day.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unicase.h>

#define DIGITS "0123456789"
#define DAY_S 86400

/* Bytes of a written date: twice one with weekday and zone in Bengali. */
#define WRITTEN_MAX 256

/* The number that spreadsheets have for 1970-01-01. */
#define SPREADSHEET_EPOCH 25569

/* How many digits these have in our times. */
enum {
    SPREADSHEET_LEN = 5,
    COMPACT_TIME_LEN = 6,
    COMPACT_DAY_LEN = 8,
    SECONDS_LEN = 10,
    MILLISECONDS_LEN = 13
};

static void write_time(int64_t time_s, char date_out[FMT_DATE_MAX])
{
    const time_t moment = (time_t)time_s;
    struct tm fields = {0};

    (void)gmtime_r(&moment, &fields);
    (void)strftime(date_out, FMT_DATE_MAX, "%Y-%m-%dT%H:%M:%SZ", &fields);
}

static void write_day(const struct fmt_day *day, char date_out[FMT_DATE_MAX])
{
    write_time(assay_date_days(day->year, day->month == 0 ? 1 : day->month,
                               day->day == 0 ? 1 : day->day) *
                   DAY_S,
               date_out);
    date_out[strlen(day->month == 0 ? "YYYY"
                    : day->day == 0 ? "YYYY-MM"
                                    : "YYYY-MM-DD")] = '\0';
}

/* 0 if text has anything but digits. */
static size_t number_len(const char *text)
{
    size_t len = strspn(text, DIGITS);

    return text[len] == '\0' ? len : 0;
}

/* Adds the separators to 20251009, 20251009T080000Z, and the 20251009080000 of
 * web archives. */
static void expand(const char *text, char *out, size_t cap)
{
    const size_t len = strspn(text, DIGITS);

    if (len != COMPACT_DAY_LEN && len != COMPACT_DAY_LEN + COMPACT_TIME_LEN) {
        (void)snprintf(out, cap, "%s", text);
        return;
    }
    const char *rest = text + COMPACT_DAY_LEN;
    rest += strspn(rest, "Tt ");
    if (strspn(rest, DIGITS) == COMPACT_TIME_LEN) {
        (void)snprintf(out, cap, "%.4s-%.2s-%.2s %.2s:%.2s:%s", text, text + 4,
                       text + 6, rest, rest + 2, rest + 4);
    } else {
        (void)snprintf(out, cap, "%.4s-%.2s-%.2s %s", text, text + 4, text + 6,
                       rest);
    }
}

/* The text as time_of_day.h and day.h read it; empty if it is too long for a
 * date. */
static void prepare(const char *text, char out[WRITTEN_MAX + 1])
{
    char expanded[2 * WRITTEN_MAX] = "";
    size_t len = WRITTEN_MAX;

    if (strlen(text) <= WRITTEN_MAX) {
        expand(text, expanded, sizeof(expanded));
    }
    uint8_t *lower = u8_tolower((const uint8_t *)expanded, strlen(expanded),
                                NULL, UNINORM_NFC, (uint8_t *)out, &len);
    if (lower != (uint8_t *)out) {
        free(lower);
        len = 0;
    }
    out[len] = '\0';
}

static bool read_written(const char *text, char date_out[FMT_DATE_MAX],
                         struct fmt_remark *remark)
{
    char written[WRITTEN_MAX + 1];
    struct fmt_clock clock;
    struct fmt_day day;

    prepare(text, written);
    if (!fmt_clock_take(written, &clock, remark) ||
        !fmt_day_read(written, &day, remark)) {
        return false;
    }
    if (!clock.is_given) {
        write_day(&day, date_out);
        return true;
    }
    if (day.day == 0) {
        return fmt_remark_set(remark, "has a time but no day. Add the day, or "
                                      "leave the time out.");
    }
    write_time(assay_date_days(day.year, day.month, day.day) * DAY_S +
                   clock.utc_s,
               date_out);
    if (!clock.has_zone) {
        (void)fmt_remark_set(remark, FMT_DATE_NO_ZONE);
    }
    return true;
}

/* Spreadsheets count from 1900 or from 1904, so the number alone is not a date.
 */
static bool refuse_day_number(const char *text, struct fmt_remark *remark)
{
    char date[FMT_DATE_MAX];

    write_time((strtoll(text, NULL, 10) - SPREADSHEET_EPOCH) * DAY_S, date);
    return fmt_remark_set(remark,
                          "is not a date, but may be a spreadsheet's number "
                          "for %.10s. Format the cell as a date.",
                          date);
}

bool fmt_date_read(const char *text, char date_out[FMT_DATE_MAX],
                   struct fmt_remark *remark)
{
    const size_t len = number_len(text);

    /* 2025100908 is more likely a day and an hour than a second of 2034. */
    if ((len == SECONDS_LEN || len == MILLISECONDS_LEN) && text[0] == '1') {
        write_time(strtoll(text, NULL, 10) / (len == SECONDS_LEN ? 1 : 1000),
                   date_out);
        return true;
    }
    return len == SPREADSHEET_LEN ? refuse_day_number(text, remark)
                                  : read_written(text, date_out, remark);
}

bool fmt_date_is_seconds(const char *text)
{
    const size_t len = number_len(text);
    char date[FMT_DATE_MAX];
    struct fmt_remark unused;

    return len > strlen("YYYY") && len < MILLISECONDS_LEN &&
           !read_written(text, date, &unused);
}

uint64_t fmt_date_seconds(const char *text)
{
    return number_len(text) > strlen("YYYY")
               ? strtoull(text, NULL, 10)
               : assay_date_seconds(assay_bytes_of(text));
}
