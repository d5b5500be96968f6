/* SPDX-License-Identifier: Apache-2.0 */
/*
 * bench_search DIR CLAIMS - times the index, lists, search and similar claims.
 *
 * Makes a new ledger in DIR: ten teams, and for each claim two
 * sources and a verdict, dated over ten years. Words are made up and follow
 * Zipf's law.
 */
#include "machine.h"
#include "protocol/check.h"
#include "search/index/maintenance.h"
#include "search/index/vectors.h"
#include "search/similar/similar.h"
#include "store/lists.h"
#include "store/teams/trust.h"
#include "store/write/author.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#define TEAMS 10
#define NOW_S 1760000000
#define BATCH_CLAIMS 2000
#define RUNS 51
#define DIMENSIONS 384
#define QUESTIONS 201
#define TEXT_SIZE 1024

struct maker {
    struct store_batch *batch;
    struct assay_id teams[TEAMS];
    uint8_t secrets[TEAMS][ASSAY_SECRET_SIZE];
    struct assay_cbor_writer writer;
    uint8_t body[ASSAY_RECORD_MAX];
    uint64_t seed;
};

static const uint8_t salt[ASSAY_SALT_SIZE] = {1};
static const struct search_asker owner = {.has_budget = false};

static void must(enum assay_err err)
{
    if (err != ASSAY_OK) {
        fprintf(stderr, "bench_search: %s\n", assay_err_phrase(err));
        exit(1);
    }
}

static unsigned draw(uint64_t *seed, unsigned below)
{
    *seed = *seed * UINT64_C(6364136223846793005) + 1;
    return (unsigned)(*seed >> 33) % below;
}

/* The commonest words are "kaba", "laba", "maba". */
static struct assay_bytes words(uint64_t *seed, unsigned count, char *out)
{
    size_t len = 0;

    for (unsigned i = 0; i < count; i++) {
        const unsigned octave = 1U << draw(seed, 16);
        unsigned rank = octave + draw(seed, octave);

        for (int n = 0; n < 2 || rank > 0; n++, rank /= 50) {
            out[len++] = "bklmnprstd"[rank % 10];
            out[len++] = "aeiou"[rank / 10 % 5];
        }
        out[len++] = ' ';
    }
    return (struct assay_bytes){(uint8_t *)out, len - 1};
}

static struct assay_cbor_writer *begin_body(struct maker *maker)
{
    assay_cbor_writer_init(&maker->writer, maker->body, sizeof(maker->body));
    return &maker->writer;
}

static struct assay_id sign(struct maker *maker, size_t team,
                            enum assay_kind kind, const struct assay_id *on)
{
    struct assay_grant grant = {.next_key_hash = {1}};
    struct store_draft draft = {.kind = kind,
                                .grant_id = maker->teams[team],
                                .time_s = NOW_S,
                                .grant =
                                    kind == ASSAY_KIND_FOUND ? &grant : NULL};
    struct assay_id id;

    if (on != NULL) {
        draft.about[draft.about_count++] =
            (struct assay_about){ASSAY_REL_ON, *on};
    }
    must(assay_cbor_writer_finish(&maker->writer, &draft.body));
    must(store_author_write(maker->batch, &draft, maker->secrets[team], &id,
                            NULL));
    return id;
}

static void add_team(struct maker *maker, size_t team)
{
    const struct assay_profile profile = {.name = assay_bytes_of("Desk")};
    const uint8_t seed[crypto_sign_SEEDBYTES] = {(uint8_t)team};
    uint8_t key[ASSAY_KEY_SIZE];

    (void)crypto_sign_seed_keypair(key, maker->secrets[team], seed);
    assay_profile_write(&profile, salt, begin_body(maker));
    maker->teams[team] = sign(maker, team, ASSAY_KIND_FOUND, NULL);
    must(store_trust_add(maker->batch, &maker->teams[team]));
}

