/* SPDX-License-Identifier: Apache-2.0 */
#include "time_of_day.h"

#include "protocol/reading/ascii.h"

#define DIGITS "0123456789"

/* The most that any zone is ahead of UTC. */
#define OFFSET_MAX_H 14

/* Abbreviations that have one meaning in practice. */
static const struct {
    char name[5];
    short offset_min;
} zones[] = {
    {"z", 0},      {"ut", 0},     {"utc", 0},    {"gmt", 0},    {"wet", 0},
    {"west", 60},  {"cet", 60},   {"cest", 120}, {"mez", 60},   {"mesz", 120},
    {"eet", 120},  {"eest", 180}, {"msk", 180},  {"wat", 60},   {"cat", 120},
    {"sast", 120}, {"eat", 180},  {"pkt", 300},  {"wib", 420},  {"hkt", 480},
    {"sgt", 480},  {"pht", 480},  {"jst", 540},  {"kst", 540},  {"aest", 600},
    {"aedt", 660}, {"nzst", 720}, {"nzdt", 780}, {"brt", -180}, {"edt", -240},
    {"est", -300}, {"cdt", -300}, {"mdt", -360}, {"mst", -420}, {"pdt", -420},
    {"pst", -480},
};

/* These depend on the country or on the season. */
static const char unclear_zones[][4] = {"ast", "bst", "cst", "ist",
                                        "ct",  "et",  "mt",  "pt"};

enum half { HALF_NONE, HALF_AM, HALF_PM };

static bool is_digit(char byte)
{
    return byte >= '0' && byte <= '9';
}

/* The functions that take something move *at behind it, if it is there. */
static bool take_word(char **at, const char *word)
{
    char *start = *at + strspn(*at, " ");
    size_t len = strlen(word);

    if (strncmp(start, word, len) != 0 || assay_ascii_is_letter(start[len])) {
        return false;
    }
    *at = start + len;
    return true;
}

static long take_digits(char **at, size_t count_max)
{
    long value = 0;

    for (size_t i = 0; i < count_max && is_digit(**at); i++, (*at)++) {
        value = value * 10 + (**at - '0');
    }
    return value;
}

/* One of marks, if two digits follow. */
static bool take_mark(char **at, const char *marks)
{
    if (strspn(*at, marks) != 1 || strspn(*at + 1, DIGITS) != 2) {
        return false;
    }
    (*at)++;
    return true;
}

static enum half take_half(char **at)
{
    /* Before and after noon in turn; the last are Greek and Arabic. */
    static const char *const words[] = {"am",     "pm",    "a.m.", "p.m.",
                                        "a. m.",  "p. m.", "π.μ.", "μ.μ.",
                                        "\u0635", "\u0645"};

    for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        char *end = *at;

        /* The Arabic letter begins names of months, too. */
        if (take_word(&end, words[i]) && (uint8_t)*end < 0x80) {
            *at = end;
            return i % 2 == 0 ? HALF_AM : HALF_PM;
        }
    }
    return HALF_NONE;
}

/* What Japanese and Chinese write after the hour. */
static bool take_hour_sign(char **at)
{
    return take_word(at, "\u6642") || take_word(at, "\u65f6");
}

static bool begins_clock(char *at)
{
    (void)take_digits(&at, 2);
    if (take_mark(&at, ":h") || take_hour_sign(&at)) {
        return true;
    }
    if (take_mark(&at, ".")) {
        (void)take_digits(&at, 2);
    }
    return take_half(&at) != HALF_NONE || take_word(&at, "uhr");
}

static char *find_clock(char *text)
{
    for (char *at = text; *at != '\0'; at++) {
        char *hour = at;

        /* Where "15.30" is a time, a word announces it. */
        if (take_word(&hour, "kl.") || take_word(&hour, "pukul")) {
            hour += strspn(hour, " ");
            return is_digit(*hour) ? hour : NULL;
        }
        /* After a sign, "01:00" is an offset. */
        if (is_digit(*at) &&
            (at == text || strchr(DIGITS "+-.:", at[-1]) == NULL) &&
            begins_clock(at)) {
            return at;
        }
    }
    return NULL;
}

