/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The copies that are newer than a source's own are read from the newest back,
 * until one has the quote. The doubt names the first copy that lacked it, so
 * saving the page once more is no news to a desk that has judged again.
 */
#include "copies.h"

#include "../lists.h"
#include "chain_walk.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/lines.h"
#include "protocol/reading/reading.h"
#include "protocol/rules/trace.h"
#include "stale_copy.h"
#include "system/array.h"

/* Of one address. A page that is saved daily must not slow every check that
 * quotes it. */
#define COPIES_MAX 256

struct copy {
    uint64_t saved_s;
    uint64_t lsn;
};

struct listing {
    struct store_chain_walk *walk;
    const struct store_source *source;
    struct copy own;
    struct assay_buffer newer; /* Of struct copy. */
};

static store_compare_fn attached_reader;
static store_find_words_fn attached_finder;
static store_is_gate_fn attached_gate_test;

static int newest_first(const void *first, const void *second)
{
    const struct copy *a = first;
    const struct copy *b = second;
    const int order = system_array_compare_u64(&b->saved_s, &a->saved_s);

    return order != 0 ? order : system_array_compare_u64(&b->lsn, &a->lsn);
}

static struct copy copy_of(const struct store_row *row,
                           const struct assay_capture *about)
{
    return (struct copy){about->has_captured_at ? about->captured_at_s
                                                : row->record.payload.time_s,
                         row->lsn};
}

static const struct assay_id *thread_of(const struct store_row *row)
{
    return assay_record_about(&row->record, ASSAY_REL_POST_OF);
}

static bool read_capture(const struct store_row *row,
                         struct assay_capture *about_out)
{
    return row->record.payload.kind == ASSAY_KIND_CAPTURE &&
           row->record.body.data != NULL &&
           assay_capture_read(row->record.body, about_out, NULL) == ASSAY_OK;
}

/* An edited copy or a page's archive has the address but not the text. A post
 * may have the address of its thread, and so of other posts. */
static bool is_comparable(const struct store_place *place,
                          const struct store_row *row,
                          const struct assay_capture *about)
{
    const struct assay_id *old_thread = thread_of(place->capture->row);

    if (assay_record_about(&row->record, ASSAY_REL_EDITED_FROM) != NULL ||
        assay_record_about(&row->record, ASSAY_REL_BELONGS_TO) != NULL) {
        return false;
    }
    if (thread_of(row) == NULL) {
        return true;
    }
    return old_thread != NULL && !assay_id_equal(thread_of(row), old_thread) &&
           assay_bytes_equal(about->url, place->about.url) &&
           assay_bytes_equal(about->author, place->about.author) &&
           assay_bytes_equal(about->published, place->about.published);
}

/* Reads no record in the usual case: a room's mask makes that costly. */
static bool is_only_copy(struct store_chain_walk *walk, struct assay_bytes url,
                         uint64_t own_lsn)
{
    for (int side = 0; side < 2; side++) {
        const struct store_list_query query = {
            .list = STORE_LIST_URL, .text = url, .newest_first = side == 0};
        uint64_t lsn = own_lsn;

        if (store_list_next(walk->view, &query, &lsn, &walk->row) !=
            ASSAY_E_NOT_FOUND) {
            return false;
        }
    }
    return true;
}

/* Adds the newer copies of a capture's address that have a say. */
static enum assay_err list_address(struct listing *listing,
                                   struct assay_bytes url, uint64_t own_lsn)
{
    const struct store_list_query query = {
        .list = STORE_LIST_URL, .text = url, .newest_first = true};
    struct store_chain_walk *walk = listing->walk;
    struct assay_capture about;
    struct store_item item;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    if (url.len == 0 || is_only_copy(walk, url, own_lsn)) {
        return ASSAY_OK;
    }
    for (size_t i = 0; err == ASSAY_OK && i < COPIES_MAX; i++) {
        err = store_list_next(walk->view, &query, &lsn, &row);
        if (err != ASSAY_OK || !read_capture(&row, &about)) {
            continue;
        }
        const struct copy copy = copy_of(&row, &about);
        if (newest_first(&copy, &listing->own) >= 0 ||
            !is_comparable(&listing->source->place, &row, &about)) {
            continue;
        }
        err = store_item_fill(walk->view, &row, false, &item);
        if (err == ASSAY_OK && store_item_is_live(&item) &&
            store_chain_has_say(walk, &item, &listing->source->item)) {
            SYSTEM_ARRAY_ADD(&listing->newer, copy);
        }
    }
    return assay_allow_not_found(err);
}

