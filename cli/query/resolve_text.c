/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The search proposes claims, and each gets a fit. Only those with the best fit
 * remain; a claim is chosen if it alone does. The order of the hits never
 * decides. For a reader, a claim that conflicts with the words is only listed.
 *
 * A claim's whole text is preferred to longer claims that contain it, provided
 * that its desk is counted. Commands that only read also prefer a claim to its
 * own parts, and name the words that it lacks.
 */
#include "resolve_text.h"

#include "../hints.h"
#include "../render/hits.h"
#include "../report.h"
#include "candidates.h"
#include "formats/text/display.h"
#include "formats/text/shell.h"
#include "protocol/text.h"
#include "search/similar/keywords.h"
#include "search/similar/phrase.h"
#include "search/words/url_terms.h"
#include "search/words/words.h"
#include "search_options.h"
#include "store/teams/trust.h"

#include <stdlib.h>
#include <sys/stat.h>

/* Similar claims whose words are counted. */
#define SIMILAR_MAX 50

enum fit {
    FIT_NONE,
    FIT_SOURCE, /* The address is that of its evidence. */
    FIT_LOOSE,  /* It has most of the words, or its check has all. */
    FIT_CLAIM,  /* The claim itself has the words, or the address. */
    FIT_WHOLE   /* The words are its whole text. */
};

struct choice {
    struct cli_search search;
    const char *text;
    struct cli_resolve_options options;
    bool may_guess;
    struct search_hits *matches;
    struct search_hits *withdrawn;
    struct search_hits *similar;
    enum fit fit;
    const struct search_hit *best[SEARCH_LIMIT_MAX + SIMILAR_MAX];
    size_t count;
    const struct search_hit *conflicting[CLI_RESOLVE_SUGGESTED_MAX];
    size_t conflicting_count;
    bool is_incomplete; /* A claim that was not looked at may fit as well. */
};

static void propose(struct choice *choice, const struct search_hit *hit,
                    enum fit fit)
{
    if (fit == FIT_NONE || fit < choice->fit) {
        return;
    }
    if (fit > choice->fit) {
        choice->fit = fit;
        choice->count = 0;
    }
    /* Joined claims show one chain, but a record is signed on one of them. */
    for (size_t i = 0; i < choice->count && choice->may_guess; i++) {
        if (store_check_has(choice->best[i]->check, &hit->check->item->id)) {
            return;
        }
    }
    choice->best[choice->count++] = hit;
}

static bool item_counts(const struct cli_search *search,
                        const struct store_item *item)
{
    if (item->validity.state != ASSAY_STANDS || item->is_retracted) {
        return false;
    }
    const struct assay_id *team = &item->validity.authority->team;

    for (size_t i = 0; i < search->asker.own_team_count; i++) {
        if (assay_id_equal(&search->own_teams[i], team)) {
            return true;
        }
    }
    return store_trust_has(search->view, team);
}

static enum fit fit_of_match(const struct choice *choice,
                             const struct search_hit *hit,
                             enum search_phrase phrase)
{
    const struct store_check *check = hit->check;
    const bool may_guess = choice->may_guess;

    if (!may_guess && (check->statements->is_replaced || hit->is_in_thread)) {
        return FIT_NONE;
    }
    if (hit->snippet.field == SEARCH_FIELD_SOURCE) {
        return may_guess ? FIT_SOURCE : FIT_NONE;
    }
    if (SEARCH_FIELD_IS_ADDRESS(hit->snippet.field)) {
        return FIT_CLAIM;
    }
    /* A stranger must not draw a verdict to a claim of just these words. */
    if (phrase == SEARCH_PHRASE_WHOLE &&
        item_counts(&choice->search, check->item)) {
        return FIT_WHOLE;
    }
    if (!may_guess) {
        return phrase != SEARCH_PHRASE_ABSENT ? FIT_CLAIM : FIT_NONE;
    }
    if (assay_id_equal(&hit->record, &check->item->id)) {
        return FIT_CLAIM;
    }
    return choice->options.needs_all_words ? FIT_NONE : FIT_LOOSE;
}

