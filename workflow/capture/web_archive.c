/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Each capture names the program that wrote the archive. The server's response
 * is kept as a small WARC file without cookies, unless the entry is a revisit
 * or a resource. Titles come from a WACZ file's list of pages, and screenshots
 * (urn:view:, urn:fullPage:) become pictures.
 *
 * Each record's length and digests (MD5, SHA-1, SHA-224, SHA-256, SHA-512) are
 * checked, as are the checksums of gzip and ZIP. After a wrong length, the
 * reader searches for the next record, and warns if that might be only part of
 * the damaged one. The exit code is 0 if a page was saved, 1 if the archive
 * lacks the address, and 3 if nothing could be saved.
 */
#include "web_archive.h"

#include "archived_page.h"
#include "formats/url/clean.h"
#include "formats/warc/sandboxed_catalog.h"
#include "system/http.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

/* Records can't be taken back from other ledgers, so a whole crawl must not get
 * in by mistake. */
#define TAKEN_MAX 10000

/* Addresses that are offered in place of one that is missing. */
#define OFFERED_MAX 10

static void tell_damage(void *context, const char *sentence)
{
    const struct capture_job *job = context;

    job->note(job->context, CAPTURE_NOTE_DAMAGE, sentence, 0);
}

static enum capture_reason read_archive(struct capture_archived *archived,
                                        struct fmt_span file)
{
    struct fmt_catalog *catalog = &archived->catalog;
    struct capture_job *job = archived->job;

    if (file.len > FMT_READER_SIZE_MAX) {
        return capture_fail(job, CAPTURE_ARCHIVE_TOO_LARGE, archived->path, "");
    }
    enum assay_err err = fmt_sandboxed_catalog_read(catalog, file);
    if (err == ASSAY_E_MALFORMED) {
        return capture_fail(job,
                            fmt_catalog_is_zip(file) ? CAPTURE_ARCHIVE_BAD_ZIP
                                                     : CAPTURE_ARCHIVE_UNKNOWN,
                            archived->path, "");
    }
    if (err != ASSAY_OK) {
        return capture_archived_fail(archived, err);
    }
    if (catalog->is_signed) {
        job->note(job->context, CAPTURE_NOTE_SIGNATURE_UNCHECKED, "", 0);
    }
    return CAPTURE_OK;
}

static bool is_document(const struct fmt_entry *entry)
{
    return entry->kind == FMT_ENTRY_PAGE || entry->kind == FMT_ENTRY_FILE;
}

static int by_number(const void *left, const void *right)
{
    const struct fmt_entry *const *a = left;
    const struct fmt_entry *const *b = right;

    return ((*a)->number > (*b)->number) - ((*a)->number < (*b)->number);
}

/* Keeps the pages among the entries, in the order of the archive. */
static enum capture_reason take_many(struct capture_archived *archived,
                                     const struct fmt_entry *entries,
                                     size_t count)
{
    const struct fmt_entry *chosen[TAKEN_MAX];
    bool takes_all = archived->job->takes_all;
    size_t chosen_count = 0;
    size_t other_count = 0;
    enum capture_reason reason = CAPTURE_OK;

    for (size_t i = 0; i < count; i++) {
        if (!is_document(&entries[i]) || (entries[i].is_repeat && !takes_all)) {
            continue;
        }
        if (entries[i].kind == FMT_ENTRY_FILE && !takes_all) {
            other_count++;
        } else if (chosen_count < TAKEN_MAX) {
            chosen[chosen_count++] = &entries[i];
        } else {
            return capture_fail(archived->job, CAPTURE_ARCHIVE_TOO_MANY,
                                archived->path, "");
        }
    }
    qsort(chosen, chosen_count, sizeof(chosen[0]), by_number);
    archived->takes_many = true;
    capture_visit_clear(&archived->visit);
    for (size_t i = 0; reason == CAPTURE_OK && i < chosen_count; i++) {
        reason = capture_archived_save(archived, chosen[i]);
    }
    if (reason == CAPTURE_OK && other_count > 0) {
        archived->job->note(archived->job->context, CAPTURE_NOTE_FILES_LEFT_OUT,
                            "", other_count);
    }
    return reason;
}

static enum capture_reason fail_missing(const struct capture_archived *archived,
                                        const char *url)
{
    const struct fmt_catalog *catalog = &archived->catalog;
    char *lines = archived->job->detail;
    size_t offered = 0;
    const enum capture_reason reason = capture_fail(
        archived->job, CAPTURE_ARCHIVE_LACKS_URL, archived->path, url);

    for (size_t i = 0; i < catalog->count && offered < OFFERED_MAX; i++) {
        const struct fmt_entry *entry = &catalog->entries[i];
        struct fmt_exchange page = {.time_s = 0};

        if (entry->kind == FMT_ENTRY_PAGE && !entry->is_revisit &&
            fmt_catalog_load(entry, &page) == ASSAY_OK) {
            const size_t len = strlen(lines);

            (void)snprintf(lines + len, sizeof(archived->job->detail) - len,
                           "\n%s", (const char *)page.url.data);
            offered++;
        }
        fmt_exchange_clear(&page);
    }
    return reason;
}

