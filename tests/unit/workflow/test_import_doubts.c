/* SPDX-License-Identifier: Apache-2.0 */
/* What an import asks before it signs, and what the answers do. */
#include "desk.h"

#define HEADER "Claim,URL,Rating"
#define WATER "Tap water holds lead.,https://harbor.example/1,"
#define PIER "The pier reopened.,https://harbor.example/2,"
#define RENTS "Rents fell by half.,https://harbor.example/3,"
#define BUSES "Buses run at night.,https://harbor.example/4,"

static const char *import_other_file(struct desk *desk, const char *text)
{
    return desk_import_file(desk, "other", assay_bytes_of(text), "");
}

/* The names of the open questions. */
static const char *questions(struct desk *desk)
{
    const struct import_job *job = desk->import.job;
    const char *list = "";

    for (size_t i = 0; i < job->question_count; i++) {
        if (import_question_is_open(&job->questions[i])) {
            list = fmt_table_say(&desk->texts, "%s%s%s", list,
                                 list[0] != '\0' ? " " : "",
                                 import_doubt_name(job->questions[i].doubt));
        }
    }
    return list;
}

/* The line of a map that answers the first question, with its code. */
static const char *answer(struct desk *desk, const char *word)
{
    const struct import_question *question = desk->import.job->questions;

    while (question->standing == IMPORT_STANDING_IMPLIED) {
        question++;
    }
    return fmt_table_say(&desk->texts, "answer %s = %s", question->key, word);
}

static void yes_and_no_are_no_rating_until_a_person_says_so(void **state)
{
    struct desk *desk = *state;
    const char *sheet =
        "Claim,Paid?\nThe ferry is free.,true\nThe pier is new.,false\n";

    assert_string_equal(desk_import(desk, sheet, "own = yes"),
                        "waiting waiting");
    assert_string_equal(questions(desk), "columns");
    assert_string_equal(
        desk_import(desk, sheet, "own = yes\ncolumn Paid? = rating"),
        "new new");
}

static void headlines_wait_and_claims_do_not(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk,
                    "Claim,Rating,Speaker\n"
                    "Fact check: the mayor did resign,False\n"
                    "This video does not show the flood,False\n"
                    "Masks do not work,False\n"
                    "\"No, we never raised taxes\",False,Ole Berg\n"
                    "The media does not show this photo,False\n"
                    "Rents fell.,False\n"
                    "Boats fly.,False\n",
                    "own = yes"),
        "waiting waiting new new new new new");
    assert_string_equal(questions(desk), "headlines");
    assert_string_equal(
        desk_import(desk, "Headline,Rating\nThe mayor did not resign,False\n",
                    "own = yes\ncolumn Headline = claim"),
        "waiting");
}

static void an_answer_covers_no_later_headline(void **state)
{
    struct desk *desk = *state;
    const char *first =
        HEADER "\nHoax: boats fly,https://harbor.example/1,False\n";
    const char *later =
        HEADER "\nFact check: no flood,https://harbor.example/2,False\n";

    assert_string_equal(desk_import(desk, first, ""), "waiting");
    const char *yes = answer(desk, "import");
    assert_string_equal(desk_import(desk, first, yes), "new");
    assert_string_equal(desk_import(desk, later, yes), "waiting");
    assert_string_equal(desk_import(desk, later, "answer headlines = skip"),
                        "skipped");
    assert_string_equal(desk_import(desk, first, ""), "here");
    assert_string_equal(questions(desk), "");
}

static void checkers_are_not_named_as_speakers(void **state)
{
    struct desk *desk = *state;
    const char *sheet =
        HEADER ",Speaker,Author URL\n" WATER
               "False,Zoë Marsh,https://harbor.example/staff/zoe-marsh/\n";

    assert_string_equal(
        desk_import(desk, HEADER ",Speaker\n" WATER "False,By Ann Lee\n", ""),
        "waiting");
    assert_string_equal(desk_import(desk, sheet, ""), "waiting");
    assert_string_equal(questions(desk), "speakers");
    assert_string_equal(desk_import(desk, sheet, "answer speakers = drop"),
                        "new");
    assert_string_equal(desk_column(desk, "speaker"), "");
}

