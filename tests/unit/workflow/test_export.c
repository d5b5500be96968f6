/* SPDX-License-Identifier: Apache-2.0 */
/* Which checks go out, and in what form. */
#include "desk.h"

#include "workflow/export/claimreview.h"

static const char archive[] = "Claim,Rating,Date,Topics\n"
                              "Rents fell.,False,2019-06-22,housing\n"
                              "Boats fly.,Satire,2020-06-22,travel\n"
                              "Buses run.,Mostly true,2021-06-22,travel\n";

static const char *csv_of(struct desk *desk, const struct search_query *query)
{
    struct export_selection selection = {.has_searched = false};

    assert_int_equal(
        export_selection_make(&selection, desk_view(desk), NULL, query),
        ASSAY_OK);
    const struct assay_bytes file = desk_export(desk, false, &selection);
    export_selection_clear(&selection);
    return (const char *)file.data;
}

static const char *feed_of(struct desk *desk, struct export_feed_page *page)
{
    struct assay_buffer text = {0};
    json_t *feed = NULL;

    assert_int_equal(
        export_datafeed(desk_view(desk), &desk->team.id, page, &feed),
        ASSAY_OK);
    export_claimreview_json(feed, &text);
    const char *kept = fmt_table_keep(&desk->texts, assay_buffer_bytes(&text));
    assay_buffer_clear(&text);
    json_decref(feed);
    return kept;
}

static void released_columns_keep_their_names_and_places(void **state)
{
    struct desk *desk = *state;

    ASSERT_CONTAINS(
        csv_of(desk, &(struct search_query){0}),
        "\ufeffclaim,word,url,published,desk,speaker,said,appearances,"
        "rationale,sources,topics,language,claim-language,assay-rating,"
        "assay-record,assay-notice,assay-notice-at,"
        "assay-headline,assay-format,assay-id,assay-page,assay-word");
}

static void drafts_and_withdrawn_checks_stay_inside(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, archive, "own = yes"), "new new new");
    const struct desk_id verdict = desk_newest(desk, ASSAY_KIND_VERDICT);
    DESK_RUN(desk, "retract", verdict.text, "--reason", "Wrong.");
    DESK_RUN(desk, "team", "profile", "--hold", "yes");
    assert_string_equal(
        desk_import(desk, "Claim,Rating\nWolves came.,False\n", "own = yes"),
        "new");
    assert_string_equal(desk_column(desk, "claim"), "Rents fell.|Boats fly.");
    const char *feed = feed_of(desk, &(struct export_feed_page){0});
    ASSERT_CONTAINS(feed, "Boats");
    assert_null(strstr(feed, "Buses"));
    assert_null(strstr(feed, "Wolves"));
}

static void public_sources_travel_with_stance_and_note(void **state)
{
    struct desk *desk = *state;
    struct desk *hill = desk_other(desk);
    const struct desk_id claim =
        DESK_RUN(desk, "claim", "add", "--text", "Boats fly.");
    const struct desk_id source =
        DESK_RUN(desk, "source", "add", claim.text, "--stance", "supports",
                 "--url", "https://port.example/1", "--note", "Table 2");

    DESK_RUN(desk, "verdict", "add", claim.text, "--rating", "false",
             "--rationale", "No.", "--cite", source.text);
    DESK_RUN(desk, "team", "profile", "--hold", "yes");
    DESK_RUN(desk, "source", "add", claim.text, "--stance", "context", "--url",
             "https://draft.example/");
    assert_string_equal(desk_import_file(hill, "a",
                                         desk_export(desk, false, NULL),
                                         "own = yes"),
                        "new");
    assert_string_equal(desk_column(hill, "sources"),
                        "https://port.example/1 [supports] Table 2");
}

static void a_check_has_its_rated_text_and_its_notice(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk, "Claim,Rating\nBoats fly.,False\n", "own = yes"),
        "new");
    const struct desk_id claim = desk_newest(desk, ASSAY_KIND_CLAIM);
    const struct desk_id verdict = desk_newest(desk, ASSAY_KIND_VERDICT);
    desk->now_s += DESK_DAY_S;
    DESK_RUN(desk, "claim", "correct", claim.text, "--text", "Ferries fly.",
             "--note", "Misheard.");
    assert_string_equal(desk_column(desk, "claim"), "Boats fly.");
    assert_string_equal(desk_column(desk, "assay-notice"), "reworded");
    assert_string_equal(desk_import_file(desk, "a",
                                         desk_export(desk, false, NULL),
                                         "own = yes"),
                        "here");
    DESK_RUN(desk, "verdict", "review", verdict.text, "--reason",
             "We look again.");
    assert_string_equal(desk_column(desk, "assay-notice"), "review");
    ASSERT_CONTAINS(feed_of(desk, &(struct export_feed_page){0}),
                    "Under review");
}

static void a_check_must_pass_every_filter(void **state)
{
    struct desk *desk = *state;
    const uint64_t new_year_2021_s = 1609459200;
    const struct search_query query = {.topic = assay_bytes_of("travel"),
                                       .until_s = new_year_2021_s};

    assert_string_equal(desk_import(desk, archive, "own = yes"), "new new new");
    const char *csv = csv_of(desk, &query);
    ASSERT_CONTAINS(csv, "Boats");
    assert_null(strstr(csv, "Rents"));
    assert_null(strstr(csv, "Buses"));
}

static void a_feed_comes_in_pages_with_the_scale_of_claimreview(void **state)
{
    struct desk *desk = *state;
    struct export_feed_page page = {.limit = 1,
                                    .room_url = "https://room.example/"};

    assert_string_equal(desk_import(desk, archive, "own = yes"), "new new new");
    ASSERT_CONTAINS(feed_of(desk, &page), "\"ratingValue\": 1");
    page.after = page.next;
    const char *satire = feed_of(desk, &page);
    ASSERT_CONTAINS(satire, "https://room.example/claim/claim1");
    assert_null(strstr(satire, "ratingValue"));
    page.after = page.next;
    ASSERT_CONTAINS(feed_of(desk, &page), "\"ratingValue\": 4");
    assert_int_equal(page.next, 0);
}

static void formulas_and_markup_stay_text(void **state)
{
    struct desk *desk = *state;
    struct desk *hill = desk_other(desk);
    const struct desk_id claim =
        DESK_RUN(desk, "claim", "add", "--text", "Boats </script> fly.");

    DESK_RUN(desk, "verdict", "add", claim.text, "--rating", "false",
             "--rationale", "No.", "--headline", "=1+1");
    assert_null(strchr(feed_of(desk, &(struct export_feed_page){0}), '<'));
    const char *csv = csv_of(desk, &(struct search_query){0});
    ASSERT_CONTAINS(csv, "'=1+1");
    assert_string_equal(desk_import(hill, csv, "own = yes"), "new");
    assert_string_equal(desk_column(hill, "assay-headline"), "=1+1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(released_columns_keep_their_names_and_places),
        DESK_TEST(drafts_and_withdrawn_checks_stay_inside),
        DESK_TEST(public_sources_travel_with_stance_and_note),
        DESK_TEST(a_check_has_its_rated_text_and_its_notice),
        DESK_TEST(a_check_must_pass_every_filter),
        DESK_TEST(a_feed_comes_in_pages_with_the_scale_of_claimreview),
        DESK_TEST(formulas_and_markup_stay_text),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
