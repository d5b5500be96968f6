/* SPDX-License-Identifier: Apache-2.0 */
#include "../view_memo.h"
#include "chain_walk.h"
#include "links.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/versions.h"
#include "summary.h"
#include "system/array.h"
#include "version_list.h"

/* Entries of a list that the joined claims have together, at most. */
#define JOINED_ENTRIES_MAX 256

/* Whether a claim is a draft that a link which the reader gets replaces. */
static bool is_replaced_draft(struct store_chain_walk *walk,
                              const struct assay_id *claim)
{
    bool waits = false;
    uint64_t cursor = 0;

    if (store_view_by_id(walk->view, claim, &walk->named) != ASSAY_OK ||
        assay_holding_waits(store_view_logs(walk->view), walk->validity,
                            &walk->named.record, &waits) != ASSAY_OK) {
        return false;
    }
    while (waits && store_links_next(walk->view, claim, ASSAY_REL_REPLACES,
                                     &cursor, &walk->named) == ASSAY_OK) {
        const struct assay_id link = walk->named.record.id;

        if (assay_record_names(&walk->named.record, ASSAY_REL_REPLACES,
                               claim) &&
            store_chain_picks(walk, &link)) {
            return true;
        }
    }
    return false;
}

/* A wording that was replaced before it was published has no words for readers,
 * but the sources on it are the check's. */
static bool may_join(struct store_chain_walk *walk,
                     const struct assay_record *link,
                     const struct assay_id *claim)
{
    return store_chain_picks(walk, claim) ||
           (assay_record_about(link, ASSAY_REL_REPLACES) != NULL &&
            is_replaced_draft(walk, claim));
}

static bool is_withheld(struct store_chain_walk *walk,
                        const struct assay_id *link)
{
    return walk->options->withheld.picks != NULL &&
           store_view_by_id(walk->view, link, &walk->named) == ASSAY_OK &&
           store_filter_picks(walk->options->withheld, &walk->named);
}

static bool accepts(void *context, const struct assay_record *link,
                    const struct assay_authority *by)
{
    struct store_chain_walk *walk = context;
    const struct assay_id *on = assay_record_about(link, ASSAY_REL_ON);
    struct assay_id other;

    return store_chain_accepts(walk, &by->team) &&
           assay_joining_relation(link, on, &other) != 0 &&
           store_chain_picks(walk, &link->id) &&
           !is_withheld(walk, &link->id) && may_join(walk, link, on) &&
           may_join(walk, link, &other);
}

static struct store_chain *chain_at(struct store_chain *first, size_t index)
{
    return index == 0 ? first : &first->joined[index - 1];
}

static enum assay_err take_others(struct store_chain_walk *walk,
                                  const struct assay_joined *joined)
{
    struct store_chain *first = walk->chain;
    const size_t share = JOINED_ENTRIES_MAX / joined->count;
    enum assay_err err = ASSAY_OK;

    first->joined_count = joined->count - 1;
    first->joined = system_arena_take(walk->arena, first->joined_count *
                                                       sizeof(*first->joined));
    if (first->joined == NULL) {
        return ASSAY_E_NOMEM;
    }
    walk->page_max = share < walk->page_max ? share : walk->page_max;
    for (size_t i = 1; err == ASSAY_OK && i < joined->count; i++) {
        walk->page_max = store_chain_has_room(walk) ? walk->page_max : 1;
        walk->claim = joined->claims[i].id;
        walk->claim_index = i;
        walk->chain = chain_at(first, i);
        store_chain_zero(walk->chain);
        walk->chain->as_of_s = first->as_of_s;
        walk->chain->is_replaced = joined->claims[i].is_replaced;
        err = store_chain_evidence(walk);
    }
    walk->chain = first;
    return err;
}

static struct store_weighing weighing_of(struct store_chain_walk *walk,
                                         const struct assay_joined *joined)
{
    return (struct store_weighing){.whole = walk->chain,
                                   .joined = joined,
                                   .voices = (void *)walk->voices.data,
                                   .voice_count = walk->voices.len /
                                                  sizeof(struct assay_voice),
                                   .desk = walk->options->desk};
}

/* Whether a current verdict in these pages is the review at an address. */
static bool is_signed(const struct store_chain *first, struct assay_bytes url)
{
    for (size_t i = 0; url.data != NULL && i < first->version_count; i++) {
        const struct store_verdict *verdict = first->versions[i].verdict;

        if (verdict->is_latest &&
            assay_bytes_equal(verdict->verdict.review_url, url)) {
            return true;
        }
    }
    return false;
}

static void drop_signed_checks(struct store_chain *first)
{
    for (size_t at = 0; at <= first->joined_count; at++) {
        struct store_chain *chain = chain_at(first, at);

        for (size_t i = 0; i < chain->source_count; i++) {
            struct store_source *source = &chain->sources[i];

            source->is_check =
                source->is_check && !is_signed(first, source->source.place.url);
        }
    }
}

/* False if the page has all links of the claim, and none of them joins. */
static bool may_be_joined(const struct store_chain_walk *walk)
{
    const struct store_chain *chain = walk->chain;

    for (size_t i = 0; i < chain->link_count; i++) {
        if (chain->links[i].relation == ASSAY_REL_SAME_AS ||
            chain->links[i].relation == ASSAY_REL_REPLACES) {
            return true;
        }
    }
    return chain->link_more.count > 0 || walk->options->after_count > 0;
}

static enum assay_err join(struct store_chain_walk *walk,
                           struct assay_joined *joined_out,
                           struct assay_buffer *links)
{
    const struct store_weighing alone = weighing_of(walk, NULL);
    struct assay_asker asker = store_chain_asker(walk);

    asker.accepts = accepts;
    asker.context = walk;
    asker.links = links;
    walk->chain->alone = assay_joint_of(alone.voices, alone.voice_count, NULL);
    enum assay_err err =
        assay_joining_find(&asker, &walk->chain->item.id, joined_out);

    if (err == ASSAY_OK) {
        err = take_others(walk, joined_out);
    }
    const struct store_weighing all = weighing_of(walk, joined_out);

    return err == ASSAY_OK
               ? assay_versions_drop_outdated(asker.view, asker.validity,
                                              joined_out, all.voices,
                                              all.voice_count)
               : err;
}

enum assay_err store_chain_joined(struct store_chain_walk *walk)
{
    const bool joins = may_be_joined(walk);
    const struct store_version_source source = {
        store_view_logs(walk->view),
        store_view_logs(store_view_lowest(walk->view)), walk->validity};
    struct assay_joined joined;
    struct assay_buffer links = {0};
    enum assay_err err = joins ? join(walk, &joined, &links) : ASSAY_OK;
    struct store_weighing weighing = weighing_of(walk, joins ? &joined : NULL);

    weighing.links = system_array_items(&links);
    weighing.link_count = links.len / sizeof(*weighing.links);
    if (err == ASSAY_OK) {
        store_summary_weigh(&weighing);
    }
    assay_buffer_clear(&links);
    if (err != ASSAY_OK) {
        return err;
    }
    err = store_version_list(walk->chain, &source, walk->arena);
    drop_signed_checks(walk->chain);
    return err == ASSAY_OK ? store_chain_wordings(walk) : err;
}
