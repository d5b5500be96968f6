/* SPDX-License-Identifier: Apache-2.0 */
#include "summary.h"

#include "../report.h"
#include "../terminal/term.h"
#include "check_text.h"
#include "protocol/reading/ascii.h"
#include "questions.h"
#include "workflow/import/articles.h"

/* What fits on one screen. */
#define COLUMNS_MAX 6
#define WORDS_MAX 20
#define WORD_LINES_MAX 7
#define REMARKS_MAX 3
#define REFUSALS_MAX 5
#define SHOWN_MAX 72
#define CHECKS_MAX 10
#define FILES_MAX 10

static const char *const status_words[IMPORT_ROW_STATUS_COUNT] = {
    "new",      "changed", "already here", "repeated",
    "kept out", "skipped", "refused",      "waiting"};

struct printer {
    struct cli_term term;
    const struct cli_import *import;
    struct import_job *job;
};

static bool is_left_out(const struct import_entry *entry)
{
    return entry->has_left_out && entry->remark != NULL &&
           entry->status != IMPORT_ROW_STATUS_REFUSED;
}

static void put_short(struct printer *printer, struct assay_bytes text)
{
    cli_check_put_cell(&printer->term, printer->job, text, SHOWN_MAX);
}

static void put_counts(struct printer *printer)
{
    const struct fmt_table *table = &printer->job->table;
    struct cli_term *term = &printer->term;

    cli_put_text(term, CLI_BOLD, assay_bytes_of(printer->import->inputs.name),
                 CLI_LINE);
    cli_putf(term, CLI_PLAIN, " (%s)", table->format);
    if (printer->import->inputs.are_several) {
        cli_putf(term, CLI_PLAIN, ": %zu file%s", table->file_count,
                 table->file_count == 1 ? "" : "s");
    }
    if (printer->import->inputs.ignored_count > 0) {
        cli_putf(term, CLI_PLAIN, ", and %zu of other kinds left out",
                 printer->import->inputs.ignored_count);
    }
    cli_end(term);
    cli_putf(term, CLI_PLAIN, "%zu check%s read:", table->row_count,
             table->row_count == 1 ? "" : "s");
    for (size_t status = 0; status < IMPORT_ROW_STATUS_COUNT; status++) {
        const size_t count = printer->job->counts[status];

        /* The unchanged articles of a website are not among the rows. */
        if (count > 0 || status < IMPORT_ROW_STATUS_HERE ||
            (status == IMPORT_ROW_STATUS_HERE && !printer->job->is_site) ||
            status == IMPORT_ROW_STATUS_REFUSED) {
            cli_put(term, CLI_PLAIN, status > 0 ? ", " : " ");
            cli_put_glued(term, CLI_PLAIN,
                          fmt_table_say(&printer->job->table, "%zu %s", count,
                                        status_words[status]));
        }
    }
    cli_end(term);
}

static void put_files(struct printer *printer)
{
    const struct fmt_table *table = &printer->job->table;
    struct cli_term *term = &printer->term;
    size_t count = 0;

    for (size_t i = 0; !printer->job->is_site && i < table->file_count; i++) {
        if (table->files[i].row_count == 0 || ++count > COLUMNS_MAX) {
            continue;
        }
        if (count == 1) {
            cli_put(term, CLI_BOLD, "From: ");
        } else {
            cli_dot(term);
        }
        put_short(printer, assay_bytes_of(table->files[i].name));
        cli_putf(term, CLI_PLAIN, " (%zu)", table->files[i].row_count);
    }
    if (count > COLUMNS_MAX) {
        cli_putf(term, CLI_PLAIN, " and %zu more", count - COLUMNS_MAX);
    }
    cli_end(term);
}

static void put_columns(struct printer *printer, bool are_used)
{
    const struct fmt_table *table = &printer->job->table;
    struct cli_term *term = &printer->term;
    size_t count = 0;

    for (size_t i = 0; table->separator != 0 && i < table->header.count; i++) {
        const struct assay_bytes name = assay_bytes_of(table->header.cells[i]);
        const char *field = import_tally_field(table, i);

        if (are_used != (field != NULL) || name.len == 0 ||
            (++count > COLUMNS_MAX && !are_used)) {
            continue;
        }
        if (count == 1) {
            cli_put(term, CLI_BOLD,
                    are_used ? "Columns: " : "Columns left out: ");
        } else {
            cli_dot(term);
        }
        put_short(printer, name);
        if (are_used && !assay_ascii_is(name, field)) {
            cli_put_glued(term, CLI_PLAIN, " = ");
            cli_put(term, CLI_PLAIN, field);
        }
    }
    if (!are_used && count > COLUMNS_MAX) {
        cli_putf(term, CLI_PLAIN, " and %zu more", count - COLUMNS_MAX);
    }
    cli_end(term);
}

