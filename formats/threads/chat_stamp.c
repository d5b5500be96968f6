/* SPDX-License-Identifier: Apache-2.0 */
#include "chat_stamp.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <stdio.h>

/* Room for digits of three bytes, with marks of direction between them. */
#define STAMP_LEN_MAX 96
#define NUMBERS_MAX 6
#define DIGITS "0123456789"
#define FIRST_YEAR 2009
#define BUDDHIST_ERA 543

enum half { HALF_MORNING, HALF_NOON, HALF_AFTERNOON, HALF_NIGHT };

/* In lower case, without dots and spaces. */
static const char *const halves[] = {
    [HALF_MORNING] =
        " am vorm morgens fm ap pg sa ÖÖ damanhã damadrugada πμ ص "
        "上午 凌晨 清晨 早上 午前 오전 पूर्वाह्न सुबह delamañana delamadrugada "
        "inthemorning ก่อนเที่ยง முற்பகல் ",
    [HALF_NOON] = " mittags 中午 दोपहर ",
    [HALF_AFTERNOON] = " pm nachm abends em ip ptg ch Ös datarde danoite μμ م "
                       "下午 傍晚 晚上 午後 오후 अपराह्न शाम delatarde "
                       "intheafternoon intheevening หลังเที่ยง பிற்பகல் ",
    [HALF_NIGHT] = " nachts delanoche atnight रात्री रात "};

struct pieces {
    unsigned numbers[NUMBERS_MAX];
    char after[NUMBERS_MAX]; /* The byte behind each. */
    size_t count;
    char word[STAMP_LEN_MAX + 3]; /* All letters, between two spaces. */
};

static bool split(const char *text, struct pieces *pieces)
{
    size_t word_len = 1;

    pieces->word[0] = ' ';
    while (*text != '\0') {
        const struct assay_bytes digits = {(const uint8_t *)text,
                                           strspn(text, DIGITS)};
        uint64_t number = 0;

        if (strncmp(text, "،", strlen("،")) == 0) {
            text += strlen("،");
        } else if (digits.len == 0) {
            pieces->word[word_len] = *text;
            word_len += strchr(" .,:/-[", *text++) == NULL;
        } else if (pieces->count < NUMBERS_MAX &&
                   fmt_chars_number(digits, 4, &number)) {
            text += digits.len;
            pieces->numbers[pieces->count] = (unsigned)number;
            pieces->after[pieces->count++] = *text;
        } else {
            return false;
        }
    }
    pieces->word[word_len] = ' ';
    return word_len <= sizeof("หลังเที่ยง");
}

static unsigned hour_of_day(unsigned hour, const char *word)
{
    if (strstr(halves[HALF_MORNING], word) != NULL) {
        return hour % 12;
    }
    if (strstr(halves[HALF_NIGHT], word) != NULL) {
        return hour % 12 < 6 ? hour % 12 : hour % 12 + 12;
    }
    if (strstr(halves[HALF_AFTERNOON], word) != NULL ||
        (strstr(halves[HALF_NOON], word) != NULL && hour < 6)) {
        return hour % 12 + 12;
    }
    return hour;
}

/* Copied messages have the time first, or no year. */
static bool arrange(const struct pieces *pieces, struct fmt_stamp *stamp)
{
    const bool is_time_first = pieces->after[0] == ':' ||
                               (pieces->count == 5 && pieces->after[1] == ',');
    const size_t date_count = pieces->count == 4 ? 2 : 3;

    if (pieces->count < 4 || (pieces->count == 4 && !stamp->has_brackets)) {
        return false;
    }
    const size_t date = is_time_first ? pieces->count - date_count : 0;
    const size_t time = is_time_first ? 0 : date_count;

    memcpy(stamp->date, pieces->numbers + date,
           date_count * sizeof(*stamp->date));
    stamp->has_year = date_count == 3;
    stamp->separator = pieces->after[date];
    stamp->hour = hour_of_day(pieces->numbers[time], pieces->word);
    stamp->minute = pieces->numbers[time + 1];
    stamp->second =
        pieces->count == NUMBERS_MAX ? pieces->numbers[time + 2] : 0;
    /* "2025-10-09 08:00:00 - " begins the lines of programs' logs. */
    if (stamp->date[0] > 999 && pieces->count == NUMBERS_MAX &&
        !stamp->has_brackets) {
        return false;
    }
    return fmt_chars_is_one_of(stamp->separator, "./-") &&
           fmt_chars_is_one_of(pieces->after[time], ":. ") &&
           stamp->hour < 24 && stamp->minute < 60;
}

size_t fmt_stamp_find(struct assay_bytes text, const char *separator,
                      size_t *end_out)
{
    for (size_t begin = 0; begin < text.len; begin++) {
        const char *sign = separator;
        size_t pos = begin;

        for (; *sign != '\0' && pos < text.len; sign++) {
            if (text.data[pos] == (uint8_t)*sign) {
                pos++;
            } else if (*sign == ' ' && text.data[pos] == 0xc2 &&
                       assay_ascii_at(text, pos + 1) == 0xa0) {
                pos += strlen("\u00a0");
            } else {
                break;
            }
        }
        if (*sign == '\0') {
            *end_out = pos;
            return begin;
        }
    }
    return text.len;
}

bool fmt_stamp_read(struct assay_bytes line, struct fmt_stamp *stamp_out)
{
    static const char *const ends[] = {"]", " - ", " – ", ": "};
    struct assay_bytes head = assay_ascii_slice(line, 0, STAMP_LEN_MAX);
    struct pieces pieces = {0};
    char text[STAMP_LEN_MAX + 1] = "";
    size_t rest = 0;

    if (assay_ascii_is_letter(assay_ascii_at(line, 0))) {
        return false;
    }
    for (size_t i = 0; i < sizeof(ends) / sizeof(ends[0]); i++) {
        head.len = fmt_stamp_find(head, ends[i], &rest);
    }
    if (rest == 0) {
        return false;
    }
    memcpy(text, head.data, head.len);
    fmt_chars_narrow(text);
    fmt_chars_lower(text);
    *stamp_out =
        (struct fmt_stamp){.has_brackets = text[0] == '[',
                           .rest = assay_ascii_slice(line, rest, line.len)};
    return fmt_chars_is_one_of(text[0], "[" DIGITS) && split(text, &pieces) &&
           arrange(&pieces, stamp_out);
}

bool fmt_stamp_time(const struct fmt_stamp *stamp, enum fmt_stamp_order order,
                    char time_out[FMT_STAMP_TIME_SIZE])
{
    /* Where the year, the month and the day stand. */
    static const size_t places[][3] = {[FMT_STAMP_DAY_FIRST] = {2, 1, 0},
                                       [FMT_STAMP_MONTH_FIRST] = {2, 0, 1},
                                       [FMT_STAMP_YEAR_FIRST] = {0, 1, 2}};
    unsigned year = stamp->date[places[order][0]];

    /* Thai phones count in the Buddhist era. */
    if (year < 100) {
        year += year > 51 ? 2500 : 2000;
    }
    if (year > 2500) {
        year -= BUDDHIST_ERA;
    }
    (void)snprintf(time_out, FMT_STAMP_TIME_SIZE,
                   "%04u-%02u-%02uT%02u:%02u:%02u", year,
                   stamp->date[places[order][1]], stamp->date[places[order][2]],
                   stamp->hour, stamp->minute, stamp->second);
    return stamp->has_year && year >= FIRST_YEAR &&
           stamp->date[places[order][2]] <= 31 &&
           assay_text_is_date((struct assay_bytes){(const uint8_t *)time_out,
                                                   strlen("2025-10-09")});
}
