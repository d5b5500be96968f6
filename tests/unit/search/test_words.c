/* SPDX-License-Identifier: Apache-2.0 */
#include "protocol/text.h"
#include "search/query/snippet.h"
#include "search/similar/difference.h"
#include "search/words/terms.h"
#include "search/words/url_terms.h"
#include "tests/support/testing.h"

#include <stdio.h>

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

static void expect_folded_word_by_word(struct assay_bytes text)
{
    struct assay_buffer whole = {0};
    struct assay_buffer each = {0};
    struct search_word word = {.end = 0};

    search_words_fold(text, &whole);
    while (search_word_next(text, &word)) {
        assay_buffer_add_byte(&each, ' ');
        assay_buffer_add(&each, assay_bytes_of(word.folded));
    }
    assert_true(assay_bytes_equal(assay_buffer_bytes(&whole),
                                  assay_buffer_bytes(&each)));
    assay_buffer_clear(&whole);
    assay_buffer_clear(&each);
}

static void a_text_folds_as_its_words_do(void **state)
{
    static const char *const pieces[] = {
        "",   "A",      " ",
        ",",  "100",    "@[`{",
        "é",  "\u0301", "\u00ad",
        "字", "\xff",   "Pneumonoultramicroscopicsilicovolcanoconiosis"};

    (void)state;
    for (uint64_t seed = 0; seed < 20000; seed++) {
        struct assay_buffer text = {0};

        for (uint64_t dice = search_words_mix(seed, "", 1); dice > 0;
             dice /= COUNT(pieces)) {
            assay_buffer_add(&text,
                             assay_bytes_of(pieces[dice % COUNT(pieces)]));
        }
        expect_folded_word_by_word(assay_buffer_bytes(&text));
        assay_buffer_clear(&text);
    }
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

static const struct {
    int post;
    const char *url;
} addresses[] = {
    {1, "facebook.com/photo.php?fbid=7&set=a.1&type=3"},
    {1, "web.facebook.com/photo/?fbid=7"},
    {1, "m.facebook.com/ann/photos/a.1/7/"},
    {1, "l.facebook.com/l.php?u=https%3A%2F%2Ffb.com%2Fphoto%3Ffbid%3D7&h=x"},
    {2, "facebook.com/ann/videos/8/?_rdr"},
    {2, "facebook.com/watch/?v=8"},
    {2, "facebook.com/reel/8"},
    {2, "facebook.com/ann/videos/a-title/8"},
    {3, "facebook.com/11/posts/9"},
    {3, "facebook.com/story.php?story_fbid=9&id=11"},
    {3, "facebook.com/groups/g/permalink/9/"},
    {4, "facebook.com/11/posts/9?comment_id=1"},
    {5, "facebook.com/11/posts/9?comment_id=2"},
    {6, "facebook.com/profile.php?id=1"},
    {6, "web.facebook.com/profile.php?id=1&_rdc=1"},
    {7, "facebook.com/profile.php?id=2"},
    {8, "facebook.com/ann/photos/a.1"},
    {9, "facebook.com/ben/photos/a.1"},
    {10, "tiktok.com/@ann/video/9?_r=1&_t=8k"},
    {10, "m.tiktok.com/embed/v2/9"},
    {10, "m.tiktok.com/v/9.html"},
    {11, "instagram.com/p/Cx/"},
    {11, "instagram.com/reel/Cx/?hl=de"},
    {11, "instagram.com/ann/p/Cx"},
    {12, "instagram.com/p/cx"},
    {13, "instagram.com/share/p/Cx"},
    {14, "threads.net/@ann/post/Cx?xmt=1"},
    {14, "threads.com/t/Cx"},
    {15, "t.me/Ann/12"},
    {15, "t.me/s/ann/12"},
    {15, "telegram.me/ann/12?single"},
    {16, "t.me/ben/12"},
    {17, "t.me/c/1/12"},
    {18, "t.me/c/2/12"},
    {19, "youtu.be/Ab"},
    {19, "youtube.com/live/Ab?si=1"},
    {19, "music.youtube.com/watch?v=Ab"},
    {20, "youtube.com/embed/videoseries?list=A"},
    {21, "youtube.com/embed/videoseries?list=B"},
    {22, "twitter.com/ann/status/9/photo/1"},
    {22, "fxtwitter.com/a/status/9"},
    {23, "notx.com/ann/status/9"},
    {24, "archive.is/Ab"},
    {24, "https://archive.ph/Ab"},
    {25, "old.reddit.com/r/a/comments/x1/title/"},
    {25, "redd.it/x1"},
    {26, "reddit.com/r/a/comments/x1/title/c2"},
    {26, "reddit.com/r/a/comments/x1/comment/c2/"},
    {26, "reddit.com/comments/x1/_/c2"},
    {200, "f.example/threads/a.5/"},
    {200, "f.example/threads/a.5/#section-2"},
    {201, "f.example/threads/a.5/#post-11"},
    {201, "f.example/threads/a.5#p11"},
    {202, "f.example/threads/a.5/#post-12"},
    {203, "f.example/t/ferry/7"},
    {203, "f.example/t/7/1"},
    {204, "f.example/t/ferry/7/2?u=ann"},
    {204, "f.example/t/7/2"},
    {204, "f.example/t/ferry/7#post_2"},
    {205, "g.example/t/7/2"},
    {206, "f.example/@Ann/12"},
    {206, "f.example/users/ann/statuses/12"},
    {207, "news.ycombinator.com/item?id=1#2"},
    {207, "news.ycombinator.com/item?id=2"},
    {27, "v.redd.it/x1"},
    {28, "vk.com/wall-1_2"},
    {28, "m.vk.ru/ann?w=wall-1_2"},
    {29, "bsky.app/profile/ann/post/3k"},
    {29, "bsky.app/profile/Ann/post/3k?ref=1"},
    {30, "bsky.app/profile/ben/post/3k"},
    {31, "a.example/old-pier"},
    {31, "a.example/old-pier/amp/"},
    {31, "amp.a.example/old-pier?amp=1"},
    {31, "google.com/amp/s/a.example/old-pier.amp"},
    {31, "a-example.cdn.ampproject.org/c/s/a.example/amp/old-pier"},
    {31, "archive.ph/2020/https://a.example/old-pier"},
    {32, "a.example/tags/amp"},
    {33, "a.example/tags"}};

static void a_post_has_one_key_of_its_own(void **state)
{
    char keys[COUNT(addresses)][SEARCH_ADDRESS_KEY_SIZE];

    (void)state;
    for (size_t i = 0; i < COUNT(addresses); i++) {
        search_address_key(assay_bytes_of(addresses[i].url), keys[i]);
        for (size_t k = 0; k < i; k++) {
            if ((strcmp(keys[i], keys[k]) == 0) !=
                (addresses[i].post == addresses[k].post)) {
                fail_msg("%s and %s", addresses[i].url, addresses[k].url);
            }
        }
    }
}

static enum search_match_level match_while_typing(const char *typed)
{
    const struct search_fields fields = {
        .rank = SEARCH_RANK_CLAIM,
        .count = 1,
        .list = {{SEARCH_FIELD_CLAIM, assay_bytes_of("The old bridge fell.")}}};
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

static void cached_stems_are_those_of_word_and_language(void **state)
{
    const unsigned german = search_stems_language(assay_bytes_of("de"));
    struct search_stemmers stemmers = {0};
    char word[sizeof("katz4294967295en")];

    (void)state;
    assert_true(search_stems_load());
    /* Each word twice, and more words than the cache has slots. */
    for (unsigned i = 0; i < 40000; i++) {
        (void)snprintf(word, sizeof(word), "katz%uen", i / 2);
        const struct assay_bytes whole = assay_bytes_of(word);

        assert_true(
            assay_bytes_equal(search_stem_bytes(&stemmers, 0, whole), whole));
        assert_true(
            assay_bytes_equal(search_stem_bytes(&stemmers, german, whole),
                              (struct assay_bytes){whole.data, whole.len - 2}));
    }
    search_stemmers_clear(&stemmers);
}

static unsigned differences(const char *text, const char *claim)
{
    struct search_stemmers stemmers = {0};
    struct search_comparison found;

    assert_true(search_stems_load());
    struct search_compared_text asked = {.text = assay_bytes_of(text)};
    const struct assay_claim stored = {.text = assay_bytes_of(claim)};

    assert_int_equal(search_difference_find(&stemmers, &asked, &stored, &found),
                     ASSAY_OK);
    assay_buffer_clear(&asked.tokens);
    search_stemmers_clear(&stemmers);
    return found.differences;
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

/* Each of the words comes twice. */
static void check_terms_of_words(size_t word_count)
{
    struct search_stemmers stemmers = {0};
    struct search_terms terms = {.count = 0};
    struct assay_buffer text = {0};
    size_t total = 0;

    for (size_t i = 0; i < 2 * word_count; i++) {
        char word[32];

        (void)snprintf(word, sizeof(word), "harbor%zu ", i % word_count);
        assay_buffer_add(&text, assay_bytes_of(word));
    }
    search_terms_of(&terms, &stemmers, 1, assay_buffer_bytes(&text));
    assert_int_equal(terms.lengths[SEARCH_STEMS], 2 * word_count);
    for (size_t i = 0; i < terms.count; i++) {
        assert_true(i == 0 || terms.list[i - 1].hash < terms.list[i].hash);
        assert_int_equal(terms.list[i].count % 2, 0);
        total += terms.list[i].count;
    }
    assert_int_equal(total, terms.lengths[SEARCH_STEMS] +
                                terms.lengths[SEARCH_PIECES]);
    assay_buffer_clear(&terms.buffer);
    assay_buffer_clear(&text);
    search_stemmers_clear(&stemmers);
}

static void terms_are_sorted_and_counted_at_any_length(void **state)
{
    (void)state;
    assert_true(search_stems_load());
    for (size_t word_count = 0; word_count <= 100; word_count++) {
        check_terms_of_words(word_count);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(spellings_fold_to_one),
        cmocka_unit_test(a_text_folds_as_its_words_do),
        cmocka_unit_test(shared_addresses_are_recognised),
        cmocka_unit_test(a_post_has_one_key_of_its_own),
        cmocka_unit_test(the_last_word_may_be_unfinished),
        cmocka_unit_test(cached_stems_are_those_of_word_and_language),
        cmocka_unit_test(terms_are_sorted_and_counted_at_any_length),
        cmocka_unit_test(small_differences_are_named),
        cmocka_unit_test(any_match_has_marks_within_its_snippet),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
