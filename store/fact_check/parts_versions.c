/* SPDX-License-Identifier: Apache-2.0 */
/* The earlier versions that go with a verdict or a source. */
#include "parts.h"

#include "../chain/chain.h"
#include "../chain/version.h"
#include "../chain/version_list.h"
#include "../chain/withheld.h"
#include "../chain/wordings.h"
#include "../log.h"
#include "../teams/counted.h"
#include "protocol/kind_row.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/edits.h"
#include "protocol/rules/overtaken.h"
#include "system/array.h"

/* The most that a chain lists of one wording. */
#define VERSIONS_MAX 4096

/* Whether a record calls itself the next version of one that it names. */
static bool mends(const struct assay_record *record,
                  const struct assay_about *about)
{
    if (record->payload.kind == ASSAY_KIND_SOURCE ||
        record->payload.kind == ASSAY_KIND_PAGE_NOTICE) {
        return about->relation == ASSAY_REL_EDIT_OF;
    }
    return about->relation == ASSAY_REL_MINOR_EDIT_OF &&
           assay_names_earlier(record, &about->id);
}

/* Readers never had an overtaken edit in place of the version before it. */
static enum assay_err move_to_overtaken(struct store_view *view,
                                        const struct assay_record *edit,
                                        struct assay_id *id)
{
    const struct assay_id *base = assay_overtaken_base(edit);
    struct store_item item;
    struct store_row row;
    const enum assay_err err = base != NULL
                                   ? store_item_find(view, base, &row, &item)
                                   : ASSAY_E_NOT_FOUND;

    if (err != ASSAY_OK || !item.is_overtaken) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    *id = item.id;
    return ASSAY_OK;
}

enum assay_err store_parts_move_to_mended(struct store_view *view,
                                          struct assay_id *id)
{
    struct store_item item;
    struct store_row row;
    struct store_row earlier;
    const enum assay_err err = store_item_find(view, id, &row, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    if (item.is_overtaken) {
        return move_to_overtaken(view, &row.record, id);
    }
    if (item.publication.is_minor_edit) {
        *id = item.publication.moved_from;
        return ASSAY_OK;
    }
    if (item.is_waiting || item.validity.state != ASSAY_STANDS) {
        return ASSAY_E_NOT_FOUND;
    }
    for (size_t i = 0; i < row.record.payload.about_count; i++) {
        const struct assay_about *about = &row.record.payload.about[i];
        struct store_log log;

        if (mends(&row.record, about) &&
            store_view_by_id(view, &about->id, &earlier) == ASSAY_OK &&
            earlier.record.payload.kind == row.record.payload.kind &&
            store_log_find(view, assay_record_log(&earlier.record), &log) ==
                ASSAY_OK &&
            assay_id_equal(&log.team, &item.validity.authority->team) &&
            earlier.record.payload.kind != ASSAY_KIND_CAPTURE &&
            store_is_published(view, &about->id)) {
            *id = about->id;
            return ASSAY_OK;
        }
    }
    return store_view_err(view) != ASSAY_OK ? store_view_err(view)
                                            : ASSAY_E_NOT_FOUND;
}

void store_parts_find_mended(struct store_walk *walk,
                             const struct assay_record *from)
{
    struct assay_id id = from->id;
    struct store_row row;

    while (store_walk_ok(walk, store_parts_move_to_mended(walk->view, &id)) &&
           store_walk_ok(walk, store_view_by_id(walk->view, &id, &row))) {
        store_walk_ok(walk, store_lsn_set_add(walk->found, row.lsn));
    }
}

/* The desk's pages follow its partners' rewordings. NULL after a failure. */
static struct store_chain *find_chain(struct store_walk *walk,
                                      const struct assay_id *team,
                                      const struct assay_id *claim)
{
    struct store_teams counted = {NULL, 0};
    struct store_chain *chain = NULL;

    if (store_walk_ok(walk,
                      store_counted_by_desk(walk->view, team, &counted))) {
        const struct store_check_options options = {.page_max = VERSIONS_MAX,
                                                    .own_teams = counted.ids,
                                                    .own_team_count =
                                                        counted.count,
                                                    .desk = team,
                                                    .spares_sources = true};
        const enum assay_err err =
            store_chain_walk(walk->view, NULL, claim, &options, &chain);

        /* A verdict may refer to a record that is not a claim. */
        store_walk_ok(walk, err == ASSAY_E_AUTH ? ASSAY_OK : err);
    }
    store_teams_clear(&counted);
    return chain;
}

/* Takes the chain, which may be NULL. */
static void add_versions(struct store_walk *walk, const struct assay_id *team,
                         const struct store_lineage *wordings,
                         struct store_chain *chain)
{
    for (size_t i = 0; chain != NULL && i < chain->version_count; i++) {
        const struct store_version *version = &chain->versions[i];

        if ((version->is_of_check ||
             store_lineage_has(wordings, &version->wording->item.id)) &&
            store_version_is_by(version, team) &&
            !store_version_is_retraction(version)) {
            store_walk_ok(walk,
                          store_lsn_set_add(walk->found,
                                            version->verdict->item.row->lsn));
        }
    }
    store_chain_free(chain);
}

enum assay_err store_parts_list_versions(struct store_view *view,
                                         const struct assay_record *verdict,
                                         struct store_lsn_set *versions_out)
{
    const struct assay_id *claim = assay_record_about(verdict, ASSAY_REL_ON);
    struct store_walk walk = {.view = view, .found = versions_out};
    struct store_lineage all;
    struct store_log log;