static void put_words(struct printer *printer)
{
    const struct import_tally *tally = &printer->import->tally;
    const bool has_lines = tally->count <= WORD_LINES_MAX;
    struct cli_term *term = &printer->term;

    for (size_t i = 0; i < tally->count && i < WORDS_MAX; i++) {
        const struct import_tally_word *word = &tally->words[i];

        if (i == 0) {
            cli_put(term, CLI_BOLD, "Ratings: ");
        } else if (!has_lines) {
            cli_dot(term);
        }
        if (has_lines) {
            cli_end(term);
            cli_node_begin(term, i + 1 == tally->count);
        }
        put_short(printer, word->word);
        cli_put_glued(
            term, word->meaning != NULL ? CLI_PLAIN : CLI_WARN,
            fmt_table_say(&printer->job->table, " = %s (%zu)",
                          word->meaning != NULL ? word->meaning : "UNKNOWN",
                          word->count));
        if (has_lines) {
            cli_node_end(term);
        }
    }
    if (tally->count > WORDS_MAX) {
        cli_putf(term, CLI_PLAIN, " and %zu more; --map FILE lists them.",
                 tally->count - WORDS_MAX);
    }
    cli_end(term);
    if (tally->count > 0 && tally->words[0].meaning == NULL) {
        cli_put(term, CLI_PLAIN,
                "Say what an unknown word means with --word RATING=WORD, or in "
                "the map.");
        cli_end(term);
    }
}

static void put_preview(struct printer *printer, bool has_checks)
{
    const struct import_preview *preview = &printer->import->preview;
    struct cli_term *term = &printer->term;

    for (size_t i = 0; i < preview->speaker_count; i++) {
        if (i == 0) {
            cli_put(term, CLI_BOLD, "Most often said by: ");
        } else {
            cli_dot(term);
        }
        put_short(printer, preview->speakers[i].name);
        cli_putf(term, CLI_PLAIN, " (%zu)", preview->speakers[i].count);
    }
    cli_end(term);
    if (preview->date.len > 0 && preview->date_cell.len > 0) {
        cli_put(term, CLI_BOLD, "Dates: ");
        put_short(printer, preview->date_cell);
        cli_putf(term, CLI_PLAIN, " is %s",
                 cli_checks_day(&printer->job->table, preview->date));
        cli_end(term);
    }
    if (has_checks && preview->check_count > 0) {
        cli_put(term, CLI_BOLD, "Some checks, as readers will see them:");
        cli_end(term);
        cli_checks_put(term, printer->job, preview->checks,
                       preview->check_count < CHECKS_MAX ? preview->check_count
                                                         : CHECKS_MAX);
    }
}

static void put_remarks(struct printer *printer)
{
    struct import_job *job = printer->job;
    struct cli_term *term = &printer->term;
    size_t count = 0;

    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];

        if (entry->remark != NULL && entry->obstacle == IMPORT_NO_OBSTACLE &&
            entry->status != IMPORT_ROW_STATUS_REFUSED &&
            (++count <= REMARKS_MAX || is_left_out(entry))) {
            cli_putf(term, CLI_WARN,
                     "Note on %s: ", import_entry_place(job, entry));
            cli_put_text(term, CLI_PLAIN, assay_bytes_of(entry->remark),
                         CLI_LINE);
            cli_end(term);
        }
    }
    if (count > REMARKS_MAX) {
        cli_putf(term, CLI_PLAIN,
                 "Rows with notes: %zu. --json lists them all.", count);
        cli_end(term);
    }
}

static void put_differences(struct printer *printer)
{
    static const char *const labels[] = {
        [IMPORT_DIFFERENCE_MOVED] = "Moved to a new address",
        [IMPORT_DIFFERENCE_CORRECTED] = "Corrected",
        [IMPORT_DIFFERENCE_REMOVED] = "With a speaker or source removed",
        [IMPORT_DIFFERENCE_WITHDRAWN] = "Withdrawn",
        [IMPORT_DIFFERENCE_RESTORED] = "Published again"};

    for (enum import_difference_kind kind = printer->job->is_site
                                                ? IMPORT_DIFFERENCE_MOVED
                                                : IMPORT_DIFFERENCE_REMOVED;
         kind <= IMPORT_DIFFERENCE_RESTORED; kind++) {
        const size_t count = import_job_count(printer->job, kind);

        if (count > 0) {
            cli_putf(&printer->term, CLI_PLAIN, "%s: %zu.", labels[kind],
                     count);
            cli_end(&printer->term);
        }
    }
}

static void put_owners(struct printer *printer, size_t written)
{
    const struct import_job *job = printer->job;
    struct cli_term *term = &printer->term;
    size_t undated = 0;

    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];

        undated += import_entry_is_written(entry) && entry->check.is_verdict &&
                   entry->check.texts[FMT_CHECK_PUBLISHED].len == 0;
    }
    if (job->verdict_count > 0) {
        cli_putf(term, CLI_PLAIN, "As your desk's own verdicts: %zu.",
                 job->verdict_count);
    }
    if (undated > 0) {
        cli_putf(term, CLI_WARN, " Dated today for lack of a date: %zu.",
                 undated);
    }
    cli_end(term);
    if (written > job->verdict_count) {
        cli_putf(term, CLI_PLAIN,
                 "As evidence of what other desks found: %zu.%s",
                 written - job->verdict_count,
                 job->verdict_count == 0 && !job->map.is_own
                     ? " If these are your desk's own checks, add --own."
                     : "");
        cli_end(term);
    }
}