static void add_verdict(struct maker *maker, size_t team,
                        const struct assay_id *claim)
{
    const unsigned day = draw(&maker->seed, 10 * 12 * 28);
    char text[TEXT_SIZE];
    char date[TEXT_SIZE];
    struct assay_verdict verdict = {.rationale = words(&maker->seed, 30, text)};

    (void)snprintf(date, sizeof(date), "%u-%02u-%02u", 2015 + day % 10,
                   1 + day / 10 % 12, 1 + day / 120);
    verdict.published = assay_bytes_of(date);
    verdict.rating = 1 + draw(&maker->seed, ASSAY_RATING_COUNT);
    assay_verdict_write(&verdict, salt, begin_body(maker));
    (void)sign(maker, team, ASSAY_KIND_VERDICT, claim);
}

static void add_check(struct maker *maker, size_t number)
{
    const size_t team = number % TEAMS;
    char texts[4][TEXT_SIZE];
    struct assay_claim claim = {.lang = assay_bytes_of("en"),
                                .topics.count = 1};

    claim.text = words(&maker->seed, 8 + (unsigned)(number % 17), texts[0]);
    claim.speaker = words(&maker->seed, 1, texts[1]);
    claim.topics.items[0] = words(&maker->seed, 1, texts[2]);
    assay_claim_write(&claim, salt, begin_body(maker));
    const struct assay_id id = sign(maker, team, ASSAY_KIND_CLAIM, NULL);
    for (int i = 0; i < 2; i++) {
        (void)snprintf(texts[3], TEXT_SIZE, "https://a.example/%zu/%d", number,
                       i);
        const struct assay_source source = {
            .place.url = assay_bytes_of(texts[3]),
            .stance = ASSAY_STANCE_CONTEXT,
            .note = words(&maker->seed, 8, texts[0])};
        assay_source_write(&source, salt, begin_body(maker));
        (void)sign(maker, team, ASSAY_KIND_SOURCE, &id);
    }
    add_verdict(maker, team, &id);
    if (number % 100 == 0) {
        add_verdict(maker, team + 1, &id);
    }
}

static void fill(struct store_ledger *ledger, size_t count)
{
    struct maker maker = {.seed = 1};

    for (size_t done = 0; done < count;) {
        must(store_batch_begin(ledger, NOW_S, &maker.batch));
        for (size_t team = 0; team < TEAMS && done == 0; team++) {
            add_team(&maker, team);
        }
        for (size_t i = 0; i < BATCH_CLAIMS && done < count; i++) {
            add_check(&maker, done++);
        }
        must(store_batch_commit(maker.batch));
    }
}

static double ms_at(uint64_t *times, size_t count, unsigned percentile)
{
    return (double)bench_machine_percentile(times, count, percentile) / 1e6;
}

static double time_page(struct store_view *view,
                        const struct search_query *query)
{
    uint64_t times[RUNS];

    for (size_t i = 0; i < RUNS; i++) {
        const uint64_t began = bench_machine_now_ns();
        struct search_hits *hits = NULL;

        must(search_claims(view, &owner, query, &hits));
        search_hits_free(hits);
        times[i] = bench_machine_now_ns() - began;
    }
    return ms_at(times, RUNS, 50);
}

/* Moves the query's cursor to its last full page; returns the hits on the way.
 */
static size_t turn_pages(struct store_view *view, struct search_query *query,
                         size_t limit, char *cursor)
{
    char next[SEARCH_CURSOR_SIZE];
    size_t total = 0;

    memcpy(next, cursor, sizeof(next));
    query->limit = limit;
    do {
        struct search_hits *hits = NULL;

        query->after = assay_bytes_of(next);
        must(search_claims(view, &owner, query, &hits));
        if (hits->count == limit) {
            memcpy(cursor, next, sizeof(next));
        }
        total += hits->count;
        memcpy(next, hits->next, sizeof(next));
        search_hits_free(hits);
    } while (next[0] != '\0');
    query->after = assay_bytes_of(cursor);
    return total;
}

