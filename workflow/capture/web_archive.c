/* SPDX-License-Identifier: Apache-2.0 */
#include "web_archive.h"

#include "archived_page.h"
#include "cli/interrupt.h"
#include "cli/report.h"
#include "formats/warc/wacz.h"
#include "libcurl.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

/* Records can't be taken back from other ledgers, so a whole crawl must not get
 * in by mistake. */
#define TAKEN_MAX 10000

/* Addresses that are offered in place of one that is missing. */
#define OFFERED_MAX 10

static void tell_damage(const char *sentence)
{
    cli_note("%s", sentence);
}

static enum cli_exit read_archive(struct capture_archived *archived,
                                  struct fmt_span file)
{
    struct fmt_catalog *catalog = &archived->catalog;
    struct cli_watch watch;
    char first[2];
    bool is_zip =
        pread(file.fd, first, 2, 0) == 2 && memcmp(first, "PK", 2) == 0;

    if (file.len > FMT_READER_SIZE_MAX) {
        cli_report("%s is larger than 4 GiB. Split it into smaller archives.",
                   archived->path);
        return CLI_REFUSED;
    }
    cli_watch_begin(&watch, "bytes read");
    catalog->reader.watch = &watch.store;
    enum assay_err err =
        is_zip ? fmt_wacz_read(catalog, file) : fmt_catalog_add(catalog, file);
    catalog->reader.watch = NULL;
    cli_watch_end(&watch);
    if (err == ASSAY_E_MALFORMED) {
        catalog->reader.refusal =
            is_zip ? "is cut off or damaged: its ZIP directory can't be read. "
                     "Get another copy of it"
                   : "is not a WARC or WACZ file. To save the file as it is: "
                     "assay capture FILE";
    }
    if (err != ASSAY_OK) {
        return capture_archived_report(archived, err);
    }
    fmt_catalog_finish(catalog);
    if (catalog->is_signed) {
        cli_note("The archive is signed. Assay checks its hashes, but not its "
                 "signature.");
    }
    return CLI_DONE;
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
static enum cli_exit take_many(struct capture_archived *archived,
                               const struct fmt_entry *entries, size_t count)
{
    const struct fmt_entry *chosen[TAKEN_MAX];
    bool takes_all = cli_args_has(archived->keeper->args, "all");
    size_t chosen_count = 0;
    size_t other_count = 0;
    enum cli_exit exit_code = CLI_DONE;

    for (size_t i = 0; i < count; i++) {
        if (!is_document(&entries[i]) || (entries[i].is_repeat && !takes_all)) {
            continue;
        }
        if (entries[i].kind == FMT_ENTRY_FILE && !takes_all) {
            other_count++;
        } else if (chosen_count < TAKEN_MAX) {
            chosen[chosen_count++] = &entries[i];
        } else {
            cli_report("%s has more than 10,000 documents to save. Choose one "
                       "with --url URL.",
                       archived->path);
            return CLI_REFUSED;
        }
    }
    qsort(chosen, chosen_count, sizeof(chosen[0]), by_number);
    archived->takes_many = true;
    capture_visit_clear(&archived->visit);
    for (size_t i = 0; exit_code == CLI_DONE && i < chosen_count; i++) {
        exit_code = capture_archived_keep(archived, chosen[i]);
    }
    if (exit_code == CLI_DONE && other_count > 0) {
        cli_note("Left out %zu %s, such as pictures and scripts. To save "
                 "everything, add --all.",
                 other_count,
                 other_count == 1 ? "file that is not a page"
                                  : "files that are not pages");
    }
    return exit_code;
}

static enum cli_exit report_missing(const struct capture_archived *archived,
                                    const char *url)
{
    const struct fmt_catalog *catalog = &archived->catalog;
    size_t offered = 0;

    cli_report("%s has no copy of %s.", archived->path, url);
    for (size_t i = 0; i < catalog->count && offered < OFFERED_MAX; i++) {
        const struct fmt_entry *entry = &catalog->entries[i];
        struct fmt_exchange page = {.time_s = 0};

        if (entry->kind == FMT_ENTRY_PAGE && !entry->is_revisit &&
            fmt_catalog_load(entry, &page) == ASSAY_OK) {
            if (offered++ == 0) {
                cli_note("Give --url an address that it has, such as:");
            }
            cli_note("%s", (const char *)page.url.data);
        }
        fmt_exchange_clear(&page);
    }
    return CLI_NO;
}

/* Adds a redirect to the visit, and replaces *url by where it leads. */
static enum cli_exit follow(struct capture_archived *archived,
                            const struct fmt_entry *entry, char **url)
{
    struct capture_visit *visit = &archived->visit;
    struct assay_buffer link = {0};
    struct capture_curl lib;
    char *next = NULL;

    if (visit->count == CAPTURE_FETCH_REDIRECTS_MAX) {
        return capture_fetch_report_redirects(*url);
    }
    if (!capture_curl_load(&lib)) {
        return CLI_ENVIRONMENT;
    }
    struct fmt_exchange *redirect = &visit->exchanges[visit->count++];
    enum assay_err err = fmt_catalog_load(entry, redirect);
    if (err != ASSAY_OK) {
        return capture_archived_report(archived, err);
    }
    if (fmt_http_url(
            fmt_http_field(assay_buffer_bytes(&redirect->head), "location"),
            false, &link) == ASSAY_OK) {
        next = capture_curl_resolve(&lib, *url, (const char *)link.data);
    }
    assay_buffer_clear(&link);
    if (next == NULL) {
        return report_missing(archived, *url);
    }
    free(*url);
    *url = next;
    return CLI_DONE;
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

static enum cli_exit take_address(struct capture_archived *archived, char **url)
{
    enum cli_exit exit_code = CLI_DONE;

    while (exit_code == CLI_DONE) {
        size_t count = 0;
        size_t copies = 0;
        const struct fmt_entry *entries =
            fmt_catalog_find(&archived->catalog, assay_bytes_of(*url), &count);
        const struct fmt_entry *entry = newest(entries, count, &copies);

        if (entry == NULL) {
            return report_missing(archived, *url);
        }
        if (copies > 1 && cli_args_has(archived->keeper->args, "all")) {
            return take_many(archived, entries, count);
        }
        if (copies > 1) {
            cli_note(
                "This is the newest of %zu copies. To save each, add --all.",
                copies);
        }
        if (copies > 0) {
            return capture_archived_keep(archived, entry);
        }
        exit_code = follow(archived, entry, url);
    }
    return exit_code;
}

static enum cli_exit take(struct capture_archived *archived)
{
    struct assay_bytes wanted = archived->keeper->said->url;

    if (wanted.data == NULL) {
        return take_many(archived, archived->catalog.entries,
                         archived->catalog.count);
    }
    char *url = strndup((const char *)wanted.data, wanted.len);
    enum cli_exit exit_code =
        url == NULL ? capture_archived_report(archived, ASSAY_E_NOMEM)
                    : take_address(archived, &url);
    free(url);
    return exit_code;
}

enum cli_exit capture_web_archive(const struct capture_keeper *keeper,
                                  const char *path, int fd)
{
    struct capture_archived archived = {.keeper = keeper, .path = path};
    struct stat info;

    if (fstat(fd, &info) != 0 || !S_ISREG(info.st_mode)) {
        cli_report("an archive can't be read from a pipe or device. Save it to "
                   "a file first.");
        return CLI_USAGE;
    }
    const struct fmt_span file = {fd, 0, (uint64_t)info.st_size};
    fmt_reader_init(&archived.catalog.reader, file.len, tell_damage);
    enum cli_exit exit_code = read_archive(&archived, file);
    if (exit_code == CLI_DONE) {
        exit_code = take(&archived);
    }
    if (exit_code == CLI_DONE && archived.kept_count == 0) {
        cli_report("%s has no page that could be saved.", path);
        exit_code = CLI_REFUSED;
    }
    capture_visit_clear(&archived.visit);
    fmt_catalog_clear(&archived.catalog);
    return exit_code;
}