static void put_next_steps(const struct cli_import *import, size_t written,
                           bool is_dry)
{
    char id[ASSAY_ID_TEXT_MAX];

    if (is_dry) {
        (void)printf(
            "Dry run: nothing was imported.%s\n",
            written == 0 ? ""
            : import->waits
                ? " Without --dry-run, the checks wait in the desk."
                : " Without --dry-run, the checks are public at once.");
    }
    if (!import->is_written) {
        return;
    }
    fmt_id_short(ASSAY_ID_RECORD, import->id.hash, 0, id);
    (void)printf("Imported. To list the checks: assay imports show %s\n", id);
    if (import->waits && import->signer.signoffs > 0) {
        (void)printf("Not published yet. An editor approves them all: assay "
                     "endorse %s\n",
                     id);
    } else if (import->waits) {
        (void)printf(
            "Not published yet. To publish them all: assay publish %s\n", id);
    }
    (void)printf("To take the import back: assay retract %s\n", id);
}

void cli_summary_print(const struct cli_import *import, bool is_dry)
{
    struct printer printer = {.import = import, .job = import->job};
    const size_t *counts = import->job->counts;
    const size_t written =
        counts[IMPORT_ROW_STATUS_NEW] + counts[IMPORT_ROW_STATUS_CHANGED];

    cli_term_open(&printer.term, stdout, NULL);
    put_counts(&printer);
    if (is_dry || written + counts[IMPORT_ROW_STATUS_REFUSED] +
                          counts[IMPORT_ROW_STATUS_WAITING] >
                      0) {
        put_files(&printer);
        put_columns(&printer, true);
        put_columns(&printer, false);
        put_words(&printer);
    }
    put_preview(&printer, is_dry && written > 0);
    if (is_dry && import->map_file.path != NULL) {
        cli_put(&printer.term, CLI_PLAIN,
                "To change columns or ratings, edit ");
        cli_put_text(&printer.term, CLI_PLAIN,
                     assay_bytes_of(import->map_file.path), CLI_LINE);
        cli_end(&printer.term);
    }
    put_remarks(&printer);
    put_differences(&printer);
    put_owners(&printer,
               written -
                   import_job_count(import->job, IMPORT_DIFFERENCE_WITHDRAWN));
    cli_term_close(&printer.term);
    put_next_steps(import, written, is_dry);
}

void cli_summary_files(const struct cli_import *import)
{
    const struct fmt_table *table = &import->job->table;
    size_t count = 0;

    for (size_t i = 0; i < table->file_count; i++) {
        if (table->files[i].problem != NULL && ++count <= FILES_MAX) {
            cli_note("Left out: %s %s", table->files[i].name,
                     table->files[i].problem);
        }
    }
    if (count > FILES_MAX) {
        cli_note("Left out in all: %zu. --json lists them.", count);
    }
}

void cli_summary_left_out(const struct cli_import *import)
{
    struct import_job *job = import->job;

    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];

        if (is_left_out(entry)) {
            cli_note("A change in %s is left out. %s",
                     import_entry_place(job, entry), entry->remark);
        }
    }
}

static void note_omitted_links(struct import_job *job)
{
    size_t count = 0;

    if (!import_article_takes_link(job, assay_bytes_of("*"))) {
        return;
    }
    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];
        const size_t omitted = entry->row->omitted_link_count;

        if (omitted > 0 && !entry->hides_page &&
            import_entry_is_written(entry) && entry->check.is_verdict &&
            ++count <= REMARKS_MAX) {
            cli_note("Only the first %d of the %zu links in %s become sources. "
                     "The saved article has them all.",
                     FMT_TABLE_LINKS_MAX, FMT_TABLE_LINKS_MAX + omitted,
                     job->table.files[entry->row->file].name);
        }
    }
    if (count > REMARKS_MAX) {
        cli_note("Checks with too many links: %zu. --json lists them.", count);
    }
}

bool cli_summary_refusals(const struct cli_import *import)
{
    struct import_job *job = import->job;
    struct fmt_table *table = &job->table;
    const size_t total = job->counts[IMPORT_ROW_STATUS_REFUSED];
    bool has_refused = total > 0;
    size_t count = 0;

    cli_summary_files(import);
    note_omitted_links(job);
    for (size_t i = 0; import->inputs.are_several && i < table->file_count;
         i++) {
        has_refused |=
            table->files[i].problem != NULL && !table->files[i].is_aside;
    }
    for (size_t i = 0; i < table->row_count; i++) {
        const struct import_entry *entry = &job->entries[i];

        if (entry->status == IMPORT_ROW_STATUS_REFUSED &&
            (++count <= REFUSALS_MAX || import->refused_path == NULL)) {
            cli_report("%s is refused. %s", import_entry_place(job, entry),
                       entry->remark);
        }
    }
    if (total > 0 && import->refused_path != NULL) {
        cli_note("%zu refused check%s in %s, with the reason. Correct that "
                 "file or the original, and import it with the same options.",
                 total, total == 1 ? " is" : "s are", import->refused_path);
    }
    return has_refused;
}