static void other_desks_checks_do_not_become_ours(void **state)
{
    struct desk *desk = *state;
    const char *sheet = HEADER ",Author\n" WATER "False,Ann\n"
                               "Boats fly.,https://hill.example/1,False,Hill\n"
                               "It snowed.,https://vale.example/2,False,Vale\n";

    assert_string_equal(desk_import(desk, sheet, "own = yes"),
                        "new waiting waiting");
    assert_string_equal(questions(desk), "sites");
    assert_string_equal(
        desk_import(desk, sheet, "own = yes\nanswer sites = evidence"),
        "here new new");
    assert_string_equal(desk_column(desk, "assay-record"),
                        "verdict|evidence|evidence");
}

static void on_a_shared_host_only_our_folder_is_ours(void **state)
{
    struct desk *desk = *state;

    DESK_RUN(desk, "team", "profile", "--url", "https://host.example/harbor");
    assert_string_equal(
        desk_import(desk,
                    HEADER
                    "\nBoats fly.,https://host.example/harbor/1,False\n"
                    "It snowed.,https://host.example/harbormaster/2,False\n",
                    ""),
        "new waiting");
    assert_string_equal(questions(desk), "sites");
}

static void unfinished_rows_wait_each_for_its_status(void **state)
{
    struct desk *desk = *state;
    const char *sheet =
        HEADER ",Status\n" WATER "False,Published\n" PIER "False,Draft\n" RENTS
               "False,With legal\n" BUSES "False,\n";

    assert_string_equal(desk_import(desk, sheet, ""),
                        "new waiting waiting waiting");
    assert_string_equal(questions(desk), "status status status");
    assert_string_equal(desk_import(desk, sheet,
                                    "answer status draft = skip\n"
                                    "answer status (empty) = import"),
                        "here skipped waiting new");
}

static void drafts_are_known_in_other_forms(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk,
                                    HEADER ",Approved\n" WATER
                                           "False,yes\n" PIER "False,no\n",
                                    ""),
                        "new waiting");
    assert_string_equal(
        desk_import(desk,
                    HEADER ",Draft\n" PIER "False,\n" RENTS "False,TRUE\n", ""),
        "new waiting");
    assert_string_equal(
        desk_import(desk, HEADER "\n" RENTS "False?\n[DRAFT] " BUSES "False\n",
                    ""),
        "waiting waiting");
    assert_string_equal(desk_import(desk,
                                    HEADER ",State\n" RENTS
                                           "False,Texas\n" BUSES "False,Ohio\n",
                                    ""),
                        "new new");
}

static void a_row_from_the_future_waits_for_its_day(void **state)
{
    struct desk *desk = *state;
    const char *sheet =
        HEADER ",Date\n" WATER "False,2025-06-16\n" PIER "False,2025-06-20\n";

    assert_string_equal(desk_import(desk, sheet, ""), "new waiting");
    assert_string_equal(questions(desk), "future");
    desk->now_s += 5 * DESK_DAY_S;
    assert_string_equal(desk_import(desk, sheet, ""), "here new");
}

static void checks_older_than_their_claims_can_swap_dates(void **state)
{
    struct desk *desk = *state;
    const char *sheet =
        HEADER ",Date,Claim date\n" WATER "False,2019-06-22,2019-07-01\n" PIER
               "False,2019-06-23,2019-07-02\n";

    assert_string_equal(desk_import(desk, sheet, ""), "waiting waiting");
    assert_string_equal(questions(desk), "dates");
    assert_string_equal(desk_import(desk, sheet, "answer dates = swap"),
                        "new new");
    assert_string_equal(desk_column(desk, "published"),
                        "2019-07-01|2019-07-02");
}

