/* SPDX-License-Identifier: Apache-2.0 */
#include "overtaken.h"

#include "../record/earlier.h"
#include "holding.h"
#include "publication.h"
#include "retraction.h"
#include "timely.h"

/* Writers leave versions out of a list that has this many entries. */
#define ABOUT_FULL 56

/* Bounds the work on a stranger's records. RECORDS 12.13: "64 changes" */
#define CHANGES_MAX 64

typedef enum assay_err (*next_fn)(void *context, const struct assay_id *id,
                                  enum assay_kind kind, uint64_t *cursor,
                                  struct assay_record *record_out);

/* A place among the records that may change one. Begin with zeros. */
struct changes {
    uint64_t cursor;
    size_t count;
    struct assay_record found;
};

/* A search ends at the first error, or when it has found something. */
struct search {
    const struct assay_log_view *view;
    struct assay_validity *validity;
    struct assay_id team;
    enum assay_err err;
    bool is_found;
    struct assay_id by;
};

static bool goes_on(const struct search *search)
{
    return search->err == ASSAY_OK && !search->is_found;
}

static bool is_ok(struct search *search, enum assay_err err)
{
    if (search->err == ASSAY_OK) {
        search->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK;
}

static void note(struct search *search, const struct assay_record *by)
{
    search->is_found = true;
    search->by = by->id;
}

/* NULL unless the record stands and is the team's. */
static const struct assay_authority *
author_of(struct search *search, const struct assay_record *record)
{
    struct assay_validity_result result;

    if (!is_ok(search, assay_validity_of(search->validity, record, &result)) ||
        result.state != ASSAY_STANDS ||
        !assay_id_equal(&result.authority->team, &search->team)) {
        return NULL;
    }
    return result.authority;
}

/* Loads a record of the team that stands. id may be NULL. */
static bool load(struct search *search, const struct assay_id *id,
                 uint64_t kind, struct assay_record *record_out)
{
    const struct assay_log_view *view = search->view;

    return id != NULL && goes_on(search) &&
           is_ok(search, view->load(view->context, id, record_out)) &&
           record_out->payload.kind == kind &&
           author_of(search, record_out) != NULL;
}

static bool next_naming(struct search *search, const struct assay_id *id,
                        enum assay_kind kind, uint64_t *cursor,
                        struct assay_record *record_out)
{
    const struct assay_log_view *view = search->view;

    return goes_on(search) &&
           is_ok(search, view->next_naming(view->context, id, kind, cursor,
                                           record_out));
}

static bool find_withdrawal(struct search *search,
                            const struct assay_record *record,
                            struct assay_record *retraction_out)
{
    const struct assay_authority *author = author_of(search, record);

    return author != NULL &&
           is_ok(search,
                 assay_retraction_find(search->view, search->validity, record,
                                       author, retraction_out)) &&
           !assay_retraction_blacks_out(retraction_out);
}

static struct assay_publication
publication_of(struct search *search, const struct assay_record *record)
{
    struct assay_publication publication = {.was_public = false};

    is_ok(search, assay_publication_find(search->view, search->validity, record,
                                         &publication));
    return publication;
}

static bool is_in_force(struct search *search,
                        const struct assay_record *record)
{
    struct assay_record retraction;

    return author_of(search, record) != NULL &&
           !find_withdrawal(search, record, &retraction) &&
           publication_of(search, record).was_public;
}

static bool is_minor(const struct assay_record *record)
{
    return assay_record_about(record, ASSAY_REL_MINOR_EDIT_OF) != NULL;
}

/* Whether a verdict or wording may say something new. */
static bool is_change(const struct assay_record *record)
{
    return !is_minor(record) &&
           assay_record_about(record, ASSAY_REL_EDITED_FROM) == NULL;
}

/* Moves to the next verdict that supersedes an id and is no minor edit, or to
 * the next link that replaces it. */
static bool next_change(struct search *search, const struct assay_id *id,
                        enum assay_kind kind, struct changes *changes)
{
    const struct assay_log_view *view = search->view;
    const next_fn next =
        view->next_change != NULL ? view->next_change : view->next_naming;
    const uint64_t relation =
        kind == ASSAY_KIND_LINK ? ASSAY_REL_REPLACES : ASSAY_REL_SUPERSEDES;

    while (goes_on(search) && changes->count < CHANGES_MAX &&
           is_ok(search, next(view->context, id, kind, &changes->cursor,
                              &changes->found))) {
        if (assay_record_names(&changes->found, relation, id) &&
            !is_minor(&changes->found)) {
            changes->count++;
            return true;
        }
    }
    return false;
}

static bool is_admitted(struct search *search, const struct assay_id *version)
{
    struct assay_record publish;
    uint64_t cursor = 0;

    while (
        next_naming(search, version, ASSAY_KIND_PUBLISH, &cursor, &publish)) {
        const struct assay_authority *author = author_of(search, &publish);

        if (author != NULL && assay_holding_may_release(author) &&
            assay_record_names(&publish, ASSAY_REL_ADMITS, version)) {
            return true;
        }
    }
    return false;
}

/* Older retractions don't say what they saw, so only the times can prove it. */
static bool has_missed(struct search *search,
                       const struct assay_record *retraction,
                       const struct assay_record *base,
                       const struct assay_record *version)
{
    if (assay_record_names(retraction, ASSAY_REL_SAW, &base->id) &&
        !assay_record_names(retraction, ASSAY_REL_SAW,
                            assay_record_log(retraction))) {
        return !assay_record_names(retraction, ASSAY_REL_SAW, &version->id);
    }
    if (!is_minor(version)) {
        return false;
    }
    const struct assay_publication dated = publication_of(search, version);
    const uint64_t public_s = dated.is_moved ? dated.moved_s : dated.time_s;

    return !dated.was_public || public_s > retraction->payload.time_s;
}

static void look_for_retraction(struct search *search,
                                const struct assay_record *base,
                                const struct assay_record *version)
{
    struct assay_record retraction;

    if (find_withdrawal(search, base, &retraction) &&
        has_missed(search, &retraction, base, version) &&
        !is_admitted(search, &version->id)) {
        note(search, &retraction);
    }
}

/* Whether a later version keeps what a retracted one has said. */
static bool has_successor(struct search *search,
                          const struct assay_record *change)
{
    struct assay_record later;
    uint64_t cursor = 0;

    for (size_t count = 0;
         count < CHANGES_MAX &&
         next_naming(search, &change->id, ASSAY_KIND_VERDICT, &cursor, &later);
         count++) {
        if (assay_names_earlier(&later, &change->id) &&
            is_in_force(search, &later)) {
            return true;
        }
    }
    return false;
}

/* A retraction undoes a correction only if the version before it counts again.
 * It doesn't if the correction has a successor, or has left other words. */
static bool still_decides(struct search *search,
                          const struct assay_record *change,
                          const struct assay_record *earlier,
                          const struct assay_record *edit)
{
    const struct assay_id *on = assay_record_about(earlier, ASSAY_REL_ON);
    struct assay_record claim;

    if (is_in_force(search, change)) {
        return true;
    }
    return author_of(search, change) != NULL &&
           publication_of(search, change).was_public &&
           (has_successor(search, change) ||
            (on != NULL && assay_record_is_on(edit, on) &&
             !assay_record_is_on(change, on) &&
             load(search, assay_record_about(change, ASSAY_REL_ON),
                  ASSAY_KIND_CLAIM, &claim) &&
             is_in_force(search, &claim)));
}

static void look_for_correction(struct search *search,
                                const struct assay_record *earlier,
                                const struct assay_record *edit)
{
    struct changes changes = {.cursor = 0};
    const struct assay_record *other = &changes.found;

    while (next_change(search, &earlier->id, ASSAY_KIND_VERDICT, &changes)) {
        if (is_change(other) && other->payload.about_count < ABOUT_FULL &&
            !assay_names_earlier(other, &edit->id) &&
            !assay_names_earlier(edit, &other->id) &&
            still_decides(search, other, earlier, edit)) {
            note(search, other);
        }
    }
}

static void look_for_rewording(struct search *search,
                               const struct assay_id *earlier)
{
    struct changes links = {.cursor = 0};
    struct assay_record other;

    while (next_change(search, earlier, ASSAY_KIND_LINK, &links)) {
        if (load(search, assay_record_about(&links.found, ASSAY_REL_ON),
                 ASSAY_KIND_CLAIM, &other) &&
            is_change(&other) && is_in_force(search, &links.found) &&
            is_in_force(search, &other)) {
            note(search, &other);
        }
    }
}

/* Moves from a blacked-out copy to its first original. The copy of a draft is a
 * version of its own. */
static void move_to_original(struct search *search, struct assay_record *record)
{
    struct assay_record original;

    for (size_t step = 0;
         step < ASSAY_ORIGINALS_MAX &&
         load(search, assay_record_about(record, ASSAY_REL_EDITED_FROM),
              record->payload.kind, &original) &&
         publication_of(search, &original).was_public;
         step++) {
        *record = original;
    }
}

/* Goes back over the minor edits of a wording, as far as first or to the end.
 */
static void look_at_wordings(struct search *search, struct assay_record claim,
                             const struct assay_id *first)
{
    struct assay_record earlier;

    for (size_t step = 0; step < ASSAY_ORIGINALS_MAX &&
                          (first == NULL || !assay_id_equal(&claim.id, first));
         step++) {
        move_to_original(search, &claim);
        if ((first != NULL && assay_id_equal(&claim.id, first)) ||
            !load(search, assay_record_about(&claim, ASSAY_REL_MINOR_EDIT_OF),
                  ASSAY_KIND_CLAIM, &earlier)) {
            return;
        }
        look_for_rewording(search, &earlier.id);
        claim = earlier;
    }
}

/* first is the version with which the edit's row of minor edits began. */
static void look_at_minor_edit(struct search *search,
                               const struct assay_record *edit,
                               const struct assay_record *first)
{
    const struct assay_id *base = assay_overtaken_base(edit);
    const struct assay_id *began_on = assay_record_about(first, ASSAY_REL_ON);
    struct assay_record claim;
    struct assay_record earlier;

    look_for_correction(search, first, edit);
    if (base != NULL && !assay_id_equal(base, &first->id) &&
        load(search, base, ASSAY_KIND_VERDICT, &earlier)) {
        look_for_correction(search, &earlier, edit);
    }
    if (began_on != NULL && !assay_record_is_on(edit, began_on) &&
        load(search, assay_record_about(edit, ASSAY_REL_ON), ASSAY_KIND_CLAIM,
             &claim)) {
        look_at_wordings(search, claim, began_on);
    }
}

static void look_at_verdict(struct search *search, struct assay_record edit)
{
    struct assay_record first;
    struct assay_record base;
    bool has_first = false;
    bool is_in_row = true;

    move_to_original(search, &edit);
    struct assay_record version = edit;

    for (size_t step = 0; step < ASSAY_ORIGINALS_MAX &&
                          ((is_in_row && is_minor(&version)) ||
                           !assay_timely_has(search->validity, &version.id)) &&
                          load(search, assay_overtaken_base(&version),
                               ASSAY_KIND_VERDICT, &base);
         step++) {
        look_for_retraction(search, &base, &version);
        is_in_row &= is_minor(&version);
        if (is_in_row) {
            first = base;
            has_first = true;
        }
        version = base;
        move_to_original(search, &version);
    }
    if (goes_on(search) && assay_overtaken_base(&edit) != NULL) {
        assay_timely_add(search->validity, &edit.id);
    }
    if (has_first) {
        look_at_minor_edit(search, &edit, &first);
    }
}

/* False if the record doesn't stand. */
static bool begin(struct search *search, const struct assay_record *record)
{
    struct assay_validity_result result;

    if (!is_ok(search, assay_validity_of(search->validity, record, &result)) ||
        result.state != ASSAY_STANDS) {
        return false;
    }
    search->team = result.authority->team;
    return true;
}

static enum assay_err end(const struct search *search, struct assay_id *by_out)
{
    if (search->err != ASSAY_OK) {
        return search->err;
    }
    *by_out = search->by;
    return search->is_found ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

const struct assay_id *assay_overtaken_base(const struct assay_record *verdict)
{
    const struct assay_id *base = assay_record_about(
        verdict, is_minor(verdict) ? ASSAY_REL_MINOR_EDIT_OF : ASSAY_REL_SAW);

    if (base == NULL || !assay_names_earlier(verdict, base)) {
        return NULL;
    }
    return base;
}

enum assay_err assay_overtaken_find(const struct assay_log_view *view,
                                    struct assay_validity *validity,
                                    const struct assay_record *verdict,
                                    struct assay_id *by_out)
{
    struct search search = {.view = view, .validity = validity};

    if (verdict->payload.kind == ASSAY_KIND_VERDICT &&
        assay_has_earlier(verdict) &&
        (!assay_timely_has(validity, &verdict->id) || is_minor(verdict)) &&
        begin(&search, verdict)) {
        look_at_verdict(&search, *verdict);
    }
    return end(&search, by_out);
}

enum assay_err assay_overtaken_find_wording(const struct assay_log_view *view,
                                            struct assay_validity *validity,
                                            const struct assay_record *claim,
                                            struct assay_id *by_out)
{
    struct search search = {.view = view, .validity = validity};

    if (!is_change(claim) && begin(&search, claim)) {
        look_at_wordings(&search, *claim, NULL);
    }
    return end(&search, by_out);
}
