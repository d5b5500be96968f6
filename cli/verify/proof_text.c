/* SPDX-License-Identifier: Apache-2.0 */
/* What a proof shows, for people: the claim, who judged it and why. */
#include <inttypes.h>
#include <stdlib.h>

#include "../render/chain_words.h"
#include "../render/post_notes.h"
#include "../render/render_tree.h"
#include "../render/witness_words.h"
#include "passages.h"
#include "proof_chain.h"
#include "proof_roots.h"
#include "protocol/kind_row.h"
#include "protocol/kinds/capture.h"
#include "protocol/kinds/claim.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/team.h"
#include "protocol/proof/wordings.h"
#include "protocol/rules/decisions.h"
#include "protocol/rules/endorsement.h"
#include "protocol/rules/histories.h"
#include "protocol/rules/overtaken.h"
#include "protocol/rules/publication.h"
#include "store/fact_check/state.h"
#include "verify_proof.h"

/* What is being told. */
struct telling {
    struct cli_term *term;
    const struct assay_proof *proof;
    const struct assay_passages *passages;
    const struct assay_log_view *view;
    struct assay_joined joined;
    struct assay_proof_verdict *verdicts; /* Of the claim at hand. */
    size_t verdict_count;
    struct assay_standing_result standing;
    const struct store_chain *summary; /* Of the first claim; may be NULL. */
};

/* "Harbor Desk", or its id where the proof does not name it. */
static void put_team(struct cli_term *term, enum cli_style style,
                     const struct assay_proof_item *item)
{
    if (item->team_name.data != NULL) {
        cli_put_text(term, style, item->team_name, CLI_LINE);
    } else if (item->validity.authority != NULL) {
        cli_put_id(term, style, ASSAY_ID_TEAM,
                   item->validity.authority->team.hash, 0);
    } else {
        cli_put(term, style, "an unknown team");
    }
}

/* Who signed, for whom, and when by the author's clock. */
static void write_signer(struct cli_term *term,
                         const struct assay_proof_item *item)
{
    const struct assay_authority *authority = item->validity.authority;

    cli_put(term, CLI_GOOD, "\u2713 ");
    cli_put(term, CLI_PLAIN, "signed for ");
    put_team(term, CLI_PLAIN, item);
    if (authority != NULL && authority->is_root) {
        cli_put(term, CLI_PLAIN, " with its root key");
    } else if (authority != NULL && item->member_name.data == NULL) {
        cli_putf(term, CLI_PLAIN, " by %s %s",
                 authority->role == ASSAY_ROLE_CHECKER ? "a" : "an",
                 assay_role_name(authority->role));
    } else if (authority != NULL) {
        cli_put(term, CLI_PLAIN, " by ");
        cli_put_text(term, CLI_PLAIN, item->member_name, CLI_LINE);
        cli_putf(term, CLI_PLAIN, ", %s", assay_role_name(authority->role));
    }
    cli_dot(term);
    cli_put_time(term, CLI_PLAIN, item->record->payload.time_s);
    cli_end(term);
}

/* Why a record does not count, if it does not. */
static void write_trouble(struct cli_term *term,
                          const struct assay_proof_item *item)
{
    const char *why = NULL;

    if (item->validity.state != ASSAY_STANDS) {
        why = assay_validity_phrase(item->validity.state);
    } else if (item->is_retracted) {
        why = item->is_blacked_out ? "its desk has blacked out words"
                                   : "retracted";
    } else if (item->is_malformed) {
        why = "its text breaks a rule of the format";
    } else if (item->record->body.data == NULL) {
        why = "its text is not in this file";
    }
    if (why != NULL) {
        cli_put(term, CLI_BAD, "\u2717 ");
        cli_putf(term, CLI_PLAIN, "does not count: %s", why);
        cli_end(term);
    }
}

static void write_takedown(const struct telling *telling,
                           const struct assay_id *id)
{
    struct assay_decision takedown = {.kind = ASSAY_KIND_TAKEDOWN, .on = *id};
    struct assay_proof_item item;

    if (assay_decision_next(telling->view, assay_proof_validity(telling->proof),
                            &takedown) == ASSAY_OK &&
        assay_proof_judge(telling->proof, &takedown.record, &item) ==
            ASSAY_OK) {
        cli_put(telling->term, CLI_WARN, "! ");
        cli_put(telling->term, CLI_PLAIN, "taken down by ");
        put_team(telling->term, CLI_PLAIN, &item);
        cli_end(telling->term);
    }
}

static bool can_read(const struct assay_proof_item *item)
{
    return item->record->body.data != NULL && !item->is_malformed;
}

static void put_says(struct cli_term *term, const char *label,
                     struct assay_bytes text)
{
    if (text.data != NULL) {
        cli_put(term, CLI_DIM, label);
        cli_put_text(term, CLI_PLAIN, text, CLI_PROSE);
        cli_end(term);
    }
}

