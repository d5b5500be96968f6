/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A record of a team that the room doesn't show appears in two cases only: a
 * team whose objections the room shows has carried it, or it is a claim, source
 * or saved page that a shown record uses. A carried verdict counts in no
 * finding. If such a team corrects a claim that the room shows, pages say so
 * without the new wording.
 *
 * All that is said about a hidden record is hidden with it. Hiding a correction
 * does not bring back the verdict that it replaced, and hiding a saved page
 * hides every capture of the same bytes. Other wordings and joined claims are
 * separate records. But wordings that are published after a claim was hidden
 * or erased are hidden, too, until that is undone for one of them; the signer's
 * clock decides what is later. A takedown depends on no clock.
 *
 * A proof may still hold a hidden record's envelope, which has no words. The
 * ids of hidden and erased records are public, so that other databases can
 * remove their copies.
 */
#include "visibility.h"

#include "../chain/links.h"
#include "../damaged.h"
#include "../refs.h"
#include "cover.h"
#include "file_cover.h"
#include "protocol/kind_row.h"
#include "protocol/rules/names.h"
#include "protocol/rules/trace.h"

/* The reasons for which no room shows a record, whoever has chosen its team. */
#define NOT_PUBLIC (STORE_IS_DRAFT | STORE_IS_UNAPPROVED | STORE_IS_COVERED)

typedef bool (*test_fn)(struct store_visibility *visibility,
                        const struct assay_record *record);

struct assay_validity_result
store_visibility_judge(struct store_visibility *visibility,
                       const struct assay_record *record,
                       struct assay_validity **validity_out)
{
    struct assay_validity_result result = {.state = ASSAY_AUTHORITY_MISSING};

    if (store_visibility_is_ok(
            visibility, store_view_validity(visibility->view, validity_out))) {
        store_visibility_is_ok(
            visibility, assay_validity_of(*validity_out, record, &result));
    }
    return result;
}

bool store_visibility_find_team(struct store_visibility *visibility,
                                const struct assay_record *record,
                                struct assay_id *team_out)
{
    struct assay_validity *validity = NULL;
    const struct assay_authority *author =
        store_visibility_judge(visibility, record, &validity).authority;

    if (author != NULL) {
        *team_out = author->team;
    }
    return author != NULL;
}

unsigned store_visibility_withholds(struct store_visibility *visibility,
                                    const struct assay_record *record,
                                    unsigned asked)
{
    unsigned reasons = store_why_withheld(visibility->view, record, asked);
    struct store_cover cover;

    if (store_visibility_is_ok(visibility, store_view_err(visibility->view)) &&
        (asked & STORE_IS_COVERED) != 0 &&
        store_cover_find(visibility, record, &cover)) {
        reasons |= cover.is_taken_down ? STORE_IS_TAKEN_DOWN : 0U;
        reasons |= cover.is_hidden ? STORE_IS_HIDDEN : 0U;
        reasons |= cover.is_late ? STORE_IS_LATE : 0U;
    }
    return reasons & asked;
}

bool store_visibility_is_published(struct store_visibility *visibility,
                                   const struct assay_record *record)
{
    return store_visibility_withholds(visibility, record, STORE_IS_DRAFT) == 0;
}

static bool is_objection(const struct assay_record *record)
{
    uint64_t kind = record->payload.kind;

    return kind == ASSAY_KIND_CARRY ||
           (assay_kind_is_objection(kind) &&
            assay_record_about(record, ASSAY_REL_REVIEWS) == NULL);
}

/* Whether the room shows this kind of record of its team. What a stolen key has
 * signed is not the team's. */
static bool is_chosen(struct store_visibility *visibility,
                      const struct assay_record *record)
{
    struct assay_validity *validity = NULL;
    struct assay_validity_result result =
        store_visibility_judge(visibility, record, &validity);
    unsigned needed =
        is_objection(record) ? STORE_SHOWS_OBJECTIONS : STORE_SHOWS_VERDICTS;

    if (assay_kind_is_authority(record->payload.kind)) {
        needed |= STORE_SHOWS_OBJECTIONS;
    }
    return result.state == ASSAY_STANDS &&
           (store_visibility_of_team(visibility, &result.authority->team) &
            needed) != 0;
}

