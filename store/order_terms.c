/* SPDX-License-Identifier: Apache-2.0 */
#include "order_terms.h"

#include "protocol/limits.h"
#include "protocol/utf8.h"
#include "system/array.h"

#include <sodium.h>

/* A space and the hexadecimal digits of an id. */
#define KEPT_SIZE (1 + 2 * ASSAY_ID_SIZE)

static const char *const heads[] = {
    [STORE_ORDER_WORDINGS] = "\ncovers-later-wordings",
    [STORE_ORDER_RECORDS] = "\ncovers-later-records"};

struct store_order_terms store_order_terms_read(struct assay_bytes stored)
{
    struct store_order_terms terms = {.reason = stored};
    size_t at = stored.len;

    while (at > 0 && stored.data[at - 1] != '\n') {
        at--;
    }
    for (size_t reach = STORE_ORDER_WORDINGS;
         at > 0 && reach <= STORE_ORDER_RECORDS; reach++) {
        const struct assay_bytes line = {stored.data + at - 1,
                                         stored.len - at + 1};
        const size_t len = strlen(heads[reach]);

        if (line.len >= len && memcmp(line.data, heads[reach], len) == 0 &&
            (line.len - len) % KEPT_SIZE == 0) {
            terms = (struct store_order_terms){
                (enum store_order_reach)reach,
                {at > 1 ? stored.data : NULL, at - 1},
                line,
                {line.data + len, line.len - len}};
        }
    }
    return terms;
}

bool store_order_terms_kept(const struct store_order_terms *terms, size_t index,
                            struct assay_id *id_out)
{
    return index < terms->kept.len / KEPT_SIZE &&
           sodium_hex2bin(id_out->hash, sizeof(id_out->hash),
                          (const char *)terms->kept.data + index * KEPT_SIZE +
                              1,
                          KEPT_SIZE - 1, NULL, NULL, NULL) == 0;
}

bool store_order_terms_erase_edits(const struct store_order_terms *terms)
{
    struct assay_id id;

    for (size_t i = 0; store_order_terms_kept(terms, i, &id); i++) {
        if (assay_id_equal(&id, STORE_ORDER_ERASES_EDITS)) {
            return terms->reach == STORE_ORDER_RECORDS;
        }
    }
    return false;
}

void store_order_terms_write(struct assay_bytes reason,
                             enum store_order_reach reach,
                             const struct assay_buffer *kept_ids,
                             struct assay_buffer *out)
{
    const struct assay_id *ids = system_array_items(kept_ids);
    const size_t count = kept_ids->len / sizeof(*ids);
    char word[KEPT_SIZE + 1] = " ";

    if (count > STORE_ORDER_KEPT_MAX) {
        assay_buffer_add(out, reason);
        return;
    }
    const size_t room =
        ASSAY_TEXT_MAX - strlen(heads[reach]) - count * KEPT_SIZE;

    assay_buffer_add(out, assay_utf8_prefix(reason, room));
    assay_buffer_add(out, assay_bytes_of(heads[reach]));
    for (size_t i = 0; i < count; i++) {
        sodium_bin2hex(word + 1, KEPT_SIZE, ids[i].hash, sizeof(ids[i].hash));
        assay_buffer_add(out, assay_bytes_of(word));
    }
}
