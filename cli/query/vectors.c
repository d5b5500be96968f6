/* SPDX-License-Identifier: Apache-2.0 */
#include "vectors.h"

#include "../interrupt.h"
#include "../report.h"
#include "search_options.h"

#include <inttypes.h>

static enum cli_exit report_index(struct cli_context *context,
                                  enum assay_err err)
{
    return err == ASSAY_OK ? CLI_DONE
                           : cli_search_report(
                                 &(struct cli_search){.context = context}, err);
}

enum cli_exit cli_vectors_count(struct cli_context *context,
                                struct search_vector_counts *counts)
{
    struct search_update update = {.mode = SEARCH_UPDATE_ALL};
    struct cli_watch watch;

    cli_watch_begin(&watch, "records indexed");
    store_ledger_watch(context->ledger, &watch.store);
    const enum assay_err err = search_index_update(context->ledger, &update);

    store_ledger_watch(context->ledger, NULL);
    cli_watch_end(&watch);
    return report_index(context, err == ASSAY_OK ? search_index_count_vectors(
                                                       context->ledger, counts)
                                                 : err);
}

enum cli_exit cli_vectors_make(struct cli_context *context,
                               struct search_model *model)
{
    struct search_embedding embedding = {.model = model,
                                         .patience = SEARCH_PATIENT};
    struct search_vector_counts counts = {.model = model};
    const enum cli_exit code = cli_vectors_count(context, &counts);
    struct cli_watch watch;

    if (code != CLI_DONE) {
        return code;
    }
    cli_watch_begin(&watch, "claims read by the model");
    model->watch = &watch.store;
    enum assay_err err = search_index_embed(context->ledger, &embedding);

    if (err == ASSAY_OK) {
        err = search_index_count_vectors(context->ledger, &counts);
    }
    while (err == ASSAY_OK && embedding.made_count > 0) {
        embedding.err = store_watch_tell(&watch.store, counts.made, counts.all);
        if (embedding.err != ASSAY_OK) {
            break;
        }
        err = search_index_embed(context->ledger, &embedding);
        counts.made += embedding.made_count;
    }
    model->watch = NULL;
    cli_watch_end(&watch);
    cli_interrupt_release();
    if (embedding.err == ASSAY_E_STOPPED) {
        cli_note("Stopped at %" PRIu64 " of %" PRIu64
                 " claims. A running node indexes the remaining claims. "
                 "Without a node, run: assay model use",
                 counts.made, counts.all);
    }
    return err != ASSAY_OK ? report_index(context, err)
                           : cli_vectors_report(model, embedding.err);
}

enum cli_exit cli_vectors_make_if_on(struct cli_context *context)
{
    struct search_vector_counts counts = {.made = 0};
    struct search_model model = {.folder = -1};
    enum cli_exit code = cli_context_open(context, STORE_READ);

    if (code != CLI_DONE) {
        return code;
    }
    counts.model = &model;
    if (search_model_open(context->ledger, false, &model) == ASSAY_OK) {
        code = cli_vectors_count(context, &counts);
    }
    if (code == CLI_DONE && counts.made < counts.all) {
        code = cli_vectors_make(context, &model);
    }
    search_model_close(&model);
    return code == CLI_INTERRUPTED ? code : CLI_DONE;
}

enum cli_exit cli_vectors_report(const struct search_model *model,
                                 enum assay_err err)
{
    if (err == ASSAY_OK || err == ASSAY_E_STOPPED) {
        return err == ASSAY_OK ? CLI_DONE : CLI_INTERRUPTED;
    }
    cli_report("the model can't be used: %s. %s", model->detail,
               search_model_is_table(model)
                   ? "To get it anew, run: assay model use"
                   : "Check that the server runs, and that the address is that "
                     "of /v1/embeddings.");
    return CLI_ENVIRONMENT;
}
