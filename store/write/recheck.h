/* SPDX-License-Identifier: Apache-2.0 */
/*
 * recheck.h - verifies freshly signed records on other cores, while the next
 * ones are signed. Verifying takes twice as long as signing. Not installed.
 */
#ifndef ASSAY_STORE_WRITE_RECHECK_H
#define ASSAY_STORE_WRITE_RECHECK_H

#include "protocol/buffer.h"
#include "protocol/record/record.h"

#include <pthread.h>

/* More threads than this would wait for the one that signs. */
#define STORE_RECHECK_LANES 4

struct store_recheck_lane {
    struct assay_buffer records;
    pthread_t thread;
    size_t thread_count;
    enum assay_err err;
};

/* Begin with zeros; it must not move. */
struct store_recheck {
    struct store_recheck_lane lanes[STORE_RECHECK_LANES];
    size_t filling;
};

/* Copies a record that has its body. */
void store_recheck_add(struct store_recheck *recheck,
                       const struct assay_record *record);

/* Waits for all, and frees them. The errors of assay_record_open;
 * ASSAY_E_NOMEM. */
enum assay_err store_recheck_finish(struct store_recheck *recheck);

#endif
