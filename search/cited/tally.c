/* SPDX-License-Identifier: Apache-2.0 */
#include "tally.h"

#include "cited.h"
#include "store/handle.h"
#include "store/lists.h"
#include "store/url/compare.h"
#include "store/watch.h"
#include "support.h"
#include "system/array.h"

/* One verdict's reliance on one page or site. */
struct use {
    char key[SEARCH_ADDRESS_KEY_SIZE];
    bool is_own;
    uint64_t lsn;
    size_t text_at; /* Of its address, which its title follows. */
    size_t address_len;
    size_t title_len;
};

struct counting {
    const struct search_asker *asker;
    bool is_by_site;
    struct assay_buffer uses;
    struct assay_buffer *texts;
};

static void add_use(struct counting *tally,
                    const struct search_support *support, size_t index)
{
    const struct store_item *verdict = &support->verdict->item;
    struct assay_bytes address = search_support_url(support, index);
    struct assay_bytes title = ASSAY_BYTES_NONE;
    struct use use = {.is_own = store_item_is_by(verdict, tally->asker->desk),
                      .lsn = verdict->row->lsn,
                      .text_at = tally->texts->len};

    if (address.len == 0) {
        return;
    }
    if (tally->is_by_site) {
        address = store_url_plain_site(address);
        search_address_site_key(address, use.key);
    } else {
        title = store_place_title(&support->sources[index]->place);
        const struct search_cited page = search_cited_page(address);

        memcpy(use.key, page.key, sizeof(use.key));
    }
    use.address_len = address.len;
    use.title_len = title.len;
    assay_buffer_add(tally->texts, address);
    assay_buffer_add(tally->texts, title);
    SYSTEM_ARRAY_ADD(&tally->uses, use);
}

static enum assay_err add_verdict(struct store_view *view,
                                  struct counting *tally,
                                  const struct store_row *row)
{
    struct search_support support;

    if (assay_record_about(&row->record, ASSAY_REL_CITES) == nullptr &&
        assay_record_about(&row->record, ASSAY_REL_RESTS_ON) == nullptr) {
        return ASSAY_OK;
    }
    const enum assay_err err =
        search_support_read(view, tally->asker, row, &support);

    for (size_t i = 0; err == ASSAY_OK && i < support.count; i++) {
        add_use(tally, &support, i);
    }
    search_support_clear(&support);
    return assay_allow_not_found(err);
}

static int compare_uses(const void *left, const void *right)
{
    const struct use *a = left;
    const struct use *b = right;
    const int order = strcmp(a->key, b->key);

    return order != 0 ? order : system_array_order(b->lsn, a->lsn);
}

/* Among equals, the page that was cited last comes first. */
static int compare_ranks(const void *left, const void *right)
{
    const struct search_ranked *a = left;
    const struct search_ranked *b = right;

    if (a->count != b->count) {
        return system_array_order(b->count, a->count);
    }
    return (a->address.data > b->address.data) -
           (a->address.data < b->address.data);
}

static enum assay_err add_up(struct counting *tally,
                             struct search_tally *ranking)
{
    const struct use *uses = system_array_items(&tally->uses);
    const size_t count =
        system_array_unique(&tally->uses, sizeof(*uses), compare_uses);

    ranking->list = calloc(count + 1, sizeof(*ranking->list));
    if (ranking->list == nullptr || tally->uses.has_failed ||
        tally->texts->has_failed) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < count; i++) {
        const uint8_t *text = tally->texts->data + uses[i].text_at;

        ranking->count += i == 0 || strcmp(uses[i].key, uses[i - 1].key) != 0;
        struct search_ranked *ranked = &ranking->list[ranking->count - 1];

        if (ranked->count++ == 0) {
            ranked->address = (struct assay_bytes){text, uses[i].address_len};
        }
        if (ranked->title.len == 0 && uses[i].title_len > 0) {
            ranked->title = (struct assay_bytes){text + uses[i].address_len,
                                                 uses[i].title_len};
        }
        ranked->own_count += uses[i].is_own;
    }
    qsort(ranking->list, ranking->count, sizeof(*ranking->list), compare_ranks);
    return ASSAY_OK;
}

enum assay_err search_tally_make(struct store_view *view,
                                 const struct search_asker *asker,
                                 bool is_by_site, struct search_tally *ranking)
{
    const struct store_list_query verdicts = {.list = STORE_LIST_KIND,
                                              .kind = ASSAY_KIND_VERDICT,
                                              .newest_first = true};
    const struct store_watch *watch =
        store_ledger_watcher(store_view_ledger(view));
    struct counting tally = {
        .asker = asker, .is_by_site = is_by_site, .texts = &ranking->texts};
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    for (uint64_t done = 0;
         err == ASSAY_OK &&
         (err = store_list_next(view, &verdicts, &lsn, &row)) == ASSAY_OK;
         done++) {
        err = store_watch_tell(watch, done, 0);
        if (err == ASSAY_OK) {
            err = add_verdict(view, &tally, &row);
        }
    }
    if (err == ASSAY_E_NOT_FOUND) {
        err = add_up(&tally, ranking);
    }
    assay_buffer_clear(&tally.uses);
    return err;
}

void search_tally_clear(struct search_tally *ranking)
{
    free(ranking->list);
    assay_buffer_clear(&ranking->texts);
    *ranking = (struct search_tally){};
}
