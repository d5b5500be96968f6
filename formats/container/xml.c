/* SPDX-License-Identifier: Apache-2.0 */
#include "xml.h"

#include "assay_features.h"
#include "protocol/reading/ascii.h"
#include "system/library.h"

#include <stdlib.h>

#if ASSAY_HAS_EXPAT
#include <expat.h>

#define NAME_BUCKETS 65521
#define PIECE_LEN 65536

/* FNV-1a. */
#define HASH_START UINT64_C(14695981039346656037)
#define HASH_PRIME UINT64_C(1099511628211)

/* clang-format off */
#define FUNCTIONS(X) \
    X(XML_GetErrorCode) X(XML_Parse) X(XML_ParserCreate) X(XML_ParserFree) \
    X(XML_SetCharacterDataHandler) X(XML_SetDefaultHandlerExpand) \
    X(XML_SetElementHandler) X(XML_SetStartDoctypeDeclHandler) \
    X(XML_SetUserData) X(XML_StopParser)
/* clang-format on */

struct fmt_xml {
    struct {
        FUNCTIONS(SYSTEM_LIBRARY_MEMBER)
    } lib;
    struct fmt_xml_options options;
    XML_Parser parser;
    enum assay_err err;
    size_t depth;
    size_t pending_len; /* Bytes since expat last found anything. */
    size_t name_count;
    uint8_t names[NAME_BUCKETS / 8 + 1]; /* A bit for each hash. */
};

static void stop(struct fmt_xml *xml, enum assay_err err)
{
    if (xml->err == ASSAY_OK) {
        xml->err = err;
        (void)xml->lib.XML_StopParser(xml->parser, XML_FALSE);
    }
}

static void count_name(struct fmt_xml *xml, const char *name)
{
    uint64_t hash = HASH_START;

    for (; *name != '\0'; name++) {
        (void)__builtin_mul_overflow(hash ^ (uint8_t)*name, HASH_PRIME, &hash);
    }
    hash %= NAME_BUCKETS;
    const uint8_t bit = (uint8_t)(1U << hash % 8);
    xml->name_count += (xml->names[hash / 8] & bit) == 0;
    xml->names[hash / 8] |= bit;
}

static void on_start(void *context, const char *name, const char **attributes)
{
    struct fmt_xml *xml = context;

    xml->pending_len = 0;
    count_name(xml, name);
    for (size_t i = 0; attributes[i] != NULL; i += 2) {
        count_name(xml, attributes[i]);
    }
    if (++xml->depth > FMT_XML_DEPTH_MAX ||
        xml->name_count > xml->options.names_max) {
        stop(xml, ASSAY_E_LIMIT);
    }
    if (xml->err == ASSAY_OK &&
        !xml->options.start(xml->options.context, name, attributes)) {
        stop(xml, ASSAY_E_STOPPED);
    }
}

static void on_end(void *context, const char *name)
{
    struct fmt_xml *xml = context;

    xml->pending_len = 0;
    xml->depth--;
    if (xml->err == ASSAY_OK && !xml->options.end(xml->options.context, name)) {
        stop(xml, ASSAY_E_STOPPED);
    }
}

static void on_text(void *context, const char *text, int len)
{
    struct fmt_xml *xml = context;
    const struct assay_bytes piece = {(const uint8_t *)text, (size_t)len};

    xml->pending_len = 0;
    if (xml->err == ASSAY_OK &&
        !xml->options.text(xml->options.context, piece)) {
        stop(xml, ASSAY_E_STOPPED);
    }
}

/* Comments and the like. */
static void on_other(void *context, const char *text, int len)
{
    struct fmt_xml *xml = context;

    (void)text;
    (void)len;
    xml->pending_len = 0;
}

/* Old programs name a DTD. Only one inside the document can define entities. */
static void on_doctype(void *context, const char *name, const char *system_id,
                       const char *public_id, int has_definitions)
{
    struct fmt_xml *xml = context;

    (void)system_id;
    (void)public_id;
    xml->pending_len = 0;
    if (xml->options.doctype != NULL &&
        !xml->options.doctype(xml->options.context, name)) {
        stop(xml, ASSAY_E_STOPPED);
    } else if (has_definitions != 0) {
        stop(xml, ASSAY_E_LIMIT);
    }
}

/* Since 2.6, expat looks at an unfinished tag again only when its input has
 * doubled, so a tag of half the limit could seem too long. The limit itself
 * bounds the work that this saves. Older versions lack the switch. */
