/* SPDX-License-Identifier: Apache-2.0 */
#include "links.h"

/* Records between two that link back. */
#define STRIDE 8

/*
 * RECORDS 3.2: "The function reach(n) says how far a link goes back. Its value
 * is found in the sequence 1, 4, 13, 40, ..., where each number is three times
 * the one before and 1 more."
 */
static uint64_t reach_of(uint64_t n)
{
    uint64_t size = 1;

    while (3 * size + 1 <= n) {
        size = 3 * size + 1;
    }
    /* RECORDS 3.2: "If n itself is in the sequence, its reach is n minus the
     * number before it in the sequence." */
    if (size == n) {
        return n - (n - 1) / 3;
    }
    /* RECORDS 3.2: "Otherwise divide n by the largest number of the sequence
     * that is not above n. Divide what remains in the same way until nothing
     * remains; the last divisor is the reach." */
    /* NOLINTNEXTLINE(clang-analyzer-core.DivideZero): it stops at 1. */
    while (n % size != 0) {
        n %= size;
        while (size > n) {
            size = (size - 1) / 3;
        }
    }
    return size;
}

size_t assay_links_of(uint64_t seq, uint64_t seqs_out[ASSAY_LINKS_MAX])
{
    uint64_t n = seq / STRIDE;
    size_t count = 0;

    if (seq % STRIDE != 0 || n < 2) {
        return 0;
    }
    seqs_out[count++] = seq - STRIDE;
    if (reach_of(n) > 1) {
        seqs_out[count++] = (n - reach_of(n)) * STRIDE;
    }
    return count;
}
