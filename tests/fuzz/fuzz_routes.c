/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_routes.c - a stranger's requests to any address of a room (requests.h).
 * No answer has the words of a draft, or of a check that is hidden or taken
 * down, and no request adds a record.
 */
#include "protocol/check.h"
#include "requests.h"
#include "scratch_ledger.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

/* Without memcmp, from which libFuzzer would learn the secret. */
static bool has_secret(struct assay_bytes text)
{
    static const uint8_t secret[] = SAMPLE_SECRET;
    size_t len = 0;

    for (size_t i = 0; i < text.len && secret[len] != 0; i++) {
        len = text.data[i] == secret[len] ? len + 1 : text.data[i] == secret[0];
    }
    return secret[len] == 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    struct requests requests = {.sample = sample_room_get(),
                                .folder = "/",
                                .session = "",
                                .lines = {data, data_len}};
    struct store_ledger *ledger = requests.sample->room.ledger;
    const uint64_t record_count = scratch_ledger_stats(ledger).records;
    /* A search repeats what was asked. */
    const bool knows_secret = has_secret(requests.lines);

    while (requests_next(&requests)) {
        ASSAY_CHECK(knows_secret ||
                    !has_secret(assay_buffer_bytes(&requests.response.body)));
    }
    ASSAY_CHECK(scratch_ledger_stats(ledger).records == record_count);
    return 0;
}
