/* SPDX-License-Identifier: Apache-2.0 */
#include "erased_article.h"

#include "fields.h"

#define KEY_REASON 1
#define KEY_ARTICLE 2

void assay_erased_article_write(const struct assay_id *article,
                                struct assay_bytes reason,
                                const uint8_t salt[ASSAY_SALT_SIZE],
                                struct assay_cbor_writer *writer)
{
    assay_field_write_begin(
        writer, assay_field_given(reason) + (article != NULL), salt);
    assay_field_write_text(writer, KEY_REASON, reason);
    if (article != NULL) {
        assay_cbor_write_uint(writer, KEY_ARTICLE);
        assay_cbor_write_bytes(
            writer,
            (struct assay_bytes){article->hash, ASSAY_ARTICLE_HASH_SIZE});
    }
}

bool assay_erased_article_read(const struct assay_record *retraction,
                               struct assay_id *article_out)
{
    struct assay_cbor_reader reader;
    struct assay_cbor_map map;
    uint64_t key = 0;

    if (retraction->body.data == NULL) {
        return false;
    }
    assay_field_begin(&reader, &map, retraction->body);
    while (assay_cbor_next_key(&reader, &map, &key)) {
        if (key == KEY_ARTICLE) {
            struct assay_cbor_reader value = assay_field_added(&reader);

            *article_out = (struct assay_id){{0}};
            assay_cbor_read_fixed(&value, article_out->hash,
                                  ASSAY_ARTICLE_HASH_SIZE);
            return assay_field_is_right(&value);
        }
        (void)assay_cbor_skip(&reader);
    }
    return false;
}
