/* SPDX-License-Identifier: Apache-2.0 */
/* The sources, objections and links of a check. */
#include "../chain/answer.h"
#include "../chain/version_list.h"
#include "../fact_check/sources.h"
#include "../public/cover.h"
#include "presenting.h"
#include "system/array.h"

/* The objections to one record so far. */
struct gathering {
    struct store_presenting *it;
    struct assay_buffer list;
    struct store_more more;
};

static bool is_response(const struct store_check *check,
                        const struct store_reply *reply)
{
    for (size_t i = 0; i < check->statement_count; i++) {
        const struct assay_bytes speaker = check->statements[i].claim->speaker;

        if (speaker.len > 0 &&
            assay_bytes_equal(speaker, reply->item.team_name)) {
            return true;
        }
    }
    return false;
}

/* Only a room's view masks what is taken down or hidden. */
static bool is_covered(const struct store_viewer *viewer,
                       const struct store_row *row)
{
    return viewer->room == nullptr && !viewer->is_examiner &&
           store_cover_is_any(
               store_cover_of(viewer->view, viewer->desk, &row->record.id));
}

static void take_answer(struct store_presenting *it, struct store_reply *reply)
{
    struct assay_bytes text;
    struct store_row row;

    if (it->viewer->view == nullptr || reply->answer != nullptr ||
        !store_presenting_is_ok(it, store_answer_find(it->viewer->view,
                                                      &reply->item.row->record,
                                                      &row, &text)) ||
        is_covered(it->viewer, &row)) {
        return;
    }
    reply->answer_text = text;
    reply->answer = system_arena_copy(it->arena, &row, sizeof(row));
    if (reply->answer == nullptr) {
        it->err = ASSAY_E_NOMEM;
    }
}

/* Skips challenges that only put a verdict under review. */
static void gather(struct gathering *gathering,
                   const struct store_replies *challenges)
{
    for (size_t i = 0; i < challenges->count; i++) {
        struct store_reply *reply = &challenges->list[i];

        if (store_item_is_live(&reply->item) &&
            assay_record_about(&reply->item.row->record, ASSAY_REL_REVIEWS) ==
                nullptr) {
            reply->is_response = is_response(gathering->it->check, reply);
            take_answer(gathering->it, reply);
            SYSTEM_ARRAY_ADD(&gathering->list, reply);
        }
    }
    if (gathering->more.count == 0) {
        gathering->more = challenges->more;
    }
}

static struct store_objections end(struct gathering *gathering)
{
    const size_t count = gathering->list.len / sizeof(struct store_reply *);

    return (struct store_objections){
        store_presenting_keep(gathering->it, &gathering->list), count,
        gathering->more};
}

/* With those to the versions that a black-out has replaced. */
static void gather_of_version(struct gathering *gathering,
                              const struct store_verdict *verdict)
{
    const struct store_verdicts *all = &gathering->it->check->verdicts;
    const struct assay_publication *own = &verdict->item.publication;

    for (size_t i = 0; own->is_copy && i < all->count; i++) {
        const struct store_item *other = &all->list[i]->item;

        if (other->is_blacked_out &&
            assay_id_equal(&other->publication.origin, &own->origin)) {
            gather(gathering, &all->list[i]->challenges);
        }
    }
    gather(gathering, &verdict->challenges);
}

/* The last move or minor edit has those to the versions before it. */
static void take_of_verdict(struct store_presenting *it,
                            struct store_verdict *verdict)
{
    struct gathering gathering = {.it = it};
    const struct store_version *version = verdict->entry;
    const struct store_version *later = version->moved_to;

    if (later != nullptr || verdict->item.is_blacked_out) {
        return;
    }
    do {
        gather_of_version(&gathering, version->verdict);
        later = version;
        version = store_version_moved_from(later);
    } while (version != nullptr && version->moved_to == later);
    verdict->objections = end(&gathering);
}

static void take_of_source(struct store_presenting *it,
                           struct store_source *source)
{
    struct gathering gathering = {.it = it};

    for (const struct store_source *old = source->replaced; old != nullptr;
         old = old->next_replaced) {
        gather(&gathering, &old->challenges);
    }
    gather(&gathering, &source->challenges);
    source->objections = end(&gathering);
}

static void take_objections(struct store_presenting *it,
                            struct store_statement *statement)
{
    struct gathering gathering = {.it = it};

    gather(&gathering, &statement->challenges);
    statement->objections = end(&gathering);
    for (size_t i = 0; i < statement->verdict_count; i++) {
        take_of_verdict(it, &statement->verdicts[i]);
    }
    for (size_t i = 0; i < statement->source_count; i++) {
        take_of_source(it, &statement->sources[i]);
    }
}

static struct store_sources keep_sources(struct store_presenting *it,
                                         struct assay_buffer *list)
{
    const size_t count = list->len / sizeof(struct store_source *);

    return (struct store_sources){store_presenting_keep(it, list), count};
}

static struct store_sources reported_of(struct store_presenting *it)
{
    struct assay_buffer list = {};

    for (size_t at = 0; at < it->check->statement_count; at++) {
        const struct store_statement *statement = &it->check->statements[at];

        for (size_t i = 0; i < statement->source_count; i++) {
            const struct store_source *source = &statement->sources[i];

            if (source->is_check) {
                SYSTEM_ARRAY_ADD(&list, source);
            }
        }
    }
    return keep_sources(it, &list);
}

static struct store_sources sources_of(struct store_presenting *it)
{
    struct store_source_walk walk = {.whole = it->whole};
    struct assay_buffer list = {};

    while (store_source_next(&walk)) {
        SYSTEM_ARRAY_ADD(&list, walk.source);
    }
    return keep_sources(it, &list);
}

static void judge_link(const struct store_chain *whole, struct store_link *link)
{
    link->leads_to_part = store_chain_links_part(whole, link);
    link->is_listed =
        store_item_is_live(&link->item) && link->other_text.len > 0 &&
        link->relation != ASSAY_REL_APART && !link->leads_to_part &&
        !store_chain_has(whole, &link->other.id);
}

void store_present_evidence(struct store_presenting *it)
{
    struct store_chain *whole = it->whole;
    struct store_check *check = it->check;

    check->reported = reported_of(it);
    check->traced = (struct store_sources){
        (const struct store_source *const *)whole->traced, whole->traced_count};
    check->origins = whole->origins;
    check->origin_count = whole->origin_count;
    check->has_more_traces = whole->has_more_traces;
    if (it->options->is_for_list) {
        return;
    }
    check->sources = sources_of(it);
    (void)store_presenting_is_ok(
        it, store_source_tree_init(&check->tree, whole, it->arena));
    for (size_t i = 0; i < check->statement_count; i++) {
        take_objections(it, &check->statements[i]);
    }
    for (size_t i = 0; i < whole->traced_count; i++) {
        take_of_source(it, whole->traced[i]);
    }
    for (size_t i = 0; i < whole->link_count; i++) {
        judge_link(whole, &whole->links[i]);
    }
}
