/* SPDX-License-Identifier: Apache-2.0 */
#include "resolve.h"

#include "../hints.h"
#include "../report.h"
#include "candidates.h"
#include "formats/url/claim_page.h"
#include "resolve_text.h"
#include "store/chain/withheld.h"
#include "store/chain/wordings.h"
#include "store/desk/schedule.h"
#include "store/fact_check/wordings.h"
#include "store/refs.h"

/* More than from the retraction of a sign-off, over its verdict, to the claim.
 */
#define STEPS_MAX 8

/* Adds the claims, in their current wording, whose records of a kind quote a
 * capture. */
static enum assay_err add_quoting(struct store_view *view,
                                  const struct assay_id *capture,
                                  enum assay_kind kind,
                                  struct cli_candidates *claims)
{
    struct store_wordings wordings;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && !claims->has_more) {
        err = store_refs_next(view, capture, kind, &cursor, &row);
        if (err != ASSAY_OK) {
            break;
        }
        err = cli_resolve_subject(view, &row);
        if (err == ASSAY_OK) {
            err = store_wordings_find(view, &row.record.id, STORE_FOR_DESK,
                                      &wordings);
        }
        if (err == ASSAY_OK) {
            cli_candidates_add(claims, &wordings.current);
        }
        err = assay_allow_not_found(err);
    }
    return assay_allow_not_found(err);
}

static enum assay_err add_of_capture(struct store_view *view,
                                     const struct assay_id *capture,
                                     struct cli_candidates *claims)
{
    const enum assay_err err =
        add_quoting(view, capture, ASSAY_KIND_CLAIM, claims);

    return err == ASSAY_OK
               ? add_quoting(view, capture, ASSAY_KIND_SOURCE, claims)
               : err;
}

static enum assay_err find_claims(struct store_view *view,
                                  struct store_row *row,
                                  struct cli_candidates *claims)
{
    const struct assay_id id = row->record.id;
    uint64_t cursor = 0;
    enum assay_err err;

    if (row->record.payload.kind != ASSAY_KIND_CAPTURE) {
        err = cli_resolve_subject(view, row);
        if (err == ASSAY_OK) {
            cli_candidates_add(claims, &row->record.id);
        }
        return assay_allow_not_found(err);
    }
    err = add_of_capture(view, &id, claims);
    while (err == ASSAY_OK && !claims->has_more) {
        err = store_refs_next(view, &id, ASSAY_KIND_CAPTURE, &cursor, row);
        if (err == ASSAY_OK &&
            assay_record_names(&row->record, ASSAY_REL_POST_OF, &id)) {
            err = add_of_capture(view, &row->record.id, claims);
        }
    }
    return assay_allow_not_found(err);
}

static void list_claims(struct store_view *view,
                        const struct cli_candidates *claims)
{
    cli_report(
        "several claims quote this capture. Give the id of the one you mean:");
    for (size_t i = 0; i < claims->count; i++) {
        struct store_row row;

        if (store_view_by_id(view, &claims->ids[i], &row) == ASSAY_OK) {
            cli_resolve_note("", &row.record);
        }
    }
    if (claims->has_more) {
        cli_note("There are more.");
    }
}

/* Like cli_context_record. Its CLI_NO means that no record or several have the
 * id, which may be a short one. */
static enum cli_exit find_by_id(const struct cli_context *context,
                                struct store_view *view, const char *text,
                                uint64_t kind, struct assay_id *id_out)
{
    const enum cli_exit code = cli_context_record(view, text, kind, id_out);
    struct cli_candidates records = {.fit = CLI_FIT_NONE};
    struct assay_id_prefix prefix;
    size_t count = 0;

    if (code != CLI_NO ||
        assay_id_parse(assay_bytes_of(text), &prefix, NULL) != ASSAY_OK ||
        store_view_by_prefix(view, &prefix, records.ids, CLI_CANDIDATES_MAX,
                             &count) != ASSAY_OK) {
        return code;
    }
    records.fit = count > 0 ? CLI_FIT_SEVERAL : CLI_FIT_NONE;
    records.has_more = count > CLI_CANDIDATES_MAX;
    records.count = records.has_more ? CLI_CANDIDATES_MAX : count;
    return cli_candidates_print(context, view, &records, code);
}

static enum cli_exit claim_of_record(struct cli_context *context,
                                     struct store_view *view, const char *text,
                                     struct assay_id *named_out,
                                     struct assay_id *id_out)
{
    struct cli_candidates claims = {.fit = CLI_FIT_NONE};
    struct store_row row;
    enum cli_exit code = find_by_id(context, view, text, 0, named_out);

