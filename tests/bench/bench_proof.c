/* SPDX-License-Identifier: Apache-2.0 */
/*
 * bench_proof.c - how large the proof of a claim is, and how long it takes to
 * make and to check, in short and in long logs, whole and cut by a revocation.
 *
 * A claim of an editor's log has 10 sources, 4 verdicts of 3 teams and texts of
 * 500 characters; then that log goes on. The test proof_size runs this program,
 * which fails if a proof is too large.
 *
 * Usage: bench_proof [RECORDS...]   default 30 300000
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "history.h"
#include "machine.h"
#include "protocol/check.h"
#include "protocol/kinds/claim.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/team.h"
#include "protocol/proof/proof.h"
#include "store/transfer/prove.h"
#include "store/write/author.h"
#include "test_size.h"

#define TEAMS 3
#define SOURCES 10
#define TEXT_LEN 500
#define RUNS 101
#define BATCH 10000
#define NOW_S 1700000000

/* The most bytes of the proof, and what a revocation may add. */
#define WHOLE_MAX 60000
#define CUT_MAX 10000

struct desk {
    size_t root;
    size_t editor;
};

struct bench {
    char dir[64];
    struct store_ledger *ledger;
    struct store_batch *batch;
    struct history *history;
    struct desk desks[TEAMS];
    struct assay_id claim;
    uint8_t text[TEXT_LEN];
    uint64_t written;
};

static void check_ok(enum assay_err err, const char *what)
{
    if (err != ASSAY_OK) {
        (void)fprintf(stderr, "bench: %s: %s\n", what, assay_err_phrase(err));
        exit(1);
    }
}

static void begin(struct bench *bench)
{
    check_ok(store_batch_begin(bench->ledger, NOW_S, &bench->batch), "batch");
}

/* Puts the history's records from one on into the ledger. */
static void put_history(struct bench *bench, size_t first)
{
    begin(bench);
    for (size_t i = first; i < history_count(bench->history); i++) {
        const struct history_item *item = history_item(bench->history, i);
        struct assay_record record;
        uint64_t lsn = 0;
        bool has_new_body = false;

        check_ok(assay_record_open(item->envelope, item->body, &record, NULL),
                 "open");
        check_ok(store_batch_put(bench->batch, &record, &lsn, &has_new_body),
                 "put");
    }
    check_ok(store_batch_commit(bench->batch), "commit");
}

/* Signs what the writer holds at the end of an editor's log. */
static struct assay_id sign(struct bench *bench, size_t desk,
                            struct store_draft *draft,
                            const struct assay_cbor_writer *writer)
{
    size_t grant = bench->desks[desk].editor;
    struct assay_id id;

    draft->grant_id = history_item(bench->history, grant)->id;
    draft->time_s = NOW_S;
    check_ok(assay_cbor_writer_finish(writer, &draft->body), "body");
    check_ok(store_author_write(bench->batch, draft,
                                history_secret(bench->history, grant), &id,
                                NULL),
             "write");
    bench->written++;
    return id;
}

static struct assay_id write_claim(struct bench *bench, size_t desk, size_t len)
{
    struct store_draft draft = {.kind = ASSAY_KIND_CLAIM};
    struct assay_claim claim = {.text = {bench->text, len}};
    struct assay_cbor_writer writer;
    uint8_t salt[ASSAY_SALT_SIZE] = {0};
    uint8_t body[1024];

    memcpy(salt, &bench->written, sizeof(bench->written));
    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_claim_write(&claim, salt, &writer);
    return sign(bench, desk, &draft, &writer);
}

static struct assay_id write_source(struct bench *bench)
{
    struct store_draft draft = {
        .kind = ASSAY_KIND_SOURCE,
        .about = {{ASSAY_REL_ON, bench->claim}},
        .about_count = 1,
    };
    struct assay_source source = {
        .place = {.url = assay_bytes_of("https://www.example.org/a/page")},
        .stance = ASSAY_STANCE_REFUTES,
        .note = {bench->text, TEXT_LEN},
    };
    struct assay_cbor_writer writer;
    uint8_t salt[ASSAY_SALT_SIZE] = {0};
    uint8_t body[1024];

    memcpy(salt, &bench->written, sizeof(bench->written));
    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_source_write(&source, salt, &writer);
    return sign(bench, 0, &draft, &writer);
}

static void write_verdict(struct bench *bench, size_t desk,
                          const struct assay_id *sources)
{
    struct store_draft draft = {
        .kind = ASSAY_KIND_VERDICT,
        .about = {{ASSAY_REL_ON, bench->claim}},
        .about_count = 1 + SOURCES,
    };
    struct assay_verdict verdict = {
        .rating = ASSAY_RATING_FALSE,
        .rationale = {bench->text, TEXT_LEN},
    };
    struct assay_cbor_writer writer;
    uint8_t salt[ASSAY_SALT_SIZE] = {0};
    uint8_t body[1024];

    for (size_t i = 0; i < SOURCES; i++) {
        draft.about[1 + i] = (struct assay_about){ASSAY_REL_CITES, sources[i]};
    }
    memcpy(salt, &bench->written, sizeof(bench->written));
    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_verdict_write(&verdict, salt, &writer);
    (void)sign(bench, desk, &draft, &writer);
}

/* Lets the first editor's log go on by so many claims. */
static void go_on(struct bench *bench, uint64_t count)
{
    for (uint64_t i = 0; i < count; i++) {
        (void)write_claim(bench, 0, 60);
        if (i % BATCH == BATCH - 1) {
            check_ok(store_batch_commit(bench->batch), "commit");
            begin(bench);
        }
    }
}

