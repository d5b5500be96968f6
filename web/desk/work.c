/* SPDX-License-Identifier: Apache-2.0 */
#include "work.h"

#include "entries.h"
#include "present/desk/progress.h"
#include "search/query/search.h"
#include "store/damaged.h"
#include "store/fact_check/date.h"
#include "store/presented/read.h"
#include "store/refs.h"

/* A call looks at so many checks at a time, until it has this many to list or
 * has taken ROUNDS_MAX turns. */
#define PAGE_SIZE 50
#define ROUNDS_MAX 20

/* Of one person: a key for each device. */
#define KEYS_MAX 64

/* Notes on a claim that are looked at for their authors. */
#define NOTES_MAX 500

static const char *const state_names[PRESENT_LISTS] = {
    "open", "waiting", "scheduled", "published", "corrected", "withdrawn"};

struct listing {
    struct web_desk_call *call;
    const char *state; /* NULL: any. */
    struct assay_key keys[KEYS_MAX];
    size_t key_count; /* 0: anybody. */
};

/* Whether one of the people asked for has worked on a check. */
struct facts {
    const struct listing *listing;
    bool has_person;
};

static void note_author(struct facts *facts, const struct assay_record *record)
{
    for (size_t i = 0; i < facts->listing->key_count; i++) {
        facts->has_person |=
            assay_key_equal(&facts->listing->keys[i], &record->key);
    }
}

static void note_item(struct facts *facts, const struct store_item *item)
{
    if (item->is_held) {
        note_author(facts, &item->row->record);
    }
}

/* Remarks, unfinished verdicts, and who is on it. */
static void note_notes(struct facts *facts, const struct assay_id *claim)
{
    static const uint64_t kinds[] = {ASSAY_KIND_NOTE, ASSAY_KIND_DRAFT};
    struct store_row row;

    for (size_t k = 0; k < sizeof(kinds) / sizeof(kinds[0]); k++) {
        uint64_t after = 0;

        for (size_t i = 0; i < NOTES_MAX && !facts->has_person &&
                           store_refs_next(facts->listing->call->view, claim,
                                           kinds[k], &after, &row) == ASSAY_OK;
             i++) {
            note_author(facts, &row.record);
        }
    }
}

static void note_verdict(struct facts *facts,
                         const struct store_verdict *verdict)
{
    note_item(facts, &verdict->item);
    for (size_t i = 0; i < verdict->endorsements.count; i++) {
        note_item(facts, &verdict->endorsements.list[i].item);
    }
}

static void note_wording(struct facts *facts,
                         const struct store_statement *wording)
{
    const struct web_desk_call *call = facts->listing->call;

    note_item(facts, wording->item);
    note_notes(facts, &wording->item->id);
    for (size_t i = 0; i < wording->source_count; i++) {
        note_item(facts, &wording->sources[i].item);
    }
    for (size_t i = 0; i < wording->verdict_count; i++) {
        if (web_desk_is_ours(call, &wording->verdicts[i].item.row->record)) {
            note_verdict(facts, &wording->verdicts[i]);
        }
    }
}

static bool has_person(const struct listing *listing,
                       const struct store_check *check)
{
    struct facts facts = {listing, listing->key_count == 0};

    for (size_t i = 0; !facts.has_person && i < check->statement_count; i++) {
        if (check->statements[i].is_wording) {
            note_wording(&facts, &check->statements[i]);
        }
    }
    return facts.has_person;
}

static bool wants(const struct listing *listing, const char *state)
{
    return listing->state != NULL && strcmp(listing->state, state) == 0;
}

/* A check is taken down besides its states. */
static bool is_taken_down(struct web_desk_call *call,
                          const struct assay_id *claim)
{
    json_t *marks = fmt_doc_object(&call->doc);

    web_entry_put_hidden(call, marks, claim);
    const bool is_down = json_is_true(json_object_get(marks, "is_taken_down"));
    json_decref(marks);
    return is_down;
}

