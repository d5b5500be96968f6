/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The checked picture has the finding wherever the page shows it, also as a
 * source's file, copy or still. A player has the finding in its frame and on
 * its preview picture, and the screenshot of a saved page in its frame.
 */
#include "shown.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/headers.h"
#include "store/fact_check/wordings.h"
#include "store/public/visibility.h"
#include "store/refs.h"

struct wanted {
    const struct assay_id *capture;
    bool is_player;
    uint32_t moment_s;
};

static bool is_video(struct assay_bytes media_type)
{
    const struct fmt_media_kind *kind = fmt_media_kind(media_type);

    return kind != NULL && kind->is_video;
}

static bool is_picture(struct assay_bytes media_type)
{
    static const char *const types[] = {
        "image/png",  "image/jpeg", "image/webp", "image/gif",
        "image/heic", "image/heif", "image/avif", "image/jpg"};
    const struct assay_bytes type = assay_header_essence(media_type);
    bool is_known = false;

    for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++) {
        is_known = is_known || assay_ascii_is(type, types[i]);
    }
    return is_known;
}

bool web_shown_suits(enum assay_show show, struct assay_bytes media_type)
{
    if (show == ASSAY_SHOW_PLAYER) {
        return fmt_media_playable(media_type) != NULL;
    }
    return show == ASSAY_SHOW_PICTURE &&
           (is_picture(media_type) || is_video(media_type));
}

/* The capture of which this one is a copy or a still; else the capture itself.
 */
static const struct assay_id *origin_of(const struct assay_record *capture)
{
    const struct assay_id *original =
        assay_record_about(capture, ASSAY_REL_EDITED_FROM);

    return original != NULL ? original : &capture->id;
}

/* Whether a capture has the bytes or the origin of a place's file. */
static bool is_same_file(const struct assay_record *capture,
                         const struct assay_capture *about,
                         const struct store_place *place)
{
    return memcmp(about->sha256, place->about.sha256, ASSAY_HASH_SIZE) == 0 ||
           assay_id_equal(origin_of(capture),
                          origin_of(&place->capture->row->record));
}

/* A source with the same file must not give the checked picture out bare. */
static bool is_checked(const struct store_chain *whole,
                       const struct store_place *place)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        for (size_t i = 0; i < chain->place_count; i++) {
            const struct store_place *made_in = &chain->places[i];

            if (made_in->about.media_type.len > 0 &&
                is_same_file(&made_in->capture->row->record, &made_in->about,
                             place)) {
                return true;
            }
        }
    }
    return false;
}

/* An erased capture has lost its hash, so it counts as any file. */
static bool was_made_in(struct store_view *view, const struct assay_id *claim,
                        const struct store_place *place)
{
    struct store_row row;
    struct store_row saved;
    struct assay_capture about;

    if (store_view_by_id(view, claim, &row) != ASSAY_OK) {
        return false;
    }
    for (size_t i = 0; i < row.record.payload.about_count; i++) {
        const struct assay_about *named = &row.record.payload.about[i];

        if (named->relation == ASSAY_REL_CAPTURE &&
            store_view_by_id(view, &named->id, &saved) == ASSAY_OK &&
            (assay_capture_read(saved.record.body, &about, NULL) != ASSAY_OK ||
             is_same_file(&saved.record, &about, place))) {
            return true;
        }
    }
    return false;
}

/* The same as is_checked, with the wordings that the room doesn't show. */
static bool was_checked(struct store_visibility *visibility,
                        const struct assay_id *claim,
                        const struct store_place *place)
{
    struct store_wordings wordings;
    bool is_found = !store_visibility_is_ok(
        visibility, store_wordings_find(visibility->view, claim,
                                        STORE_FOR_PUBLIC, &wordings));

    for (size_t i = 0; !is_found && i < wordings.all.count; i++) {
        is_found =
            was_made_in(visibility->view, &wordings.all.claims[i].id, place);
    }
    return is_found;
}

/* A new wording may have taken the picture out, and taking that wording down
 * must not bring it back. */
static bool was_reworded(struct store_visibility *visibility,
                         const struct store_item *claim)
{
    struct store_row row;
    struct store_item link;
    uint64_t lsn = 0;

    while (store_visibility_is_ok(
        visibility, store_refs_next(visibility->view, &claim->id,
                                    ASSAY_KIND_LINK, &lsn, &row))) {
        if (assay_record_names(&row.record, ASSAY_REL_REPLACES, &claim->id) &&
            store_visibility_is_ok(
                visibility,
                store_item_fill(visibility->view, &row, false, &link)) &&
            link.validity.state == ASSAY_STANDS && !link.is_waiting &&
            !link.is_retracted &&
            assay_id_equal(&link.validity.authority->team,
                           &claim->validity.authority->team)) {
            return true;
        }
    }
    return false;
}

