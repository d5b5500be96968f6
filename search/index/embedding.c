/* SPDX-License-Identifier: Apache-2.0 */
#include "embedding.h"

#include "protocol/kinds/claim.h"
#include "store/damaged.h"
#include "store/handle.h"
#include "vectors.h"

#include <stdlib.h>

/* A model is known by its vector for one sentence. So a file or a server that
 * has been swapped is noticed, and the same model under a new name is not. */
#define PROBE "The harbour was closed on Monday. El puerto abre el martes."
#define SAME_MODEL 0.99F

struct batch {
    size_t count;
    size_t count_max; /* Each array has room for so many. */
    uint64_t *claims;
    struct assay_bytes *texts;
    struct assay_bytes *langs;
    struct search_vector *vectors;
};

static bool read_probe(struct search_index *index,
                       struct search_vector *probe_out)
{
    struct search_statement *row =
        search_sql_begin(&index->sql, "SELECT probe FROM model", NULL, 0);
    bool is_found = false;

    while (search_sql_next(row)) {
        is_found = search_vectors_read(search_sql_bytes(row, 0), probe_out);
    }
    return is_found;
}

static void probe(struct search_index *index,
                  struct search_embedding *embedding)
{
    const struct assay_bytes text = assay_bytes_of(PROBE);
    struct search_sql *sql = &index->sql;
    struct search_vector now;
    struct search_vector before;

    embedding->err =
        search_embed(embedding->model, embedding->patience, &text, 1, &now);
    if (embedding->err != ASSAY_OK) {
        return;
    }
    search_sql_script(sql, "BEGIN IMMEDIATE");
    if (!read_probe(index, &before) ||
        search_vector_cosine(&before, &now) < SAME_MODEL) {
        search_vectors_drop(index);
    }
    struct search_statement *put = SEARCH_SQL(
        sql, "REPLACE INTO model VALUES(1, ?, ?)", embedding->model->choice.id);

    search_sql_bind(
        put, 2, (struct assay_bytes){(const uint8_t *)now.values, now.count});
    (void)search_sql_next(put);
    search_sql_end(sql);
    embedding->is_probed = true;
}

static void read_batch(struct search_index *index, struct store_view *view,
                       struct batch *batch)
{
    struct search_statement *next =
        SEARCH_SQL(&index->sql,
                   "SELECT claim FROM unembedded WHERE claim <= ? ORDER BY "
                   "claim DESC LIMIT ?",
                   store_view_last_lsn(view), batch->count_max);
    struct assay_claim claim;
    struct store_row row;

    while (search_sql_next(next)) {
        const uint64_t lsn = search_sql_number(next, 0);

        if (search_index_found(index, store_readable_by_lsn(view, lsn, &row)) &&
            row.record.body.data != NULL &&
            assay_claim_read_into(row.record.body, &claim, NULL) == ASSAY_OK) {
            batch->claims[batch->count] = lsn;
            batch->texts[batch->count] = claim.text;
            batch->langs[batch->count++] = claim.lang;
        }
    }
}

static bool may_be_the_text(enum assay_err err)
{
    return err == ASSAY_E_LIMIT || err == ASSAY_E_MALFORMED;
}

/* A text that a working server refuses gets zeros, so that the others go on. */
static enum assay_err embed_singly(struct search_embedding *embedding,
                                   struct batch *batch)
{
    const struct assay_bytes text = assay_bytes_of(PROBE);
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < batch->count; i++) {
        struct search_vector *vector = &batch->vectors[i];

        err = search_embed(embedding->model, embedding->patience,
                           &batch->texts[i], 1, vector);
        if (may_be_the_text(err)) {
            err = search_embed(embedding->model, embedding->patience, &text, 1,
                               vector);
            memset(vector->values, 0, sizeof(vector->values));
        }
    }
    return err;
}

/* Somebody may have chosen another model meanwhile. */
static void write_batch(struct search_index *index,
                        struct search_embedding *embedding,
                        const struct batch *batch)
{
    struct search_vector known;

    search_sql_script(&index->sql, "BEGIN IMMEDIATE");
    embedding->is_probed = search_embedding_fits(index, embedding->model) &&
                           read_probe(index, &known);
    for (size_t i = 0; embedding->is_probed && i < batch->count; i++) {
        if (batch->vectors[i].count != known.count) {
            embedding->is_probed = false;
            embedding->err =
                search_model_fail(embedding->model, ASSAY_E_MALFORMED,
                                  "its vectors differ in length");
        } else {
            search_vectors_put(index, batch->claims[i], batch->langs[i],
                               &batch->vectors[i]);
            embedding->made_count++;
        }
    }
    search_sql_end(&index->sql);
}

static void embed_batch(struct search_index *index, struct store_view *view,
                        struct search_embedding *embedding, struct batch *batch)
{
    read_batch(index, view, batch);
    if (batch->count == 0) {
        return;
    }
    embedding->err = search_embed(embedding->model, embedding->patience,
                                  batch->texts, batch->count, batch->vectors);
    if (may_be_the_text(embedding->err)) {
        embedding->err = embed_singly(embedding, batch);
    }
    for (size_t i = 0; i < batch->count; i++) {
        if (!search_embed_has_words(batch->texts[i])) {
            memset(batch->vectors[i].values, 0,
                   sizeof(batch->vectors[i].values));
        }
    }
    if (embedding->err == ASSAY_OK) {
        write_batch(index, embedding, batch);
    }
}

void search_embedding_step(struct search_index *index, struct store_view *view,
                           struct search_embedding *embedding)
{
    const size_t count = search_embed_count_max(embedding->model);
    struct batch batch = {.count_max = count,
                          .claims = calloc(count, sizeof(*batch.claims)),
                          .texts = calloc(count, sizeof(*batch.texts)),
                          .langs = calloc(count, sizeof(*batch.langs)),
                          .vectors = calloc(count, sizeof(*batch.vectors))};

    embedding->made_count = 0;
    embedding->err = ASSAY_OK;
    if (!embedding->is_probed) {
        probe(index, embedding);
    }
    if (batch.claims == NULL || batch.texts == NULL || batch.langs == NULL ||
        batch.vectors == NULL) {
        (void)search_sql_ok(&index->sql, ASSAY_E_NOMEM);
    } else if (embedding->is_probed) {
        embed_batch(index, view, embedding, &batch);
    }
    free(batch.claims);
    free(batch.texts);
    free(batch.langs);
    free(batch.vectors);
}

bool search_embedding_fits(struct search_index *index,
                           const struct search_model *model)
{
    return search_sql_value(SEARCH_SQL(&index->sql,
                                       "SELECT 1 FROM model WHERE choice = ?",
                                       model->choice.id)) != 0;
}

bool search_embedding_is_behind(struct search_index *index,
                                const struct search_model *model)
{
    return !search_embedding_fits(index, model) ||
           search_sql_value(search_sql_begin(
               &index->sql, "SELECT 1 FROM unembedded LIMIT 1", NULL, 0)) != 0;
}
