/* SPDX-License-Identifier: Apache-2.0 */
/*
 * find_source.h - leads from a cited id to today's version of that source. Not
 * installed.
 */
#ifndef ASSAY_STORE_PRESENTED_FIND_SOURCE_H
#define ASSAY_STORE_PRESENTED_FIND_SOURCE_H

#include "check.h"

/* Whether a source is today's version of the one with an id. */
bool store_source_stands_for(const struct store_source *source,
                             const struct assay_id *id);

/* Also among the traced sources; NULL if the check lacks it. */
const struct store_source *
store_check_find_source(const struct store_check *check,
                        const struct assay_id *id);

#endif