/* As many words as a search takes. Signs that a search would read as operators
 * become spaces. */
static void write_query(const struct choice *choice, struct assay_buffer *out)
{
    const struct assay_bytes text = assay_bytes_of(choice->text);
    const struct assay_bytes quote =
        assay_bytes_of(choice->may_guess ? "" : "\"");
    struct search_word word = {.end = 0};
    size_t len = 0;

    if (search_address_is(text)) {
        assay_buffer_add(out, text);
        return;
    }
    for (size_t i = 0; i < SEARCH_WORDS_MAX && search_word_next(text, &word);
         i++) {
        const bool is_apart = word.begin > len;

        assay_buffer_add(out,
                         i == 0 ? quote : assay_bytes_of(is_apart ? " " : ""));
        assay_buffer_add(out, word.written);
        len = word.end;
    }
    assay_buffer_add(out, quote);
}

static enum cli_exit find_matches(struct choice *choice)
{
    struct cli_search *search = &choice->search;

    write_query(choice, &search->words);
    if (search->words.has_failed) {
        return cli_report_err("the words", ASSAY_E_NOMEM, NULL);
    }
    search->query.words = assay_buffer_bytes(&search->words);
    search->query.limit = SEARCH_LIMIT_MAX;
    const enum cli_exit code = cli_search_run(search, CLI_FIND_MATCHES);

    choice->matches = search->hits;
    search->hits = NULL;
    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < choice->matches->count; i++) {
        const struct search_hit *hit = &choice->matches->list[i];
        enum search_phrase phrase = SEARCH_PHRASE_ABSENT;

        err = search_phrase_find(assay_bytes_of(choice->text),
                                 hit->check->claim, &phrase);
        propose(choice, hit, fit_of_match(choice, hit, phrase));
    }
    choice->is_incomplete =
        choice->matches->next[0] != '\0' || choice->matches->is_behind;
    return cli_context_err(search->context, err);
}

/* A withdrawn claim with all the words is meant rather than a guess. */
static enum cli_exit find_withdrawn(struct choice *choice)
{
    struct cli_search *search = &choice->search;

    search->query.with_withdrawn = true;
    const enum cli_exit code = cli_search_run(search, CLI_FIND_MATCHES);

    search->query.with_withdrawn = false;
    choice->withdrawn = search->hits;
    search->hits = NULL;
    for (size_t i = 0; code == CLI_DONE && i < choice->withdrawn->count; i++) {
        const struct search_hit *hit = &choice->withdrawn->list[i];

        if (hit->check->state == STORE_STATE_WITHDRAWN &&
            hit->check->item->publication.was_public &&
            hit->snippet.field == SEARCH_FIELD_CLAIM) {
            propose(choice, hit, FIT_CLAIM);
        }
    }
    return code;
}

/* Proposes the claims with the most typed words. */
static enum assay_err propose_similar(struct choice *choice)
{
    const struct search_hits *hits = choice->similar;
    size_t found[SIMILAR_MAX] = {0};
    size_t most = 1;

    for (size_t i = 0; i < hits->count; i++) {
        const struct search_hit *hit = &hits->list[i];
        struct search_keywords keywords;
        const enum assay_err err =
            search_keywords_count(assay_bytes_of(choice->text),
                                  &hit->check->item->row->record, &keywords);

        if (err != ASSAY_OK) {
            return err;
        }
        if (search_keywords_may_name(&keywords, hit)) {
            found[i] = keywords.found;
            most = found[i] > most ? found[i] : most;
        }
    }
    for (size_t i = 0; i < hits->count; i++) {
        propose(choice, &hits->list[i],
                found[i] == most ? FIT_LOOSE : FIT_NONE);
    }
    return ASSAY_OK;
}

static enum cli_exit find_similar(struct choice *choice)
{
    struct cli_search *search = &choice->search;

    search->query.words = assay_bytes_of(choice->text);
    search->query.limit = SIMILAR_MAX;
    const enum cli_exit code = cli_search_run(search, CLI_FIND_SIMILAR);

