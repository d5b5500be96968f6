/* SPDX-License-Identifier: Apache-2.0 */
#include "image_option.h"

#include "../report.h"
#include "formats/image/decode.h"
#include "search/query/filter.h"
#include "search/query/hits.h"
#include "search/similar/image_copies.h"
#include "store/chain/picture.h"
#include "store/refs.h"
#include "system/files.h"

#include <errno.h>
#include <fcntl.h>
#include <strings.h>
#include <unistd.h>

#define LIMIT_DEFAULT 5

struct listing {
    struct search_filter filter;
    struct search_hits *hits;
    size_t limit;
    struct assay_id asked;  /* The capture that was asked for, or zeros. */
    struct search_hit copy; /* The picture at hand, without a claim. */
    bool has_claim;
};

static bool is_capture_id(const char *text)
{
    return strncmp(text, "capture1", strlen("capture1")) == 0 &&
           strpbrk(text, " ./") == NULL;
}

static bool is_named_like_picture(const char *text)
{
    static const char *const endings[] = {".jpg",  ".jpeg", ".png",  ".gif",
                                          ".webp", ".avif", ".heic", ".tif",
                                          ".tiff", ".bmp"};
    const char *ending = strrchr(text, '.');

    if (ending == NULL ||
        (strchr(text, ' ') != NULL && access(text, F_OK) != 0) ||
        strstr(text, "://") != NULL ||
        strncmp(text, "www.", strlen("www.")) == 0) {
        return false;
    }
    for (size_t i = 0; i < sizeof(endings) / sizeof(endings[0]); i++) {
        if (strcasecmp(ending, endings[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* Reads a file up to its end, or somewhat beyond len_max. */
static enum assay_err read_file(const char *path, size_t len_max,
                                struct assay_buffer *file)
{
    uint8_t piece[16384];
    size_t len = sizeof(piece);
    int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    enum assay_err err = fd < 0 ? system_files_err(errno) : ASSAY_OK;

    while (err == ASSAY_OK && len == sizeof(piece) && file->len <= len_max) {
        err = system_files_read(fd, piece, sizeof(piece), &len);
        if (err == ASSAY_OK) {
            assay_buffer_add(file, (struct assay_bytes){piece, len});
            err = assay_buffer_err(file);
        }
    }
    system_files_close(fd);
    return err;
}

static enum cli_exit take_file(const char *path, struct assay_buffer *file)
{
    enum assay_err err = read_file(path, ASSAY_CAPTURE_MAX, file);

    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("there is no file %s. Check its name and folder.", path);
        return CLI_ENVIRONMENT;
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(path, err, NULL);
}

/* Reads a capture; of a saved page, its picture. *id is then the picture's. */
static enum assay_err read_capture(const struct cli_search *search,
                                   struct assay_id *id,
                                   struct assay_bytes *bytes_out)
{
    struct assay_capture capture;
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_view_by_id(search->view, id, &row);

    if (err == ASSAY_OK) {
        err = store_item_fill(search->view, &row, false, &item);
    }
    if (err == ASSAY_OK &&
        store_picture_find(search->view, &item, id) == ASSAY_OK) {
        err = store_view_by_id(search->view, id, &row);
    }
    if (err == ASSAY_OK) {
        err = row.record.body.data == NULL
                  ? ASSAY_E_NOT_FOUND
                  : assay_capture_read(row.record.body, &capture, NULL);
    }
    return err == ASSAY_OK ? store_captures_get(search->context->ledger,
                                                capture.sha256, bytes_out)
                           : err;
}

static enum cli_exit take_capture(const struct cli_search *search,
                                  const char *text, struct assay_buffer *file,
                                  struct assay_id *id_out)
{
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    enum cli_exit code =
        cli_context_record(search->view, text, ASSAY_KIND_CAPTURE, id_out);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = read_capture(search, id_out, &bytes);
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("the saved copy is not here. See: assay show %s", text);
        return CLI_NO;
    }
    if (err == ASSAY_OK) {
        assay_buffer_add(file, bytes);
        store_captures_release(bytes);
        err = assay_buffer_err(file);
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(text, err, NULL);
}

static bool is_listed(const struct search_hits *hits,
                      const struct assay_id *claim)
{
    for (size_t i = 0; i < hits->count; i++) {
        const struct store_chain *chain = hits->list[i].chain;

        for (size_t at = 0; chain != NULL && at <= chain->joined_count; at++) {
            if (assay_id_equal(&store_chain_at(chain, at)->item.id, claim)) {
                return true;
            }
        }
    }
    return false;
}

/* Adds a claim, or that of a source. */
static enum assay_err add_claim(struct listing *listing, struct store_row *row)
{
    const struct search_filter *filter = &listing->filter;
    const struct store_chain_options options = {
        .own_teams = filter->asker->own_teams,
        .own_team_count = filter->asker->own_team_count};
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    const struct assay_id *claim = on != NULL ? on : &row->record.id;
    struct search_hit hit = listing->copy;
    struct store_item item;
    enum assay_err err = store_item_fill(filter->view, row, false, &item);

    if (err != ASSAY_OK || !search_filter_reads(filter, &item)) {
        return err;
    }
    listing->has_claim = true;
    if (!is_listed(listing->hits, claim)) {
        err = store_chain_walk(filter->view, NULL, claim, &options, &hit.chain);
    }
    if (search_filter_pass(filter, &hit) == 0) {
        store_chain_free(hit.chain);
        return err == ASSAY_E_NOT_FOUND || err == ASSAY_E_AUTH ? ASSAY_OK : err;
    }
    hit.record = listing->copy.record;
    hit.record_kind = ASSAY_KIND_CAPTURE;
    listing->hits->list[listing->hits->count++] = hit;
    return ASSAY_OK;
}

static enum assay_err add_claims(struct listing *listing,
                                 const struct assay_id *capture)
{
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (uint64_t kind = ASSAY_KIND_CLAIM; kind <= ASSAY_KIND_SOURCE; kind++) {
        uint64_t lsn = 0;

        while (err == ASSAY_OK && listing->hits->count < listing->limit) {
            err = store_refs_next(listing->filter.view, capture, kind, &lsn,
                                  &row);
            err = err == ASSAY_OK ? add_claim(listing, &row) : err;
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    return err;
}

/* Whether a picture that no claim names passes the query's filters. */
static bool passes_alone(const struct listing *listing,
                         const struct store_item *item)
{
    const struct search_query *query = listing->filter.query;

    return !assay_id_equal(&item->id, &listing->asked) && query->rating == 0 &&
           query->standings == 0 &&
           query->topic.len + query->speaker.len + query->lang.len == 0 &&
           search_filter_has_team(&listing->filter, item) &&
           search_filter_has_date(&listing->filter, listing->copy.published_s);
}

static enum assay_err add_copy(struct listing *listing,
                               const struct search_copy *copy, bool takes_bare)
{
    struct store_row row;
    struct store_item item;
    enum assay_err err =
        store_view_by_lsn(listing->filter.view, copy->lsn, &row);

    if (err == ASSAY_OK) {
        err = store_item_fill(listing->filter.view, &row, false, &item);
    }
    if (err != ASSAY_OK || !search_filter_reads(&listing->filter, &item)) {
        return err;
    }
    listing->has_claim = false;
    listing->copy =
        (struct search_hit){.record = item.id,
                            .record_kind = ASSAY_KIND_CAPTURE,
                            .snippet.field = SEARCH_FIELD_PICTURE,
                            .published_s = row.record.payload.time_s,
                            .likeness = (double)copy->likeness};
    err = add_claims(listing, &item.id);

    const struct assay_id *page =
        assay_record_about(&row.record, ASSAY_REL_BELONGS_TO);
    if (err == ASSAY_OK && page != NULL) {
        err = add_claims(listing, page);
    }
    if (err == ASSAY_OK && takes_bare && !listing->has_claim &&
        passes_alone(listing, &item)) {
        err = assay_capture_read(row.record.body, &listing->copy.page, NULL);
        listing->hits->list[listing->hits->count++] = listing->copy;
    }
    return err;
}

/* Goes through the copies twice: claims come before bare pictures. */
static enum assay_err list(struct listing *listing,
                           const struct assay_buffer *found)
{
    const struct search_copy *copies = (const void *)found->data;
    const size_t count = found->len / sizeof(*copies);
    enum assay_err err =
        search_hits_new(listing->filter.query, listing->limit, &listing->hits);

    if (err == ASSAY_OK) {
        listing->hits->is_similar = true;
    }
    for (size_t i = 0; err == ASSAY_OK && i < 2 * count &&
                       listing->hits->count < listing->limit;
         i++) {
        err = add_copy(listing, &copies[i < count ? i : i - count], i >= count);
    }
    return err;
}

bool cli_image_is_meant(const char *text)
{
    struct assay_buffer head = {0};
    const bool is_meant =
        is_capture_id(text) || is_named_like_picture(text) ||
        (read_file(text, FMT_IMAGE_HEAD_SIZE, &head) == ASSAY_OK &&
         fmt_image_is_known(assay_buffer_bytes(&head)));

    assay_buffer_clear(&head);
    return is_meant;
}

enum cli_exit cli_image_find(struct cli_search *search, const char *text)
{
    const struct search_query *query = &search->query;
    struct listing listing = {.filter = {.view = search->view,
                                         .asker = &search->asker,
                                         .query = query},
                              .limit = query->limit == 0 ? LIMIT_DEFAULT
                                                         : query->limit};
    struct assay_buffer file = {0};
    struct assay_buffer copies = {0};
    enum cli_exit code = is_capture_id(text)
                             ? take_capture(search, text, &file, &listing.asked)
                             : take_file(text, &file);

    if (code == CLI_DONE) {
        code = search_copies_find(search->context->ledger, search->view,
                                  assay_buffer_bytes(&file), &copies);
    }
    enum assay_err err = code == CLI_DONE ? list(&listing, &copies) : ASSAY_OK;
    search->hits = listing.hits;
    assay_buffer_clear(&file);
    assay_buffer_clear(&copies);
    return err == ASSAY_OK ? code
                           : cli_report_err("reading the claims", err, NULL);
}
