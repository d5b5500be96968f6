/* SPDX-License-Identifier: Apache-2.0 */
#include "missed_retraction.h"

#include "holding.h"

/* Bounds the work on a stranger's versions of a source.
 * RECORDS 12.13: "1024 records" */
#define STEPS_MAX 1024

/* A search for the retraction that a source's version has missed. */
struct search {
    const struct assay_log_view *view;
    struct assay_validity *validity;
    assay_withdraws_fn withdraws;
    struct assay_id team;
    size_t step_count;
    enum assay_err err; /* The first failure. */
};

/* What a publish record has published together with a source's version. */
enum edit { NO_EDIT, MINOR_EDIT, OTHER_EDIT };

static bool is_ok(struct search *search, enum assay_err err)
{
    if (search->err == ASSAY_OK) {
        search->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK && search->err == ASSAY_OK &&
           search->step_count++ < STEPS_MAX;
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

/* Moves to the next record of a kind that another names with a relation. */
static bool next_named(struct search *search, const struct assay_record *record,
                       uint64_t relation, enum assay_kind kind, size_t *index,
                       struct assay_record *named_out)
{
    const struct assay_log_view *view = search->view;

    while (*index < record->payload.about_count) {
        const struct assay_about *about = &record->payload.about[(*index)++];

        if (about->relation == relation &&
            is_ok(search, view->load(view->context, &about->id, named_out)) &&
            named_out->payload.kind == kind) {
            return true;
        }
    }
    return false;
}

/* Finds the published source of which a version is the next. */
static bool find_edited(struct search *search,
                        const struct assay_record *version,
                        struct assay_record *old_out)
{
    size_t index = 0;
    bool waits = true;

    while (next_named(search, version, ASSAY_REL_EDIT_OF, ASSAY_KIND_SOURCE,
                      &index, old_out)) {
        if (is_ok(search, assay_holding_waits(search->view, search->validity,
                                              old_out, &waits)) &&
            !waits) {
            return true;
        }
    }
    return false;
}

/* Releases before 0.5.0 mark only their minor edits. */
static enum edit edit_of(struct search *search,
                         const struct assay_record *publish)
{
    struct assay_record verdict;
    size_t index = 0;

    while (next_named(search, publish, ASSAY_REL_RELEASES, ASSAY_KIND_VERDICT,
                      &index, &verdict)) {
        if (assay_record_about(&verdict, ASSAY_REL_MINOR_EDIT_OF) != NULL) {
            return MINOR_EDIT;
        }
        if (assay_record_about(&verdict, ASSAY_REL_SAW) != NULL) {
            return OTHER_EDIT;
        }
    }
    return NO_EDIT;
}

/* Finds a version's publish record in the log of a retraction. */
static bool find_release(struct search *search,
                         const struct assay_record *version,
                         const struct assay_record *retraction,
                         struct assay_record *publish_out)
{
    uint64_t cursor = 0;

    while (is_ok(search,
                 assay_holding_next_release(search->view, search->validity,
                                            version, &cursor, publish_out))) {
        if (assay_id_equal(assay_record_log(publish_out),
                           assay_record_log(retraction))) {
            return true;
        }
    }
    return false;
}

/* Finds the publication of the version for which a source was retracted. */
static bool find_replacing(struct search *search,
                           const struct assay_record *old,
                           const struct assay_record *retraction,
                           struct assay_record *publish_out)
{
    const struct assay_log_view *view = search->view;
    struct assay_record version;
    uint64_t cursor = 0;

    while (is_ok(search,
                 view->next_naming(view->context, &old->id, ASSAY_KIND_SOURCE,
                                   &cursor, &version))) {
        if (assay_record_names(&version, ASSAY_REL_EDIT_OF, &old->id) &&
            find_release(search, &version, retraction, publish_out)) {
            return true;
        }
    }
    return false;
}

/* Moves to the next retraction that withdraws a source. */
static bool next_retraction(struct search *search,
                            const struct assay_record *old, uint64_t *cursor,
                            struct assay_record *retraction_out)
{
    const struct assay_log_view *view = search->view;
    const struct assay_authority *of = author_of(search, old);
    bool counts = false;

    while (of != NULL &&
           is_ok(search,
                 view->next_naming(view->context, &old->id, ASSAY_KIND_RETRACT,
                                   cursor, retraction_out))) {
        if (is_ok(search,
                  search->withdraws(view, search->validity, retraction_out, old,
                                    of, &counts)) &&
            counts) {
            return true;
        }
    }
    return false;
}

/* Finds the publication of a version that has retracted the old one. */
static bool find_own_release(struct search *search,
                             const struct assay_record *version,
                             const struct assay_record *old,
                             struct assay_record *publish_out)
{
    struct assay_record retraction;
    uint64_t cursor = 0;

    while (next_retraction(search, old, &cursor, &retraction)) {
        if (find_release(search, version, &retraction, publish_out)) {
            return true;
        }
    }
    return false;
}

/* Only to erase it does a writer retract a source that is retracted already. */
static bool is_withdrawal(struct search *search, const struct assay_record *old,
                          const struct assay_record *retraction)
{
    struct assay_record publish;

    return assay_record_about(retraction, ASSAY_REL_ERASES) != NULL
               ? assay_record_names(retraction, ASSAY_REL_SAW, &old->id)
               : !find_replacing(search, old, retraction, &publish);
}

/* A version of a source, on the way back to the first. */
struct step {
    struct assay_record version;
    struct assay_record old;
    struct assay_record publish;
    bool is_minor; /* It and all after it came with minor edits. */
};

static bool is_missed(struct search *search, const struct step *step,
                      const struct assay_record *retraction)
{
    struct assay_record publish;

    if (find_release(search, &step->version, retraction, &publish)) {
        return false;
    }
    if (is_withdrawal(search, &step->old, retraction)) {
        return true;
    }
    if (assay_record_about(retraction, ASSAY_REL_ERASES) != NULL) {
        return retraction->payload.time_s < step->publish.payload.time_s;
    }
    return step->is_minor &&
           find_replacing(search, &step->old, retraction, &publish) &&
           edit_of(search, &publish) != MINOR_EDIT;
}

static bool find_missed_at(struct search *search, const struct step *step,
                           struct assay_record *missed_out)
{
    struct assay_record retraction;
    uint64_t cursor = 0;
    bool is_found = false;

    while (next_retraction(search, &step->old, &cursor, &retraction)) {
        if ((!is_found ||
             assay_id_compare(&retraction.id, &missed_out->id) < 0) &&
            is_missed(search, step, &retraction)) {
            *missed_out = retraction;
            is_found = true;
        }
    }
    return is_found;
}

/* RECORDS 12.13: "The version then MUST count as retracted by that retraction."
 */
enum assay_err assay_missed_retraction_find(const struct assay_log_view *view,
                                            struct assay_validity *validity,
                                            const struct assay_record *source,
                                            const struct assay_authority *of,
                                            assay_withdraws_fn withdraws,
                                            struct assay_record *missed_out)
{
    struct search search = {.view = view,
                            .validity = validity,
                            .withdraws = withdraws,
                            .team = of->team};
    struct step step = {.version = *source, .is_minor = true};
    enum edit edit = NO_EDIT;
    bool is_found = false;

    while (!is_found && find_edited(&search, &step.version, &step.old) &&
           find_own_release(&search, &step.version, &step.old, &step.publish) &&
           (edit = edit_of(&search, &step.publish)) != NO_EDIT) {
        step.is_minor &= edit == MINOR_EDIT;
        is_found = find_missed_at(&search, &step, missed_out);
        step.version = step.old;
    }
    if (search.err != ASSAY_OK) {
        return search.err;
    }
    return is_found && search.step_count <= STEPS_MAX ? ASSAY_OK
                                                      : ASSAY_E_NOT_FOUND;
}

enum assay_err assay_missed_retraction_prefer(const struct assay_log_view *view,
                                              struct assay_validity *validity,
                                              const struct assay_record *source,
                                              const struct assay_authority *of,
                                              assay_withdraws_fn withdraws,
                                              struct assay_record *retraction)
{
    struct search search = {.view = view,
                            .validity = validity,
                            .withdraws = withdraws,
                            .team = of->team};
    struct assay_record other;
    uint64_t cursor = 0;
    bool is_found = false;

    while (next_retraction(&search, source, &cursor, &other)) {
        if ((!is_found || assay_id_compare(&other.id, &retraction->id) < 0) &&
            is_withdrawal(&search, source, &other)) {
            *retraction = other;
            is_found = true;
        }
    }
    return search.err;
}