    choice->similar = search->hits;
    if (code != CLI_DONE || !choice->may_guess ||
        choice->options.needs_all_words ||
        search_address_is(search->query.words)) {
        return code;
    }
    return cli_context_err(search->context, propose_similar(choice));
}

static enum assay_err compare(const struct choice *choice,
                              const struct search_hit *hit,
                              struct search_keywords *keywords_out)
{
    const struct assay_bytes text = assay_bytes_of(choice->text);

    if (search_address_is(text)) {
        *keywords_out = (struct search_keywords){.count = 0};
        return ASSAY_OK;
    }
    return search_keywords_count(text, &hit->check->item->row->record,
                                 keywords_out);
}

static enum assay_err drop_conflicting(struct choice *choice)
{
    size_t kept_count = 0;

    for (size_t i = 0; i < choice->count; i++) {
        struct search_keywords keywords;
        const enum assay_err err = compare(choice, choice->best[i], &keywords);

        if (err != ASSAY_OK) {
            return err;
        }
        if (keywords.conflict == 0) {
            choice->best[kept_count++] = choice->best[i];
        } else if (choice->conflicting_count < CLI_RESOLVE_SUGGESTED_MAX) {
            choice->conflicting[choice->conflicting_count++] = choice->best[i];
        }
    }
    choice->count = kept_count;
    return ASSAY_OK;
}

static bool is_part_of(const struct choice *choice,
                       const struct store_check *part,
                       const struct store_check *whole)
{
    for (size_t i = 0; i < part->link_count; i++) {
        const struct store_link *link = &part->links[i];

        if (link->relation == ASSAY_REL_PART_OF && link->is_outward &&
            store_check_has(whole, &link->other.id) &&
            item_counts(&choice->search, &link->item)) {
            return true;
        }
    }
    return false;
}

/* A claim's chain shows its parts, so it stands for them. */
static void prefer_whole(struct choice *choice)
{
    for (size_t whole = 0; whole < choice->count; whole++) {
        bool has_all = true;

        for (size_t i = 0; i < choice->count && has_all; i++) {
            has_all = i == whole || is_part_of(choice, choice->best[i]->check,
                                               choice->best[whole]->check);
        }
        if (has_all) {
            choice->best[0] = choice->best[whole];
            choice->count = 1;
        }
    }
}

static enum cli_exit tell_script(const struct choice *choice,
                                 const struct cli_candidates *candidates,
                                 enum cli_exit code)
{
    return cli_candidates_print(choice->search.context, choice->search.view,
                                candidates, code);
}

static enum cli_exit report_several(const struct choice *choice)
{
    struct cli_candidates several = {.fit = CLI_FIT_SEVERAL,
                                     .has_more =
                                         choice->count > CLI_CANDIDATES_MAX ||
                                         choice->is_incomplete};
    struct cli_term term;

    cli_report(
        "several claims %s. Add words, or give the id of the one you mean:",
        choice->count > 1 ? "fit" : "may fit");
    cli_term_open(&term, stderr, NULL);
    for (size_t i = 0; i < choice->count && i < CLI_CANDIDATES_MAX; i++) {
        cli_candidates_add(&several, &choice->best[i]->check->item->id);
        cli_gap_line(&term);
        cli_hit_write(&term, choice->best[i]);
    }
    cli_term_close(&term);
    if (several.has_more) {
        cli_note("To see all of them: assay search WORDS");
    }
    return tell_script(choice, &several, CLI_NO);
}

static void suggest(const struct choice *choice, const struct search_hit *hit,
                    struct cli_candidates *near)
{
    struct search_keywords keywords;
    struct cli_term term;

    cli_candidates_add(near, &hit->check->item->id);
    cli_resolve_note("Perhaps: ", &hit->check->item->row->record);
    if (compare(choice, hit, &keywords) == ASSAY_OK) {
        cli_term_open(&term, stderr, NULL);
        cli_found_write_conflict(&term, &keywords);
        cli_term_close(&term);
    }
}

static bool is_conflicting(const struct choice *choice,
                           const struct search_hit *hit)
{
    for (size_t i = 0; i < choice->conflicting_count; i++) {
        if (store_check_has(choice->conflicting[i]->check,
                            &hit->check->item->id)) {
            return true;
        }
    }
    return false;
}