static void disable_deferral(XML_Parser parser)
{
    static const char *const names[] = {"XML_SetReparseDeferralEnabled", NULL};
    XML_Bool (*set_enabled)(XML_Parser, XML_Bool) = NULL;

    if (system_library_load(SYSTEM_LIBRARY_EXPAT, names, &set_enabled)) {
        (void)set_enabled(parser, XML_FALSE);
    }
}

static enum assay_err create_parser(struct fmt_xml *xml)
{
    static const char *const names[] = {FUNCTIONS(SYSTEM_LIBRARY_NAME) NULL};

    if (!system_library_load(SYSTEM_LIBRARY_EXPAT, names, &xml->lib)) {
        return ASSAY_E_LIBRARY;
    }
    xml->parser =
        xml->lib.XML_ParserCreate(xml->options.is_utf8 ? "UTF-8" : NULL);
    if (xml->parser == NULL) {
        return ASSAY_E_NOMEM;
    }
    xml->lib.XML_SetUserData(xml->parser, xml);
    xml->lib.XML_SetElementHandler(xml->parser, on_start, on_end);
    xml->lib.XML_SetCharacterDataHandler(xml->parser, on_text);
    xml->lib.XML_SetDefaultHandlerExpand(xml->parser, on_other);
    xml->lib.XML_SetStartDoctypeDeclHandler(xml->parser, on_doctype);
    disable_deferral(xml->parser);
    return ASSAY_OK;
}

static void parse_piece(struct fmt_xml *xml, struct assay_bytes piece,
                        bool is_last)
{
    xml->pending_len += piece.len;
    if (fmt_xml_has_long_tag(xml)) {
        xml->err = ASSAY_E_LIMIT;
        return;
    }
    const enum XML_Status status = xml->lib.XML_Parse(
        xml->parser, (const char *)piece.data, (int)piece.len, is_last);

    if (status != XML_STATUS_OK && xml->err == ASSAY_OK) {
        const enum XML_Error code = xml->lib.XML_GetErrorCode(xml->parser);

        xml->err =
            code == XML_ERROR_NO_MEMORY ? ASSAY_E_NOMEM : ASSAY_E_MALFORMED;
    }
}

enum assay_err fmt_xml_new(const struct fmt_xml_options *options,
                           struct fmt_xml **xml_out)
{
    struct fmt_xml *xml = calloc(1, sizeof(*xml));

    if (xml == NULL) {
        return ASSAY_E_NOMEM;
    }
    xml->options = *options;
    const enum assay_err err = create_parser(xml);

    if (err != ASSAY_OK) {
        free(xml);
        return err;
    }
    *xml_out = xml;
    return ASSAY_OK;
}

void fmt_xml_free(struct fmt_xml *xml)
{
    if (xml != NULL) {
        xml->lib.XML_ParserFree(xml->parser);
        free(xml);
    }
}

enum assay_err fmt_xml_feed(struct fmt_xml *xml, struct assay_bytes bytes,
                            bool is_last)
{
    while (xml->err == ASSAY_OK && bytes.len > PIECE_LEN) {
        parse_piece(xml, assay_ascii_slice(bytes, 0, PIECE_LEN), false);
        bytes = assay_ascii_slice(bytes, PIECE_LEN, bytes.len);
    }
    if (xml->err == ASSAY_OK) {
        parse_piece(xml, bytes, is_last);
    }
    return xml->err;
}

bool fmt_xml_has_long_tag(const struct fmt_xml *xml)
{
    return xml->pending_len > FMT_XML_TAG_MAX;
}

#else

enum assay_err fmt_xml_new(const struct fmt_xml_options *options,
                           struct fmt_xml **xml_out)
{
    (void)options;
    (void)xml_out;
    return system_library_fail(SYSTEM_LIBRARY_EXPAT);
}

void fmt_xml_free(struct fmt_xml *xml)
{
    (void)xml;
}

enum assay_err fmt_xml_feed(struct fmt_xml *xml, struct assay_bytes bytes,
                            bool is_last)
{
    (void)xml;
    (void)bytes;
    (void)is_last;
    return ASSAY_E_LIBRARY;
}

bool fmt_xml_has_long_tag(const struct fmt_xml *xml)
{
    (void)xml;
    return false;
}

#endif

enum assay_err fmt_xml_read(const struct fmt_xml_options *options,
                            struct assay_bytes document)
{
    struct fmt_xml *xml = NULL;
    enum assay_err err = fmt_xml_new(options, &xml);

    if (err == ASSAY_OK) {
        err = fmt_xml_feed(xml, document, true);
    }
    fmt_xml_free(xml);
    return err;
}
