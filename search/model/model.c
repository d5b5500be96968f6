/* SPDX-License-Identifier: Apache-2.0 */
#include "model.h"

#include "store/contents.h"
#include "store/handle.h"
#include "system/aside.h"
#include "system/files.h"

#include <errno.h>
#include <jansson.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>

#define CHOICE "choice"
#define FORM "{s:I, s:f, s:s, s:s}"

static bool take(char *out, size_t size, const char *text)
{
    return (size_t)snprintf(out, size, "%s", text) < size;
}

/* Earlier versions named a file for llama-server, and saved a choice before
 * they had tried it. */
static enum assay_err read_choice(json_t *object, struct search_choice *choice)
{
    const char *url = NULL;
    const char *name = NULL;
    json_int_t id = 0;
    double baseline = 0;

    if (json_is_false(json_object_get(object, "is_tried"))) {
        return ASSAY_E_NOT_FOUND;
    }
    if (json_string_length(json_object_get(object, "file")) > 0) {
        return ASSAY_E_VERSION;
    }
    if (json_unpack(object, FORM, "id", &id, "baseline", &baseline, "url", &url,
                    "name", &name) != 0 ||
        id <= 0 || baseline >= 1 ||
        !take(choice->url, sizeof(choice->url), url) ||
        !take(choice->name, sizeof(choice->name), name)) {
        return ASSAY_E_MALFORMED;
    }
    choice->id = (uint64_t)id;
    choice->baseline = (float)baseline;
    return ASSAY_OK;
}

enum assay_err search_model_open(struct store_ledger *ledger, bool makes_folder,
                                 struct search_model *model_out)
{
    *model_out = (struct search_model){.folder = -1,
                                       .watch = store_ledger_watcher(ledger)};
    const enum assay_err err =
        system_files_folder(store_ledger_dir_fd(ledger), STORE_PATH_MODEL,
                            makes_folder, &model_out->folder);

    return err == ASSAY_OK ? search_model_load(model_out) : err;
}

void search_model_close(struct search_model *model)
{
    search_table_close(&model->table);
    system_files_close(model->folder);
    model->folder = -1;
}

uint64_t search_model_chosen(struct store_ledger *ledger)
{
    struct search_model model;
    const enum assay_err err = search_model_open(ledger, false, &model);

    search_model_close(&model);
    return err == ASSAY_OK ? model.choice.id : 0;
}

enum assay_err search_model_map(struct search_model *model, bool checks)
{
    if (model->table.head != NULL && !checks) {
        return ASSAY_OK;
    }
    search_table_close(&model->table);
    const enum assay_err err =
        search_table_open(model->folder, checks, &model->table);

    return search_model_fail(model, err,
                             err == ASSAY_E_NOT_FOUND ? "its table is missing"
                             : err == ASSAY_E_CORRUPT
                                 ? "its table is damaged or cut short"
                                 : assay_err_phrase(err));
}

enum assay_err search_model_load(struct search_model *model)
{
    struct assay_buffer text = {0};
    struct stat info;
    int fd = -1;
    enum assay_err err = system_files_open(model->folder, CHOICE, &fd, &info);

    if (err == ASSAY_OK) {
        err = system_files_load(fd, 4 * sizeof(model->choice), -1, &text);
    }
    if (err == ASSAY_OK) {
        json_t *object = json_loadb(
            (const char *)assay_buffer_bytes(&text).data, text.len, 0, NULL);

        err = read_choice(object, &model->choice);
        json_decref(object);
    }
    if (err != ASSAY_OK) {
        memset(&model->choice, 0, sizeof(model->choice));
    }
    assay_buffer_clear(&text);
    system_files_close(fd);
    return err;
}

enum assay_err search_model_save(const struct search_model *model)
{
    const struct search_choice *choice = &model->choice;

    if (choice->id == 0) {
        return unlinkat(model->folder, CHOICE, 0) == 0 || errno == ENOENT
                   ? ASSAY_OK
                   : system_files_err(errno);
    }
    json_t *object = json_pack(FORM, "id", (json_int_t)choice->id, "baseline",
                               (double)choice->baseline, "url", choice->url,
                               "name", choice->name);
    if (object == NULL) {
        return ASSAY_E_MALFORMED;
    }
    char *text = json_dumps(object, 0);
    json_decref(object);
    if (text == NULL) {
        return ASSAY_E_NOMEM;
    }
    const enum assay_err err =
        system_aside_replace(model->folder, CHOICE, assay_bytes_of(text));
    free(text);
    return err;
}

enum assay_err search_model_fail(struct search_model *model, enum assay_err err,
                                 const char *detail)
{
    (void)take(model->detail, sizeof(model->detail), detail);
    return err;
}

bool search_model_is_stopped(const struct search_model *model)
{
    struct pollfd stop = {store_watch_stop_fd(model->watch), POLLIN, 0};

    return poll(&stop, 1, 0) > 0;
}
