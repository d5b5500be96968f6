/* SPDX-License-Identifier: Apache-2.0 */
#include "page_facts.h"

#include "../feeds/listing.h"
#include "../warc/http_exchange.h"
#include "microdata.h"
#include "protocol/limits.h"
#include "protocol/reading/ascii.h"
#include "store/url/compare.h"

/* Of the facts of one kind, the best comes first. */
enum fact {
    CANONICAL,
    SHARED_URL,
    BASE,
    LANGUAGE,
    HEADLINE,
    SHARED_TITLE,
    TITLE,
    HEADING,
    SECOND_HEADING, /* The first h1 may be the site's name. */
    SHARED_DESCRIPTION,
    DESCRIPTION,
    ARTICLE_DATE,
    SHARED_DATE,
    WEB_PAGE_DATE,
    OTHER_DATE,
    MODIFIED,
    MODIFIED_ITEM,
    FACT_COUNT
};

/* The names of meta elements. */
static const struct {
    const char *name;
    enum fact fact;
} metas[] = {
    {"og:url", SHARED_URL},
    {"og:title", SHARED_TITLE},
    {"og:description", SHARED_DESCRIPTION},
    {"description", DESCRIPTION},
    {"article:published_time", SHARED_DATE},
    {"og:article:published_time", SHARED_DATE},
    {"dc.date.issued", OTHER_DATE},
    {"dcterms.issued", OTHER_DATE},
    {"pubdate", OTHER_DATE},
    {"publishdate", OTHER_DATE},
    {"parsely-pub-date", OTHER_DATE},
    {"date", OTHER_DATE},
    {"article:modified_time", MODIFIED},
    {"og:updated_time", MODIFIED},
};

struct reader {
    struct fmt_table *table;
    const char *facts[FACT_COUNT];
    const char *url;
    const char *time; /* Of the time elements that say "published". */
    bool has_several_times;
    bool has_password;
    size_t aside_depth; /* Of elements around what is not the article. */
    size_t article_depth;
    size_t own_depth; /* Of the first article that has an h1; or 0. */
    bool is_own_over;
    uint64_t post; /* WordPress's number for the page's own post; or 0. */
    bool has_own_box;
    struct assay_buffer value;
};

static void note(struct reader *reader, enum fact fact, struct assay_bytes text)
{
    text = assay_ascii_trim(text);
    if (reader->facts[fact] == NULL && text.len > 0 &&
        text.len <= ASSAY_TEXT_MAX) {
        reader->facts[fact] = fmt_table_keep(reader->table, text);
    }
}

static void note_attribute(struct reader *reader, enum fact fact,
                           const struct assay_html_token *tag, const char *name)
{
    if (assay_html_attribute(tag, name, &reader->value)) {
        note(reader, fact, assay_buffer_bytes(&reader->value));
    }
}

static const char *best(const struct reader *reader, enum fact first,
                        enum fact last)
{
    for (size_t fact = first; fact <= last; fact++) {
        if (reader->facts[fact] != NULL) {
            return reader->facts[fact];
        }
    }
    return "";
}

static bool has_word(const struct assay_html_token *tag, const char *name,
                     const char *word, struct assay_buffer *value)
{
    return assay_html_attribute(tag, name, value) &&
           assay_ascii_find(assay_buffer_bytes(value), 0, word) < value->len;
}

static void read_meta(struct reader *reader, const struct assay_html_token *tag)
{
    if (!assay_html_attribute(tag, "property", &reader->value) &&
        !assay_html_attribute(tag, "name", &reader->value)) {
        return;
    }
    for (size_t i = 0; i < sizeof(metas) / sizeof(metas[0]); i++) {
        if (assay_ascii_is(assay_buffer_bytes(&reader->value), metas[i].name)) {
            note_attribute(reader, metas[i].fact, tag, "content");
            return;
        }
    }
}

/* Teasers of other articles have such elements, too. */
static void read_time(struct reader *reader, const struct assay_html_token *tag)
{
    struct assay_buffer *value = &reader->value;

    if (!(assay_html_attribute(tag, "pubdate", NULL) ||
          has_word(tag, "class", "published", value)) ||
        !assay_html_attribute(tag, "datetime", value)) {
        return;
    }
    if (reader->time == NULL) {
        reader->time = fmt_table_keep(reader->table, assay_buffer_bytes(value));
    }
    reader->has_several_times |= !assay_bytes_equal(
        assay_bytes_of(reader->time), assay_buffer_bytes(value));
}

