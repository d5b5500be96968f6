/* SPDX-License-Identifier: Apache-2.0 */
/* What a proof shows, for people: the claim, who judged it and why. */
#include <inttypes.h>
#include <stdlib.h>

#include "../render/chain_words.h"
#include "../render/claim_words.h"
#include "../render/render_tree.h"
#include "../render/witness_words.h"
#include "passages.h"
#include "proof_chain.h"
#include "proof_lines.h"
#include "proof_roots.h"
#include "protocol/kind_row.h"
#include "protocol/kinds/claim.h"
#include "protocol/kinds/team.h"
#include "protocol/proof/wordings.h"
#include "protocol/rules/endorsement.h"
#include "protocol/rules/histories.h"
#include "protocol/rules/overtaken.h"
#include "protocol/rules/publication.h"
#include "store/fact_check/state.h"
#include "verify_proof.h"

static bool is_replaced_elsewhere(const struct cli_telling *telling,
                                  const struct assay_proof_verdict *verdict)
{
    bool is_superseded = false;

    return verdict->finding.is_current &&
           assay_review_is_superseded(
               telling->view, assay_proof_validity(telling->proof),
               verdict->item.record, verdict->item.validity.authority, NULL,
               &is_superseded) == ASSAY_OK &&
           is_superseded;
}

/* What keeps a good verdict from counting now. */
static void write_status(const struct cli_telling *telling,
                         const struct assay_proof_verdict *verdict)
{
    struct cli_term *term = telling->term;
    struct assay_id by;
    const struct assay_authority *authority = verdict->item.validity.authority;

    if (assay_overtaken_find(telling->view,
                             assay_proof_validity(telling->proof),
                             verdict->item.record, &by) == ASSAY_OK) {
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN,
                "overtaken: this edit missed a correction or retraction");
        cli_end(term);
    } else if (authority != NULL && !verdict->finding.is_published) {
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_putf(term, CLI_PLAIN, "not published: %zu of %" PRIu32 " sign-offs",
                 verdict->signoff_count, authority->signoffs);
        cli_end(term);
    }
    if (verdict->basis.state != ASSAY_BASIS_NONE) {
        const char *trouble = cli_basis_trouble(&verdict->basis);

        cli_put(term, CLI_WARN, trouble != NULL ? "! " : "\u25cb ");
        cli_put(term, CLI_PLAIN,
                trouble != NULL ? trouble : "rests on another team's verdict");
        cli_end(term);
    }
    if (verdict->finding.is_superseded ||
        is_replaced_elsewhere(telling, verdict)) {
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN, "replaced by a later verdict of its team");
        cli_end(term);
    }
}

static void write_stale(const struct cli_telling *telling,
                        const struct assay_record *verdict)
{
    const enum cli_proof_doubt doubt =
        cli_proof_doubt(telling->proof, &telling->joined, verdict);
    const bool is_sure = doubt == CLI_PROOF_WITHDRAWN;

    if (doubt != CLI_PROOF_NO_DOUBT) {
        cli_put(telling->term, CLI_WARN,
                is_sure ? "! stale: " : "! perhaps stale: ");
        cli_putf(telling->term, CLI_PLAIN,
                 "it rests on a source that was withdrawn%s",
                 is_sure ? "" : " or edited");
        cli_end(telling->term);
    }
}

static bool was_published(const struct assay_proof_verdict *verdict)
{
    return verdict->finding.stands && verdict->finding.is_published;
}

static void write_histories(const struct cli_telling *telling,
                            const struct assay_proof_verdict *verdict)
{
    bool differ = false;

    for (size_t i = 0; !differ && i < telling->verdict_count; i++) {
        const struct assay_proof_verdict *other = &telling->verdicts[i];

        if (was_published(verdict) && was_published(other) &&
            assay_histories_differ(telling->view, verdict->item.record,
                                   other->item.record, &differ) == ASSAY_OK &&
            differ) {
            cli_histories_write(telling->term, &other->finding.id, 0);
        }
    }
}

