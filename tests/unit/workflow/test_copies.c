/* SPDX-License-Identifier: Apache-2.0 */
/* Every way of showing less, through every way of copying a ledger. */
#include "desk.h"

#include "protocol/messages/desk.h"
#include "store/desk/decision.h"
#include "store/desk/gate.h"
#include "store/desk/schedule.h"
#include "store/keys/node_key.h"
#include "store/mirror/recovery.h"
#include "store/mirror/round.h"
#include "store/mirror/source.h"
#include "store/mirror/start.h"
#include "store/public/visibility.h"
#include "store/teams/hosted.h"
#include "store/teams/restored.h"
#include "store/write/batch_end.h"

#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#define OK(call) assert_int_equal(call, ASSAY_OK)

/* Commands go to another ledger in the desk's folder. */
static void use(struct desk *desk, const char *name)
{
    desk_context(desk)->ledger = NULL;
    store_ledger_close(desk->ledger);
    desk->ledger = NULL;
    test_path(desk->path, desk->folder, name);
}

/* It lasts for two calls. */
static const char *file(struct desk *desk, const char *name)
{
    static char paths[2][TEST_PATH_MAX];
    static size_t turn;
    char *path = paths[turn++ % 2];

    test_path(path, desk->folder, name);
    return path;
}

static struct store_ledger *open_ledger(struct desk *desk, const char *name)
{
    struct store_ledger *ledger = NULL;

    OK(store_ledger_open(file(desk, name), STORE_WRITE, &ledger, NULL));
    return ledger;
}

static void go_on_in(struct desk *desk, const char *name)
{
    use(desk, name);
    desk->ledger = open_ledger(desk, name);
}

static void restore_as(struct desk *desk, const char *name, const char *backup)
{
    use(desk, name);
    DESK_RUN(desk, "restore", file(desk, backup));
    go_on_in(desk, name);
}

static struct store_batch *begin(struct desk *desk)
{
    struct store_batch *batch = NULL;

    OK(store_batch_begin(desk_context(desk)->ledger, desk->now_s, &batch));
    return batch;
}

static void put_tie(struct desk *desk, enum store_partner_sort sort,
                    struct desk_id team, bool is_ended)
{
    const struct store_partner entry = {.desk = desk->team.id,
                                        .sort = sort,
                                        .team = team.id,
                                        .is_ended = is_ended};
    struct store_batch *batch = begin(desk);

    OK(store_batch_end(batch, store_partner_put(batch, &entry)));
}

static struct desk_id add_claim(struct desk *desk)
{
    return DESK_RUN(desk, "claim", "add", "--text", "The pier is closed.");
}

/* Of a team that only has to be told from others. */
static struct desk_id add_team(struct desk *desk, const char *name)
{
    struct desk *other = desk->other != NULL ? desk->other : desk_other(desk);

    DESK_RUN(other, "key", "new", "--name", name, "--no-passphrase");
    other->as = name;
    const struct desk_id team = DESK_RUN(other, "team", "found", "--hold", "no",
                                         "--name", name, "--no-passphrase");

    DESK_RUN(other, "export", "--all", "-o", file(desk, name));
    DESK_RUN(desk, "import", file(desk, name));
    return team;
}

static bool reads(struct desk *desk, struct desk_id record)
{
    struct store_visibility room = {.ledger = desk->ledger,
                                    .view = desk_view(desk)};
    struct store_row row;

    OK(store_view_by_id(room.view, &record.id, &row));
    const bool is_read = row.record.body.data != NULL &&
                         store_visibility_gives_body(&room, &row.record);

    OK(room.err);
    store_visibility_clear(&room);
    return is_read;
}

static unsigned shown_of(struct desk *desk, struct desk_id team)
{
    struct store_visibility room = {.ledger = desk->ledger,
                                    .view = desk_view(desk)};
    const unsigned shows = store_visibility_of_team(&room, &team.id);

    OK(room.err);
    store_visibility_clear(&room);
    return shows;
}

static bool counts(struct desk *desk, struct desk_id team)
{
    return (shown_of(desk, team) & STORE_SHOWS_VERDICTS) != 0;
}

static bool is_released(struct desk *desk, struct desk_id page)
{
    struct store_choice choice;

    return store_choice_get(desk_view(desk), STORE_CHOICE_RELEASED, &page.id,
                            &choice) == ASSAY_OK;
}

