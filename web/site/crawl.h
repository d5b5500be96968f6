/* SPDX-License-Identifier: Apache-2.0 */
/*
 * crawl.h - every file of a reading room. The crawl follows the links from the
 * front page, so a new kind of page needs no entry here.
 */
#ifndef ASSAY_WEB_SITE_CRAWL_H
#define ASSAY_WEB_SITE_CRAWL_H

#include "../request.h"
#include "../room/room.h"
#include "paths.h"

/* Takes one file, on any thread. */
typedef enum assay_err (*web_crawl_fn)(void *context, struct web_path *path,
                                       const struct web_response *response);

/* Marks the paths that links reach, and adds new ones. Answers those that are
 * not current, on all cores. Stops at the first error of take. ASSAY_E_IO if a
 * page can't be made, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err web_crawl(const struct web_room *room, struct web_paths *paths,
                         uint64_t now_s, web_crawl_fn take, void *context);

#endif