static void the_order_of_day_and_month_is_not_guessed(void **state)
{
    struct desk *desk = *state;
    const char *sheet = HEADER ",Date\n" WATER "False,3/4/2024\n";

    assert_string_equal(desk_import(desk, sheet, ""), "refused");
    assert_string_equal(desk_import(desk, sheet, "dates = day-first"), "new");
    assert_string_equal(desk_column(desk, "published"), "2024-04-03");
}

static void a_column_that_was_sorted_alone_rewrites_nothing(void **state)
{
    struct desk *desk = *state;
    const char *shuffled =
        HEADER "\nThe pier reopened.,https://harbor.example/1,False\n"
               "Tap water holds lead.,https://harbor.example/2,False\n";

    assert_string_equal(
        desk_import(desk, HEADER "\n" WATER "False\n" PIER "False\n", ""),
        "new new");
    assert_string_equal(desk_import(desk, shuffled, ""), "waiting waiting");
    assert_string_equal(questions(desk), "wording");
    assert_string_equal(import_other_file(desk, shuffled), "waiting waiting");
    assert_string_equal(questions(desk), "shuffled");
}

static void the_opposite_claim_can_be_added_beside_the_first(void **state)
{
    struct desk *desk = *state;
    const char *denied =
        HEADER "\nTap water holds no lead.,https://harbor.example/1,False\n";

    assert_string_equal(desk_import(desk, HEADER "\n" WATER "False\n", ""),
                        "new");
    assert_string_equal(desk_import(desk, denied, ""), "waiting");
    assert_string_equal(questions(desk), "wording");
    assert_string_equal(desk_import(desk, denied, answer(desk, "add")), "new");
    assert_string_equal(desk_column(desk, "claim"),
                        "Tap water holds lead.|Tap water holds no lead.");
}

static void
three_new_ratings_need_an_answer_for_exactly_these_rows(void **state)
{
    struct desk *desk = *state;
    const char *four =
        HEADER "\n" WATER "True\n" PIER "True\n" RENTS "True\n" BUSES "True\n";

    assert_string_equal(desk_import(desk,
                                    HEADER "\n" WATER "False\n" PIER
                                           "False\n" RENTS "False\n" BUSES
                                           "False\n",
                                    ""),
                        "new new new new");
    assert_string_equal(
        desk_import(
            desk, HEADER "\n" WATER "True\n" PIER "True\n" RENTS "True\n", ""),
        "waiting waiting waiting");
    assert_string_equal(questions(desk), "changes");
    const char *yes = answer(desk, "import");
    assert_string_equal(desk_import(desk, four, yes),
                        "waiting waiting waiting waiting");
    assert_string_equal(
        desk_import(
            desk, HEADER "\n" RENTS "True\n" PIER "True\n" WATER "True\n", yes),
        "changed changed changed");
    assert_string_equal(desk_import(desk, four, ""), "here here here changed");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(yes_and_no_are_no_rating_until_a_person_says_so),
        DESK_TEST(headlines_wait_and_claims_do_not),
        DESK_TEST(an_answer_covers_no_later_headline),
        DESK_TEST(checkers_are_not_named_as_speakers),
        DESK_TEST(other_desks_checks_do_not_become_ours),
        DESK_TEST(on_a_shared_host_only_our_folder_is_ours),
        DESK_TEST(unfinished_rows_wait_each_for_its_status),
        DESK_TEST(drafts_are_known_in_other_forms),
        DESK_TEST(a_row_from_the_future_waits_for_its_day),
        DESK_TEST(checks_older_than_their_claims_can_swap_dates),
        DESK_TEST(the_order_of_day_and_month_is_not_guessed),
        DESK_TEST(a_column_that_was_sorted_alone_rewrites_nothing),
        DESK_TEST(the_opposite_claim_can_be_added_beside_the_first),
        DESK_TEST(three_new_ratings_need_an_answer_for_exactly_these_rows),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
