/* SPDX-License-Identifier: Apache-2.0 */
/* What an edited verdict cites. Sources are compared in their newest versions.
 */
#include "edit.h"

#include "judge.h"
#include "sources.h"

static const struct assay_id *basis_of(const struct store_draft *named)
{
    for (size_t i = 0; i < named->about_count; i++) {
        if (named->about[i].relation == ASSAY_REL_RESTS_ON) {
            return &named->about[i].id;
        }
    }
    return NULL;
}

static bool is_same(const struct assay_id *a, const struct assay_id *b)
{
    return a == NULL || b == NULL ? a == b : assay_id_equal(a, b);
}

static struct store_draft newest_cited(struct store_act *act,
                                       const struct store_draft *named)
{
    struct store_draft cited = {.about_count = 0};

    for (size_t i = 0; i < named->about_count; i++) {
        if (named->about[i].relation == ASSAY_REL_CITES) {
            const struct assay_id id =
                store_act_newest_source(act, &named->about[i].id);

            store_act_name(act, &cited, ASSAY_REL_CITES, &id);
        }
    }
    return cited;
}

/* A minor edit doesn't hide that the verdict rests on a withdrawn source. */
static void cite(struct store_editing *editing, const struct assay_id *id,
                 bool is_minor)
{
    struct store_act *act = editing->act;
    struct store_target source;

    if (store_act_found(act, store_item_find(store_act_view(act), id,
                                             &source.row, &source.item)) &&
        (store_item_is_live(&source.item) ||
         (is_minor && !source.item.is_waiting))) {
        store_act_name(act, &editing->draft, ASSAY_REL_CITES, id);
    } else {
        act->outcome.hints |= STORE_HINT_SOURCE_DROPPED;
    }
}

static bool is_live(struct store_act *act, const struct assay_id *id)
{
    struct store_target source;

    return store_act_found(act, store_item_find(store_act_view(act), id,
                                                &source.row, &source.item)) &&
           store_item_is_live(&source.item);
}

static void name_basis(struct store_editing *editing)
{
    const struct store_evidence *wanted = editing->edit->evidence;
    const struct assay_id *from =
        basis_of(&editing->verdicts[STORE_FROM].named);
    const struct assay_id *basis =
        basis_of(&editing->verdicts[STORE_NEWEST].named);

    if (wanted != NULL && !is_same(wanted->basis, from) &&
        !is_same(wanted->basis, basis)) {
        (void)store_act_need_field(editing->act, is_same(from, basis),
                                   STORE_REFUSAL_CONFLICT, "basis");
        basis = wanted->basis;
        store_act_check_basis(editing->act, basis);
    }
    if (basis != NULL) {
        store_act_name(editing->act, &editing->draft, ASSAY_REL_RESTS_ON,
                       basis);
    }
}

static bool names_more(const struct store_draft *a, const struct store_draft *b)
{
    for (size_t i = 0; i < a->about_count; i++) {
        const struct assay_about *about = &a->about[i];

        if ((about->relation == ASSAY_REL_CITES ||
             about->relation == ASSAY_REL_RESTS_ON) &&
            !store_draft_names(b, about->relation, &about->id)) {
            return true;
        }
    }
    return false;
}

static bool drops_citation(const struct store_editing *editing)
{
    const struct store_draft cited =
        newest_cited(editing->act, &editing->verdicts[STORE_PUBLIC].named);

    for (size_t i = 0; i < cited.about_count; i++) {
        const struct assay_id *id = &cited.about[i].id;

        if (!store_draft_names(&editing->draft, ASSAY_REL_CITES, id) &&
            is_live(editing->act, id)) {
            return true;
        }
    }
    return false;
}

static bool read_source(struct store_act *act, const struct assay_id *id,
                        struct assay_source *source_out)
{
    struct store_row row;

    return store_act_found(act,
                           store_view_by_id(store_act_view(act), id, &row)) &&
           row.record.body.data != NULL &&
           assay_source_read(row.record.body, source_out, NULL) == ASSAY_OK;
}

static void check_minor_source(const struct store_editing *editing,
                               const struct assay_id *published)
{
    struct store_act *act = editing->act;
    const struct assay_id newest = store_act_newest_source(act, published);
    struct assay_source then;
    struct assay_source now;

    if (read_source(act, published, &then) && read_source(act, &newest, &now)) {
        const char *field = store_edit_source_obstacle(editing, &now, &then);

        (void)store_act_need_field(act, field == NULL, STORE_REFUSAL_NOT_MINOR,
                                   field);
    }
}

void store_editing_cite(struct store_editing *editing, bool is_minor)
{
    struct store_act *act = editing->act;
    const struct store_evidence *evidence = editing->edit->evidence;
    const struct store_draft from =
        newest_cited(act, &editing->verdicts[STORE_FROM].named);
    const struct store_draft newest =
        newest_cited(act, &editing->verdicts[STORE_NEWEST].named);
    struct store_draft wanted = from;

    if (evidence != NULL) {
        wanted.about_count = 0;
        store_act_name_all(act, &wanted, ASSAY_REL_CITES, evidence->cites);
        wanted = newest_cited(act, &wanted);
    }
    for (size_t i = 0; i < newest.about_count; i++) {
        const struct assay_id *id = &newest.about[i].id;

        if (store_draft_names(&wanted, ASSAY_REL_CITES, id) ||
            !store_draft_names(&from, ASSAY_REL_CITES, id) ||
            !is_live(act, id)) {
            cite(editing, id, is_minor);
        }
    }
    for (size_t i = 0; i < wanted.about_count; i++) {
        if (!store_draft_names(&from, ASSAY_REL_CITES, &wanted.about[i].id) &&
            store_act_has(act, &wanted.about[i].id, ASSAY_KIND_SOURCE)) {
            cite(editing, &wanted.about[i].id, false);
        }
    }
    name_basis(editing);
}

bool store_editing_changes_evidence(const struct store_editing *editing)
{
    return names_more(&editing->draft,
                      &editing->verdicts[STORE_PUBLIC].named) ||
           drops_citation(editing);
}

bool store_editing_cites_differ(const struct store_editing *editing,
                                enum store_edited_version version)
{
    const struct store_draft *named = &editing->verdicts[version].named;

    return names_more(&editing->draft, named) ||
           names_more(named, &editing->draft);
}

void store_editing_check_minor_evidence(const struct store_editing *editing)
{
    const struct store_draft *published =
        &editing->verdicts[STORE_PUBLIC].named;
    struct store_act *act = editing->act;
    const struct store_edit *edit = editing->edit;

    (void)store_act_need_field(
        act, is_same(basis_of(&editing->draft), basis_of(published)),
        STORE_REFUSAL_NOT_MINOR, "basis");
    (void)store_act_need_field(act, !drops_citation(editing),
                               STORE_REFUSAL_NOT_MINOR, "cites");
    for (size_t i = 0; i < published->about_count; i++) {
        if (published->about[i].relation == ASSAY_REL_CITES) {
            check_minor_source(editing, &published->about[i].id);
        }
    }
    for (size_t i = 0; i < edit->source_count; i++) {
        struct store_target source;

        if (store_act_find(act, &edit->sources[i].from, 0, &source) &&
            !source.item.is_waiting && store_item_is_live(&source.item)) {
            check_minor_source(editing, &edit->sources[i].from);
        }
    }
}
