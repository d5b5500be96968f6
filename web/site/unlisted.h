/* SPDX-License-Identifier: Apache-2.0 */
/*
 * unlisted.h - finds the files of a site that its list has lost, as when the
 * list was cut in a copy. Nothing else would delete them once their check is
 * erased.
 */
#ifndef ASSAY_WEB_SITE_UNLISTED_H
#define ASSAY_WEB_SITE_UNLISTED_H

#include "paths.h"

/* Marks as listed each file in the folder that has both the place and the name
 * of a check's, a team's or a list's page. Sets *has_found if one was not. The
 * errors of system/files.h. */
ASSAY_MUST_CHECK
enum assay_err web_unlisted_find(int folder, struct web_paths *paths,
                                 bool *has_found);

#endif
