/* SPDX-License-Identifier: Apache-2.0 */
#include "marking.h"

#include "../query/hits.h"
#include "protocol/reading/ascii.h"
#include "store/chain/original.h"
#include "store/chain/wordings.h"
#include "store/fact_check/date.h"
#include "store/presented/markup.h"
#include "store/presented/read.h"
#include "system/array.h"

bool search_marking_is_ok(struct search_marking *marking, enum assay_err err)
{
    return search_index_found(marking->filter.index, err);
}

bool search_marking_rules_out(const struct search_marking *marking,
                              uint64_t lsn)
{
    const struct search_marked_claim *judged =
        SEARCH_CLAIM_ENTRY(marking->judged, lsn);

    return judged->lsn == lsn && !judged->is_listed;
}

bool search_marking_read(struct search_marking *marking, uint64_t lsn,
                         struct search_candidate *candidate_out)
{
    const struct assay_record *record = &candidate_out->row.record;

    return search_filter_row(&marking->filter, lsn, &candidate_out->row) &&
           record->payload.kind == ASSAY_KIND_CLAIM &&
           record->body.data != NULL &&
           assay_claim_read_into(record->body, &candidate_out->claim, NULL) ==
               ASSAY_OK;
}

struct assay_bytes search_marking_text(const struct search_marking *marking,
                                       size_t first, size_t last)
{
    const struct search_sentence *list = marking->sentences.list;

    return assay_ascii_slice(marking->post->text, list[first].range.begin,
                             list[last].range.end);
}

/* A draft of a better wording does not yet stand for a published check. */
static bool has_successor(const struct store_statement *claim)
{
    return claim->is_replaced &&
           (claim->shown != claim || claim->state == STORE_STATE_REPLACED) &&
           (claim->item->is_waiting || !claim->newest->item->is_waiting);
}

static struct search_marked_claim judge(struct search_marking *marking,
                                        const struct store_row *claim)
{
    struct search_hit hit = {.check =
                                 search_filter_check(&marking->filter, claim)};
    const struct search_replaced *replaced = &marking->marks->replaced;
    struct search_marked_claim judged = {.lsn = claim->lsn};

    if (search_filter_pass(&marking->filter, &hit) != 0 &&
        !has_successor(hit.check->statements) &&
        !system_array_has_id(replaced->claims, replaced->count,
                             &claim->record.id)) {
        store_check_find_markup(&marking->filter.quotes, hit.check, NULL);
        judged.is_listed = true;
        judged.is_rated = hit.check->is_rated;
        judged.words = (struct search_checked_words){
            hit.check->claim->text, store_speaker_of(hit.check->statements),
            hit.check->claim->said,
            store_check_date(hit.check, hit.published_s),
            store_statement_is_verbatim(hit.check->statements)};
    }
    for (size_t i = 1; hit.check != NULL && i < hit.check->statement_count;
         i++) {
        const struct store_statement *joined = &hit.check->statements[i];
        const uint64_t lsn = joined->item->row->lsn;

        if (joined->is_wording && has_successor(joined)) {
            *SEARCH_CLAIM_ENTRY(marking->judged, lsn) =
                (struct search_marked_claim){.lsn = lsn};
        }
    }
    search_hit_clear(&hit);
    return judged;
}

bool search_marking_add(struct search_marking *marking,
                        const struct store_row *claim,
                        struct search_claim_mark mark)
{
    struct search_marked_claim *judged =
        SEARCH_CLAIM_ENTRY(marking->judged, claim->lsn);
    struct search_marks *marks = marking->marks;

    if (judged->lsn != claim->lsn) {
        *judged = judge(marking, claim);
    }
    if (judged->is_listed) {
        mark.post = marking->post_index;
        mark.claim = claim->record.id;
        mark.is_rated = judged->is_rated;
        mark.words = judged->words;
        if (mark.degree == SEARCH_DEGREE_EARLIER && !mark.is_rated) {
            mark.degree = SEARCH_DEGREE_RELATED;
        }
        search_marking_is_ok(
            marking, SYSTEM_ARRAY_PUSH(marks->list, marks->count, &mark));
    }
    return judged->is_listed;
}
