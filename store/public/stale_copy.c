/* SPDX-License-Identifier: Apache-2.0 */
#include "stale_copy.h"

#include "../refs.h"
#include "protocol/reading/ascii.h"
#include "protocol/rules/publication.h"
#include "protocol/rules/retraction.h"

/* Bars are made of this character. */
#define BLOCK "█"

/* A body begins with the head of a map, and the random salt. */
#define SALT_END (3 + ASSAY_SALT_SIZE)

struct comparison {
    struct store_visibility *visibility;
    struct assay_validity *validity;
    const struct assay_authority *author; /* Of the original. */
    const struct assay_record *copy;
    const struct assay_record *original;
};

static bool is_ok(const struct comparison *comparison, enum assay_err err)
{
    return store_visibility_is_ok(comparison->visibility, err);
}

static bool was_blacked_out(const struct comparison *comparison)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (is_ok(comparison, store_refs_next(comparison->visibility->view,
                                             &comparison->original->id,
                                             ASSAY_KIND_RETRACT, &lsn, &row))) {
        if (assay_retraction_blacks_out(&row.record)) {
            return true;
        }
    }
    return false;
}

static bool has_same_bars(struct assay_bytes a, struct assay_bytes b)
{
    for (size_t pos = SALT_END; pos < a.len && pos < b.len; pos++) {
        if (assay_ascii_has(a, pos, BLOCK) != assay_ascii_has(b, pos, BLOCK)) {
            return false;
        }
    }
    return a.len == b.len;
}

/* Whether a record is a correction of the original that doesn't know the copy,
 * or a second copy that lacks other words. */
static bool is_rival(const struct comparison *comparison,
                     const struct assay_record *other)
{
    const struct assay_record *copy = comparison->copy;
    const struct assay_id *original = &comparison->original->id;

    if (assay_record_about(other, ASSAY_REL_EDITED_FROM) == NULL) {
        return assay_record_names(other, ASSAY_REL_SUPERSEDES, original) &&
               !assay_record_names(other, ASSAY_REL_SUPERSEDES, &copy->id);
    }
    return assay_record_names(other, ASSAY_REL_EDITED_FROM, original) &&
           assay_record_names(copy, ASSAY_REL_EDITED_FROM, original) &&
           !has_same_bars(copy->body, other->body);
}

static bool is_withdrawn(const struct comparison *comparison,
                         const struct assay_record *record,
                         const struct assay_authority *by)
{
    struct assay_record retraction;

    return is_ok(comparison,
                 assay_retraction_find(
                     store_view_logs(comparison->visibility->view),
                     comparison->validity, record, by, &retraction)) &&
           !assay_retraction_blacks_out(&retraction);
}

static bool is_published_by_team(struct comparison *comparison,
                                 const struct assay_record *record)
{
    const struct assay_authority *by =
        store_visibility_judge(comparison->visibility, record,
                               &comparison->validity)
            .authority;
    struct assay_publication publication;

    return by != NULL && assay_id_equal(&by->team, &comparison->author->team) &&
           is_ok(comparison, assay_publication_find(
                                 store_view_logs(comparison->visibility->view),
                                 comparison->validity, record, &publication)) &&
           publication.was_public && !is_withdrawn(comparison, record, by);
}

static bool has_rival(struct comparison *comparison)
{
    const struct assay_record *original = comparison->original;
    struct store_row row;
    uint64_t lsn = 0;

    while (is_ok(comparison,
                 store_refs_next(comparison->visibility->view, &original->id,
                                 original->payload.kind, &lsn, &row))) {
        if (is_rival(comparison, &row.record) &&
            is_published_by_team(comparison, &row.record)) {
            return true;
        }
    }
    return false;
}

bool store_copy_is_stale(struct store_visibility *visibility,
                         const struct assay_id *copy,
                         const struct assay_record *original)
{
    struct store_row row;
    struct comparison comparison = {
        .visibility = visibility, .copy = &row.record, .original = original};
    struct assay_record retraction;

    /* Each check that quotes a file has its own copy of it. */
    if (original->payload.kind == ASSAY_KIND_CAPTURE) {
        return false;
    }
    if (!is_ok(&comparison, store_view_by_id(visibility->view, copy, &row)) ||
        row.record.body.data == NULL) {
        return false;
    }
    comparison.author =
        store_visibility_judge(visibility, original, &comparison.validity)
            .authority;
    if (comparison.author == NULL ||
        !is_ok(&comparison,
               assay_retraction_find(store_view_logs(visibility->view),
                                     comparison.validity, original,
                                     comparison.author, &retraction))) {
        return false;
    }
    /* A real retraction goes before a black-out's. */
    return assay_retraction_blacks_out(&retraction)
               ? has_rival(&comparison)
               : was_blacked_out(&comparison);
}
