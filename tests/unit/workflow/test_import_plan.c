/* SPDX-License-Identifier: Apache-2.0 */
/* What becomes of each row: identity, changes, duplicates and rating words. */
#include "desk.h"

#include "workflow/import/identity.h"

#define HEADER "Claim,URL,Rating,Date,Speaker,Explanation,Sources\n"
#define FERRY "The ferry is free.,https://harbor.example/1,"
#define DETAILS                                                                \
    ",2019-06-22,Zoë Marsh,Only on Sundays.,https://port.example/1\n"

static const char as_false[] = HEADER FERRY "False" DETAILS;
static const char as_true[] = HEADER FERRY "True" DETAILS;

static const char *import_other_file(struct desk *desk, const char *text)
{
    return desk_import_file(desk, "other", assay_bytes_of(text), "");
}

static void a_known_row_writes_nothing(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, as_false, ""), "new");
    const uint64_t lsn = store_view_last_lsn(desk_view(desk));
    assert_string_equal(desk_import(desk, as_false, ""), "here");
    assert_string_equal(import_other_file(desk, as_false), "here");
    assert_string_equal(
        desk_import(desk,
                    HEADER FERRY "False,,Zoë Marsh,,https://port.example/1\n",
                    ""),
        "waiting");
    assert_int_equal(store_view_last_lsn(desk_view(desk)), lsn);
}

static void spelling_and_tracking_make_no_other_check(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, as_false, ""), "new");
    assert_string_equal(
        desk_import(desk,
                    HEADER
                    "“the ferry  is FREE”,"
                    "http://WWW.harbor.example/%31/?utm_source=x,False" DETAILS,
                    ""),
        "here");
    assert_string_equal(
        desk_import(desk,
                    HEADER "The ferry is free.,"
                           "https://m.harbor.example/1?mc_cid=1,False" DETAILS,
                    ""),
        "here");
    assert_string_equal(
        import_other_file(desk, HEADER
                          "The ferry is free.,"
                          "https://harbor.example/1#second,False" DETAILS),
        "new");
}

static void without_an_address_the_speaker_tells_checks_apart(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk,
                                    "Claim,Rating,Speaker\n"
                                    "Rents fell.,False,Ann Lee\n"
                                    "Rents fell.,False,Ole Berg\n"
                                    "rents fell,False,ann lee\n",
                                    "own = yes"),
                        "new new repeated");
}

static void a_changed_row_supersedes_and_an_old_file_does_not(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, as_false, ""), "new");
    assert_string_equal(desk_import(desk, as_true, ""), "changed");
    assert_true(desk->import.job->corrects_public);
    assert_string_equal(import_other_file(desk, as_false), "waiting");
    assert_string_equal(desk_column(desk, "assay-rating"), "true");
    assert_string_equal(desk_import(desk, as_false, ""), "changed");
    assert_string_equal(desk_column(desk, "assay-rating"), "false");
    assert_string_equal(desk_column(desk, "sources"), "https://port.example/1");
}

static void an_edited_claim_speaker_or_address_stays_one_check(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk,
                                    HEADER "The ferry is free.,,False" DETAILS,
                                    "own = yes"),
                        "new");
    assert_string_equal(desk_import(desk, as_false, ""), "changed");
    assert_string_equal(desk_import(desk,
                                    HEADER
                                    "The ferry is free today.,"
                                    "https://harbor.example/1,False" DETAILS,
                                    ""),
                        "changed");
    assert_string_equal(desk_import(desk,
                                    HEADER
                                    "The ferry is free today.,"
                                    "https://harbor.example/2,False" DETAILS,
                                    ""),
                        "changed");
    assert_string_equal(
        desk_import(desk,
                    HEADER "The ferry is free today.,"
                           "https://harbor.example/2,False,,Ole Berg,,\n",
                    ""),
        "changed");
    assert_string_equal(desk_column(desk, "claim"), "The ferry is free today.");
    assert_string_equal(desk_column(desk, "url"), "https://harbor.example/2");
    assert_string_equal(desk_column(desk, "speaker"), "Ole Berg");
    assert_string_equal(desk_column(desk, "rationale"), "Only on Sundays.");
    assert_string_equal(desk_column(desk, "sources"), "https://port.example/1");
}

