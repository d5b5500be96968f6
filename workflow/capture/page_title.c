/* SPDX-License-Identifier: Apache-2.0 */
#include "page_title.h"

#include "formats/tables/detect_format.h"
#include "formats/warc/content_coding.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/headers.h"
#include "protocol/text.h"

/* Pages describe themselves long before this. */
#define READ_MAX ((size_t)2 << 20)

static enum assay_err put(void *context, struct assay_bytes bytes)
{
    struct assay_buffer *page = context;

    bytes.len =
        bytes.len < READ_MAX - page->len ? bytes.len : READ_MAX - page->len;
    assay_buffer_add(page, bytes);
    return page->len < READ_MAX ? assay_buffer_err(page) : ASSAY_E_LIMIT;
}

/* Each run of white space becomes one space, as in a browser's tab. */
static void take_title(const char *text, struct capture_page_title *out)
{
    const char *space = " \t\n\f\r";
    size_t len = 0;

    for (; *text != '\0' && len < ASSAY_TITLE_MAX; text++) {
        if (strchr(space, *text) == NULL) {
            out->title[len++] = *text;
        } else if (len > 0 && out->title[len - 1] != ' ') {
            out->title[len++] = ' ';
        }
    }
    const struct assay_bytes title = {(const uint8_t *)out->title, len};

    out->title[*text == '\0' && capture_is_title(title) ? len : 0] = '\0';
}

/* Only the form of ISO 8601 leaves no doubt. The day is the publisher's own,
 * whatever it is in UTC. */
static void take_day(const char *text, struct capture_page_title *out)
{
    const struct assay_bytes given = assay_bytes_of(text);
    const size_t len = sizeof(out->day) - 1;

    if (assay_ascii_until(given, 0, "T ") == len &&
        assay_text_is_date(assay_ascii_slice(given, 0, len)) &&
        /* Some sites write the year 1 for a missing date. */
        text[0] != '0') {
        memcpy(out->day, text, len);
    }
}

enum assay_err capture_page_title_read(const struct fmt_exchange *document,
                                       struct assay_bytes media_type,
                                       struct capture_page_title *out)
{
    const struct assay_bytes type = assay_header_essence(media_type);
    struct assay_buffer page = {0};
    struct fmt_table table;

    *out = (struct capture_page_title){.title = ""};
    if (!assay_ascii_is(type, "text/html") &&
        !assay_ascii_is(type, "application/xhtml+xml")) {
        return ASSAY_OK;
    }
    /* The document has been stored whole, so only memory can be lacking. */
    enum assay_err err = fmt_unpack(document, ASSAY_CAPTURE_MAX, put, &page);

    fmt_table_init(&table);
    if (err != ASSAY_E_NOMEM) {
        const struct fmt_page_facts facts = fmt_table_page_facts(
            &table, (const char *)document->url.data, assay_buffer_bytes(&page),
            capture_charset(media_type));

        take_title(facts.title, out);
        take_day(facts.published, out);
        err = table.err == ASSAY_E_NOMEM ? table.err : ASSAY_OK;
    }
    fmt_table_clear(&table);
    assay_buffer_clear(&page);
    return err;
}

bool capture_is_title(struct assay_bytes title)
{
    return title.len > 0 && title.len <= ASSAY_TITLE_MAX &&
           assay_ascii_until(title, 0, "\t\n") == title.len &&
           assay_text_check(title, NULL) == ASSAY_OK;
}

const struct assay_charset *capture_charset(struct assay_bytes media_type)
{
    const struct assay_bytes label =
        assay_header_parameter(media_type, "charset");

    return label.len > 0 ? assay_charset_find(label) : NULL;
}