    walk.err = store_lsn_set_init(versions_out, store_view_last_lsn(view));
    if (verdict->payload.kind != ASSAY_KIND_VERDICT || claim == NULL ||
        !store_walk_ok(&walk,
                       store_log_find(view, assay_record_log(verdict), &log))) {
        return walk.err;
    }
    struct store_chain *chain = find_chain(&walk, &log.team, claim);

    /* A rewording that was undone keeps its page, and its verdicts. */
    store_walk_ok(&walk,
                  store_wordings_list(view, claim, STORE_EVER_PUBLIC, &all));
    for (size_t i = 1; chain != NULL && i < all.count; i++) {
        if (!store_chain_has(chain, &all.entries[i].id)) {
            add_versions(&walk, &log.team, &all,
                         find_chain(&walk, &log.team, &all.entries[i].id));
        }
    }
    add_versions(&walk, &log.team, &all, chain);
    store_lineage_clear(&all);
    return walk.err;
}

static bool shares_reasons(struct store_walk *walk,
                           const struct assay_record *a,
                           const struct assay_record *b)
{
    struct assay_validity *validity = NULL;
    struct assay_verdict of_a;
    struct assay_verdict of_b;

    if (a->body.data != NULL && b->body.data != NULL &&
        assay_verdict_read(a->body, &of_a, NULL) == ASSAY_OK &&
        assay_verdict_read(b->body, &of_b, NULL) == ASSAY_OK &&
        of_a.rationale.len > 0 &&
        assay_bytes_equal(of_a.rationale, of_b.rationale)) {
        return true;
    }
    return store_walk_ok(walk, store_view_validity(walk->view, &validity)) &&
           (assay_edits_follows(validity, a, b) ||
            assay_edits_follows(validity, b, a));
}

/* A version that the desk has gone back to is its rating, not an earlier one.
 */
static bool counts_again(struct store_walk *walk,
                         const struct assay_record *from,
                         const struct assay_record *verdict)
{
    enum store_version_state before = STORE_VERSION_NONE;
    enum store_version_state after = STORE_VERSION_NONE;

    return store_walk_ok(walk, store_version_state(walk->view, from, &after)) &&
           after == STORE_VERSION_RETRACTED &&
           store_walk_ok(walk,
                         store_version_state(walk->view, verdict, &before)) &&
           before == STORE_VERSION_CURRENT;
}

void store_parts_find_same_reasons(struct store_walk *walk,
                                   const struct assay_record *from)
{
    const struct store_lsn_set *found = walk->found;
    struct store_view *view = walk->view;
    struct store_lsn_set versions = {0};
    struct store_row taken;
    struct store_row row;

    store_walk_ok(walk, store_parts_list_versions(view, from, &versions));
    for (size_t at = 0;
         versions.count > 0 && at < found->count &&
         store_walk_ok(walk, store_view_by_lsn(view, found->list[at], &taken));
         at++) {
        for (size_t i = 0;
             i < versions.count &&
             store_walk_ok(walk,
                           store_view_by_lsn(view, versions.list[i], &row)) &&
             !assay_id_equal(&row.record.id, &from->id);
             i++) {
            if (!store_lsn_set_has(found, row.lsn) &&
                shares_reasons(walk, &taken.record, &row.record) &&
                store_is_published(view, &row.record.id) &&
                !counts_again(walk, from, &row.record)) {
                store_walk_take(walk, &row);
            }
        }
    }
    store_lsn_set_clear(&versions);
}
