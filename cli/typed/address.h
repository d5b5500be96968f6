/* SPDX-License-Identifier: Apache-2.0 */
/*
 * address.h - web addresses as people copy them.
 */
#ifndef ASSAY_CLI_TYPED_ADDRESS_H
#define ASSAY_CLI_TYPED_ADDRESS_H

#include "remark.h"

#include "protocol/limits.h"

/* Writes the address as assay_text_is_url wants it; one that is so already
 * stays the same to the byte. Uses text up. False: remark has the reason. */
bool cli_address_read(char *text, char url_out[ASSAY_URL_MAX + 1],
                      struct cli_remark *remark);

#endif
