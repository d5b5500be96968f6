/* SPDX-License-Identifier: Apache-2.0 */
#include "takedown_notes.h"

#include "../captures/appended.h"
#include "../teams/choices.h"
#include "system/array.h"
#include "system/files.h"
#include "system/temporary.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

/* Other notes begin with a tag of the table local. */
#define TAKEDOWN_NOTE 255

/* The reason of a stand-in's hiding, which the takedown's id follows. */
/* What a note has in place of a reason (docs/engineers/store.md). */
struct fields {
    uint8_t tag;
    uint8_t is_foreign;
    struct assay_id record;
    struct assay_id team;
};

_Static_assert(sizeof(struct fields) == 2 + 2 * ASSAY_ID_SIZE, "no padding");

static enum assay_err add(struct store_erasures *list,
                          const struct store_stand_in *stand_in)
{
    const struct fields fields = {TAKEDOWN_NOTE, stand_in->is_foreign,
                                  stand_in->record, stand_in->takedown.team};
    const struct store_erased note = {
        .id = stand_in->takedown.id,
        .at_s = stand_in->takedown.time_s,
        .reason = {(const uint8_t *)&fields, sizeof(fields)}};

    return store_erasures_add(list, &note);
}

enum assay_err store_takedown_notes_add(struct store_erasures *list,
                                        struct store_view *view)
{
    struct assay_buffer found = {0};
    enum assay_err err = store_stand_ins_list(view, &found);
    const struct store_stand_in *all = system_array_items(&found);

    for (size_t i = 0; err == ASSAY_OK && i < found.len / sizeof(*all); i++) {
        err = add(list, &all[i]);
    }
    assay_buffer_clear(&found);
    return err;
}

static enum assay_err copy_database(int from, const char *dir)
{
    int folder = -1;
    enum assay_err err =
        system_files_subfolder(dir, STORE_PATH_DB, true, &folder);

    if (err != ASSAY_OK) {
        return err;
    }
    const int to = openat(folder, "../" STORE_PATH_DATA,
                          O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

    err = to < 0 ? system_files_err(errno)
                 : store_appended_copy_database(
                       &(struct store_appended){.fd = from}, to, &(bool){});
    system_files_close(to);
    system_files_close(folder);
    return err;
}

static enum assay_err add_copy(struct store_erasures *list, int from,
                               const char *dir)
{
    struct store_ledger *ledger = NULL;
    struct store_view *view = NULL;
    enum assay_err err = copy_database(from, dir);

    if (err == ASSAY_OK) {
        err = store_ledger_open(dir, STORE_WRITE, &ledger, NULL);
    }
    if (err == ASSAY_OK) {
        err = store_view_begin(ledger, STORE_NOW, &view);
    }
    if (err == ASSAY_OK) {
        err = store_takedown_notes_add(list, view);
    }
    store_view_end(view);
    store_ledger_close(ledger);
    return err;
}

enum assay_err store_takedown_notes_add_backup(struct store_erasures *list,
                                               int folder, const char *name)
{
    struct stat status;
    char *dir = NULL;
    int from = -1;
    enum assay_err err = system_files_open(folder, name, &from, &status);

    if (err == ASSAY_OK &&
        system_temporary_folder("takedowns", &dir) != ASSAY_OK) {
        err = ASSAY_E_FULL;
    }
    if (err == ASSAY_OK) {
        err = add_copy(list, from, dir);
        const enum assay_err removed = system_temporary_remove(dir);

        err = err == ASSAY_OK ? removed : err;
    }
    free(dir);
    system_files_close(from);
    return err;
}

bool store_takedown_notes_read(struct store_view *view,
                               const struct store_erased *entry,
                               struct store_stand_in *stand_in_out)
{
    struct fields fields;
    struct store_row row;

    if (entry->reason.len != sizeof(fields) ||
        entry->reason.data[0] != TAKEDOWN_NOTE ||
        store_view_by_id(view, &entry->id, &row) == ASSAY_OK) {
        return false;
    }
    memcpy(&fields, entry->reason.data, sizeof(fields));
    *stand_in_out =
        (struct store_stand_in){.takedown = {.id = entry->id,
                                             .team = fields.team,
                                             .time_s = entry->at_s},
                                .record = fields.record,
                                .is_foreign = fields.is_foreign != 0};
    return true;
}

enum assay_err store_takedown_notes_take(struct store_batch *batch,
                                         const struct store_stand_in *stand_in)
{
    struct store_view *view = store_batch_view(batch);
    const struct assay_id *team = &stand_in->takedown.team;
    char reason[sizeof(STORE_CHOICE_STAND_IN) + ASSAY_ID_TEXT_MAX] =
        STORE_CHOICE_STAND_IN;

    assay_id_format(ASSAY_ID_RECORD, stand_in->takedown.id.hash,
                    reason + strlen(STORE_CHOICE_STAND_IN));
    const struct store_decision hiding = {.sort = STORE_DECISION_HIDDEN,
                                          .id = stand_in->record,
                                          .at_s = stand_in->takedown.time_s,
                                          .is_on = true,
                                          .value = assay_bytes_of(reason)};
    struct store_decision heard = hiding;

    if (!stand_in->is_foreign) {
        return store_choice_take(batch, STORE_CHOICE_HIDDEN, &hiding);
    }
    if (store_heard_get(view, team, &heard) == ASSAY_OK &&
        !store_decision_is_later(&hiding, &heard)) {
        return ASSAY_OK;
    }
    return store_heard_put(view, team, &hiding);
}

/* Whether a hiding stands in for a takedown that the ledger has by now. */
static bool is_relieved(struct store_view *view, struct assay_bytes reason)
{
    const size_t len = strlen(STORE_CHOICE_STAND_IN);
    struct assay_id_prefix named;
    struct assay_id id;
    struct store_row row;

    if (reason.len <= len ||
        memcmp(reason.data, STORE_CHOICE_STAND_IN, len) != 0 ||
        assay_id_parse(
            (struct assay_bytes){reason.data + len, reason.len - len}, &named,
            nullptr) != ASSAY_OK) {
        return false;
    }
    memcpy(id.hash, named.bytes, ASSAY_ID_SIZE);
    return store_view_by_id(view, &id, &row) == ASSAY_OK;
}

static enum assay_err end_heard(struct store_view *view,
                                const struct assay_id *desk)
{
    struct store_decision heard = {.sort = STORE_DECISION_HIDDEN};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_heard_next(view, desk, &heard)) == ASSAY_OK) {
        if (heard.is_on && is_relieved(view, heard.value)) {
            err = store_heard_put(
                view, desk,
                &(struct store_decision){.sort = STORE_DECISION_HIDDEN,
                                         .id = heard.id,
                                         .at_s = heard.at_s + 1});
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err store_takedown_notes_end(struct store_batch *batch)
{
    struct store_view *view = store_batch_view(batch);
    struct store_choice hiding = {};
    struct assay_id desk = {};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_choice_next(view, STORE_CHOICE_HIDDEN, &hiding)) ==
               ASSAY_OK) {
        if (is_relieved(view, hiding.value)) {
            err = store_choice_remove(batch, STORE_CHOICE_HIDDEN, &hiding.id);
        }
    }
    err = assay_allow_not_found(err);
    while (err == ASSAY_OK &&
           (err = store_heard_next_desk(view, &desk)) == ASSAY_OK) {
        err = end_heard(view, &desk);
    }
    return assay_allow_not_found(err);
}
