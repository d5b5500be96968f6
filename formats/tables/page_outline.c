/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Tags and classes only hint at what is the article and what is furniture, such
 * as menus and sidebars. The text decides:
 *
 * 1. An element with most of the page's text is no furniture. Only readers'
 *    comments, and what is outside a declared article, may be longer than it.
 * 2. The core is the element whose own paragraphs have the most text. Neither
 *    the core nor an element around it is furniture.
 * 3. The article is the smallest element around the core that has nearly all
 *    text outside furniture, and is no smaller than the page says.
 *    A declared body belongs to it, however short it is.
 */
#include "page_outline.h"

#include "microdata.h"
#include "posts.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/elements.h"
#include "store/url/split.h"
#include "system/array.h"

/* Deeper and further elements count as part of the one around them. */
#define DEPTH_MAX 128
#define ELEMENTS_MAX 200000

/* Text counts so many times, by what the page calls the elements around it. */
enum { IN_PAGE = 1, IN_MAIN = 3, IN_ARTICLE = 9, IN_BODY = 27 };

/* For the core, text in supposed furniture counts so many times less. */
#define FURNITURE_DISCOUNT 12

#define NEARLY_ALL_PERCENT 85

/* A block with less text is a label, and counts so many times less. */
#define PARAGRAPH_LEN_MIN 40
#define LABEL_DISCOUNT 4

static const char body_classes[] =
    "entry-content post-content article-content article-body article__body "
    "article__content article-text articlebody post-body story-body "
    "wp-block-post-content gh-content field--name-body ";

static const char furniture_tags[] = "nav aside footer header template ";

static const char furniture_roles[] =
    "navigation banner contentinfo complementary ";

/* A class or an id with one of these words between its hyphens. */
static const char furniture_words[] =
    "share shares sharing sharedaddy sharebar addtoany addthis related "
    "relatedposts comment comments sidebar menu nav navbar navigation "
    "breadcrumb breadcrumbs footer newsletter subscribe donate follow promo ad "
    "ads advert advertisement bio byline cookie cookies ";

/* These begin classes that only describe their element: "has-sidebar". */
static const char descriptions[] = "has with no tag category content ";

struct walk {
    struct fmt_outline *outline;
    struct {
        struct assay_bytes tag;
        size_t element;
    } open[DEPTH_MAX];
    size_t depth;
    struct assay_buffer value;
    enum assay_err err;
};

static bool is_listed(const char *list, struct assay_bytes word)
{
    for (struct assay_bytes rest = assay_bytes_of(list); rest.len > 0;) {
        const struct assay_bytes listed = store_url_cut(&rest, " ");

        if (listed.len == word.len && fmt_posts_is_within(word, listed)) {
            return true;
        }
    }
    return false;
}

static bool has_listed(const char *list, struct assay_bytes text,
                       const char *separators)
{
    while (text.len > 0) {
        if (is_listed(list, store_url_cut(&text, separators))) {
            return true;
        }
    }
    return false;
}

static struct assay_bytes attribute(struct walk *walk,
                                    const struct assay_html_token *tag,
                                    const char *name)
{
    walk->value.len = 0;
    (void)assay_html_attribute(tag, name, &walk->value);
    return assay_ascii_trim(assay_buffer_bytes(&walk->value));
}

static bool has_name(const char *words, struct assay_bytes names)
{
    while (names.len > 0) {
        const struct assay_bytes name = store_url_cut(&names, " \t\r\n");
        struct assay_bytes rest = name;

        if (!is_listed(descriptions, store_url_cut(&rest, "-_")) &&
            has_listed(words, name, "-_")) {
            return true;
        }
    }
    return false;
}

static bool is_named(struct walk *walk, const struct assay_html_token *tag,
                     const char *words)
{
    return has_name(words, attribute(walk, tag, "class")) ||
           has_name(words, attribute(walk, tag, "id"));
}

static bool is_furniture(struct walk *walk, const struct assay_html_token *tag)
{
    return is_listed(furniture_tags, tag->data) ||
           is_listed(furniture_roles, attribute(walk, tag, "role")) ||
           has_listed("sponsored author ", attribute(walk, tag, "rel"), " ") ||
           is_named(walk, tag, furniture_words);
}

