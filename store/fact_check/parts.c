/* SPDX-License-Identifier: Apache-2.0 */
#include "parts.h"

#include "../chain/chain.h"
#include "../chain/page_notices.h"
#include "../chain/takedown.h"
#include "../chain/version.h"
#include "../chain/version_list.h"
#include "../chain/withheld.h"
#include "../chain/wordings.h"
#include "../lists.h"
#include "../log.h"
#include "../teams/counted.h"
#include "protocol/kind_row.h"
#include "protocol/kinds/team.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/edits.h"
#include "protocol/rules/overtaken.h"
#include "system/array.h"

/* The most that a chain lists of one wording. */
#define VERSIONS_MAX 4096

struct gathering {
    struct store_parts *parts;
    struct assay_id subject;
    struct assay_id team;
    bool is_draft; /* Then nothing that is published goes along, but pages. */
};

static bool uses(const struct assay_record *user, const struct assay_id *id)
{
    return assay_record_names(user, ASSAY_REL_CITES, id) ||
           assay_record_names(user, ASSAY_REL_CAPTURE, id) ||
           (user->payload.kind == ASSAY_KIND_CAPTURE &&
            (assay_record_names(user, ASSAY_REL_EDITED_FROM, id) ||
             assay_record_names(user, ASSAY_REL_POST_OF, id)));
}

/* Whether a record that stays, of any team, cites or quotes this one. */
static bool is_used(struct store_walk *walk, const struct assay_id *id)
{
    struct store_row row;

    for (uint64_t kind = assay_kind_next(0); kind != 0;
         kind = assay_kind_next(kind)) {
        uint64_t lsn = 0;

        while (store_walk_next(walk, id, kind, &lsn, &row)) {
            if (!store_lsn_set_has(walk->found, lsn) && uses(&row.record, id) &&
                store_why_withheld(walk->view, &row.record,
                                   STORE_IS_FALLEN | STORE_IS_RETRACTED) == 0) {
                return true;
            }
        }
    }
    return false;
}

static bool is_of_team(struct store_view *view,
                       const struct assay_record *record,
                       const struct assay_id *team)
{
    struct store_log log;

    return store_log_find(view, assay_record_log(record), &log) == ASSAY_OK &&
           assay_id_equal(&log.team, team);
}

/* Other files keep their posts and copies. */
static bool is_taken_from_subject(struct store_walk *walk,
                                  const struct assay_record *from,
                                  struct store_row *to)
{
    const struct gathering *gathering = walk->context;
    const uint64_t relation = store_parts_is_unedited_copy(&to->record)
                                  ? ASSAY_REL_EDITED_FROM
                                  : ASSAY_REL_POST_OF;

    (void)from;
    return to->record.payload.kind == ASSAY_KIND_CAPTURE &&
           assay_record_names(&to->record, relation, &gathering->subject);
}

/* A sign-off without a remark has no words to remove. It stays, since readers
 * see the retraction only of a verdict that was approved. */
static bool has_remark(struct store_walk *walk, const struct assay_record *from,
                       struct store_row *to)
{
    const struct assay_bytes body = to->record.body;
    struct assay_note note;

    (void)walk;
    (void)from;
    return body.data == NULL ||
           assay_note_read(ASSAY_KIND_ENDORSE, body, &note, NULL) != ASSAY_OK ||
           note.text.len > 0;
}

/* A source on another claim belongs to that claim. */
static bool is_on_same_claim(struct store_walk *walk,
                             const struct assay_record *from,
                             struct store_row *to)
{
    const struct assay_id *claim = assay_record_about(from, ASSAY_REL_ON);

    (void)walk;
    return claim != NULL && assay_record_is_on(&to->record, claim);
}

static void find_wordings(struct store_walk *walk,
                          const struct assay_record *from)
{
    struct store_lineage wordings = {NULL, 0};

    if (from->payload.kind == ASSAY_KIND_CLAIM) {
        store_walk_ok(walk, store_wordings_list(walk->view, &from->id,
                                                STORE_GOING_ALONG, &wordings));
    }
    for (size_t i = 1; i < wordings.count; i++) {
        store_walk_take_id(walk, &wordings.entries[i].id);
    }
    store_lineage_clear(&wordings);
}

/* The desk may have saved a page again only to show that it has changed. A
 * draft takes no copy that was published by itself. */
