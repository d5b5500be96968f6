/* SPDX-License-Identifier: Apache-2.0 */
#include "environment.h"

#include <string.h>

/* What may hold the password of a storage service or of the proxy to it. */
static const char *const storage_access[] = {
    "AWS_", "AZURE_",       "B2_",          "GOOGLE_",      "OS_", "RCLONE_",
    "ST_",  "RESTIC_REST_", "HTTPS_PROXY=", "https_proxy=", NULL};

static bool has_prefix(const char *variable, const char *const *prefixes)
{
    while (*prefixes != NULL &&
           strncmp(variable, *prefixes, strlen(*prefixes)) != 0) {
        prefixes++;
    }
    return *prefixes != NULL;
}

bool system_environment_is_for_storage(const char *variable)
{
    static const char *const others[] = {"NO_PROXY=", "no_proxy=", NULL};

    return has_prefix(variable, storage_access) || has_prefix(variable, others);
}

bool system_environment_may_be_secret(const char *variable)
{
    static const char *const others[] = {"ASSAYD_", "ASSAY_PROXY=", "RESTIC_",
                                         NULL};

    return has_prefix(variable, storage_access) || has_prefix(variable, others);
}
