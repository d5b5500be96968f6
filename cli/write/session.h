/* SPDX-License-Identifier: Apache-2.0 */
/*
 * session.h - several statements of one command, which a person enters in turn.
 * They share a signer, whose key is already unlocked, and print no ids.
 */
#ifndef ASSAY_CLI_WRITE_SESSION_H
#define ASSAY_CLI_WRITE_SESSION_H

#include "signer.h"

struct cli_session {
    struct cli_signer signer;
    struct assay_id last; /* Of the statement that was signed last. */
};

#endif