static bool has_joined(struct desk *desk, struct desk_id keeper)
{
    struct store_partner entry = {
        .desk = desk->team.id, .sort = STORE_ALLIANCE, .team = keeper.id};

    return store_partner_find(desk_view(desk), 0, &entry) == ASSAY_OK;
}

/* --- The sorts */

enum {
    KEPT,
    HIDDEN,
    ERASED,
    OMITTED,
    LIMITED,
    UNRELEASED,
    PARTED,
    LEFT,
    HEARD,
    SEPARATED,
    CASE_COUNT
};

static struct {
    const char *sort; /* In store/contents.c. */
    bool (*is_shown)(struct desk *desk, struct desk_id subject);
    struct desk_id subject;
} cases[CASE_COUNT] = {
    [KEPT] = {"trusted team", .is_shown = counts},
    [HIDDEN] = {"hiding", .is_shown = reads},
    [ERASED] = {"erasure", .is_shown = reads},
    [OMITTED] = {"shown or omitted team", .is_shown = counts},
    [LIMITED] = {"shown or omitted team", .is_shown = counts},
    [UNRELEASED] = {"undone release", .is_shown = is_released},
    [PARTED] = {"partner", .is_shown = counts},
    [LEFT] = {"alliance", .is_shown = has_joined},
    [HEARD] = {"hiding from another node", .is_shown = counts},
    [SEPARATED] = {"partner", .is_shown = counts},
};

/* Without these, a copy shows readers no more. */
static const char harmless[] =
    "|note on an erased row|wanted erasure|saved page to delete|"
    "log with lost records|count of erasures|released page|confirmed site|"
    "import mark|hosted desk|configured desk|room's address|"
    "code or invitation|another desk's request|undone hiding|"
    "count of decisions|waiting decision|other decision from another node|"
    "move under way|mirror's role|first node's desk|first node's hidden page|"
    "series of receipts|witnessed record|receipt|note of a restore|"
    "proof of an awaited change|";

/* What released mirrors take; they refuse any other. */
static const char mirrored[] =
    "|trusted team|erasure|hiding|shown or omitted team|released page|"
    "confirmed site|hosted desk|configured desk|room's address|partner|"
    "alliance|undone hiding|undone release|count of decisions|"
    "hiding from another node|first node's hidden page|";

static bool names(const char *list, const struct store_sort *sort)
{
    char name[64];

    (void)snprintf(name, sizeof(name), "|%s|", sort->name);
    return strstr(list, name) != NULL;
}

static void every_sort_has_a_case_or_is_harmless(void **state)
{
    const struct store_sort *sort = NULL;
    unsigned last_tag = 0;

    (void)state;
    for (size_t i = 0; (sort = store_contents_sort_at(i)) != NULL; i++) {
        bool has_case = false;

        for (size_t at = 0; at < CASE_COUNT; at++) {
            has_case |= strcmp(cases[at].sort, sort->name) == 0;
        }
        assert_true(has_case != names(harmless, sort));
        assert_true(sort->tag >= last_tag);
        last_tag = sort->tag;
    }
}

static bool mirror_gets(struct store_view *view, const struct store_sort *sort)
{
    const enum store_mirror_list list = sort->tag == STORE_LOCAL_ERASED
                                            ? STORE_MIRROR_ERASURES
                                            : STORE_MIRROR_CHOICES;
    struct store_mirror_entry entry = {.key_len = 0};

    while (store_mirror_entry_next(view, list, &entry) == ASSAY_OK) {
        if (assay_bytes_equal(entry.value, assay_bytes_of(sort->name))) {
            return true;
        }
    }
    return false;
}

static void a_mirror_gets_only_the_released_sorts(void **state)
{
    struct store_batch *batch = begin(*state);
    struct store_view *view = store_batch_view(batch);
    const struct store_sort *sort = NULL;

    for (size_t i = 0; (sort = store_contents_sort_at(i)) != NULL; i++) {
        uint8_t bytes[STORE_KEY_MAX] = {0};
        const struct assay_bytes key = {
            bytes, sort->key_len == STORE_ANY_LEN ? 4 : sort->key_len};

        bytes[sort->part_at] = sort->part;
        assert_ptr_equal(store_contents_of_key(sort->tag, key), sort);
        OK(store_local_put(view, sort->tag, key, assay_bytes_of(sort->name)));
        assert_int_equal(mirror_gets(view, sort), names(mirrored, sort));
    }
    store_batch_abort(batch);
}

