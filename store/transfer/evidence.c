/* SPDX-License-Identifier: Apache-2.0 */
#include "evidence.h"

#include "../chain/links.h"
#include "../chain/page_notices.h"
#include "../chain/picture.h"
#include "../chain/withheld.h"
#include "../fact_check/belonging.h"
#include "../log.h"
#include "../refs.h"
#include "protocol/kind_row.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/joining.h"
#include "protocol/rules/names.h"
#include "protocol/rules/retraction.h"
#include "protocol/rules/trace.h"

/* Claims up to which parts bring their evidence. It leaves room for their
 * wordings. */
#define CLAIMS_MAX ((size_t)8 * ASSAY_PARTS_MAX)

struct gathering {
    struct store_evidence_choice choice;
    bool follows_apart;
    size_t asked_count; /* The first records: claims that bring all sources. */
    /* The replies of one kind to the record at hand that may be left out: */
    uint64_t extra_kind;
    size_t extra_count;
};

/* RECORDS 12.7: "A proof MUST leave out a supervised record that still waits
 * but lacks the draft mark held-for, and a supervised retraction that does not
 * count." */
static enum assay_err would_mislead(struct store_view *view,
                                    const struct assay_record *record,
                                    bool *would_out)
{
    const struct assay_log_view *logs = store_view_logs(view);
    struct assay_validity *validity = NULL;
    struct store_row target;
    bool reaches = true;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK && !assay_holding_is_marked(record)) {
        err = assay_holding_waits(logs, validity, record, would_out);
    }
    if (err != ASSAY_OK || record->payload.kind != ASSAY_KIND_RETRACT) {
        return err;
    }
    for (size_t i = 0;
         err == ASSAY_OK && reaches && i < record->payload.about_count; i++) {
        if (record->payload.about[i].relation == ASSAY_REL_ON &&
            store_view_by_id(view, &record->payload.about[i].id, &target) ==
                ASSAY_OK) {
            err = assay_retraction_reaches(logs, validity, record,
                                           &target.record, &reaches);
        }
    }
    *would_out |= !reaches;
    return err;
}

static bool is_picked(struct store_walk *walk, const struct assay_record *from,
                      struct store_row *to)
{
    const struct gathering *all = walk->context;
    bool misleads = false;

    (void)from;
    return store_walk_ok(walk,
                         would_mislead(walk->view, &to->record, &misleads)) &&
           !misleads && store_filter_picks(all->choice.filter, to);
}

static void take_if_picked(struct store_walk *walk, const struct assay_id *id)
{
    struct store_row row;

    if (store_walk_ok(walk, store_view_by_id(walk->view, id, &row)) &&
        is_picked(walk, NULL, &row)) {
        store_walk_take(walk, &row);
    }
}

/* Whether a record is another team's, and changes nothing of the desk's check.
 */
static bool may_be_left_out(const struct store_walk *walk,
                            const struct assay_record *record)
{
    const struct gathering *all = walk->context;
    const uint64_t kind = record->payload.kind;
    const bool is_extra =
        kind == ASSAY_KIND_SOURCE || kind == ASSAY_KIND_PAGE_NOTICE ||
        (assay_kind_is_objection(kind) &&
         assay_record_about(record, ASSAY_REL_REVIEWS) == NULL) ||
        (kind == ASSAY_KIND_LINK && !store_links_gives_shape(record)) ||
        (kind == ASSAY_KIND_VERDICT && all->choice.others_max == 0);
    struct store_log log;

    return is_extra && all->choice.desk != NULL &&
           all->choice.others_max != SIZE_MAX &&
           store_log_find(walk->view, assay_record_log(record), &log) ==
               ASSAY_OK &&
           !assay_id_equal(&log.team, all->choice.desk);
}

/* What else rests on a study is no evidence for this claim. A retraction that
 * only mentions a record would bring along a late wording. */
