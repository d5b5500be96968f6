/* SPDX-License-Identifier: Apache-2.0 */
#include "byline.h"

#include "../words/terms.h"
#include "formats/input/date_words.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <stdlib.h>
#include <unicase.h>
#include <unictype.h>

/* X puts the name, the account, a dot and the date on a line each. */
#define LINES_MAX 4
#define BYLINE_LEN_MAX 120
#define NAME_WORDS_MAX 6

/* The numbers of a date such as 03.03.2026. */
#define DATE_NUMBERS 3

static const char before_names[] = " posted written by von par por ";
static const char in_names[] = " van von de del der den da di la le al el bin ";
static const char in_times[] =
    " am pm a p m uhr vor today yesterday heute gestern ";
static const char spans[] =
    " s m h d w y min mins hr hrs std ago minute minutes hour hours day days"
    " week weeks minuten stunden tagen ";

/* What has been read since the last word of the name. */
struct date {
    size_t number_count;
    bool has_month;
    bool has_clock;
    bool has_span; /* As in "2h" and "3 days ago". */
};

struct byline {
    size_t name_count; /* Words with a capital, or of a script without any. */
    size_t capital_count;
    bool is_in_account; /* The last word is a part of "@ann_lee". */
    bool has_separator; /* Behind the name's last word, before any number. */
    struct date date;
};

static bool has_any(struct assay_bytes text, const char *bytes)
{
    return assay_ascii_until(text, 0, bytes) < text.len;
}

static bool has_separator(struct assay_bytes gap)
{
    return gap.len > 1 || has_any(gap, "\t\n");
}

/* Returns whether the word can be a part of a date. */
static bool take_date_word(struct date *date, const struct search_word *word)
{
    const size_t digit_count = strspn(word->folded, "0123456789");
    uint8_t room[2 * BYLINE_LEN_MAX];
    struct assay_bytes small = {room, sizeof(room)};
    struct search_word unit = {.end = digit_count};

    if (digit_count > 0) {
        date->number_count++;
        date->has_span |=
            search_word_next(assay_bytes_of(word->folded), &unit) &&
            search_word_is_in(&unit, spans);
        return true;
    }
    if (date->number_count > 0 && search_word_is_in(word, spans)) {
        date->has_span = true;
        return true;
    }
    uint8_t *lowered = u8_tolower(word->written.data, word->written.len, NULL,
                                  UNINORM_NFC, room, &small.len);

    if (lowered != room) {
        free(lowered);
        return false;
    }
    const bool is_month = fmt_date_word_months(small).first != 0;

    date->has_month |= is_month;
    return is_month || search_word_is_in(word, in_times) ||
           fmt_date_word_is_weekday(small) || fmt_date_word_is_filler(small);
}

static bool take_name_word(struct byline *byline,
                           const struct search_word *word)
{
    size_t pos = 0;
    const uint32_t first = assay_text_next(word->written, &pos);
    const bool is_first = byline->name_count == 0;

    if (search_word_is_in(word, is_first ? before_names : in_names)) {
        return true;
    }
    /* Not "On Monday" or "After Easter". */
    if (uc_is_lower(first) || uc_is_digit(first) ||
        (is_first && search_terms_skip(word) &&
         strcmp(word->folded, "the") != 0)) {
        return false;
    }
    *byline = (struct byline){.name_count = byline->name_count + 1,
                              .capital_count =
                                  byline->capital_count + uc_is_upper(first)};
    return byline->name_count <= NAME_WORDS_MAX;
}

/* gap stands before the word. */
static bool take_word(struct byline *byline, struct assay_bytes gap,
                      const struct search_word *word)
{
    const bool is_clock =
        assay_ascii_is(gap, ":") && byline->date.number_count > 0;

    if (!is_clock && has_any(gap, ":;?!\"")) {
        return false;
    }
    byline->is_in_account =
        has_any(gap, "@") || (byline->is_in_account && !has_any(gap, " \t\n"));
    byline->date.has_clock |= is_clock;
    byline->has_separator |=
        byline->date.number_count == 0 && has_separator(gap);
    if (byline->is_in_account) {
        byline->date = (struct date){.number_count = 0};
        return true;
    }
    return ((byline->name_count > 0 || byline->has_separator) &&
            take_date_word(&byline->date, word)) ||
           take_name_word(byline, word);
}

static bool is_complete(const struct byline *byline)
{
    const struct date *date = &byline->date;
    const bool has_date =
        date->number_count >= DATE_NUMBERS ||
        (date->number_count > 0 && (date->has_month || date->has_clock ||
                                    (date->has_span && byline->has_separator)));

    if (byline->is_in_account) {
        return byline->capital_count > 1;
    }
    return has_date && (byline->has_separator || byline->capital_count > 1);
}

static bool is_byline(struct assay_bytes lines)
{
    struct byline byline = {.name_count = 0};
    struct search_word word = {.end = 0};
    size_t end = 0;

    while (search_word_next(lines, &word)) {
        if (!take_word(&byline, assay_ascii_slice(lines, end, word.begin),
                       &word)) {
            return false;
        }
        end = word.end;
    }
    return is_complete(&byline) &&
           !has_any(assay_ascii_slice(lines, end, lines.len), ",:;?!\"-");
}

size_t search_byline_len(struct assay_bytes text)
{
    const struct assay_bytes head = assay_ascii_slice(text, 0, BYLINE_LEN_MAX);
    size_t end = assay_ascii_until(head, 0, "\n\f");
    size_t len = 0;

    for (size_t i = 0; i < LINES_MAX && assay_ascii_at(head, end) == '\n';
         i++) {
        const struct assay_bytes lines =
            assay_ascii_trim(assay_ascii_slice(head, 0, end));

        len = is_byline(lines) ? lines.len : len;
        end = assay_ascii_until(head, end + 1, "\n\f");
    }
    return len;
}
