/* SPDX-License-Identifier: Apache-2.0 */
#include "discard.h"

#include "../chain/wordings.h"
#include "../desk/schedule.h"
#include "../publish/edited.h"
#include "protocol/record/earlier.h"
#include "system/array.h"

struct discarding {
    struct store_act *act;
    struct store_target named;
    struct store_wordings wordings;
    struct assay_buffer *ids;
};

static bool goes(const struct discarding *discarding, const struct assay_id *id)
{
    return assay_id_equal(id, &discarding->named.item.id) ||
           system_array_has_id(system_array_items(discarding->ids),
                               discarding->ids->len / ASSAY_ID_SIZE, id);
}

static void add(struct discarding *discarding, const struct store_item *item)
{
    if (item->is_waiting && !item->is_retracted &&
        store_act_may_retract(discarding->act, item) &&
        !goes(discarding, &item->id)) {
        SYSTEM_ARRAY_ADD(discarding->ids, item->id);
    }
}

/* Whether a schedule that nobody has cancelled would publish a draft. */
static bool is_planned(struct store_act *act, const struct store_target *draft)
{
    struct store_view *view = store_act_view(act);
    struct store_schedule schedule;

    return store_act_found(act, store_schedule_of_draft(view, &act->by.team,
                                                        &draft->row.record,
                                                        &schedule)) &&
           schedule.state != STORE_SCHEDULE_OVER &&
           store_schedule_releases(view, &schedule, &draft->item.id);
}

/* They come back in its place only if their author takes back her last step,
 * or they are scheduled, and they can still go out. */
static void add_earlier_drafts(struct discarding *discarding,
                               const struct store_target *verdict)
{
    const bool is_undone =
        verdict == &discarding->named &&
        store_act_is_own_work(discarding->act, &verdict->item);
    const struct assay_id *id;
    struct store_target earlier;
    size_t at = 0;

    while ((id = assay_next_earlier(&verdict->row.record, &at)) != NULL) {
        if (store_act_found(discarding->act,
                            store_item_find(store_act_view(discarding->act), id,
                                            &earlier.row, &earlier.item)) &&
            earlier.item.validity.authority != NULL &&
            assay_validity_same_person(earlier.item.validity.authority,
                                       verdict->item.validity.authority) &&
            earlier.item.is_waiting &&
            ((!is_undone && !is_planned(discarding->act, &earlier)) ||
             store_act_is_stale(discarding->act, &earlier.row.record))) {
            add(discarding, &earlier.item);
        }
    }
}

static void add_verdicts(struct discarding *discarding)
{
    const struct store_target *named = &discarding->named;
    struct store_target verdict;
    uint64_t cursor = 0;

    if (named->row.record.payload.kind == ASSAY_KIND_VERDICT) {
        add_earlier_drafts(discarding, named);
        return;
    }
    while (store_act_next_own(discarding->act, &named->item.id,
                              ASSAY_KIND_VERDICT, &cursor, &verdict)) {
        add(discarding, &verdict.item);
        add_earlier_drafts(discarding, &verdict);
    }
}

/* Whether verdicts name a record, and all of them go. */
static bool is_only_theirs(struct discarding *discarding,
                           const struct assay_id *id)
{
    struct store_target verdict;
    uint64_t cursor = 0;
    bool is_named = false;

    while (store_act_next_own(discarding->act, id, ASSAY_KIND_VERDICT, &cursor,
                              &verdict)) {
        if (!goes(discarding, &verdict.item.id)) {
            return false;
        }
        is_named = true;
    }
    return is_named;
}

/* Its links stay, since they tell which check its new sources are of. */
static void add_wording(struct discarding *discarding,
                        const struct assay_id *id)
{
    struct store_target wording;

    if (store_act_find(discarding->act, id, 0, &wording) &&
        is_only_theirs(discarding, id)) {
        add(discarding, &wording.item);
    }
}

static void add_source_versions(struct discarding *discarding,
                                const struct assay_id *claim)
{
    struct store_act *act = discarding->act;
    struct store_view *view = store_act_view(act);
    struct store_target source;
    struct store_row verdict;
    uint64_t cursor = 0;

    while (
        store_act_next_own(act, claim, ASSAY_KIND_SOURCE, &cursor, &source)) {
        if (source.item.is_waiting &&
            store_edited_published(view, &source.row.record) != NULL &&
            store_edited_last_verdict(view, &source.item.id, &verdict) &&
            goes(discarding, &verdict.record.id)) {
            add(discarding, &source.item);
        }
    }
}

/* The claim of a waiting verdict or wording, if readers have that check. */
static const struct assay_id *claim_of_edit(struct store_act *act,
                                            const struct store_target *named)
{
    const struct assay_record *record = &named->row.record;
    const bool is_verdict = record->payload.kind == ASSAY_KIND_VERDICT;
    const struct assay_id *claim =
        is_verdict ? assay_record_about(record, ASSAY_REL_ON) : &record->id;
    struct assay_id published;

    if (claim == NULL || !named->item.is_waiting ||
        (!is_verdict && record->payload.kind != ASSAY_KIND_CLAIM) ||
        !store_act_found(act, store_wordings_public(store_act_view(act), claim,
                                                    &published))) {
        return NULL;
    }
    return claim;
}

void store_act_list_edit(struct store_act *act, const struct assay_id *id,
                         struct assay_buffer *ids)
{
    struct discarding discarding = {.act = act, .ids = ids};
    const struct assay_id *claim = store_act_find(act, id, 0, &discarding.named)
                                       ? claim_of_edit(act, &discarding.named)
                                       : NULL;
    const struct assay_joined *all = &discarding.wordings.all;

    if (claim == NULL ||
        !store_act_ok(act, store_wordings_find(store_act_view(act), claim,
                                               STORE_FOR_DESK,
                                               &discarding.wordings))) {
        return;
    }
    add_verdicts(&discarding);
    for (size_t i = 0; i < all->count; i++) {
        add_wording(&discarding, &all->claims[i].id);
        add_source_versions(&discarding, &all->claims[i].id);
    }
}
