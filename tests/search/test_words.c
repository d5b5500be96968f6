/* SPDX-License-Identifier: Apache-2.0 */
#include "protocol/text.h"
#include "search/query/snippet.h"
#include "search/similar/difference.h"
#include "search/words/terms.h"
#include "search/words/url_terms.h"
#include "tests/support/testing.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static bool are_same_words(const char *a, const char *b)
{
    return search_words_equal(assay_bytes_of(a), assay_bytes_of(b));
}

static void spellings_fold_to_one(void **state)
{
    (void)state;
    assert_true(are_same_words("Crème BRÛLÉE!", "cre\u0300me, brulee"));
    assert_true(are_same_words("Łódź İSTANBUL", "lodz ıstanbul"));
    assert_true(are_same_words("ΟΔΌΣ Ёж", "οδος еж"));
    assert_true(are_same_words("\ufb01sh\u00ading \uff21", "fishing a"));
    assert_true(are_same_words("10,000 \u0663 \u0969", "10000 3 3"));
    assert_true(are_same_words("\u0623\u064e\u062d\u0640", "\u0627\u062d"));
    assert_true(
        are_same_words("\uff76\uff9e\ud55c", "\u30ac\u1112\u1161\u11ab"));
    assert_false(are_same_words("काम", "कम"));
    assert_false(are_same_words("1.5", "15"));
    assert_false(are_same_words("?", "!"));
}

static bool are_same_address(const char *a, const char *b)
{
    char keys[2][SEARCH_ADDRESS_KEY_SIZE];

    search_address_key(assay_bytes_of(a), keys[0]);
    search_address_key(assay_bytes_of(b), keys[1]);
    return strcmp(keys[0], keys[1]) == 0;
}

static void shared_addresses_are_recognised(void **state)
{
    (void)state;
    assert_true(
        are_same_address("HTTP://WWW.A.example/%C3%BC/#top", "a.example/ü"));
    assert_true(
        are_same_address("a.example/?b=2&fbclid=x&a=1", "a.example?a=1&b=2"));
    assert_true(
        are_same_address("m.youtube.com/watch?t=3&v=Ab", "youtu.be/Ab?si=1"));
    assert_true(are_same_address(
        "https://web.archive.org/web/2020/http://a.example/p", "a.example/p"));
    assert_false(are_same_address("a.example/?id=1", "a.example/?id=2"));
    assert_false(are_same_address("a.example/#/1", "a.example/#/2"));
    assert_false(are_same_address("youtu.be/Ab", "youtu.be/ab"));
    assert_true(search_address_is(assay_bytes_of(" a.example/p\n")));
    assert_false(search_address_is(assay_bytes_of("2.5/10")));
    assert_false(search_address_is(assay_bytes_of("https://a.example/ lies")));
}

static enum search_match_level match_while_typing(const char *typed)
{
    const struct search_fields fields = {
        SEARCH_RANK_CLAIM,
        1,
        {{SEARCH_FIELD_CLAIM, assay_bytes_of("The old bridge fell.")}}};
    struct search_pattern pattern = {.count = 0};

    assert_int_equal(search_pattern_read(&pattern, assay_bytes_of(typed), true),
                     ASSAY_OK);
    const enum search_match_level match =
        search_pattern_match(&pattern, &fields);
    search_pattern_clear(&pattern);
    return match;
}

static void the_last_word_may_be_unfinished(void **state)
{
    (void)state;
    assert_int_equal(match_while_typing("old b"), SEARCH_MATCH_CLAIM);
    assert_int_equal(match_while_typing("old br"), SEARCH_MATCH_WHOLE);
    assert_int_equal(match_while_typing("\"old br"), SEARCH_MATCH_CLAIM);
    assert_int_equal(match_while_typing("old br "), SEARCH_MATCH_NONE);
    assert_int_equal(match_while_typing("ol bridge"), SEARCH_MATCH_NONE);
}

