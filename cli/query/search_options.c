/* SPDX-License-Identifier: Apache-2.0 */
#include "search_options.h"

#include "../interrupt.h"
#include "../render/hits.h"
#include "../render/json.h"
#include "../render/paging.h"
#include "../report.h"
#include "../thread_option.h"
#include "../values.h"
#include "../write/input.h"
#include "background_index.h"
#include "formats/text/display.h"
#include "present/json/fields.h"
#include "present/json/hits.h"
#include "search/index/maintenance.h"
#include "search/marks/long_text.h"
#include "speakers.h"
#include "system/files.h"
#include "system/library.h"

#include <stdlib.h>
#include <unistd.h>

/* Hurried searches that a hint spends on indexing: half a second in all. */
#define HINT_TRIES 8

static struct assay_bytes option(const struct cli_args *args, const char *name)
{
    return assay_bytes_of(cli_args_value(args, name));
}

static bool read_choices(const struct cli_args *args,
                         struct search_query *query)
{
    const char *rating = cli_args_value(args, "rating");
    const char *sort = cli_args_value(args, "sort");

    query->rating = assay_rating_by_name(assay_bytes_of(rating));
    if (rating != NULL && query->rating == 0) {
        cli_report(
            "\"%s\" is not a rating. For the list, see: assay help verdict add",
            rating);
        return false;
    }
    if (sort != NULL &&
        !search_sort_by_name(assay_bytes_of(sort), &query->sort)) {
        cli_report(
            "\"%s\" is not an order. Use best, newest, spread or speaker.",
            sort);
        return false;
    }
    for (size_t i = 0; i < cli_args_count(args, "standing"); i++) {
        const char *name = cli_args_value_at(args, "standing", i);
        const unsigned standings =
            search_standings_by_name(assay_bytes_of(name));

        if (standings == 0) {
            cli_report("\"%s\" is not a standing. Use none, checked, single, "
                       "agreed, close or contested.",
                       name);
            return false;
        }
        query->standings |= standings;
    }
    return true;
}

static enum cli_exit read_options(const struct cli_args *args,
                                  struct search_query *query)
{
    const char *since = cli_args_value(args, "since");
    const char *until = cli_args_value(args, "until");
    uint64_t limit = 0;

    if (!read_choices(args, query) ||
        !cli_args_number(args, "limit", 1, SEARCH_LIMIT_MAX, &limit)) {
        return CLI_USAGE;
    }
    query->limit = (size_t)limit;
    query->topic = option(args, "topic");
    query->speaker = option(args, "speaker");
    query->lang = option(args, "lang");
    query->after = option(args, "after");
    enum cli_exit code =
        since == NULL ? CLI_DONE : cli_input_time(since, &query->since_s);
    if (code == CLI_DONE && until != NULL) {
        code = cli_input_time(until, &query->until_s);
        query->until_s += query->until_s == 0; /* 0 would mean no end. */
    }
    return code;
}

static enum cli_exit begin_view(struct cli_search *search,
                                struct cli_context *context)
{
    enum cli_exit code = cli_context_view(context, STORE_NOW, &search->view);

    search->context = context;
    if (code == CLI_DONE) {
        code = cli_context_counted(context, search->view, &search->own_teams,
                                   &search->asker.own_team_count);
    }
    search->asker.own_teams = search->own_teams;
    search->asker.desk = cli_context_desk(context);
    return code;
}

enum cli_exit cli_search_report(const struct cli_search *search,
                                enum assay_err err)
{
    if (err == ASSAY_E_MALFORMED) {
        cli_report("--after does not fit this search. Copy it from the last "
                   "line of the page before, and keep the other options.");
        return CLI_USAGE;
    }
    if (err == ASSAY_E_LIMIT) {
        cli_report("the text is too long. Give at most %d bytes. For a longer "
                   "text, run: assay thread FILE",
                   SEARCH_TEXT_MAX);
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_LIBRARY) {
        cli_report("search is unavailable: %s.", system_library_phrase(err));
        cli_note("Search needs both libstemmer and SQLite. Without them, name "
                 "a claim by its id from: assay list claims");
        return CLI_ENVIRONMENT;
    }
    if (err == ASSAY_E_STOPPED) {
        cli_note("Indexing was interrupted. The next search continues it.");
        return CLI_INTERRUPTED;
    }
    cli_report("the search failed (%s). The index can be deleted safely; it is "
               "in %s/search",
               assay_err_phrase(err),
               store_ledger_dir(search->context->ledger));
    return CLI_ENVIRONMENT;
}

enum cli_exit cli_search_report_matches(const struct cli_search *search,
                                        enum assay_err err)
{
    if (err != ASSAY_E_LIMIT) {
        return cli_search_report(search, err);
    }
    cli_report("a search can have %d words, %d of them with *. For a whole "
               "post, use: assay similar TEXT",
               SEARCH_WORDS_MAX, SEARCH_PREFIXES_MAX);
    return CLI_REFUSED;
}

