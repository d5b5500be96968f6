/* SPDX-License-Identifier: Apache-2.0 */
#include "choices.h"

#include "entries.h"
#include "store/acts/choose.h"
#include "system/array.h"

/* More answers than a write has records. */
#define ANSWERS_MAX 1024

static enum assay_err read_answer(const json_t *answer,
                                  struct store_act_choice *choice_out)
{
    const struct assay_bytes sort = fmt_doc_text(answer, "sort");
    const json_t *is_kept = json_object_get(answer, "is_kept");
    const json_t *id = json_object_get(answer, "id");

    *choice_out = (struct store_act_choice){.chosen = json_is_true(is_kept)
                                                          ? STORE_CHOSEN_KEEP
                                                          : STORE_CHOSEN_TAKE};
    while (choice_out->sort < STORE_KEEP_COUNT &&
           !assay_bytes_equal(
               sort, assay_bytes_of(store_keep_name(choice_out->sort)))) {
        choice_out->sort++;
    }
    if (choice_out->sort == STORE_KEEP_COUNT || !json_is_boolean(is_kept)) {
        return ASSAY_E_MALFORMED;
    }
    return id != nullptr ? web_desk_id(id, choice_out->id.hash) : ASSAY_OK;
}

enum assay_err web_choices_read(const json_t *request,
                                struct assay_buffer *answers)
{
    const json_t *given = json_object_get(request, "answers");
    const json_t *keep = json_object_get(request, "keep");
    struct store_act_choice choice;
    enum assay_err err =
        json_array_size(given) + json_array_size(keep) > ANSWERS_MAX
            ? ASSAY_E_LIMIT
            : ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(given); i++) {
        err = read_answer(json_array_get(given, i), &choice);
        SYSTEM_ARRAY_ADD(answers, choice);
    }
    choice = (struct store_act_choice){.sort = STORE_KEEP_PART,
                                       .chosen = STORE_CHOSEN_KEEP};
    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(keep); i++) {
        err = web_desk_id(json_array_get(keep, i), choice.id.hash);
        SYSTEM_ARRAY_ADD(answers, choice);
    }
    return err == ASSAY_OK ? assay_buffer_err(answers) : err;
}

json_t *web_choices_json(struct fmt_doc *doc, const struct assay_buffer *met)
{
    const struct store_act_choice *choices = system_array_items(met);
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < met->len / sizeof(*choices); i++) {
        json_t *choice = fmt_doc_object(doc);

        fmt_doc_put_word(doc, choice, "sort", store_keep_name(choices[i].sort));
        fmt_doc_put_id(doc, choice, "id",
                       store_keep_is_of_node(choices[i].sort) ? ASSAY_ID_NODE
                                                              : ASSAY_ID_RECORD,
                       choices[i].id.hash);
        fmt_doc_put(doc, choice, "is_kept",
                    choices[i].chosen == STORE_CHOSEN_NOTHING
                        ? json_null()
                        : json_boolean(choices[i].chosen == STORE_CHOSEN_KEEP));
        fmt_doc_put_word(doc, choice, "words",
                         choices[i].words[0] != '\0' ? choices[i].words
                                                     : nullptr);
        fmt_doc_add(doc, list, choice);
    }
    return list;
}

void web_choices_put(struct web_desk_call *call, const struct assay_buffer *met)
{
    const struct store_act_choice *choices = system_array_items(met);
    json_t *list = web_choices_json(&call->doc, met);

    for (size_t i = 0; i < json_array_size(list); i++) {
        fmt_doc_put(&call->doc, json_array_get(list, i), "entry",
                    web_entry_of(call, &choices[i].id));
    }
    fmt_doc_put(&call->doc, call->out, "choices", list);
}