    if (code == CLI_DONE) {
        code =
            cli_context_err(context, store_view_by_id(view, named_out, &row));
    }
    if (code == CLI_DONE) {
        code = cli_context_err(context, find_claims(view, &row, &claims));
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (claims.count == 0) {
        cli_report("%s is not a claim, and belongs to none in this ledger. "
                   "See: assay show %s",
                   text, text);
        return cli_candidates_print(context, view, &claims, CLI_USAGE);
    }
    if (claims.count > 1) {
        list_claims(view, &claims);
        claims.fit = CLI_FIT_SEVERAL;
        return cli_candidates_print(context, view, &claims, CLI_NO);
    }
    *id_out = claims.ids[0];
    return CLI_DONE;
}

static enum cli_exit find_silently(struct cli_context *context,
                                   struct store_view *view, const char *text,
                                   struct cli_resolve_options options,
                                   struct cli_found *found_out)
{
    struct fmt_claim_page page;

    if (fmt_claim_page_read(assay_bytes_of(text), &page)) {
        return find_by_id(context, view, page.id, ASSAY_KIND_CLAIM,
                          &found_out->id);
    }
    return cli_resolve_text(context, view, text, options, found_out);
}

static enum cli_exit find_named(struct cli_context *context,
                                struct store_view *view, const char *text,
                                struct cli_resolve_options options,
                                struct assay_id *id_out)
{
    struct cli_found found = {.by = CLI_FOUND_BY_ID};
    struct store_row row;
    enum cli_exit code = find_silently(context, view, text, options, &found);

    if (code == CLI_DONE) {
        code =
            cli_context_err(context, store_view_by_id(view, &found.id, &row));
    }
    if (code == CLI_DONE) {
        cli_found_tell(&found, &row.record);
        *id_out = found.id;
    }
    return code;
}

enum cli_exit cli_resolve_claim(struct cli_context *context,
                                struct store_view *view, const char *text,
                                struct assay_id *id_out)
{
    struct assay_id named;

    return cli_hint_begins_as_id(text)
               ? claim_of_record(context, view, text, &named, id_out)
               : find_named(context, view, text,
                            (struct cli_resolve_options){0}, id_out);
}

enum cli_exit cli_resolve_found(struct cli_context *context,
                                struct store_view *view, const char *text,
                                struct cli_found *found_out)
{
    *found_out = (struct cli_found){.by = CLI_FOUND_BY_ID};
    return cli_hint_begins_as_id(text)
               ? claim_of_record(context, view, text, &found_out->named,
                                 &found_out->id)
               : find_silently(context, view, text,
                               (struct cli_resolve_options){0}, found_out);
}

enum cli_exit cli_resolve_record(struct cli_context *context,
                                 struct store_view *view, const char *text,
                                 struct assay_id *id_out)
{
    return cli_hint_begins_as_id(text)
               ? find_by_id(context, view, text, 0, id_out)
               : find_named(context, view, text,
                            (struct cli_resolve_options){0}, id_out);
}

static void warn_if_fallen(struct store_view *view, const struct assay_id *id)
{
    struct store_item claim;
    struct store_row row;

    if (store_view_by_id(view, id, &row) == ASSAY_OK &&
        store_item_fill(view, &row, false, &claim) == ASSAY_OK &&
        claim.validity.state == ASSAY_CUT_BY_REVOKE) {
        cli_note("This claim is invalid, since the grant under which it was "
                 "signed had ended. Work on it can't be approved. Use the "
                 "claim that was signed again, or sign it again from: assay "
                 "inbox");
    }
}

/* Words never choose a wording that is stale, or is or was scheduled. */
static void prefer_published(struct store_view *view,
                             const struct assay_id *team, struct assay_id *id)
{
    enum assay_err err = ASSAY_OK;
    struct assay_id published;
    struct store_row row;

    if (team != NULL && store_is_draft(view, id) &&
        store_view_by_id(view, id, &row) == ASSAY_OK &&
        store_wordings_public(view, id, &published) == ASSAY_OK &&
        store_draft_needs_naming(view, team, &row.record, &err)) {
        *id = published;
    }
}

enum cli_exit cli_resolve_certain(struct cli_context *context,
                                  struct store_view *view,
                                  const struct assay_id *team, const char *text,
                                  struct assay_id *id_out)
{
    const struct cli_resolve_options options = {.signing_team = team};
    const enum cli_exit code =
        cli_hint_begins_as_id(text)
            ? find_by_id(context, view, text, ASSAY_KIND_CLAIM, id_out)
            : find_named(context, view, text, options, id_out);

    if (code == CLI_DONE && !cli_hint_begins_as_id(text)) {
        prefer_published(view, team, id_out);
    }
    if (code == CLI_DONE) {
        warn_if_fallen(view, id_out);
    }
    return code;
}

enum assay_err cli_resolve_subject(struct store_view *view,
                                   struct store_row *row)
{
    enum assay_err err = ASSAY_OK;

    for (int step = 0;
         err == ASSAY_OK && row->record.payload.kind != ASSAY_KIND_CLAIM;
         step++) {
        const struct assay_id *on =
            assay_record_about(&row->record, ASSAY_REL_ON);

        if (on == NULL || step == STEPS_MAX) {
            return ASSAY_E_NOT_FOUND;
        }
        const struct assay_id id = *on;

        err = store_view_by_id(view, &id, row);
    }
    return err;
}
