/* SPDX-License-Identifier: Apache-2.0 */
#include "evidence.h"

#include "../chain/links.h"
#include "../chain/picture.h"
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
    struct store_view *view;
    struct store_evidence_choice choice;
    struct store_lsn_set *evidence;
    bool follows_apart;
    size_t asked_count; /* The first records: claims that bring all sources. */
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

static enum assay_err add_picked(struct gathering *all,
                                 const struct store_row *row)
{
    bool misleads = false;
    const enum assay_err err =
        would_mislead(all->view, &row->record, &misleads);

    if (err != ASSAY_OK || misleads ||
        !store_filter_picks(all->choice.filter, row)) {
        return err;
    }
    return store_lsn_set_add(all->evidence, row->lsn);
}

/* Whether a record is another team's, and changes nothing of the desk's check.
 */
static bool may_be_left_out(const struct gathering *all,
                            const struct assay_record *record)
{
    const uint64_t kind = record->payload.kind;
    const bool is_extra =
        kind == ASSAY_KIND_SOURCE ||
        (assay_kind_is_objection(kind) &&
         assay_record_about(record, ASSAY_REL_REVIEWS) == NULL) ||
        (kind == ASSAY_KIND_LINK && !store_links_gives_shape(record)) ||
        (kind == ASSAY_KIND_VERDICT && all->choice.others_max == 0);
    struct store_log log;

    return is_extra && all->choice.desk != NULL &&
           all->choice.others_max != SIZE_MAX &&
           store_log_find(all->view, assay_record_log(record), &log) ==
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

/* Adds the records of one kind that name id. */
static enum assay_err add_naming(struct gathering *all,
                                 const struct assay_id *id, uint64_t kind)
{
    struct store_row row;
    uint64_t cursor = 0;
    size_t other_count = 0;
    enum assay_err err = store_refs_next(all->view, id, kind, &cursor, &row);

    while (err == ASSAY_OK) {
        if (bears_on(&row.record, id) &&
            (!may_be_left_out(all, &row.record) ||
             other_count++ < all->choice.others_max)) {
            err = add_picked(all, &row);
        }
        if (err == ASSAY_OK) {
            err = store_refs_next(all->view, id, kind, &cursor, &row);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Adds what a record names, where that is held. */
static enum assay_err add_named(struct gathering *all,
                                const struct assay_payload *payload)
{
    struct store_row row;

    for (size_t index = 0; index < payload->about_count; index++) {
        if (assay_holding_is_relation(payload->about[index].relation)) {
            continue;
        }
        enum assay_err err =
            store_view_by_id(all->view, &payload->about[index].id, &row);

        if (err == ASSAY_OK) {
            err = store_lsn_set_add(all->evidence, row.lsn);
        }
        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    return ASSAY_OK;
}

/* Adds the picture that the chain names beside a captured page, and its first
 * screen. */
static enum assay_err add_picture(struct gathering *all, struct store_row *page)
{
    struct store_item item;
    struct store_row row;
    struct assay_id picture;
    struct assay_id screen;
    enum assay_err err = store_item_fill(all->view, page, false, &item);

    if (err == ASSAY_OK) {
        err = store_picture_find(all->view, &item, &picture);
    }
    if (err == ASSAY_OK) {
        err = store_view_by_id(all->view, &picture, &row);
    }
    if (err == ASSAY_OK) {
        err = add_picked(all, &row);
    }
    if (err == ASSAY_OK) {
        err = store_picture_find_screen(all->view, &picture, &screen);
    }
    if (err == ASSAY_OK) {
        err = store_view_by_id(all->view, &screen, &row);
    }
    if (err == ASSAY_OK) {
        err = add_picked(all, &row);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* A post may be only in the service's answers, which belong to its thread. */
static enum assay_err add_answers(struct gathering *all,
                                  const struct assay_record *post)
{
    const struct assay_id *id = assay_record_about(post, ASSAY_REL_POST_OF);
    struct store_row thread;
    struct store_row row;
    uint64_t cursor = 0;

    if (id == NULL) {
        return ASSAY_OK;
    }
    enum assay_err err = store_view_by_id(all->view, id, &thread);

    /* A page's WARC file is signed right after it. */
    if (err == ASSAY_OK) {
        err = store_refs_next(all->view, id, ASSAY_KIND_CAPTURE, &cursor, &row);
    }
    if (err == ASSAY_OK && row.log_lsn == thread.log_lsn &&
        assay_record_names(&row.record, ASSAY_REL_BELONGS_TO, id)) {
        err = add_picked(all, &row);
    }
    return assay_allow_not_found(err);
}

/* Adds what supersedes a verdict: others may rest on it from another claim. */
static enum assay_err add_superseding(struct gathering *all,
                                      const struct assay_id *verdict)
{
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_refs_next(all->view, verdict, ASSAY_KIND_VERDICT, &cursor,
                              &row);
        if (err == ASSAY_OK &&
            assay_record_names(&row.record, ASSAY_REL_SUPERSEDES, verdict)) {
            err = add_picked(all, &row);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static bool is_asked(const struct gathering *all, uint64_t lsn)
{
    for (size_t at = 0; at < all->asked_count; at++) {
        if (all->evidence->list[at] == lsn) {
            return true;
        }
    }
    return false;
}

/* Adds what may have taken the place of a retracted source on another claim:
 * its blacked-out copy, or the same evidence entered again. */
static enum assay_err add_successors(struct gathering *all,
                                     const struct assay_record *source)
{
    const struct assay_id *claim = assay_record_about(source, ASSAY_REL_ON);
    struct assay_source old;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = store_refs_next(all->view, &source->id,
                                         ASSAY_KIND_RETRACT, &cursor, &row);

    if (err == ASSAY_OK) {
        /* A malformed source may be on nothing. */
        err = claim != NULL ? store_view_by_id(all->view, claim, &row)
                            : ASSAY_E_NOT_FOUND;
    }
    if (err != ASSAY_OK || is_asked(all, row.lsn)) {
        return assay_allow_not_found(err);
    }
    if (source->body.data == NULL ||
        assay_source_read(source->body, &old, NULL) != ASSAY_OK) {
        return add_naming(all, &source->id, ASSAY_KIND_SOURCE);
    }
    for (cursor = 0; err == ASSAY_OK;) {
        err =
            store_refs_next(all->view, claim, ASSAY_KIND_SOURCE, &cursor, &row);
        if (err == ASSAY_OK &&
            assay_trace_is_same_evidence(&old, &row.record)) {
            err = add_picked(all, &row);
        }
    }
    return assay_allow_not_found(err);
}

static bool is_followed(void *context, const struct assay_record *link,
                        const struct assay_authority *by)
{
    const struct gathering *all = context;
    struct store_row row;

    (void)by;
    return (all->follows_apart ||
            assay_record_about(link, ASSAY_REL_APART) == NULL) &&
           store_view_by_id(all->view, &link->id, &row) == ASSAY_OK &&
           store_filter_picks(all->choice.filter, &row);
}

/* Adds the claims that any reader may see as joined, whichever teams count. */
static enum assay_err add_joined(struct gathering *all,
                                 const struct assay_id *claim)
{
    struct assay_asker asker = {.view = store_view_logs(all->view),
                                .accepts = is_followed,
                                .desk = all->choice.desk,
                                .next_link = store_links_next_record,
                                .context = all};
    struct assay_joined joined = {.count = 0};
    struct store_row row;
    enum assay_err err = store_view_validity(all->view, &asker.validity);

    all->follows_apart = false;
    if (err == ASSAY_OK) {
        err = assay_joining_find(&asker, claim, &joined);
    }
    if (joined.has_too_many) {
        all->follows_apart = true;
        err = assay_joining_find(&asker, claim, &joined);
    }
    for (size_t i = 1; err == ASSAY_OK && i < joined.count; i++) {
        err = store_view_by_id(all->view, &joined.claims[i].id, &row);
        if (err == ASSAY_OK) {
            err = store_lsn_set_add(all->evidence, row.lsn);
        }
    }
    return err;
}

static enum assay_err add_part(struct gathering *all, struct store_row *link,
                               const struct assay_id *part)
{
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_item_fill(all->view, link, false, &item);

    if (err != ASSAY_OK || item.is_waiting || item.is_retracted ||
        item.validity.state != ASSAY_STANDS ||
        !store_filter_picks(all->choice.filter, link)) {
        return err;
    }
    err = store_view_by_id(all->view, part, &row);
    if (err != ASSAY_OK || row.record.payload.kind != ASSAY_KIND_CLAIM ||
        !store_filter_picks(all->choice.filter, &row)) {
        return assay_allow_not_found(err);
    }
    err = store_lsn_set_add(all->evidence, row.lsn);
    return err == ASSAY_OK ? add_joined(all, part) : err;
}

static enum assay_err add_parts(struct gathering *all, uint64_t lsn)
{
    struct store_row claim;
    struct store_row link;
    uint64_t cursor = 0;
    enum assay_err err = store_view_by_lsn(all->view, lsn, &claim);

    while (err == ASSAY_OK && all->evidence->count < CLAIMS_MAX &&
           (err = store_links_next(all->view, &claim.record.id,
                                   ASSAY_REL_PART_OF, &cursor, &link)) ==
               ASSAY_OK) {
        const struct assay_id *part =
            assay_trace_part(&link.record, &claim.record.id);

        if (part != NULL) {
            err = add_part(all, &link, part);
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err look_at(struct gathering *all, uint64_t lsn)
{
    struct store_row row;
    uint64_t on = 0;
    enum assay_err err = store_view_by_lsn(all->view, lsn, &row);

    /* The evidence of another claim, unless joined, is not this one's. */
    if (err == ASSAY_OK &&
        (row.record.payload.kind != ASSAY_KIND_CLAIM || is_asked(all, lsn))) {
        on = row.record.payload.kind;
        err = add_named(all, &row.record.payload);
    }
    if (err == ASSAY_OK && on == ASSAY_KIND_CAPTURE) {
        err = add_picture(all, &row);
    }
    if (err == ASSAY_OK && on == ASSAY_KIND_CAPTURE) {
        err = add_answers(all, &row.record);
    }
    if (err == ASSAY_OK && on == ASSAY_KIND_VERDICT) {
        err = add_superseding(all, &row.record.id);
    }
    if (err == ASSAY_OK && on == ASSAY_KIND_SOURCE) {
        err = add_successors(all, &row.record);
    }
    for (uint64_t kind = assay_kind_next(0); err == ASSAY_OK && kind != 0;
         kind = assay_kind_next(kind)) {
        if (assay_kind_replies_to(kind, on)) {
            err = add_naming(all, &row.record.id, kind);
        }
    }
    return err;
}

enum assay_err store_evidence_gather(struct store_view *view,
                                     const struct assay_id *id,
                                     const struct store_evidence_choice *choice,
                                     struct store_lsn_set *evidence)
{
    struct gathering all = {view, *choice, evidence, false, 0};
    struct store_row row;
    enum assay_err err = store_view_by_id(view, id, &row);

    if (err == ASSAY_OK) {
        err = store_lsn_set_add(evidence, row.lsn);
    }
    if (err == ASSAY_OK && row.record.payload.kind == ASSAY_KIND_CLAIM) {
        err = add_joined(&all, id);
    }
    for (size_t at = 0; err == ASSAY_OK && at < evidence->count; at++) {
        err = add_parts(&all, evidence->list[at]);
    }
    all.asked_count = evidence->count;
    for (size_t at = 0; err == ASSAY_OK && at < evidence->count; at++) {
        err = look_at(&all, evidence->list[at]);
    }
    return err;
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
