/* SPDX-License-Identifier: Apache-2.0 */
/* The date, the wording and the state that readers get of a check. */
#include "desk.h"

#include "cli/write/record_builder.h"
#include "protocol/kind_row.h"
#include "store/public/removal.h"
#include "store/rows.h"
#include "web/site/answer.h"

#include <stdio.h>

static char answer[1 << 20];

/* The room's answer, until the next call. */
static const char *get(struct desk *desk, const char *path)
{
    const struct present_room room = {.ledger = desk->ledger,
                                      .url = "https://harbor.example/"};
    const struct web_request request = {
        .method = "GET", .path = path, .now_s = desk->now_s};
    struct web_response response = {0};

    (void)desk_context(desk);
    web_answer(&room, &request, &response);
    assert_int_equal(response.status, 200);
    (void)snprintf(answer, sizeof(answer), "%.*s", (int)response.body.len,
                   (const char *)response.body.data);
    web_response_clear(&response);
    return answer;
}

static const char *page(struct desk *desk, const char *folder,
                        struct desk_id claim)
{
    char path[2 * ASSAY_ID_TEXT_MAX];

    (void)snprintf(path, sizeof(path), "/%s/%s/", folder, claim.text);
    return get(desk, path);
}

static struct desk_id add_claim(struct desk *desk)
{
    return DESK_RUN(desk, "claim", "add", "--text", "It cost 50 million.");
}

static struct desk_id rate(struct desk *desk, struct desk_id claim,
                           const char *rating)
{
    return DESK_RUN(desk, "verdict", "add", claim.text, "--rating", rating,
                    "--rationale", "We counted.");
}

static struct desk_id reword(struct desk *desk, struct desk_id claim,
                             const char *text)
{
    return DESK_RUN(desk, "claim", "correct", claim.text, "--text", text);
}

static void a_check_is_dated_by_its_publication(void **state)
{
    struct desk *desk = *state;

    DESK_RUN(desk, "team", "profile", "--hold", "yes");
    const struct desk_id claim = add_claim(desk);
    const struct desk_id verdict = rate(desk, claim, "false");
    assert_null(strstr(get(desk, "/"), "50 million"));
    desk->now_s += 10 * DESK_DAY_S;
    DESK_RUN(desk, "publish", verdict.text);
    ASSERT_CONTAINS(page(desk, "claim", claim), "25 June 2025");
    ASSERT_CONTAINS(strstr(answer, "published: false"), "recorded the claim");
    assert_null(strstr(answer, "15 June"));
    assert_null(strstr(answer, "2025-06-15"));
    ASSERT_CONTAINS(page(desk, "card", claim), "25 June 2025");
    ASSERT_CONTAINS(get(desk, "/"), "25 June 2025");
    assert_string_equal(desk_column(desk, "published"), "2025-06-25");

    desk->now_s += DESK_DAY_S;
    DESK_RUN(desk, "claim", "correct", claim.text, "--speaker", "Max",
             "--publish");
    ASSERT_CONTAINS(get(desk, "/feed.atom"), "<published>2025-06-25");
    ASSERT_CONTAINS(answer, "<title>False");
}

static void a_rating_stays_with_its_text(void **state)
{
    struct desk *desk = *state;
    const struct desk_id old = add_claim(desk);

    rate(desk, old, "false");
    const struct desk_id better = reword(desk, old, "It cost 5 million.");
    ASSERT_CONTAINS(desk->messages, "assay verdict add");
    ASSERT_CONTAINS(page(desk, "claim", old),
                    "<title>Reworded, not rated again");
    assert_null(strstr(answer, "\"ClaimReview\""));
    assert_null(strstr(page(desk, "card", old), "False"));
    assert_null(strstr(get(desk, "/feed.atom"), "False"));
    assert_null(strstr(get(desk, "/"), "finding false"));
    assert_string_equal(desk_column(desk, "claim"), "It cost 50 million.");
    desk->now_s += DESK_DAY_S;
    DESK_RUN(desk, "hide", old.text);
    ASSERT_CONTAINS(page(desk, "claim", better), "<title>Reworded");
    DESK_RUN(desk, "hide", "--undo", old.text);
    rate(desk, better, "true");
    ASSERT_CONTAINS(page(desk, "claim", old),
                    "<title>True – Claim: It cost 5 million.");
    const struct desk_id again = desk_newest(desk, ASSAY_KIND_VERDICT);
    DESK_RUN(desk, "hide", again.text);
    ASSERT_CONTAINS(page(desk, "claim", better), "<title>Verdict taken down");
}

