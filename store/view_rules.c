/* SPDX-License-Identifier: Apache-2.0 */
/* A view as the rules see it, and what a short id could mean. */
#include "view_rules.h"

#include "entry.h"
#include "inputs.h"
#include "protocol/id_prefix.h"
#include "protocol/record/earlier.h"
#include "refs.h"
#include "rows.h"
#include "system/array.h"
#include "view_memo.h"

#define COUNT_MAX 1000

static enum assay_err load(void *context, const struct assay_id *id,
                           struct assay_record *record_out)
{
    struct store_view *view = context;
    struct store_row row;
    enum assay_err err = store_view_by_id(view, id, &row);

    view->learnt++;
    if (err == ASSAY_OK) {
        *record_out = row.record;
    }
    return err;
}

static enum assay_err next_naming(void *context, const struct assay_id *id,
                                  enum assay_kind kind, uint64_t *cursor,
                                  struct assay_record *record_out)
{
    struct store_view *view = context;
    struct store_row row;
    enum assay_err err =
        store_refs_next(view, id, (uint64_t)kind, cursor, &row);

    view->learnt++;
    if (err == ASSAY_OK) {
        *record_out = row.record;
    }
    return err;
}

/* The first LSN of a sorted array that is above another; or 0. */
static uint64_t first_after(struct assay_bytes lsns, uint64_t after_lsn)
{
    uint64_t lsn = 0;

    for (size_t at = 0; at < lsns.len && lsn <= after_lsn; at += sizeof(lsn)) {
        memcpy(&lsn, lsns.data + at, sizeof(lsn));
    }
    return lsn > after_lsn ? lsn : 0;
}

/* As store_refs_peek, but passes over a viral claim's repeats if the view has
 * a list of its other links. */
static enum assay_err peek_candidate(struct store_view *view,
                                     const struct assay_id *id,
                                     enum assay_kind kind, uint64_t *lsn,
                                     struct assay_record *record_out)
{
    struct assay_bytes links;

    if (kind == ASSAY_KIND_LINK &&
        store_view_memo_get(view, STORE_MEMO_LINKS, id, &links)) {
        const uint64_t next = first_after(links, *lsn);

        if (next == 0) {
            return ASSAY_E_NOT_FOUND;
        }
        *lsn = next - 1;
    }
    return store_refs_peek(view, id, (uint64_t)kind, lsn, record_out);
}

