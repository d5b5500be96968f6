/* SPDX-License-Identifier: Apache-2.0 */
#include "hash.h"

#include <nettle/version.h>

_Static_assert(ASSAY_HASH_SIZE == SHA256_DIGEST_SIZE,
               "a hash is one of SHA-256");

void assay_hasher_init(struct assay_hasher *hasher)
{
    sha256_init(&hasher->state);
}

void assay_hasher_add(struct assay_hasher *hasher, struct assay_bytes bytes)
{
    if (bytes.len > 0) {
        sha256_update(&hasher->state, bytes.len, bytes.data);
    }
}

void assay_hasher_end(struct assay_hasher *hasher,
                      uint8_t hash_out[ASSAY_HASH_SIZE])
{
#if NETTLE_VERSION_MAJOR >= 4
    sha256_digest(&hasher->state, hash_out);
#else
    sha256_digest(&hasher->state, ASSAY_HASH_SIZE, hash_out);
#endif
}
