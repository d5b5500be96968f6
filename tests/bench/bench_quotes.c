/* SPDX-License-Identifier: Apache-2.0 */
/*
 * bench_quotes.c - how long a claim's chain takes with its quotes checked: the
 * first time, and from the cache. bench_quotes.py makes the ledger.
 *
 * Usage: bench_quotes LEDGER   with the claim as its last record
 */
#include "machine.h"
#include "protocol/check.h"
#include "store/captures/cache.h"
#include "store/chain/chain.h"

#include <stdio.h>

#define RUNS 21

static void must(enum assay_err err)
{
    ASSAY_CHECK(err == ASSAY_OK);
}

static uint64_t walk_ns(struct store_ledger *ledger)
{
    const struct store_check_options options = {.check_captures = true};
    struct store_view *view = NULL;
    struct store_chain *chain = NULL;
    struct store_row claim;
    uint64_t begin_ns = bench_machine_now_ns();

    must(store_view_begin(ledger, STORE_NOW, &view));
    must(store_view_by_lsn(view, store_view_last_lsn(view), &claim));
    must(store_chain_walk(view, ledger, &claim.record.id, &options, &chain));
    ASSAY_CHECK(chain->place_count == 10);
    for (size_t i = 0; i < chain->place_count; i++) {
        ASSAY_CHECK(chain->places[i].state == STORE_PLACE_FOUND);
    }
    store_chain_free(chain);
    store_view_end(view);
    return bench_machine_now_ns() - begin_ns;
}

int main(int argc, char **argv)
{
    struct store_ledger *ledger = NULL;
    uint64_t first[RUNS];
    uint64_t again[RUNS];

    ASSAY_CHECK(argc == 2);
    must(store_ledger_open(argv[1], STORE_READ, &ledger, NULL));
    for (size_t i = 0; i < RUNS; i++) {
        must(store_cache_drop(ledger));
        first[i] = walk_ns(ledger);
        again[i] = walk_ns(ledger);
    }
    double first_ms = (double)bench_machine_percentile(first, RUNS, 50) / 1e6;
    double again_ms = (double)bench_machine_percentile(again, RUNS, 50) / 1e6;
    bench_machine_print();
    printf("ten quotes on ten pages of 1 MB: first %.0f ms, again %.2f ms, "
           "ratio %.0f\n",
           first_ms, again_ms, first_ms / again_ms);
    store_ledger_close(ledger);
    return 0;
}
