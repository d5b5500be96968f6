/* SPDX-License-Identifier: Apache-2.0 */
/*
 * repair.h - mends the small faults of feeds and sitemaps on their way to the
 * XML reader. No tag is added or closed, so a document that is cut off stays
 * so.
 */
#ifndef ASSAY_FORMATS_FEEDS_REPAIR_H
#define ASSAY_FORMATS_FEEDS_REPAIR_H

#include "../container/xml.h"

/* The bytes without the warnings that a server has printed before a feed or
 * sitemap. Other documents, such as a page that quotes a feed, stay whole. */
struct assay_bytes fmt_repair_skip_warnings(struct assay_bytes bytes);

/* As fmt_xml_read for UTF-8. But a stray "&" stands for itself, HTML's entities
 * are known, and characters that XML forbids are left out. */
ASSAY_MUST_CHECK
enum assay_err fmt_repair_read(const struct fmt_xml_options *options,
                               struct assay_bytes text);

#endif
