/* SPDX-License-Identifier: Apache-2.0 */
/* Makes one proof of two, for a second opinion. */
#include "proof_form.h"
#include "proof_write.h"
#include "second_opinion.h"

#include <stdlib.h>

static void copy_paths(const struct assay_proof *proof,
                       struct assay_proof_writer *writer)
{
    struct assay_bytes path;

    for (size_t cursor = 0;
         assay_proof_next_item(proof, ASSAY_PROOF_PATH, &cursor, &path);) {
        assay_proof_write_word(&writer->out, ASSAY_PROOF_PATH);
        assay_cbor_write_raw(&writer->out, path);
    }
}

/* Another room must not bring in teams of its choice. */
static bool is_of_known_team(const struct assay_proof *first,
                             const struct assay_proof *other,
                             const struct assay_record *record)
{
    struct assay_validity_result by;

    return assay_validity_of(assay_proof_validity(other), record, &by) ==
               ASSAY_OK &&
           by.authority != NULL &&
           assay_proof_find(first, &by.authority->team) != NULL;
}

static void copy_records(const struct assay_proof *first,
                         const struct assay_proof *other,
                         struct assay_proof_writer *writer)
{
    for (size_t i = 0; i < assay_proof_record_count(first); i++) {
        const struct assay_record *record = assay_proof_record(first, i);
        const struct assay_record *twin = assay_proof_find(other, &record->id);

        assay_proof_write_record(
            writer, record->body.data == NULL && twin != NULL ? twin : record);
    }
    for (size_t i = 0; i < assay_proof_record_count(other); i++) {
        const struct assay_record *record = assay_proof_record(other, i);

        if (assay_proof_find(first, &record->id) == NULL &&
            is_of_known_team(first, other, record)) {
            assay_proof_write_record(writer, record);
        }
    }
}

enum assay_err assay_proof_merge(const struct assay_proof *first,
                                 const struct assay_proof *other,
                                 struct assay_buffer *file)
{
    struct assay_proof_writer writer;
    struct assay_bytes whole;
    uint8_t *space = malloc(ASSAY_PROOF_MAX);

    if (space == NULL) {
        return ASSAY_E_NOMEM;
    }
    assay_proof_write_begin(&writer, space, ASSAY_PROOF_MAX,
                            &assay_proof_claim(first)->id);
    copy_records(first, other, &writer);
    copy_paths(first, &writer);
    copy_paths(other, &writer);
    enum assay_err err = assay_proof_write_end(&writer, &whole);

    if (err == ASSAY_OK) {
        assay_buffer_add(file, whole);
        err = assay_buffer_err(file);
    }
    free(space);
    return err;
}
