/* SPDX-License-Identifier: Apache-2.0 */
#include "map_file.h"

#include "../report.h"
#include "files.h"
#include "formats/text/characters.h"
#include "formats/text/encoding.h"
#include "protocol/kinds/ratings.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"
#include "workflow/import/cells.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#define FILE_MIB 8
/* Where ratings are sentences, each check has its own. */
#define WORDS_MAX 500
/* Rows of a question that get a line each. More follow as these are answered.
 */
#define ROWS_MAX 500
#define CLAIM_LEN_MAX 300

/* Maps without this line were kept before imports asked questions. */
#define FIRST_MARK "# assay-map/2"
/* Version 0.2.0 wrote the first mark, and finds it in this one. */
#define MARK FIRST_MARK ".1"

static const char introduction[] = MARK
    "\n"
    "# How \"assay import\" reads your checks. Edit what follows each \"=\".\n"
    "# If two lines disagree, the later one counts.\n"
    "#\n"
    "# A column is: claim, word (your rating), url (of your article), "
    "published,\n"
    "#   desk, speaker, said (when), appearances (where), title, rationale,\n"
    "#   sources, topics, language, status; or skip.\n"
    "# A word is: " ASSAY_RATING_NAMES ";\n"
    "#   or skip, to leave its rows out.\n"
    "\n";

static void add_line(struct assay_buffer *text, const char *kind,
                     struct assay_bytes name, struct assay_bytes value)
{
    assay_buffer_add(text, assay_bytes_of(kind));
    for (name = fmt_chars_trimmed(name); name.len > 0;) {
        assay_buffer_add_byte(text, ' ');
        assay_buffer_add(text, assay_ascii_line(&name));
    }
    assay_buffer_add(text, assay_bytes_of(" = "));
    assay_buffer_add(text, assay_ascii_line(&value));
    assay_buffer_add_byte(text, '\n');
}

static void add_answers(struct assay_buffer *text, enum import_doubt doubt)
{
    for (enum import_answer answer = 0; answer < IMPORT_ANSWER_COUNT;
         answer++) {
        if (import_doubt_takes(doubt, answer)) {
            assay_buffer_add_byte(text, ' ');
            assay_buffer_add(text, assay_bytes_of(import_answer_name(answer)));
        }
    }
}

static enum cli_exit check_answers(const struct fmt_map *map)
{
    const char *key = NULL;
    json_t *value = NULL;

    json_object_foreach(json_object_get(map->said, "answer"), key, value)
    {
        const enum import_doubt doubt = import_doubt_of(assay_bytes_of(key));
        const struct assay_bytes word =
            assay_bytes_of(json_string_value(value));
        struct assay_buffer words = {0};

        if (doubt == IMPORT_DOUBT_COUNT) {
            cli_report("there is no question \"%s\" to answer. To see the "
                       "questions, import with --dry-run.",
                       key);
            return CLI_USAGE;
        }
        if (doubt != IMPORT_DOUBT_STATUS && !import_doubt_takes_always(doubt) &&
            strstr(key, " " IMPORT_ALWAYS) != NULL) {
            cli_report(
                "the question \"%s\" doesn't take \"always\". To see how "
                "to answer it, import with --dry-run.",
                import_doubt_name(doubt));
            return CLI_USAGE;
        }
        if (!assay_ascii_is(word, "?") &&
            import_answer_of(doubt, word) == IMPORT_ANSWER_OPEN) {
            add_answers(&words, doubt);
            cli_report("\"%s\" is no answer to \"%s\". Use one of:%.*s",
                       json_string_value(value), key, (int)words.len,
                       (const char *)words.data);
            assay_buffer_clear(&words);
            return CLI_USAGE;
        }
    }
    return CLI_DONE;
}

static bool has_line(const struct import_job *job, const char *kind,
                     const char *key)
{
    return fmt_map_said(&job->map, kind, assay_bytes_of(key)) != NULL;
}

static void add_on_one_line(struct assay_buffer *text, struct assay_bytes words)
{
    for (size_t i = 0; i < words.len; i++) {
        assay_buffer_add_byte(text, words.data[i] < ' ' ? ' ' : words.data[i]);
    }
}

