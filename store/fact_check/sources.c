/* SPDX-License-Identifier: Apache-2.0 */
#include "sources.h"

#include "protocol/rules/article.h"

/* A source on one claim is also in the chain of a verdict that cites it. */
static bool came_before(const struct store_source_walk *walk)
{
    for (size_t at = 0; at < walk->chain_index; at++) {
        const struct store_chain *chain = store_chain_at(walk->whole, at);
        for (size_t i = 0; i < chain->source_count; i++) {
            if (assay_id_equal(&chain->sources[i].item.id,
                               &walk->source->item.id)) {
                return true;
            }
        }
    }
    return false;
}

static bool next_of_any_stance(struct store_source_walk *walk)
{
    while (walk->chain_index <= walk->whole->joined_count) {
        const struct store_chain *chain =
            store_chain_at(walk->whole, walk->chain_index);
        if (walk->index < chain->source_count) {
            walk->source = &chain->sources[walk->index++];
            return true;
        }
        walk->chain_index++;
        walk->index = 0;
    }
    walk->chain_index = 0;
    return false;
}

static bool is_article_copy(const struct store_source *source)
{
    return assay_article_is_copy(&source->source) &&
           store_item_is_live(&source->item);
}

static bool is_later_of_team(const struct store_item *item,
                             const struct store_item *than)
{
    const struct assay_payload *a = &item->row->record.payload;
    const struct assay_payload *b = &than->row->record.payload;

    return assay_id_equal(&item->validity.authority->team,
                          &than->validity.authority->team) &&
           (a->time_s > b->time_s ||
            (a->time_s == b->time_s && a->seq > b->seq));
}

static const struct store_chain *check_of(const struct store_source_walk *walk)
{
    return store_chain_at(walk->whole, walk->chain_index)->current;
}

/* Each version of a check has its copy of the desk's article. Readers get the
 * newest, and any that somebody has replied to. */
static bool is_outdated_copy(const struct store_source_walk *walk)
{
    const struct store_source *source = walk->source;
    struct store_source_walk other = {.whole = walk->whole};

    if (!is_article_copy(source) || source->challenges.count > 0 ||
        source->traces != NULL) {
        return false;
    }
    while (next_of_any_stance(&other)) {
        if (is_article_copy(other.source) &&
            is_later_of_team(&other.source->item, &source->item) &&
            check_of(&other) == check_of(walk)) {
            return true;
        }
    }
    return false;
}

bool store_source_next(struct store_source_walk *walk)
{
    static const enum assay_stance stances[] = {
        ASSAY_STANCE_REFUTES, ASSAY_STANCE_SUPPORTS, ASSAY_STANCE_CONTEXT};
    while (walk->stance_index < sizeof(stances) / sizeof(stances[0])) {
        if (!next_of_any_stance(walk)) {
            walk->stance_index++;
        } else if (walk->source->source.stance == stances[walk->stance_index] &&
                   !came_before(walk) && !is_outdated_copy(walk)) {
            return true;
        }
    }
    return false;
}