static bool bears_on(const struct assay_record *record,
                     const struct assay_id *id)
{
    if (assay_record_is_on(record, id)) {
        return true;
    }
    return record->payload.kind == ASSAY_KIND_RETRACT
               ? assay_record_names(record, ASSAY_REL_CANCELS, id)
               : assay_trace_basis(record) == NULL;
}

static bool is_wanted_reply(struct store_walk *walk,
                            const struct assay_record *from,
                            struct store_row *to)
{
    struct gathering *all = walk->context;

    if (all->extra_kind != to->record.payload.kind) {
        all->extra_kind = to->record.payload.kind;
        all->extra_count = 0;
    }
    return bears_on(&to->record, &from->id) &&
           (!may_be_left_out(walk, &to->record) ||
            all->extra_count++ < all->choice.others_max) &&
           is_picked(walk, from, to);
}

/* A post may be only in the service's answers. Their WARC file belongs to the
 * thread, and is signed right after it. */
static void find_answers(struct store_walk *walk,
                         const struct assay_record *post)
{
    const struct assay_id *id = assay_record_about(post, ASSAY_REL_POST_OF);
    struct store_row thread;
    struct store_row row;
    uint64_t lsn = 0;

    if (id != NULL &&
        store_walk_ok(walk, store_view_by_id(walk->view, id, &thread)) &&
        store_walk_next(walk, id, ASSAY_KIND_CAPTURE, &lsn, &row) &&
        row.log_lsn == thread.log_lsn &&
        assay_record_names(&row.record, ASSAY_REL_BELONGS_TO, id)) {
        take_if_picked(walk, &row.record.id);
    }
}

/* Also the picture that the chain names beside a page, and its first screen. */
static void find_page_parts(struct store_walk *walk,
                            const struct assay_record *page)
{
    struct store_view *view = walk->view;
    struct store_item item;
    struct store_row row;
    struct assay_id picture;
    struct assay_id screen;

    if (page->payload.kind != ASSAY_KIND_CAPTURE) {
        return;
    }
    if (store_walk_ok(walk, store_item_find(view, &page->id, &row, &item)) &&
        store_walk_ok(walk, store_picture_find(view, &item, &picture))) {
        take_if_picked(walk, &picture);
        if (store_walk_ok(walk,
                          store_picture_find_screen(view, &picture, &screen))) {
            take_if_picked(walk, &screen);
        }
    }
    find_answers(walk, page);
}

static bool is_asked(const struct store_walk *walk, uint64_t lsn)
{
    const struct gathering *all = walk->context;

    for (size_t at = 0; at < all->asked_count; at++) {
        if (walk->found->list[at] == lsn) {
            return true;
        }
    }
    return false;
}

/* Finds what may have taken the place of a retracted source on another claim:
 * its blacked-out copy, or the same evidence entered again. */
static void find_successors(struct store_walk *walk,
                            const struct assay_record *source)
{
    const struct assay_id *claim = assay_record_about(source, ASSAY_REL_ON);
    struct assay_source old;
    struct store_row row;
    uint64_t lsn = 0;

    /* A malformed source may be on nothing. */
    if (source->payload.kind != ASSAY_KIND_SOURCE || claim == NULL ||
        !store_walk_next(walk, &source->id, ASSAY_KIND_RETRACT, &lsn, &row) ||
        !store_walk_ok(walk, store_view_by_id(walk->view, claim, &row)) ||
        is_asked(walk, row.lsn)) {
        return;
    }
    const bool is_read =
        source->body.data != NULL &&
        assay_source_read(source->body, &old, NULL) == ASSAY_OK;

    for (lsn = 0; store_walk_next(walk, is_read ? claim : &source->id,
                                  ASSAY_KIND_SOURCE, &lsn, &row);) {
        const bool fits = is_read
                              ? assay_trace_is_same_evidence(&old, &row.record)
                              : is_wanted_reply(walk, source, &row);

        if (fits) {
            take_if_picked(walk, &row.record.id);
        }
    }
}

