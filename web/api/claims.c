/* SPDX-License-Identifier: Apache-2.0 */
/* One claim: its chain and its proof. */
#include "routes.h"

#include "../problem.h"
#include "../query.h"
#include "../room/proof.h"
#include "present/json/chain.h"

/* A chain has five kinds of lists, nested two deep. */
#define AFTER_MAX 8

static size_t read_after(struct web_call *call, uint64_t after_out[AFTER_MAX])
{
    const struct web_pairs query = call->request->query;
    size_t count = 0;

    for (size_t i = 0; i < query.count; i++) {
        if (strcmp(query.list[i].name, "after") == 0 &&
            (count == AFTER_MAX ||
             !web_query_number(query.list[i].value, &after_out[count++]))) {
            web_call_refuse(call, "after",
                            "must be a number, given at most eight times");
        }
    }
    return count;
}

enum assay_err web_api_chain(struct web_call *call)
{
    uint64_t after[AFTER_MAX] = {0};
    const struct store_check_options options = {
        .page_max = (uint32_t)web_call_limit(call, 50),
        .after = after,
        .after_count = read_after(call, after),
        .finds_witnesses = true};
    struct store_check *check = NULL;

    if (call->is_refused) {
        return ASSAY_OK;
    }
    enum assay_err err =
        present_visit_check(call->visit, &call->id, &options, &check);

    if (err == ASSAY_OK && check->after_unknown != 0) {
        web_call_refuse(call, "after",
                        "must be a number from a _next field of this chain");
    } else if (err == ASSAY_OK) {
        present_chain_dump(check, &call->response->body);
        err = web_call_bytes(call, "application/json", assay_bytes_of(""));
    }
    store_check_free(check);
    return err;
}

/* A proof may lack the text of a linked claim, but none of its own check. */
static enum assay_err find_check(struct web_call *call)
{
    struct store_check *check = NULL;
    const enum assay_err err = present_visit_check(
        call->visit, &call->id, &(struct store_check_options){0}, &check);

    store_check_free(check);
    return err;
}

enum assay_err web_api_proof(struct web_call *call)
{
    call->response->media_type = WEB_PROOF_MEDIA_TYPE;
    const enum assay_err err =
        web_proof_make(call->visit, &call->id, &call->response->body);

    if (err == ASSAY_E_LIMIT) {
        web_problem(call->response, 403,
                    "This claim has too much evidence for a proof. Ask the "
                    "desk for an export.");
        return ASSAY_OK;
    }
    return err == ASSAY_OK && present_visit_lacks_checks(call->visit)
               ? find_check(call)
               : err;
}

enum assay_err web_api_takedown_proof(struct web_call *call)
{
    call->response->media_type = WEB_PROOF_MEDIA_TYPE;
    return web_proof_make_takedown(call->visit, &call->id,
                                   &call->response->body);
}

enum assay_err web_api_change_proof(struct web_call *call)
{
    call->response->media_type = WEB_PROOF_MEDIA_TYPE;
    return web_proof_make_change(call->visit, &call->id, &call->response->body);
}

enum assay_err web_api_revocation(struct web_call *call)
{
    call->response->media_type = WEB_PROOF_MEDIA_TYPE;
    return web_proof_make_revocation(call->visit, &call->id,
                                     &call->response->body);
}