static enum assay_err write_credit(struct cli_telling *telling,
                                   const struct assay_id *origin)
{
    const struct assay_proof *proof = telling->proof;
    struct assay_proof_item item;
    size_t count = 0;
    enum assay_err err =
        assay_proof_judge(proof, assay_proof_find(proof, origin), &item);

    if (err == ASSAY_OK) {
        err =
            assay_endorsement_count(telling->view, assay_proof_validity(proof),
                                    origin, item.validity.authority, &count);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    cli_put(telling->term, CLI_PLAIN, "Written by ");
    cli_render_member(telling->term, item.validity.authority, item.member_name);
    if (count > 0) {
        cli_putf(telling->term, CLI_PLAIN, ", signed off by %zu editor%s",
                 count, count == 1 ? "" : "s");
    }
    cli_end(telling->term);
    return ASSAY_OK;
}

/* The date and the credit, unless they are those of the signature. */
static enum assay_err
write_publication(struct cli_telling *telling,
                  const struct assay_proof_verdict *verdict)
{
    const struct assay_id *id = &verdict->finding.id;
    struct assay_publication publication;
    const enum assay_err err = assay_publication_find(
        telling->view, assay_proof_validity(telling->proof),
        verdict->item.record, &publication);

    if (err != ASSAY_OK) {
        return err;
    }
    cli_tell_says(telling->term, "Published: ", verdict->verdict.published);
    if (verdict->verdict.published.len == 0 &&
        !assay_id_equal(&publication.by, id)) {
        cli_put(telling->term, CLI_PLAIN, "Published: ");
        cli_put_time(telling->term, CLI_PLAIN, publication.time_s);
        cli_end(telling->term);
    }
    return assay_id_equal(&publication.origin, id)
               ? ASSAY_OK
               : write_credit(telling, &publication.origin);
}

static enum assay_err write_verdict(struct cli_telling *telling,
                                    const struct assay_proof_verdict *verdict,
                                    bool is_last)
{
    struct cli_term *term = telling->term;
    struct store_original original;
    enum assay_err err = cli_proof_original(telling->proof, verdict, &original);

    if (err != ASSAY_OK) {
        return err;
    }
    cli_node_begin(term, is_last);
    if (verdict->verdict.rating == 0) {
        cli_put(term, CLI_WARN, "A VERDICT");
    } else {
        cli_rating_heading(term, verdict->verdict.rating, verdict->word);
    }
    cli_review_mark(term, &verdict->item.review);
    cli_dot(term);
    cli_tell_team(term, CLI_BOLD, &verdict->item);
    cli_end(term);
    cli_tell_says(term, cli_change_label(&verdict->verdict.change),
                  verdict->verdict.change.what);
    cli_reasons_write(term, CLI_PLAIN, &verdict->verdict, &original);
    cli_tell_says(term, "Review: ", verdict->verdict.review_url);
    err = write_publication(telling, verdict);
    write_status(telling, verdict);
    if (verdict->finding.is_current) {
        write_stale(telling, verdict->item.record);
    }
    cli_tell_takedown(telling, &verdict->finding.id);
    cli_tell_trouble(term, &verdict->item);
    cli_tell_signer(term, &verdict->item);
    write_histories(telling, verdict);
    if (err == ASSAY_OK) {
        err = cli_tell_cites(telling, &verdict->item.record->payload);
    }
    cli_node_end(term);
    return err;
}

/* A challenge to the claim or to something that bears on it. */
static enum assay_err write_objection(struct cli_telling *telling,
                                      const struct assay_record *record,
                                      bool is_last)
{
    struct cli_term *term = telling->term;
    struct assay_proof_item item;
    struct assay_note reason;
    enum assay_err err = assay_proof_judge(telling->proof, record, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    cli_node_begin(term, is_last);
    cli_put(term, CLI_WARN,
            assay_record_about(record, ASSAY_REL_REVIEWS) != NULL
                ? "Review requested"
                : "An objection");
    cli_put(term, CLI_PLAIN, " by ");
    cli_tell_team(term, CLI_BOLD, &item);
    cli_end(term);
    if (cli_tell_can_read(&item) &&
        assay_note_read(record->payload.kind, record->body, &reason, NULL) ==
            ASSAY_OK) {
        cli_tell_says(term, "Why: ", reason.text);
    }
    cli_tell_trouble(term, &item);
    cli_node_end(term);
    return ASSAY_OK;
}

static enum assay_err write_objections(struct cli_telling *telling)
{
    size_t count = assay_proof_record_count(telling->proof);
    const struct assay_record *last = NULL;
    enum assay_err err = ASSAY_OK;

    /* Each is written when the next one is found, so that the last is known. */
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        const struct assay_record *record =
            assay_proof_record(telling->proof, i);
        const struct assay_kind_row *row = assay_kind_row(record->payload.kind);

        if (row == NULL || row->challenge_word == NULL) {
            continue;
        }
        if (last == NULL) {
            cli_gap_line(telling->term);
            cli_put(telling->term, CLI_BOLD, "Objections");
            cli_end(telling->term);
        } else {
            err = write_objection(telling, last, false);
        }
        last = record;
    }
    return err == ASSAY_OK && last != NULL
               ? write_objection(telling, last, true)
               : err;
}

static bool is_uncited_source(const struct cli_telling *telling,
                              const struct assay_record *record,
                              const struct assay_id *claim)
{
    if (record->payload.kind != ASSAY_KIND_SOURCE ||
        record->body.data == NULL || !assay_record_is_on(record, claim)) {
        return false;
    }
    for (size_t i = 0; i < telling->verdict_count; i++) {
        if (assay_record_names(telling->verdicts[i].item.record,
                               ASSAY_REL_CITES, &record->id)) {
            return false;
        }
    }
    return true;
}

static enum assay_err write_other_sources(struct cli_telling *telling,
                                          const struct assay_id *claim)
{
    const struct assay_proof *proof = telling->proof;
    size_t left = 0;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < assay_proof_record_count(proof); i++) {
        left += is_uncited_source(telling, assay_proof_record(proof, i), claim);
    }
    if (left > 0) {
        cli_gap_line(telling->term);
        cli_put(telling->term, CLI_BOLD, "Other sources");
        cli_end(telling->term);
    }
    for (size_t i = 0; err == ASSAY_OK && left > 0; i++) {
        const struct assay_record *record = assay_proof_record(proof, i);

        if (is_uncited_source(telling, record, claim)) {
            struct cli_proof_roots reached = {.count = 0};

            cli_node_begin(telling->term, --left == 0);
            err = cli_tell_traced(telling, record, &reached);
            cli_node_end(telling->term);
        }
    }
    return err;
}

