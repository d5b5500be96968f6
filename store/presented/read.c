/* SPDX-License-Identifier: Apache-2.0 */
#include "read.h"

#include "../public/check_chain.h"
#include "../public/own_chain.h"
#include "../public/reader_view.h"
#include "presenting.h"
#include "protocol/rules/trace.h"
#include "system/arena.h"

/* A check lives in the memory of its chain. */
struct presented {
    struct store_check check; /* First: what is handed out points here. */
    struct store_chain *chain;
    struct assay_id listed; /* Zeros unless it is for a desk's list. */
};

static void present_one(struct store_presenting *it)
{
    static void (*const steps[])(struct store_presenting *) = {
        store_present_statements, store_present_verdicts,
        store_present_finding,    store_present_notices,
        store_present_lender,     store_present_evidence,
        store_present_wordings,   store_present_behind};

    for (size_t i = 0;
         it->err == ASSAY_OK && i < sizeof(steps) / sizeof(*steps); i++) {
        steps[i](it);
    }
}

static bool begin_check(struct store_presenting *it, struct store_chain *chain)
{
    struct presented *new = store_presenting_alloc(it, 1, sizeof(*new));

    if (new != nullptr) {
        new->chain = chain;
        if (it->options->listed != nullptr) {
            new->listed = *it->options->listed;
        }
        chain->check = &new->check;
    }
    return new != nullptr;
}

/* Parts may lead in a circle, so each chain is presented once. */
static enum assay_err present(struct store_presenting it)
{
    struct store_chain *queue[ASSAY_PARTS_MAX + 1] = {it.whole};
    size_t count = begin_check(&it, it.whole) ? 1 : 0;

    for (size_t at = 0; it.err == ASSAY_OK && at < count; at++) {
        it.whole = queue[at];
        it.check = it.whole->check;
        it.check->parts = store_presenting_alloc(&it, it.whole->part_count,
                                                 sizeof(struct store_check *));
        for (size_t i = 0; it.err == ASSAY_OK && i < it.whole->part_count;
             i++) {
            struct store_chain *part = it.whole->parts[i];

            if (part->check == nullptr && begin_check(&it, part)) {
                queue[count++] = part;
            }
            it.check->parts[it.check->part_count++] = part->check;
        }
        present_one(&it);
    }
    return it.err;
}

static struct store_check *find_kept(const struct store_kept_checks *kept,
                                     const struct assay_id *claim,
                                     const struct store_check_options *options)
{
    const struct assay_id listed =
        options->listed != nullptr ? *options->listed : (struct assay_id){};

    for (size_t i = 0; kept != nullptr && i < kept->count; i++) {
        const struct presented *one = (struct presented *)kept->list[i];

        if (assay_id_equal(&one->check.item->id, claim) &&
            assay_id_equal(&one->listed, &listed) &&
            store_chain_share(one->chain, options)) {
            return kept->list[i];
        }
    }
    return nullptr;
}

static enum assay_err walk(const struct store_viewer *viewer,
                           const struct assay_id *claim,
                           const struct store_check_options *options,
                           struct store_chain **chain_out)
{
    if (viewer->is_examiner) {
        return store_chain_walk(viewer->view, viewer->ledger, claim, options,
                                chain_out);
    }
    if (viewer->is_export) {
        return store_own_chain(viewer->view, claim, viewer->desk, chain_out);
    }
    return viewer->room != nullptr
               ? store_reader_chain(viewer->room, viewer->view, claim, options,
                                    chain_out)
               : store_check_chain(viewer->view, viewer->ledger, claim, options,
                                   chain_out);
}

static enum assay_err read_one(const struct store_viewer *viewer,
                               const struct assay_id *claim,
                               const struct store_check_options *options,
                               struct store_check **check_out)
{
    struct store_kept_checks *kept = viewer->kept;
    struct store_chain *chain = nullptr;

    *check_out = find_kept(kept, claim, options);
    if (*check_out != nullptr) {
        return ASSAY_OK;
    }
    enum assay_err err = walk(viewer, claim, options, &chain);

