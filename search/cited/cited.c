/* SPDX-License-Identifier: Apache-2.0 */
#include "cited.h"

#include "protocol/reading/ascii.h"
#include "store/damaged.h"
#include "store/numbers.h"
#include "store/url/compare.h"
#include "support.h"
#include "suspects.h"
#include "system/array.h"

/* How one of a verdict's sources stands to what was asked. */
struct mark {
    bool is_asked;
    bool leads_there; /* It is asked, or traces lead from it to such a one. */
    bool is_needed;   /* The verdict reaches it without passing one. */
};

struct walk {
    struct store_view *view;
    const struct search_asker *asker;
    const struct search_cited *cited;
    search_resting_fn *take;
    void *context;
    bool has_enough;
};

bool search_cited_has(const struct search_cited *cited, struct assay_bytes url)
{
    struct assay_buffer words = {};
    char key[SEARCH_ADDRESS_KEY_SIZE];

    if (url.len == 0) {
        return false;
    }
    if (cited->scope != SEARCH_CITED_SITE) {
        search_address_key(url, key);
        return strcmp(key, cited->key) == 0 ||
               (search_address_doi_key(url, key) &&
                strcmp(key, cited->key) == 0);
    }
    search_address_add_wider(url, &words);
    const bool has =
        assay_ascii_find(assay_buffer_bytes(&words), 0, cited->key) < words.len;

    assay_buffer_clear(&words);
    return has;
}

/* Carries the marks along each trace once, and returns whether any is new. */
static bool spread_marks(const struct search_support *support,
                         struct mark *marks)
{
    bool has_changed = false;

    for (size_t i = 0; i < support->count; i++) {
        struct mark *from = &marks[i];

        for (size_t n = 0; support->sources[i]->traces != nullptr &&
                           !from->is_asked && n < support->count;
             n++) {
            struct mark *to = &marks[n];

            if (search_support_is_traced(support, i, n)) {
                has_changed |= to->leads_there > from->leads_there ||
                               from->is_needed > to->is_needed;
                from->leads_there |= to->leads_there;
                to->is_needed |= from->is_needed;
            }
        }
    }
    return has_changed;
}

/* Leaves the source NULL if the verdict doesn't rest on what was asked. */
static enum assay_err judge(const struct search_cited *cited,
                            const struct search_support *support,
                            struct search_resting *resting)
{
    struct mark *marks = calloc(support->count + 1, sizeof(*marks));

    if (marks == nullptr) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = support->count; i-- > 0;) {
        const struct assay_bytes url = search_support_url(support, i);
        /* As for a notice, the address of the saved copy counts, too. */
        const bool is =
            url.len > 0 &&
            (search_cited_has(cited, url) ||
             search_cited_has(cited, support->sources[i]->place.about.url));

        marks[i] = (struct mark){is, is, i < support->cited_count};
        if (is) {
            resting->source = support->sources[i];
            resting->is_traced = i >= support->cited_count;
        }
    }
    while (spread_marks(support, marks)) {
    }
    resting->is_only_origin = !support->lacks_some;
    for (size_t i = 0; i < support->count; i++) {
        resting->is_only_origin &= marks[i].leads_there || !marks[i].is_needed;
    }
    free(marks);
    return ASSAY_OK;
}

static enum assay_err confirm(struct walk *walk, uint64_t position)
{
    struct search_resting resting = {.position = position};
    struct search_support support = {};
    struct store_row row;
    enum assay_err err =
        store_readable_by_lsn(walk->view, position & STORE_LSN_MAX, &row);

    if (err == ASSAY_OK) {
        err = search_support_read(walk->view, walk->asker, &row, &support);
    }
    if (err == ASSAY_OK) {
        err = judge(walk->cited, &support, &resting);
    }
    if (resting.source != nullptr) {
        resting.check = support.check;
        resting.verdict = support.verdict;
        err = walk->take(walk->context, &resting);
        walk->has_enough = err == ASSAY_E_NOT_FOUND;
    }
    search_support_clear(&support);
    return assay_allow_not_found(err);
}

static struct search_cited one_address(struct assay_bytes url)
{
    struct search_cited cited = {.scope = SEARCH_CITED_PAGE};

    search_address_key(url, cited.key);
    return cited;
}

struct search_cited search_cited_page(struct assay_bytes url)
{
    struct search_cited study = {.scope = SEARCH_CITED_DOI};

    return search_address_doi_key(url, study.key) ? study : one_address(url);
}

struct search_cited search_cited_noticed(const struct assay_page_notice *said)
{
    return said->event < ASSAY_PAGE_GONE ? search_cited_page(said->url)
                                         : one_address(said->url);
}

bool search_cited_by_name(struct assay_bytes name,
                          struct search_cited *cited_out)
{
    const size_t len = SEARCH_ADDRESS_KEY_SIZE - 2;

    *cited_out = (struct search_cited){.scope = SEARCH_CITED_PAGE, .key = "_"};
    if (name.len == len) {
        memcpy(cited_out->key + 1, name.data, len);
    }
    return strspn(cited_out->key + 1, "0123456789abcdef") == len;
}

bool search_cited_read(struct assay_bytes text, struct search_cited *cited_out)
{
    text = assay_ascii_trim(text);
    const struct store_url url = store_url_split(text);
    const struct assay_bytes site = store_url_plain_site(text);

    *cited_out = (struct search_cited){.scope = SEARCH_CITED_DOI};
    if (search_address_doi_key(text, cited_out->key)) {
        return true;
    }
    if (url.rest.len > 1) {
        *cited_out = one_address(text);
    } else {
        cited_out->scope = SEARCH_CITED_SITE;
        search_address_site_key(site, cited_out->key);
    }
    return site.len > 0 && assay_ascii_until(site, 0, " ") == site.len &&
           (url.scheme.len > 0 || assay_ascii_until(site, 1, ".") < site.len);
}

enum assay_err search_cited_each(struct store_view *view,
                                 const struct search_asker *asker,
                                 const struct search_cited *cited,
                                 search_resting_fn *take, void *context,
                                 bool *is_behind_out)
{
    struct walk walk = {view, asker, cited, take, context, false};
    struct assay_buffer positions = {};
    bool is_behind = false;
    enum assay_err err =
        search_suspects_find(view, asker, cited->key, &positions, &is_behind);
    const uint64_t *list = system_array_items(&positions);

    for (size_t i = positions.len / sizeof(*list);
         err == ASSAY_OK && !walk.has_enough && i-- > 0;) {
        if (cited->after == 0 || list[i] < cited->after) {
            err = confirm(&walk, list[i]);
        }
    }
    assay_buffer_clear(&positions);
    if (is_behind_out != nullptr) {
        *is_behind_out = is_behind;
    }
    return err == ASSAY_OK ? store_view_err(view) : err;
}
