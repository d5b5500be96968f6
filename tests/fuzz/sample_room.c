/* SPDX-License-Identifier: Apache-2.0 */
#include "sample_room.h"

#include "protocol/check.h"
#include "protocol/key.h"
#include "protocol/kinds/capture.h"
#include "protocol/kinds/roster.h"
#include "scratch_ledger.h"
#include "store/acts/begin.h"
#include "store/captures/capture_stage.h"
#include "store/teams/choices.h"
#include "store/teams/hosted.h"
#include "web/desk/desk.h"

#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#define PAGE "<title>Ferry</title><p>" SAMPLE_CLAIM "<p>Who has paid for that?"

/* The indexes of the two founding records in the history. */
enum desk { HARBOR, HILL };

static const uint8_t salt[ASSAY_SALT_SIZE];
static const struct assay_key node = {{1}};
static struct sample_room sample;

static void isolate(void)
{
    struct sock_filter steps[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_socket, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_landlock_create_ruleset, 1, 0),
        BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | ENOSYS)};
    const struct sock_fprog filter = {sizeof(steps) / sizeof(steps[0]), steps};

    ASSAY_CHECK(prctl(PR_SET_NO_NEW_PRIVS, 1UL, 0UL, 0UL, 0UL) == 0);
    ASSAY_CHECK(prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0);
    ASSAY_CHECK(setenv("ASSAY_PROGRAM", "/bin/false", 1) == 0);
}

static struct assay_id named(const char *name, struct assay_id id)
{
    ASSAY_CHECK(sample.name_count < SAMPLE_NAMES_MAX);
    sample.names[sample.name_count++] = (struct sample_name){name, id};
    return id;
}

static struct store_batch *begin_batch(void)
{
    struct store_batch *batch = NULL;

    ASSAY_CHECK(store_batch_begin(sample.room.ledger, SCRATCH_NOW_S, &batch) ==
                ASSAY_OK);
    return batch;
}

static void begin_act(struct store_act *act, enum desk desk)
{
    store_act_begin(act, begin_batch(), &history_item(sample.history, desk)->id,
                    history_secret(sample.history, desk), SCRATCH_NOW_S);
}

static struct assay_id put(struct store_batch *batch, size_t index)
{
    const struct history_item *item = history_item(sample.history, index);
    struct assay_record record;
    bool has_new_body = false;
    uint64_t lsn = 0;

    ASSAY_CHECK(assay_record_open(item->envelope, item->body, &record, NULL) ==
                ASSAY_OK);
    ASSAY_CHECK(store_batch_put(batch, &record, &lsn, &has_new_body) ==
                ASSAY_OK);
    return item->id;
}

static struct assay_id host(struct store_batch *batch, size_t desk)
{
    const struct assay_about team = {ASSAY_REL_ON, put(batch, desk)};
    struct assay_cbor_writer writer;
    uint8_t body[256];

    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_desk_write(&node, assay_bytes_of(SAMPLE_ORIGIN "/"), salt, &writer);
    (void)put(batch, history_say(sample.history, desk, ASSAY_KIND_DESK, &team,
                                 1, (struct assay_bytes){body, writer.len}));
    ASSAY_CHECK(store_hosted_add(batch, &team.id) == ASSAY_OK);
    return team.id;
}

static void add_desks(void)
{
    struct store_batch *batch = begin_batch();
    const size_t harbor = history_found(sample.history);
    const size_t hill = history_found(sample.history);

    (void)named("team", host(batch, harbor));
    (void)named("partner", host(batch, hill));
    sample.editor =
        history_member(sample.history, HARBOR, ASSAY_ROLE_EDITOR, 0);
    sample.unsent = history_claim(sample.history, sample.editor);
    (void)named("grant", put(batch, sample.editor));
    ASSAY_CHECK(store_batch_commit(batch) == ASSAY_OK);
}

static struct assay_place add_page(void)
{
    struct assay_capture capture = {.url = assay_bytes_of(SAMPLE_PAGE_URL),
                                    .media_type = assay_bytes_of("text/html"),
                                    .size = strlen(PAGE)};
    struct assay_cbor_writer writer;
    uint8_t body[256];

    ASSAY_CHECK(store_captures_put_bytes(sample.room.ledger,
                                         assay_bytes_of(PAGE)) == ASSAY_OK);
    assay_hash(assay_bytes_of(PAGE), capture.sha256);
    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_capture_write(&capture, salt, &writer);
    struct store_batch *batch = begin_batch();
    const struct assay_id id =
        put(batch, history_say(sample.history, HARBOR, ASSAY_KIND_CAPTURE, NULL,
                               0, (struct assay_bytes){body, writer.len}));

    ASSAY_CHECK(store_choice_put(batch, STORE_CHOICE_RELEASED, &id,
                                 ASSAY_BYTES_NONE) == ASSAY_OK);
    ASSAY_CHECK(store_batch_commit(batch) == ASSAY_OK);
    return (struct assay_place){.url = capture.url,
                                .has_capture = true,
                                .capture = named("capture", id),
                                .exact = assay_bytes_of(SAMPLE_CLAIM)};
}