/* Adds a redirect to the visit, and replaces *url by where it leads. */
static enum capture_reason follow(struct capture_archived *archived,
                                  const struct fmt_entry *entry, char **url)
{
    struct capture_visit *visit = &archived->visit;
    struct assay_buffer link = {0};
    char *next = NULL;

    if (visit->count == CAPTURE_FETCH_REDIRECTS_MAX) {
        return capture_fail(archived->job, CAPTURE_TOO_MANY_REDIRECTS, *url,
                            "");
    }
    if (!system_http_load()) {
        return capture_archived_fail(archived, ASSAY_E_LIBRARY);
    }
    struct fmt_exchange *redirect = &visit->exchanges[visit->count++];
    enum assay_err err = fmt_catalog_load(entry, redirect);
    if (err != ASSAY_OK) {
        return capture_archived_fail(archived, err);
    }
    const struct assay_bytes location =
        fmt_http_field(assay_buffer_bytes(&redirect->head), "location");
    if (fmt_url_has_user(location)) {
        return CAPTURE_PASSWORD_IN_URL;
    }
    if (fmt_url_encode(location, false, &link) == ASSAY_OK) {
        next = system_http_resolve(*url, (const char *)link.data);
    }
    assay_buffer_clear(&link);
    if (next == NULL) {
        return fail_missing(archived, *url);
    }
    free(*url);
    *url = next;
    return CAPTURE_OK;
}

/* The newest document among the entries, else the newest redirect, else NULL.
 */
static const struct fmt_entry *newest(const struct fmt_entry *entries,
                                      size_t count, size_t *copies_out)
{
    const struct fmt_entry *found = NULL;

    *copies_out = 0;
    for (size_t i = 0; i < count; i++) {
        if (is_document(&entries[i])) {
            found = &entries[i];
            ++*copies_out;
        } else if (entries[i].kind == FMT_ENTRY_REDIRECT && *copies_out == 0) {
            found = &entries[i];
        }
    }
    return found;
}

static enum capture_reason take_address(struct capture_archived *archived,
                                        char **url)
{
    enum capture_reason reason = CAPTURE_OK;

    while (reason == CAPTURE_OK) {
        size_t count = 0;
        size_t copies = 0;
        const struct fmt_entry *entries =
            fmt_catalog_find(&archived->catalog, assay_bytes_of(*url), &count);
        const struct fmt_entry *entry = newest(entries, count, &copies);

        if (entry == NULL) {
            return fail_missing(archived, *url);
        }
        if (copies > 1 && archived->job->takes_all) {
            return take_many(archived, entries, count);
        }
        if (copies > 1) {
            archived->job->note(archived->job->context,
                                CAPTURE_NOTE_NEWEST_COPY, "", copies);
        }
        if (copies > 0) {
            return capture_archived_save(archived, entry);
        }
        reason = follow(archived, entry, url);
    }
    return reason;
}

static enum capture_reason take(struct capture_archived *archived)
{
    struct assay_bytes wanted = archived->job->said.url;

    if (wanted.data == NULL) {
        return take_many(archived, archived->catalog.entries,
                         archived->catalog.count);
    }
    char *url = strndup((const char *)wanted.data, wanted.len);
    enum capture_reason reason =
        url == NULL ? capture_archived_fail(archived, ASSAY_E_NOMEM)
                    : take_address(archived, &url);
    free(url);
    return reason;
}

static enum capture_reason read_and_take(struct capture_job *job,
                                         const char *path, int fd)
{
    struct capture_archived archived = {.job = job, .path = path};
    struct stat info;

    if (fstat(fd, &info) != 0 || !S_ISREG(info.st_mode)) {
        return CAPTURE_ARCHIVE_NOT_A_FILE;
    }
    const struct fmt_span file = {fd, 0, (uint64_t)info.st_size, job->watch};
    fmt_reader_init(&archived.catalog.reader, file, tell_damage, job);
    enum capture_reason reason = read_archive(&archived, file);
    if (reason == CAPTURE_OK) {
        reason = take(&archived);
    }
    if (reason == CAPTURE_OK && archived.saved_count == 0) {
        reason = capture_fail(job, CAPTURE_ARCHIVE_EMPTY, path, "");
    }
    capture_visit_clear(&archived.visit);
    fmt_catalog_clear(&archived.catalog);
    return reason;
}

static void ignore_note(void *context, enum capture_note note,
                        const char *subject, uint64_t number)
{
    (void)context;
    (void)note;
    (void)subject;
    (void)number;
}

enum capture_reason capture_web_archive(struct capture_job *job,
                                        const char *path, int fd)
{
    struct capture_job trial = *job;

    /* All pages must fit before the first is stored. Other failures come again.
     */
    trial.only_measures = true;
    trial.note = ignore_note;
    if (job->has_budget &&
        read_and_take(&trial, path, fd) == CAPTURE_OVER_BUDGET) {
        return capture_fail(job, CAPTURE_OVER_BUDGET, path, "");
    }
    return read_and_take(job, path, fd);
}
