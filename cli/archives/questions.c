/* SPDX-License-Identifier: Apache-2.0 */
#include "questions.h"

#include "../report.h"
#include "../write/confirm.h"
#include "check_text.h"
#include "formats/text/shell.h"
#include "protocol/kinds/ratings.h"
#include "protocol/reading/ascii.h"
#include "question_texts.h"
#include "store/url/split.h"
#include "workflow/import/articles.h"

#include <stdlib.h>

#define LINE_SIZE 4096

static const struct import_asked *next_open(const struct import_asked *row)
{
    while (row != NULL && row->answer != IMPORT_ANSWER_OPEN) {
        row = row->next;
    }
    return row;
}

/* The rows that have the same answer as the first, for the same reason. */
static size_t count_like(const struct import_asked *first)
{
    size_t count = 0;

    for (const struct import_asked *row = first; row != NULL; row = row->next) {
        count +=
            row->answer == first->answer && row->standing == first->standing;
    }
    return count;
}

static void put_heading(struct cli_term *term, struct import_job *job,
                        const struct import_asked *first)
{
    const size_t count = count_like(first);

    cli_gap_line(term);
    cli_putf(term, CLI_WARN, "Question on %zu row%s: ", count,
             count == 1 ? "" : "s");
    cli_put_text(term, CLI_PLAIN,
                 assay_bytes_of(cli_question_text(job, first->question)),
                 CLI_LINE);
    cli_end(term);
}

/* Shows those rows, each of a group after its number or its code. */
static void put_question(struct cli_term *term, struct import_job *job,
                         const struct import_asked *first, bool is_numbered)
{
    const bool is_group = first->question->codes != NULL;
    size_t count = count_like(first);
    size_t number = 0;

    put_heading(term, job, first);
    count =
        is_group || count < IMPORT_EXAMPLES_MAX ? count : IMPORT_EXAMPLES_MAX;
    for (const struct import_asked *row = first; row != NULL && number < count;
         row = row->next) {
        if (row->answer != first->answer || row->standing != first->standing) {
            continue;
        }
        cli_node_begin(term, ++number == count);
        if (is_group && is_numbered) {
            cli_putf(term, CLI_BOLD, "%zu. ", number);
        } else if (is_group) {
            cli_putf(term, CLI_DIM, "%08x ", (unsigned)row->code);
        }
        /* The row's number in the file could be taken for the one to type. */
        cli_check_put(term, job, row->entry,
                      job->is_site || !is_group || !is_numbered);
        cli_node_end(term);
    }
}

/* A key may have the words of a cell. Mere letters and digits keep the double
 * quotes that scripts look for. */
static const char *answer_option(struct import_job *job, const char *key,
                                 const char *answer)
{
    const char *value = fmt_table_say(&job->table, "%s=%s", key, answer);
    const char *quote = strchr(key, ' ') != NULL ? "\"" : "";

    if (key[strspn(key, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ01"
                        "23456789- ")] == '\0') {
        return fmt_table_say(&job->table, "--answer %s%s%s", quote, value,
                             quote);
    }
    return fmt_table_say(&job->table, "--answer %s",
                         fmt_shell_word(value).text);
}

static void put_hints(struct cli_term *term,
                      const struct import_question *question, bool as_options)
{
    if (question->codes != NULL && question->count > 1) {
        cli_put(term, CLI_PLAIN,
                as_options ? "To answer for one row, use the code before it."
                           : "To answer for some, add their numbers in this "
                             "list: skip 2 5-7");
        cli_end(term);
    }
    if (question->doubt == IMPORT_DOUBT_RATINGS) {
        cli_put(
            term, CLI_PLAIN,
            "For another rating, import with --word \"RATING=WHOLE PHRASE\".");
        cli_end(term);
    }
    if (question->doubt == IMPORT_DOUBT_SHEET) {
        cli_put(term, CLI_PLAIN,
                "For other columns, import with --column claim=NAME or "
                "speaker=NAME.");
        cli_end(term);
    }
    if (question->doubt == IMPORT_DOUBT_UNRATED) {
        cli_put(term, CLI_PLAIN,
                "If it is a word that you always use, import with --word "
                "RATING=WORD.");
        cli_end(term);
    }
    if (import_doubt_takes_always(question->doubt)) {
        cli_putf(term, CLI_PLAIN,
                 "To answer for all later rows too, unseen, %s",
                 as_options ? "put \"always\" in place of the code."
                            : "add \"always\": skip always");
        cli_end(term);
    }
}

