/* SPDX-License-Identifier: Apache-2.0 */
#include "formats/quote/alike.h"
#include "formats/quote/phone.h"
#include "formats/quote/phrases.h"
#include "formats/url/clean.h"
#include "protocol/kinds/verdict.h"
#include "protocol/proof/passages.h"
#include "protocol/reading/ascii.h"
#include "protocol/rules/minor_edit.h"
#include "store/url/compare.h"
#include "store/url/senders.h"
#include "system/array.h"
#include "testing.h"
#include "vectors.h"

static json_t *load(const char *file, const char *list)
{
    json_t *all = vectors_load(file);
    json_t *rows = json_incref(json_object_get(all, list));

    json_decref(all);
    assert_true(json_array_size(rows) > 0);
    return rows;
}

static const char *cell(const json_t *rows, size_t row, size_t column)
{
    return json_string_value(json_array_get(json_array_get(rows, row), column));
}

static void expect_cleaning(const char *list, bool is_accepted)
{
    json_t *rows = load("urls.json", list);

    for (size_t i = 0; i < json_array_size(rows); i++) {
        char *typed = strdup(cell(rows, i, 0));
        char url[ASSAY_URL_MAX + 1] = "";
        struct fmt_remark remark = {""};

        if (fmt_url_clean(typed, url, &remark) != is_accepted ||
            (is_accepted ? strcmp(url, cell(rows, i, 1)) != 0
                         : strstr(remark.words, cell(rows, i, 1)) == NULL)) {
            fail_msg("%s: %s %s", cell(rows, i, 0), url, remark.words);
        }
        free(typed);
    }
    json_decref(rows);
}

static void addresses_are_cleaned_or_refused_with_a_reason(void **state)
{
    (void)state;
    expect_cleaning("cleaned", true);
    expect_cleaning("refused", false);
}

/* Two addresses have the same key if they have the same label in a column. */
static void expect_keys(enum store_url_scope scope, size_t column)
{
    json_t *rows = load("urls.json", "compared");

    for (size_t i = 0; i < json_array_size(rows); i++) {
        for (size_t k = 0; k < i; k++) {
            struct assay_id a =
                store_url_key(assay_bytes_of(cell(rows, i, 0)), scope);
            struct assay_id b =
                store_url_key(assay_bytes_of(cell(rows, k, 0)), scope);

            if (assay_id_equal(&a, &b) !=
                (strcmp(cell(rows, i, column), cell(rows, k, column)) == 0)) {
                fail_msg("%s and %s", cell(rows, i, 0), cell(rows, k, 0));
            }
        }
    }
    json_decref(rows);
}

static void addresses_are_the_same_page_or_citation(void **state)
{
    (void)state;
    expect_keys(STORE_URL_PAGE, 1);
    expect_keys(STORE_URL_CITATION, 2);
}

static void the_addresses_in_a_text_are_cleaned(void **state)
{
    json_t *rows = load("urls.json", "texts");

    (void)state;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        char *text = strdup(cell(rows, i, 0));

        assert_non_null(text);
        store_sender_drop_in_text(text);
        assert_string_equal(text, cell(rows, i, 1));
        free(text);
    }
    json_decref(rows);
}

/* Marks and erasures store store_url_key, so a sender still counts there. */
static void a_sender_makes_no_other_citation(void **state)
{
    json_t *rows = load("urls.json", "shared");

    (void)state;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const struct assay_bytes shared = assay_bytes_of(cell(rows, i, 0));
        const struct assay_bytes clean = assay_bytes_of(cell(rows, i, 1));
        const struct assay_id keys[] = {
            store_url_key(shared, STORE_URL_CITATION),
            store_url_key(clean, STORE_URL_CITATION)};

        assert_true(store_url_is_same(shared, clean));
        assert_false(assay_id_equal(&keys[0], &keys[1]));
    }
    json_decref(rows);
}

