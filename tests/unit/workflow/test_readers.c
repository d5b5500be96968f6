/* SPDX-License-Identifier: Apache-2.0 */
/* The date, the wording and the state that readers get of a check. */
#include "desk.h"

#include "web/site/answer.h"

#include <stdio.h>

static char answer[1 << 20];

/* The room's answer, until the next call. */
static const char *get(struct desk *desk, const char *path)
{
    const struct web_room room = {.ledger = desk->ledger,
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
    ASSERT_CONTAINS(strstr(answer, "published: false"), "entered the claim");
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
                    "<title>True – “It cost 5 million.”");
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
                    "<title>Reworded, not rated again – “Wording 66.”");
    rate(desk, last, "true");
    ASSERT_CONTAINS(page(desk, "claim", first), "<title>True – “Wording 66.”");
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(a_check_is_dated_by_its_publication),
        DESK_TEST(a_rating_stays_with_its_text),
        DESK_TEST(an_address_leads_over_more_wordings_than_are_joined),
        DESK_TEST(what_was_taken_back_is_not_unchecked),
        DESK_TEST(a_dropped_check_is_listed_once),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
