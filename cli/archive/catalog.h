/* SPDX-License-Identifier: Apache-2.0 */
/*
 * catalog.h - the documents, redirects and pictures in an archive, by address.
 * Their bytes stay on disk until they are loaded.
 */
#ifndef ASSAY_CLI_ARCHIVE_CATALOG_H
#define ASSAY_CLI_ARCHIVE_CATALOG_H

#include "exchange.h"
#include "intake.h"

#include <jansson.h>

/* An entry takes about 100 bytes of memory, and a title up to 2 KiB. */
#define CLI_CATALOG_MAX 1000000
#define CLI_CATALOG_TITLES_MAX 100000

#define CLI_CATALOG_KEY_SIZE 16
#define CLI_CATALOG_SOFTWARE_MAX 160

enum cli_entry_kind {
    CLI_ENTRY_PAGE, /* HTML, PDF or plain text. */
    CLI_ENTRY_FILE, /* Any other document. */
    CLI_ENTRY_REDIRECT,
    CLI_ENTRY_PICTURE /* A crawler's screenshot of the page at its address. */
};

struct cli_entry {
    uint8_t url_key[CLI_CATALOG_KEY_SIZE];
    uint8_t payload_key[CLI_CATALOG_KEY_SIZE]; /* Zeros without a digest. */
    struct cli_span record;
    struct cli_span original; /* For a revisit: the record with its bytes. */
    uint64_t time_s;
    uint32_t number; /* Its place in the archive. */
    enum cli_entry_kind kind;
    bool is_revisit;
    bool is_repeat;  /* A revisit with the address of its original. */
    bool is_checked; /* These two as in warc_read.h. */
    bool may_be_nested;
};

/* Begin with zeros and cli_intake_init. */
struct cli_catalog {
    struct cli_intake intake;
    struct cli_entry *entries;
    size_t count;
    size_t cap;
    json_t *titles;
    size_t title_count;
    char software[CLI_CATALOG_SOFTWARE_MAX + 1]; /* Its writer; may be "". */
    bool is_signed;
};

void cli_catalog_clear(struct cli_catalog *catalog);

/* Adds the records of a WARC file; errors as cli_warc_read. */
ASSAY_MUST_CHECK
enum assay_err cli_catalog_add(struct cli_catalog *catalog,
                               struct cli_span file);

/* ASSAY_E_NOMEM. An address with two different titles has none. */
ASSAY_MUST_CHECK
enum assay_err cli_catalog_add_title(struct cli_catalog *catalog,
                                     const char *url, const char *title);

/* The first name that a record could hold counts. */
void cli_catalog_set_software(struct cli_catalog *catalog,
                              struct assay_bytes name);

/* Ends adding: finds the originals of revisits, and sorts the entries. */
void cli_catalog_finish(struct cli_catalog *catalog);

/* The entries of an address, oldest first; *count_out may be 0. */
const struct cli_entry *cli_catalog_find(const struct cli_catalog *catalog,
                                         struct assay_bytes url,
                                         size_t *count_out);

/* Borrowed; no bytes if the archive gives no title. */
struct assay_bytes cli_catalog_title(const struct cli_catalog *catalog,
                                     const struct cli_entry *entry);

/*
 * Fills an empty exchange, which the caller clears in any case. Its head has no
 * status unless the server sent that head with that body. With its url filled:
 * ASSAY_E_NOT_FOUND for a revisit without original, ASSAY_E_TRUNCATED for a
 * part of a document. Also the errors of reading.
 */
ASSAY_MUST_CHECK
enum assay_err cli_catalog_load(const struct cli_entry *entry,
                                struct cli_exchange *exchange);

#endif
