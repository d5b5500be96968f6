/* SPDX-License-Identifier: Apache-2.0 */
/* What a takedown, a hiding and an erasure cover: in rooms, imports and
 * exports. */
#include "desk.h"

#include "cli/erasing.h"
#include "store/desk/decision.h"
#include "store/desk/node_rights.h"
#include "store/public/cover.h"
#include "store/write/erase_aside.h"

#define HEADER "Claim,Rating,URL,Explanation\n"
#define ARTICLE "https://harbor.example/1"
#define WORDS "Pupil Zora Quill stole the the school bus"
#define MENDED "Pupil Zora Quill stole the school bus"
#define ROW(claim, url) HEADER claim ",False," url ",It was parked.\n"
#define OWN "own = yes\n"

struct check {
    struct desk_id claim;
    struct desk_id verdict;
};

static struct desk_id judge(struct desk *desk, struct desk_id claim)
{
    DESK_RUN(desk, "verdict", "add", claim.text, "--rating", "false",
             "--rationale", "It was parked.", "--review-url", ARTICLE);
    return desk_newest(desk, ASSAY_KIND_VERDICT);
}

static struct check write_check(struct desk *desk)
{
    const struct desk_id claim =
        DESK_RUN(desk, "claim", "add", "--text", WORDS);

    return (struct check){claim, judge(desk, claim)};
}

static struct desk_id reword(struct desk *desk, struct desk_id old)
{
    const struct desk_id claim =
        DESK_RUN(desk, "claim", "add", "--text", "A bus was stolen.");

    DESK_RUN(desk, "link", claim.text, "replaces", old.text);
    return claim;
}

static bool is_readable(struct desk *desk, struct desk_id record)
{
    struct store_visibility room = {.ledger = desk->ledger,
                                    .view = desk_view(desk),
                                    .team = &desk->team.id};
    struct store_row row;

    assert_int_equal(store_view_by_id(room.view, &record.id, &row), ASSAY_OK);
    const bool gives_body = store_visibility_gives_body(&room, &row.record);

    assert_int_equal(room.err, ASSAY_OK);
    store_visibility_clear(&room);
    return gives_body && row.record.body.data != NULL;
}

static void send_all(struct desk *from, struct desk *to)
{
    const char *path = desk_file(from, "all.assay", "");

    assert_int_equal(remove(path), 0);
    DESK_RUN(from, "export", "--all", "-o", path);
    (void)DESK_TRY(to, "trust", "add", from->team.text);
    DESK_RUN(to, "import", path);
}

static struct desk_id admit(struct desk *desk, const char *role)
{
    const struct desk_id key =
        DESK_RUN(desk, "key", "new", "--name", role, "--no-passphrase");

    DESK_RUN(desk, "team", "member", key.text, "--name", role, "--role", role);
    return key;
}

static void a_takedown_covers_all_wordings_until_it_is_undone(void **state)
{
    struct desk *desk = *state;
    const struct check check = write_check(desk);
    struct desk_id last = reword(desk, check.claim);

    DESK_RUN(desk, "takedown", last.text, "--dry-run");
    ASSERT_CONTAINS(desk->out, "would be taken down");
    assert_true(is_readable(desk, check.verdict));
    DESK_RUN(desk, "takedown", last.text);
    assert_false(is_readable(desk, check.claim));
    assert_false(is_readable(desk, check.verdict));
    DESK_RUN(desk, "takedown", check.claim.text);
    for (int i = 0; i < 66; i++) {
        last = reword(desk, last);
    }
    assert_false(is_readable(desk, check.verdict));
    assert_false(is_readable(desk, last));
    DESK_RUN(desk, "takedown", last.text, "--undo");
    assert_true(is_readable(desk, check.verdict));
    assert_true(is_readable(desk, last));
    assert_int_equal(DESK_TRY(desk, "takedown", last.text, "--undo"), CLI_NO);
}

