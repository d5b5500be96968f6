/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_proof.c - proofs and contacts, as anybody sends them.
 *
 * Whatever the bytes, a proof that opens can be judged whole, names only its
 * own records, lacks nothing beside itself, and is refused without its last
 * byte.
 */
#include "protocol/check.h"
#include "protocol/kinds/roster.h"
#include "protocol/proof/contact.h"
#include "protocol/proof/passages.h"
#include "protocol/proof/proof_receipts.h"
#include "protocol/proof/second_opinion.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

static void judge_all(const struct assay_proof *proof)
{
    struct assay_proof_verdict *verdicts = NULL;
    struct assay_standing_result standing;
    size_t count = 0;
    size_t current = 0;

    for (size_t i = 0; i < assay_proof_record_count(proof); i++) {
        const struct assay_record *record = assay_proof_record(proof, i);
        struct assay_proof_item item;

        ASSAY_CHECK(assay_proof_find(proof, &record->id) == record);
        ASSAY_CHECK(assay_proof_judge(proof, record, &item) == ASSAY_OK);
        ASSAY_CHECK((item.validity.authority == NULL) ==
                    (item.validity.state == ASSAY_AUTHORITY_MISSING));
    }
    ASSAY_CHECK(assay_proof_verdicts_on(proof, &assay_proof_claim(proof)->id,
                                        &verdicts, &count,
                                        &standing) == ASSAY_OK);
    for (size_t i = 0; i < count; i++) {
        current += verdicts[i].finding.is_current ? 1 : 0;
    }
    ASSAY_CHECK(current == standing.current_count);
    free(verdicts);
}

static void hear_all(const struct assay_proof *proof)
{
    struct assay_testimony testimony;
    struct assay_witness witness;
    bool is_sound = false;

    for (size_t cursor = 0;
         assay_proof_next_receipt(proof, &cursor, &testimony, &is_sound);) {
        ASSAY_CHECK(!is_sound ||
                    assay_witness_judge(assay_proof_view(proof),
                                        assay_proof_validity(proof), &testimony,
                                        assay_proof_claim(proof),
                                        &witness) == ASSAY_OK);
    }
}

static void check_passages(const struct assay_proof *proof)
{
    struct assay_passages passages = {.count = 0};
    struct assay_fault fault = {0, NULL};

    ASSAY_CHECK(assay_passages_check(proof, &passages, &fault) == ASSAY_OK ||
                fault.rule != NULL);
    for (size_t i = 0; i < passages.count; i++) {
        const struct assay_passage *passage = &passages.list[i];

        ASSAY_CHECK(assay_passages_find(&passages, &passage->record,
                                        passage->place) == passage);
    }
    assay_buffer_clear(&passages.buffer);
}

static void merge_with_itself(const struct assay_proof *proof)
{
    struct assay_buffer file = {0};
    struct assay_buffer omissions = {0};
    struct assay_proof *merged = NULL;

    ASSAY_CHECK(assay_proof_merge(proof, proof, &file) == ASSAY_OK);
    ASSAY_CHECK(assay_proof_open(assay_buffer_bytes(&file), &merged, NULL) ==
                ASSAY_OK);
    ASSAY_CHECK(assay_proof_omissions(proof, merged, &omissions) == ASSAY_OK);
    const struct assay_omission *all = (const void *)omissions.data;

    /* A proof can contradict itself only by not heeding its own takedown. */
    for (size_t i = 0; i < omissions.len / sizeof(*all); i++) {
        ASSAY_CHECK(all[i].sort == ASSAY_OMITS_TAKEDOWN);
    }
    assay_buffer_clear(&omissions);
    assay_proof_free(merged);
    assay_buffer_clear(&file);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    struct assay_proof *proof = NULL;
    struct assay_fault fault = {0, NULL};
    struct assay_contact contact;

    if (assay_contact_open((struct assay_bytes){data, data_len}, &contact) ==
        ASSAY_OK) {
        ASSAY_CHECK(contact.member_count <= ASSAY_ROSTER_MAX);
    }
    if (assay_proof_open((struct assay_bytes){data, data_len}, &proof,
                         &fault) != ASSAY_OK) {
        ASSAY_CHECK(fault.rule != NULL && fault.offset <= data_len);
        return 0;
    }
    judge_all(proof);
    hear_all(proof);
    check_passages(proof);
    merge_with_itself(proof);
    assay_proof_free(proof);
    ASSAY_CHECK(assay_proof_open((struct assay_bytes){data, data_len - 1},
                                 &proof, NULL) == ASSAY_E_TRUNCATED);
    return 0;
}
