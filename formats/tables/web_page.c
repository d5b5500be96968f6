/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The page fills the gaps of an incomplete review. Its canonical address stands
 * in for a missing or relative one. The article's date stands in for a missing
 * one, unless the review is that of another page. A post's address among the
 * speaker's links (sameAs) is a place where the claim was made; a link to a
 * profile is not.
 *
 * Pages that were joined with cat are read one by one, and those without markup
 * are listed.
 */
#include "web_page.h"

#include "join.h"
#include "microdata.h"
#include "page_links.h"
#include "protocol/reading/ascii.h"
#include "store/url/compare.h"

#define FORMAT "web page"

/* False if the page ends inside a script with markup. */
static bool read_scripts(struct fmt_markup *markup, struct assay_bytes page)
{
    struct assay_html_tokenizer tokenizer = {.source = page};
    struct assay_buffer value = {0};
    struct assay_bytes json;
    bool is_whole = true;

    while (fmt_page_next_script(&tokenizer, &value, &json)) {
        fmt_markup_read_nodes(markup, json);
    }
    tokenizer = (struct assay_html_tokenizer){.source = page};
    while (markup->table->err == ASSAY_OK &&
           fmt_page_next_script(&tokenizer, &value, &json)) {
        is_whole = fmt_markup_read(markup, json) || tokenizer.pos < page.len;
    }
    assay_buffer_clear_for(&value, &markup->list);
    return is_whole;
}

/* People leave out the scheme, too: "desk.example/check". */
static bool is_relative(struct assay_bytes url)
{
    const struct assay_bytes first =
        assay_ascii_slice(url, 0, assay_ascii_until(url, 0, "/?#"));

    return assay_ascii_until(first, 0, ": {") == first.len &&
           (assay_ascii_until(first, 1, ".") >= first.len ||
            first.data[0] == '.' || assay_ascii_contains(first, ".htm") ||
            assay_ascii_contains(first, ".php"));
}

/* A list of checks, or a box beside an article, has other pages' reviews. */
static bool is_about(const struct fmt_table *table, struct assay_bytes url,
                     const struct fmt_page_facts *facts)
{
    const struct assay_bytes own = assay_bytes_of(facts->url);

    if (url.len == 0 || own.len == 0) {
        return url.len == 0 || table->row_count == 1;
    }
    const struct assay_id key = store_url_key(url, STORE_URL_PAGE);
    const struct assay_id own_key = store_url_key(own, STORE_URL_PAGE);
    return memcmp(&key, &own_key, sizeof(key)) == 0;
}

/* Each row that shares a text of the page gets its own copy in the end. */
static const char *shared(struct fmt_table *table, const char *text)
{
    (void)fmt_table_spend(table, assay_bytes_of(text).len / sizeof(text));
    return text;
}

static void complete(struct fmt_table *table, struct fmt_row *row,
                     const struct fmt_page_facts *facts)
{
    const struct assay_bytes url = assay_bytes_of(row->cells[FMT_FIELD_URL]);
    struct assay_buffer whole = {0};

    if (url.len == 0) {
        row->cells[FMT_FIELD_URL] = shared(table, facts->url);
    } else if (is_relative(url)) {
        fmt_page_resolve(assay_ascii_has(url, 0, "#") ? facts->url
                                                      : facts->base,
                         url, &whole);
        row->cells[FMT_FIELD_URL] =
            shared(table, fmt_table_keep(table, assay_buffer_bytes(&whole)));
    }
    fmt_table_fail(table, assay_buffer_err(&whole));
    assay_buffer_clear(&whole);
    const bool is_own =
        is_about(table, assay_bytes_of(row->cells[FMT_FIELD_URL]), facts);
    row->has_password = facts->has_password;
    if (facts->has_password) {
        row->problem =
            "The post is behind a password. Import it once it is public.";
    }
    if (is_own || table->row_count == 1) {
        row->modified_s = facts->modified_s > row->modified_s
                              ? facts->modified_s
                              : row->modified_s;
        row->page_headlines = shared(table, facts->headlines);
        row->page_date = shared(table, facts->published);
        row->page_language = shared(table, facts->language);
    }
    if (is_own && row->cells[FMT_FIELD_PUBLISHED][0] == '\0') {
        row->cells[FMT_FIELD_PUBLISHED] = shared(table, facts->published);
    }
    if (row->unstruck != NULL) {
        row->unstruck[FMT_FIELD_URL] = row->cells[FMT_FIELD_URL];
        if (row->unstruck[FMT_FIELD_PUBLISHED][0] == '\0') {
            row->unstruck[FMT_FIELD_PUBLISHED] =
                row->cells[FMT_FIELD_PUBLISHED];
        }
    }
}

static struct fmt_page_facts read_page(struct fmt_table *table,
                                       struct assay_bytes page, const char *url)
{
    const struct fmt_page_facts facts = fmt_page_facts(table, page, url);
    struct fmt_markup markup;