/* Where something stands: the page's title and address, and the words. */
static void write_place(struct telling *telling,
                        const struct assay_place *place,
                        const struct assay_id *quoting, size_t index)
{
    struct cli_term *term = telling->term;
    struct assay_capture capture = {.size = 0};
    struct assay_record record;
    struct assay_bytes url = place->url;

    if (place->has_capture &&
        telling->view->load(telling->view->context, &place->capture, &record) ==
            ASSAY_OK &&
        record.body.data != NULL &&
        assay_capture_read(record.body, &capture, NULL) == ASSAY_OK) {
        put_says(term, "Page: ", capture.title);
        url = url.data == NULL ? capture.url : url;
    }
    put_says(term, "Address: ", url);
    (void)cli_post_notes_line(term, "The post", &capture, url);
    cli_place_details(term, place);
    cli_passage_write(term, place,
                      assay_passages_find(telling->passages, quoting, index));
}

static enum assay_err write_source(struct telling *telling,
                                   const struct assay_record *record)
{
    struct cli_term *term = telling->term;
    struct assay_proof_item item;
    struct assay_source source;
    enum assay_err err = assay_proof_judge(telling->proof, record, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    if (can_read(&item) &&
        assay_source_read(record->body, &source, NULL) == ASSAY_OK) {
        cli_putf(term, CLI_BOLD, "a source that %s",
                 source.stance == ASSAY_STANCE_CONTEXT ? "gives context"
                 : source.stance == ASSAY_STANCE_REFUTES
                     ? "refutes the claim"
                     : "supports the claim");
        cli_end(term);
        cli_check_words(term, &source.check);
        put_says(term, "Title: ", source.title);
        write_place(telling, &source.place, &record->id, 0);
        put_says(term, "Note: ", source.note);
    } else {
        cli_put(term, CLI_WARN, "a source");
        cli_end(term);
    }
    write_trouble(term, &item);
    return ASSAY_OK;
}

/* Anybody can sign a trace or a link, so the reader must know who did. */
static void write_linker(const struct telling *telling,
                         const struct assay_record *link)
{
    struct assay_proof_item item;

    if (link != NULL &&
        assay_proof_judge(telling->proof, link, &item) == ASSAY_OK) {
        cli_put(telling->term, CLI_DIM, "Linked by: ");
        put_team(telling->term, CLI_PLAIN, &item);
        cli_end(telling->term);
    }
}

/* Writes a source with all that it rests on. An origin that an earlier
 * source of the verdict has, too, is marked. */
static enum assay_err write_traced(struct telling *telling,
                                   const struct assay_record *record,
                                   struct cli_proof_roots *reached)
{
    struct cli_term *term = telling->term;
    struct cli_proof_roots bases = {.count = 0};
    enum assay_err err = write_source(telling, record);

    cli_proof_bases(telling->proof, record, &bases);
    for (size_t i = 1; err == ASSAY_OK && i < bases.count; i++) {
        cli_node_begin(term, i + 1 == bases.count);
        cli_put(term, CLI_PLAIN, "rests on ");
        err = write_source(telling, bases.list[i]);
        write_linker(telling, bases.by[i]);
        if (cli_proof_roots_have(reached, bases.list[i])) {
            cli_put(term, CLI_WARN, "! ");
            cli_put(term, CLI_PLAIN, "a source above has the same origin");
            cli_end(term);
        }
        cli_node_end(term);
    }
    cli_proof_bases(telling->proof, record, reached);
    return err;
}

/* The sources that a verdict cites, as far as the proof has them. */
static enum assay_err write_cites(struct telling *telling,
                                  const struct assay_payload *payload)
{
    const struct assay_record *sources[ASSAY_LIST_MAX];
    struct cli_proof_roots reached = {.count = 0};
    size_t count = 0;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < payload->about_count; i++) {
        const struct assay_record *source =
            payload->about[i].relation == ASSAY_REL_CITES
                ? assay_proof_find(telling->proof, &payload->about[i].id)
                : NULL;

        if (source != NULL && source->payload.kind == ASSAY_KIND_SOURCE) {
            sources[count++] = source;
        }
    }
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        cli_node_begin(telling->term, i + 1 == count);
        err = write_traced(telling, sources[i], &reached);
        cli_node_end(telling->term);
    }
    return err;
}

