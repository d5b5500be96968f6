/* SPDX-License-Identifier: Apache-2.0 */
/*
 * doi.h - the Digital Object Identifier in the address of a study.
 */
#ifndef ASSAY_STORE_URL_DOI_H
#define ASSAY_STORE_URL_DOI_H

#include "protocol/bytes.h"
#include "protocol/id.h"

/* The key of the first DOI in an address or in "doi:10.1000/x"; false if there
 * is none. Case, escapes, a preprint's version and the ending of a publisher's
 * view, such as "/full", make no difference. pages/address.js has the same
 * rule. */
bool store_url_doi_key(struct assay_bytes text, struct assay_id *key_out);

/* The key of a cited page (RECORDS 6.5): its DOI's, or else its post key. */
struct assay_id store_url_page_key(struct assay_bytes text);

#endif