static void only_an_editors_apart_frees_a_wording(void **state)
{
    struct desk *desk = *state;
    const struct check check = write_check(desk);
    const struct desk_id later = reword(desk, check.claim);
    const struct desk_id link = desk_newest(desk, ASSAY_KIND_LINK);

    admit(desk, "checker");
    DESK_RUN(desk, "takedown", check.claim.text);
    DESK_RUN(desk, "retract", link.text, "--reason", "Wrong.", "--erase");
    desk->as = "checker";
    DESK_RUN(desk, "link", later.text, "apart", check.claim.text);
    assert_int_equal(DESK_TRY(desk, "takedown", later.text), CLI_REFUSED);
    assert_int_equal(DESK_TRY(desk, "takedown", later.text, "--undo"),
                     CLI_REFUSED);
    assert_false(is_readable(desk, later));
    desk->as = "root";
    DESK_RUN(desk, "link", later.text, "apart", check.claim.text);
    assert_true(is_readable(desk, later));
    assert_false(is_readable(desk, check.claim));
}

static void a_takedown_falls_with_its_key(void **state)
{
    struct desk *desk = *state;
    const struct check check = write_check(desk);
    const struct desk_id key = admit(desk, "editor");

    desk->as = "editor";
    const struct desk_id good =
        DESK_RUN(desk, "claim", "add", "--text", "Good.");

    DESK_RUN(desk, "takedown", check.claim.text);
    desk->as = "root";
    DESK_RUN(desk, "team", "revoke", key.text, "--last", good.text,
             "--dry-run");
    ASSERT_CONTAINS(desk->out, "would no longer be taken down");
    assert_false(is_readable(desk, check.verdict));
    DESK_RUN(desk, "team", "revoke", key.text, "--last", good.text);
    assert_true(is_readable(desk, check.verdict));
}

static void a_check_stays_down_until_the_last_good_arrives(void **state)
{
    struct desk *desk = *state;
    struct desk *hill = desk_other(desk);
    const struct check down = write_check(desk);
    const struct check up = write_check(desk);
    const struct desk_id key = admit(desk, "editor");
    const char *path = desk_file(desk, "root.assay", "");
    struct store_row row;

    desk->as = "editor";
    DESK_RUN(desk, "takedown", down.claim.text);
    send_all(desk, hill);
    const struct desk_id good =
        DESK_RUN(desk, "claim", "add", "--text", "Good.");

    desk->as = "root";
    const struct desk_id end =
        DESK_RUN(desk, "team", "revoke", key.text, "--last", good.text);

    assert_int_equal(remove(path), 0);
    DESK_RUN(desk, "export", up.claim.text, "-o", path);
    DESK_RUN(hill, "import", path);
    assert_non_null(desk_body(hill, end).data);
    assert_int_equal(store_view_by_id(desk_view(hill), &good.id, &row),
                     ASSAY_E_NOT_FOUND);
    assert_false(is_readable(hill, down.verdict));
}

static void a_partner_drops_our_records_and_keeps_its_own(void **state)
{
    struct desk *desk = *state;
    struct desk *hill = desk_other(desk);
    const struct check check = write_check(desk);

    send_all(desk, hill);
    const struct desk_id theirs = judge(hill, check.claim);

    send_all(hill, desk);
    assert_true(is_readable(desk, theirs));
    DESK_RUN(desk, "takedown", check.claim.text, "--reason", "A \"minor\".");
    DESK_RUN(desk, "room", "list");
    ASSERT_CONTAINS(desk->out, "\"minor\"");
    send_all(desk, hill);
    assert_false(is_readable(desk, theirs));
    assert_true(is_readable(hill, theirs));
    assert_false(is_readable(hill, check.claim));
    assert_false(is_readable(hill, check.verdict));
    DESK_RUN(hill, "room", "list");
    ASSERT_CONTAINS(hill->out, "by Harbor");
    assert_null(strstr(hill->out, "minor"));
    DESK_RUN(desk, "erase", check.claim.text, "--reason", "Order.");
    assert_null(desk_body(desk, desk_newest(desk, ASSAY_KIND_NOTE)).data);
}

static void another_desk_neither_takes_ours_down_nor_widens_it(void **state)
{
    struct desk *desk = *state;
    struct desk *hill = desk_other(desk);
    const struct check down = write_check(desk);
    const struct check up = write_check(desk);

    DESK_RUN(desk, "takedown", down.claim.text);
    send_all(desk, hill);
    DESK_RUN(hill, "takedown", up.claim.text);
    (void)DESK_TRY(hill, "link", up.claim.text, "replaces", down.claim.text);
    send_all(hill, desk);
    assert_true(is_readable(desk, up.verdict));
    assert_false(is_readable(hill, up.verdict));
}

