/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sync.h - how a sync with one node went, for people and for programs.
 */
#ifndef ASSAY_PRESENT_JSON_SYNC_H
#define ASSAY_PRESENT_JSON_SYNC_H

#include "protocol/messages/control.h"

#define PRESENT_SYNC_LINE_SIZE 512

/* One line without its end, as assay-sync/1 or in words. With lacks_more, the
 * caller knows of something else that is missing. Empty without memory. */
void present_sync_line(const struct assay_control_progress *progress,
                       bool is_json, bool lacks_more,
                       char line_out[PRESENT_SYNC_LINE_SIZE]);

#endif
