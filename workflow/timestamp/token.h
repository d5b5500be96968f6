/* SPDX-License-Identifier: Apache-2.0 */
/*
 * token.h - requests to a time-stamp authority, and its answers (RFC 3161),
 * by OpenSSL. A token is a whole TimeStampResp, as `openssl ts -verify` reads
 * it.
 */
#ifndef ASSAY_WORKFLOW_TIMESTAMP_TOKEN_H
#define ASSAY_WORKFLOW_TIMESTAMP_TOKEN_H

#include "protocol/buffer.h"
#include "protocol/limits.h"
#include "system/reason.h"

enum timestamp_state {
    TIMESTAMP_GOOD,
    TIMESTAMP_UNTRUSTED, /* Rightly signed, but by an unknown authority. */
    TIMESTAMP_DAMAGED,   /* Cut, a refusal, or no token at all. */
    TIMESTAMP_FORGED,
    TIMESTAMP_OTHER_HASH
};

struct timestamp_token {
    enum timestamp_state state;
    /* Of the first two states. */
    char authority[ASSAY_NAME_MAX + 1];
    uint64_t time_s;
    struct system_reason refusal; /* Empty unless the authority refused. */
};

/* Adds a TimeStampReq for the SHA-256 of a message. ASSAY_E_LIBRARY,
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err timestamp_request(struct assay_bytes message,
                                 struct assay_buffer *request);

/* Checks a token for a message, against the certificates in a PEM file, or with
 * NULL the system's. The file may have any of the authority's chain. They must
 * have been valid at the token's time. ASSAY_E_NOT_FOUND if the file gives
 * none; ASSAY_E_LIBRARY, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err timestamp_check(struct assay_bytes token,
                               struct assay_bytes message, const char *ca_file,
                               struct timestamp_token *token_out);

/* A word for programs, and a phrase that follows "the time-stamp"; static. */
const char *timestamp_state_name(enum timestamp_state state);
const char *timestamp_state_phrase(enum timestamp_state state);

#endif