static void hiding_and_taking_down_are_undone_separately(void **state)
{
    struct desk *desk = *state;
    const struct check check = write_check(desk);

    DESK_RUN(desk, "takedown", check.claim.text);
    DESK_RUN(desk, "hide", check.claim.text);
    DESK_RUN(desk, "hide", check.claim.text, "--undo");
    assert_false(is_readable(desk, check.claim));
    DESK_RUN(desk, "hide", check.claim.text);
    DESK_RUN(desk, "takedown", check.claim.text, "--undo");
    assert_false(is_readable(desk, check.claim));
}

static void an_operator_covers_later_wordings_only(void **state)
{
    static const char *const commands[] = {"hide", "erase"};
    struct desk *desk = *state;

    for (size_t i = 0; i < 2; i++) {
        const struct desk_id first = write_check(desk).claim;
        const struct desk_id second = reword(desk, first);

        DESK_RUN(desk, commands[i], first.text, "--reason=Old.",
                 i == 1 ? "--keep-check" : NULL);
        assert_true(is_readable(desk, second));
        desk->now_s += 10;
        DESK_RUN(desk, commands[i], second.text, "--reason", "Current.");
        const struct desk_id last = reword(desk, reword(desk, second));

        assert_false(is_readable(desk, last));
        DESK_RUN(desk, "hide", last.text, "--undo");
        assert_true(is_readable(desk, last));
    }
}

static void hiding_again_frees_nothing(void **state)
{
    struct desk *desk = *state;
    const struct desk_id first = write_check(desk).claim;

    DESK_RUN(desk, "hide", first.text);
    const struct desk_id second = reword(desk, first);

    desk->now_s += 10;
    DESK_RUN(desk, "hide", first.text, "--reason", "Another reason.");
    assert_false(is_readable(desk, second));
}

static void a_covered_check_is_in_no_import_or_export(void **state)
{
    static const char *const commands[] = {"hide", "takedown"};
    struct desk *desk = *state;
    const struct check check = write_check(desk);

    for (size_t i = 0; i < 2; i++) {
        DESK_RUN(desk, commands[i], check.claim.text);
        desk->is_forced = i == 1;
        assert_string_equal(desk_import(desk, ROW(MENDED, ARTICLE), OWN),
                            "waiting");
        assert_string_equal(
            desk_import(desk, ROW("Z. Q. is a thief", ARTICLE "/?utm_source=x"),
                        OWN),
            "waiting");
        assert_string_equal(
            desk_import(desk, ROW(WORDS, ARTICLE "-moved"), OWN), "waiting");
        assert_string_equal(desk_column(desk, "claim"), "");
        DESK_RUN(desk, "export", "--feed", desk->team.text);
        assert_null(strstr(desk->out, "Zora"));
        assert_int_equal(
            DESK_TRY(desk, "export", "--claimreview", check.verdict.text),
            CLI_REFUSED);
        assert_int_equal(DESK_TRY(desk, "export", check.claim.text, "-o",
                                  desk_file(desk, "one.assay", "")),
                         CLI_REFUSED);
        DESK_RUN(desk, commands[i], check.claim.text, "--undo");
    }
    DESK_RUN(desk, "hide", desk->team.text);
    assert_string_equal(desk_column(desk, "claim"), WORDS);
}

static void the_file_of_another_check_lacks_covered_words(void **state)
{
    struct desk *desk = *state;
    struct desk *hill = desk_other(desk);
    const struct check down = write_check(desk);
    const struct check up = write_check(desk);
    const char *path = desk_file(desk, "one.assay", "");

    assert_int_equal(remove(path), 0);
    DESK_RUN(desk, "takedown", down.claim.text);
    DESK_RUN(desk, "export", up.claim.text, "-o", path);
    DESK_RUN(hill, "import", path);
    assert_null(desk_body(hill, down.claim).data);
    assert_non_null(desk_body(hill, up.claim).data);
}

static void a_mended_row_without_an_address_stays_out(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, ROW(WORDS, ""), OWN), "new");
    DESK_RUN(desk, "takedown", desk_newest(desk, ASSAY_KIND_CLAIM).text);
    assert_string_equal(desk_import(desk, ROW(MENDED, ""), OWN), "waiting");
    assert_string_equal(desk_import(desk, ROW("The pier sinks", ""), OWN),
                        "new");
}