static void find_newer_copies(struct store_walk *walk,
                              const struct assay_record *from)
{
    const struct gathering *gathering = walk->context;
    struct assay_capture page;
    struct store_row row;

    if (!store_parts_is_whole_page(from) || from->body.data == NULL ||
        assay_capture_read(from->body, &page, NULL) != ASSAY_OK ||
        page.url.len == 0 ||
        !store_walk_ok(walk, store_view_by_id(walk->view, &from->id, &row))) {
        return;
    }
    const struct store_list_query query = {.list = STORE_LIST_URL,
                                           .text = page.url};
    uint64_t lsn = row.lsn;

    while (
        store_walk_ok(walk, store_list_next(walk->view, &query, &lsn, &row))) {
        if (store_parts_is_whole_page(&row.record) &&
            (!gathering->is_draft || store_why_withheld(walk->view, &row.record,
                                                        STORE_IS_DRAFT) != 0)) {
            store_walk_take(walk, &row);
        }
    }
}

/* Work that was signed again leaves its text in the fallen record. */
static void add_fallen_originals(struct store_walk *walk)
{
    struct store_row note;
    struct store_row row;

    for (size_t at = 0;
         at < walk->found->count &&
         store_walk_ok(
             walk, store_view_by_lsn(walk->view, walk->found->list[at], &row));
         at++) {
        uint64_t lsn = 0;

        while (store_walk_next(walk, &row.record.id, ASSAY_KIND_NOTE, &lsn,
                               &note)) {
            const struct assay_id *fallen =
                assay_record_about(&note.record, ASSAY_REL_SIGNS_AGAIN);
            const struct gathering *gathering = walk->context;

            if (fallen != NULL &&
                assay_record_is_on(&note.record, &row.record.id) &&
                is_of_team(walk->view, &note.record, &gathering->team)) {
                store_walk_take_id(walk, fallen);
            }
        }
    }
}

/* Once a retraction has erased both names, their hidden copies go together. */
static bool is_same_name(struct store_view *view, const struct store_row *a,
                         const struct store_row *b)
{
    struct store_erasure erasure;
    struct assay_note names[2];

    if (a->is_erased && b->is_erased) {
        return store_view_erasure(view, b->lsn, &erasure) == ASSAY_OK &&
               erasure.has_by;
    }
    return assay_note_read(ASSAY_KIND_BYLINE, a->record.body, &names[0],
                           nullptr) == ASSAY_OK &&
           assay_note_read(ASSAY_KIND_BYLINE, b->record.body, &names[1],
                           nullptr) == ASSAY_OK &&
           assay_bytes_equal(names[0].text, names[1].text);
}

/* New terms have a member's byline signed again. */
static void add_same_bylines(struct store_walk *walk,
                             const struct store_row *byline,
                             const struct store_log *own)
{
    const struct store_log_query query = {&own->team, &own->key};
    struct store_log log;
    struct store_row row;
    uint64_t after = 0;

    while (store_walk_ok(walk,
                         store_log_next_of(walk->view, &query, &after, &log))) {
        uint64_t lsn = 0;

        while (
            store_walk_next(walk, &log.grant, ASSAY_KIND_BYLINE, &lsn, &row)) {
            if (row.log_lsn == log.log_lsn &&
                is_same_name(walk->view, byline, &row)) {
                store_walk_take(walk, &row);
            }
        }
    }
}

/* A page's copies and posts go with it, whoever uses them. */
static bool is_shared(struct store_walk *walk, struct store_row *row)
{
    if (assay_record_about(&row->record, ASSAY_REL_BELONGS_TO) != NULL ||
        is_taken_from_subject(walk, NULL, row)) {
        return false;
    }
    return (walk->purpose == STORE_TO_BLACK_OUT &&
            row->record.payload.kind == ASSAY_KIND_CAPTURE) ||
           is_used(walk, &row->record.id);
}

