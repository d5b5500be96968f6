/* SPDX-License-Identifier: Apache-2.0 */
#include "similar.h"

#include "captures.h"
#include "entries.h"
#include "match_cache.h"
#include "present/json/hits.h"
#include "protocol/hash.h"
#include "protocol/reading/ascii.h"
#include "run_assay.h"
#include "search/model/model.h"
#include "search/query/hits.h"
#include "search/similar/matches.h"
#include "store/lists.h"
#include "store/presented/read.h"

/* Claims of one list that are compared, at a few milliseconds each. */
#define CLAIMS_MAX 100
#define PAIRS_MAX 20
#define HITS_MAX 5

/* The exit codes of `assay similar` for no hits, a file that is not a
 * picture, and a missing decoder. */
#define EXIT_NO 1
#define EXIT_REFUSED 3
#define EXIT_ENVIRONMENT 4

/* The index has every team's drafts; a hit must not reveal one. */
static bool is_readable(void *context, const struct store_row *row)
{
    (void)context;
    return row->record.body.data != NULL;
}

static struct search_asker asker_of(const struct web_desk_call *call)
{
    return (struct search_asker){.desk = &call->me.team,
                                 .own_teams = call->counted.ids,
                                 .own_team_count = call->counted.count,
                                 .has_budget = true};
}

struct search_asker web_desk_asker(const struct web_desk_call *call)
{
    struct search_asker asker = asker_of(call);

    asker.shows = is_readable;
    return asker;
}

static json_t *entry_of_hit(struct web_desk_call *call,
                            const struct search_hit *hit)
{
    json_t *entry = web_entry_of_check(call, hit->check);
    const unsigned first = hit->differences & -hit->differences;

    fmt_doc_put_bool(&call->doc, entry, "is_likely", hit->is_likely);
    fmt_doc_put_word(
        &call->doc, entry, "difference",
        first == 0 ? NULL
                   : search_difference_name((enum search_difference)first));
    fmt_doc_put_word(&call->doc, entry, "closeness",
                     present_json_closeness(hit->closeness));
    fmt_doc_put(&call->doc, entry, "marked",
                hit->snippet.field == SEARCH_FIELD_CLAIM
                    ? present_json_passage(&call->doc, &hit->snippet)
                    : json_null());
    fmt_doc_put(&call->doc, entry, "asked",
                present_json_passage(&call->doc, &hit->asked));
    fmt_doc_put(&call->doc, entry, "original",
                hit->original != NULL ? web_entry_of_check(call, hit->original)
                                      : json_null());
    return entry;
}

static bool concerns_us(const struct web_desk_call *call,
                        const struct store_check *check)
{
    bool is_ours = web_desk_is_ours(call, &check->item->row->record);

    for (size_t i = 0; i < check->statements->verdict_count && !is_ours; i++) {
        is_ours = web_desk_is_ours(
            call, &check->statements->verdicts[i].item.row->record);
    }
    return is_ours;
}

/* A check that is taken down is found only by the desks that have a part in it.
 */
static void add_hit(struct web_desk_call *call, const struct search_hit *hit,
                    json_t *list)
{
    json_t *entry = entry_of_hit(call, hit);

    if (json_is_true(json_object_get(entry, "is_taken_down")) &&
        !concerns_us(call, hit->check)) {
        json_decref(entry);
    } else {
        fmt_doc_add(&call->doc, list, entry);
    }
}

static enum assay_err find_match(struct web_desk_call *call,
                                 struct web_match_round *round,
                                 const struct assay_id *claim,
                                 struct search_match *match_out)
{
    const struct search_asker asker = asker_of(call);
    struct search_match_outcome outcome = web_match_round_find(round, claim);
    const bool was_known = outcome.is_known;
    struct store_inputs inputs = {.recent = {0}};

    (void)store_inputs_into(&inputs);
    const enum assay_err err =
        search_match_find_with(call->view, &asker, claim, &outcome, match_out);

