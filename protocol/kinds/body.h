/* SPDX-License-Identifier: Apache-2.0 */
/*
 * body.h - what the bodies of all kinds have in common.
 *
 * A body is a map with small unsigned keys. Key 0 is the salt: 16 random
 * bytes, so that an erased text cannot be guessed from its hash. Keys that
 * are not known are passed over. A body that breaks its kind's rules is
 * refused where it is written; one that arrives signed is kept, shown as
 * malformed, and nothing that it says counts.
 *
 * Texts in the structs of kinds/ borrow, as check_fields.h says.
 *
 * Keys marked + came after records had been written. A reader passes over a
 * wrong value there, as over an unknown key; a writer that is
 * given one refuses it, and assay_cbor_writer_finish says so.
 */
#ifndef ASSAY_PROTOCOL_KINDS_BODY_H
#define ASSAY_PROTOCOL_KINDS_BODY_H

#include "../bytes.h"
#include "../cbor.h"
#include "../err.h"
#include "../id.h"
#include "../limits.h"
#include "../record/record.h"
#include "check_fields.h"

/* "picture" or "player"; "in-person", "phone" or "written". NULL for none. */
const char *assay_show_name(enum assay_show show);
const char *assay_interview_how_name(enum assay_interview_how how);

/*
 * Checks the body of a parsed record that holds one against the rules of its
 * kind, and about against what the kind speaks about (a verdict is on one
 * record, and so on). ASSAY_OK for a kind that is not known. Fails with
 * ASSAY_E_MALFORMED, ASSAY_E_TRUNCATED or ASSAY_E_LIMIT; offsets are of the
 * body.
 */
ASSAY_MUST_CHECK
enum assay_err assay_body_check(const struct assay_record *record,
                                struct assay_fault *fault_out);

/* Whether the body of a record is held and breaks its kind's rules: nothing
 * that it says counts then. */
bool assay_body_is_malformed(const struct assay_record *record);

#endif
