/* SPDX-License-Identifier: Apache-2.0 */
#include "state.h"

#include "chain_words.h"
#include "store/chain/version.h"
#include "store/order_terms.h"

static bool is_set(const struct assay_id *id)
{
    static const struct assay_id zero;

    return !assay_id_equal(id, &zero);
}

/* Begins the sentence on who signed: "signed for TEAM by NAME". */
static void put_signature(struct cli_term *term,
                          enum store_signature_state signature)
{
    switch (signature) {
    case STORE_SIGNATURE_STORED:
        cli_put(term, CLI_GOOD, "\u2713 ");
        cli_put(term, CLI_PLAIN, "signature checked on receipt");
        cli_dot(term);
        cli_put(term, CLI_PLAIN, "signed");
        break;
    case STORE_SIGNATURE_GOOD:
        cli_put(term, CLI_GOOD, "\u2713 ");
        cli_put(term, CLI_PLAIN, "signed");
        break;
    case STORE_SIGNATURE_BAD:
        cli_put(term, CLI_BAD, "\u2717 SIGNATURE BAD");
        cli_dot(term);
        cli_put(term, CLI_PLAIN, "claims to be signed");
        break;
    }
}

static void put_speaker(struct cli_term *term, const struct store_item *item)
{
    const struct assay_authority *authority = item->validity.authority;

    if (authority == NULL) {
        cli_dot(term);
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN, "the signer is not known here");
        return;
    }
    cli_put(term, CLI_PLAIN, " for ");
    cli_put_team(term, CLI_PLAIN, item);
    if (authority->is_root) {
        cli_put(term, CLI_PLAIN, " (root key)");
    } else {
        cli_put(term, CLI_PLAIN, " by ");
        cli_render_member(term, authority, item->member_name);
    }
}

/* A phrase behind a mark. */
static void put_marked(struct cli_term *term, enum cli_style style,
                       const char *mark, const char *words)
{
    cli_dot(term);
    cli_put(term, style, mark);
    cli_put(term, style, words);
}

static void put_validity(struct cli_term *term, const struct store_item *item)
{
    if (item->validity.state == ASSAY_STANDS) {
        return;
    }
    put_marked(term, CLI_BAD, "\u2717 not valid: ",
               assay_validity_phrase(item->validity.state));
    if (is_set(&item->validity.cut_by)) {
        cli_put(term, CLI_PLAIN, " (");
        cli_put_id(term, CLI_PLAIN, ASSAY_ID_RECORD, item->validity.cut_by.hash,
                   0);
        cli_put(term, CLI_PLAIN, ")");
    }
}

static void put_reason(struct cli_term *term, struct assay_bytes reason)
{
    if (reason.data != NULL) {
        cli_put(term, CLI_PLAIN, ": ");
        cli_put_text(term, CLI_PLAIN, reason, CLI_LINE);
    }
}

static void put_retraction(struct cli_term *term, const struct store_item *item)
{
    if (!item->is_retracted) {
        return;
    }
    put_marked(term, CLI_BAD, "\u2717 ",
               item->is_blacked_out ? "blacked out" : "retracted");
    cli_put(term, CLI_PLAIN, " ");
    cli_put_time(term, CLI_PLAIN, item->retracted_s);
    cli_put(term, CLI_PLAIN, " (");
    cli_put_id(term, CLI_PLAIN, ASSAY_ID_RECORD, item->retracted_by.hash, 0);
    cli_put(term, CLI_PLAIN, ")");
    put_reason(term, item->retract_reason);
}

/* Other phrases tell of a verdict that is retracted or waits. */
static void put_version(struct cli_term *term, const struct store_item *item)
{
    if (item->version == STORE_VERSION_SUPERSEDED && !item->is_blacked_out) {
        put_marked(term, CLI_BAD, "\u2717 ", "replaced by a later version");
    } else if (item->version == STORE_VERSION_OUTDATED) {
        put_marked(term, CLI_BAD, "\u2717 ",
                   "outdated: its team has taken the check back since");
    } else if (item->version == STORE_VERSION_OVERTAKEN) {
        put_marked(term, CLI_WARN, "\u25cb ",
                   "overtaken: this edit missed a correction or retraction");
    } else if (item->is_concurrent) {
        put_marked(term, CLI_WARN, "! ",
                   "another version was published at the same time");
    }
}

static void put_review(struct cli_term *term, const struct assay_review *review)
{
    if (review->is_open) {
        put_marked(term, CLI_WARN, "! ", "under review since");
        cli_put(term, CLI_PLAIN, " ");
        cli_put_time(term, CLI_PLAIN, review->time_s);
        put_reason(term, review->reason);
    }
}

