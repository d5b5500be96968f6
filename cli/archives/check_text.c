/* SPDX-License-Identifier: Apache-2.0 */
#include "check_text.h"

#include "formats/input/date_words.h"
#include "store/url/archives.h"
#include "store/url/split.h"
#include "workflow/import/cells.h"
#include "workflow/import/last_signed.h"
#include "workflow/import/reasons.h"

#include <stdlib.h>

#define CLAIM_MAX 200
#define NAME_LEN_MAX 60
#define DAY_LEN 10

void cli_check_put_cell(struct cli_term *term, struct import_job *job,
                        struct assay_bytes text, size_t len_max)
{
    cli_put_text(
        term, CLI_PLAIN,
        import_cells_shorten(&job->table, text,
                             term->look.keeps_texts ? ASSAY_TEXT_MAX : len_max),
        CLI_LINE);
}

static void put_finding(struct cli_term *term, struct import_job *job,
                        const struct import_earlier *finding)
{
    if (finding->rating != 0) {
        cli_putf(term, CLI_BOLD, "%s: ", assay_rating_name(finding->rating));
    } else {
        cli_check_put_cell(term, job, finding->word, NAME_LEN_MAX);
        cli_put(term, CLI_PLAIN, finding->word.len > 0 ? ": " : "");
    }
    cli_check_put_cell(term, job, finding->claim, CLAIM_MAX);
}

static void put_line(struct cli_term *term, const char *label,
                     struct assay_bytes text)
{
    if (text.len > 0) {
        cli_putf(term, CLI_WARN, "%s: ", label);
        cli_put_text(term, CLI_PLAIN, text, CLI_LINE);
        cli_end(term);
    }
}

static void put_difference(struct cli_term *term, struct import_job *job,
                           const struct import_difference *difference)
{
    put_line(term, "The markup names", difference->named_url);
    put_line(term, "Moved from", difference->earlier_url);
    put_line(term,
             difference->is_update ? "Readers see \"Updated (new facts)\""
                                   : "Readers see \"Corrected (our error)\"",
             difference->note);
    for (const struct import_loss *loss = difference->losses; loss != NULL;
         loss = loss->next) {
        put_line(term, fmt_table_say(&job->table, "Removed %s", loss->part),
                 loss->text);
    }
    if (difference->kind == IMPORT_DIFFERENCE_WITHDRAWN) {
        cli_put(term, CLI_WARN,
                job->is_site ? "No longer on the website"
                             : "Its row says that it is not published");
        cli_end(term);
    }
}

static void put_fact(struct cli_term *term, struct import_job *job,
                     const char *label, struct assay_bytes value)
{
    if (value.len > 0) {
        cli_dot(term);
        cli_put(term, CLI_PLAIN, label);
        cli_check_put_cell(term, job, value, NAME_LEN_MAX);
    }
}

static void put_headline(struct cli_term *term, struct import_job *job,
                         const struct import_entry *entry)
{
    const struct assay_bytes headline =
        import_reasons_to_sign(entry).texts[FMT_CHECK_HEADLINE];

    if (entry->check.is_verdict && headline.len > 0) {
        cli_put(term, CLI_PLAIN, "Headline: ");
        cli_check_put_cell(term, job, headline, CLAIM_MAX);
        cli_end(term);
    } else if (entry->known != NULL && entry->change != NULL &&
               !entry->is_concealed &&
               (entry->change->changed & IMPORT_TITLE) != 0) {
        cli_put(term, CLI_PLAIN, entry->title.len > 0 ? "Title: " : "No title");
        cli_check_put_cell(term, job, entry->title, CLAIM_MAX);
        cli_end(term);
    }
}

static void put_if_cut(struct cli_term *term, const char *label,
                       struct assay_bytes text, size_t len_max)
{
    if (!term->look.keeps_texts && text.len > len_max) {
        put_line(term, label, text);
    }
}

