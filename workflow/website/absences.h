/* SPDX-License-Identifier: Apache-2.0 */
/*
 * absences.h - tells an article that was pulled from a website that is down.
 *
 * A signed article that doesn't come gets a row in the table absent, and loses
 * it when it comes again. At its end, a visit counts its misses, but only if
 * the website has served other articles, or no longer lists its last few. After
 * two misses, or one with 410, the absence is pending until an import settles
 * it. For this subfolder only.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_ABSENCES_H
#define ASSAY_WORKFLOW_WEBSITE_ABSENCES_H

#include "ask.h"

/* Databases keep these numbers. */
enum website_sign {
    WEBSITE_NOT_FOUND = 0, /* Also a redirect to another article or site. */
    WEBSITE_DELETED = 1,   /* 410 */
    WEBSITE_OTHER_PAGE = 2 /* One without the markup came in its place. */
};

/* The same inside SQL. */
#define WEBSITE_SQL_DELETED "1"

struct website_miss {
    enum website_sign sign;
    uint64_t moved_to; /* The article that it redirects to; or 0. */
    uint64_t title;    /* Of the other page. */
};

/* Inside a transaction. */
void website_absences_note(struct website_run *run, uint64_t article,
                           const struct website_miss *miss);

/* After the articles are read, and before the refusals are judged. False if the
 * visit has failed, since it found no article. */
bool website_absences_judge(struct website_run *run, bool has_lists);

size_t website_absences_pending(struct website *site);

#endif
