/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reader.h - what the readers of one archive share: a temporary file for
 * unpacked bytes, a budget that keeps the work in proportion to the archive,
 * and a way to name damage.
 */
#ifndef ASSAY_FORMATS_WARC_READER_H
#define ASSAY_FORMATS_WARC_READER_H

#include "file_span.h"

#include "store/watch.h"

/* An archive may have 4 GiB. Pages shrink to a fifth or a tenth when packed, so
 * only a bomb needs more than the budget: this factor, but within the bounds.
 */
#define FMT_READER_SIZE_MAX (UINT64_C(4) << 30)
#define FMT_READER_FACTOR 100
#define FMT_READER_BUDGET_MIN (UINT64_C(256) << 20)
#define FMT_READER_BUDGET_MAX (UINT64_C(32) << 30)

/* Nobody reads a longer list, and each damaged part costs a search. */
#define FMT_READER_DAMAGE_MAX 1000

#define FMT_READER_SENTENCE_SIZE 1024

/* Is told a sentence about a part that is skipped. */
typedef void (*fmt_damage_fn)(void *context, const char *sentence);

struct fmt_reader {
    fmt_damage_fn tell;
    void *context;
    const struct store_watch *watch; /* For progress; may be NULL. */
    const char *member;    /* The file of a ZIP that is being read, or NULL. */
    struct fmt_span spool; /* All that was unpacked. */
    uint64_t budget;       /* Bytes that may still be unpacked or saved. */
    size_t damage_count;
    char refusal[FMT_READER_SENTENCE_SIZE]; /* Of the whole archive, or "". */
};

void fmt_reader_init(struct fmt_reader *reader, struct fmt_span file,
                     fmt_damage_fn tell, void *context);
void fmt_reader_clear(struct fmt_reader *reader);

/* Notes why the whole archive is refused. */
void fmt_reader_set_refusal(struct fmt_reader *reader, const char *why);

/* The same, and returns ASSAY_E_LIMIT. */
ASSAY_MUST_CHECK
enum assay_err fmt_reader_refuse(struct fmt_reader *reader, const char *why);

/* Takes from the budget; refuses the archive if too little is left. */
ASSAY_MUST_CHECK
enum assay_err fmt_reader_spend(struct fmt_reader *reader, uint64_t len);

/* A fmt_put_fn for a reader: spends, and adds the bytes to the spool. To take
 * bytes back, shorten the spool. ASSAY_E_FULL, ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err fmt_reader_spool(void *context, struct assay_bytes bytes);

/* Names a part that is skipped, with its address if that is known. Refuses the
 * archive after too many. */
ASSAY_MUST_CHECK
enum assay_err fmt_reader_damage(struct fmt_reader *reader, const char *part,
                                 struct assay_bytes url, const char *why);

#endif
