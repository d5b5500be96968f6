/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of the full text, in a ledger too large for other tests. */
#include "search/index/full_text.h"
#include "system/array.h"
#include "tests/support/test_ledger.h"
#include "tests/support/testing.h"

#include <sodium.h>

/* On both sides of the ends of ranges. */
static const uint64_t lsns[] = {1,       199,     200,     200199, 200200,
                                1000199, 1000200, 2500000, 6400001};

#define COUNT (sizeof(lsns) / sizeof(lsns[0]))

static void add_page(struct search_index *index, uint64_t lsn)
{
    const uint64_t part_count = search_texts_count_parts(index);

    index->state.lsn = lsn;
    search_texts_add_parts(index, part_count);
    search_texts_set_page(index, lsn, assay_bytes_of("The ferry is free."));
    search_texts_close_parts(index, part_count);
    search_texts_tidy(index, 1);
}

static uint64_t parts_of(struct search_index *index, const char *word)
{
    return search_word_filter_parts(&index->sql, SEARCH_ANYWHERE,
                                    assay_bytes_of(word));
}

static void expect_pages(struct search_index *index, uint64_t end, size_t count)
{
    struct search_text_rows rows = {.parts = parts_of(index, "ferry")};
    struct assay_buffer expression = {0};

    assay_buffer_add(&expression, assay_bytes_of("ferry"));
    search_texts_select(index, &expression, 0, end, &rows);
    while (count-- > 0) {
        assert_true(search_texts_next(&rows));
        assert_int_equal(rows.id,
                         SEARCH_TEXT_ID(SEARCH_RANK_PAGE, lsns[count]));
    }
    assert_false(search_texts_next(&rows));
    assert_int_equal(index->sql.err, ASSAY_OK);
    assay_buffer_clear(&rows.heads);
}

static void fill_and_empty(struct search_index *index, void *context)
{
    struct assay_buffer removed = {0};

    (void)context;
    assert_true(search_sql_try_write(&index->sql));
    for (size_t i = 0; i < COUNT; i++) {
        add_page(index, lsns[i]);
        expect_pages(index, SEARCH_TEXT_END, i + 1);
    }
    assert_int_equal(parts_of(index, "bridge"), 0);
    for (size_t i = COUNT; i-- > 0;) {
        expect_pages(index, SEARCH_TEXT_ID(SEARCH_RANK_PAGE, lsns[i]), i);
        SYSTEM_ARRAY_ADD(&removed, lsns[i]);
        search_texts_remove(index, &removed);
        search_texts_merge(index);
        expect_pages(index, SEARCH_TEXT_END, i);
    }
    assert_int_equal(parts_of(index, "ferry"), 0);
}

static void all_parts_give_the_newest_first(void **state)
{
    struct test_ledger test;

    (void)state;
    test_ledger_make(&test);
    assert_int_equal(search_index_use(test.ledger, SEARCH_FALLBACK_NONE,
                                      fill_and_empty, NULL),
                     ASSAY_OK);
    test_ledger_remove(&test);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_parts_give_the_newest_first),
    };

    return sodium_init() < 0 ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
