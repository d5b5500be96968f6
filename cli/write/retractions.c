/* SPDX-License-Identifier: Apache-2.0 */
#include "retractions.h"

#include "../terminal/lines.h"
#include "team.h"

enum assay_err cli_retractions_add(struct cli_retractions *taking,
                                   const struct assay_id *id)
{
    if (taking->count == CLI_RETRACTIONS_MAX) {
        return ASSAY_E_LIMIT;
    }
    taking->ids[taking->count++] = *id;
    return ASSAY_OK;
}

enum cli_exit cli_retractions_write(struct cli_context *context,
                                    struct cli_signer *signer,
                                    struct cli_retractions *taking)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_signer_unlock(context, signer);

    if (code != CLI_DONE) {
        return code;
    }
    code = cli_context_batch(context, &batch);
    for (size_t i = 0; code == CLI_DONE && i < taking->count; i++) {
        struct store_draft draft = {
            .kind = ASSAY_KIND_RETRACT,
            .about = {{ASSAY_REL_ON, taking->ids[i]},
                      {ASSAY_REL_ERASES, taking->ids[i]}},
            .about_count = taking->erases ? 2 : 1};

        code = cli_team_put_note(context, batch, signer, &draft, taking->reason,
                                 &taking->ids[i]);
    }
    code = cli_context_batch_end(context, batch, code);
    if (code != CLI_DONE) {
        return code;
    }
    for (size_t i = 0; i < taking->count; i++) {
        cli_print_id(assay_id_type_of_kind(ASSAY_KIND_RETRACT),
                     taking->ids[i].hash);
    }
    return CLI_DONE;
}
