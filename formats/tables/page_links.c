/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A link in the article (page_outline.h) to another site is a source if it
 * stands in running text, is an entry in a list of references, or shows a post.
 * Offers and badges stand alone or have no words. A share button hands the
 * article's address or title on.
 */
#include "page_links.h"

#include "../url/clean.h"
#include "page_outline.h"
#include "posts.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/elements.h"
#include "protocol/text.h"
#include "store/url/compare.h"
#include "system/array.h"

/* Bytes beside a block's links that make it running text. */
#define RUNNING_LEN_MIN 20

/* A shorter text is a label, such as "Subscribe now", and no title. */
#define TITLE_LEN_MIN 20

/* A title is known by its beginning, since the site's name may follow. */
#define TITLE_LEN_MAX 30

struct links {
    const struct fmt_page_facts *facts;
    struct fmt_outline outline;
    struct assay_id keys[FMT_TABLE_LINKS_MAX];
    size_t count;
    struct assay_buffer further_keys;
    struct assay_buffer scratch;
    struct assay_buffer url;
    struct assay_buffer lines;
};

static bool is_in_running_text(const struct fmt_outline_element *all,
                               size_t link)
{
    const struct fmt_outline_element *block = &all[all[link].block];

    return all[link].link_len > 0 && (block->own_len >= RUNNING_LEN_MIN ||
                                      4 * block->own_len >= block->link_len);
}

/* A paragraph of one link, which follows no heading and no such paragraph. */
static bool stands_alone(const struct fmt_outline_element *all, size_t link)
{
    const struct fmt_outline_element *block = &all[all[link].block];

    if ((block->groups & ASSAY_EL_PARAGRAPH) == 0 || block->own_len > 0 ||
        block->link_len > all[link].link_len) {
        return false;
    }
    const struct fmt_outline_element *before =
        &all[all[all[link].block - 1].block];
    return before->parent != block->parent ||
           (before->own_len >= RUNNING_LEN_MIN &&
            (before->groups & ASSAY_EL_HEADING) == 0);
}

/* A paragraph, item or cell that has a title, or stands amid the text. */
static bool is_reference(const struct fmt_outline_element *all, size_t link)
{
    const unsigned entries = ASSAY_EL_PARAGRAPH | ASSAY_EL_ITEM |
                             ASSAY_EL_DEFINITION | ASSAY_EL_CELL;
    const unsigned lists =
        entries | ASSAY_EL_LIST | ASSAY_EL_TABLE | ASSAY_EL_TABLE_PART;
    size_t box = all[link].block;

    if (all[link].link_len == 0 || (all[box].groups & entries) == 0) {
        return false;
    }
    while ((all[box].groups & lists) != 0) {
        box = all[box].parent;
    }
    return all[link].link_len >= TITLE_LEN_MIN ||
           (!stands_alone(all, link) && all[box].plain_len > all[box].link_len);
}

/* Only letters and digits are the same however a text was put in an address. */
static const char *letters_of(struct assay_bytes text, char *out, size_t size)
{
    size_t len = 0;

    for (size_t pos = 0; pos < text.len && len + 1 < size;) {
        const int byte = assay_ascii_lower(store_url_next_byte(text, &pos));

        if (byte > '~' || assay_ascii_is_letter(byte) ||
            assay_ascii_hex(byte) >= 0) {
            out[len++] = (char)byte;
        }
    }
    out[len] = '\0';
    return out;
}

static bool names_article(struct assay_bytes text,
                          const struct fmt_page_facts *facts)
{
    const struct assay_bytes url = assay_bytes_of(facts->url);
    char carried[ASSAY_URL_MAX + 1];
    char own[ASSAY_URL_MAX + 1];

    (void)letters_of(text, carried, sizeof(carried));
    (void)letters_of(assay_bytes_of(facts->title), own, TITLE_LEN_MAX + 1);
    if (strlen(own) >= TITLE_LEN_MIN && strstr(carried, own) != NULL) {
        return true;
    }
    /* Some sites add their name alone to every link, as the referrer. */
    return strstr(carried, letters_of(store_url_site(url), own, sizeof(own))) !=
               NULL &&
           (strstr(carried, "http") != NULL ||
            strstr(carried, letters_of(store_url_split(url).rest, own,
                                       sizeof(own))) != NULL);
}

/* The address in a parameter, still encoded; or no bytes. */
static struct assay_bytes carried_address(struct assay_bytes url)
{
    for (struct assay_bytes rest = store_url_split(url).query; rest.len > 0;) {
        struct assay_bytes value = store_url_cut(&rest, "&");

        (void)store_url_cut(&value, "=");
        if (assay_ascii_has(value, 0, "http")) {
            return value;
        }
    }
    return ASSAY_BYTES_NONE;
}

static bool shares_article(struct assay_bytes url,
                           const struct fmt_page_facts *facts)
{
    (void)store_url_cut(&url, "?#");
    while (url.len > 0) {
        const struct assay_bytes pair = store_url_cut(&url, "&");

        if (!store_url_is_tracking(pair) && names_article(pair, facts)) {
            return true;
        }
    }
    return false;
}