static void show_all(struct desk *desk)
{
    static const char *const teams[CASE_COUNT] = {
        [KEPT] = "kept",          [OMITTED] = "omitted", [LIMITED] = "limited",
        [PARTED] = "parted",      [LEFT] = "left",       [HEARD] = "heard",
        [SEPARATED] = "separated"};

    for (size_t i = 0; i < CASE_COUNT; i++) {
        if (teams[i] == NULL) {
            continue;
        }
        cases[i].subject = add_team(desk, teams[i]);
        if (i <= OMITTED) {
            DESK_RUN(desk, "trust", "add", cases[i].subject.text);
        } else {
            put_tie(desk, i == LEFT ? STORE_ALLIANCE : STORE_PARTNER,
                    cases[i].subject, false);
        }
    }
    cases[HIDDEN].subject = add_claim(desk);
    cases[ERASED].subject = add_claim(desk);
    cases[UNRELEASED].subject =
        DESK_RUN(desk, "capture", desk_file(desk, "page.txt", "A page."),
                 "--url", "https://post.example/");
    DESK_RUN(desk, "room", "release", cases[UNRELEASED].subject.text);
}

static void show_less(struct desk *desk)
{
    const struct store_decision heard = {.sort = STORE_DECISION_HIDDEN,
                                         .id = cases[HEARD].subject.id,
                                         .at_s = desk->now_s,
                                         .is_on = true};
    struct assay_buffer piece = {0};

    DESK_RUN(desk, "hide", cases[HIDDEN].subject.text);
    DESK_RUN(desk, "erase", cases[ERASED].subject.text, "--reason", "Order.");
    DESK_RUN(desk, "room", "omit", cases[OMITTED].subject.text);
    DESK_RUN(desk, "room", "show", cases[LIMITED].subject.text, "--only",
             "objections");
    DESK_RUN(desk, "room", "release", cases[UNRELEASED].subject.text, "--undo");
    DESK_RUN(desk, "partner", "remove", "separated");
    put_tie(desk, STORE_PARTNER, cases[PARTED].subject, true);
    put_tie(desk, STORE_ALLIANCE, cases[LEFT].subject, true);
    store_decision_add(&piece, &heard);
    OK(store_decisions_merge(desk->ledger, &desk->team.id,
                             assay_buffer_bytes(&piece), desk->now_s));
    assay_buffer_clear(&piece);
}

/* The cases from first_lost on were not carried. */
static void expect_less(struct desk *desk, const char *name, size_t first_lost)
{
    go_on_in(desk, name);
    for (size_t i = 0; i < CASE_COUNT; i++) {
        if (cases[i].is_shown(desk, cases[i].subject) !=
            (i == KEPT || i >= first_lost)) {
            fail_msg("%s: case %zu, %s", name, i, cases[i].sort);
        }
    }
    assert_true(shown_of(desk, cases[LIMITED].subject) &
                STORE_SHOWS_OBJECTIONS);
}

/* --- The carriers */

static struct assay_bytes answer(struct store_ledger *ledger, uint64_t list,
                                 struct assay_bytes want)
{
    static uint8_t space[ASSAY_DESK_DATA_MAX];
    struct assay_cbor_writer piece;

    assay_cbor_writer_init(&piece, space, sizeof(space));
    OK(store_mirror_answer(ledger, list, want, &piece));
    return (struct assay_bytes){space, piece.len};
}

static void copy_to_mirror(struct desk *desk)
{
    enum store_mirror_outcome outcome = STORE_MIRROR_GOES_ON;
    uint8_t space[ASSAY_DESK_DATA_MAX];
    struct assay_cbor_writer want;

    OK(store_ledger_init(file(desk, "mirror"), NULL));
    struct store_mirror mirror = {.ledger = open_ledger(desk, "mirror")};

    OK(store_mirror_start(mirror.ledger));
    store_mirror_forget(&mirror);
    while (outcome == STORE_MIRROR_GOES_ON) {
        assay_cbor_writer_init(&want, space, sizeof(space));
        OK(store_mirror_want(&mirror, &want));
        OK(store_mirror_take(&mirror,
                             answer(desk->ledger, mirror.list,
                                    (struct assay_bytes){space, want.len}),
                             desk->now_s, &outcome));
    }
    store_mirror_forget(&mirror);
    store_ledger_close(mirror.ledger);
}

