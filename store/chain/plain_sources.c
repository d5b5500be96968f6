/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Tells cheaply whether a claim's sources can affect its entry in a list. They
 * can through another desk's check, a black-out, or a copy of the desk's
 * article, which the history treats apart.
 *
 * The rows are neither hashed nor masked, so nothing of them is kept. Whatever
 * is in doubt counts as not plain, and the walk then reads it as usual.
 */
#include "../entry.h"
#include "../inputs.h"
#include "../refs.h"
#include "../rows.h"
#include "chain_walk.h"
#include "protocol/rules/article.h"

#define SOURCES_MAX 32

/* The beginnings of ids, as rows have them. */
struct seen_sources {
    uint8_t ids[SOURCES_MAX][STORE_ROW_ID_SIZE];
    size_t count;
};

static bool may_be_retracted(struct store_view *view, uint64_t lsn)
{
    struct store_entry entry;

    store_entry_ref(lsn, ASSAY_KIND_RETRACT, 0, &entry);
    const enum assay_err err = store_index_seek(view, &entry);

    return err == ASSAY_OK ? store_entry_has_kind(&entry, ASSAY_KIND_RETRACT)
                           : err != ASSAY_E_NOT_FOUND;
}

static bool is_plain_source(const struct store_raw_row *row)
{
    static const struct assay_id unknown;
    struct assay_record record;
    struct assay_source source;

    return row->body.data != NULL &&
           assay_record_parse_known(row->envelope, row->body, &unknown,
                                    &record) == ASSAY_OK &&
           assay_record_about(&record, ASSAY_REL_EDITED_FROM) == NULL &&
           assay_source_read(row->body, &source, NULL) == ASSAY_OK &&
           source.check.desk.data == NULL && !assay_article_is_copy(&source);
}

static bool has_seen(const struct seen_sources *seen, const struct assay_id *id)
{
    for (size_t i = 0; i < seen->count; i++) {
        if (memcmp(seen->ids[i], id->hash, sizeof(seen->ids[i])) == 0) {
            return true;
        }
    }
    return false;
}

static bool has_seen_all_cited(const struct seen_sources *seen,
                               const struct store_chain *chain)
{
    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_verdict *verdict = &chain->verdicts[i];

        for (size_t n = 0; n < verdict->cite_count; n++) {
            if (!has_seen(seen, &verdict->cites[n])) {
                return false;
            }
        }
    }
    return true;
}

bool store_chain_has_plain_sources(struct store_chain_walk *walk)
{
    struct seen_sources seen = {.count = 0};
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    store_inputs_note(STORE_INPUT_ANY);
    while ((err = store_refs_step(walk->view, &walk->claim, ASSAY_KIND_SOURCE,
                                  &lsn)) == ASSAY_OK) {
        struct store_raw_row row;

        if (seen.count == SOURCES_MAX ||
            store_row_get(walk->view, lsn, &row) != ASSAY_OK ||
            !is_plain_source(&row) || may_be_retracted(walk->view, lsn)) {
            return false;
        }
        memcpy(seen.ids[seen.count++], row.id, sizeof(row.id));
    }
    return err == ASSAY_E_NOT_FOUND && has_seen_all_cited(&seen, walk->chain);
}