static bool is_withdrawn(const struct assay_proof *proof,
                         const struct assay_id *id)
{
    const struct assay_record *record = assay_proof_find(proof, id);
    struct assay_proof_item item;

    return record != NULL &&
           assay_proof_judge(proof, record, &item) == ASSAY_OK &&
           item.is_retracted && !item.is_blacked_out;
}

static enum assay_err write_claim(struct cli_telling *telling,
                                  const struct assay_joined_claim *joined)
{
    struct cli_term *term = telling->term;
    const struct assay_record *record =
        assay_proof_find(telling->proof, &joined->id);
    struct assay_claim *claim = calloc(1, sizeof(*claim));
    struct assay_proof_item item;
    enum assay_err err = ASSAY_E_NOMEM;

    if (claim != NULL) {
        err = assay_proof_judge(telling->proof, record, &item);
    }
    if (err == ASSAY_OK && cli_tell_can_read(&item) &&
        assay_claim_read(record->body, claim, NULL) == ASSAY_OK) {
        cli_claim_put(term, &(struct cli_claim_words){.words.text = claim->text,
                                                      .style = CLI_BOLD,
                                                      .keeps_lines = true});
        cli_end(term);
        cli_tell_says(term, "Said by: ", claim->speaker);
        for (size_t i = 0; i < claim->place_count; i++) {
            cli_tell_place(telling, &claim->places[i], &record->id, i);
        }
    }
    if (err == ASSAY_OK) {
        cli_tell_trouble(term, &item);
        cli_tell_signer(term, &item);
        cli_tell_takedown(telling, &joined->id);
    }
    if (joined->is_replaced) {
        cli_put(term, CLI_WARN, "! ");
        cli_put(term, CLI_PLAIN,
                joined->is_set_aside
                    ? "this wording came with an edit that doesn't count"
                    : "its team has corrected this claim");
        if (is_withdrawn(telling->proof, &joined->replaced_by)) {
            cli_put(term, CLI_WARN, ", and has WITHDRAWN the new wording");
        }
        cli_end(term);
    }
    free(claim);
    return err;
}

