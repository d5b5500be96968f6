/* SPDX-License-Identifier: Apache-2.0 */
/* Changes a team's profile, and binds its members to a new rule. */
#include "team.h"

#include "../teams/grants.h"
#include "../teams/profile.h"
#include "../view_rules.h"
#include "admit.h"
#include "protocol/reading/ascii.h"
#include "successors.h"
#include "system/array.h"

static void put(struct store_act *act, struct store_body *body)
{
    struct store_draft draft = {.kind = ASSAY_KIND_PROFILE};
    const struct assay_id id = store_act_put_body(act, &draft, body);

    if (assay_id_equal(&act->outcome.id, &(struct assay_id){})) {
        act->outcome.id = id;
    }
}

static void put_profile(struct store_act *act,
                        const struct assay_profile *profile)
{
    struct store_body body;

    assay_profile_write(profile, body.salt, store_body_begin(&body));
    put(act, &body);
}

static bool says_any(const struct assay_profile *profile)
{
    bool says = profile->name.len > 0 || profile->url.len > 0 ||
                profile->contact.len > 0 || profile->langs.count > 0 ||
                profile->has_signoffs || profile->has_hold ||
                profile->unset != 0;

    for (size_t i = 1; i <= ASSAY_RATING_COUNT; i++) {
        says |= profile->words[i].len > 0;
    }
    return says;
}

static void put_all(struct store_act *act,
                    const struct store_profile_change *change)
{
    struct assay_profile details = change->details;
    struct store_body body;

    details.has_site = false;
    if (details.has_signoffs && details.signoffs == 0 && !details.has_hold &&
        act->makes_drafts) {
        details.has_hold = details.holds = true;
    }
    if (says_any(&details)) {
        put_profile(act, &details);
    }
    if (change->details.has_site) {
        put_profile(act, &(struct assay_profile){.has_site = true,
                                                 .site = details.site});
    }
    for (enum assay_team_text i = 0; i < ASSAY_TEAM_TEXT_COUNT; i++) {
        if (change->texts.items[i].data != nullptr) {
            assay_team_text_write(i, change->texts.items[i], body.salt,
                                  store_body_begin(&body));
            put(act, &body);
        }
    }
}

static bool is_word_for(const struct assay_profile *profile,
                        enum assay_rating rating, struct assay_bytes word)
{
    const struct assay_bytes other =
        profile->words[rating].len > 0
            ? profile->words[rating]
            : assay_bytes_of(assay_rating_name(rating));
    bool is_same = other.len == word.len;

    for (size_t i = 0; is_same && i < word.len; i++) {
        is_same =
            assay_ascii_lower(word.data[i]) == assay_ascii_lower(other.data[i]);
    }
    return is_same;
}

/* Readers could not tell two ratings with one word apart. */
static void check_words(struct store_act *act, const struct assay_profile *said)
{
    struct assay_profile now;

    if (!store_act_ok(act, store_team_profile(store_act_view(act),
                                              &act->by.team, &now))) {
        return;
    }
    for (enum assay_rating one = 1; one <= ASSAY_RATING_COUNT; one++) {
        for (enum assay_rating other = 1;
             said->words[one].len > 0 && other <= ASSAY_RATING_COUNT; other++) {
            (void)store_act_need_field(
                act,
                one == other || !is_word_for(&now, other, said->words[one]),
                STORE_REFUSAL_SAME_WORD, assay_rating_name(one));
        }
    }
}

/* Moves to the next grant that a rule changes, and gives its new terms. */
static bool next_unbound(struct store_act *act,
                         const struct store_profile_change *change,
                         uint32_t old_rule, uint64_t *after,
                         struct store_admission *terms_out)
{
    struct store_view *view = store_act_view(act);
    const uint32_t *editors = change->editor_signoffs;
    const struct assay_authority *grant = nullptr;

    while (store_act_found(
        act, store_view_next_signer(
                 view, &(struct store_log_query){.team = &act->by.team}, after,
                 &grant))) {
        const struct store_log_query member = {&act->by.team, &grant->key};
        const struct assay_authority *highest =
            store_successor_signer(view, &member, true);
        const bool is_editor = grant->role == ASSAY_ROLE_EDITOR;

        if (grant->is_root || grant->role == ASSAY_ROLE_ARCHIVIST ||
            !store_successor_is_current(view, grant) || highest == nullptr ||
            (is_editor ? editors == nullptr
                       : highest->role == ASSAY_ROLE_EDITOR)) {
            continue;
        }
        *terms_out = (struct store_admission){
            .key = grant->key,
            .role = grant->role,
            .signoffs = is_editor ? *editors : change->details.signoffs};
        if (grant->signoffs < terms_out->signoffs ||
            (grant->signoffs > terms_out->signoffs &&
             (editors != nullptr || grant->signoffs == old_rule))) {
            return true;
        }
    }
    return false;
}

void store_act_change_profile(struct store_act *act,
                              const struct store_nodes_seen *seen,
                              const struct store_profile_change *change)
{
    struct assay_profile old = {};
    struct store_admission terms;
    uint64_t after = 0;
    bool has_ended = false;

    (void)store_act_ok(
        act, store_team_profile(store_act_view(act), &act->by.team, &old));
    put_all(act, change);
    check_words(act, &change->details);
    const struct assay_id first = act->outcome.id;

    (void)store_act_need(act, !assay_id_equal(&first, &(struct assay_id){}),
                         STORE_REFUSAL_UNCHANGED, nullptr);
    while (change->details.has_signoffs &&
           next_unbound(act, change, old.signoffs, &after, &terms)) {
        has_ended |= store_act_give_terms(act, &terms);
    }
    if (has_ended) {
        store_act_await_nodes(act, seen, nullptr);
    }
    act->outcome.id = first;
}

void store_act_keep_drafts(struct store_act *act)
{
    struct store_holding holding = {};

    if (act->makes_drafts &&
        store_act_ok(act, store_team_holds(store_act_view(act), &act->by.team,
                                           &holding)) &&
        !holding.all) {
        put_profile(act,
                    &(struct assay_profile){.has_hold = true, .holds = true});
    }
}
