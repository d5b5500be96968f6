/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reason.h - another program's words on why it failed, fit to be shown.
 */
#ifndef ASSAY_SYSTEM_REASON_H
#define ASSAY_SYSTEM_REASON_H

#include "protocol/bytes.h"

/* Room for a mail server's sentence with the address of its help page. */
#define SYSTEM_REASON_SIZE 224

/* One line of UTF-8 without control or hidden characters; it may be empty. */
struct system_reason {
    char text[SYSTEM_REASON_SIZE];
};

/* The last line that isn't blank. A long one ends with "...". */
struct system_reason system_reason_of(struct assay_bytes printed);

#endif
