/* SPDX-License-Identifier: Apache-2.0 */
#include "embed.h"

#include "../words/url_terms.h"
#include "../words/words.h"
#include "protocol/reading/ascii.h"
#include "word_vectors.h"

#include <float.h>

/* The table reads so many in a few milliseconds. */
#define TABLE_TEXTS_MAX 256

/* Sentences of one meaning lead unrelated ones by this share of the rest. */
#define LEAD_MIN 0.25F

static enum assay_err try_server(struct search_model *model)
{
    const struct assay_bytes texts[] = {
        assay_bytes_of("The bridge is closed to trucks."),
        assay_bytes_of("Lorries may not cross the bridge."),
        assay_bytes_of("The recipe needs two eggs."),
        assay_bytes_of("Interest rates rose in March."),
    };
    struct search_vector vectors[4];
    const enum assay_err err =
        search_server_ask(model, SEARCH_PATIENT, texts, 4, vectors);

    if (err != ASSAY_OK) {
        return err;
    }
    const float unrelated = (search_vector_cosine(&vectors[0], &vectors[2]) +
                             search_vector_cosine(&vectors[1], &vectors[3]) +
                             search_vector_cosine(&vectors[2], &vectors[3])) /
                            3;

    model->choice.baseline = unrelated > 0 ? unrelated : 0;
    return search_vector_cosine(&vectors[0], &vectors[1]) >
                   unrelated + LEAD_MIN * (1 - unrelated) + FLT_EPSILON * 100
               ? ASSAY_OK
               : search_model_fail(model, ASSAY_E_MALFORMED,
                                   "its vectors don't tell sentences of one "
                                   "meaning from others");
}

size_t search_embed_count_max(const struct search_model *model)
{
    return search_model_is_table(model) ? TABLE_TEXTS_MAX
                                        : SEARCH_SERVER_TEXTS_MAX;
}

bool search_embed_has_words(struct assay_bytes text)
{
    for (size_t pos = 0; pos < text.len;) {
        const size_t end = assay_ascii_until(text, pos, " \t\r\n");
        const struct assay_bytes run = assay_ascii_slice(text, pos, end);
        struct search_word word = {.end = 0};

        if (!search_address_is(run) && search_word_next(run, &word)) {
            return true;
        }
        pos = end + 1;
    }
    return false;
}

enum assay_err search_embed(struct search_model *model,
                            enum search_patience patience,
                            const struct assay_bytes *texts, size_t count,
                            struct search_vector *vectors_out)
{
    if (!search_model_is_table(model)) {
        return search_server_ask(model, patience, texts, count, vectors_out);
    }
    struct search_word_reader reader = {.table = &model->table};
    enum assay_err err = search_model_map(model, false);

    if (err != ASSAY_OK) {
        return err;
    }
    for (size_t i = 0; i < count; i++) {
        search_word_reader_sum(&reader, texts[i], &vectors_out[i]);
    }
    err = search_word_reader_end(&reader);
    return search_model_fail(model, err, assay_err_phrase(err));
}

enum assay_err search_embed_try(struct search_model *model)
{
    return search_model_is_table(model) ? search_model_map(model, true)
                                        : try_server(model);
}
