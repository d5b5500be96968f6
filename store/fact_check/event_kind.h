/* SPDX-License-Identifier: Apache-2.0 */
/*
 * event_kind.h - the names of what can happen to a check in public.
 */
#ifndef ASSAY_STORE_FACT_CHECK_EVENT_KIND_H
#define ASSAY_STORE_FACT_CHECK_EVENT_KIND_H

#include "../chain/event_kind.h"

/* "entered", "published", "reworded" and so on; NULL for none. */
const char *store_event_name(enum store_event_kind kind);

#endif
