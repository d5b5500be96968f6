/* SPDX-License-Identifier: Apache-2.0 */
#include "review.h"

#include "../kinds/body.h"
#include "../kinds/team.h"
#include "../kinds/verdict.h"
#include "endorsement.h"
#include "overtaken.h"
#include "publication.h"
#include "retraction.h"

struct search {
    const struct assay_log_view *view;
    struct assay_validity *validity;
    const struct assay_record *verdict;
    const struct assay_id *team;
    uint64_t cursor;
    struct assay_record found;
    const struct assay_authority *by; /* Who speaks in what was found. */
};

/* Sets by if the record that was found is the team's, stands and is not
 * retracted. */
static enum assay_err judge(struct search *search)
{
    struct assay_validity_result result;
    struct assay_record retraction;
    enum assay_err err =
        assay_validity_of(search->validity, &search->found, &result);

    if (err != ASSAY_OK || result.state != ASSAY_STANDS ||
        !assay_id_equal(&result.authority->team, search->team)) {
        return err;
    }
    err = assay_retraction_find(search->view, search->validity, &search->found,
                                result.authority, &retraction);
    if (err == ASSAY_E_NOT_FOUND) {
        search->by = result.authority;
        return ASSAY_OK;
    }
    return err;
}

/* Finds the next such record that has a relation to the verdict. */
static enum assay_err find_next(struct search *search, enum assay_kind kind,
                                enum assay_relation relation)
{
    const struct assay_log_view *view = search->view;
    const struct assay_id *id = &search->verdict->id;
    enum assay_err err = ASSAY_OK;

    search->by = NULL;
    while (err == ASSAY_OK && search->by == NULL) {
        err = view->next_naming(view->context, id, kind, &search->cursor,
                                &search->found);
        if (err == ASSAY_OK &&
            assay_record_names(&search->found, relation, id)) {
            err = judge(search);
        }
    }
    return err;
}

static void add_mark(struct assay_review *review,
                     const struct assay_record *mark)
{
    struct assay_note note;

    review->mark_count++;
    if (review->is_open &&
        memcmp(mark->id.hash, review->mark.hash, ASSAY_ID_SIZE) > 0) {
        return;
    }
    review->is_open = true;
    review->mark = mark->id;
    review->time_s = mark->payload.time_s;
    review->reason = ASSAY_BYTES_NONE;
    if (mark->body.data != NULL &&
        assay_note_read(mark->payload.kind, mark->body, &note, NULL) ==
            ASSAY_OK) {
        review->reason = note.text;
    }
}

/* RECORDS 9.5: "A mark MUST count only if it stands, is not retracted, and its
 * author is an editor of the verdict's team." */
static enum assay_err find_mark(struct search *search,
                                struct assay_review *review)
{
    const struct assay_record *mark = &search->found;
    enum assay_err err = ASSAY_OK;

