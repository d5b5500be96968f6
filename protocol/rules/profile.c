/* SPDX-License-Identifier: Apache-2.0 */
#include "profile.h"

/* The place of a found or profile record among those of its team. */
struct place {
    size_t root; /* Larger for later roots; never 0. */
    uint64_t seq;
    struct assay_id id;
};

/* Where each field comes from. */
struct origins {
    struct place name;
    struct place url;
    struct place langs;
    struct place contact;
    struct place signoffs;
    struct place hold;
    struct place site;
    struct place words[ASSAY_RATING_COUNT + 1];
    struct place texts[ASSAY_TEAM_TEXT_COUNT];
    struct place missing; /* The last record without its body. */
};

struct search {
    const struct assay_log_view *view;
    struct assay_validity *validity;
    uint64_t until_s;
    size_t root; /* As in a place. */
    struct origins origins;
    struct assay_profile profile;
    struct assay_team_texts *texts; /* NULL if they are not asked for. */
};

/* RECORDS 6.1: "Profiles are applied in order: first by root log, in the order
 * of rotations, then by seq, then by id." Moves *origin on if place is behind
 * it.
 */
static bool follows(const struct place *place, struct place *origin)
{
    bool is_later = memcmp(place->id.hash, origin->id.hash, ASSAY_ID_SIZE) > 0;

    if (place->root != origin->root) {
        is_later = place->root > origin->root;
    } else if (place->seq != origin->seq) {
        is_later = place->seq > origin->seq;
    }
    if (is_later) {
        *origin = *place;
    }
    return is_later;
}

static void lay_text(struct assay_bytes text, const struct place *place,
                     struct place *origin, struct assay_bytes *field)
{
    if (text.data != NULL && follows(place, origin)) {
        *field = text;
    }
}

static void lay_unset(uint32_t unset, const struct place *place,
                      struct origins *origins, struct assay_profile *profile)
{
    if ((unset & ASSAY_UNSET_URL) != 0 && follows(place, &origins->url)) {
        profile->url = ASSAY_BYTES_NONE;
    }
    if ((unset & ASSAY_UNSET_CONTACT) != 0 &&
        follows(place, &origins->contact)) {
        profile->contact = ASSAY_BYTES_NONE;
    }
    for (size_t i = 1; i <= ASSAY_RATING_COUNT; i++) {
        if ((unset >> i & ASSAY_UNSET_CONTACT) != 0 &&
            follows(place, &origins->words[i])) {
            profile->words[i] = ASSAY_BYTES_NONE;
        }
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
    lay_unset(said->unset, place, origins, profile);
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
    if (said->has_site && follows(place, &origins->site)) {
        profile->has_site = true;
        profile->site = said->site;
    }
}

static void lay_texts(struct search *search, struct assay_bytes body,
                      const struct place *place)
{
    if (search->texts == NULL) {
        return;
    }
    const struct assay_team_texts said = assay_team_texts_read(body);

    for (size_t i = 0; i < ASSAY_TEAM_TEXT_COUNT; i++) {
        lay_text(said.items[i], place, &search->origins.texts[i],
                 &search->texts->items[i]);
    }
}

static void lay_record(struct search *search, const struct assay_record *record)
{
    const struct place place = {search->root, record->payload.seq, record->id};
    struct assay_profile said;

    if (record->body.data == NULL) {
        (void)follows(&place, &search->origins.missing);
    } else if (assay_profile_read(record->body, &said, NULL) == ASSAY_OK) {
        lay_over(&said, &place, &search->origins, &search->profile);
        lay_texts(search, record->body, &place);
    }
}

/* Takes in the standing profiles of one root. */
static enum assay_err lay_root(struct search *search,
                               const struct assay_id *root)
{
    const struct assay_log_view *view = search->view;
    struct assay_validity_result result;
    struct assay_record record;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = view->next_naming(view->context, root, ASSAY_KIND_PROFILE,
                                &cursor, &record);
        if (err != ASSAY_OK || !assay_id_equal(&record.payload.auth, root) ||
            record.payload.time_s > search->until_s) {
            continue;
        }
        err = assay_validity_of(search->validity, &record, &result);
        if (err == ASSAY_OK && result.state == ASSAY_STANDS) {
            lay_record(search, &record);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Goes from a root grant back to the founding record. */
static enum assay_err lay_roots(struct search *search, struct assay_id grant)
{
    struct assay_record root;

    for (search->root = SIZE_MAX;; search->root--) {
        enum assay_err err = lay_root(search, &grant);

        if (err == ASSAY_OK) {
            err = search->view->load(search->view->context, &grant, &root);
        }
        if (err != ASSAY_OK) {
            return err;
        }
        if (root.payload.kind == ASSAY_KIND_FOUND) {
            lay_record(search, &root);
            return ASSAY_OK;
        }
        grant = root.payload.auth;
    }
}

static enum assay_err lay_team(struct search *search,
                               const struct assay_id *team)
{
    struct assay_id grant;
    const enum assay_err err =
        assay_validity_root(search->validity, team, &grant);

    return err == ASSAY_OK ? lay_roots(search, grant) : err;
}

enum assay_err assay_profile_find_at(const struct assay_log_view *view,
                                     struct assay_validity *validity,
                                     const struct assay_id *team,
                                     uint64_t time_s,
                                     struct assay_profile_now *then_out)
{
    struct search search = {
        .view = view, .validity = validity, .until_s = time_s};
    const enum assay_err err = lay_team(&search, team);

    if (err != ASSAY_OK) {
        return err;
    }
    then_out->profile = search.profile;
    then_out->url_from = search.origins.url.id;
    then_out->site_from = search.origins.site.id;
    for (size_t i = 0; i <= ASSAY_RATING_COUNT; i++) {
        then_out->word_from[i] = search.origins.words[i].id;
    }
    return ASSAY_OK;
}

enum assay_err assay_profile_find_texts(const struct assay_log_view *view,
                                        struct assay_validity *validity,
                                        const struct assay_id *team,
                                        struct assay_team_texts_now *now_out)
{
    struct assay_team_texts texts = {0};
    struct search search = {.view = view,
                            .validity = validity,
                            .until_s = UINT64_MAX,
                            .texts = &texts};
    const enum assay_err err = lay_team(&search, team);

    if (err != ASSAY_OK) {
        return err;
    }
    now_out->texts = texts;
    for (size_t i = 0; i < ASSAY_TEAM_TEXT_COUNT; i++) {
        now_out->from[i] = search.origins.texts[i].id;
    }
    return ASSAY_OK;
}

enum assay_err assay_profile_missing_hold(const struct assay_log_view *view,
                                          struct assay_validity *validity,
                                          const struct assay_id *team,
                                          uint64_t time_s,
                                          struct assay_id *id_out)
{
    struct search search = {
        .view = view, .validity = validity, .until_s = time_s};
    const enum assay_err err = lay_team(&search, team);

    if (err != ASSAY_OK) {
        return err;
    }
    if (!follows(&search.origins.missing, &search.origins.hold)) {
        return ASSAY_E_NOT_FOUND;
    }
    *id_out = search.origins.missing.id;
    return ASSAY_OK;
}
