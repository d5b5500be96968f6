/* SPDX-License-Identifier: Apache-2.0 */
#include "edit_import.h"

#include "edit.h"
#include "judge.h"
#include "merge.h"
#include "old_words.h"
#include "wordings.h"

#include <stdlib.h>

/* Reads the versions for an edit from a verdict. NULL if memory ran out. */
static struct store_editing *begin(struct store_act *act,
                                   struct store_edit *edit)
{
    struct store_editing *editing = calloc(1, sizeof(*editing));
    struct store_target from;

    if (editing == NULL) {
        (void)store_act_ok(act, ASSAY_E_NOMEM);
        return NULL;
    }
    editing->act = act;
    editing->edit = edit;
    editing->draft.kind = ASSAY_KIND_VERDICT;
    if (store_act_find(act, edit->from_verdict, ASSAY_KIND_VERDICT, &from)) {
        edit->claim = *assay_record_about(&from.row.record, ASSAY_REL_ON);
        act->reads_for_import = true;
        store_editing_read(editing);
        act->reads_for_import = false;
    }
    return editing;
}

static void end(struct store_editing *editing)
{
    if (editing != NULL) {
        store_editing_clear(editing);
    }
    free(editing);
}

/* A stale draft stays as it is, and so does the wording of a discarded one. */
static bool leaves_draft(const struct store_editing *editing)
{
    struct store_act *act = editing->act;
    struct store_target left;

    return editing->leaves_bare ||
           ((act->outcome.hints & STORE_HINT_DRAFT_LEFT) != 0 &&
            act->outcome.left_kind == ASSAY_KIND_VERDICT &&
            store_act_find(act, &act->outcome.left, 0, &left) &&
            !store_act_is_stale(act, &left.row.record));
}

static enum store_import_obstacle
obstacle_of(const struct store_editing *editing,
            const struct assay_bytes *speaker)
{
    const struct store_edited_claim *claims = editing->claims;
    const struct store_edited_verdict *verdicts = editing->verdicts;
    const struct assay_id *wording = &claims[STORE_NEWEST].id;
    struct store_act *act = editing->act;

    if (act->err == ASSAY_E_REFUSED || editing->public_count > 1) {
        return act->outcome.refusal == STORE_REFUSAL_OVERTAKEN
                   ? STORE_IMPORT_DRAFT_WAITS
                   : STORE_IMPORT_HAS_RIVALS;
    }
    if (editing->is_reserved || leaves_draft(editing) ||
        !assay_id_equal(&verdicts[STORE_NEWEST].id, &verdicts[STORE_FROM].id) ||
        (!assay_id_equal(wording, &claims[STORE_PUBLIC].id) &&
         !store_draft_names(&verdicts[STORE_FROM].named, ASSAY_REL_ON,
                            wording)) ||
        editing->head_count > 1) {
        return STORE_IMPORT_DRAFT_WAITS;
    }
    return speaker == NULL || (store_editing_may_reword(editing) &&
                               !store_act_would_leave_speaker(
                                   editing->act,
                                   &editing->claims[STORE_NEWEST].id, *speaker))
               ? STORE_IMPORT_MAY_EDIT
               : STORE_IMPORT_FIXED_CLAIM;
}

enum assay_err store_import_obstacle_find(
    struct store_view *view, const struct assay_id *grant,
    const struct assay_id *verdict, const struct assay_bytes *speaker,
    enum store_import_obstacle *obstacle_out)
{
    struct store_edit edit = {.from_verdict = verdict};
    struct store_act act;

    store_act_begin_reading(&act, view, grant);
    struct store_editing *editing = begin(&act, &edit);

    if (editing != NULL) {
        *obstacle_out = obstacle_of(editing, speaker);
    }
    end(editing);
    return act.err == ASSAY_E_REFUSED ? ASSAY_OK : act.err;
}

/* A minor edit of one that waits is a minor edit of what readers have. */
static bool may_be_minor(const struct store_editing *editing)
{
    const struct store_edited_verdict *published =
        &editing->verdicts[STORE_PUBLIC];
    const struct store_edited_verdict *newest =
        &editing->verdicts[STORE_NEWEST];

    return published->is_there &&
           (assay_id_equal(&newest->id, &published->id) ||
            store_draft_names(&newest->named, ASSAY_REL_MINOR_EDIT_OF,
                              &published->id));
}

/* Readers take a verdict for a move only if all but its address is the same. */
static void put_verdict(struct store_editing *editing,
                        const struct store_import_edit *import,
                        const struct assay_id *claim,
                        struct store_evidence evidence)
{
    const struct assay_id *published = &editing->verdicts[STORE_PUBLIC].id;
    struct assay_verdict verdict = import->verdict != NULL
                                       ? *import->verdict
                                       : editing->verdicts[STORE_NEWEST].fields;
    struct store_act *act = editing->act;
    struct store_draft *draft = &editing->draft;
    struct store_body body;

    store_act_name(act, draft, ASSAY_REL_ON, claim);
    if (import->moved_to.len > 0) {
        verdict.review_url = import->moved_to;
    } else if (import->verdict == NULL) {
        verdict.change = (struct assay_change){.cause = ASSAY_CAUSE_NONE};
        if (may_be_minor(editing) &&
            store_act_has_room_for_minor(act, *published)) {
            store_act_name(act, draft, ASSAY_REL_MINOR_EDIT_OF, published);
        }
    }
    store_act_cite(act, draft, evidence.cites);
    if (evidence.basis != NULL) {
        store_act_name(act, draft, ASSAY_REL_RESTS_ON, evidence.basis);
    }
    store_verdict_write(verdict, &body);
    act->outcome.id = store_act_put_body(act, draft, &body);
}

void store_act_edit_imported(struct store_act *act,
                             const struct store_import_edit *import)
{
    struct store_edit edit = {.from_verdict = &import->from,
                              .cause = STORE_EDIT_UPDATE,
                              .restores = true};
    struct store_editing *editing = begin(act, &edit);

    if (editing != NULL && act->err == ASSAY_OK) {
        const struct store_edited_claim *newest =
            &editing->claims[STORE_NEWEST];
        const bool rewords =
            import->wording != NULL &&
            store_claims_differ(&newest->fields, import->wording);
        const struct store_rewording rewording = {
            newest->id, import->wording, ASSAY_BYTES_NONE,
            import->is_minor && may_be_minor(editing), editing->set_aside};

        act->outcome.id =
            rewords ? store_act_put_wording(act, &rewording) : newest->id;
        const struct assay_id claim = act->outcome.id;

        put_verdict(editing, import, &claim,
                    import->add_sources(import->context, &claim, rewords));
    }
    end(editing);
}