static void take_page_notices(struct store_walk *walk,
                              const struct assay_record *source)
{
    const struct gathering *all = walk->context;
    struct store_page_notices search =
        store_page_notices_on(walk->view, source);
    size_t others_count = 0;

    while (store_walk_ok(walk, store_page_notices_next(&search))) {
        if (!may_be_left_out(walk, &search.row.record) ||
            others_count++ < all->choice.others_max) {
            take_if_picked(walk, &search.row.record.id);
        }
    }
}

static bool is_followed(void *context, const struct assay_record *link,
                        const struct assay_authority *by)
{
    const struct store_walk *walk = context;
    const struct gathering *all = walk->context;
    struct store_row row;

    (void)by;
    return (all->follows_apart ||
            assay_record_about(link, ASSAY_REL_APART) == NULL) &&
           store_view_by_id(walk->view, &link->id, &row) == ASSAY_OK &&
           store_filter_picks(all->choice.filter, &row);
}

/* Finds the claims that any reader may see as joined, whichever teams count. */
static void find_joined(struct store_walk *walk,
                        const struct assay_record *claim)
{
    struct gathering *all = walk->context;
    struct assay_asker asker = {.view = store_view_logs(walk->view),
                                .accepts = is_followed,
                                .desk = all->choice.desk,
                                .next_link = store_links_next_record,
                                .context = walk};
    struct assay_joined joined = {.count = 0};

    all->follows_apart = false;
    if (claim->payload.kind == ASSAY_KIND_CLAIM &&
        store_walk_ok(walk, store_view_validity(walk->view, &asker.validity)) &&
        store_walk_ok(walk, assay_joining_find(&asker, &claim->id, &joined)) &&
        joined.has_too_many) {
        all->follows_apart = true;
        store_walk_ok(walk, assay_joining_find(&asker, &claim->id, &joined));
    }
    for (size_t i = 1; i < joined.count; i++) {
        store_walk_take_id(walk, &joined.claims[i].id);
    }
}

static void find_parts(struct store_walk *walk,
                       const struct assay_record *claim)
{
    const struct gathering *all = walk->context;
    struct store_row link;
    struct store_row row;
    uint64_t lsn = 0;

    while (
        walk->found->count < CLAIMS_MAX &&
        store_walk_ok(walk, store_links_next(walk->view, &claim->id,
                                             ASSAY_REL_PART_OF, &lsn, &link))) {
        const struct assay_id *part =
            assay_trace_part(&link.record, &claim->id);

        if (part != NULL &&
            store_why_withheld(walk->view, &link.record,
                               STORE_IS_DRAFT | STORE_IS_FALLEN |
                                   STORE_IS_RETRACTED) == 0 &&
            store_filter_picks(all->choice.filter, &link) &&
            store_walk_ok(walk, store_view_by_id(walk->view, part, &row)) &&
            row.record.payload.kind == ASSAY_KIND_CLAIM &&
            store_filter_picks(all->choice.filter, &row)) {
            store_walk_take(walk, &row);
            store_walk_step(walk, &row.record, STORE_BOND(WORDINGS));
        }
    }
}

/* The original of an adopted page notice would come without its corrections. */
static bool is_no_original(struct store_walk *walk,
                           const struct assay_record *from,
                           struct store_row *to)
{
    (void)walk;
    return from->payload.kind != ASSAY_KIND_PAGE_NOTICE ||
           !assay_record_names(from, ASSAY_REL_RESTS_ON, &to->record.id);
}