static void an_old_export_brings_nothing_erased_back(void **state)
{
    struct desk *desk = *state;
    const struct check check = write_check(desk);
    const struct desk_id source =
        DESK_RUN(desk, "source", "add", check.claim.text, "--url",
                 "https://school.example/zora", "--stance", "refutes");
    const struct assay_bytes old = desk_export(desk, false, NULL);

    DESK_RUN(desk, "erase", source.text, "--reason", "Order.");
    assert_string_equal(desk_import_file(desk, "old.csv", old, OWN), "here");
    DESK_RUN(desk, "erase", check.claim.text, "--all", "--reason", "Order.");
    assert_string_equal(desk_import_file(desk, "old.csv", old, OWN),
                        "kept-out");
    assert_string_equal(desk_import(desk, ROW(MENDED, ARTICLE), OWN),
                        "kept-out");
    desk->is_forced = true;
    assert_string_equal(desk_import(desk, ROW(MENDED, ARTICLE), OWN),
                        "kept-out");
}

static void a_retraction_keeps_its_article_out_of_other_ledgers(void **state)
{
    struct desk *desk = *state;
    struct desk *laptop = desk_other(desk);
    const struct check check = write_check(desk);
    const struct desk_id key =
        DESK_RUN(laptop, "key", "new", "--name", "ben", "--no-passphrase");

    DESK_RUN(desk, "team", "member", key.text, "--name", "Ben", "--role",
             "editor");
    DESK_RUN(desk, "retract", check.claim.text, "--erase", "--all", "--reason",
             "Private.");
    send_all(desk, laptop);
    laptop->as = "ben";
    laptop->team = desk->team;
    assert_string_equal(desk_import(laptop, ROW(MENDED, ARTICLE), OWN),
                        "kept-out");
}

static void erasing_an_import_takes_its_corrections_along(void **state)
{
    struct desk *desk = *state;

    assert_string_equal(desk_import(desk, ROW(WORDS, ARTICLE), OWN), "new");
    const struct desk_id import = desk_newest(desk, ASSAY_KIND_IMPORT);
    const struct desk_id later =
        reword(desk, desk_newest(desk, ASSAY_KIND_CLAIM));
    const struct desk_id verdict = judge(desk, later);

    DESK_RUN(desk, "retract", import.text, "--erase", "--reason", "Private.");
    ASSERT_CONTAINS(desk->messages, "corrections that stay: 2");
    DESK_RUN(desk, "retract", import.text, "--erase", "--all", "--reason",
             "Private.");
    assert_null(desk_body(desk, later).data);
    assert_null(desk_body(desk, verdict).data);
}

static void a_takedown_holds_if_words_and_address_change(void **state)
{
    static const char *const rows[] = {
        ROW(MENDED, ""), ROW(MENDED, ARTICLE "#top"),
        ROW(MENDED, ARTICLE "-new"), HEADER MENDED ",True,,It was taken.\n"};
    struct desk *desk = *state;
    const struct check check = write_check(desk);

    DESK_RUN(desk, "takedown", check.claim.text);
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        assert_string_equal(desk_import(desk, rows[i], OWN), "waiting");
    }
    DESK_RUN(desk, "erase", check.claim.text, "--all", "--reason", "An order.");
    desk->is_forced = true;
    assert_string_equal(desk_import(desk, ROW(WORDS, ARTICLE), OWN),
                        "kept-out");
}

static void a_blackout_holds_if_words_and_address_change(void **state)
{
    struct desk *desk = *state;

    DESK_RUN(desk, "blackout", write_check(desk).claim.text, "--words",
             "Zora Quill");
    assert_string_equal(desk_import(desk, ROW(MENDED, ""), OWN), "waiting");
    assert_string_equal(desk_import(desk, ROW(MENDED, ARTICLE "-new"), OWN),
                        "waiting");
    assert_string_equal(
        desk_import(desk, ROW("Mayor Zora Quill has raised taxes", ARTICLE "2"),
                    OWN),
        "new");
}

static void writing_the_article_anew_gives_a_warning(void **state)
{
    struct desk *desk = *state;

    DESK_RUN(desk, "takedown", write_check(desk).claim.text);
    (void)write_check(desk);
    ASSERT_CONTAINS(desk->messages, "the article of a check");
}

static void send_erasure(struct desk *desk, struct desk_id team,
                         struct desk_id record)
{
    const struct assay_key node = {{7}};
    const struct store_decision erasure = {.sort = STORE_DECISION_ERASED,
                                           .id = record.id,
                                           .at_s = 1,
                                           .is_on = true};
    struct assay_buffer piece = {0};