static void add_hit(const struct listing *listing, const struct search_hit *hit,
                    json_t *list)
{
    struct web_desk_call *call = listing->call;
    const struct present_lists lists =
        present_lists_of(web_desk_of(call), hit->check);
    bool has_state =
        listing->state == NULL || (wants(listing, "taken-down") &&
                                   is_taken_down(call, &hit->check->item->id));

    for (size_t i = 0; i < PRESENT_LISTS && !has_state; i++) {
        has_state = lists.has[i] && wants(listing, state_names[i]);
    }
    if (!has_state || !has_person(listing, hit->check) ||
        !present_lists_wording(web_desk_of(call), hit->check)) {
        return;
    }
    json_t *entry = web_entry_of_check(call, hit->check);
    json_t *states = web_desk_list(call, entry, "states");

    for (size_t i = 0; i < PRESENT_LISTS; i++) {
        if (lists.has[i]) {
            fmt_doc_add_text(&call->doc, states,
                             assay_bytes_of(state_names[i]));
        }
    }
    fmt_doc_put_time(&call->doc, entry, "dated",
                     store_check_date(hit->check, hit->published_s));
    fmt_doc_add(&call->doc, list, entry);
}

static enum assay_err read_keys(const json_t *keys, struct listing *listing)
{
    enum assay_err err =
        json_array_size(keys) <= KEYS_MAX ? ASSAY_OK : ASSAY_E_LIMIT;

    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(keys); i++) {
        err = web_desk_id(json_array_get(keys, i),
                          listing->keys[listing->key_count++].bytes);
    }
    return err;
}

static uint64_t time_of(const json_t *in, const char *name)
{
    const json_int_t time_s = json_integer_value(json_object_get(in, name));

    return time_s > 0 ? (uint64_t)time_s : 0;
}

enum assay_err web_desk_work(struct web_desk_call *call)
{
    const json_t *in = call->in;
    const struct search_asker asker = {.desk = &call->me.team,
                                       .own_teams = call->counted.ids,
                                       .own_team_count = call->counted.count,
                                       .has_budget = true};
    struct listing listing = {
        .call = call, .state = json_string_value(json_object_get(in, "state"))};
    struct search_query query = {
        .team = &call->me.team,
        .topic = fmt_doc_text(in, "topic"),
        .since_s = time_of(in, "since"),
        .until_s = time_of(in, "until"),
        .skips_settled = wants(&listing, state_names[PRESENT_LIST_OPEN]) ||
                         wants(&listing, state_names[PRESENT_LIST_WAITING]) ||
                         wants(&listing, state_names[PRESENT_LIST_SCHEDULED]) ||
                         wants(&listing, state_names[PRESENT_LIST_WITHDRAWN]),
        .skips_unchanged = wants(&listing, state_names[PRESENT_LIST_CORRECTED]),
        .with_withdrawn = true,
        .with_erased = true,
        .sort = SEARCH_SORT_NEWEST,
        .after = fmt_doc_text(in, "after"),
        .limit = PAGE_SIZE};
    json_t *list = web_desk_list(call, call->out, "claims");
    char next[SEARCH_CURSOR_SIZE] = "";
    enum assay_err err = read_keys(json_object_get(in, "keys"), &listing);
    bool goes_on = true;

    for (size_t round = 0; err == ASSAY_OK && goes_on && round < ROUNDS_MAX;
         round++) {
        struct search_hits *hits = NULL;

        err = search_claims(call->view, &asker, &query, &hits);
        if (err == ASSAY_OK) {
            for (size_t i = 0; i < hits->count; i++) {
                add_hit(&listing, &hits->list[i], list);
            }
            memcpy(next, hits->next, sizeof(next));
            fmt_doc_put_bool(&call->doc, call->out, "is_behind",
                             hits->is_behind);
            query.after = assay_bytes_of(next);
            goes_on = next[0] != '\0' && json_array_size(list) < PAGE_SIZE;
        }
        search_hits_free(hits);
    }
    fmt_doc_put_number(&call->doc, call->out, "damaged_count",
                       store_damaged_met(call->view)->count);
    fmt_doc_put_word(&call->doc, call->out, "next",
                     next[0] != '\0' ? next : NULL);
    return err;
}
