/* SPDX-License-Identifier: Apache-2.0 */
/* What is a draft, what is published together, and what stands in the way. */
#include "desk.h"

#include "cli/write/record_builder.h"
#include "store/publish/mark_new_record.h"
#include "store/publish/release.h"
#include "workflow/publish/publish_import.h"

struct check {
    struct desk_id claim;
    struct desk_id source;
    struct desk_id verdict;
};

/* A plan, with its records counted by kind. */
struct outcome {
    enum store_refusal reason;
    size_t claims;
    size_t sources;
    size_t verdicts;
    size_t captures;
    size_t to_approve;
};

/* From here on the team holds checks back. Ann's need a sign-off; Ben edits. */
static void hire(struct desk *desk)
{
    DESK_RUN(desk, "team", "profile", "--hold", "yes");
    DESK_RUN(desk, "key", "new", "--name", "ann", "--no-passphrase");
    DESK_RUN(desk, "key", "new", "--name", "ben", "--no-passphrase");
    DESK_RUN(desk, "team", "member", "ann", "--name", "Ann", "--role",
             "checker", "--signoffs", "1");
    DESK_RUN(desk, "team", "member", "ben", "--name", "Ben", "--role", "editor",
             "--signoffs", "0");
    desk->as = "ben";
}

static struct check write_check(struct desk *desk, const char *text)
{
    const struct desk_id page =
        DESK_RUN(desk, "capture", desk_file(desk, "page.txt", text));
    struct check check;

    check.claim = DESK_RUN(desk, "claim", "add", "--text", text);
    check.source = DESK_RUN(desk, "source", "add", check.claim.text, "--stance",
                            "refutes", "--capture", page.text);
    check.verdict = DESK_RUN(desk, "verdict", "add", check.claim.text,
                             "--rating", "false", "--rationale", "No.");
    return check;
}

/* Plans for the member who signs to publish a record or an import. */
static struct outcome plan_for(struct desk *desk, struct desk_id record)
{
    const struct assay_authority *by = NULL;
    struct store_release plan = {.reason = STORE_ALLOWED};
    struct assay_buffer to_approve = {0};
    struct cli_signer signer;
    struct store_row row;

    assert_int_equal(cli_signer_choose(desk_context(desk), false, &signer),
                     CLI_DONE);
    struct store_view *view = desk_view(desk);
    assert_int_equal(cli_builder_signer(view, &signer, &by), CLI_DONE);
    assert_int_equal(store_view_by_id(view, &record.id, &row), ASSAY_OK);
    if (row.record.payload.kind == ASSAY_KIND_IMPORT) {
        assert_int_equal(
            publish_import(view, by, &record.id, &plan, &to_approve), ASSAY_OK);
    } else {
        assert_int_equal(store_release_plan(view, by, &record.id, &plan),
                         ASSAY_OK);
    }
    struct outcome outcome = {.reason = plan.reason,
                              .to_approve = to_approve.len / ASSAY_ID_SIZE};
    for (size_t i = 0; i < plan.records.count; i++) {
        assert_int_equal(store_view_by_lsn(view, plan.records.list[i], &row),
                         ASSAY_OK);
        outcome.claims += row.record.payload.kind == ASSAY_KIND_CLAIM;
        outcome.sources += row.record.payload.kind == ASSAY_KIND_SOURCE;
        outcome.verdicts += row.record.payload.kind == ASSAY_KIND_VERDICT;
        outcome.captures += row.record.payload.kind == ASSAY_KIND_CAPTURE;
    }
    store_lsn_set_clear(&plan.records);
    assay_buffer_clear(&to_approve);
    cli_signer_clear(&signer);
    return outcome;
}

static enum store_marking mark_of(struct desk *desk, bool makes_drafts,
                                  enum assay_kind kind,
                                  enum assay_relation relation,
                                  struct desk_id named)
{
    const struct store_mark_author author = {.team = desk->team.id,
                                             .makes_drafts = makes_drafts};
    struct store_draft record = {
        .kind = kind, .about = {{relation, named.id}}, .about_count = 1};
    enum store_marking mark = STORE_MARKED_PUBLIC;

    assert_int_equal(
        store_mark_new_record(desk_view(desk), &author, &record, &mark),
        ASSAY_OK);
    assert_int_equal(record.about[record.about_count - 1].relation ==
                         ASSAY_REL_HELD_FOR,
                     mark == STORE_MARKED_DRAFT);
    return mark;
}

