/* SPDX-License-Identifier: Apache-2.0 */
/*
 * address.h - recognises a web address in the forms in which people share it.
 */
#ifndef ASSAY_STORE_WORDS_ADDRESS_H
#define ASSAY_STORE_WORDS_ADDRESS_H

#include "protocol/buffer.h"

/* "_", 24 hexadecimal digits and a zero. No folded word looks like this. */
#define STORE_ADDRESS_KEY_SIZE 26

/* Whether a text is one web address, perhaps with spaces around it. */
bool store_address_is(struct assay_bytes text);

/* Writes a word that is the same for all forms of an address. */
void store_address_key(struct assay_bytes url,
                       char key_out[STORE_ADDRESS_KEY_SIZE]);

/* Adds the part of the path that is most like a title, decoded. False, with
 * nothing added, if no part has two words. */
bool store_address_title(struct assay_bytes url, struct assay_buffer *out);

#endif
