/* SPDX-License-Identifier: Apache-2.0 */
#include "listing.h"

#include "../input/date.h"
#include "protocol/limits.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/declaration.h"
#include "repair.h"
#include "store/url/split.h"

#include <stdio.h>

/* Of elements and attributes. No real feed comes near it. */
#define NAMES_MAX 1000

#define DATE_LEN_MAX 64

/* FNV-1a. */
#define HASH_START UINT64_C(14695981039346656037)
#define HASH_PRIME UINT64_C(1099511628211)

enum field {
    NO_FIELD,
    LINK,
    GUID,
    PUBLISHED,
    MODIFIED,
    GENERATOR,
    LANGUAGE,
    COUNTER
};

static const struct {
    const char *name;
    enum field field;
} fields[] = {
    {"link", LINK},
    {"loc", LINK},
    {"guid", GUID},
    {"feedburner:origLink", GUID},
    {"pubDate", PUBLISHED},
    {"published", PUBLISHED},
    {"dc:date", PUBLISHED},
    {"updated", MODIFIED},
    {"atom:updated", MODIFIED},
    {"dcterms:modified", MODIFIED},
    {"lastmod", MODIFIED},
    {"slash:comments", COUNTER},
    {"thr:total", COUNTER},
};

struct reader {
    struct fmt_listing *listing;
    enum assay_err err; /* Of taking an entry. */
    size_t depth;
    size_t entry_depth; /* 0 outside an entry. */
    size_t prefix_len;  /* Of the root's name, as in "atom:feed". */
    char prefix[16];
    enum field field;
    struct assay_buffer text;
    struct assay_buffer url;
    struct assay_buffer guid;
    struct assay_buffer date;
    struct assay_buffer language;
    struct fmt_listed entry;
    uint64_t hash;
};

static uint64_t hash_more(uint64_t hash, struct assay_bytes bytes)
{
    for (size_t i = 0; i < bytes.len; i++) {
        /* Modulo 2^64, without an overflow that a sanitizer would report. */
        (void)__builtin_mul_overflow(hash ^ bytes.data[i], HASH_PRIME, &hash);
    }
    return hash;
}

uint64_t fmt_listing_time(struct assay_bytes text)
{
    char written[DATE_LEN_MAX + 1];
    char date[FMT_DATE_MAX];
    struct fmt_remark unused;

    text = assay_ascii_trim(text);
    if (text.len == 0 || text.len > DATE_LEN_MAX ||
        !assay_charset_is_utf8(text)) {
        return 0;
    }
    (void)snprintf(written, sizeof(written), "%.*s", (int)text.len, text.data);
    return fmt_date_read(written, date, &unused) ? fmt_date_seconds(date) : 0;
}

static const char *attribute(const char **attributes, const char *name)
{
    for (; *attributes != NULL; attributes += 2) {
        if (strcmp(*attributes, name) == 0) {
            return attributes[1];
        }
    }
    return NULL;
}

static bool is(const char *name, const char *word)
{
    return name != NULL && strcmp(name, word) == 0;
}

static void set_text(struct assay_buffer *buffer, struct assay_bytes text)
{
    text = assay_ascii_trim(text);
    buffer->len = 0;
    if (text.len > 0 && text.len <= ASSAY_URL_MAX) {
        assay_buffer_add(buffer, text);
    }
}

static void begin_root(struct reader *reader, const char *name)
{
    const char *colon = strchr(name, ':');
    const char *local = colon != NULL ? colon + 1 : name;

    if ((size_t)(local - name) < sizeof(reader->prefix)) {
        reader->prefix_len = (size_t)(local - name);
        memcpy(reader->prefix, name, reader->prefix_len);
    }
    if (is(local, "rss") || is(local, "feed") || is(local, "RDF")) {
        reader->listing->kind = FMT_LISTING_FEED;
    } else if (is(local, "urlset")) {
        reader->listing->kind = FMT_LISTING_SITEMAP;
    } else if (is(local, "sitemapindex")) {
        reader->listing->kind = FMT_LISTING_INDEX;
    }
}