static void time_query(struct store_view *view, const char *name,
                       struct search_query query)
{
    char cursor[SEARCH_CURSOR_SIZE] = "";
    const double first_ms = time_page(view, &query);
    const size_t total = turn_pages(view, &query, SEARCH_LIMIT_MAX, cursor);

    (void)turn_pages(view, &query, 20, cursor);
    printf("%-26s %8zu %9.2f %9.2f\n", name, total, first_ms,
           time_page(view, &query));
}

static void time_queries(struct store_view *view)
{
    const struct assay_bytes common = assay_bytes_of("kaba");
    struct store_row team;

    must(store_view_by_lsn(view, 1, &team));
    printf("%-26s %8s %9s %9s\n", "pages of 20, p50", "hits", "first ms",
           "last ms");
    time_query(view, "all claims", (struct search_query){.limit = 0});
    time_query(view, "team and rating",
               (struct search_query){.team = &team.record.id,
                                     .rating = ASSAY_RATING_FALSE});
    time_query(view, "desks differ",
               (struct search_query){
                   .standings = SEARCH_STANDING_BIT(ASSAY_STANDING_CONTESTED)});
    time_query(
        view, "topic, by speaker",
        (struct search_query){.topic = common, .sort = SEARCH_SORT_SPEAKER});
    time_query(view, "a rare word",
               (struct search_query){.words = assay_bytes_of("kalaka")});
    time_query(view, "the commonest word",
               (struct search_query){.words = common});
    time_query(
        view, "the same, newest first",
        (struct search_query){.words = common, .sort = SEARCH_SORT_NEWEST});
    time_query(view, "two words",
               (struct search_query){.words = assay_bytes_of("keba loba")});
    time_query(view, "typing two letters",
               (struct search_query){.words = assay_bytes_of("du"),
                                     .is_typing = true});
    time_query(view, "an address",
               (struct search_query){
                   .words = assay_bytes_of("https://a.example/7/1")});
}

static double time_similar(struct store_view *view,
                           const struct assay_id *claim,
                           enum search_meaning_state meaning)
{
    uint64_t times[QUESTIONS];
    char text[TEXT_SIZE];
    uint64_t seed = 2;

    for (size_t i = 0; i < QUESTIONS; i++) {
        const struct search_query query = {.words = words(&seed, 35, text)};
        const uint64_t began = bench_machine_now_ns();
        struct search_hits *hits = NULL;

        must(search_similar(view, &owner, &query, claim, &hits));
        ASSAY_CHECK(hits->count > 0 && hits->meaning == meaning);
        search_hits_free(hits);
        times[i] = bench_machine_now_ns() - began;
    }
    printf("similar to 35 words: p50 %.2f ms, p99 %.2f ms\n",
           ms_at(times, QUESTIONS, 50), ms_at(times, QUESTIONS, 99));
    return ms_at(times, QUESTIONS, 50);
}

static void make_up_vectors(struct search_index *index, void *context)
{
    struct search_vector vector = {.count = DIMENSIONS};
    struct search_sql *sql = &index->sql;
    uint64_t claim = 1;

    (void)context;
    search_sql_script(sql, "PRAGMA cache_size = -32768; BEGIN; REPLACE INTO "
                           "model VALUES(1, 1, '')");
    while (claim != 0) {
        claim = search_sql_value(search_sql_begin(
            sql, "SELECT max(claim) FROM unembedded", NULL, 0));
        randombytes_buf(vector.values, vector.count);
        search_vectors_put(index, claim, assay_bytes_of("en"), &vector);
    }
    search_sql_end(sql);
    search_sql_script(
        sql, "PRAGMA cache_size = -1024; PRAGMA wal_checkpoint(TRUNCATE)");
}

static double index_mb(struct store_ledger *ledger)
{
    char path[TEXT_SIZE];
    struct stat file;

    (void)snprintf(path, sizeof(path), "%s/search/index.db",
                   store_ledger_dir(ledger));
    must(stat(path, &file) == 0 ? ASSAY_OK : ASSAY_E_IO);
    return (double)file.st_size / 1e6;
}

