/* SPDX-License-Identifier: Apache-2.0 */
#include "xml.h"

#include "system/library.h"

#include <expat.h>

#define EXPAT_MAP(X)                                                           \
    X(XML_Parse)                                                               \
    X(XML_ParserCreate)                                                        \
    X(XML_ParserFree)                                                          \
    X(XML_SetCharacterDataHandler)                                             \
    X(XML_SetElementHandler)                                                   \
    X(XML_SetStartDoctypeDeclHandler)                                          \
    X(XML_SetUserData)                                                         \
    X(XML_StopParser)

struct reader {
    struct {
        EXPAT_MAP(SYSTEM_LIBRARY_MEMBER)
    } lib;
    XML_Parser parser;
    const char *root; /* NULL once it has begun. */
    bucket_xml_fn hear;
    void *context;
    size_t len;
    char text[BUCKET_XML_TEXT_SIZE];
};

static void on_start(void *context, const char *name, const char **attributes)
{
    struct reader *reader = context;

    (void)attributes;
    if (reader->root != NULL && strcmp(name, reader->root) != 0) {
        reader->lib.XML_StopParser(reader->parser, XML_FALSE);
    }
    reader->root = NULL;
    reader->len = 0;
}

static void on_text(void *context, const char *text, int len)
{
    struct reader *reader = context;

    if (reader->len + (size_t)len < sizeof(reader->text)) {
        memcpy(reader->text + reader->len, text, (size_t)len);
    }
    reader->len += (size_t)len;
}

static void on_end(void *context, const char *name)
{
    struct reader *reader = context;

    reader->text[reader->len < sizeof(reader->text) ? reader->len : 0] = '\0';
    reader->hear(reader->context, name, reader->text);
    reader->len = 0;
}

static void on_doctype(void *context, const char *name, const char *system_id,
                       const char *public_id, int has_subset)
{
    struct reader *reader = context;

    (void)name;
    (void)system_id;
    (void)public_id;
    (void)has_subset;
    reader->lib.XML_StopParser(reader->parser, XML_FALSE);
}

enum assay_err bucket_xml_read(struct assay_bytes document, const char *root,
                               bucket_xml_fn hear, void *context)
{
    static const char *const names[] = {EXPAT_MAP(SYSTEM_LIBRARY_NAME) NULL};
    struct reader reader = {.root = root, .hear = hear, .context = context};

    if (!system_library_load("libexpat.so.1", names, &reader.lib)) {
        return ASSAY_E_LIBRARY;
    }
    reader.parser = reader.lib.XML_ParserCreate(NULL);
    if (reader.parser == NULL) {
        return ASSAY_E_NOMEM;
    }
    reader.lib.XML_SetUserData(reader.parser, &reader);
    reader.lib.XML_SetElementHandler(reader.parser, on_start, on_end);
    reader.lib.XML_SetCharacterDataHandler(reader.parser, on_text);
    reader.lib.XML_SetStartDoctypeDeclHandler(reader.parser, on_doctype);
    const bool is_read =
        reader.lib.XML_Parse(reader.parser, (const char *)document.data,
                             (int)document.len, XML_TRUE) == XML_STATUS_OK;

    reader.lib.XML_ParserFree(reader.parser);
    return is_read ? ASSAY_OK : ASSAY_E_MALFORMED;
}