/* Seconds since midnight; -1 if no clock shows that time. */
static long take_time(char **at)
{
    long hour = take_digits(at, 2);
    long minute =
        take_mark(at, ":h.") || take_hour_sign(at) ? take_digits(at, 2) : 0;
    long second = 0;

    if (take_mark(at, ":") || take_word(at, "\u5206")) {
        second = take_digits(at, 2);
        if (strspn(*at, ".,") == 1) {
            *at += 1 + strspn(*at + 1, DIGITS);
        }
    }
    (void)(take_word(at, "\u79d2") || take_word(at, "uhr") ||
           take_word(at, "h"));
    enum half half = take_half(at);
    if (minute > 59 || second > 60 || hour > 24 ||
        (hour == 24 && minute + second > 0) || (half == HALF_AM && hour > 12)) {
        return -1;
    }
    if (half != HALF_NONE && hour <= 12) {
        hour = hour % 12 + (half == HALF_PM ? 12 : 0);
    }
    /* Records have no leap seconds. */
    return hour * 3600 + minute * 60 + (second == 60 ? 59 : second);
}

static bool take_zone_name(char **at, long *offset_min_out)
{
    for (size_t i = 0; i < sizeof(zones) / sizeof(zones[0]); i++) {
        if (take_word(at, zones[i].name)) {
            *offset_min_out = zones[i].offset_min;
            return true;
        }
    }
    return false;
}

static bool take_unclear_zone(char **at)
{
    for (size_t i = 0; i < sizeof(unclear_zones) / sizeof(unclear_zones[0]);
         i++) {
        if (take_word(at, unclear_zones[i])) {
            return true;
        }
    }
    return false;
}

/* "+1", "+0100" or "+01:00". */
static bool take_offset(char **at, long *offset_min_out)
{
    long sign = *(*at)++ == '-' ? -1 : 1;
    long hours = take_digits(at, strspn(*at, DIGITS) == 3 ? 1 : 2);

    (void)take_mark(at, ":");
    long minutes = take_digits(at, 2);
    *offset_min_out = sign * (hours * 60 + minutes);
    return hours <= OFFSET_MAX_H && minutes <= 59 && !is_digit(**at);
}

/* Programs repeat the zone after its offset: "CET", "(CET)", "[Europe/Rome]".
 */
static void skip_zone_comment(char **at)
{
    long unused = 0;

    *at += strspn(*at, " ");
    if (**at == '(' || **at == '[') {
        *at += strcspn(*at, ")]");
    } else if (!take_zone_name(at, &unused)) {
        (void)take_unclear_zone(at);
    }
}

static bool take_zone(char **at, struct fmt_clock *clock,
                      struct fmt_remark *remark)
{
    long offset_min = 0;

    *at += strspn(*at, " (");
    if (take_unclear_zone(at)) {
        return fmt_remark_set(remark,
                              "has a time zone that depends on the country or "
                              "the season. Write the offset from UTC instead, "
                              "such as +05:30.");
    }
    clock->has_zone = take_zone_name(at, &offset_min);
    *at += strspn(*at, " ");
    if (offset_min == 0 && strspn(*at, "+-") == 1 && is_digit((*at)[1])) {
        if (!take_offset(at, &offset_min)) {
            return fmt_remark_set(remark, "has an offset that no time zone "
                                          "has. Write one such as +05:30.");
        }
        clock->has_zone = true;
        skip_zone_comment(at);
    }
    clock->utc_s -= offset_min * 60;
    return true;
}

bool fmt_clock_take(char *text, struct fmt_clock *clock_out,
                    struct fmt_remark *remark)
{
    char *start = find_clock(text);
    char *at = start;
    struct fmt_clock clock = {.is_given = start != NULL};

    if (start != NULL) {
        clock.utc_s = take_time(&at);
        if (clock.utc_s < 0) {
            return fmt_remark_set(remark,
                                  "has a time of day that doesn't exist. Use "
                                  "one from 00:00 to 23:59:59.");
        }
        if (!take_zone(&at, &clock, remark)) {
            return false;
        }
        memset(start, ' ', (size_t)(at - start));
    }
    *clock_out = clock;
    return true;
}
