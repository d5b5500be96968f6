/* SPDX-License-Identifier: Apache-2.0 */
#include "brief_words.h"

#include "chain_words.h"
#include "formats/input/date_words.h"
#include "formats/text/display.h"

#define TEAM_WIDTH_MAX 40

/* What a further line loses to its indent, and to a word that doesn't fit. */
#define WRAP_LOSS 12

/* Columns that a text gets, however little is left of its line. */
#define TEXT_WIDTH_MIN 20

void cli_brief_team(struct cli_term *term, enum cli_style style,
                    const struct store_item *item)
{
    if (item->team_name.len > 0) {
        cli_put_cut(term, style, item->team_name, TEAM_WIDTH_MAX);
    } else {
        cli_put_team(term, style, item);
    }
}

void cli_brief_date(struct cli_term *term, struct assay_bytes date)
{
    char words[FMT_DATE_WORDS_SIZE];

    fmt_date_in_words(date, words);
    cli_put_glued(term, CLI_PLAIN, words);
}

void cli_brief_day(struct cli_term *term, uint64_t time_s)
{
    char time[FMT_TIME_MAX];

    if (fmt_time_rfc3339(time_s, time)) {
        cli_brief_date(term, assay_bytes_of(time));
    }
}

static size_t width_of_lines(const struct cli_term *term, size_t line_count)
{
    const size_t width =
        cli_room_left(term) + (line_count - 1) * (term->look.width - WRAP_LOSS);

    return width > TEXT_WIDTH_MIN ? width : TEXT_WIDTH_MIN;
}

void cli_brief_text(struct cli_term *term, enum cli_style style,
                    struct assay_bytes text, size_t line_count)
{
    cli_put_cut(term, style, text, width_of_lines(term, line_count));
}

bool cli_brief_shows(const struct cli_term *term, struct assay_bytes text,
                     size_t line_count)
{
    return term->look.is_terminal || term->look.keeps_texts ||
           cli_text_width(term, text) <= width_of_lines(term, line_count);
}

static void put_tag(struct cli_term *term, enum cli_style style,
                    const char *words)
{
    cli_put(term, CLI_PLAIN, " ");
    cli_put_glued(term, style, "[");
    cli_put_glued(term, style, words);
    cli_put_glued(term, style, "]");
}

void cli_brief_tag(struct cli_term *term, bool holds, const char *words)
{
    if (holds) {
        put_tag(term, CLI_WARN, words);
    }
}

void cli_brief_tags(struct cli_term *term, const struct store_item *item)
{
    if (item->signature == STORE_SIGNATURE_BAD) {
        put_tag(term, CLI_BAD, "SIGNATURE BAD");
    }
    if (item->validity.state != ASSAY_STANDS) {
        put_tag(term, CLI_BAD, "not valid");
    }
    if (store_item_is_withdrawn(item)) {
        put_tag(term, CLI_BAD, "withdrawn");
    }
    cli_brief_tag(term, item->is_waiting, "draft");
}
