/* SPDX-License-Identifier: Apache-2.0 */
#include "check.h"

#include "chain.h"

#include "store/presented/read.h"

json_t *present_check_verdict(struct fmt_doc *doc,
                              const struct store_item *item)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_id(doc, object, "id", ASSAY_ID_VERDICT, item->id.hash);
    fmt_doc_put_word(doc, object, "rating", assay_rating_name(item->rating));
    fmt_doc_put_text(doc, object, "word", item->word);
    fmt_doc_put_id(doc, object, "team", ASSAY_ID_TEAM,
                   item->validity.authority->team.hash);
    fmt_doc_put_text(doc, object, "team_name", item->team_name);
    fmt_doc_put_bool(doc, object, "is_under_review", item->review.is_open);
    return object;
}

static json_t *check_of(struct fmt_doc *doc, const struct store_check *shown)
{
    json_t *object = fmt_doc_object(doc);
    json_t *list = fmt_doc_list(doc);

    fmt_doc_put_id(doc, object, "id", ASSAY_ID_CLAIM, shown->item->id.hash);
    fmt_doc_put_text(doc, object, "text", shown->claim->text);
    fmt_doc_put_text(doc, object, "speaker", shown->claim->speaker);
    present_speaker_correction_put(doc, object, shown);
    fmt_doc_put_word(doc, object, "check_state",
                     store_state_name(shown->state));
    fmt_doc_put(doc, object, "lead", present_lead_json(doc, shown));
    for (size_t i = 0;
         shown->state == STORE_STATE_RATED && i < shown->current.count; i++) {
        fmt_doc_add(doc, list,
                    present_check_verdict(doc, &shown->current.list[i]->item));
    }
    fmt_doc_put(doc, object, "verdicts", list);
    return object;
}

void present_speaker_correction_put(struct fmt_doc *doc, json_t *object,
                                    const struct store_check *check)
{
    const struct store_corrected *speaker = &check->statements->speaker;

    fmt_doc_put_bool(doc, object, "is_speaker_corrected",
                     speaker->is_corrected);
    fmt_doc_put_text(doc, object, "corrected_speaker", speaker->text);
}

void present_check_put(struct fmt_doc *doc, json_t *object,
                       const struct store_check *check,
                       const struct store_check *shown)
{
    const struct store_statement *asked = check->statements;
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < asked->verdict_count; i++) {
        if (store_verdict_keeps_rating(&asked->verdicts[i], check, shown)) {
            fmt_doc_add(doc, list,
                        present_check_verdict(doc, &asked->verdicts[i].item));
        }
    }
    fmt_doc_put(doc, object, "verdicts", list);
    fmt_doc_put(doc, object, "check", check_of(doc, shown));
}
