/* SPDX-License-Identifier: Apache-2.0 */
/*
 * doi.h - the Digital Object Identifier in the address of a study.
 */
#ifndef ASSAY_FORMATS_URL_DOI_H
#define ASSAY_FORMATS_URL_DOI_H

#include "protocol/bytes.h"
#include "protocol/limits.h"

/* Finds the first DOI in an address or in "doi:10.1000/x", without the ending
 * of a publisher's view, such as "/full". It is in copy, decoded and in lower
 * case. No bytes if there is none. */
struct assay_bytes fmt_doi_find(struct assay_bytes text,
                                uint8_t copy[ASSAY_URL_MAX]);

#endif