/* Whether a record of that kind names id and passes the test. */
static bool is_named(struct store_visibility *visibility,
                     const struct assay_id *id, enum assay_kind kind,
                     test_fn test)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_visibility_is_ok(
        visibility, store_refs_next(visibility->view, id, kind, &lsn, &row))) {
        if (test == NULL || test(visibility, &row.record)) {
            return true;
        }
    }
    return false;
}

static bool passes_on(struct store_visibility *visibility,
                      const struct assay_record *carry)
{
    return is_chosen(visibility, carry) &&
           store_visibility_withholds(visibility, carry,
                                      NOT_PUBLIC | STORE_IS_RETRACTED) == 0;
}

static bool is_wanted(struct store_visibility *visibility,
                      const struct assay_record *record)
{
    return is_chosen(visibility, record) ||
           is_named(visibility, &record->id, ASSAY_KIND_CARRY, passes_on);
}

/* Whether a record brings the claims and sources that it names along. */
static bool brings_along(struct store_visibility *visibility,
                         const struct assay_record *record)
{
    return assay_record_about(record, ASSAY_REL_APART) == NULL &&
           is_wanted(visibility, record) &&
           store_visibility_withholds(visibility, record, NOT_PUBLIC) == 0;
}

/* The room's own verdict that is withheld only because it copies removed words
 * keeps its page. */
static bool is_own_withheld_copy(struct store_visibility *visibility,
                                 const struct assay_record *verdict)
{
    struct store_cover cover;
    struct assay_id team;

    return is_chosen(visibility, verdict) &&
           store_cover_find(visibility, verdict, &cover) && cover.is_borrowed &&
           !cover.is_late && !cover.is_taken_down &&
           !store_visibility_has(visibility, STORE_CHOICE_HIDDEN,
                                 &verdict->id) &&
           store_visibility_find_team(visibility, verdict, &team) &&
           store_visibility_is_room_of(visibility, &team) &&
           store_visibility_withholds(
               visibility, verdict, STORE_IS_DRAFT | STORE_IS_UNAPPROVED) == 0;
}

static bool is_cited(struct store_visibility *visibility,
                     const struct assay_id *source)
{
    const uint32_t cites = assay_relation_bit(ASSAY_REL_CITES);

    for (uint64_t kind = assay_kind_next(0); kind != 0;
         kind = assay_kind_next(kind)) {
        if ((assay_kind_row(kind)->about_any & cites) != 0 &&
            is_named(visibility, source, (enum assay_kind)kind, brings_along)) {
            return true;
        }
    }
    return false;
}

static bool is_needed(struct store_visibility *visibility,
                      const struct assay_record *record)
{
    const struct assay_id *id = &record->id;

    switch (record->payload.kind) {
    case ASSAY_KIND_CLAIM:
        return is_named(visibility, id, ASSAY_KIND_VERDICT, brings_along) ||
               is_named(visibility, id, ASSAY_KIND_SOURCE, brings_along) ||
               is_named(visibility, id, ASSAY_KIND_LINK, brings_along) ||
               is_named(visibility, id, ASSAY_KIND_VERDICT,
                        is_own_withheld_copy);
    case ASSAY_KIND_SOURCE:
        return is_cited(visibility, id);
    default:
        return false;
    }
}

static bool shows_statement(struct store_visibility *visibility,
                            const struct assay_record *record)
{
    return (is_wanted(visibility, record) || is_needed(visibility, record)) &&
           store_visibility_withholds(visibility, record, NOT_PUBLIC) == 0;
}

static bool is_quoted(struct store_visibility *visibility,
                      const struct assay_id *capture)
{
    return is_named(visibility, capture, ASSAY_KIND_CLAIM, shows_statement) ||
           is_named(visibility, capture, ASSAY_KIND_SOURCE, shows_statement);
}

static bool is_post(struct store_visibility *visibility,
                    const struct assay_record *capture)
{
    (void)visibility;
    return assay_record_about(capture, ASSAY_REL_POST_OF) != NULL;
}

