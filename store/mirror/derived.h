/* SPDX-License-Identifier: Apache-2.0 */
/*
 * derived.h - signed takedowns and separations as the unsigned entries that an
 * older mirror understands. They are made for each answer and never stored
 * here, so they end with their decision. Errors are the view's and
 * ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_MIRROR_DERIVED_H
#define ASSAY_STORE_MIRROR_DERIVED_H

#include "lists.h"
#include "protocol/buffer.h"

/* Fills an empty buffer. The same entries always give the same bytes. */
ASSAY_MUST_CHECK
enum assay_err store_mirror_derive(struct store_view *view,
                                   struct assay_buffer *derived);

/* As store_mirror_entry_next for the choices, with the derived entries among
 * them. One of these goes before the ledger's with the same key. */
ASSAY_MUST_CHECK
enum assay_err store_mirror_derived_next(struct store_view *view,
                                         const struct assay_buffer *derived,
                                         struct store_mirror_entry *entry);

/* Whether a mirror's entry was made in this way. */
bool store_mirror_is_derived(const struct store_mirror_entry *entry);

#endif