static void put_erasure(struct cli_term *term, const struct store_item *item)
{
    put_marked(term, CLI_WARN, "\u25cb ", "its text was erased here");
    if (item->erasure.at_s > 0) {
        cli_put(term, CLI_PLAIN, " ");
        cli_put_time(term, CLI_PLAIN, item->erasure.at_s);
    }
    if (item->erasure.has_by) {
        cli_put(term, CLI_PLAIN, ", as ");
        cli_put_id(term, CLI_PLAIN, ASSAY_ID_RECORD, item->erasure.by.hash, 0);
        cli_put(term, CLI_PLAIN, " requested");
    }
    put_reason(term, store_order_terms_read(item->erasure.reason).reason);
}

static void put_body(struct cli_term *term, const struct store_item *item)
{
    if (item->is_waiting && item->body != STORE_BODY_ERASED) {
        put_marked(term, CLI_WARN, "\u25cb ",
                   item->row->record.payload.kind == ASSAY_KIND_MEMBER
                       ? "only its desk sees the name"
                       : "not published: only its desk can read it");
        if (item->body == STORE_BODY_MISSING) {
            return;
        }
    }
    switch (item->body) {
    case STORE_BODY_HELD:
        break;
    case STORE_BODY_MALFORMED:
        put_marked(term, CLI_BAD, "\u2717 ",
                   "not counted, because it is malformed");
        if (item->malformed_rule != NULL) {
            cli_putf(term, CLI_PLAIN, " (%s)", item->malformed_rule);
        }
        break;
    case STORE_BODY_ERASED:
        put_erasure(term, item);
        break;
    case STORE_BODY_MISSING:
        put_marked(term, CLI_WARN, "\u25cb ", "its text is missing here");
        break;
    }
}

static void put_forks(struct cli_term *term, const struct store_item *item)
{
    const struct assay_authority *authority = item->validity.authority;

    if (item->is_log_forked) {
        put_marked(term, CLI_DIM, "\u25cb ", "its author's log is forked");
    }
    if (authority != NULL && authority->has_root_fork) {
        put_marked(term, CLI_BAD, "! ", "two root keys claim this team");
    }
    if (item->is_dated_ahead) {
        put_marked(term, CLI_WARN, "! ", "dated after it was received");
    }
}

void cli_render_member(struct cli_term *term,
                       const struct assay_authority *authority,
                       struct assay_bytes name)
{
    const char *role = assay_role_name(authority->role);

    if (authority->is_root) {
        cli_put(term, CLI_PLAIN, "the root key");
    } else if (name.data != NULL) {
        cli_put_text(term, CLI_PLAIN, name, CLI_LINE);
        cli_putf(term, CLI_PLAIN, " (%s)", role);
    } else {
        cli_putf(term, CLI_PLAIN, "%s %s",
                 authority->role == ASSAY_ROLE_CHECKER ? "a" : "an", role);
    }
}

void cli_render_faults(struct cli_term *term, const struct store_item *item)
{
    put_validity(term, item);
    put_retraction(term, item);
    put_version(term, item);
    put_review(term, &item->review);
    if (assay_basis_has_changed(&item->basis)) {
        put_marked(term, CLI_WARN, "! ", cli_basis_trouble(&item->basis));
    }
    put_body(term, item);
    put_forks(term, item);
    cli_end(term);
}

void cli_render_wording(struct cli_term *term, const struct store_item *item,
                        const struct assay_claim *claim)
{
    cli_put(term, CLI_PLAIN, "entered by ");
    cli_put_team(term, CLI_PLAIN, item);
    if (claim->speaker.data == NULL && claim->said.data == NULL) {
        return;
    }
    cli_put(term, CLI_PLAIN, "; said");
    if (claim->speaker.data != NULL) {
        cli_put(term, CLI_PLAIN, " by ");
        cli_put_text(term, CLI_BOLD, claim->speaker, CLI_LINE);
    }
    if (claim->said.data != NULL) {
        cli_put(term, CLI_PLAIN, " (");
        cli_put_text(term, CLI_PLAIN, claim->said, CLI_LINE);
        cli_put(term, CLI_PLAIN, ")");
    }
}

void cli_render_state(struct cli_term *term, const struct store_item *item)
{
    if (!item->is_held) {
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN, "not in this ledger; only its id is known");
        cli_end(term);
        return;
    }
    put_signature(term, item->signature);
    put_speaker(term, item);
    cli_dot(term);
    cli_put_time(term, CLI_PLAIN, item->row->record.payload.time_s);
    cli_end(term);
    cli_render_faults(term, item);
}
