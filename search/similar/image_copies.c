/* SPDX-License-Identifier: Apache-2.0 */
#include "image_copies.h"

#include "cli/interrupt.h"
#include "cli/report.h"
#include "formats/image/decode.h"
#include "protocol/key.h"
#include "protocol/kinds/capture.h"
#include "protocol/reading/ascii.h"
#include "store/captures/cache.h"
#include "store/lists.h"

#include <stdlib.h>

/* Count this up whenever fingerprints change. */
#define CACHE_QUESTION "picture print 1"

struct search {
    struct store_ledger *ledger;
    struct fmt_gd gd;
    struct fmt_fingerprint asked;
    uint8_t sha256[ASSAY_HASH_SIZE]; /* Of the file. */
    struct assay_buffer *copies;
    size_t seen_count;
    size_t unread_count;
};

static bool is_unreadable(enum assay_err err)
{
    return err == ASSAY_E_MALFORMED || err == ASSAY_E_LIMIT;
}

/* The cache has an empty answer for a picture that can't be read, so that the
 * picture does not delay every search. */
static enum assay_err fingerprint_of(const struct search *search,
                                     const uint8_t *sha256,
                                     struct fmt_fingerprint *fingerprint_out)
{
    const struct assay_bytes question = assay_bytes_of(CACHE_QUESTION);
    const struct store_cache_slot slot =
        store_cache_slot(search->ledger, sha256, &question, 1);
    struct assay_buffer kept = {0};
    struct assay_bytes file;

    if (store_cache_get(&slot, &kept)) {
        bool is_fingerprint =
            fmt_fingerprint_read(assay_buffer_bytes(&kept), fingerprint_out);

        assay_buffer_clear(&kept);
        return is_fingerprint ? ASSAY_OK : ASSAY_E_MALFORMED;
    }
    enum assay_err err = store_captures_get(search->ledger, sha256, &file);
    if (err != ASSAY_OK) {
        return err;
    }
    err = fmt_image_fingerprint(&search->gd, file, fingerprint_out);
    store_captures_release(file);
    if (err == ASSAY_OK) {
        store_cache_put(&slot,
                        (struct assay_bytes){(const uint8_t *)fingerprint_out,
                                             sizeof(*fingerprint_out)});
    } else if (is_unreadable(err) && !cli_interrupt_has_come()) {
        store_cache_put(&slot, assay_bytes_of(""));
    }
    return err;
}

static void look_at(struct search *search, const struct store_row *row)
{
    struct search_copy copy = {row->lsn, 1};
    struct assay_capture capture;
    struct fmt_fingerprint fingerprint;

    if (row->record.body.data == NULL ||
        assay_capture_read(row->record.body, &capture, NULL) != ASSAY_OK) {
        return;
    }
    if (memcmp(capture.sha256, search->sha256, ASSAY_HASH_SIZE) != 0) {
        if (!assay_ascii_has(capture.media_type, 0, "image/")) {
            return;
        }
        search->seen_count++;
        if (fingerprint_of(search, capture.sha256, &fingerprint) != ASSAY_OK) {
            search->unread_count++;
            return;
        }
        copy.likeness = fmt_fingerprint_likeness(&search->asked, &fingerprint);
    }
    if (copy.likeness > 0) {
        assay_buffer_add(
            search->copies,
            (struct assay_bytes){(const uint8_t *)&copy, sizeof(copy)});
    }
}

static enum assay_err look_at_all(struct search *search,
                                  struct store_view *view)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_CAPTURE};
    struct cli_watch watch;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    cli_watch_begin(&watch, "pictures compared");
    while (err == ASSAY_OK) {
        err = store_list_next(view, &query, &lsn, &row);
        if (err == ASSAY_OK) {
            look_at(search, &row);
            err = store_watch_tell(&watch.store, search->seen_count, 0);
        }
    }
    cli_watch_end(&watch);
    cli_interrupt_release();
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(search->copies) : err;
}

static enum cli_exit read_asked(struct search *search, struct assay_bytes file)
{
    if (!fmt_image_is_known(file)) {
        cli_report("that is not a JPEG, PNG, GIF or WebP picture. Save it in "
                   "one of these formats.");
        return CLI_REFUSED;
    }
    if (!fmt_image_load(&search->gd)) {
        return CLI_ENVIRONMENT;
    }
    enum assay_err err =
        fmt_image_fingerprint(&search->gd, file, &search->asked);
    if (is_unreadable(err)) {
        cli_report("the picture is damaged, too large, or an animated WebP. "
                   "Save it again as a JPEG of up to 100 megapixels.");
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_UNSAFE) {
        cli_report("this system cannot confine the decoder, so pictures are "
                   "not read. Use Linux on x86-64 or ARM, with seccomp.");
        return CLI_ENVIRONMENT;
    }
    if (err == ASSAY_OK && search->asked.count < FMT_SPOTS_MIN) {
        cli_note("The picture has too little detail. Only the very same file "
                 "can be found.");
    }
    assay_hash(file, search->sha256);
    return err == ASSAY_OK ? CLI_DONE
                           : cli_report_err("the picture", err, NULL);
}

static int compare_copies(const void *a, const void *b)
{
    const struct search_copy *first = a;
    const struct search_copy *second = b;
    int order = (first->likeness < second->likeness) -
                (first->likeness > second->likeness);

    return order != 0 ? order
                      : (first->lsn > second->lsn) - (first->lsn < second->lsn);
}

enum cli_exit search_copies_find(struct store_ledger *ledger,
                                 struct store_view *view,
                                 struct assay_bytes file,
                                 struct assay_buffer *copies)
{
    struct search search = {.ledger = ledger, .copies = copies};
    enum cli_exit code = read_asked(&search, file);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = look_at_all(&search, view);
    if (err != ASSAY_OK) {
        return cli_report_err("comparing pictures", err, NULL);
    }
    if (search.unread_count > 0) {
        cli_note("%zu saved picture%s not compared: not here, damaged, or in "
                 "another format.",
                 search.unread_count,
                 search.unread_count == 1 ? " was" : "s were");
    }
    if (copies->len > 0) {
        qsort(copies->data, copies->len / sizeof(struct search_copy),
              sizeof(struct search_copy), compare_copies);
    }
    return CLI_DONE;
}