    store_inputs_end(&inputs);
    if (outcome.is_known && !was_known) {
        web_match_round_keep(round, claim, outcome, &inputs);
    }
    assay_buffer_clear(&inputs.list);
    return err;
}

static enum assay_err add_pair(struct web_desk_call *call,
                               struct web_match_round *round,
                               const struct assay_id *claim, json_t *list)
{
    struct search_match match;
    enum assay_err err = find_match(call, round, claim, &match);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    const bool is_ours = concerns_us(call, match.claim.check);
    if (is_ours || concerns_us(call, match.other->check)) {
        json_t *pair = fmt_doc_object(&call->doc);

        fmt_doc_put(&call->doc, pair, is_ours ? "ours" : "theirs",
                    entry_of_hit(call, &match.claim));
        fmt_doc_put(&call->doc, pair, is_ours ? "theirs" : "ours",
                    entry_of_hit(call, match.other));
        fmt_doc_add(&call->doc, list, pair);
    }
    search_match_clear(&match);
    return ASSAY_OK;
}

/* Goes on backwards from a cursor, in all claims or in the team's. */
static enum assay_err add_pairs(struct web_desk_call *call,
                                struct web_match_round *round,
                                enum store_list of, uint64_t *cursor,
                                json_t *list)
{
    const struct store_list_query query = {.list = of,
                                           .kind = ASSAY_KIND_CLAIM,
                                           .id = call->me.team,
                                           .newest_first = true};
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0;
         err == ASSAY_OK && i < CLAIMS_MAX && json_array_size(list) < PAIRS_MAX;
         i++) {
        err = store_list_next(call->view, &query, cursor, &row);
        if (err == ASSAY_OK && present_is_live(call->view, &row)) {
            err = add_pair(call, round, &row.record.id, list);
        }
    }
    return assay_allow_not_found(err);
}

static struct web_match_key match_key_of(const struct web_desk_call *call)
{
    const uint64_t model = search_model_chosen(call->desk->ledger);
    struct web_match_key key = {.team = call->me.team};
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    assay_hasher_add(
        &hasher, (struct assay_bytes){(const uint8_t *)&model, sizeof(model)});
    for (size_t i = 0; i < call->counted.count; i++) {
        assay_hasher_add(
            &hasher,
            (struct assay_bytes){call->counted.ids[i].hash, ASSAY_ID_SIZE});
    }
    assay_hasher_end(&hasher, key.settings);
    return key;
}

/* Whether an object's "id" names a record of this kind that the member may
 * read. */
static bool names_readable(struct web_desk_call *call, const json_t *object,
                           enum assay_kind kind, struct assay_id *id_out)
{
    struct store_row row;

    return web_desk_id(json_object_get(object, "id"), id_out->hash) ==
               ASSAY_OK &&
           store_view_by_id(call->view, id_out, &row) == ASSAY_OK &&
           row.record.payload.kind == kind && is_readable(NULL, &row);
}

static void add_pictured(struct web_desk_call *call,
                         const struct assay_id *claim, json_t *list)
{
    const struct search_asker asker = asker_of(call);
    const struct store_viewer members = web_entries_viewer(call);
    const struct store_check_options options = {.is_for_list = true};
    struct search_hit hit = {.check = NULL};

    if (store_check_read(&members, claim, &options, &hit.check) == ASSAY_OK &&
        search_original_find(call->view, &asker, hit.check, &hit.original) ==
            ASSAY_OK) {
        add_hit(call, &hit, list);
    } else {
        call->doc.has_failed = true;
    }
    search_hit_clear(&hit);
}

/* The command has seen every team's drafts, so only ids are taken from it. */
static void put_pictured(struct web_desk_call *call, const json_t *hits)
{
    json_t *list = web_desk_list(call, call->out, "claims");
    struct assay_id capture;
    struct assay_id claim;

    for (size_t i = 0;
         i < json_array_size(hits) && json_array_size(list) < HITS_MAX; i++) {
        const json_t *hit = json_array_get(hits, i);

        if (names_readable(call, json_object_get(hit, "match"),
                           ASSAY_KIND_CAPTURE, &capture) &&
            names_readable(call, hit, ASSAY_KIND_CLAIM, &claim)) {
            add_pictured(call, &claim, list);
        }
    }
}

