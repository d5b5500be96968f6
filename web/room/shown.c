/* SPDX-License-Identifier: Apache-2.0 */
#include "shown.h"

#include "protocol/reading/ascii.h"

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
    static const char *const types[] = {"image/png", "image/jpeg", "image/webp",
                                        "image/gif", "image/heic", "image/heif",
                                        "image/avif"};
    bool is_known = false;

    for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++) {
        is_known = is_known || assay_ascii_is(media_type, types[i]);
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

static bool speaks(const struct store_item *item)
{
    return item != NULL && item->is_held &&
           item->validity.state == ASSAY_STANDS && !item->is_retracted &&
           item->body == STORE_BODY_HELD;
}

/* A source with the same bytes must not give the checked picture out bare. */
static bool is_checked(const struct store_chain *whole,
                       const struct assay_capture *file)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        for (size_t i = 0; i < chain->place_count; i++) {
            if (memcmp(chain->places[i].about.sha256, file->sha256,
                       sizeof(file->sha256)) == 0) {
                return true;
            }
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

static enum assay_show show_of(struct web_visit *visit,
                               const struct store_chain *whole,
                               const struct store_item *item,
                               const struct store_place *place)
{
    const bool is_claim = item == &whole->item;

    /* A new wording may have taken the picture out. */
    if (!speaks(&whole->item) || whole->is_replaced || !speaks(item) ||
        !speaks(place->capture)) {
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
    if (whole->as_of_s != STORE_NOW || !web_shown_suits(show, type)) {
        return false;
    }
    const bool checked = is_checked(whole, &place->about);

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
