/* SPDX-License-Identifier: Apache-2.0 */
#include "same_file.h"

#include "formats/quote/phrases.h"
#include "notes.h"
#include "protocol/kinds/capture.h"
#include "protocol/reading/ascii.h"
#include "store/chain/wordings.h"
#include "store/fact_check/belonging.h"
#include "store/fact_check/parts.h"
#include "store/lists.h"
#include "store/public/removal.h"

struct finding {
    struct store_walk walk;
    const struct assay_id *team;
    struct blackout_same_file *same;
};

const struct assay_id *blackout_taken_from(const struct assay_record *file)
{
    const struct assay_id *original =
        assay_record_about(file, ASSAY_REL_EDITED_FROM);

    return original != NULL ? original
                            : assay_record_about(file, ASSAY_REL_POST_OF);
}

struct extension {
    struct store_walk walk;
    const struct assay_id *team;
    struct store_lsn_set *files; /* It grows while it is read. */
    struct store_lsn_set listed; /* Captures that a list by hash had. */
    bool only_twins;
};

static bool read_capture(const struct assay_record *file,
                         struct assay_capture *about_out)
{
    return file->body.data != NULL &&
           assay_capture_read(file->body, about_out, NULL) == ASSAY_OK;
}

static void add_file(struct extension *extension, const struct store_row *row)
{
    struct store_walk *walk = &extension->walk;
    struct store_stage stage;

    if (row->record.payload.kind == ASSAY_KIND_CAPTURE &&
        !store_lsn_set_has(extension->files, row->lsn) &&
        store_walk_ok(walk, store_stage_of(walk->view, row, &stage)) &&
        blackout_may_know(extension->team, &stage)) {
        store_walk_ok(walk, store_lsn_set_add(extension->files, row->lsn));
    }
}

static void add_same_bytes(struct extension *extension, const uint8_t *sha256)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_walk *walk = &extension->walk;
    struct store_row row;
    uint64_t lsn = 0;

    memcpy(query.id.hash, sha256, ASSAY_HASH_SIZE);
    while (
        store_walk_ok(walk, store_list_next(walk->view, &query, &lsn, &row)) &&
        !store_lsn_set_has(&extension->listed, lsn)) {
        store_walk_ok(walk, store_lsn_set_add(&extension->listed, lsn));
        add_file(extension, &row);
    }
}

/* Texts that are taken from unrelated files may be equal, such as the note
 * which says that a file is private. */
static void add_related(struct extension *extension,
                        const struct assay_record *file)
{
    const struct assay_id *whole = blackout_taken_from(file);
    struct store_walk *walk = &extension->walk;
    struct assay_capture about = {};
    struct store_row row;
    uint64_t lsn = 0;

    if (read_capture(file, &about) &&
        (whole == NULL || !assay_capture_is_text(about.media_type))) {
        add_same_bytes(extension, about.sha256);
    }
    if (whole != NULL &&
        (!extension->only_twins || about.derived == ASSAY_DERIVED_CONVERTED) &&
        store_walk_ok(walk, store_view_by_id(walk->view, whole, &row))) {
        add_file(extension, &row);
    }
    while (store_walk_next(walk, &file->id, ASSAY_KIND_CAPTURE, &lsn, &row)) {
        if (extension->only_twins ? store_parts_is_unedited_copy(&row.record)
                                  : blackout_taken_from(&row.record) != NULL) {
            add_file(extension, &row);
        }
    }
}

static enum assay_err extend(struct extension extension)
{
    struct store_view *view = extension.walk.view;
    const struct store_lsn_set *files = extension.files;
    struct store_row row;

    store_walk_ok(
        &extension.walk,
        store_lsn_set_init(&extension.listed, store_view_last_lsn(view)));
    for (size_t i = 0; extension.walk.err == ASSAY_OK && i < files->count;
         i++) {
        if (store_walk_ok(&extension.walk,
                          store_view_by_lsn(view, files->list[i], &row))) {
            add_related(&extension, &row.record);
        }
    }
    store_lsn_set_clear(&extension.listed);
    return extension.walk.err;
}

