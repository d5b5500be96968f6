/* SPDX-License-Identifier: Apache-2.0 */
/*
 * plural.h - the plural categories of Unicode's CLDR, from ICU.
 */
#ifndef ASSAY_WEB_HTML_PLURAL_H
#define ASSAY_WEB_HTML_PLURAL_H

#include <stdint.h>

#define WEB_PLURAL_SIZE sizeof("other")

/* Writes "zero", "one", "two", "few", "many" or "other"; without ICU, always
 * "other". The first call loads ICU. Safe on any thread. */
void web_plural_category(const char *tag, uint64_t count,
                         char category_out[WEB_PLURAL_SIZE]);

#endif
