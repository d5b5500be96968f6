/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_timestamp.c - any answer of a time-stamp authority. The seeds stamp
 * MESSAGE, and some are by the authority whose certificate is in
 * AUTHORITY_FILE. No change makes a token good for another message, time or
 * authority, and names and reasons are fit to be shown.
 */
#include "protocol/check.h"
#include "protocol/text.h"
#include "workflow/timestamp/token.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

#define MESSAGE "A receipt."
#define STAMPED_S 1798745345

static struct timestamp_token read_token(struct assay_bytes bytes,
                                         const char *message)
{
    struct timestamp_token token = {.state = TIMESTAMP_DAMAGED};
    const enum assay_err err =
        timestamp_check(bytes, assay_bytes_of(message), AUTHORITY_FILE, &token);

    ASSAY_CHECK(err == ASSAY_OK || err == ASSAY_E_LIBRARY);
    return token;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    const struct assay_bytes bytes = {data, data_len};
    const struct timestamp_token token = read_token(bytes, MESSAGE);

    ASSAY_CHECK(assay_text_check(assay_bytes_of(token.authority), NULL) ==
                ASSAY_OK);
    ASSAY_CHECK(assay_text_check(assay_bytes_of(token.refusal.text), NULL) ==
                ASSAY_OK);
    if (token.state == TIMESTAMP_GOOD) {
        ASSAY_CHECK(strcmp(token.authority, "Known") == 0);
        ASSAY_CHECK(token.time_s == STAMPED_S);
        ASSAY_CHECK(read_token(bytes, "Another.").state ==
                    TIMESTAMP_OTHER_HASH);
    }
    return 0;
}
