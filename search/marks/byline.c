/* SPDX-License-Identifier: Apache-2.0 */
#include "byline.h"

#include "../words/terms.h"
#include "formats/input/date_words.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "tail.h"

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
/* Words of a heading that may look like a name, and deny what follows. */
static const char not_in_names[] =
    " claim claimed claims denied denies except lie lies retracted unlike ";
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
    /* One of them is a common word, or has only capitals, or none. */
    bool has_odd_name;
    bool has_account;
    bool is_in_account; /* The last word is a part of "@ann_lee". */
    bool is_in_date;
    bool has_separator; /* Between the name and the date. */
    bool has_lead_in;   /* Such as "Posted by". */
    struct date date;
};

static bool has_any(struct assay_bytes text, const char *bytes)
{
    return assay_ascii_until(text, 0, bytes) < text.len;
}

static bool has_separator(struct assay_bytes gap)
{
    return has_any(gap, ",|-\t\n") || assay_ascii_contains(gap, "·") ||
           assay_ascii_contains(gap, "•") || assay_ascii_contains(gap, "–") ||
           assay_ascii_contains(gap, "—");
}

/* An emoji may deny what follows. */
static bool has_symbol(struct assay_bytes gap)
{
    for (size_t pos = 0; pos < gap.len;) {
        if (uc_is_general_category(assay_text_next(gap, &pos),
                                   UC_CATEGORY_So)) {
            return true;
        }
    }
    return false;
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
        byline->has_lead_in |= is_first;
        return true;
    }
    /* Not "On Monday" or "After Easter". */
    if (uc_is_lower(first) || uc_is_digit(first) ||
        search_word_is_in(word, not_in_names) ||
        search_tail_denies(word->written) ||
        (is_first && search_terms_skip(word) &&
         strcmp(word->folded, "the") != 0)) {
        return false;
    }
    const bool is_initial = pos == word->written.len;
    const bool is_odd =
        !uc_is_upper(first) ||
        (!is_initial && (search_terms_skip(word) ||
                         uc_is_upper(assay_text_next(word->written, &pos))));

    *byline = (struct byline){.name_count = byline->name_count + 1,
                              .has_odd_name = byline->has_odd_name || is_odd,
                              .has_account = byline->has_account,
                              .has_lead_in = byline->has_lead_in};
    return byline->name_count <= NAME_WORDS_MAX;
}

/* gap stands before the word. */
static bool take_word(struct byline *byline, struct assay_bytes gap,
                      const struct search_word *word)
{
    const bool is_clock =
        assay_ascii_is(gap, ":") && byline->date.number_count > 0;

    if ((!is_clock && has_any(gap, ":;?!\"")) || has_symbol(gap)) {
        return false;
    }
    byline->is_in_account =
        has_any(gap, "@") || (byline->is_in_account && !has_any(gap, " \t\n"));
    byline->date.has_clock |= is_clock;
    /* As in "Theresa May, 3 March". */
    if (byline->is_in_date && byline->date.has_month &&
        byline->date.number_count == 0 && has_separator(gap)) {
        byline->name_count++;
        byline->is_in_date = false;
    }
    byline->has_separator |= !byline->is_in_date && has_separator(gap);
    if (byline->is_in_account) {
        byline->has_account = true;
        byline->is_in_date = false;
        byline->date = (struct date){.number_count = 0};
        return true;
    }
    byline->is_in_date = (byline->name_count > 0 || byline->has_account) &&
                         take_date_word(&byline->date, word);
    return byline->is_in_date || take_name_word(byline, word);
}

/* One word may be a heading. Words that run on into a date or into a small word
 * may begin a sentence. next is the first letter of the following line. */
static bool is_complete(const struct byline *byline, uint32_t next)
{
    const struct date *date = &byline->date;

    if (date->number_count == 0) {
        return !uc_is_lower(next) &&
               (byline->has_account ||
                (byline->name_count + date->has_month > 1 &&
                 !byline->has_odd_name));
    }
    const bool is_in_numbers = date->number_count >= DATE_NUMBERS;
    const bool has_date =
        is_in_numbers || date->has_month || date->has_clock || date->has_span;

    return has_date && (byline->has_account || byline->name_count > 1) &&
           (byline->has_separator || byline->has_lead_in || is_in_numbers);
}

static bool is_byline(struct assay_bytes lines, uint32_t next)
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
    const struct assay_bytes rest = assay_ascii_slice(lines, end, lines.len);

    return is_complete(&byline, next) &&
           !has_any(rest,
                    byline.date.number_count > 0 ? ",:;?!\"-" : ".,:;?!\"-") &&
           !has_symbol(rest);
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
        size_t pos = assay_ascii_skip_space(text, end);
        const uint32_t next = pos < text.len ? assay_text_next(text, &pos) : 0;

        len = is_byline(lines, next) ? lines.len : len;
        end = assay_ascii_until(head, end + 1, "\n\f");
    }
    return len;
}
