/* SPDX-License-Identifier: Apache-2.0 */
#include "original.h"

#include "finding.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/same_words.h"
#include "verdict_walk.h"

/* The whole note stands at the original. */
#define NOTE_LEN_MAX 500
#define WORDING_LEN_MAX 240

/* Where the desk's verdict has ceased to count for it, that one. */
static const struct store_chain_verdict *
borrower_of(struct present_visit *visit, const struct store_chain *whole)
{
    struct web_verdict_walk walk = {.whole = whole};

    while (whole->state == STORE_STATE_BASIS_CHANGED &&
           web_verdict_next(&walk)) {
        if (walk.verdict->part == ASSAY_PART_STALE &&
            assay_id_equal(&walk.verdict->item.validity.authority->team,
                           &whole->summary.desk)) {
            return walk.verdict;
        }
    }
    return web_finding_verdict(visit, whole);
}

static bool find_shown(struct present_visit *visit, const struct assay_id *id,
                       struct store_row *row_out, struct store_item *item_out)
{
    return id != NULL &&
           store_item_find(visit->view, id, row_out, item_out) == ASSAY_OK &&
           store_item_is_live(item_out) && present_visit_shows(visit, row_out);
}

/* Readers can verify only what the check's proof has. */
static bool is_in_proof(struct present_visit *visit,
                        const struct store_chain *whole,
                        const struct web_original *original)
{
    const struct assay_id *id = &original->borrower->original->basis;
    struct store_row basis;

    return store_chain_has(whole, &original->claim.id) ||
           assay_names_earlier(&original->verdict_row.record, id) ||
           (store_view_by_id(visit->view, id, &basis) == ASSAY_OK &&
            assay_names_earlier(&basis.record, &original->verdict.id));
}

bool web_original_find(struct present_visit *visit,
                       const struct store_chain *whole,
                       struct web_original *original_out)
{
    const struct store_chain_verdict *borrower = borrower_of(visit, whole);
    struct web_original *it = original_out;

    it->borrower = borrower;
    return borrower != NULL && borrower->original != NULL &&
           borrower->original->has_current &&
           find_shown(visit, &borrower->original->current, &it->verdict_row,
                      &it->verdict) &&
           present_visit_shows_team(visit,
                                    &it->verdict.validity.authority->team) &&
           find_shown(visit,
                      assay_record_about(&it->verdict_row.record, ASSAY_REL_ON),
                      &it->claim_row, &it->claim) &&
           it->claim_row.record.payload.kind == ASSAY_KIND_CLAIM &&
           assay_claim_read_into(it->claim_row.record.body, &it->statement,
                                 NULL) == ASSAY_OK &&
           is_in_proof(visit, whole, it);
}

void web_original_statement(struct web_html *html,
                            const struct store_chain *whole,
                            const struct web_original *original)
{
    const struct assay_claim *claim = &original->statement;

    if (!assay_same_words(claim->text, whole->claim.text)) {
        WEB_HTML(html, " – {verdict.wording} {}",
                 web_excerpt(claim->text, WORDING_LEN_MAX));
    }
    if (!assay_bytes_equal(claim->speaker, whole->claim.speaker) ||
        !assay_bytes_equal(claim->said, whole->claim.said)) {
        WEB_HTML(html, " – ");
        web_rater_write_speaker(html, claim);
    }
}

void web_original_notice(struct web_html *html, struct present_visit *visit,
                         const struct web_original *original)
{
    const struct store_original *change = original->borrower->original;

    if (change->notice != STORE_EVENT_NONE) {
        WEB_HTML(html, "<p dir='auto'><b>{}: {}, {}</b> {}</p>",
                 web_rater_name(html, visit, &original->verdict),
                 web_word("change", store_event_name(change->notice)),
                 web_day(change->notice_s),
                 web_excerpt(change->note, NOTE_LEN_MAX));
    }
}
