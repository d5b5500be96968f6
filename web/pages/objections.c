/* SPDX-License-Identifier: Apache-2.0 */
/*
 * An objection is headed "Response" if its team has the name of the claim's
 * speaker. The desk's answer is the note with which it has carried the
 * objection.
 */
#include "objections.h"

#include "citations.h"
#include "parts.h"
#include "store/chain/answer.h"

static void write_answer(struct web_page *page,
                         const struct store_item *objection)
{
    struct store_row row;
    struct assay_bytes text;
    if (web_page_is_ok(page, store_answer_find(page->visit->view,
                                               &objection->row->record, &row,
                                               &text))) {
        WEB_HTML(&page->html,
                 "<div class='objection' data-record='{}'>"
                 "<b>{objection.answer}</b> <small>{}</small>",
                 web_id(ASSAY_ID_RECORD, &row.record.id),
                 web_day(row.record.payload.time_s));
        web_part_prose(page, text);
        WEB_HTML(&page->html, "</div>");
    }
}

/* Whether it comes from whoever made the claim. */
static bool is_response(const struct store_chain *whole,
                        const struct store_reply *reply)
{
    for (size_t i = 0; i <= whole->joined_count; i++) {
        struct assay_bytes speaker = store_chain_at(whole, i)->claim.speaker;
        if (speaker.len > 0 &&
            assay_bytes_equal(speaker, reply->item.team_name)) {
            return true;
        }
    }
    return false;
}

bool web_objection_is_shown(const struct store_reply *reply)
{
    return store_item_is_live(&reply->item) &&
           assay_record_about(&reply->item.row->record, ASSAY_REL_REVIEWS) ==
               NULL;
}

void web_objections_write(struct web_page *page,
                          const struct store_chain *whole,
                          const struct store_replies *challenges)
{
    for (size_t i = 0; i < challenges->count; i++) {
        const struct store_reply *reply = &challenges->list[i];
        if (!web_objection_is_shown(reply)) {
            continue;
        }
        WEB_HTML(&page->html, "<div class='objection' data-record='{}'><b>{} ",
                 web_item_address(&reply->item),
                 web_word("objection",
                          is_response(whole, reply) ? "response" : "by"));
        web_part_desk(page, &reply->item);
        WEB_HTML(&page->html, "</b> <small>{}</small>",
                 web_day(reply->item.row->record.payload.time_s));
        web_part_prose(page, reply->text);
        web_citations_write(page, whole, &reply->item);
        write_answer(page, &reply->item);
        WEB_HTML(&page->html, "</div>\n");
    }
    web_part_more(page, whole, &challenges->more);
}
