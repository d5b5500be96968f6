/* SPDX-License-Identifier: Apache-2.0 */
#include "awaited.h"

#include "../view_rules.h"
#include "protocol/kind_row.h"
#include "protocol/record/grant.h"
#include "room_notes.h"
#include "system/array.h"

static struct store_room_note note_of(const struct store_awaited *entry)
{
    return (struct store_room_note){.sort = entry->is_takedown
                                                ? STORE_NOTE_AWAITED_TAKEDOWN
                                                : STORE_NOTE_AWAITED_CHANGE,
                                    .id = entry->on};
}

static void write_id(struct assay_cbor_writer *writer,
                     const struct assay_id *id)
{
    assay_cbor_write_bytes(writer,
                           (struct assay_bytes){id->hash, ASSAY_ID_SIZE});
}

/* ASSAY_OK if no further record can count under a grant, since the ledger holds
 * its end. */
static enum assay_err find_end(struct store_view *view,
                               const struct assay_id *grant)
{
    const struct assay_authority *authority = NULL;
    struct assay_validity *validity = NULL;
    struct store_row ending;
    struct assay_id by;
    uint64_t seq = 0;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = assay_validity_authority(validity, grant, &authority);
    }
    if (err != ASSAY_OK || authority == NULL) {
        return err == ASSAY_OK || err == ASSAY_E_AUTH ? ASSAY_E_NOT_FOUND : err;
    }
    for (size_t at = 0;; at++) {
        if (authority->is_in_force) {
            err = assay_validity_ending(validity, grant, at, &by);
        } else {
            by = authority->cut_by;
            err = at == 0 ? ASSAY_OK : ASSAY_E_NOT_FOUND;
        }
        if (err == ASSAY_OK) {
            err = store_view_by_id(view, &by, &ending);
        }
        if (err != ASSAY_OK) {
            return err;
        }
        err = store_awaited_find_cut(view, NULL, &ending.record, &seq);
        if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
}

bool store_awaited_fits(uint64_t kind)
{
    switch (kind) {
    case ASSAY_KIND_CLAIM:
    case ASSAY_KIND_VERDICT:
    case ASSAY_KIND_SOURCE:
    case ASSAY_KIND_CAPTURE:
    case ASSAY_KIND_ENDORSE:
    case ASSAY_KIND_LINK:
    case ASSAY_KIND_CARRY:
    case ASSAY_KIND_MEMBER:
    case ASSAY_KIND_BYLINE:
        return true;
    default:
        return assay_kind_is_objection(kind);
    }
}

enum assay_err store_awaited_get(struct store_view *view,
                                 struct store_awaited *entry)
{
    struct store_room_note note = note_of(entry);
    struct assay_cbor_reader reader;
    const enum assay_err err = store_room_note_get(view, &note);

    if (err != ASSAY_OK) {
        return err;
    }
    assay_cbor_reader_init(&reader, note.value);
    entry->level = (enum assay_proved_level)assay_cbor_read_uint(&reader);
    assay_cbor_read_fixed(&reader, entry->team.hash, ASSAY_ID_SIZE);
    assay_cbor_read_fixed(&reader, entry->cause.hash, ASSAY_ID_SIZE);
    entry->time_s = assay_cbor_read_uint(&reader);
    entry->record_count = 0;
    while (entry->record_count < STORE_AWAITED_RECORDS_MAX &&
           assay_cbor_peek(&reader) != ASSAY_CBOR_NOTHING) {
        const size_t at = entry->record_count++;

        assay_cbor_read_fixed(&reader, entry->records[at].id.hash,
                              ASSAY_ID_SIZE);
        assay_cbor_read_fixed(&reader, entry->records[at].grant.hash,
                              ASSAY_ID_SIZE);
    }
    return reader.err == ASSAY_OK ? ASSAY_OK : ASSAY_E_CORRUPT;
}

enum assay_err store_awaited_find(struct store_view *view,
                                  struct store_awaited *entry)
{
    const enum assay_err err = store_awaited_get(view, entry);

    return err == ASSAY_OK ? store_awaited_check(view, entry) : err;
}

enum assay_err store_awaited_check(struct store_view *view,
                                   const struct store_awaited *entry)
{
    struct store_row row;

    for (size_t i = 0;
         entry->level != ASSAY_PROVED_NONE && i < entry->record_count; i++) {
        enum assay_err err =
            store_view_by_id(view, &entry->records[i].id, &row);

        if (err == ASSAY_E_NOT_FOUND) {
            err = find_end(view, &entry->records[i].grant);
        }
        if (err != ASSAY_OK) {
            return assay_allow_not_found(err);
        }
    }
    return ASSAY_E_NOT_FOUND;
}

enum assay_err store_awaited_reaches(struct store_view *view,
                                     const struct assay_id *on,
                                     enum assay_proved_level level)
{
    struct store_awaited entry = {.on = *on};
    const enum assay_err err = store_awaited_find(view, &entry);

    return err == ASSAY_OK && entry.level < level ? ASSAY_E_NOT_FOUND : err;
}

enum assay_err store_awaited_exist(struct store_view *view)
{
    struct store_room_note note = {.sort = STORE_NOTE_ANY_AWAITED};

    return store_room_note_get(view, &note);
}

enum assay_err store_awaited_list(struct store_view *view,
                                  struct assay_buffer *ids)
{
    struct store_room_note note = {.sort = 0};
    enum assay_err err = store_awaited_exist(view);

    while (err == ASSAY_OK &&
           (err = store_room_note_next(view, &note)) == ASSAY_OK) {
        if (note.sort == STORE_NOTE_AWAITED_CHANGE ||
            note.sort == STORE_NOTE_AWAITED_TAKEDOWN) {
            SYSTEM_ARRAY_ADD(ids, note.id);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(ids) : err;
}

enum assay_err store_awaited_find_cut(struct store_view *view,
                                      const struct assay_proof *proof,
                                      const struct assay_record *ending,
                                      uint64_t *seq_out)
{
    struct assay_grant grant;
    struct store_row last;
    uint64_t seq = 0;

    if (assay_grant_read(ending->payload.kind, ending->payload.grant, &grant,
                         NULL) != ASSAY_OK) {
        return ASSAY_E_NOT_FOUND;
    }
    for (size_t i = 0; i < grant.last_count; i++) {
        const struct assay_record *given =
            proof != NULL ? assay_proof_find(proof, &grant.last[i]) : NULL;

        if (given == NULL) {
            const enum assay_err err =
                store_view_by_id(view, &grant.last[i], &last);

            if (err != ASSAY_OK) {
                return err;
            }
            given = &last.record;
        }
        seq = given->payload.seq > seq ? given->payload.seq : seq;
    }
    *seq_out = seq;
    return ASSAY_OK;
}

enum assay_err store_awaited_put(struct store_batch *batch,
                                 const struct store_awaited *entry)
{
    const struct store_room_note any = {.sort = STORE_NOTE_ANY_AWAITED};
    struct store_room_note note = note_of(entry);
    uint8_t space[STORE_ROOM_NOTE_MAX];
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_cbor_write_uint(&writer, entry->level);
    write_id(&writer, &entry->team);
    write_id(&writer, &entry->cause);
    assay_cbor_write_uint(&writer, entry->time_s);
    for (size_t i = 0; i < entry->record_count; i++) {
        write_id(&writer, &entry->records[i].id);
        write_id(&writer, &entry->records[i].grant);
    }
    note.value = (struct assay_bytes){space, writer.len};
    const enum assay_err err = store_room_note_put(batch, &note);

    return err == ASSAY_OK ? store_room_note_put(batch, &any) : err;
}
