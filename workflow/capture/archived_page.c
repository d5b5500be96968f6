/* SPDX-License-Identifier: Apache-2.0 */
#include "archived_page.h"

#include "formats/warc/content_coding.h"

#include "protocol/hash.h"
#include "store/chain/item.h"
#include "store/lists.h"

#include <stdio.h>

/* A screenshot that was taken later may show another version of the page. */
#define PICTURE_DELAY_MAX_S 300

struct trial {
    struct fmt_reader *reader;
    struct assay_hasher hasher;
};

static enum assay_err try_bytes(void *context, struct assay_bytes bytes)
{
    struct trial *trial = context;

    assay_hasher_add(&trial->hasher, bytes);
    return fmt_reader_spend(trial->reader, bytes.len);
}

/* Loads a document and unpacks it once, to find damage before anything is
 * stored. */
static enum assay_err load(struct fmt_reader *reader,
                           const struct fmt_entry *entry,
                           struct fmt_exchange *document,
                           struct assay_id *hash_out)
{
    struct trial trial = {.reader = reader};
    enum assay_err err = fmt_reader_spend(reader, entry->original.len);

    assay_hasher_init(&trial.hasher);
    if (err == ASSAY_OK) {
        err = fmt_catalog_load(entry, document);
    }
    if (err == ASSAY_OK) {
        err = fmt_unpack(document, ASSAY_CAPTURE_MAX, try_bytes, &trial);
    }
    assay_hasher_end(&trial.hasher, hash_out->hash);
    return err;
}

/* Names a document that could not be loaded; returns other errors. */
static enum assay_err skip(struct fmt_reader *reader,
                           const struct fmt_exchange *document,
                           enum assay_err err)
{
    static const struct {
        enum assay_err err;
        const char *why;
    } reasons[] = {
        {ASSAY_E_NOT_FOUND,
         "it refers to an earlier copy that is not in this archive"},
        {ASSAY_E_TRUNCATED, "the archive has only a part of it"},
        {ASSAY_E_MALFORMED, "its packed content is damaged"},
        {ASSAY_E_VERSION, "it is packed in a way that Assay can't read"},
        {ASSAY_E_LIMIT, "it unpacks to more than 64 MiB"},
    };

    for (size_t i = 0; i < sizeof(reasons) / sizeof(reasons[0]); i++) {
        if (reasons[i].err == err && reader->refusal[0] == '\0') {
            return fmt_reader_damage(reader, "a document",
                                     assay_buffer_bytes(&document->url),
                                     reasons[i].why);
        }
    }
    return err;
}

/* Whether a record says all that a new capture of the document would. */
static bool is_same(struct capture_job *job, const struct assay_record *record,
                    const struct fmt_exchange *document,
                    const struct assay_id *hash)
{
    const struct assay_capture *said = &job->said;
    struct assay_capture held;

    return assay_capture_read(record->body, &held, NULL) == ASSAY_OK &&
           memcmp(held.sha256, hash->hash, sizeof(held.sha256)) == 0 &&
           held.captured_at_s == document->time_s &&
           (said->title.len == 0 ||
            assay_bytes_equal(said->title, held.title)) &&
           (said->author.len == 0 ||
            assay_bytes_equal(said->author, held.author)) &&
           (said->published.len == 0 ||
            assay_bytes_equal(said->published, held.published)) &&
           (said->media_type.len == 0 ||
            assay_bytes_equal(said->media_type, held.media_type)) &&
           store_captures_has(job->ledger, held.sha256);
}

/* The team's standing capture of the document; ASSAY_E_NOT_FOUND. */
static enum assay_err find_saved(struct capture_job *job,
                                 const struct fmt_exchange *document,
                                 const struct assay_id *hash,
                                 struct assay_id *id_out)
{
    const struct store_list_query query = {
        .list = STORE_LIST_URL, .text = assay_buffer_bytes(&document->url)};
    struct store_view *view = NULL;
    struct store_row row;
    struct store_item item;
    uint64_t cursor = 0;
    enum assay_err err = store_view_begin(job->ledger, STORE_NOW, &view);

    while (err == ASSAY_OK) {
        err = store_list_next(view, &query, &cursor, &row);
        if (err != ASSAY_OK || !is_same(job, &row.record, document, hash)) {
            continue;
        }
        err = store_item_fill(view, &row, false, &item);
        if (err == ASSAY_OK && item.validity.state == ASSAY_STANDS &&
            !item.is_retracted &&
            assay_id_equal(&item.validity.authority->team, &job->team)) {
            *id_out = item.id;
            break;
        }
    }
    store_view_end(view);
    return err;
}

/* The largest screenshot between this copy of the page and the next, or NULL.
 */
static const struct fmt_entry *find_picture(const struct fmt_catalog *catalog,
                                            const struct fmt_entry *page)
{
    const struct fmt_entry *best = NULL;

    for (const struct fmt_entry *at = page + 1;
         at < catalog->entries + catalog->count &&
         at->kind == FMT_ENTRY_PICTURE &&
         memcmp(at->url_key, page->url_key, sizeof(at->url_key)) == 0 &&
         at->time_s - page->time_s <= PICTURE_DELAY_MAX_S;
         at++) {
        if (!at->may_be_nested &&
            (best == NULL || at->record.len > best->record.len)) {
            best = at;
        }
    }
    return best;
}

