/* SPDX-License-Identifier: Apache-2.0 */
#include "update.h"

#include "../html/look.h"
#include "../html/messages.h"
#include "../html/preview.h"
#include "crawl.h"
#include "folder.h"
#include "notes.h"
#include "protocol/key.h"
#include "search/index/maintenance.h"
#include "store/memo.h"
#include "store/teams/own_teams_cache.h"
#include "store/watch.h"
#include "system/array.h"
#include "system/files.h"

#include <sodium.h>
#include <stdio.h>

#define NAME_SIZE 64

/* Files that a run looks at to notice that somebody has changed the folder. */
#define SAMPLE_COUNT 4096

/* With more new records, little is spared. */
#define RECORDS_MAX 200000

/* Bits of the filter through which all inputs of all files go. */
#define FILTER_BITS ((size_t)1 << 20)

struct run {
    struct web_update *update;
    struct web_folder folder;
    struct web_paths paths;
    char notes_name[NAME_SIZE];
    struct web_notes notes;
    struct assay_buffer notes_memory;
    struct store_changes changes;
    pthread_mutex_t lock; /* For the watch and made_count. */
    uint64_t made_count;
};

static void add_text(struct assay_buffer *all, const char *text)
{
    assay_buffer_add(all, assay_bytes_of(text));
    assay_buffer_add_byte(all, text != NULL ? 0 : 1);
}

/* Files are not synced, so notes don't outlast the machine's start. */
static void add_machine(struct assay_buffer *all)
{
    struct stat program = {0};

    all->has_failed |= system_files_load_path("/proc/sys/kernel/random/boot_id",
                                              SIZE_MAX, all) != ASSAY_OK ||
                       stat("/proc/self/exe", &program) != 0;
    SYSTEM_ARRAY_ADD(all, program.st_ino);
    SYSTEM_ARRAY_ADD(all, program.st_mtim);
}

/* A random one, which fits no notes, if something can't be read. */
static void find_setting(const struct web_room *room, struct store_view *view,
                         uint8_t setting_out[ASSAY_HASH_SIZE])
{
    struct assay_buffer all = {0};
    struct store_teams own = {NULL, 0};
    struct web_language language;

    add_machine(&all);
    add_text(&all, room->url);
    add_text(&all, room->title);
    if (room->team != NULL) {
        SYSTEM_ARRAY_ADD(&all, *room->team);
    }
    for (size_t i = 0; web_languages_at(room->languages, i, &language); i++) {
        add_text(&all, language.tag);
        web_language_write(&language, &all);
    }
    all.has_failed |=
        store_own_teams_cached(room->ledger, view, &own) != ASSAY_OK;
    for (size_t i = 0; i < own.count; i++) {
        SYSTEM_ARRAY_ADD(&all, own.ids[i]);
    }
    assay_hash(assay_buffer_bytes(&all), setting_out);
    if (all.has_failed) {
        randombytes_buf(setting_out, ASSAY_HASH_SIZE);
    }
    store_teams_clear(&own);
    assay_buffer_clear(&all);
}

static bool is_as_left(const struct run *run)
{
    const size_t count = web_paths_count(&run->paths);
    const size_t step = count / SAMPLE_COUNT + 1;

    for (size_t i = randombytes_uniform((uint32_t)step); i < count; i += step) {
        const struct web_path *path = web_paths_at(&run->paths, i);

        if (path->is_file &&
            web_folder_stamp(&run->folder, path) != path->stamp) {
            return false;
        }
    }
    return web_folder_stamp(&run->folder, NULL) == run->notes.list_stamp;
}

static void mark_all(struct run *run)
{
    for (size_t i = 0; i < web_paths_count(&run->paths); i++) {
        web_paths_at(&run->paths, i)->is_current = false;
    }
}

/* Takes the notes away, so that a run that breaks off leaves none. */
static enum assay_err recall(struct run *run, struct store_view *view)
{
    const struct web_room *room = run->update->room;
    uint8_t setting[ASSAY_HASH_SIZE];
    struct stat folder = {0};

    (void)fstat(run->folder.fd, &folder);
    (void)snprintf(run->notes_name, NAME_SIZE, "site-%jx-%jx",
                   (uintmax_t)folder.st_dev, (uintmax_t)folder.st_ino);
    find_setting(room, view, setting);
    const bool has_notes =
        !run->folder.is_new &&
        web_notes_load(room->ledger, run->notes_name, &run->notes, &run->paths,
                       &run->notes_memory);

    store_memo_remove(room->ledger, run->notes_name);
    if (has_notes && !run->update->is_full &&
        memcmp(setting, run->notes.setting, sizeof(setting)) == 0 &&
        is_as_left(run)) {
        return ASSAY_OK;
    }
    /* The notes still know which files are ours, should the list be damaged. */
    const bool mends_list = has_notes && web_folder_stamp(&run->folder, NULL) !=
                                             run->notes.list_stamp;
    const enum assay_err err = web_folder_read_list(&run->folder, &run->paths);

    mark_all(run);
    run->notes = (struct web_notes){.list_stamp = 0};
    memcpy(run->notes.setting, setting, sizeof(setting));
    return err == ASSAY_OK && mends_list
               ? web_folder_write_list(&run->folder, &run->paths)
               : err;
}

static enum assay_err find_changes(struct run *run)
{
    struct store_ledger *ledger = run->update->room->ledger;
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = recall(run, view);
    }
    const uint64_t last_lsn = run->notes.checkpoint.last_lsn;

    if (err == ASSAY_OK) {
        err = store_changes_since(view, &run->notes.checkpoint, RECORDS_MAX,
                                  &run->changes);
    }
    if (err == ASSAY_OK && run->changes.is_all) {
        err = store_changes_add_takedowns(view, &run->changes);
    }
    store_view_end(view);
    store_file_stamps_update(ledger, &run->notes.files, &run->changes);
    return err == ASSAY_OK
               ? search_index_add_changes(ledger, last_lsn, &run->changes)
               : err;
}

