/* SPDX-License-Identifier: Apache-2.0 */
/* Headlines and formats, between sheets with and without their columns. */
#include "desk.h"

#define COLUMNS "claim,url,assay-record,assay-rating,rationale"
#define CHECK "The ferry is free.,https://harbor.example/1,verdict,"
/* As 9f9045c exports, and as today's version does. The rating follows. */
#define OLD COLUMNS "\n" CHECK
#define NEW COLUMNS ",assay-headline,assay-format\n" CHECK

static const char old_sheet[] = OLD "false,\"It costs\n\nWe **paid**.\"\n";
static const char new_sheet[] = NEW "false,We **paid**.,It costs,markdown\n";

static const char *import_other_file(struct desk *desk, const char *text)
{
    return desk_import_file(desk, "other", assay_bytes_of(text), "");
}

static const char *reasons(struct desk *desk)
{
    return fmt_table_say(
        &desk->texts, "%s|%s|%s", desk_column(desk, "assay-headline"),
        desk_column(desk, "rationale"), desk_column(desk, "assay-format"));
}

static void an_old_export_corrects_nothing(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, new_sheet, ""), "new");
    assert_string_equal(desk_import(desk, old_sheet, ""), "here");
    assert_string_equal(import_other_file(desk, old_sheet), "here");
    desk->is_forced = true;
    assert_string_equal(desk_import(desk, old_sheet, ""), "here");
}

static void what_an_old_export_brought_changes_only_by_force(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, old_sheet, ""), "new");
    assert_string_equal(desk_import(desk, old_sheet, ""), "here");
    assert_string_equal(import_other_file(desk, new_sheet), "here");
    assert_string_equal(desk_import(desk, new_sheet, ""), "here");
    ASSERT_CONTAINS(desk->import.job->entries[0].remark, "--force");
    assert_string_equal(reasons(desk), "|It costs\n\nWe **paid**.|plain");
    desk->is_forced = true;
    assert_string_equal(desk_import(desk, new_sheet, ""), "changed");
    assert_string_equal(desk_import(desk, new_sheet, ""), "here");
    assert_string_equal(reasons(desk), "It costs|We **paid**.|markdown");
}

static void the_longest_reasons_are_the_same_in_both_forms(void **state)
{
    struct desk *desk = *state;
    struct desk *hill = desk_other(desk);
    char text[ASSAY_TEXT_MAX + 1] = "";
    char old_long[ASSAY_TEXT_MAX + 256];
    char new_long[ASSAY_TEXT_MAX + 256];

    memset(text, 'x', ASSAY_TEXT_MAX);
    (void)snprintf(old_long, sizeof(old_long), OLD "false,\"No\n\n%s\"\n",
                   text);
    (void)snprintf(new_long, sizeof(new_long), NEW "false,%s,No,plain\n", text);
    assert_string_equal(desk_import(desk, new_long, ""), "new");
    assert_string_equal(desk_import(desk, old_long, ""), "here");
    assert_string_equal(desk_column(desk, "rationale"), text);
    assert_string_equal(desk_import(hill, old_long, "own = yes"), "new");
    assert_string_equal(desk_import(hill, new_long, "own = yes"), "here");
}

static void an_edited_old_export_keeps_headline_and_format(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, new_sheet, ""), "new");
    assert_string_equal(
        desk_import(desk, OLD "false,\"It costs\n\nTwo *euros*.\"\n", ""),
        "changed");
    assert_string_equal(reasons(desk), "It costs|Two *euros*.|markdown");
    assert_string_equal(
        desk_import(desk, OLD "false,\"Not free\n\nTwo *euros*.\"\n", ""),
        "changed");
    assert_string_equal(reasons(desk), "Not free|Two *euros*.|markdown");
    assert_string_equal(
        desk_import(desk, OLD "mixed,\"Not free\n\nTwo *euros*.\"\n", ""),
        "changed");
    assert_string_equal(reasons(desk), "|Two *euros*.|markdown");
}

