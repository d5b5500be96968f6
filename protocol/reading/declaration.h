/* SPDX-License-Identifier: Apache-2.0 */
/*
 * declaration.h - the character set that a page declares for itself (RECORDS
 * 11.2). Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_DECLARATION_H
#define ASSAY_PROTOCOL_READING_DECLARATION_H

#include "charset.h"

/* NULL if the page declares none that is known. scratch is working memory; the
 * result is valid only if scratch has not failed. */
const struct assay_charset *
assay_declaration_find(struct assay_bytes page, bool is_xml,
                       struct assay_buffer *scratch);

#endif