/* A post is as old as its thread's copy, and is found at both addresses. */
static enum assay_err list_newer(struct listing *listing)
{
    const struct store_place *place = &listing->source->place;
    const struct store_row *own = place->capture->row;
    struct assay_capture about;
    struct store_row thread;
    enum assay_err err = ASSAY_E_NOT_FOUND;

    listing->own = copy_of(own, &place->about);
    if (thread_of(own) != NULL) {
        err = store_view_by_id(listing->walk->view, thread_of(own), &thread);
    }
    if (err == ASSAY_OK && read_capture(&thread, &about)) {
        listing->own = copy_of(&thread, &about);
        err = list_address(listing, about.url, thread.lsn);
    }
    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND) {
        err = list_address(listing, place->about.url, own->lsn);
    }
    return err == ASSAY_OK ? assay_buffer_err(&listing->newer) : err;
}

/* Such a quote is kept if the newer copy has it as its own rule reads it. */
static bool lacks_markup(const struct store_comparison *comparison)
{
    const struct store_place *place = comparison->place;
    struct store_quote_difference difference = {};
    struct store_page own;

    if (store_page_open(comparison->ledger, &place->about, &own) != ASSAY_OK) {
        return false;
    }
    const bool lacks = store_page_find_difference(&own, &place->place,
                                                  &difference) == ASSAY_OK &&
                       difference.flaw != STORE_FLAW_NONE;

    assay_buffer_clear(&difference.words);
    store_page_close(&own);
    return lacks;
}

static enum assay_err compare_text(const struct store_comparison *comparison,
                                   enum store_quote_fate *fate_out)
{
    const struct assay_place *place = &comparison->place->place;
    struct store_page saved;
    enum assay_err err =
        store_page_open(comparison->ledger, comparison->copy, &saved);

    if (err != ASSAY_OK) {
        return err;
    }
    err = store_copies_search(comparison, saved.shown, fate_out);
    if (err == ASSAY_OK && *fate_out == STORE_QUOTE_GONE &&
        lacks_markup(comparison)) {
        err = store_copies_search(
            comparison, store_page_of_rule(&saved, place)->text, fate_out);
    }
    if (err == ASSAY_OK && *fate_out == STORE_QUOTE_GONE &&
        place->text_quote.rule == 0) {
        err = store_copies_search(comparison, saved.page.bytes, fate_out);
    }
    if (err == ASSAY_OK && *fate_out == STORE_QUOTE_GONE &&
        attached_gate_test != NULL &&
        attached_gate_test(comparison, &saved.page)) {
        *fate_out = STORE_QUOTE_UNKNOWN;
    }
    store_page_close(&saved);
    return err;
}

/* A copy that can't be read here says nothing. */
static enum assay_err find_fate(struct store_chain_walk *walk,
                                const struct store_source *source,
                                const struct store_row *row,
                                enum store_quote_fate *fate_out)
{
    const struct store_place *place = &source->place;
    const bool is_thread =
        thread_of(place->capture->row) != NULL && thread_of(row) == NULL;
    struct assay_capture copy;
    const struct store_comparison comparison = {
        walk->captures_of, walk->view, place, row, &copy, &walk->search_left};
    enum assay_err err = ASSAY_E_NOT_FOUND;

    if (!read_capture(row, &copy)) {
        return ASSAY_E_CORRUPT;
    }
    if (memcmp(copy.sha256, place->about.sha256, ASSAY_HASH_SIZE) == 0) {
        *fate_out = STORE_QUOTE_KEPT;
        return ASSAY_OK;
    }
    if (!is_thread && assay_reading_has_text(copy.media_type)) {
        err = store_copies_ask(&comparison, assay_bytes_of("shown text"),
                               copy.size, compare_text, fate_out);
    } else if (attached_reader != NULL &&
               store_chain_accepts(walk,
                                   &source->item.validity.authority->team)) {
        /* These readers are too costly to run for strangers. */
        err = attached_reader(&comparison, fate_out);
    }
    if (err != ASSAY_OK) {
        *fate_out = STORE_QUOTE_UNKNOWN;
    }
    return err == ASSAY_E_NOMEM ? err : ASSAY_OK;
}

void store_copies_set_reader(store_compare_fn compare,
                             store_find_words_fn find_words,
                             store_is_gate_fn is_gate)
{
    attached_reader = compare;
    attached_finder = find_words;
    attached_gate_test = is_gate;
}

enum assay_err store_copies_ask(const struct store_comparison *comparison,
                                struct assay_bytes question, uint64_t cost,
                                store_compare_fn compare,
                                enum store_quote_fate *fate_out)
{
    const struct store_place *place = comparison->place;
    const struct assay_bytes pieces[] = {
        assay_bytes_of(attached_finder != NULL ? "fate of whole words"
                                               : "fate of a quote"),
        question,
        comparison->copy->media_type,
        comparison->copy->url,
        {place->capture->id.hash, ASSAY_HASH_SIZE},
        place->place.exact,
        place->place.text_quote.exact};
    const struct store_cache_slot slot =
        store_cache_slot(comparison->ledger, comparison->copy->sha256, pieces,
                         sizeof(pieces) / sizeof(pieces[0]));
    struct assay_buffer kept = {0};