static void a_headline_is_changed_removed_and_added_in_its_cell(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, new_sheet, ""), "new");
    assert_string_equal(
        import_other_file(desk, NEW "false,We **paid**.,Not free,markdown\n"),
        "changed");
    assert_string_equal(desk_import(desk, new_sheet, ""), "waiting");
    assert_string_equal(
        desk_import(desk, NEW "false,We **paid**.,,markdown\n", ""), "changed");
    assert_string_equal(reasons(desk), "|We **paid**.|markdown");
    assert_string_equal(desk_import(desk, NEW "false,,Dear,\n", ""), "waiting");
    assert_string_equal(desk_import(desk, NEW "false,We **paid**.,Dear,\n", ""),
                        "changed");
    assert_string_equal(reasons(desk), "Dear|We **paid**.|markdown");
    assert_string_equal(desk_import(desk, NEW "false,,,\n", ""), "waiting");
}

static void a_new_rating_inherits_no_reasons(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, new_sheet, ""), "new");
    assert_string_equal(desk_import(desk, NEW "true,,,\n", ""), "waiting");
    desk->is_forced = true;
    assert_string_equal(desk_import(desk, NEW "true,,,\n", ""), "changed");
    assert_string_equal(reasons(desk),
                        "|Imported from the desk's archive.|plain");
}

#define OWN "Claim,Rating,Link,Headline,Explanation"
#define FERRY "\nThe ferry is free.,False,https://harbor.example/1,"

static void a_desks_own_title_becomes_the_headline(void **state)
{
    struct desk *desk = *state;
    const char *sheet = OWN ",Format" FERRY "It costs,We paid.,markdown\n";

    assert_string_equal(desk_import(desk, sheet, "own = yes"), "new");
    assert_string_equal(reasons(desk), "It costs|We paid.|plain");
    assert_string_equal(desk_import(desk, sheet, "own = yes"), "here");
    assert_string_equal(
        desk_import(desk, OWN FERRY "Not free,All pay.\n", "own = yes"),
        "changed");
    assert_string_equal(reasons(desk), "Not free|All pay.|plain");
}

static void a_title_alone_is_a_headline(void **state)
{
    struct desk *desk = *state;
    const char *sheet = OWN FERRY "It costs,\n";

    assert_string_equal(desk_import(desk, sheet, "own = yes"), "new");
    assert_string_equal(reasons(desk),
                        "It costs|Imported from the desk's archive.|plain");
    desk->is_forced = true;
    assert_string_equal(desk_import(desk, sheet, "own = yes"), "here");
}

static void a_title_that_repeats_the_claim_does_not_lead(void **state)
{
    static const char *const titles[] = {
        "Why people say the Ferry is free",
        "Ferry is free! | Harbor",
        "Fact check: Ferry is free",
        "Ferry free | Harbor Fact-Checking Network",
        "Viral: free ferry - Harbor Fact-Checking Network",
        "Ferry is free - Harbor Fact-Checking Network",
        "Free is the ferry",
        "Does the ferry cost nothing?"};
    struct desk *desk = *state;

    for (size_t i = 0; i < sizeof(titles) / sizeof(titles[0]); i++) {
        const char *sheet =
            fmt_table_say(&desk->texts, OWN FERRY "%s,No.\n", titles[i]);

        assert_string_equal(desk_import(desk, sheet, "own = yes"),
                            i == 0 ? "new" : "changed");
        assert_string_equal(desk_column(desk, "assay-headline"), "");
    }
}

static void a_topic_repeats_nothing(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk, OWN FERRY "The ferry: it costs five euros,We paid.\n",
                    "own = yes"),
        "new");
    assert_string_equal(desk_column(desk, "assay-headline"),
                        "The ferry: it costs five euros");
}

static void a_part_of_a_word_repeats_nothing(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk,
                    OWN "\nSugar is unsafe for children.,False,,"
                        "Sugar is safe for children,We asked.\n",
                    "own = yes\nanswer headlines always = import"),
        "new");
    assert_string_equal(desk_column(desk, "assay-headline"),
                        "Sugar is safe for children");
}

