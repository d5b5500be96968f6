/* SPDX-License-Identifier: Apache-2.0 */
#include "contact.h"

#include "../rules/alliance.h"
#include "../rules/holding.h"
#include "../rules/profile.h"
#include "proof_read.h"

/* A cursor of the joint view has this bit once it is in the proof. */
#define IN_PROOF (UINT64_C(1) << 63)

struct both {
    const struct assay_log_view *held;
    const struct assay_log_view *proof;
};

static enum assay_err load(void *context, const struct assay_id *id,
                           struct assay_record *record_out)
{
    const struct both *both = context;
    const enum assay_err err =
        both->held->load(both->held->context, id, record_out);

    return err == ASSAY_E_NOT_FOUND
               ? both->proof->load(both->proof->context, id, record_out)
               : err;
}

static enum assay_err load_step(void *context, const struct assay_id *id,
                                struct assay_record *record_out)
{
    const struct both *both = context;
    const enum assay_err err = load(context, id, record_out);

    return err == ASSAY_E_NOT_FOUND
               ? both->proof->load_step(both->proof->context, id, record_out)
               : err;
}

/* A record that both have comes once. */
static enum assay_err next_naming(void *context, const struct assay_id *id,
                                  enum assay_kind kind, uint64_t *cursor,
                                  struct assay_record *record_out)
{
    const struct assay_log_view *held = ((struct both *)context)->held;
    const struct assay_log_view *proof = ((struct both *)context)->proof;
    struct assay_record twin;
    uint64_t in_proof = *cursor & ~IN_PROOF;
    enum assay_err err;

    if ((*cursor & IN_PROOF) == 0) {
        err = held->next_naming(held->context, id, kind, cursor, record_out);
        if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
        in_proof = 0;
    }
    do {
        err =
            proof->next_naming(proof->context, id, kind, &in_proof, record_out);
    } while (err == ASSAY_OK &&
             held->load(held->context, &record_out->id, &twin) == ASSAY_OK);
    *cursor = in_proof | IN_PROOF;
    return err;
}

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
            contact->record = subject->id;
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
        assay_profile_find_at(view, validity, &contact->team, UINT64_MAX, &now);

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

enum assay_err assay_contact_check_with(struct assay_bytes proof,
                                        const struct assay_log_view *held)
{
    struct assay_contact contact = {.member_count = 0};
    struct assay_validity *validity = NULL;
    struct assay_proof_set set;
    struct assay_id subject;
    struct both both = {held, &set.view};
    const struct assay_log_view view = {.context = &both,
                                        .load = load,
                                        .next_naming = next_naming,
                                        .load_step = load_step};

    assay_proof_set_init(&set);
    enum assay_err err =
        proof.len > ASSAY_CONTACT_MAX
            ? ASSAY_E_LIMIT
            : assay_proof_read(proof, ASSAY_KIND_DESK, &set, &subject, NULL);

    if (err == ASSAY_OK) {
        err = assay_validity_new(&view, &validity);
    }
    if (err == ASSAY_OK) {
        err = find_node(&view, validity, assay_proof_set_find(&set, &subject),
                        &contact);
    }
    assay_validity_free(validity);
    assay_proof_set_clear(&set);
    return err;
}
