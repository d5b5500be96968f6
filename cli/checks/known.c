/* SPDX-License-Identifier: Apache-2.0 */
#include "known.h"

#include "identity.h"
#include "store/desk/stage.h"
#include "store/lists.h"
#include "store/refs.h"
#include "store/teams/trust.h"

/* Whether a look-up has found something. Finding nothing is not an error. */
static bool has_found(struct cli_job *job, enum assay_err err)
{
    cli_table_fail(&job->table, err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err);
    return err == ASSAY_OK && cli_job_goes_on(job);
}

static void find_undone(struct cli_job *job, struct store_view *view)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_IMPORT};
    struct store_row import;
    struct store_item item;
    uint64_t cursor = 0;

    cli_table_fail(&job->table,
                   store_lsn_set_init(&job->undone, store_view_last_lsn(view)));
    while (has_found(job, store_list_next(view, &query, &cursor, &import)) &&
           has_found(job, store_item_fill(view, &import, false, &item))) {
        struct store_row row = import;

        while (item.is_retracted &&
               assay_id_equal(&item.validity.authority->team, &job->team) &&
               has_found(job, store_import_step(view, &import.record, &row))) {
            cli_table_fail(&job->table,
                           store_lsn_set_add(&job->undone, row.lsn));
        }
    }
}

static void offer_claim(struct cli_job *job)
{
    const struct assay_id key = cli_identity_of_claim(&job->held.check);
    struct cli_slot *slot = cli_job_slot(job, &key);

    if (slot != NULL && (slot->use_count == 0 ||
                         assay_id_equal(&slot->claim, &job->held.claim_id))) {
        slot->claim = job->held.claim_id;
        slot->use_count++;
        slot->has_verdict |= job->held.check.is_verdict;
    }
}

static void add_held(struct cli_job *job, bool is_ours)
{
    const struct web_held_check *held = &job->held;
    struct cli_known *known = cli_table_alloc(&job->table, 1, sizeof(*known));
    struct assay_id keys[CLI_KEY_COUNT];

    if (known == NULL) {
        return;
    }
    cli_identity_keys(job, &held->check, keys);
    *known =
        (struct cli_known){.lsn = held->row.lsn,
                           .key = keys[CLI_KEY_CHECK],
                           .is_live = !held->is_withdrawn && !held->has_newer,
                           .is_ours = is_ours,
                           .is_verdict = held->check.is_verdict};
    const bool may_change = is_ours && known->is_live;
    for (size_t i = 0; i < (may_change ? CLI_KEY_COUNT : 1); i++) {
        struct cli_slot *slot = cli_job_slot(job, &keys[i]);

        if (slot != NULL) {
            known->next[i] = slot->known;
            slot->known = known;
        }
    }
    if (may_change && held->is_public) {
        offer_claim(job);
    }
}

static void find_of_team(struct cli_job *job, struct store_view *view,
                         const struct assay_id *team)
{
    const bool is_ours = assay_id_equal(team, &job->team);
    struct web_held_check *held = &job->held;
    uint64_t cursor = 0;

    while (has_found(job, web_check_next(view, team, &cursor, held))) {
        const bool is_undone =
            held->is_withdrawn && store_lsn_set_has(&job->undone, cursor);
        const bool is_signed = held->check.is_verdict &&
                               web_check_is_current(held) &&
                               held->check.texts[WEB_CHECK_URL].len > 0;

        if (is_ours ? !is_undone : is_signed) {
            add_held(job, is_ours);
        }
    }
}

static enum cli_source_state state_of(struct cli_job *job,
                                      struct store_view *view,
                                      const struct store_row *row,
                                      bool is_imported)
{
    struct store_stage stage;

    if (!has_found(job, store_stage_of(view, row, &stage))) {
        return CLI_SOURCE_GONE;
    }
    if (!stage.is_dropped) {
        return stage.waits && !is_imported ? CLI_SOURCE_DRAFT : CLI_SOURCE_HELD;
    }
    const bool is_undone =
        !row->is_erased && store_lsn_set_has(&job->undone, row->lsn);
    const bool is_ours =
        stage.author != NULL && assay_id_equal(&stage.author->team, &job->team);
    return job->is_forced || is_undone || !is_ours ? CLI_SOURCE_NEW
                                                   : CLI_SOURCE_GONE;
}

void cli_known_find(struct cli_job *job, struct store_view *view)
{
    struct assay_id team = {{0}};
    uint64_t since_s = 0;

    find_undone(job, view);
    while (has_found(job, store_trust_next(view, &team, &since_s))) {
        if (!assay_id_equal(&team, &job->team)) {
            find_of_team(job, view, &team);
        }
    }
    find_of_team(job, view, &job->team);
}

struct cli_known *cli_known_first(const struct cli_job *job,
                                  const struct assay_id *key)
{
    const struct cli_slot *slot =
        (struct cli_slot *)assay_id_table_find(job->slots, key);

    return slot != NULL ? slot->known : NULL;
}

bool cli_known_read(struct cli_job *job, struct store_view *view,
                    const struct cli_known *known)
{
    enum assay_err err = store_view_by_lsn(view, known->lsn, &job->held.row);

    cli_table_fail(&job->table,
                   err == ASSAY_OK ? web_check_read(view, &job->held) : err);
    return job->table.err == ASSAY_OK;
}

bool cli_known_is_from_file(struct cli_job *job, struct store_view *view,
                            const struct cli_known *known)
{
    struct store_mark_value mark;

    return has_found(job, store_import_find_mark(view, &known->key, &mark)) &&
           assay_id_equal(&mark.record, &job->held.row.record.id) &&
           memcmp(mark.origin, job->origin, sizeof(mark.origin)) == 0;
}

bool cli_known_is_erased(struct cli_job *job, struct store_view *view,
                         const struct assay_id *key)
{
    struct store_mark_value mark;

    return has_found(job, store_import_find_mark(view, key, &mark)) &&
           has_found(job,
                     store_view_by_id(view, &mark.record, &job->held.row)) &&
           !has_found(job, web_check_read(view, &job->held));
}

enum cli_source_state cli_known_source(struct cli_job *job,
                                       struct store_view *view,
                                       const struct assay_id *claim,
                                       struct assay_bytes url,
                                       struct assay_id *id_out)
{
    const struct assay_id key = cli_identity_of_source(claim, url);
    enum cli_source_state state = CLI_SOURCE_NEW;
    struct store_mark_value mark;
    struct assay_source source;
    struct store_row row;
    uint64_t cursor = 0;

    if (has_found(job, store_import_find_mark(view, &key, &mark)) &&
        has_found(job, store_view_by_id(view, &mark.record, &row))) {
        *id_out = mark.record;
        return state_of(job, view, &row, true);
    }
    while (state == CLI_SOURCE_NEW &&
           has_found(job, store_refs_next(view, claim, ASSAY_KIND_SOURCE,
                                          &cursor, &row))) {
        if (row.record.body.data != NULL &&
            assay_source_read(row.record.body, &source, NULL) == ASSAY_OK &&
            cli_identity_same_address(url,
                                      web_check_address(view, &source.place))) {
            *id_out = row.record.id;
            state = state_of(job, view, &row, false);
        }
    }
    return state;
}