/* Each open row gets a line to fill in, below the check as a comment. */
static void add_rows(struct assay_buffer *text, struct import_job *job,
                     const struct import_question *question)
{
    size_t count = 0;

    for (const struct import_asked *row = question->rows;
         row != NULL && count < ROWS_MAX; row = row->next) {
        const struct assay_bytes *texts = row->entry->check.texts;
        const char *key = import_asked_key(job, row);

        count += row->answer == IMPORT_ANSWER_OPEN;
        if (row->answer != IMPORT_ANSWER_OPEN || has_line(job, "answer", key)) {
            continue;
        }
        assay_buffer_add(text, assay_bytes_of("# "));
        add_on_one_line(
            text, row->entry->is_concealed
                      ? assay_bytes_of(import_entry_place(job, row->entry))
                      : texts[FMT_CHECK_WORD]);
        if (question->doubt == IMPORT_DOUBT_RATINGS) {
            assay_buffer_add(text, assay_bytes_of(", read as "));
            assay_buffer_add(text, assay_bytes_of(assay_rating_name(
                                       row->entry->likely_rating)));
        }
        assay_buffer_add(text, assay_bytes_of(": \""));
        add_on_one_line(text, import_cells_shorten(&job->table,
                                                   texts[FMT_CHECK_CLAIM],
                                                   CLAIM_LEN_MAX));
        assay_buffer_add(text, assay_bytes_of("\" "));
        add_on_one_line(text, texts[FMT_CHECK_URL]);
        assay_buffer_add_byte(text, '\n');
        add_line(text, "answer", assay_bytes_of(key), assay_bytes_of("?"));
    }
}

/* An open one gets a line to fill in, below the answers that it takes. The list
 * of a group's rows keeps its answer valid when the file has further rows. */
static void add_question(struct assay_buffer *text, struct import_job *job,
                         const struct import_question *question)
{
    const struct assay_bytes key = assay_bytes_of(question->key);
    const char *said = fmt_map_said(&job->map, "answer", key);
    const bool is_new = import_question_is_open(question) && said == NULL;
    const bool is_group = question->codes != NULL;
    const bool has_several = is_group && strchr(question->codes, ' ') != NULL;
    const bool is_answered = said != NULL && strcmp(said, "?") != 0;

    if (is_new) {
        assay_buffer_add(
            text, assay_bytes_of(has_several ? "# Answer for all rows here, or "
                                               "for each below, with one of:"
                                             : "# Answer with one of:"));
        add_answers(text, question->doubt);
        assay_buffer_add_byte(text, '\n');
    }
    if (is_new && (has_several || !is_group)) {
        add_line(text, "answer", key, assay_bytes_of("?"));
    }
    if (has_several && !has_line(job, "rows", question->key) &&
        (is_answered || (is_new && question->count <= ROWS_MAX))) {
        add_line(text, "rows", key, assay_bytes_of(question->codes));
    }
    if (is_new && is_group) {
        add_rows(text, job, question);
    }
    for (const struct import_asked *row = question->rows; row != nullptr;
         row = is_group ? row->next : nullptr) {
        if (row->standing == IMPORT_STANDING_IMPLIED) {
            add_line(text, "answer",
                     is_group ? assay_bytes_of(import_asked_key(job, row))
                              : key,
                     assay_bytes_of(import_answer_name(row->answer)));
        }
    }
}

static bool has_answer(const struct import_job *job, struct assay_bytes key)
{
    const char *said = fmt_map_said(&job->map, "answer", key);

    return said != NULL && strcmp(said, "?") != 0;
}

/* Whether other lines answer for all the rows that a key stands for. */
static bool is_covered(struct import_job *job, struct assay_bytes key,
                       const struct fmt_dictionary *row_answers)
{
    const char *listed = fmt_map_said(&job->map, "rows", key);
    const enum import_doubt doubt = import_doubt_of(store_url_cut(&key, " "));
    struct assay_bytes codes = listed != NULL ? assay_bytes_of(listed) : key;

    if (doubt == IMPORT_DOUBT_COUNT || codes.len == 0) {
        return false;
    }
    const char *name = import_doubt_name(doubt);
    const char *always = fmt_table_say(&job->table, "%s " IMPORT_ALWAYS, name);
    bool are_all = true;
    while (are_all && codes.len > 0) {
        are_all = fmt_dictionary_find(&row_answers[doubt],
                                      store_url_cut(&codes, " ")) != 0;
    }
    return are_all || (import_doubt_takes_always(doubt) &&
                       (has_answer(job, assay_bytes_of(always)) ||
                        has_answer(job, assay_bytes_of(name))));
}

/* Turns each "answer KEY = ?" that is no longer open into a comment. One that
 * cancels an earlier line must stay. */