static void begin_outside(struct reader *reader, const char *name,
                          const char **attributes)
{
    const char *relation = attribute(attributes, "rel");

    if (reader->listing->kind == FMT_LISTING_FEED
            ? is(name, "item") || is(name, "entry")
            : is(name, "url") || is(name, "sitemap")) {
        reader->entry_depth = reader->depth;
        reader->entry = (struct fmt_listed){.url = NULL};
        reader->url.len = 0;
        reader->guid.len = 0;
        reader->date.len = 0;
        reader->hash = HASH_START;
    } else if (is(relation, "next") || is(relation, "prev-archive")) {
        set_text(&reader->listing->next,
                 assay_bytes_of(attribute(attributes, "href")));
    } else if (is(name, "generator")) {
        reader->field = GENERATOR;
    } else if (is(name, "language") || is(name, "dc:language")) {
        reader->field = LANGUAGE;
    }
}

static void begin_inside(struct reader *reader, const char *name,
                         const char **attributes)
{
    const char *relation = attribute(attributes, "rel");
    const char *href = attribute(attributes, "href");

    if (is(name, "news:publication_date")) {
        reader->field = PUBLISHED;
    }
    if (reader->depth != reader->entry_depth + 1 ||
        is(attribute(attributes, "isPermaLink"), "false")) {
        return;
    }
    if (is(name, "link") && href != NULL) {
        if (reader->url.len == 0 &&
            (relation == NULL || is(relation, "alternate"))) {
            set_text(&reader->url, assay_bytes_of(href));
        }
        return;
    }
    for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
        if (is(name, fields[i].name)) {
            reader->field = fields[i].field;
        }
    }
    if (is(name, "feedburner:origLink")) {
        reader->url.len = 0;
    }
}

static bool on_start(void *context, const char *name, const char **attributes)
{
    struct reader *reader = context;

    reader->depth++;
    reader->field = NO_FIELD;
    reader->text.len = 0;
    if (reader->depth == 1) {
        begin_root(reader, name);
        set_text(&reader->language,
                 assay_bytes_of(attribute(attributes, "xml:lang")));
        return reader->listing->kind != FMT_LISTING_NONE;
    }
    if (strncmp(name, reader->prefix, reader->prefix_len) == 0) {
        name += reader->prefix_len;
    }
    if (reader->entry_depth == 0) {
        begin_outside(reader, name, attributes);
    } else {
        begin_inside(reader, name, attributes);
    }
    return true;
}

static bool on_text(void *context, struct assay_bytes text)
{
    struct reader *reader = context;

    /* RSS has no time of change, so all of an entry's text counts. */
    if (reader->listing->kind == FMT_LISTING_FEED && reader->field != COUNTER) {
        reader->hash = hash_more(reader->hash, text);
    }
    if (reader->field != NO_FIELD &&
        reader->text.len <= (size_t)2 * ASSAY_URL_MAX) {
        assay_buffer_add(&reader->text, text);
    }
    return true;
}

static void end_entry(struct reader *reader)
{
    struct assay_buffer *url =
        reader->url.len > 0 ? &reader->url : &reader->guid;

    reader->entry_depth = 0;
    if (url->len == 0) {
        return;
    }
    assay_buffer_add_byte(url, 0);
    reader->entry.url = (const char *)url->data;
    reader->entry.stamp = reader->hash;
    reader->entry.date = assay_buffer_bytes(&reader->date);
    reader->entry.language = assay_buffer_bytes(&reader->language);
    reader->err = assay_buffer_err(url);
    if (reader->err == ASSAY_OK) {
        reader->err =
            reader->listing->take(reader->listing->context, &reader->entry);
    }
}

static bool on_end(void *context, const char *name)
{
    struct reader *reader = context;
    const struct assay_bytes text =
        assay_ascii_trim(assay_buffer_bytes(&reader->text));

    (void)name;
    if (reader->field == LINK && reader->url.len == 0) {
        set_text(&reader->url, text);
    } else if (reader->field == GUID && store_url_begins(text, 0)) {
        set_text(&reader->guid, text);
    } else if (reader->field == PUBLISHED) {
        reader->entry.published_s = fmt_listing_time(text);
        set_text(&reader->date, text);
    } else if (reader->field == MODIFIED) {
        reader->entry.modified_s = fmt_listing_time(text);
        if (reader->date.len == 0) {
            set_text(&reader->date, text);
        }
    } else if (reader->field == LANGUAGE) {
        set_text(&reader->language, text);
    } else if (reader->field == GENERATOR) {
        reader->listing->is_wordpress = assay_ascii_contains(text, "wordpress");
    }
    reader->field = NO_FIELD;
    if (reader->depth-- == reader->entry_depth) {
        end_entry(reader);
    }
    /* Servers print warnings behind the document, too. */
    return reader->err == ASSAY_OK && reader->depth > 0;
}