static enum cli_exit add_standard_input(struct cli_search *search)
{
    struct assay_buffer bytes = {0};
    char *text = NULL;
    enum assay_err err =
        system_files_load(STDIN_FILENO, SEARCH_LONG_TEXT_MAX, -1, &bytes);
    enum cli_exit code;

    if (err == ASSAY_OK) {
        code = cli_values_decode("text", assay_buffer_bytes(&bytes), &text);
    } else {
        code = err == ASSAY_E_LIMIT
                   ? cli_search_report(search, err)
                   : cli_report_err("standard input", err, NULL);
    }
    assay_buffer_clear(&bytes);
    assay_buffer_add(&search->words, assay_bytes_of(text));
    free(text);
    return code;
}

static void write_page(const struct search_hits *hits,
                       const struct assay_buffer *names)
{
    struct cli_term term;

    cli_term_open(&term, stdout, NULL);
    cli_hits_write(&term, hits);
    if (hits->count > 0 && names->len > 0) {
        cli_gap_line(&term);
    }
    cli_names_write(&term, names);
    if (hits->next[0] != '\0') {
        cli_gap_line(&term);
        cli_putf(&term, CLI_PLAIN,
                 "There are more. For the next page, add --after %s",
                 hits->next);
        cli_end(&term);
    }
    cli_term_close(&term);
}

static void explain(const struct search_hits *hits)
{
    size_t mark_count = 0;

    for (size_t i = 0; i < hits->count; i++) {
        const struct search_hit *hit = &hits->list[i];

        if (hit->closeness == SEARCH_CLOSE) {
            mark_count += hit->snippet.mark_count + hit->asked.mark_count;
        }
    }
    if (mark_count > 0) {
        cli_note("Marked words are in only one of the two texts.");
    }
    if (hits->meaning > SEARCH_MEANING_ON) {
        cli_note(
            "%s See: assay model status",
            hits->meaning == SEARCH_MEANING_PARTIAL
                ? "Some claims are not yet compared by meaning."
                : "The model did not answer, so only words were compared.");
    }
}

static void write_hint(const struct search_hits *hits,
                       const struct assay_id *claim)
{
    char id[ASSAY_ID_TEXT_MAX];
    struct cli_term term;
    size_t count = 0;

    fmt_id_short(ASSAY_ID_CLAIM, claim->hash, 0, id);
    cli_term_open(&term, stderr, NULL);
    for (size_t i = 0; i < hits->count; i++) {
        const struct search_hit *hit = &hits->list[i];

        if (hit->closeness != SEARCH_WEAK) {
            if (count++ == 0) {
                cli_note(
                    "The claim is saved. Similar claims are already here:");
                cli_gap_line(&term);
            }
            cli_hit_write(&term, hit);
            cli_gap_line(&term);
        }
    }
    cli_term_close(&term);
    if (hits->is_behind) {
        cli_note("Not all claims are indexed yet. To compare with all: assay "
                 "similar %s",
                 id);
    } else if (count > 0) {
        cli_note(
            "If one of them is the same claim: assay link %s same-as CLAIM",
            id);
    }
}

static bool is_in_thread(void *context, const struct store_row *row)
{
    const struct cli_search *search = context;

    return row->record.payload.kind != ASSAY_KIND_CLAIM ||
           present_thread_work_has(&search->thread, search->view, *row);
}

enum cli_exit cli_search_begin(struct cli_search *search,
                               struct cli_context *context,
                               const struct cli_args *args)
{
    enum cli_exit code = read_options(args, &search->query);

    if (code == CLI_DONE) {
        code = begin_view(search, context);
    }
    if (code == CLI_DONE && context->team_option != NULL) {
        search->query.team = &search->team;
        code =
            cli_context_team(search->view, context->team_option, &search->team);
    }
    if (code == CLI_DONE && cli_args_has(args, "thread")) {
        search->query.with_pages = false;
        search->asker.context = search;
        search->asker.shows = is_in_thread;
        code = cli_thread_find(context, search->view,
                               cli_args_value(args, "thread"), NULL,
                               &search->thread);
    }
    return code;
}

void cli_search_end(struct cli_search *search)
{
    search_hits_free(search->hits);
    store_parted_clear(&search->parted);
    present_thread_work_clear(&search->thread);
    store_view_end(search->view);
    free(search->own_teams);
    assay_buffer_clear(&search->words);
    assay_buffer_clear(&search->names);
}