/* Whatever is signed and not shown whole otherwise. */
static void put_other_texts(struct cli_term *term,
                            const struct import_entry *entry)
{
    const struct fmt_check check = import_reasons_to_sign(entry);

    put_if_cut(term, "The claim in full", check.texts[FMT_CHECK_CLAIM],
               CLAIM_MAX);
    put_if_cut(term, "The speaker in full", check.texts[FMT_CHECK_SPEAKER],
               NAME_LEN_MAX);
    put_if_cut(term, "The headline in full", check.texts[FMT_CHECK_HEADLINE],
               CLAIM_MAX);
    put_line(term, "Rating word", check.texts[FMT_CHECK_WORD]);
    if (import_reasons_exist(&check)) {
        put_line(term, "Reasons", check.texts[FMT_CHECK_RATIONALE]);
    }
    for (size_t i = 0; i < check.topics.count; i++) {
        put_line(term, "Topic", check.topics.items[i]);
    }
}

/* Whether a person has to judge a rating that put_finding doesn't show whole.
 */
static bool is_word_hidden(const struct import_entry *entry)
{
    if (entry->check.rating != 0) {
        return entry->likely_rating != 0;
    }
    return import_entry_is_asked(entry, IMPORT_DOUBT_UNRATED) &&
           entry->check.texts[FMT_CHECK_WORD].len > NAME_LEN_MAX;
}

void cli_check_put(struct cli_term *term, struct import_job *job,
                   const struct import_entry *entry, bool has_place)
{
    const struct assay_bytes *texts = entry->check.texts;
    struct fmt_table *table = &job->table;

    if (texts[FMT_CHECK_CLAIM].len > 0) {
        put_finding(term, job,
                    &(struct import_earlier){.claim = texts[FMT_CHECK_CLAIM],
                                             .word = texts[FMT_CHECK_WORD],
                                             .rating = entry->check.rating});
    } else if (entry->is_concealed) {
        cli_put(term, CLI_PLAIN, "(Its words are not shown.)");
    } else {
        cli_check_put_cell(term, job, entry->title, CLAIM_MAX);
    }
    if (has_place || entry->is_concealed) {
        cli_dot(term);
        cli_put_text(term, CLI_DIM,
                     assay_bytes_of(job->is_site && !entry->hides_page
                                        ? table->files[entry->row->file].name
                                        : import_entry_place(job, entry)),
                     CLI_LINE);
    }
    put_fact(term, job, "said by ", texts[FMT_CHECK_SPEAKER]);
    put_fact(term, job, "claimed ",
             assay_bytes_of(cli_checks_day(table, texts[FMT_CHECK_SAID])));
    put_fact(term, job, "checked ",
             assay_bytes_of(cli_checks_day(table, texts[FMT_CHECK_PUBLISHED])));
    put_fact(term, job, "by ", texts[FMT_CHECK_DESK]);
    put_fact(term, job, "on ", store_url_publisher(texts[FMT_CHECK_URL]));
    cli_end(term);
    put_headline(term, job, entry);
    if (entry->obstacle == IMPORT_DAMAGED && !entry->is_concealed &&
        entry->status == IMPORT_ROW_STATUS_WAITING) {
        put_other_texts(term, entry);
    }
    if (entry->status == IMPORT_ROW_STATUS_WAITING &&
        (entry->row->unstruck != NULL ||
         entry->obstacle != IMPORT_NO_OBSTACLE) &&
        entry->remark != NULL) {
        cli_put_text(term, CLI_WARN, assay_bytes_of(entry->remark), CLI_LINE);
        cli_end(term);
    }
    if (is_word_hidden(entry)) {
        cli_put(term, CLI_WARN, "The rating in full: ");
        cli_check_put_cell(term, job, texts[FMT_CHECK_WORD], ASSAY_NAME_MAX);
        cli_end(term);
    }
    if (entry->earlier != NULL) {
        cli_put(term, CLI_WARN, "Until now ");
        put_finding(term, job, entry->earlier);
        cli_end(term);
    }
    put_difference(term, job, &entry->difference);
}

void cli_checks_put(struct cli_term *term, struct import_job *job,
                    const struct import_entry *const *entries, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        cli_node_begin(term, i + 1 == count);
        cli_check_put(term, job, entries[i], true);
        cli_node_end(term);
    }
}

const char *cli_checks_day(struct fmt_table *table, struct assay_bytes date)
{
    char words[FMT_DATE_WORDS_SIZE];

    fmt_date_in_words(date, words);
    return fmt_table_keep(table, date.len == DAY_LEN && words[0] != '\0'
                                     ? assay_bytes_of(words)
                                     : date);
}
