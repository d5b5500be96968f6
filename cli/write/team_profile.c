/* SPDX-License-Identifier: Apache-2.0 */
#include "team_profile.h"

#include "store/refs.h"

#include <stdlib.h>

/* The place of a found or profile record in the log of its root. */
struct place {
    uint64_t seq;
    struct assay_id id;
};

/* Where each field comes from, under one root. */
struct origins {
    struct place name;
    struct place url;
    struct place langs;
    struct place contact;
    struct place signoffs;
    struct place hold;
    struct place words[ASSAY_RATING_COUNT + 1];
};

/* RECORDS 6.1: "Profiles follow each other by root log, in the order of
 * rotations, then by seq, then by id." Moves *origin on if place is behind it.
 */
static bool follows(const struct place *place, struct place *origin)
{
    if (place->seq < origin->seq ||
        (place->seq == origin->seq &&
         memcmp(place->id.hash, origin->id.hash, ASSAY_ID_SIZE) < 0)) {
        return false;
    }
    *origin = *place;
    return true;
}

static void lay_text(struct assay_bytes text, const struct place *place,
                     struct place *origin, struct assay_bytes *field)
{
    if (text.data != NULL && follows(place, origin)) {
        *field = text;
    }
}

/* Lays what one record says over what was said before it. */
static void lay_over(const struct assay_profile *said,
                     const struct place *place, struct origins *origins,
                     struct assay_profile *profile)
{
    lay_text(said->name, place, &origins->name, &profile->name);
    lay_text(said->url, place, &origins->url, &profile->url);
    lay_text(said->contact, place, &origins->contact, &profile->contact);
    for (size_t i = 0; i <= ASSAY_RATING_COUNT; i++) {
        lay_text(said->words[i], place, &origins->words[i], &profile->words[i]);
    }
    if (said->langs.count > 0 && follows(place, &origins->langs)) {
        profile->langs = said->langs;
    }
    if (said->has_signoffs && follows(place, &origins->signoffs)) {
        profile->has_signoffs = true;
        profile->signoffs = said->signoffs;
    }
    if (said->has_hold && follows(place, &origins->hold)) {
        profile->has_hold = true;
        profile->holds = said->holds;
    }
}

static void lay_record(const struct assay_record *record,
                       struct origins *origins, struct assay_profile *profile)
{
    const struct place place = {record->payload.seq, record->id};
    struct assay_profile said;

    if (record->body.data != NULL &&
        assay_profile_read(record->body, &said, NULL) == ASSAY_OK) {
        lay_over(&said, &place, origins, profile);
    }
}

/* Lays the standing profiles of one root over what came before it. */
static enum assay_err lay_root(struct store_view *view,
                               struct assay_validity *validity,
                               const struct assay_id *root,
                               struct assay_profile *profile)
{
    struct assay_validity_result result;
    struct origins origins = {0};
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = store_view_by_id(view, root, &row);

    if (err == ASSAY_OK && row.record.payload.kind == ASSAY_KIND_FOUND) {
        lay_record(&row.record, &origins, profile);
    }
    while (err == ASSAY_OK) {
        err = store_refs_next(view, root, ASSAY_KIND_PROFILE, &lsn, &row);
        if (err == ASSAY_OK) {
            err = assay_validity_of(validity, &row.record, &result);
        }
        if (err == ASSAY_OK && result.state == ASSAY_STANDS) {
            lay_record(&row.record, &origins, profile);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Writes the roots behind the one in force, last first; *count_out is how
 * many there are. */
static enum assay_err walk_back(struct store_view *view, struct assay_id root,
                                struct assay_id *roots, size_t *count_out)
{
    struct store_row row;
    size_t count = 0;

    for (; count <= ASSAY_ROTATIONS_MAX; root = row.record.payload.auth) {
        enum assay_err err = store_view_by_id(view, &root, &row);

        if (err != ASSAY_OK) {
            return err;
        }
        roots[count++] = root;
        if (row.record.payload.kind != ASSAY_KIND_ROTATE) {
            break;
        }
    }
    *count_out = count;
    return ASSAY_OK;
}

enum assay_err cli_team_roots(struct store_view *view,
                              const struct assay_id *team,
                              struct assay_id **roots_out, size_t *count_out)
{
    struct assay_validity *validity = NULL;
    struct assay_id *roots = NULL;
    struct assay_id root;
    size_t count = 0;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = assay_validity_root(validity, team, &root);
    }
    if (err == ASSAY_OK) {
        roots = malloc((ASSAY_ROTATIONS_MAX + 1) * sizeof(*roots));
        err = roots == NULL ? ASSAY_E_NOMEM
                            : walk_back(view, root, roots, &count);
    }
    if (err != ASSAY_OK) {
        free(roots);
        return err;
    }
    for (size_t i = 0; i < count / 2; i++) {
        struct assay_id other = roots[i];

        roots[i] = roots[count - 1 - i];
        roots[count - 1 - i] = other;
    }
    *roots_out = roots;
    *count_out = count;
    return ASSAY_OK;
}

enum assay_err cli_team_profile(struct store_view *view,
                                const struct assay_id *team,
                                struct assay_profile *profile_out)
{
    struct assay_validity *validity = NULL;
    struct assay_profile profile = {0};
    struct assay_id *roots = NULL;
    size_t count = 0;
    enum assay_err err = cli_team_roots(view, team, &roots, &count);

    if (err == ASSAY_OK) {
        err = store_view_validity(view, &validity);
    }
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = lay_root(view, validity, &roots[i], &profile);
    }
    free(roots);
    if (err == ASSAY_OK) {
        *profile_out = profile;
    }
    return err;
}
