/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/chain/chain.h"

#include "sample_chain.h"
#include "testing.h"

#include <stdlib.h>

#define GOLDEN_MAX (64 * 1024)

static enum assay_err write_with(const struct store_check *check, FILE *out,
                                 struct cli_look look)
{
    struct cli_term term;

    cli_term_open(&term, out, &look);
    cli_chain_write(&term, check, &(struct cli_chain_form){});
    cli_term_close(&term);
    return ASSAY_OK;
}

static enum assay_err write_plain(const struct store_check *check, FILE *out)
{
    return write_with(check, out,
                      (struct cli_look){.width = 80, .is_utf8 = true});
}

static enum assay_err write_ascii(const struct store_check *check, FILE *out)
{
    return write_with(check, out, (struct cli_look){.width = 80});
}

static enum assay_err write_colour(const struct store_check *check, FILE *out)
{
    return write_with(
        check, out,
        (struct cli_look){.width = 80, .has_colour = true, .is_utf8 = true});
}

static enum assay_err write_narrow(const struct store_check *check, FILE *out)
{
    return write_with(check, out,
                      (struct cli_look){.width = 40, .is_utf8 = true});
}

static void assert_contains(const char *text, const char *part)
{
    if (strstr(text, part) == NULL) {
        fail_msg("the text lacks: %s", part);
    }
}

static void assert_lacks(const char *text, const char *part)
{
    if (strstr(text, part) != NULL) {
        fail_msg("the text has: %s", part);
    }
}

/* But for web addresses, which are as long as they are. The sample has no wide
 * characters: columns are characters. */
static size_t longest_line(const char *text)
{
    size_t longest = 0;

    while (*text != '\0') {
        size_t len = strcspn(text, "\n");
        const char *url = strstr(text, "https://");
        size_t columns = 0;

        for (size_t i = 0; i < len; i++) {
            columns += ((unsigned char)text[i] & 0xc0U) != 0x80 ? 1 : 0;
        }
        if (columns > longest && (url == NULL || url > text + len)) {
            longest = columns;
        }
        text += len + (text[len] == '\n' ? 1 : 0);
    }
    return longest;
}

static char *read_golden(void)
{
    char *golden = calloc(1, GOLDEN_MAX);
    FILE *file = fopen(ASSAY_TEST_VECTORS "/chain/tree.txt", "r");

    assert_non_null(golden);
    assert_non_null(file);
    assert_true(fread(golden, 1, GOLDEN_MAX - 1, file) > 0);
    assert_int_equal(fclose(file), 0);
    return golden;
}

/* This is what a journalist reads; every change of it is to be looked at. */
static void the_sample_is_written_as_agreed(void **state)
{
    struct sample *sample = sample_new();
    char *text = sample_text(write_plain, sample);
    char *golden = read_golden();
    (void)state;

    assert_string_equal(text, golden);
    free(golden);
    free(text);
    sample_free(sample);
}

static void lines_stay_within_the_width(void **state)
{
    struct sample *sample = sample_new();
    char *plain = sample_text(write_plain, sample);
    char *narrow = sample_text(write_narrow, sample);
    (void)state;

    assert_in_range(longest_line(plain), 60, 80);
    assert_in_range(longest_line(narrow), 30, 40);
    free(narrow);
    free(plain);
    sample_free(sample);
}

/* A reader takes what stands between quotation marks for words of the page, or
 * of whoever is named beside them. */
static void only_words_of_a_page_are_quoted(void **state)
{
    struct sample *sample = sample_new();
    char *text;
    size_t quotes = 0;
    (void)state;

    sample->places[0].place.exact = assay_bytes_of("as it stands there");
    text = sample_text(write_plain, sample);
    for (const char *at = strstr(text, "\u201c"); at != NULL;
         at = strstr(at + 1, "\u201c")) {
        assert_memory_equal(at, "\u201cas it stands there\u201d", 24);
        quotes++;
    }
    assert_int_equal(quotes, 1);
    assert_contains(text, "\n95% of US companies are not seeing a return on "
                          "investment on AI.\nentered by Harbor Desk (sample); "
                          "said by the thread's author (2025-10)");
    assert_contains(text, "Claimed quote: 95% of US companies");
    free(text);
    sample_free(sample);
}

