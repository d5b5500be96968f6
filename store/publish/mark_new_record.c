/* SPDX-License-Identifier: Apache-2.0 */
#include "mark_new_record.h"

#include "../chain/withheld.h"
#include "../desk/schedule.h"
#include "../desk/stage.h"
#include "../fact_check/verdicts.h"
#include "../public/removal.h"
#include "protocol/rules/holding.h"
#include "reach.h"

/* What the records that a new one names mean for it. */
struct named {
    bool has_draft;
    bool has_publish;
    bool replaces_public;
    bool replaces_ready; /* A draft that needs no sign-off. */
};

static bool is_part_of_check(enum assay_kind kind)
{
    return kind == ASSAY_KIND_CAPTURE || kind == ASSAY_KIND_CLAIM ||
           kind == ASSAY_KIND_SOURCE || kind == ASSAY_KIND_VERDICT;
}

static bool has_mark(const struct store_draft *record)
{
    for (size_t i = 0; i < record->about_count; i++) {
        if (record->about[i].relation == ASSAY_REL_HELD_FOR) {
            return true;
        }
    }
    return false;
}

/* Whoever fetches another team's record for a new one's sake needs the publish
 * record, too. Without it the words would wait there. */
static void name_release(struct store_view *view,
                         const struct assay_record *other,
                         struct store_draft *record)
{
    struct assay_about about = {.relation = ASSAY_REL_RELEASED_BY};
    struct assay_validity *validity = NULL;

    if (record->about_count + 1 < ASSAY_LIST_MAX &&
        store_view_validity(view, &validity) == ASSAY_OK &&
        assay_holding_release(store_view_logs(view), validity, other,
                              &about.id) == ASSAY_OK) {
        record->about[record->about_count++] = about;
    }
}

/* A node that misses the retraction carries out the plan all the same. The plan
 * stays in the desk, so the envelope tells other nodes what to withhold. */
static enum assay_err name_cancelled(struct store_view *view,
                                     const struct store_row *draft,
                                     struct store_draft *retraction)
{
    struct store_cancelled cancelled = {.count = 0};
    const enum assay_err err =
        store_schedule_cancelled(view, draft, &cancelled);

    for (size_t i = 0;
         i < cancelled.count && retraction->about_count + 1 < ASSAY_LIST_MAX;
         i++) {
        retraction->about[retraction->about_count++] =
            (struct assay_about){ASSAY_REL_CANCELS, cancelled.ids[i]};
    }
    return err;
}

static enum assay_err look_at(struct store_view *view,
                              const struct assay_id *team,
                              const struct assay_about *about,
                              struct store_draft *record, struct named *named)
{
    struct store_stage stage = {.waits = false};
    struct store_row row;
    struct assay_validity *validity = NULL;
    bool needs_release = false;
    enum assay_err err = store_view_by_id(view, &about->id, &row);

    if (err == ASSAY_OK) {
        err = store_view_validity(view, &validity);
    }
    if (err == ASSAY_OK) {
        err = assay_holding_needs_release(store_view_logs(view), validity,
                                          &row.record, &needs_release);
    }
    if (err == ASSAY_OK && needs_release &&
        !assay_kind_is_authority(row.record.payload.kind)) {
        err = store_stage_of(view, &row, &stage);
    }
    if (err == ASSAY_OK && stage.waits && record->kind == ASSAY_KIND_RETRACT &&
        about->relation == ASSAY_REL_ON) {
        err = name_cancelled(view, &row, record);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    named->has_publish |= row.record.payload.kind == ASSAY_KIND_PUBLISH;
    named->has_draft |= stage.waits && about->relation != ASSAY_REL_EDITED_FROM;
    named->replaces_public |=
        about->relation == ASSAY_REL_SUPERSEDES && !stage.waits &&
        store_why_withheld(view, &row.record, STORE_IS_RETRACTED) == 0;
    named->replaces_ready |= about->relation == ASSAY_REL_SUPERSEDES &&
                             stage.waits && stage.author != NULL &&
                             stage.author->signoffs == 0;
    if (!stage.waits && stage.author != NULL &&
        !assay_id_equal(&stage.author->team, team)) {
        name_release(view, &row.record, record);
    }
    return ASSAY_OK;
}

enum assay_err store_mark_new_record(struct store_view *view,
                                     const struct store_mark_author *author,
                                     struct store_draft *record,
                                     enum store_marking *mark_out)
{
    const bool is_of_check = is_part_of_check(record->kind);
    struct named named = {0};
    enum store_reach reach = STORE_REACH_NONE;
    enum assay_err err = store_verdicts_name_ancestors(view, record);

    if (err == ASSAY_OK) {
        err = store_verdicts_name_seen(view, record);
    }
    if (err == ASSAY_OK && author->needs_editor) {
        const struct store_new_record new_record = {
            (uint64_t)record->kind, record->about, record->about_count,
            author->makes_drafts};

        err = store_reach_of(view, &new_record, &reach);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    for (size_t i = 0, count = record->about_count; i < count; i++) {
        err = assay_holding_is_relation(record->about[i].relation)
                  ? ASSAY_OK
                  : look_at(view, &author->team, &record->about[i], record,
                            &named);
        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    if (record->kind == ASSAY_KIND_RETRACT && named.has_publish) {
        *mark_out = STORE_MARKED_UNDOES_PUBLISHING;
    } else if (reach == STORE_REACH_REMOVES) {
        *mark_out = STORE_MARKED_NEEDS_EDITOR;
    } else if (has_mark(record)) {
        *mark_out = STORE_MARKED_DRAFT;
    } else if (reach == STORE_REACH_NONE && !named.has_draft &&
               !(author->makes_drafts && is_of_check)) {
        *mark_out =
            is_of_check ? STORE_MARKED_PUBLIC_CHECK : STORE_MARKED_PUBLIC;
    } else if (named.replaces_public && !named.replaces_ready &&
               !author->may_replace) {
        *mark_out = STORE_MARKED_REPLACES_PUBLIC;
    } else if (record->about_count == ASSAY_LIST_MAX) {
        *mark_out = STORE_MARKED_NAMES_TOO_MANY;
    } else {
        record->about[record->about_count++] =
            (struct assay_about){ASSAY_REL_HELD_FOR, author->team};
        *mark_out = STORE_MARKED_DRAFT;
    }
    return author->needs_editor
               ? ASSAY_OK
               : store_removal_acknowledge(view, &author->team, record);
}