/* Reads ahead in a copy of the tokenizer. */
static void read_heading(struct reader *reader,
                         struct assay_html_tokenizer tokenizer)
{
    const size_t tokens_max = 32;
    struct assay_html_token token;

    reader->value.len = 0;
    for (size_t i = 0;
         i < tokens_max && fmt_microdata_token(&tokenizer, &token); i++) {
        if (token.type == ASSAY_HTML_TEXT) {
            assay_html_decode(token.data, token.mode, &reader->value);
        } else if (assay_ascii_is(token.data, "h1")) {
            break;
        }
    }
    note(reader, reader->facts[HEADING] == NULL ? HEADING : SECOND_HEADING,
         assay_buffer_bytes(&reader->value));
}

static const char *list_headlines(struct reader *reader)
{
    reader->value.len = 0;
    for (size_t fact = HEADLINE; fact <= SECOND_HEADING; fact++) {
        struct assay_bytes rest = assay_bytes_of(reader->facts[fact]);

        while (rest.len > 0) {
            assay_buffer_add(&reader->value, assay_ascii_line(&rest));
            assay_buffer_add_byte(&reader->value, rest.len > 0 ? ' ' : '\n');
        }
    }
    return fmt_table_keep(reader->table, assay_buffer_bytes(&reader->value));
}

static void follow_nesting(struct reader *reader,
                           const struct assay_html_token *tag)
{
    const struct assay_bytes name = tag->data;
    size_t *depth = assay_ascii_is(name, "article") ? &reader->article_depth
                    : assay_ascii_is(name, "aside") ||
                            assay_ascii_is(name, "nav") ||
                            assay_ascii_is(name, "footer")
                        ? &reader->aside_depth
                        : nullptr;

    if (depth != nullptr && tag->type == ASSAY_HTML_START_TAG) {
        ++*depth;
    } else if (depth != nullptr && tag->type == ASSAY_HTML_END_TAG) {
        *depth -= *depth > 0;
    }
    reader->is_own_over |= reader->article_depth < reader->own_depth;
    if (reader->own_depth == 0 && tag->type == ASSAY_HTML_START_TAG &&
        assay_ascii_is(name, "h1")) {
        reader->own_depth = reader->article_depth;
        reader->has_password &= reader->own_depth == 0;
    }
}

/* The number after a word in an attribute; 0 if there is none. */
static uint64_t number_in(const struct assay_html_token *tag, const char *name,
                          const char *word, struct assay_buffer *value)
{
    uint64_t number = 0;

    if (has_word(tag, name, word, value)) {
        const struct assay_bytes text = assay_buffer_bytes(value);
        const size_t start = assay_ascii_find(text, 0, word) + strlen(word);

        (void)fmt_http_number(
            assay_ascii_slice(text, start, assay_ascii_until(text, start, " ")),
            &number);
    }
    return number;
}

/* Lists of other posts show their dates and their boxes for a password, too.
 * WordPress may say which post a box belongs to. */
static void read_own_tag(struct reader *reader,
                         const struct assay_html_token *tag)
{
    struct assay_buffer *value = &reader->value;
    const bool is_own =
        reader->aside_depth == 0 && !reader->is_own_over &&
        (reader->own_depth == 0 || reader->article_depth == reader->own_depth);

    if (assay_ascii_is(tag->data, "body")) {
        reader->post = number_in(tag, "class", "postid-", value);
    } else if (has_word(tag, "name", "post_password", value)) {
        const uint64_t post = number_in(tag, "id", "pwbox-", value);

        reader->has_own_box |= post != 0 && post == reader->post;
        reader->has_password |= is_own && (post == 0 || reader->post == 0);
    } else if (is_own && has_word(tag, "itemprop", "datemodified", value)) {
        note_attribute(reader, MODIFIED_ITEM, tag, "content");
        note_attribute(reader, MODIFIED_ITEM, tag, "datetime");
    }
}

