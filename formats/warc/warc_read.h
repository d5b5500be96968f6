/* SPDX-License-Identifier: Apache-2.0 */
/*
 * warc_read.h - walks the records of a WARC 1.0 or 1.1 file, plain or packed
 * with gzip, and checks their lengths and digests.
 */
#ifndef ASSAY_FORMATS_WARC_WARC_READ_H
#define ASSAY_FORMATS_WARC_WARC_READ_H

#include "reader.h"

/* A record must fit into the WARC file that is kept beside its page. */
#define FMT_WARC_BLOCK_MAX ((size_t)56 * 1024 * 1024)

/* The spans are valid as long as the reader, the bytes during the visit. */
struct fmt_warc_record {
    struct fmt_span span; /* Its fields and its block. */
    struct assay_bytes fields;
    struct assay_bytes type;
    struct assay_bytes url;
    struct assay_bytes head; /* Of the HTTP message, if the block is one. */
    struct assay_bytes body; /* The rest of the block. */
    bool is_checked;         /* It has a digest. */
    bool may_be_nested;      /* It lies within the length that a damaged record
                                claims, so a page may have made it up. */
    const char *damage; /* The visitor may set it to have the record named. */
};

typedef enum assay_err (*fmt_warc_visit_fn)(void *context,
                                            struct fmt_warc_record *record);

/* Visits the sound records and names the others. ASSAY_E_MALFORMED if the file
 * has no record; the errors of the reader, of reading and of visit. */
ASSAY_MUST_CHECK
enum assay_err fmt_warc_read(struct fmt_reader *reader, struct fmt_span file,
                             fmt_warc_visit_fn visit, void *context);

/* Fills the bytes of a record from those of its span. */
void fmt_warc_split(struct assay_bytes bytes, struct fmt_warc_record *record);

/* Adds a record's body to out, without its transfer coding. ASSAY_E_TRUNCATED,
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err fmt_warc_payload(const struct fmt_warc_record *record,
                                struct assay_buffer *out);

#endif