static void a_richer_file_completes_a_check_once(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, HEADER FERRY "False,,,,\n", ""),
                        "new");
    assert_string_equal(
        import_other_file(desk, HEADER FERRY "False,,Zoë Marsh,,\n"),
        "waiting");
    assert_string_equal(import_other_file(desk, as_false), "changed");
    assert_string_equal(desk_import(desk, HEADER FERRY "False,,,,\n", ""),
                        "waiting");
    assert_string_equal(desk_column(desk, "rationale"), "Only on Sundays.");
}

static void a_withdrawn_check_comes_back_only_by_force(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, as_false, ""), "new");
    const struct desk_id verdict = desk_newest(desk, ASSAY_KIND_VERDICT);
    DESK_RUN(desk, "retract", verdict.text, "--reason", "Wrong.");
    assert_string_equal(desk_import(desk, as_false, ""), "kept-out");
    desk->is_forced = true;
    assert_string_equal(desk_import(desk, as_false, ""), "new");
}

static void what_was_erased_stays_out(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, as_false, ""), "new");
    const struct desk_id source = desk_newest(desk, ASSAY_KIND_SOURCE);
    const struct desk_id claim = desk_newest(desk, ASSAY_KIND_CLAIM);
    DESK_RUN(desk, "erase", source.text, "--reason", "Court order.");
    assert_string_equal(desk_import(desk, as_true, ""), "changed");
    assert_string_equal(desk_column(desk, "sources"), "");
    DESK_RUN(desk, "erase", claim.text, "--reason", "Court order.");
    assert_string_equal(desk_import(desk, as_true, ""), "kept-out");
}

static void a_correction_by_hand_outlasts_the_sheet(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, as_false, ""), "new");
    const struct desk_id claim = desk_newest(desk, ASSAY_KIND_CLAIM);
    DESK_RUN(desk, "verdict", "add", claim.text, "--rating", "true",
             "--rationale", "So.", "--review-url", "https://harbor.example/1");
    assert_string_equal(desk_import(desk, as_false, ""), "kept-out");
}

static void an_import_that_was_taken_back_can_be_repeated(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, as_false, ""), "new");
    const struct desk_id import = desk_newest(desk, ASSAY_KIND_IMPORT);
    DESK_RUN(desk, "retract", import.text, "--reason", "A slip.");
    assert_string_equal(desk_column(desk, "claim"), "");
    assert_string_equal(desk_import(desk, as_false, ""), "waiting");
    desk->is_forced = true;
    assert_string_equal(desk_import(desk, as_false, ""), "new");
}

static void evidence_changes_and_becomes_a_verdict(void **state)
{
    struct desk *desk = *state;

    DESK_RUN(desk, "team", "profile", "--url", "https://elsewhere.example/");
    assert_string_equal(desk_import(desk, as_false, ""), "new");
    assert_string_equal(desk_import(desk, as_true, ""), "changed");
    assert_string_equal(desk_column(desk, "assay-record"), "evidence");
    assert_string_equal(desk_import(desk, as_true, "own = harbor.example"),
                        "changed");
    assert_string_equal(desk_import(desk, as_false, ""), "kept-out");
    assert_string_equal(desk_column(desk, "assay-record"), "verdict");
}

static void a_password_in_an_address_is_never_signed(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk,
                    "Claim,Rating,URL,Sources\n"
                    "Boats fly.,False,https://ann:madeup@harbor.example/1,"
                    "https://ann:madeup@port.example/2\n",
                    ""),
        "new");
    assert_string_equal(desk_column(desk, "url"), "https://harbor.example/1");
    assert_string_equal(desk_column(desk, "sources"), "https://port.example/2");
}

static void of_duplicate_rows_the_later_counts(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk, HEADER FERRY "False" DETAILS FERRY "True" DETAILS,
                    ""),
        "refused refused");
    assert_string_equal(desk_import(desk,
                                    HEADER FERRY "False" DETAILS FERRY
                                                 "True,2020-01-01,,,\n" FERRY
                                                 "True,2019-01-01,Al,,\n",
                                    ""),
                        "repeated new repeated");
    ASSERT_CONTAINS(desk->import.job->entries[0].remark, "later date");
    ASSERT_CONTAINS(desk->import.job->entries[2].remark, "speaker is left out");
    assert_string_equal(desk_column(desk, "assay-rating"), "true");
}