static void read_tags(struct reader *reader, struct assay_bytes page)
{
    struct assay_html_tokenizer tokenizer = {.source = page};
    struct assay_html_token token;

    while (fmt_microdata_token(&tokenizer, &token)) {
        const struct assay_bytes name = token.data;

        follow_nesting(reader, &token);
        if (token.type != ASSAY_HTML_START_TAG) {
            continue;
        }
        read_own_tag(reader, &token);
        if (assay_ascii_is(name, "meta")) {
            read_meta(reader, &token);
        } else if (assay_ascii_is(name, "link") &&
                   has_word(&token, "rel", "canonical", &reader->value)) {
            note_attribute(reader, CANONICAL, &token, "href");
        } else if (assay_ascii_is(name, "base")) {
            note_attribute(reader, BASE, &token, "href");
        } else if (assay_ascii_is(name, "html")) {
            note_attribute(reader, LANGUAGE, &token, "lang");
        } else if (assay_ascii_is(name, "h1")) {
            read_heading(reader, tokenizer);
        } else if (assay_ascii_is(name, "time")) {
            read_time(reader, &token);
        } else if (assay_ascii_is(name, "title") &&
                   assay_html_next(&tokenizer, &token) &&
                   token.type == ASSAY_HTML_TEXT) {
            reader->value.len = 0;
            assay_html_decode(token.data, token.mode, &reader->value);
            note(reader, TITLE, assay_buffer_bytes(&reader->value));
        }
    }
}

static struct assay_bytes text_at(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));

    return assay_bytes_of(text != NULL ? text : "");
}

static bool has_type(const json_t *thing, const char *part)
{
    const json_t *types = json_object_get(thing, "@type");
    char name[FMT_LENIENT_JSON_NAME_MAX];

    for (size_t i = 0; i == 0 || i < json_array_size(types); i++) {
        const char *type = json_string_value(
            json_is_array(types) ? json_array_get(types, i) : types);

        fmt_lenient_json_name(assay_bytes_of(type != NULL ? type : ""), name);
        if (strstr(name, part) != NULL) {
            return true;
        }
    }
    return false;
}

static bool is_this_page(const struct reader *reader, struct assay_bytes url)
{
    if (!store_url_begins(url, 0) || reader->url[0] == '\0') {
        return true;
    }
    const struct assay_id given = store_url_key(url, STORE_URL_PAGE);
    const struct assay_id own =
        store_url_key(assay_bytes_of(reader->url), STORE_URL_PAGE);
    return memcmp(&given, &own, sizeof(own)) == 0;
}

/* The article that made the claim may be described here, too. */
static void take_thing(void *context, const json_t *thing)
{
    struct reader *reader = context;
    const struct assay_bytes url = text_at(thing, "url");

    if (!is_this_page(reader, url.len > 0 ? url : text_at(thing, "@id"))) {
        return;
    }
    if (has_type(thing, "article") || has_type(thing, "blogposting")) {
        note(reader, HEADLINE, text_at(thing, "headline"));
        note(reader, ARTICLE_DATE, text_at(thing, "datepublished"));
        note(reader, MODIFIED, text_at(thing, "datemodified"));
    } else if (has_type(thing, "webpage")) {
        note(reader, WEB_PAGE_DATE, text_at(thing, "datepublished"));
        note(reader, MODIFIED, text_at(thing, "datemodified"));
    }
}

static void read_scripts(struct reader *reader, struct assay_bytes page)
{
    const struct fmt_lenient_json_hooks hooks = {.thing = take_thing,
                                                 .context = reader};
    struct assay_html_tokenizer tokenizer = {.source = page};
    struct assay_bytes json;

    while (fmt_page_next_script(&tokenizer, &reader->value, &json)) {
        const enum assay_err err = fmt_lenient_json_read(json, &hooks);

        fmt_table_fail(reader->table, err == ASSAY_E_NOMEM ? err : ASSAY_OK);
    }
}

static const char *resolved(struct reader *reader, const char *base,
                            const char *link)
{
    reader->value.len = 0;
    fmt_page_resolve(base, assay_bytes_of(link), &reader->value);
    return reader->value.len > ASSAY_URL_MAX
               ? ""
               : fmt_table_keep(reader->table,
                                assay_buffer_bytes(&reader->value));
}

/* Some sites call their front page the canonical one of every article. */
static const char *own_url(struct reader *reader, const char *fetched)
{
    const char *named = best(reader, CANONICAL, SHARED_URL);

    if (named[0] == '\0') {
        return fetched;
    }
    named = resolved(
        reader, fetched[0] != '\0' ? fetched : best(reader, BASE, BASE), named);
    const struct store_url parts = store_url_split(assay_bytes_of(named));
    const bool is_believed =
        parts.path.len + parts.query.len > 0 &&
        store_url_is_same_site(assay_bytes_of(named), assay_bytes_of(fetched));
    return fetched[0] == '\0' || is_believed ? named : fetched;
}

