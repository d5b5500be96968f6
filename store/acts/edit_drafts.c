/* SPDX-License-Identifier: Apache-2.0 */
/* An edit is laid over the newest versions, so drafts go out with it. The
 * member has to name a draft that is a colleague's, or is left from a discarded
 * edit. */
#include "edit.h"

#include "../publish/edited.h"
#include "sources.h"
#include "system/array.h"

/* For a wording or a source that the member has not named. */
static void check_unnamed(const struct store_editing *editing,
                          const struct assay_id *id)
{
    const struct store_draft *newest = &editing->verdicts[STORE_NEWEST].named;
    struct store_act *act = editing->act;
    struct store_target part;

    /* It is a part of the newest verdict, whose naming is checked. */
    if (store_draft_names(newest, ASSAY_REL_ON, id) ||
        store_draft_names(newest, ASSAY_REL_CITES, id)) {
        return;
    }
    if (store_act_find(act, id, 0, &part) && part.item.is_waiting) {
        (void)store_act_need(
            act, !store_edited_is_discarded(store_act_view(act), id),
            STORE_REFUSAL_DISCARDED_DRAFT, id);
        (void)store_act_need(act, store_act_is_own_work(act, &part.item),
                             STORE_REFUSAL_COLLEAGUES_DRAFT, id);
    }
}

static bool names_source(const struct store_edit *edit,
                         const struct assay_id *id)
{
    bool is_named = edit->evidence != NULL &&
                    system_array_has_id(edit->evidence->cites.items,
                                        edit->evidence->cites.count, id);

    for (size_t i = 0; i < edit->source_count; i++) {
        is_named |= assay_id_equal(&edit->sources[i].from, id);
    }
    return is_named;
}

static void check_source(const struct store_editing *editing,
                         const struct assay_id *source)
{
    const struct assay_id id = store_act_newest_source(editing->act, source);

    if (!assay_id_equal(&id, source) && !names_source(editing->edit, &id)) {
        check_unnamed(editing, &id);
    }
}

bool store_editing_drops_note(const struct store_editing *editing)
{
    const struct store_edited_verdict *published =
        &editing->verdicts[STORE_PUBLIC];
    const struct store_edited_verdict *newest =
        &editing->verdicts[STORE_NEWEST];
    const struct store_edit *edit = editing->edit;
    const struct assay_change *waiting = &newest->fields.change;

    if (!published->is_there || assay_id_equal(&newest->id, &published->id) ||
        edit->cause == STORE_EDIT_UNSTATED ||
        waiting->cause == ASSAY_CAUSE_NONE) {
        return false;
    }
    /* The causes are in the order of their weight. */
    return edit->cause < store_edit_cause_of(waiting->cause) ||
           !assay_bytes_equal(edit->note, waiting->what);
}

void store_editing_check_named(const struct store_editing *editing,
                               const struct assay_id *claim,
                               const struct assay_id *verdict)
{
    const struct store_edited_verdict *newest =
        &editing->verdicts[STORE_NEWEST];

    if (!editing->claims[STORE_PUBLIC].is_there) {
        return;
    }
    if (verdict == NULL || !assay_id_equal(verdict, &newest->id)) {
        (void)store_act_need(editing->act, !newest->is_colleagues_draft,
                             STORE_REFUSAL_COLLEAGUES_DRAFT, &newest->id);
        (void)store_act_need(editing->act, !store_editing_drops_note(editing),
                             STORE_REFUSAL_DROPS_NOTE, &newest->id);
    }
    if (!assay_id_equal(claim, &editing->claims[STORE_NEWEST].id)) {
        check_unnamed(editing, &editing->claims[STORE_NEWEST].id);
    }
}

void store_editing_check_named_sources(const struct store_editing *editing)
{
    const struct store_draft *newest = &editing->verdicts[STORE_NEWEST].named;
    const struct store_edit *edit = editing->edit;

    if (!editing->claims[STORE_PUBLIC].is_there) {
        return;
    }
    for (size_t i = 0; i < newest->about_count; i++) {
        if (newest->about[i].relation == ASSAY_REL_CITES) {
            check_source(editing, &newest->about[i].id);
        }
    }
    for (size_t i = 0;
         edit->evidence != NULL && i < edit->evidence->cites.count; i++) {
        check_source(editing, &edit->evidence->cites.items[i]);
    }
    for (size_t i = 0; i < edit->source_count; i++) {
        check_source(editing, &edit->sources[i].from);
    }
}
