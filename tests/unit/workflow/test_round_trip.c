/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A check with every field set goes through each format into another ledger.
 * Exactly the fields that the table declares as lost must fail to arrive.
 */
#include "desk.h"

#include "assay_features.h"
#include "cli/write/record_builder.h"
#include "formats/fields/body_values.h"
#include "full_check.h"
#include "present/json/chain.h"
#include "present/json/record.h"
#include "store/chain/chain.h"
#include "store/presented/read.h"
#include "store/url/split.h"
#include "workflow/export/claimreview.h"

#include <sodium.h>

enum format { MANIFEST, SHEET, CLAIMREVIEW };

static void name(struct cli_builder *builder, enum assay_relation relation,
                 struct assay_id id)
{
    assert_int_equal(cli_builder_about(builder, relation, &id), CLI_DONE);
}

static struct assay_id sign(struct desk *desk, struct cli_builder *builder)
{
    struct cli_context *context = desk_context(desk);
    struct store_batch *batch = NULL;
    struct cli_signer signer;
    struct assay_id id;

    assert_int_equal(cli_builder_end(builder), CLI_DONE);
    assert_int_equal(cli_signer_choose(context, false, &signer), CLI_DONE);
    assert_int_equal(cli_signer_unlock(context, &signer), CLI_DONE);
    assert_int_equal(cli_context_batch(context, &batch), CLI_DONE);
    const enum cli_exit code =
        cli_signer_put(context, batch, &signer, &builder->store, &id);
    assert_int_equal(cli_context_batch_end(context, batch, code), CLI_DONE);
    cli_signer_clear(&signer);
    return id;
}

static struct full_check sign_full_check(struct desk *desk)
{
    const struct desk_id capture = DESK_RUN(
        desk, "capture", desk_file(desk, "call.txt", "Hello."), "--whole");
    const struct full_check check = full_check_make(&capture.id);
    struct cli_builder builder;

    cli_builder_begin(&builder, ASSAY_KIND_CLAIM);
    assay_claim_write(&check.claim, builder.salt, &builder.writer);
    name(&builder, ASSAY_REL_CAPTURE, capture.id);
    (void)sign(desk, &builder);
    const struct desk_id claim = desk_newest(desk, ASSAY_KIND_CLAIM);
    const struct desk_id earlier =
        DESK_RUN(desk, "verdict", "add", claim.text, "--rating", "true",
                 "--rationale", "So.");

    cli_builder_begin(&builder, ASSAY_KIND_SOURCE);
    assay_source_write(&check.source, builder.salt, &builder.writer);
    name(&builder, ASSAY_REL_ON, claim.id);
    name(&builder, ASSAY_REL_CAPTURE, capture.id);
    const struct assay_id source = sign(desk, &builder);

    cli_builder_begin(&builder, ASSAY_KIND_VERDICT);
    assay_verdict_write(&check.verdict, builder.salt, &builder.writer);
    name(&builder, ASSAY_REL_ON, claim.id);
    name(&builder, ASSAY_REL_CITES, source);
    name(&builder, ASSAY_REL_SUPERSEDES, earlier.id);
    (void)sign(desk, &builder);
    return check;
}

static struct full_check read_newest(struct desk *desk)
{
    struct full_check check;

    assert_int_equal(
        assay_claim_read(desk_body(desk, desk_newest(desk, ASSAY_KIND_CLAIM)),
                         &check.claim, NULL),
        ASSAY_OK);
    assert_int_equal(
        assay_source_read(desk_body(desk, desk_newest(desk, ASSAY_KIND_SOURCE)),
                          &check.source, NULL),
        ASSAY_OK);
    assert_int_equal(assay_verdict_read(
                         desk_body(desk, desk_newest(desk, ASSAY_KIND_VERDICT)),
                         &check.verdict, NULL),
                     ASSAY_OK);
    return check;
}

static json_t *string_of(struct assay_bytes text)
{
    return json_stringn((const char *)text.data, text.len);
}