static void an_address_leads_over_more_wordings_than_are_joined(void **state)
{
    struct desk *desk = *state;
    const struct desk_id first = add_claim(desk);
    struct desk_id last = first;
    char text[32];

    rate(desk, first, "false");
    for (int i = 1; i <= 66; i++) {
        (void)snprintf(text, sizeof(text), "Wording %d.", i);
        last = reword(desk, last, text);
    }
    ASSERT_CONTAINS(page(desk, "claim", first),
                    "<title>Reworded, not rated again – Claim: Wording 66.");
    rate(desk, last, "true");
    ASSERT_CONTAINS(page(desk, "claim", first),
                    "<title>True – Claim: Wording 66.");
}

static void what_was_taken_back_is_not_unchecked(void **state)
{
    struct desk *desk = *state;
    const struct desk_id claim = add_claim(desk);

    ASSERT_CONTAINS(page(desk, "claim", claim), "<title>Not checked yet");
    const struct desk_id verdict = rate(desk, claim, "false");
    DESK_RUN(desk, "hide", verdict.text);
    ASSERT_CONTAINS(page(desk, "claim", claim), "<title>Verdict taken down");
    DESK_RUN(desk, "erase", verdict.text, "--reason", "An order.");
    ASSERT_CONTAINS(page(desk, "claim", claim), "<title>Removed");
    DESK_RUN(desk, "retract", verdict.text, "--reason", "Wrong.");
    ASSERT_CONTAINS(page(desk, "claim", claim), "<title>Verdict retracted");
    ASSERT_CONTAINS(get(desk, "/feed.atom"), "<title>Verdict retracted");
    ASSERT_CONTAINS(get(desk, "/corrections/"), claim.text);
    DESK_RUN(desk, "chain", claim.text);
    ASSERT_CONTAINS(desk->out, "the verdict was retracted");
}

static void a_dropped_check_is_listed_once(void **state)
{
    struct desk *desk = *state;
    const struct desk_id old = add_claim(desk);

    rate(desk, old, "false");
    const struct desk_id better = reword(desk, old, "It cost 5 million.");
    rate(desk, better, "true");
    DESK_RUN(desk, "retract", better.text, "--all", "--erase", "--reason",
             "A minor.");
    ASSERT_CONTAINS(get(desk, "/feed.atom"), old.text);
    assert_null(strstr(answer, better.text));
    ASSERT_CONTAINS(get(desk, "/corrections/"), old.text);
    assert_null(strstr(answer, better.text));
}

static void commands_tell_of_a_takedown(void **state)
{
    static const char *const commands[] = {"chain", "show", "verify"};
    struct desk *desk = *state;
    const struct desk_id claim = add_claim(desk);
    const struct desk_id verdict = rate(desk, claim, "false");
    char path[2 * TEST_PATH_MAX];

    (void)snprintf(path, sizeof(path), "%s/proof", desk->folder);
    DESK_RUN(desk, "takedown", verdict.text);
    DESK_RUN(desk, "prove", claim.text, "-o", path);
    DESK_RUN(desk, "verify", path);
    ASSERT_CONTAINS(desk->out, "taken down by");
    assert_int_equal(remove(path), 0);
    DESK_RUN(desk, "takedown", claim.text);
    assert_null(strstr(desk->messages, "already"));
    DESK_RUN(desk, "takedown", claim.text);
    ASSERT_CONTAINS(desk->messages, "taken down already");
    for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++) {
        DESK_RUN(desk, commands[i], claim.text);
        ASSERT_CONTAINS(desk->messages, "is taken down");
    }
    assert_int_equal(DESK_TRY(desk, "prove", claim.text, "-o", path),
                     CLI_REFUSED);
    assert_int_equal(
        DESK_TRY(desk, "prove", claim.text, "--folder", "-o", path),
        CLI_REFUSED);
    ASSERT_CONTAINS(desk->messages, "taken down");
    DESK_RUN(desk, "takedown", claim.text, "--undo");
    DESK_RUN(desk, "prove", claim.text, "-o", path);
}

