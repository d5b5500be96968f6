/* SPDX-License-Identifier: Apache-2.0 */
/*
 * test_wide_batch.c - a wide batch verifies on other threads what is signed in
 * it.
 */
#include "protocol/kinds/team.h"
#include "store/write/author.h"
#include "test_ledger.h"
#include "testing.h"

#include <sodium.h>

/* Enough long records to use every thread twice. */
#define COUNT 80
#define NONE COUNT

/* Founds a team and signs records, one of them with a damaged secret. */
static enum assay_err sign_all(struct store_ledger *ledger, size_t damaged)
{
    static const uint8_t zeros[ASSAY_KEY_SIZE];
    static uint8_t text[ASSAY_TEXT_MAX];
    uint8_t secret[ASSAY_SECRET_SIZE];
    uint8_t body[ASSAY_RECORD_MAX];
    struct assay_grant grant = {0};
    struct store_draft draft = {.kind = ASSAY_KIND_FOUND, .grant = &grant};
    struct assay_cbor_writer writer;
    struct store_batch *batch = NULL;
    struct assay_key key;
    struct assay_id id;

    memset(text, 'x', sizeof(text));
    assert_int_equal(store_batch_begin(ledger, 1, &batch), ASSAY_OK);
    store_batch_widen(batch);
    for (size_t i = 0; i < COUNT; i++) {
        const struct assay_note note = {{text, i == 0 ? 1 : sizeof(text)}};

        assert_int_equal(crypto_sign_seed_keypair(key.bytes, secret, zeros), 0);
        secret[0] = i == damaged;
        assay_cbor_writer_init(&writer, body, sizeof(body));
        assay_note_write(&note, zeros, &writer);
        assert_int_equal(assay_cbor_writer_finish(&writer, &draft.body),
                         ASSAY_OK);
        assert_int_equal(store_author_write(batch, &draft, secret, &id, NULL),
                         ASSAY_OK);
        if (i == 0) {
            draft = (struct store_draft){.kind = ASSAY_KIND_PUBLISH,
                                         .grant_id = id};
        }
    }
    return store_batch_commit(batch);
}

static void one_bad_signature_stops_the_whole_batch(void **state)
{
    struct test_ledger test;

    (void)state;
    test_ledger_make(&test);
    assert_int_equal(sign_all(test.ledger, 1), ASSAY_E_SIGNATURE);
    assert_int_equal(sign_all(test.ledger, COUNT - 1), ASSAY_E_SIGNATURE);
    assert_int_equal(test_ledger_count(&test), 0);
    assert_int_equal(sign_all(test.ledger, NONE), ASSAY_OK);
    assert_int_equal(test_ledger_count(&test), COUNT);
    test_ledger_remove(&test);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_bad_signature_stops_the_whole_batch),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
