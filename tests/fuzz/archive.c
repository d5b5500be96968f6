/* SPDX-License-Identifier: Apache-2.0 */
#include "archive.h"

#include "formats/warc/content_coding.h"
#include "formats/warc/warc_write.h"
#include "protocol/check.h"
#include "protocol/text.h"
#include "system/files.h"
#include "system/temporary.h"

/* Small, so that bombs don't slow the fuzzer. */
#define BUDGET ((uint64_t)2 * 1024 * 1024)

static void check_sentence(void *context, const char *sentence)
{
    (void)context;
    ASSAY_CHECK(sentence[strlen(sentence) - 1] == '.');
}

static enum assay_err discard(void *context, struct assay_bytes bytes)
{
    (void)context;
    ASSAY_CHECK(bytes.len > 0);
    return ASSAY_OK;
}

static void check_entry(const struct fmt_catalog *catalog,
                        const struct fmt_entry *entry)
{
    struct fmt_exchange exchange = {.time_s = 0};
    struct fmt_warc_writer writer = {.put = discard};
    size_t count = 0;
    enum assay_err err = fmt_catalog_load(entry, &exchange);
    struct assay_bytes url = assay_buffer_bytes(&exchange.url);
    const struct fmt_entry *found = fmt_catalog_find(catalog, url, &count);

    ASSAY_CHECK(err == ASSAY_OK || err == ASSAY_E_NOT_FOUND ||
                err == ASSAY_E_TRUNCATED);
    ASSAY_CHECK(assay_text_is_url(url));
    ASSAY_CHECK(found <= entry && entry < found + count);
    if (err == ASSAY_OK &&
        fmt_unpack(&exchange, BUDGET, discard, NULL) == ASSAY_OK) {
        ASSAY_CHECK(fmt_warc_write_exchange(&writer, &exchange) == ASSAY_OK);
    }
    fmt_exchange_clear(&exchange);
}

void fuzz_archive(struct assay_bytes bytes, fuzz_archive_fn reader)
{
    struct fmt_catalog catalog = {.count = 0};
    struct fmt_span file = {.len = bytes.len};

    ASSAY_CHECK(system_temporary_file(&file.fd) == ASSAY_OK);
    ASSAY_CHECK(system_files_write(file.fd, bytes) == ASSAY_OK);
    fmt_reader_init(&catalog.reader, file, check_sentence, NULL);
    catalog.reader.budget = BUDGET;
    enum assay_err err = reader(&catalog, file);
    ASSAY_CHECK(err == ASSAY_OK || err == ASSAY_E_MALFORMED ||
                catalog.reader.refusal[0] != '\0');
    ASSAY_CHECK(catalog.reader.spool.len <= BUDGET);
    fmt_catalog_finish(&catalog);
    for (size_t i = 0; i < catalog.count; i++) {
        check_entry(&catalog, &catalog.entries[i]);
    }
    fmt_catalog_clear(&catalog);
    system_files_close(file.fd);
}