static void write_summary(struct cli_term *term,
                          const struct store_chain *chain)
{
    const struct store_verdict *lead = chain->summary.lead;

    cli_gap_line(term);
    cli_put(term, CLI_BOLD, "What desks found: ");
    cli_check_state_words(term, CLI_PLAIN, chain);
    cli_end(term);
    if (lead != NULL && chain->joint.team_count > 1) {
        cli_put(term, CLI_BOLD, "The proof leads with: ");
        cli_rating_heading(term, lead->item.rating, lead->item.word);
        cli_dot(term);
        cli_put_text(term, CLI_PLAIN, lead->item.team_name, CLI_LINE);
        cli_end(term);
    }
    cli_related_write(term, chain);
}

static enum assay_err take_verdicts(struct cli_telling *telling, size_t index)
{
    free(telling->verdicts);
    telling->verdicts = NULL;
    telling->verdict_count = 0;
    return assay_proof_verdicts_on(
        telling->proof, &telling->joined.claims[index].id, &telling->verdicts,
        &telling->verdict_count, &telling->standing);
}

/* A verdict that is current on its own wording may be taken back on another. */
static bool has_part(const struct cli_telling *telling, size_t index,
                     const struct assay_proof_verdict *verdict)
{
    if (telling->summary == NULL) {
        return verdict->finding.is_current;
    }
    const struct store_chain *claim = store_chain_at(telling->summary, index);

    return claim->verdicts[verdict - telling->verdicts].part != ASSAY_PART_NONE;
}

/* Whether a verdict is told right under the first claim's words. */
static bool is_finding(const struct cli_telling *telling, size_t index,
                       const struct assay_proof_verdict *verdict)
{
    const struct store_chain *whole = telling->summary;

    if (whole == NULL) {
        return index == 0 && verdict->finding.is_current;
    }
    const struct store_chain *claim = store_chain_at(whole, index);

    return claim->current == whole->current &&
           store_state_shows(whole, claim,
                             &claim->verdicts[verdict - telling->verdicts]);
}

/* Counts the findings, or with a count left, writes them. */
static enum assay_err visit_findings(struct cli_telling *telling, size_t *count,
                                     size_t left)
{
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < telling->joined.count; at++) {
        err = take_verdicts(telling, at);
        for (size_t i = 0; err == ASSAY_OK && i < telling->verdict_count; i++) {
            if (is_finding(telling, at, &telling->verdicts[i]) &&
                ++*count <= left) {
                err = write_verdict(telling, &telling->verdicts[i],
                                    *count == left);
            }
        }
    }
    return err;
}

static enum assay_err write_findings(struct cli_telling *telling)
{
    size_t count = 0;
    size_t written_count = 0;
    const enum assay_err err = visit_findings(telling, &count, 0);

    if (telling->summary != NULL) {
        write_summary(telling->term, telling->summary);
    }
    return err == ASSAY_OK ? visit_findings(telling, &written_count, count)
                           : err;
}

/* The other verdicts of a claim: those that count, or the rest. */
static enum assay_err write_verdicts(struct cli_telling *telling, size_t index,
                                     bool is_current)
{
    const struct assay_proof_verdict *last = NULL;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < telling->verdict_count; i++) {
        const struct assay_proof_verdict *verdict = &telling->verdicts[i];

        if (has_part(telling, index, verdict) != is_current ||
            is_finding(telling, index, verdict)) {
            continue;
        }
        if (last != NULL) {
            err = write_verdict(telling, last, false);
        } else if (!is_current) {
            cli_gap_line(telling->term);
            cli_put(telling->term, CLI_BOLD, "Verdicts that do not count now");
            cli_end(telling->term);
        }
        last = verdict;
    }
    return err == ASSAY_OK && last != NULL ? write_verdict(telling, last, true)
                                           : err;
}

static enum assay_err write_evidence(struct cli_telling *telling, size_t index)
{
    const struct store_chain *whole = telling->summary;