    if (store_cache_get(&slot, &kept)) {
        *fate_out = kept.len == 1 ? (enum store_quote_fate)kept.data[0]
                                  : STORE_QUOTE_UNKNOWN;
        assay_buffer_clear(&kept);
        return ASSAY_OK;
    }
    if (cost > *comparison->bytes_left) {
        return ASSAY_E_LIMIT;
    }
    *comparison->bytes_left -= cost;
    *fate_out = STORE_QUOTE_UNKNOWN;
    const enum assay_err err = compare(comparison, fate_out);
    if (err == ASSAY_OK) {
        const uint8_t answer = (uint8_t)*fate_out;

        store_cache_put(&slot, (struct assay_bytes){&answer, 1});
    }
    return err;
}

/* Looks for the same characters, whatever stands beside them. */
static enum assay_err find_characters(struct assay_bytes text,
                                      struct assay_bytes quoted)
{
    struct assay_lines words = {0};
    struct assay_lines all = {0};

    assay_lines_add(&words, quoted);
    assay_lines_add(&all, text);
    const struct assay_text_quote quote = {.exact =
                                               assay_buffer_bytes(&words.text)};
    const bool is_found =
        assay_sighting_in_text(assay_buffer_bytes(&all.text), &quote).count > 0;

    assay_buffer_clear_for(&words.text, &all.text);
    const enum assay_err err = assay_buffer_err(&all.text);
    assay_buffer_clear(&all.text);
    return err == ASSAY_OK && !is_found ? ASSAY_E_NOT_FOUND : err;
}

/* A quote may have cut a word or number from the beginning. */
static bool was_whole(const struct store_comparison *comparison,
                      struct assay_bytes quoted)
{
    struct store_page own;

    if (store_page_open(comparison->ledger, &comparison->place->about, &own) !=
        ASSAY_OK) {
        return false;
    }
    const bool is_whole = attached_finder(own.shown, quoted) == ASSAY_OK;

    store_page_close(&own);
    return is_whole;
}

enum assay_err store_copies_search(const struct store_comparison *comparison,
                                   struct assay_bytes text,
                                   enum store_quote_fate *fate_out)
{
    const struct assay_bytes quoted =
        assay_trace_quote(&comparison->place->place);
    enum assay_err err = attached_finder != NULL ? attached_finder(text, quoted)
                                                 : ASSAY_E_NOT_FOUND;

    if (err == ASSAY_E_NOT_FOUND) {
        err = find_characters(text, quoted);
        if (err == ASSAY_OK && attached_finder != NULL &&
            was_whole(comparison, quoted)) {
            err = ASSAY_E_NOT_FOUND;
        }
    }
    *fate_out = err == ASSAY_OK ? STORE_QUOTE_KEPT : STORE_QUOTE_GONE;
    return assay_allow_not_found(err);
}

enum assay_err store_copies_doubt(struct store_chain_walk *walk,
                                  struct store_source *source)
{
    const struct store_place *place = &source->place;
    struct listing listing = {.walk = walk, .source = source};
    enum store_quote_fate fate = STORE_QUOTE_UNKNOWN;
    struct store_row row;
    const struct assay_bytes quote = assay_trace_quote(&place->place);

    /* The page never had the bars of an edited copy. */
    if (walk->captures_of == NULL || quote.len == 0 ||
        (assay_record_about(&place->capture->row->record,
                            ASSAY_REL_EDITED_FROM) != NULL &&
         assay_ascii_contains(quote, STORE_BAR))) {
        return ASSAY_OK;
    }
    enum assay_err err = list_newer(&listing);
    const size_t count =
        system_array_unique(&listing.newer, sizeof(struct copy), newest_first);
    const struct copy *copies = system_array_items(&listing.newer);

    for (size_t i = 0; err == ASSAY_OK && fate != STORE_QUOTE_KEPT && i < count;
         i++) {
        err = store_view_by_lsn(walk->view, copies[i].lsn, &row);
        if (err == ASSAY_OK) {
            err = find_fate(walk, source, &row, &fate);
        }
        if (err == ASSAY_OK && fate == STORE_QUOTE_GONE) {
            source->doubt = STORE_DOUBT_QUOTE_GONE;
            source->doubt_by = row.record.id;
        }
    }
    assay_buffer_clear(&listing.newer);
    return err;
}