enum assay_err blackout_same_file_extend(struct store_view *view,
                                         const struct assay_id *team,
                                         struct store_lsn_set *files)
{
    return extend(
        (struct extension){.walk.view = view, .team = team, .files = files});
}

enum assay_err blackout_same_file_add_twins(struct store_view *view,
                                            const struct assay_id *team,
                                            struct store_lsn_set *files)
{
    return extend((struct extension){
        .walk.view = view, .team = team, .files = files, .only_twins = true});
}

static void add_check(struct finding *finding, const struct assay_id *user,
                      bool is_picture)
{
    struct store_walk *walk = &finding->walk;
    struct blackout_same_file *same = finding->same;
    struct store_wordings wordings;
    struct assay_id claim;
    struct store_row row;

    if (!store_walk_ok(walk,
                       store_removal_claim_of(walk->view, user, &claim)) ||
        !store_walk_ok(walk, store_wordings_find(walk->view, &claim,
                                                 STORE_FOR_DESK, &wordings)) ||
        !store_walk_ok(walk,
                       store_view_by_id(walk->view, &wordings.current, &row))) {
        return;
    }
    if (is_picture) {
        store_walk_ok(walk, store_lsn_set_add(&same->pictured, row.lsn));
    }
    if (store_lsn_set_has(&same->checks, row.lsn)) {
        return;
    }
    store_walk_ok(walk, store_lsn_set_add(&same->checks, row.lsn));
    for (size_t i = 0; i < wordings.all.count; i++) {
        blackout_notes_load(walk->view, finding->team,
                            &wordings.all.claims[i].id, &same->phrases);
    }
}

static void add_checks(struct finding *finding, const struct assay_id *file,
                       bool is_picture)
{
    struct store_row row;

    for (uint64_t kind = ASSAY_KIND_CLAIM; kind <= ASSAY_KIND_SOURCE; kind++) {
        uint64_t lsn = 0;

        while (store_walk_next(&finding->walk, file, kind, &lsn, &row)) {
            if (blackout_is_of_team(finding->walk.view, &row.record,
                                    finding->team)) {
                add_check(finding, &row.record.id, is_picture);
            }
        }
    }
}

static void add_uses(struct finding *finding, const struct assay_record *file)
{
    struct assay_capture about;

    blackout_notes_load(finding->walk.view, finding->team, &file->id,
                        &finding->same->phrases);
    add_checks(finding, &file->id,
               read_capture(file, &about) &&
                   assay_ascii_has(about.media_type, 0, "image/"));
}

enum assay_err blackout_same_file_find(struct store_view *view,
                                       const struct assay_id *team,
                                       const struct store_row *capture,
                                       struct blackout_same_file *same_out)
{
    struct finding finding = {{.view = view}, team, same_out};
    const struct store_lsn_set *files = &same_out->files;
    const uint64_t last_lsn = store_view_last_lsn(view);
    struct store_row row;

    *same_out = (struct blackout_same_file){0};
    if (store_lsn_set_init(&same_out->files, last_lsn) != ASSAY_OK ||
        store_lsn_set_init(&same_out->checks, last_lsn) != ASSAY_OK ||
        store_lsn_set_init(&same_out->pictured, last_lsn) != ASSAY_OK) {
        return ASSAY_E_NOMEM;
    }
    store_walk_ok(&finding.walk,
                  store_lsn_set_add(&same_out->files, capture->lsn));
    store_walk_ok(&finding.walk,
                  blackout_same_file_extend(view, team, &same_out->files));
    for (size_t i = 0; i < files->count; i++) {
        if (store_walk_ok(&finding.walk,
                          store_view_by_lsn(view, files->list[i], &row))) {
            add_uses(&finding, &row.record);
        }
    }
    fmt_phrases_drop_repeats(&same_out->phrases);
    store_walk_ok(&finding.walk, assay_buffer_err(&same_out->phrases));
    return finding.walk.err;
}

void blackout_same_file_clear(struct blackout_same_file *same)
{
    store_lsn_set_clear(&same->files);
    store_lsn_set_clear(&same->checks);
    store_lsn_set_clear(&same->pictured);
    assay_buffer_clear(&same->phrases);
}
