/* SPDX-License-Identifier: Apache-2.0 */
#include "choose.h"

#include "../public/cover.h"
#include "protocol/hash.h"
#include "protocol/utf8.h"
#include "system/array.h"

const char *store_keep_name(enum store_keep sort)
{
    static const char *const names[STORE_KEEP_COUNT] = {
        [STORE_KEEP_VERSION] = "version",
        [STORE_KEEP_PART] = "part",
        [STORE_KEEP_SPEAKER] = "speaker",
        [STORE_KEEP_HEADLINE] = "headline",
        [STORE_KEEP_NODE] = "node",
        [STORE_KEEP_OWN_NODE] = "own-node",
        [STORE_KEEP_UNREACHED] = "unreached",
        [STORE_KEEP_CHECK] = "check",
        [STORE_KEEP_FORM] = "form",
        [STORE_KEEP_BARRED] = "barred"};

    return names[sort];
}

static const struct store_act_choice *find(const struct store_act_choice *list,
                                           size_t count, enum store_keep sort,
                                           const struct assay_id *id)
{
    for (size_t i = 0; i < count; i++) {
        if (list[i].sort == sort && assay_id_equal(&list[i].id, id)) {
            return &list[i];
        }
    }
    return nullptr;
}

static void note(struct assay_buffer *met,
                 const struct store_act_choice *choice)
{
    if (met != nullptr &&
        find(system_array_items(met), met->len / sizeof(*choice), choice->sort,
             &choice->id) == nullptr) {
        SYSTEM_ARRAY_ADD(met, *choice);
    }
}

static enum store_chosen settle(const struct store_choosing *choosing,
                                struct store_act_choice choice)
{
    const size_t count = choosing->answer_count;
    const struct store_act_choice *answer =
        find(choosing->answers, count, choice.sort, &choice.id);

    if (answer == nullptr) {
        answer =
            find(choosing->answers, count, choice.sort, &(struct assay_id){});
    }
    if (answer != nullptr) {
        choice.chosen = answer->chosen;
        choice.is_answered = true;
    }
    note(choosing->met, &choice);
    return choice.chosen;
}

enum store_chosen store_choose(const struct store_choosing *choosing,
                               enum store_keep sort, const struct assay_id *id,
                               enum store_chosen proposal)
{
    return settle(choosing, (struct store_act_choice){
                                .sort = sort, .id = *id, .chosen = proposal});
}

struct store_act_choice store_choice_of_words(enum store_keep sort,
                                              struct assay_bytes words)
{
    struct store_act_choice choice = {.sort = sort};
    const struct assay_bytes shown =
        assay_utf8_prefix(words, sizeof(choice.words) - 1);

    assay_hash(words, choice.id.hash);
    memcpy(choice.words, shown.data, shown.len);
    return choice;
}

enum store_chosen store_choose_words(const struct store_choosing *choosing,
                                     enum store_keep sort,
                                     struct assay_bytes words)
{
    return settle(choosing, store_choice_of_words(sort, words));
}

enum store_chosen store_choose_unasked(const struct store_choosing *choosing,
                                       enum store_keep sort)
{
    const struct store_choosing given = {choosing->answers,
                                         choosing->answer_count, nullptr};

    return store_choose(&given, sort, &(struct assay_id){}, STORE_CHOSEN_TAKE);
}

bool store_act_is_kept(struct store_act *act, enum store_keep sort,
                       enum store_chosen chosen)
{
    (void)store_act_need_field(act, chosen != STORE_CHOSEN_NOTHING,
                               STORE_REFUSAL_UNDECIDED, store_keep_name(sort));
    return chosen == STORE_CHOSEN_KEEP;
}

bool store_act_keeps(struct store_act *act, enum store_keep sort,
                     const struct assay_id *id, enum store_chosen proposal)
{
    return store_act_is_kept(act, sort,
                             store_choose(&act->choosing, sort, id, proposal));
}

/* An answer may name a part by any wording, and keeps the part's own parts. */
static enum assay_err list_parts(struct store_view *view,
                                 const struct store_choosing *choosing,
                                 const struct store_parts_choice *choice,
                                 struct store_part_list *parts_out)
{
    struct store_part_query query = choice->query;
    struct assay_buffer kept = {};

    for (size_t i = 0; i < choosing->answer_count; i++) {
        if (choosing->answers[i].sort == STORE_KEEP_PART &&
            choosing->answers[i].chosen == STORE_CHOSEN_KEEP) {
            SYSTEM_ARRAY_ADD(&kept, choosing->answers[i].id);
        }
    }
    query.keep = system_array_items(&kept);
    query.keep_count = kept.len / ASSAY_ID_SIZE;
    enum assay_err err =
        store_whole_list_parts(view, &query, &choice->whole, parts_out);