    (void)desk_context(desk);
    store_decision_add(&piece, &erasure);
    assert_int_equal(store_decisions_merge_from(desk->ledger, &team.id, &node,
                                                assay_buffer_bytes(&piece),
                                                desk->now_s),
                     ASSAY_OK);
    assay_buffer_clear(&piece);
}

static void only_a_node_that_an_editor_added_decides(void **state)
{
    static const char *const roles[] = {"checker", "archivist", "editor"};
    struct desk *desk = *state;
    char text[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < sizeof(roles) / sizeof(*roles); i++) {
        const struct desk_id key = admit(desk, roles[i]);
        const bool is_editor = strcmp(roles[i], "editor") == 0;
        struct assay_key node;

        memcpy(node.bytes, key.id.hash, sizeof(node.bytes));
        assay_id_format(ASSAY_ID_NODE, node.bytes, text);
        desk->as = roles[i];
        DESK_RUN(desk, "desk", "add", text);
        desk->as = "root";
        assert_int_equal(
            store_node_right_in(desk_view(desk), &desk->team.id, &node),
            is_editor ? STORE_NODE_DECIDES : STORE_NODE_FOLLOWS);
    }
}

static void an_erasure_that_comes_before_its_record_lies_aside(void **state)
{
    struct desk *desk = *state;
    struct desk *host = desk_other(desk);
    const struct desk_id key =
        DESK_RUN(host, "key", "new", "--name", "ann", "--no-passphrase");

    DESK_RUN(desk, "team", "member", key.text, "--name", "Ann", "--role",
             "checker");
    send_all(desk, host);
    host->as = "ann";
    DESK_RUN(host, "desk", "add");
    const struct check check = write_check(desk);

    send_erasure(host, desk->team, check.claim);
    send_all(desk, host);
    cli_erasing_finish(desk_context(host));
    assert_null(desk_body(host, check.claim).data);
    assert_true(store_erase_aside_has(host->ledger, &check.claim.id));
}

static void hear_erasure(struct desk *desk, struct desk_id record)
{
    send_erasure(desk, desk->team, record);
    assert_null(desk_body(desk, record).data);
}

static void another_nodes_erasure_lies_aside_from_its_arrival(void **state)
{
    struct desk *desk = *state;
    const struct check check = write_check(desk);
    const uint64_t until_s = desk->now_s + STORE_ERASE_ASIDE_S;

    hear_erasure(desk, check.claim);
    assert_false(store_erase_aside_is_due(desk_view(desk), until_s - 1));
    assert_true(store_erase_aside_is_due(desk_view(desk), until_s));
    DESK_RUN(desk, "erasures", "list");
    ASSERT_CONTAINS(desk->out, "node1");
    DESK_RUN(desk, "erase", check.claim.text, "--undo", "--reason", "A thief.");
    assert_true(is_readable(desk, check.claim));
}

static void the_operator_ends_the_time_aside(void **state)
{
    struct desk *desk = *state;
    const struct check check = write_check(desk);
    struct store_aside_sender sender;

    hear_erasure(desk, check.claim);
    DESK_RUN(desk, "erase", check.claim.text, "--reason", "Yes.", "--dry-run");
    assert_int_equal(
        store_erase_aside_sender(desk->ledger, &check.claim.id, &sender),
        ASSAY_OK);
    DESK_RUN(desk, "erase", check.claim.text, "--reason", "Yes.");
    cli_erasing_finish(desk_context(desk));
    assert_false(store_erase_aside_has(desk->ledger, &check.claim.id));
}

static void an_added_fragment_needs_an_answer(void **state)
{
    struct desk *desk = *state;
    const char *row = ROW("Zora took bus 3", ARTICLE "#a");
    const struct check check = write_check(desk);

    desk_import(desk, ROW("The pier sinks", ARTICLE "#pier"), OWN);
    DESK_RUN(desk, "takedown", check.claim.text);
    assert_string_equal(desk_import(desk, row, OWN), "waiting");
    assert_string_equal(desk_import(desk,
                                    HEADER "The pier sinks,True," ARTICLE
                                           "#pier,It does.\n",
                                    OWN),
                        "changed");
    DESK_RUN(desk, "takedown", check.claim.text, "--undo");
    DESK_RUN(desk, "erase", check.claim.text, "--reason", "An order.");
    assert_string_equal(desk_import(desk, row, OWN), "waiting");
    desk->is_forced = true;
    assert_string_equal(desk_import(desk, row, OWN), "waiting");
}

