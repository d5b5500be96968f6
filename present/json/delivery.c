/* SPDX-License-Identifier: Apache-2.0 */
#include "delivery.h"

#include "store/chain/item.h"

static json_t *json_of_desk(struct fmt_doc *doc, struct store_view *view,
                            const struct store_desk_delivery *desk)
{
    static const char *const words[] = {[STORE_ANSWER_UNKNOWN] = "unknown",
                                        [STORE_ANSWER_UNREACHED] = "unreached",
                                        [STORE_ANSWER_LACKS] = "lacks",
                                        [STORE_ANSWER_HAS] = "has"};
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_id(doc, object, "id", ASSAY_ID_TEAM, desk->team.hash);
    fmt_doc_put_text(doc, object, "name", store_team_name(view, &desk->team));
    fmt_doc_put_word(doc, object, "state", words[desk->answer]);
    if (desk->heard_s == 0) {
        fmt_doc_put_null(doc, object, "heard");
    } else {
        fmt_doc_put_time(doc, object, "heard", desk->heard_s);
    }
    return object;
}

json_t *present_delivery_json(struct fmt_doc *doc, struct store_view *view,
                              const struct store_delivery *delivery)
{
    if (delivery->count == 0) {
        return json_null();
    }
    json_t *object = fmt_doc_object(doc);
    json_t *desks = fmt_doc_list(doc);

    for (size_t i = 0; i < delivery->count; i++) {
        fmt_doc_add(doc, desks, json_of_desk(doc, view, &delivery->desks[i]));
    }
    fmt_doc_put_word(doc, object, "of", store_tracked_word(delivery->sort));
    fmt_doc_put_bool(doc, object, "is_asking", delivery->is_asking);
    fmt_doc_put(doc, object, "desks", desks);
    return object;
}