    search->cursor = 0;
    while (err == ASSAY_OK) {
        err = find_next(search, ASSAY_KIND_CHALLENGE, ASSAY_REL_REVIEWS);
        if (err == ASSAY_OK && search->by->role == ASSAY_ROLE_EDITOR &&
            assay_record_is_on(mark, &search->verdict->id)) {
            add_mark(review, mark);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* RECORDS 12.11: "A review mark on an earlier version counts for the moved
 * verdict" */
static enum assay_err find_earlier_marks(const struct search *of,
                                         struct assay_review *review)
{
    struct assay_record version = *of->verdict;
    struct search search = {.view = of->view,
                            .validity = of->validity,
                            .verdict = &version,
                            .team = of->team};
    enum assay_err err = ASSAY_OK;

    for (size_t step = 0; err == ASSAY_OK && step < ASSAY_ORIGINALS_MAX;
         step++) {
        err = assay_publication_before_move(of->view, of->validity, &version);
        if (err == ASSAY_OK) {
            err = find_mark(&search, review);
        }
    }
    return assay_allow_not_found(err);
}

/* Finds the next verdict that supersedes this one; NULL: on any claim. */
static enum assay_err find_superseder(struct search *search,
                                      const struct assay_id *claim)
{
    bool is_found = false;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && !is_found) {
        size_t count = 0;
        bool defers = false;

        err = find_next(search, ASSAY_KIND_VERDICT, ASSAY_REL_SUPERSEDES);
        if (err == ASSAY_OK &&
            (claim == NULL || assay_record_is_on(&search->found, claim))) {
            err =
                assay_endorsement_count(search->view, search->validity,
                                        &search->found.id, search->by, &count);
            if (err == ASSAY_OK) {
                err = assay_overtaken_or_defers(search->view, search->validity,
                                                &search->found, &defers);
            }
            is_found = count >= search->by->signoffs && !defers;
        }
    }
    return err;
}

/* The version at the next address; of several, that with the smallest id.
 * ASSAY_E_NOT_FOUND also if anything but moves supersedes the verdict. */
static enum assay_err find_move(struct search *search,
                                struct assay_id *next_out)
{
    bool is_found = false;
    enum assay_err err;

    search->cursor = 0;
    while ((err = find_superseder(search, NULL)) == ASSAY_OK) {
        const struct assay_id id = search->found.id;

        err = assay_publication_before_move(search->view, search->validity,
                                            &search->found);
        if (err != ASSAY_OK) {
            return err;
        }
        if (assay_id_equal(&search->found.id, &search->verdict->id) &&
            (!is_found || assay_id_compare(&id, next_out) < 0)) {
            *next_out = id;
            is_found = true;
        }
    }
    return is_found ? assay_allow_not_found(err) : err;
}

/* What the verdicts that supersede one have come to. */
struct versions {
    enum assay_rating rating; /* That is looked for, */
    struct assay_id first;    /* and the verdict that has it. */
    size_t count;
    size_t newest_count;   /* Of those that are not superseded themselves. */
    bool has_other_rating; /* One of these has. */
    struct assay_id next;  /* The smallest id of the newest, or else of all. */
};

/* RECORDS 9.7: "A version without a body has the basis's rating if only minor
 * edits without bodies lead from it to the basis." */
static bool has_rating(const struct search *search,
                       const struct versions *versions)
{
    struct assay_record at = search->found;

    for (size_t step = 0; at.body.data == NULL && step < ASSAY_ORIGINALS_MAX;
         step++) {
        const struct assay_id *mended =
            assay_record_about(&at, ASSAY_REL_MINOR_EDIT_OF);

        if (mended == NULL) {
            return false;
        }
        const struct assay_id id = *mended;

        if (assay_id_equal(&id, &versions->first)) {
            return true;
        }
        if (search->view->load(search->view->context, &id, &at) != ASSAY_OK) {
            return false;
        }
    }
    return assay_review_rating_of(&search->found) == versions->rating;
}

static enum assay_err add_version(const struct search *search,
                                  struct versions *versions)
{
    const struct assay_record *version = &search->found;
    bool is_superseded = false;
    const enum assay_err err =
        assay_review_is_superseded(search->view, search->validity, version,
                                   search->by, NULL, &is_superseded);
    const size_t peer_count =
        is_superseded ? versions->count : versions->newest_count;

    if ((!is_superseded || versions->newest_count == 0) &&
        (peer_count == 0 ||
         assay_id_compare(&version->id, &versions->next) < 0)) {
        versions->next = version->id;
    }
    versions->count++;
    if (!is_superseded) {
        versions->newest_count++;
        versions->has_other_rating |= !has_rating(search, versions);
    }
    return err;
}

static enum assay_err find_versions(struct search *search,
                                    struct versions *versions)
{
    enum assay_err err = ASSAY_OK;

    search->cursor = 0;
    while (err == ASSAY_OK &&
           (err = find_superseder(search, NULL)) == ASSAY_OK) {
        err = add_version(search, versions);
    }
    return versions->count > 0 ? assay_allow_not_found(err) : err;
}

enum assay_rating assay_review_rating_of(const struct assay_record *record)
{
    struct assay_verdict verdict;

    if (record->body.data == NULL || assay_body_is_malformed(record) ||
        assay_verdict_read(record->body, &verdict, NULL) != ASSAY_OK) {
        return (enum assay_rating)0;
    }
    return verdict.rating;
}

enum assay_err assay_review_follow_rating(const struct assay_log_view *view,
                                          struct assay_validity *validity,
                                          const struct assay_authority *of,
                                          enum assay_rating rating,
                                          struct assay_record *verdict)
{
    struct assay_record version = *verdict;
    struct search search = {.view = view,
                            .validity = validity,
                            .verdict = &version,
                            .team = &of->team};

    for (size_t step = 0; rating != 0 && step < ASSAY_ORIGINALS_MAX; step++) {
        struct versions versions = {.rating = rating, .first = verdict->id};
        enum assay_err err = find_versions(&search, &versions);

        if (err != ASSAY_OK || versions.has_other_rating) {
            return assay_allow_not_found(err);
        }
        err = view->load(view->context, &versions.next,
                         versions.newest_count > 0 ? verdict : &version);
        if (err != ASSAY_OK || versions.newest_count > 0) {
            return err;
        }
    }
    return ASSAY_OK;
}

enum assay_err assay_review_find(const struct assay_log_view *view,
                                 struct assay_validity *validity,
                                 const struct assay_record *record,
                                 const struct assay_authority *of,
                                 struct assay_review *review_out)
{
    struct assay_review review = {.is_open = false};
    const struct assay_id *claim = assay_record_about(record, ASSAY_REL_ON);
    bool is_superseded = false;
    enum assay_err err = ASSAY_OK;

    if (record->payload.kind == ASSAY_KIND_VERDICT) {
        struct search search = {.view = view,
                                .validity = validity,
                                .verdict = record,
                                .team = &of->team};

        err = find_mark(&search, &review);
        if (err == ASSAY_OK &&
            assay_record_about(record, ASSAY_REL_SUPERSEDES) != NULL) {
            err = find_earlier_marks(&search, &review);
        }
    }
    /* RECORDS 9.5: "A verdict MUST be shown as under review while a mark
     * counts, unless the verdict is retracted or superseded." */
    if (err == ASSAY_OK && review.is_open && claim != NULL) {
        err = assay_review_is_superseded(view, validity, record, of, claim,
                                         &is_superseded);
    }
    if (err == ASSAY_OK) {
        *review_out =
            is_superseded ? (struct assay_review){.is_open = false} : review;
    }
    return err;
}

enum assay_err assay_review_is_superseded(const struct assay_log_view *view,
                                          struct assay_validity *validity,
                                          const struct assay_record *verdict,
                                          const struct assay_authority *of,
                                          const struct assay_id *claim,
                                          bool *is_superseded_out)
{
    struct search search = {.view = view,
                            .validity = validity,
                            .verdict = verdict,
                            .team = &of->team};
    const enum assay_err err = find_superseder(&search, claim);

    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND) {
        *is_superseded_out = err == ASSAY_OK;
    }
    return assay_allow_not_found(err);
}

enum assay_err assay_review_follow_moves(const struct assay_log_view *view,
                                         struct assay_validity *validity,
                                         struct assay_record *verdict)
{
    struct assay_validity_result of;
    struct assay_id next;
    enum assay_err err = assay_validity_of(validity, verdict, &of);

    if (err != ASSAY_OK || of.authority == NULL) {
        return err;
    }
    struct search search = {.view = view,
                            .validity = validity,
                            .verdict = verdict,
                            .team = &of.authority->team};

    for (size_t step = 0; err == ASSAY_OK && step < ASSAY_ORIGINALS_MAX;
         step++) {
        err = find_move(&search, &next);
        if (err == ASSAY_OK) {
            err = view->load(view->context, &next, verdict);
        }
    }
    return assay_allow_not_found(err);
}
