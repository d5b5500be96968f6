/* SPDX-License-Identifier: Apache-2.0 */
/* A read that fails, whichever it is, never changes an answer. */
#include "desk.h"

#include "store/reads.h"
#include "web/site/answer.h"

#include <stdio.h>

static struct web_response get(struct desk *desk, const char *path,
                               struct store_reads *reads)
{
    const struct present_room room = {.ledger = desk->ledger,
                                      .url = "https://harbor.example/"};
    const struct web_request request = {
        .method = "GET", .path = path, .now_s = desk->now_s};
    struct web_response response = {0};

    store_reads_use(reads);
    web_answer(&room, &request, &response);
    store_reads_use(NULL);
    return response;
}

static struct desk_id add_check(struct desk *desk, const char *text)
{
    const struct desk_id claim = DESK_RUN(desk, "claim", "add", "--text", text);

    DESK_RUN(desk, "source", "add", claim.text, "--stance", "refutes", "--url",
             "https://a.example/");
    DESK_RUN(desk, "verdict", "add", claim.text, "--rating", "false",
             "--rationale", "We counted.");
    return claim;
}

/* Each stopped request is followed by a whole one, which would show what the
 * first has left in a cache. */
static void stop_at_each_read(struct desk *desk, const char *path)
{
    struct web_response right = get(desk, path, NULL);
    struct store_reads reads = {.err = ASSAY_E_STOPPED};

    for (uint64_t budget = 1; reads.err != ASSAY_OK; budget++) {
        reads = (struct store_reads){.budget = budget};
        struct web_response stopped = get(desk, path, &reads);
        struct web_response whole = get(desk, path, NULL);

        assert_int_equal(stopped.status,
                         reads.err == ASSAY_OK ? right.status : 500);
        assert_true(assay_bytes_equal(assay_buffer_bytes(&whole.body),
                                      assay_buffer_bytes(&right.body)));
        web_response_clear(&stopped);
        web_response_clear(&whole);
    }
    web_response_clear(&right);
}

static void a_failed_read_fails_the_page(void **state)
{
    static const char *const forms[] = {"/claim/%s/", "/card/%s/",
                                        "/api/v1/claims/%s/proof"};
    struct desk *desk = *state;
    const struct desk_id claims[] = {add_check(desk, "It cost 50 million."),
                                     add_check(desk, "Tilly stole a goat.")};
    char path[2 * ASSAY_ID_TEXT_MAX];

    DESK_RUN(desk, "takedown", claims[1].text);
    DESK_RUN(desk, "team", "profile", "--hold", "yes");
    (void)add_check(desk, "This is a draft.");
    (void)desk_context(desk);
    stop_at_each_read(desk, "/");
    stop_at_each_read(desk, "/feed.atom");
    for (size_t i = 0; i < 2 * sizeof(forms) / sizeof(forms[0]); i++) {
        const char *form = forms[i / 2];
        const size_t len = strcspn(form, "%");

        (void)snprintf(path, sizeof(path), "%.*s%s%s", (int)len, form,
                       claims[i % 2].text, form + len + 2);
        stop_at_each_read(desk, path);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(a_failed_read_fails_the_page),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
