/* SPDX-License-Identifier: Apache-2.0 */
/* The ranking of several blocks of wordings, beside scoring each by itself. */
#include "search/index/posting_cache.h"
#include "search/index/postings.h"
#include "search/similar/ranking.h"
#include "tests/support/test_ledger.h"
#include "tests/support/testing.h"

#include <sodium.h>
#include <stdio.h>

#define CLAIMS (2 * SEARCH_BLOCK_SIZE + 100)
#define TEXT_SIZE 80
#define ENGLISH 1
#define CLOSE 1e-4F

/* The last claim has the most words of the question, so the best scores come
 * late. */
static struct assay_bytes text_of(uint64_t claim, char text[TEXT_SIZE])
{
    (void)snprintf(text, TEXT_SIZE, "harbor %s %s %s %s",
                   claim % 31 == 0 ? "ferry" : "",
                   claim % 101 == 0 ? "bridges" : "",
                   claim % 997 == 0 ? "tunnel tunnel" : "",
                   claim == CLAIMS ? "ferry bridge tunnel lighthouse" : "");
    return assay_bytes_of(text);
}

static void fill(struct search_index *index)
{
    struct search_wording wording = {.languages = ENGLISH};
    struct assay_buffer pending = {0};
    char text[TEXT_SIZE];

    assert_true(search_sql_try_write(&index->sql));
    for (uint64_t claim = 1; claim <= CLAIMS; claim++) {
        wording.text.len = 0;
        assay_buffer_add(&wording.text, text_of(claim, text));
        search_postings_set(index, claim, &wording, &pending);
    }
    search_postings_flush(index, &pending);
    assay_buffer_clear(&wording.text);
}

static float checked_score(const struct search_ranking *ranking, uint64_t claim)
{
    struct search_terms terms = {.count = 0};
    float recalled[SEARCH_FAMILIES];
    float scores[SEARCH_FAMILIES];
    char text[TEXT_SIZE];

    search_terms_of(&terms, &ranking->index->stemmers, ENGLISH,
                    text_of(claim, text));
    search_ranking_score(ranking, &terms, scores);
    search_ranking_recall(ranking, claim, recalled);
    assert_float_equal(recalled[SEARCH_STEMS], scores[SEARCH_STEMS], CLOSE);
    assert_float_equal(recalled[SEARCH_PIECES], scores[SEARCH_PIECES], CLOSE);
    assay_buffer_clear(&terms.buffer);
    return search_ranking_sum(scores, ranking->best);
}

static void check_order(struct search_ranking *ranking)
{
    bool is_given[CLAIMS + 1] = {false};
    float last = SEARCH_FAMILIES;
    uint64_t claim = 0;

    assert_int_equal(search_ranking_next(ranking), CLAIMS);
    while ((claim = search_ranking_next(ranking)) != 0) {
        const float score = checked_score(ranking, claim);

        assert_true(score <= last + CLOSE);
        assert_false(is_given[claim]);
        is_given[claim] = true;
        last = score;
    }
    for (claim = 1; claim <= CLAIMS; claim++) {
        assert_int_equal(is_given[claim], claim % 31 == 0 || claim % 101 == 0 ||
                                              claim % 997 == 0);
    }
}

static void check_common_word(struct search_ranking *ranking)
{
    assert_true(ranking->best[SEARCH_PIECES] == 0);
    assert_int_not_equal(search_ranking_next(ranking), 0);
}

static void check_mistyped_word(struct search_ranking *ranking)
{
    assert_int_equal(search_ranking_next(ranking), CLAIMS);
    assert_int_equal(search_ranking_next(ranking), 0);
}

static void ask(struct search_index *index, const char *text,
                void (*check)(struct search_ranking *))
{
    struct search_terms question = {.count = 0};
    struct search_ranking ranking;

    search_terms_of(&question, &index->stemmers, ENGLISH, assay_bytes_of(text));
    search_ranking_init(&ranking, index, &question);
    check(&ranking);
    search_ranking_clear(&ranking);
    assay_buffer_clear(&question.buffer);
}

/* The sum of the weights of a word's pieces. */
static float weigh(struct search_index *index, const char *word)
{
    struct search_terms question = {.count = 0};
    struct search_ranking ranking;

    search_terms_of(&question, &index->stemmers, ENGLISH, assay_bytes_of(word));
    search_ranking_init(&ranking, index, &question);
    const float total = ranking.total;

    search_ranking_clear(&ranking);
    assay_buffer_clear(&question.buffer);
    return total;
}

static void check_remembered_weights(struct search_index *index)
{
    const float remembered = weigh(index, "harbor");

    memset(&index->list_sizes, 0, sizeof(index->list_sizes));
    assert_true(weigh(index, "harbor") == remembered);
}

static void prune_some(struct search_index *index)
{
    SEARCH_SQL_RUN(&index->sql, "DELETE FROM wordings WHERE claim < ?",
                   SEARCH_BLOCK_SIZE / 2);
    search_postings_prune(index);
}

static void check_new_claim(struct search_ranking *ranking)
{
    assert_int_equal(search_ranking_next(ranking), CLAIMS + 1);
}

/* The small cache fills up within one question. */
static void check_caches(struct search_index *index)
{
    for (uint32_t size = 4096; size <= 1048576; size *= 256) {
        index->posting_cache = search_posting_cache_new(size);
        ask(index, "ferry bridge tunnel lighthouse", check_order);
        ask(index, "ferry bridge tunnel lighthouse", check_order);
        search_posting_cache_free(index->posting_cache);
        index->posting_cache = NULL;
    }
}

static void check_cache_after_changes(struct search_index *index)
{
    struct search_wording wording = {.languages = ENGLISH};
    struct assay_buffer pending = {0};

    index->posting_cache = search_posting_cache_new(4096);
    const float before = weigh(index, "walrus");

    assay_buffer_add(&wording.text, assay_bytes_of("walrus"));
    search_postings_set(index, CLAIMS + 1, &wording, &pending);
    search_postings_flush(index, &pending);
    ask(index, "walrus", check_new_claim);
    assay_buffer_clear(&wording.text);
    search_postings_set(index, CLAIMS + 1, &wording, &pending);
    search_postings_prune(index);
    assert_true(weigh(index, "walrus") == before);
    search_posting_cache_free(index->posting_cache);
    index->posting_cache = NULL;
}

static void fill_and_ask(struct search_index *index, void *context)
{
    (void)context;
    fill(index);
    ask(index, "ferry bridge tunnel lighthouse", check_order);
    ask(index, "harbor", check_common_word);
    ask(index, "ligthhouse", check_mistyped_word);
    check_caches(index);
    check_cache_after_changes(index);
    check_remembered_weights(index);
    prune_some(index);
    check_remembered_weights(index);
}

static void each_match_comes_once_and_in_order(void **state)
{
    struct test_ledger test;

    (void)state;
    test_ledger_make(&test);
    assert_int_equal(
        search_index_use(test.ledger, SEARCH_FALLBACK_NONE, fill_and_ask, NULL),
        ASSAY_OK);
    test_ledger_remove(&test);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_match_comes_once_and_in_order),
    };

    return sodium_init() < 0 ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