    if (err == ASSAY_OK) {
        err = assay_buffer_err(&kept);
    }
    assay_buffer_clear(&kept);
    return err;
}

static enum store_chosen choose_part(const struct store_choosing *choosing,
                                     const struct store_parts_choice *choice,
                                     const struct store_item *item,
                                     const struct store_part *part)
{
    if (part->is_kept) {
        note(choosing->met,
             &(struct store_act_choice){.sort = STORE_KEEP_PART,
                                        .id = part->id,
                                        .chosen = STORE_CHOSEN_KEEP,
                                        .is_answered = true});
    }
    if (!store_part_goes_along(part) ||
        (choice->is_due != nullptr && !choice->is_due(choice->context, item))) {
        return STORE_CHOSEN_KEEP;
    }
    /* Only its copy in the folder aside is left to erase. */
    if (choice->query.purpose == STORE_TO_ERASE && item->row->is_erased) {
        return STORE_CHOSEN_TAKE;
    }
    return store_choose(choosing, STORE_KEEP_PART, &part->id,
                        part->is_draft ? STORE_CHOSEN_TAKE : choice->proposal);
}

enum assay_err store_choose_parts(struct store_view *view,
                                  const struct store_choosing *choosing,
                                  const struct store_parts_choice *choice,
                                  struct assay_buffer *ids)
{
    struct store_part_list parts;
    struct store_item item;
    struct store_row row;
    bool is_undecided = false;
    enum assay_err err = list_parts(view, choosing, choice, &parts);

    for (size_t i = 0; err == ASSAY_OK && i < parts.count; i++) {
        err = store_item_find(view, &parts.items[i].id, &row, &item);
        const enum store_chosen chosen =
            err == ASSAY_OK
                ? choose_part(choosing, choice, &item, &parts.items[i])
                : STORE_CHOSEN_KEEP;

        if (chosen == STORE_CHOSEN_TAKE) {
            SYSTEM_ARRAY_ADD(ids, item.id);
        }
        is_undecided |= chosen == STORE_CHOSEN_NOTHING;
    }
    free(parts.items);
    if (err == ASSAY_OK) {
        err = is_undecided ? ASSAY_E_REFUSED : assay_buffer_err(ids);
    }
    return err;
}

void store_act_choose_parts(struct store_act *act,
                            const struct store_parts_choice *choice,
                            struct assay_buffer *ids)
{
    const enum assay_err err =
        store_choose_parts(store_act_view(act), &act->choosing, choice, ids);

    (void)store_act_need_field(act, err != ASSAY_E_REFUSED,
                               STORE_REFUSAL_UNDECIDED,
                               store_keep_name(STORE_KEEP_PART));
    (void)store_act_ok(act, err);
}

bool store_is_waiting_edit(struct store_view *view,
                           const struct store_item *claim)
{
    struct assay_id published;

    return claim->is_waiting &&
           store_wordings_public(view, &claim->id, &published) == ASSAY_OK;
}

/* Finds a check's wording, if more than minor edits lead to it from a claim. */
static bool find_corrected(struct store_view *view, const struct assay_id *id,
                           struct assay_id *current_out)
{
    struct store_wordings wordings;
    struct store_item item;
    struct store_row row;
    const enum store_scope scope =
        store_wordings_public(view, id, current_out) == ASSAY_OK
            ? STORE_FOR_PUBLIC
            : STORE_FOR_DESK;

    if (store_wordings_find(view, id, scope, &wordings) != ASSAY_OK ||
        store_item_find(view, &wordings.current, &row, &item) != ASSAY_OK ||
        !store_item_is_live(&item)) {
        return false;
    }
    *current_out = wordings.current;
    while (!assay_id_equal(&row.record.id, id)) {
        const struct assay_id *mended =
            assay_record_about(&row.record, ASSAY_REL_MINOR_EDIT_OF);

        if (mended == nullptr ||
            store_view_by_id(view, mended, &row) != ASSAY_OK) {
            return true;
        }
    }
    return false;
}

enum store_chosen store_choose_check(struct store_view *view,
                                     const struct store_choosing *choosing,
                                     const struct store_item *item)
{
    const struct assay_authority *author = item->validity.authority;
    struct assay_id current;

    if (item->row->record.payload.kind != ASSAY_KIND_CLAIM ||
        author == nullptr || item->row->is_erased ||
        store_is_waiting_edit(view, item) ||
        store_cover_of(view, &author->team, &item->id).is_late) {
        return STORE_CHOSEN_KEEP;
    }
    return find_corrected(view, &item->id, &current)
               ? store_choose(choosing, STORE_KEEP_CHECK, &current,
                              STORE_CHOSEN_NOTHING)
               : store_choose_unasked(choosing, STORE_KEEP_CHECK);
}