static bool is_quoted_post(struct store_visibility *visibility,
                           const struct assay_record *capture)
{
    return is_post(visibility, capture) &&
           store_visibility_withholds(visibility, capture, NOT_PUBLIC) == 0 &&
           is_quoted(visibility, &capture->id);
}

/* A saved page comes and goes with the claims and sources that use it or its
 * posts. */
static bool shows_page(struct store_visibility *visibility,
                       const struct assay_record *capture)
{
    const struct assay_id *id = &capture->id;

    if (store_visibility_withholds(visibility, capture, NOT_PUBLIC) != 0 ||
        store_file_is_covered(visibility, capture)) {
        return false;
    }
    if (is_quoted(visibility, id) ||
        is_named(visibility, id, ASSAY_KIND_CAPTURE, is_quoted_post)) {
        return true;
    }
    return is_wanted(visibility, capture) &&
           !is_named(visibility, id, ASSAY_KIND_CLAIM, NULL) &&
           !is_named(visibility, id, ASSAY_KIND_SOURCE, NULL) &&
           !is_named(visibility, id, ASSAY_KIND_CAPTURE, is_post);
}

/* A page's picture and archive come and go with the page. */
static bool shows_capture(struct store_visibility *visibility,
                          const struct assay_record *capture)
{
    const struct assay_id *owner =
        assay_record_about(capture, ASSAY_REL_BELONGS_TO);
    struct store_row page;

    return shows_page(visibility, capture) &&
           (owner == NULL || (store_visibility_is_ok(
                                  visibility, store_view_by_id(visibility->view,
                                                               owner, &page)) &&
                              shows_page(visibility, &page.record)));
}

/* A remark would give away a verdict that lacks approvals, or a page that the
 * room does not show. */
static bool is_on_withheld(struct store_visibility *visibility,
                           const struct assay_record *record)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    struct store_row row;

    for (int depth = 0; on != NULL && depth < STORE_REPLY_DEPTH_MAX; depth++) {
        const struct assay_id subject = *on;

        if (!store_visibility_is_ok(
                visibility,
                store_view_by_id(visibility->view, &subject, &row))) {
            return false;
        }
        if (row.record.payload.kind == ASSAY_KIND_VERDICT) {
            return store_visibility_withholds(visibility, &row.record,
                                              STORE_IS_UNAPPROVED) != 0;
        }
        if (row.record.payload.kind == ASSAY_KIND_CAPTURE) {
            return !shows_capture(visibility, &row.record);
        }
        on = assay_record_about(&row.record, ASSAY_REL_ON);
    }
    return false;
}

/* A trace's note tells of its basis, so it is hidden with that. */
static bool has_covered_basis(struct store_visibility *visibility,
                              const struct assay_record *record)
{
    const struct assay_id *basis = assay_trace_basis(record);

    return basis != NULL && store_cover_find_id(visibility, basis, NULL);
}

/* Of a member's bylines, only the one in use is public. */
static bool is_valid_name(struct store_visibility *visibility,
                          const struct assay_record *record)
{
    struct assay_validity *validity = NULL;
    struct assay_validity_result result =
        store_visibility_judge(visibility, record, &validity);
    struct assay_record byline;

    if (result.state != ASSAY_STANDS ||
        record->payload.kind != ASSAY_KIND_BYLINE) {
        return result.state == ASSAY_STANDS;
    }
    return store_visibility_is_ok(
               visibility,
               assay_names_byline(store_view_logs(visibility->view), validity,
                                  result.authority, &byline)) &&
           assay_id_equal(&byline.id, &record->id);
}

bool store_visibility_is_fallen_claim(struct store_visibility *visibility,
                                      const struct assay_record *record)
{
    struct assay_validity *validity = NULL;

    if (record->payload.kind != ASSAY_KIND_CLAIM) {
        return false;
    }
    const struct assay_validity_result result =
        store_visibility_judge(visibility, record, &validity);

    return result.state != ASSAY_STANDS && result.authority != NULL &&
           !store_visibility_is_room_of(visibility, &result.authority->team);
}

static bool shows_other(struct store_visibility *visibility,
                        const struct assay_record *record)
{
    return shows_statement(visibility, record) &&
           !store_visibility_is_fallen_claim(visibility, record) &&
           !is_on_withheld(visibility, record) &&
           !has_covered_basis(visibility, record);
}