static const char *import_ferry(struct desk *desk, const char *text)
{
    char table[256];

    (void)snprintf(table, sizeof(table),
                   "claim,rating,rationale,published,url,sources\n"
                   "%s,False,It "
                   "costs.,2020-03-05,https://harbor.example/ferry,https://"
                   "a.example/fares\n",
                   text);
    return desk_import(desk, table, "");
}

static void expect_same_verdict(struct desk *desk, const char *text)
{
    assert_string_equal(desk_column(desk, "claim"), text);
    assert_string_equal(desk_column(desk, "published"), "2020-03-05");
    assert_string_equal(desk_column(desk, "url"),
                        "https://harbor.example/ferry");
    ASSERT_CONTAINS(page(desk, "claim", desk_newest(desk, ASSAY_KIND_CLAIM)),
                    "<title>False");
    assert_null(strstr(answer, "changed its verdict"));
    assert_null(strstr(answer, ">Changed<"));
    DESK_RUN(desk, "show", desk_newest(desk, ASSAY_KIND_VERDICT).text);
    ASSERT_CONTAINS(desk->out, "source1");
    assert_string_equal(import_ferry(desk, text), "here");
}

static void a_typing_error_does_not_change_the_verdict(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(import_ferry(desk, "The fery is fre"), "new");
    assert_string_equal(import_ferry(desk, "The fery is free"), "changed");
    expect_same_verdict(desk, "The fery is free");
    struct desk_id claim =
        reword(desk, desk_newest(desk, ASSAY_KIND_CLAIM), "The ferry is free");
    assert_int_equal(
        DESK_TRY(desk, "verdict", "add", claim.text, "--rationale", "New."),
        CLI_USAGE);
    DESK_RUN(desk, "verdict", "add", claim.text);
    expect_same_verdict(desk, "The ferry is free");
    assert_int_equal(DESK_TRY(desk, "verdict", "add", claim.text), CLI_USAGE);
    claim = reword(desk, claim, "Our ferry is free");
    assert_string_equal(import_ferry(desk, "The ferry is free"), "here");
    assert_string_equal(import_ferry(desk, "Our ferry is free"), "changed");
    expect_same_verdict(desk, "Our ferry is free");
    rate(desk, reword(desk, claim, "A ferry is free"), "false");
    ASSERT_CONTAINS(page(desk, "claim", claim), "changed its verdict");
}

static void the_same_verdict_keeps_its_day(void **state)
{
    struct desk *desk = *state;
    const struct desk_id old = add_claim(desk);
    const struct desk_id verdict = rate(desk, old, "false");

    desk->now_s += DESK_DAY_S;
    const struct desk_id claim = reword(desk, old, "It cost 50 millions.");
    DESK_RUN(desk, "takedown", verdict.text);
    assert_int_equal(DESK_TRY(desk, "verdict", "add", claim.text), CLI_REFUSED);
    DESK_RUN(desk, "takedown", verdict.text, "--undo");
    DESK_RUN(desk, "verdict", "add", claim.text);
    assert_string_equal(desk_column(desk, "published"), "2025-06-15");
}

static void a_draft_verdict_follows_its_claim(void **state)
{
    struct desk *desk = *state;

    DESK_RUN(desk, "team", "profile", "--hold", "yes");
    const struct desk_id old = add_claim(desk);
    rate(desk, old, "false");
    const struct desk_id claim = reword(desk, old, "It cost 5 million.");
    DESK_RUN(desk, "verdict", "add", claim.text, "--publish");
    ASSERT_CONTAINS(page(desk, "claim", claim), "<title>False");
    assert_null(strstr(answer, "50 million"));
}

static void an_erased_verdict_has_no_day_of_publication(void **state)
{
    struct desk *desk = *state;
    const struct desk_id claim = add_claim(desk);

    DESK_RUN(desk, "verdict", "add", claim.text, "--rating", "true",
             "--rationale", "Tim counted.", "--published", "2025-03-02");
    rate(desk, claim, "false");
    DESK_RUN(desk, "blackout", claim.text, "--words", "Tim");
    ASSERT_CONTAINS(page(desk, "claim", claim), "original date are no longer");
    assert_null(strstr(answer, " published: "));
}

