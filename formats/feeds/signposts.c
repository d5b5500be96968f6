/* SPDX-License-Identifier: Apache-2.0 */
#include "signposts.h"

#include "protocol/limits.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/tokenizer.h"
#include "store/url/split.h"

#define WORDPRESS "https://api.w.org/"

static bool has_value(const struct assay_html_token *tag, const char *name,
                      const char *word, struct assay_buffer *value)
{
    return assay_html_attribute(tag, name, value) &&
           assay_ascii_contains(assay_buffer_bytes(value), word);
}

static void add(struct assay_buffer *list, struct assay_bytes url)
{
    url = assay_ascii_trim(url);
    if (url.len > 0 && url.len <= ASSAY_URL_MAX) {
        assay_buffer_add(list, url);
        assay_buffer_add_byte(list, 0);
    }
}

static void read_head(struct fmt_signposts *signposts, struct assay_bytes head)
{
    while (head.len > 0) {
        struct assay_bytes line = assay_ascii_line(&head);
        const bool is_link = store_url_skip(&line, "link:");

        while (is_link && line.len > 0) {
            (void)store_url_cut(&line, "<");
            const struct assay_bytes url = store_url_cut(&line, ">");
            if (assay_ascii_contains(store_url_cut(&line, ","), WORDPRESS)) {
                add(&signposts->wordpress, url);
            }
        }
    }
}

static void read_link(struct fmt_signposts *signposts,
                      const struct assay_html_token *tag,
                      struct assay_buffer *value)
{
    const bool is_api = has_value(tag, "rel", WORDPRESS, value);
    const bool is_alternate = has_value(tag, "rel", "alternate", value);
    const bool is_feed = has_value(tag, "type", "rss+xml", value) ||
                         has_value(tag, "type", "atom+xml", value) ||
                         has_value(tag, "type", "rdf+xml", value);

    if (!assay_html_attribute(tag, "href", value)) {
        return;
    }
    const struct assay_bytes url = assay_buffer_bytes(value);
    if (is_api) {
        add(&signposts->wordpress, url);
    } else if (is_alternate && is_feed &&
               !assay_ascii_contains(url, "/comments/") &&
               !assay_ascii_contains(url, "=comments-")) {
        add(&signposts->feeds, url);
    } else if (is_alternate && assay_ascii_contains(url, "/wp/v2/posts/")) {
        signposts->is_article = true;
    } else if (is_alternate &&
               (assay_ascii_contains(url, "/wp/v2/categories/") ||
                assay_ascii_contains(url, "/wp/v2/tags/"))) {
        signposts->is_listing = true;
    }
}

static bool is_below(struct assay_bytes link, struct assay_bytes own)
{
    const bool is_whole =
        store_url_begins(link, 0) || assay_ascii_has(link, 0, "/");
    const struct assay_bytes path = store_url_split(link).path;

    own.len -= own.len > 0 && own.data[own.len - 1] == '/';
    return is_whole && path.len > own.len + 1 && path.data[own.len] == '/' &&
           assay_bytes_equal(assay_ascii_slice(path, 0, own.len), own);
}

enum assay_err fmt_signposts_read(struct fmt_signposts *signposts,
                                  const char *url, struct assay_bytes head,
                                  struct assay_bytes page)
{
    const struct assay_bytes path = store_url_split(assay_bytes_of(url)).path;
    struct assay_html_tokenizer tokenizer = {.source = page};
    struct assay_html_token token;
    struct assay_buffer value = {0};

    read_head(signposts, head);
    while (assay_html_next(&tokenizer, &token)) {
        if (token.type != ASSAY_HTML_START_TAG) {
            continue;
        }
        if (assay_ascii_is(token.data, "script")) {
            tokenizer.state = ASSAY_HTML_SCRIPT;
            tokenizer.end_tag = "script";
        } else if (assay_ascii_is(token.data, "link")) {
            read_link(signposts, &token, &value);
        } else if (assay_ascii_is(token.data, "meta")) {
            signposts->is_article |=
                has_value(&token, "property", "article:published_time", &value);
        } else if (assay_ascii_is(token.data, "a") &&
                   assay_html_attribute(&token, "href", &value)) {
            signposts->inner_count +=
                is_below(assay_buffer_bytes(&value), path);
        }
    }
    assay_buffer_clear_for(&value, &signposts->feeds);
    return signposts->wordpress.has_failed
               ? ASSAY_E_NOMEM
               : assay_buffer_err(&signposts->feeds);
}

void fmt_signposts_clear(struct fmt_signposts *signposts)
{
    assay_buffer_clear(&signposts->feeds);
    assay_buffer_clear(&signposts->wordpress);
}