static void put_answers(struct cli_term *term, struct import_job *job,
                        const struct import_question *question, bool as_options)
{
    if (question->doubt == IMPORT_DOUBT_UNRATED) {
        cli_putf(term, CLI_BOLD, "--answer \"%s=RATING\"",
                 import_asked_key(job, next_open(question->rows)));
        cli_put(term, CLI_PLAIN, ": " ASSAY_RATING_NAMES);
        cli_end(term);
    }
    for (enum import_answer answer = 0; answer < IMPORT_ANSWER_COUNT;
         answer++) {
        if (!import_question_offers(question, answer) ||
            import_answer_rating(answer) != 0) {
            continue;
        }
        const char *name = import_answer_name(answer);
        if (as_options) {
            name = answer_option(job, question->key, name);
        }
        cli_put_text(term, CLI_BOLD, assay_bytes_of(name), CLI_LINE);
        cli_putf(term, CLI_PLAIN, ": %s",
                 cli_question_meaning(question, answer));
        cli_end(term);
    }
    put_hints(term, question, as_options);
}

/* No bytes for Enter alone, and at the end of the input. */
static struct assay_bytes read_line(const char *prompt, char line[LINE_SIZE])
{
    (void)fputs(prompt, stderr);
    return assay_ascii_trim(assay_bytes_of(fgets(line, LINE_SIZE, stdin)));
}

/* Reads "2, 5-7" into an item for each row; NULL if that is no such list. */
static bool *read_numbers(struct fmt_table *table, const char *text,
                          size_t count)
{
    bool *is_chosen = fmt_table_alloc(table, count, sizeof(bool));

    while (is_chosen != NULL && *text != '\0') {
        char *end = NULL;
        const size_t first = strtoul(text, &end, 10);
        const size_t last = *end == '-' ? strtoul(end + 1, &end, 10) : first;

        if (first == 0 || first > last || last > count) {
            return NULL;
        }
        for (size_t number = first; number <= last; number++) {
            is_chosen[number - 1] = true;
        }
        text = end + strspn(end, ", ");
    }
    return is_chosen;
}

static void add_answer(struct cli_import *import, const char *key,
                       struct assay_bytes word)
{
    cli_map_file_add(&import->map_file, "answer", assay_bytes_of(key), word,
                     &import->job->map);
}

/* Follows "skip", "skip 2 5-7" or "skip always"; otherwise says what is wrong,
 * and returns false. */
static bool follow_typed(struct cli_import *import,
                         const struct import_question *question,
                         struct assay_bytes typed)
{
    struct fmt_table *table = &import->job->table;
    const struct assay_bytes word = store_url_cut(&typed, " ");
    const struct assay_bytes rest = assay_ascii_trim(typed);

    const enum import_answer answer = import_answer_of(question->doubt, word);

    if (answer == IMPORT_ANSWER_OPEN ||
        !import_question_offers(question, answer)) {
        cli_note("That is not one of the answers above.");
        return false;
    }
    if (rest.len == 0) {
        add_answer(import, question->key, word);
        return true;
    }
    if (assay_ascii_is(rest, IMPORT_ALWAYS) &&
        import_doubt_takes_always(question->doubt)) {
        add_answer(import,
                   fmt_table_say(table, "%s " IMPORT_ALWAYS,
                                 import_doubt_name(question->doubt)),
                   word);
        return true;
    }
    const bool *is_chosen =
        read_numbers(table, fmt_table_keep(table, rest), question->count);
    if (question->codes == NULL) {
        cli_note("This question has one answer for all its rows.");
        return false;
    }
    if (is_chosen == NULL) {
        cli_note(
            "Nothing was answered: the list has only the numbers 1 to %zu.",
            question->count);
        return false;
    }
    for (const struct import_asked *row = next_open(question->rows);
         row != NULL; row = next_open(row->next)) {
        if (*is_chosen++) {
            add_answer(import, import_asked_key(import->job, row), word);
        }
    }
    return true;
}