/* A field as JSON has it; for places, their count. */
static json_t *value_of(const struct fmt_body_field *field, const void *body)
{
    const struct fmt_body_value value = fmt_body_get(field, body);
    char text[ASSAY_ID_TEXT_MAX];

    if (!value.is_given) {
        return json_null();
    }
    if (field->type == FMT_BODY_TEXTS) {
        const struct assay_bytes *texts = value.items;
        json_t *list = json_array();

        for (size_t i = 0; i < value.number; i++) {
            json_array_append_new(list, string_of(texts[i]));
        }
        return list;
    }
    if (field->type == FMT_BODY_CAPTURE) {
        assay_id_format(ASSAY_ID_CAPTURE, value.bytes.data, text);
        return json_string(text);
    }
    if (field->type == FMT_BODY_HASH) {
        return json_string(sodium_bin2hex(text, sizeof(text), value.bytes.data,
                                          value.bytes.len));
    }
    return value.bytes.data != NULL ? string_of(value.bytes)
                                    : json_integer((json_int_t)value.number);
}

static bool is_place(const struct fmt_body_field *field)
{
    return field->type == FMT_BODY_PLACE || field->type == FMT_BODY_PLACES;
}

static void compare_bodies(enum format format,
                           const struct fmt_body_field *fields,
                           const void *sent, const void *arrived)
{
    for (; fields->name != NULL; fields++) {
        const char *losses[] = {fields->manifest.loss, fields->sheet.loss,
                                fields->claimreview.loss};
        json_t *before = value_of(fields, sent);
        json_t *after = value_of(fields, arrived);
        const bool is_kept = json_equal(before, after);

        if (!is_kept && losses[format] == NULL) {
            fail_msg("%s comes back as %s, and its row declares no loss.",
                     fields->name, json_dumps(after, JSON_ENCODE_ANY));
        }
        if (is_kept && losses[format] != NULL) {
            fail_msg("%s comes back, but its row declares a loss.",
                     fields->name);
        }
        json_decref(before);
        json_decref(after);
    }
}

static void compare(enum format format, const struct full_check *sent,
                    const struct full_check *arrived)
{
    compare_bodies(format, fmt_claim_fields, &sent->claim, &arrived->claim);
    compare_bodies(format, fmt_place_fields, sent->claim.places,
                   arrived->claim.places);
    compare_bodies(format, fmt_source_fields, &sent->source, &arrived->source);
    compare_bodies(format, fmt_place_fields, &sent->source.place,
                   &arrived->source.place);
    compare_bodies(format, fmt_verdict_fields, &sent->verdict,
                   &arrived->verdict);
}

/* Follows a path with dots, through the first item of each list. */
static json_t *at_path(json_t *value, const char *path)
{
    for (struct assay_bytes rest = assay_bytes_of(path); rest.len > 0;) {
        const struct assay_bytes key = store_url_cut(&rest, ".");

        value = json_object_getn(value, (const char *)key.data, key.len);
        value = json_is_array(value) ? json_array_get(value, 0) : value;
    }
    return value;
}

static void assert_members(const json_t *object,
                           const struct fmt_body_field *fields,
                           const void *body)
{
    for (; fields->name != NULL; fields++) {
        json_t *wanted = value_of(fields, body);

        if (!is_place(fields) &&
            !json_equal(json_object_get(object, fields->name), wanted)) {
            fail_msg("%s is wrong in %s", fields->name, json_dumps(object, 0));
        }
        json_decref(wanted);
    }
}

static json_t *newest_record_json(struct desk *desk, enum assay_kind kind)
{
    const struct desk_id record = desk_newest(desk, kind);
    struct fmt_doc doc = {false};
    json_t *object = json_object();
    struct store_item item;
    struct store_row row;

    assert_int_equal(store_item_find(desk_view(desk), &record.id, &row, &item),
                     ASSAY_OK);
    present_record_put_whole(&doc, object, desk_view(desk), &item);
    return object;
}

