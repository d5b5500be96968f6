/* SPDX-License-Identifier: Apache-2.0 */
/*
 * An objection is headed "Response" if its team has the name of the claim's
 * speaker. The desk's answer is the note with which it has carried the
 * objection.
 */
#include "objections.h"

#include "citations.h"
#include "parts.h"

static void write_answer(struct web_page *page,
                         const struct store_reply *objection)
{
    const struct assay_record *answer = &objection->answer->record;

    WEB_HTML(&page->html,
             "<div class='objection' data-record='{}'>"
             "<b>{objection.answer}</b> <small>{}</small>",
             web_id(ASSAY_ID_RECORD, &answer->id),
             web_day(answer->payload.time_s));
    web_part_prose(page, objection->answer_text);
    WEB_HTML(&page->html, "</div>");
}

void web_objections_write(struct web_page *page,
                          const struct store_check *check,
                          const struct store_objections *objections)
{
    for (size_t i = 0; i < objections->count; i++) {
        const struct store_reply *reply = objections->list[i];

        WEB_HTML(&page->html, "<div class='objection' data-record='{}'><b>{} ",
                 web_item_address(&reply->item),
                 web_word("objection", reply->is_response ? "response" : "by"));
        web_part_desk(page, &reply->item);
        WEB_HTML(&page->html, "</b> <small>{}</small>",
                 web_day(reply->item.row->record.payload.time_s));
        web_part_prose(page, reply->text);
        web_citations_write(page, check, &reply->item);
        if (reply->answer != NULL) {
            write_answer(page, reply);
        }
        WEB_HTML(&page->html, "</div>\n");
    }
    web_part_more(page, check->item, &objections->more);
}
