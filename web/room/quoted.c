/* SPDX-License-Identifier: Apache-2.0 */
#include "quoted.h"

#include "formats/quote/signed_words.h"
#include "passage.h"
#include "protocol/date.h"
#include "store/fact_check/quoting.h"
#include "store/fact_check/state.h"
#include "system/array.h"

/* Claims that are looked at, shown or not. */
#define CLAIMS_MAX ((size_t)4 * WEB_QUOTED_MAX)

/* The copies of a private original must not be tied together. */
static struct store_quoting quoting_of(struct web_visit *visit,
                                       const struct assay_id *thread)
{
    struct store_row row;
    const bool is_public =
        store_view_by_id(visit->view, thread, &row) == ASSAY_OK &&
        row.record.body.data != NULL;

    return (struct store_quoting){
        .view = visit->view, .thread = *thread, .with_copies = is_public};
}

static bool is_passage(const struct store_place *place,
                       const struct assay_id *capture)
{
    return place->about.media_type.len > 0 &&
           assay_id_equal(&place->place.capture, capture) &&
           fmt_signed_words(&place->place).exact.len > 0;
}

/* The chain of the present claim; NULL unless it is today's wording of a shown
 * check that has a passage. */
static struct store_chain *chain_of(struct web_visit *visit,
                                    const struct store_quoting *quoting)
{
    const struct store_chain_options options = {0};
    struct store_chain *chain = NULL;

    if (quoting->claim.record.body.data == NULL ||
        web_visit_chain(visit, &quoting->claim.record.id, &options, &chain) !=
            ASSAY_OK) {
        return NULL;
    }
    for (size_t i = 0; i < chain->place_count; i++) {
        if (store_item_is_live(&chain->item) && store_state_is_shown(chain) &&
            is_passage(&chain->places[i], &quoting->capture)) {
            return chain;
        }
    }
    store_chain_free(chain);
    return NULL;
}

static struct web_quoted passage_of(struct web_visit *visit,
                                    const struct store_chain *chain,
                                    const struct store_place *place)
{
    struct web_quoted quoted = {.claim = chain->item.id,
                                .is_rated = store_state_is_rated(chain),
                                .words = fmt_signed_words(&place->place).exact,
                                .capture = place->about,
                                .capture_lsn = place->capture->row->lsn};
    struct web_passage passage;

    quoted.is_edited = assay_record_about(&place->capture->row->record,
                                          ASSAY_REL_EDITED_FROM) != NULL;
    if (web_passage_open(visit, place, &passage) == ASSAY_OK) {
        quoted.range = (struct fmt_range){passage.offset,
                                          passage.offset + passage.quote.len};
        web_passage_close(&passage);
    }
    return quoted;
}

static uint64_t time_of(const struct web_quoted *quoted)
{
    const struct assay_bytes date = quoted->capture.published;

    return date.len > 0 ? assay_date_seconds(date) : 0;
}

static int compare_passages(const void *left, const void *right)
{
    const struct web_quoted *a = left;
    const struct web_quoted *b = right;

    if (time_of(a) != time_of(b)) {
        return system_array_order(time_of(a), time_of(b));
    }
    if (a->capture_lsn != b->capture_lsn) {
        return system_array_order(a->capture_lsn, b->capture_lsn);
    }
    if (a->range.begin != b->range.begin) {
        return system_array_order(a->range.begin, b->range.begin);
    }
    if (a->words.len != b->words.len) {
        return system_array_order(b->words.len, a->words.len);
    }
    return assay_id_compare(&a->claim, &b->claim);
}

enum assay_err web_quoted_list(struct web_visit *visit,
                               const struct assay_id *thread,
                               struct assay_buffer *list)
{
    struct store_quoting quoting = quoting_of(visit, thread);
    enum assay_err err = ASSAY_OK;

    for (size_t count = 0;
         count < CLAIMS_MAX &&
         list->len / sizeof(struct web_quoted) < WEB_QUOTED_MAX;
         count++) {
        err = store_quoting_next(&quoting);
        if (err != ASSAY_OK) {
            break;
        }
        struct store_chain *chain = chain_of(visit, &quoting);

        for (size_t i = 0; chain != NULL && i < chain->place_count; i++) {
            if (is_passage(&chain->places[i], &quoting.capture)) {
                const struct web_quoted quoted =
                    passage_of(visit, chain, &chain->places[i]);

                SYSTEM_ARRAY_ADD(list, quoted);
            }
        }
        store_chain_free(chain);
    }
    (void)system_array_unique(list, sizeof(struct web_quoted),
                              compare_passages);
    return list->has_failed ? ASSAY_E_NOMEM : assay_allow_not_found(err);
}

bool web_quoted_has_other(struct web_visit *visit,
                          const struct assay_id *thread,
                          const struct store_chain *check)
{
    struct store_quoting quoting = quoting_of(visit, thread);
    struct store_chain *other = NULL;

    for (size_t i = 0; other == NULL && i < CLAIMS_MAX &&
                       store_quoting_next(&quoting) == ASSAY_OK;
         i++) {
        if (!store_chain_has(check, &quoting.claim.record.id)) {
            other = chain_of(visit, &quoting);
        }
    }
    const bool has_other = other != NULL;

    store_chain_free(other);
    return has_other;
}
