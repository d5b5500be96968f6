/* SPDX-License-Identifier: Apache-2.0 */
#include "contact.h"

#include "../rules/alliance.h"
#include "../rules/holding.h"
#include "../rules/profile.h"
#include "proof_read.h"

static enum assay_err find_node(const struct assay_log_view *view,
                                struct assay_validity *validity,
                                const struct assay_record *subject,
                                struct assay_contact *contact)
{
    const struct assay_id *team = assay_record_about(subject, ASSAY_REL_ON);
    struct assay_desk_node node = {.cursor = 0};
    enum assay_err err = team == NULL ? ASSAY_E_AUTH : ASSAY_OK;

    while (err == ASSAY_OK) {
        err = assay_desk_next(view, validity, team, &node);
        if (err == ASSAY_OK && assay_id_equal(&node.record.id, &subject->id)) {
            contact->team = *team;
            contact->node = node.key;
            contact->grant = *assay_record_log(subject);
            contact->address = assay_desk_address(subject);
            return ASSAY_OK;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_E_AUTH : err;
}

static enum assay_err describe(const struct assay_log_view *view,
                               struct assay_validity *validity,
                               struct assay_contact *contact)
{
    struct assay_profile_now now;
    struct assay_alliance alliance;
    enum assay_err err =
        assay_profile_find(view, validity, &contact->team, &now);

    if (err != ASSAY_OK) {
        return err;
    }
    contact->name = now.profile.name;
    contact->site = now.profile.url;
    err = assay_alliance_find(view, validity, &contact->team, &alliance);
    if (err == ASSAY_OK && alliance.roster.count > 0) {
        contact->alliance = alliance.roster.name;
        contact->member_count = alliance.roster.count;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err assay_contact_open(struct assay_bytes proof,
                                  struct assay_contact *contact_out)
{
    struct assay_contact contact = {.member_count = 0};
    struct assay_validity *validity = NULL;
    struct assay_proof_set set;
    struct assay_id subject;

    if (proof.len > ASSAY_CONTACT_MAX) {
        return ASSAY_E_LIMIT;
    }
    assay_proof_set_init(&set);
    enum assay_err err =
        assay_proof_read(proof, ASSAY_KIND_DESK, &set, &subject, NULL);
    if (err == ASSAY_OK) {
        err = assay_validity_new(&set.view, &validity);
    }
    if (err == ASSAY_OK) {
        err = find_node(&set.view, validity,
                        assay_proof_set_find(&set, &subject), &contact);
    }
    if (err == ASSAY_OK) {
        err = describe(&set.view, validity, &contact);
    }
    if (err == ASSAY_OK) {
        *contact_out = contact;
    }
    assay_validity_free(validity);
    assay_proof_set_clear(&set);
    return err;
}
