/* SPDX-License-Identifier: Apache-2.0 */
/*
 * identity.h - what makes two checks the same, in whatever form they came.
 *
 * Ledgers keep marks under these keys (store/desk/imports.h). If a key changes,
 * erased checks can come in again.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_IDENTITY_H
#define ASSAY_WORKFLOW_IMPORT_IDENTITY_H

#include "job.h"

/* The host of an address or the name of a site, without "www.". Borrows. */
struct assay_bytes import_identity_site(struct assay_bytes url);
bool import_identity_same_site(struct assay_bytes a, struct assay_bytes b);

/* Ignores the scheme, "www.", a last slash, escapes and tracking parameters. */
bool import_identity_same_address(struct assay_bytes a, struct assay_bytes b);

/* Ignores capitals, spacing, the style of quotation marks and dashes, and
 * quotation marks and full stops around the text. */
bool import_identity_same_text(struct import_job *job, struct assay_bytes a,
                               struct assay_bytes b);

/* Whether two texts differ only in a few letters, and in no digit. */
bool import_identity_is_close(struct import_job *job, struct assay_bytes a,
                              struct assay_bytes b);

void import_identity_keys(struct import_job *job, const struct fmt_check *check,
                          struct assay_id keys_out[IMPORT_KEY_COUNT]);

/* The key of all that a claim's record says, to the byte. */
struct assay_id import_identity_of_claim(const struct fmt_check *check);

struct assay_id import_identity_of_source(const struct assay_id *claim,
                                          struct assay_bytes url);

#endif
