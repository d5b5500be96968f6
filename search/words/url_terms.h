/* SPDX-License-Identifier: Apache-2.0 */
/*
 * url_terms.h - a web address as terms of the index.
 */
#ifndef ASSAY_SEARCH_WORDS_URL_TERMS_H
#define ASSAY_SEARCH_WORDS_URL_TERMS_H

#include "protocol/buffer.h"

/* "_", 24 hexadecimal digits and a zero. No folded word looks like this. */
#define SEARCH_ADDRESS_KEY_SIZE 26

/* Whether a text is one web address, perhaps with spaces around it. */
bool search_address_is(struct assay_bytes text);

/* Writes a word that is the same for all forms of an address. */
void search_address_key(struct assay_bytes url,
                        char key_out[SEARCH_ADDRESS_KEY_SIZE]);

/* The same for the thread of a post; false if the address doesn't tell it. */
bool search_address_thread_key(struct assay_bytes url,
                               char key_out[SEARCH_ADDRESS_KEY_SIZE]);

/* The same for a site, as store_url_plain_site names it. */
void search_address_site_key(struct assay_bytes site,
                             char key_out[SEARCH_ADDRESS_KEY_SIZE]);

/* The same for the DOI in a text; false if it has none. */
bool search_address_doi_key(struct assay_bytes text,
                            char key_out[SEARCH_ADDRESS_KEY_SIZE]);

/* Adds the words for an address's DOI, its site and the domains above that,
 * each behind a space. */
void search_address_add_wider(struct assay_bytes url, struct assay_buffer *out);

/* The input (store/inputs.h) that changes with a new record of this word. */
uint32_t search_address_input(const char key[SEARCH_ADDRESS_KEY_SIZE]);

/* Adds the part of the path that is most like a title, decoded. False, with
 * nothing added, if no part has two words. */
bool search_address_title(struct assay_bytes url, struct assay_buffer *out);

#endif