static void recover_from_mirror(struct desk *desk)
{
    struct store_recovery recovery = {.ledger = desk->ledger,
                                      .list = STORE_MIRROR_CHOICES};
    struct store_ledger *mirror = open_ledger(desk, "mirror");
    uint8_t space[ASSAY_DESK_DATA_MAX];
    struct assay_cbor_writer want;

    while (recovery.list != STORE_MIRROR_END) {
        assay_cbor_writer_init(&want, space, sizeof(space));
        store_recovery_want(&recovery, &want);
        const struct assay_bytes piece = answer(
            mirror, recovery.list, (struct assay_bytes){space, want.len});

        if (piece.len > 0) {
            assert_int_equal(
                store_recovery_take(
                    &recovery, (struct assay_bytes){piece.data, piece.len - 1},
                    desk->now_s),
                ASSAY_E_MALFORMED);
        }
        OK(store_recovery_take(&recovery, piece, desk->now_s));
    }
    store_ledger_close(mirror);
}

static void no_copy_shows_more(void **state)
{
    struct desk *desk = *state;

    show_all(desk);
    expect_less(desk, "ledger", 0);
    DESK_RUN(desk, "backup", "--all", file(desk, "before"));
    go_on_in(desk, "ledger");
    show_less(desk);
    copy_to_mirror(desk);
    DESK_RUN(desk, "desk", "backup", file(desk, "desk"));
    DESK_RUN(desk, "erasures", "export", file(desk, "list"));
    DESK_RUN(desk, "backup", "--all", file(desk, "after"));
    use(desk, "ledger");
    DESK_RUN(desk, "check", "--repair");
    expect_less(desk, "ledger", CASE_COUNT);
    expect_less(desk, "mirror", CASE_COUNT);

    restore_as(desk, "restored", "after");
    expect_less(desk, "restored", CASE_COUNT);

    restore_as(desk, "recovered", "before");
    recover_from_mirror(desk);
    expect_less(desk, "recovered", CASE_COUNT);

    restore_as(desk, "listed", "before");
    DESK_RUN(desk, "erasures", "import", file(desk, "list"));
    expect_less(desk, "listed", PARTED);

    restore_as(desk, "merged", "before");
    DESK_RUN(desk, "desk", "restore", file(desk, "desk"));
    expect_less(desk, "merged", CASE_COUNT);

    use(desk, "moved");
    DESK_RUN(desk, "desk", "restore", file(desk, "desk"));
    expect_less(desk, "moved", CASE_COUNT);
    DESK_RUN(desk, "room", "list");
    ASSERT_CONTAINS(desk->out, "limited");
    DESK_RUN(desk, "room", "show", cases[LIMITED].subject.text);
    assert_true(counts(desk, cases[LIMITED].subject));
}

/* --- Restores */

static void an_arriving_desk_is_not_shown(void **state)
{
    struct desk *desk = *state;
    const struct desk_id team = add_team(desk, "arriving");
    struct store_hosting hosting = {.team = team.id,
                                    .state = STORE_HOSTING_ARRIVING};
    struct store_batch *batch = begin(desk);

    OK(store_batch_end(batch, store_hosting_put(batch, &hosting)));
    assert_false(counts(desk, team));
    hosting.state = STORE_HOSTING_OPEN;
    batch = begin(desk);
    OK(store_batch_end(batch, store_hosting_put(batch, &hosting)));
    assert_true(counts(desk, team));
}

static enum assay_err keep_hour(struct desk *desk, struct desk_id hour)
{
    return store_schedule_keep(desk_context(desk)->ledger, &hour.id,
                               2 * DESK_NOW_S);
}

static bool sends(struct desk *desk, struct desk_id record)
{
    struct store_view *view = desk_view(desk);
    struct store_key_info node;
    struct store_row row;

    OK(store_node_key_find(desk->ledger, &node));
    OK(store_view_by_id(view, &record.id, &row));
    OK(store_gate_row(
        view, &(struct store_audience){.has_node = true, .node = node.key},
        &row));
    return row.record.body.data != NULL;
}

