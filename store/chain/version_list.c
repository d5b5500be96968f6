/* SPDX-License-Identifier: Apache-2.0 */
#include "version_list.h"

#include "id_map.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/article.h"
#include "system/array.h"

#include <stdlib.h>

/* What is known of an id that a version names. */
struct named {
    struct store_version *version; /* NULL if the chain leaves it out. */
    bool is_public;
    struct assay_id origin;
    bool is_withheld_correction;
    /* What a listed version names in turn, as far as readers have had it. */
    struct named **earlier;
    size_t earlier_count;
    /* The version at hand names it, and so does another that this one names. */
    const struct store_version *distant_from;
};

struct listing {
    const struct store_chain *whole;
    const struct store_version_source *source;
    struct system_arena *arena;
    struct store_version *list;
    size_t count;
    struct store_id_map named;
    enum assay_err err;
};

static const struct store_item *item_of(const struct store_version *version)
{
    return &version->verdict->item;
}

static const struct assay_record *record_of(const struct store_version *version)
{
    return &item_of(version)->row->record;
}

static uint64_t time_of(const struct store_version *version)
{
    return store_version_is_retraction(version)
               ? item_of(version)->retracted_s
               : item_of(version)->publication.time_s;
}

static size_t count_earlier(const struct store_version *version)
{
    size_t count = 0;

    for (size_t at = 0; assay_next_earlier(record_of(version), &at) != NULL;) {
        count++;
    }
    return count;
}

/* RECORDS 12.13: "Versions are ordered by their time of publication, then by
 * the number of versions that they name, by their seq and by their id." */
static int compare(const void *left, const void *right)
{
    const struct store_version *a = left;
    const struct store_version *b = right;
    int order = system_array_order(time_of(a), time_of(b));

    if (order == 0) {
        order = system_array_order(count_earlier(a), count_earlier(b));
    }
    if (order == 0) {
        order = system_array_order(record_of(a)->payload.seq,
                                   record_of(b)->payload.seq);
    }
    if (order == 0) {
        order = assay_id_compare(&item_of(a)->id, &item_of(b)->id);
    }
    return order != 0 ? order : system_array_order(a->notice, b->notice);
}

static void add_entries(struct listing *listing,
                        const struct store_chain *wording,
                        const struct store_verdict *verdict)
{
    struct store_version entry = {
        .verdict = verdict,
        .wording = wording,
        .is_public = verdict->is_published &&
                     verdict->item.validity.state == ASSAY_STANDS,
        .is_of_check = wording->current == listing->whole->current,
        .notice = STORE_EVENT_PUBLISHED};

    listing->list[listing->count++] = entry;
    if (entry.is_public && store_item_is_withdrawn(&verdict->item)) {
        entry.notice = STORE_EVENT_RETRACTED;
        listing->list[listing->count++] = entry;
    }
}

static struct named *note(struct listing *listing, const struct assay_id *id,
                          const struct named *named)
{
    struct named *kept =
        system_arena_copy(listing->arena, named, sizeof(*named));

    if (kept == NULL) {
        listing->err = ASSAY_E_NOMEM;
    } else {
        store_id_map_put(&listing->named, listing->arena, id, kept);
    }
    return kept;
}

static void note_listed(struct listing *listing, struct store_version *version)
{
    const struct store_chain *wording = version->wording;
    const struct named named = {.version = version,
                                .is_public = version->verdict->is_published,
                                .origin = item_of(version)->publication.origin};

    wording->verdicts[version->verdict - wording->verdicts].entry = version;
    version->line = version;
    (void)note(listing, &item_of(version)->id, &named);
}

static bool is_withheld_correction(const struct store_version_source *source,
                                   const struct assay_record *shown)
{
    const struct assay_log_view *view = source->unmasked;
    struct assay_verdict verdict;
    struct assay_record record;

    return shown->body.data == NULL &&
           view->load(view->context, &shown->id, &record) == ASSAY_OK &&
           record.body.data != NULL &&
           assay_verdict_read(record.body, &verdict, NULL) == ASSAY_OK &&
           verdict.change.cause == ASSAY_CAUSE_ERROR;
}

/* NULL without memory. */
static struct named *find(struct listing *listing, const struct assay_id *id)
{
    const struct store_version_source *source = listing->source;
    struct named *known = store_id_map_get(&listing->named, id);
    struct assay_publication publication = {.was_public = false};
    struct assay_record record;

    if (known != NULL || listing->err != ASSAY_OK) {
        return known;
    }
    enum assay_err err =
        source->shown->load(source->shown->context, id, &record);

    if (err == ASSAY_OK && record.payload.kind == ASSAY_KIND_VERDICT) {
        err = assay_publication_find(source->shown, source->validity, &record,
                                     &publication);
    }
    const struct named named = {.is_public = publication.was_public,
                                .origin = publication.origin,
                                .is_withheld_correction =
                                    publication.was_public &&
                                    is_withheld_correction(source, &record)};

