/* SPDX-License-Identifier: Apache-2.0 */
#include "covers.h"

#include "../report.h"
#include "formats/text/display.h"
#include "protocol/rules/publication.h"
#include "store/desk/node_rights.h"
#include "store/keys/node_key.h"
#include "store/log.h"
#include "store/refs.h"

static bool find_log(struct store_view *view, const struct assay_id *id,
                     struct store_log *log_out)
{
    struct store_row row;

    return store_view_by_id(view, id, &row) == ASSAY_OK &&
           store_log_find(view, assay_record_log(&row.record), log_out) ==
               ASSAY_OK;
}

struct store_cover cli_cover_of(const struct cli_context *context,
                                const struct assay_id *id)
{
    struct store_cover cover = {0};
    struct store_view *view = NULL;
    struct store_log log;

    if (store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK &&
        find_log(view, id, &log)) {
        cover = store_cover_of(view, &log.team, id);
    }
    store_view_end(view);
    return cover;
}

static bool has_stale_verdict(struct store_view *view,
                              const struct assay_id *claim)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(view, claim, ASSAY_KIND_VERDICT, &lsn, &row) ==
           ASSAY_OK) {
        if (assay_record_about(&row.record, ASSAY_REL_EDITED_FROM) != NULL &&
            store_cover_of(view, NULL, &row.record.id).is_stale_copy) {
            return true;
        }
    }
    return false;
}

void cli_cover_tell_takedown(const struct cli_context *context,
                             struct store_view *view, const struct assay_id *id)
{
    struct store_row row;
    char text[ASSAY_ID_TEXT_MAX];

    if (context->json || store_view_by_id(view, id, &row) != ASSAY_OK) {
        return;
    }
    const struct store_cover cover = store_cover_of(view, NULL, id);

    fmt_id_short(assay_id_type_of_kind(row.record.payload.kind), id->hash, 0,
                 text);
    if (cover.takedown.is_awaited) {
        cli_note("Readers don't see %s: its desk has changed or removed it, "
                 "and the new version has not arrived.",
                 text);
    } else if (cover.is_taken_down) {
        cli_note(
            "%s is taken down, so readers don't see it. See: assay room list",
            text);
    } else if (store_cover_is_late_edit(cover)) {
        cli_note("Readers don't see %s: its check was removed by somebody who "
                 "had not seen it. See: assay room list",
                 text);
    } else if (cover.is_stale_copy) {
        cli_note("Readers don't see %s: it is a blacked-out copy, and another "
                 "node changed the original meanwhile. If that was a second "
                 "black-out, black out the words of both again.",
                 text);
    } else if (cover.is_copy ||
               (cover.is_hidden && assay_id_equal(&cover.hidden, id))) {
        cli_note("%s is hidden, so readers don't see it. See: assay room list",
                 text);
    } else if (has_stale_verdict(view, id)) {
        cli_note(
            "Readers don't see a blacked-out verdict on %s, because another "
            "node retracted, corrected or blacked out its original meanwhile.",
            text);
    }
}

void cli_cover_tell_copy(const struct cli_context *context,
                         const struct assay_id *id)
{
    struct assay_validity *validity = NULL;
    struct store_view *view = NULL;
    struct store_row row;
    char text[ASSAY_ID_TEXT_MAX];
    const bool has_copy =
        store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_view_by_id(view, id, &row) == ASSAY_OK &&
        store_view_validity(view, &validity) == ASSAY_OK &&
        assay_publication_follow(store_view_logs(view), validity,
                                 &row.record) == ASSAY_OK &&
        !assay_id_equal(&row.record.id, id) && row.record.body.data != NULL;

    store_view_end(view);
    if (has_copy) {
        fmt_id_short(assay_id_type_of_kind(row.record.payload.kind),
                     row.record.id.hash, 0, text);
        cli_note("A black-out has replaced that record with a copy, which "
                 "stays. If you meant the copy, name %s.",
                 text);
    }
}

/* A link may lead to another check that is down. */
static bool is_covered(struct store_view *view, const struct assay_id *id)
{
    struct store_row row;
    struct store_log log;

    return store_view_by_id(view, id, &row) == ASSAY_OK &&
           row.record.payload.kind != ASSAY_KIND_LINK &&
           find_log(view, id, &log) &&
           store_cover_is_any(store_cover_of(view, &log.team, id));
}

/* Whether the ledger's newest record is covered, or publishes one that is. */
static bool is_newest_covered(const struct cli_context *context)
{
    struct store_view *view = NULL;
    struct store_row row;
    const bool is_found =
        context->ledger != NULL &&
        store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_view_by_lsn(view, store_view_last_lsn(view), &row) == ASSAY_OK;
    bool has_any = is_found && is_covered(view, &row.record.id);

    for (size_t i = 0; is_found && i < row.record.payload.about_count; i++) {
        const struct assay_about *about = &row.record.payload.about[i];

        has_any |= about->relation == ASSAY_REL_RELEASES &&
                   is_covered(view, &about->id);
    }
    store_view_end(view);
    return has_any;
}

void cli_cover_tell_unseen(struct cli_context *context)
{
    struct cli_publishing *publishing = &context->publishing;

    if (publishing->at_s == 0 &&
        (publishing->released_count > 0 || publishing->has_public) &&
        is_newest_covered(context)) {
        cli_note("Published, but readers won't see it: the check is taken down "
                 "or hidden, or has a late edit. See: assay room list");
        *publishing = (struct cli_publishing){0};
    }
}

bool cli_cover_warn_if_local(const struct cli_context *context,
                             const struct assay_id *id)
{
    struct store_view *view = NULL;
    struct store_key_info node;
    struct store_log log;
    const bool is_local =
        store_node_key_find(context->ledger, &node) == ASSAY_OK &&
        store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK &&
        find_log(view, id, &log) &&
        store_node_right_in(view, &log.team, &node.key) == STORE_NODE_FOLLOWS;

    store_view_end(view);
    if (is_local) {
        cli_note("This change applies only to this ledger: the desk's other "
                 "nodes accept such changes only from a node that an editor "
                 "has added. Ask an editor to do it for the whole desk.");
    }
    return is_local;
}
