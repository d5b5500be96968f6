/* SPDX-License-Identifier: Apache-2.0 */
#include "files.h"

#include "../captures/capture_stage.h"
#include "../lists.h"
#include "../refs.h"
#include "../teams/own_teams_cache.h"
#include "../teams/restored.h"
#include "../write/batch_internal.h"
#include "protocol/kinds/capture.h"
#include "system/array.h"
#include "system/aside.h"
#include "system/tree.h"

#define NOTE_SIZE (2 * sizeof(uint64_t))

/* Bounds the work for an address that is saved daily. */
#define EARLIER_COPIES_MAX 256

/* The same for a claim that was reworded again and again. */
#define WORDINGS_MAX 64

static bool is_named(struct store_view *view, const struct assay_id *id,
                     enum assay_kind kind)
{
    uint64_t count = 0;

    return id != NULL &&
           store_refs_count(view, id, kind, 0, 1, &count) == ASSAY_OK &&
           count > 0;
}

static size_t count_hashes(struct assay_buffer *hashes)
{
    return system_array_unique(hashes, ASSAY_HASH_SIZE, store_captures_compare);
}

static bool is_followed(struct store_view *view,
                        const struct assay_record *record,
                        const struct store_teams *followed)
{
    struct store_log log;

    return store_log_find(view, assay_record_log(record), &log) == ASSAY_OK &&
           store_teams_have(followed, &log.team);
}

static bool is_named_by(struct store_view *view, const struct assay_id *id,
                        const struct store_teams *followed)
{
    static const enum assay_kind kinds[] = {
        ASSAY_KIND_VERDICT, ASSAY_KIND_SOURCE, ASSAY_KIND_CLAIM,
        ASSAY_KIND_LINK, ASSAY_KIND_CHALLENGE};
    struct assay_record namer;

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        uint64_t lsn = 0;

        while (store_refs_peek(view, id, kinds[i], &lsn, &namer) == ASSAY_OK) {
            if (is_followed(view, &namer, followed)) {
                return true;
            }
        }
    }
    return false;
}

/* Goes from a source to its claim, and from a wording to the one before. */
static bool concerns(struct store_view *view, struct store_row row,
                     const struct store_teams *followed)
{
    for (size_t step = 0; step < WORDINGS_MAX; step++) {
        const struct assay_id *next = assay_record_about(
            &row.record, row.record.payload.kind == ASSAY_KIND_SOURCE
                             ? ASSAY_REL_ON
                             : ASSAY_REL_REPLACES);

        if (is_followed(view, &row.record, followed) ||
            is_named_by(view, &row.record.id, followed)) {
            return true;
        }
        if (next == NULL) {
            return false;
        }
        const struct assay_id id = *next;

        if (store_view_by_id(view, &id, &row) != ASSAY_OK) {
            return false;
        }
    }
    return false;
}

static bool is_cited_in(struct store_view *view, const struct assay_id *id,
                        enum assay_kind kind,
                        const struct store_teams *followed)
{
    struct store_row row;
    uint64_t lsn = 0;

    if (id == NULL || followed == NULL) {
        return is_named(view, id, kind);
    }
    while (store_refs_next(view, id, kind, &lsn, &row) == ASSAY_OK) {
        if (concerns(view, row, followed)) {
            return true;
        }
    }
    return false;
}

static bool is_cited(struct store_view *view, const struct assay_id *id,
                     const struct store_teams *followed)
{
    return is_cited_in(view, id, ASSAY_KIND_SOURCE, followed) ||
           is_cited_in(view, id, ASSAY_KIND_CLAIM, followed);
}

static bool has_cited_post(struct store_view *view, const struct assay_id *id,
                           const struct store_teams *followed)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(view, id, ASSAY_KIND_CAPTURE, &lsn, &row) ==
           ASSAY_OK) {
        if (assay_record_names(&row.record, ASSAY_REL_POST_OF, id) &&
            is_cited(view, &row.record.id, followed)) {
            return true;
        }
    }
    return false;
}

bool store_files_is_cited_for(struct store_view *view,
                              const struct assay_record *capture,
                              const struct store_teams *followed)
{
    const struct assay_id *page =
        assay_record_about(capture, ASSAY_REL_BELONGS_TO);

    return is_cited(view, &capture->id, followed) ||
           is_cited(view, page, followed) ||
           has_cited_post(view, page != NULL ? page : &capture->id, followed);
}

bool store_files_is_cited(struct store_view *view,
                          const struct assay_record *capture)
{
    return store_files_is_cited_for(view, capture, NULL);
}

/* With needs_post, only a quoted post or its thread counts as earlier. */
static bool has_earlier_copy(struct store_view *view,
                             const struct assay_record *capture,
                             bool needs_post)
{
    struct assay_capture about;
    struct store_row row;
    uint64_t lsn = 0;

    if (capture->body.data == NULL ||
        assay_capture_read(capture->body, &about, NULL) != ASSAY_OK ||
        about.url.len == 0 || assay_capture_is_media(about.media_type)) {
        return false;
    }
    const struct store_list_query query = {.list = STORE_LIST_URL,
                                           .text = about.url};
    for (size_t i = 0; i < EARLIER_COPIES_MAX &&
                       store_list_next(view, &query, &lsn, &row) == ASSAY_OK;
         i++) {
        const struct assay_id *id = &row.record.id;
        const bool fits =
            !needs_post ||
            assay_record_about(&row.record, ASSAY_REL_POST_OF) != NULL;

        if (row.record.payload.time_s <= capture->payload.time_s &&
            ((fits && is_named(view, id, ASSAY_KIND_SOURCE)) ||
             has_cited_post(view, id, NULL))) {
            return true;
        }
    }
    return false;
}

