/* SPDX-License-Identifier: Apache-2.0 */
/*
 * file.h - a claim's page as one file that needs nothing beside it: with its
 * styles, its proof and the verifier (docs/fact-checkers/verifier.md).
 */
#ifndef ASSAY_WEB_PAGES_FILE_H
#define ASSAY_WEB_PAGES_FILE_H

#include "../html/messages.h"
#include "present/readers/room.h"
#include "protocol/buffer.h"
#include "protocol/id.h"

/* Begins as zeros. The caller clears both in any case. */
struct web_claim_file {
    struct assay_buffer page;
    struct assay_buffer proof; /* The one that is in the page. */
};

/* Makes the file. It links to the room, and asks there for news, if the
 * room has a url. The errors are those of web_proof_make. */
ASSAY_MUST_CHECK
enum assay_err web_file_make(const struct present_room *room,
                             const struct assay_id *claim,
                             const struct web_language *language,
                             uint64_t now_s, struct web_claim_file *file);

#endif