static void the_json_of_records_has_every_field(void **state)
{
    struct desk *desk = *state;
    const struct full_check sent = sign_full_check(desk);
    json_t *claim = newest_record_json(desk, ASSAY_KIND_CLAIM);
    json_t *source = newest_record_json(desk, ASSAY_KIND_SOURCE);
    json_t *verdict = newest_record_json(desk, ASSAY_KIND_VERDICT);

    assert_members(at_path(claim, "body"), fmt_claim_fields, &sent.claim);
    assert_members(at_path(claim, "body.places"), fmt_place_fields,
                   sent.claim.places);
    assert_members(at_path(source, "body"), fmt_source_fields, &sent.source);
    assert_members(at_path(source, "body"), fmt_place_fields,
                   &sent.source.place);
    assert_members(at_path(verdict, "body"), fmt_verdict_fields, &sent.verdict);
    json_decref(claim);
    json_decref(source);
    json_decref(verdict);
}

static void the_json_of_a_chain_has_every_field(void **state)
{
    struct desk *desk = *state;
    const struct full_check sent = sign_full_check(desk);
    const struct desk_id claim = desk_newest(desk, ASSAY_KIND_CLAIM);
    const struct store_check_options options = {.own_teams = &desk->team.id,
                                                .own_team_count = 1};
    struct store_chain *chain = NULL;
    struct store_check *check = NULL;
    struct fmt_doc doc = {false};

    assert_int_equal(
        store_chain_walk(desk_view(desk), NULL, &claim.id, &options, &chain),
        ASSAY_OK);
    assert_int_equal(
        store_check_of_chain(chain, store_chain_arena(chain), &check),
        ASSAY_OK);
    json_t *json = present_chain_json(&doc, check);
    assert_members(at_path(json, "claim"), fmt_claim_fields, &sent.claim);
    assert_members(at_path(json, "claim.places"), fmt_place_fields,
                   sent.claim.places);
    assert_members(at_path(json, "sources"), fmt_source_fields, &sent.source);
    assert_members(at_path(json, "sources.place"), fmt_place_fields,
                   &sent.source.place);
    assert_members(at_path(json, "verdicts"), fmt_verdict_fields,
                   &sent.verdict);
    json_decref(json);
    store_chain_free(chain);
}

static json_t *entry_of(const struct fmt_body_field *fields, const void *body)
{
    json_t *entry = json_object();

    for (; fields->name != NULL; fields++) {
        const char *key = fields->manifest.name;

        if (fields->type == FMT_BODY_CAPTURE) {
            json_object_set_new(entry, key, json_string("call"));
        } else if (fields->type == FMT_BODY_MARKDOWN) {
            json_object_set_new(entry, key, json_true());
        } else if (key != NULL && !is_place(fields)) {
            json_object_set_new(entry, key, value_of(fields, body));
        }
    }
    return entry;
}

static json_t *manifest_of(const struct full_check *check)
{
    json_t *claim = entry_of(fmt_claim_fields, &check->claim);
    json_t *source = entry_of(fmt_source_fields, &check->source);
    json_t *verdict = entry_of(fmt_verdict_fields, &check->verdict);

    /* The cause of the change is new facts. */
    json_object_set(verdict, "update", json_object_get(verdict, "correction"));
    json_object_del(verdict, "correction");
    json_object_update_new(source,
                           entry_of(fmt_place_fields, &check->source.place));
    json_object_set_new(
        claim, "places",
        json_pack("[o]", entry_of(fmt_place_fields, check->claim.places)));
    json_object_set_new(claim, "sources", json_pack("[o]", source));
    json_object_set_new(claim, "verdicts",
                        json_pack("[{ss ss} o]", "rating", "true", "rationale",
                                  "So.", verdict));
    return json_pack("{ss s[{ss ss ss sb}] s[o]}", "format", "assay-manifest/1",
                     "captures", "key", "call", "file", "call", "media_type",
                     "audio/mpeg", "whole", true, "claims", claim);
}