static void close_answered(struct cli_map_file *file, struct import_job *job)
{
    struct fmt_dictionary row_answers[IMPORT_DOUBT_COUNT];
    struct fmt_dictionary earlier = {.entries = NULL};
    struct assay_buffer text = {.has_failed = file->text.has_failed};

    for (enum import_doubt doubt = 0; doubt < IMPORT_DOUBT_COUNT; doubt++) {
        row_answers[doubt] = import_row_answers(job, doubt);
    }
    for (struct assay_bytes rest = assay_buffer_bytes(&file->text);
         rest.len > 0;) {
        struct assay_bytes line = assay_ascii_line(&rest);
        struct assay_bytes value = assay_ascii_trim(line);

        if (store_url_skip(&value, "answer ")) {
            const struct assay_bytes key =
                assay_ascii_trim(store_url_cut(&value, "="));

            if (!assay_ascii_is(assay_ascii_trim(value), "?")) {
                fmt_dictionary_put(&earlier, key, 1);
            } else if (has_answer(job, key) ||
                       (fmt_dictionary_find(&earlier, key) == 0 &&
                        is_covered(job, key, row_answers))) {
                assay_buffer_add(&text, assay_bytes_of("# Answered: "));
                line = key;
                file->saved_len = 0;
            }
        }
        assay_buffer_add(&text, line);
        assay_buffer_add_byte(&text, '\n');
    }
    for (enum import_doubt doubt = 0; doubt < IMPORT_DOUBT_COUNT; doubt++) {
        fmt_dictionary_clear(&row_answers[doubt]);
    }
    text.has_failed |= earlier.has_failed;
    fmt_dictionary_clear(&earlier);
    assay_buffer_clear(&file->text);
    file->text = text;
}

/* A guess that is in question would count as a person's word in the map. */
static bool is_column_in_doubt(const struct import_job *job, size_t index)
{
    const bool is_rating = index + 1 == job->table.columns[FMT_FIELD_WORD];

    for (size_t i = 0; i < job->question_count; i++) {
        const struct import_question *question = &job->questions[i];

        if (question->doubt == IMPORT_DOUBT_COLUMNS &&
            question->answer != IMPORT_ANSWER_IMPORT &&
            (is_rating || question->detail[0] != '\0')) {
            return true;
        }
    }
    return job->entries == NULL && (is_rating || job->map.keeps_sheet);
}

static enum cli_exit follow_text(struct cli_map_file *file,
                                 struct assay_bytes bytes, struct fmt_map *map)
{
    struct fmt_remark remark;
    char *text = NULL;
    enum assay_err err = fmt_encoding_decode(bytes, NULL, &text, &remark);
    enum cli_exit code = CLI_DONE;

    if (err == ASSAY_E_MALFORMED) {
        cli_report("%s %s", file->path, remark.words);
        return CLI_REFUSED;
    }
    struct assay_bytes rest = assay_bytes_of(text);
    for (size_t number = 1; code == CLI_DONE && rest.len > 0; number++) {
        const struct assay_bytes line = assay_ascii_line(&rest);

        assay_buffer_add(&file->text, line);
        assay_buffer_add_byte(&file->text, '\n');
        if (!fmt_map_read_line(map, line, &remark)) {
            cli_report("line %zu of %s %s", number, file->path, remark.words);
            code = CLI_REFUSED;
        }
    }
    rest = assay_bytes_of(text);
    const bool lacks_mark = !assay_ascii_contains(rest, FIRST_MARK);
    map->is_from_before = lacks_mark && (map->columns.entries != NULL ||
                                         map->words.entries != NULL);
    map->keeps_sheet = assay_ascii_contains(rest, "answer sheet ");
    if (lacks_mark && !map->is_from_before) {
        assay_buffer_add(&file->text, assay_bytes_of(MARK "\n"));
    }
    file->saved_len = file->text.len;
    free(text);
    return err == ASSAY_OK ? code : cli_report_err(file->path, err, NULL);
}

static enum cli_exit follow_file(struct cli_map_file *file, struct fmt_map *map)
{
    const int fd = open(file->path, O_RDONLY | O_CLOEXEC);
    struct assay_buffer bytes = {0};

