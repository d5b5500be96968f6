/* SPDX-License-Identifier: Apache-2.0 */
#include "choice.h"
#include "store/teams/mirrored.h"

#include "protocol/kind_row.h"
#include "protocol/kinds/capture.h"
#include "protocol/rules/endorsement.h"
#include "protocol/rules/names.h"
#include "protocol/rules/retraction.h"
#include "store/desk/gate.h"
#include "store/lists.h"
#include "store/refs.h"

/* An answer to an objection to a verdict on a claim is three steps deep. */
#define DEPTH_MAX 16

typedef bool (*test_fn)(struct web_choice *choice,
                        const struct assay_record *record);

static struct assay_validity_result judge(struct web_choice *choice,
                                          const struct assay_record *record,
                                          struct assay_validity **validity_out)
{
    struct assay_validity_result result = {.state = ASSAY_AUTHORITY_MISSING};

    if (web_choice_is_ok(choice,
                         store_view_validity(choice->view, validity_out))) {
        web_choice_is_ok(choice,
                         assay_validity_of(*validity_out, record, &result));
    }
    return result;
}

static bool is_hidden_itself(struct web_choice *choice,
                             const struct assay_record *record)
{
    struct assay_validity *validity = NULL;
    const struct assay_authority *author =
        judge(choice, record, &validity).authority;

    for (size_t index = 0; index < record->payload.about_count; index++) {
        const struct assay_about *about = &record->payload.about[index];

        if (assay_relation_is_link(about->relation) &&
            web_choice_has(choice, STORE_CHOICE_HIDDEN, &about->id)) {
            return true;
        }
    }
    return author == NULL ||
           web_choice_has(choice, STORE_CHOICE_HIDDEN, &record->id) ||
           web_choice_has(choice, STORE_CHOICE_HIDDEN, &author->team);
}

/* What is said about a hidden record would repeat its words. */
static bool is_hidden(struct web_choice *choice,
                      const struct assay_record *record)
{
    struct store_row row;

    if (!web_choice_hides_anything(choice)) {
        return false;
    }
    for (int depth = 0; depth < DEPTH_MAX && !is_hidden_itself(choice, record);
         depth++) {
        const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);

        if (on == NULL) {
            return false;
        }
        struct assay_id subject = *on;
        if (!web_choice_is_ok(choice,
                              store_view_by_id(choice->view, &subject, &row))) {
            return web_choice_has(choice, STORE_CHOICE_HIDDEN, &subject);
        }
        record = &row.record;
    }
    return true;
}

/* A verdict needs its approvals even if its team does not hold drafts back. */
static bool is_approved(struct web_choice *choice,
                        const struct assay_record *verdict)
{
    struct assay_validity *validity = NULL;
    const struct assay_authority *author =
        judge(choice, verdict, &validity).authority;
    size_t count = 0;

    if (author != NULL && author->signoffs > 0) {
        web_choice_is_ok(choice, assay_endorsement_count(
                                     store_view_logs(choice->view), validity,
                                     &verdict->id, author, &count));
    }
    return author != NULL && count >= author->signoffs;
}

static bool is_public(struct web_choice *choice,
                      const struct assay_record *record)
{
    bool is_published = false;

    web_choice_is_ok(choice, store_gate_shows(choice->view, STORE_ANYBODY,
                                              record, &is_published));
    return is_published && !is_hidden(choice, record) &&
           (record->payload.kind != ASSAY_KIND_VERDICT ||
            is_approved(choice, record));
}

static bool is_objection(const struct assay_record *record)
{
    uint64_t kind = record->payload.kind;

    return kind == ASSAY_KIND_CARRY ||
           (assay_kind_is_known(kind) &&
            assay_kind_row(kind)->challenge_word != NULL &&
            assay_record_about(record, ASSAY_REL_REVIEWS) == NULL);
}

/* Whether the room shows this kind of record of its team. What a stolen key has
 * signed is not the team's. */
