/* SPDX-License-Identifier: Apache-2.0 */
#include "inputs.h"

#include "../report.h"
#include "../write/signer.h"
#include "changed_answers.h"
#include "files.h"
#include "formats/tables/detect_format.h"
#include "formats/tables/join.h"
#include "formats/text/encoding.h"
#include "protocol/hash.h"
#include "protocol/reading/ascii.h"
#include "questions.h"
#include "system/array.h"
#include "workflow/import/signed_pages.h"

#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <stdlib.h>
#include <unistd.h>

/* A sheet from a pipe is known again by its header, and markup not at all. */
static struct import_input input_of(const struct fmt_table *table,
                                    const char *identity)
{
    struct import_input input = {.is_piped = identity == NULL};
    uint8_t hash[ASSAY_HASH_SIZE];
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher,
                     assay_bytes_of(identity != NULL ? identity : "-"));
    for (size_t i = 0; identity == NULL && i < table->header.count; i++) {
        assay_hasher_add(&hasher, assay_bytes_of(table->header.cells[i]));
    }
    assay_hasher_end(&hasher, hash);
    if (identity == NULL && table->separator == 0) {
        cli_signer_salt(hash);
    }
    memcpy(input.origin, hash, sizeof(input.origin));
    return input;
}

/* For each file of the table that is new; a workbook has several. */
static void note_input(struct cli_inputs *inputs, struct import_input input)
{
    struct fmt_table *table = &inputs->job->table;
    struct assay_buffer *list = &inputs->list;

    while (!list->has_failed &&
           (list->len == 0 || list->len / sizeof(input) < table->file_count)) {
        SYSTEM_ARRAY_ADD(list, input);
    }
    fmt_table_fail(table, assay_buffer_err(list));
    inputs->job->inputs = system_array_items(list);
}

static bool ends_with(const char *name, const char *end)
{
    const size_t len = strlen(name);

    return len >= strlen(end) &&
           assay_ascii_is(assay_bytes_of(name + len - strlen(end)), end);
}

/* Office programs leave a lock file beside an open workbook. */
static bool may_have_checks(const char *name)
{
    static const char *const ends[] = {".csv",  ".tsv",  ".xlsx",   ".xls",
                                       ".ods",  ".json", ".jsonl",  ".jsonld",
                                       ".html", ".htm",  ".ndjson", ".xlsm"};
    bool is_known = false;

    for (size_t i = 0; i < sizeof(ends) / sizeof(ends[0]); i++) {
        is_known |= ends_with(name, ends[i]);
    }
    return is_known && name[0] != '~' && strstr(name, ".refused") == NULL;
}

static int by_name(const FTSENT **a, const FTSENT **b)
{
    return strcmp((*a)->fts_name, (*b)->fts_name);
}

