/* SPDX-License-Identifier: Apache-2.0 */
/* Searches beside a writer, from old views, and with too little time. */
#include "search/index/maintenance.h"
#include "search/similar/similar.h"
#include "store/write/author.h"
#include "tests/support/test_ledger.h"
#include "tests/support/testing.h"

#include <pthread.h>
#include <sodium.h>
#include <stdatomic.h>
#include <stdlib.h>

#define THREADS 3
#define ROUNDS 12

/* More than a hurried search indexes or judges at once. */
#define MANY 5000

struct desk {
    struct test_ledger test;
    uint8_t secret[ASSAY_SECRET_SIZE];
    struct assay_id team;
    atomic_int wrong_count;
};

static const struct search_asker owner = {.has_budget = false};

/* Writes count claims, or the founding record; returns the last id. */
static struct assay_id add(struct desk *desk, enum assay_kind kind,
                           const char *text, size_t count)
{
    const uint8_t salt[ASSAY_SALT_SIZE] = {0};
    struct assay_grant grant = {.next_key_hash = {1}};
    struct store_draft draft = {
        .kind = kind, .grant_id = desk->team, .time_s = TEST_NOW_S};
    struct store_batch *batch = NULL;
    struct assay_cbor_writer writer;
    struct assay_id id = {{0}};
    uint8_t body[256];

    assay_cbor_writer_init(&writer, body, sizeof(body));
    if (kind == ASSAY_KIND_FOUND) {
        draft.grant = &grant;
        assay_profile_write(
            &(struct assay_profile){.name = assay_bytes_of(text)}, salt,
            &writer);
    } else {
        assay_claim_write(&(struct assay_claim){.text = assay_bytes_of(text)},
                          salt, &writer);
    }
    assert_int_equal(assay_cbor_writer_finish(&writer, &draft.body), ASSAY_OK);
    assert_int_equal(store_batch_begin(desk->test.ledger, TEST_NOW_S, &batch),
                     ASSAY_OK);
    for (size_t i = 0; i < count; i++) {
        assert_int_equal(
            store_author_write(batch, &draft, desk->secret, &id, NULL),
            ASSAY_OK);
    }
    assert_int_equal(store_batch_commit(batch), ASSAY_OK);
    return id;
}

static void found_desk(struct desk *desk)
{
    const uint8_t seed[crypto_sign_SEEDBYTES] = {1};
    uint8_t key[ASSAY_KEY_SIZE];

    test_ledger_make(&desk->test);
    (void)crypto_sign_seed_keypair(key, desk->secret, seed);
    desk->team = add(desk, ASSAY_KIND_FOUND, "Harbor", 1);
}

static void *search_often(void *context)
{
    const struct search_query query = {.words = assay_bytes_of("otters")};
    struct desk *desk = context;

    for (int i = 0; i < 4 * ROUNDS; i++) {
        struct store_view *view = NULL;
        struct search_hits *hits = NULL;

        if (store_view_begin(desk->test.ledger, STORE_NOW, &view) != ASSAY_OK ||
            search_claims(view, &owner, &query, &hits) != ASSAY_OK ||
            hits->count != store_view_last_lsn(view) - 1) {
            desk->wrong_count++;
        }
        search_hits_free(hits);
        store_view_end(view);
    }
    return NULL;
}

static void each_thread_finds_what_its_view_has(void **state)
{
    struct desk desk = {.wrong_count = 0};
    pthread_t threads[THREADS];

    (void)state;
    found_desk(&desk);
    for (size_t i = 0; i < THREADS; i++) {
        assert_int_equal(pthread_create(&threads[i], NULL, search_often, &desk),
                         0);
    }
    for (int i = 0; i < ROUNDS; i++) {
        (void)add(&desk, ASSAY_KIND_CLAIM, "Otters vote.", 1);
        if (i == ROUNDS / 2) {
            assert_int_equal(search_index_delete(desk.test.ledger), ASSAY_OK);
        }
    }
    for (size_t i = 0; i < THREADS; i++) {
        assert_int_equal(pthread_join(threads[i], NULL), 0);
    }
    assert_int_equal(desk.wrong_count, 0);
    test_ledger_remove(&desk.test);
}

static bool stops(void *context, uint64_t done, uint64_t total)
{
    (void)context;
    return done >= total;
}

static void stopped_work_is_continued(void **state)
{
    const struct store_watch watch = {.goes_on = stops, .stop_fd = -1};
    const struct search_asker hurried = {.has_budget = true};
    struct search_update follow = {.mode = SEARCH_UPDATE_ALL};
    struct search_query query = {.words = assay_bytes_of("otters")};
    struct desk desk = {.wrong_count = 0};
    struct store_view *view = NULL;
    struct search_hits *pages[3] = {NULL};

    (void)state;
    found_desk(&desk);
    const struct assay_id first = add(&desk, ASSAY_KIND_CLAIM, "Otters", 1);
    (void)add(&desk, ASSAY_KIND_CLAIM, "Seals", MANY);
    assert_int_equal(store_view_begin(desk.test.ledger, STORE_NOW, &view),
                     ASSAY_OK);
    assert_int_equal(search_claims(view, &hurried, &query, &pages[0]),
                     ASSAY_OK);
    assert_true(pages[0]->is_behind);
    search_hits_free(pages[0]);
    store_view_end(view);
    store_ledger_watch(desk.test.ledger, &watch);
    assert_int_equal(search_index_update(desk.test.ledger, &follow),
                     ASSAY_E_STOPPED);
    store_ledger_watch(desk.test.ledger, NULL);
    assert_int_equal(search_index_update(desk.test.ledger, &follow), ASSAY_OK);

    assert_int_equal(store_view_begin(desk.test.ledger, STORE_NOW, &view),
                     ASSAY_OK);
    query.words = assay_bytes_of("-seals");
    assert_int_equal(search_claims(view, &hurried, &query, &pages[1]),
                     ASSAY_OK);
    assert_int_equal(pages[1]->count, 0);
    query.after = assay_bytes_of(pages[1]->next);
    assert_int_equal(search_claims(view, &hurried, &query, &pages[2]),
                     ASSAY_OK);
    assert_int_equal(pages[2]->count, 1);
    assert_true(assay_id_equal(&pages[2]->list[0].record, &first));
    assert_false(pages[2]->is_behind);
    search_hits_free(pages[1]);
    search_hits_free(pages[2]);
    store_view_end(view);
    test_ledger_remove(&desk.test);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_thread_finds_what_its_view_has),
        cmocka_unit_test(stopped_work_is_continued),
    };

    return sodium_init() < 0 ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
