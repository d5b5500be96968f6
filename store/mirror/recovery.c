/* SPDX-License-Identifier: Apache-2.0 */
#include "recovery.h"

#include "../erasure/notes.h"
#include "../teams/access_entries.h"
#include "../teams/heard.h"
#include "../teams/hosted.h"
#include "../teams/partners.h"
#include "../teams/restored.h"
#include "../teams/trust.h"
#include "../write/batch_end.h"
#include "../write/batch_internal.h"
#include "../write/erase_aside.h"
#include "../write/erase_list.h"

static struct assay_bytes key_of(const struct store_mirror_entry *entry)
{
    return (struct assay_bytes){entry->key, entry->key_len};
}

static enum assay_err take_erasure(const struct store_recovery *recovery,
                                   struct store_batch *batch)
{
    struct store_erased erased;
    struct store_erased ours;
    struct store_row row;
    enum assay_err err = store_erased_parse(recovery->place.value, &erased);

    /* A retraction comes as a record, and is judged then. */
    if (err != ASSAY_OK || erased.order != STORE_ORDER_ERASE) {
        return err;
    }
    erased.has_by = false;
    err = store_erased_get(&batch->view, &erased.id, &ours);
    if (err != ASSAY_OK ||
        (ours.order == STORE_ORDER_LIFT && ours.at_s > erased.at_s)) {
        return err;
    }
    if (store_view_by_id(&batch->view, &erased.id, &row) == ASSAY_OK) {
        err = store_erase_aside_keep_from(batch, &row, &recovery->mirror);
    }
    return err == ASSAY_OK ? store_erase_list_take(batch, &erased) : err;
}

static enum assay_err take_ending(struct store_batch *batch,
                                  const struct store_mirror_entry *entry)
{
    struct store_partner partner;

    if (!store_partner_read(key_of(entry), entry->value, &partner)) {
        return ASSAY_E_MALFORMED;
    }
    const enum assay_err err =
        partner.is_ended ? store_partner_merge(batch, &partner) : ASSAY_OK;

    return err == ASSAY_E_EXISTS ? ASSAY_OK : err;
}

static enum assay_err take_heard(struct store_view *view,
                                 const struct store_mirror_entry *entry)
{
    struct store_decision theirs;
    struct assay_id desk;

    if (!store_heard_read(key_of(entry), entry->value, &desk, &theirs) ||
        theirs.value.len > ASSAY_TEXT_MAX) {
        return ASSAY_E_MALFORMED;
    }
    struct store_decision ours = {.sort = theirs.sort, .id = theirs.id};
    const enum assay_err err =
        assay_allow_not_found(store_heard_get(view, &desk, &ours));

    if (err != ASSAY_OK || !theirs.is_on ||
        !store_decision_is_later(&theirs, &ours)) {
        return err;
    }
    return store_heard_put(view, &desk, &theirs);
}

/* It is merged as if it had come in a list of erasures. */
static enum assay_err take_choice(struct store_batch *batch,
                                  const struct store_mirror_entry *entry)
{
    uint8_t key[1 + STORE_KEY_MAX] = {(uint8_t)entry->tag};
    struct store_erasures notes = {NULL, 0, 0};
    struct store_erased note;
    size_t at = 0;

    if (entry->value.len > sizeof(note.at_s) + ASSAY_TEXT_MAX) {
        return ASSAY_E_MALFORMED;
    }
    memcpy(key + 1, entry->key, entry->key_len);
    enum assay_err err = store_erasures_add_local(
        &notes, (struct assay_bytes){key, 1 + entry->key_len}, entry->value);

    if (err == ASSAY_OK && store_erasures_next(&notes, &at, &note)) {
        err = store_erasures_take_note(batch, &note);
    }
    store_erasures_clear(&notes);
    return err;
}

/* The entry's key ends with the team. */
static enum assay_err note_team(struct store_batch *batch,
                                const struct store_mirror_entry *entry,
                                unsigned bit)
{
    struct assay_id team;

    memcpy(team.hash, entry->key + entry->key_len - ASSAY_ID_SIZE,
           ASSAY_ID_SIZE);
    return store_restored_note_team(
        batch, &team, store_restored_team(&batch->view, &team) | bit);
}

/* Only for a team whose records the mirror has, so a new mirror ends nothing.
 * Nor does a late one, since the operator may have chosen anew. The desk's
 * partners are kept, so that opening it undoes this. */
static enum assay_err compare_team(struct store_batch *batch,
                                   const struct assay_id *team)
{
    struct store_view *view = &batch->view;
    struct store_access hosting = {.sort = STORE_ACCESS_HOSTED, .name = *team};
    const bool hosts = store_access_find(view, 0, &hosting) == ASSAY_OK;
    const bool trusts = store_trust_has(view, team);
    const bool may_end = store_restored_state(view) == STORE_BEHIND;
    const unsigned seen = store_restored_team(view, team);
    unsigned found =
        seen & ~(unsigned)(STORE_MIRROR_HOSTS | STORE_MIRROR_TRUSTS);
    enum assay_err err = ASSAY_OK;

    if ((seen & STORE_MIRROR_HOSTS) != 0) {
        found |= hosts ? 0 : STORE_HOSTING_MISSED;
    } else if (hosts && store_hosted_has(view, team)) {
        found |= STORE_HOSTING_ENDED;
        err = may_end ? store_access_remove(batch, &hosting) : ASSAY_OK;
    }
    if ((seen & STORE_MIRROR_TRUSTS) != 0) {
        found |= trusts ? 0 : STORE_TRUST_MISSED;
    } else if (trusts && err == ASSAY_OK) {
        found |= STORE_TRUST_ENDED;
        err = may_end ? store_trust_remove(batch, team) : ASSAY_OK;
    }
    return err == ASSAY_OK && found != seen
               ? store_restored_note_team(batch, team, found)
               : err;
}