static void tell_doubts(const struct capture_job *job,
                        const struct fmt_entry *entry,
                        const struct fmt_exchange *document)
{
    const char *url = (const char *)document->url.data;
    struct assay_bytes head = assay_buffer_bytes(&document->head);
    uint64_t announced = 0;

    if (!entry->is_checked) {
        job->note(job->context, CAPTURE_NOTE_NO_DIGEST, url, 0);
    }
    if (entry->may_be_nested) {
        job->note(job->context, CAPTURE_NOTE_MAY_BE_NESTED, url, 0);
    }
    if (fmt_http_number(fmt_http_field(head, "content-length"), &announced) &&
        announced > document->body.len) {
        job->note(job->context, CAPTURE_NOTE_MAY_BE_CUT, url, 0);
    }
}

/* How many answers, from the last one back, go into the page's WARC file. */
static size_t count_answers(const struct capture_visit *visit)
{
    size_t size = 0;

    if (fmt_http_status(assay_buffer_bytes(&capture_visit_page(visit)->head)) ==
        0) {
        return 0;
    }
    for (size_t i = 0; i < visit->count; i++) {
        size += visit->exchanges[i].body.len;
    }
    return size <= CAPTURE_FETCH_SIZE_MAX ? visit->count : 1;
}

static enum capture_reason save_new(struct capture_archived *archived,
                                    const struct fmt_entry *entry)
{
    const struct fmt_catalog *catalog = &archived->catalog;
    const struct capture_visit *visit = &archived->visit;
    const struct fmt_entry *shot = find_picture(catalog, entry);
    struct fmt_exchange picture = {.time_s = 0};
    char tool[ASSAY_NAME_MAX + 1];
    size_t answer_count = count_answers(visit);
    enum assay_err err =
        shot == NULL ? ASSAY_OK : fmt_catalog_load(shot, &picture);
    const struct capture_web_page page = {
        .document = capture_visit_page(visit),
        .tool = tool,
        .title = fmt_catalog_title(catalog, entry),
        .answers = visit->exchanges + visit->count - answer_count,
        .answer_count = answer_count,
        .picture = assay_buffer_bytes(&picture.body),
        .is_one_of_many = archived->takes_many,
    };

    (void)snprintf(tool, sizeof(tool), "%s" CAPTURE_FROM_ARCHIVE "%s%s",
                   capture_fetch_agent(),
                   catalog->software[0] == '\0' ? "" : " by ",
                   catalog->software);
    tell_doubts(archived->job, entry, page.document);
    enum capture_reason reason = err == ASSAY_OK || err == ASSAY_E_TRUNCATED
                                     ? capture_save_page(archived->job, &page)
                                     : capture_archived_fail(archived, err);
    fmt_exchange_clear(&picture);
    return reason;
}

static enum capture_reason save_once(struct capture_archived *archived,
                                     const struct fmt_entry *entry,
                                     const struct assay_id *hash)
{
    const struct fmt_exchange *document = capture_visit_page(&archived->visit);
    struct assay_id id;
    const struct capture_saved saved = {
        .parts = {{.url = assay_buffer_bytes(&document->url)}}, .earlier = &id};
    enum assay_err err = find_saved(archived->job, document, hash, &id);

    if (err == ASSAY_E_NOT_FOUND) {
        return save_new(archived, entry);
    }
    return err == ASSAY_OK
               ? capture_deliver(archived->job, &saved)
               : capture_fail_err(archived->job,
                                  store_ledger_dir(archived->job->ledger), err);
}

enum capture_reason capture_archived_save(struct capture_archived *archived,
                                          const struct fmt_entry *entry)
{
    struct fmt_reader *reader = &archived->catalog.reader;
    struct fmt_exchange *document =
        &archived->visit.exchanges[archived->visit.count++];
    struct assay_id hash;
    enum capture_reason reason;
    enum assay_err err = load(reader, entry, document, &hash);

    if (err == ASSAY_OK) {
        reason = save_once(archived, entry, &hash);
        archived->saved_count++;
    } else {
        err = skip(reader, document, err);
        reason =
            err == ASSAY_OK ? CAPTURE_OK : capture_archived_fail(archived, err);
    }
    capture_visit_clear(&archived->visit);
    return reason;
}

enum capture_reason
capture_archived_fail(const struct capture_archived *archived,
                      enum assay_err err)
{
    const char *refusal = archived->catalog.reader.refusal;

    if (err == ASSAY_E_STOPPED) {
        return CAPTURE_ARCHIVE_INTERRUPTED;
    }
    archived->job->err = err;
    return refusal[0] == '\0'
               ? capture_fail_err(archived->job, archived->path, err)
               : capture_fail(archived->job, CAPTURE_ARCHIVE_REFUSED,
                              archived->path, refusal);
}