bool store_files_is_newer_copy(struct store_view *view,
                               const struct assay_record *capture)
{
    const struct assay_id *id =
        assay_record_about(capture, ASSAY_REL_BELONGS_TO);
    struct store_row page;

    if (id == NULL) {
        return has_earlier_copy(view, capture, false);
    }
    /* A post may be only in the service's answers, which are a part. */
    return store_view_by_id(view, id, &page) == ASSAY_OK &&
           has_earlier_copy(view, &page.record, true);
}

/* If neither keys nor its backup tell a ledger's teams, any may be its own. */
static bool is_own_team(struct store_view *view, const struct store_teams *own,
                        const struct assay_id *team)
{
    return store_teams_have(own, team) || store_restored_was_own(view, team) ||
           (own->count == 0 &&
            store_restored_was_own(view, &(struct assay_id){}));
}

/* all gets the hashes of own, too. Without a desk, the ledger's own teams are
 * meant. Finding them reads every key, so it waits until a file is missing. */
static enum assay_err find_missing(struct store_view *view,
                                   const struct assay_id *desk,
                                   struct assay_buffer *own,
                                   struct assay_buffer *all)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_CAPTURE};
    uint8_t hash[ASSAY_HASH_SIZE];
    struct store_log log;
    struct store_row row;
    struct store_teams teams = {NULL, 0};
    bool has_teams = desk != NULL;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = store_list_next(view, &query, &lsn, &row)) == ASSAY_OK) {
        if (!store_erase_bytes_of(&row.record, hash) ||
            store_captures_has(view->ledger, hash)) {
            continue;
        }
        if (!has_teams && (err = store_own_teams_cached(view->ledger, view,
                                                        &teams)) != ASSAY_OK) {
            break;
        }
        has_teams = true;
        const bool is_own =
            store_log_find(view, assay_record_log(&row.record), &log) ==
                ASSAY_OK &&
            (desk != NULL ? assay_id_equal(desk, &log.team)
                          : is_own_team(view, &teams, &log.team));
        if (is_own) {
            SYSTEM_ARRAY_ADD(own, hash);
        }
        if (is_own || store_files_is_cited(view, &row.record)) {
            SYSTEM_ARRAY_ADD(all, hash);
        }
    }
    store_teams_clear(&teams);
    all->has_failed |= own->has_failed;
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(all) : err;
}

enum assay_err
store_files_count_missing(struct store_ledger *ledger,
                          struct store_files_missing *missing_out)
{
    struct store_view *view = NULL;
    struct assay_buffer own = {0};
    struct assay_buffer all = {0};
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = find_missing(view, NULL, &own, &all);
    }
    if (err == ASSAY_OK) {
        missing_out->own = count_hashes(&own);
        missing_out->others = count_hashes(&all) - missing_out->own;
    }
    assay_buffer_clear(&own);
    assay_buffer_clear(&all);
    store_view_end(view);
    return err;
}

enum assay_err store_files_count_missing_of(struct store_view *view,
                                            const struct assay_id *desk,
                                            uint64_t *count_out)
{
    struct assay_buffer own = {0};
    struct assay_buffer all = {0};
    const enum assay_err err = find_missing(view, desk, &own, &all);

    if (err == ASSAY_OK) {
        *count_out = count_hashes(&own);
    }
    assay_buffer_clear(&own);
    assay_buffer_clear(&all);
    return err;
}

enum assay_err
store_files_note_missing(struct store_ledger *ledger,
                         const struct store_files_missing *missing)
{
    const struct store_files_missing noted =
        store_files_noted_missing(ledger->dir);
    uint8_t note[NOTE_SIZE];

    if (noted.own == missing->own && noted.others == missing->others) {
        return ASSAY_OK;
    }
    store_put_u64(note, missing->own);
    store_put_u64(note + sizeof(uint64_t), missing->others);
    return system_aside_replace(ledger->dir_fd, STORE_PATH_MISSING,
                                (struct assay_bytes){note, sizeof(note)});
}

struct store_files_missing store_files_noted_missing(const char *dir)
{
    struct store_files_missing missing = {0, 0};
    uint8_t note[NOTE_SIZE];
    struct stat status;
    size_t len = 0;
    int folder = -1;
    int fd = -1;

    if (system_tree_open(dir, false, &folder) == ASSAY_OK &&
        system_files_open(folder, STORE_PATH_MISSING, &fd, &status) ==
            ASSAY_OK &&
        system_files_read(fd, note, sizeof(note), &len) == ASSAY_OK &&
        len == sizeof(note)) {
        missing.own = store_get_u64(note);
        missing.others = store_get_u64(note + sizeof(uint64_t));
    }
    system_files_close(fd);
    system_files_close(folder);
    return missing;
}
