/* SPDX-License-Identifier: Apache-2.0 */
/*
 * library.h - loads a shared library for a command.
 */
#ifndef ASSAY_CLI_LIBRARY_H
#define ASSAY_CLI_LIBRARY_H

#include "system/library.h"

/* As system_library_load, and reports why it returns false. */
bool cli_library_load(const char *file, const char *const *names,
                      void *functions_out);

#endif
