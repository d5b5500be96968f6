/* SPDX-License-Identifier: Apache-2.0 */
#include "where.h"

#include "contents.h"
#include "service.h"
#include "system/files.h"

#include <limits.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define BELOW_HOME "/.local/share/assay"

static bool has_ledger(const char *folder, const char *below)
{
    char path[PATH_MAX];
    struct stat info;

    (void)snprintf(path, sizeof(path), "%s%s/" STORE_PATH_DB, folder, below);
    return stat(path, &info) == 0;
}

/* A root who has set another home, as tests and sandboxes do, means that one.
 */
static bool is_root_at_home(const char *home)
{
    char text[4096];
    struct passwd entry;
    struct passwd *root = NULL;

    return geteuid() == 0 &&
           (home == NULL ||
            (getpwuid_r(0, &entry, text, sizeof(text), &root) == 0 &&
             root != NULL && strcmp(root->pw_dir, home) == 0));
}

static bool means_service(const char *home, bool may_be_empty)
{
    struct stat service;

    if (stat(STORE_SERVICE_LEDGER, &service) != 0 || service.st_uid == 0 ||
        (home != NULL && has_ledger(home, BELOW_HOME))) {
        return false;
    }
    return service.st_uid == geteuid() ||
           (is_root_at_home(home) &&
            (may_be_empty || has_ledger(STORE_SERVICE_LEDGER, "")));
}

static const char *folder_in(const char *variable)
{
    const char *value = getenv(variable);

    return value != NULL && value[0] == '/' ? value : NULL;
}

static enum assay_err find(const char *named, bool may_be_empty, char **dir_out)
{
    const char *ledger =
        named != NULL && named[0] != '\0' ? named : getenv("ASSAY_LEDGER");
    const char *data = folder_in("XDG_DATA_HOME");
    const char *home = folder_in("HOME");
    char *dir = NULL;

    if (ledger != NULL && ledger[0] != '\0') {
        dir = system_files_join(ledger, "");
    } else if (data != NULL) {
        dir = system_files_join(data, "/assay");
    } else if (means_service(home, may_be_empty)) {
        dir = system_files_join(STORE_SERVICE_LEDGER, "");
    } else if (home != NULL) {
        dir = system_files_join(home, BELOW_HOME);
    } else {
        return ASSAY_E_NOT_FOUND;
    }
    if (dir == NULL) {
        return ASSAY_E_NOMEM;
    }
    *dir_out = dir;
    return ASSAY_OK;
}

enum assay_err store_where(const char *named, char **dir_out)
{
    return find(named, false, dir_out);
}

enum assay_err store_where_to_restore(const char *named, char **dir_out)
{
    return find(named, true, dir_out);
}
