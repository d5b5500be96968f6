/* SPDX-License-Identifier: Apache-2.0 */
#include "elements.h"

#include "ascii.h"

#include <stdlib.h>

#define CONTAINER (ASSAY_EL_BLOCK | ASSAY_EL_CONTAINER)

/* Sorted by name. */
static const struct assay_element elements[] = {
    {"address", ASSAY_EL_BLOCK, ASSAY_HTML_DATA},
    {"annotation", ASSAY_EL_UNSEEN, ASSAY_HTML_DATA},
    {"annotation-xml", ASSAY_EL_UNSEEN, ASSAY_HTML_DATA},
    {"applet", ASSAY_EL_SCOPE, ASSAY_HTML_DATA},
    {"area", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"article", CONTAINER, ASSAY_HTML_DATA},
    {"aside", CONTAINER, ASSAY_HTML_DATA},
    {"audio", ASSAY_EL_UNSEEN, ASSAY_HTML_DATA},
    {"base", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"basefont", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"bgsound", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"blockquote", CONTAINER, ASSAY_HTML_DATA},
    {"body", ASSAY_EL_PAGE, ASSAY_HTML_DATA},
    {"br", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"button", ASSAY_EL_SCOPE, ASSAY_HTML_DATA},
    {"canvas", ASSAY_EL_UNSEEN, ASSAY_HTML_DATA},
    {"caption", ASSAY_EL_SCOPE | ASSAY_EL_CAPTION, ASSAY_HTML_DATA},
    {"center", CONTAINER, ASSAY_HTML_DATA},
    {"col", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"colgroup", ASSAY_EL_CAPTION, ASSAY_HTML_DATA},
    {"datalist", ASSAY_EL_UNSEEN, ASSAY_HTML_DATA},
    {"dd", CONTAINER | ASSAY_EL_DEFINITION, ASSAY_HTML_DATA},
    {"desc", ASSAY_EL_UNSEEN, ASSAY_HTML_DATA},
    {"details", CONTAINER, ASSAY_HTML_DATA},
    {"dialog", CONTAINER, ASSAY_HTML_DATA},
    {"dir", CONTAINER, ASSAY_HTML_DATA},
    {"div", ASSAY_EL_BLOCK, ASSAY_HTML_DATA},
    {"dl", CONTAINER, ASSAY_HTML_DATA},
    {"dt", CONTAINER | ASSAY_EL_DEFINITION, ASSAY_HTML_DATA},
    {"embed", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"fieldset", CONTAINER, ASSAY_HTML_DATA},
    {"figcaption", CONTAINER, ASSAY_HTML_DATA},
    {"figure", CONTAINER, ASSAY_HTML_DATA},
    {"footer", CONTAINER, ASSAY_HTML_DATA},
    {"form", CONTAINER, ASSAY_HTML_DATA},
    {"frame", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"h1", CONTAINER | ASSAY_EL_HEADING, ASSAY_HTML_DATA},
    {"h2", CONTAINER | ASSAY_EL_HEADING, ASSAY_HTML_DATA},
    {"h3", CONTAINER | ASSAY_EL_HEADING, ASSAY_HTML_DATA},
    {"h4", CONTAINER | ASSAY_EL_HEADING, ASSAY_HTML_DATA},
    {"h5", CONTAINER | ASSAY_EL_HEADING, ASSAY_HTML_DATA},
    {"h6", CONTAINER | ASSAY_EL_HEADING, ASSAY_HTML_DATA},
    {"head", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"header", CONTAINER, ASSAY_HTML_DATA},
    {"hgroup", CONTAINER, ASSAY_HTML_DATA},
    {"hr", ASSAY_EL_VOID | CONTAINER, ASSAY_HTML_DATA},
    {"html", ASSAY_EL_PAGE, ASSAY_HTML_DATA},
    {"iframe", ASSAY_EL_UNSEEN, ASSAY_HTML_RAWTEXT},
    {"image", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"img", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"input", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"keygen", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"legend", CONTAINER, ASSAY_HTML_DATA},
    {"li", CONTAINER | ASSAY_EL_ITEM, ASSAY_HTML_DATA},
    {"link", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"listing", CONTAINER, ASSAY_HTML_DATA},
    {"main", CONTAINER, ASSAY_HTML_DATA},
    {"marquee", ASSAY_EL_SCOPE, ASSAY_HTML_DATA},
    {"math", ASSAY_EL_FOREIGN, ASSAY_HTML_DATA},
    {"menu", CONTAINER, ASSAY_HTML_DATA},
    {"meta", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"metadata", ASSAY_EL_UNSEEN, ASSAY_HTML_DATA},
    {"meter", ASSAY_EL_UNSEEN, ASSAY_HTML_DATA},
    {"nav", CONTAINER, ASSAY_HTML_DATA},
    {"noembed", ASSAY_EL_UNSEEN, ASSAY_HTML_RAWTEXT},
    {"noframes", ASSAY_EL_UNSEEN, ASSAY_HTML_RAWTEXT},
    {"noscript", ASSAY_EL_UNSEEN, ASSAY_HTML_RAWTEXT},
    {"object", ASSAY_EL_SCOPE, ASSAY_HTML_DATA},
    {"ol", CONTAINER | ASSAY_EL_LIST, ASSAY_HTML_DATA},
    {"p", ASSAY_EL_BLOCK | ASSAY_EL_PARAGRAPH, ASSAY_HTML_DATA},
    {"param", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"plaintext", CONTAINER, ASSAY_HTML_PLAINTEXT},
    {"pre", CONTAINER, ASSAY_HTML_DATA},
    {"progress", ASSAY_EL_UNSEEN, ASSAY_HTML_DATA},
    {"rb", ASSAY_EL_RUBY, ASSAY_HTML_DATA},
    {"rp", ASSAY_EL_UNSEEN | ASSAY_EL_RUBY, ASSAY_HTML_DATA},
    {"rt", ASSAY_EL_RUBY, ASSAY_HTML_DATA},
    {"script", ASSAY_EL_UNSEEN, ASSAY_HTML_SCRIPT},
    {"search", CONTAINER, ASSAY_HTML_DATA},
    {"section", CONTAINER, ASSAY_HTML_DATA},
    {"select", ASSAY_EL_UNSEEN, ASSAY_HTML_DATA},
    {"source", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"style", ASSAY_EL_UNSEEN, ASSAY_HTML_RAWTEXT},
    {"summary", CONTAINER, ASSAY_HTML_DATA},
    {"svg", ASSAY_EL_FOREIGN, ASSAY_HTML_DATA},
    {"table", CONTAINER | ASSAY_EL_SCOPE | ASSAY_EL_TABLE, ASSAY_HTML_DATA},
    {"tbody", ASSAY_EL_SECTION, ASSAY_HTML_DATA},
    {"td", ASSAY_EL_SCOPE | ASSAY_EL_CELL, ASSAY_HTML_DATA},
    {"template", ASSAY_EL_SCOPE | ASSAY_EL_TEMPLATE, ASSAY_HTML_DATA},
    {"textarea", ASSAY_EL_UNSEEN, ASSAY_HTML_RCDATA},
    {"tfoot", ASSAY_EL_SECTION, ASSAY_HTML_DATA},
    {"th", ASSAY_EL_SCOPE | ASSAY_EL_CELL, ASSAY_HTML_DATA},
    {"thead", ASSAY_EL_SECTION, ASSAY_HTML_DATA},
    {"title", ASSAY_EL_UNSEEN, ASSAY_HTML_RCDATA},
    {"tr", ASSAY_EL_ROW, ASSAY_HTML_DATA},
    {"track", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"ul", CONTAINER | ASSAY_EL_LIST, ASSAY_HTML_DATA},
    {"video", ASSAY_EL_UNSEEN, ASSAY_HTML_DATA},
    {"wbr", ASSAY_EL_VOID, ASSAY_HTML_DATA},
    {"xmp", CONTAINER, ASSAY_HTML_RAWTEXT},
};

static int compare(const void *name, const void *element)
{
    return strcmp(name, ((const struct assay_element *)element)->name);
}

const struct assay_element *assay_element_find(struct assay_bytes name)
{
    static const struct assay_element other = {"", 0, ASSAY_HTML_DATA};
    char lower[sizeof(other.name)] = {0};

    for (size_t i = 0; i < name.len; i++) {
        if (i + 1 == sizeof(lower) || name.data[i] == 0) {
            return &other;
        }
        lower[i] = (char)assay_ascii_lower(name.data[i]);
    }
    const struct assay_element *element =
        bsearch(lower, elements, sizeof(elements) / sizeof(elements[0]),
                sizeof(elements[0]), compare);
    return element != NULL ? element : &other;
}