    listing->err = assay_allow_not_found(err);
    return note(listing, id, &named);
}

/* Finds the versions that one names. NULL without memory. */
static struct named *find_earlier(struct listing *listing,
                                  const struct store_version *version)
{
    struct named *own = find(listing, &item_of(version)->id);
    const struct assay_id *id;

    if (own == NULL || own->earlier != NULL) {
        return own;
    }
    own->earlier = system_arena_alloc_array(
        listing->arena, record_of(version)->payload.about_count,
        sizeof(struct named *));
    if (own->earlier == NULL) {
        listing->err = ASSAY_E_NOMEM;
        return NULL;
    }
    for (size_t at = 0;
         (id = assay_next_earlier(record_of(version), &at)) != NULL;) {
        struct named *named = find(listing, id);

        if (named != NULL && named->is_public) {
            own->earlier[own->earlier_count++] = named;
        }
    }
    return own;
}

/* The original of a copy, and the version before a minor edit, are the same
 * version to readers. */
static bool has_origin(const struct store_version *version,
                       const struct assay_id *origin)
{
    return assay_id_equal(&item_of(version)->publication.origin, origin);
}

static bool is_smaller(const struct store_version *a,
                       const struct store_version *b)
{
    return b == NULL || assay_id_compare(&item_of(a)->id, &item_of(b)->id) < 0;
}

static void link_move(struct listing *listing, struct store_version *later)
{
    const struct assay_publication *publication = &item_of(later)->publication;
    const struct named *named =
        publication->is_moved
            ? store_id_map_get(&listing->named, &publication->moved_from)
            : NULL;
    struct store_version *earlier = named != NULL ? named->version : NULL;

    if (earlier == NULL || !earlier->is_public) {
        return;
    }
    later->repeats = earlier;
    if (later->is_public && !item_of(later)->is_retracted &&
        (earlier->verdict->is_superseded ||
         earlier->verdict->part == ASSAY_PART_NONE) &&
        is_smaller(later, earlier->moved_to)) {
        earlier->moved_to = later;
    }
}

/* It is called for the later versions in their order. */
static void link_earlier(struct store_version *later,
                         struct store_version *earlier)
{
    const struct store_item *item = item_of(later);

    earlier->is_of_check |= later->is_of_check;
    if (!store_version_is_by(earlier, &item->validity.authority->team)) {
        return;
    }
    later->is_undone |= item->is_retracted && earlier->is_of_check;
    if (earlier->next == NULL && !item->is_blacked_out &&
        (!item->is_retracted || item_of(earlier)->is_retracted)) {
        earlier->next = later;
        later->line = earlier->line;
    }
    earlier->is_changed |= !item->is_retracted && !item->publication.is_moved &&
                           !has_origin(earlier, &item->publication.origin);
}

static void link_version(struct listing *listing, struct store_version *version)
{
    const struct named *own = find_earlier(listing, version);

    link_move(listing, version);
    for (size_t i = 0;
         own != NULL && version->is_public && i < own->earlier_count; i++) {
        const struct named *named = own->earlier[i];

        if (named->version != NULL) {
            link_earlier(version, named->version);
        }
        version->has_withheld_correction |= named->is_withheld_correction;
    }
    const struct named *later =
        version->verdict->is_superseded
            ? find(listing, &version->verdict->superseded_by)
            : NULL;

    version->has_withheld_correction |=
        later != NULL && later->is_withheld_correction;
}

/* How well a version stands for its origin; 0 for not at all. */
static int rank_of(const struct store_version *version)
{
    const struct store_item *item = item_of(version);

    if (!store_item_has_origin(item)) {
        return item->is_blacked_out ? 1 : 5;
    }
    if (item->is_blacked_out) {
        return 0;
    }
    if (version->verdict->verdict.change.cause != ASSAY_CAUSE_NONE) {
        return 4;
    }
    return item->publication.is_moved ? 2 : 3;
}

/* The origin, unless a black-out has erased it. */
static const struct store_version *
find_first(const struct listing *listing, const struct store_version *version)
{
    const struct store_version *first = store_version_unmoved(version);
    const struct store_item *item = item_of(first);
    const bool is_kept = !item->is_blacked_out && !item->publication.is_copy;
    int best = 0;

    for (size_t i = 0; !is_kept && i < listing->count; i++) {
        const struct store_version *other = listing->list[i].verdict->entry;
        const int rank =
            other->is_public && has_origin(other, &item->publication.origin)
                ? rank_of(other)
                : 0;

        if (rank > best ||
            (rank > 0 && rank == best && is_smaller(other, first))) {
            first = other;
            best = rank;
        }
    }
    return first;
}

static bool says_same(const struct assay_verdict *a,
                      const struct assay_verdict *b)
{
    return a->rating != 0 && a->rating == b->rating &&
           assay_bytes_equal(a->label, b->label) &&
           assay_bytes_equal(a->headline, b->headline) &&
           assay_bytes_equal(a->rationale, b->rationale);
}

