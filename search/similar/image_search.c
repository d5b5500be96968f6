/* SPDX-License-Identifier: Apache-2.0 */
/*
 * An edited copy is also found by its original, in the desk that has it.
 * Captures whose bytes are not in the ledger are not found. The first search
 * decodes every saved picture, and every search compares with all fingerprints.
 * Erasing a capture or a quote empties their cache.
 */
#include "image_search.h"

#include "../query/hits.h"
#include "store/damaged.h"
#include "store/presented/read.h"
#include "store/refs.h"

#define LIMIT_DEFAULT 5

struct listing {
    struct search_filter filter;
    struct search_hits *hits;
    size_t limit;
    struct assay_id asked;  /* The capture that was asked for, or zeros. */
    struct search_hit copy; /* The picture at hand, without a claim. */
    bool has_claim;
};

static size_t limit_of(const struct search_query *query)
{
    return query->limit == 0 ? LIMIT_DEFAULT : query->limit;
}

static bool is_listed(const struct search_hits *hits,
                      const struct assay_id *claim)
{
    for (size_t i = 0; i < hits->count; i++) {
        const struct store_check *check = hits->list[i].check;

        if (check != NULL && store_check_has(check, claim)) {
            return true;
        }
    }
    return false;
}

/* Adds a claim, or that of a source. */
static enum assay_err add_claim(struct listing *listing, struct store_row *row)
{
    const struct search_filter *filter = &listing->filter;
    const struct store_viewer viewer =
        search_viewer_of(filter->view, filter->asker);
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
        struct store_fence fence = store_fence_begin(filter->view);

        err = store_fence_end(&fence,
                              store_check_read(&viewer, claim,
                                               &(struct store_check_options){},
                                               &hit.check));
    }
    if (err != ASSAY_OK || search_filter_pass(filter, &hit) == 0) {
        store_check_free(hit.check);
        return err == ASSAY_E_NOT_FOUND || err == ASSAY_E_AUTH ? ASSAY_OK : err;
    }
    hit.record = listing->copy.record;
    err = search_original_find(filter->view, filter->asker, hit.check,
                               &hit.original);
    listing->hits->list[listing->hits->count++] = hit;
    return err;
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

/* Adds the claims of a picture's page. A first screen is two steps from it. */
static enum assay_err add_claims_of_page(struct listing *listing,
                                         const struct assay_record *picture)
{
    const struct assay_id *owner =
        assay_record_about(picture, ASSAY_REL_BELONGS_TO);
    struct store_row row;

    if (owner == NULL) {
        return ASSAY_OK;
    }
    enum assay_err err = add_claims(listing, owner);
    if (err == ASSAY_OK) {
        err = store_view_by_id(listing->filter.view, owner, &row);
    }
    if (err != ASSAY_OK) {
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    owner = assay_record_about(&row.record, ASSAY_REL_BELONGS_TO);
    return owner == NULL ? ASSAY_OK : add_claims(listing, owner);
}

/* An edited copy may look nothing like its original. */
static enum assay_err add_claims_of_edits(struct listing *listing,
                                          const struct assay_id *original)
{
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_refs_next(listing->filter.view, original,
                              ASSAY_KIND_CAPTURE, &lsn, &row);
        if (err == ASSAY_OK &&
            assay_record_names(&row.record, ASSAY_REL_EDITED_FROM, original)) {
            err = add_claims(listing, &row.record.id);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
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
                            .snippet.field = SEARCH_FIELD_PICTURE,
                            .published_s = row.record.payload.time_s,
                            .likeness = (double)copy->likeness};
    err = add_claims(listing, &item.id);
    if (err == ASSAY_OK) {
        err = add_claims_of_page(listing, &row.record);
    }
    if (err == ASSAY_OK) {
        err = add_claims_of_edits(listing, &item.id);
    }
    if (err == ASSAY_OK && takes_bare && !listing->has_claim &&
        passes_alone(listing, &item)) {
        err = assay_capture_read(row.record.body, &listing->copy.page, NULL);
        listing->hits->list[listing->hits->count++] = listing->copy;
    }
    return err;
}

/* Goes through the copies twice: claims come before bare pictures. */
enum assay_err search_image_hits(const struct search_filter *filter,
                                 const struct search_copies *found,
                                 const struct assay_id *asked,
                                 struct search_hits **hits_out)
{
    const struct search_copy *copies = (const void *)found->list.data;
    const size_t count = found->list.len / sizeof(*copies);
    const size_t limit = limit_of(filter->query);
    struct listing listing = {
        .filter = *filter, .limit = limit, .asked = *asked};
    enum assay_err err = search_hits_new(filter->query, limit, &listing.hits);

    if (err == ASSAY_OK) {
        listing.hits->is_similar = true;
    }
    for (size_t i = 0;
         err == ASSAY_OK && i < 2 * count && listing.hits->count < limit; i++) {
        err =
            add_copy(&listing, &copies[i < count ? i : i - count], i >= count);
    }
    *hits_out = listing.hits;
    return err;
}

/* A picture may be a copy but for one number. */
static void warn(struct search_hits *copies, struct search_hit *by_text)
{
    for (size_t i = 0; i < copies->count; i++) {
        struct search_hit *copy = &copies->list[i];

        if (copy->check != NULL &&
            store_check_has(copy->check, &by_text->check->item->id)) {
            assay_buffer_clear(&copy->passage);
            copy->differences = by_text->differences;
            copy->asked = by_text->asked;
            copy->passage = by_text->passage;
            by_text->passage = (struct assay_buffer){0};
            return;
        }
    }
}

void search_image_add_hits(const struct search_query *query,
                           struct search_hits *by_text,
                           struct search_hits *hits)
{
    for (size_t i = 0; i < by_text->count; i++) {
        struct search_hit *hit = &by_text->list[i];

        if (!is_listed(hits, &hit->check->item->id) &&
            hits->count < limit_of(query)) {
            hits->list[hits->count++] = *hit;
            *hit = (struct search_hit){.check = NULL};
        } else if (hit->differences != 0) {
            warn(hits, hit);
        }
    }
    hits->is_behind = by_text->is_behind;
    hits->meaning = by_text->meaning;
}
