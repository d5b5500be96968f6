/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/chain/dot.h"

#include "sample_chain.h"
#include "testing.h"

#include <stdlib.h>

static size_t count(const char *text, const char *part)
{
    size_t found = 0;

    for (text = strstr(text, part); text != NULL;
         text = strstr(text + 1, part)) {
        found++;
    }
    return found;
}

static void every_record_has_a_box(void **state)
{
    struct sample *sample = sample_new();
    char *text = sample_text(cli_render_dot, sample);
    (void)state;

    assert_int_equal(count(text, "[label=\"CLAIM\\l"), 1);
    assert_int_equal(count(text, "[label=\"VERDICT: "), 8);
    assert_int_equal(count(text, "[label=\"SOURCE\\l"), 6);
    assert_int_equal(count(text, "[label=\"CHALLENGE\\l"), 3);
    assert_int_equal(count(text, "[label=\"LINKED CLAIM\\l"), 2);
    assert_int_equal(count(text, "[label=\"CITED\\l"), 1);
    assert_int_equal(count(text, "[label=\"supersedes\""), 1);
    assert_int_equal(count(text, "[label=\"quote NOT FOUND\""), 1);
    assert_int_equal(count(text, "[label=\"refutes\""), 2);
    free(text);
    sample_free(sample);
}

/* What a desk makes of somebody's words must not pass for a quote. */
static void only_words_of_a_page_are_quoted(void **state)
{
    struct sample *sample = sample_new();
    char *text;
    (void)state;

    sample->sources[1].place.place.exact = assay_bytes_of("Seen there.");
    sample->sources[1].place.state = STORE_PLACE_FOUND;
    sample->sources[2].place.place.exact = assay_bytes_of("Not seen.");
    text = sample_text(cli_render_dot, sample);
    assert_int_equal(count(text, "\u201c"), 1);
    assert_int_equal(count(text, "\u201cSeen there.\u201d\\l"), 1);
    assert_int_equal(count(text, "claimed quote: Not seen.\\l"), 1);
    assert_int_equal(count(text, "entered by Harbor Desk (sample); said by"),
                     1);
    free(text);
    sample_free(sample);
}

/* In lines of a label an address could be neither followed nor searched for,
 * and it must not end its attribute. */
static void a_box_leads_to_its_address(void **state)
{
    struct sample *sample = sample_new();
    char *text;
    (void)state;

    sample->sources[0].place.place.url =
        assay_bytes_of("https://a.example/a-long-way-to-go-until-the-end-of-it"
                       "?a=\"]\\&b=\xc3\xa9");
    sample->sources[2].place.place.url = assay_bytes_of("javascript:alert(1)");
    text = sample_text(cli_render_dot, sample);
    assert_int_equal(
        count(text, ", URL=\"https://a.example/a-long-way-to-go-until-the-end-"
                    "of-it?a=%22]%5C&amp;b=%C3%A9\"];\n"),
        1);
    assert_int_equal(count(text, "URL=\"javascript"), 0);
    free(text);
    sample_free(sample);
}

static void a_page_without_address_says_so(void **state)
{
    struct sample *sample = sample_new();
    char *text;
    (void)state;

    sample->verdicts[7].item.body = STORE_BODY_ERASED;
    text = sample_text(cli_render_dot, sample);
    assert_int_equal(count(text, "\u25cb no web address\\l"), 2);
    assert_int_equal(count(text, "VERDICT: erased\\l"), 1);
    free(text);
    sample_free(sample);
}

/* Text must not end its label, begin an attribute or be read as HTML. */
static void text_cannot_leave_its_label(void **state)
{
    struct sample *sample = sample_new_claim(assay_bytes_of(
        "x\", color=\"red\"]; evil -> node [label=\"\\N &#x202E; \033[2J "
        "\xe2\x80\xae end\\"));
    char *text = sample_text(cli_render_dot, sample);
    (void)state;

    assert_int_equal(count(text, "x\\\", color=\\\"red\\\"];"), 1);
    assert_int_equal(count(text, "\\\\N"), 1);
    assert_int_equal(count(text, "&amp;#x202E;"), 1);
    assert_int_equal(count(text, "\033"), 0);
    assert_int_equal(count(text, "\xe2\x80\xae"), 0);
    assert_int_equal(count(text, "end\\\\"), 1);
    free(text);
    sample_free(sample);
}

static void long_text_is_cut_at_a_character(void **state)
{
    char chinese[3001];
    struct sample *sample;
    char *text;
    (void)state;

    for (size_t i = 0; i < 3000; i += 3) {
        memcpy(chinese + i, "\xe7\xa8\x80", 3);
    }
    chinese[3000] = '\0';
    sample = sample_new_claim(assay_bytes_of(chinese));
    text = sample_text(cli_render_dot, sample);
    assert_int_equal(count(text, "\u2026"), 1);
    assert_int_equal(count(text, "0x"), 0);
    free(text);
    sample_free(sample);
}

/* A claim linked to itself is one box with a loop. */
static void a_link_to_itself_is_a_loop(void **state)
{
    struct sample *sample = sample_new();
    char *text;
    (void)state;

    sample->links[0].other = sample->chain.item;
    text = sample_text(cli_render_dot, sample);
    assert_int_equal(count(text, "[label=\"CLAIM\\l"), 1);
    assert_int_equal(count(text, "[label=\"LINKED CLAIM\\l"), 1);
    free(text);
    sample_free(sample);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_record_has_a_box),
        cmocka_unit_test(only_words_of_a_page_are_quoted),
        cmocka_unit_test(a_page_without_address_says_so),
        cmocka_unit_test(a_box_leads_to_its_address),
        cmocka_unit_test(text_cannot_leave_its_label),
        cmocka_unit_test(long_text_is_cut_at_a_character),
        cmocka_unit_test(a_link_to_itself_is_a_loop),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