static void an_hour_from_a_copy_waits_for_an_editor(void **state)
{
    static const char at[] = "2035-10-09T06:00:00Z";
    struct desk *desk = *state;

    DESK_RUN(desk, "desk", "add");
    DESK_RUN(desk, "team", "profile", "--hold", "yes");
    const struct desk_id claim = add_claim(desk);
    const struct desk_id hour =
        DESK_RUN(desk, "publish", claim.text, "--at", at);

    DESK_RUN(desk, "desk", "backup", file(desk, "desk"));
    DESK_RUN(desk, "desk", "restore", file(desk, "desk"));
    assert_true(sends(desk, hour));
    DESK_RUN(desk, "backup", "--all", file(desk, "backup"));

    use(desk, "moved");
    DESK_RUN(desk, "desk", "restore", file(desk, "desk"));
    ASSERT_CONTAINS(desk->messages, "2035");
    assert_int_equal(keep_hour(desk, hour), ASSAY_E_NOT_FOUND);

    restore_as(desk, "restored", "backup");
    ASSERT_CONTAINS(desk->messages, "2035");
    assert_int_equal(keep_hour(desk, hour), ASSAY_E_NOT_FOUND);
    assert_false(sends(desk, hour));
    DESK_RUN(desk, "list", "waiting");
    ASSERT_CONTAINS(desk->out, "backup");
    DESK_RUN(desk, "retract", hour.text, "--reason", "Anew.");
    OK(keep_hour(desk, DESK_RUN(desk, "publish", claim.text, "--at", at)));
    assert_true(reads(desk, claim));
}

static void a_restored_ledger_warns_until_it_resumes(void **state)
{
    struct desk *desk = *state;

    DESK_RUN(desk, "backup", file(desk, "backup"));
    restore_as(desk, "restored", "backup");
    DESK_RUN(desk, "export", "--all", "-o", file(desk, "first"));
    ASSERT_CONTAINS(desk->messages, "resume");
    DESK_RUN(desk, "resume");
    DESK_RUN(desk, "export", "--all", "-o", file(desk, "second"));
    assert_null(strstr(desk->messages, "resume"));
}

static void a_ledger_made_from_a_desks_file_is_behind(void **state)
{
    struct desk *desk = *state;

    DESK_RUN(desk, "desk", "backup", file(desk, "desk"));
    DESK_RUN(desk, "desk", "restore", file(desk, "desk"));
    assert_int_equal(store_restored_state(desk_view(desk)),
                     STORE_NEVER_RESTORED);
    use(desk, "new");
    DESK_RUN(desk, "desk", "restore", file(desk, "desk"));
    go_on_in(desk, "new");
    assert_int_equal(store_restored_state(desk_view(desk)), STORE_BEHIND);
}

static void a_cut_list_is_named_and_its_rest_obeyed(void **state)
{
    struct desk *desk = *state;
    const struct desk_id first = add_claim(desk);
    const struct desk_id second = add_claim(desk);

    DESK_RUN(desk, "backup", "--all", file(desk, "backup"));
    go_on_in(desk, "ledger");
    DESK_RUN(desk, "erase", first.text, "--reason", "Order.");
    DESK_RUN(desk, "erase", second.text, "--reason", "Order.");
    assert_int_equal(mkdir(file(desk, "restored"), 0700), 0);
    assert_int_equal(mkdir(file(desk, "restored/erasures"), 0700), 0);
    const char *list = file(desk, "restored/erasures/cut.list");

    DESK_RUN(desk, "erasures", "export", list);
    /* The head has about 50 bytes, and each claim's entry about 140. */
    assert_int_equal(truncate(list, 250), 0);
    restore_as(desk, "restored", "backup");
    ASSERT_CONTAINS(desk->messages, "damaged");
    assert_true(reads(desk, first) != reads(desk, second));
}

static void an_unsigned_file_is_named_and_not_backed_up(void **state)
{
    struct desk *desk = *state;

    DESK_RUN(desk, "capture", desk_file(desk, "letter.txt", "Private."),
             "--unsigned");
    desk->now_s *= 2;
    use(desk, "ledger");
    DESK_RUN(desk, "check");
    ASSERT_CONTAINS(desk->messages, "captures/");
    DESK_RUN(desk, "backup", "--all", file(desk, "backup"));
    assert_int_not_equal(access(file(desk, "backup/captures"), F_OK), 0);
}

static void a_mirror_keeps_an_erased_check_out_of_imports(void **state)
{
    struct desk *desk = *state;

    DESK_RUN(desk, "backup", "--all", file(desk, "backup"));
    go_on_in(desk, "ledger");
    DESK_RUN(desk, "import",
             desk_file(desk, "sheet.csv",
                       "Claim,Rating,URL,Explanation\n"
                       "Zora stole,False,https://h.example/1,No.\n"),
             "--own", "--yes");
    DESK_RUN(desk, "erase", desk_newest(desk, ASSAY_KIND_CLAIM).text, "--all",
             "--reason", "Order.");
    copy_to_mirror(desk);
    restore_as(desk, "restored", "backup");
    recover_from_mirror(desk);
    DESK_RUN(desk, "import", "--yes", file(desk, "sheet.csv"), "--own");
    assert_false(reads(desk, desk_newest(desk, ASSAY_KIND_CLAIM)));
}

