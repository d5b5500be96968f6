/* SPDX-License-Identifier: Apache-2.0 */
#include "edits.h"

#include "../record/earlier.h"
#include "retraction.h"

static const struct assay_authority *
author_of(struct assay_validity *validity, const struct assay_record *record)
{
    struct assay_validity_result result;

    return assay_validity_of(validity, record, &result) == ASSAY_OK
               ? result.authority
               : NULL;
}

static bool names_as_earlier(const struct assay_record *record,
                             const struct assay_about *about)
{
    const bool is_copy = about->relation == ASSAY_REL_EDITED_FROM;

    if (record->payload.kind == ASSAY_KIND_SOURCE ||
        record->payload.kind == ASSAY_KIND_PAGE_NOTICE) {
        return is_copy || about->relation == ASSAY_REL_EDIT_OF;
    }
    return record->payload.kind == ASSAY_KIND_VERDICT &&
           (is_copy || (about->relation == ASSAY_REL_MINOR_EDIT_OF &&
                        assay_names_earlier(record, &about->id)));
}

static size_t index_of(const struct assay_edits *edits,
                       const struct assay_id *id)
{
    size_t at = 0;

    while (at < edits->count && !assay_id_equal(&edits->versions[at].id, id)) {
        at++;
    }
    return at;
}

static enum assay_err add_earlier(const struct assay_log_view *view,
                                  struct assay_validity *validity,
                                  const struct assay_record *record,
                                  size_t index, struct assay_edits *edits)
{
    struct assay_record earlier;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < record->payload.about_count;
         i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (!names_as_earlier(record, about) ||
            edits->count == ASSAY_EDITS_MAX ||
            index_of(edits, &about->id) < edits->count) {
            continue;
        }
        err = view->load(view->context, &about->id, &earlier);
        if (err == ASSAY_OK &&
            assay_edits_follows(validity, record, &earlier)) {
            edits->versions[edits->count].id = about->id;
            edits->versions[edits->count++].from_index = index;
        }
        err = assay_allow_not_found(err);
    }
    return err;
}

/* ASSAY_OK if one takedown is undone by somebody who knew another. */
static enum assay_err is_undone_despite(const struct assay_log_view *view,
                                        struct assay_validity *validity,
                                        const struct assay_record *undone,
                                        const struct assay_record *takedown)
{
    const struct assay_authority *by = author_of(validity, undone);
    const struct assay_authority *of = author_of(validity, takedown);
    struct assay_record retraction;

    if (by == NULL || of == NULL || !assay_id_equal(&by->team, &of->team)) {
        return ASSAY_E_NOT_FOUND;
    }
    const enum assay_err err =
        assay_retraction_find(view, validity, undone, by, &retraction);

    if (err != ASSAY_OK) {
        return err;
    }
    const bool knew = assay_id_equal(assay_edits_main_takedown(undone),
                                     assay_edits_main_takedown(takedown)) ||
                      (assay_id_equal(assay_record_log(&retraction),
                                      assay_record_log(takedown)) &&
                       retraction.payload.seq > takedown->payload.seq);

    return knew ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

bool assay_edits_follows(struct assay_validity *validity,
                         const struct assay_record *record,
                         const struct assay_record *earlier)
{
    bool names = false;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        names |= assay_id_equal(&record->payload.about[i].id, &earlier->id) &&
                 names_as_earlier(record, &record->payload.about[i]);
    }
    if (!names || record->payload.kind != earlier->payload.kind) {
        return false;
    }
    const struct assay_authority *by = author_of(validity, record);
    const struct assay_authority *of = author_of(validity, earlier);

    return by != NULL && of != NULL && assay_id_equal(&by->team, &of->team);
}

enum assay_err assay_edits_find(const struct assay_log_view *view,
                                struct assay_validity *validity,
                                const struct assay_record *record,
                                struct assay_edits *edits_out)
{
    struct assay_record version;

    edits_out->versions[0].id = record->id;
    edits_out->versions[0].from_index = 0;
    edits_out->count = 1;
    enum assay_err err = add_earlier(view, validity, record, 0, edits_out);

    for (size_t i = 1; err == ASSAY_OK && i < edits_out->count; i++) {
        err = view->load(view->context, &edits_out->versions[i].id, &version);
        if (err == ASSAY_OK) {
            err = add_earlier(view, validity, &version, i, edits_out);
        }
    }
    return err;
}

const struct assay_id *assay_edits_main_takedown(const struct assay_record *of)
{
    const struct assay_id *id = assay_record_about(of, ASSAY_REL_BELONGS_TO);

    return id != NULL ? id : &of->id;
}

enum assay_err assay_edits_shown_despite(const struct assay_log_view *view,
                                         struct assay_validity *validity,
                                         const struct assay_id *version,
                                         const struct assay_record *takedown)
{
    struct assay_record other;
    uint64_t cursor = 0;
    enum assay_err err;

    while ((err = view->next_naming(view->context, version, ASSAY_KIND_TAKEDOWN,
                                    &cursor, &other)) == ASSAY_OK) {
        err = assay_record_is_on(&other, version)
                  ? is_undone_despite(view, validity, &other, takedown)
                  : ASSAY_E_NOT_FOUND;
        if (err != ASSAY_E_NOT_FOUND) {
            break;
        }
    }
    return err;
}

enum assay_err assay_edits_passes(const struct assay_log_view *view,
                                  struct assay_validity *validity,
                                  const struct assay_edits *edits,
                                  const struct assay_record *takedown)
{
    const struct assay_id *on = assay_record_about(takedown, ASSAY_REL_ON);
    size_t at = on != NULL ? index_of(edits, on) : edits->count;

    if (at == edits->count) {
        return ASSAY_E_NOT_FOUND;
    }
    while (at != 0) {
        at = edits->versions[at].from_index;
        const enum assay_err err = assay_edits_shown_despite(
            view, validity, &edits->versions[at].id, takedown);

        if (err != ASSAY_E_NOT_FOUND) {
            return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
        }
    }
    return ASSAY_OK;
}
