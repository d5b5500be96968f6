/* SPDX-License-Identifier: Apache-2.0 */
#include "bech32m.h"

#include "check.h"

/* Index: five bits; value: their character (BIP 173). */
static const char alphabet[] = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";

#define SEPARATOR '1'
#define VALUE_BITS 5
#define VALUE_COUNT 32
#define VALUE_MASK 0x1f

/* What the checksum is the remainder for: bech32m, not bech32. */
#define REMAINDER UINT32_C(0x2bc830a3)
#define REMAINDER_LOW_BITS 25
#define REMAINDER_LOW_MASK UINT32_C(0x1ffffff)

static bool is_upper(uint8_t byte)
{
    return byte >= 'A' && byte <= 'Z';
}

static bool is_lower(uint8_t byte)
{
    return byte >= 'a' && byte <= 'z';
}

static uint8_t lower(uint8_t byte)
{
    return is_upper(byte) ? (uint8_t)(byte - 'A' + 'a') : byte;
}

/* Appends five bits to a message and gives the remainder of the longer one,
 * over the generator of BIP 173. */
static uint32_t step(uint32_t remainder, uint8_t value)
{
    /* For each five bits that leave: the sum of the generators that they name.
     */
    static const uint32_t sums[VALUE_COUNT] = {
        0x00000000, 0x3b6a57b2, 0x26508e6d, 0x1d3ad9df, 0x1ea119fa, 0x25cb4e48,
        0x38f19797, 0x039bc025, 0x3d4233dd, 0x0628646f, 0x1b12bdb0, 0x2078ea02,
        0x23e32a27, 0x18897d95, 0x05b3a44a, 0x3ed9f3f8, 0x2a1462b3, 0x117e3501,
        0x0c44ecde, 0x372ebb6c, 0x34b57b49, 0x0fdf2cfb, 0x12e5f524, 0x298fa296,
        0x1756516e, 0x2c3c06dc, 0x3106df03, 0x0a6c88b1, 0x09f74894, 0x329d1f26,
        0x2fa7c6f9, 0x14cd914b};

    return ((remainder & REMAINDER_LOW_MASK) << VALUE_BITS) ^ value ^
           sums[remainder >> REMAINDER_LOW_BITS];
}

/* Two steps. Their look-ups don't wait for each other, which halves the time.
 */
static uint32_t step_twice(uint32_t remainder, const uint8_t values[2])
{
    /* Each of step's sums after one more step. */
    static const uint32_t sums[VALUE_COUNT] = {
        0x00000000, 0x1fd7e966, 0x3d3f76cc, 0x22e89faa, 0x2afaccb8, 0x352d25de,
        0x17c5ba74, 0x08125312, 0x07e1bd59, 0x1836543f, 0x3adecb95, 0x250922f3,
        0x2d1b71e1, 0x32cc9887, 0x1024072d, 0x0ff3ee4b, 0x0d537a9b, 0x128493fd,
        0x306c0c57, 0x2fbbe531, 0x27a9b623, 0x387e5f45, 0x1a96c0ef, 0x05412989,
        0x0ab2c7c2, 0x15652ea4, 0x378db10e, 0x285a5868, 0x20480b7a, 0x3f9fe21c,
        0x1d777db6, 0x02a094d0};

    return step((remainder & REMAINDER_LOW_MASK) << VALUE_BITS ^ values[0],
                values[1]) ^
           sums[remainder >> REMAINDER_LOW_BITS];
}

/* The remainder of the prefix and the values behind it. */
static uint32_t remainder_of(struct assay_bytes prefix, const uint8_t *values,
                             size_t count)
{
    uint32_t remainder = 1;

    for (size_t index = 0; index < prefix.len; index++) {
        remainder =
            step(remainder, (uint8_t)(lower(prefix.data[index]) >> VALUE_BITS));
    }
    remainder = step(remainder, 0);
    for (size_t index = 0; index < prefix.len; index++) {
        remainder = step(remainder, lower(prefix.data[index]) & VALUE_MASK);
    }
    for (size_t index = 0; index + 1 < count; index += 2) {
        remainder = step_twice(remainder, values + index);
    }
    return count % 2 == 0 ? remainder : step(remainder, values[count - 1]);
}

/* How far from the end the one wrong value is that explains the difference
 * between a remainder and the right one; count if there is no such value. */
static size_t locate(uint32_t difference, size_t count)
{
    for (uint8_t value = 1; value < VALUE_COUNT; value++) {
        uint32_t error = value;

        for (size_t behind = 0; behind < count; behind++) {
            if (error == difference) {
                return behind;
            }
            error = step(error, 0);
        }
    }
    return count;
}

static enum assay_err refuse(struct assay_fault *fault_out, size_t offset,
                             const char *rule)
{
    if (fault_out != NULL) {
        *fault_out = (struct assay_fault){offset, rule};
    }
    return ASSAY_E_MALFORMED;
}

