/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The claims of a pair come from two teams, or from the archives of two desks.
 * They have similar words, or appeared at an address that has at most four
 * claims. Claims in different languages are paired by a shared address, or by
 * the sentence model if it is on. Claims with a link of any kind between them
 * are left out.
 */
#include "matches.h"

#include "../query/filter.h"
#include "../query/hits.h"
#include "store/presented/read.h"
#include "store/teams/trust.h"
#include "system/array.h"

/* Claims that are looked at: those of the same desk, and those that are decided
 * on, take up places, too. */
#define CANDIDATES 10

/* Two wordings are this alike; less if the other stands out from all claims. */
#define LIKENESS_MIN 0.55
#define LIKELY_LIKENESS_MIN 0.4

/* Or the model finds them this near. */
#define NEARNESS_MIN 0.8F

/* A page with more claims is a speech or a front page, and tells nothing. */
#define PAGE_CLAIMS_MAX 4
#define PLACES_MAX 4

struct search {
    struct store_view *view;
    const struct search_asker *asker;
    struct search_match_outcome *outcome;
    struct search_match match;
};

static bool accepts(void *context, const struct assay_record *link,
                    const struct assay_authority *by)
{
    const struct search *search = context;

    (void)link;
    return system_array_has_id(search->asker->own_teams,
                               search->asker->own_team_count, &by->team) ||
           store_trust_has(search->view, &by->team);
}

/* The name of the desk from whose archive a claim came, else its team's id. */
static struct assay_bytes desk_of(const struct store_check *check)
{
    if (check->statements->verdict_count == 0 && check->reported.count > 0) {
        return check->reported.list[0]->source.check.desk;
    }
    return (struct assay_bytes){check->item->validity.authority->team.hash,
                                ASSAY_ID_SIZE};
}

/* Whether any link that counts leads from the one group of claims to the other.
 */
static enum assay_err is_decided(struct search *search,
                                 const struct store_check *other,
                                 bool *is_decided_out)
{
    struct assay_asker asker = {.view = store_view_logs(search->view),
                                .validity = NULL,
                                .accepts = accepts,
                                .context = search};
    const struct store_check *check = search->match.claim.check;
    struct assay_joined others = {.count = other->statement_count};
    enum assay_err err = store_view_validity(search->view, &asker.validity);

    for (size_t i = 0; i < others.count; i++) {
        others.claims[i].id = other->statements[i].item->id;
    }
    *is_decided_out = false;
    for (size_t i = 0;
         err == ASSAY_OK && !*is_decided_out && i < check->statement_count;
         i++) {
        err = assay_joining_is_linked(&asker, &check->statements[i].item->id,
                                      &others, is_decided_out);
    }
    return err;
}

static bool is_candidate(const struct search_match *match,
                         const struct search_hit *hit)
{
    const struct store_check *check = match->claim.check;
    const struct store_check *other = hit->check;

    if (other->item->row->lsn >= check->item->row->lsn ||
        other->statements->is_replaced || other->has_too_many_joined ||
        other->statement_count + check->statement_count > ASSAY_JOINED_MAX ||
        assay_bytes_equal(desk_of(check), desk_of(other))) {
        return false;
    }
    if (!match->hits->is_similar) {
        return hit->snippet.field == SEARCH_FIELD_APPEARANCE &&
               match->hits->count <= PAGE_CLAIMS_MAX;
    }
    return hit->nearness >= NEARNESS_MIN ||
           hit->likeness >=
               (hit->is_likely ? LIKELY_LIKENESS_MIN : LIKENESS_MIN);
}

static enum assay_err try_query(struct search *search,
                                const struct search_query *query)
{
    struct search_match *match = &search->match;

    search_hits_free(match->hits);
    match->hits = NULL;
    enum assay_err err =
        query->url.len > 0
            ? search_claims(search->view, search->asker, query, &match->hits)
            : search_similar(search->view, search->asker, query,
                             &match->claim.record, &match->hits);
    for (size_t i = 0; err == ASSAY_OK && i < match->hits->count; i++) {
        bool is_out = true;

        match->other = &match->hits->list[i];
        if (is_candidate(match, match->other)) {
            err = is_decided(search, match->other->check, &is_out);
        }
        if (!is_out) {
            return err;
        }
    }
    return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
}

