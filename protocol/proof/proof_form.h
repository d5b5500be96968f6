/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof_form.h - the items of a proof's file (docs/engineers/records.md,
 * section 10.1), for the files that read and write it. Not installed.
 */
#ifndef ASSAY_PROTOCOL_PROOF_PROOF_FORM_H
#define ASSAY_PROTOCOL_PROOF_PROOF_FORM_H

/* RECORDS 10.1: "head = [ "assay-records", 2 ]" */
#define ASSAY_PROOF_HEAD "assay-records"
#define ASSAY_PROOF_VERSION 2

#define ASSAY_PROOF_SUBJECT "proof"
#define ASSAY_PROOF_PASSAGE "passage"
#define ASSAY_PROOF_PATH "path"
#define ASSAY_PROOF_RECEIPT "receipt"
#define ASSAY_PROOF_ROOM "room"
#define ASSAY_PROOF_UNCOUNTED "uncounted"
#define ASSAY_PROOF_WITHHELD "withheld"
#define ASSAY_PROOF_DESK "desk"
#define ASSAY_PROOF_STALE "stale"
#define ASSAY_PROOF_PARTIAL "partial"
#define ASSAY_PROOF_END "end"

/* The longest text that an item begins with; those not known are shorter, too.
 */
#define ASSAY_PROOF_WORD_MAX 16

#endif
