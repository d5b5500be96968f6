/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a desk's file. */
#include "desk_file.h"

#include "../captures/capture_stage.h"
#include "../captures/file.h"
#include "../desk/decisions.h"
#include "../desk/files.h"
#include "../desk/move.h"
#include "../teams/awaited.h"
#include "../write/batch_internal.h"
#include "desk_items.h"
#include "desk_records.h"
#include "evidence.h"
#include "proofs.h"
#include "protocol/record/envelope.h"
#include "system/array.h"

#include <unistd.h>

/* Written or read at once. */
#define CHUNK_SIZE ((size_t)64 * 1024)

struct page {
    uint8_t sha256[ASSAY_HASH_SIZE];
    uint64_t size;
};

struct writing {
    struct store_view *view;
    const struct assay_id *desk;
    struct store_desk_file *file;
    int fd;
    struct assay_buffer out;
    struct store_lsn_set records; /* Those that are in the file. */
};

static struct assay_bytes item_head(enum store_desk_item type, uint64_t len,
                                    uint8_t out[STORE_DESK_ITEM_HEAD_MAX])
{
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, out, STORE_DESK_ITEM_HEAD_MAX);
    assay_cbor_write_array(&writer, 2);
    assay_cbor_write_uint(&writer, type);
    assay_cbor_write_uint(&writer, len);
    out[2] |= STORE_DESK_BYTES_TYPE;
    return (struct assay_bytes){out, writer.len};
}

static uint64_t item_size(uint64_t len)
{
    uint8_t head[STORE_DESK_ITEM_HEAD_MAX];

    return item_head(STORE_DESK_PAGE, len, head).len + len;
}

static void add(struct store_desk_file *file, struct assay_buffer *out,
                struct assay_bytes bytes)
{
    assay_hasher_add(&file->place.hasher, bytes);
    assay_buffer_add(out, bytes);
    file->place.offset += bytes.len;
}

static enum assay_err flush(struct writing *writing)
{
    const struct assay_bytes bytes = assay_buffer_bytes(&writing->out);

    writing->out.len = 0;
    return writing->out.has_failed ? ASSAY_E_NOMEM
                                   : system_files_write(writing->fd, bytes);
}

static enum assay_err write_item(struct writing *writing,
                                 enum store_desk_item type,
                                 struct assay_bytes bytes)
{
    uint8_t head[STORE_DESK_ITEM_HEAD_MAX];

    add(writing->file, &writing->out, item_head(type, bytes.len, head));
    add(writing->file, &writing->out, bytes);
    return writing->out.len < CHUNK_SIZE ? ASSAY_OK : flush(writing);
}

static void write_head(struct writing *writing)
{
    uint8_t head[STORE_DESK_FILE_HEAD_SIZE];
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, head, sizeof(head));
    assay_cbor_write_array(&writer, 3);
    assay_cbor_write_text(&writer, assay_bytes_of(STORE_DESK_FILE_FORMAT));
    assay_cbor_write_uint(&writer, STORE_DESK_FILE_VERSION);
    assay_cbor_write_bytes(
        &writer, (struct assay_bytes){writing->desk->hash, ASSAY_ID_SIZE});
    add(writing->file, &writing->out, (struct assay_bytes){head, writer.len});
}

static enum assay_err note_page(struct store_desk_file *file,
                                const struct assay_record *record)
{
    struct page page = {.size = 0};
    const enum assay_err err =
        store_erase_bytes_of(record, page.sha256)
            ? store_captures_size(file->ledger, page.sha256, &page.size)
            : ASSAY_E_NOT_FOUND;

    if (err == ASSAY_OK && page.size <= STORE_CAPTURE_SIZE_MAX) {
        SYSTEM_ARRAY_ADD(&file->pages, page);
    }
    return err == ASSAY_OK || err == ASSAY_E_NOT_FOUND
               ? assay_buffer_err(&file->pages)
               : err;
}