bool store_visibility_ask_apart(struct store_visibility *visibility,
                                const struct assay_record *record,
                                store_visibility_ask_fn ask)
{
    if (record->payload.kind != ASSAY_KIND_LINK ||
        store_links_gives_shape(record)) {
        return ask(visibility, record);
    }
    struct store_fence fence = store_fence_begin(visibility->view);
    const bool answer = ask(visibility, record);

    if (store_fence_end(&fence, ASSAY_OK) != ASSAY_E_NOT_FOUND) {
        return answer;
    }
    store_visibility_recover(visibility);
    return false;
}

static bool shows(struct store_visibility *visibility,
                  const struct assay_record *record)
{
    switch (record->payload.kind) {
    case ASSAY_KIND_CAPTURE:
        return shows_capture(visibility, record);
    case ASSAY_KIND_BYLINE:
        return shows_statement(visibility, record) &&
               is_valid_name(visibility, record);
    case ASSAY_KIND_SOURCE:
    case ASSAY_KIND_VERDICT:
        return shows_statement(visibility, record);
    default:
        return store_visibility_ask_apart(visibility, record, shows_other);
    }
}

static bool has_lost_only_words(struct store_visibility *visibility,
                                const struct assay_record *claim)
{
    struct store_cover cover;
    const bool is_covered = store_cover_find(visibility, claim, &cover);

    if (cover.is_hidden || cover.is_late) {
        return false;
    }
    return store_visibility_is_fallen_claim(visibility, claim) ||
           (is_covered && store_visibility_is_published(visibility, claim));
}

/* A desk removes its own words, not the page of another desk's verdict. */
static bool is_kept_by_verdict(struct store_visibility *visibility,
                               const struct assay_record *record)
{
    struct store_cover cover;
    struct store_row verdict;
    uint64_t lsn = 0;

    if (record->payload.kind != ASSAY_KIND_CLAIM ||
        !has_lost_only_words(visibility, record)) {
        return false;
    }
    while (store_visibility_is_ok(
        visibility, store_refs_next(visibility->view, &record->id,
                                    ASSAY_KIND_VERDICT, &lsn, &verdict))) {
        if (assay_record_is_on(&verdict.record, &record->id) &&
            brings_along(visibility, &verdict.record)) {
            return true;
        }
    }
    return store_cover_find(visibility, record, &cover) &&
           cover.takedown.is_awaited &&
           is_named(visibility, &record->id, ASSAY_KIND_VERDICT,
                    is_own_withheld_copy);
}

bool store_visibility_shows(struct store_visibility *visibility,
                            const struct assay_record *record)
{
    return (shows(visibility, record) ||
            is_kept_by_verdict(visibility, record)) &&
           visibility->err == ASSAY_OK;
}

bool store_visibility_may_have_shown(struct store_visibility *visibility,
                                     const struct assay_record *record)
{
    struct assay_validity *validity = NULL;
    const struct assay_authority *author =
        store_visibility_judge(visibility, record, &validity).authority;

    return shows(visibility, record) ||
           (author != NULL &&
            store_visibility_withholds(visibility, record, NOT_PUBLIC) == 0 &&
            (store_visibility_of_team(visibility, &author->team) != 0 ||
             is_named(visibility, &record->id, ASSAY_KIND_CARRY, is_chosen)));
}

bool store_visibility_upholds(struct store_visibility *visibility,
                              const struct assay_record *record)
{
    return store_visibility_withholds(
               visibility, record, STORE_IS_FALLEN | STORE_IS_RETRACTED) == 0;
}

bool store_visibility_gives_body(struct store_visibility *visibility,
                                 const struct assay_record *record)
{
    switch (record->payload.kind) {
    case ASSAY_KIND_FOUND:
    case ASSAY_KIND_PROFILE:
    case ASSAY_KIND_MEMBER:
    case ASSAY_KIND_BYLINE:
        return store_visibility_withholds(visibility, record, NOT_PUBLIC) ==
                   0 &&
               is_valid_name(visibility, record) && visibility->err == ASSAY_OK;
    default:
        return shows(visibility, record) && visibility->err == ASSAY_OK;
    }
}
