/* SPDX-License-Identifier: Apache-2.0 */
#include "image_copies.h"

#include "formats/image/decode.h"
#include "formats/image/overlap.h"
#include "protocol/key.h"
#include "protocol/kinds/capture.h"
#include "protocol/reading/ascii.h"
#include "store/captures/cache.h"
#include "store/lists.h"
#include "system/array.h"
#include "system/library.h"

/* Count this up whenever fingerprints change. */
#define CACHE_QUESTION "picture print 1"

/* Released versions have cached that they can't read HEIC and AVIF. */
#define CACHE_QUESTION_HEIF "picture print 1, heif"

#define CACHE_QUESTION_GREYS "picture greys 1"

struct search {
    struct store_ledger *ledger;
    const struct store_watch *watch;
    struct fmt_fingerprint asked;
    struct assay_buffer greys;
    uint8_t sha256[ASSAY_HASH_SIZE]; /* Of the file. */
    struct search_copies *copies;
    size_t seen_count;
};

static enum assay_err decode(const struct search *search, const uint8_t *sha256,
                             struct fmt_fingerprint *fingerprint_out,
                             struct assay_buffer *greys_out)
{
    struct assay_bytes file;
    enum assay_err err = store_captures_read(search->ledger, sha256, &file);

    if (err == ASSAY_OK) {
        err = fmt_image_fingerprint(file, fingerprint_out, greys_out);
        store_captures_release(file);
    }
    return err;
}

/* The cache has an empty answer for a picture that can't be read, so that the
 * picture does not delay every search. */
static enum assay_err fingerprint_of(const struct search *search,
                                     const struct assay_capture *capture,
                                     struct fmt_fingerprint *fingerprint_out)
{
    const uint8_t *sha256 = capture->sha256;
    const bool is_heif = assay_ascii_has(capture->media_type, 0, "image/hei") ||
                         assay_ascii_has(capture->media_type, 0, "image/avif");
    const struct assay_bytes question =
        assay_bytes_of(is_heif ? CACHE_QUESTION_HEIF : CACHE_QUESTION);
    const struct store_cache_slot slot =
        store_cache_slot(search->ledger, sha256, &question, 1);
    struct assay_buffer kept = {0};

    if (store_cache_get(&slot, &kept)) {
        bool is_fingerprint =
            fmt_fingerprint_read(assay_buffer_bytes(&kept), fingerprint_out);

        assay_buffer_clear(&kept);
        return is_fingerprint ? ASSAY_OK : ASSAY_E_MALFORMED;
    }
    const enum assay_err err = decode(search, sha256, fingerprint_out, &kept);
    assay_buffer_clear(&kept);
    if (err == ASSAY_OK) {
        store_cache_put(&slot,
                        (struct assay_bytes){(const uint8_t *)fingerprint_out,
                                             sizeof(*fingerprint_out)});
    } else if (err == ASSAY_E_MALFORMED || err == ASSAY_E_TRUNCATED ||
               err == ASSAY_E_LIMIT) {
        store_cache_put(&slot, assay_bytes_of(""));
    }
    return err;
}

/* Pixels are 16 times the size of a fingerprint, so they are kept only for
 * pictures whose spots have agreed. */
static float likeness_of(const struct search *search, const uint8_t *sha256,
                         const struct fmt_fingerprint *saved)
{
    const struct assay_bytes question = assay_bytes_of(CACHE_QUESTION_GREYS);
    struct assay_buffer greys = {0};
    struct fmt_fingerprint again;
    struct fmt_placing placing;
    const float likeness =
        fmt_fingerprint_likeness(&search->asked, saved, &placing);

    if (likeness <= 0) {
        return 0;
    }
    const struct store_cache_slot slot =
        store_cache_slot(search->ledger, sha256, &question, 1);
    if (!store_cache_get(&slot, &greys) &&
        decode(search, sha256, &again, &greys) == ASSAY_OK) {
        store_cache_put(&slot, assay_buffer_bytes(&greys));
    }
    const bool differs = fmt_overlap_differs(
        (struct fmt_greys){&search->asked, assay_buffer_bytes(&search->greys)},
        &placing, (struct fmt_greys){saved, assay_buffer_bytes(&greys)});
    assay_buffer_clear(&greys);
    search->copies->other_text_count += differs;
    return differs ? 0 : likeness;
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
        const enum assay_err err =
            fingerprint_of(search, &capture, &fingerprint);

        if (err == ASSAY_E_LIBRARY) {
            search->copies->missing = system_library_phrase(err);
        }
        if (err != ASSAY_OK) {
            search->copies->unread_count++;
            return;
        }
        copy.likeness = likeness_of(search, capture.sha256, &fingerprint);
    }
    if (copy.likeness > 0) {
        SYSTEM_ARRAY_ADD(&search->copies->list, copy);
    }
}

static enum assay_err look_at_all(struct search *search,
                                  struct store_view *view)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_CAPTURE};
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_list_next(view, &query, &lsn, &row);
        if (err == ASSAY_OK) {
            look_at(search, &row);
            err = store_watch_tell(search->watch, search->seen_count, 0);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(&search->copies->list)
                                    : err;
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

enum assay_err search_copies_find(struct store_ledger *ledger,
                                  struct store_view *view,
                                  struct assay_bytes file,
                                  const struct store_watch *watch,
                                  struct search_copies *copies)
{
    struct search search = {.ledger = ledger, .watch = watch, .copies = copies};
    enum assay_err err =
        fmt_image_fingerprint(file, &search.asked, &search.greys);

    if (err == ASSAY_OK) {
        copies->lacks_detail = search.asked.count < FMT_SPOTS_MIN;
        assay_hash(file, search.sha256);
        err = look_at_all(&search, view);
    }
    assay_buffer_clear(&search.greys);
    (void)system_array_unique(&copies->list, sizeof(struct search_copy),
                              compare_copies);
    return err;
}