static enum assay_err take_entry(struct store_recovery *recovery,
                                 struct store_batch *batch,
                                 struct assay_cbor_reader *reader)
{
    struct store_mirror_entry *entry = &recovery->place;

    if (!store_mirror_entry_read(reader, recovery->list, entry)) {
        return ASSAY_E_MALFORMED;
    }
    if (entry->tag == STORE_LOCAL_TRUST) {
        return note_team(batch, entry, STORE_MIRROR_TRUSTS);
    }
    if (entry->tag == STORE_LOCAL_ACCESS &&
        entry->key[0] == STORE_ACCESS_HOSTED) {
        return note_team(batch, entry, STORE_MIRROR_HOSTS);
    }
    if (!store_contents_carries(STORE_BY_RECOVERY, entry->tag, key_of(entry))) {
        return ASSAY_OK;
    }
    switch ((int)entry->tag) {
    case STORE_LOCAL_ERASED:
        return take_erasure(recovery, batch);
    case STORE_LOCAL_PARTNERS:
        return take_ending(batch, entry);
    case STORE_LOCAL_HEARD:
        return take_heard(&batch->view, entry);
    default:
        return take_choice(batch, entry);
    }
}

/* Most records are here, and their signatures need no check. */
static bool is_new(struct store_view *view, const struct assay_record *record)
{
    struct store_row held;

    return store_view_by_id(view, &record->id, &held) != ASSAY_OK ||
           (held.record.body.data == NULL && !held.is_erased &&
            record->body.data != NULL);
}

static enum assay_err take_row(struct store_recovery *recovery,
                               struct store_batch *batch,
                               struct assay_cbor_reader *reader)
{
    const uint64_t their_lsn = assay_cbor_read_uint(reader);

    (void)assay_cbor_read_uint(reader); /* When it had arrived. */
    const struct assay_bytes envelope =
        assay_cbor_read_bytes(reader, ASSAY_RECORD_MAX);
    struct assay_bytes body = assay_cbor_read_bytes(reader, ASSAY_RECORD_MAX);
    struct assay_record record;
    bool has_new_body = false;
    uint64_t lsn = 0;

    if (reader->err != ASSAY_OK || their_lsn <= recovery->after_lsn) {
        return ASSAY_E_MALFORMED;
    }
    recovery->after_lsn = their_lsn;
    body = body.len > 0 ? body : ASSAY_BYTES_NONE;
    if (assay_record_parse(envelope, body, &record, NULL) != ASSAY_OK) {
        return ASSAY_OK;
    }
    if (record.payload.kind == ASSAY_KIND_FOUND) {
        const enum assay_err err = compare_team(batch, &record.id);

        if (err != ASSAY_OK) {
            return err;
        }
    }
    if (!is_new(&batch->view, &record) ||
        assay_record_check(&record) != ASSAY_OK) {
        return ASSAY_OK;
    }
    const enum assay_err err =
        store_batch_put(batch, &record, &lsn, &has_new_body);
    const bool is_refused = err == ASSAY_E_EARLY || err == ASSAY_E_AUTH ||
                            err == ASSAY_E_PREV || err == ASSAY_E_SEQ ||
                            err == ASSAY_E_FROZEN;

    return err == ASSAY_E_EXISTS || is_refused ? ASSAY_OK : err;
}

void store_recovery_want(const struct store_recovery *recovery,
                         struct assay_cbor_writer *want)
{
    if (recovery->list == STORE_MIRROR_ROWS) {
        assay_cbor_write_uint(want, recovery->after_lsn);
        assay_cbor_write_uint(want, ASSAY_NUMBER_MAX);
    } else {
        store_mirror_entry_write_place(want, &recovery->place);
        assay_cbor_write_uint(want, STORE_MIRROR_VERSION);
    }
}

enum assay_err store_recovery_take(struct store_recovery *recovery,
                                   struct assay_bytes piece, uint64_t now_s)
{
    const bool has_rows = recovery->list == STORE_MIRROR_ROWS;
    struct store_recovery next = *recovery;
    struct assay_cbor_reader reader;
    struct store_batch *batch = NULL;

    if (piece.len == 0) {
        recovery->list = has_rows ? STORE_MIRROR_END : recovery->list + 1;
        recovery->place = (struct store_mirror_entry){.key_len = 0};
        return ASSAY_OK;
    }
    enum assay_err err = store_batch_begin(recovery->ledger, now_s, &batch);

    assay_cbor_reader_init(&reader, piece);
    while (err == ASSAY_OK && reader.pos < piece.len) {
        err = has_rows ? take_row(&next, batch, &reader)
                       : take_entry(&next, batch, &reader);
    }
    err = store_batch_end(batch, err);
    if (err == ASSAY_OK) {
        *recovery = next;
    }
    return err;
}
