/* SPDX-License-Identifier: Apache-2.0 */
#include "long_text.h"

#include "../query/hits.h"
#include "../similar/similar.h"
#include "../words/terms.h"
#include "marks.h"
#include "system/array.h"

bool search_text_is_long(struct assay_bytes text)
{
    struct search_terms terms = {.skips_pieces = true};

    search_terms_of(&terms, NULL, 0, text);
    assay_buffer_clear(&terms.buffer);
    return terms.is_cut || text.len > SEARCH_TEXT_MAX;
}

static int compare_strength(const void *left, const void *right)
{
    const struct search_claim_mark *a = left;
    const struct search_claim_mark *b = right;

    if (a->degree != b->degree) {
        return system_array_order(a->degree, b->degree);
    }
    if (a->score != b->score) {
        return a->score > b->score ? -1 : 1;
    }
    return system_array_order(a->range.begin, b->range.begin);
}

static struct assay_bytes beginning_of(struct assay_bytes text)
{
    if (text.len > SEARCH_TEXT_MAX) {
        text.len = SEARCH_TEXT_MAX;
        while (text.len > 0 && (text.data[text.len] & 0xc0U) == 0x80) {
            text.len--;
        }
    }
    return text;
}

/* Asks for a part of the text, and takes the hits on one claim; NULL: all. */
static enum assay_err add_hits(const struct search_marks *marks,
                               struct assay_bytes words,
                               const struct assay_id *claim,
                               struct search_hits *hits)
{
    struct search_query query = marks->filters;
    struct search_hits *found = NULL;

    query.words = beginning_of(words);
    const enum assay_err err =
        search_similar(marks->view, &marks->asker, &query, NULL, &found);

    if (err != ASSAY_OK) {
        return err;
    }
    for (size_t i = 0; i < found->count; i++) {
        if (claim == NULL || store_check_has(found->list[i].check, claim)) {
            search_hits_take(hits, query.limit, &found->list[i]);
        }
    }
    hits->is_similar = true;
    hits->is_behind = found->is_behind;
    hits->meaning = found->meaning;
    search_hits_free(found);
    return ASSAY_OK;
}

static enum assay_err add_marked(struct search_marks *marks,
                                 struct assay_bytes text,
                                 struct search_hits *hits)
{
    struct assay_id asked[SEARCH_LIMIT_MAX];
    size_t asked_count = 0;
    enum assay_err err = search_marks_find(marks);

    if (marks->count > 0) {
        qsort(marks->list, marks->count, sizeof(*marks->list),
              compare_strength);
    }
    for (size_t i = 0; err == ASSAY_OK && i < marks->count &&
                       hits->count < marks->filters.limit;
         i++) {
        const struct search_claim_mark *mark = &marks->list[i];
        const struct assay_bytes words = {text.data + mark->range.begin,
                                          mark->range.end - mark->range.begin};

        if (mark->degree != SEARCH_DEGREE_WEAK &&
            asked_count < SEARCH_LIMIT_MAX &&
            !system_array_has_id(asked, asked_count, &mark->claim)) {
            asked[asked_count++] = mark->claim;
            err = add_hits(marks, words, &mark->claim, hits);
        }
    }
    search_marks_clear(marks);
    return err;
}

enum assay_err search_long_text(struct store_view *view,
                                const struct search_asker *asker,
                                const struct search_query *query,
                                struct search_hits **hits_out)
{
    struct fmt_post post = {.text = query->words, .layout = query->words};
    const struct fmt_thread thread = {.posts = &post, .post_count = 1};
    struct search_marks marks = {.view = view,
                                 .asker = *asker,
                                 .thread = &thread,
                                 .filters = *query,
                                 .sentences_max = SEARCH_LONG_TEXT_MAX};
    struct search_hits *hits = NULL;

    marks.filters.words = ASSAY_BYTES_NONE;
    if (marks.filters.limit == 0) {
        marks.filters.limit = SEARCH_SIMILAR_LIMIT_DEFAULT;
    }
    enum assay_err err =
        search_hits_new(&marks.filters, marks.filters.limit, &hits);

    if (err == ASSAY_OK) {
        err = add_marked(&marks, post.text, hits);
    }
    if (err == ASSAY_OK) {
        err = add_hits(&marks, post.text, NULL, hits);
    }
    if (err == ASSAY_OK) {
        *hits_out = hits;
    } else {
        search_hits_free(hits);
    }
    return err;
}
