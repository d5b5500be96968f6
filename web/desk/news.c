/* SPDX-License-Identifier: Apache-2.0 */
#include "news.h"

#include "entries.h"
#include "present/desk/findings.h"

/* Entries of each of the two groups. */
#define GROUP_MAX 50

/* The latest arrivals, the latest first. */
struct group {
    struct present_finding items[GROUP_MAX + 1];
    size_t count;
};

struct groups {
    struct group contradictions;
    struct group others;
};

static enum assay_err add_item(void *context,
                               const struct present_finding *item)
{
    struct groups *groups = context;
    struct group *group =
        item->contradicts ? &groups->contradictions : &groups->others;
    size_t at = group->count;

    for (; at > 0 && group->items[at - 1].arrived_lsn < item->arrived_lsn;
         at--) {
        group->items[at] = group->items[at - 1];
    }
    group->items[at] = *item;
    group->count += group->count < GROUP_MAX;
    return ASSAY_OK;
}

static void put_group(struct web_desk_call *call, json_t *list,
                      const struct group *group)
{
    struct fmt_doc *doc = &call->doc;

    for (size_t i = 0; i < group->count; i++) {
        const struct present_finding *item = &group->items[i];
        json_t *object = fmt_doc_object(doc);

        fmt_doc_put(doc, object, "claim", web_entry_of(call, &item->claim));
        fmt_doc_put(doc, object, "theirs", web_entry_of(call, &item->verdict));
        fmt_doc_put(doc, object, "ours",
                    item->has_own ? web_entry_of(call, &item->own)
                                  : json_null());
        fmt_doc_put_bool(doc, object, "contradicts", item->contradicts);
        fmt_doc_put_time(doc, object, "arrived", item->arrived_s);
        fmt_doc_add(doc, list, object);
    }
}

enum assay_err web_desk_news(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "news");
    struct groups groups = {.others.count = 0};
    const enum assay_err err =
        present_findings_each(web_desk_of(call), add_item, &groups);

    put_group(call, list, &groups.contradictions);
    put_group(call, list, &groups.others);
    return err;
}