static void a_verdict_takes_its_own_check_along_and_no_other(void **state)
{
    struct desk *desk = *state;

    hire(desk);
    const struct check check = write_check(desk, "Boats fly.");
    (void)write_check(desk, "Rents fell.");
    DESK_RUN(desk, "verdict", "add", check.claim.text, "--rating", "true",
             "--rationale", "Yes.", "--beside");
    const struct outcome outcome = plan_for(desk, check.verdict);
    assert_int_equal(outcome.reason, STORE_ALLOWED);
    assert_int_equal(outcome.claims, 1);
    assert_int_equal(outcome.sources, 1);
    assert_int_equal(outcome.captures, 1);
    assert_int_equal(outcome.verdicts, 1);
    assert_int_equal(plan_for(desk, check.claim).verdicts, 0);
    assert_int_equal(plan_for(desk, check.source).reason,
                     STORE_REFUSAL_ON_A_DRAFT);
}

static void a_withdrawn_source_stays_inside_with_its_page(void **state)
{
    struct desk *desk = *state;

    hire(desk);
    const struct check check = write_check(desk, "Boats fly.");
    DESK_RUN(desk, "retract", check.source.text, "--reason", "Private.");
    const struct outcome outcome = plan_for(desk, check.verdict);
    assert_int_equal(outcome.reason, STORE_ALLOWED);
    assert_int_equal(outcome.sources + outcome.captures, 0);
    assert_int_equal(plan_for(desk, check.source).reason,
                     STORE_REFUSAL_DROPPED);
}

static void a_new_wording_takes_the_sources_but_not_the_old_words(void **state)
{
    struct desk *desk = *state;

    hire(desk);
    const struct check check = write_check(desk, "Boats fly.");
    DESK_RUN(desk, "claim", "correct", check.claim.text, "--text",
             "Ferries fly.", "--note", "Misheard.");
    const struct outcome outcome =
        plan_for(desk, desk_newest(desk, ASSAY_KIND_CLAIM));
    assert_int_equal(outcome.claims, 1);
    assert_int_equal(outcome.sources, 1);
    assert_int_equal(plan_for(desk, check.claim).reason,
                     STORE_REFUSAL_REWORDED);
}

static void a_checkers_work_is_published_by_its_last_signoff(void **state)
{
    struct desk *desk = *state;

    hire(desk);
    desk->as = "ann";
    const struct check check = write_check(desk, "Boats fly.");
    assert_int_equal(plan_for(desk, check.claim).reason,
                     STORE_REFUSAL_MAY_NOT_PUBLISH);
    desk->as = "ben";
    assert_int_equal(plan_for(desk, check.verdict).reason,
                     STORE_REFUSAL_NEEDS_SIGNOFF);
    DESK_RUN(desk, "endorse", check.verdict.text);
    assert_int_equal(plan_for(desk, check.verdict).reason,
                     STORE_REFUSAL_ALREADY_PUBLIC);
    assert_string_equal(desk_column(desk, "claim"), "Boats fly.");
}

static void a_waiting_copy_of_a_verdict_does_not_end_its_review(void **state)
{
    struct desk *desk = *state;

    hire(desk);
    const struct check check = write_check(desk, "Boats fly.");
    DESK_RUN(desk, "publish", check.verdict.text);
    desk->as = "ann";
    DESK_RUN(desk, "claim", "correct", check.claim.text, "--text",
             "Ferries fly.", "--note", "Misheard.");
    const struct desk_id later = desk_newest(desk, ASSAY_KIND_CLAIM);
    const struct desk_id copy = DESK_RUN(desk, "verdict", "add", later.text);
    desk->as = "ben";
    DESK_RUN(desk, "verdict", "review", check.verdict.text, "--reason",
             "Doubts.");
    assert_int_equal(DESK_TRY(desk, "endorse", copy.text), CLI_REFUSED);
    ASSERT_CONTAINS(desk->messages, "under review");
    DESK_RUN(desk, "verdict", "review", check.verdict.text, "--end", "--reason",
             "It stands.");
    DESK_RUN(desk, "endorse", copy.text);
    assert_string_equal(desk_column(desk, "claim"), "Ferries fly.");
}

