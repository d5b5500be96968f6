/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The checked picture has the finding wherever the page shows it, also as a
 * source's file, copy or still. A player has the finding in its frame and on
 * its preview picture, and the screenshot of a saved page in its frame.
 */
#include "shown.h"

#include "checked_file.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/headers.h"
#include "store/chain/wordings.h"
#include "store/refs.h"
#include "system/array.h"

/* The most that a chain lists. */
#define SOURCES_MAX 4096

struct wanted {
    const struct assay_id *capture;
    bool is_player;
    uint32_t moment_s;
};

struct listing {
    struct present_visit *visit;
    const struct store_check *check;
    struct assay_buffer *captures;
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

bool present_shown_suits(enum assay_show show, struct assay_bytes media_type)
{
    if (show == ASSAY_SHOW_PLAYER) {
        return fmt_media_playable(media_type) != NULL;
    }
    return show == ASSAY_SHOW_PICTURE &&
           (is_picture(media_type) || is_video(media_type));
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

/* The desk app draws an edited copy without the original's metadata. A
 * black-out's copy has the same bytes as the capture that it names. */
static const char *signed_ending_of(struct store_view *view,
                                    const struct store_place *place)
{
    const struct assay_id *original =
        assay_record_about(&place->capture->row->record, ASSAY_REL_EDITED_FROM);
    struct store_item item;
    struct store_row row;

    if (original == NULL ||
        (store_item_find(view, original, &row, &item) == ASSAY_OK &&
         item.is_blacked_out)) {
        return NULL;
    }
    if (assay_ascii_is(place->about.media_type, "image/png")) {
        return "png";
    }
    return assay_ascii_is(place->about.media_type, "image/jpeg") ? "jpeg"
                                                                 : NULL;
}

static bool has_place(const struct store_statement *wording,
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
static bool is_current(const struct store_check *check,
                       const struct store_item *item,
                       const struct store_place *place)
{
    const struct store_statement *shown = check->statements->shown;

    return store_item_is_live(shown->item) &&
           (item != check->item || has_place(shown, place));
}

static enum assay_show show_of(struct present_visit *visit,
                               const struct store_check *check,
                               const struct store_item *item,
                               const struct store_place *place)
{
    const bool is_claim = item == check->item;

    if (!store_item_is_live(check->item) || !store_item_is_live(item) ||
        !store_item_is_live(place->capture)) {
        return ASSAY_SHOW_NOTHING;
    }
    if (is_claim && is_picture(place->about.media_type) &&
        present_visit_releases(visit, &place->capture->id)) {
        return ASSAY_SHOW_PICTURE;
    }
    return assay_id_equal(&item->validity.authority->team,
                          &place->capture->validity.authority->team)
               ? place->place.show
               : ASSAY_SHOW_NOTHING;
}

/* ASSAY_SHOW_NOTHING unless a place is shown, if its file may be. */
static enum assay_show wish_of(struct present_visit *visit,
                               const struct store_check *check,
                               const struct store_item *item,
                               const struct store_place *place)
{
    const enum assay_show show = show_of(visit, check, item, place);

    /* The past must not bring back what was taken out since. */
    return check->as_of_s == STORE_NOW &&
                   present_shown_suits(show, place->about.media_type) &&
                   is_current(check, item, place)
               ? show
               : ASSAY_SHOW_NOTHING;
}

bool present_shown_of(struct present_visit *visit,
                      const struct store_check *check,
                      const struct store_item *item,
                      const struct store_place *place,
                      struct present_shown *shown_out)
{
    struct store_visibility *room = visit->visibility;
    const struct assay_bytes type = place->about.media_type;
    const enum assay_show show = wish_of(visit, check, item, place);

    if (show == ASSAY_SHOW_NOTHING) {
        return false;
    }
    const enum present_checked_file file =
        present_checked_file_of(room, check, place);
    const bool is_checked = file == PRESENT_CHECKED_YES;

    if (file != PRESENT_CHECKED_NO &&
        (!is_checked || was_reworded(room, check->statements->shown->item))) {
        return false;
    }
    *shown_out = (struct present_shown){
        .place = place,
        .player = show == ASSAY_SHOW_PLAYER ? fmt_media_playable(type) : NULL,
        .has_picture = present_shown_suits(ASSAY_SHOW_PICTURE, type),
        .is_checked = is_checked,
        .signed_ending =
            is_checked ? NULL : signed_ending_of(room->view, place),
    };
    return true;
}

uint32_t present_shown_moment_s(const struct present_shown *shown)
{
    const struct store_place *place = shown->place;

    return is_video(place->about.media_type) ? place->place.moment_s : 0;
}

static bool is_wanted(const struct wanted *wanted,
                      const struct present_shown *shown)
{
    return assay_id_equal(&shown->place->capture->id, wanted->capture) &&
           (wanted->is_player
                ? shown->player != NULL
                : shown->has_picture &&
                      present_shown_moment_s(shown) == wanted->moment_s);
}

static bool find(struct present_visit *visit, const struct store_check *check,
                 const struct wanted *wanted, struct present_shown *shown)
{
    for (size_t i = 0; i < check->statements->place_count; i++) {
        if (present_shown_of(visit, check, check->item,
                             &check->statements->places[i], shown) &&
            is_wanted(wanted, shown)) {
            return true;
        }
    }
    for (size_t at = 0; at < check->statement_count; at++) {
        const struct store_statement *on = &check->statements[at];

        for (size_t i = 0; i < on->source_count; i++) {
            const struct store_source *source = &on->sources[i];

            if (present_shown_of(visit, check, &source->item, &source->place,
                                 shown) &&
                is_wanted(wanted, shown)) {
                return true;
            }
        }
    }
    return false;
}

bool present_shown_find_picture(struct present_visit *visit,
                                const struct store_check *check,
                                const struct assay_id *capture,
                                uint32_t moment_s,
                                struct present_shown *shown_out)
{
    return find(visit, check, &(struct wanted){capture, false, moment_s},
                shown_out);
}

bool present_shown_find_player(struct present_visit *visit,
                               const struct store_check *check,
                               const struct assay_id *capture,
                               struct present_shown *shown_out)
{
    return find(visit, check, &(struct wanted){capture, true, 0}, shown_out);
}

static void list_place(const struct listing *listing,
                       const struct store_item *item,
                       const struct store_place *place)
{
    struct present_shown shown;

    if (present_shown_of(listing->visit, listing->check, item, place, &shown) &&
        !system_array_has_id(system_array_items(listing->captures),
                             listing->captures->len / ASSAY_ID_SIZE,
                             &place->capture->id)) {
        SYSTEM_ARRAY_ADD(listing->captures, place->capture->id);
    }
}

enum assay_err present_shown_list(struct present_visit *visit,
                                  const struct assay_id *claim,
                                  struct assay_buffer *captures)
{
    const struct store_check_options options = {.page_max = SOURCES_MAX,
                                                .follows_wordings = true};
    struct store_check *check = NULL;
    struct assay_id page;
    enum assay_err err =
        store_wordings_public(visit->visibility->view, claim, &page);

    if (err == ASSAY_OK) {
        err = present_visit_check(visit, &page, &options, &check);
    }
    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    const struct listing listing = {visit, check, captures};

    for (size_t i = 0; i < check->statements->place_count; i++) {
        list_place(&listing, check->item, &check->statements->places[i]);
    }
    for (size_t at = 0; at < check->statement_count; at++) {
        const struct store_statement *on = &check->statements[at];

        for (size_t i = 0; i < on->source_count; i++) {
            list_place(&listing, &on->sources[i].item, &on->sources[i].place);
        }
    }
    store_check_free(check);
    return assay_buffer_err(captures);
}