/* Puts a record into its set. */
static void take(struct store_walk *walk, struct store_row *row)
{
    const struct gathering *gathering = walk->context;
    struct store_parts *parts = gathering->parts;
    struct store_lsn_set *set = &parts->others;

    if (store_lsn_set_has(&parts->own, row->lsn)) {
        return;
    }
    if (is_of_team(walk->view, &row->record, &gathering->team)) {
        if (gathering->is_draft &&
            row->record.payload.kind != ASSAY_KIND_CAPTURE &&
            store_why_withheld(walk->view, &row->record, STORE_IS_DRAFT) == 0) {
            return;
        }
        set = is_shared(walk, row) ? &parts->shared : &parts->own;
    }
    store_walk_ok(walk, store_lsn_set_add(set, row->lsn));
}

static const struct store_walk_rules rules = {
    .take = take,
    .only_if = {[STORE_BOND_POSTS] = is_taken_from_subject,
                [STORE_BOND_COPIES] = is_taken_from_subject,
                [STORE_BOND_SIGNOFFS] = has_remark,
                [STORE_BOND_CITED] = is_on_same_claim},
    .find = {[STORE_BOND_WORDINGS] = find_wordings,
             [STORE_BOND_EARLIER_EDITS] = store_parts_find_mended,
             [STORE_BOND_SAME_ADDRESS] = find_newer_copies}};

/* The team may have replied to what others said. Their claims are theirs. */
static void step_from_others(struct store_walk *walk,
                             const struct store_lsn_set *others)
{
    struct store_row row;

    for (size_t at = 0; at < others->count; at++) {
        if (store_walk_ok(
                walk, store_view_by_lsn(walk->view, others->list[at], &row)) &&
            assay_record_about(&row.record, ASSAY_REL_ON) != NULL) {
            store_walk_step(walk, &row.record, STORE_BONDS_OF_REPLIES);
        }
    }
}

/* Whether a notice is about a source that stays with readers. The ledger
 * doesn't list sources by their page, so this reads them all. */
static bool has_source(struct store_walk *walk, const struct store_item *notice)
{
    const struct store_list_query all = {.list = STORE_LIST_KIND,
                                         .kind = ASSAY_KIND_SOURCE};
    const struct gathering *gathering = walk->context;
    const store_is_hidden_fn is_hidden = gathering->parts->is_hidden;
    struct store_view *view = walk->view;
    struct store_row row;
    uint64_t lsn = 0;
    bool has = false;

    while (!has &&
           store_walk_ok(walk, store_list_next(view, &all, &lsn, &row))) {
        struct store_page_notices search =
            store_page_notices_on(view, &row.record);

        search.takes_drafts = search.takes_past = true;
        while (store_walk_ok(walk, store_page_notices_next(&search))) {
            has |= search.row.lsn == notice->row->lsn &&
                   !store_lsn_set_has(walk->found, lsn) &&
                   store_why_withheld(view, &row.record,
                                      STORE_IS_DRAFT | STORE_IS_FALLEN |
                                          STORE_IS_RETRACTED) == 0 &&
                   store_takedown_of_own(view, &row.record) != ASSAY_OK &&
                   (is_hidden == nullptr ||
                    !is_hidden(view, &gathering->team, &row.record.id));
        }
    }
    return has;
}

/* A page notice would keep the address public, where no check shows it. */
static void add_notices(struct store_walk *walk,
                        const struct store_lsn_set *parts)
{
    const struct gathering *gathering = walk->context;
    struct store_row row;

    for (size_t at = 0;
         at < parts->count &&
         store_walk_ok(walk,
                       store_view_by_lsn(walk->view, parts->list[at], &row));
         at++) {
        struct store_page_notices search =
            store_page_notices_on(walk->view, &row.record);

        search.takes_drafts = search.takes_past = true;
        while (store_walk_ok(walk, store_page_notices_next(&search))) {
            if (store_item_is_by(&search.found.item, &gathering->team) &&
                !has_source(walk, &search.found.item)) {
                store_walk_take(walk, &search.row);
            }
        }
    }
}

enum assay_err store_parts_gather(struct store_view *view,
                                  const struct assay_id *id,
                                  enum store_purpose purpose, bool takes_all,
                                  struct store_parts *parts)
{
    const uint64_t last_lsn = store_view_last_lsn(view);
    struct store_row row;
    struct store_item item;
    struct store_log log;
    enum assay_err err = store_item_find(view, id, &row, &item);