static void an_address_from_a_web_archive_loses_its_password(void **state)
{
    struct assay_buffer url = {0};

    (void)state;
    assert_int_equal(
        fmt_url_encode(assay_bytes_of("http://ann:madeup@a.example/a b#c"),
                       false, &url),
        ASSAY_OK);
    assert_string_equal((const char *)url.data, "http://a.example/a%20b");
    assert_int_equal(
        fmt_url_encode(assay_bytes_of("photo@2x.png"), false, &url), ASSAY_OK);
    assert_string_equal((const char *)url.data, "photo@2x.png");
    assay_buffer_clear(&url);
}

static void ratings_have_their_numbers_and_sides(void **state)
{
    json_t *rows = load("ratings.json", "ratings");

    (void)state;
    assert_int_equal(json_array_size(rows), ASSAY_RATING_COUNT);
    for (unsigned i = 0; i < ASSAY_RATING_COUNT; i++) {
        const json_t *side = json_array_get(json_array_get(rows, i), 1);

        assert_string_equal(assay_rating_name(i + 1), cell(rows, i, 0));
        assert_int_equal(assay_rating_side(i + 1),
                         (int)json_number_value(side));
    }
    json_decref(rows);
}

static void phone_numbers_are_told_from_other_numbers(void **state)
{
    json_t *rows = load("private.json", "phones");
    (void)state;

    for (size_t i = 0; i < json_array_size(rows); i++) {
        struct fmt_range number = {0, 0};

        if (fmt_phone_next(assay_bytes_of(cell(rows, i, 0)), &number) !=
            (cell(rows, i, 1) != NULL)) {
            fail_msg("%s", cell(rows, i, 0));
        }
    }
    json_decref(rows);
}

static void expect_bars(const char *list)
{
    json_t *rows = load("private.json", list);

    for (size_t i = 0; i < json_array_size(rows); i++) {
        const struct assay_bytes text = assay_bytes_of(cell(rows, i, 1));
        struct assay_buffer phrases = {0};
        struct assay_buffer ranges = {0};
        struct assay_buffer out = {0};

        assert_true(
            fmt_phrases_add(&phrases, assay_bytes_of(cell(rows, i, 0))));
        fmt_phrases_find(&phrases, text, &ranges);
        fmt_phrases_bar(text, &ranges, NULL, &out);
        assay_buffer_add_byte(&out, 0);
        assert_string_equal((const char *)out.data, cell(rows, i, 2));
        assay_buffer_clear(&phrases);
        assay_buffer_clear(&ranges);
        assay_buffer_clear(&out);
    }
    json_decref(rows);
}

static void whole_words_become_bars(void **state)
{
    (void)state;
    expect_bars("bars");
    expect_bars("bars in CommonMark");
}

static void other_forms_of_a_name_are_found(void **state)
{
    json_t *rows = load("private.json", "forms");

    (void)state;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const struct assay_bytes text = assay_bytes_of(cell(rows, i, 1));
        struct assay_buffer ranges = {0};
        struct assay_buffer out = {0};

        fmt_alike_find(text, assay_bytes_of(cell(rows, i, 0)), &ranges);
        const struct fmt_range *all = system_array_items(&ranges);

        for (size_t at = 0; at < ranges.len / sizeof(*all); at++) {
            assay_buffer_add(&out, assay_bytes_of(at > 0 ? "|" : ""));
            assay_buffer_add(
                &out, assay_ascii_slice(text, all[at].begin, all[at].end));
        }
        assay_buffer_add_byte(&out, 0);
        assert_string_equal((const char *)out.data, cell(rows, i, 2));
        assay_buffer_clear(&ranges);
        assay_buffer_clear(&out);
    }
    json_decref(rows);
}

static const char *judge_passage(const json_t *row)
{
    static const char *const names[] = {"unchecked", "in-passage", "changed"};
    struct assay_text_quote quote = {
        .rule = (uint64_t)json_number_value(json_object_get(row, "rule")),
        .prefix = assay_bytes_of(vectors_text(row, "prefix")),
        .exact = assay_bytes_of(vectors_text(row, "exact")),
        .suffix = assay_bytes_of(vectors_text(row, "suffix"))};
    struct assay_passage passage;
    struct vector bytes;

    memcpy(quote.root, vector_from_member(&bytes, row, "root").data,
           ASSAY_HASH_SIZE);
    if (assay_passage_read(vector_from_member(&bytes, row, "item"), &passage) !=
        ASSAY_OK) {
        return "refused";
    }
    return names[assay_passage_judge(&passage, &quote)];
}