static void words_come_from_the_map_the_profile_and_usage(void **state)
{
    struct desk *desk = *state;

    DESK_RUN(desk, "team", "profile", "--word", "misleading=Fishy");
    assert_string_equal(desk_import(desk,
                                    "Claim,Rating\n"
                                    "Rents fell.,Falsch\n"
                                    "Boats fly.,Fishy\n"
                                    "Wolves came.,Codswallop\n"
                                    "Buses run.,Incorrect. Only by day.\n"
                                    "It snowed.,Later\n"
                                    "Taxes rose.,\"True, but only once.\"\n"
                                    "Fish sing.,5\n",
                                    "own = yes\n"
                                    "word Codswallop = satire\n"
                                    "word Later = skip"),
                        "new new new new skipped refused refused");
    assert_string_equal(desk_column(desk, "assay-rating"),
                        "false|misleading|satire|false");
    const struct import_tally tally = desk->import.tally;
    assert_int_equal(tally.count, 7);
    assert_null(tally.words[1].meaning);
    assert_non_null(tally.words[2].meaning);
}

static void a_guess_does_not_overrule_a_stated_meaning(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, as_false, "word False = misleading"),
                        "new");
    assert_string_equal(desk_import(desk, as_false, ""), "here");
    assert_string_equal(desk_import(desk, as_false, "word False = false"),
                        "changed");
}

static void a_wrong_row_is_refused_alone_and_says_why(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk,
                    "Claim,URL,Rating,Date,assay-rating\n"
                    "#REF!,https://harbor.example/1,False,,\n"
                    "Rents fell.,,False,,\n"
                    "Boats fly.,https://harbor.example/3,False,soon,\n"
                    "It snowed.,https://harbor.example/4,False,,true\n"
                    "Buses run.,https://hill.example/5,Codswallop,,\n",
                    ""),
        "refused refused refused refused new");
    ASSERT_CONTAINS(desk->import.job->entries[0].remark, "claim is missing");
    ASSERT_CONTAINS(desk->import.job->entries[1].remark, "--own");
    ASSERT_CONTAINS(desk->import.job->entries[2].remark, "The date");
    ASSERT_CONTAINS(desk->import.job->entries[3].remark, "contradict");
}

static void filler_is_left_out(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(
        desk_import(desk, HEADER FERRY "False,1899-12-30,NaN,5,n/a\n", ""),
        "new");
    assert_string_equal(desk_column(desk, "published"), "2025-06-15");
    assert_string_equal(desk_column(desk, "speaker"), "");
    assert_string_equal(desk_column(desk, "rationale"),
                        "Imported from the desk's archive.");
}

static void likeness_tells_a_typo_from_another_claim(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        enum import_likeness likeness;
    } cases[] = {
        {"Iran has built 12 new harbuors along its southern coast",
         IMPORT_TYPO},
        {"Iraq has built 12 new harbours along its southern coast",
         IMPORT_CLOSE},
        {"Iran has built 13 new harbours along its southern coast",
         IMPORT_RELATED},
        {"Wolves entered a school", IMPORT_UNRELATED},
    };
    const struct assay_bytes claim = assay_bytes_of(
        "Iran has built 12 new harbours along its southern coast");
    struct import_job *job = import_job_new();

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        assert_int_equal(
            import_identity_likeness(job, claim, assay_bytes_of(cases[i].text)),
            cases[i].likeness);
    }
    import_job_free(job);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(a_known_row_writes_nothing),
        DESK_TEST(spelling_and_tracking_make_no_other_check),
        DESK_TEST(without_an_address_the_speaker_tells_checks_apart),
        DESK_TEST(a_changed_row_supersedes_and_an_old_file_does_not),
        DESK_TEST(an_edited_claim_speaker_or_address_stays_one_check),
        DESK_TEST(a_richer_file_completes_a_check_once),
        DESK_TEST(a_withdrawn_check_comes_back_only_by_force),
        DESK_TEST(what_was_erased_stays_out),
        DESK_TEST(a_correction_by_hand_outlasts_the_sheet),
        DESK_TEST(an_import_that_was_taken_back_can_be_repeated),
        DESK_TEST(evidence_changes_and_becomes_a_verdict),
        DESK_TEST(a_password_in_an_address_is_never_signed),
        DESK_TEST(of_duplicate_rows_the_later_counts),
        DESK_TEST(words_come_from_the_map_the_profile_and_usage),
        DESK_TEST(a_guess_does_not_overrule_a_stated_meaning),
        DESK_TEST(a_wrong_row_is_refused_alone_and_says_why),
        DESK_TEST(filler_is_left_out),
        cmocka_unit_test(likeness_tells_a_typo_from_another_claim),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