/* A loose fit that conflicts may be further off than the most similar claim. */
static void suggest_near(const struct choice *choice,
                         struct cli_candidates *near)
{
    const size_t similar_count =
        choice->similar != NULL ? choice->similar->count : 0;
    const size_t count_max =
        choice->conflicting_count > 0 ? 1 : CLI_RESOLVE_SUGGESTED_MAX;

    for (size_t i = 0; i < similar_count && i < count_max; i++) {
        if (!is_conflicting(choice, &choice->similar->list[i])) {
            suggest(choice, &choice->similar->list[i], near);
        }
    }
    for (size_t i = 0; i < choice->conflicting_count; i++) {
        suggest(choice, choice->conflicting[i], near);
    }
}

static enum cli_exit report_none(const struct choice *choice)
{
    const char *text = choice->text;
    struct cli_candidates near = {.fit = CLI_FIT_NONE,
                                  .replaced = choice->matches->replaced};
    struct stat file;

    if (stat(text, &file) == 0 && S_ISREG(file.st_mode)) {
        return tell_script(
            choice, &near,
            cli_hint_id(text, ASSAY_KIND_CLAIM, ASSAY_E_MALFORMED));
    }
    if (near.replaced.count > 0) {
        cli_report("no claim has that address any more.");
        cli_replaced_tell(&near.replaced);
    } else if (search_address_is(assay_bytes_of(text))) {
        cli_report("no claim in this ledger was made at that address. To find "
                   "saved copies and sources: assay search %s\nTo add a "
                   "claim: assay claim add --url %s",
                   fmt_shell_word(text).text, fmt_shell_word(text).text);
    } else if (choice->may_guess) {
        cli_report("no claim fits \"%s\". See: assay list claims", text);
    } else {
        cli_report("no claim has the words \"%s\" in this order. Give a piece "
                   "of its text, or its id. See: assay list claims",
                   text);
    }
    suggest_near(choice, &near);
    return tell_script(choice, &near, CLI_USAGE);
}

/* Why the only claim that fits may not be the one that is meant; or NULL. */
static const char *doubt_of(const struct choice *choice,
                            enum search_phrase phrase,
                            const struct store_item *matched)
{
    const struct store_item *claim = choice->best[0]->check->item;

    if (!item_counts(&choice->search, claim)) {
        return "is not from a team that counts here";
    }
    if (search_address_is(assay_bytes_of(choice->text))) {
        return item_counts(&choice->search, matched)
                   ? NULL
                   : "has that address from a team that does not count here";
    }
    if (phrase == SEARCH_PHRASE_OTHER_SIGN) {
        return "differs from your words in a sign or a number";
    }
    if (phrase == SEARCH_PHRASE_NEGATED) {
        return "has a negation that your words lack";
    }
    if (phrase != SEARCH_PHRASE_WHOLE &&
        !assay_id_equal(&claim->validity.authority->team,
                        choice->options.signing_team)) {
        return "is another team's, and you gave only a piece of it";
    }
    return NULL;
}

/* A doubtful claim still competes with others, so that none wins by default. */
static enum cli_exit accept_for_signing(const struct choice *choice)
{
    const struct search_hit *hit = choice->best[0];
    enum search_phrase phrase = SEARCH_PHRASE_ABSENT;
    struct store_item matched;
    struct store_row row;
    enum assay_err err =
        store_item_find(choice->search.view, &hit->record, &row, &matched);

    if (err == ASSAY_OK) {
        err = search_phrase_find(assay_bytes_of(choice->text),
                                 hit->check->claim, &phrase);
    }
    if (err != ASSAY_OK) {
        return cli_context_err(choice->search.context, err);
    }
    const char *doubt = doubt_of(choice, phrase, &matched);

