/* SPDX-License-Identifier: Apache-2.0 */
#include "suspects.h"

#include "../index/full_text.h"
#include "../index/update.h"
#include "../words/url_terms.h"
#include "protocol/rules/trace.h"
#include "store/damaged.h"
#include "store/handle.h"
#include "store/inputs.h"
#include "store/lsn_set.h"
#include "store/numbers.h"
#include "store/refs.h"
#include "system/array.h"

struct search {
    struct store_view *view;
    const struct search_asker *asker;
    const char *word;
    bool is_behind;
    uint64_t last_lsn;
    struct store_lsn_set reached;
    struct assay_buffer *positions;
};

static void ask_index(struct search_index *index, void *context)
{
    struct search *search = context;
    const struct assay_bytes word = assay_bytes_of(search->word);
    struct assay_buffer expression = {};

    search->is_behind = search_index_read(index, search->view,
                                          search->asker->has_budget, false);
    struct search_text_rows rows = {
        .parts = search_word_filter_parts(&index->sql, SEARCH_ANYWHERE, word)};

    assay_buffer_add(&expression, word);
    search_texts_select(index, &expression,
                        SEARCH_TEXT_ID(SEARCH_RANK_CAPTURE, 0),
                        SEARCH_TEXT_ID(SEARCH_RANK_NOTE + 1, 0), &rows);
    while (search_texts_next(&rows)) {
        const uint64_t lsn = SEARCH_TEXT_LSN(rows.id);

        if (lsn <= search->last_lsn) {
            (void)search_sql_ok(&index->sql,
                                store_lsn_set_add(&search->reached, lsn));
        }
    }
    assay_buffer_clear(&rows.heads);
}

static enum assay_err add_if_source(struct search *search,
                                    const struct assay_id *id)
{
    struct store_row row;
    const enum assay_err err = id != nullptr
                                   ? store_view_by_id(search->view, id, &row)
                                   : ASSAY_E_NOT_FOUND;

    return err == ASSAY_OK && row.record.payload.kind == ASSAY_KIND_SOURCE
               ? store_lsn_set_add(&search->reached, row.lsn)
               : assay_allow_not_found(err);
}

static enum assay_err add_namers(struct search *search,
                                 const struct assay_id *id, uint64_t kind)
{
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_step(search->view, id, kind, &lsn)) == ASSAY_OK) {
        err = store_lsn_set_add(&search->reached, lsn);
    }
    return assay_allow_not_found(err);
}

/* A verdict may cite a source that this one has succeeded. That is one which it
 * names, or another on the same claim. */
static enum assay_err spread_source(struct search *search,
                                    const struct assay_record *source)
{
    const struct assay_payload *payload = &source->payload;
    enum assay_err err = add_namers(search, &source->id, ASSAY_KIND_CARRY);

    if (err == ASSAY_OK) {
        err = add_namers(search, &source->id, ASSAY_KIND_VERDICT);
    }
    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        const struct assay_about *about = &payload->about[i];

        err = about->relation == ASSAY_REL_ON
                  ? add_namers(search, &about->id, ASSAY_KIND_VERDICT)
                  : add_if_source(search, &about->id);
    }
    return err;
}

static enum assay_err spread_verdict(struct search *search,
                                     struct store_row *row)
{
    struct store_item item;
    const enum assay_err err = store_item_fill(search->view, row, false, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    const struct assay_id *desk =
        search_viewer_of(search->view, search->asker).desk;
    const uint64_t position =
        row->lsn + (store_item_is_by(&item, desk) ? STORE_LSN_MAX + 1 : 0);

    SYSTEM_ARRAY_ADD(search->positions, position);
    return add_namers(search, &row->record.id, ASSAY_KIND_VERDICT);
}

static enum assay_err spread(struct search *search, uint64_t lsn)
{
    struct store_row row;
    const enum assay_err err = store_view_by_lsn(search->view, lsn, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    const struct assay_record *record = &row.record;

    switch (record->payload.kind) {
    case ASSAY_KIND_CAPTURE:
        return add_namers(search, &record->id, ASSAY_KIND_SOURCE);
    case ASSAY_KIND_SOURCE:
        return spread_source(search, record);
    case ASSAY_KIND_VERDICT:
        return spread_verdict(search, &row);
    default:
        return assay_trace_basis(record) != nullptr
                   ? add_if_source(search,
                                   assay_record_about(record, ASSAY_REL_ON))
                   : ASSAY_OK;
    }
}

/* Clear what it has reached in any case. */
static enum assay_err reach(struct search *search)
{
    struct store_view *view = search->view;
    /* Only new records with the address change the result. */
    struct store_inputs *inputs = store_inputs_into(nullptr);

    search->last_lsn = store_view_last_lsn(view);
    (void)store_inputs_into(inputs);
    enum assay_err err = store_lsn_set_init(&search->reached, search->last_lsn);

    /* The index learns an address only once the source's body has come. */
    store_inputs_note(STORE_INPUT_BODILESS);
    store_inputs_note(search_address_input(search->word));
    if (err == ASSAY_OK) {
        err = search_index_use(store_view_ledger(view),
                               search->asker->has_budget ? SEARCH_FALLBACK_QUICK
                                                         : SEARCH_FALLBACK_ANY,
                               ask_index, search);
    }
    for (size_t i = 0; err == ASSAY_OK && i < search->reached.count; i++) {
        struct store_fence fence = store_fence_begin(view);

        err = assay_allow_not_found(
            store_fence_end(&fence, spread(search, search->reached.list[i])));
    }
    return err;
}

enum assay_err search_suspects_find(struct store_view *view,
                                    const struct search_asker *asker,
                                    const char *word,
                                    struct assay_buffer *positions,
                                    bool *is_behind_out)
{
    struct search search = {
        .view = view, .asker = asker, .word = word, .positions = positions};
    const enum assay_err err = reach(&search);

    store_lsn_set_clear(&search.reached);
    (void)system_array_unique(positions, sizeof(uint64_t),
                              system_array_compare_u64);
    *is_behind_out = search.is_behind;
    return err == ASSAY_OK ? assay_buffer_err(positions) : err;
}

enum assay_err search_suspects_add(struct store_view *view,
                                   const struct search_asker *asker,
                                   const char *word, struct store_lsn_set *set,
                                   bool *is_behind_out)
{
    struct assay_buffer positions = {};
    struct search search = {
        .view = view, .asker = asker, .word = word, .positions = &positions};
    enum assay_err err = reach(&search);

    for (size_t i = 0; err == ASSAY_OK && i < search.reached.count; i++) {
        err = store_lsn_set_add(set, search.reached.list[i]);
    }
    store_lsn_set_clear(&search.reached);
    assay_buffer_clear(&positions);
    *is_behind_out = search.is_behind;
    return err;
}
