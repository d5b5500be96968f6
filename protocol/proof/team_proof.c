/* SPDX-License-Identifier: Apache-2.0 */
#include "team_proof.h"

#include "../rules/profile.h"
#include "../rules/team_name.h"
#include "proof_read.h"

static enum assay_err find_fork(struct assay_validity *validity,
                                struct assay_team_proof *proof)
{
    const struct assay_authority *root = NULL;
    struct assay_id grant;
    enum assay_err err = assay_validity_root(validity, &proof->team, &grant);

    if (err == ASSAY_OK) {
        err = assay_validity_authority(validity, &grant, &root);
    }
    proof->has_root_fork = err == ASSAY_OK && root->has_root_fork;
    return err;
}

static enum assay_err describe(const struct assay_proof_set *set,
                               struct assay_validity *validity,
                               struct assay_team_proof *proof)
{
    struct assay_team_texts_now now;
    enum assay_err err =
        assay_profile_find_texts(&set->view, validity, &proof->team, &now);

    if (err != ASSAY_OK) {
        return err;
    }
    proof->texts = now.texts;
    proof->record_count = set->record_count;
    for (size_t i = 0; i < set->record_count; i++) {
        proof->bodiless_count += set->records[i]->body.data == NULL ? 1U : 0U;
    }
    err = assay_allow_not_found(assay_team_name(
        &set->view, validity, &proof->team, &proof->name, NULL));
    return err == ASSAY_OK ? find_fork(validity, proof) : err;
}

enum assay_err assay_team_proof_open(struct assay_bytes file,
                                     struct assay_team_proof *proof_out)
{
    struct assay_team_proof proof = {.record_count = 0};
    struct assay_validity *validity = NULL;
    struct assay_proof_set set;

    assay_proof_set_init(&set);
    enum assay_err err =
        assay_proof_read(file, ASSAY_KIND_FOUND, &set, &proof.team, NULL);
    if (err == ASSAY_OK) {
        err = assay_validity_new(&set.view, &validity);
    }
    if (err == ASSAY_OK) {
        err = describe(&set, validity, &proof);
    }
    if (err == ASSAY_OK) {
        *proof_out = proof;
    }
    assay_validity_free(validity);
    assay_proof_set_clear(&set);
    return err;
}
