/* SPDX-License-Identifier: Apache-2.0 */
/*
 * make_proofs.c - our side of the comparison of proofs with another
 * implementation. What it prints is JSON, a line each.
 *
 *   make_proofs make COUNT   random histories: all their records, what the
 *                            whole ledger says of them, and proofs of claims;
 *                            "early" ones are of half a history
 *   make_proofs judge        reads proofs in hex, a line each, and says of
 *                            their records what each proof does
 */
#include "reading.h"
#include "test_ledger.h"

#include "protocol/check.h"
#include "protocol/proof/proof.h"
#include "store/transfer/prove.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>
#include <sodium.h>

#define COUNT_MAX 1000
#define RECORDS_MAX 60
#define LONG_LOG 1000
#define LINE_MAX_BYTES (1 << 22)

static void put(json_t *object, const char *name, json_t *value)
{
    ASSAY_CHECK(json_object_set_new(object, name, value) == 0);
}

static json_t *hex_of(const uint8_t *bytes, size_t len)
{
    char *hex = malloc(2 * len + 1);
    json_t *text;

    ASSAY_CHECK(hex != NULL);
    text = json_string(sodium_bin2hex(hex, 2 * len + 1, bytes, len));
    free(hex);
    return text;
}

static const char *name_of(const struct assay_id *id,
                           char hex_out[2 * ASSAY_ID_SIZE + 1])
{
    return sodium_bin2hex(hex_out, 2 * ASSAY_ID_SIZE + 1, id->hash,
                          sizeof(id->hash));
}

static void print_line(json_t *object)
{
    ASSAY_CHECK(json_dumpf(object, stdout, JSON_COMPACT) == 0);
    (void)putchar('\n');
    json_decref(object);
}

/* What the rules say of a record. */
static json_t *say(struct assay_validity *validity,
                   const struct assay_log_view *view,
                   const struct assay_record *record)
{
    struct reading reading = reading_of(validity, view, record);
    json_t *object = json_object();

    put(object, "state", json_string(assay_validity_name(reading.state)));
    if (record->payload.kind == ASSAY_KIND_VERDICT) {
        put(object, "published", json_boolean(reading.is_published));
        put(object, "superseded", json_boolean(reading.is_superseded));
        put(object, "retracted", json_boolean(reading.is_retracted));
        put(object, "current", json_boolean(reading.is_current));
    }
    if (record->payload.kind == ASSAY_KIND_CLAIM) {
        put(object, "standing",
            json_string(assay_standing_name(reading.standing.standing)));
    }
    return object;
}

static json_t *prove(struct store_view *view, const struct assay_id *claim)
{
    struct store_proof proof;
    json_t *hex;

    ASSAY_CHECK(store_prove(view, claim, &proof) == ASSAY_OK);
    hex = hex_of(proof.bytes, proof.len);
    store_proof_clear(&proof);
    return hex;
}

static void print_record(struct store_view *view,
                         const struct history_item *item)
{
    static uint8_t space[ASSAY_ITEM_MAX];
    struct assay_validity *validity = NULL;
    struct assay_record record;
    struct assay_bytes joined;
    json_t *object;

    ASSAY_CHECK(assay_record_open(item->envelope, item->body, &record, NULL) ==
                ASSAY_OK);
    ASSAY_CHECK(assay_record_join(item->envelope, item->body, space,
                                  sizeof(space), &joined) == ASSAY_OK);
    ASSAY_CHECK(store_view_validity(view, &validity) == ASSAY_OK);
    object = say(validity, store_view_logs(view), &record);
    put(object, "id", hex_of(item->id.hash, sizeof(item->id.hash)));
    put(object, "item", hex_of(joined.data, joined.len));
    if (item->kind == ASSAY_KIND_CLAIM) {
        put(object, "proof", prove(view, &item->id));
    }
    print_line(object);
}

/* A revoked member's log: whoever proves its first claim goes up from there to
 * the last good record. */
static struct history *make_long(void)
{
    struct history *history = history_new(0);
    size_t root = history_found(history);
    size_t member = history_member(history, root, ASSAY_ROLE_EDITOR, 0);
    size_t claim = history_claim(history, member);
    size_t last =
        history_verdict(history, member, claim, ASSAY_RATING_FALSE, NULL, 0);

    for (size_t i = 0; i < LONG_LOG; i++) {
        last = history_capture(history, member);
    }
    (void)history_revoke(history, root, member, &last, 1);
    return history;
}

static struct store_view *look(struct test_ledger *test)
{
    struct store_view *view = NULL;

    ASSAY_CHECK(store_view_begin(test->ledger, STORE_NOW, &view) == ASSAY_OK);
    return view;
}

