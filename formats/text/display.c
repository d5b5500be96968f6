/* SPDX-License-Identifier: Apache-2.0 */
#include "display.h"

#include "protocol/id_prefix.h"

#include <inttypes.h>
#include <stdio.h>
#include <time.h>

/* Data characters of 32 bytes in bech32. */
#define ID_DATA_CHARS 52

/* The last second of the year 9999. */
#define LAST_TIME_S UINT64_C(253402300799)

void fmt_id_short(enum assay_id_type type, const uint8_t *bytes, size_t chars,
                  char *out)
{
    size_t end = strlen(assay_id_type_name(type)) + 1;

    assay_id_format(type, bytes, out);
    if (chars == 0) {
        chars = FMT_ID_CHARS;
    }
    if (chars < ID_DATA_CHARS) {
        out[end + chars] = '\0';
    }
}

static bool break_down(uint64_t time_s, struct tm *tm)
{
    time_t time;

    if (time_s > LAST_TIME_S) {
        return false;
    }
    time = (time_t)time_s;
    return gmtime_r(&time, tm) != NULL;
}

static void put_two_digits(char *out, int number)
{
    out[0] = (char)('0' + number / 10);
    out[1] = (char)('0' + number % 10);
}

bool fmt_time_rfc3339(uint64_t time_s, char *out)
{
    static const char form[] = "YYYY-MM-DDThh:mm:ssZ";
    struct tm tm;

    if (!break_down(time_s, &tm)) {
        return false;
    }
    memcpy(out, form, sizeof(form));
    put_two_digits(out, 19 + tm.tm_year / 100);
    put_two_digits(out + 2, tm.tm_year % 100);
    put_two_digits(out + 5, tm.tm_mon + 1);
    put_two_digits(out + 8, tm.tm_mday);
    put_two_digits(out + 11, tm.tm_hour);
    put_two_digits(out + 14, tm.tm_min);
    put_two_digits(out + 17, tm.tm_sec);
    return true;
}

void fmt_time_words(uint64_t time_s, char *out)
{
    struct tm tm;

    if (!break_down(time_s, &tm) ||
        strftime(out, FMT_TIME_MAX, "%Y-%m-%d %H:%M UTC", &tm) == 0) {
        (void)snprintf(out, FMT_TIME_MAX, "@%" PRIu64, time_s);
    }
}

void fmt_number(uint64_t number, char *out)
{
    char digits[FMT_NUMBER_MAX];
    int len = snprintf(digits, sizeof(digits), "%" PRIu64, number);
    size_t at = 0;

    for (int i = 0; i < len; i++) {
        if (i > 0 && (len - i) % 3 == 0) {
            out[at++] = ',';
        }
        out[at++] = digits[i];
    }
    out[at] = '\0';
}

void fmt_size(uint64_t bytes, char *out)
{
    char number[FMT_NUMBER_MAX];
    uint64_t tenths = bytes / 100000; /* Of a megabyte. */

    if (bytes < 10000) {
        fmt_number(bytes, number);
        (void)snprintf(out, FMT_SIZE_MAX, "%s byte%s", number,
                       bytes == 1 ? "" : "s");
    } else if (tenths < 10) {
        (void)snprintf(out, FMT_SIZE_MAX, "%" PRIu64 " KB", bytes / 1000);
    } else {
        fmt_number(tenths / 10, number);
        (void)snprintf(out, FMT_SIZE_MAX, "%s.%" PRIu64 " MB", number,
                       tenths % 10);
    }
}
