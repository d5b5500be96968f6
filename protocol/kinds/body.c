/* SPDX-License-Identifier: Apache-2.0 */
#include "body.h"

#include "../check.h"
#include "../kind_row.h"
#include "capture.h"
#include "claim.h"
#include "page_notice.h"
#include "source.h"
#include "team.h"
#include "verdict.h"

static enum assay_err refuse(struct assay_fault *fault_out, const char *rule)
{
    if (fault_out != NULL) {
        fault_out->offset = 0;
        fault_out->rule = rule;
    }
    return ASSAY_E_MALFORMED;
}

static enum assay_err check_about(const struct assay_record *record,
                                  const struct assay_kind_row *row,
                                  struct assay_fault *fault_out)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    uint32_t has = 0;
    uint32_t has_again = 0;

    for (size_t index = 0; index < record->payload.about_count; index++) {
        const struct assay_about *about = &record->payload.about[index];
        uint32_t bit = assay_relation_bit(about->relation);

        has_again |= has & bit;
        has |= bit;
        /* RECORDS 6.3: "If a retraction has the relation erases, that relation
         * MUST name the record that is retracted." */
        if (about->relation == ASSAY_REL_ERASES && on != NULL &&
            !assay_id_equal(on, &about->id)) {
            return refuse(fault_out,
                          "erases must name the record that on names");
        }
    }
    /* RECORDS 6.3: "In a record of a known kind, about MUST have the relations
     * that the tables of kinds in this section list for it, and no other
     * relation numbered 1 to 5 or 16 to 31." */
    if ((row->about_one & (~has | has_again)) != 0) {
        return refuse(fault_out, "about lacks a relation that the kind needs, "
                                 "or has it twice");
    }
    if ((has & ~(row->about_one | row->about_any)) != 0) {
        return refuse(fault_out,
                      "about has a relation that the kind does not allow");
    }
    return ASSAY_OK;
}

static enum assay_err check_capture(const struct assay_record *record,
                                    const struct assay_place *place,
                                    struct assay_fault *fault_out)
{
    if (!place->has_capture) {
        return ASSAY_OK;
    }
    for (size_t index = 0; index < record->payload.about_count; index++) {
        const struct assay_about *about = &record->payload.about[index];

        if (about->relation == ASSAY_REL_CAPTURE &&
            assay_id_equal(&about->id, &place->capture)) {
            return ASSAY_OK;
        }
    }
    /* RECORDS 5.3: "A capture that a place names MUST also be in the
     * record's about, with the relation capture." */
    return refuse(fault_out, "a place's capture is also in about");
}

static enum assay_err check_claim(const struct assay_record *record,
                                  struct assay_fault *fault_out)
{
    struct assay_claim claim;
    enum assay_err err = assay_claim_read_into(record->body, &claim, fault_out);

    for (size_t index = 0; err == ASSAY_OK && index < claim.place_count;
         index++) {
        err = check_capture(record, &claim.places[index], fault_out);
    }
    return err;
}

static enum assay_err check_source(const struct assay_record *record,
                                   struct assay_fault *fault_out)
{
    struct assay_source source;
    enum assay_err err = assay_source_read(record->body, &source, fault_out);

    if (err != ASSAY_OK) {
        return err;
    }
    return check_capture(record, &source.place, fault_out);
}

static enum assay_err check_profile(const struct assay_record *record,
                                    struct assay_fault *fault_out)
{
    struct assay_profile profile;
    enum assay_err err = assay_profile_read(record->body, &profile, fault_out);

    if (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_FOUND &&
        profile.name.data == NULL) {
        return refuse(fault_out, "a team must have a name");
    }
    return err;
}

static enum assay_err check_fields(const struct assay_record *record,
                                   enum assay_body_form form,
                                   struct assay_fault *fault_out)
{
    struct assay_capture capture;
    struct assay_verdict verdict;
    struct assay_note note;
    struct assay_page_notice notice;

    switch (form) {
    case ASSAY_BODY_NOTE:
        return assay_note_read(record->payload.kind, record->body, &note,
                               fault_out);
    case ASSAY_BODY_PROFILE:
        return check_profile(record, fault_out);
    case ASSAY_BODY_CAPTURE:
        return assay_capture_read(record->body, &capture, fault_out);
    case ASSAY_BODY_CLAIM:
        return check_claim(record, fault_out);
    case ASSAY_BODY_SOURCE:
        return check_source(record, fault_out);
    case ASSAY_BODY_VERDICT:
        return assay_verdict_read(record->body, &verdict, fault_out);
    case ASSAY_BODY_PAGE_NOTICE:
        return assay_page_notice_read(record->body, &notice, fault_out);
    }
    return ASSAY_E_MALFORMED;
}

enum assay_err assay_body_check(const struct assay_record *record,
                                struct assay_fault *fault_out)
{
    const struct assay_kind_row *row = assay_kind_row(record->payload.kind);

    ASSAY_CHECK(record->body.data != NULL);
    /* RECORDS 3.4: "A record of an unknown kind MUST be kept and passed on
     * like any other." */
    if (row == NULL) {
        return ASSAY_OK;
    }
    enum assay_err err = check_fields(record, row->body, fault_out);
    if (err != ASSAY_OK) {
        return err;
    }
    return check_about(record, row, fault_out);
}

bool assay_body_is_malformed(const struct assay_record *record)
{
    return record->body.data != NULL &&
           assay_body_check(record, NULL) != ASSAY_OK;
}
