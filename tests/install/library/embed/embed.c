/* SPDX-License-Identifier: Apache-2.0 */
/* Tells how many records a ledger holds: embed LEDGER */
#include "store/ledger.h"

#include "protocol/err.h"

#include <inttypes.h>
#include <stdio.h>

int main(int argc, char **argv)
{
    struct store_ledger *ledger = NULL;
    struct store_stats stats;
    struct assay_fault fault;
    enum assay_err err;

    if (argc != 2) {
        return 2;
    }
    err = store_ledger_open(argv[1], STORE_READ, &ledger, &fault);
    if (err == ASSAY_OK) {
        err = store_ledger_stats(ledger, &stats);
    }
    store_ledger_close(ledger);
    if (err != ASSAY_OK) {
        fprintf(stderr, "%s: %s\n", argv[1], assay_err_phrase(err));
        return 1;
    }
    printf("%" PRIu64 " records\n", stats.records);
    return 0;
}
