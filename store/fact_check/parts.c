/* SPDX-License-Identifier: Apache-2.0 */
#include "parts.h"

#include "../chain/chain.h"
#include "../chain/page_notices.h"
#include "../chain/takedown.h"
#include "../chain/version.h"
#include "../chain/withheld.h"
#include "../chain/wordings.h"
#include "../lists.h"
#include "../log.h"
#include "../teams/counted.h"
#include "protocol/kind_row.h"
#include "protocol/kinds/team.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/edits.h"
#include "system/array.h"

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
