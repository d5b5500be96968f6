/* SPDX-License-Identifier: Apache-2.0 */
#include "finding.h"

#include "entries.h"
#include "store/similar/similar.h"

/* The index has every team's drafts; a hit must not reveal one. */
static bool is_readable(void *context, const struct store_row *row)
{
    (void)context;
    return row->record.body.data != NULL;
}

static struct store_asker asker_of(const struct web_desk_call *call)
{
    return (struct store_asker){
        .own_teams = &call->me.team, .own_team_count = 1, .is_hurried = true};
}

static json_t *entry_of_hit(struct web_desk_call *call,
                            const struct store_hit *hit)
{
    json_t *entry = web_entry_of_chain(call, hit->chain);
    const unsigned first = hit->differences & -hit->differences;

    web_doc_put_bool(&call->doc, entry, "is_likely", hit->is_likely);
    web_doc_put_word(&call->doc, entry, "difference",
                     first == 0
                         ? NULL
                         : store_difference_name((enum store_difference)first));
    return entry;
}

enum assay_err web_desk_similar(struct web_desk_call *call)
{
    const struct store_query query = {.words = web_doc_text(call->in, "text")};
    json_t *list = web_desk_list(call, call->out, "claims");
    struct store_asker asker = asker_of(call);
    struct store_hits *hits = NULL;

    asker.shows = is_readable;
    enum assay_err err =
        query.words.len == 0
            ? ASSAY_E_MALFORMED
            : store_similar(call->view, &asker, &query, NULL, &hits);
    for (size_t i = 0; err == ASSAY_OK && i < hits->count; i++) {
        web_doc_add(&call->doc, list, entry_of_hit(call, &hits->list[i]));
    }
    store_hits_free(hits);
    return err;
}