/* Adds a path that begins with a slash, without its "." and "..". */
static void add_path(struct assay_bytes path, size_t root,
                     struct assay_buffer *out)
{
    for (size_t pos = 0; pos < path.len;) {
        const size_t end = assay_ascii_until(path, pos + 1, "/");
        const struct assay_bytes step = assay_ascii_slice(path, pos, end);
        const bool is_up = assay_ascii_is(step, "/..");

        while (is_up && out->len > root && out->data[--out->len] != '/') {
        }
        if (!is_up && !assay_ascii_is(step, "/.")) {
            assay_buffer_add(out, step);
        } else if (end == path.len) {
            assay_buffer_add_byte(out, '/');
        }
        pos = end;
    }
}

struct fmt_page_facts fmt_page_facts(struct fmt_table *table,
                                     struct assay_bytes page,
                                     const char *fetched_url)
{
    struct reader reader = {.table = table};

    read_tags(&reader, page);
    reader.url = own_url(&reader, fetched_url);
    read_scripts(&reader, page);
    if (reader.time != NULL && !reader.has_several_times) {
        note(&reader, OTHER_DATE, assay_bytes_of(reader.time));
    }
    const char *base = fetched_url[0] != '\0' ? fetched_url : reader.url;
    const struct fmt_page_facts facts = {
        .url = reader.url,
        .base = resolved(&reader, base, best(&reader, BASE, BASE)),
        .title = best(&reader, HEADLINE, TITLE),
        .headlines = list_headlines(&reader),
        .description = best(&reader, SHARED_DESCRIPTION, DESCRIPTION),
        .published = best(&reader, ARTICLE_DATE, OTHER_DATE),
        .modified_s = fmt_listing_time(
            assay_bytes_of(best(&reader, MODIFIED, MODIFIED_ITEM))),
        .has_password = reader.has_own_box || reader.has_password,
        .language = best(&reader, LANGUAGE, LANGUAGE)};
    fmt_table_fail(table, assay_buffer_err(&reader.value));
    assay_buffer_clear(&reader.value);
    return facts;
}

void fmt_page_resolve(const char *base, struct assay_bytes link,
                      struct assay_buffer *out)
{
    const struct store_url url = store_url_split(assay_bytes_of(base));
    const size_t end = assay_ascii_until(link, 0, "?#");
    struct assay_buffer path = {0};

    if (url.scheme.len == 0 ||
        assay_ascii_at(link, assay_ascii_until(link, 0, ":/?#")) == ':') {
        assay_buffer_add(out, link);
        return;
    }
    assay_buffer_add(out, url.scheme);
    if (store_url_skip(&link, "//")) {
        assay_buffer_add(out, link);
        return;
    }
    assay_buffer_add(out, url.host);
    if (!assay_ascii_has(link, 0, "/")) {
        assay_buffer_add_byte(&path, '/');
        assay_buffer_add(&path, url.path);
    }
    while (end > 0 && path.len > 0 && path.data[path.len - 1] != '/') {
        path.len--;
    }
    assay_buffer_add(&path, assay_ascii_slice(link, 0, end));
    add_path(assay_buffer_bytes(&path), out->len, out);
    if (end == 0 && url.query.len > 0 && !assay_ascii_has(link, 0, "?")) {
        assay_buffer_add_byte(out, '?');
        assay_buffer_add(out, url.query);
    }
    assay_buffer_add(out, assay_ascii_slice(link, end, link.len));
    assay_buffer_clear_for(&path, out);
}

bool fmt_page_next_script(struct assay_html_tokenizer *tokenizer,
                          struct assay_buffer *value,
                          struct assay_bytes *json_out)
{
    struct assay_html_token token;

    while (fmt_microdata_token(tokenizer, &token)) {
        if (token.type == ASSAY_HTML_START_TAG &&
            assay_ascii_is(token.data, "script") &&
            has_word(&token, "type", "ld+json", value) &&
            assay_html_next(tokenizer, &token) &&
            token.type == ASSAY_HTML_TEXT) {
            *json_out = token.data;
            return true;
        }
    }
    return false;
}