static void a_newer_list_keeps_checks_down(void **state)
{
    static const char *const newer[] = {"list", "after", "after.mdb", "ledger"};
    static const char *const copies[] = {"one", "two", "three", "four"};
    struct desk *desk = *state;
    const struct desk_id claim = add_claim(desk);
    const struct desk_id shown = add_claim(desk);

    DESK_RUN(desk, "backup", "--all", file(desk, "before"));
    go_on_in(desk, "ledger");
    const struct desk_id mended =
        DESK_RUN(desk, "claim", "correct", claim.text, "--text", "Mended.");

    DESK_RUN(desk, "takedown", mended.text);
    ASSERT_CONTAINS(desk->messages, "Other ledgers keep the text");
    DESK_RUN(desk, "takedown", shown.text);
    DESK_RUN(desk, "takedown", shown.text, "--undo");
    DESK_RUN(desk, "erasures", "export", file(desk, "list"));
    DESK_RUN(desk, "erasures", "import", file(desk, "list"));
    assert_null(strstr(desk->messages, claim.text));
    DESK_RUN(desk, "backup", file(desk, "after.mdb"));
    DESK_RUN(desk, "backup", "--all", file(desk, "after"));
    for (size_t i = 0; i < sizeof(newer) / sizeof(*newer); i++) {
        use(desk, copies[i]);
        DESK_RUN(desk, "restore", file(desk, "before"), "--erasures",
                 file(desk, newer[i]));
        ASSERT_CONTAINS(desk->messages, claim.text);
        go_on_in(desk, copies[i]);
        assert_false(reads(desk, claim));
        assert_true(reads(desk, shown));
    }
    DESK_RUN(desk, "hide", claim.text, "--undo", "--all");
    assert_true(reads(desk, claim));
    go_on_in(desk, "ledger");
    DESK_RUN(desk, "takedown", claim.text, "--undo");
    assert_true(reads(desk, mended));
}

/* --- Separations */

static void leaving_an_alliance_keeps_its_keeper_as_partner(void **state)
{
    struct desk *desk = *state;
    const struct desk_id keeper = add_team(desk, "keeper");

    put_tie(desk, STORE_PARTNER, keeper, false);
    put_tie(desk, STORE_ALLIANCE, keeper, false);
    DESK_RUN(desk, "alliance", "leave", "keeper");
    assert_false(has_joined(desk, keeper));
    assert_true(counts(desk, keeper));
    DESK_RUN(desk, "retract", desk_newest(desk, ASSAY_KIND_SEPARATION).text,
             "--reason", "A slip.");
    assert_true(has_joined(desk, keeper));
}

static void only_an_editor_takes_a_separation_back(void **state)
{
    struct desk *desk = *state;
    const struct desk_id team = add_team(desk, "former");

    put_tie(desk, STORE_PARTNER, team, false);
    DESK_RUN(desk, "partner", "remove", "former");
    put_tie(desk, STORE_PARTNER, team, false);
    assert_false(counts(desk, team));

    put_tie(desk, STORE_ASKS_PARTNER, team, false);
    desk->as = "nobody";
    assert_int_equal(DESK_TRY(desk, "partner", "accept", "former"),
                     CLI_REFUSED);
    desk->as = "root";
    DESK_RUN(desk, "partner", "accept", "former");
    assert_true(counts(desk, team));

    desk->as = "nobody";
    DESK_RUN(desk, "partner", "remove", "former");
    ASSERT_CONTAINS(desk->messages, "not signed");
    assert_false(counts(desk, team));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_sort_has_a_case_or_is_harmless),
        DESK_TEST(a_mirror_gets_only_the_released_sorts),
        DESK_TEST(no_copy_shows_more),
        DESK_TEST(an_arriving_desk_is_not_shown),
        DESK_TEST(an_hour_from_a_copy_waits_for_an_editor),
        DESK_TEST(a_restored_ledger_warns_until_it_resumes),
        DESK_TEST(a_ledger_made_from_a_desks_file_is_behind),
        DESK_TEST(a_cut_list_is_named_and_its_rest_obeyed),
        DESK_TEST(an_unsigned_file_is_named_and_not_backed_up),
        DESK_TEST(a_mirror_keeps_an_erased_check_out_of_imports),
        DESK_TEST(a_newer_list_keeps_checks_down),
        DESK_TEST(leaving_an_alliance_keeps_its_keeper_as_partner),
        DESK_TEST(only_an_editor_takes_a_separation_back),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