    if (fd < 0 && errno == ENOENT) {
        assay_buffer_add(&file->text, assay_bytes_of(introduction));
        return CLI_DONE;
    }
    if (fd < 0) {
        cli_report("%s cannot be opened: %s.", file->path, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    enum cli_exit code = cli_files_read(fd, file->path, FILE_MIB, &bytes);
    (void)close(fd);
    if (code == CLI_DONE) {
        code = follow_text(file, assay_buffer_bytes(&bytes), map);
    }
    assay_buffer_clear(&bytes);
    return code;
}

/* Whether a text has the line, and no later one that sets the same thing. */
static bool says(struct assay_bytes text, struct assay_bytes wanted)
{
    const size_t len = assay_ascii_has(wanted, 0, "own")
                           ? wanted.len
                           : assay_ascii_until(wanted, 0, "=") + 1;
    bool is_said = false;

    while (text.len > 0) {
        const struct assay_bytes line = assay_ascii_line(&text);

        if (assay_bytes_equal(assay_ascii_slice(line, 0, len),
                              assay_ascii_slice(wanted, 0, len))) {
            is_said = assay_bytes_equal(line, wanted);
        }
    }
    return is_said;
}

static enum cli_exit follow_option(struct cli_map_file *file,
                                   const char *option, struct assay_bytes value,
                                   struct fmt_map *map)
{
    const bool is_pair =
        strcmp(option, "word") == 0 || strcmp(option, "column") == 0;
    const bool is_answer = strcmp(option, "answer") == 0;
    const size_t sign =
        assay_ascii_until(value, 0, is_pair || is_answer ? "=" : "");
    const size_t begin = file->text.len;
    struct fmt_remark remark;

    if ((is_pair || is_answer) && sign + 1 >= value.len) {
        cli_report("--%s needs two parts, as in --word false=Humbug, --column "
                   "claim=Rumour or --answer speakers=drop.",
                   option);
        return CLI_USAGE;
    }
    if (is_pair || strcmp(option, "dates") == 0 ||
        strcmp(option, "encoding") == 0) {
        add_line(&file->text, option,
                 assay_ascii_slice(value, sign + 1, value.len),
                 assay_ascii_slice(value, 0, sign));
    } else if (is_answer) {
        add_line(&file->text, option, assay_ascii_slice(value, 0, sign),
                 assay_ascii_slice(value, sign + 1, value.len));
    } else if (strcmp(option, "own") == 0 || strcmp(option, "own-site") == 0) {
        add_line(&file->text, "own", assay_bytes_of(""), value);
    }
    const struct assay_bytes text = assay_buffer_bytes(&file->text);
    const struct assay_bytes line =
        assay_ascii_trim(assay_ascii_slice(text, begin, text.len));
    if (!fmt_map_read_line(map, line, &remark)) {
        cli_report("--%s %s", option, remark.words);
        return CLI_USAGE;
    }
    if (says(assay_ascii_slice(text, 0, begin), line)) {
        file->text.len = begin;
    }
    return CLI_DONE;
}

enum cli_exit cli_map_file_load(struct cli_map_file *file,
                                const struct cli_args *args,
                                struct fmt_map *map)
{
    file->path = cli_args_value(args, "map");
    enum cli_exit code = file->path != NULL ? follow_file(file, map) : CLI_DONE;

    for (size_t i = 0; code == CLI_DONE && i < args->option_count; i++) {
        code = follow_option(
            file, args->names[i],
            assay_bytes_of(args->values[i] != NULL ? args->values[i] : "yes"),
            map);
    }
    if (code == CLI_DONE &&
        (file->text.has_failed || fmt_map_err(map) != ASSAY_OK)) {
        code = cli_report_err("memory", ASSAY_E_NOMEM, NULL);
    }
    return code == CLI_DONE ? check_answers(map) : code;
}

void cli_map_file_add(struct cli_map_file *file, const char *kind,
                      struct assay_bytes name, struct assay_bytes value,
                      struct fmt_map *map)
{
    const size_t begin = file->text.len;
    struct fmt_remark unused;

    add_line(&file->text, kind, name, value);
    (void)fmt_map_read_line(map,
                            assay_ascii_slice(assay_buffer_bytes(&file->text),
                                              begin, file->text.len),
                            &unused);
}

enum cli_exit cli_map_file_save(struct cli_map_file *file,
                                struct import_job *job,
                                const struct import_tally *tally)
{
    const struct fmt_table *table = &job->table;
    struct fmt_dictionary listed = {.entries = NULL};

    for (size_t i = 0; table->separator != 0 && i < table->header.count; i++) {
        const struct assay_bytes name = assay_bytes_of(table->header.cells[i]);
        const char *field = import_tally_field(table, i);

        /* Only a person says "skip": the column may get long texts later. */
        if (name.len > 0 && field != NULL && !is_column_in_doubt(job, i) &&
            fmt_dictionary_find(&job->map.columns, name) == 0 &&
            fmt_dictionary_find(&listed, name) == 0) {
            add_line(&file->text, "column", name, assay_bytes_of(field));
            fmt_dictionary_put(&listed, name, 1);
        }
    }
    fmt_dictionary_clear(&listed);
    for (size_t i = 0; i < tally->count && i < WORDS_MAX; i++) {
        const struct import_tally_word *word = &tally->words[i];

        if (fmt_dictionary_find(&job->map.words, word->word) == 0) {
            add_line(
                &file->text, "word", word->word,
                assay_bytes_of(word->meaning != NULL ? word->meaning : "?"));
        }
    }
    for (size_t i = 0; i < job->question_count; i++) {
        add_question(&file->text, job, &job->questions[i]);
    }
    close_answered(file, job);
    return cli_map_file_write(file);
}

enum cli_exit cli_map_file_write(struct cli_map_file *file)
{
    const bool has_grown = file->text.len != file->saved_len;

    file->saved_len = file->text.len;
    return file->path != NULL && has_grown
               ? cli_files_write(file->path, &file->text)
               : CLI_DONE;
}
