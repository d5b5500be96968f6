/* SPDX-License-Identifier: Apache-2.0 */
#include "support.h"

#include "protocol/rules/basis.h"
#include "store/damaged.h"
#include "store/presented/find_source.h"
#include "system/array.h"

/* The most that a chain gives of each list. */
static constexpr uint32_t LONG_PAGE = 4096;

static enum assay_err add_source(struct search_support *support,
                                 const struct assay_id *id)
{
    const struct store_source *source =
        store_check_find_source(support->check, id);
    bool is_new = source != nullptr;

    support->lacks_some |= source == nullptr;
    for (size_t i = 0; is_new && i < support->count; i++) {
        is_new = support->sources[i] != source;
    }
    return is_new ? SYSTEM_ARRAY_PUSH(support->sources, support->count, &source)
                  : ASSAY_OK;
}

/* RECORDS 9.8: "A verdict rests on the sources that it cites, on the sources of
 * its basis" */
static enum assay_err add_cited(struct store_view *view,
                                struct search_support *support)
{
    struct store_row row = *support->verdict->item.row;
    enum assay_err err = ASSAY_OK;

    for (size_t step = 0; err == ASSAY_OK && step <= ASSAY_BASIS_STEPS_MAX;
         step++) {
        const struct assay_payload *payload = &row.record.payload;
        const struct assay_id *named =
            assay_record_about(&row.record, ASSAY_REL_RESTS_ON);

        for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
            if (payload->about[i].relation == ASSAY_REL_CITES) {
                err = add_source(support, &payload->about[i].id);
            }
        }
        if (err != ASSAY_OK || named == nullptr) {
            break;
        }
        const struct assay_id basis = *named;

        err = store_view_by_id(view, &basis, &row);
    }
    support->cited_count = support->count;
    return assay_allow_not_found(err);
}

static enum assay_err add_traced(struct search_support *support)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < support->count; i++) {
        for (const struct store_trace *trace = support->sources[i]->traces;
             err == ASSAY_OK && trace != nullptr; trace = trace->next) {
            err = add_source(support, &trace->basis->item.id);
        }
    }
    return err;
}

static bool is_cut(const struct store_check *check)
{
    bool is = false;

    for (size_t i = 0; i < check->statement_count; i++) {
        is |= check->statements[i].source_more.count > 0 ||
              check->statements[i].verdict_more.count > 0;
    }
    return is;
}

static enum assay_err read_check(const struct store_viewer *viewer,
                                 const struct assay_record *verdict,
                                 bool follows_wordings,
                                 struct search_support *support)
{
    const struct assay_id *claim = assay_record_about(verdict, ASSAY_REL_ON);
    struct store_check_options options = {.follows_wordings = follows_wordings,
                                          .is_for_list = true};
    enum assay_err err = claim != nullptr ? ASSAY_OK : ASSAY_E_NOT_FOUND;

    while (err == ASSAY_OK) {
        store_check_free(support->check);
        support->check = nullptr;
        err = store_check_read(viewer, claim, &options, &support->check);
        if (err != ASSAY_OK || options.page_max > 0 ||
            !is_cut(support->check)) {
            break;
        }
        options.page_max = LONG_PAGE;
    }
    support->verdict = err == ASSAY_OK
                           ? store_check_find(support->check, &verdict->id)
                           : nullptr;
    return err;
}

static bool is_listed(const struct search_support *support)
{
    const struct store_check *check = support->check;
    const struct store_verdict *verdict = support->verdict;

    return verdict != nullptr && verdict->counts && verdict->is_current &&
           verdict->is_beside && verdict->item.body == STORE_BODY_HELD &&
           check->claim->text.len > 0 && !check->is_taken_down &&
           !store_item_is_withdrawn(check->statements->shown->item);
}

/* A verdict that doesn't apply to today's wording is given with its own. */
static enum assay_err read_support(const struct store_viewer *viewer,
                                   const struct assay_record *verdict,
                                   struct search_support *support)
{
    enum assay_err err = read_check(viewer, verdict, true, support);

    if (support->verdict != nullptr && support->verdict->is_related) {
        err = read_check(viewer, verdict, false, support);
    }
    if (err == ASSAY_OK) {
        err = is_listed(support) ? add_cited(viewer->view, support)
                                 : ASSAY_E_NOT_FOUND;
    }
    return err == ASSAY_OK ? add_traced(support) : err;
}

enum assay_err search_support_read(struct store_view *view,
                                   const struct search_asker *asker,
                                   const struct store_row *verdict,
                                   struct search_support *support_out)
{
    const struct store_viewer viewer = search_viewer_of(view, asker);

    *support_out =
        (struct search_support){.is_for_readers = viewer.room != nullptr};
    if (verdict->record.body.data == nullptr ||
        (asker->shows != nullptr && !asker->shows(asker->context, verdict))) {
        return ASSAY_E_NOT_FOUND;
    }
    struct store_fence fence = store_fence_begin(view);

    return store_fence_end(
        &fence, read_support(&viewer, &verdict->record, support_out));
}

void search_support_clear(struct search_support *support)
{
    store_check_free(support->check);
    free((void *)support->sources);
    *support = (struct search_support){};
}

/* Of a withdrawn source, readers get only the site. */
struct assay_bytes search_support_url(const struct search_support *support,
                                      size_t index)
{
    const struct store_source *source = support->sources[index];

    return source->item.body == STORE_BODY_HELD &&
                   (!support->is_for_readers ||
                    store_item_is_live(&source->item))
               ? store_place_url(&source->place)
               : ASSAY_BYTES_NONE;
}

bool search_support_is_traced(const struct search_support *support, size_t from,
                              size_t to)
{
    const struct store_trace *trace = support->sources[from]->traces;

    while (trace != nullptr &&
           !store_source_stands_for(support->sources[to],
                                    &trace->basis->item.id)) {
        trace = trace->next;
    }
    return trace != nullptr;
}
