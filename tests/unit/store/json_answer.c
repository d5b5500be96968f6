/* SPDX-License-Identifier: Apache-2.0 */
#include "json_answer.h"

#include "present/json/chain.h"
#include "present/json/record.h"
#include "store/chain/chain.h"
#include "store/presented/read.h"
#include "testing.h"

static const char *id_at(const json_t *list, size_t index)
{
    const json_t *record =
        json_object_get(json_array_get(list, index), "record");

    return record == NULL ? ""
                          : json_string_value(json_object_get(record, "id"));
}

static void sort_by_id(json_t *list)
{
    for (size_t i = 1; i < json_array_size(list); i++) {
        size_t place = 0;

        while (place < i && strcmp(id_at(list, place), id_at(list, i)) <= 0) {
            place++;
        }
        json_array_insert(list, place, json_array_get(list, i));
        json_array_remove(list, i + 1);
    }
}

static void forget_receipt(json_t *document)
{
    json_t *values = json_pack("[O]", document);

    for (size_t i = 0; i < json_array_size(values); i++) {
        json_t *value = json_array_get(values, i);

        json_object_del(value, "lsn");
        json_object_del(value, "received");
        sort_by_id(value);
        json_array_extend(values, value);
        for (void *at = json_object_iter(value); at != NULL;
             at = json_object_iter_next(value, at)) {
            json_array_append(values, json_object_iter_value(at));
        }
    }
    json_decref(values);
}

static json_t *chain_of(struct store_view *view, const struct assay_id *id)
{
    const struct store_check_options options = {.page_max = 4096};
    struct store_chain *chain = NULL;
    struct store_check *check = NULL;
    FILE *file = tmpfile();

    assert_non_null(file);
    assert_int_equal(store_chain_walk(view, NULL, id, &options, &chain),
                     ASSAY_OK);
    assert_int_equal(
        store_check_of_chain(chain, store_chain_arena(chain), &check),
        ASSAY_OK);
    struct fmt_doc doc = {false};

    assert_int_equal(fmt_doc_write(&doc, present_chain_json(&doc, check), file),
                     ASSAY_OK);
    rewind(file);
    json_t *document = json_loadf(file, 0, NULL);
    assert_non_null(document);
    assert_int_equal(fclose(file), 0);
    store_chain_free(chain);
    return document;
}

char *json_answer(struct store_view *view, const struct assay_id *id)
{
    struct fmt_doc doc = {false};
    struct store_row row;
    struct store_item item;
    json_t *answer = json_object();

    if (store_view_by_id(view, id, &row) == ASSAY_OK) {
        assert_int_equal(store_item_fill(view, &row, false, &item), ASSAY_OK);
        present_record_put_whole(&doc, answer, view, &item);
        if (row.record.payload.kind == ASSAY_KIND_CLAIM) {
            json_object_set_new(answer, "chain", chain_of(view, id));
        }
    }
    forget_receipt(answer);
    char *text = json_dumps(answer, 0);
    assert_non_null(text);
    json_decref(answer);
    return text;
}