static void a_manifest_loses_what_is_declared(void **state)
{
    struct desk *desk = *state;
    struct full_check sent = full_check_make(&desk->team.id);
    json_t *manifest = manifest_of(&sent);
    const char *path = desk_file(desk, "manifest.json", "");

    assert_int_equal(json_dump_file(manifest, path, 0), 0);
    json_decref(manifest);
    (void)desk_file(desk, "call", "Hello.");
    DESK_RUN(desk, "load", path);
    const struct desk_id capture = desk_newest(desk, ASSAY_KIND_CAPTURE);
    const struct full_check arrived = read_newest(desk);
    sent = full_check_make(&capture.id);
    compare(MANIFEST, &sent, &arrived);
}

static void send_sheet(struct desk *desk, bool is_workbook)
{
    struct full_check sent = sign_full_check(desk);
    const struct assay_bytes file = desk_export(desk, is_workbook, NULL);
    struct desk *hill = desk_other(desk);

    assert_string_equal(desk_import_file(desk, "a", file, ""), "here here");
    assert_string_equal(desk_import_file(hill, "a", file, "own = yes"),
                        "new new");
    assert_string_equal(desk_import_file(hill, "a", file, "own = yes"),
                        "here here");
    const struct full_check arrived = read_newest(hill);
    /* An import begins the note on another desk's check with its finding. */
    sent.source.note = assay_bytes_of(
        "Found \"Hardly\" by Vale on 2024-03-03.\n\nThe timetable.");
    compare(SHEET, &sent, &arrived);
}

static void csv_loses_what_is_declared(void **state)
{
    struct desk *desk = *state;

    send_sheet(desk, false);
}

static void a_workbook_loses_what_is_declared(void **state)
{
    struct desk *desk = *state;

    if (!ASSAY_HAS_XLSXWRITER) {
        skip();
    }
    send_sheet(desk, true);
}

static void assert_paths(json_t *review, const struct fmt_body_field *fields,
                         const void *body)
{
    for (; fields->name != NULL; fields++) {
        const char *path = fields->claimreview.name;
        json_t *wanted = value_of(fields, body);
        const json_t *found = at_path(review, path);
        const bool is_right = fields->type == FMT_BODY_TEXT
                                  ? json_equal(found, wanted)
                                  : found != NULL;

        if (path != NULL && !is_right) {
            fail_msg("%s is not at %s.", fields->name, path);
        }
        json_decref(wanted);
    }
}

static void claimreview_loses_what_is_declared(void **state)
{
    struct desk *desk = *state;
    struct full_check sent = sign_full_check(desk);
    const struct desk_id verdict = desk_newest(desk, ASSAY_KIND_VERDICT);
    const struct export_review_address address = {.url = NULL};
    struct desk *hill = desk_other(desk);
    struct assay_buffer file = {0};
    json_t *review = NULL;

    assert_int_equal(
        export_claimreview(desk_view(desk), &verdict.id, &address, &review),
        ASSAY_OK);
    /* This is what the row of rationale_format declares. */
    sent.verdict.rationale = assay_bytes_of("We timed it.\nTwice.");
    assert_paths(review, fmt_claim_fields, &sent.claim);
    assert_paths(review, fmt_place_fields, sent.claim.places);
    assert_paths(review, fmt_source_fields, &sent.source);
    assert_paths(review, fmt_verdict_fields, &sent.verdict);
    export_claimreview_json(review, &file);
    json_decref(review);
    assert_string_equal(
        desk_import_file(desk, "a", assay_buffer_bytes(&file), ""), "here");
    assert_string_equal(
        desk_import_file(hill, "a", assay_buffer_bytes(&file), "own = yes"),
        "new");
    assay_buffer_clear(&file);
    const struct full_check arrived = read_newest(hill);
    compare(CLAIMREVIEW, &sent, &arrived);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(the_json_of_records_has_every_field),
        DESK_TEST(the_json_of_a_chain_has_every_field),
        DESK_TEST(a_manifest_loses_what_is_declared),
        DESK_TEST(csv_loses_what_is_declared),
        DESK_TEST(a_workbook_loses_what_is_declared),
        DESK_TEST(claimreview_loses_what_is_declared),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