/* The question has the vector of a stored claim, so the model's own time is not
 * in the figure. */
static void time_meaning(struct store_ledger *ledger)
{
    const struct store_list_query claims = {.list = STORE_LIST_KIND,
                                            .kind = ASSAY_KIND_CLAIM};
    const double before_mb = index_mb(ledger);
    struct store_view *view = NULL;
    struct search_model model;
    struct store_row row;
    uint64_t cursor = 0;

    must(search_index_use(ledger, SEARCH_FALLBACK_NONE, make_up_vectors, NULL));
    must(store_view_begin(ledger, STORE_NOW, &view));
    must(store_list_next(view, &claims, &cursor, &row));
    const double words_ms =
        time_similar(view, &row.record.id, SEARCH_MEANING_OFF);

    ASSAY_CHECK(search_model_open(ledger, true, &model) == ASSAY_E_NOT_FOUND);
    model.choice =
        (struct search_choice){.id = 1, .url = "http://127.0.0.1:1/"};
    must(search_model_save(&model));
    const double both_ms =
        time_similar(view, &row.record.id, SEARCH_MEANING_ON);

    printf("with made-up vectors: %.2f times as long, %.0f MB more\n",
           both_ms / words_ms, index_mb(ledger) - before_mb);
    model.choice.id = 0;
    must(search_model_save(&model));
    search_model_close(&model);
    store_view_end(view);
}

static void time_indexing(struct store_ledger *ledger)
{
    struct search_update follow = {.mode = SEARCH_UPDATE_ALL};
    struct store_stats stats;

    must(search_index_delete(ledger));
    const uint64_t began = bench_machine_now_ns();
    must(search_index_update(ledger, &follow));
    must(store_ledger_stats(ledger, &stats));
    printf("%zu records, %zu claims, %.0f MB: indexed in %.1f s, %.0f MB\n",
           (size_t)stats.records, (size_t)stats.by_kind[ASSAY_KIND_CLAIM],
           (double)stats.disk_bytes / 1e6,
           (double)(bench_machine_now_ns() - began) / 1e9, index_mb(ledger));
}

static void time_wiping(struct store_ledger *ledger)
{
    const struct store_list_query claims = {.list = STORE_LIST_KIND,
                                            .kind = ASSAY_KIND_CLAIM,
                                            .newest_first = true};
    struct store_batch *batch = NULL;
    struct store_row row;
    uint64_t cursor = 0;

    must(store_batch_begin(ledger, NOW_S, &batch));
    must(store_list_next(store_batch_view(batch), &claims, &cursor, &row));
    must(store_batch_erase(batch, &row.record.id, NULL, ASSAY_BYTES_NONE));
    must(store_batch_commit(batch));
    const uint64_t began = bench_machine_now_ns();
    must(search_index_wipe(ledger));
    printf("wiping the index after an erasure: %.1f s\n",
           (double)(bench_machine_now_ns() - began) / 1e9);
}

int main(int argc, char **argv)
{
    const size_t count = argc == 3 ? strtoul(argv[2], NULL, 10) : 0;
    struct store_ledger *ledger = NULL;
    struct store_view *view = NULL;

    if (count == 0 || sodium_init() < 0) {
        fprintf(stderr, "Usage: bench_search NEW-FOLDER CLAIMS\n");
        return 2;
    }
    bench_machine_print();
    must(store_ledger_init(argv[1], NULL));
    must(store_ledger_open(argv[1], STORE_WRITE, &ledger, NULL));
    fill(ledger, count);
    time_indexing(ledger);
    must(store_view_begin(ledger, STORE_NOW, &view));
    time_queries(view);
    store_view_end(view);
    time_meaning(ledger);
    time_wiping(ledger);
    store_ledger_close(ledger);
    return 0;
}
