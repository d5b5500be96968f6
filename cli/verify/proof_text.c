/* SPDX-License-Identifier: Apache-2.0 */
#include "proof_text.h"

#include "../chain/chain.h"
#include "../render/chain_words.h"
#include "protocol/rules/decisions.h"

static void warn(struct cli_term *term, const char *words)
{
    cli_put(term, CLI_WARN, "! ");
    cli_put(term, CLI_PLAIN, words);
    cli_end(term);
    cli_gap_line(term);
}

static void write_takedown(struct cli_term *term,
                           const struct assay_proof *proof,
                           const struct assay_record *record)
{
    struct assay_decision takedown = {.kind = ASSAY_KIND_TAKEDOWN,
                                      .on = record->id};
    struct assay_proof_item item;

    if (assay_decision_next(assay_proof_view(proof),
                            assay_proof_validity(proof),
                            &takedown) == ASSAY_OK &&
        assay_proof_judge(proof, &takedown.record, &item) == ASSAY_OK) {
        cli_put(term, CLI_WARN, "! ");
        cli_put_id(term, CLI_PLAIN, assay_id_type_of_kind(record->payload.kind),
                   record->id.hash, 0);
        cli_put(term, CLI_PLAIN, " was taken down by ");
        cli_put_team(term, CLI_PLAIN,
                     &(struct store_item){.validity = item.validity,
                                          .team_name = item.team_name});
        cli_end(term);
    }
}

/* Each try begins with all of the reader's memory. */
static enum assay_err try_check(struct cli_proof_reader *reader,
                                bool is_summary, struct assay_id claim,
                                struct store_check **check_out)
{
    system_arena_clear(reader->arena);
    reader->used = 0;
    reader->is_summary = is_summary;
    *check_out = nullptr;
    return cli_proof_check(reader, &claim, check_out);
}

enum assay_err cli_proof_shown(struct cli_proof_reader *reader,
                               struct store_check **check_out)
{
    struct assay_id claim = assay_proof_claim(reader->proof)->id;
    enum assay_err err = try_check(reader, true, claim, check_out);

    if (err == ASSAY_OK) {
        claim = (*check_out)->leads_to->item->id;
        err = try_check(reader, false, claim, check_out);
    }
    if (err == ASSAY_E_LIMIT) {
        err = try_check(reader, true, claim, check_out);
    }
    return err == ASSAY_E_LIMIT ? ASSAY_OK : err;
}

void cli_proof_write(struct cli_term *term,
                     const struct cli_proof_reader *reader,
                     const struct store_check *check)
{
    const struct assay_proof *proof = reader->proof;
    struct cli_chain_form form = {.is_of_proof = true};

    if (check == nullptr) {
        warn(term, "The proof has too many verdicts to show. To list them, add "
                   "--json.");
        return;
    }
    if (reader->is_summary) {
        warn(term, "The proof has too much evidence to show, so places, "
                   "sources and objections are left out.");
    }
    if (cli_proof_is_partial(proof)) {
        warn(term, "The claim has too much evidence for a proof, so some of "
                   "other desks' records are left out.");
    }
    for (size_t i = 0; i < assay_proof_record_count(proof); i++) {
        write_takedown(term, proof, assay_proof_record(proof, i));
    }
    if (!assay_id_equal(&check->item->id, &assay_proof_claim(proof)->id)) {
        form.warning =
            store_item_is_withdrawn(check->item)
                ? "The proof is for an earlier wording, which follows below. "
                  "Its team has WITHDRAWN the newest wording."
                : "The proof is for another wording of the claim, which "
                  "follows below. This is the check as it reads now.";
    }
    cli_chain_write(term, check, &form);
}