static void fill(struct bench *bench, uint64_t records)
{
    struct assay_id sources[SOURCES];

    bench->history = history_new(1);
    for (size_t i = 0; i < TEAMS; i++) {
        bench->desks[i].root = history_found(bench->history);
        bench->desks[i].editor = history_member(
            bench->history, bench->desks[i].root, ASSAY_ROLE_EDITOR, 0);
    }
    put_history(bench, 0);
    begin(bench);
    go_on(bench, records / 3);
    bench->claim = write_claim(bench, 0, TEXT_LEN);
    for (size_t i = 0; i < SOURCES; i++) {
        sources[i] = write_source(bench);
    }
    for (size_t i = 0; i <= TEAMS; i++) {
        write_verdict(bench, i % TEAMS, sources);
    }
    go_on(bench, records - records / 3);
    check_ok(store_batch_commit(bench->batch), "commit");
}

/* Revokes the first editor's grant, all that was signed under it being good. */
static void cut(struct bench *bench)
{
    size_t editor = bench->desks[0].editor;
    struct assay_grant grant = {.target =
                                    history_item(bench->history, editor)->id};
    struct store_draft draft = {
        .kind = ASSAY_KIND_REVOKE,
        .grant_id = history_item(bench->history, bench->desks[0].root)->id,
        .time_s = NOW_S,
        .grant = &grant,
    };
    struct assay_note note = {ASSAY_BYTES_NONE};
    struct assay_cbor_writer writer;
    struct store_log log;
    struct assay_id id;
    uint8_t salt[ASSAY_SALT_SIZE] = {7};
    uint8_t body[64];

    begin(bench);
    check_ok(
        store_log_find(store_batch_view(bench->batch), &grant.target, &log),
        "log");
    grant.last[0] = log.heads[0].id;
    grant.last_count = 1;
    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_note_write(&note, salt, &writer);
    check_ok(assay_cbor_writer_finish(&writer, &draft.body), "body");
    check_ok(
        store_author_write(bench->batch, &draft,
                           history_secret(bench->history, bench->desks[0].root),
                           &id, NULL),
        "revoke");
    check_ok(store_batch_commit(bench->batch), "commit");
}

/* Makes the proof once, in a view of its own as a command does. */
static struct store_proof make(struct bench *bench, uint64_t *took_ns)
{
    struct store_proof proof = {0};
    struct store_view *view = NULL;
    uint64_t from = bench_machine_now_ns();

    check_ok(store_view_begin(bench->ledger, STORE_NOW, &view), "view");
    check_ok(store_prove(view, &bench->claim, &proof), "prove");
    store_view_end(view);
    *took_ns = bench_machine_now_ns() - from;
    return proof;
}

/* Checks it once, up to what the verdicts amount to. */
static uint64_t check(const struct store_proof *file)
{
    struct assay_proof *proof = NULL;
    struct assay_proof_verdict *verdicts = NULL;
    struct assay_standing_result standing;
    size_t count = 0;
    uint64_t from = bench_machine_now_ns();

    check_ok(assay_proof_open((struct assay_bytes){file->bytes, file->len},
                              &proof, NULL),
             "check");
    check_ok(assay_proof_verdicts_on(proof, &assay_proof_claim(proof)->id,
                                     &verdicts, &count, &standing),
             "verdicts");
    ASSAY_CHECK(standing.current_count == TEAMS + 1);
    free(verdicts);
    assay_proof_free(proof);
    return bench_machine_now_ns() - from;
}

/* Returns the size of the proof. */
static size_t measure(struct bench *bench, uint64_t records, const char *what)
{
    uint64_t made[RUNS];
    uint64_t checked[RUNS];
    struct store_proof proof = {0};

    for (size_t i = 0; i < RUNS; i++) {
        store_proof_clear(&proof);
        proof = make(bench, &made[i]);
        checked[i] = check(&proof);
    }
    printf("%9" PRIu64 "  %-7s  %7zu  %7" PRIu64 "  %6" PRIu64
           "  %8.2f  %9.2f\n",
           records, what, proof.len, proof.record_count, proof.step_count,
           (double)bench_machine_percentile(made, RUNS, 50) / 1e6,
           (double)bench_machine_percentile(checked, RUNS, 50) / 1e6);
    size_t len = proof.len;
    store_proof_clear(&proof);
    return len;
}

static void run(uint64_t records)
{
    struct bench bench = {.dir = "/tmp/assay-bench-proof.XXXXXX"};
    char command[96];

    memset(bench.text, 'a', sizeof(bench.text));
    ASSAY_CHECK(mkdtemp(bench.dir) != NULL);
    check_ok(store_ledger_init(bench.dir, NULL), "init");
    check_ok(store_ledger_open(bench.dir, STORE_WRITE, &bench.ledger, NULL),
             "open");
    fill(&bench, records);
    size_t whole_len = measure(&bench, records, "whole");
    cut(&bench);
    size_t cut_len = measure(&bench, records, "revoked");
    store_ledger_close(bench.ledger);
    history_free(bench.history);
    (void)snprintf(command, sizeof(command), "rm -rf -- %s", bench.dir);
    ASSAY_CHECK(system(command) == 0); /* NOLINT(cert-env33-c): own folder. */
    ASSAY_CHECK(whole_len <= WHOLE_MAX);
    ASSAY_CHECK(cut_len <= whole_len + CUT_MAX);
}

int main(int argc, char **argv)
{
    bench_machine_print();
    printf("%9s  %-7s  %7s  %7s  %6s  %8s  %9s\n", "ledger", "log", "bytes",
           "records", "hashes", "make, ms", "check, ms");
    if (argc < 2) {
        run(30);
        run(TEST_SIZE(3000, 300000));
    }
    for (int i = 1; i < argc; i++) {
        run(strtoull(argv[i], NULL, 10));
    }
    return 0;
}
