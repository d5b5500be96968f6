/* SPDX-License-Identifier: Apache-2.0 */
/*
 * intake.h - what the readers of one archive share: a temporary file for
 * unpacked bytes, a budget that keeps the work in proportion to the archive,
 * and a way to name damage.
 */
#ifndef ASSAY_CLI_ARCHIVE_INTAKE_H
#define ASSAY_CLI_ARCHIVE_INTAKE_H

#include "span.h"

#include "store/watch.h"

/* An archive may have 4 GiB. Pages shrink to a fifth or a tenth when packed, so
 * only a bomb needs more than the budget: this factor, but within the bounds.
 */
#define CLI_INTAKE_SIZE_MAX (UINT64_C(4) << 30)
#define CLI_INTAKE_FACTOR 100
#define CLI_INTAKE_BUDGET_MIN (UINT64_C(256) << 20)
#define CLI_INTAKE_BUDGET_MAX (UINT64_C(32) << 30)

/* Nobody reads a longer list, and each damaged part costs a search. */
#define CLI_INTAKE_DAMAGE_MAX 1000

/* Is told a sentence about a part that is skipped. */
typedef void (*cli_damage_fn)(const char *sentence);

struct cli_intake {
    cli_damage_fn tell;
    const struct store_watch *watch; /* For progress; may be NULL. */
    const char *member;    /* The file of a ZIP that is being read, or NULL. */
    struct cli_span spool; /* All that was unpacked. */
    uint64_t budget;       /* Bytes that may still be unpacked or saved. */
    size_t damage_count;
    const char *refusal; /* Static: why the whole archive is refused. */
};

/* Begins with an archive of size bytes. */
void cli_intake_init(struct cli_intake *intake, uint64_t size,
                     cli_damage_fn tell);
void cli_intake_clear(struct cli_intake *intake);

/* Notes why the whole archive is refused, and returns ASSAY_E_LIMIT. */
ASSAY_MUST_CHECK
enum assay_err cli_intake_refuse(struct cli_intake *intake, const char *why);

/* Takes from the budget; refuses the archive if too little is left. */
ASSAY_MUST_CHECK
enum assay_err cli_intake_spend(struct cli_intake *intake, uint64_t len);

/* A cli_put_fn for an intake: spends, and adds the bytes to the spool. To take
 * bytes back, shorten the spool. ASSAY_E_FULL, ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err cli_intake_spool(void *context, struct assay_bytes bytes);

/* Names a part that is skipped, with its address if that is known. Refuses the
 * archive after too many. */
ASSAY_MUST_CHECK
enum assay_err cli_intake_damage(struct cli_intake *intake, const char *part,
                                 struct assay_bytes url, const char *why);

#endif
