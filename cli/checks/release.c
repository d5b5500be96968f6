/* SPDX-License-Identifier: Apache-2.0 */
#include "release.h"

#include "../report.h"
#include "../terminal/progress.h"
#include "../write/publication.h"
#include "members.h"
#include "store/refs.h"

/* Nobody approves or publishes words unseen. */
static bool is_seen(struct cli_pen *pen, const struct store_row *row)
{
    if (row->record.body.data == NULL && pen->code == CLI_DONE) {
        cli_report("the texts of this import haven't all reached this ledger. "
                   "If this ledger isn't part of the desk yet, run \"assay "
                   "desk add\". Then: assay sync");
        pen->code = CLI_REFUSED;
    }
    return pen->code == CLI_DONE;
}

/* Whether a member is a verdict or another desk's check, and still wanted. */
static bool is_finding(struct cli_pen *pen, const struct cli_member *member)
{
    struct store_stage stage;
    struct store_row claim;

    return !member->stage.is_dropped && is_seen(pen, &member->row) &&
           store_import_is_check(&member->row.record) &&
           cli_pen_has(pen, store_stage_find(member->view, &member->on, &claim,
                                             &stage)) &&
           !stage.is_dropped;
}

static struct store_approvals approvals_of(struct cli_pen *pen,
                                           const struct cli_member *member)
{
    struct store_approvals approvals = {.lacking = 0};

    if (member->row.record.payload.kind == ASSAY_KIND_VERDICT) {
        (void)cli_pen_has(
            pen, store_stage_approvals(member->view, &member->row.record.id,
                                       member->stage.author, &approvals));
    }
    return approvals;
}

static void add_waiting(struct cli_pen *pen, struct store_view *view,
                        const struct assay_id *id, struct store_lsn_set *bundle)
{
    struct store_stage stage;
    struct store_row row;

    if (cli_pen_has(pen, store_stage_find(view, id, &row, &stage)) &&
        stage.waits && !stage.is_dropped &&
        assay_id_equal(&stage.author->team, &pen->signer->team) &&
        is_seen(pen, &row)) {
        (void)cli_pen_has(pen, store_lsn_set_add(bundle, row.lsn));
    }
}

/* Unlike a single check, this leaves colleagues' drafts on the claim alone. */
static void add_finding(struct cli_pen *pen, const struct cli_member *member,
                        struct store_lsn_set *bundle)
{
    const struct assay_record *record = &member->row.record;
    struct store_row row;
    uint64_t cursor = 0;

    add_waiting(pen, member->view, &record->id, bundle);
    for (size_t i = 0; i < record->payload.about_count; i++) {
        if (record->payload.about[i].relation <= ASSAY_REL_CITES) {
            add_waiting(pen, member->view, &record->payload.about[i].id,
                        bundle);
        }
    }
    while (
        cli_pen_has(pen, store_refs_next(member->view, &record->id,
                                         ASSAY_KIND_ENDORSE, &cursor, &row))) {
        add_waiting(pen, member->view, &row.record.id, bundle);
    }
}

void cli_release_approve(struct cli_pen *pen, const struct assay_id *import,
                         const char *note)
{
    const struct assay_authority *by = NULL;
    struct store_lsn_set members = {.count = 0};
    struct cli_progress progress;
    struct cli_member member;

    cli_members_find(pen, import, &members);
    cli_progress_begin(&progress);
    for (size_t i = members.count;
         i > 0 && cli_members_read(pen, members.list[i - 1], &member); i--) {
        const struct store_approvals approvals =
            is_finding(pen, &member) ? approvals_of(pen, &member)
                                     : (struct store_approvals){.lacking = 0};

        if (approvals.lacking > 0) {
            pen->code = cli_draft_signer(member.view, pen->signer, &by);
        }
        if (approvals.lacking > 0 && pen->code == CLI_DONE &&
            !store_approvals_have(&approvals, by)) {
            cli_pen_note(pen, ASSAY_KIND_ENDORSE, &member.row.record.id, note);
            (void)cli_pen_sign(pen);
        }
        cli_progress_show(&progress, members.count - i, members.count,
                          "records");
    }
    cli_progress_end(&progress);
    store_lsn_set_clear(&members);
}

size_t cli_release_publish(struct cli_pen *pen, const struct assay_id *import)
{
    struct store_lsn_set members = {.count = 0};
    struct store_lsn_set bundle = {.count = 0};
    struct assay_id going = {{0}}; /* The claim of a check that goes out. */
    struct cli_member member;
    size_t lacking = 0;

    cli_members_find(pen, import, &members);
    if (pen->code == CLI_DONE) {
        (void)cli_pen_has(pen, store_lsn_set_init(
                                   &bundle, store_view_last_lsn(
                                                store_batch_view(pen->batch))));
    }
    /* Backwards, a check's finding comes just before its sources and link. */
    for (size_t i = 0;
         i < members.count && cli_members_read(pen, members.list[i], &member);
         i++) {
        const uint64_t kind = member.row.record.payload.kind;

        if (store_import_is_check(&member.row.record)) {
            going = (struct assay_id){{0}};
        }
        if (!is_finding(pen, &member)) {
            if ((kind == ASSAY_KIND_SOURCE || kind == ASSAY_KIND_LINK) &&
                assay_id_equal(&member.on, &going)) {
                add_waiting(pen, member.view, &member.row.record.id, &bundle);
            }
        } else if (approvals_of(pen, &member).lacking > 0) {
            lacking++;
        } else {
            add_finding(pen, &member, &bundle);
            going = member.on;
        }
    }
    if (pen->code == CLI_DONE && bundle.count > 0 && lacking == 0) {
        store_lsn_set_sort(&bundle);
        pen->code = cli_publication_release(pen->context, pen->batch,
                                            pen->signer, &bundle, &going);
    }
    store_lsn_set_clear(&bundle);
    store_lsn_set_clear(&members);
    return lacking;
}
