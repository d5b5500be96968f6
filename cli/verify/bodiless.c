/* SPDX-License-Identifier: Apache-2.0 */
#include "bodiless.h"

#include "store/chain/item.h"
#include "store/lists.h"
#include "verify.h"

static void count(struct cli_bodiless *bodiless, uint64_t kind,
                  enum assay_validity_state state, bool is_retracted)
{
    /* Members go by their role as a rule; nothing is missing then. */
    bodiless->records += kind == ASSAY_KIND_MEMBER ? 0U : 1U;
    bodiless->verdicts +=
        kind == ASSAY_KIND_VERDICT && state == ASSAY_STANDS && !is_retracted
            ? 1U
            : 0U;
}

enum assay_err cli_bodiless_count(struct store_ledger *ledger,
                                  struct cli_bodiless *bodiless_out)
{
    const struct store_list_query query = {.list = STORE_LIST_BODILESS};
    struct cli_bodiless bodiless = {0, 0};
    struct store_view *view = NULL;
    struct store_stats stats;
    struct store_item item;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = store_ledger_stats(ledger, &stats);

    if (err == ASSAY_OK) {
        bodiless.records = stats.erased; /* Retractions in the file ask so. */
        err = store_view_begin(ledger, STORE_NOW, &view);
    }
    while (err == ASSAY_OK) {
        err = store_list_next(view, &query, &cursor, &row);
        if (err == ASSAY_OK) {
            err = store_item_fill(view, &row, false, &item);
        }
        if (err == ASSAY_OK) {
            count(&bodiless, row.record.payload.kind, item.validity.state,
                  item.is_retracted);
        }
    }
    store_view_end(view);
    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *bodiless_out = bodiless;
    return ASSAY_OK;
}

enum assay_err cli_bodiless_of_proof(const struct assay_proof *proof,
                                     struct cli_bodiless *bodiless_out)
{
    struct cli_bodiless bodiless = {0, 0};
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < assay_proof_record_count(proof) && err == ASSAY_OK;
         i++) {
        const struct assay_record *record = assay_proof_record(proof, i);
        struct assay_proof_item item;

        if (record->body.data != NULL) {
            continue;
        }
        err = assay_proof_judge(proof, record, &item);
        if (err == ASSAY_OK) {
            count(&bodiless, record->payload.kind, item.validity.state,
                  item.is_retracted);
        }
    }
    if (err == ASSAY_OK) {
        *bodiless_out = bodiless;
    }
    return err;
}

void cli_bodiless_write(struct cli_term *term,
                        const struct cli_bodiless *bodiless)
{
    cli_verify_count(term, CLI_STEP_UNKNOWN, bodiless->records,
                     "record has no text in this file",
                     "records have no text in this file");
    cli_verify_count(term, CLI_STEP_UNKNOWN, bodiless->verdicts,
                     "verdict doesn't count, because its text is missing",
                     "verdicts don't count, because their texts are missing");
}

void cli_bodiless_put(struct fmt_doc *doc, json_t *document,
                      const struct cli_bodiless *bodiless)
{
    fmt_doc_put_number(doc, document, "bodiless", bodiless->records);
    fmt_doc_put_number(doc, document, "bodiless_verdicts", bodiless->verdicts);
}
