/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof.h - checks the proof of a claim: a small file that shows who said what
 * about it, and under whose authority, without a ledger or a node
 * (docs/engineers/records.md, section 10).
 *
 * It cannot show that nothing else was said: a newer verdict, a retraction or
 * a revocation may have been left out. Only whole logs and other nodes tell.
 */
#ifndef ASSAY_PROTOCOL_PROOF_PROOF_H
#define ASSAY_PROTOCOL_PROOF_PROOF_H

#include "../kinds/verdict.h"
#include "../rules/joint.h"
#include "../rules/review.h"
#include "../rules/standing.h"

struct assay_proof; /* Opaque: its records and what the rules say of them. */

/* What a proof shows of one of its records. */
struct assay_proof_item {
    const struct assay_record *record;
    struct assay_validity_result validity;
    struct assay_bytes team_name;   /* None where it is not in the proof. */
    struct assay_bytes member_name; /* Likewise; a root has none. */
    bool is_malformed;              /* Its body breaks its kind's rules. */
    bool is_retracted;
    struct assay_review review; /* Of a verdict. */
    bool is_blacked_out; /* Retracted only to remove words from the check. */
};

struct assay_proof_verdict {
    struct assay_proof_item item;
    struct assay_verdict verdict; /* Zeros where there is no readable body. */
    struct assay_finding finding; /* Of every team, as if it were accepted. */
    size_t signoff_count;         /* Needed: item.validity.authority's. */
    struct assay_bytes word; /* Its label, else its team's word; or none. */
    struct assay_basis basis;
};

/*
 * Opens a proof, which is whole or nothing: the first fault refuses it, and
 * *fault_out says where and why. Every signature is checked. The file is
 * borrowed until the proof is freed.
 *   ASSAY_E_VERSION    a file of records, or newer than this program
 *   ASSAY_E_TRUNCATED  it was cut
 *   ASSAY_E_MALFORMED, ASSAY_E_LIMIT, ASSAY_E_SIGNATURE, ASSAY_E_KEY,
 *   ASSAY_E_BODY, ASSAY_E_EXISTS (a record comes twice), ASSAY_E_NOMEM
 */
ASSAY_MUST_CHECK
enum assay_err assay_proof_open(struct assay_bytes file,
                                struct assay_proof **proof_out,
                                struct assay_fault *fault_out);

/* Accepts NULL. */
void assay_proof_free(struct assay_proof *proof);

/* Moves to the next item that begins with a word, such as "room", and lends the
 * CBOR of its value. Begin with a cursor of 0. False at the end. */
bool assay_proof_next_item(const struct assay_proof *proof, const char *word,
                           size_t *cursor, struct assay_bytes *value_out);

/* The same for items whose value is an id; others are passed over. */
bool assay_proof_next_id(const struct assay_proof *proof, const char *word,
                         size_t *cursor, struct assay_id *id_out);
bool assay_proof_has_id(const struct assay_proof *proof, const char *word,
                        const struct assay_id *id);

/* The team whose check the proof's maker shows; NULL if it names none. */
const struct assay_id *assay_proof_desk(const struct assay_proof *proof);

/* The claim that it is about, which is among its records. */
const struct assay_record *assay_proof_claim(const struct assay_proof *proof);

/* Its records, in the order of the file, and how many steps it has besides. */
size_t assay_proof_record_count(const struct assay_proof *proof);
const struct assay_record *assay_proof_record(const struct assay_proof *proof,
                                              size_t index);
/* NULL where it is not there. */
const struct assay_record *assay_proof_find(const struct assay_proof *proof,
                                            const struct assay_id *id);
size_t assay_proof_step_count(const struct assay_proof *proof);

/* The rules over the proof; both live as long as it does. */
const struct assay_log_view *assay_proof_view(const struct assay_proof *proof);
struct assay_validity *assay_proof_validity(const struct assay_proof *proof);

/* What it shows of one of its records. ASSAY_E_NOMEM is the only error. */
ASSAY_MUST_CHECK
enum assay_err assay_proof_judge(const struct assay_proof *proof,
                                 const struct assay_record *record,
                                 struct assay_proof_item *item_out);

/*
 * The verdicts on a claim, in the order of the file, and what they amount to
 * if every team counts. The caller frees the list; what it points to lives as
 * long as the proof. ASSAY_E_NOMEM is the only error.
 */
ASSAY_MUST_CHECK
enum assay_err assay_proof_verdicts_on(
    const struct assay_proof *proof, const struct assay_id *claim,
    struct assay_proof_verdict **verdicts_out, size_t *count_out,
    struct assay_standing_result *standing_out);

/* Whether one of those verdicts has a voice in the joint standing. */
bool assay_proof_has_voice(const struct assay_proof *proof,
                           const struct assay_proof_verdict *verdict);

/* The claims that are joined to the proof's claim, and their joint standing, if
 * every team counts. ASSAY_E_NOMEM is the only error. */
ASSAY_MUST_CHECK
enum assay_err assay_proof_joint(const struct assay_proof *proof,
                                 struct assay_joined *joined_out,
                                 struct assay_joint *joint_out);

#endif