static unsigned weight_of(struct walk *walk, const struct assay_html_token *tag)
{
    if (has_listed(body_classes, attribute(walk, tag, "class"), " \t\r\n") ||
        has_listed(body_classes, attribute(walk, tag, "itemprop"), " ")) {
        return IN_BODY;
    }
    if (assay_ascii_is(tag->data, "article")) {
        return IN_ARTICLE;
    }
    if (assay_ascii_is(tag->data, "main") ||
        assay_ascii_is(attribute(walk, tag, "role"), "main")) {
        return IN_MAIN;
    }
    return IN_PAGE;
}

static size_t innermost(const struct walk *walk)
{
    return walk->open[walk->depth - 1].element;
}

static void close_element(struct walk *walk, struct assay_bytes tag)
{
    for (size_t depth = walk->depth; depth > 1; depth--) {
        const struct assay_bytes open = walk->open[depth - 1].tag;

        if (open.len == tag.len && fmt_posts_is_within(open, tag)) {
            walk->depth = depth - 1;
            return;
        }
    }
}

/* Paragraphs, list items and links need no end tag. */
static void close_implied(struct walk *walk, struct assay_bytes tag,
                          unsigned groups)
{
    const unsigned outer = walk->outline->elements[innermost(walk)].groups;

    if (assay_ascii_is(tag, "a")) {
        close_element(walk, tag);
    } else if ((groups & outer & ASSAY_EL_ITEM) != 0 ||
               ((groups & ASSAY_EL_BLOCK) != 0 &&
                (outer & ASSAY_EL_PARAGRAPH) != 0)) {
        walk->depth--;
    }
}

static void open_element(struct walk *walk, const struct assay_html_token *tag)
{
    struct fmt_outline *outline = walk->outline;
    const unsigned groups = assay_element_find(tag->data)->groups;
    const size_t index = outline->element_count;

    if ((groups & (ASSAY_EL_VOID | ASSAY_EL_PAGE)) != 0 ||
        tag->is_self_closing) {
        return;
    }
    close_implied(walk, tag->data, groups);
    if (walk->depth == DEPTH_MAX || index == ELEMENTS_MAX) {
        return;
    }
    const struct fmt_outline_element *outer =
        &outline->elements[innermost(walk)];
    const unsigned weight = weight_of(walk, tag);
    struct fmt_outline_element element = {
        .parent = innermost(walk),
        .block = (groups & (ASSAY_EL_BLOCK | ASSAY_EL_CELL)) != 0
                     ? index
                     : outer->block,
        .groups = groups,
        .is_link = outer->is_link || (assay_ascii_is(tag->data, "a") &&
                                      assay_html_attribute(tag, "href", NULL)),
        .weight = weight > outer->weight ? weight : outer->weight,
        .is_furniture = is_furniture(walk, tag)};

    element.is_comments =
        element.is_furniture && is_named(walk, tag, "comment comments ");
    walk->err =
        SYSTEM_ARRAY_PUSH(outline->elements, outline->element_count, &element);
    walk->open[walk->depth].tag = tag->data;
    walk->open[walk->depth++].element = index;
}

static void note_links(struct walk *walk, const struct assay_html_token *tag)
{
    static const char *const places[][2] = {
        {"a", "href"},
        {"iframe", "src"},
        {"iframe", "data-src"},
        {"blockquote", "cite"},
        {"blockquote", "data-instgrm-permalink"},
        {"div", "data-href"}};
    struct fmt_outline *outline = walk->outline;

    for (size_t i = 0;
         walk->err == ASSAY_OK && i < sizeof(places) / sizeof(places[0]); i++) {
        struct fmt_outline_link link = {.element = innermost(walk),
                                        .begin = outline->addresses.len,
                                        .is_embed = i > 0};

        if (assay_ascii_is(tag->data, places[i][0])) {
            assay_buffer_add(&outline->addresses,
                             attribute(walk, tag, places[i][1]));
        }
        link.end = outline->addresses.len;
        if (link.end > link.begin) {
            walk->err =
                SYSTEM_ARRAY_PUSH(outline->links, outline->link_count, &link);
        }
    }
}

static void note_text(struct walk *walk, struct assay_bytes text)
{
    struct fmt_outline_element *all = walk->outline->elements;
    struct fmt_outline_element *element = &all[innermost(walk)];
    const size_t len = assay_ascii_trim(text).len;

    if (element->is_link) {
        element->link_len += len;
    } else {
        element->plain_len += len;
        all[element->block].own_len += len;
    }
}