static bool is_chosen(struct web_choice *choice,
                      const struct assay_record *record)
{
    struct assay_validity *validity = NULL;
    struct assay_validity_result result = judge(choice, record, &validity);
    unsigned needed =
        is_objection(record) ? STORE_SHOWS_OBJECTIONS : STORE_SHOWS_VERDICTS;

    if (assay_kind_is_authority(record->payload.kind)) {
        needed |= STORE_SHOWS_OBJECTIONS;
    }
    return result.state == ASSAY_STANDS &&
           (web_choice_of_team(choice, &result.authority->team) & needed) != 0;
}

/* Whether a record of that kind names id and passes the test. */
static bool is_named(struct web_choice *choice, const struct assay_id *id,
                     enum assay_kind kind, test_fn test)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (web_choice_is_ok(
        choice, store_refs_next(choice->view, id, kind, &lsn, &row))) {
        if (test == NULL || test(choice, &row.record)) {
            return true;
        }
    }
    return false;
}

static bool is_retracted(struct web_choice *choice,
                         const struct assay_record *record)
{
    struct assay_validity *validity = NULL;
    const struct assay_authority *author =
        judge(choice, record, &validity).authority;
    struct assay_record retraction;

    return author == NULL ||
           web_choice_is_ok(choice, assay_retraction_find(
                                        store_view_logs(choice->view), validity,
                                        record, author, &retraction));
}

static bool passes_on(struct web_choice *choice,
                      const struct assay_record *carry)
{
    return is_chosen(choice, carry) && is_public(choice, carry) &&
           !is_retracted(choice, carry);
}

static bool is_wanted(struct web_choice *choice,
                      const struct assay_record *record)
{
    return is_chosen(choice, record) ||
           is_named(choice, &record->id, ASSAY_KIND_CARRY, passes_on);
}

/* Whether a record brings the claims and sources that it names along. */
static bool brings_along(struct web_choice *choice,
                         const struct assay_record *record)
{
    return assay_record_about(record, ASSAY_REL_APART) == NULL &&
           is_wanted(choice, record) && is_public(choice, record);
}

static bool is_needed(struct web_choice *choice,
                      const struct assay_record *record)
{
    const struct assay_id *id = &record->id;

    switch (record->payload.kind) {
    case ASSAY_KIND_CLAIM:
        return is_named(choice, id, ASSAY_KIND_VERDICT, brings_along) ||
               is_named(choice, id, ASSAY_KIND_SOURCE, brings_along) ||
               is_named(choice, id, ASSAY_KIND_LINK, brings_along);
    case ASSAY_KIND_SOURCE:
        return is_named(choice, id, ASSAY_KIND_VERDICT, brings_along) ||
               is_named(choice, id, ASSAY_KIND_CHALLENGE, brings_along);
    default:
        return false;
    }
}

static bool shows_statement(struct web_choice *choice,
                            const struct assay_record *record)
{
    return (is_wanted(choice, record) || is_needed(choice, record)) &&
           is_public(choice, record);
}

/* Whether another capture of the same bytes is hidden. */
static bool has_hidden_twin(struct web_choice *choice,
                            const struct assay_record *capture)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct assay_capture body;
    struct store_row row;
    uint64_t lsn = 0;

    if (!web_choice_hides_anything(choice) ||
        !web_choice_is_ok(choice,
                          store_view_by_id(choice->view, &capture->id, &row)) ||
        row.record.body.data == NULL ||
        assay_capture_read(row.record.body, &body, NULL) != ASSAY_OK) {
        return false;
    }
    memcpy(query.id.hash, body.sha256, ASSAY_HASH_SIZE);
    while (web_choice_is_ok(
        choice, store_list_next(choice->view, &query, &lsn, &row))) {
        if (web_choice_has(choice, STORE_CHOICE_HIDDEN, &row.record.id)) {
            return true;
        }
    }
    return web_choice_is_ok(
        choice, store_mirrored_hides_page(choice->view, body.sha256));
}

/* A saved page comes and goes with the claims and sources that use it. */
static bool shows_page(struct web_choice *choice,
                       const struct assay_record *capture)
{
    const struct assay_id *id = &capture->id;

    if (!is_public(choice, capture) || has_hidden_twin(choice, capture)) {
        return false;
    }
    if (is_named(choice, id, ASSAY_KIND_CLAIM, shows_statement) ||
        is_named(choice, id, ASSAY_KIND_SOURCE, shows_statement)) {
        return true;
    }
    return is_wanted(choice, capture) &&
           !is_named(choice, id, ASSAY_KIND_CLAIM, NULL) &&
           !is_named(choice, id, ASSAY_KIND_SOURCE, NULL);
}