static void ask_one(struct cli_import *import,
                    const struct import_question *question)
{
    char line[LINE_SIZE];
    struct assay_bytes typed;
    struct cli_term term;

    cli_term_open(&term, stderr, NULL);
    put_question(&term, import->job, next_open(question->rows), true);
    put_answers(&term, import->job, question, false);
    cli_term_close(&term);
    typed = read_line(
        "Type one of these words, or Enter to let the rows wait: ", line);
    while (typed.len > 0 && !follow_typed(import, question, typed)) {
        typed = read_line(
            question->codes != NULL
                ? "Type a word such as skip, alone or with numbers from the "
                  "list: "
                : "Type a word from before the colons, such as skip: ",
            line);
    }
}

static void show_article(struct import_job *job,
                         const struct import_entry *entry)
{
    struct cli_term term;

    cli_term_open(&term, stderr, NULL);
    cli_gap_line(&term);
    cli_checks_put(&term, job, &entry, 1);
    cli_term_close(&term);
}

static void introduce_ratings(struct import_job *job,
                              const struct import_question *question)
{
    struct cli_term term;

    cli_term_open(&term, stderr, NULL);
    put_heading(&term, job, next_open(question->rows));
    cli_put(&term, CLI_PLAIN, "The ratings are " ASSAY_RATING_NAMES ".");
    cli_end(&term);
    cli_term_close(&term);
}

static void ask_rating(struct cli_import *import,
                       const struct import_asked *row)
{
    char line[LINE_SIZE];

    show_article(import->job, row->entry);
    struct assay_bytes typed = read_line(
        "Type the rating, or skip, or Enter to let the article wait: ", line);
    while (typed.len > 0 && import_answer_of(IMPORT_DOUBT_UNRATED, typed) ==
                                IMPORT_ANSWER_OPEN) {
        typed =
            read_line("Type one of the ratings above, such as false: ", line);
    }
    if (typed.len > 0) {
        add_answer(import, import_asked_key(import->job, row), typed);
    }
}

/* Articles that are left to wait come back under a new key, so each one's own
 * key goes into asked. */
static void ask_ratings(struct cli_import *import,
                        const struct import_question *question,
                        struct fmt_dictionary *asked)
{
    bool is_first = true;

    for (const struct import_asked *row = next_open(question->rows);
         row != NULL && !feof(stdin); row = next_open(row->next)) {
        const struct assay_bytes key = assay_bytes_of(fmt_table_say(
            &import->job->table, "row %s", import_asked_key(import->job, row)));

        if (fmt_dictionary_find(asked, key) != 0) {
            continue;
        }
        if (is_first) {
            introduce_ratings(import->job, question);
        }
        is_first = false;
        fmt_dictionary_put(asked, key, 1);
        ask_rating(import, row);
    }
}

static void ask_article(struct cli_import *import,
                        const struct import_entry *entry)
{
    const struct assay_bytes url = entry->check.texts[FMT_CHECK_URL];
    struct fmt_map *map = &import->job->map;
    char line[LINE_SIZE];

    show_article(import->job, entry);
    struct assay_bytes typed = read_line(
        "Type the claim, or skip, or Enter to let the article wait: ", line);
    if (typed.len > 0 && !assay_ascii_is(typed, "skip")) {
        cli_map_file_add(&import->map_file, "claim", url, typed, map);
        cli_note("The ratings are " ASSAY_RATING_NAMES ".");
        typed = read_line("The rating: ", line);
    }
    if (typed.len > 0) {
        cli_map_file_add(&import->map_file, "rating", url, typed, map);
    }
}

static void ask_articles(struct cli_import *import)
{
    const struct import_job *job = import->job;

    for (size_t i = 0; i < job->table.row_count && !feof(stdin); i++) {
        if (job->entries[i].status == IMPORT_ROW_STATUS_WAITING &&
            import_article_is_blank(&job->entries[i])) {
            ask_article(import, &job->entries[i]);
        }
    }
}

/* Shows the rows whose answer the person may not know of. */
static void put_unseen(struct cli_term *term, struct import_job *job,
                       const struct import_question *question)
{
    const struct import_asked *row = question->rows;

    while (row != NULL && row->standing != IMPORT_STANDING_CODELESS) {
        row = row->next;
    }
    if (row == NULL) {
        return;
    }
    const char *answer = import_answer_name(row->answer);
    put_question(term, job, row, false);
    cli_putf(term, CLI_PLAIN,
             "Your answer \"%s\" has no code, so it covers these rows too. "
             "To be asked, remove it. To keep it without this note, use:",
             answer);
    cli_end(term);
    cli_putf(term, CLI_BOLD, "--answer \"%s " IMPORT_ALWAYS "=%s\"",
             import_doubt_name(question->doubt), answer);
    cli_end(term);
}