/* Puts the records of a history from first up to end into the ledger. */
static void fill(struct test_ledger *test, const struct history *history,
                 size_t first, size_t end)
{
    struct store_batch *batch = test_ledger_begin(test, TEST_NOW_S);

    for (size_t i = first; i < end; i++) {
        ASSAY_CHECK(test_ledger_put_item(batch, history, i) == ASSAY_OK);
    }
    test_ledger_commit(batch);
}

/* Proves what half of a history says of its claims, then puts in the rest. */
static void put_history(struct test_ledger *test, const struct history *history)
{
    size_t count = history_count(history) / 2;
    struct store_view *view;

    fill(test, history, 0, count);
    view = look(test);
    for (size_t i = 0; i < count; i++) {
        const struct history_item *item = history_item(history, i);

        if (item->kind == ASSAY_KIND_CLAIM) {
            json_t *object = json_object();

            put(object, "early", prove(view, &item->id));
            print_line(object);
        }
    }
    store_view_end(view);
    fill(test, history, count, history_count(history));
}

/* All histories go into one ledger: a proof leaves the others out. */
static int make(const char *count_text)
{
    struct history *histories[COUNT_MAX];
    struct test_ledger test;
    struct store_view *view;
    size_t count = strtoul(count_text, NULL, 10);

    if (count == 0 || count > COUNT_MAX) {
        (void)fprintf(stderr, "%s is not a count\n", count_text);
        return EXIT_FAILURE;
    }
    test_ledger_make(&test);
    for (size_t i = 0; i < count; i++) {
        histories[i] = i == 0 ? make_long() : history_troubled(i, RECORDS_MAX);
        put_history(&test, histories[i]);
    }
    view = look(&test);
    for (size_t i = 0; i < count; i++) {
        for (size_t j = 0; j < history_count(histories[i]); j++) {
            print_record(view, history_item(histories[i], j));
        }
        history_free(histories[i]);
    }
    store_view_end(view);
    test_ledger_remove(&test);
    return EXIT_SUCCESS;
}

static void put_verdict(json_t *object, const struct assay_finding *finding)
{
    put(object, "published", json_boolean(finding->is_published));
    put(object, "superseded", json_boolean(finding->is_superseded));
    put(object, "retracted", json_boolean(finding->is_retracted));
    put(object, "current", json_boolean(finding->is_current));
}

static json_t *judge(const struct assay_proof *proof)
{
    struct assay_proof_verdict *verdicts = NULL;
    struct assay_standing_result standing;
    json_t *objects = json_object();
    char name[2 * ASSAY_ID_SIZE + 1];
    size_t count = 0;

    for (size_t i = 0; i < assay_proof_record_count(proof); i++) {
        struct assay_proof_item item;
        json_t *object = json_object();

        ASSAY_CHECK(assay_proof_judge(proof, assay_proof_record(proof, i),
                                      &item) == ASSAY_OK);
        put(object, "state",
            json_string(assay_validity_name(item.validity.state)));
        put(objects, name_of(&item.record->id, name), object);
    }
    ASSAY_CHECK(assay_proof_verdicts_on(proof, &assay_proof_claim(proof)->id,
                                        &verdicts, &count,
                                        &standing) == ASSAY_OK);
    for (size_t i = 0; i < count; i++) {
        put_verdict(
            json_object_get(objects, name_of(&verdicts[i].finding.id, name)),
            &verdicts[i].finding);
    }
    free(verdicts);
    put(json_object_get(objects, name_of(&assay_proof_claim(proof)->id, name)),
        "standing", json_string(assay_standing_name(standing.standing)));
    return objects;
}

static void print_judged(struct assay_bytes bytes)
{
    struct assay_proof *proof = NULL;
    struct assay_fault fault = {0, ""};

    if (assay_proof_open(bytes, &proof, &fault) != ASSAY_OK) {
        json_t *object = json_object();

        put(object, "refused", json_string(fault.rule));
        print_line(object);
        return;
    }
    print_line(judge(proof));
    assay_proof_free(proof);
}

static int judge_lines(void)
{
    static char line[LINE_MAX_BYTES];
    static uint8_t bytes[LINE_MAX_BYTES / 2];

    while (fgets(line, sizeof(line), stdin) != NULL) {
        size_t len = 0;

        if (sodium_hex2bin(bytes, sizeof(bytes), line, strlen(line), "\n", &len,
                           NULL) != 0) {
            (void)fprintf(stderr, "a line is not hex or too long\n");
            return EXIT_FAILURE;
        }
        print_judged((struct assay_bytes){bytes, len});
    }
    return ferror(stdin) != 0 ? EXIT_FAILURE : EXIT_SUCCESS;
}

int main(int argc, char **argv)
{
    if (argc == 3 && strcmp(argv[1], "make") == 0) {
        return make(argv[2]);
    }
    if (argc == 2 && strcmp(argv[1], "judge") == 0) {
        return judge_lines();
    }
    (void)fprintf(stderr, "make_proofs make COUNT | judge\n");
    return EXIT_FAILURE;
}