    table->format = FORMAT;
    fmt_markup_init(&markup, table, page);
    markup.nodes.is_page = true;
    if (!read_scripts(&markup, page) ||
        (table->row_count == 0 && !fmt_microdata_read(&markup, page))) {
        fmt_table_refuse(table, FMT_MARKUP_CUT);
    }
    fmt_markup_clear(&markup);
    for (size_t i = 0; i < table->row_count && table->err == ASSAY_OK; i++) {
        complete(table, &table->rows[i], &facts);
    }
    return facts;
}

static bool is_tag(const struct assay_html_token *token, const char *name)
{
    return token->type == ASSAY_HTML_START_TAG &&
           assay_ascii_is(token->data, name);
}

static bool is_of_head(const struct assay_html_token *token)
{
    return is_tag(token, "head") || is_tag(token, "title") ||
           is_tag(token, "meta") || is_tag(token, "link") ||
           is_tag(token, "script");
}

/* Where the first of joined pages ends. Templates leave stray html elements
 * inside a page, but those have no head and don't follow its end. */
static size_t end_of_first(struct assay_bytes text)
{
    struct assay_html_tokenizer tokenizer = {.source = text};
    struct assay_html_token token;
    size_t next = 0; /* Where another page may have begun. */
    size_t open_count = 0;
    bool has_content = false;

    for (size_t pos = 0; fmt_microdata_token(&tokenizer, &token);
         pos = tokenizer.pos) {
        const bool is_start =
            token.type == ASSAY_HTML_DOCTYPE || is_tag(&token, "html");

        if (is_start && has_content && next == 0) {
            next = pos;
        }
        if (next != 0 &&
            (is_of_head(&token) || (open_count == 0 && next == pos))) {
            return next;
        }
        if (is_tag(&token, "html")) {
            open_count++;
        } else if (token.type == ASSAY_HTML_START_TAG) {
            has_content = true;
            next = 0;
        } else if (token.type == ASSAY_HTML_END_TAG && open_count > 0 &&
                   assay_ascii_is(token.data, "html")) {
            open_count--;
        }
    }
    return text.len;
}

static void add_joined(struct fmt_table *table, struct assay_bytes page)
{
    const size_t number = table->file_count + 1;
    struct fmt_table part;

    fmt_table_init(&part);
    const char *url = read_page(&part, page, "").url;
    const char *name = assay_bytes_of(url).len > 0
                           ? fmt_table_say(&part, "page %zu (%s)", number, url)
                           : fmt_table_say(&part, "page %zu", number);
    if (part.row_count == 0) {
        fmt_table_refuse(&part, "has no ClaimReview markup.");
    }
    fmt_join(table, name, &part);
    fmt_table_clear(&part);
}

static void add_bare(struct fmt_table *table,
                     const struct fmt_page_facts *facts)
{
    const struct fmt_row row = {.cells =
                                    fmt_table_spread(table, FMT_FIELD_COUNT),
                                .count = table->header.count,
                                .number = 1,
                                .is_bare = true,
                                .has_password = facts->has_password,
                                .modified_s = facts->modified_s,
                                .page_date = facts->published};

    if (row.cells != NULL) {
        row.cells[FMT_FIELD_URL] = facts->url;
        row.cells[FMT_FIELD_TITLE] = facts->title;
        row.cells[FMT_FIELD_PUBLISHED] = facts->published;
        row.cells[FMT_FIELD_RATIONALE] = facts->description;
        row.cells[FMT_FIELD_LANG] = facts->language;
        fmt_table_add(table, &row);
    }
}

void fmt_page_read_saved(struct fmt_table *table, struct assay_bytes text)
{
    size_t end = end_of_first(text);

    table->format = FORMAT;
    if (end == text.len) {
        (void)read_page(table, text, "");
        text.len = 0;
    }
    while (text.len > 0 && table->err == ASSAY_OK) {
        add_joined(table, assay_ascii_slice(text, 0, end));
        text = assay_ascii_slice(text, end, text.len);
        end = end_of_first(text);
    }
    if (table->row_count == 0) {
        fmt_table_refuse(table,
                         "is a web page without ClaimReview markup. Give the "
                         "page of a check, or download the sheet as CSV.");
    }
}

void fmt_page_read_fetched(struct fmt_table *table, struct assay_bytes page,
                           const char *url)
{
    const struct fmt_page_facts facts = read_page(table, page, url);
    size_t omitted_count = 0;
    const char *links = fmt_page_links(table, page, &facts, &omitted_count);

    if (table->row_count == 0) {
        add_bare(table, &facts);
    }
    for (size_t i = 0; i < table->row_count && table->err == ASSAY_OK; i++) {
        struct fmt_row *row = &table->rows[i];

        row->page_url = shared(table, facts.url);
        if (table->row_count == 1 ||
            is_about(table, assay_bytes_of(row->cells[FMT_FIELD_URL]),
                     &facts)) {
            row->links = shared(table, links);
            row->omitted_link_count = omitted_count;
            row->page_title = shared(table, facts.title);
        }
    }
}