static unsigned differences(const char *text, const char *claim)
{
    struct search_stemmers stemmers = {{NULL}};
    struct search_snippet snippet = {.text = assay_bytes_of(claim)};

    assert_true(search_stems_load());
    const unsigned found = search_difference_find(
        &stemmers, ASSAY_BYTES_NONE, assay_bytes_of(text), &snippet);
    search_stemmers_clear(&stemmers);
    return found;
}

static void small_differences_are_named(void **state)
{
    const char *claim = "Lind cut the tax from 5 to 3 percent.";

    (void)state;
    assert_int_equal(
        differences("Lind cuts taxes from five to 3 percent", claim), 0);
    assert_int_equal(differences("Lind cut the tax from 3 to 5 percent", claim),
                     SEARCH_DIFFERS_NUMBER);
    assert_int_equal(
        differences("Okafor cut the tax from 5 to 3 percent", claim),
        SEARCH_DIFFERS_NAME);
    assert_int_equal(
        differences("Lind didn’t cut the tax from 5 to 3 percent", claim),
        SEARCH_DIFFERS_NEGATION);
    assert_int_equal(differences("Lind raised the rent by 9 percent", claim),
                     0);
    assert_int_equal(differences("Otters do not vote", "Otters don't vote"), 0);
    assert_int_equal(differences("Otters do not swim", "Otters vote"), 0);
    assert_int_equal(differences("疫苗不含芯片", "疫苗含芯片"),
                     SEARCH_DIFFERS_NEGATION);
}

static void add_random(struct assay_buffer *text, uint32_t *seed, size_t count)
{
    static const char *const pieces[] = {
        "a", "Ab",   " ",        " ",  "\"",     "*",      "-",
        "1", ",000", "é",        "疫", "\u0301", "\ufdfa", "#",
        "/", "%4",   "https://", "\n", "n't",    "\u0e31"};

    for (size_t i = 0; i < count; i++) {
        *seed = *seed * 1103515245 + 12345;
        assay_buffer_add(text,
                         assay_bytes_of(pieces[(*seed >> 16) % COUNT(pieces)]));
    }
}

static void assert_whole_characters(const struct search_snippet *snippet)
{
    size_t pos = 0;

    assert_int_equal(assay_text_check(snippet->text, NULL), ASSAY_OK);
    for (size_t i = 0; i < snippet->mark_count; i++) {
        const struct search_mark mark = snippet->marks[i];

        assert_true(pos <= mark.begin && mark.begin < mark.end &&
                    mark.end <= snippet->text.len);
        assert_int_equal(
            assay_text_check(
                (struct assay_bytes){snippet->text.data + mark.begin,
                                     mark.end - mark.begin},
                NULL),
            ASSAY_OK);
        pos = mark.end;
    }
}

static void any_match_has_marks_within_its_snippet(void **state)
{
    uint32_t seed = 1;

    (void)state;
    for (size_t round = 0; round < 600; round++) {
        struct assay_buffer typed = {0};
        struct assay_buffer text = {0};
        struct search_pattern pattern = {.count = 0};
        struct search_fields fields = {.rank = SEARCH_RANK_NOTE, .count = 1};
        struct search_snippet snippet;

        add_random(&typed, &seed, round % 6);
        add_random(&text, &seed, round);
        fields.list[0] = (struct search_field_text){SEARCH_FIELD_NOTE,
                                                    assay_buffer_bytes(&text)};
        assert_int_equal(search_pattern_read(&pattern,
                                             assay_buffer_bytes(&typed),
                                             round % 4 == 0),
                         ASSAY_OK);
        search_snippet_make(&pattern, &fields, &snippet);
        assert_whole_characters(&snippet);
        assert_true(snippet.mark_count > 0 || pattern.wanted_count == 0 ||
                    search_pattern_match(&pattern, &fields) ==
                        SEARCH_MATCH_NONE);
        search_pattern_clear(&pattern);
        assay_buffer_clear(&typed);
        assay_buffer_clear(&text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(spellings_fold_to_one),
        cmocka_unit_test(shared_addresses_are_recognised),
        cmocka_unit_test(the_last_word_may_be_unfinished),
        cmocka_unit_test(small_differences_are_named),
        cmocka_unit_test(any_match_has_marks_within_its_snippet),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