/* Signs a draft whose text is "Wombat" and the name of its kind. */
static struct desk_id write_draft(struct desk *desk, uint64_t kind,
                                  const struct assay_about about[3])
{
    struct cli_context *context = desk_context(desk);
    struct cli_signer signer = {.secret = NULL};
    struct store_batch *batch = NULL;
    static struct cli_builder builder;
    struct assay_id id;
    char text[64];

    (void)snprintf(text, sizeof(text), "Wombat%s", assay_kind_name(kind));
    cli_builder_begin(&builder, (enum assay_kind)kind);
    for (size_t i = 0; i < 3 && about[i].relation != 0; i++) {
        builder.store.about[builder.store.about_count++] = about[i];
    }
    assay_note_write(&(struct assay_note){assay_bytes_of(text)}, builder.salt,
                     &builder.writer);
    assert_int_equal(cli_builder_end(&builder), CLI_DONE);
    assert_int_equal(cli_signer_choose(context, false, &signer), CLI_DONE);
    assert_int_equal(cli_signer_unlock(context, &signer), CLI_DONE);
    assert_int_equal(cli_context_batch(context, &batch), CLI_DONE);
    builder.store.grant_id = signer.grant;
    builder.store.time_s = desk->now_s;
    assert_int_equal(store_author_write(batch, &builder.store,
                                        signer.secret->bytes, &id, NULL),
                     ASSAY_OK);
    assert_int_equal(cli_context_batch_end(context, batch, CLI_DONE), CLI_DONE);
    cli_signer_clear(&signer);
    return desk_newest(desk, (enum assay_kind)kind);
}

static bool removal_reaches(struct desk *desk, struct desk_id claim,
                            struct desk_id record)
{
    struct store_view *view = desk_view(desk);
    struct store_lineage_entry wording = {.id = claim.id};
    struct store_lsn_set all;
    uint64_t lsn = 0;

    assert_int_equal(store_lsn_of(view, &record.id, &lsn), ASSAY_OK);
    assert_int_equal(store_removal_gather(view,
                                          &(struct store_lineage){&wording, 1},
                                          &desk->team.id, &all),
                     ASSAY_OK);
    const bool reaches = store_lsn_set_has(&all, lsn);

    store_lsn_set_clear(&all);
    return reaches;
}

static void each_reply_is_listed_and_found_as_its_row_says(void **state)
{
    struct desk *desk = *state;
    const struct desk_id claim = add_claim(desk);
    const struct desk_id verdict = rate(desk, claim, "false");
    const struct desk_id other =
        DESK_RUN(desk, "claim", "add", "--text", "No.");
    char word[64];

    for (uint64_t kind = assay_kind_next(0); kind != 0;
         kind = assay_kind_next(kind)) {
        const struct assay_kind_row *row = assay_kind_row(kind);
        const bool is_on_claim = assay_kind_replies_to(kind, ASSAY_KIND_CLAIM);
        struct assay_about about[3] = {
            {ASSAY_REL_ON, is_on_claim ? claim.id : verdict.id},
            {ASSAY_REL_HELD_FOR, desk->team.id}};

        if (!assay_kind_is_check_reply(kind) || row->body != ASSAY_BODY_NOTE) {
            continue;
        }
        if ((row->about_one & assay_relation_bit(ASSAY_REL_REPEATS)) != 0) {
            about[2] = (struct assay_about){ASSAY_REL_REPEATS, other.id};
        }
        const struct desk_id draft = write_draft(desk, kind, about);

        assert_true(removal_reaches(desk, claim, draft));
        assert_int_equal(DESK_TRY(desk, "list", "waiting"), CLI_DONE);
        (void)snprintf(word, sizeof(word), "%.14s", draft.text);
        ASSERT_CONTAINS(desk->out, word);
        (void)snprintf(word, sizeof(word), "Wombat%s", row->name);
        assert_int_equal(DESK_TRY(desk, "search", word) == CLI_DONE,
                         row->is_searched);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(a_check_is_dated_by_its_publication),
        DESK_TEST(each_reply_is_listed_and_found_as_its_row_says),
        DESK_TEST(a_rating_stays_with_its_text),
        DESK_TEST(an_address_leads_over_more_wordings_than_are_joined),
        DESK_TEST(what_was_taken_back_is_not_unchecked),
        DESK_TEST(a_dropped_check_is_listed_once),
        DESK_TEST(commands_tell_of_a_takedown),
        DESK_TEST(a_typing_error_does_not_change_the_verdict),
        DESK_TEST(the_same_verdict_keeps_its_day),
        DESK_TEST(a_draft_verdict_follows_its_claim),
        DESK_TEST(an_erased_verdict_has_no_day_of_publication),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
