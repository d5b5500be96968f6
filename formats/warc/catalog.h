/* SPDX-License-Identifier: Apache-2.0 */
/*
 * catalog.h - the documents, redirects and pictures in an archive, by address.
 * Their bytes stay on disk until they are loaded.
 */
#ifndef ASSAY_FORMATS_WARC_CATALOG_H
#define ASSAY_FORMATS_WARC_CATALOG_H

#include "http_exchange.h"
#include "reader.h"

#include <jansson.h>

/* An entry takes about 100 bytes of memory, and a title up to 2 KiB. */
#define FMT_CATALOG_MAX 1000000
#define FMT_CATALOG_TITLES_MAX 100000

#define FMT_CATALOG_KEY_SIZE 16
#define FMT_CATALOG_SOFTWARE_MAX 160

enum fmt_entry_kind {
    FMT_ENTRY_PAGE, /* HTML, PDF or plain text. */
    FMT_ENTRY_FILE, /* Any other document. */
    FMT_ENTRY_REDIRECT,
    FMT_ENTRY_PICTURE /* A crawler's screenshot of the page at its address. */
};

struct fmt_entry {
    uint8_t url_key[FMT_CATALOG_KEY_SIZE];
    uint8_t payload_key[FMT_CATALOG_KEY_SIZE]; /* Zeros without a digest. */
    struct fmt_span record;
    struct fmt_span original; /* For a revisit: the record with its bytes. */
    uint64_t time_s;
    uint32_t number; /* Its place in the archive. */
    enum fmt_entry_kind kind;
    bool is_revisit;
    bool is_repeat;  /* A revisit with the address of its original. */
    bool is_checked; /* These two as in warc_read.h. */
    bool may_be_nested;
};

/* Begin with zeros and fmt_reader_init. */
struct fmt_catalog {
    struct fmt_reader reader;
    struct fmt_entry *entries;
    size_t count;
    json_t *titles;
    size_t title_count;
    char software[FMT_CATALOG_SOFTWARE_MAX + 1]; /* Its writer; may be "". */
    bool is_signed;
};

void fmt_catalog_clear(struct fmt_catalog *catalog);

/* Adds the records of a WARC file; errors as fmt_warc_read. */
ASSAY_MUST_CHECK
enum assay_err fmt_catalog_add(struct fmt_catalog *catalog,
                               struct fmt_span file);

/* ASSAY_E_NOMEM. An address with two different titles has none. */
ASSAY_MUST_CHECK
enum assay_err fmt_catalog_add_title(struct fmt_catalog *catalog,
                                     const char *url, const char *title);

/* The first name that a record could hold counts. */
void fmt_catalog_set_software(struct fmt_catalog *catalog,
                              struct assay_bytes name);

/* Ends adding: finds the originals of revisits, and sorts the entries. */
void fmt_catalog_finish(struct fmt_catalog *catalog);

/* The entries of an address, oldest first; *count_out may be 0. */
const struct fmt_entry *fmt_catalog_find(const struct fmt_catalog *catalog,
                                         struct assay_bytes url,
                                         size_t *count_out);

/* Borrowed; no bytes if the archive gives no title. */
struct assay_bytes fmt_catalog_title(const struct fmt_catalog *catalog,
                                     const struct fmt_entry *entry);

/*
 * Fills an empty exchange, which the caller clears in any case. Its head has no
 * status unless the server sent that head with that body. With its url filled:
 * ASSAY_E_NOT_FOUND for a revisit without original, ASSAY_E_TRUNCATED for a
 * part of a document. Also the errors of reading.
 */
ASSAY_MUST_CHECK
enum assay_err fmt_catalog_load(const struct fmt_entry *entry,
                                struct fmt_exchange *exchange);

#endif