/* A page's picture and archive come and go with the page. */
static bool shows_capture(struct web_choice *choice,
                          const struct assay_record *capture)
{
    const struct assay_id *owner =
        assay_record_about(capture, ASSAY_REL_BELONGS_TO);
    struct store_row page;

    return shows_page(choice, capture) &&
           (owner == NULL ||
            (web_choice_is_ok(choice,
                              store_view_by_id(choice->view, owner, &page)) &&
             shows_page(choice, &page.record)));
}

/* A remark would give away a verdict that lacks approvals, or a page that the
 * room does not show. */
static bool is_on_withheld(struct web_choice *choice,
                           const struct assay_record *record)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    struct store_row row;

    for (int depth = 0; on != NULL && depth < DEPTH_MAX; depth++) {
        const struct assay_id subject = *on;

        if (!web_choice_is_ok(choice,
                              store_view_by_id(choice->view, &subject, &row))) {
            return false;
        }
        if (row.record.payload.kind == ASSAY_KIND_VERDICT) {
            return !is_approved(choice, &row.record);
        }
        if (row.record.payload.kind == ASSAY_KIND_CAPTURE) {
            return !shows_capture(choice, &row.record);
        }
        on = assay_record_about(&row.record, ASSAY_REL_ON);
    }
    return false;
}

/* Of a member's bylines, only the one in use is public. */
static bool is_valid_name(struct web_choice *choice,
                          const struct assay_record *record)
{
    struct assay_validity *validity = NULL;
    struct assay_validity_result result = judge(choice, record, &validity);
    struct assay_record byline;

    if (result.state != ASSAY_STANDS ||
        record->payload.kind != ASSAY_KIND_BYLINE) {
        return result.state == ASSAY_STANDS;
    }
    return web_choice_is_ok(choice, assay_names_byline(
                                        store_view_logs(choice->view), validity,
                                        result.authority, &byline)) &&
           assay_id_equal(&byline.id, &record->id);
}

static bool shows(struct web_choice *choice, const struct assay_record *record)
{
    switch (record->payload.kind) {
    case ASSAY_KIND_CAPTURE:
        return shows_capture(choice, record);
    case ASSAY_KIND_BYLINE:
        return shows_statement(choice, record) && is_valid_name(choice, record);
    case ASSAY_KIND_SOURCE:
    case ASSAY_KIND_VERDICT:
        return shows_statement(choice, record);
    default:
        return shows_statement(choice, record) &&
               !is_on_withheld(choice, record);
    }
}

bool web_choice_shows(struct web_choice *choice,
                      const struct assay_record *record)
{
    return shows(choice, record) && choice->err == ASSAY_OK;
}

bool web_choice_may_have_shown(struct web_choice *choice,
                               const struct assay_record *record)
{
    struct assay_validity *validity = NULL;
    const struct assay_authority *author =
        judge(choice, record, &validity).authority;

    return shows(choice, record) ||
           (author != NULL && is_public(choice, record) &&
            (web_choice_of_team(choice, &author->team) != 0 ||
             is_named(choice, &record->id, ASSAY_KIND_CARRY, is_chosen)));
}

bool web_choice_upholds(struct web_choice *choice,
                        const struct assay_record *record)
{
    struct assay_validity *validity = NULL;

    return judge(choice, record, &validity).state == ASSAY_STANDS &&
           !is_retracted(choice, record);
}

bool web_choice_gives_body(struct web_choice *choice,
                           const struct assay_record *record)
{
    switch (record->payload.kind) {
    case ASSAY_KIND_FOUND:
    case ASSAY_KIND_PROFILE:
    case ASSAY_KIND_MEMBER:
    case ASSAY_KIND_BYLINE:
        return is_public(choice, record) && is_valid_name(choice, record) &&
               choice->err == ASSAY_OK;
    default:
        return web_choice_shows(choice, record);
    }
}