static enum assay_err write_record(struct writing *writing, uint64_t lsn,
                                   bool with_page)
{
    uint8_t room[ASSAY_ITEM_MAX];
    struct assay_bytes item;
    struct store_row row;
    enum assay_err err = store_view_by_lsn(writing->view, lsn, &row);

    if (err == ASSAY_OK) {
        err = store_desk_records_gate(writing->view, writing->desk, &row);
    }
    if (err == ASSAY_OK) {
        err = assay_record_join(row.record.envelope, row.record.body, room,
                                sizeof(room), &item);
    }
    if (err == ASSAY_OK && with_page) {
        err = note_page(writing->file, &row.record);
    }
    return err == ASSAY_OK ? write_item(writing, STORE_DESK_RECORD, item) : err;
}

static enum assay_err write_records(struct writing *writing)
{
    struct store_view *view = writing->view;
    struct store_lsn_set evidence = {.count = 0};
    struct store_lsn_set *wanted = &writing->records;
    enum assay_err err =
        store_lsn_set_init(&evidence, store_view_last_lsn(view));

    if (err == ASSAY_OK) {
        err = store_desk_records_gather(view, writing->desk, &evidence);
    }
    if (err == ASSAY_OK) {
        err = evidence.count == 0
                  ? ASSAY_E_NOT_FOUND
                  : store_evidence_complete(view, &evidence, wanted);
    }
    for (size_t at = 0; err == ASSAY_OK && at < wanted->count; at++) {
        err = write_record(writing, wanted->list[at],
                           store_lsn_set_has(&evidence, wanted->list[at]));
    }
    writing->file->record_count = wanted->count;
    store_lsn_set_clear(&evidence);
    return err;
}

static enum assay_err write_decisions(struct writing *writing, bool of_trust)
{
    struct store_decisions_cursor cursor = {.is_done = false};
    struct assay_buffer piece = {0};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && !cursor.is_done) {
        err = (of_trust ? store_decisions_list_trusted : store_decisions_list)(
            writing->view, writing->desk, &cursor, &piece);
        if (err == ASSAY_OK && piece.len > 0) {
            err = write_item(writing, STORE_DESK_DECISIONS,
                             assay_buffer_bytes(&piece));
        }
    }
    assay_buffer_clear(&piece);
    return err;
}

/* Those that the whole ledger has joined, and that have admitted the desk. */
static enum assay_err write_alliances(struct writing *writing)
{
    struct assay_buffer piece = {0};
    enum assay_err err =
        store_move_list_alliances(writing->view, writing->desk, &piece);

    if (err == ASSAY_OK && piece.len > 0) {
        err = write_item(writing, STORE_DESK_DECISIONS,
                         assay_buffer_bytes(&piece));
    }
    assay_buffer_clear(&piece);
    return err;
}

/* Releases refuse a new type of item, but skip a page that no capture names. */
static enum assay_err write_proof(struct writing *writing,
                                  const struct assay_id *id, bool is_takedown)
{
    struct assay_bytes proof;
    struct store_row row;
    enum assay_err err = store_view_by_id(writing->view, id, &row);

    if (err == ASSAY_OK && store_lsn_set_has(&writing->records, row.lsn) &&
        (err = store_proofs_find(writing->view, id, is_takedown, &proof)) ==
            ASSAY_OK) {
        err = write_item(writing, STORE_DESK_PAGE, proof);
    }
    return assay_allow_not_found(err);
}

/* Without them, the new ledger would show what other teams have removed. */
static enum assay_err write_proofs(struct writing *writing)
{
    struct assay_buffer awaited = {0};
    enum assay_err err = store_awaited_list(writing->view, &awaited);
    const size_t count = system_array_unique(&awaited, ASSAY_ID_SIZE,
                                             assay_envelope_compare_ids);
    const struct assay_id *ids = system_array_items(&awaited);

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = write_proof(writing, &ids[i], false);
        err = err == ASSAY_OK ? write_proof(writing, &ids[i], true) : err;
    }
    assay_buffer_clear(&awaited);
    return err;
}

static void measure(struct store_desk_file *file)
{
    file->page_count = system_array_unique(&file->pages, sizeof(struct page),
                                           store_captures_compare);
    const struct page *pages = system_array_items(&file->pages);

    file->size = file->place.offset + item_size(ASSAY_HASH_SIZE);
    for (size_t i = 0; i < file->page_count; i++) {
        file->size += item_size(pages[i].size);
    }
}

