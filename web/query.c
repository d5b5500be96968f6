/* SPDX-License-Identifier: Apache-2.0 */
#include "query.h"

#include "formats/text/characters.h"
#include "protocol/date.h"
#include "protocol/text.h"

/* So many digits always fit into 63 bits. */
#define DIGITS_MAX 18

bool web_query_number(const char *text, uint64_t *number_out)
{
    if (text == NULL || text[0] == '\0') {
        return true;
    }
    return fmt_chars_number(assay_bytes_of(text), DIGITS_MAX, number_out);
}

bool web_query_time(const char *text, uint64_t *time_s_out)
{
    if (text != NULL && assay_text_is_date(assay_bytes_of(text))) {
        *time_s_out = assay_date_seconds(assay_bytes_of(text));
        return true;
    }
    return web_query_number(text, time_s_out);
}

bool web_query_id(struct assay_bytes text, enum assay_id_type type,
                  struct assay_id *id_out)
{
    struct assay_id_prefix prefix;

    if (assay_id_parse(text, &prefix, NULL) != ASSAY_OK ||
        prefix.bit_count != 8 * ASSAY_ID_SIZE ||
        (type != ASSAY_ID_RECORD && prefix.type != ASSAY_ID_RECORD &&
         prefix.type != type)) {
        return false;
    }
    memcpy(id_out->hash, prefix.bytes, ASSAY_ID_SIZE);
    return true;
}
