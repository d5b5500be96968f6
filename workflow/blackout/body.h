/* SPDX-License-Identifier: Apache-2.0 */
/*
 * body.h - the texts of any record that is part of a check.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_BODY_H
#define ASSAY_WORKFLOW_BLACKOUT_BODY_H

#include "formats/fields/body_fields.h"
#include "protocol/kinds/capture.h"
#include "protocol/kinds/claim.h"
#include "protocol/kinds/page_notice.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/team.h"

struct blackout_body {
    uint64_t kind;
    union {
        struct assay_capture capture;
        struct assay_claim claim;
        struct assay_source source;
        struct assay_verdict verdict;
        struct assay_note note;
        struct assay_page_notice page_notice;
    };
};

/* May change the text. */
typedef void (*blackout_text_fn)(void *context, struct assay_bytes *text,
                                 enum fmt_option_form form);

/* Borrows from the record. False if it has no body that can be read so. */
bool blackout_body_read(const struct assay_record *record,
                        struct blackout_body *body_out);

/* With a new salt. */
void blackout_body_write(const struct blackout_body *body,
                         struct assay_cbor_writer *writer);

/* NULL behind the last. */
struct assay_place *blackout_body_place(struct blackout_body *body,
                                        size_t index);

/* Visits all that is not empty, but for dates and languages. */
void blackout_body_each(struct blackout_body *body, blackout_text_fn visit,
                        void *context);

#endif