/* Else an address can be neither followed nor copied nor searched for. */
static void web_addresses_are_whole(void **state)
{
    char url[ASSAY_TEXT_MAX] = "https://a.example/";
    struct sample *sample = sample_new();
    (void)state;

    for (size_t len = strlen(url); len < 5000; len += 1000) {
        char *text;
        char *line;

        memset(url + len, 'x', 1000);
        sample->sources[0].place.place.url = assay_bytes_of(url);
        sample->verdicts[0].verdict.rationale = assay_bytes_of(url);
        text = sample_text(write_narrow, sample);
        line = strstr(text, url);
        assert_non_null(line);
        assert_int_equal(line[strlen(url)], '\n');
        assert_non_null(strstr(line + 1, url));
        free(text);
    }
    sample_free(sample);
}

/* A terminal lets a long line go on at its left edge, where our marks stand. */
static void what_is_no_address_does_not_pass_for_one(void **state)
{
    static const char hostile[] =
        "https://a.example/"
        "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"
        "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"
        "\xc2\xa0"
        "Standing:\xc2\xa0"
        "agreed";
    struct sample *sample = sample_new_claim(assay_bytes_of(hostile));
    char *text = sample_text(write_plain, sample);
    (void)state;

    assert_contains(text, "x\n  ");
    assert_lacks(text, "x\xc2\xa0Standing");
    free(text);
    sample_free(sample);
}

static void a_page_without_address_says_so(void **state)
{
    struct sample *sample = sample_new();
    char *text = sample_text(write_plain, sample);
    (void)state;

    assert_contains(text, "\u25cb no web address");
    free(text);
    sample->places[0].about.url = assay_bytes_of("https://a.example/");
    sample->sources[1].place.about.url = sample->places[0].about.url;
    text = sample_text(write_plain, sample);
    assert_lacks(text, "no web address");
    free(text);
    sample_free(sample);
}

static void what_was_erased_is_called_so(void **state)
{
    struct sample *sample = sample_new();
    char *text;
    (void)state;

    sample->verdicts[7].item.body = STORE_BODY_ERASED;
    text = sample_text(write_plain, sample);
    assert_contains(text, "A VERDICT THAT WAS ERASED");
    assert_lacks(text, "CANNOT BE READ");
    assert_contains(text, "an erased source");
    free(text);
    sample_free(sample);
}

/* A mark says something of the words behind it. */
static void no_line_ends_in_a_mark(void **state)
{
    static const char *const marks[] = {"\u2713\n", "\u2717\n", "\u25cb\n",
                                        "!\n"};
    struct sample *sample = sample_new();
    const struct store_check *check = sample_present(sample);
    (void)state;

    for (size_t width = CLI_WIDTH_MIN; width <= CLI_WIDTH_MAX; width++) {
        char *text = NULL;
        size_t len = 0;
        FILE *out = open_memstream(&text, &len);

        assert_non_null(out);
        assert_int_equal(
            write_with(check, out,
                       (struct cli_look){.width = width, .is_utf8 = true}),
            ASSAY_OK);
        assert_int_equal(fclose(out), 0);
        for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++) {
            assert_lacks(text, marks[i]);
        }
        free(text);
    }
    sample_free(sample);
}

/* In an 8-bit terminal the bytes of UTF-8 would be controls. */
static void other_locales_get_ascii(void **state)
{
    struct sample *sample = sample_new();
    char *text;
    (void)state;

    sample->chain.claim.speaker = assay_bytes_of("Zo\xc3\xab");
    text = sample_text(write_ascii, sample);
    for (const char *at = text; *at != '\0'; at++) {
        assert_true((unsigned char)*at < 0x80);
    }
    assert_contains(text, "Zo<U+00EB>");
    assert_contains(text, "[ok] signed for");
    free(text);
    sample_free(sample);
}