    if (err == ASSAY_OK) {
        err = present(
            (struct store_presenting){.viewer = viewer,
                                      .options = options,
                                      .whole = chain,
                                      .arena = store_chain_arena(chain)});
    }
    if (err != ASSAY_OK) {
        store_chain_free(chain);
        return err;
    }
    if (kept != nullptr && kept->count < STORE_KEPT_CHECKS_MAX &&
        store_chain_share(chain, options)) {
        kept->list[kept->count++] = chain->check;
    }
    *check_out = chain->check;
    return ASSAY_OK;
}

static bool find_next_wording(const struct store_viewer *viewer,
                              const struct store_check *check,
                              struct assay_id *next_out)
{
    if (viewer->room != nullptr) {
        return store_reader_next_wording(viewer->room, viewer->view,
                                         store_presenting_chain(check),
                                         next_out);
    }
    *next_out = check->leads_to->item->id;
    return check->leads_to != check->statements;
}

enum assay_err store_check_read(const struct store_viewer *viewer,
                                const struct assay_id *claim,
                                const struct store_check_options *options,
                                struct store_check **check_out)
{
    struct store_check_options ours = *options;
    struct store_check *check = nullptr;
    struct assay_id next;

    ours.desk = viewer->desk;
    ours.own_teams = viewer->teams;
    ours.own_team_count = viewer->team_count;
    ours.is_for_list |= viewer->is_export;
    /* A reader who doesn't page through the verdicts must get the notices. */
    ours.keeps_past |= viewer->room != nullptr && options->page_max == 0;
    enum assay_err err = read_one(viewer, claim, &ours, &check);

    for (size_t step = 0; err == ASSAY_OK && options->follows_wordings &&
                          step < STORE_READER_WORDINGS_MAX &&
                          find_next_wording(viewer, check, &next);
         step++) {
        store_check_free(check);
        err = read_one(viewer, &next, &ours, &check);
    }
    if (err == ASSAY_OK) {
        *check_out = check;
    }
    return err;
}

enum assay_err store_check_read_for(const struct store_viewer *viewer,
                                    const struct store_check *check,
                                    const struct store_event *change,
                                    struct store_check **check_out)
{
    const struct store_check_options options = {.listed =
                                                    store_item_team(change->of),
                                                .follows_wordings = true,
                                                .is_for_list = true};

    return store_item_is_by(change->of, check->desk)
               ? ASSAY_OK
               : assay_allow_not_found(store_check_read(
                     viewer, &change->wording->item.id, &options, check_out));
}

void store_check_free(struct store_check *check)
{
    store_chain_free(check != nullptr ? store_presenting_chain(check)
                                      : nullptr);
}

void store_kept_checks_clear(struct store_kept_checks *kept)
{
    while (kept->count > 0) {
        store_check_free(kept->list[--kept->count]);
    }
}

enum assay_err store_check_of_chain(struct store_chain *chain,
                                    struct system_arena *arena,
                                    struct store_check **check_out)
{
    const enum assay_err err = present(
        (struct store_presenting){.viewer = &(struct store_viewer){},
                                  .options = &(struct store_check_options){},
                                  .whole = chain,
                                  .arena = arena});

    if (err == ASSAY_OK) {
        *check_out = chain->check;
    }
    return err;
}

void *store_presenting_alloc(struct store_presenting *it, size_t count,
                             size_t size)
{
    void *memory = system_arena_alloc_array(it->arena, count, size);

    if (memory == nullptr) {
        it->err = ASSAY_E_NOMEM;
    }
    return memory;
}

void *store_presenting_keep(struct store_presenting *it,
                            struct assay_buffer *array)
{
    void *copy = array->len > 0
                     ? system_arena_copy(it->arena, array->data, array->len)
                     : nullptr;

    if (array->has_failed || (array->len > 0 && copy == nullptr)) {
        it->err = ASSAY_E_NOMEM;
    }
    assay_buffer_clear(array);
    return copy;
}

bool store_presenting_is_ok(struct store_presenting *it, enum assay_err err)
{
    if (it->err == ASSAY_OK) {
        it->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK;
}

struct store_statement *store_presenting_at(const struct store_presenting *it,
                                            const struct store_chain *claim)
{
    return &it->check->statements[claim == it->whole
                                      ? 0
                                      : claim - it->whole->joined + 1];
}

struct store_chain *store_presenting_chain(const struct store_check *check)
{
    return ((const struct presented *)check)->chain;
}
