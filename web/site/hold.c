/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A file of a removed record, or of its claim, is outdated if the room would no
 * longer give the same bytes. Lists and feeds can't be compared, since the site
 * may have newer checks; they go if they name the id of an outdated file. They
 * go first, so that the next run finds them again after an interruption.
 */
#include "hold.h"

#include "answer.h"
#include "protocol/reading/ascii.h"
#include "protocol/record/envelope.h"
#include "store/changes/takedowns.h"
#include "store/memo.h"
#include "store/public/bearing.h"
#include "store/public/cover.h"
#include "system/array.h"

struct hold {
    struct web_update *update;
    struct web_paths paths;
    struct assay_buffer suspects; /* Of struct suspect. */
};

struct suspect {
    struct web_path *path;
    char id[ASSAY_ID_TEXT_MAX];
    bool is_outdated;
};

/* The room, and the same room as if nothing were removed. */
struct rooms {
    struct store_visibility now;
    struct store_visibility uncovered;
    struct assay_buffer claims; /* Sorted ids of those with a removal. */
};

static enum assay_err find_claims(struct rooms *rooms)
{
    struct store_view *view = rooms->now.view;
    struct assay_buffer removed = {0};
    struct store_row row;
    enum assay_err err = store_choice_list_hidden(view, &removed);

    if (err == ASSAY_OK) {
        err = store_takedowns_list(view, &removed);
    }
    const struct assay_id *ids = system_array_items(&removed);

    for (size_t i = 0; i < removed.len / sizeof(*ids); i++) {
        if (store_view_by_id(view, &ids[i], &row) == ASSAY_OK &&
            (row.is_erased ||
             store_cover_find(&rooms->now, &row.record, NULL)) &&
            store_bearing_find_claim(view, ids[i], &row)) {
            SYSTEM_ARRAY_ADD(&rooms->claims, row.record.id);
        }
    }
    assay_buffer_clear(&removed);
    (void)system_array_unique(&rooms->claims, ASSAY_ID_SIZE,
                              assay_envelope_compare_ids);
    return err == ASSAY_OK ? assay_buffer_err(&rooms->claims) : err;
}

static bool has_removal(struct rooms *rooms, const struct assay_id *id)
{
    struct store_row row;

    if (store_view_by_id(rooms->now.view, id, &row) != ASSAY_OK) {
        return false;
    }
    return row.is_erased ||
           (rooms->claims.len > 0 &&
            bsearch(id, rooms->claims.data, rooms->claims.len / sizeof(*id),
                    sizeof(*id), assay_envelope_compare_ids) != NULL) ||
           (store_visibility_gives_body(&rooms->uncovered, &row.record) &&
            !store_visibility_gives_body(&rooms->now, &row.record));
}

/* Finds the first step of a path that is a whole id. */
static bool read_id(const char *path, struct assay_id *id_out,
                    char text_out[ASSAY_ID_TEXT_MAX])
{
    struct assay_id_prefix id;

    for (const char *step = path; *step == '/';) {
        const size_t len = strcspn(++step, "/");

        if (assay_id_parse((struct assay_bytes){(const uint8_t *)step, len},
                           &id, NULL) == ASSAY_OK &&
            id.bit_count == 8 * ASSAY_ID_SIZE) {
            memcpy(id_out->hash, id.bytes, ASSAY_ID_SIZE);
            assay_id_format(id.type, id.bytes, text_out);
            return true;
        }
        step += len;
    }
    return false;
}

static enum assay_err find_suspects(struct hold *hold)
{
    const struct present_room *room = hold->update->room;
    struct rooms rooms = {.now = {.ledger = room->ledger, .team = room->team}};
    enum assay_err err =
        store_view_begin(room->ledger, STORE_NOW, &rooms.now.view);

    rooms.uncovered = rooms.now;
    rooms.uncovered.ignores_covers = true;
    if (err == ASSAY_OK) {
        err = find_claims(&rooms);
    }
    for (size_t i = 0; err == ASSAY_OK && i < web_paths_count(&hold->paths);
         i++) {
        struct suspect suspect = {.path = web_paths_at(&hold->paths, i)};
        struct assay_id id;

        suspect.path->is_reached = suspect.path->is_file = true;
        if (read_id(suspect.path->text, &id, suspect.id) &&
            has_removal(&rooms, &id)) {
            SYSTEM_ARRAY_ADD(&hold->suspects, suspect);
        }
        err = rooms.now.err;
    }
    assay_buffer_clear(&rooms.claims);
    store_visibility_clear(&rooms.uncovered);
    store_visibility_clear(&rooms.now);
    store_view_end(rooms.now.view);
    return err == ASSAY_OK ? assay_buffer_err(&hold->suspects) : err;
}

