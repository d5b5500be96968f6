/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of the full text, in a ledger too large for other tests. */
#include "search/index/full_text.h"
#include "system/array.h"
#include "tests/support/test_ledger.h"
#include "tests/support/testing.h"

#include <sodium.h>
#include <stdio.h>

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

static bool segments_have_word(struct search_index *index)
{
    return search_sql_value(search_sql_begin(
               &index->sql,
               "SELECT count(*) FROM texts1_data WHERE instr(block, "
               "CAST('ebulon' AS BLOB))",
               NULL, 0)) > 0;
}

static void add_words(struct search_index *index, uint64_t lsn, size_t count,
                      const char *last)
{
    struct assay_buffer text = {0};
    char word[32];

    for (size_t i = 0; i < count; i++) {
        (void)snprintf(word, sizeof(word), "%zup%u ", i, (unsigned)lsn);
        assay_buffer_add(&text, assay_bytes_of(word));
    }
    assay_buffer_add(&text, assay_bytes_of(last));
    search_texts_set_page(index, lsn, assay_buffer_bytes(&text));
    assay_buffer_clear(&text);
}

/* A long text draws the smaller segments down to its own level. The merge of
 * SQLite 3.46 then doesn't reach the last level, where deleted words go. */
static void erase_longest_text(struct search_index *index, void *context)
{
    const uint64_t last_lsn = 7;
    struct assay_buffer removed = {0};

    (void)context;
    index->state.lsn = last_lsn;
    search_texts_add_parts(index, 0);
    for (uint64_t lsn = 1; lsn < last_lsn; lsn++) {
        add_words(index, lsn, 60, "");
        search_texts_tidy(index, 1);
    }
    add_words(index, last_lsn, 2000, "Zebulon");
    assert_true(segments_have_word(index));
    SYSTEM_ARRAY_ADD(&removed, last_lsn);
    search_texts_remove(index, &removed);
    search_texts_merge(index);
    assert_false(segments_have_word(index));
    assert_int_equal(index->sql.err, ASSAY_OK);
}

static void in_new_index(void (*use)(struct search_index *index, void *context))
{
    struct test_ledger test;

    test_ledger_make(&test);
    assert_int_equal(
        search_index_use(test.ledger, SEARCH_FALLBACK_NONE, use, NULL),
        ASSAY_OK);
    test_ledger_remove(&test);
}

static void all_parts_give_the_newest_first(void **state)
{
    (void)state;
    in_new_index(fill_and_empty);
}

static void erased_words_leave_the_segments(void **state)
{
    (void)state;
    in_new_index(erase_longest_text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_parts_give_the_newest_first),
        cmocka_unit_test(erased_words_leave_the_segments),
    };

    return sodium_init() < 0 ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