enum assay_err store_desk_file_begin(struct store_view *view,
                                     const struct assay_id *desk, int fd,
                                     struct store_desk_file *file)
{
    struct writing writing = {
        .view = view, .desk = desk, .file = file, .fd = fd};

    *file = (struct store_desk_file){.ledger = view->ledger};
    assay_hasher_init(&file->place.hasher);
    assay_hasher_init(&file->place.page_hasher);
    write_head(&writing);

    enum assay_err err = write_records(&writing);
    if (err == ASSAY_OK) {
        err = write_decisions(&writing, false);
    }
    if (err == ASSAY_OK) {
        err = write_alliances(&writing);
    }
    if (err == ASSAY_OK) {
        err = write_decisions(&writing, true);
    }
    if (err == ASSAY_OK) {
        err = write_proofs(&writing);
    }
    if (err == ASSAY_OK) {
        err = flush(&writing);
    }
    if (err == ASSAY_OK) {
        err = store_files_count_missing_of(view, desk, &file->missing);
    }
    measure(file);
    assay_buffer_clear(&writing.out);
    store_lsn_set_clear(&writing.records);
    return err;
}

/* The file's size is fixed by now. So zeros stand for a page that was erased
 * meanwhile, and for what the disk can't read. */
static enum assay_err read_page(struct store_desk_file *file,
                                const struct page *page, uint8_t *chunk,
                                size_t len)
{
    uint64_t size = 0;
    size_t got = 0;
    int fd = -1;
    enum assay_err err =
        store_captures_open_unchecked(file->ledger, page->sha256, &fd, &size);

    if (err == ASSAY_OK) {
        err = lseek(fd, (off_t)file->place.page_offset, SEEK_SET) < 0
                  ? ASSAY_E_IO
                  : system_files_read(fd, chunk, len, &got);
    }
    memset(chunk + got, 0, len - got);
    system_files_close(fd);
    return err == ASSAY_E_NOT_FOUND || err == ASSAY_E_UNSAFE ||
                   err == ASSAY_E_IO
               ? ASSAY_OK
               : err;
}

static enum assay_err add_chunk(struct store_desk_file *file,
                                struct assay_buffer *piece)
{
    struct store_desk_file_place *place = &file->place;
    const struct page *page =
        (const struct page *)system_array_items(&file->pages) + place->page;
    const uint64_t left = page->size - place->page_offset;
    uint8_t head[STORE_DESK_ITEM_HEAD_MAX];
    uint8_t hash[ASSAY_HASH_SIZE];
    uint8_t chunk[CHUNK_SIZE];
    const struct assay_bytes bytes = {chunk, left < CHUNK_SIZE ? (size_t)left
                                                               : CHUNK_SIZE};
    const enum assay_err err = read_page(file, page, chunk, bytes.len);

    if (err != ASSAY_OK) {
        return err;
    }
    if (place->page_offset == 0) {
        add(file, piece, item_head(STORE_DESK_PAGE, page->size, head));
    }
    add(file, piece, bytes);
    assay_hasher_add(&place->page_hasher, bytes);
    place->page_offset += bytes.len;
    if (place->page_offset == page->size) {
        assay_hasher_end(&place->page_hasher, hash);
        place->damaged += memcmp(hash, page->sha256, sizeof(hash)) != 0;
        place->page++;
        place->page_offset = 0;
    }
    return ASSAY_OK;
}

enum assay_err store_desk_file_next(struct store_desk_file *file, size_t len,
                                    struct assay_buffer *piece)
{
    struct store_desk_file_place *place = &file->place;
    const uint64_t end = place->offset + len;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && place->page < file->page_count &&
           place->offset < end) {
        err = add_chunk(file, piece);
    }
    if (err == ASSAY_OK && place->page == file->page_count &&
        place->offset < file->size) {
        uint8_t head[STORE_DESK_ITEM_HEAD_MAX];
        uint8_t hash[ASSAY_HASH_SIZE];

        assay_hasher_end(&place->hasher, hash);
        add(file, piece, item_head(STORE_DESK_END, sizeof(hash), head));
        add(file, piece, (struct assay_bytes){hash, sizeof(hash)});
    }
    return err == ASSAY_OK ? assay_buffer_err(piece) : err;
}

void store_desk_file_clear(struct store_desk_file *file)
{
    assay_buffer_clear(&file->pages);
}