/* The desk app draws an edited copy without the original's metadata. */
static const char *signed_ending_of(const struct store_place *place)
{
    if (assay_record_about(&place->capture->row->record,
                           ASSAY_REL_EDITED_FROM) == NULL) {
        return NULL;
    }
    if (assay_ascii_is(place->about.media_type, "image/png")) {
        return "png";
    }
    return assay_ascii_is(place->about.media_type, "image/jpeg") ? "jpeg"
                                                                 : NULL;
}

static bool has_place(const struct store_chain *wording,
                      const struct store_place *place)
{
    for (size_t i = 0; i < wording->place_count; i++) {
        const struct assay_place *other = &wording->places[i].place;

        if (wording->places[i].capture != NULL &&
            assay_id_equal(&other->capture, &place->place.capture) &&
            other->show == place->place.show &&
            other->moment_s == place->place.moment_s) {
            return true;
        }
    }
    return false;
}

/* Links to an earlier wording keep what the current one shows, too. */
static bool is_current(struct web_visit *visit, const struct store_chain *whole,
                       const struct store_item *item,
                       const struct store_place *place)
{
    const struct store_chain *current = whole->shown;

    return store_item_is_live(&current->item) &&
           (item != &whole->item || has_place(current, place)) &&
           !(is_checked(whole, place) &&
             was_reworded(visit->visibility, &current->item));
}

static enum assay_show show_of(struct web_visit *visit,
                               const struct store_chain *whole,
                               const struct store_item *item,
                               const struct store_place *place)
{
    const bool is_claim = item == &whole->item;

    if (!store_item_is_live(&whole->item) || !store_item_is_live(item) ||
        !store_item_is_live(place->capture)) {
        return ASSAY_SHOW_NOTHING;
    }
    if (is_claim && is_picture(place->about.media_type) &&
        web_visit_releases(visit, &place->capture->id)) {
        return ASSAY_SHOW_PICTURE;
    }
    return assay_id_equal(&item->validity.authority->team,
                          &place->capture->validity.authority->team)
               ? place->place.show
               : ASSAY_SHOW_NOTHING;
}

bool web_shown_of(struct web_visit *visit, const struct store_chain *whole,
                  const struct store_item *item,
                  const struct store_place *place, struct web_shown *shown_out)
{
    const struct assay_bytes type = place->about.media_type;
    const enum assay_show show = show_of(visit, whole, item, place);

    /* The past must not bring back what was taken out since. */
    if (whole->as_of_s != STORE_NOW || !web_shown_suits(show, type) ||
        !is_current(visit, whole, item, place)) {
        return false;
    }
    const bool checked = is_checked(whole, place);

    if (!checked && was_checked(visit->visibility, &whole->item.id, place)) {
        return false;
    }
    *shown_out = (struct web_shown){
        .place = place,
        .player = show == ASSAY_SHOW_PLAYER ? fmt_media_playable(type) : NULL,
        .has_picture = web_shown_suits(ASSAY_SHOW_PICTURE, type),
        .is_checked = checked,
        .signed_ending = checked ? NULL : signed_ending_of(place),
    };
    return true;
}

uint32_t web_shown_moment_s(const struct web_shown *shown)
{
    const struct store_place *place = shown->place;

    return is_video(place->about.media_type) ? place->place.moment_s : 0;
}

static bool is_wanted(const struct wanted *wanted,
                      const struct web_shown *shown)
{
    return assay_id_equal(&shown->place->capture->id, wanted->capture) &&
           (wanted->is_player
                ? shown->player != NULL
                : shown->has_picture &&
                      web_shown_moment_s(shown) == wanted->moment_s);
}

static bool find(struct web_visit *visit, const struct store_chain *whole,
                 const struct wanted *wanted, struct web_shown *shown)
{
    for (size_t i = 0; i < whole->place_count; i++) {
        if (web_shown_of(visit, whole, &whole->item, &whole->places[i],
                         shown) &&
            is_wanted(wanted, shown)) {
            return true;
        }
    }
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        for (size_t i = 0; i < chain->source_count; i++) {
            const struct store_chain_source *source = &chain->sources[i];

            if (web_shown_of(visit, whole, &source->item, &source->place,
                             shown) &&
                is_wanted(wanted, shown)) {
                return true;
            }
        }
    }
    return false;
}

bool web_shown_find_picture(struct web_visit *visit,
                            const struct store_chain *whole,
                            const struct assay_id *capture, uint32_t moment_s,
                            struct web_shown *shown_out)
{
    return find(visit, whole, &(struct wanted){capture, false, moment_s},
                shown_out);
}

bool web_shown_find_player(struct web_visit *visit,
                           const struct store_chain *whole,
                           const struct assay_id *capture,
                           struct web_shown *shown_out)
{
    return find(visit, whole, &(struct wanted){capture, true, 0}, shown_out);
}