/* An open question's name alone is no key to it. */
static void put_unused(struct cli_term *term, const struct import_job *job,
                       const struct import_question *question)
{
    const char *name = import_doubt_name(question->doubt);
    const enum import_answer answer = import_answer_of(
        question->doubt, assay_bytes_of(fmt_map_said(&job->map, "answer",
                                                     assay_bytes_of(name))));

    if (answer != IMPORT_ANSWER_OPEN) {
        cli_putf(
            term, CLI_WARN,
            "Your answer \"%s=%s\" doesn't cover this question. Give it in "
            "full, as above.",
            name, import_answer_name(answer));
        cli_end(term);
    }
}

/* An answer can settle later questions, or raise one. */
enum cli_exit cli_questions_ask(struct cli_import *import)
{
    const struct import_job *job = import->job;
    struct fmt_dictionary asked = {.entries = NULL};
    enum cli_exit code = cli_import_plan(import);
    size_t i = 0;

    while (code == CLI_DONE && i < job->question_count && !feof(stdin)) {
        const struct import_question *question = &job->questions[i++];
        const struct assay_bytes key = assay_bytes_of(question->key);
        const size_t before = import->map_file.text.len;

        if (!import_question_is_open(question) ||
            fmt_dictionary_find(&asked, key) != 0) {
            continue;
        }
        fmt_dictionary_put(&asked, key, 1);
        if (question->doubt == IMPORT_DOUBT_UNMARKED) {
            ask_articles(import);
        } else if (question->doubt == IMPORT_DOUBT_UNRATED) {
            ask_ratings(import, question, &asked);
        } else {
            ask_one(import, question);
        }
        if (import->map_file.text.len > before) {
            code = cli_map_file_write(&import->map_file);
            code = code == CLI_DONE ? cli_import_plan(import) : code;
            i = 0;
        }
    }
    if (asked.entries != NULL && import->map_file.path == NULL) {
        cli_note("To keep your answers for the next import, add --map FILE.");
    }
    fmt_dictionary_clear(&asked);
    return code;
}

const struct assay_charset *cli_questions_encoding()
{
    char line[LINE_SIZE];
    struct assay_bytes typed =
        read_line("Type its encoding, or Enter to leave the file out: ", line);

    while (typed.len > 0 && assay_charset_find(typed) == nullptr) {
        typed = read_line("Type a name such as windows-1252 or gbk: ", line);
    }
    return assay_charset_find(typed);
}

bool cli_questions_is_read_right(const char *line)
{
    struct cli_term term;
    bool is_right = false;

    cli_term_open(&term, stderr, nullptr);
    cli_put_text(&term, CLI_BOLD, assay_bytes_of(line), CLI_LINE);
    cli_end(&term);
    cli_term_close(&term);
    return cli_confirm_choose("Are all these letters right?", &is_right) ==
               CLI_DONE &&
           is_right;
}

void cli_questions_print(const struct cli_import *import)
{
    struct import_job *job = import->job;
    const size_t waiting = job->counts[IMPORT_ROW_STATUS_WAITING];
    struct cli_term term;

    cli_term_open(&term, stderr, NULL);
    for (size_t i = 0; i < job->question_count; i++) {
        const struct import_question *question = &job->questions[i];
        const struct import_asked *first = next_open(question->rows);

        put_unseen(&term, job, question);
        if (first == NULL) {
            continue;
        }
        put_question(&term, job, first, false);
        if (question->doubt == IMPORT_DOUBT_UNMARKED) {
            cli_put(
                &term, CLI_PLAIN,
                "Run the command at a terminal to type them, or add "
                "\"claim URL = TEXT\" and \"rating URL = WORD\" to the map.");
            cli_end(&term);
        }
        put_answers(&term, job, question, true);
        put_unused(&term, job, question);
        if (question->doubt == IMPORT_DOUBT_SITES) {
            cli_put(&term, CLI_PLAIN,
                    job->map.is_own ? "If only some are yours, use --own-site "
                                      "SITE in place of --own."
                                    : "To name a further address of yours, add "
                                      "--own-site SITE.");
            cli_end(&term);
        }
    }
    cli_term_close(&term);
    if (waiting > 0) {
        cli_note("%zu row%s. Import again with an answer, or correct the %s.",
                 waiting, waiting == 1 ? " waits" : "s wait",
                 job->is_site ? "website" : "file");
    }
}