/* Whether a verdict has the date and sources of one that was retracted only
 * because its article was gone. */
static bool brings_back(const struct listing *listing,
                        const struct store_verdict *verdict,
                        const struct store_verdict *older)
{
    return older->item.is_retracted &&
           assay_bytes_equal(older->item.retract_reason,
                             assay_bytes_of(ASSAY_ARTICLE_GONE)) &&
           older->item.retracted_s <= verdict->item.publication.time_s &&
           assay_bytes_equal(verdict->verdict.published,
                             older->verdict.published) &&
           assay_article_cites_same(listing->source->shown,
                                    &verdict->item.row->record,
                                    &older->item.row->record) == ASSAY_OK;
}

/* The same verdict, signed again for another wording or for an article that is
 * back, is no change. */
static void compare_with(const struct listing *listing,
                         struct store_version *version,
                         const struct store_version *older)
{
    const struct store_verdict *verdict = version->verdict;
    const enum assay_rating rating = item_of(older)->rating;

    if (!says_same(&verdict->verdict, &older->verdict->verdict) ||
        (version->wording == older->wording &&
         !brings_back(listing, verdict, older->verdict))) {
        version->notice = STORE_EVENT_CHANGED;
    } else if (!verdict->item.publication.is_moved) {
        version->repeats = older;
    }
    if (rating != 0 && rating != verdict->item.rating && version->is_public &&
        store_version_is_by(older, &verdict->item.validity.authority->team) &&
        (version->was == NULL || version->was->entry < older)) {
        version->was = older->verdict;
    }
}

/* A writer names all earlier versions. This leaves those that it follows
 * directly. */
static void mark_distant(const struct store_version *version,
                         const struct named *own)
{
    for (size_t i = 0; i < own->earlier_count; i++) {
        const struct named *named = own->earlier[i];

        if (named->distant_from == version ||
            has_origin(version, &named->origin)) {
            continue;
        }
        for (size_t n = 0; n < named->earlier_count; n++) {
            named->earlier[n]->distant_from = version;
        }
    }
}

static void find_notice(struct listing *listing, struct store_version *version)
{
    const enum assay_cause cause = version->verdict->verdict.change.cause;
    const struct named *own = find_earlier(listing, version);
    bool follows_unlisted = false;

    version->first = find_first(listing, version);
    if (version->first != version || own == NULL) {
        return;
    }
    mark_distant(version, own);
    for (size_t i = 0; i < own->earlier_count; i++) {
        const struct named *named = own->earlier[i];

        if (named->distant_from == version ||
            has_origin(version, &named->origin)) {
            continue;
        }
        follows_unlisted |= named->version == NULL;
        if (named->version != NULL) {
            version->follows_public = true;
            compare_with(listing, version, named->version);
        }
    }
    version->was = follows_unlisted ? NULL : version->was;
    if (cause != ASSAY_CAUSE_NONE && assay_has_earlier(record_of(version))) {
        version->notice = cause == ASSAY_CAUSE_ERROR ? STORE_EVENT_ERROR
                                                     : STORE_EVENT_NEW_FACTS;
    }
}

static void finish(struct store_version *entry)
{
    const struct store_version *own = entry->verdict->entry;

    if (entry == own) {
        entry->notice = entry->first->notice;
        entry->was = entry->first->was;
        entry->is_changed = entry->verdict->is_superseded &&
                            (entry->moved_to == NULL || entry->is_changed);
    } else {
        entry->first = entry;
        entry->is_of_check = own->is_of_check;
        entry->is_undone = own->is_undone;
    }
}

static void each_version(struct listing *listing,
                         void (*step)(struct listing *listing,
                                      struct store_version *version))
{
    for (size_t i = 0; listing->err == ASSAY_OK && i < listing->count; i++) {
        if (!store_version_is_retraction(&listing->list[i])) {
            step(listing, &listing->list[i]);
        }
    }
}

enum assay_err store_version_list(struct store_chain *whole,
                                  const struct store_version_source *source,
                                  struct system_arena *arena)
{
    struct listing listing = {.whole = whole, .source = source, .arena = arena};
    size_t count = 0;

    for (size_t at = 0; at <= whole->joined_count; at++) {
        count += store_chain_at(whole, at)->verdict_count;
    }
    listing.list =
        system_arena_alloc_array(arena, 2 * count, sizeof(*listing.list));
    if (listing.list == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *wording = store_chain_at(whole, at);

        for (size_t i = 0; i < wording->verdict_count; i++) {
            add_entries(&listing, wording, &wording->verdicts[i]);
        }
    }
    qsort(listing.list, listing.count, sizeof(*listing.list), compare);
    each_version(&listing, note_listed);
    each_version(&listing, link_version);
    each_version(&listing, find_notice);
    for (size_t i = 0; listing.err == ASSAY_OK && i < listing.count; i++) {
        finish(&listing.list[i]);
    }
    whole->versions = listing.list;
    whole->version_count = listing.count;
    return listing.err;
}
