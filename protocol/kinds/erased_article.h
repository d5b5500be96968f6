/* SPDX-License-Identifier: Apache-2.0 */
/*
 * erased_article.h - the short hash by which a retraction names the article of
 * the check that it erases (docs/engineers/records.md section 15.2). Not
 * installed.
 */
#ifndef ASSAY_PROTOCOL_KINDS_ERASED_ARTICLE_H
#define ASSAY_PROTOCOL_KINDS_ERASED_ARTICLE_H

#include "body.h"

#define ASSAY_ARTICLE_HASH_SIZE 12

/* Writes the body of a retraction. article may be NULL. */
void assay_erased_article_write(const struct assay_id *article,
                                struct assay_bytes reason,
                                const uint8_t salt[ASSAY_SALT_SIZE],
                                struct assay_cbor_writer *writer);

/* Fills the hash up with zeros. False if the retraction has none. */
bool assay_erased_article_read(const struct assay_record *retraction,
                               struct assay_id *article_out);

#endif