static void a_changed_fragment_needs_force(void **state)
{
#define REWORDED                                                               \
    "Zora Quill took the school bus to the far coast on Monday night"
    struct desk *desk = *state;

    desk_import(desk, ROW("Zora Quill took the school bus", ARTICLE "#a"), OWN);
    const struct desk_id claim = desk_newest(desk, ASSAY_KIND_CLAIM);
    DESK_RUN(desk, "takedown", claim.text);
    assert_string_equal(desk_import(desk, ROW(REWORDED, ARTICLE "#b"), OWN),
                        "waiting");
    assert_string_equal(desk_import(desk, ROW(REWORDED, ARTICLE), OWN),
                        "waiting");
    assert_string_equal(
        desk_import(desk, ROW("A pier sinks", ARTICLE "#c"), OWN), "new");
}

static void a_correction_keeps_date_and_article(void **state)
{
    struct desk *desk = *state;

    desk_import(
        desk, "Claim,Rating,URL,Date\n" WORDS ",False," ARTICLE ",2021-03-04\n",
        OWN);
    const struct desk_id claim = desk_newest(desk, ASSAY_KIND_CLAIM);
    DESK_RUN(desk, "verdict", "add", claim.text, "--rating", "false",
             "--rationale", "It stood.", "--correction", "A typo.");
    assert_string_equal(desk_column(desk, "url"), ARTICLE);
    assert_string_equal(desk_column(desk, "published"), "2021-03-04");
}

static void a_verdict_under_review_is_not_signed_again(void **state)
{
    struct desk *desk = *state;
    const struct check check = write_check(desk);
    const struct desk_id later = reword(desk, check.claim);
    const struct desk_id mark = DESK_RUN(
        desk, "verdict", "review", check.verdict.text, "--reason", "Doubts.");

    assert_int_equal(DESK_TRY(desk, "verdict", "add", later.text), CLI_REFUSED);
    ASSERT_CONTAINS(desk->messages, "under review");
    assert_string_equal(
        desk_import(desk, ROW("A bus was stolen.", ARTICLE), OWN), "kept-out");
    DESK_RUN(desk, "retract", mark.text, "--reason", "It stands.");
    DESK_RUN(desk, "verdict", "add", later.text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESK_TEST(a_takedown_holds_if_words_and_address_change),
        DESK_TEST(a_blackout_holds_if_words_and_address_change),
        DESK_TEST(writing_the_article_anew_gives_a_warning),
        DESK_TEST(a_takedown_covers_all_wordings_until_it_is_undone),
        DESK_TEST(only_an_editors_apart_frees_a_wording),
        DESK_TEST(a_takedown_falls_with_its_key),
        DESK_TEST(a_check_stays_down_until_the_last_good_arrives),
        DESK_TEST(a_partner_drops_our_records_and_keeps_its_own),
        DESK_TEST(another_desk_neither_takes_ours_down_nor_widens_it),
        DESK_TEST(hiding_and_taking_down_are_undone_separately),
        DESK_TEST(an_operator_covers_later_wordings_only),
        DESK_TEST(a_changed_fragment_needs_force),
        DESK_TEST(a_correction_keeps_date_and_article),
        DESK_TEST(an_added_fragment_needs_an_answer),
        DESK_TEST(a_verdict_under_review_is_not_signed_again),
        DESK_TEST(hiding_again_frees_nothing),
        DESK_TEST(a_covered_check_is_in_no_import_or_export),
        DESK_TEST(the_file_of_another_check_lacks_covered_words),
        DESK_TEST(a_mended_row_without_an_address_stays_out),
        DESK_TEST(an_old_export_brings_nothing_erased_back),
        DESK_TEST(a_retraction_keeps_its_article_out_of_other_ledgers),
        DESK_TEST(erasing_an_import_takes_its_corrections_along),
        DESK_TEST(another_nodes_erasure_lies_aside_from_its_arrival),
        DESK_TEST(only_a_node_that_an_editor_added_decides),
        DESK_TEST(an_erasure_that_comes_before_its_record_lies_aside),
        DESK_TEST(the_operator_ends_the_time_aside),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
