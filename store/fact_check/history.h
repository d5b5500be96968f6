/* SPDX-License-Identifier: Apache-2.0 */
/*
 * history.h - what has happened to a check in public, read from its chain. Not
 * installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_HISTORY_H
#define ASSAY_STORE_FACT_CHECK_HISTORY_H

#include "../chain/version_list.h"
#include "event_kind.h"

/* Whether a verdict is changed, or retracted and not restored as it was. */
bool store_history_is_taken_back(const struct store_chain *whole,
                                 const struct store_version *version);

/* Whether the team has published a new version since it retracted this one. For
 * an export, a version of a joined check doesn't count. */
bool store_history_is_restored(const struct store_chain *whole,
                               const struct store_item *retracted,
                               bool is_for_export);

/* The notice of an entry as an event. A move or a minor edit has that of the
 * version before it. */
struct store_event store_history_of(const struct store_version *version);

typedef void (*store_event_fn)(void *context, const struct store_event *event);

/* Visits the events of a claim's wordings, and of the verdicts on it and on the
 * claims joined to it, in no order. */
void store_history_each(const struct store_chain *whole, store_event_fn visit,
                        void *context);

/* The last black-out; zeros if there was none. */
struct store_event store_history_blackout(const struct store_chain *whole);

/* Whether a verdict was blacked out, and another version of it stands for it in
 * the history. */
bool store_history_is_copied(const struct store_chain *whole,
                             const struct store_item *verdict);

#endif