static bool has_any(struct web_numbers inputs, const uint8_t *filter,
                    const struct assay_buffer *sorted)
{
    for (size_t i = 0; i < inputs.count; i++) {
        const size_t bit = inputs.list[i] % FILTER_BITS;

        if (((unsigned)filter[bit / 8] >> bit % 8 & 1U) != 0 &&
            bsearch(&inputs.list[i], sorted->data,
                    sorted->len / sizeof(uint32_t), sizeof(uint32_t),
                    store_inputs_compare) != NULL) {
            return true;
        }
    }
    return false;
}

static enum assay_err mark_changed(struct run *run)
{
    struct assay_buffer *changed = &run->changes.inputs;
    const uint32_t *inputs = system_array_items(changed);
    const size_t count =
        system_array_unique(changed, sizeof(*inputs), store_inputs_compare);
    uint8_t *filter = calloc(FILTER_BITS / 8, 1);

    if (filter == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < count; i++) {
        filter[inputs[i] % FILTER_BITS / 8] |= (uint8_t)(1U << inputs[i] % 8);
    }
    for (size_t i = 0; i < web_paths_count(&run->paths); i++) {
        struct web_path *path = web_paths_at(&run->paths, i);

        path->is_current =
            path->is_current && !has_any(path->inputs, filter, changed);
    }
    free(filter);
    return assay_buffer_err(changed);
}

static enum assay_err put(void *context, struct web_path *path,
                          const struct web_response *content)
{
    struct run *run = context;

    (void)pthread_mutex_lock(&run->lock);
    const enum assay_err err =
        store_watch_tell(run->update->watch, run->made_count++, 0);

    (void)pthread_mutex_unlock(&run->lock);
    return err == ASSAY_OK ? web_folder_put(&run->folder, path, content) : err;
}

static enum assay_err write_marked(struct run *run)
{
    const enum assay_err err =
        web_crawl(run->update->room, &run->paths, run->update->now_s, put, run);

    return err == ASSAY_OK ? web_folder_prune(&run->folder, &run->paths) : err;
}

/* Makes sure that a run tries to draw. */
static void mark_a_preview(struct run *run)
{
    for (size_t i = 0; i < web_paths_count(&run->paths); i++) {
        struct web_path *path = web_paths_at(&run->paths, i);

        if (strstr(path->text, "/" WEB_LOOK_FOLDER WEB_PREVIEW_NAME) != NULL) {
            path->is_current = false;
        }
    }
}

/* If anything may have changed, corrections and takedowns still go first. */
static enum assay_err write_changes(struct run *run, bool has_notes)
{
    enum assay_err err = mark_changed(run);

    if (run->notes.has_plain_previews) {
        mark_a_preview(run);
    }
    web_folder_offer_previews(&run->folder, &run->paths,
                              run->update->room->previews);
    if (err == ASSAY_OK) {
        err = write_marked(run);
    }
    const bool can_draw =
        web_previews_missing(run->update->room->previews) == NULL;

    run->changes.is_all |= run->notes.has_plain_previews && can_draw;
    run->notes.has_plain_previews = !can_draw;
    if (err != ASSAY_OK || !has_notes || !run->changes.is_all) {
        return err;
    }
    mark_all(run);
    return write_marked(run);
}

/* A choice made during the run may be in some files, and be undone before the
 * next run. That one must then go through all. */
static void note_late_choices(struct run *run)
{
    struct store_checkpoint now = run->notes.checkpoint;
    struct store_view *view = NULL;

    if (store_view_begin(run->update->room->ledger, STORE_NOW, &view) !=
            ASSAY_OK ||
        store_changes_since(view, &now, 0, &run->changes) != ASSAY_OK ||
        memcmp(now.choices, run->notes.checkpoint.choices,
               sizeof(now.choices)) != 0) {
        memset(run->notes.checkpoint.choices, 0, sizeof(now.choices));
    }
    store_view_end(view);
}

static void finish(struct run *run)
{
    struct web_update *update = run->update;

    update->is_new = run->folder.is_new;
    update->removed_count = run->folder.removed_count;
    update->written_count = update->unchanged_count = 0;
    for (size_t i = 0; i < web_paths_count(&run->paths); i++) {
        const struct web_path *path = web_paths_at(&run->paths, i);

        update->written_count += path->is_listed && path->is_written;
        update->unchanged_count += path->is_listed && !path->is_written;
    }
    note_late_choices(run);
    run->notes.list_stamp = web_folder_stamp(&run->folder, NULL);
    web_notes_save(update->room->ledger, run->notes_name, &run->notes,
                   &run->paths);
}

enum assay_err web_update_run(struct web_update *update)
{
    struct run run = {.update = update, .lock = PTHREAD_MUTEX_INITIALIZER};
    enum assay_err err = web_folder_open(&run.folder, update->folder);

    web_paths_init(&run.paths);
    if (err == ASSAY_OK) {
        err = find_changes(&run);
    }
    if (err == ASSAY_OK) {
        err = write_changes(&run, run.notes.list_stamp != 0);
    }
    if (err == ASSAY_OK) {
        finish(&run);
    }
    assay_buffer_clear(&run.changes.inputs);
    web_paths_clear(&run.paths);
    assay_buffer_clear(&run.notes_memory);
    web_folder_close(&run.folder);
    return err;
}