static enum assay_err add_similar(struct web_desk_call *call,
                                  struct assay_bytes text, json_t *list)
{
    const struct search_query query = {.words = text};
    const struct search_asker asker = web_desk_asker(call);
    struct search_hits *hits = NULL;
    enum assay_err err =
        query.words.len == 0
            ? ASSAY_E_MALFORMED
            : search_similar(call->view, &asker, &query, NULL, &hits);
    for (size_t i = 0; err == ASSAY_OK && i < hits->count; i++) {
        add_hit(call, &hits->list[i], list);
    }
    if (err == ASSAY_OK) {
        fmt_doc_put_word(&call->doc, call->out, "meaning",
                         present_json_meaning(hits->meaning));
    }
    search_hits_free(hits);
    return err;
}

/* Searches again, so that no other team's draft changes what is likely. */
static enum assay_err put_read(struct web_desk_call *call,
                               const json_t *picture)
{
    const struct assay_bytes text = fmt_doc_text(picture, "text");
    json_t *words = json_object_get(picture, "words");
    json_t *list = web_desk_list(call, call->out, "by_text");

    fmt_doc_put(&call->doc, call->out, "words",
                words == NULL ? json_null() : json_incref(words));
    return text.len == 0 ? ASSAY_OK : add_similar(call, text, list);
}

enum assay_err web_desk_similar(struct web_desk_call *call)
{
    return add_similar(call, fmt_doc_text(call->in, "text"),
                       web_desk_list(call, call->out, "claims"));
}

enum assay_err web_desk_pictured(struct web_desk_call *call)
{
    char id[ASSAY_ID_TEXT_MAX];
    const char *const words[] = {"similar", "--json", "--limit=50", id, NULL};
    struct assay_capture capture;
    struct store_row row;

    if (web_desk_capture(call, &row, &capture) != ASSAY_OK) {
        return ASSAY_E_NOT_FOUND;
    }
    assay_id_format(ASSAY_ID_CAPTURE, row.record.id.hash, id);
    /* Any other file simply has no matches. */
    const bool is_picture = assay_ascii_has(capture.media_type, 0, "image/");
    enum assay_err err =
        web_run_assay(call, words, is_picture ? EXIT_NO : EXIT_REFUSED);
    if (call->exit_code == EXIT_REFUSED ||
        call->exit_code == EXIT_ENVIRONMENT) {
        web_desk_rename_problem(call, call->exit_code == EXIT_REFUSED
                                          ? WEB_BAD_PICTURE
                                          : WEB_NO_PACKAGE);
    }
    if (err == ASSAY_OK) {
        err = web_desk_begin_view(call);
    }
    if (err == ASSAY_OK) {
        const struct assay_bytes output = fmt_doc_text(call->out, "output");
        json_t *found =
            json_loadb((const char *)output.data, output.len, 0, NULL);

        (void)json_object_clear(call->out);
        put_pictured(call, json_object_get(found, "hits"));
        err = put_read(call, json_object_get(found, "picture"));
        json_decref(found);
    }
    return err;
}

enum assay_err web_desk_matches(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "pairs");
    uint64_t cursor = 0;
    struct web_match_round round = {.cache = call->desk->matches,
                                    .key = match_key_of(call)};

    web_match_round_begin(&round, call->unmasked);
    enum assay_err err =
        add_pairs(call, &round, STORE_LIST_KIND, &cursor, list);

    if (err == ASSAY_OK) {
        err = add_pairs(call, &round, STORE_LIST_TEAM_CLAIMS, &cursor, list);
    }
    round.kept.has_failed |= store_view_err(call->unmasked) != ASSAY_OK;
    web_match_round_end(&round);
    return err;
}
