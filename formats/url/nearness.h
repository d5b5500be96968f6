/* SPDX-License-Identifier: Apache-2.0 */
/*
 * nearness.h - whether an address belongs to the website that a desk names.
 */
#ifndef ASSAY_FORMATS_URL_NEARNESS_H
#define ASSAY_FORMATS_URL_NEARNESS_H

#include "protocol/bytes.h"

enum fmt_url_nearness {
    FMT_URL_ELSEWHERE,
    FMT_URL_ON_THE_HOST,
    FMT_URL_INSIDE /* On its host, and in its folder. */
};

/* Whether it is on a site that many desks share. */
bool fmt_url_is_platform(struct assay_bytes url);

/* On a platform that many desks share, the host alone is nobody's website. */
enum fmt_url_nearness fmt_url_nearness_to(struct assay_bytes url,
                                          struct assay_bytes own);

#endif