static void a_scheduled_check_is_not_published_twice(void **state)
{
    struct desk *desk = *state;

    hire(desk);
    const struct check check = write_check(desk, "Boats fly.");
    DESK_RUN(desk, "publish", check.verdict.text, "--at",
             "2025-07-01T06:00:00Z");
    assert_int_equal(plan_for(desk, check.verdict).reason,
                     STORE_REFUSAL_SCHEDULED);
    assert_string_equal(desk_column(desk, "claim"), "");
}

static void
an_import_leaves_withdrawn_checks_and_other_drafts_alone(void **state)
{
    struct desk *desk = *state;

    hire(desk);
    assert_string_equal(
        desk_import(desk, "Claim,Rating\nBoats fly.,False\nRents fell.,False\n",
                    "own = yes"),
        "new new");
    const struct desk_id import = desk_newest(desk, ASSAY_KIND_IMPORT);
    const struct desk_id claim = desk_newest(desk, ASSAY_KIND_CLAIM);
    const struct desk_id verdict = desk_newest(desk, ASSAY_KIND_VERDICT);
    DESK_RUN(desk, "source", "add", claim.text, "--stance", "context", "--url",
             "https://draft.example/");
    assert_int_equal(plan_for(desk, import).verdicts, 2);
    assert_int_equal(plan_for(desk, import).sources, 0);
    DESK_RUN(desk, "retract", verdict.text, "--reason", "Wrong.");
    assert_int_equal(plan_for(desk, import).claims, 1);
}

static void a_checkers_import_lists_what_to_approve(void **state)
{
    struct desk *desk = *state;

    hire(desk);
    desk->as = "ann";
    assert_string_equal(
        desk_import(desk, "Claim,Rating\nBoats fly.,False\nRents fell.,False\n",
                    "own = yes"),
        "new new");
    desk->as = "ben";
    const struct outcome outcome =
        plan_for(desk, desk_newest(desk, ASSAY_KIND_IMPORT));
    assert_int_equal(outcome.reason, STORE_REFUSAL_NEEDS_SIGNOFF);
    assert_int_equal(outcome.to_approve, 2);
    assert_int_equal(outcome.claims, 0);
}

static void a_new_record_is_marked_by_what_it_names(void **state)
{
    struct desk *desk = *state;

    hire(desk);
    const struct check check = write_check(desk, "Boats fly.");
    assert_int_equal(
        mark_of(desk, false, ASSAY_KIND_CHALLENGE, ASSAY_REL_ON, check.claim),
        STORE_MARKED_DRAFT);
    DESK_RUN(desk, "publish", check.verdict.text);
    assert_int_equal(
        mark_of(desk, true, ASSAY_KIND_CHALLENGE, ASSAY_REL_ON, check.claim),
        STORE_MARKED_PUBLIC);
    assert_int_equal(
        mark_of(desk, false, ASSAY_KIND_SOURCE, ASSAY_REL_ON, check.claim),
        STORE_MARKED_PUBLIC_CHECK);
    assert_int_equal(
        mark_of(desk, true, ASSAY_KIND_SOURCE, ASSAY_REL_ON, check.claim),
        STORE_MARKED_DRAFT);
    assert_int_equal(mark_of(desk, true, ASSAY_KIND_VERDICT,
                             ASSAY_REL_SUPERSEDES, check.verdict),
                     STORE_MARKED_REPLACES_PUBLIC);
    assert_int_equal(mark_of(desk, true, ASSAY_KIND_RETRACT, ASSAY_REL_ON,
                             desk_newest(desk, ASSAY_KIND_PUBLISH)),
                     STORE_MARKED_UNDOES_PUBLISHING);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(a_verdict_takes_its_own_check_along_and_no_other),
        DESK_TEST(a_withdrawn_source_stays_inside_with_its_page),
        DESK_TEST(a_new_wording_takes_the_sources_but_not_the_old_words),
        DESK_TEST(a_waiting_copy_of_a_verdict_does_not_end_its_review),
        DESK_TEST(a_checkers_work_is_published_by_its_last_signoff),
        DESK_TEST(a_scheduled_check_is_not_published_twice),
        DESK_TEST(an_import_leaves_withdrawn_checks_and_other_drafts_alone),
        DESK_TEST(a_checkers_import_lists_what_to_approve),
        DESK_TEST(a_new_record_is_marked_by_what_it_names),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