static struct assay_id add_public_check(const struct assay_place *place)
{
    const struct assay_claim claim = {.text = assay_bytes_of(SAMPLE_CLAIM),
                                      .lang = assay_bytes_of("en"),
                                      .speaker = assay_bytes_of("Ann Lee"),
                                      .said = assay_bytes_of("2020-10"),
                                      .places = {*place},
                                      .place_count = 1};
    const struct assay_source source = {.place = *place,
                                        .stance = ASSAY_STANCE_REFUTES};
    struct assay_id cited;
    struct store_judgement judgement = {
        .verdict = {.rating = ASSAY_RATING_MIXED,
                    .headline = assay_bytes_of("It cost more"),
                    .rationale = assay_bytes_of("It cost *25* million."),
                    .is_commonmark = true},
        .evidence.cites = {&cited, 1}};
    struct store_act act;

    begin_act(&act, HARBOR);
    store_act_claim(&act, &claim);
    judgement.claim = named("claim", act.outcome.id);
    store_act_source(&act, &judgement.claim, &source);
    cited = named("source", act.outcome.id);
    store_act_judge(&act, &judgement);
    (void)named("replaced", act.outcome.id);
    judgement.verdict.rating = ASSAY_RATING_FALSE;
    judgement.verdict.headline = assay_bytes_of("It cost much more");
    judgement.verdict.change = (struct assay_change){
        ASSAY_CAUSE_ERROR, assay_bytes_of("We misread it.")};
    store_act_judge(&act, &judgement);
    (void)named("verdict", act.outcome.id);
    ASSAY_CHECK(store_act_end(&act) == ASSAY_OK);
    return judgement.claim;
}

static void judge(struct store_act *act, struct assay_id claim,
                  const char *reasons)
{
    const struct store_judgement judgement = {
        .claim = claim,
        .verdict = {.rating = ASSAY_RATING_TRUE,
                    .rationale = assay_bytes_of(reasons)}};

    store_act_judge(act, &judgement);
}

static void dispute(struct assay_id claim)
{
    struct store_act act;

    begin_act(&act, HILL);
    judge(&act, claim, "The state paid the rest.");
    store_act_challenge(&act, &claim, assay_bytes_of("She never said it."),
                        (struct store_ids){NULL, 0});
    (void)named("challenge", act.outcome.id);
    ASSAY_CHECK(store_act_end(&act) == ASSAY_OK);
}

static struct assay_id add_secret_check(struct store_act *act, const char *text)
{
    store_act_claim(act, &(struct assay_claim){.text = assay_bytes_of(text)});
    const struct assay_id claim = act->outcome.id;

    judge(act, claim, SAMPLE_SECRET " has confirmed it.");
    return claim;
}

static void add_secret_checks(void)
{
    struct store_act act;

    begin_act(&act, HARBOR);
    const struct assay_id hidden = named(
        "hidden", add_secret_check(&act, SAMPLE_SECRET " sold the new ferry."));
    const struct assay_id down = named(
        "down", add_secret_check(&act, SAMPLE_SECRET " sank the new ferry."));

    store_act_take_down(&act, &down);
    act.makes_drafts = true;
    (void)named("draft",
                add_secret_check(&act, SAMPLE_SECRET " owns the new ferry."));
    (void)named("waiting", act.outcome.id);
    ASSAY_CHECK(store_act_end(&act) == ASSAY_OK);
    struct store_batch *batch = begin_batch();

    ASSAY_CHECK(store_choice_put(batch, STORE_CHOICE_HIDDEN, &hidden,
                                 assay_bytes_of(SAMPLE_SECRET)) == ASSAY_OK);
    ASSAY_CHECK(store_batch_commit(batch) == ASSAY_OK);
}

static void open_room(void)
{
    sample = (struct sample_room){
        .room = {.ledger = scratch_ledger_open(), .url = SAMPLE_ORIGIN "/"},
        .history = history_new(1)};
    add_desks();
    const struct assay_place place = add_page();

    sample.claim = add_public_check(&place);
    dispute(sample.claim);
    add_secret_checks();
    sample.commits = store_ledger_commits(sample.room.ledger);
}

static void close_room(void)
{
    web_desk_free(sample.room.desk);
    scratch_ledger_close(sample.room.ledger);
    history_free(sample.history);
}

const struct sample_room *sample_room_get(void)
{
    static const struct web_desk_limits limits = {
        .media_max = 1 << 20, .quota = 1 << 26, .team_quota = 1 << 26};

    if (sample.history == NULL) {
        ASSAY_CHECK(assay_key_self_test() == ASSAY_OK);
        isolate();
        open_room();
        ASSAY_CHECK(atexit(close_room) == 0);
    } else if (sample.commits != store_ledger_commits(sample.room.ledger)) {
        close_room();
        open_room();
    }
    web_desk_free(sample.room.desk);
    ASSAY_CHECK(web_desk_new(sample.room.ledger, &node, &sample.room.desk) ==
                ASSAY_OK);
    web_desk_limit_files(sample.room.desk, &limits);
    return &sample;
}