/* Makes the sorted array of the LSNs that next_change gives. */
static enum assay_err list_changes(struct store_view *view,
                                   const struct assay_id *id,
                                   enum assay_kind kind,
                                   struct assay_buffer *lsns)
{
    const uint64_t relation =
        kind == ASSAY_KIND_LINK ? ASSAY_REL_REPLACES : ASSAY_REL_SUPERSEDES;
    struct assay_record record;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = peek_candidate(view, id, kind, &lsn, &record)) == ASSAY_OK) {
        if (assay_record_names(&record, relation, id) &&
            assay_record_about(&record, ASSAY_REL_MINOR_EDIT_OF) == NULL) {
            SYSTEM_ARRAY_ADD(lsns, lsn);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(lsns) : err;
}

/* Each of a verdict's edits asks, so the view keeps the list. An id is either a
 * verdict's or a claim's, so the list needs no kind. */
static enum assay_err next_change(void *context, const struct assay_id *id,
                                  enum assay_kind kind, uint64_t *cursor,
                                  struct assay_record *record_out)
{
    struct store_view *view = context;
    struct assay_buffer made = {0};
    struct assay_bytes lsns;
    enum assay_err err = ASSAY_OK;

    if (store_view_lowest(view)->is_batch) {
        return next_naming(view, id, kind, cursor, record_out);
    }
    if (!store_view_memo_get(view, STORE_MEMO_CHANGES, id, &lsns)) {
        err = list_changes(view, id, kind, &made);
        lsns = assay_buffer_bytes(&made);
        if (err == ASSAY_OK) {
            store_view_memo_put(view, STORE_MEMO_CHANGES, id, lsns);
        }
    }
    const uint64_t lsn = first_after(lsns, *cursor);

    assay_buffer_clear(&made);
    if (err != ASSAY_OK || lsn == 0) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    *cursor = lsn - 1;
    return next_naming(view, id, kind, cursor, record_out);
}

/* The sorted LSNs of a verdict's earlier versions; none in a batch. */
static struct assay_bytes earlier_lsns(struct store_view *view,
                                       const struct assay_record *verdict)
{
    struct assay_bytes lsns = ASSAY_BYTES_NONE;
    uint64_t list[ASSAY_LIST_MAX];
    const struct assay_id *id;
    size_t count = 0;

    if (store_view_lowest(view)->is_batch ||
        store_view_memo_get(view, STORE_MEMO_EARLIER, &verdict->id, &lsns)) {
        return lsns;
    }
    for (size_t at = 0; (id = assay_next_earlier(verdict, &at)) != NULL;) {
        count += store_lsn_of(view, id, &list[count]) == ASSAY_OK;
    }
    qsort(list, count, sizeof(*list), system_array_compare_u64);
    store_view_memo_put(
        view, STORE_MEMO_EARLIER, &verdict->id,
        (struct assay_bytes){(const uint8_t *)list, count * sizeof(*list)});
    (void)store_view_memo_get(view, STORE_MEMO_EARLIER, &verdict->id, &lsns);
    return lsns;
}

/* A check's versions all name each other, and need not be read for that. */
static enum assay_err next_beside(void *context,
                                  const struct assay_record *verdict,
                                  const struct assay_id *id, uint64_t *cursor,
                                  struct assay_record *record_out)
{
    const struct assay_bytes named = earlier_lsns(context, verdict);
    uint64_t lsn = *cursor;
    enum assay_err err;

    while ((err = store_refs_step(context, id, ASSAY_KIND_VERDICT, &lsn)) ==
               ASSAY_OK &&
           first_after(named, lsn - 1) == lsn) {
        *cursor = lsn;
    }
    return err == ASSAY_OK ? next_naming(context, id, ASSAY_KIND_VERDICT,
                                         cursor, record_out)
                           : err;
}

static enum assay_err next_at(void *context, const struct assay_id *log,
                              uint64_t seq, uint64_t *cursor,
                              struct assay_id *id_out)
{
    struct store_view *view = context;
    struct store_log_cursor at = {seq, *cursor};
    struct store_row row;
    uint64_t log_lsn = 0;
    enum assay_err err = store_lsn_of(view, log, &log_lsn);

    view->learnt++;
    if (err == ASSAY_OK) {
        err = store_log_next_row(view, log_lsn, &at, &row);
    }
    if (err == ASSAY_OK && at.seq != seq) {
        err = ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK) {
        *cursor = at.lsn;
        *id_out = row.record.id;
    }
    return err;
}

void store_view_over(struct store_view *view, struct store_ledger *ledger,
                     MDB_txn *txn, uint64_t last_lsn)
{
    *view = (struct store_view){
        .ledger = ledger,
        .txn = txn,
        .commits = mdb_txn_id(txn),
        .as_of_s = STORE_NOW,
        .last_lsn = last_lsn,
        .logs = {view, load, next_naming, next_at, NULL, next_change,
                 next_beside},
    };
}

const struct assay_log_view *store_view_logs(struct store_view *view)
{
    return &view->logs;
}

enum assay_err store_view_validity(struct store_view *view,
                                   struct assay_validity **validity_out)
{
    /* Validity reads no bodies, so a mask makes no difference to it. */
    view = store_view_lowest(view);
    if (view->validity == NULL) {
        enum assay_err err = assay_validity_new(&view->logs, &view->validity);

        if (err != ASSAY_OK) {
            return err;
        }
    }
    *validity_out = view->validity;
    return ASSAY_OK;
}

enum assay_err
store_view_authority(struct store_view *view, const struct assay_id *grant,
                     const struct assay_authority **authority_out)
{
    struct assay_validity *validity = NULL;
    enum assay_err err = store_view_validity(view, &validity);

    return err == ASSAY_OK
               ? assay_validity_authority(validity, grant, authority_out)
               : err;
}

/* Whether a held record is what the prefix means. */
static bool is_meant(struct store_view *view,
                     const struct assay_id_prefix *prefix, uint64_t lsn,
                     struct assay_id *id_out)
{
    struct store_row row;

    if (store_view_by_lsn(view, lsn, &row) != ASSAY_OK ||
        !assay_id_matches(prefix, row.record.id.hash)) {
        return false;
    }
    *id_out = row.record.id;
    if (prefix->type == ASSAY_ID_TEAM) {
        return row.record.payload.kind == ASSAY_KIND_FOUND;
    }
    return prefix->type == ASSAY_ID_RECORD ||
           prefix->type == assay_id_type_of_kind(row.record.payload.kind);
}

enum assay_err store_view_by_prefix(struct store_view *view,
                                    const struct assay_id_prefix *prefix,
                                    struct assay_id *ids_out, size_t ids_max,
                                    size_t *count_out)
{
    struct assay_id first = {{0}};
    struct store_entry entry;
    uint64_t at = 0;
    uint64_t last = 0;
    size_t count = 0;
    enum assay_err err;

    store_inputs_note(STORE_INPUT_ANY);
    assay_id_range(prefix, &at, &last);
    store_put_u64(first.hash, at);
    store_entry_id(&first, 0, &entry);
    err = store_index_seek(view, &entry);
    while (err == ASSAY_OK && count < COUNT_MAX &&
           store_entry_id_part(&entry) <= last) {
        struct assay_id id;

        if (is_meant(view, prefix, store_entry_lsn(&entry), &id)) {
            if (count < ids_max) {
                ids_out[count] = id;
            }
            count++;
        }
        store_entry_step(&entry);
        err = store_index_seek(view, &entry);
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *count_out = count;
    return ASSAY_OK;
}

enum assay_err store_view_next_signer(struct store_view *view,
                                      const struct store_log_query *query,
                                      uint64_t *after_log_lsn,
                                      const struct assay_authority **signer_out)
{
    struct store_log log;
    enum assay_err err;

    do {
        err = store_log_next_of(view, query, after_log_lsn, &log);
        if (err == ASSAY_OK) {
            err = store_view_authority(view, &log.grant, signer_out);
        }
    } while (err == ASSAY_OK && !store_authority_may_sign(*signer_out));
    return err;
}
