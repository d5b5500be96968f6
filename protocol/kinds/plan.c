/* SPDX-License-Identifier: Apache-2.0 */
#include "plan.h"

#include "fields.h"

enum { SCHEDULE_PLAN = 2 };

static void read_pair(struct assay_cbor_reader *reader)
{
    assay_field_require(reader, assay_cbor_read_array(reader, 2) == 2,
                        "a pair has two items");
}

static void read_plan(struct assay_cbor_reader *reader, struct assay_plan *plan)
{
    read_pair(reader);
    plan->at_s =
        assay_field_number(reader, ASSAY_NUMBER_MAX, "a time is below 2^53");
    plan->count = assay_cbor_read_array(reader, ASSAY_PLAN_MAX);
    for (size_t i = 0; i < plan->count; i++) {
        read_pair(reader);
        plan->items[i].envelope =
            assay_cbor_read_bytes(reader, ASSAY_RECORD_MAX);
        plan->items[i].body = assay_cbor_read_bytes(reader, ASSAY_RECORD_MAX);
    }
}

static bool belongs(const struct assay_plan_item *item,
                    const struct assay_id *log)
{
    struct assay_record record;

    return assay_record_parse(item->envelope, item->body, &record, NULL) ==
               ASSAY_OK &&
           assay_id_equal(&record.payload.auth, log) &&
           (record.payload.kind == ASSAY_KIND_VERDICT ||
            record.payload.kind == ASSAY_KIND_ENDORSE ||
            record.payload.kind == ASSAY_KIND_PUBLISH);
}

bool assay_plan_read(const struct assay_record *schedule,
                     struct assay_plan *plan_out)
{
    struct assay_plan plan = {.count = 0};
    struct assay_cbor_reader reader;
    struct assay_cbor_map map;
    uint64_t key = 0;

    if (schedule->body.data == NULL) {
        return false;
    }
    assay_field_begin(&reader, &map, schedule->body);
    while (assay_cbor_next_key(&reader, &map, &key)) {
        if (key == SCHEDULE_PLAN) {
            read_plan(&reader, &plan);
        } else {
            (void)assay_cbor_skip(&reader);
        }
    }
    if (assay_cbor_reader_finish(&reader, NULL) != ASSAY_OK ||
        plan.count == 0) {
        return false;
    }
    for (size_t i = 0; i < plan.count; i++) {
        if (!belongs(&plan.items[i], &schedule->payload.auth)) {
            return false;
        }
    }
    *plan_out = plan;
    return true;
}

bool assay_plan_has(const struct assay_record *schedule,
                    const struct assay_id *id)
{
    struct assay_plan plan = {.count = 0};
    struct assay_id planned;

    (void)assay_plan_read(schedule, &plan);
    for (size_t i = 0; i < plan.count; i++) {
        if (assay_record_id(plan.items[i].envelope, &planned) == ASSAY_OK &&
            assay_id_equal(&planned, id)) {
            return true;
        }
    }
    return false;
}

void assay_plan_write(const struct assay_plan *plan,
                      const uint8_t salt[ASSAY_SALT_SIZE],
                      struct assay_cbor_writer *writer)
{
    assay_field_write_begin(writer, 1, salt);
    assay_cbor_write_uint(writer, SCHEDULE_PLAN);
    assay_cbor_write_array(writer, 2);
    assay_cbor_write_uint(writer, plan->at_s);
    assay_cbor_write_array(writer, plan->count);
    for (size_t i = 0; i < plan->count; i++) {
        assay_cbor_write_array(writer, 2);
        assay_cbor_write_bytes(writer, plan->items[i].envelope);
        assay_cbor_write_bytes(writer, plan->items[i].body);
    }
}
