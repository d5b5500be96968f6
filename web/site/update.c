/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A run goes through all files after a change of members, names, trust or the
 * room's choices, and after hiding or erasing. It also does so after an
 * upgrade, a reboot or an interrupted run, and if it can't write to the
 * ledger's folder. Pages that were taken down or corrected then come first,
 * even if that happens during the run.
 */
#include "update.h"

#include "../html/look.h"
#include "../html/messages.h"
#include "../html/preview.h"
#include "crawl.h"
#include "notes.h"
#include "protocol/key.h"
#include "search/index/maintenance.h"
#include "store/memo.h"
#include "store/reads.h"
#include "store/teams/own_teams_cache.h"
#include "store/watch.h"
#include "system/array.h"
#include "system/files.h"

#include <pthread.h>
#include <sodium.h>
#include <stdatomic.h>

/* With more new records, little is spared. */
#define RECORDS_MAX 200000

/* Bits of the filter through which all inputs of all files go. */
#define FILTER_BITS ((size_t)1 << 20)

struct run {
    struct web_update *update;
    struct web_target *target;
    struct web_crawl crawl;
    struct web_paths paths;
    struct web_notes notes;
    struct assay_bytes notes_memory;
    struct store_changes changes;
    bool owes_pass; /* Anything may have changed during the pass over all. */
    pthread_mutex_t lock; /* For the watch and made_count. */
    uint64_t made_count;
    atomic_bool is_disk_full;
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
static void find_setting(const struct present_room *room,
                         struct store_view *view,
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

/* Takes the notes away, so that a run that breaks off leaves none. */
static enum assay_err recall(struct run *run)
{
    const struct present_room *room = run->update->room;
    struct web_target *target = run->target;
    struct store_view *view = NULL;
    uint8_t setting[ASSAY_HASH_SIZE];
    const enum assay_err err = store_view_begin(room->ledger, STORE_NOW, &view);

    if (err != ASSAY_OK) {
        return err;
    }
    find_setting(room, view, setting);
    store_view_end(view);
    const bool has_notes =
        !target->is_new &&
        web_notes_load(room->ledger, target->name, &run->notes, &run->paths,
                       &run->notes_memory);
    const bool has_same_list =
        has_notes && target->type->stamp(target) == run->notes.list_stamp;

    store_memo_remove(room->ledger, target->name);
    if (has_same_list && !run->update->is_full &&
        memcmp(setting, run->notes.setting, sizeof(setting)) == 0 &&
        target->type->is_as_left(target, &run->paths)) {
        return ASSAY_OK;
    }
    for (size_t i = 0; i < web_paths_count(&run->paths); i++) {
        web_paths_at(&run->paths, i)->is_current = false;
    }
    run->notes = (struct web_notes){.list_stamp = 0};
    memcpy(run->notes.setting, setting, sizeof(setting));
    randombytes_buf(&run->notes.generation, sizeof(run->notes.generation));
    return target->type->read_list(target, &run->paths,
                                   has_notes && !has_same_list);
}

static enum assay_err find_changes(struct run *run)
{
    struct store_ledger *ledger = run->update->room->ledger;
    struct store_view *view = NULL;
    const uint64_t last_lsn = run->notes.checkpoint.last_lsn;

    run->changes.inputs.len = 0;
    run->changes.is_all = false;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        run->crawl.commits = store_view_commits(view);
        err = store_changes_since(view, &run->notes.checkpoint, RECORDS_MAX,
                                  &run->changes);
    }
    if (err == ASSAY_OK && run->changes.is_all) {
        err = store_changes_add_takedowns(view, &run->changes);
    }
    store_view_end(view);
    store_file_stamps_update(ledger, &run->notes.files, &run->changes);
    /* From nothing, all files are made: no need to list each claim. */
    const uint64_t since =
        last_lsn != 0 ? last_lsn : run->notes.checkpoint.last_lsn;

    return err == ASSAY_OK
               ? search_index_add_changes(ledger, since, &run->changes)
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

/* On a full disk the run goes on, so that all that must go is deleted. It fails
 * at its end. */
static enum assay_err defer_full(struct run *run, enum assay_err err)
{
    if (err != ASSAY_E_FULL || run->target->is_new) {
        return err;
    }
    run->is_disk_full = true;
    return ASSAY_OK;
}

static enum assay_err put(void *context, struct web_path *path,
                          const struct web_response *content)
{
    struct run *run = context;

    (void)pthread_mutex_lock(&run->lock);
    const enum assay_err err =
        store_watch_tell(run->update->watch, run->made_count++, 0);

    (void)pthread_mutex_unlock(&run->lock);
    return err == ASSAY_OK
               ? defer_full(run, web_target_put(run->target, path, content))
               : err;
}

static enum assay_err write_marked(struct run *run)
{
    const enum assay_err err = web_crawl_run(&run->crawl, &run->paths);

    return err == ASSAY_OK
               ? defer_full(run, web_target_prune(run->target, &run->paths))
               : err;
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

/* Corrections and takedowns that come meanwhile don't wait for the end. */
static enum assay_err write_all(struct run *run)
{
    for (size_t i = 0; i < web_paths_count(&run->paths); i++) {
        web_paths_at(&run->paths, i)->is_unchecked = true;
    }
    enum assay_err err = write_marked(run);

    while (err == ASSAY_OK && run->crawl.is_cut) {
        err = find_changes(run);
        run->owes_pass |= run->changes.is_all;
        err = err == ASSAY_OK ? mark_changed(run) : err;
        /* First only what has changed, then the rest of the pass. */
        err = err == ASSAY_OK ? write_marked(run) : err;
        run->crawl.is_cut = false;
        err = err == ASSAY_OK ? write_marked(run) : err;
    }
    return err;
}

/* If anything may have changed, corrections and takedowns still go first. */
static enum assay_err write_changes(struct run *run, bool has_notes)
{
    enum assay_err err = mark_changed(run);

    if (run->target->type->begin != NULL) {
        run->target->type->begin(run->target, &run->paths);
    }
    if (run->notes.has_plain_previews) {
        mark_a_preview(run);
    }
    web_target_offer_previews(run->target, &run->paths,
                              run->update->room->previews);
    if (err == ASSAY_OK) {
        err = write_marked(run);
    }
    const bool can_draw =
        web_previews_missing(run->update->room->previews) == NULL;

    run->changes.is_all |= run->notes.has_plain_previews && can_draw;
    run->notes.has_plain_previews = !can_draw;
    return err == ASSAY_OK && has_notes && run->changes.is_all ? write_all(run)
                                                               : err;
}

/* A choice made during the run may be in some files, and be undone before the
 * next run. That one must then go through all. */
static void note_late_choices(struct run *run)
{
    struct store_checkpoint now = run->notes.checkpoint;
    struct store_view *view = NULL;

    if (run->owes_pass ||
        store_view_begin(run->update->room->ledger, STORE_NOW, &view) !=
            ASSAY_OK ||
        store_changes_since(view, &now, 0, &run->changes) != ASSAY_OK ||
        memcmp(now.choices, run->notes.checkpoint.choices,
               sizeof(now.choices)) != 0) {
        memset(run->notes.checkpoint.choices, 0, sizeof(now.choices));
    }
    store_view_end(view);
}

/* So that after a store's failure takedowns still go first. */
static void keep_unfinished(struct run *run)
{
    for (size_t i = 0; i < web_paths_count(&run->paths); i++) {
        struct web_path *path = web_paths_at(&run->paths, i);

        run->owes_pass |= path->is_unchecked;
        path->is_reached = true;
    }
    run->owes_pass |= run->changes.is_all;
}

static void finish(struct run *run)
{
    struct web_update *update = run->update;

    update->removed_count = run->target->removed_count;
    update->written_count = update->unchanged_count = 0;
    for (size_t i = 0; i < web_paths_count(&run->paths); i++) {
        const struct web_path *path = web_paths_at(&run->paths, i);

        update->written_count += path->is_listed && path->is_written;
        update->unchanged_count += path->is_listed && !path->is_written;
    }
    note_late_choices(run);
    run->notes.list_stamp = run->target->type->stamp(run->target);
    web_notes_save(update->room->ledger, run->target->name, &run->notes,
                   &run->paths);
}

enum assay_err web_update_run(struct web_update *update)
{
    struct run run = {.update = update,
                      .target = update->target,
                      .crawl = {.room = update->room,
                                .now_s = update->now_s,
                                .thread_count = update->target->thread_count,
                                .take = put,
                                .context = &run},
                      .lock = PTHREAD_MUTEX_INITIALIZER};

    web_paths_init(&run.paths);
    enum assay_err err = recall(&run);

    run.crawl.earlier =
        (struct web_earlier_file){.folder = run.target->fd,
                                  .site = run.target->name,
                                  .generation = run.notes.generation};
    if (err == ASSAY_OK) {
        err = find_changes(&run);
    }
    if (err == ASSAY_OK) {
        err = write_changes(&run, run.notes.list_stamp != 0);
        if (err == ASSAY_OK && run.is_disk_full) {
            err = ASSAY_E_FULL;
        }
        if (err == ASSAY_OK && run.crawl.damaged.count > 0) {
            update->has_met_damage = true;
            store_reads_note_damaged(&run.crawl.damaged);
            err = ASSAY_E_CORRUPT;
        }
        if (err == ASSAY_E_REMOTE) {
            keep_unfinished(&run);
        }
        if (err == ASSAY_OK || err == ASSAY_E_REMOTE) {
            finish(&run);
        }
    }
    assay_buffer_clear(&run.changes.inputs);
    web_paths_clear(&run.paths);
    store_memo_unmap(run.notes_memory);
    return err;
}
