/* SPDX-License-Identifier: Apache-2.0 */
#include "versions.h"

#include "body.h"
#include "store/chain/item.h"
#include "store/fact_check/parts.h"
#include "store/public/cover.h"

/* Whether readers would get an earlier version back with the verdict. */
static bool is_covered_along(struct blackout *blackout, struct store_view *view,
                             const struct assay_id *earlier,
                             const struct assay_id *verdict)
{
    const struct assay_id *team = &blackout->by.team;
    struct assay_id version = *verdict;

    while (!assay_id_equal(&version, earlier)) {
        if (!blackout_is_ok(blackout,
                            store_parts_move_to_mended(view, &version))) {
            return false;
        }
    }
    struct store_visibility room = store_cover_visibility(view, team);
    struct store_cover then;
    struct store_cover now;

    (void)store_cover_find_id(&room, earlier, &then);
    (void)store_cover_find_id(&room, verdict, &now);
    const bool is_along =
        !store_cover_is_hidden_apart(&room, earlier, verdict) &&
        then.hidden_s == now.hidden_s &&
        then.takedown.time_s == now.takedown.time_s;

    blackout_is_ok(blackout, room.err);
    store_visibility_clear(&room);
    return is_along;
}

static const struct blackout_part *
find_lost_note(struct blackout *blackout, struct store_view *view,
               const struct blackout_part *verdict)
{
    for (const struct blackout_part *other = blackout->parts; other < verdict;
         other++) {
        if (other->has_note && other->is_erased &&
            assay_id_equal(&other->origin, &verdict->origin) &&
            (!other->is_covered ||
             (verdict->is_covered &&
              is_covered_along(blackout, view, &other->id, &verdict->id)))) {
            return other;
        }
    }
    return NULL;
}

static bool has_live_version(const struct blackout *blackout,
                             const struct blackout_part *verdict)
{
    for (size_t i = 0; i < blackout->part_count; i++) {
        if (blackout->parts[i].is_live &&
            assay_id_equal(&blackout->parts[i].origin, &verdict->origin)) {
            return true;
        }
    }
    return false;
}

bool blackout_goes_with_earlier(struct blackout *blackout,
                                struct store_view *view,
                                struct blackout_part *verdict)
{
    struct blackout_body body;
    struct store_item item;
    struct store_row row;

    if (!blackout_is_ok(blackout,
                        store_item_find(view, &verdict->id, &row, &item)) ||
        !blackout_body_read(&row.record, &body)) {
        return false;
    }
    verdict->has_note = body.verdict.change.cause != ASSAY_CAUSE_NONE;
    if (verdict->is_live && !verdict->has_note) {
        verdict->note_from = find_lost_note(blackout, view, verdict);
    }
    const struct blackout_part *earlier =
        blackout_part_of(blackout, &item.publication.moved_from);

    return verdict->note_from != NULL ||
           (earlier != NULL && earlier->is_erased &&
            !item.publication.is_minor_edit &&
            has_live_version(blackout, verdict));
}