    if (index > 0) {
        const bool is_wording =
            whole != NULL && telling->joined.claims[index].is_replaced &&
            store_chain_at(whole, index)->current == whole->current;

        cli_gap_line(telling->term);
        cli_put(telling->term, CLI_BOLD,
                is_wording ? "Another wording of this claim"
                           : "Joined to this claim");
        cli_end(telling->term);
    }
    enum assay_err err = write_claim(telling, &telling->joined.claims[index]);

    if (err == ASSAY_OK && index == 0) {
        err = write_findings(telling);
    }
    if (err == ASSAY_OK) {
        err = take_verdicts(telling, index);
    }
    if (err == ASSAY_OK) {
        err = write_verdicts(telling, index, true);
    }
    if (err == ASSAY_OK) {
        err = write_verdicts(telling, index, false);
    }
    return err == ASSAY_OK
               ? write_other_sources(telling, &telling->joined.claims[index].id)
               : err;
}

/* Writes the claim at hand, and those joined to it. */
static enum assay_err write_check(struct cli_telling *telling)
{
    const struct assay_id *claim = &telling->joined.claims[0].id;
    struct system_arena arena;
    struct cli_proof_reader reader = {.proof = telling->proof, .arena = &arena};
    struct store_chain summary;
    bool has_rated_parts = false;
    enum assay_err err =
        cli_proof_has_rated_parts(telling->proof, claim, &has_rated_parts);

    system_arena_init(&arena, CLI_PROOF_BLOCK_SIZE);
    if (err == ASSAY_OK) {
        err = cli_proof_summary(&reader, claim, has_rated_parts, &summary);
        telling->summary = err == ASSAY_OK ? &summary : NULL;
        err = err == ASSAY_E_LIMIT ? ASSAY_OK : err;
    }
    for (size_t i = 0; err == ASSAY_OK && i < telling->joined.count; i++) {
        err = write_evidence(telling, i);
    }
    free(telling->verdicts);
    telling->verdicts = NULL;
    telling->summary = NULL;
    system_arena_clear(&arena);
    return err;
}

static enum assay_err write_part(struct cli_telling *telling,
                                 const struct cli_proof_roots *parts,
                                 size_t index)
{
    const enum assay_err err = cli_proof_joined(
        telling->proof, &parts->list[index]->id, &telling->joined);

    cli_gap_line(telling->term);
    cli_putf(telling->term, CLI_BOLD, "Part %zu of %zu", index + 1,
             parts->count);
    cli_end(telling->term);
    cli_tell_linker(telling, parts->by[index]);
    return err == ASSAY_OK ? write_check(telling) : err;
}

static void write_lead_on(struct cli_term *term,
                          const struct assay_proof *proof,
                          const struct assay_id *shown)
{
    if (!assay_id_equal(shown, &assay_proof_claim(proof)->id)) {
        cli_put(term, CLI_WARN, "! ");
        cli_put(term, CLI_PLAIN,
                "The proof is for another wording of the claim, which follows "
                "below. This is the check as it reads now:");
        cli_end(term);
        cli_gap_line(term);
    }
}

enum assay_err cli_proof_tell(struct cli_term *term,
                              const struct assay_proof *proof,
                              const struct assay_passages *passages, int folder)
{
    struct cli_telling telling = {
        .folder = folder,
        .term = term,
        .proof = proof,
        .passages = passages,
        .view = assay_proof_view(proof),
    };
    struct cli_proof_roots parts = {.count = 0};
    struct assay_id shown;
    enum assay_err err = cli_proof_shown(proof, &shown);

    if (err == ASSAY_OK) {
        write_lead_on(term, proof, &shown);
        err = cli_proof_joined(proof, &shown, &telling.joined);
    }
    if (err == ASSAY_OK) {
        err = cli_proof_parts(proof, &telling.joined, &parts);
    }
    if (err == ASSAY_OK) {
        err = write_check(&telling);
    }
    for (size_t i = 0; err == ASSAY_OK && i < parts.count; i++) {
        err = write_part(&telling, &parts, i);
    }
    if (err == ASSAY_OK && cli_proof_is_partial(proof)) {
        cli_gap_line(term);
        cli_put(term, CLI_WARN, "! ");
        cli_put(term, CLI_PLAIN,
                "The claim has too much evidence for a proof, so some of other "
                "desks' records are left out.");
        cli_end(term);
    }
    return err == ASSAY_OK ? write_objections(&telling) : err;
}
