/* SPDX-License-Identifier: Apache-2.0 */
/*
 * judge_proofs.c - reads proofs in hex, a line each, and prints all that
 * libassay says of each as a line of JSON: null if it refuses the proof.
 */
#include "protocol/check.h"
#include "protocol/proof/proof.h"
#include "protocol/rules/publication.h"

#include <stdio.h>
#include <stdlib.h>

#include <jansson.h>
#include <sodium.h>

static json_t *text_of(struct assay_bytes text)
{
    return text.data == NULL ? NULL
                             : json_stringn((const char *)text.data, text.len);
}

static json_t *id_of(const struct assay_record *record)
{
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(assay_id_type_of_kind(record->payload.kind),
                    record->id.hash, text);
    return json_string(text);
}

static json_t *say_record(const struct assay_proof *proof, size_t index)
{
    struct assay_proof_item item;

    ASSAY_CHECK(assay_proof_judge(proof, assay_proof_record(proof, index),
                                  &item) == ASSAY_OK);
    return json_pack("{so ss ss so* so* sb sb}", "id", id_of(item.record),
                     "kind", assay_kind_name(item.record->payload.kind),
                     "state", assay_validity_name(item.validity.state), "team",
                     text_of(item.team_name), "member",
                     text_of(item.member_name), "isMalformed",
                     item.is_malformed, "isRetracted", item.is_retracted);
}

static json_t *say_date(const struct assay_proof *proof,
                        const struct assay_record *record)
{
    struct assay_publication publication;

    ASSAY_CHECK(assay_publication_find(assay_proof_view(proof),
                                       assay_proof_validity(proof), record,
                                       &publication) == ASSAY_OK);
    return publication.was_public ? json_integer((json_int_t)publication.time_s)
                                  : json_null();
}

static json_t *say_verdict(const struct assay_proof *proof,
                           const struct assay_proof_verdict *verdict)
{
    const struct assay_finding *finding = &verdict->finding;

    return json_pack(
        "{so so* si sb sb sb sb so}", "id", id_of(verdict->item.record), "word",
        text_of(verdict->word), "signoffs", (int)verdict->signoff_count,
        "isPublished", finding->is_published, "isSuperseded",
        finding->is_superseded, "isUnderReview", verdict->item.review.is_open,
        "isCurrent", finding->is_current, "publicSince",
        say_date(proof, verdict->item.record));
}

static json_t *say_joint(const struct assay_proof *proof)
{
    struct assay_joined joined;
    struct assay_joint joint;

    ASSAY_CHECK(assay_proof_joint(proof, &joined, &joint) == ASSAY_OK);
    return json_pack("{ss si si si}", "standing",
                     assay_standing_name(joint.standing), "claims",
                     (int)joined.count, "checks", (int)joint.check_count,
                     "teams", (int)joint.team_count);
}

static json_t *say(const struct assay_proof *proof)
{
    struct assay_proof_verdict *list = NULL;
    struct assay_standing_result standing;
    json_t *records = json_array();
    json_t *verdicts = json_array();
    size_t count = 0;

    for (size_t i = 0; i < assay_proof_record_count(proof); i++) {
        ASSAY_CHECK(json_array_append_new(records, say_record(proof, i)) == 0);
    }
    ASSAY_CHECK(assay_proof_verdicts_on(proof, &assay_proof_claim(proof)->id,
                                        &list, &count, &standing) == ASSAY_OK);
    for (size_t i = 0; i < count; i++) {
        ASSAY_CHECK(
            json_array_append_new(verdicts, say_verdict(proof, &list[i])) == 0);
    }
    free(list);
    return json_pack("{so so ss so}", "records", records, "verdicts", verdicts,
                     "standing", assay_standing_name(standing.standing),
                     "joint", say_joint(proof));
}

int main(void)
{
    static uint8_t space[ASSAY_PROOF_MAX];
    char *line = NULL;
    size_t cap = 0;

    while (getline(&line, &cap, stdin) > 0) {
        struct assay_bytes file = {space, 0};
        struct assay_proof *proof = NULL;

        ASSAY_CHECK(sodium_hex2bin(space, sizeof(space), line, strlen(line),
                                   "\n", &file.len, NULL) == 0);
        json_t *said = assay_proof_open(file, &proof, NULL) == ASSAY_OK
                           ? say(proof)
                           : json_null();
        ASSAY_CHECK(json_dumpf(said, stdout, JSON_ENCODE_ANY) == 0);
        (void)putchar('\n');
        json_decref(said);
        assay_proof_free(proof);
    }
    free(line);
    return EXIT_SUCCESS;
}