static bool leads_away(struct assay_bytes url, const char *page_url)
{
    const struct assay_bytes site = store_url_site(url);
    const struct assay_bytes own = store_url_site(assay_bytes_of(page_url));

    return assay_text_is_url(url) && site.len > 0 &&
           !fmt_posts_is_within(site, own) && !fmt_posts_is_within(own, site);
}

/* A post is known by its path, whatever page its parameters name. */
static bool is_post(struct assay_bytes url)
{
    return fmt_posts_is_post(
        carried_address(url).len > 0 ? store_url_cut(&url, "?") : url);
}

/* A network's own documents lie deeper than "/user/name". */
static bool is_profile(struct assay_bytes url)
{
    struct assay_bytes path = store_url_split(url).path;

    (void)store_url_cut(&path, "/");
    (void)store_url_cut(&path, "/");
    return path.len == 0 && fmt_posts_is_network(url);
}

static bool is_player(struct assay_bytes url)
{
    const struct assay_bytes path = store_url_split(url).path;

    return assay_ascii_has(path, 0, "embed/") ||
           assay_ascii_has(path, 0, "video/");
}

static bool is_source(const struct links *links,
                      const struct fmt_outline_link *link,
                      struct assay_bytes url)
{
    const struct fmt_outline_element *all = links->outline.elements;

    if (!leads_away(url, links->facts->url)) {
        return false;
    }
    if (is_post(url)) {
        return !assay_ascii_contains(url, "/share/") ||
               carried_address(url).len == 0;
    }
    if (link->is_embed) {
        return is_player(url);
    }
    if (is_profile(url) || shares_article(url, links->facts)) {
        return false;
    }
    const bool shows_address =
        all[link->element].link_len == link->end - link->begin;
    /* A button may hand on a short address of the article. */
    return shows_address || is_in_running_text(all, link->element) ||
           (is_reference(all, link->element) && carried_address(url).len == 0);
}

/* A frame may name the post that it shows in a parameter. */
static struct assay_bytes address_of(struct links *links,
                                     const struct fmt_outline_link *link)
{
    const struct assay_bytes written = assay_ascii_slice(
        assay_buffer_bytes(&links->outline.addresses), link->begin, link->end);
    const struct assay_bytes inner =
        link->is_embed ? carried_address(written) : ASSAY_BYTES_NONE;
    struct assay_buffer *whole = &links->scratch;

    whole->len = 0;
    for (size_t pos = 0; pos < inner.len;) {
        assay_buffer_add_byte(whole, store_url_next_byte(inner, &pos));
    }
    if (whole->len == 0 || !is_post(assay_buffer_bytes(whole))) {
        whole->len = 0;
        fmt_page_resolve(links->facts->base, written, whole);
    }
    return fmt_url_encode(assay_buffer_bytes(whole), true, &links->url) ==
                   ASSAY_OK
               ? assay_buffer_bytes(&links->url)
               : assay_bytes_of("");
}

static void add_link(struct links *links, const struct fmt_outline_link *link)
{
    const struct assay_bytes url = address_of(links, link);

    if (!is_source(links, link, url)) {
        return;
    }
    const struct assay_id key = store_url_key(url, STORE_URL_CITATION);
    if (system_array_has_id(links->keys, links->count, &key)) {
        return;
    }
    if (links->count == FMT_TABLE_LINKS_MAX) {
        SYSTEM_ARRAY_ADD(&links->further_keys, key);
        return;
    }
    assay_buffer_add(&links->lines,
                     assay_bytes_of(links->count > 0 ? "\n" : ""));
    assay_buffer_add(&links->lines, url);
    links->keys[links->count++] = key;
}

static int compare_keys(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct assay_id));
}

const char *fmt_page_links(struct fmt_table *table, struct assay_bytes page,
                           const struct fmt_page_facts *facts,
                           size_t *omitted_count_out)
{
    struct links links = {.facts = facts};
    struct fmt_outline *outline = &links.outline;

    fmt_table_fail(table, fmt_outline_read(outline, page));
    for (size_t i = 0; i < outline->link_count && table->err == ASSAY_OK; i++) {
        if (outline->elements[outline->links[i].element].is_of_article) {
            add_link(&links, &outline->links[i]);
        }
    }
    *omitted_count_out = system_array_unique(
        &links.further_keys, sizeof(struct assay_id), compare_keys);
    fmt_outline_clear(outline);
    assay_buffer_clear_for(&links.further_keys, &links.lines);
    assay_buffer_clear_for(&links.scratch, &links.lines);
    assay_buffer_clear_for(&links.url, &links.lines);
    fmt_table_fail(table, assay_buffer_err(&links.lines));
    const char *lines = fmt_table_keep(table, assay_buffer_bytes(&links.lines));
    assay_buffer_clear(&links.lines);
    return lines[0] != '\0' ? lines : NULL;
}