static void a_reversed_verdict_does_not_lead_with_its_old_title(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk, OWN FERRY "It costs,We paid.\n", "own = yes"), "new");
    assert_string_equal(
        desk_import(desk,
                    OWN "\nThe ferry is free.,True,https://harbor.example/1,"
                        "It costs,Nobody pays.\n",
                    "own = yes"),
        "changed");
    assert_string_equal(reasons(desk), "|Nobody pays.|plain");
    ASSERT_CONTAINS(desk->import.job->entries[0].remark, "old headline");
    assert_string_equal(
        desk_import(desk,
                    OWN "\nThe ferry is free.,True,https://harbor.example/1,"
                        "It costs,Nobody ever pays.\n",
                    "own = yes"),
        "changed");
    assert_string_equal(reasons(desk), "|Nobody ever pays.|plain");
}

static void a_title_that_was_a_first_paragraph_stays_one(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk, OWN FERRY ",\"It costs\n\nWe paid.\"\n", "own = yes"),
        "new");
    assert_string_equal(
        desk_import(desk, OWN FERRY "It costs,We paid.\n", "own = yes"),
        "here");
    assert_string_equal(
        desk_import(
            desk, OWN ",sources" FERRY "It costs,We paid.,https://a.example/\n",
            "own = yes"),
        "changed");
    assert_string_equal(reasons(desk), "|It costs\n\nWe paid.|plain");
}

static void reasons_without_their_marks_correct_nothing(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, new_sheet, ""), "new");
    assert_string_equal(
        desk_import(desk, OWN FERRY "It costs,We paid.\n", "own = yes"),
        "here");
    assert_string_equal(
        desk_import(desk, NEW "false,We paid.,It costs,markdown\n", ""),
        "changed");
}

static void marked_reasons_may_begin_with_their_headline(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk, NEW "false,It costs **five**.,It costs,markdown\n",
                    ""),
        "new");
    assert_string_equal(
        desk_import(desk, OWN FERRY "It costs,It costs five.\n", "own = yes"),
        "here");
    assert_string_equal(
        desk_import(desk,
                    OWN ",sources" FERRY
                        "It costs,It costs five.,https://a.example/\n",
                    "own = yes"),
        "changed");
    assert_string_equal(reasons(desk), "It costs|It costs **five**.|markdown");
}

static void as_evidence_both_forms_are_one_note(void **state)
{
    struct desk *desk = *state;
    struct desk *hill = desk_other(desk);

    assert_string_equal(desk_import(hill, new_sheet, ""), "new");
    assert_string_equal(reasons(hill), "|It costs\n\nWe **paid**.|");
    assert_string_equal(desk_import(hill, old_sheet, ""), "here");
}

static void an_unknown_format_refuses_the_row(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, NEW "false,We paid.,,html\n", ""),
                        "refused");
    ASSERT_CONTAINS(desk->import.job->entries[0].remark, "plain or markdown");
}

static void an_old_export_may_be_edited_in_both_parts(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, new_sheet, ""), "new");
    assert_string_equal(
        desk_import(desk, OLD "false,\"Not free\n\nTwo *euros*.\"\n", ""),
        "changed");
    assert_string_equal(reasons(desk), "Not free|Two *euros*.|markdown");
}

static void cutting_its_column_does_not_remove_a_headline(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, new_sheet, ""), "new");
    assert_string_equal(desk_import(desk, OLD "false,We **paid**.\n", ""),
                        "here");
    assert_string_equal(desk_import(desk,
                                    COLUMNS
                                    ",sources\n" CHECK
                                    "false,We **paid**.,https://a.example/\n",
                                    ""),
                        "changed");
    assert_string_equal(reasons(desk), "It costs|We **paid**.|markdown");
    assert_string_equal(desk_import(desk, OLD "false,Others paid.\n", ""),
                        "changed");
    ASSERT_CONTAINS(desk->import.job->entries[0].remark, "loses its headline");
}

