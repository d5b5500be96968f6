/* SPDX-License-Identifier: Apache-2.0 */
#include "page.h"

#include "file.h"
#include "protocol/reading/reading.h"
#include "remote_marks.h"

static enum assay_err make_text(const struct store_cache_slot *slot,
                                struct store_page *open)
{
    uint8_t root[ASSAY_HASH_SIZE];
    enum assay_err err = assay_reading_text(open->page.media_type,
                                            open->page.bytes, &open->kept);

    if (err != ASSAY_OK) {
        return err;
    }
    assay_reading_root(assay_buffer_bytes(&open->kept), root);
    assay_buffer_add(&open->kept, (struct assay_bytes){root, sizeof(root)});
    if (!open->kept.has_failed) {
        store_cache_put(slot, assay_buffer_bytes(&open->kept));
    }
    return assay_buffer_err(&open->kept);
}

static enum assay_err read_bytes(struct store_ledger *ledger,
                                 const struct assay_capture *capture,
                                 struct assay_bytes *bytes_out)
{
    uint64_t size = 0;
    int fd = -1;
    const bool is_stream = assay_capture_is_media(capture->media_type) &&
                           !assay_reading_has_text(capture->media_type);

    /* Nobody should wait for a video that is not read. */
    if (is_stream && store_marks_have(ledger, capture->sha256)) {
        return ASSAY_OK;
    }
    const enum assay_err err =
        is_stream ? store_captures_open(ledger, capture->sha256, &fd, &size)
                  : store_captures_read(ledger, capture->sha256, bytes_out);

    system_files_close(fd);
    return err == ASSAY_E_LIMIT ? ASSAY_E_NOT_FOUND : err;
}

enum assay_err store_page_open(struct store_ledger *ledger,
                               const struct assay_capture *capture,
                               struct store_page *page_out)
{
    const struct assay_bytes question[] = {assay_bytes_of("text by rule 1"),
                                           capture->media_type};
    struct store_cache_slot slot =
        store_cache_slot(ledger, capture->sha256, question, 2);
    struct store_page open = {.page = {.media_type = capture->media_type}};
    enum assay_err err = read_bytes(ledger, capture, &open.page.bytes);

    if (err == ASSAY_OK && assay_reading_has_text(capture->media_type) &&
        !store_cache_get(&slot, &open.kept)) {
        err = make_text(&slot, &open);
    }
    if (err != ASSAY_OK) {
        store_page_close(&open);
        return err;
    }
    if (open.kept.len >= ASSAY_HASH_SIZE) {
        size_t len = open.kept.len - ASSAY_HASH_SIZE;

        open.page.text = (struct assay_bytes){open.kept.data, len};
        memcpy(open.page.root, open.kept.data + len, ASSAY_HASH_SIZE);
    }
    *page_out = open;
    return ASSAY_OK;
}

void store_page_close(struct store_page *page)
{
    store_captures_release(page->page.bytes);
    assay_buffer_clear(&page->kept);
    memset(page, 0, sizeof(*page));
}

struct store_cache_slot store_page_slot(struct store_ledger *ledger,
                                        const char *what,
                                        const struct assay_capture *capture,
                                        const struct assay_place *place)
{
    const struct assay_text_quote *quote = &place->text_quote;
    const struct assay_bytes question[] = {
        assay_bytes_of(what),
        capture->media_type,
        place->prefix,
        place->exact,
        place->suffix,
        {(const uint8_t *)&quote->rule, sizeof(quote->rule)},
        {quote->root, sizeof(quote->root)},
        quote->prefix,
        quote->exact,
        quote->suffix,
    };

    return store_cache_slot(ledger, capture->sha256, question,
                            sizeof(question) / sizeof(question[0]));
}