static bool is_replaced_elsewhere(const struct telling *telling,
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
static void write_status(const struct telling *telling,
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

static void write_stale(const struct telling *telling,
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

static void write_histories(const struct telling *telling,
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

static enum assay_err write_credit(struct telling *telling,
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
write_publication(struct telling *telling,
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
    put_says(telling->term, "Published: ", verdict->verdict.published);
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

static enum assay_err write_verdict(struct telling *telling,
                                    const struct assay_proof_verdict *verdict,
                                    bool is_last)
{
    struct cli_term *term = telling->term;
    enum assay_err err;

    cli_node_begin(term, is_last);
    if (verdict->verdict.rating == 0) {
        cli_put(term, CLI_WARN, "A VERDICT");
    } else {
        cli_rating_heading(term, verdict->verdict.rating, verdict->word);
    }
    cli_review_mark(term, &verdict->item.review);
    cli_dot(term);
    put_team(term, CLI_BOLD, &verdict->item);
    cli_end(term);
    put_says(term, cli_change_label(&verdict->verdict.change),
             verdict->verdict.change.what);
    put_says(term, "Headline: ", verdict->verdict.headline);
    put_says(term, "Why: ", verdict->verdict.rationale);
    put_says(term, "Review: ", verdict->verdict.review_url);
    err = write_publication(telling, verdict);
    write_status(telling, verdict);
    if (verdict->finding.is_current) {
        write_stale(telling, verdict->item.record);
    }
    write_takedown(telling, &verdict->finding.id);
    write_trouble(term, &verdict->item);
    write_signer(term, &verdict->item);
    write_histories(telling, verdict);
    if (err == ASSAY_OK) {
        err = write_cites(telling, &verdict->item.record->payload);
    }
    cli_node_end(term);
    return err;
}

/* A challenge to the claim or to something that bears on it. */
static enum assay_err write_objection(struct telling *telling,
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
    put_team(term, CLI_BOLD, &item);
    cli_end(term);
    if (can_read(&item) && assay_note_read(record->payload.kind, record->body,
                                           &reason, NULL) == ASSAY_OK) {
        put_says(term, "Why: ", reason.text);
    }
    write_trouble(term, &item);
    cli_node_end(term);
    return ASSAY_OK;
}

static enum assay_err write_objections(struct telling *telling)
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

static bool is_uncited_source(const struct telling *telling,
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

static enum assay_err write_other_sources(struct telling *telling,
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
            err = write_traced(telling, record, &reached);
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

static enum assay_err write_claim(struct telling *telling,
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
    if (err == ASSAY_OK && can_read(&item) &&
        assay_claim_read(record->body, claim, NULL) == ASSAY_OK) {
        cli_put_text(term, CLI_BOLD, claim->text, CLI_PROSE);
        cli_end(term);
        put_says(term, "Said by: ", claim->speaker);
        for (size_t i = 0; i < claim->place_count; i++) {
            write_place(telling, &claim->places[i], &record->id, i);
        }
    }
    if (err == ASSAY_OK) {
        write_trouble(term, &item);
        write_signer(term, &item);
        write_takedown(telling, &joined->id);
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
    const struct store_chain_verdict *lead = chain->summary.lead;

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
}

static enum assay_err take_verdicts(struct telling *telling, size_t index)
{
    free(telling->verdicts);
    telling->verdicts = NULL;
    return assay_proof_verdicts_on(
        telling->proof, &telling->joined.claims[index].id, &telling->verdicts,
        &telling->verdict_count, &telling->standing);
}

/* Whether a verdict is told right under the first claim's words. */
static bool is_finding(const struct telling *telling, size_t index,
                       const struct assay_proof_verdict *verdict)
{
    const struct store_chain *whole = telling->summary;

    if (index == 0 || whole == NULL) {
        return index == 0 && verdict->finding.is_current;
    }
    const struct store_chain *claim = store_chain_at(whole, index);

    return claim->current == whole->current &&
           store_state_shows(whole, claim,
                             &claim->verdicts[verdict - telling->verdicts]);
}

/* Counts the findings, or with a count left, writes them. */
static enum assay_err visit_findings(struct telling *telling, size_t *count,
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

static enum assay_err write_findings(struct telling *telling)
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

/* The other verdicts of a claim: those that are current on it, or the rest. */
static enum assay_err write_verdicts(struct telling *telling, size_t index,
                                     bool is_current)
{
    const struct assay_proof_verdict *last = NULL;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < telling->verdict_count; i++) {
        const struct assay_proof_verdict *verdict = &telling->verdicts[i];

        if (verdict->finding.is_current != is_current ||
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

static enum assay_err write_evidence(struct telling *telling, size_t index)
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
static enum assay_err write_check(struct telling *telling)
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

static enum assay_err write_part(struct telling *telling,
                                 const struct cli_proof_roots *parts,
                                 size_t index)
{
    const enum assay_err err = cli_proof_joined(
        telling->proof, &parts->list[index]->id, &telling->joined);

    cli_gap_line(telling->term);
    cli_putf(telling->term, CLI_BOLD, "Part %zu of %zu", index + 1,
             parts->count);
    cli_end(telling->term);
    write_linker(telling, parts->by[index]);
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
                              const struct assay_passages *passages)
{
    struct telling telling = {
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