static enum cli_exit add_file(struct cli_inputs *inputs, const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);

    if (fd < 0) {
        cli_report("%s cannot be opened: %s.", path, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    const enum cli_exit code = cli_inputs_add_fd(inputs, path, fd);
    (void)close(fd);
    return code;
}

/* Browsers put what belongs to a saved page into NAME_files. */
static enum cli_exit add_found(struct cli_inputs *inputs, FTS *walk,
                               FTSENT *found)
{
    const bool is_given = found->fts_level == FTS_ROOTLEVEL;
    const bool is_hidden = !is_given && found->fts_name[0] == '.';

    if (found->fts_info == FTS_D) {
        if (is_hidden || (!is_given && ends_with(found->fts_name, "_files"))) {
            (void)fts_set(walk, found, FTS_SKIP);
        }
        return CLI_DONE;
    }
    if (found->fts_info == FTS_DP || is_hidden) {
        return CLI_DONE;
    }
    if (found->fts_errno != 0) {
        cli_report("%s cannot be opened: %s.", found->fts_path,
                   strerror(found->fts_errno));
        return CLI_ENVIRONMENT;
    }
    if (is_given || ((found->fts_info == FTS_F || found->fts_info == FTS_SL) &&
                     may_have_checks(found->fts_name))) {
        return add_file(inputs, found->fts_path);
    }
    inputs->ignored_count++;
    return CLI_DONE;
}

static void add_article(struct cli_inputs *inputs,
                        const struct website_article *article)
{
    struct fmt_table *table = &inputs->job->table;
    struct import_input input = input_of(table, website_url(inputs->site));
    struct capture_saved *saved = fmt_table_alloc(table, 1, sizeof(*saved));

    if (saved == NULL) {
        return;
    }
    *saved = article->saved;
    for (size_t i = 0; i < CAPTURE_PART_COUNT; i++) {
        struct assay_capture *part = &saved->parts[i];

        part->url = import_job_keep(inputs->job, part->url);
        part->media_type = import_job_keep(inputs->job, part->media_type);
        part->tool = import_job_keep(inputs->job, part->tool);
        part->title = import_job_keep(inputs->job, part->title);
        part->author = import_job_keep(inputs->job, part->author);
        part->published = import_job_keep(inputs->job, part->published);
    }
    input.saved = saved;
    input.is_backlog = article->is_backlog;
    input.may_be_erased = article->may_be_erased;
    input.feed_date = fmt_table_keep(table, assay_bytes_of(article->feed_date));
    input.feed_language =
        fmt_table_keep(table, assay_bytes_of(article->feed_language));
    fmt_table_add_page(table, article->url, article->page,
                       article->charset == nullptr &&
                               fmt_table_needs_encoding(article->page)
                           ? inputs->job->map.charset
                           : article->charset);
    note_input(inputs, input);
}

static void add_absence(void *context, const struct website_absence *found)
{
    struct cli_inputs *inputs = context;
    struct import_job *job = inputs->job;
    struct fmt_table *table = &job->table;
    const struct import_absence absence = {
        .url = fmt_table_keep(table, found->url),
        .moved_to = fmt_table_keep(table, found->moved_to),
        .is_gone = found->is_pending,
        .is_settled = found->is_settled,
        .file = table->file_count};

    if (absence.is_gone) {
        fmt_join_note(table, (struct fmt_table_file){.name = absence.url});
    }
    SYSTEM_ARRAY_ADD(&inputs->absences, absence);
    fmt_table_fail(table, assay_buffer_err(&inputs->absences));
    job->absences = system_array_items(&inputs->absences);
    job->absence_count = inputs->absences.len / sizeof(absence);
}

/* The desk keeps its check as it is, so no signature will follow. */
static bool is_declined(const struct import_entry *entry)
{
    static const enum import_doubt doubts[] = {
        IMPORT_DOUBT_GONE,     IMPORT_DOUBT_UNDONE,   IMPORT_DOUBT_REMOVED,
        IMPORT_DOUBT_RESTORED, IMPORT_DOUBT_RETITLED, IMPORT_DOUBT_OLDER};
    bool is_skipped = false;

    for (size_t i = 0; i < sizeof(doubts) / sizeof(doubts[0]); i++) {
        is_skipped |= import_answer_for(entry, doubts[i]) == IMPORT_ANSWER_SKIP;
    }
    return is_skipped;
}

static bool is_done(const struct import_job *job,
                    const struct import_entry *entry, unsigned done)
{
    const char *said =
        fmt_map_said(&job->map, "rating", entry->check.texts[FMT_CHECK_URL]);

    done |= 1U << IMPORT_ROW_STATUS_HERE | 1U << IMPORT_ROW_STATUS_REPEATED |
            1U << IMPORT_ROW_STATUS_KEPT_OUT;
    return ((done & 1U << entry->status) != 0 && !import_entry_defers(entry) &&
            !entry->stays_pending) ||
           is_declined(entry) ||
           (assay_ascii_is(assay_bytes_of(said), "skip") &&
            !import_entry_is(entry, IMPORT_DIFFERENCE_WITHDRAWN));
}

/* A failure only makes the next import look at the article again. */
static void settle(const struct cli_inputs *inputs, const char *url)
{
    const enum assay_err err = website_settle(inputs->site, url);

    (void)err;
}

/* Whether the rows of a page, and those that stand for its checks, are done. */
static bool is_page_done(const struct import_job *job,
                         const struct import_page *page, unsigned done)
{
    const bool is_certain = page->absence == NULL || page->absence->is_gone;
    bool are_done = is_certain || page->checks != NULL;

    for (size_t i = 0; i < page->row_count; i++) {
        are_done &= is_done(job, &job->entries[page->first_row + i], done);
    }
    for (const struct import_known *check = page->checks; check != NULL;
         check = check->next_on_page) {
        are_done &= check->entry != NULL ? is_done(job, check->entry, done)
                                         : is_certain;
    }
    return are_done;
}

bool cli_inputs_hide_page(struct import_job *job, size_t file)
{
    const struct import_page *page =
        job->is_site && job->entries != NULL
            ? import_page_at(job, assay_bytes_of(job->table.files[file].name))
            : NULL;
    bool hides = false;

    for (size_t i = 0; page != NULL && i < page->row_count; i++) {
        hides |= job->entries[page->first_row + i].hides_page;
    }
    return hides;
}

static void settle_pages(const struct cli_inputs *inputs, unsigned done)
{
    struct import_job *job = inputs->job;

    for (size_t i = 0; i < job->table.file_count; i++) {
        const char *url = job->table.files[i].name;
        const struct import_page *page =
            import_page_at(job, assay_bytes_of(url));

        if (page == NULL || page->row_count == 0) {
            continue;
        }
        if (is_page_done(job, page, done)) {
            settle(inputs, url);
        } else if ((done & 1U << IMPORT_ROW_STATUS_CHANGED) != 0 &&
                   cli_inputs_hide_page(job, i)) {
            (void)!website_postpone(inputs->site, url);
        }
    }
    for (size_t i = 0; i < job->absence_count; i++) {
        const char *url = job->absences[i].url;
        const struct import_page *page =
            import_page_at(job, assay_bytes_of(url));

        if (page != NULL && page->absence != NULL &&
            !page->absence->is_settled && is_page_done(job, page, done)) {
            (void)!website_settle_absence(inputs->site, url);
        }
    }
}

static bool is_valid_in(const struct assay_charset *charset,
                        struct assay_bytes bytes)
{
    struct fmt_remark unused;
    char *text = nullptr;
    const enum assay_err err =
        fmt_encoding_decode(bytes, charset, &text, &unused);

    free(text);
    return charset != nullptr && err != ASSAY_E_MALFORMED;
}

/* Bytes that mean nothing in the encoding become U+FFFD. */
static const char *read_sample(struct fmt_table *table,
                               const struct assay_charset *charset,
                               struct assay_bytes bytes)
{
    struct assay_buffer text = {};

    (void)assay_charset_decode(
        charset != nullptr ? charset
                           : assay_charset_find(assay_bytes_of("utf-8")),
        fmt_encoding_sample(bytes), &text);
    const char *kept = fmt_table_keep(table, assay_buffer_bytes(&text));

    assay_buffer_clear(&text);
    return kept;
}

static void ask_encoding(struct cli_inputs *inputs, const char *name,
                         struct assay_bytes bytes)
{
    struct import_job *job = inputs->job;
    const struct assay_charset *charset = nullptr;

    cli_note("%s is not UTF-8. Excel saves \"CSV\" as windows-1252 in Western "
             "languages (macintosh on a Mac), windows-1250 in Central European "
             "ones, windows-1251 in Cyrillic, and windows-1254 in Turkish.",
             name);
    do {
        charset = cli_questions_encoding();
    } while (charset != nullptr && !cli_questions_is_read_right(read_sample(
                                       &job->table, charset, bytes)));
    if (charset == nullptr) {
        inputs->answers = nullptr;
        return;
    }
    cli_map_file_add(inputs->answers, "encoding", ASSAY_BYTES_NONE,
                     assay_bytes_of(assay_charset_name(charset)), &job->map);
    (void)cli_map_file_write(inputs->answers);
    if (inputs->answers->path == nullptr) {
        cli_note("To keep your answer for the next import, add --map FILE.");
    }
}

static void settle_encoding(struct cli_inputs *inputs, const char *name,
                            struct assay_bytes bytes)
{
    struct import_job *job = inputs->job;
    const bool is_open = !is_valid_in(job->map.charset, bytes);

    if (is_open && inputs->answers != nullptr) {
        ask_encoding(inputs, name, bytes);
    }
    if (inputs->is_for_app && (is_open || inputs->sample == nullptr)) {
        inputs->sample = read_sample(&job->table, job->map.charset, bytes);
        inputs->lacks_encoding = is_open;
    }
}

void cli_inputs_add(struct cli_inputs *inputs, const char *name,
                    struct assay_bytes bytes, const char *identity)
{
    struct fmt_table *table = &inputs->job->table;

    if (inputs->charset == nullptr && fmt_table_needs_encoding(bytes)) {
        settle_encoding(inputs, inputs->are_several ? name : inputs->name,
                        bytes);
    }
    if (inputs->lacks_encoding) {
        return;
    }
    if (inputs->are_several) {
        fmt_table_add_file(table, name, bytes, inputs->charset,
                           &inputs->job->map);
    } else {
        fmt_table_read(table, bytes, inputs->charset, &inputs->job->map);
    }
    note_input(inputs, input_of(table, identity));
}

enum cli_exit cli_inputs_add_fd(struct cli_inputs *inputs, const char *path,
                                int fd)
{
    char *whole = strcmp(path, "-") != 0 ? realpath(path, NULL) : NULL;
    struct assay_buffer bytes = {0};
    const enum cli_exit code =
        cli_files_read(fd, inputs->are_several ? path : inputs->name,
                       FMT_TABLE_FILE_MIB, &bytes);

    if (code == CLI_DONE) {
        cli_inputs_add(inputs, path, assay_buffer_bytes(&bytes), whole);
    }
    assay_buffer_clear(&bytes);
    free(whole);
    return code;
}

enum cli_exit cli_inputs_add_path(struct cli_inputs *inputs, const char *path)
{
    char *paths[] = {strdup(path), NULL};
    FTS *walk =
        paths[0] != NULL
            ? fts_open(paths, FTS_PHYSICAL | FTS_COMFOLLOW | FTS_NOCHDIR,
                       by_name)
            : NULL;
    enum cli_exit code =
        walk != NULL ? CLI_DONE : cli_report_err(path, ASSAY_E_IO, NULL);

    while (code == CLI_DONE && walk != NULL &&
           inputs->job->table.err == ASSAY_OK) {
        FTSENT *found = fts_read(walk);

        if (found == NULL) {
            break;
        }
        code = add_found(inputs, walk, found);
    }
    if (walk != NULL) {
        (void)fts_close(walk);
    }
    free(paths[0]);
    return code;
}

enum cli_exit cli_inputs_add_site(struct cli_inputs *inputs)
{
    struct fmt_table *table = &inputs->job->table;
    const char *url = website_url(inputs->site);
    struct website_cursor cursor = {0};
    struct website_article article;
    struct website_status status;
    struct assay_bytes bytes;

    if (website_file(inputs->site, &bytes)) {
        if (inputs->charset == NULL) {
            inputs->charset = website_file_charset(inputs->site);
        }
        cli_inputs_add(inputs, url, bytes, url);
        for (size_t i = 0; i < inputs->list.len / sizeof(struct import_input);
             i++) {
            inputs->job->inputs[i].is_old_copy =
                website_file_is_old(inputs->site);
        }
        return CLI_DONE;
    }
    enum assay_err err = website_brief_status(inputs->site, &status);
    inputs->job->is_upset = err == ASSAY_OK && status.has_many_changed;
    while (err == ASSAY_OK && table->err == ASSAY_OK &&
           (err = website_next_pending(inputs->site, &cursor, &article)) ==
               ASSAY_OK) {
        add_article(inputs, &article);
    }
    if (err == ASSAY_E_NOT_FOUND) {
        err = website_each_absence(inputs->site, table->row_count == 0,
                                   add_absence, inputs);
    }
    inputs->job->is_site = true;
    inputs->job->site_url = assay_bytes_of(url);
    note_input(inputs, input_of(table, url));
    table->format = IMPORT_SITE_FORMAT;
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(url, err, NULL);
}

void cli_inputs_settle(struct cli_inputs *inputs, unsigned done)
{
    const struct import_job *job = inputs->job;
    const struct fmt_table *table = &job->table;
    bool are_done = true;

    if (inputs->site == NULL || job->entries == NULL) {
        return;
    }
    if (job->is_site) {
        cli_answers_remember(inputs);
        settle_pages(inputs, done);
        return;
    }
    for (size_t i = 0; i < table->row_count; i++) {
        are_done &= is_done(job, &job->entries[i], done);
    }
    if (are_done) {
        settle(inputs, website_url(inputs->site));
    }
}

void cli_inputs_clear(struct cli_inputs *inputs)
{
    website_close(inputs->site);
    assay_buffer_clear(&inputs->list);
    assay_buffer_clear(&inputs->absences);
}
