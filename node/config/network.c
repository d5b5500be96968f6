/* SPDX-License-Identifier: Apache-2.0 */
#include "network.h"

#include "formats/text/characters.h"
#include "protocol/reading/ascii.h"

#include <arpa/inet.h>

static const struct node_network all_v4 = {{[10] = 0xff, [11] = 0xff}, 96};

static bool add_bits(struct assay_bytes digits, struct node_network *network)
{
    uint64_t count = 0;

    if (!fmt_chars_number(digits, 3, &count)) {
        return false;
    }
    count += network->bit_count;
    network->bit_count = (uint8_t)count;
    return count <= 128;
}

bool node_network_parse(struct assay_bytes text,
                        struct node_network *network_out)
{
    const size_t slash = assay_ascii_until(text, 0, "/");
    struct node_network network = all_v4;
    char address[INET6_ADDRSTRLEN] = "";

    if (slash == 0 || slash >= sizeof(address)) {
        return false;
    }
    memcpy(address, text.data, slash);
    if (inet_pton(AF_INET6, address, network.bytes) == 1) {
        network.bit_count = 0;
    } else if (inet_pton(AF_INET, address, network.bytes + 12) != 1) {
        return false;
    }
    if (slash == text.len) {
        network.bit_count = 128;
    } else if (!add_bits(assay_ascii_slice(text, slash + 1, text.len),
                         &network)) {
        return false;
    }
    *network_out = network;
    return true;
}

bool node_network_is_v4(const struct node_network *network)
{
    return node_network_has(&all_v4, network->bytes);
}

bool node_network_has(const struct node_network *network,
                      const uint8_t address[16])
{
    const size_t whole = network->bit_count / 8U;
    const unsigned rest = network->bit_count % 8U;

    return memcmp(network->bytes, address, whole) == 0 &&
           (rest == 0 ||
            (unsigned)(network->bytes[whole] ^ address[whole]) >> (8 - rest) ==
                0);
}
