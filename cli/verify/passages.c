/* SPDX-License-Identifier: Apache-2.0 */
#include "passages.h"

#include "verify.h"

/* A passage that was judged has its record in the proof. */
static enum assay_id_type type_of(const struct assay_proof *proof,
                                  const struct assay_passage *passage)
{
    return assay_id_type_of_kind(
        assay_proof_find(proof, &passage->record)->payload.kind);
}

void cli_passages_write_changed(struct cli_term *term,
                                const struct assay_proof *proof,
                                const struct assay_passages *passages)
{
    for (size_t i = 0; i < passages->count; i++) {
        const struct assay_passage *passage = &passages->list[i];

        if (passage->state == ASSAY_PASSAGE_CHANGED) {
            cli_verify_mark(term, CLI_STEP_BAD);
            cli_put(term, CLI_BAD,
                    "A passage in this proof was changed: it does not match "
                    "the signed quote of ");
            cli_put_id(term, CLI_BAD, type_of(proof, passage),
                       passage->record.hash, 0);
            cli_put(term, CLI_BAD,
                    ". Get the proof again, or from another room.");
            cli_end(term);
        }
    }
}

json_t *cli_passages_json(struct fmt_doc *doc, const struct assay_proof *proof,
                          const struct assay_passages *passages)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < passages->count; i++) {
        const struct assay_passage *passage = &passages->list[i];
        const bool is_good = passage->state == ASSAY_PASSAGE_FOUND;

        if (passage->state == ASSAY_PASSAGE_UNCHECKED) {
            continue;
        }
        json_t *object = fmt_doc_object(doc);

        fmt_doc_put_id(doc, object, "id", type_of(proof, passage),
                       passage->record.hash);
        fmt_doc_put_number(doc, object, "place_index", passage->place);
        fmt_doc_put_bool(doc, object, "is_good", is_good);
        fmt_doc_put_text(doc, object, "text",
                         is_good ? passage->lines : ASSAY_BYTES_NONE);
        fmt_doc_add(doc, list, object);
    }
    return list;
}