static void a_reversed_verdict_loses_its_headline(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, new_sheet, ""), "new");
    assert_string_equal(
        desk_import(desk, NEW "mostly-false,Most pay.,It costs,plain\n", ""),
        "changed");
    assert_string_equal(reasons(desk), "It costs|Most pay.|plain");
    assert_string_equal(
        desk_import(desk, NEW "true,Most pay.,It costs,plain\n", ""),
        "changed");
    ASSERT_CONTAINS(desk->import.job->entries[0].remark, "old headline");
    assert_string_equal(reasons(desk), "|Most pay.|plain");
    assert_string_equal(
        desk_import(desk, NEW "true,Most pay.,It costs,plain\n", ""), "here");
    desk->is_forced = true;
    assert_string_equal(desk_import(desk, NEW "true,Yes.,It costs,plain\n", ""),
                        "changed");
    assert_string_equal(reasons(desk), "|Yes.|plain");
    assert_string_equal(
        desk_import(desk, OLD "true,\"It costs\n\nYes.\"\n", ""), "here");
}

static void a_title_does_not_repeat_the_headline(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, new_sheet, ""), "new");
    assert_string_equal(desk_import(desk,
                                    COLUMNS
                                    ",assay-headline,title\n" CHECK
                                    "false,All pay.,It costs,It costs\n",
                                    ""),
                        "changed");
    assert_string_equal(reasons(desk), "It costs|All pay.|markdown");
}

static void a_further_paragraph_makes_no_headline(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, new_sheet, ""), "new");
    assert_string_equal(
        desk_import(desk, OLD "false,\"We **paid**.\n\nTwice.\"\n", ""),
        "changed");
    assert_string_equal(reasons(desk),
                        "It costs|We **paid**.\n\nTwice.|markdown");
}

static void a_guessed_rating_reverses_nothing(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk,
                    "claim,word,rationale,assay-headline,assay-rating\n"
                    "Boats fly.,False,Some do.,Hydrofoils,mixed\n",
                    "own = yes"),
        "new");
    assert_string_equal(desk_import(desk,
                                    "claim,word,rationale,assay-headline\n"
                                    "Boats fly.,False,A few do.,Hydrofoils\n",
                                    "own = yes"),
                        "changed");
    assert_string_equal(desk_import(desk,
                                    "claim,word,rationale\n"
                                    "Boats fly.,False,A few do.\n",
                                    "own = yes"),
                        "here");
    assert_string_equal(desk_column(desk, "assay-rating"), "mixed");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(an_old_export_corrects_nothing),
        DESK_TEST(what_an_old_export_brought_changes_only_by_force),
        DESK_TEST(the_longest_reasons_are_the_same_in_both_forms),
        DESK_TEST(an_edited_old_export_keeps_headline_and_format),
        DESK_TEST(a_headline_is_changed_removed_and_added_in_its_cell),
        DESK_TEST(a_new_rating_inherits_no_reasons),
        DESK_TEST(a_desks_own_title_becomes_the_headline),
        DESK_TEST(a_title_alone_is_a_headline),
        DESK_TEST(a_title_that_repeats_the_claim_does_not_lead),
        DESK_TEST(a_part_of_a_word_repeats_nothing),
        DESK_TEST(a_topic_repeats_nothing),
        DESK_TEST(a_reversed_verdict_does_not_lead_with_its_old_title),
        DESK_TEST(a_title_that_was_a_first_paragraph_stays_one),
        DESK_TEST(reasons_without_their_marks_correct_nothing),
        DESK_TEST(marked_reasons_may_begin_with_their_headline),
        DESK_TEST(as_evidence_both_forms_are_one_note),
        DESK_TEST(an_unknown_format_refuses_the_row),
        DESK_TEST(an_old_export_may_be_edited_in_both_parts),
        DESK_TEST(cutting_its_column_does_not_remove_a_headline),
        DESK_TEST(a_reversed_verdict_loses_its_headline),
        DESK_TEST(a_title_does_not_repeat_the_headline),
        DESK_TEST(a_further_paragraph_makes_no_headline),
        DESK_TEST(a_guessed_rating_reverses_nothing),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
