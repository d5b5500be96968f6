/* SPDX-License-Identifier: Apache-2.0 */
#include "links.h"

#include "clean.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <ctype.h>
#include <unictype.h>

static bool is_one_of(uint32_t c, const char *set)
{
    return c != 0 && c < 0x80 && strchr(set, (int)c) != NULL;
}

static bool is_alphanumeric(uint8_t byte)
{
    return byte < 0x80 && isalnum(byte);
}

static bool is_in_address(uint32_t c)
{
    if (c < 0x80) {
        return c > ' ' && !is_one_of(c, "<>\"");
    }
    return uc_is_general_category_withtable(
        c, UC_CATEGORY_MASK_L | UC_CATEGORY_MASK_M | UC_CATEGORY_MASK_N);
}

/* A closing bracket belongs to the address only if the opening one does. */
static size_t end_of_address(struct assay_bytes text, size_t from)
{
    size_t end = from;
    size_t open_count = 0;

    for (size_t at = from; at < text.len;) {
        const uint32_t c = assay_text_next(text, &at);

        if (!is_in_address(c) || (is_one_of(c, ")]") && open_count == 0)) {
            break;
        }
        open_count += is_one_of(c, "([") ? 1U : 0U;
        open_count -= is_one_of(c, ")]") ? 1U : 0U;
        end = is_one_of(c, ".,:;!?'*([") ? end : at;
    }
    return end;
}

bool fmt_link_next(struct assay_bytes text, size_t *at,
                   struct assay_bytes *address_out)
{
    for (size_t from = *at; from < text.len; from++) {
        if ((text.data[from] == 'h' || text.data[from] == 'H') &&
            (assay_ascii_has(text, from, "http://") ||
             assay_ascii_has(text, from, "https://")) &&
            (from == 0 || !is_alphanumeric(text.data[from - 1]))) {
            *at = end_of_address(text, from);
            *address_out = assay_ascii_slice(text, from, *at);
            return true;
        }
    }
    return false;
}

static bool stays(struct assay_bytes address, size_t at)
{
    const uint8_t *byte = address.data + at;

    if (*byte == '%') {
        return at + 2 < address.len && isxdigit(byte[1]) && isxdigit(byte[2]);
    }
    return is_alphanumeric(*byte) || is_one_of(*byte, ";/?:@&=+$,-_.!~*'()#");
}

bool fmt_link_encode(struct assay_bytes address, struct assay_buffer *url)
{
    for (size_t at = 0; at < address.len; at++) {
        if (stays(address, at)) {
            assay_buffer_add_byte(url, address.data[at]);
        } else {
            fmt_url_escape_byte(address.data[at], url);
        }
    }
    return url->len <= ASSAY_URL_MAX &&
           assay_text_is_url(assay_buffer_bytes(url));
}

size_t fmt_link_encoded_len(struct assay_bytes address)
{
    size_t len = 0;

    for (size_t at = 0; at < address.len; at++) {
        len += stays(address, at) ? 1 : strlen("%00");
    }
    return len;
}
