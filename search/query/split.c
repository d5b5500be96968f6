/* SPDX-License-Identifier: Apache-2.0 */
#include "split.h"

#include "protocol/rules/trace.h"
#include "store/fact_check/whole.h"
#include "store/presented/read.h"

#define NO_HIT ((struct search_position){0, 0})

struct family {
    const struct store_check *members[ASSAY_PARTS_MAX + 1]; /* Whole first. */
    size_t count;
};

/* Another desk's link must not put its words in front of the desk's check. */
static const struct assay_id *splitter_of(const struct search_query *query,
                                          const struct store_check *check)
{
    if (query->team != NULL) {
        return query->team;
    }
    return check->is_own ? check->desk : store_item_team(check->item);
}

/* Gives the claim itself if it is no part. */
static enum assay_err find_whole(struct store_view *view,
                                 const struct search_asker *asker,
                                 const struct search_query *query,
                                 const struct store_check *check,
                                 struct assay_id *whole_out)
{
    const struct assay_id *team = splitter_of(query, check);

    *whole_out = check->statements->newest->item->id;
    if (team == NULL || check->link_count == 0) {
        return ASSAY_OK;
    }
    const struct store_whole_query asked = {
        *team, STORE_FOR_PUBLIC, {asker->shows, asker->context}};

    return store_whole_find(view, &asked, &check->item->id, whole_out);
}

static struct assay_id whole_of(struct search_filter *filter,
                                const struct store_check *check)
{
    struct assay_id whole;

    (void)search_sql_ok(
        &filter->index->sql,
        find_whole(filter->view, filter->asker, filter->query, check, &whole));
    return whole;
}

static bool has_member(const struct family *family,
                       const struct store_check *claim)
{
    for (size_t i = 0; i < family->count; i++) {
        if (assay_id_equal(&family->members[i]->item->id, &claim->item->id)) {
            return true;
        }
    }
    return false;
}

/* A part that has two wholes belongs to the family of the first. */
static struct family family_of(struct search_filter *filter,
                               const struct store_check *whole)
{
    struct family family = {{whole}, 1};

    for (size_t at = 0; at < family.count; at++) {
        for (size_t i = 0; i < family.members[at]->part_count &&
                           family.count <= ASSAY_PARTS_MAX;
             i++) {
            const struct store_check *part = family.members[at]->parts[i];
            const struct assay_id its = whole_of(filter, part);

            if (assay_id_equal(&its, &whole->statements->newest->item->id) &&
                !has_member(&family, part)) {
                family.members[family.count++] = part;
            }
        }
    }
    return family;
}

/* Returns the first position of any member. The others are noted as no hits, so
 * that a page looks at each family only once or twice. */
static struct search_position judge_family(struct search_matcher *matcher,
                                           const struct family *family)
{
    struct search_position first = NO_HIT;
    size_t first_index = 0;

    for (size_t i = 0; i < family->count; i++) {
        struct search_hit hit = {.check = NULL};
        const struct search_position position =
            search_matcher_claim(matcher, family->members[i]->item->row, &hit);

        if (position.tie != 0 &&
            search_position_compare(&position, &first) > 0) {
            first = position;
            first_index = i;
        }
        search_hit_clear(&hit);
    }
    for (size_t i = 0; i < family->count; i++) {
        const uint64_t lsn = family->members[i]->item->row->lsn;

        *SEARCH_CLAIM_ENTRY(matcher->judged, lsn) =
            (struct search_judged){lsn, i == first_index ? first : NO_HIT};
    }
    return first;
}

/* A claim that has a rated part is no longer open. */
static bool is_unwanted(const struct search_query *query,
                        const struct store_check *whole)
{
    return query->standings == SEARCH_STANDING_BIT(ASSAY_STANDING_NONE) &&
           whole->is_rated;
}

struct search_position search_split_claim(struct search_matcher *matcher,
                                          const struct store_row *claim,
                                          struct search_hit *hit)
{
    struct search_filter *filter = &matcher->filter;
    const struct search_position position =
        search_matcher_claim(matcher, claim, hit);
    struct store_check *whole = NULL;

    if (position.tie == 0 ||
        !search_sql_ok(&filter->index->sql,
                       search_whole_find(filter->view, filter->asker,
                                         filter->query, hit->check, &whole))) {
        return NO_HIT;
    }
    const struct family family =
        family_of(filter, whole != NULL ? whole : hit->check);

    if (family.count == 1 || !has_member(&family, hit->check)) {
        store_check_free(whole);
        return position;
    }
    const struct search_position first = judge_family(matcher, &family);

    if (whole != NULL) {
        store_check_free(hit->check);
        hit->check = whole;
        hit->record = whole->item->id;
    }
    hit->has_parts = true;
    return search_position_compare(&position, &first) == 0 &&
                   !is_unwanted(filter->query, hit->check)
               ? position
               : NO_HIT;
}

enum assay_err search_whole_find(struct store_view *view,
                                 const struct search_asker *asker,
                                 const struct search_query *query,
                                 const struct store_check *check,
                                 struct store_check **whole_out)
{
    struct search_filter filter = {
        .view = view, .asker = asker, .query = query};
    struct assay_id whole;
    enum assay_err err = find_whole(view, asker, query, check, &whole);

    if (err != ASSAY_OK || store_check_has(check, &whole)) {
        return err;
    }
    err = search_filter_walk(&filter, &whole, 0, whole_out);
    if (*whole_out == NULL ||
        (*whole_out)->statements->shown == (*whole_out)->statements) {
        return err;
    }
    whole = (*whole_out)->statements->shown->item->id;
    store_check_free(*whole_out);
    return search_filter_walk(&filter, &whole, 0, whole_out);
}
