/* SPDX-License-Identifier: Apache-2.0 */
/*
 * environment.h - sorts environment variables, each given as NAME=VALUE.
 */
#ifndef ASSAY_SYSTEM_ENVIRONMENT_H
#define ASSAY_SYSTEM_ENVIRONMENT_H

#include <stdbool.h>

/* Whether restic needs it to reach a storage service. */
bool system_environment_is_for_storage(const char *variable);

/* The node's settings, the proxy, and the keys of backups and their storage. */
bool system_environment_may_be_secret(const char *variable);

#endif