enum cli_exit cli_search_words(struct cli_search *search,
                               const struct cli_args *args)
{
    const bool is_piped =
        args->positional_count == 1 && strcmp(args->positionals[0], "-") == 0;
    const enum cli_exit code = is_piped ? add_standard_input(search) : CLI_DONE;

    for (size_t i = 0; i < args->positional_count && !is_piped; i++) {
        assay_buffer_add(&search->words, assay_bytes_of(i > 0 ? " " : ""));
        assay_buffer_add(&search->words, assay_bytes_of(args->positionals[i]));
    }
    search->query.words = assay_buffer_bytes(&search->words);
    return search->words.has_failed
               ? cli_report_err("the words", ASSAY_E_NOMEM, NULL)
               : code;
}

/* Whether somebody asks what there is to do, and looks for nothing certain. */
static bool is_list_of_work(const struct search_query *query)
{
    return query->team == NULL &&
           (query->words.len + query->url.len == 0 ||
            query->standings == SEARCH_STANDING_BIT(ASSAY_STANDING_NONE));
}

enum cli_exit cli_search_run(struct cli_search *search, enum cli_find find)
{
    struct cli_watch watch;

    /* A script could miss that hits are missing, so it waits. */
    if (!search->context->json && !search->waits_for_index &&
        cli_index_in_background(search->context->ledger, search->view)) {
        search->asker.has_budget = true;
    }
    if (find == CLI_FIND_MATCHES && search->asker.shows == NULL &&
        is_list_of_work(&search->query)) {
        store_parted_init(&search->parted, search->view);
        search->asker.context = &search->parted;
        search->asker.shows = store_parted_lists;
    }
    cli_watch_begin(&watch, "records indexed");
    store_ledger_watch(search->context->ledger, &watch.store);
    const enum assay_err err =
        find == CLI_FIND_SIMILAR
            ? search_similar(search->view, &search->asker, &search->query,
                             search->except, &search->hits)
            : search_claims(search->view, &search->asker, &search->query,
                            &search->hits);
    store_ledger_watch(search->context->ledger, NULL);
    cli_watch_end(&watch);
    cli_interrupt_release();
    if (err != ASSAY_OK) {
        return find == CLI_FIND_MATCHES ? cli_search_report_matches(search, err)
                                        : cli_search_report(search, err);
    }
    return cli_interrupt_has_come() ? CLI_INTERRUPTED : CLI_DONE;
}

enum cli_exit cli_search_index(struct cli_search *search)
{
    struct cli_search empty = {.context = search->context,
                               .view = search->view,
                               .waits_for_index = true};
    const enum cli_exit code = cli_search_run(&empty, CLI_FIND_SIMILAR);

    search_hits_free(empty.hits);
    return code;
}

enum cli_exit cli_search_print(const struct cli_search *search,
                               const char *if_empty)
{
    const struct search_hits *hits = search->hits;
    enum cli_exit code;

    if (search->context->json) {
        json_t *document = present_json_hits(search->view, hits);
        struct fmt_doc doc = {document == NULL};

        cli_names_put(&doc, document, &search->names);
        code = cli_doc_print(&doc, document);
    } else {
        write_page(hits, &search->names);
        code = cli_report_output();
        cli_replaced_tell(&hits->replaced);
        if (hits->is_behind) {
            cli_note("The index is catching up, so hits may be missing. Search "
                     "again in a minute.");
        } else if (hits->count + hits->replaced.count + search->names.len ==
                   0) {
            cli_note("%s", if_empty);
            cli_speakers_suggest(search);
        }
        explain(hits);
    }
    if (code != CLI_DONE || hits->count + search->names.len > 0) {
        return code;
    }
    return search->asker.has_budget && hits->is_behind ? CLI_ENVIRONMENT
                                                       : CLI_NO;
}

/* Each try indexes some more records, unless another program holds the index.
 */
static void find_briefly(struct cli_search *search)
{
    uint64_t before = 0;
    uint64_t lsn = 0;

    for (int i = 0; i < HINT_TRIES && (i == 0 || search->hits->is_behind);
         i++) {
        if (search_index_position(search->context->ledger, &lsn) == ASSAY_OK &&
            i > 0 && lsn == before) {
            return;
        }
        before = lsn;
        search_hits_free(search->hits);
        search->hits = NULL;
        if (search_similar(search->view, &search->asker, &search->query,
                           search->except, &search->hits) != ASSAY_OK) {
            return;
        }
    }
}

void cli_search_hint(struct cli_context *context, const struct assay_id *claim)
{
    struct cli_search search = {.asker.has_budget = true,
                                .query.is_joined_once = true,
                                .except = claim};
    struct store_row row;

    if (!context->json && cli_is_terminal(stderr) && fflush(stdout) == 0 &&
        begin_view(&search, context) == CLI_DONE &&
        store_view_by_id(search.view, claim, &row) == ASSAY_OK) {
        search.query.words = present_fields_gist(&row.record);
        find_briefly(&search);
    }
    if (search.hits != NULL) {
        write_hint(search.hits, claim);
    }
    cli_search_end(&search);
}