static void sum_text(struct fmt_outline_element *all, size_t count)
{
    for (size_t i = count - 1; i > 0; i--) {
        all[all[i].parent].plain_len += all[i].plain_len;
        all[all[i].parent].link_len += all[i].link_len;
    }
}

/* Scores each block by its own text. Below weight_min, even an element with
 * most of the text stays furniture. */
static void score_paragraphs(struct fmt_outline_element *all, size_t count,
                             unsigned weight_min)
{
    for (size_t i = 0; i < count; i++) {
        const bool has_most = 2 * all[i].plain_len > all[0].plain_len &&
                              all[i].weight >= weight_min;

        all[i].is_in_furniture =
            all[all[i].parent].is_in_furniture ||
            (all[i].is_furniture && (all[i].is_comments || !has_most));
        all[i].score = (uint64_t)all[i].weight * all[i].own_len;
        if (all[i].own_len < PARAGRAPH_LEN_MIN && all[i].weight < IN_BODY) {
            all[i].score /= LABEL_DISCOUNT;
        }
    }
}

static size_t find_core(struct fmt_outline_element *all, size_t count)
{
    size_t core = 0;

    score_paragraphs(all, count, IN_PAGE);
    for (size_t i = 1; i < count; i++) {
        all[i].score *= all[i].is_in_furniture ? 1 : FURNITURE_DISCOUNT;
        if ((all[i].groups & ASSAY_EL_PARAGRAPH) != 0) {
            all[all[i].parent].score += all[i].score;
        }
    }
    for (size_t i = 1; i < count; i++) {
        core = all[i].score > all[core].score ? i : core;
    }
    return core;
}

static size_t find_article(struct fmt_outline_element *all, size_t count)
{
    size_t at = find_core(all, count);

    for (size_t i = at; i > 0; i = all[i].parent) {
        all[i].is_furniture = false;
    }
    score_paragraphs(all, count, all[at].weight);
    for (size_t i = count - 1; i > 0; i--) {
        all[all[i].parent].score += all[i].is_in_furniture ? 0 : all[i].score;
    }
    while (100 * all[at].score < NEARLY_ALL_PERCENT * all[0].score ||
           (all[at].weight >= IN_ARTICLE &&
            all[all[at].parent].weight == all[at].weight)) {
        at = all[at].parent;
    }
    return at;
}

static void mark_article(struct fmt_outline_element *all, size_t count)
{
    const size_t article = find_article(all, count);

    for (size_t i = 0; i < count; i++) {
        all[i].is_of_article = !all[i].is_in_furniture &&
                               (i == article || all[i].weight == IN_BODY ||
                                all[all[i].parent].is_of_article);
    }
}

enum assay_err fmt_outline_read(struct fmt_outline *outline,
                                struct assay_bytes page)
{
    const struct fmt_outline_element root = {.weight = IN_PAGE};
    struct assay_html_tokenizer tokenizer = {.source = page};
    struct walk walk = {.outline = outline, .depth = 1};
    struct assay_html_token token;

    walk.err =
        SYSTEM_ARRAY_PUSH(outline->elements, outline->element_count, &root);
    while (walk.err == ASSAY_OK && fmt_microdata_token(&tokenizer, &token)) {
        if (token.type == ASSAY_HTML_TEXT && token.mode == ASSAY_HTML_DATA) {
            note_text(&walk, token.data);
        } else if (token.type == ASSAY_HTML_END_TAG) {
            close_element(&walk, token.data);
        } else if (token.type == ASSAY_HTML_START_TAG) {
            open_element(&walk, &token);
            note_links(&walk, &token);
        }
    }
    assay_buffer_clear_for(&walk.value, &outline->addresses);
    if (walk.err != ASSAY_OK) {
        return walk.err;
    }
    sum_text(outline->elements, outline->element_count);
    mark_article(outline->elements, outline->element_count);
    return assay_buffer_err(&outline->addresses);
}

void fmt_outline_clear(struct fmt_outline *outline)
{
    free(outline->elements);
    free(outline->links);
    assay_buffer_clear(&outline->addresses);
}