static bool on_doctype(void *context, const char *name)
{
    (void)context;
    return !assay_ascii_is(assay_bytes_of(name), "html");
}

static enum assay_err read_xml(struct fmt_listing *listing,
                               struct assay_bytes text)
{
    struct reader reader = {.listing = listing};
    const struct fmt_xml_options options = {.names_max = NAMES_MAX,
                                            .is_utf8 = true,
                                            .context = &reader,
                                            .start = on_start,
                                            .end = on_end,
                                            .text = on_text,
                                            .doctype = on_doctype};
    const enum assay_err err = fmt_repair_read(&options, text);

    assay_buffer_clear(&reader.text);
    assay_buffer_clear(&reader.url);
    assay_buffer_clear(&reader.guid);
    assay_buffer_clear(&reader.date);
    assay_buffer_clear(&reader.language);
    if (err == ASSAY_E_MALFORMED && listing->kind == FMT_LISTING_NONE) {
        return ASSAY_OK;
    }
    return err == ASSAY_E_STOPPED ? reader.err : err;
}

/* A sitemap may be plain text with an address on each line. */
static bool has_only_addresses(struct assay_bytes rest)
{
    while (rest.len > 0) {
        const struct assay_bytes line =
            assay_ascii_trim(assay_ascii_line(&rest));

        if (line.len > 0 && (!store_url_begins(line, 0) ||
                             assay_ascii_until(line, 0, " \t,;") < line.len)) {
            return false;
        }
    }
    return true;
}

static enum assay_err read_lines(struct fmt_listing *listing,
                                 struct assay_bytes rest)
{
    char url[ASSAY_URL_MAX + 1];
    enum assay_err err = ASSAY_OK;

    listing->kind = FMT_LISTING_SITEMAP;
    while (err == ASSAY_OK && rest.len > 0) {
        const struct assay_bytes line =
            assay_ascii_trim(assay_ascii_line(&rest));

        if (line.len > 0 && line.len <= ASSAY_URL_MAX) {
            (void)snprintf(url, sizeof(url), "%.*s", (int)line.len, line.data);
            err = listing->take(listing->context,
                                &(struct fmt_listed){.url = url});
        }
    }
    return err;
}

/* Expat knows few character sets. */
static enum assay_err read_decoded(struct fmt_listing *listing,
                                   struct assay_bytes bytes)
{
    struct assay_buffer scratch = {0};
    struct assay_buffer text = {0};

    (void)assay_charset_decode(assay_declaration_find(bytes, true, &scratch),
                               bytes, &text);
    assay_buffer_clear_for(&scratch, &text);
    enum assay_err err = assay_buffer_err(&text);
    if (err == ASSAY_OK) {
        err = read_xml(listing, assay_ascii_trim(assay_buffer_bytes(&text)));
    }
    assay_buffer_clear(&text);
    return err;
}

static enum assay_err read_document(struct fmt_listing *listing,
                                    struct assay_bytes bytes)
{
    if (assay_ascii_has(bytes, 0, "\xff\xfe<") ||
        (assay_ascii_has(bytes, 0, "\xfe\xff") &&
         assay_ascii_at(bytes, 3) == '<')) {
        return read_decoded(listing, bytes);
    }
    /* Plugins often print an empty line before the declaration. */
    (void)store_url_skip(&bytes, "\xef\xbb\xbf");
    bytes = assay_ascii_trim(bytes);
    if (assay_ascii_has(bytes, 0, "<")) {
        return assay_charset_is_utf8(bytes) ? read_xml(listing, bytes)
                                            : read_decoded(listing, bytes);
    }
    return bytes.len > 0 && has_only_addresses(bytes)
               ? read_lines(listing, bytes)
               : ASSAY_OK;
}

enum assay_err fmt_listing_read(struct fmt_listing *listing,
                                struct assay_bytes bytes)
{
    const enum assay_err err = read_document(listing, bytes);

    if (err != ASSAY_OK || listing->kind != FMT_LISTING_NONE) {
        return err;
    }
    const struct assay_bytes rest = fmt_repair_skip_warnings(bytes);
    return rest.len < bytes.len ? read_document(listing, rest) : ASSAY_OK;
}