    if (doubt != NULL) {
        const struct cli_candidates only = {
            .fit = CLI_FIT_DOUBTFUL, .ids = {hit->check->item->id}, .count = 1};

        cli_report("the only claim that fits %s. If you mean it, give its id:",
                   doubt);
        cli_resolve_note("", &hit->check->item->row->record);
        return tell_script(choice, &only, CLI_USAGE);
    }
    if (choice->search.context->effect.agreed == NULL) {
        cli_resolve_note("The claim: ", &hit->check->item->row->record);
    }
    return CLI_DONE;
}

static enum cli_found_by found_by(const struct choice *choice)
{
    switch (choice->fit) {
    case FIT_SOURCE:
        return CLI_FOUND_BY_SOURCE;
    case FIT_WHOLE:
        return CLI_FOUND_BY_TEXT;
    case FIT_CLAIM:
        return search_address_is(assay_bytes_of(choice->text))
                   ? CLI_FOUND_BY_ADDRESS
                   : CLI_FOUND_BY_WORDS;
    case FIT_LOOSE:
    case FIT_NONE:
        break;
    }
    return CLI_FOUND_BY_SOME_WORDS;
}

static enum cli_exit decide(struct choice *choice, struct cli_found *found_out)
{
    const struct cli_context *context = choice->search.context;
    const bool may_guess = choice->may_guess;

    if (may_guess) {
        const enum assay_err err = drop_conflicting(choice);

        if (err != ASSAY_OK) {
            return cli_context_err(context, err);
        }
        prefer_whole(choice);
    }
    if (choice->count == 0) {
        return report_none(choice);
    }
    if (choice->count > 1 || (choice->is_incomplete && !may_guess)) {
        return report_several(choice);
    }
    *found_out = (struct cli_found){.id = choice->best[0]->check->item->id,
                                    .by = found_by(choice)};
    if (found_out->by == CLI_FOUND_BY_SOME_WORDS) {
        return cli_context_err(
            context, compare(choice, choice->best[0], &found_out->keywords));
    }
    return may_guess ? CLI_DONE : accept_for_signing(choice);
}

enum cli_exit cli_resolve_text(struct cli_context *context,
                               struct store_view *view, const char *text,
                               struct cli_resolve_options options,
                               struct cli_found *found_out)
{
    struct choice choice = {
        .search = {.context = context,
                   .view = view,
                   .waits_for_index = true,
                   .query.is_joined_once = options.signing_team == NULL},
        .text = text,
        .options = options,
        .may_guess = options.signing_team == NULL};
    struct cli_search *search = &choice.search;

    /* A search without words would find every claim, and one with broken
     * characters would go by the letters between them. */
    if (assay_text_check(assay_bytes_of(text), NULL) != ASSAY_OK ||
        !search_word_next(assay_bytes_of(text),
                          &(struct search_word){.end = 0})) {
        return cli_hint_id(text, ASSAY_KIND_CLAIM, ASSAY_E_MALFORMED);
    }
    enum cli_exit code = cli_context_counted(context, view, &search->own_teams,
                                             &search->asker.own_team_count);

    search->asker.own_teams = search->own_teams;
    search->asker.desk = cli_context_desk(context);
    if (code == CLI_DONE) {
        code = find_matches(&choice);
    }
    if (code == CLI_DONE && choice.fit < FIT_CLAIM && choice.may_guess) {
        code = find_withdrawn(&choice);
    }
    if (code == CLI_DONE && choice.fit < FIT_CLAIM) {
        code = find_similar(&choice);
    }
    if (code == CLI_DONE) {
        code = decide(&choice, found_out);
    }
    search_hits_free(choice.matches);
    search_hits_free(choice.withdrawn);
    search->view = NULL; /* It is the caller's. */
    cli_search_end(search);
    return code;
}

void cli_resolve_note(const char *label, const struct assay_record *claim)
{
    struct cli_term term;

    cli_term_open(&term, stderr, NULL);
    cli_put(&term, CLI_PLAIN, label);
    cli_found_put_claim(&term, claim);
    cli_term_close(&term);
}

void cli_resolve_suggest(const struct search_hits *similar)
{
    for (size_t i = 0; i < similar->count && i < CLI_RESOLVE_SUGGESTED_MAX;
         i++) {
        cli_resolve_note("Perhaps: ",
                         &similar->list[i].check->item->row->record);
    }
}