static void colours_are_codes_that_end(void **state)
{
    struct sample *sample = sample_new();
    char *plain = sample_text(write_plain, sample);
    char *colour = sample_text(write_colour, sample);
    size_t at = 0;
    (void)state;

    assert_lacks(plain, "\033");
    assert_contains(colour, "\033[0;31m");
    for (const char *from = colour; *from != '\0'; from++) {
        if (*from == '\033') {
            from = strchr(from, 'm');
            assert_non_null(from);
            continue;
        }
        assert_int_equal(*from, plain[at++]);
    }
    assert_int_equal(plain[at], '\0');
    free(colour);
    free(plain);
    sample_free(sample);
}

/* A record must not clear the screen, turn text around or hide some. */
static void hostile_text_is_shown_and_does_nothing(void **state)
{
    static const char hostile[] =
        "A\033[2J\033]0;owned\007B \xe2\x80\xae"
        "desrever\xe2\x80\xac \xe2\x81\xa6x\xe2\x81\xa9 "
        "z\xe2\x80\x8bw \xc2\x9b"
        "31m \xff end";
    struct sample *sample = sample_new_claim(assay_bytes_of(hostile));
    char *text = sample_text(write_plain, sample);
    (void)state;

    for (const char *at = text; *at != '\0'; at++) {
        assert_true(*at == '\n' || (unsigned char)*at >= 0x20);
    }
    assert_lacks(text, "\xe2\x80\xae");
    assert_lacks(text, "\xe2\x80\xac");
    assert_lacks(text, "\xe2\x81\xa6");
    assert_lacks(text, "\xe2\x80\x8b");
    assert_lacks(text, "\xc2\x9b");
    assert_contains(text, "\u2039U+001B\u203a[2J");
    assert_contains(text, "\u2039U+202E\u203a");
    assert_contains(text, "\u2039U+009B\u203a");
    assert_contains(text, "\u20390xFF\u203a");
    free(text);
    sample_free(sample);
}

/* Each of them would be drawn over the lines above. */
static void a_heap_of_marks_is_cut_with_a_word(void **state)
{
    char *heap = malloc(ASSAY_TEXT_MAX + 1);
    struct sample *sample;
    char *text;
    (void)state;

    assert_non_null(heap);
    heap[0] = 'e';
    for (size_t i = 1; i + 1 < ASSAY_TEXT_MAX; i += 2) {
        heap[i] = (char)0xcc;
        heap[i + 1] = (char)0x81;
    }
    heap[ASSAY_TEXT_MAX - 1] = 'x';
    heap[ASSAY_TEXT_MAX] = '\0';
    sample = sample_new_claim(assay_bytes_of(heap));
    text = sample_text(write_plain, sample);
    assert_true(strlen(text) < 1000);
    assert_contains(text, "\u2039+8187 combining marks\u203ax");
    free(text);
    sample_free(sample);
    free(heap);
}

/* Else a team called "X \u2713 signature good" would look checked. */
static void names_cannot_carry_our_marks(void **state)
{
    struct sample *sample = sample_new();
    char *text;
    (void)state;

    sample->verdicts[0].item.team_name =
        assay_bytes_of("Nobody\n\xe2\x94\x94\xe2\x94\x80 \xe2\x9c\x93 good");
    text = sample_text(write_plain, sample);
    assert_contains(text, "Nobody \u2039U+2514\u203a\u2039U+2500\u203a");
    assert_contains(text, "\u2039U+2713\u203a good");
    free(text);
    sample_free(sample);
}

/* Lines of a text stay inside the tree's lines, whatever it says, and begin
 * further in than ours: none passes for what was checked. */