static const struct store_walk_rules rules = {
    .only_if = {[STORE_BOND_SOURCES] = is_wanted_reply,
                [STORE_BOND_VERDICTS] = is_wanted_reply,
                [STORE_BOND_SIGNOFFS] = is_wanted_reply,
                [STORE_BOND_LINKS] = is_wanted_reply,
                [STORE_BOND_OBJECTIONS] = is_wanted_reply,
                [STORE_BOND_CARRIES] = is_wanted_reply,
                [STORE_BOND_RETRACTIONS] = is_wanted_reply,
                [STORE_BOND_NEXT_VERDICTS] = is_picked,
                [STORE_BOND_OTHER_NAMED] = is_no_original},
    .find = {[STORE_BOND_PAGE_PARTS] = find_page_parts,
             [STORE_BOND_WORDINGS] = find_joined,
             [STORE_BOND_LATER_EDITS] = find_successors,
             [STORE_BOND_PARTS] = find_parts}};

/* The evidence of another claim, unless joined, is not this one's. */
static uint32_t bonds_of(const struct store_walk *walk,
                         const struct store_row *row)
{
    if (row->record.payload.kind == ASSAY_KIND_CLAIM &&
        !is_asked(walk, row->lsn)) {
        return STORE_BOND(CARRIES) | STORE_BOND(RETRACTIONS);
    }
    return ~(STORE_BOND(WORDINGS) | STORE_BOND(PARTS));
}

enum assay_err store_evidence_gather(struct store_view *view,
                                     const struct assay_id *id,
                                     const struct store_evidence_choice *choice,
                                     struct store_lsn_set *evidence)
{
    struct gathering all = {.choice = *choice};
    struct store_walk walk = {.view = view,
                              .purpose = STORE_TO_EXPORT,
                              .rules = &rules,
                              .context = &all,
                              .found = evidence};
    struct store_row row;

    walk.err = store_view_by_id(view, id, &row);
    store_walk_take(&walk, &row);
    store_walk_step(&walk, &row.record, STORE_BOND(WORDINGS));
    store_walk_on(&walk, STORE_BOND(PARTS));
    all.asked_count = evidence->count;
    for (size_t at = 0; at < evidence->count; at++) {
        all.extra_kind = 0;
        if (store_walk_ok(&walk,
                          store_view_by_lsn(view, evidence->list[at], &row))) {
            store_walk_step(&walk, &row.record, bonds_of(&walk, &row));
            take_page_notices(&walk, &row.record);
        }
    }
    return walk.err;
}

enum assay_err store_evidence_byline(struct store_view *view,
                                     const struct assay_id *grant,
                                     struct store_lsn_set *evidence)
{
    const struct assay_authority *member = NULL;
    struct assay_validity *validity = NULL;
    struct assay_record byline;
    struct store_row row;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = assay_validity_authority(validity, grant, &member);
    }
    if (err == ASSAY_OK) {
        err = member == NULL ? ASSAY_E_NOT_FOUND
                             : assay_names_byline(store_view_logs(view),
                                                  validity, member, &byline);
    }
    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &byline.id, &row);
    }
    if (err == ASSAY_OK) {
        err = store_lsn_set_add(evidence, row.lsn);
    }
    return err == ASSAY_E_NOT_FOUND || err == ASSAY_E_AUTH ? ASSAY_OK : err;
}

enum assay_err store_evidence_rotations(struct store_view *view,
                                        const struct assay_id *root,
                                        struct store_lsn_set *evidence)
{
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_refs_next(view, root, ASSAY_KIND_ROTATE, &cursor, &row);
        if (err == ASSAY_OK) {
            err = store_lsn_set_add(evidence, cursor);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_evidence_release(struct store_view *view,
                                      const struct assay_record *record,
                                      struct store_lsn_set *evidence)
{
    struct assay_validity *validity = NULL;
    struct assay_id publish;
    struct store_row row;
    bool needs_release = false;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = assay_holding_needs_release(store_view_logs(view), validity,
                                          record, &needs_release);
    }
    if (err == ASSAY_OK && !needs_release) {
        return ASSAY_OK;
    }
    if (err == ASSAY_OK) {
        err = assay_holding_release(store_view_logs(view), validity, record,
                                    &publish);
    }
    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &publish, &row);
    }
    if (err == ASSAY_OK) {
        err = store_lsn_set_add(evidence, row.lsn);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}
