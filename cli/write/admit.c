/* SPDX-License-Identifier: Apache-2.0 */
#include "admit.h"

#include "../report.h"
#include "../terminal/lines.h"
#include "protocol/kinds/team.h"
#include "protocol/rules/holding.h"
#include "record_builder.h"
#include "store/public/late_list.h"
#include "store/public/removal.h"
#include "system/array.h"

/* Ids in one publish record. The rest of its room is for the removals. */
#define ADMITS_MAX 32

static enum assay_err list_late(struct cli_context *context,
                                struct store_view *view,
                                const struct assay_id *team,
                                const struct assay_id *claim,
                                struct assay_buffer *ids)
{
    struct store_visibility room = {
        .ledger = context->ledger, .view = view, .team = team};
    struct assay_buffer found = {0};

    store_late_list_check(&room, team, claim, &found);
    const struct store_late_item *items = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*items); i++) {
        if (items[i].needs_editor) {
            SYSTEM_ARRAY_ADD(ids, items[i].id);
        }
    }
    assay_buffer_clear(&found);
    store_visibility_clear(&room);
    return room.err == ASSAY_OK ? assay_buffer_err(ids) : room.err;
}

static enum cli_exit sign(struct cli_context *context,
                          struct store_batch *batch,
                          const struct cli_signer *signer,
                          const struct assay_buffer *late,
                          struct assay_id *id_out)
{
    const struct assay_id *ids = system_array_items(late);
    const size_t count = late->len / sizeof(*ids);
    struct cli_builder builder;
    struct store_draft *record = &builder.store;
    enum cli_exit code = CLI_DONE;

    for (size_t next = 0; code == CLI_DONE && next < count;) {
        cli_builder_begin(&builder, ASSAY_KIND_PUBLISH);
        assay_note_write(&(struct assay_note){ASSAY_BYTES_NONE}, builder.salt,
                         &builder.writer);
        (void)cli_builder_end(&builder); /* A salt alone always fits. */
        while (next < count && record->about_count < ADMITS_MAX) {
            record->about[record->about_count++] =
                (struct assay_about){ASSAY_REL_ADMITS, ids[next++]};
        }
        code = cli_signer_put(context, batch, signer, record, id_out);
    }
    return code;
}

enum cli_exit cli_admit(struct cli_context *context,
                        const struct cli_signer *signer,
                        const struct assay_id *part)
{
    const struct assay_authority by = {.role = signer->role,
                                       .signoffs = signer->signoffs};
    struct assay_buffer late = {0};
    struct store_batch *batch = NULL;
    struct assay_id claim;
    struct assay_id id = {{0}};

    if (!assay_holding_may_release(&by)) {
        cli_report(
            "your work needs a sign-off, so you can't publish. Ask an editor.");
        return CLI_REFUSED;
    }
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code != CLI_DONE) {
        return code;
    }
    struct store_view *view = store_batch_view(batch);
    enum assay_err err = store_removal_claim_of(view, part, &claim);

    if (err == ASSAY_OK) {
        err = list_late(context, view, &signer->team, &claim, &late);
    }
    code = cli_context_err(context, assay_allow_not_found(err));
    if (code == CLI_DONE && late.len == 0) {
        cli_report("no late record of this check waits for an editor. Nothing "
                   "was saved. See: assay room list");
        code = CLI_NO;
    }
    if (code == CLI_DONE) {
        code = sign(context, batch, signer, &late, &id);
    }
    code = cli_context_batch_end(context, batch, code);
    if (code == CLI_DONE) {
        cli_print_id(assay_id_type_of_kind(ASSAY_KIND_PUBLISH), id.hash);
    }
    assay_buffer_clear(&late);
    return code;
}
