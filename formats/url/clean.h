/* SPDX-License-Identifier: Apache-2.0 */
/*
 * clean.h - web addresses as people copy them.
 */
#ifndef ASSAY_FORMATS_URL_CLEAN_H
#define ASSAY_FORMATS_URL_CLEAN_H

#include "../text/remark.h"

#include "protocol/limits.h"

/* Writes the address as assay_text_is_url wants it; one that is so already
 * stays the same to the byte. Uses text up. False: remark has the reason. */
bool fmt_url_clean(char *text, char url_out[ASSAY_URL_MAX + 1],
                   struct fmt_remark *remark);

#endif