static void passages_show_their_quotes(void **state)
{
    json_t *rows = load("passages.json", "passages");

    (void)state;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);

        if (strcmp(judge_passage(row), vectors_text(row, "state")) != 0) {
            fail_msg("%s: %s", vectors_text(row, "name"), judge_passage(row));
        }
    }
    json_decref(rows);
}

static void numbers_are_compared_in_any_script(void **state)
{
    json_t *rows = load("minor_edits.json", "numbers");

    (void)state;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const struct assay_claim then = {.text =
                                             assay_bytes_of(cell(rows, i, 0))};
        const struct assay_claim now = {.text =
                                            assay_bytes_of(cell(rows, i, 1))};

        if ((assay_minor_claim_obstacle(&now, &then) == NULL) !=
            (strcmp(cell(rows, i, 2), "same") == 0)) {
            fail_msg("%s and %s", cell(rows, i, 0), cell(rows, i, 1));
        }
    }
    json_decref(rows);
}

static struct assay_bytes text_in(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));

    return text != NULL ? assay_bytes_of(text) : ASSAY_BYTES_NONE;
}

static struct assay_claim claim_in(const json_t *row, const char *version)
{
    const json_t *body = json_object_get(row, version);

    return (struct assay_claim){.text = text_in(body, "text"),
                                .speaker = text_in(body, "speaker"),
                                .said = text_in(body, "said")};
}

static struct assay_verdict verdict_in(const json_t *row, const char *version)
{
    const json_t *body = json_object_get(row, version);

    return (struct assay_verdict){
        .rating = assay_rating_by_name(text_in(body, "rating")),
        .label = text_in(body, "label"),
        .published = text_in(body, "published"),
        .headline = text_in(body, "headline"),
        .rationale = text_in(body, "rationale"),
        .lang = text_in(body, "lang"),
        .review_url = text_in(body, "url")};
}

static void expect_obstacle(const json_t *row, const char *field)
{
    const char *wanted = json_string_value(json_object_get(row, "obstacle"));

    assert_string_equal(field != NULL ? field : "",
                        wanted != NULL ? wanted : "");
}

static void a_changed_speaker_is_never_minor(void **state)
{
    json_t *rows = load("minor_edits.json", "claim");

    (void)state;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        const struct assay_claim then = claim_in(row, "then");
        const struct assay_claim now = claim_in(row, "now");

        expect_obstacle(row, assay_minor_claim_obstacle(&now, &then));
    }
    json_decref(rows);
}

static void a_changed_rating_is_never_minor(void **state)
{
    json_t *rows = load("minor_edits.json", "verdict");

    (void)state;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        const struct assay_verdict then = verdict_in(row, "then");
        const struct assay_verdict now = verdict_in(row, "now");

        expect_obstacle(row, assay_minor_verdict_obstacle(&now, &then));
    }
    json_decref(rows);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(passages_show_their_quotes),
        cmocka_unit_test(numbers_are_compared_in_any_script),
        cmocka_unit_test(a_changed_speaker_is_never_minor),
        cmocka_unit_test(a_changed_rating_is_never_minor),
        cmocka_unit_test(phone_numbers_are_told_from_other_numbers),
        cmocka_unit_test(whole_words_become_bars),
        cmocka_unit_test(other_forms_of_a_name_are_found),
        cmocka_unit_test(addresses_are_cleaned_or_refused_with_a_reason),
        cmocka_unit_test(addresses_are_the_same_page_or_citation),
        cmocka_unit_test(the_addresses_in_a_text_are_cleaned),
        cmocka_unit_test(a_sender_makes_no_other_citation),
        cmocka_unit_test(an_address_from_a_web_archive_loses_its_password),
        cmocka_unit_test(ratings_have_their_numbers_and_sides),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