static enum assay_err load(struct hold *hold, const struct web_path *path,
                           struct assay_buffer *content)
{
    struct web_target *target = hold->update->target;
    char name[WEB_FILE_SIZE];

    web_target_name_file(path, name);
    return assay_allow_not_found(target->type->load(target, name, content));
}

static enum assay_err compare(struct hold *hold, struct suspect *suspect)
{
    const struct web_request request = {.method = "GET",
                                        .path = suspect->path->text,
                                        .now_s = hold->update->now_s};
    struct web_response response = {0};
    struct assay_buffer held = {0};
    const enum assay_err err = load(hold, suspect->path, &held);

    web_answer(hold->update->room, &request, &response);
    suspect->is_outdated =
        response.status != 200 ||
        (!web_path_is_saved_file(request.path) &&
         !assay_bytes_equal(assay_buffer_bytes(&held),
                            assay_buffer_bytes(&response.body)));
    web_response_clear(&response);
    assay_buffer_clear(&held);
    return err;
}

static int compare_texts(const void *left, const void *right)
{
    return strcmp(left, right);
}

/* ids has the texts of the outdated files' ids. */
static enum assay_err mark_if_naming(struct hold *hold, struct web_path *path,
                                     const struct assay_buffer *ids)
{
    struct assay_buffer held = {0};
    const enum assay_err err =
        web_path_is_saved_file(path->text) ? ASSAY_OK : load(hold, path, &held);
    const struct assay_bytes text = assay_buffer_bytes(&held);

    /* A desk's feed of ClaimReview has no ids. */
    path->is_file = strcmp(strrchr(path->text, '/'), "/feed.json") != 0;
    for (size_t at = 0; at < ids->len && path->is_file;
         at += ASSAY_ID_TEXT_MAX) {
        path->is_file =
            assay_ascii_find(text, 0, (const char *)ids->data + at) == text.len;
    }
    assay_buffer_clear(&held);
    return err;
}

static enum assay_err remove_outdated(struct hold *hold)
{
    struct suspect *suspects = system_array_items(&hold->suspects);
    const size_t count = hold->suspects.len / sizeof(*suspects);
    struct assay_buffer ids = {0};
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = compare(hold, &suspects[i]);
        if (suspects[i].is_outdated) {
            SYSTEM_ARRAY_ADD(&ids, suspects[i].id);
        }
    }
    (void)system_array_unique(&ids, ASSAY_ID_TEXT_MAX, compare_texts);
    err = err == ASSAY_OK ? assay_buffer_err(&ids) : err;
    for (size_t i = 0;
         err == ASSAY_OK && ids.len > 0 && i < web_paths_count(&hold->paths);
         i++) {
        err = mark_if_naming(hold, web_paths_at(&hold->paths, i), &ids);
    }
    assay_buffer_clear(&ids);
    for (size_t i = 0; i < count; i++) {
        suspects[i].path->is_file = true;
    }
    if (err == ASSAY_OK) {
        err = web_target_prune(hold->update->target, &hold->paths);
    }
    for (size_t i = 0; i < count; i++) {
        suspects[i].path->is_file = !suspects[i].is_outdated;
    }
    return err == ASSAY_OK
               ? web_target_prune(hold->update->target, &hold->paths)
               : err;
}

enum assay_err web_hold_run(struct web_update *update)
{
    struct web_target *target = update->target;
    struct hold hold = {.update = update};

    web_paths_init(&hold.paths);
    store_memo_remove(update->room->ledger, target->name);
    enum assay_err err = target->type->read_list(target, &hold.paths, false);

    if (err == ASSAY_OK) {
        err = find_suspects(&hold);
    }
    if (err == ASSAY_OK) {
        err = remove_outdated(&hold);
    }
    update->written_count = update->unchanged_count = 0;
    update->removed_count = target->removed_count;
    assay_buffer_clear(&hold.suspects);
    web_paths_clear(&hold.paths);
    return err;
}
