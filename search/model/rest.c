/* SPDX-License-Identifier: Apache-2.0 */
#include "rest.h"

#include "system/files.h"

#include <fcntl.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#define RESTING "resting"
#define DOUBTED "doubted"

#define REST_S 10

static void touch(const struct search_model *model, const char *name)
{
    system_files_close(openat(model->folder, name,
                              O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC,
                              0600));
}

/* Whether somebody has chosen another model, or none, since this was read. */
static bool is_replaced(const struct search_model *model)
{
    struct search_model now = {.folder = model->folder};

    return search_model_load(&now) != ASSAY_OK ||
           now.choice.id != model->choice.id;
}

void search_server_set_resting(const struct search_model *model, bool rests)
{
    (void)unlinkat(model->folder, RESTING, 0);
    if (rests && !is_replaced(model)) {
        touch(model, RESTING);
    }
}

bool search_server_is_resting(const struct search_model *model)
{
    struct stat info;

    return fstatat(model->folder, RESTING, &info, 0) == 0 &&
           labs(time(NULL) - info.st_mtime) < REST_S;
}

void search_server_doubt(const struct search_model *model)
{
    touch(model, DOUBTED);
}

bool search_server_take_doubt(const struct search_model *model)
{
    return unlinkat(model->folder, DOUBTED, 0) == 0;
}