/* The index of the first letter that is not in the case of the letters
 * before it; text.len if all are in one case. */
static size_t find_other_case(struct assay_bytes text)
{
    bool has_upper = false;
    bool has_lower = false;

    for (size_t index = 0; index < text.len; index++) {
        has_upper = has_upper || is_upper(text.data[index]);
        has_lower = has_lower || is_lower(text.data[index]);
        if (has_upper && has_lower) {
            return index;
        }
    }
    return text.len;
}

/* Reads the data characters; returns the index of one that is outside the
 * alphabet, text.len if all are in it. */
static size_t read_values(struct assay_bytes text, struct assay_bech32m *parts)
{
    size_t first = parts->prefix_len + 1;

    for (size_t index = first; index < text.len; index++) {
        uint8_t byte = lower(text.data[index]);
        const char *found = byte == '\0' ? NULL : strchr(alphabet, byte);

        if (found == NULL) {
            return index;
        }
        parts->values[index - first] = (uint8_t)(found - alphabet);
    }
    parts->count = text.len - first;
    return text.len;
}

/* The index of the first byte that a prefix may not hold. */
static size_t find_unprintable(struct assay_bytes prefix)
{
    size_t index = 0;

    while (index < prefix.len && prefix.data[index] > ' ' &&
           prefix.data[index] <= '~') {
        index++;
    }
    return index;
}

enum assay_err assay_bech32m_split(struct assay_bytes text, size_t prefix_len,
                                   struct assay_bech32m *parts_out,
                                   struct assay_fault *fault_out)
{
    struct assay_bech32m parts = {.prefix_len = prefix_len};

    if (prefix_len == 0 || prefix_len >= text.len ||
        text.data[prefix_len] != SEPARATOR) {
        return refuse(fault_out, 0, "it must begin with a word and a \"1\"");
    }
    if (text.len > ASSAY_BECH32M_TEXT_MAX) {
        return refuse(fault_out, ASSAY_BECH32M_TEXT_MAX, "it is too long");
    }
    size_t index =
        find_unprintable((struct assay_bytes){text.data, prefix_len});
    if (index < prefix_len) {
        return refuse(fault_out, index, "its word must be printable ASCII");
    }
    index = read_values(text, &parts);
    if (index < text.len) {
        return refuse(fault_out, index,
                      "after the \"1\" it must have only digits and letters "
                      "other than 1, b, i and o");
    }
    index = find_other_case(text);
    if (index < text.len) {
        return refuse(fault_out, index,
                      "it must be all lower case or all upper case");
    }
    *parts_out = parts;
    return ASSAY_OK;
}

enum assay_err assay_bech32m_check(struct assay_bytes text,
                                   const struct assay_bech32m *parts,
                                   struct assay_fault *fault_out)
{
    struct assay_bytes prefix = {text.data, parts->prefix_len};

    if (parts->count < ASSAY_BECH32M_CHECK_LEN) {
        return refuse(fault_out, 0, "it is too short for its checksum");
    }
    uint32_t difference =
        remainder_of(prefix, parts->values, parts->count) ^ REMAINDER;
    if (difference == 0) {
        return ASSAY_OK;
    }
    size_t behind = locate(difference, parts->count);
    return refuse(fault_out, behind == parts->count ? 0 : text.len - 1 - behind,
                  "there is a typo in it");
}

void assay_bech32m_write(const char *prefix, const uint8_t *values,
                         size_t count, char *text_out)
{
    size_t prefix_len = strlen(prefix);
    uint8_t check[ASSAY_BECH32M_CHECK_LEN];
    uint32_t remainder = remainder_of(assay_bytes_of(prefix), values, count);
    char *end = text_out;

    ASSAY_CHECK(prefix_len + 1 + count + ASSAY_BECH32M_CHECK_LEN <=
                ASSAY_BECH32M_TEXT_MAX);
    for (size_t index = 0; index < ASSAY_BECH32M_CHECK_LEN; index++) {
        remainder = step(remainder, 0);
    }
    remainder ^= REMAINDER;
    for (size_t index = ASSAY_BECH32M_CHECK_LEN; index > 0; index--) {
        check[index - 1] = remainder & VALUE_MASK;
        remainder >>= VALUE_BITS;
    }

    memcpy(end, prefix, prefix_len);
    end += prefix_len;
    *end++ = SEPARATOR;
    for (size_t index = 0; index < count; index++) {
        ASSAY_CHECK(values[index] < VALUE_COUNT);
        *end++ = alphabet[values[index]];
    }
    for (size_t index = 0; index < ASSAY_BECH32M_CHECK_LEN; index++) {
        *end++ = alphabet[check[index]];
    }
    *end = '\0';
}