static enum assay_err try_words(struct search *search,
                                const struct search_query *query)
{
    const struct search_match *match = &search->match;
    struct search_match_outcome *outcome = search->outcome;
    const enum assay_err err = try_query(search, query);

    outcome->is_known = assay_allow_not_found(err) == ASSAY_OK &&
                        match->hits != NULL &&
                        !search_hits_are_partial(match->hits);
    outcome->has_other = err == ASSAY_OK;
    if (outcome->has_other) {
        outcome->other = match->other->check->item->id;
        outcome->is_likely = match->other->is_likely;
        outcome->closeness = match->other->closeness;
    }
    return err;
}

static enum assay_err describe(struct assay_bytes text, struct search_hit *hit)
{
    const struct assay_claim *claim = hit->check->claim;
    struct search_stemmers stemmers = {0};
    struct search_comparison found;

    hit->snippet = (struct search_snippet){.field = SEARCH_FIELD_CLAIM,
                                           .text = claim->text};
    if (hit->closeness != SEARCH_CLOSE) {
        return ASSAY_OK;
    }
    struct search_compared_text asked = {.text = text};
    const enum assay_err err =
        search_difference_find(&stemmers, &asked, claim, &found);

    assay_buffer_clear(&asked.tokens);
    search_stemmers_clear(&stemmers);
    return err == ASSAY_OK ? search_difference_show(&found, hit) : err;
}

/* Reads the outcome's claim as it is now. */
static enum assay_err recall(struct search *search,
                             const struct search_query *query)
{
    const struct search_match_outcome *outcome = search->outcome;
    struct search_match *match = &search->match;
    enum assay_err err = outcome->has_other
                             ? search_hits_new(query, 1, &match->hits)
                             : ASSAY_E_NOT_FOUND;

    if (err != ASSAY_OK) {
        return err;
    }
    struct search_hit *hit = &match->hits->list[match->hits->count++];

    match->hits->is_similar = true;
    match->other = hit;
    err = search_hit_read(search->view, search->asker, &outcome->other, hit);
    hit->is_likely = outcome->is_likely;
    hit->closeness = outcome->closeness;
    return err == ASSAY_OK ? describe(query->words, hit) : err;
}

/* By the words; else by where the claim appeared, which works in any language.
 */
static enum assay_err find_other(struct search *search)
{
    const struct store_check *check = search->match.claim.check;
    struct search_query query = {
        .words = check->claim->text, .spares_model = true, .limit = CANDIDATES};
    const struct search_filter filter = {
        .view = search->view, .asker = search->asker, .query = &query};

    if (search_filter_pass(&filter, &search->match.claim) == 0 ||
        check->statements->is_replaced || check->has_too_many_joined) {
        return ASSAY_E_NOT_FOUND;
    }
    enum assay_err err = search->outcome->is_known ? recall(search, &query)
                                                   : try_words(search, &query);
    query.words = ASSAY_BYTES_NONE;
    for (size_t i = 0; err == ASSAY_E_NOT_FOUND &&
                       i < check->statements->place_count && i < PLACES_MAX;
         i++) {
        const struct store_place *place = &check->statements->places[i];

        query.url = store_place_url(place);
        if (query.url.len > 0) {
            err = try_query(search, &query);
        }
    }
    search->outcome->is_unmatched =
        search->outcome->is_known && err == ASSAY_E_NOT_FOUND;
    return err;
}

enum assay_err search_match_find(struct store_view *view,
                                 const struct search_asker *asker,
                                 const struct assay_id *claim,
                                 struct search_match *match_out)
{
    struct search_match_outcome outcome = {.is_known = false};

    return search_match_find_with(view, asker, claim, &outcome, match_out);
}

enum assay_err search_match_find_with(struct store_view *view,
                                      const struct search_asker *asker,
                                      const struct assay_id *claim,
                                      struct search_match_outcome *outcome,
                                      struct search_match *match_out)
{
    const struct store_viewer viewer = search_viewer_of(view, asker);
    struct search search = {.view = view, .asker = asker, .outcome = outcome};

    if (outcome->is_unmatched) {
        return ASSAY_E_NOT_FOUND;
    }
    enum assay_err err = store_check_read(
        &viewer, claim, &(struct store_check_options){.is_for_list = true},
        &search.match.claim.check);

    if (err == ASSAY_OK) {
        err = find_other(&search);
    }
    if (err == ASSAY_OK) {
        *match_out = search.match;
    } else {
        search_match_clear(&search.match);
    }
    return err;
}

void search_match_clear(struct search_match *match)
{
    store_check_free(match->claim.check);
    search_hits_free(match->hits);
    *match = (struct search_match){.hits = NULL};
}
