/* SPDX-License-Identifier: Apache-2.0 */
#include "room_proof.h"

#include "../capture/messages.h"
#include "../report.h"
#include "formats/warc/content_coding.h"
#include "protocol/id_prefix.h"
#include "workflow/capture/fetch.h"

#include <jansson.h>
#include <stdio.h>

#define TIMEOUT_S 15

static enum assay_err put(void *file, struct assay_bytes bytes)
{
    assay_buffer_add(file, bytes);
    return assay_buffer_err(file);
}

static enum cli_room_state read_answer(struct cli_room_request *request,
                                       const struct fmt_exchange *page,
                                       struct cli_held_proof *answer)
{
    struct assay_id_prefix claim;

    request->status = fmt_http_status(assay_buffer_bytes(&page->head));
    if (request->status != 200) {
        return request->status == 404 ? CLI_ROOM_NO_CLAIM
                                      : CLI_ROOM_UNREACHABLE;
    }
    if (assay_id_parse(assay_bytes_of(request->claim), &claim, NULL) !=
            ASSAY_OK ||
        fmt_unpack(page, ASSAY_PROOF_MAX, put, &answer->file) != ASSAY_OK ||
        assay_proof_open(assay_buffer_bytes(&answer->file), &answer->proof,
                         NULL) != ASSAY_OK) {
        return CLI_ROOM_WRONG;
    }
    return assay_id_matches(&claim, assay_proof_claim(answer->proof)->id.hash)
               ? CLI_ROOM_ANSWERED
               : CLI_ROOM_WRONG;
}

static bool fetch(struct cli_room_request *request, const char *what,
                  struct capture_visit *visit)
{
    const struct capture_terms terms = {.size_max = ASSAY_PROOF_MAX};

    (void)snprintf(request->url, sizeof(request->url),
                   "%.*sapi/v1/claims/%s/%s", (int)request->room.len,
                   (const char *)request->room.data, request->claim, what);
    request->job.timeout_s = TIMEOUT_S;
    request->reason =
        capture_fetch_on_terms(&request->job, request->url, &terms, visit);
    return request->reason == CAPTURE_OK;
}

static bool has_stale_verdict(const json_t *claim)
{
    const json_t *verdicts = json_object_get(claim, "verdicts");
    bool has = false;

    for (size_t i = 0; i < json_array_size(verdicts); i++) {
        has |= json_is_object(
            json_object_get(json_array_get(verdicts, i), "stale_source"));
    }
    return has;
}

/* A proof has no newer copies of sources, so only the room can tell. */
static bool is_called_stale(struct cli_room_request *request)
{
    struct capture_visit visit = {0};
    struct assay_buffer file = {0};
    json_t *chain = NULL;

    if (fetch(request, "chain.json", &visit) &&
        fmt_unpack(capture_visit_page(&visit), ASSAY_PROOF_MAX, put, &file) ==
            ASSAY_OK) {
        chain = json_loadb((const char *)file.data, file.len, 0, NULL);
    }
    const json_t *joined = json_object_get(chain, "joined");
    bool is_stale = has_stale_verdict(chain);

    for (size_t i = 0; i < json_array_size(joined); i++) {
        is_stale |= has_stale_verdict(json_array_get(joined, i));
    }
    json_decref(chain);
    assay_buffer_clear(&file);
    capture_visit_clear(&visit);
    return is_stale;
}

static enum cli_exit report_missing(struct cli_room_request *request,
                                    const struct fmt_claim_page *page,
                                    struct cli_held_proof *answer)
{
    if (cli_room_proof_fetch(request, "takedown", answer) ==
        CLI_ROOM_ANSWERED) {
        cli_report("that room says that the desk has taken this claim down.");
    } else if (cli_room_proof_fetch(request, "revocation", answer) ==
               CLI_ROOM_ANSWERED) {
        cli_report("that room says that this claim was signed with a key that "
                   "is revoked.");
    } else if (page->prefix.bit_count < 8 * ASSAY_ID_SIZE) {
        cli_report("that room shows no claim with this short id. Static sites "
                   "and older rooms need the whole id.");
    } else {
        cli_report("that room does not show this claim. Open the address in a "
                   "browser to check it.");
    }
    return CLI_NO;
}

enum cli_room_state cli_room_proof_fetch(struct cli_room_request *request,
                                         const char *what,
                                         struct cli_held_proof *answer)
{
    struct capture_visit visit = {0};
    enum cli_room_state state = CLI_ROOM_UNREACHABLE;

    cli_room_proof_clear(answer);
    if (fetch(request, what, &visit)) {
        state = read_answer(request, capture_visit_page(&visit), answer);
    } else if (request->reason == CAPTURE_PRIVATE_ADDRESS) {
        state = CLI_ROOM_PRIVATE;
    }
    capture_visit_clear(&visit);
    return state;
}

enum cli_exit cli_room_proof_of_page(const struct fmt_claim_page *page,
                                     bool allows_private,
                                     struct cli_held_proof *answer)
{
    struct cli_room_request request = {.room = page->folder,
                                       .claim = page->id,
                                       .job.allows_private = allows_private};
    enum cli_room_state state = cli_room_proof_fetch(&request, "proof", answer);

    /* A static host may answer a missing file with any status. */
    if (state != CLI_ROOM_ANSWERED && request.reason == CAPTURE_OK &&
        fmt_room_drop_language(&request.room)) {
        state = cli_room_proof_fetch(&request, "proof", answer);
    }
    if (state == CLI_ROOM_ANSWERED) {
        answer->is_called_stale = is_called_stale(&request);
        return CLI_DONE;
    }
    if (state == CLI_ROOM_PRIVATE) {
        cli_report("that room is on this computer or in a private network. To "
                   "ask it, add --allow-private.");
        return CLI_REFUSED;
    }
    if (request.reason == CAPTURE_TIMED_OUT) {
        cli_report(
            "that room did not answer within %d seconds. Try again later.",
            TIMEOUT_S);
        return CLI_ENVIRONMENT;
    }
    if (request.reason != CAPTURE_OK) {
        return cli_capture_report(&request.job, request.reason);
    }
    if (state == CLI_ROOM_WRONG) {
        cli_report("that room sent no valid proof of this claim. Don't rely on "
                   "its page.");
        return CLI_NO;
    }
    if (request.status == 400 || request.status == 404) {
        return report_missing(&request, page, answer);
    }
    cli_report("that room answered with status %u instead of the proof. Try "
               "again later, or ask its desk for the file.",
               request.status);
    return CLI_ENVIRONMENT;
}

void cli_room_proof_clear(struct cli_held_proof *held)
{
    assay_proof_free(held->proof);
    assay_buffer_clear(&held->file);
    held->proof = NULL;
}
