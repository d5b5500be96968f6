/* SPDX-License-Identifier: Apache-2.0 */
/*
 * xml.h - reads strangers' XML piece by piece. The only user of expat.
 *
 * Expat keeps every open element, every different name and the whole of a tag
 * in memory, so each of these has a limit. A document that defines entities is
 * refused, and no file or address that a document names is ever opened.
 */
#ifndef ASSAY_FORMATS_CONTAINER_XML_H
#define ASSAY_FORMATS_CONTAINER_XML_H

#include "protocol/bytes.h"
#include "protocol/err.h"

/* No real document comes near these. A comment counts as a tag. */
#define FMT_XML_DEPTH_MAX 100
#define FMT_XML_TAG_MAX ((size_t)1 << 20)

/* A hook returns false to stop the reading; no hook is called after that. */
struct fmt_xml_options {
    size_t names_max; /* Different names of elements and attributes. */
    bool is_utf8;     /* Whatever the document declares. */
    void *context;
    /* Attributes are names and values in turn, then NULL. */
    bool (*start)(void *context, const char *name, const char **attributes);
    bool (*end)(void *context, const char *name);
    bool (*text)(void *context, struct assay_bytes piece);
    bool (*doctype)(void *context, const char *name); /* May be NULL. */
};

struct fmt_xml; /* Opaque. */

/* ASSAY_E_LIBRARY, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err fmt_xml_new(const struct fmt_xml_options *options,
                           struct fmt_xml **xml_out);
void fmt_xml_free(struct fmt_xml *xml);

/* Reads the next bytes of the document. ASSAY_E_STOPPED after a hook's false;
 * ASSAY_E_MALFORMED, ASSAY_E_LIMIT, ASSAY_E_NOMEM. The first error stays. */
ASSAY_MUST_CHECK
enum assay_err fmt_xml_feed(struct fmt_xml *xml, struct assay_bytes bytes,
                            bool is_last);

/* Whether FMT_XML_TAG_MAX was the reason for ASSAY_E_LIMIT. */
bool fmt_xml_has_long_tag(const struct fmt_xml *xml);

/* Reads a whole document, with the errors above. */
ASSAY_MUST_CHECK
enum assay_err fmt_xml_read(const struct fmt_xml_options *options,
                            struct assay_bytes document);

#endif