    if (err == ASSAY_OK) {
        err = store_log_find(view, assay_record_log(&row.record), &log);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (store_lsn_set_init(&parts->own, last_lsn) != ASSAY_OK ||
        store_lsn_set_init(&parts->shared, last_lsn) != ASSAY_OK ||
        store_lsn_set_init(&parts->others, last_lsn) != ASSAY_OK ||
        store_lsn_set_add(&parts->own, row.lsn) != ASSAY_OK) {
        return ASSAY_E_NOMEM;
    }
    struct gathering gathering = {parts, row.record.id, log.team,
                                  item.is_waiting};
    struct store_walk walk = {.view = view,
                              .purpose = purpose,
                              .takes_all = takes_all,
                              .rules = &rules,
                              .context = &gathering,
                              .found = &parts->own};

    const uint32_t bonds =
        ~(STORE_BOND(EARLIER_EDITS) |
          (purpose == STORE_TO_BLACK_OUT ? STORE_BONDS_AROUND : 0));

    store_walk_step(&walk, &row.record, STORE_BOND(EARLIER_EDITS));
    if (row.record.payload.kind == ASSAY_KIND_BYLINE) {
        add_same_bylines(&walk, &row, &log);
    }
    /* A record that was added may have been the last user of another. */
    for (size_t count = 0; walk.err == ASSAY_OK && count < parts->own.count;) {
        count = parts->own.count;
        store_lsn_set_empty(&parts->shared);
        if (purpose != STORE_TO_WITHDRAW) {
            add_fallen_originals(&walk);
        }
        store_walk_on(&walk, bonds);
        step_from_others(&walk, &parts->others);
    }
    if (purpose == STORE_TO_ERASE) {
        add_notices(&walk, &parts->own);
        add_notices(&walk, &parts->shared);
    }
    return walk.err == ASSAY_OK ? store_view_err(view) : walk.err;
}

enum assay_err store_parts_list_notices(struct store_view *view,
                                        const struct assay_id *id,
                                        store_is_hidden_fn is_hidden,
                                        struct assay_buffer *ids)
{
    struct store_parts parts = {.is_hidden = is_hidden};
    struct store_row row;
    enum assay_err err = store_view_by_id(view, id, &row);

    if (err == ASSAY_OK && store_page_notices_exist(view) &&
        (row.record.payload.kind == ASSAY_KIND_CLAIM ||
         row.record.payload.kind == ASSAY_KIND_SOURCE)) {
        err = store_parts_gather(view, id, STORE_TO_ERASE, true, &parts);
    }
    for (size_t i = 0; err == ASSAY_OK && i < parts.own.count; i++) {
        err = store_view_by_lsn(view, parts.own.list[i], &row);
        if (err == ASSAY_OK &&
            row.record.payload.kind == ASSAY_KIND_PAGE_NOTICE &&
            store_is_published(view, &row.record.id)) {
            SYSTEM_ARRAY_ADD(ids, row.record.id);
        }
    }
    store_parts_clear(&parts);
    return err == ASSAY_OK ? assay_buffer_err(ids) : err;
}

void store_parts_clear(struct store_parts *parts)
{
    store_lsn_set_clear(&parts->own);
    store_lsn_set_clear(&parts->shared);
    store_lsn_set_clear(&parts->others);
}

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

        if (mends(&row.record, about) &&
            store_view_by_id(view, &about->id, &earlier) == ASSAY_OK &&
            earlier.record.payload.kind == row.record.payload.kind &&
            is_of_team(view, &earlier.record, &item.validity.authority->team) &&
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

        /* A verdict may be on a record that is no claim. */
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

bool store_parts_is_unedited_copy(const struct assay_record *record)
{
    struct assay_capture capture;

    return record->payload.kind == ASSAY_KIND_CAPTURE &&
           assay_record_about(record, ASSAY_REL_EDITED_FROM) != NULL &&
           record->body.data != NULL &&
           assay_capture_read(record->body, &capture, NULL) == ASSAY_OK &&
           capture.derived != ASSAY_DERIVED_NONE;
}

bool store_parts_is_whole_page(const struct assay_record *record)
{
    return record->payload.kind == ASSAY_KIND_CAPTURE &&
           assay_record_about(record, ASSAY_REL_BELONGS_TO) == NULL &&
           assay_record_about(record, ASSAY_REL_POST_OF) == NULL &&
           assay_record_about(record, ASSAY_REL_EDITED_FROM) == NULL;
}