static void text_cannot_leave_its_place_in_the_tree(void **state)
{
    struct sample *sample = sample_new();
    char *text;
    (void)state;

    sample->verdicts[0].verdict.rationale =
        assay_bytes_of("one\n\n\n\n\nStanding: agreed");
    text = sample_text(write_plain, sample);
    assert_contains(text, "\u2502  \u2502  Why: one\n\u2502  \u2502\n"
                          "\u2502  \u2502    Standing: agreed\n");
    free(text);
    sample_free(sample);
}

static void wide_characters_take_two_columns(void **state)
{
    char chinese[601];
    struct sample *sample;
    char *text;
    char *line;
    (void)state;

    for (size_t i = 0; i < 600; i += 3) {
        memcpy(chinese + i, "\xe7\xa8\x80", 3);
    }
    chinese[600] = '\0';
    sample = sample_new_claim(assay_bytes_of(chinese));
    text = sample_text(write_plain, sample);
    line = strstr(text, "\xe7\xa8\x80");
    assert_non_null(line);
    assert_in_range(strcspn(line, "\n"), 38 * 3, 40 * 3);
    free(text);
    sample_free(sample);
}

static void a_view_of_the_past_says_so(void **state)
{
    struct sample *sample = sample_new();
    char *text;
    (void)state;

    sample->chain.as_of_s = 1760277780;
    text = sample_text(write_plain, sample);
    assert_contains(text, "as known here on 2025-10-12 14:03 UTC");
    free(text);
    sample_free(sample);
}

static size_t count_of(const char *text, const char *part)
{
    size_t count = 0;

    for (const char *at = strstr(text, part); at != NULL;
         at = strstr(at + 1, part)) {
        count++;
    }
    return count;
}

static void pages_say_what_they_leave_out(void **state)
{
    struct sample *sample = sample_new();
    char *text;
    (void)state;

    sample->chain.source_more = (struct store_more){100000, 51};
    sample->chain.verdict_more = (struct store_more){1200, 52};
    sample->chain.challenges.more = (struct store_more){7, 53};
    sample->chain.link_more = (struct store_more){8, 54};
    sample->verdicts[0].endorsements.more = (struct store_more){9, 0};
    text = sample_text(write_plain, sample);
    assert_contains(text, "For 100,000 more sources, add --after 51.\n");
    assert_contains(text, "For 1,200 more verdicts");
    assert_contains(text, "add --after 52.\n");
    assert_contains(text,
                    "For 7 more challenges to the claim, add --after 53.");
    assert_contains(text, "For 8 more linked claims, add --after 54.\n");
    assert_contains(text, "and 9 more endorsements: use a smaller --limit "
                          "to see them\n");
    assert_contains(text, "and 4 more challenges: add --after 23\n");
    /* Once for each list, whether it is the claim's own or a record's. */
    assert_int_equal(count_of(text, " more "), 6);
    free(text);
    sample_free(sample);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_sample_is_written_as_agreed),
        cmocka_unit_test(lines_stay_within_the_width),
        cmocka_unit_test(only_words_of_a_page_are_quoted),
        cmocka_unit_test(web_addresses_are_whole),
        cmocka_unit_test(what_is_no_address_does_not_pass_for_one),
        cmocka_unit_test(a_page_without_address_says_so),
        cmocka_unit_test(what_was_erased_is_called_so),
        cmocka_unit_test(no_line_ends_in_a_mark),
        cmocka_unit_test(other_locales_get_ascii),
        cmocka_unit_test(colours_are_codes_that_end),
        cmocka_unit_test(hostile_text_is_shown_and_does_nothing),
        cmocka_unit_test(a_heap_of_marks_is_cut_with_a_word),
        cmocka_unit_test(names_cannot_carry_our_marks),
        cmocka_unit_test(text_cannot_leave_its_place_in_the_tree),
        cmocka_unit_test(wide_characters_take_two_columns),
        cmocka_unit_test(a_view_of_the_past_says_so),
        cmocka_unit_test(pages_say_what_they_leave_out),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
